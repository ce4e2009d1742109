//! The configuration of the cluster: its CIB, options, constraints, restrictions and tickets, and the mark of a run.

use std::sync::Arc;

use crate::model::cluster::reducer::Cluster;
use crate::model::reports::connection::Feed;
use crate::model::reports::view::{Stamped, View};
use crate::model::tools::cib::{CibDocument, CibElement, CibReading, NodeAttributes};
use crate::model::tools::fencing::fence_setup::is_nonzero;
use crate::model::tools::pacemaker::config::{Location, Relations};
use crate::model::tools::pacemaker::locations::LocationScore;
use crate::model::tools::pacemaker::options::{option_in, option_name_in_force};
use crate::model::tools::pacemaker::resource::Item;
use crate::model::tools::pacemaker::restrictions::{MetaAttributes, Restriction, RestrictionOrigin};
use crate::model::tools::pacemaker::status::FailCount;
use crate::model::tools::pacemaker::tickets::{TicketFreeze, TicketState};
use crate::model::tools::run_mark::{RUN_MARK, RunMark};
use crate::model::values::fixes::Fix;
use crate::model::values::ids::{CibVersion, NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::{Argv, NodeKey, Stamp};

impl Cluster {
    /// The configuration to show. It stays while that of the next epoch is read.
    pub fn cib(&self) -> &CibReading {
        static UNREAD: CibReading = CibReading::Unread;
        if self.cib_store().awaited_agents.is_empty() { &self.cib_store().reading } else { &UNREAD }
    }

    /// The configuration to change: the whole one of the present epoch. `None`: it has not arrived.
    pub fn current_cib(&self) -> Option<Result<&Arc<CibDocument>, &Text>> {
        self.cib().whole().filter(|_| self.cib_store().is_current)
    }

    /// The fail counts that were read with the configuration. They change within an epoch, so they count only for that very version.
    pub fn fail_counts_at(&self, version: CibVersion) -> Option<&[FailCount]> {
        (self.whole_cib()?.version()? == version).then_some(&self.cib_store().fail_counts)
    }

    /// The configuration to judge: the last whole one.
    pub fn whole_cib(&self) -> Option<&Arc<CibDocument>> {
        self.cib_store().reading.whole()?.ok()
    }

    /// The entry of a resource, or of an instance of it; `None`: the configuration is not read, or Pacemaker makes the resource itself.
    pub fn configured_resource(&self, id: &ResourceId) -> Option<CibElement<'_>> {
        self.whole_cib()?.root().section("resources")?.find(id.without_instance())
    }

    /// The scores of the constraints that name this very resource; empty if the configuration is not read.
    pub fn location_scores(&self, id: &ResourceId, node: &NodeName, now: Stamp) -> Vec<LocationScore> {
        let Some((resource, rules)) = self.configured_resource(id).zip(self.readiness().rules()) else {
            return Vec::new();
        };
        rules.located.scores(resource, &NodeAttributes::of(resource, node, self.state().status.as_deref()), Some(now))
    }

    /// Whether the locations let a resource run on a node; `None`: unknown.
    pub(in crate::model) fn locations_allow(&self, id: &ResourceId, node: &NodeName, now: Stamp) -> Option<bool> {
        let resource = self.configured_resource(id)?;
        let located = &self.readiness().rules()?.located;
        // A node can have an attribute for each resource.
        let attributes = if located.has_rules(resource) {
            NodeAttributes::of(resource, node, self.state().status.as_deref())
        } else {
            NodeAttributes::of_name(node)
        };
        located.allows(resource, &attributes, Some(now)).ok()
    }

    /// The node with the newest constraints and options. That is the source of the status, unless it has yet to send those that
    /// another node with the same DC has sent.
    pub fn configuration_source(&self) -> Option<(&NodeKey, &View)> {
        self.views().get_key_value(self.state().configuration_source.as_ref()?)
    }

    /// A section of the configuration, from that node or else from the one that has reported last.
    fn section<'a, T>(&'a self, select: impl Fn(&'a View) -> Option<&'a T>) -> Option<&'a T> {
        let of_source = self.configuration_source().and_then(|(_, view)| select(view));
        of_source.or_else(|| {
            let reporters = self.views().values().filter(|view| select(view).is_some());
            select(reporters.max_by_key(|view| view.last_answer(Feed::Pacemaker))?)
        })
    }

    /// The location constraints; `None`: unknown.
    pub fn locations(&self) -> Option<&Stamped<Vec<Location>>> {
        self.section(|view| view.locations.as_ref())
    }

    /// The constraints between resources; `None`: unknown.
    pub fn resource_relations(&self) -> Option<&Relations> {
        self.section(|view| Some(&view.relations.as_ref()?.value))
    }

    /// The value of a cluster option in the CIB, by its old name; `None`: it is not set, or the options are unknown.
    pub fn option(&self, name: &str) -> Option<&Text> {
        let of_source = self.configuration_source().and_then(|(_, view)| view.options.as_ref());
        let of_all = self.views().values().filter_map(|view| view.options.as_ref());
        let options = of_source.or_else(|| of_all.max_by_key(|options| options.since))?;
        option_in(&options.value, name)
    }

    /// The name that a command must use for the option with this old name.
    pub fn option_name<'n>(&self, name: &'n str) -> &'n str {
        option_name_in_force(name, |name| self.option(name).is_some())
    }

    /// Whether a lost node counts as reset by its watchdog after a time: diskless SBD.
    pub fn has_watchdog_fencing(&self) -> bool {
        self.option("stonith-watchdog-timeout").is_some_and(|value| is_nonzero(value))
    }

    /// The meta attributes; `None`: the configuration is not read.
    pub fn meta(&self) -> Option<&MetaAttributes> {
        self.readiness().rules().map(|rules| &rules.meta)
    }

    /// The value that lifts a restriction from a resource; `None`: removing the attribute does that.
    pub fn value_against(&self, id: &ResourceId, restriction: Restriction) -> Option<&'static str> {
        let meta = self.meta()?;
        let stays = matches!(meta.origin(id, restriction), Some(RestrictionOrigin::OverDefault(_)));
        (stays || meta.is_default(restriction)).then(|| restriction.normal_value())
    }

    /// The command that lifts a restriction from a resource, if hatui's actions and `crm_resource` cannot.
    pub fn contested_lifting(&self, id: &ResourceId, restriction: Restriction) -> Option<Argv> {
        let origin = self.meta()?.origin(id, restriction)?;
        matches!(origin, RestrictionOrigin::Contested { .. }).then(|| restriction.fix(&origin))
    }

    /// The command that lifts a restriction from one primitive.
    pub(in crate::model) fn lifting_of(&self, id: &ResourceId, restriction: Restriction) -> Argv {
        let origin = self.meta().and_then(|meta| meta.origin(id, restriction));
        restriction.fix(&origin.unwrap_or_else(|| RestrictionOrigin::Resource(id.clone())))
    }

    /// The places that restrict the parts of a resource. Without the configuration, the resource itself.
    pub(crate) fn origins(&self, item: &Item, restriction: Restriction) -> Vec<RestrictionOrigin> {
        let mut origins: Vec<_> =
            item.primitives().filter_map(|part| self.meta()?.origin(&part.id, restriction)).collect();
        origins.sort();
        origins.dedup();
        if origins.is_empty() {
            origins.push(RestrictionOrigin::Resource(item.id().clone()));
        }
        origins
    }

    pub fn lacks_ticket(&self, name: &str) -> bool {
        self.ticket(name).is_some_and(|state| state != TicketState::Granted)
    }

    /// `None`: there is no status. It need not list a ticket that was never granted.
    pub fn ticket(&self, name: &str) -> Option<TicketState> {
        Some(self.source()?.status()?.tickets.as_ref()?.get(name).copied().unwrap_or(TicketState::Revoked))
    }

    /// The missing ticket that explains why a primitive is blocked; `None`: there is none, or a stop has failed too.
    pub fn freeze_of(&self, id: &ResourceId) -> Option<TicketFreeze<'_>> {
        let mut failures = self.state().status.as_ref()?.failures.iter();
        if failures.any(|failure| failure.is_of(id) && failure.task.as_deref() == Some("stop")) {
            return None;
        }
        let ids: Vec<_> = self.configured_resource(id)?.outwards().map(|outer| ResourceId::new(outer.id())).collect();
        let rules = self.readiness().rules()?.tickets.iter();
        rules.filter(|rule| rule.freezes && rule.resources.iter().any(|named| ids.contains(named))).find_map(|rule| {
            let state = self.ticket(&rule.ticket)?;
            let cause = format!("ticket {} {}", rule.ticket, state.label());
            Some(TicketFreeze { ticket: &rule.ticket, cause, fix: Fix::for_ticket(&rule.ticket, state)? })
        })
    }

    pub fn run_mark(&self) -> Option<RunMark> {
        self.option(RUN_MARK).map(|value| RunMark::parse(value))
    }

    /// `a drill by root@desk, begun at 14:02, is working on ha-node-1`.
    pub fn describe_run(&self, mark: &RunMark, now: Stamp) -> String {
        let begun = self.audience().moment(mark.since, now).filter(|_| mark.since.secs() > 0);
        mark.describe(begun.as_deref())
    }
}
