//! A shell whose `hatui` runs in tokio's paused time, so that the demo never waits and prints the same times under any load.
//!
//! Only a test program can pause the time. So `hatui` is a shell function that starts this test program again.

use std::io::Write as _;
use std::process::ExitCode;

use hatui_test_harness::terminal::Terminal;

/// The longest wait for a command. Only one that hangs reaches it.
pub(super) const TIMEOUT_S: u64 = 120;

/// The variable with the path of this test program. Only the shell and its children have it.
const PROGRAM: &str = "HATUI_PAUSED_PROGRAM";

/// The test that begins with [`act_as_hatui_if_called`].
const ENTRY: &str = "examples::outputs_are_those_of_the_demo";

/// All other variables of the shell. Nothing of the user's environment reaches an example.
const ENVIRONMENT: &[&str] = &["HOME=/nonexistent", "TZ=UTC0", "LANG=C.UTF-8", "TERM=xterm"];

/// Runs a line of the shell on a terminal that is high enough for all of its output.
pub(super) fn shell(line: &str) -> Terminal {
    // The test runner prints a heading, so the real standard output waits in descriptor 3.
    let function = format!(
        r#"hatui() {{ "${PROGRAM}" --test-threads=1 --nocapture --exact {ENTRY} -- hatui "$@" 3>&1 >/dev/null; }}"#
    );
    let script = format!("{function}; {line}");
    let program = format!("{PROGRAM}={}", std::env::current_exe().unwrap().display());
    let path = format!("PATH={}", std::env::var("PATH").unwrap());
    let command = [&["env", "-i", program.as_str(), path.as_str()], ENVIRONMENT, &["sh", "-c", script.as_str()]];
    Terminal::start(&command.concat(), 100, 150, &[])
}

/// Runs hatui and exits, if the shell has started this process.
pub(super) fn act_as_hatui_if_called() {
    if std::env::var_os(PROGRAM).is_none() {
        return;
    }
    let arguments: Vec<_> = std::env::args_os().skip_while(|argument| argument != "--").skip(1).collect();
    let is_simulated = arguments[1] == "demo" || arguments.iter().any(|argument| argument == "--demo");
    assert!(is_simulated, "an example without --demo could reach a real cluster");
    std::io::stdout().flush().unwrap();
    rustix::stdio::dup2_stdout(std::fs::File::options().write(true).open("/dev/fd/3").unwrap()).unwrap();
    let code = hatui::commands::main_with(arguments, tokio::runtime::Builder::new_current_thread().start_paused(true));
    // An `ExitCode` can be compared, but does not give its number.
    std::process::exit((0..=u8::MAX).find(|number| ExitCode::from(*number) == code).unwrap().into());
}
