//! The words and the options of an action.

use clap::{Args, Command};

/// An action.
#[derive(Debug, Clone, Args)]
#[expect(clippy::struct_excessive_bools, reason = "flags of a command line are bools")]
pub struct ActionArgs {
    /// Action in the syntax of crmsh or pcs.
    #[arg(required = true, value_name = "WORDS")]
    words: Vec<String>,
    // Each of these options belongs to some verbs, whose help explains it.
    #[arg(long, hide = true, value_name = "NODE")]
    keep: Option<String>,
    #[arg(long, hide = true)]
    no_snapshot: bool,
    #[arg(long, hide = true, alias = "master")]
    promoted: bool,
    /// Allow unknown agents, names and values.
    #[arg(long, hide = true)]
    force: bool,
    #[arg(long, hide = true)]
    off: bool,
    #[arg(long = "all", hide = true)]
    all_nodes: bool,
    #[arg(long, hide = true)]
    no_wait: bool,
}

impl ActionArgs {
    /// Its words with the options last, as `syntax::parse` takes them.
    pub fn words(self) -> Vec<String> {
        let keep = self.keep.map(|node| format!("--keep {node}"));
        let flags = [
            ("--no-snapshot", self.no_snapshot),
            ("--promoted", self.promoted),
            ("--force", self.force),
            ("--off", self.off),
            ("--all", self.all_nodes),
            ("--no-wait", self.no_wait),
        ];
        let flags = flags.into_iter().filter(|(_, is_given)| *is_given).map(|(flag, _)| flag.to_owned());
        self.words.into_iter().chain(keep).chain(flags).collect()
    }
}

/// The confirmation of an action.
#[derive(Debug, Clone, Default, Args)]
pub struct ConfirmArgs {
    /// Run the action without a prompt.
    ///
    /// Without this option, hatui asks on a terminal, and elsewhere only shows the preview.
    #[arg(long)]
    pub yes: bool,
    /// Confirm a dangerous action by name.
    ///
    /// Give the name that the preview asks for, such as the node to fence, or a consequence such as
    /// `data-loss:store`. Put several names in one pair of quotes. A wrong name is always refused.
    #[arg(long, value_name = "NAME")]
    pub confirm: Option<String>,
    /// Confirm that the node is off.
    ///
    /// `stonith confirm` requires this. Check the node on site or by iLO/IPMI first. If the node
    /// still runs, its services start twice and data is destroyed.
    #[arg(long)]
    pub seen_powered_off: bool,
    /// Accept a possible loss of data or services.
    ///
    /// Required by the most dangerous actions.
    #[arg(long)]
    pub i_know_what_this_does: bool,
}

/// Lets an action have `--wait` without a time, as in pcs. hatui always waits for the result.
pub fn with_bare_wait(command: Command) -> Command {
    command.mut_arg("wait", |wait| {
        let default = wait.get_default_values().to_vec();
        wait.num_args(0..=1).default_missing_values(default)
    })
}
