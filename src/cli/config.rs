//! The command `hatui config`. The released `CliCommand` can gain no variant, so its options are among the `Extras`.

use clap::Args;

use super::QueryArgs;

/// Its place in the help. clap numbers the options and then the commands.
const AFTER_WHY: usize = 20;

#[derive(Debug, Clone, Args)]
pub(crate) struct ConfigArgs {
    /// Id of a resource, a constraint or another element; name of a node; or a section: resources, constraints, fencing,
    /// properties, defaults, nodes, templates, tags, alerts, acls.
    #[arg(value_name = "ID|SECTION")]
    pub(crate) names: Vec<String>,
    #[command(flatten)]
    pub(crate) query: QueryArgs,
}

impl ConfigArgs {
    pub(super) const NAME: &str = "config";

    pub(super) fn command() -> clap::Command {
        let about = "Print the configuration of the cluster, without its secrets";
        let details = "For a resource, it also prints what the resource inherits, what it needs, and what needs it. \
                       Exit code: 0 done, 3 the configuration or a part of it cannot be read.";
        Self::augment_args(clap::Command::new(Self::NAME))
            .about(about)
            .long_about(format!("{about}.\n\n{details}"))
            .display_order(AFTER_WHY)
    }
}
