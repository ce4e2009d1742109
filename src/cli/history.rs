//! The options of `hatui history`.

use clap::Args;

use super::QueryArgs;

/// The options of `hatui history`.
#[derive(Debug, Clone, Args)]
pub struct HistoryArgs {
    /// Start of the period: 12h, 3d, 22:00, "yesterday 18:00", "2026-10-25 02:30". Default: 24 hours before its end; with
    /// --from, the first scheduler input.
    #[arg(long, value_name = "TIME")]
    pub(crate) since: Option<String>,
    /// End of the period. Default: now; with --from, the last record.
    #[arg(long, value_name = "TIME")]
    pub(crate) until: Option<String>,
    /// Print Markdown, for a ticket.
    #[arg(long, conflicts_with = "json")]
    pub(crate) markdown: bool,
    #[command(flatten)]
    pub(crate) query: QueryArgs,
}
