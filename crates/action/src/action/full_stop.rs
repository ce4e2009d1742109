//! The stop of all services and of the daemons, and its end, for `cluster stop`, `cluster start` and provisioning.
//!
//! The mark is set first and removed last. So after an interruption at any step, `stop-all-resources` without the mark is the
//! operator's own, and hatui leaves it alone.

use crate::model::tools::cib::CibXml;
use crate::model::tools::outage::stored::{PROVISIONING_STOP_ID, STOP_MARK, STOP_OPTION, StopMarks};
use crate::situation::command::native;
use crate::wire::Argv;

/// One change of the cluster options.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StopStep {
    Mark,
    StopServices,
    /// Removes the option that provisioning set up to release 0.2.0.
    EndProvisioningStop,
    ReleaseServices,
    Unmark,
}

impl StopStep {
    pub fn description(self) -> &'static str {
        match self {
            Self::Mark => "set a stop marker for the next start",
            Self::StopServices => "stop all services",
            Self::EndProvisioningStop => "end the stop of an interrupted `provision apply`",
            Self::ReleaseServices => "let the services start",
            Self::Unmark => "clear the stop marker",
        }
    }

    pub fn argv(self) -> Argv {
        match self {
            Self::Mark => native::cluster_switch(STOP_MARK, true),
            Self::StopServices => native::cluster_switch(STOP_OPTION, true),
            Self::EndProvisioningStop => Argv::new("cibadmin")
                .args(["--delete", "--scope", "crm_config", "--xml-text"])
                .arg(CibXml::with_id("nvpair", PROVISIONING_STOP_ID).into_line()),
            Self::ReleaseServices => native::cluster_switch(STOP_OPTION, false),
            Self::Unmark => native::cluster_switch(STOP_MARK, false),
        }
    }
}

/// The steps that stop all services.
pub fn stopping(marks: StopMarks) -> Vec<StopStep> {
    if marks.is_by_operator() {
        vec![StopStep::StopServices]
    } else if marks.has_provisioning_stop && !marks.stops_all {
        // It is a second pair without effect, and `crm_attribute` refuses a name that has two.
        vec![StopStep::EndProvisioningStop, StopStep::Mark, StopStep::StopServices]
    } else {
        vec![StopStep::Mark, StopStep::StopServices]
    }
}

/// The steps that end hatui's stop; none if there is no such stop.
pub fn releasing(marks: StopMarks) -> Vec<StopStep> {
    let mut steps = Vec::from_iter(marks.has_provisioning_stop.then_some(StopStep::EndProvisioningStop));
    if marks.is_marked {
        steps.extend([StopStep::ReleaseServices, StopStep::Unmark]);
    }
    steps
}

/// A daemon of the cluster stack.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Daemon {
    Pacemaker,
    Corosync,
}

impl Daemon {
    /// Each stops on all nodes before the next one does, so that quorum lasts as long as any Pacemaker runs.
    pub const STOP_ORDER: [Self; 2] = [Self::Pacemaker, Self::Corosync];

    pub fn name(self) -> &'static str {
        match self {
            Self::Pacemaker => "Pacemaker",
            Self::Corosync => "Corosync",
        }
    }

    pub fn unit(self) -> &'static str {
        match self {
            Self::Pacemaker => "pacemaker",
            Self::Corosync => "corosync",
        }
    }

    pub fn start(self) -> Argv {
        Argv::new("systemctl").args(["start", self.unit()])
    }

    pub fn stop(self) -> Argv {
        Argv::new("systemctl").args(["stop", self.unit()])
    }
}
