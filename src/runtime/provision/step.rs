//! Runs one step on its machine.

use core::time::Duration;

use tokio::time::{sleep, timeout};

use super::connections::{Connections, describe_error};
use super::local_host::read_secret;
use crate::observe::tool_path;
use crate::provision::{Input, Job, MachineId, Step, step_argv};
use crate::secrets::without_secrets;
use crate::transport::Lane;
use crate::wire::{Argv, Exit, Output};

/// The pause between two attempts to reach a machine that starts.
const PAUSE: Duration = Duration::from_secs(2);

/// The timeout for reading a file elsewhere.
const FETCH_TIMEOUT: Duration = Duration::from_mins(1);

/// The most output that is kept, in bytes.
const MAX_OUTPUT: usize = 1024 * 1024;

/// Runs a step, and passes its output to `on_output` as it comes. Returns its exit and its output without secrets.
pub(super) async fn run(
    connections: &Connections,
    step: &Step,
    deadline: Duration,
    on_output: &(dyn Fn(&[u8]) + Send + Sync),
) -> (Exit, Vec<u8>) {
    let mut output = Vec::new();
    if connections.is_read_only() {
        return (Exit::NotStarted("the cluster is read-only".into()), output);
    }
    let work = async {
        match step_argv(&step.description, &step.job) {
            Some(argv) => change(connections, step, &argv, &mut output, on_output).await,
            None => connect(connections, step.place, &mut output, on_output).await,
        }
    };
    let exit = timeout(deadline, work).await.unwrap_or(Exit::TimedOut);
    if matches!(exit, Exit::Lost | Exit::NotStarted(_)) {
        connections.forget(step.place);
    }
    (exit, without_secrets(output))
}

async fn change(
    connections: &Connections,
    step: &Step,
    argv: &Argv,
    output: &mut Vec<u8>,
    on_output: &(dyn Fn(&[u8]) + Send + Sync),
) -> Exit {
    let input = match input(connections, &step.job).await {
        Ok(input) => input,
        Err(why) => return Exit::NotStarted(why.into()),
    };
    let connection = match connections.connection(step.place).await {
        Ok(connection) => connection,
        Err(error) => return Exit::NotStarted(describe_error(&error).into()),
    };
    let length = format!("HATUI_INPUT={}", input.len());
    let argv = Argv::new("env").arg(length).args(argv.as_slice().iter().cloned()).with_input(argv.input());
    let mut process = match connection.start(&connections.as_root(step.place, &argv), Lane::Action).await {
        Ok(process) => process,
        Err(exit) => return exit,
    };
    if !input.is_empty() {
        process.write(&input);
    }
    process.close_input();
    loop {
        match process.next().await {
            Output::Stdout(bytes) | Output::Stderr(bytes) => {
                on_output(&bytes);
                if output.len() < MAX_OUTPUT {
                    output.extend(bytes);
                }
            }
            Output::Exit(exit) => return exit,
        }
    }
}

/// The standard input of a job.
async fn input(connections: &Connections, job: &Job) -> Result<Vec<u8>, String> {
    if let Job::Carry { from, path, sum, .. } = job {
        let content = connections.query(*from, &tool_path("cat").arg(path), FETCH_TIMEOUT).await?;
        return Ok([sum.as_bytes(), b"\n", &content].concat());
    }
    if let Job::Fetch { from, argv, .. } = job {
        let argv = tool_path(argv.program()).args(argv.arguments().iter().cloned());
        let content = connections.query(*from, &argv, FETCH_TIMEOUT).await?;
        return if content.is_empty() { Err(format!("`{argv}` printed nothing")) } else { Ok(content) };
    }
    Ok(match job.input() {
        Input::Empty => Vec::new(),
        Input::Text(text) => text.as_bytes().to_vec(),
        Input::Hidden(bytes) => bytes.clone(),
        Input::Secret(_) if connections.is_simulated() => b"demo".to_vec(),
        Input::Secret(secret) => read_secret(secret)?,
    })
}

/// Waits until a machine can be reached. It never gives up: the caller has a timeout. The output is the last error.
async fn connect(
    connections: &Connections,
    place: MachineId,
    output: &mut Vec<u8>,
    on_output: &(dyn Fn(&[u8]) + Send + Sync),
) -> Exit {
    loop {
        output.clear();
        match connections.query(place, &tool_path("true"), PAUSE * 5).await {
            Ok(_) => return Exit::Code(0),
            Err(why) => output.extend(format!("{why}\n").bytes()),
        }
        // Until the timeout, the error is that of any machine that boots.
        on_output(b"booting\n");
        sleep(PAUSE).await;
    }
}
