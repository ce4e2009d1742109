//! `hatui::config` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use config as _; }
    { use config::Config as _; }
    let _: Option<cli::ThemeChoice> = any::<config::Config>().theme;
    let _: bool = any::<config::Config>().ascii;
    let _: Option<bool> = any::<config::Config>().mouse;
    let _: BTreeMap<String, config::ClusterConfig> = any::<config::Config>().clusters;
    let _: Result<config::Config, error::UserError> = config::Config::parse(any::<&str>(), any::<&Path>());
    let _: Result<&config::ClusterConfig, error::UserError> = config::Config::cluster(any::<&config::Config>(), any::<&str>());
    { use config::ClusterConfig as _; }
    let _: Vec<String> = any::<config::ClusterConfig>().nodes;
    let _: Option<String> = any::<config::ClusterConfig>().user;
    let _: Option<u16> = any::<config::ClusterConfig>().port;
    let _: Option<PathBuf> = any::<config::ClusterConfig>().ssh_config;
    let _: BTreeMap<String, String> = any::<config::ClusterConfig>().ssh_options;
    let _: Option<u16> = any::<config::ClusterConfig>().slow_interval;
    let _: Option<u16> = any::<config::ClusterConfig>().tool_limit;
    let _: bool = any::<config::ClusterConfig>().sudo;
    let _: bool = any::<config::ClusterConfig>().read_only;
    { use config::NodeAddress as _; }
    let _: Option<String> = any::<config::NodeAddress>().user;
    let _: String = any::<config::NodeAddress>().host;
    let _: Option<u16> = any::<config::NodeAddress>().port;
    let _: Result<config::NodeAddress, error::UserError> = config::NodeAddress::parse(any::<&str>());
}
