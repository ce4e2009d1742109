//! `hatui::cli` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use cli as _; }
    { use cli::Cli as _; }
    let _: cli::Options = any::<cli::Cli>().options;
    let _: Option<cli::Command> = any::<cli::Cli>().command;
    let _: Result<cli::Cli, u8> = cli::Cli::read();
    { use cli::Options as _; }
    let _: Vec<String> = any::<cli::Options>().node;
    let _: Option<String> = any::<cli::Options>().cluster;
    let _: bool = any::<cli::Options>().sudo;
    let _: bool = any::<cli::Options>().read_only;
    let _: Option<PathBuf> = any::<cli::Options>().config;
    let _: Option<PathBuf> = any::<cli::Options>().ssh_config;
    let _: Option<PathBuf> = any::<cli::Options>().log;
    let _: Option<cli::ThemeChoice> = any::<cli::Options>().theme;
    let _: bool = any::<cli::Options>().ascii;
    let _: bool = any::<cli::Options>().no_mouse;
    { use cli::ThemeChoice as _; }
    let _ = cli::ThemeChoice::Auto;
    let _ = cli::ThemeChoice::Dark;
    let _ = cli::ThemeChoice::Light;
    let _ = cli::ThemeChoice::Sixteen;
    let _ = cli::ThemeChoice::None;
    { use cli::Looking as _; }
    let _: bool = any::<cli::Looking>().json;
    let _: Option<String> = any::<cli::Looking>().demo;
    let _: u64 = any::<cli::Looking>().wait;
    { use cli::Action as _; }
    let _: Vec<String> = cli::Action::words(any::<cli::Action>());
    { use cli::Confirming as _; }
    let _: bool = any::<cli::Confirming>().yes;
    let _: Option<String> = any::<cli::Confirming>().confirm;
    let _: bool = any::<cli::Confirming>().seen_powered_off;
    let _: bool = any::<cli::Confirming>().i_know_what_this_does;
    { use cli::WhatIf as _; }
    let _ = cli::WhatIf::NodeDown;
    let _ = cli::WhatIf::LinkDown;
    let _ = cli::WhatIf::ResourceFail;
    let _ = cli::WhatIf::Matrix;
    let _ = cli::WhatIf::Reboot;
    { use cli::ClusterFile as _; }
    let _: PathBuf = any::<cli::ClusterFile>().file;
    { use cli::Provision as _; }
    let _ = cli::Provision::Init { file: any::<PathBuf>() };
    let _ = cli::Provision::Adopt { file: any::<PathBuf>() };
    let _ = cli::Provision::Plan { file: any::<cli::ClusterFile>(), json: any::<bool>(), out: any::<Option<PathBuf>>(), disks: any::<cli::UsedDisks>() };
    let _ = cli::Provision::Apply { file: any::<cli::ClusterFile>(), yes: any::<bool>(), no_proof: any::<bool>(), disks: any::<cli::UsedDisks>(), replace: any::<Option<String>>() };
    let _ = cli::Provision::Test { file: any::<cli::ClusterFile>(), confirm: any::<Option<String>>(), only: any::<Vec<String>>(), report: any::<Option<PathBuf>>(), json: any::<bool>() };
    let _ = cli::Provision::Destroy { file: any::<cli::ClusterFile>(), confirm: any::<Option<String>>(), delete_data: any::<Vec<String>>() };
    { use cli::UsedDisks as _; }
    let _: Vec<String> = any::<cli::UsedDisks>().erase;
    let _: Vec<String> = any::<cli::UsedDisks>().import;
    { use cli::Command as _; }
    let _ = cli::Command::Demo { scenario: any::<String>(), seed: any::<u64>(), list: any::<bool>() };
    let _ = cli::Command::Status { line: any::<bool>(), how: any::<cli::Looking>() };
    let _ = cli::Command::Events { follow: any::<bool>(), how: any::<cli::Looking>() };
    let _ = cli::Command::Plan { action: any::<cli::Action>(), how: any::<cli::Looking>() };
    let _ = cli::Command::Run { action: any::<cli::Action>(), confirming: any::<cli::Confirming>(), how: any::<cli::Looking>() };
    let _ = cli::Command::WhatIf { question: any::<cli::WhatIf>(), names: any::<Vec<String>>(), how: any::<cli::Looking>() };
    let _ = cli::Command::Why { resource: any::<String>(), how: any::<cli::Looking>() };
    let _ = cli::Command::Logs { name: any::<String>(), how: any::<cli::Looking>() };
    let _ = cli::Command::Provision { task: any::<Option<cli::Provision>>() };
    let _ = cli::Command::Connect { nodes: any::<Vec<String>>() };
    let _ = cli::Command::Sudoers { user: any::<String>(), preview: any::<bool>(), act: any::<bool>() };
    let _ = cli::Command::Completions { shell: any::<clap_complete::Shell>() };
    let _ = cli::Command::Man;
}
