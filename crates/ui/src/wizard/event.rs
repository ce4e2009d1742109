//! The events and effects of the wizard.

use std::sync::Arc;

use crate::app::event::{FaultOffer, Mouse};
use crate::provision::spec::Spec;
use crate::provision::{ApplyOrder, Erasure, Facts, Plan};
use crate::steps::RunTag;
use crate::text::Key;
use crate::wire::Exit;

/// Makes plans; the permissions to erase disks come last.
pub type WizardPlanFn = Arc<dyn Fn(&Spec, &Facts, &[Erasure]) -> Plan + Send + Sync>;

/// An event.
#[derive(Debug)]
pub enum WizardEvent {
    /// A key was pressed. What it starts, overwrites or ends happens at a tick, a moment later.
    Key(Key),
    /// Esc and a key have arrived together, or a key with Alt. It closes a question, but stops no run.
    JoinedEsc,
    /// A program has sent a key. It is never part of a text, so it acts at once.
    ScriptedKey(Key),
    /// A click or the wheel.
    Mouse(Mouse),
    /// The size of the terminal, in cells. The first event.
    Resize { columns: u16, rows: u16 },
    /// The terminal has taken the frames that were sent.
    FrameTaken,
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
        tag: RunTag,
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
        spec: Box<Spec>,
        /// Whether the description is complete. Until then, nothing is stored about its machines.
        is_final: bool,
    },
    /// Carry out an order of the run.
    Run(ApplyOrder),
    /// Write the cluster file.
    Save {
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
