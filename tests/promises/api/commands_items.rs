//! `hatui::commands` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use commands as _; }
    { use commands::sudoers as _; }
    { use commands::sudoers::Allow as _; }
    let _ = commands::sudoers::Allow::Watch;
    let _ = commands::sudoers::Allow::Preview;
    let _ = commands::sudoers::Allow::Act;
    let _: Result<ExitCode, error::UserError> = commands::sudoers::sudoers(any::<&str>(), any::<commands::sudoers::Allow>());
    let _: String = commands::sudoers::text(any::<&str>(), any::<commands::sudoers::Allow>());
    let _: Result<ExitCode, error::UserError> = commands::connect(any::<&commands::Context>(), any::<&[String]>()).await;
    { use commands::Context as _; }
    let _: commands::Context = commands::Context::new(any::<cli::Options>());
    let _: Result<ExitCode, error::UserError> = commands::demo(any::<&commands::Context>(), any::<&str>(), any::<u64>()).await;
    let _: Result<ExitCode, error::UserError> = commands::scenarios();
    let _: Result<ExitCode, error::UserError> = commands::events(any::<&commands::Context>(), any::<&cli::Looking>(), any::<bool>()).await;
    let _: Result<ExitCode, error::UserError> = commands::logs(any::<&commands::Context>(), any::<&str>(), any::<&cli::Looking>()).await;
    let _: Result<ExitCode, error::UserError> = commands::plan(any::<&commands::Context>(), any::<&[String]>(), any::<&cli::Looking>()).await;
    let _: Result<ExitCode, error::UserError> = commands::run(any::<&commands::Context>(), any::<&[String]>(), any::<&cli::Looking>(), any::<&cli::Confirming>()).await;
    let _: Result<ExitCode, error::UserError> = commands::provision(any::<&commands::Context>(), any::<Option<&cli::Provision>>()).await;
    let _: Result<ExitCode, error::UserError> = commands::status(any::<&commands::Context>(), any::<&cli::Looking>(), any::<bool>()).await;
    let _: Result<ExitCode, error::UserError> = commands::watch(any::<&commands::Context>()).await;
    let _: Result<ExitCode, error::UserError> = commands::what_if(any::<&commands::Context>(), any::<cli::WhatIf>(), any::<&[String]>(), any::<&cli::Looking>()).await;
    let _: Result<ExitCode, error::UserError> = commands::why(any::<&commands::Context>(), any::<&str>(), any::<&cli::Looking>()).await;
    let _: Result<bool, error::UserError> = commands::print(any::<&str>());
}
