//! A node that was away while `corosync.conf` or the `authkey` changed.
//!
//! This is a warning and no refusal, because a running Corosync need not have read its present file.

use super::lineup::Lineup;
use super::{ConnectedMember, Daemon, PlanDraft, RemarkLevel};
use crate::model::{Fix, Rule, Text};
use crate::observe::setup::CorosyncConf;

/// Compares the files of each node with the newest ones.
pub(super) fn compare(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    let newest = lineup.nodes.iter().max_by_key(|(node, member)| (version(**member), **node == lineup.leader.node));
    let Some((source, &newest)) = newest else { return };

    for (node, &member) in &lineup.nodes {
        let has_same_key = member.stored.authkey_sum == newest.stored.authkey_sum;
        let Some(part) = conf(member).difference(&conf(newest), has_same_key).map(Text::from) else { continue };
        let is_older = version(member) < version(newest);
        // Corosync compares the versions at its first join, unless its own is 0.
        let will_exit = is_older && version(member) > 0 && member.runs(Daemon::Corosync) != Some(true);

        let effect =
            if will_exit { "the older Corosync exits when it joins" } else { "the nodes may not find each other" };
        let message =
            format!("{part} of {node} differs from that of {source}: {effect} [{}]", Rule::CorosyncConfDiffers);
        let fix = if is_older {
            format!("first copy /etc/corosync/corosync.conf from {source} to {node}")
        } else {
            "first copy the right file to /etc/corosync of all nodes".to_owned()
        };
        draft.remark(RemarkLevel::Warn, message, Fix::advice(fix));
    }
}

fn conf(member: ConnectedMember<'_>) -> CorosyncConf {
    CorosyncConf::read(&member.stored.corosync_conf)
}

/// Corosync's default is 0.
fn version(member: ConnectedMember<'_>) -> u64 {
    conf(member).option("config_version").parse().unwrap_or(0)
}
