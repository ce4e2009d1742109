//! The options of the commands that change one thing of a running cluster.

use core::ops::RangeInclusive;

use clap::Args;

/// In milliseconds.
const TOKENS: RangeInclusive<u64> = 1000..=300_000;
const CONSENSUSES: RangeInclusive<u64> = 1200..=600_000;

/// `--demo` for a command that works on machines.
#[derive(Debug, Clone, Args)]
pub struct MachineDemo {
    /// Use a simulated pair that was made by hand.
    #[arg(long, value_name = "SCENARIO", num_args = 0..=1, default_missing_value = "two-nodes", value_parser = ["two-nodes"], hide_possible_values = true, conflicts_with_all = ["node", "cluster"])]
    pub(crate) demo: Option<String>,
}

/// What all repairs take.
#[derive(Debug, Clone, Args)]
pub(crate) struct RepairArgs {
    /// Only show the preview.
    #[arg(long, conflicts_with = "yes")]
    pub(crate) dry_run: bool,
    /// Begin without a prompt.
    #[arg(long)]
    pub(crate) yes: bool,
    #[command(flatten)]
    pub(crate) source: MachineDemo,
}

/// The options of `hatui corosync token`.
#[derive(Debug, Clone, Args)]
pub struct TokenArgs {
    /// Token timeout in milliseconds, as in corosync.conf.
    #[arg(value_name = "MS", value_parser = milliseconds(TOKENS))]
    pub(crate) token: u64,
    /// Also set the consensus timeout.
    ///
    /// With `auto`, or if corosync.conf has none, it is 1.2 times the token.
    #[arg(long, value_name = "MS", value_parser = consensus)]
    pub(crate) consensus: Option<ConsensusArg>,
    /// Accept a lower token, with `lower-token`.
    #[arg(long, value_name = "NAME", value_parser = ["lower-token"], hide_possible_values = true)]
    pub(crate) confirm: Option<String>,
    #[command(flatten)]
    pub(crate) repair: RepairArgs,
}

/// The value of `--consensus`.
#[derive(Debug, Clone, Copy)]
pub(crate) enum ConsensusArg {
    Auto,
    Fixed(u64),
}

/// The options of `hatui drbd replace-disk`.
#[derive(Debug, Clone, Args)]
pub struct ReplaceDiskArgs {
    /// DRBD resource.
    #[arg(value_name = "RESOURCE")]
    pub(crate) resource: String,
    /// Node with the new disk.
    #[arg(value_name = "NODE")]
    pub(crate) name: String,
    /// Erase a disk that is not blank; the refusal has the value.
    #[arg(long, value_name = "DISK")]
    pub(crate) erase: Option<String>,
    /// State beside-run:ID; the refusal has the value.
    ///
    /// It says that the run which holds the lock of the cluster has stopped or died.
    #[arg(long, value_name = "NAME")]
    pub(crate) confirm: Vec<String>,
    #[command(flatten)]
    pub(crate) repair: RepairArgs,
}

/// The options of `hatui node rebuild`.
#[derive(Debug, Clone, Args)]
pub struct RebuildArgs {
    /// Node whose machine is new.
    #[arg(value_name = "NODE")]
    pub(crate) name: String,
    /// State gone:NODE, untested-fencing or beside-run:ID.
    ///
    /// The first says that the old machine is gone for good; a refusal names the others. For several, repeat the option, use a comma, or put them in one pair of quotes.
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    pub(crate) confirm: Vec<String>,
    /// Erase a disk that is not blank; the refusal has the value.
    #[arg(long, value_name = "DISK")]
    pub(crate) erase: Vec<String>,
    #[command(flatten)]
    pub(crate) repair: RepairArgs,
}

fn consensus(text: &str) -> Result<ConsensusArg, String> {
    if text == "auto" { Ok(ConsensusArg::Auto) } else { milliseconds(CONSENSUSES)(text).map(ConsensusArg::Fixed) }
}

fn milliseconds(range: RangeInclusive<u64>) -> impl Fn(&str) -> Result<u64, String> + Clone {
    move |text| {
        let number = text.trim_end_matches("ms").trim().parse().ok().filter(|number| range.contains(number));
        number.ok_or_else(|| format!("write whole milliseconds from {} to {}", range.start(), range.end()))
    }
}
