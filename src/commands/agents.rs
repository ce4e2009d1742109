//! `hatui agents`: lists the agents of a node, or describes one.

use std::process::ExitCode;

use super::output::prose_width;
use super::send;
use super::{Context, print_json_error, require_status};
use crate::cli::AgentsArgs;
use crate::edit::apply::{EditError, described_agent};
use crate::error::UserError;
use crate::model::Text;
use crate::model::tools::pacemaker::agents::{AgentFailure, AgentQuestion, Agents};
use crate::report::agents::{agents_json, description_json, description_lines, error_json};
use crate::runtime::headless::HeadlessSession;
use crate::secrets::Outgoing;
use crate::situation::remark::Refusal;

const UNKNOWN: &str = "agents unknown";

pub(super) async fn agents(context: &Context, args: &AgentsArgs) -> Result<ExitCode, UserError> {
    if args.describe && args.names.len() != 1 {
        return Err(UserError::usage("one agent expected", "hatui resource describe AGENT; `hatui agents` lists them"));
    }
    let mut session = context.session(&args.query, false).await?;
    let text = match (require_status(&session), &args.names[..]) {
        (Err(error), _) => Err(error),
        (Ok(()), [typed]) if args.describe => describe(&mut session, context, typed, args).await,
        (Ok(()), _) => list(&mut session, args).await.map(Outgoing::from),
    };
    let text =
        text.inspect_err(|error| print_json_error(&args.query, error, |failed| error_json(&session.inner, failed)));
    session.stop().await;
    send(&text?).map(|_| ExitCode::SUCCESS)
}

async fn list(session: &mut HeadlessSession, args: &AgentsArgs) -> Result<String, UserError> {
    ask(session, &[AgentQuestion::Installed], args).await?;
    let installed = match session.inner.live().agents().installed() {
        Some(Ok(installed)) => installed,
        Some(Err(AgentFailure::Unknown(cause))) => return Err(no_list(cause)),
        Some(Err(AgentFailure::NotInstalled)) | None => return Err(no_list("the node lists no provider")),
    };

    let names = matching(installed, &args.names);
    if names.is_empty() {
        let what = format!("no installed agent matches: {}", args.names.join(" "));
        return Err(UserError::usage(what, "`hatui agents` lists all"));
    }
    Ok(if args.query.json {
        agents_json(&session.inner, &names)
    } else {
        names.iter().flat_map(|name| [name, "\n"]).collect()
    })
}

fn no_list(cause: &str) -> UserError {
    UserError::unknown(UNKNOWN, cause, "on a node: crm_resource --list-ocf-providers")
}

/// The names that match all filters. A class or provider, such as `ocf`, does not also match `systemd:ocfs2`.
fn matching<'n>(installed: &'n [Text], filters: &[String]) -> Vec<&'n str> {
    let mut names: Vec<&str> = installed.iter().map(Text::as_str).collect();
    for filter in filters.iter().map(|filter| filter.to_lowercase().replace("::", ":")) {
        let is_within = |name: &&str| name.rsplit(':').skip(1).any(|part| part == filter);
        if names.iter().any(is_within) {
            names.retain(is_within);
        } else {
            names.retain(|name| name.to_lowercase().contains(&filter));
        }
    }
    names
}

async fn describe(
    session: &mut HeadlessSession,
    context: &Context,
    typed: &str,
    args: &AgentsArgs,
) -> Result<Outgoing, UserError> {
    loop {
        let questions = match described_agent(typed, session.inner.live().agents()) {
            Ok((name, metadata)) if args.query.json => {
                return Ok(description_json(&session.inner, &name, metadata).into());
            }
            Ok((name, metadata)) => return Ok(context.render(description_lines(&name, metadata, prose_width()))),
            Err(EditError::Needs(questions)) => questions,
            Err(EditError::Refused(reasons)) => {
                return Err(refusal_error(&Refusal { title: String::new(), reasons }, session.inner.live().agents()));
            }
        };
        ask(session, &questions, args).await?;
    }
}

/// The fixes of a refusal are those for a change, such as `--force`.
fn refusal_error(refusal: &Refusal, agents: &Agents) -> UserError {
    let reason = refusal.reasons.first().map_or("", |reason| reason.text.as_str());
    if agents.described.values().any(|answer| matches!(answer, Err(AgentFailure::Unknown(_)))) {
        return UserError::unknown(UNKNOWN, reason, "on a node: crm_resource --show-metadata AGENT");
    }
    UserError::usage(reason, "`hatui agents FILTER` lists the full names")
}

/// Waits until a node has answered.
async fn ask(session: &mut HeadlessSession, questions: &[AgentQuestion], args: &AgentsArgs) -> Result<(), UserError> {
    let is_open = |agents: &Agents| !questions.iter().all(|question| agents.has_answer(question));
    let effects = session.inner.ask_agents(questions);
    session.perform(effects);

    // The node may need the whole timeout of its tools.
    let limit = args.query.wait.given().unwrap_or(crate::observe::agents::LIMIT);
    session.wait_while(limit, |session| is_open(session.live().agents())).await;
    if is_open(session.inner.live().agents()) {
        return Err(UserError::unknown(UNKNOWN, format!("timeout {} s", limit.as_secs()), "raise --wait"));
    }
    Ok(())
}
