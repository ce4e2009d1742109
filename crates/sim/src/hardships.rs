//! For tests: what makes a cluster hard to watch. The demo offers none of it.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::Sim;
use super::answers::{ToolOutput, split_command};
use super::pacemaker::status::{AgentTask, Ix};
use super::world::{SimEvent, World};
use crate::wire::Argv;

pub(super) const SUDO_REFUSAL: &str = "sudo: a password is required\n";

#[derive(Debug, Default)]
pub(super) struct Hardships {
    /// The least duration of an operation, by its resource and the name of its task.
    slow_operations: BTreeMap<(String, String), Duration>,
    /// The time after each operation in which the status shows none, as during the notifications of a clone.
    pub(super) operation_gap: Duration,
    /// For how long a resource lives on a node after each start.
    pub(super) lifetimes: BTreeMap<(Ix, String), Duration>,
    /// The nodes whose server passes its monitor, and fails each request.
    pub(super) failing_servers: BTreeSet<Ix>,
    /// The DRBD resources whose network is down, by their names.
    pub(super) cut_replications: BTreeSet<String>,
    hung_tools: BTreeSet<(Ix, String)>,
    pub(super) hung_logins: BTreeSet<Ix>,
    pub(super) late_nodes: BTreeSet<Ix>,
    pub(super) without_records: BTreeSet<Ix>,
    pub(super) has_sudo_rules: bool,
    may_act_by_sudo: bool,
}

fn set_member<T: Ord>(set: &mut BTreeSet<T>, member: T, is_in: bool) {
    if is_in {
        set.insert(member);
    } else {
        set.remove(&member);
    }
}

impl Sim {
    /// From now on an operation such as `stop` hangs for this long, or until its timeout.
    pub fn slow_down_operation(&mut self, resource: &str, task: &str, duration: Duration) {
        self.world.hardships.slow_operations.insert((resource.to_owned(), task.to_owned()), duration);
    }

    /// From now on this time passes between one operation and the next.
    pub fn set_operation_gap(&mut self, gap: Duration) {
        self.world.hardships.operation_gap = gap;
    }

    /// From now on a resource crashes on a node this long after each start, as after a bad upgrade.
    pub fn crash_after_start(&mut self, node: usize, resource: &str, lifetime: Duration) {
        self.world.hardships.lifetimes.insert((node, resource.to_owned()), lifetime);
    }

    /// The server on a node fails each request although it passes its monitor, or works again.
    pub fn fail_requests(&mut self, node: usize, fails: bool) {
        set_member(&mut self.world.hardships.failing_servers, node, fails);
    }

    /// The network of a DRBD resource fails, while that of Corosync works.
    pub fn cut_replication_link(&mut self, volume: usize) {
        self.world.hardships.cut_replications.insert(self.world.disks[volume].spec.name.clone());
        self.world.soon(1500, SimEvent::DrbdConnect(volume));
    }

    /// A tool on a node hangs, or works again. The watcher that has called it still beats.
    pub fn hang_tool(&mut self, node: usize, tool: &str, hangs: bool) {
        set_member(&mut self.world.hardships.hung_tools, (node, tool.to_owned()), hangs);
    }

    /// The ssh server of a node hangs, or works again. The cluster notices nothing.
    pub fn hang_login(&mut self, node: usize, hangs: bool) {
        let has_hung = self.world.hardships.hung_logins.contains(&node);
        set_member(&mut self.world.hardships.hung_logins, node, hangs);
        if has_hung && !hangs {
            self.world.send_backlog(node);
        }
    }

    /// While this node only listens, its CIB header comes 3 s after its status, and its constraints a second later.
    pub fn make_late(&mut self, node: usize) {
        self.world.hardships.late_nodes.insert(node);
    }

    /// The logs and scheduler inputs of a node cannot be read, or can again.
    pub fn hide_records(&mut self, node: usize, are_hidden: bool) {
        set_member(&mut self.world.hardships.without_records, node, are_hidden);
    }

    /// From now on sudo allows only what `hatui sudoers` prints by default, and a watcher that uses it has no trigger.
    pub fn use_sudo_rules(&mut self) {
        self.world.hardships.has_sudo_rules = true;
    }

    /// The same with the rules of `--act`, which allow no ban of hatui.
    pub fn use_sudo_rules_for_actions(&mut self) {
        self.use_sudo_rules();
        self.world.hardships.may_act_by_sudo = true;
    }
}

impl Hardships {
    pub(super) fn is_hung(&self, node: Ix, tool: &str) -> bool {
        self.hung_tools.iter().any(|(on, hung)| *on == node && hung == tool)
    }

    pub(super) fn least_duration(&self, resource: &str, task: AgentTask) -> Duration {
        self.slow_operations.get(&(resource.to_owned(), task.name().to_owned())).copied().unwrap_or_default()
    }
}

impl World {
    /// What sudo answers if its rules do not allow a command.
    pub(super) fn sudo_refusal(&self, argv: &Argv) -> Option<ToolOutput> {
        if !self.hardships.has_sudo_rules || !argv.as_slice().windows(2).any(|words| words == ["sudo", "-n"]) {
            return None;
        }
        let (program, args) = split_command(argv);
        let is_allowed = matches!(
            (program, args.as_slice()),
            ("crm_mon" | "corosync-quorumtool" | "corosync-cfgtool" | "corosync-cmapctl", _)
                | ("drbdsetup", ["events2" | "status", ..])
                | ("crm_node", ["-n"])
                | (
                    "cibadmin",
                    ["-Q", "-n"]
                        | ["-Q", "-o", "constraints" | "crm_config" | "nodes"]
                        | ["-Q", "--xpath", "//primitive[@type='IPaddr2']"]
                )
                | ("stonith_admin", ["--list", _])
        );
        let is_action = self.hardships.may_act_by_sudo && !args.iter().any(|word| word.contains("-INFINITY"));
        (!is_allowed && !is_action).then(|| ToolOutput::error(SUDO_REFUSAL, 1, 5))
    }
}
