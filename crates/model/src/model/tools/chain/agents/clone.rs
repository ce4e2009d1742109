//! Whether the clone of a primitive is what its agent needs.

use super::{given, is_cloned, is_on, set_meta, unclone, value};
use crate::model::tools::chain::AgentFault;
use crate::model::tools::chain::hazard::{Hazard, UnsafeSetting};
use crate::model::tools::cib::{CibElement, is_true, parse_bool};
use crate::model::tools::known_agents::clones::{CloneDemand, NeedApplies, RefusedOperations, UnmetNeed};
use crate::model::values::fixes::{Remedy, argv};

/// A limit of a clone, under the name with which it is set.
#[derive(Clone, Copy)]
pub(super) struct CloneLimit {
    pub(super) name: &'static str,
    pub(super) count: usize,
}

pub(super) fn limit(clone: CibElement<'_>, names: &[&'static str]) -> Option<CloneLimit> {
    names.iter().find_map(|name| Some(CloneLimit { name, count: clone.meta(name)?.parse().ok()? }))
}

pub(super) fn primaries(clone: CibElement<'_>) -> Option<CloneLimit> {
    limit(clone, &["promoted-max", "master-max"]).filter(|_| clone.is_promotable())
}

/// Pacemaker ignores `clone-node-max` of an anonymous clone. Since 3.0, that option makes a clone unique by default.
pub(super) fn instances_per_node(clone: CibElement<'_>) -> Option<CloneLimit> {
    let by_default = clone.option("dc-version").is_some_and(|version| version.starts_with("3."));
    limit(clone, &["clone-node-max"])
        .filter(|_| clone.meta("globally-unique").and_then(parse_bool).unwrap_or(by_default))
}

pub(super) fn instances(clone: CibElement<'_>) -> usize {
    limit(clone, &["clone-max"]).map_or_else(|| clone.in_section("nodes", "node").count(), |own| own.count)
}

/// A need that is not met. The fault has its reason and its fix.
struct Breach {
    unmet: UnmetNeed,
    fault: AgentFault,
}

fn breaches(primitive: CibElement<'_>) -> Vec<Breach> {
    // A bundle makes its clone itself.
    let Some(agent) = primitive.original_agent().filter(|_| primitive.top_resource().name() != "bundle") else {
        return Vec::new();
    };
    let needs = agent.clone_needs().iter().filter(|need| applies(primitive, need.applies));
    needs.filter_map(|need| Some(Breach { unmet: need.unmet, fault: breach(primitive, need.demand)? })).collect()
}

fn applies(primitive: CibElement<'_>, condition: NeedApplies) -> bool {
    match condition {
        NeedApplies::Always => true,
        NeedApplies::IfPromotable => primitive.top_resource().is_promotable(),
        NeedApplies::If(name) => value(primitive, name).is_some() && is_on(primitive, name),
        NeedApplies::Unless(name) => value(primitive, name).is_some() && !is_on(primitive, name),
        NeedApplies::Set(name) => given(primitive, name).is_some(),
        NeedApplies::Unset(name) => value(primitive, name) == Some(""),
        NeedApplies::With(name, values) => given(primitive, name).is_some_and(|given| values.contains(&given)),
        NeedApplies::Without(name, values) => value(primitive, name).is_some_and(|own| !values.contains(&own)),
    }
}

/// The fault that follows from the first need without which the agent refuses to start.
pub(super) fn unmet_need(primitive: CibElement<'_>) -> Option<AgentFault> {
    breaches(primitive).into_iter().find_map(|Breach { unmet, fault }| {
        let UnmetNeed::Refuses { fails, exit_code } = unmet else { return None };
        Some(AgentFault {
            exit_code,
            fails_monitor: fails != RefusedOperations::Start,
            fails_stop: fails == RefusedOperations::All,
            ..fault
        })
    })
}

/// The harm of a need without which the agent runs anyway.
pub(crate) fn ignored_need(primitive: CibElement<'_>) -> Option<UnsafeSetting> {
    breaches(primitive).into_iter().find_map(|Breach { unmet, fault }| {
        let UnmetNeed::Runs(harm) = unmet else { return None };
        let AgentFault { resource, reason, fix, .. } = fault;
        is_cloned(primitive).then_some(UnsafeSetting { resource, setting: reason, harm, fix })
    })
}

/// A clone that only some versions of the agent refuse, or that is safe only with some devices.
pub(crate) fn doubtful_clone(primitive: CibElement<'_>) -> Option<Hazard> {
    breaches(primitive).into_iter().find_map(|Breach { unmet, fault }| match unmet {
        UnmetNeed::MayRefuse { fails, unless } => Some(Hazard::CloneUnchecked {
            resource: fault.resource,
            unless,
            fails_stop: fails == RefusedOperations::All,
        }),
        UnmetNeed::MayCorrupt { unless } => Some(Hazard::CloneMayCorrupt { resource: fault.resource, unless }),
        UnmetNeed::Refuses { .. } | UnmetNeed::Runs(_) => None,
    })
}

fn breach(primitive: CibElement<'_>, demand: CloneDemand) -> Option<AgentFault> {
    let top = primitive.top_resource();
    let lacks =
        |name: &str| AgentFault::of(primitive, format!("{} lacks {name}=true", top.id()), set_meta(top, name, "true"));
    match demand {
        CloneDemand::Notify if is_true(top.meta("notify")) || is_true(primitive.meta("notify")) => None,
        CloneDemand::Notify if is_cloned(primitive) => Some(lacks("notify")),
        CloneDemand::Notify => {
            let fix = Remedy::Edit(argv!["resource", "promotable", primitive.id(), "notify=true"]);
            Some(AgentFault::of(primitive, "it needs a promotable clone with notify=true", fix))
        }
        CloneDemand::Promotable if top.is_promotable() => None,
        CloneDemand::Promotable if is_cloned(primitive) => Some(lacks("promotable")),
        CloneDemand::Promotable => {
            let fix = Remedy::Edit(argv!["resource", "promotable", primitive.id()]);
            Some(AgentFault::of(primitive, "it needs a promotable clone", fix))
        }
        CloneDemand::OnePromoted => {
            let CloneLimit { name, count } = primaries(top).filter(|limit| limit.count != 1)?;
            Some(AgentFault::of(primitive, format!("its agent refuses {name}={count}"), set_meta(top, name, "1")))
        }
        CloneDemand::NotPromotable if top.is_promotable() => {
            Some(AgentFault::of(primitive, "its agent refuses promotable=true", set_meta(top, "promotable", "false")))
        }
        CloneDemand::OnePerNode if is_cloned(primitive) => {
            let CloneLimit { name, count } = instances_per_node(top).filter(|limit| limit.count != 1)?;
            Some(AgentFault::of(primitive, format!("its agent refuses {name}={count}"), set_meta(top, name, "1")))
        }
        CloneDemand::TwoInstances if is_cloned(primitive) && instances(top) != 2 => {
            Some(AgentFault::of(primitive, "its agent needs clone-max=2", set_meta(top, "clone-max", "2")))
        }
        CloneDemand::Anonymous if is_cloned(primitive) && is_true(top.meta("globally-unique")) => {
            let fix = set_meta(top, "globally-unique", "false");
            Some(AgentFault::of(primitive, "its agent refuses globally-unique=true", fix))
        }
        CloneDemand::NoClone if is_cloned(primitive) => {
            Some(AgentFault::of(primitive, "its agent refuses to run in a clone", unclone(primitive)))
        }
        CloneDemand::NotPromotable
        | CloneDemand::OnePerNode
        | CloneDemand::TwoInstances
        | CloneDemand::Anonymous
        | CloneDemand::NoClone => None,
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::configuration;
    use super::{doubtful_clone, ignored_need, unmet_need};
    use crate::model::cluster::findings::Severity;

    /// The reason for which the agent refuses to start.
    fn refusal(agent: &str, parameters: &str, meta: Option<&str>) -> Option<String> {
        let cib = configuration(agent, parameters, meta, "");
        unmet_need(cib.configuration().find("one").unwrap()).map(|fault| fault.reason.to_string())
    }

    #[test]
    fn replicas_without_notifications_are_unsafe_although_they_start() {
        let title = |agent, parameters, meta| {
            assert_eq!(refusal(agent, parameters, meta), None, "{agent}");
            let cib = configuration(agent, parameters, meta, "");
            ignored_need(cib.configuration().find("one").unwrap()).map(|found| found.setting.to_string())
        };
        for agent in ["heartbeat:redis", "heartbeat:mysql", "heartbeat:mariadb", "heartbeat:db2", "heartbeat:pgsql"] {
            let found = title(agent, "rep_mode=sync", Some("promotable=true"));
            assert_eq!(found.as_deref(), Some("all lacks notify=true"), "{agent}");
            assert_eq!(title(agent, "rep_mode=sync", Some("promotable=true notify=true")), None, "{agent}");
        }
        assert_eq!([None, Some("")].map(|meta| title("heartbeat:redis", "", meta)), [None, None]);
    }

    #[test]
    fn clone_that_only_some_agents_refuse_is_a_doubt_and_no_fault() {
        let severity = |agent, parameters, meta| {
            assert_eq!(refusal(agent, parameters, meta), None, "{agent}");
            let cib = configuration(agent, parameters, meta, "");
            doubtful_clone(cib.configuration().find("one").unwrap()).map(|hazard| hazard.problem().severity)
        };
        assert_eq!(severity("heartbeat:crypt", "", Some("")), Some(Severity::Critical));
        assert_eq!(severity("heartbeat:mdraid", "", Some("")), Some(Severity::Critical));
        assert_eq!(severity("heartbeat:crypt", "", None), None);
    }

    #[test]
    fn an_unmet_need_is_a_fault() {
        for (agent, parameters, meta, reason) in [
            ("heartbeat:galera", "", None, "it needs a promotable clone"),
            ("heartbeat:mariadb", "", Some(""), "all lacks promotable=true"),
            ("heartbeat:pgsql", "rep_mode=sync", None, "it needs a promotable clone"),
            ("heartbeat:pgsqlms", "", Some("promotable=true"), "all lacks notify=true"),
            (
                "heartbeat:pgsqlms",
                "",
                Some("promotable=true notify=true promoted-max=2"),
                "its agent refuses promoted-max=2",
            ),
            ("heartbeat:nfsserver", "nfs_shared_infodir=/srv", Some(""), "its agent refuses to run in a clone"),
            ("heartbeat:LVM", "exclusive=true", Some(""), "its agent refuses to run in a clone"),
            (
                "heartbeat:podman",
                "name=a",
                Some("globally-unique=true clone-node-max=2"),
                "its agent refuses clone-node-max=2",
            ),
            ("heartbeat:sfex", "", Some(""), "its agent refuses to run in a clone"),
            ("heartbeat:sg_persist", "", None, "it needs a promotable clone"),
            ("heartbeat:pgsql", "rep_mode=slave", Some("promotable=true"), "its agent refuses promotable=true"),
            (
                "heartbeat:Route",
                "",
                Some("globally-unique=true clone-node-max=2"),
                "its agent refuses clone-node-max=2",
            ),
            ("heartbeat:SAPInstance", "", Some("promotable=true clone-max=3"), "its agent needs clone-max=2"),
            ("mssql:ag", "", Some("promotable=true"), "all lacks notify=true"),
            ("heartbeat:Raid1", "", Some(""), "its agent refuses to run in a clone"),
            ("pacemaker:controld", "", Some("globally-unique=true"), "its agent refuses globally-unique=true"),
        ] {
            assert_eq!(refusal(agent, parameters, meta).as_deref(), Some(reason), "{agent}");
        }
    }

    #[test]
    fn a_sound_clone_has_no_fault() {
        for (agent, parameters, meta) in [
            ("heartbeat:galera", "", Some("promotable=true promoted-max=3")),
            ("heartbeat:pgsql", "", None),
            ("heartbeat:pgsqlms", "", Some("promotable=true notify=true")),
            ("heartbeat:Raid1", "force_clones=true", Some("")),
            ("pacemaker:controld", "", Some("interleave=true")),
            ("linbit:drbd", "ignore_missing_notifications=true", Some("promotable=true")),
            ("heartbeat:nfsserver", "", Some("")),
            ("heartbeat:nfsserver", "nfs_shared_infodir=/srv", None),
            ("heartbeat:LVM", "exclusive=false", Some("")),
            ("heartbeat:sg_persist", "reservation_type=7", Some("promotable=true promoted-max=2")),
            ("heartbeat:Route", "", Some("clone-node-max=2")),
            ("heartbeat:SAPInstance", "", None),
            ("heartbeat:SAPInstance", "ERS_InstanceName=E", Some("promotable=true clone-max=2")),
            ("site:galera", "", None),
        ] {
            assert_eq!(refusal(agent, parameters, meta), None, "{agent}");
        }
    }
}
