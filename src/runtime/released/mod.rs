//! The released forms of the items of `runtime` that have changed.

mod events;
mod old_names;
mod selection;

pub use events::{Session, run};

pub use crate::runtime::NodePool as Crew;
pub use crate::runtime::appearance_for as look_of;
pub use crate::runtime::effects as deeds;
pub use crate::runtime::node_task as keeper;

pub(super) mod in_backoff {
    pub use crate::runtime::backoff::REFUSED_PAUSE as REFUSED;
}

pub(super) mod in_node_task {
    pub use super::events::{EventSender, node_task};
    pub use crate::runtime::node_task::EventSender as Events;
    pub use crate::runtime::node_task::MonitoredNode as Watched;
    pub use crate::runtime::node_task::NodeOrder as Order;
    pub use crate::runtime::node_task::node_task as keep;
}

pub(super) mod in_runs {
    pub use crate::runtime::runs::RunRequest as Ask;
}

pub(super) mod in_select {
    pub use super::selection::{read_config, select};
    pub use crate::runtime::select::HostPaths as Places;
}

pub(super) mod in_state {
    pub use crate::runtime::state::PendingWrite as Written;
    pub use crate::runtime::state::StateDir as State;
}

pub(super) mod in_terminal {
    pub use crate::runtime::terminal::TerminalGuard as Guard;
    pub use crate::runtime::terminal::restore as give_back;
}

pub(super) mod in_effects {
    pub use super::events::perform;
}

pub(super) mod in_input {
    pub use super::events::event;
}

pub(super) mod in_once {
    pub use super::events::gather;
}
