//! One contract for all transports: SSH (a temporary sshd on loopback), this host, and the simulator.

mod sshd;

use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use hatui::runtime::node_task::MonitoredNode;
use hatui::runtime::{Clock, NodePool};
use hatui::transport::{Connection, Lane, SimulatedCluster, SshOptions, SshTarget, Transport};
use hatui_app::session::ClusterEvent;
use hatui_base::wire::TransportError;
use hatui_base::wire::{Argv, Exit, NodeKey, Output};
use hatui_model::model::{ConnectionErrorKind, Contact, Feed};
use hatui_model::observe::{FeedOptions, node_program, transport_error, watch_argv};
use hatui_parsers::frame::Nonce;
use hatui_sim::{Scenario, Sim};
use hatui_test_harness::{TempFolder, terminal};
use sshd::{Sshd, command, processes_with, started_with};
use tokio::time::{Instant, sleep, timeout};

const LIMIT: Duration = Duration::from_secs(20);

async fn until(what: &str, limit: Duration, mut wanted: impl FnMut() -> bool) {
    let start = Instant::now();
    while !wanted() {
        assert!(start.elapsed() < limit, "waited {limit:?} for: {what}");
        sleep(Duration::from_millis(20)).await;
    }
}

fn shell(script: &str) -> Argv {
    Argv::new("sh").args(["-c", script])
}

/// The rules for each transport that runs real programs.
async fn check_contract(connection: &Connection) {
    // Arguments arrive as they are.
    let special = ["a b", "$HOME", "it's", "*", "!x", "é;rm", "", "\\", "\"", "-n", "a\nb", "`id`", "$(id)"];
    let run = connection.run(&Argv::new("printf").arg("<%s>").args(special), Lane::Command, LIMIT).await;
    assert_eq!(String::from_utf8_lossy(&run.stdout), special.map(|word| format!("<{word}>")).concat());
    // All byte values and large outputs arrive unchanged.
    let run = connection
        .run(
            &shell("i=0; while [ $i -lt 256 ]; do printf \"\\\\$(printf %o $i)\"; i=$((i+1)); done"),
            Lane::Command,
            LIMIT,
        )
        .await;
    assert_eq!(run.stdout, (0..=255).collect::<Vec<u8>>());
    let run = connection.run(&Argv::new("head").args(["-c", "1000000", "/dev/zero"]), Lane::Command, LIMIT).await;
    assert_eq!((run.stdout.len(), run.exit), (1_000_000, Exit::Code(0)));
    // Exits are reported.
    for code in [0, 3, 126] {
        assert_eq!(connection.run(&shell(&format!("exit {code}")), Lane::Command, LIMIT).await.exit, Exit::Code(code));
    }
    assert_eq!(connection.run(&Argv::new("hatui-no-such-program"), Lane::Command, LIMIT).await.exit, Exit::Code(127));
    // As a login shell, bash replaces itself with the command. dash stays its parent, and reports the signal as an exit code.
    let killed = connection.run(&shell("cat /proc/$PPID/comm; kill -9 $$"), Lane::Command, LIMIT).await;
    let is_below_a_shell = matches!(killed.stdout.trim_ascii(), b"sh" | b"dash");
    assert_eq!(killed.exit, if is_below_a_shell { Exit::Code(128 + 9) } else { Exit::Lost });
    // Both outputs are separate.
    let run = connection.run(&shell("echo out; echo err >&2"), Lane::Command, LIMIT).await;
    assert_eq!((run.stdout.as_slice(), run.stderr.as_slice()), (&b"out\n"[..], &b"err\n"[..]));
    check_timeout_does_not_wait_for_the_program(connection).await;
    // Input arrives, and closing it ends the program.
    let mut cat = connection.start(&Argv::new("cat"), Lane::Stream).await.unwrap();
    assert!(cat.write(b"one\n"));
    assert_eq!(cat.next().await, Output::Stdout(b"one\n".to_vec()));
    cat.close_input();
    assert_eq!(cat.next().await, Output::Exit(Exit::Code(0)));
    drop(cat);
    // Streams, commands, checks and actions do not wait for each other.
    let mut streams = Vec::new();
    for _ in 0..3 {
        streams.push(connection.start(&Argv::new("cat"), Lane::Stream).await.unwrap());
    }
    let fourth = timeout(Duration::from_millis(200), connection.start(&Argv::new("cat"), Lane::Stream)).await;
    assert!(fourth.is_err(), "a fourth stream must wait");
    assert_eq!(connection.run(&Argv::new("true"), Lane::Command, LIMIT).await.exit, Exit::Code(0));
    let mut action = connection.start(&Argv::new("true"), Lane::Action).await.unwrap();
    assert_eq!(action.next().await, Output::Exit(Exit::Code(0)));
    let mut commands = Vec::new();
    for _ in 0..3 {
        commands.push(connection.start(&Argv::new("cat"), Lane::Command).await.unwrap());
    }
    assert_eq!(connection.run(&Argv::new("true"), Lane::Check, LIMIT).await.exit, Exit::Code(0));
}

/// The program runs until the test removes a file, so only the timeout can end the call.
async fn check_timeout_does_not_wait_for_the_program(connection: &Connection) {
    let created = connection.run(&Argv::new("mktemp"), Lane::Command, LIMIT).await;
    let file = std::str::from_utf8(&created.stdout).unwrap().trim();
    let endless = shell(r#"while [ -e "$0" ]; do sleep 0.1; done"#).arg(file);
    let run = timeout(LIMIT, connection.run(&endless, Lane::Command, Duration::from_millis(300))).await;
    // Over ssh, the channel is free again only when the program has ended.
    std::fs::remove_file(file).unwrap();
    assert_eq!(run.map(|run| run.exit), Ok(Exit::TimedOut));
}

/// Cancelled programs keep their ssh channels until they end, and never use those of another kind.
async fn check_cancelled_programs_keep_to_their_lane(connection: &Connection) {
    let created = connection.run(&Argv::new("mktemp"), Lane::Command, LIMIT).await;
    let file = std::str::from_utf8(&created.stdout).unwrap().trim();
    let endless = shell(r#"trap '' TERM PIPE; while [ -e "$0" ]; do sleep 0.1; done"#).arg(file);
    // More than sshd allows at once on a connection: ten.
    let (mut timed_out, mut full) = (0, 0);
    for _ in 0..12 {
        let soon = Duration::from_millis(150);
        match connection.run(&endless, Lane::Command, soon).await.exit {
            Exit::TimedOut => timed_out += 1,
            Exit::NotStarted(TransportError::Other(reason))
                if reason.starts_with("three commands already running there") =>
            {
                full += 1;
            }
            other => panic!("a command that does not end: {other}"),
        }
        assert_eq!(connection.run(&Argv::new("true"), Lane::Action, LIMIT).await.exit, Exit::Code(0));
    }
    std::fs::remove_file(file).unwrap();
    assert!(timed_out >= 3 && full >= 3, "{timed_out} given up, {full} without a place");
    for _ in 0..12 {
        drop(connection.start(&shell("sleep 0.2"), Lane::Stream).await.unwrap());
        assert_eq!(connection.run(&Argv::new("true"), Lane::Action, LIMIT).await.exit, Exit::Code(0));
    }
    // When the programs have ended, their channels are free again.
    for _ in 0..3 {
        assert_eq!(connection.run(&Argv::new("true"), Lane::Command, LIMIT).await.exit, Exit::Code(0));
    }
}

/// A cancelled watcher ends soon, with all its processes.
async fn check_watcher_ends_with_its_stream(connection: &Connection, nonce: &str) {
    let argv = watch_argv(Feed::Corosync, &Nonce::new(nonce).unwrap(), FeedOptions::default());
    let mut watcher = connection.start(&argv, Lane::Stream).await.unwrap();
    let mut text = Vec::new();
    while !String::from_utf8_lossy(&text).contains("hello") {
        match timeout(LIMIT, watcher.next()).await.unwrap() {
            Output::Stdout(bytes) => text.extend(bytes),
            Output::Stderr(_) => {}
            Output::Exit(exit) => panic!("the watcher ended: {exit}"),
        }
    }
    assert!(started_with(nonce) > 0);
    drop(watcher);
    until("no process of the watcher", LIMIT, || started_with(nonce) == 0).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn local_transport_meets_contract() {
    let connection = Transport::Local.connect(LIMIT).await.unwrap();
    check_contract(&connection).await;
    let connection = Transport::Local.connect(LIMIT).await.unwrap();
    check_watcher_ends_with_its_stream(&connection, "a0a0a0a0a0a0a0a1").await;
    check_cancelled_programs_keep_to_their_lane(&connection).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cancelled_local_program_is_killed_after_two_seconds() {
    let connection = Transport::Local.connect(LIMIT).await.unwrap();
    let hangs = |marker: &str| shell(&format!("trap '' PIPE; while :; do sleep 1; done; : {marker}"));
    for lane in [Lane::Stream, Lane::Command] {
        let program = connection.start(&hangs("hatui-given-up"), lane).await.unwrap();
        until("the program to run", LIMIT, || !processes_with("hatui-given-up").is_empty()).await;
        let start = Instant::now();
        drop(program);
        until("the program killed", LIMIT, || processes_with("hatui-given-up").is_empty()).await;
        assert!(start.elapsed().as_secs() >= 2, "{:?}", start.elapsed());
    }
    // An action runs to its end, even if its handle is dropped.
    let folder = TempFolder::new("done");
    let done = folder.join("done");
    let begun = done.with_extension("begun");
    let change = format!("touch {}; sleep 3; touch {}", begun.display(), done.display());
    let program = connection.start(&shell(&change), Lane::Action).await.unwrap();
    until("the change to begin", LIMIT, || begun.exists()).await;
    drop(program);
    until("the change done", LIMIT, || done.exists()).await;
    // Closing the connection kills a command at once, but not an action.
    let command = connection.start(&hangs("hatui-a-command"), Lane::Command).await.unwrap();
    let action = connection.start(&shell("read -r word; : hatui-an-action"), Lane::Action).await.unwrap();
    until("the command to run", LIMIT, || !processes_with("hatui-a-command").is_empty()).await;
    connection.close().await;
    until("the command killed", LIMIT, || processes_with("hatui-a-command").is_empty()).await;
    for mut program in [command, action] {
        assert_eq!(program.next().await, Output::Exit(Exit::Lost));
    }
}

/// Ctrl-C signals every process of the terminal's foreground group.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn local_action_has_own_process_group() {
    let connection = Transport::Local.connect(LIMIT).await.unwrap();
    // Process and group, the first and fifth field.
    let group = shell("read -r pid name state parent group rest </proc/$$/stat; [ \"$pid\" = \"$group\" ]");
    assert_eq!(connection.run(&group, Lane::Action, LIMIT).await.exit, Exit::Code(0));
    assert_eq!(connection.run(&group, Lane::Command, LIMIT).await.exit, Exit::Code(1), "it ends with hatui");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn ssh_meets_contract_and_leaves_no_master() {
    let Some(sshd) = Sshd::start("contract") else { return };
    let connection = sshd.transport("user", "known").connect(LIMIT).await.unwrap();
    check_contract(&connection).await;
    connection.close().await;
    until("no ssh master", LIMIT, || sshd.masters() == 0).await;
    let connection = sshd.transport("user", "known").connect(LIMIT).await.unwrap();
    check_cancelled_programs_keep_to_their_lane(&connection).await;
    connection.close().await;
    let connection = sshd.transport("user", "known").connect(LIMIT).await.unwrap();
    check_watcher_ends_with_its_stream(&connection, "a0a0a0a0a0a0a0a2").await;
    // The master also ends while a stream still runs.
    let stream = connection.start(&Argv::new("cat"), Lane::Stream).await.unwrap();
    connection.close().await;
    until("no ssh master", LIMIT, || sshd.masters() == 0).await;
    drop(stream);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn user_ssh_config_runs_no_remote_command_and_allows_ignored_options() {
    let Some(sshd) = Sshd::start("own-config") else { return };
    let transport = sshd.transport("user", "known");
    let (config, ran) = (sshd.folder.join("config-user-known"), sshd.folder.join("ran"));
    let own = std::fs::read_to_string(&config).unwrap();
    let more = format!("IgnoreUnknown UseKeychain\nUseKeychain yes\nRemoteCommand touch {}\n", ran.display());
    std::fs::write(&config, more + &own).unwrap();
    let connection = transport.connect(LIMIT).await.unwrap();
    let run = connection.run(&Argv::new("echo").arg("ours"), Lane::Command, LIMIT).await;
    assert_eq!((run.exit, run.stdout.as_slice()), (Exit::Code(0), &b"ours\n"[..]));
    assert!(!ran.exists(), "the command of the configuration was run");
    connection.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn login_text_is_no_output_of_a_program() {
    let login = "ForceCommand printf hello; HOME=$HATUI_SSHD SHLVL=0 exec bash -c \"$SSH_ORIGINAL_COMMAND\"\n";
    let Some(sshd) = Sshd::start_with("login-text", login) else { return };
    // Each `bash -c` below sshd reads these files, not only the login shell.
    std::fs::write(sshd.folder.join(".bashrc"), "printf 'one\\ntwo'; export BASH_ENV=~/env\n").unwrap();
    std::fs::write(sshd.folder.join("env"), "printf three\n").unwrap();
    let connection = sshd.transport("user", "known").connect(LIMIT).await.unwrap();
    for argv in [Argv::new("printf").arg("\\0key"), node_program("hatui-test", "printf '\\0key'")] {
        let run = connection.run(&argv, Lane::Command, LIMIT).await;
        assert_eq!((run.exit, String::from_utf8_lossy(&run.stdout).as_ref()), (Exit::Code(0), "\0key"), "{argv}");
    }
    connection.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn login_text_without_a_program_is_error_output() {
    let Some(sshd) = Sshd::start_with("no-login", "ForceCommand printf 'log in as admin'; exit 1\n") else { return };
    let connection = sshd.transport("user", "known").connect(LIMIT).await.unwrap();
    let run = connection.run(&Argv::new("true"), Lane::Command, LIMIT).await;
    assert_eq!((run.exit, run.stdout, run.stderr), (Exit::Code(1), Vec::new(), b"log in as admin".to_vec()));
    connection.close().await;
}

#[tokio::test(start_paused = true)]
async fn configured_connect_timeout_extends_the_deadline() {
    if !hatui_test_harness::require_ssh() {
        return;
    }
    let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let port = Some(silent.local_addr().unwrap().port());
    let directory = TempFolder::new("connect-timeout");
    for (value, seconds) in [("45", 55), ("1m30s", 100), ("\"2M\"", 130), ("5", 20), ("0", 610)] {
        let options = [("connecttimeout".to_owned(), value.to_owned())];
        let options = Arc::new(SshOptions::prepare(&directory, None, &options).unwrap());
        let transport = Transport::Ssh(SshTarget { host: "127.0.0.1".to_owned(), user: None, port, options });
        assert_eq!(transport.connect(LIMIT).await.unwrap_err().to_string(), format!("timed out after {seconds} s"));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn ssh_rejects_unknown_host_key_and_classifies_errors() {
    let Some(sshd) = Sshd::start("refused") else { return };
    let fails = async |key: &str, known: &str| {
        let start = Instant::now();
        let error = sshd.transport(key, known).connect(LIMIT).await.unwrap_err();
        assert!(start.elapsed() < Duration::from_secs(10), "{error}");
        transport_error("127.0.0.1", &error).kind
    };
    assert_eq!(fails("user", "empty").await, ConnectionErrorKind::HostKey);
    assert_eq!(std::fs::read_to_string(sshd.folder.join("empty")).unwrap(), "", "a host key was written down");
    assert_eq!(fails("stranger", "known").await, ConnectionErrorKind::Login);
    let Transport::Ssh(target) = sshd.transport("user", "known") else { unreachable!() };
    let nobody = Transport::Ssh(SshTarget { port: Some(1), ..target.clone() });
    let error = nobody.connect(LIMIT).await.unwrap_err();
    assert_eq!(transport_error("127.0.0.1", &error).kind, ConnectionErrorKind::Unreachable, "{error}");
    let option = Transport::Ssh(SshTarget { host: "-oProxyCommand=true".to_owned(), ..target });
    assert!(option.connect(LIMIT).await.is_err());
}

/// The case of a node that hatui discovered, and where the user has no login.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn refused_login_is_reported_and_not_retried_soon() {
    let Some(sshd) = Sshd::start("login-refused") else { return };
    let key = NodeKey::new("ha-node-2");
    let watched = MonitoredNode {
        key: key.clone(),
        transport: sshd.transport("stranger", "known"),
        options: FeedOptions::default(),
    };
    let (pool, _, mut events) = NodePool::connect(vec![watched], Clock::start());
    assert!(matches!(events.recv().await, Some(ClusterEvent::Contact(node, Contact::Connecting)) if node == key));
    let Some(ClusterEvent::Contact(_, Contact::Refused(error))) = timeout(LIMIT, events.recv()).await.unwrap() else {
        panic!("no refusal")
    };
    assert_eq!(error.kind, ConnectionErrorKind::Login);
    assert!(error.hint.contains(&format!("hatui connect 127.0.0.1:{} --keep", sshd.port)), "{}", error.hint);
    assert!(timeout(Duration::from_secs(3), events.recv()).await.is_err(), "it asks again");
    pool.close(events).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn local_member_is_added_without_ssh() {
    let (pool, _events, mut events) = NodePool::connect(Vec::new(), Clock::start());
    let mut pool = pool.with_defaults(Some("ha-node-1.example.org".to_owned()), None);
    assert!(!pool.watch(&NodeKey::new("ha-node-2")), "nothing tells how to reach it");
    let key = NodeKey::new("ha-node-1");
    assert!(pool.watch(&key));
    for contact in [Contact::Connecting, Contact::Connected] {
        let event = timeout(LIMIT, events.recv()).await.unwrap();
        assert!(
            matches!(&event, Some(ClusterEvent::Contact(node, now)) if *node == key && *now == contact),
            "{event:?}"
        );
    }
    pool.close(events).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn commands_block_nothing_and_end_with_their_connection() {
    let Some(sshd) = Sshd::start("demand") else { return };
    let key = NodeKey::new("ha-node-1");
    let watched =
        MonitoredNode { key: key.clone(), transport: sshd.transport("user", "known"), options: FeedOptions::default() };
    let (pool, _, mut events) = NodePool::connect(vec![watched], Clock::start());
    let (sender, mut contacts) = tokio::sync::mpsc::unbounded_channel();
    let beats = Arc::new(AtomicUsize::new(0));
    let counted = Arc::clone(&beats);
    let reader = tokio::spawn(async move {
        while let Some(event) = events.recv().await {
            match event {
                ClusterEvent::Contact(_, contact) => sender.send(contact).unwrap(),
                ClusterEvent::FeedBytes { .. } => _ = counted.fetch_add(1, Ordering::Relaxed),
                _ => {}
            }
        }
        events
    });
    while timeout(LIMIT, contacts.recv()).await.unwrap() != Some(Contact::Connected) {}
    let run = |script: &str, lane: Lane, limit: Duration| pool.start_run(&key, shell(script), lane, limit);
    let three = [(); 3].map(|()| run("sleep 30", Lane::Command, LIMIT));
    until("three commands", LIMIT, || {
        sshd.processes().iter().filter(|(_, line)| line.starts_with("sleep 30")).count() == 3
    })
    .await;
    // Actions and feeds are not blocked.
    let before = beats.load(Ordering::Relaxed);
    for _ in 0..10 {
        let finished = run("echo done", Lane::Action, LIMIT).await.unwrap();
        assert_eq!((finished.exit, finished.stdout.as_slice()), (Exit::Code(0), &b"done\n"[..]));
    }
    assert_eq!(run("true", Lane::Check, LIMIT).await.unwrap().exit, Exit::Code(0), "a check of an action waits");
    // The three still run, so nothing has waited for them.
    let fourth = run("true", Lane::Command, Duration::from_millis(300)).await.unwrap();
    assert_eq!(fourth.exit, Exit::NotStarted("three commands already running there, none ended within 0.3 s".into()));
    until("beats of all feeds", LIMIT, || beats.load(Ordering::Relaxed) > before + 6).await;
    // One command is cancelled.
    let [first, second, third] = three;
    drop(first);
    // The connection breaks while two commands run. No new login succeeds until the daemon continues.
    sshd.signal_daemon("-STOP");
    sshd.break_connections();
    for sender in [second, third] {
        assert_eq!(timeout(LIMIT, sender).await.unwrap().unwrap().exit, Exit::Lost);
    }
    let lost = timeout(LIMIT, contacts.recv()).await.unwrap().unwrap();
    assert!(matches!(lost, Contact::Lost { .. }), "{lost:?}");
    let finished = run("true", Lane::Action, LIMIT).await.unwrap();
    assert_eq!(finished.exit, Exit::NotStarted("not connected".into()));
    sshd.signal_daemon("-CONT");
    assert_eq!(timeout(LIMIT, contacts.recv()).await.unwrap(), Some(Contact::Connected));
    assert_eq!(run("true", Lane::Action, LIMIT).await.unwrap().exit, Exit::Code(0));
    let (_, closed) = tokio::sync::mpsc::channel::<()>(1);
    pool.close(closed).await;
    drop(reader);
    until("no ssh master", LIMIT, || sshd.masters() == 0).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn hung_sshd_times_out_and_leaves_no_master() {
    let Some(sshd) = Sshd::start("hung") else { return };
    let mut connections = Vec::new();
    for _ in 0..2 {
        connections.push(sshd.transport("user", "known").connect(LIMIT).await.unwrap());
    }
    let mut stream = connections[0].start(&Argv::new("cat"), Lane::Stream).await.unwrap();
    assert_eq!(sshd.masters(), 2);
    sshd.signal("-STOP");
    let start = Instant::now();
    let lost = async {
        assert_eq!(timeout(LIMIT, stream.next()).await.unwrap(), Output::Exit(Exit::Lost));
        start.elapsed()
    };
    let again = async {
        let error = sshd.transport("user", "known").connect(LIMIT).await.unwrap_err();
        assert_eq!(transport_error("127.0.0.1", &error).kind, ConnectionErrorKind::Unreachable, "{error}");
        start.elapsed()
    };
    let left = async {
        connections[1].close().await;
        start.elapsed()
    };
    let (lost, again, left) = tokio::join!(lost, again, left);
    eprintln!("lost after {lost:.1?}, a new connection given up after {again:.1?}, one closed in {left:.1?}");
    assert!(again < LIMIT, "ssh did not give up by itself");
    assert!(left < lost / 2, "closing waited for the keepalives");
    connections[0].close().await;
    until("no ssh master", LIMIT, || sshd.masters() == 0).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn hung_login_times_out_and_leaves_no_ssh() {
    // An sshd that is not root can run the command only as its own user.
    let hangs = "AuthorizedKeysFile none\nAuthorizedKeysCommand /bin/sleep 60\nAuthorizedKeysCommandUser %u\n";
    let Some(sshd) = Sshd::start_with("login", hangs) else { return };
    // With keepalives, ssh gives up before hatui does.
    let transport = sshd.transport_with("user", "known", &[("ServerAliveInterval".to_owned(), "0".to_owned())]);
    let connect = tokio::spawn(async move { transport.connect(LIMIT).await });
    until("ssh at the login", LIMIT, || sshd.processes().iter().any(|(_, line)| line.contains("sleep 60"))).await;
    assert_eq!(sshd.masters(), 1);
    let error = connect.await.unwrap().unwrap_err();
    assert_eq!(error.to_string(), "timed out after 20 s");
    until("no ssh", LIMIT, || sshd.masters() == 0).await;
}

/// An orphaned master ends itself after 10 s without a program; the watchers end with their input; the folder
/// of sockets is removed when the next hatui starts.
#[test]
fn killed_hatui_leaves_no_processes_or_sockets() {
    let Some(sshd) = Sshd::start("killed") else { return };
    let _ = sshd.transport("user", "known");
    let (node, config) = (format!("127.0.0.1:{}", sshd.port), sshd.folder.join("config-user-known"));
    let program = [env!("CARGO_BIN_EXE_hatui"), "-n", &node, "--ssh-config", config.to_str().unwrap()];
    let environment = [("XDG_RUNTIME_DIR", sshd.folder.to_str().unwrap())];
    let mut terminal = terminal::Terminal::start(&program, 80, 24, &environment);
    let wait = |what: &str, limit: Duration, wanted: &dyn Fn() -> bool| {
        let start = std::time::Instant::now();
        while !wanted() {
            assert!(start.elapsed() < limit, "waited {limit:?} for: {what}\n{:#?}", sshd.processes());
            std::thread::sleep(Duration::from_millis(20));
        }
        start.elapsed()
    };
    let watchers = || sshd.processes().iter().filter(|(_, line)| line.contains("hatui-watch")).count();
    // A process shows no environment while it executes the next program, so that count is awaited too.
    wait("three watchers over one master", LIMIT, &|| watchers() >= 3 && sshd.programs() >= 3 && sshd.masters() == 1);
    command("kill", &["-KILL", &terminal.pid().to_string()]);
    terminal.child.wait().unwrap();
    let watchers = wait("no watcher there", LIMIT, &|| sshd.programs() == 0);
    let master = watchers + wait("no ssh master", 2 * LIMIT, &|| sshd.masters() == 0);
    wait("no session there", LIMIT, &|| sshd.processes().len() == 1);
    let entries = || std::fs::read_dir(sshd.folder.join("hatui")).unwrap().flatten();
    let folders = || entries().filter(|entry| entry.path().is_dir()).count();
    assert_eq!(folders(), 1, "the folder that was left");
    let mut next = Command::new(program[0]);
    next.args(["status", "--wait", "1"]).args(&program[1..]).env("XDG_RUNTIME_DIR", &sshd.folder);
    assert!(!next.output().unwrap().stdout.is_empty());
    assert_eq!(folders(), 0, "also what the next one made itself");
    eprintln!("the watchers gone after {watchers:.1?}, the master after {master:.1?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unknown_jump_host_key_fails_without_prompt() {
    let Some(sshd) = Sshd::start("jump") else { return };
    let Transport::Ssh(target) = sshd.transport("user", "empty") else { unreachable!() };
    let options = [("ProxyJump".to_owned(), format!("127.0.0.1:{}", sshd.port))];
    let config = sshd.folder.join("config-user-empty");
    let options = SshOptions::prepare(&sshd.folder.join("j"), Some(&config), &options).unwrap();
    let through = Transport::Ssh(SshTarget {
        host: "beyond.invalid".to_owned(),
        port: None,
        options: Arc::new(options),
        ..target
    });
    let start = Instant::now();
    let error = through.connect(LIMIT).await.unwrap_err();
    assert!(start.elapsed() < Duration::from_secs(10), "{error}");
    let kind = transport_error("beyond.invalid", &error).kind;
    assert!(matches!(kind, ConnectionErrorKind::Jump | ConnectionErrorKind::HostKey), "{kind:?}: {error}");
}

#[tokio::test(start_paused = true)]
async fn simulator_meets_applicable_contract() {
    let clock = Clock::start();
    let sim = Sim::new(&Scenario::named("two-nodes").unwrap(), 1, clock.now());
    let cluster = SimulatedCluster::new(sim, move || clock.now());
    let node = cluster.nodes().into_iter().next().unwrap();
    let connection = Transport::Simulated(cluster, node).connect(LIMIT).await.unwrap();
    let run = connection.run(&Argv::new("crm_node").arg("-n"), Lane::Command, LIMIT).await;
    assert_eq!((run.exit, run.stdout.as_slice()), (Exit::Code(0), &b"ha-node-1\n"[..]));
    assert_eq!(connection.run(&Argv::new("hatui-no-such-program"), Lane::Command, LIMIT).await.exit, Exit::Code(127));
    let nonce = Nonce::new("a0a0a0a0a0a0a0a3").unwrap();
    let argv = watch_argv(Feed::Pacemaker, &nonce, FeedOptions::default());
    let mut watcher = connection.start(&argv, Lane::Stream).await.unwrap();
    let Output::Stdout(bytes) = watcher.next().await else { panic!("no greeting") };
    assert!(String::from_utf8_lossy(&bytes).contains("hello"));
    watcher.close_input();
    let ended = async { while !matches!(watcher.next().await, Output::Exit(_)) {} };
    timeout(LIMIT, ended).await.unwrap();
    drop(watcher);
    let mut streams = Vec::new();
    for _ in 0..3 {
        streams.push(connection.start(&argv, Lane::Stream).await.unwrap());
    }
    let start = Instant::now();
    let Err(Exit::NotStarted(TransportError::Other(reason))) = connection.start(&argv, Lane::Stream).await else {
        panic!("a fourth stream")
    };
    assert_eq!(reason, "three watchers already running there, none ended within 8 s");
    assert!((8..9).contains(&start.elapsed().as_secs()));
    drop(streams);
    connection.start(&argv, Lane::Stream).await.unwrap();
    connection.close().await;
}
