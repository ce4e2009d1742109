//! `hatui what-if`: predicts the effect of failures and reboots.

use std::process::ExitCode;

use super::from_files::print_unknown_json;
use super::output::terminal_width;
use super::{Context, print_json_error, require_status, send};
use crate::cli::WhatIf;
use crate::cli::query::QueryArgs;
use crate::error::UserError;
use crate::forecast::whatif::{self, Question};
use crate::model::claim::Verdict;
use crate::model::{NodeName, ResourceId};
use crate::report;
use crate::runtime::headless::{HeadlessSession, StepResult};
use crate::runtime::interrupts::Interrupt;
use crate::runtime::provision::ProgressLines;
use crate::session::{CheckScope, QueryKind, Recipient, Session};
use crate::steps::Cancel;
use crate::text::CommandLayout;

/// Prints the answers. The worst outlook determines the exit code.
pub(super) async fn what_if(
    context: &Context,
    question: WhatIf,
    names: &[String],
    args: &QueryArgs,
) -> Result<ExitCode, UserError> {
    let mut session = context.session(args, false).await.inspect_err(|error| {
        print_unknown_json(context, args, error, |session, failed| report::what_if_json(session, Err(failed)));
    })?;
    let outcome = print_answers(&mut session, context, question, names, args).await;
    session.stop().await;
    outcome
}

async fn print_answers(
    session: &mut HeadlessSession,
    context: &Context,
    question: WhatIf,
    names: &[String],
    args: &QueryArgs,
) -> Result<ExitCode, UserError> {
    if let Err(error) = require_status(session) {
        print_json_error(args, &error, |failed| report::what_if_json(&session.inner, Err(failed)));
        return Err(error);
    }
    let (kind, questions) = questions(&session.inner, question, names)?;
    session.settle().await;
    let outlook = query(session, kind, questions, context.progress_lines()).await;
    let text = if args.json {
        report::what_if_json(&session.inner, Ok(kind)).into()
    } else {
        context.render(report::what_if_lines(&session.inner, kind, text_width(), CommandLayout::Whole))
    };
    send(&text)?;
    Ok(ExitCode::from(outlook.exit_code()))
}

/// The questions that the command line asks.
fn questions(session: &Session, what: WhatIf, names: &[String]) -> Result<(QueryKind, Vec<Question>), UserError> {
    let situation = session.situation();
    let name_error = |text: String| UserError::usage(text, "`hatui status` lists nodes, resources and links");
    let usage = |text: &str| UserError::usage("wrong arguments for this question", format!("hatui what-if {text}"));
    let nodes: Vec<NodeName> = names.iter().map(|name| NodeName::new(name)).collect();
    let questions = match (what, names) {
        (WhatIf::NodeDown, [_, ..]) => vec![whatif::nodes_down(situation, &nodes).map_err(name_error)?],
        (WhatIf::NodeDown, []) => return Err(usage("node-down NODE...")),
        (WhatIf::LinkDown, [number]) => {
            let number = number.parse().map_err(|_| usage("link-down NUMBER, from 0"))?;
            vec![whatif::link_down(situation, number).map_err(name_error)?]
        }
        (WhatIf::LinkDown, _) => return Err(usage("link-down NUMBER")),
        (WhatIf::ResourceFail, [id, rest @ ..]) if rest.len() <= 1 => {
            let node = rest.first().map(|node| NodeName::new(node));
            whatif::failures(situation, &ResourceId::new(id), node.as_ref()).map_err(name_error)?
        }
        (WhatIf::ResourceFail, _) => return Err(usage("resource-fail RESOURCE [NODE]")),
        (WhatIf::Matrix, []) => whatif::everything(situation),
        (WhatIf::Matrix, _) => return Err(usage("matrix")),
        (WhatIf::Reboot, []) => whatif::reboots(situation, None).map_err(name_error)?,
        (WhatIf::Reboot, [_]) => whatif::reboots(situation, nodes.first()).map_err(name_error)?,
        (WhatIf::Reboot, _) => return Err(usage("reboot [NODE]")),
    };
    let kind = if what == WhatIf::Reboot { QueryKind::Reboots } else { QueryKind::Matrix };
    Ok((kind, questions))
}

/// Asks the questions and waits for the answers. Shows the progress on standard error if that is a terminal.
///
/// The first interrupt skips the remaining questions and waits for the running one; a second Ctrl-C does not wait.
pub(super) async fn query<A: Recipient>(
    session: &mut HeadlessSession<A>,
    kind: QueryKind,
    questions: Vec<Question>,
    mut progress: ProgressLines,
) -> Verdict {
    session.inner.session_mut().ask_databases();
    // The answer about a reboot names each gap, also one in the next failover.
    session.check(if kind == QueryKind::Reboots { CheckScope::Failover } else { CheckScope::Fencing }).await;
    let effects = session.inner.session_mut().simulate(kind, questions);
    session.perform(effects);
    let mut shown = String::new();
    let mut cancel = Cancel::default();
    while !session.inner.session().queries().is_over(kind) {
        if let Some(text) = progress_text(session.inner.session(), kind).filter(|text| *text != shown) {
            progress.status(&text);
            shown = text;
        }
        match session.step().await {
            StepResult::Handled => {}
            StepResult::Interrupted(interrupt) => match cancel.interrupt(interrupt == Interrupt::Key) {
                Some(Cancel::Waiting) => {
                    session.inner.session_mut().cancel_query(kind);
                    let message =
                        "hatui: interrupted: waiting for the running simulation (interrupt again to quit now)";
                    progress.print(message);
                }
                Some(Cancel::Leaving) => break,
                Some(Cancel::No) | None => {}
            },
            StepResult::Ended => break,
        }
    }
    progress.refresh(&[]);
    let outlook = session.inner.session().queries().of(kind).map(|query| query.matrix.outlook());
    outlook.unwrap_or(Verdict::Unknown)
}

fn progress_text(session: &Session, kind: QueryKind) -> Option<String> {
    let matrix = &session.queries().of(kind)?.matrix;
    let (done, total) = matrix.progress();
    let current = matrix.asking().map_or_else(|| "pending actions".to_owned(), Question::title);
    Some(format!("{done} of {total} done: {current} …"))
}

/// The columns of the text: those of the terminal. In a pipe nothing is folded or cut.
fn text_width() -> usize {
    const UNLIMITED: usize = 4000;
    terminal_width().unwrap_or(UNLIMITED)
}
