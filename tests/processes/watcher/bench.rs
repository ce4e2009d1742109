//! A node with stub tools, and a watcher on it. Tests wait for conditions, not for a fixed time.

use std::fs;
use std::io::{Read, Write};
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

use hatui_test_harness::TempFolder;

pub(crate) const NONCE: &str = "0123456789abcdef";
/// In seconds: keepalive, timeout of a tool, and a tenth of the interval of rare queries. On a busy machine a stub can need
/// seconds to start.
pub(crate) const TIMINGS: &str = "20,15,1";
/// Below the 30 s after which a watcher finds a change without its trigger.
const DEADLINE: Duration = Duration::from_secs(25);
const STUBS: [&str; 14] = [
    "crm_mon",
    "cibadmin",
    "crm_node",
    "corosync",
    "corosync-cfgtool",
    "corosync-quorumtool",
    "corosync-cmapctl",
    "pacemakerd",
    "drbdadm",
    "drbdsetup",
    "systemctl",
    "modinfo",
    "df",
    "sbd",
];
/// The programs that the watcher needs besides the cluster tools.
const REAL: [&str; 15] = [
    "awk", "bash", "cat", "date", "env", "grep", "head", "id", "mkdir", "nice", "rm", "setsid", "sleep", "stdbuf",
    "tail",
];

const TOOL: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/processes/watcher/bin/tool");
const START: &str = include_str!("../../../crates/model/src/observe/watch/start.sh");
const COMMON: &str = include_str!("../../../crates/model/src/observe/watch/common.sh");

/// The standard input of the shell that `START` starts.
fn script(feed: &str) -> String {
    let own = match feed {
        "once" => &hatui_model::observe::reader::PROGRAM[START.len() + COMMON.len()..],
        "pacemaker" => concat!(
            include_str!("../../../crates/model/src/observe/watch/status.sh"),
            include_str!("../../../crates/model/src/observe/watch/trigger.sh"),
            include_str!("../../../crates/model/src/observe/watch/pacemaker.sh")
        ),
        "corosync" => concat!(
            include_str!("../../../crates/model/src/observe/watch/kernel.sh"),
            include_str!("../../../crates/model/src/observe/watch/machine.sh"),
            include_str!("../../../crates/model/src/observe/watch/corosync.sh")
        ),
        _ => include_str!("../../../crates/model/src/observe/watch/drbd.sh"),
    };
    format!("{COMMON}{own}")
}

/// Runs a case with each shell that may be a node's `sh` and is installed, at the same time.
pub(crate) fn under_each_shell(case: impl Fn(&Node) + Sync) {
    thread::scope(|scope| {
        for shell in ["dash", "bash"] {
            let path = which(shell);
            hatui_test_harness::require(path.is_some(), shell);
            let Some(path) = path else { continue };
            let case = &case;
            scope.spawn(move || case(&Node::with_shell(&path)));
        }
    });
}

fn which(tool: &str) -> Option<PathBuf> {
    ["/usr/bin", "/bin"].iter().map(|dir| Path::new(dir).join(tool)).find(|path| path.exists())
}

/// `env` as under sshd, also if the tests run under nohup: a shell cannot trap a signal that was ignored at its start.
fn env_with_default_sighup() -> Command {
    let status = fs::read_to_string("/proc/self/status").unwrap();
    let ignored = status.lines().find_map(|line| line.strip_prefix("SigIgn:")).unwrap();
    if u128::from_str_radix(ignored.trim(), 16).unwrap() & 1 == 0 {
        return Command::new("env");
    }
    // Only GNU's `env` has `--default-signal`.
    let mut command = Command::new("perl");
    command.args(["-e", "$SIG{HUP} = 'DEFAULT'; exec @ARGV", "env"]);
    command
}

/// Waits until `met`; a timeout prints what was missing.
pub(crate) fn until(awaited: &str, met: impl FnMut() -> bool) {
    until_with(|| awaited.to_owned(), met);
}

/// Waits until `met`; on a timeout, `awaited` describes the current state.
fn until_with(awaited: impl Fn() -> String, mut met: impl FnMut() -> bool) {
    let started = Instant::now();
    while !met() {
        assert!(started.elapsed() < DEADLINE, "awaited in vain: {}", awaited());
        thread::sleep(Duration::from_millis(10) + started.elapsed() / 50);
    }
}

/// A node: a directory with stub tools and the files that drive them.
pub(crate) struct Node {
    pub(crate) dir: TempFolder,
    shell: PathBuf,
    /// Constants of the script, and what replaces them.
    settings: Mutex<Vec<[&'static str; 2]>>,
}

impl Node {
    /// With the `sh` of this machine. That runs only `start.sh`, which the tests in `lifetime` try under each shell.
    pub(crate) fn new() -> Self {
        Self::with_shell(Path::new("/bin/sh"))
    }

    fn with_shell(shell: &Path) -> Self {
        let dir = TempFolder::new("watcher");
        let bin = dir.join("bin");
        fs::create_dir_all(&bin).unwrap();
        fs::create_dir(dir.join("shm")).unwrap();
        for stub in STUBS.iter().chain(&["sudo"]) {
            symlink(TOOL, bin.join(stub)).unwrap();
        }
        for real in REAL {
            if let Some(path) = which(real) {
                symlink(path, bin.join(real)).unwrap();
            }
        }
        symlink(shell, bin.join("sh")).unwrap();
        for fifo in ["draw", "membership"] {
            assert!(Command::new("mkfifo").arg(dir.join(fifo)).status().unwrap().success());
        }
        let node = Self { dir, shell: shell.to_owned(), settings: Mutex::default() };
        node.replace_limit("most=$limit limit=3", "most=$limit limit=9");
        // A budget that delays nothing.
        node.replace_limit("pause=100 settle=300", "pause=10 settle=0");
        node.put("crm_node.out", "ha-node-1\n");
        node.put("calls", "");
        node.set_cib_updates(1);
        node.set_document("first");
        node
    }

    /// Another node with the same shell.
    pub(crate) fn with_same_shell(&self) -> Self {
        Self::with_shell(&self.shell)
    }

    /// Writes a file that controls a stub, atomically.
    pub(crate) fn put(&self, name: &str, content: &str) {
        static COUNT: AtomicUsize = AtomicUsize::new(0);
        let part = self.dir.join(format!("part-{}", COUNT.fetch_add(1, Ordering::Relaxed)));
        fs::write(&part, content).unwrap();
        fs::rename(part, self.dir.join(name)).unwrap();
    }

    /// Gives later watchers another limit: one that a test reaches with little data, or that a busy machine does not reach.
    pub(crate) fn replace_limit(&self, usual: &'static str, new: &'static str) {
        assert!(["pacemaker", "corosync"].iter().any(|feed| script(feed).contains(usual)), "no script has {usual}");
        self.settings.lock().unwrap().push([usual, new]);
    }

    /// Gives later watchers a clock that only [`Self::pass`] advances. They report each turn of their loop.
    pub(crate) fn stop_clock(&self) {
        self.put("uptime", "100000\n");
        self.replace_limit("</proc/uptime", r#"<"$STUB/uptime""#);
        self.replace_limit("read -r -n 1 -t $left", r#"echo "turn $now" >>"$STUB/calls"; read -r -n 1 -t 0.01"#);
    }

    /// Advances the stopped clock by hundredths of a second, and waits until the watcher has done what is due.
    pub(crate) fn pass(&self, time: u32) {
        let before: u32 = fs::read_to_string(self.dir.join("uptime")).unwrap().trim().parse().unwrap();
        self.put("uptime", &format!("{}\n", before + time));
        // The first of these turns may have begun at the earlier time.
        until("a turn of the watcher", || self.calls(&format!("turn {}", before + time)) >= 2);
    }

    pub(crate) fn remove(&self, name: &str) {
        fs::remove_file(self.dir.join(name)).unwrap();
    }

    pub(crate) fn set_document(&self, what: &str) {
        self.put(
            "crm_mon.out",
            &format!(
                "<pacemaker-result request=\"crm_mon -1\">\n  <last_update time=\"now\"/>\n  <x what=\"{what}\"/>\n  <status code=\"0\"/>\n</pacemaker-result>\n"
            ),
        );
    }

    pub(crate) fn set_cib_updates(&self, updates: u32) {
        self.set_cib_version(5, updates);
    }

    pub(crate) fn set_cib_version(&self, epoch: u32, updates: u32) {
        self.put(
            "cibadmin.-Q_-n.out",
            &format!("<cib admin_epoch=\"0\" epoch=\"{epoch}\" num_updates=\"{updates}\" have-quorum=\"1\"/>\n"),
        );
    }

    /// The number of starts of the daemon that sends documents.
    pub(crate) fn daemon_starts(&self) -> usize {
        self.daemon_pid_files().len()
    }

    /// The pid files of the started daemons.
    pub(crate) fn daemon_pid_files(&self) -> Vec<PathBuf> {
        let calls = fs::read_to_string(self.dir.join("calls")).unwrap();
        let daemons = calls.lines().filter_map(|line| line.strip_prefix("begin crm_mon -d_"));
        daemons
            .map(|args| args.split('_').find_map(|word| word.strip_prefix("--pid-file=")).unwrap_or_default().into())
            .collect()
    }

    /// Makes `crm_mon` or `corosync-quorumtool -m` print, which wake the watcher.
    pub(crate) fn trigger(&self, fifo: &str) {
        self.send(fifo, "now\n");
    }

    /// Sends a line to a stub.
    pub(crate) fn send(&self, fifo: &str, line: &str) {
        // Opened for reading and writing, so that it never blocks.
        let mut pipe = fs::OpenOptions::new().read(true).write(true).open(self.dir.join(fifo)).unwrap();
        pipe.write_all(line.as_bytes()).unwrap();
        // Kept open until the line is read: a FIFO loses its content when both ends are closed.
        std::mem::forget(pipe);
    }

    /// The number of starts of a tool with these arguments.
    pub(crate) fn calls(&self, call: &str) -> usize {
        let calls = fs::read_to_string(self.dir.join("calls")).unwrap();
        calls.lines().filter(|line| line.strip_prefix("begin ").unwrap_or(line) == call).count()
    }

    pub(crate) fn watch(&self, feed: &str) -> Watcher {
        self.watch_as(feed, "-", "document", TIMINGS)
    }

    /// With so long an interval that no periodic query runs during a test.
    pub(crate) fn watch_without_polling(&self, feed: &str) -> Watcher {
        self.watch_as(feed, "-", "document", "20,15,100")
    }

    /// Starts a feed with these arguments, as hatui does: the program comes first on its standard input.
    pub(crate) fn start(&self, feed: &str, args: [&str; 5]) -> Child {
        let mut command = env_with_default_sighup();
        command.arg("-i").arg("LC_ALL=C").arg("TZ=UTC");
        command.arg(format!("PATH={}", self.dir.join("bin").display()));
        command.arg(format!("STUB={}", self.dir.display()));
        command.args(["LOGNAME=root", "SSH_CLIENT=10.0.0.5 50000 22"]);
        command.arg(&self.shell).arg("-c").arg(format!("eval \"$(head -c {})\"", START.len()));
        let dir = self.dir.display();
        let script = script(feed).replace("/proc/drbd", &format!("{dir}/proc-drbd"));
        let script = script.replace("/var/lib/pacemaker/cib/", &format!("{dir}/"));
        let script = script.replace("/var/log/pacemaker/", &format!("{dir}/")).replace("/run/systemd/journal", "/none");
        let script =
            script.replace("/var/log/corosync/", "/none/").replace("/etc/default/sbd", &format!("{dir}/sbd-settings"));
        let script = script.replace("/boot/", &format!("{dir}/boot/"));
        let script = script.replace("/lib/modules/", &format!("{dir}/modules/"));
        let script = script.replace("in /dev/shm /tmp ", &format!("in {dir}/none {dir}/shm "));
        let script = self.settings.lock().unwrap().iter().fold(script, |script, [old, new]| script.replace(old, new));
        command.arg("hatui-watch").args(args).arg(script.len().to_string());
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
        let mut child = command.spawn().unwrap();
        child.stdin.as_mut().unwrap().write_all(format!("{START}{script}").as_bytes()).unwrap();
        child
    }

    pub(crate) fn watch_as(&self, feed: &str, sudo: &str, pace: &str, timings: &str) -> Watcher {
        Watcher::new(self.start(feed, [NONCE, feed, sudo, pace, timings]), self.dir.to_path_buf())
    }

    /// The running processes of this node without zombies: pid and command line.
    pub(crate) fn processes(&self) -> Vec<(u32, String)> {
        processes(&self.dir)
    }
}

/// Runs the script in a foreign process group, which it must refuse.
pub(crate) fn run_in_our_group() -> std::process::Output {
    let mut command = Command::new("bash");
    command.arg("-c").arg(script("pacemaker")).env("HATUI_WATCH", format!("{NONCE} pacemaker - document {TIMINGS}"));
    command.stdin(Stdio::null()).output().unwrap()
}

impl Drop for Node {
    fn drop(&mut self) {
        // Kills the processes that a failed case left.
        for (pid, _) in self.processes() {
            kill(pid, "KILL");
        }
    }
}

fn processes(dir: &Path) -> Vec<(u32, String)> {
    let marker = format!("STUB={}\0", dir.display());
    let mut found = Vec::new();
    for entry in fs::read_dir("/proc").unwrap().flatten() {
        let Some(pid) = entry.file_name().to_str().and_then(|name| name.parse().ok()) else { continue };
        let read = |name: &str| fs::read(entry.path().join(name)).unwrap_or_default();
        if String::from_utf8_lossy(&read("environ")).contains(&marker) {
            let line = String::from_utf8_lossy(&read("cmdline")).replace('\0', " ");
            found.push((pid, line));
        }
    }
    found
}

pub(crate) fn kill(pid: u32, signal: &str) {
    let _ = hatui_test_harness::kill_command()
        .args([&format!("-{signal}"), &pid.to_string()])
        .stderr(Stdio::null())
        .status();
}

#[derive(Clone, Debug)]
pub(crate) struct Frame {
    /// The kind, then its keys; a line that is no frame has an empty kind.
    pub(crate) kind: String,
    pub(crate) keys: String,
    pub(crate) payload: Vec<u8>,
    pub(crate) at: Instant,
}

impl Frame {
    pub(crate) fn text(&self) -> String {
        String::from_utf8_lossy(&self.payload).into_owned()
    }
}

/// A running watcher with keepalives. When this is dropped, all its processes must end, or the test fails.
pub(crate) struct Watcher {
    child: Child,
    dir: PathBuf,
    stdin: Arc<Mutex<Option<ChildStdin>>>,
    frames: Arc<Mutex<Vec<Frame>>>,
    keepalive: Arc<AtomicBool>,
    reading: Arc<AtomicBool>,
}

impl Watcher {
    fn new(mut child: Child, dir: PathBuf) -> Self {
        let stdin = Arc::new(Mutex::new(child.stdin.take()));
        let frames = Arc::new(Mutex::new(Vec::new()));
        let (keepalive, reading) = (Arc::new(AtomicBool::new(true)), Arc::new(AtomicBool::new(true)));
        let mut stdout = child.stdout.take().unwrap();
        thread::spawn({
            let (frames, reading) = (Arc::clone(&frames), Arc::clone(&reading));
            move || {
                let (mut buffer, mut chunk) = (Vec::new(), vec![0; 65536]);
                while let Ok(count @ 1..) = stdout.read(&mut chunk) {
                    if !reading.load(Ordering::Relaxed) {
                        return;
                    }
                    buffer.extend_from_slice(&chunk[..count]);
                    while let Some(frame) = take_frame(&mut buffer) {
                        frames.lock().unwrap().push(frame);
                    }
                }
            }
        });
        thread::spawn({
            let (stdin, keepalive) = (Arc::clone(&stdin), Arc::clone(&keepalive));
            move || {
                while keepalive.load(Ordering::Relaxed) {
                    if let Some(pipe) = stdin.lock().unwrap().as_mut() {
                        let _ = pipe.write_all(b"k\n");
                    }
                    thread::sleep(Duration::from_millis(250));
                }
            }
        });
        Self { child, dir, stdin, frames, keepalive, reading }
    }

    pub(crate) fn send(&self, line: &str) {
        let mut stdin = self.stdin.lock().unwrap();
        stdin.as_mut().unwrap().write_all(format!("{line}\n").as_bytes()).unwrap();
    }

    pub(crate) fn close_stdin(&self) {
        *self.stdin.lock().unwrap() = None;
    }

    pub(crate) fn stop_keepalive(&self) {
        self.keepalive.store(false, Ordering::Relaxed);
    }

    /// Closes this end of its output at its next frame.
    pub(crate) fn close_stdout(&self) {
        self.reading.store(false, Ordering::Relaxed);
    }

    /// The main shell. It is not always the started process: Rust's `env` can run its command as a child.
    pub(crate) fn pid(&self) -> u32 {
        self.nth("hello", 1).keys.rsplit_once("pid=").unwrap().1.parse().unwrap()
    }

    pub(crate) fn is_sleeping(&self) -> bool {
        fs::read_to_string(format!("/proc/{}/stat", self.pid())).unwrap().contains(") S ")
    }

    pub(crate) fn frames(&self) -> Vec<Frame> {
        self.frames.lock().unwrap().clone()
    }

    pub(crate) fn frames_of(&self, kind: &str) -> Vec<Frame> {
        // Tests count beats as time, and one that follows a query is none of the regular ones.
        let follows_query = |frame: &Frame| frame.keys.starts_with("cpu=") || frame.keys.starts_with("answered=");
        self.frames().into_iter().filter(|frame| frame.kind == kind && !follows_query(frame)).collect()
    }

    pub(crate) fn beats_with(&self, keys: &str) -> usize {
        self.frames().iter().filter(|frame| frame.kind == "beat" && frame.keys.starts_with(keys)).count()
    }

    /// The frame number `count` (from 1) of a kind, awaited.
    pub(crate) fn nth(&self, kind: &str, count: usize) -> Frame {
        let awaited = || format!("frame {count} of kind {kind:?}; got {:?}", self.kinds());
        until_with(awaited, || self.frames_of(kind).len() >= count);
        self.frames_of(kind)[count - 1].clone()
    }

    fn kinds(&self) -> Vec<String> {
        self.frames().into_iter().map(|frame| format!("{} {}", frame.kind, frame.keys)).collect()
    }

    /// Waits for some more heartbeats, for events that must not happen.
    pub(crate) fn wait_for_beats(&self, count: usize) {
        let before = self.frames_of("beat").len();
        self.nth("beat", before + count);
    }

    pub(crate) fn assert_nothing_left(&mut self, why: &str) {
        let dir = self.dir.clone();
        let folders = || fs::read_dir(dir.join("shm")).map_or(0, Iterator::count);
        let left = || format!("an empty node after {why}; left: {} folders, {:?}", folders(), processes(&dir));
        until_with(left, || {
            let _ = self.child.try_wait();
            processes(&dir).is_empty() && folders() == 0
        });
    }
}

impl Drop for Watcher {
    fn drop(&mut self) {
        self.keepalive.store(false, Ordering::Relaxed);
        self.close_stdin();
        if !thread::panicking() {
            self.assert_nothing_left("the end of its input");
        }
        let _ = self.child.wait();
    }
}

/// The next frame, or other line, of the received output.
fn take_frame(buffer: &mut Vec<u8>) -> Option<Frame> {
    let end = buffer.iter().position(|byte| *byte == b'\n')?;
    let line = String::from_utf8_lossy(&buffer[..end]).into_owned();
    let at = Instant::now();
    let Some(frame) = line.strip_prefix(&format!("@hatui {NONCE} ")) else {
        buffer.drain(..=end);
        return Some(Frame { kind: String::new(), keys: line, payload: Vec::new(), at });
    };
    let (kind, keys) = frame.split_once(' ').unwrap_or((frame, ""));
    let (kind, keys) = (kind.to_owned(), keys.to_owned());
    let Some((_, bytes)) = keys.rsplit_once("bytes=") else {
        buffer.drain(..=end);
        return Some(Frame { kind, keys, payload: Vec::new(), at });
    };
    let length: usize = bytes.parse().unwrap();
    let stop = end + 1 + length;
    if buffer.len() <= stop {
        return None;
    }
    assert_eq!(buffer[stop], b'\n', "a payload of {length} bytes is followed by a line feed: {line}");
    let payload = buffer[end + 1..stop].to_vec();
    buffer.drain(..=stop);
    Some(Frame { kind, keys, payload, at })
}
