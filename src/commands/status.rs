//! `hatui status`: the cluster status, printed once.

use std::process::ExitCode;

use super::{Context, print};
use crate::app::CheckScope;
use crate::cli::QueryArgs;
use crate::error::UserError;
use crate::model::{Text, Verdict};
use crate::report::{self, TextOptions};

/// Prints the status as text, as JSON or, with `line`, as one line. The verdict determines the exit code.
pub async fn status(context: &Context, args: &QueryArgs, line: bool) -> Result<ExitCode, UserError> {
    let mut session = context.session(args, false).await?;
    session.settle().await;
    session.check(CheckScope::Failover).await;
    let (app, cluster) = (&session.app, session.app.live());
    let title = app.title().map(Text::as_str);
    let simulated = args.demo.is_some();
    let (ascii, utc_offset_s) = (context.is_ascii(), app.utc_offset_s());
    let options = TextOptions { ascii, utc_offset_s, simulated, ..TextOptions::default() };
    let text = if args.json {
        report::json(cluster, title, simulated, app.now())
    } else if line {
        report::line(app.situation(), title, &options)
    } else {
        report::text(cluster, title, app.now(), &options)
    };
    let code = report::exit_code(match cluster.verdict() {
        verdict if cluster.views().is_empty() => Verdict::Unknown.max(verdict),
        verdict => verdict,
    });
    session.stop().await;
    print(&text)?;
    Ok(ExitCode::from(code))
}
