//! The events and effects of the wizard as release 0.3.0 has them.

use crate::app::FaultOffer;
use crate::provision::{ApplyOrder, Facts, Spec};
use crate::steps::RunTag;
use crate::text::Key;
use crate::wire::Exit;
use crate::wire::released::convert;
use crate::wizard::event::{Discovery as WorkingDiscovery, WizardEffect as WorkingEffect, WizardEvent as WorkingEvent};

/// An event.
#[derive(Debug)]
pub enum WizardEvent {
    /// A key was pressed.
    Key(Key),
    /// The size of the terminal, in cells. The first event.
    Resize {
        /// Columns.
        columns: u16,
        /// Rows.
        rows: u16,
    },
    /// Time passed.
    Tick,
    /// What the machines report, after [`WizardEffect::Read`].
    Found(Box<Discovery>),
    /// What the machines report, after an order of the run.
    Read(Box<Facts>),
    /// Output of a step, cut at any byte.
    Said(RunTag, Vec<u8>),
    /// The end of a step.
    Ended {
        /// Its id.
        tag: RunTag,
        /// Its exit.
        exit: Exit,
        /// The description of the result.
        result: String,
        /// The last line of its output, without secrets.
        last: String,
    },
    /// The progress of the failover test.
    Proof {
        /// What was tested, with the measured downtimes.
        lines: Vec<String>,
        /// Whether it ended.
        is_over: bool,
    },
    /// The cluster file differs from what the wizard read or wrote: it was not saved.
    Differs,
    /// The faults that the demo offers now.
    Faults(Vec<FaultOffer>),
    /// Something failed on this host.
    Failed(String),
}

/// An effect: something that the runtime has to do.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum WizardEffect {
    /// Read the machines of a description.
    Read {
        /// The description.
        spec: Box<Spec>,
        /// Whether the description is complete. Until then, nothing is stored about its machines.
        is_final: bool,
    },
    /// Carry out an order of the run.
    Run(ApplyOrder),
    /// Write the cluster file.
    Save {
        /// Its text.
        text: String,
        /// Whether the user allowed to overwrite what someone else wrote.
        overwrite: bool,
    },
    /// Test the failover.
    Prove,
    /// Break or repair something in the demo.
    Inject(char),
    /// Open the monitor on the new cluster.
    Monitor,
    /// Quit.
    Quit,
}

/// What the machines of a description report.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Discovery {
    /// The description.
    pub spec: Spec,
    /// The report.
    pub facts: Facts,
    /// The cloud images on the libvirt host.
    pub images: Vec<String>,
}

impl WizardEvent {
    pub(super) fn working(self) -> WorkingEvent {
        convert!(self, Self => WorkingEvent:
            Resize { columns, rows }, Tick, Read(facts), Said(tag, bytes), Ended { tag, exit, result, last },
            Proof { lines, is_over }, Differs, Faults(faults), Failed(why);
            Self::Key(key) => WorkingEvent::ScriptedKey(key),
            Self::Found(found) => {
                let Discovery { spec, facts, images } = *found;
                WorkingEvent::Found(Box::new(WorkingDiscovery { spec: spec.working(), facts, images }))
            }
        )
    }
}

impl WizardEffect {
    pub(super) fn of(effect: WorkingEffect) -> Self {
        convert!(effect, WorkingEffect => Self:
            Run(order), Save { text, overwrite }, Prove, Inject(key), Monitor, Quit;
            WorkingEffect::Read { spec, is_final } => Self::Read { spec: Box::new(Spec::from_working(*spec)), is_final },
        )
    }
}
