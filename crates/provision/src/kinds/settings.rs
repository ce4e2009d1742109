//! The programs for which their directory on the volume is not enough.

/// A line without which a program loses data in a failover.
pub(crate) struct NeededSetting {
    units: &'static [&'static str],
    pub(crate) file: &'static str,
    /// An extended regular expression for the line.
    pub(crate) pattern: &'static str,
    /// What happens without it.
    pub(crate) loss: &'static str,
    /// How to add it. Each of these lines hides the data that exists, so hatui does not add it by itself.
    pub(crate) fix: &'static str,
}

const LOGS_WRITES: &str = "^[[:space:]]*appendonly[[:space:]]+yes";
const LOSES_AN_HOUR: &str = "loses the writes of up to an hour in a power cut";

const SETTINGS: [NeededSetting; 3] = [
    NeededSetting {
        units: &["rabbitmq-server"],
        file: "/etc/rabbitmq/rabbitmq-env.conf",
        pattern: "^[[:space:]]*(RABBITMQ_)?NODENAME=.*@localhost",
        loss: "starts empty after a failover, because its database is named after the host",
        fix: "drain its queues and export its definitions; then add NODENAME=rabbit@localhost on each node",
    },
    NeededSetting {
        units: &["redis", "redis-server"],
        file: "/etc/redis/redis.conf",
        pattern: LOGS_WRITES,
        loss: LOSES_AN_HOUR,
        fix: "where it runs: redis-cli config set appendonly yes; then set `appendonly yes` on each node",
    },
    NeededSetting {
        units: &["valkey", "valkey-server"],
        file: "/etc/valkey/valkey.conf",
        pattern: LOGS_WRITES,
        loss: LOSES_AN_HOUR,
        fix: "where it runs: valkey-cli config set appendonly yes; then set `appendonly yes` on each node",
    },
];

impl NeededSetting {
    pub(crate) fn of(unit: &str) -> Option<&'static Self> {
        SETTINGS.iter().find(|setting| setting.units.contains(&unit.trim_end_matches(".service")))
    }
}
