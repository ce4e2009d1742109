//! The options of `hatui agents`.

use clap::Args;

use super::query::QueryArgs;

#[derive(Debug, Clone, Args)]
pub struct AgentsArgs {
    /// A class, a provider or a part of a name; with --describe, the agent.
    #[arg(value_name = "FILTER|AGENT")]
    pub(crate) names: Vec<String>,
    /// Print the parameters and operations of one agent.
    #[arg(long)]
    pub(crate) describe: bool,
    /// An option of pcs. The list has no descriptions anyway.
    #[arg(long, hide = true)]
    nodesc: bool,
    #[command(flatten)]
    pub(crate) query: QueryArgs,
}
