//! Settings with which an operator holds the cluster back.

use super::super::{config, info, nodes, warning};
use crate::model::cluster::findings::finding::Finding;
use crate::model::cluster::findings::rules::Rule;
use crate::model::tools::pacemaker::config::{LeftoverKind, Location};
use crate::model::tools::pacemaker::restrictions::{Restriction, RestrictionOrigin};
use crate::model::values::ids::NodeName;

/// A setting that no cluster file contains.
pub enum ManualChange {
    MaintenanceMode,
    Standby(NodeName),
    NodeMaintenance(NodeName),
    Restriction { origin: RestrictionOrigin, restriction: Restriction },
    Constraint { location: Location, kind: LeftoverKind },
}

impl ManualChange {
    pub fn problem(&self) -> Finding {
        match self {
            Self::MaintenanceMode => config::maintenance_mode(),
            Self::Standby(node) => nodes::in_standby(node),
            Self::NodeMaintenance(node) => nodes::in_maintenance(node),
            Self::Constraint { location, kind } => config::left_over_constraint(location, *kind, false),
            Self::Restriction { origin, restriction } => {
                let resource = origin.resource();
                let value = match restriction {
                    Restriction::Stopped => "Stopped",
                    Restriction::Unpromoted => "Unpromoted",
                    Restriction::Unmanaged => "false",
                    Restriction::Maintenance => "true",
                };
                let title = format!("{resource} has {}={value}", restriction.attribute());
                let problem = match restriction {
                    Restriction::Stopped | Restriction::Unpromoted => info(Rule::ResourceDisabled, resource, title),
                    Restriction::Unmanaged | Restriction::Maintenance => {
                        warning(Rule::ResourceUnmanaged, resource, title)
                    }
                };
                problem.help(restriction.fix(origin))
            }
        }
    }
}
