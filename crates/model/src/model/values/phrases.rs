//! The phrases that the layout of a text looks for. Headlines and stored events carry plain text, so a phrase is all that
//! can mark a clause there. Writers and readers take it from here, and it can be reworded in this file alone.

/// The warning against a failover. It is the last clause to go when a text is shortened.
pub const DO_NOT_FAIL_OVER: &str = "do not fail over";

/// The end of a headline that limits its verdict, and therefore stays.
pub const NOT_CHECKED: &str = "failover not checked";

/// The label of a fix. What follows it is a command, which is not folded for a shell.
pub const FIX: &str = "fix:";

/// The mark of lost data. Nothing else looks like it, also without colour and in ASCII.
pub const DATA_LOSS: &str = "!! DATA LOSS !!";
