//! `hatui notify`: stays connected, and gives each message to the user's program.

use core::time::Duration;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use super::{Context, ignore, print};
use crate::cli::NotifyArgs;
use crate::error::UserError;
use crate::report::message::{ClusterMessage, MessageFormat};
use crate::runtime::headless::{self, HeadlessSession, StepResult};
use crate::runtime::outbox::{Delivery, MessageProgram, Outbox};
use crate::runtime::reader::ReadMode;
use crate::runtime::start_folder;
use crate::runtime::stream::print_notice;
use crate::sequence::user_command;
use crate::session::messages::{DueMessage, MessageKind, MessageTimes, MessageWatch};
use crate::text::clock::span;
use crate::wire::{Argv, Stamp};

pub(super) async fn notify(context: &Context, args: &NotifyArgs) -> Result<ExitCode, UserError> {
    let program = program(args)?;
    // Without a state directory, the measured downtimes are only not kept.
    let state = context.state(args.common.demo.is_some()).unwrap_or_default();
    let mode = if args.test { ReadMode::Once } else { ReadMode::Watch };
    let timeout = Duration::from_secs(args.common.timeout);
    let mut began = Stamp::default();
    let open = async {
        let session = context.monitoring(&args.common, state, mode).await?;
        began = session.inner.now();
        Ok(session)
    };
    let mut session = headless::read_within(timeout, open).await?;
    ignore::note_mistyped_subjects(session.inner.situation());

    let outcome = if args.test {
        send_test(context, args, &session, program.as_ref()).await
    } else {
        watch(context, args, &mut session, program, began).await
    };
    session.stop_quickly().await;
    outcome.map(|()| ExitCode::SUCCESS)
}

fn format(args: &NotifyArgs) -> MessageFormat {
    match &args.mail {
        Some(address) => MessageFormat::Mail(address.clone()),
        None if args.json => MessageFormat::Json,
        None => MessageFormat::Text,
    }
}

/// `None`: the messages are printed. A wrong name must show now, and not at the first outage.
fn program(args: &NotifyArgs) -> Result<Option<MessageProgram>, UserError> {
    let hint = "example: hatui notify --mail ops@example.org -- sendmail -t";
    user_command::check(&args.command).map_err(|mistake| UserError::usage(mistake, hint))?;
    let Some((name, arguments)) = args.command.split_first() else { return Ok(None) };
    let path = find_program(name).map_err(|error| {
        UserError::usage(format!("cannot run {name}: {error}"), "install it, or give the path of an executable file")
    })?;
    let argv = Argv::new(&path.to_string_lossy()).user_args(arguments);
    Ok(Some(MessageProgram { argv, format: format(args), timeout: Duration::from_secs(args.program_timeout) }))
}

fn find_program(name: &str) -> Result<PathBuf, &'static str> {
    let is_executable = |path: &Path| path.is_file() && rustix::fs::access(path, rustix::fs::Access::EXEC_OK).is_ok();
    if name.contains('/') {
        let path = start_folder::resolve(name);
        let cause = if path.exists() { "it is not an executable file" } else { "no such file" };
        return if is_executable(&path) { Ok(path) } else { Err(cause) };
    }
    #[expect(clippy::disallowed_methods, reason = "the user's program is searched as a shell would")]
    let folders = std::env::var_os("PATH").unwrap_or_default();
    let mut paths = std::env::split_paths(&folders).map(|folder| start_folder::resolve(folder.join(name)));
    paths.find(|path| is_executable(path)).ok_or("it is not in PATH")
}

fn message(context: &Context, session: &HeadlessSession, due: DueMessage) -> ClusterMessage {
    let name = session.inner.title().map_or_else(|| context.monitored_name(&session.inner), ToString::to_string);
    ClusterMessage::of(&session.inner, &name, due, context.is_ascii())
}

async fn send_test(
    context: &Context,
    args: &NotifyArgs,
    session: &HeadlessSession,
    program: Option<&MessageProgram>,
) -> Result<(), UserError> {
    let message = message(context, session, DueMessage { kind: MessageKind::Test, news: Vec::new() });
    let Some(program) = program else { return print(&message.render(&format(args))).map(drop) };
    program.deliver(&message).await.map_err(|cause| {
        let fix = "run the program by hand, with a message on its standard input; without a program, hatui prints one";
        UserError::outside("the test message was not delivered", cause, fix)
    })?;
    print(&format!("sent: {}\n", message.subject())).map(drop)
}

async fn watch(
    context: &Context,
    args: &NotifyArgs,
    session: &mut HeadlessSession,
    program: Option<MessageProgram>,
    began: Stamp,
) -> Result<(), UserError> {
    let heartbeat = (!args.no_heartbeat).then(|| Duration::from_secs(args.heartbeat));
    let mut messages = MessageWatch::new(MessageTimes { hold: Duration::from_secs(args.hold), heartbeat }, began);
    let mut outbox = program.map(Outbox::new);
    session.listen();
    session.give_way();
    print_notice(&format!("hatui: watching {}", context.monitored_name(&session.inner)));

    while session.step().await == StepResult::Handled {
        let due = messages.due(&session.inner).map(|due| message(context, session, due));
        if let Some(outbox) = &mut outbox {
            if let Some(message) = due {
                outbox.add(message);
            }
            outbox.advance().await.into_iter().for_each(report);
        } else if let Some(message) = due {
            let gap = if args.json { "" } else { "\n" };
            if !print(&(message.render(&format(args)) + gap))? {
                break;
            }
        }
    }
    for subject in outbox.iter().flat_map(Outbox::undelivered) {
        print_notice(&format!("hatui: not delivered: {subject}"));
    }
    Ok(())
}

fn report(delivery: Delivery) {
    print_notice(&match delivery {
        Delivery::Done { subject } => format!("hatui: sent: {subject}"),
        Delivery::Failed { subject, cause, pause } => {
            format!("hatui: the program has failed: {cause}; next try in {}: {subject}", span(pause))
        }
    });
}
