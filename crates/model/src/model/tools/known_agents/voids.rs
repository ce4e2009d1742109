//! The column `voids`: the values of parameters that an agent accepts, and with which it no longer keeps a guarantee.
//!
//! A value that is right for some set-ups has no entry, unless the configuration shows which one this is. `Raid1`, for example,
//! needs `force_clones` for a clustered array too, but such an array needs DLM.

pub(crate) struct UnsafeValue {
    pub(crate) parameter: &'static str,
    pub(crate) value: ValueTest,
    pub(crate) matters: ValueMatters,
    pub(crate) harm: &'static str,
}

#[derive(Clone, Copy)]
pub(crate) enum ValueTest {
    /// By `ocf_is_true`.
    On,
    /// The fence agents only ask whether a switch is there, so `0` turns it on too.
    Any,
    IsOneOf(&'static [&'static str]),
    /// One of its options, between commas or spaces, is one of these.
    Lists(&'static [&'static str]),
    /// One of its options turns this setting of PostgreSQL off.
    TurnsOff(&'static str),
}

#[derive(Clone, Copy)]
pub(crate) enum ValueMatters {
    Always,
    InClone,
    /// In a clone, unless the cluster runs DLM.
    InCloneWithoutLocks,
    /// Unless the fencer turns the node off instead.
    ForReboot,
    /// Unless each level with this device has another one, as for a machine that can be on one of several hosts.
    ForLoneDevice,
}

pub(super) const CYCLE: &[UnsafeValue] = &[UnsafeValue {
    parameter: "method",
    value: ValueTest::IsOneOf(&["cycle"]),
    matters: ValueMatters::ForReboot,
    harm: "a node can count as fenced before it is off",
}];

/// The fencer's own parameters, for each agent. In a level of several devices, one can have the job to switch on.
pub(crate) const ANY_DEVICE: &[UnsafeValue] = &[no_switch("pcmk_reboot_action"), no_switch("pcmk_off_action")];

const fn no_switch(parameter: &'static str) -> UnsafeValue {
    UnsafeValue {
        parameter,
        value: ValueTest::IsOneOf(&["on", "status", "monitor", "list", "metadata"]),
        matters: ValueMatters::ForLoneDevice,
        harm: "a node counts as fenced while it still runs",
    }
}

pub(super) const MISSING: &[UnsafeValue] = &[UnsafeValue {
    parameter: "missing_as_off",
    value: ValueTest::Any,
    matters: ValueMatters::ForLoneDevice,
    harm: "a machine that was moved or renamed counts as fenced",
}];

/// Its agent needs this only for an array that is not clustered.
pub(super) const MDRAID: &[UnsafeValue] = &[UnsafeValue {
    parameter: "force_clones",
    value: ValueTest::On,
    matters: ValueMatters::InClone,
    harm: "several nodes can assemble one array, and corrupt it",
}];

pub(super) const RAID: &[UnsafeValue] = &[UnsafeValue { matters: ValueMatters::InCloneWithoutLocks, ..MDRAID[0] }];

pub(super) const DOMAIN: &[UnsafeValue] = &[UnsafeValue {
    parameter: "force_stop",
    value: ValueTest::On,
    matters: ValueMatters::Always,
    harm: "each stop cuts the power of the machine",
}];

pub(super) const EXPORTFS: &[UnsafeValue] = &[unsynced("options", ValueTest::Lists(&["async"]))];
pub(super) const PGSQL: &[UnsafeValue] = &postgresql("start_opt");
pub(super) const PAF: &[UnsafeValue] = &postgresql("start_opts");

pub(super) const INNODB: &[UnsafeValue] = &[unsynced(
    "additional_parameters",
    ValueTest::Lists(&["--innodb-flush-log-at-trx-commit=0", "--innodb-flush-log-at-trx-commit=2"]),
)];

const fn postgresql(parameter: &'static str) -> [UnsafeValue; 4] {
    [
        unsynced(parameter, ValueTest::TurnsOff("fsync")),
        unsynced(parameter, ValueTest::Lists(&["-F"])),
        unsynced(parameter, ValueTest::TurnsOff("full-page-writes")),
        unsynced(parameter, ValueTest::TurnsOff("synchronous-commit")),
    ]
}

const fn unsynced(parameter: &'static str, value: ValueTest) -> UnsafeValue {
    UnsafeValue {
        parameter,
        value,
        matters: ValueMatters::Always,
        harm: "a crash of its node loses acknowledged writes",
    }
}
