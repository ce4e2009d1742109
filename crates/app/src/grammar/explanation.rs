//! The options of `hatui why` and `hatui logs`.

use clap::Args;

use super::query::QueryArgs;

/// The options of `hatui why`.
#[derive(Debug, Clone, Args)]
pub struct WhyArgs {
    /// Resource or node; by default the whole cluster.
    #[arg(value_name = "RESOURCE|NODE")]
    pub resource: Option<String>,
    /// Print how the files of a failed operation differ from those on the other node.
    #[arg(long, conflicts_with = "json")]
    pub diff: bool,
    #[command(flatten)]
    pub query: QueryArgs,
}

/// The options of `hatui logs`.
#[derive(Debug, Clone, Args)]
pub struct LogsArgs {
    /// Node or resource.
    #[arg(value_name = "NODE|RESOURCE")]
    pub name: String,
    #[command(flatten)]
    pub query: QueryArgs,
}
