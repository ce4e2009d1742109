//! A monitor for each server, and its order after the mount. They come last, so that they also see the mounts that this plan adds.

use super::edits::{in_place, outline};
use super::{Completer, REPAIR_FIRST};
use crate::Job;
use crate::completion::Part;
use crate::model::tools::chain::{MissingTie, Omission};
use crate::model::tools::cib::CibXml;
use crate::model::{ResourceId, argv};
use crate::observe::fence_setup;
use crate::plan::service::resources::role_names;
use crate::plan::{adopted, cib};

impl Completer<'_, '_> {
    /// What would need a restart, or a choice, stays a finding.
    pub(super) fn complete_servers(&mut self, keeps_strays: bool) {
        let cib = self.planned_cib();
        let omissions = adopted::setup::cluster(self.planner, cib, &fence_setup(cib)).chains.omissions;
        for omission in &omissions {
            self.begin_change();
            match omission {
                // Pacemaker can be waiting to fence that node, and each change of a completion waits for an idle cluster.
                Omission::Monitor { is_promotable: false, .. }
                | Omission::PromotedMonitor { is_drbd: true, .. }
                | Omission::Order { missing: MissingTie::Order, .. }
                    if keeps_strays && self.offer(Part::Servers) =>
                {
                    self.leave_out(Part::Servers, "the CIB has a node that Corosync lacks", REPAIR_FIRST);
                }
                Omission::Monitor { server, is_promotable: false } => {
                    self.add_monitor(server, Omission::MONITOR_INTERVAL, None);
                }
                // Of another agent, it is unknown whether it reports that role correctly.
                Omission::PromotedMonitor { server, interval, is_drbd: true } => {
                    self.add_monitor(server, *interval, Some(role_names(self.planner)[0]));
                }
                Omission::Order { server, mount, missing: MissingTie::Order, .. } if self.offer(Part::Servers) => {
                    let id = format!("{server}-after-{mount}");
                    let order = CibXml::with_id("rsc_order", &id).attribute("first", mount).attribute("then", server);
                    let what = format!("start {server} after {mount}");
                    self.create(&what, Vec::new(), vec![order]);
                    self.record(Part::Servers, what, argv!["hatui", "constraint", "delete", id].to_string());
                }
                _ => {}
            }
        }
    }

    fn add_monitor(&mut self, server: &ResourceId, seconds: u32, role: Option<&str>) {
        let Some(primitive) = self.cib.lookup("primitive", server) else { return };
        let list = primitive.child("operations");
        let interval = format!("{seconds}s");
        let mut monitor = cib::operation(server, "monitor", &interval, Omission::MONITOR_TIMEOUT);
        // A list that is only a reference belongs to another resource.
        let is_shared = list.is_some_and(|list| list.attribute("id-ref").is_some());
        if is_shared || !self.offer(Part::Servers) {
            return;
        }
        let mut what = format!("monitor {server} every {seconds} s");
        if let Some(role) = role {
            monitor = monitor.attribute("role", role);
            what.push_str(" where it is promoted");
        } else {
            // With a status that is wrong, the new monitor would restart a sound server again and again.
            let mut arguments: Vec<&str> = vec![server];
            arguments.extend(matches!(primitive.class(), "systemd" | "service").then(|| primitive.agent()));
            self.on_all_nodes(&format!("test the monitor of {server}"), &Job::run("is_monitored_well", &arguments));
            self.begin_change();
        }
        self.refuse_known_ids(&what, vec![monitor.clone()]);
        let list = list.map_or_else(|| CibXml::new("operations"), outline).child(monitor);
        self.reconfigure(&what, vec![in_place(primitive, outline(primitive).child(list))]);
        let undo = argv!["hatui", "resource", "op", "delete", server, "monitor", format!("interval={interval}")];
        self.record(Part::Servers, what, undo.to_string());
    }
}
