//! What a start does so that a database which replicates itself runs from its newest copy.
//!
//! An old primary that has crashed stays out: its probe and its stop would fail, or it would be promoted again.

use std::collections::BTreeMap;

use super::forecast::Prospect;
use super::lineup::Lineup;
use super::winner::CibOwner;
use super::{ConnectedMember, Members, PlanDraft, RemarkLevel, Situation, names};
use crate::model::tools::outage::stored::{NewestCopy, StoredCopies, StoredDatabase};
use crate::model::{Fix, Item, NodeName, ResourceId, fix, own, shell};
use crate::situation::remark::{Remark, RemarkKind, RemarkMessage};
use crate::wire::Argv;

/// A database of which no instance is promoted.
pub(super) struct StartingDatabase<'a> {
    name: &'a ResourceId,
    stored: &'a StoredDatabase,
    /// `None`: hatui cannot compare its copies.
    compared: Option<ComparedCopies<'a>>,
}

struct ComparedCopies<'a> {
    copies: StoredCopies<'a>,
    newest: NewestCopy<'a>,
}

impl<'a> StartingDatabase<'a> {
    /// `leader`: the node whose CIB all get.
    pub(super) fn all(situation: Situation<'_>, members: &Members<'a>, leader: CibOwner<'a>) -> Vec<Self> {
        let cib = leader.cib;
        let mut databases = Vec::new();
        for (name, stored) in &cib.databases {
            // Without quorum, the status still shows the primary on a node that is lost.
            let shown = situation.find(&stored.service).filter(|_| situation.is_fresh());
            let mut promoted = shown.into_iter().flat_map(|found| Item::serving_nodes(found.root));
            if promoted.any(|node| members.connected.get(node).is_some_and(|member| member.runs_pacemaker())) {
                continue;
            }
            let compared = stored.marks.as_ref().map(|marks| {
                let disks = members.connected.iter().map(|(node, member)| (*node, member.stored)).collect();
                let copies = StoredCopies { name, cib, marks, disks };
                let newest = copies.newest(|count| leader.may_keep_quorum(count, members.names.len()));
                ComparedCopies { copies, newest }
            });
            databases.push(Self { name, stored, compared });
        }
        databases
    }

    /// The nodes on which Pacemaker must not start, if these nodes are to run.
    pub(super) fn old_primaries(&self, nodes: &BTreeMap<&'a NodeName, ConnectedMember<'a>>) -> Vec<&'a NodeName> {
        let Some(NewestCopy::On { node, old_primaries }) = self.compared.as_ref().map(|own| &own.newest) else {
            return Vec::new();
        };
        let is_stopped = |old: &&NodeName| nodes.get(old).is_some_and(|member| !member.runs_pacemaker());
        old_primaries.iter().copied().filter(is_stopped).filter(|_| nodes.contains_key(node)).collect()
    }

    /// Whether Pacemaker must have quorum when it starts on this node. Without it, the crashed copy would only be stopped, which fails.
    pub(super) fn needs_quorum_on(&self, node: &NodeName) -> bool {
        self.compared.as_ref().is_some_and(|own| own.copies.marks.fails_after_crash && own.copies.has_crashed(node))
    }

    /// The node with the newest copy; `None`: any copy will do, or they are not compared. `Err`: why another one may be promoted.
    fn source(&self, lineup: &Lineup<'_>) -> Result<Option<&'a NodeName>, String> {
        let Some(ComparedCopies { copies, newest }) = &self.compared else { return Ok(None) };
        match newest {
            NewestCopy::Any => Ok(None),
            NewestCopy::Unknown(why) => Err(why.clone()),
            NewestCopy::On { node, .. } if !lineup.nodes.contains_key(node) => {
                Err(format!("the newest one is on {node}, where Pacemaker does not start"))
            }
            NewestCopy::On { node, old_primaries } => {
                let is_offered =
                    |old: &&&NodeName| lineup.nodes.contains_key(*old) && !copies.marks.vetoed.contains(*old);
                match old_primaries.iter().find(is_offered) {
                    Some(old) => Err(format!("Pacemaker already runs on its old primary {old}")),
                    None => Ok(Some(node)),
                }
            }
        }
    }

    /// The promotion score that stands for the agent's choice; `None`: nothing speaks for or against this node.
    pub(super) fn score(&self, primitive: &ResourceId, node: &NodeName, lineup: &Lineup<'_>) -> Option<&'static str> {
        let source = self.source(lineup).ok().flatten().filter(|_| primitive == self.name)?;
        let is_vetoed = self.compared.as_ref()?.copies.marks.vetoed.contains(node);
        if node == source { Some("1001") } else { is_vetoed.then_some("-INFINITY") }
    }

    /// Says from which copy it will run, and demands a confirmation unless that is the newest.
    pub(super) fn report(&self, draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, prospect: Prospect<'_>) {
        let name = self.name;
        let Some(ComparedCopies { copies, newest }) = &self.compared else {
            return self.report_uncompared(draft, lineup, prospect);
        };
        if let NewestCopy::On { old_primaries, .. } = newest {
            for old in old_primaries.iter().filter(|old| lineup.kept_out.contains_key(*old)) {
                let need = copies.marks.need;
                let text = format!(
                    "Pacemaker stays stopped on {old}: {name} has crashed there as an earlier primary, and must be {need}"
                );
                let fix = fix![shell!["status"], " then shows the steps"];
                draft.remark(RemarkLevel::Warn, RemarkMessage { kind: RemarkKind::KeptOut, text }, fix);
            }
        }
        let promoted = prospect.serving_nodes(&self.stored.service);
        let source = self.source(lineup);
        // The start of a further node compares the copies again. The end of a standby does not.
        let is_last_comparison = lineup.absent.is_empty();
        if promoted.as_ref().is_some_and(Vec::is_empty) && (source.is_ok() || !is_last_comparison) {
            return;
        }
        let (cause, fix) = match (source, promoted) {
            (Ok(None), _) => return,
            (Ok(Some(source)), Some(promoted)) if !promoted.contains(&source) => (
                format!("{name} would be promoted on {}, but its newest copy is on {source}", names(promoted)),
                Fix::advice(format!("first end the standby or the constraint that keeps it from {source}")),
            ),
            (Ok(Some(source)), None) => (
                format!("the newest copy of {name} is on {source}, but no forecast shows that it is promoted"),
                Fix::advice(format!("check that no standby or constraint keeps it from {source}")),
            ),
            (Ok(Some(source)), Some(_)) => {
                return draft.note(format!("the newest copy of {name} is on {source}, by the CIB and the timelines"));
            }
            (Err(why), _) if lineup.absent.is_empty() => (
                format!("{name} can be promoted on an old copy: {why}"),
                Fix::advice("compare pg_controldata on all nodes, and first save each copy that you may need"),
            ),
            (Err(why), _) => (
                format!("{name} can be promoted on an old copy: {why}"),
                fix!["if the other nodes can run, start all: ", own!["cluster", "start"]],
            ),
        };
        draft.remarks.push(Remark::lost_writes(name, false, &cause).help(fix));
    }

    /// Without the control data, only the mark of its agent can show a loss.
    fn report_uncompared(&self, draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, prospect: Prospect<'_>) {
        let name = self.name;
        let left_out: Vec<_> =
            self.stored.last_primaries.iter().filter(|node| !lineup.nodes.contains_key(node)).collect();
        let stays_down = prospect.serving_nodes(&self.stored.service).is_some_and(|nodes| nodes.is_empty());
        if left_out.is_empty() || stays_down {
            return draft.note(format!("which copy of {name} is the newest is not checked"));
        }
        let cause = format!("{name} would run without {}, which was its last primary", names(left_out));
        let fix = fix!["if the other nodes can run, start all: ", own!["cluster", "start"]];
        draft.remarks.push(Remark::lost_writes(name, false, &cause).help(fix));
    }

    /// The copies, and the node with the newest one, if this plan lets the scheduler promote it.
    fn promoted_source(
        &self,
        lineup: &Lineup<'_>,
        prospect: Prospect<'_>,
    ) -> Option<(&StoredCopies<'a>, &'a NodeName)> {
        let source = self.source(lineup).ok()??;
        let is_promoted = prospect.serving_nodes(&self.stored.service).is_some_and(|nodes| nodes.contains(&source));
        (is_promoted && lineup.is_at_rest()).then_some((&self.compared.as_ref()?.copies, source))
    }

    /// Lets the newest copy start. Its agent locks each primary that has not stopped last, because it cannot tell whether another
    /// one was promoted since.
    pub(super) fn unlock(&self, draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, prospect: Prospect<'_>) {
        if let Some((copies, source)) = self.promoted_source(lineup, prospect)
            && copies.control(source).is_some_and(|control| control.is_locked)
            && let Some(path) = &copies.marks.lock_file
        {
            let description = format!("remove the lock of the newest copy of {} on {source}", self.name);
            draft.run_on_named(source, description, Argv::new("env").args(["rm", "-f", "--", path]));
        }
    }

    /// Keeps the agent from choosing another copy: a replica that starts faster, or a primary that has left the cluster in a
    /// switchover, with its score. The agent sets both values again once that copy follows.
    pub(super) fn hold_others_back(&self, draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, prospect: Prospect<'_>) {
        let Some((StoredCopies { marks, name, .. }, source)) = self.promoted_source(lineup, prospect) else { return };
        let others = marks.holders.difference(&marks.vetoed).filter(|node| *node != source);
        for node in others.filter(|node| lineup.nodes.contains_key(node)) {
            let attribute = Argv::new("crm_attribute").args(["-N", node.as_str(), "-n"]);
            let argv = match &marks.veto {
                Some(veto) => attribute.args([&veto.name, "-v", veto.value]),
                None if marks.last_primaries.contains(node) => attribute.arg(format!("master-{name}")).arg("-D"),
                None => continue,
            };
            draft.run_on(
                lineup.leader.node,
                format!("keep {name} from a promotion on {node} until it replicates"),
                argv,
            );
        }
    }
}
