//! The phrases that the layout of a text looks for. Headlines and stored events carry plain text, so a phrase is all that
//! can mark a clause there. Writers and readers take it from here, and it can be reworded in this file alone.

/// The warning against a failover. It is the last clause to go when a text is shortened.
pub const DO_NOT_FAIL_OVER: &str = "do not fail over";

/// The end of a headline that limits its verdict, and therefore stays.
pub const NOT_CHECKED: &str = "failover not checked";

/// The label of a fix. What follows it is a command, which is not folded for a shell.
pub const FIX: &str = "fix:";

/// The start of the warning that a provisioning plan shows in place of "interrupts: nothing".
pub const NOT_FORECAST: &str = "downtime unknown";

/// The end of the error about a denied read of the CIB. A drill leaves it out, because these rules are not enough for it.
pub const READ_PERMISSION_FIX: &str = "; fix: install the rules of `hatui sudoers --preview` on each node";

/// The mark of lost data. Nothing else looks like it, also without colour and in ASCII.
pub const DATA_LOSS: &str = "!! DATA LOSS !!";
