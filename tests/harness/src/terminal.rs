//! A real terminal for the real binary: a pty with a screen.

use std::io::{Read, Write};
use std::num::NonZeroU16;
use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use portable_pty::{Child, CommandBuilder, MasterPty, PtySize, native_pty_system};

/// Longer than the moment that hatui wants before a key that confirms, cancels or quits, also if it has read the last key late.
const PAUSE: Duration = Duration::from_millis(1100);

/// The marks around a frame: synchronized output.
pub const FRAME_START: &str = "\x1b[?2026h";
pub const FRAME_END: &str = "\x1b[?2026l";

/// A program on a terminal, which shows a frame only when all of it has arrived. Dropping it ends the program.
pub struct Terminal {
    master: Box<dyn MasterPty + Send>,
    writer: Box<dyn Write + Send>,
    pub child: Box<dyn Child + Send + Sync>,
    shared: Arc<(Mutex<TerminalOutput>, Condvar)>,
}

struct TerminalOutput {
    parser: vt100::Parser,
    bytes: Vec<u8>,
    ended: bool,
}

/// Holds back the output of a frame until its end.
#[derive(Default)]
pub struct WholeFrames {
    received: Vec<u8>,
    released: usize,
    is_in_frame: bool,
}

impl WholeFrames {
    /// The bytes that can be shown after this read. An empty read is the end of the output, and releases the rest.
    pub fn push(&mut self, read: &[u8]) -> &[u8] {
        let start = self.released;
        for byte in read {
            self.received.push(*byte);
            let mark = if self.is_in_frame { FRAME_END } else { FRAME_START };
            if self.received.ends_with(mark.as_bytes()) {
                self.is_in_frame = !self.is_in_frame;
            }
            if !self.is_in_frame {
                self.released = self.received.len();
            }
        }
        if read.is_empty() {
            self.released = self.received.len();
        }
        &self.received[start..self.released]
    }
}

fn cells(count: u16) -> NonZeroU16 {
    NonZeroU16::new(count).unwrap()
}

impl Terminal {
    /// Starts `program` on a terminal of this size, with an environment of the test's own.
    pub fn start(program: &[&str], columns: u16, rows: u16, environment: &[(&str, &str)]) -> Self {
        let size = PtySize { rows, cols: columns, pixel_width: 0, pixel_height: 0 };
        let pair = native_pty_system().openpty(size).unwrap();
        let mut command = CommandBuilder::new(program[0]);
        command.args(&program[1..]);
        command.cwd(crate::REPOSITORY);
        for name in ["NO_COLOR", "COLORTERM", "LC_ALL", "LC_CTYPE", "HATUI_CONFIG", "XDG_RUNTIME_DIR"] {
            command.env_remove(name);
        }
        for (name, value) in [("TERM", "xterm-256color"), ("LANG", "C.UTF-8"), ("RUST_BACKTRACE", "0")] {
            command.env(name, value);
        }
        for (name, value) in environment {
            command.env(name, value);
        }
        let child = pair.slave.spawn_command(command).unwrap();
        drop(pair.slave);
        let parser = vt100::Parser::new(cells(rows), cells(columns), 0);
        let shown = TerminalOutput { parser, bytes: Vec::new(), ended: false };
        let shared = Arc::new((Mutex::new(shown), Condvar::new()));
        let mut reader = pair.master.try_clone_reader().unwrap();
        let writer = pair.master.take_writer().unwrap();
        let reader_shared = Arc::clone(&shared);
        thread::spawn(move || {
            let mut buffer = vec![0; 65536];
            let mut frames = WholeFrames::default();
            loop {
                let length = reader.read(&mut buffer).unwrap_or(0);
                let output = frames.push(&buffer[..length]);
                let mut shown = reader_shared.0.lock().unwrap_or_else(PoisonError::into_inner);
                shown.parser.process(output);
                shown.bytes.extend_from_slice(output);
                shown.ended = length == 0;
                reader_shared.1.notify_all();
                if length == 0 {
                    return;
                }
            }
        });
        Self { master: pair.master, writer, child, shared }
    }

    /// The lines of the screen.
    pub fn screen(&self) -> String {
        self.shared.0.lock().unwrap_or_else(PoisonError::into_inner).parser.screen().contents()
    }

    /// Every byte so far.
    pub fn bytes(&self) -> Vec<u8> {
        self.shared.0.lock().unwrap_or_else(PoisonError::into_inner).bytes.clone()
    }

    /// Reads the current screen.
    pub fn read<T>(&self, read: impl FnOnce(&vt100::Screen) -> T) -> T {
        read(self.shared.0.lock().unwrap_or_else(PoisonError::into_inner).parser.screen())
    }

    /// Sends keys to the program.
    pub fn keys(&mut self, keys: &str) {
        self.writer.write_all(keys.as_bytes()).unwrap();
        self.writer.flush().unwrap();
    }

    /// Pauses as a person does, so that the next key is no part of a text.
    ///
    /// The screen must already show the effect of the last key. A busy hatui could else read both keys together.
    pub fn pause(&self) {
        thread::sleep(PAUSE);
    }

    /// Confirms, cancels or quits: sends keys after a [pause](Self::pause). No key may follow until their effect is seen.
    pub fn deliberate_keys(&mut self, keys: &str) {
        self.pause();
        self.keys(keys);
    }

    /// Sends Ctrl-C to a prompt once its program waits for input. ssh misses one that comes between its prompt and its `read`.
    pub fn interrupt_prompt(&mut self) {
        crate::wait_until("the prompt reads", || {
            let stat =
                self.master.process_group_leader().map(|pid| std::fs::read_to_string(format!("/proc/{pid}/stat")));
            stat.is_some_and(|stat| stat.is_ok_and(|stat| stat.contains(") S ")))
        });
        self.keys("\x03");
    }

    /// Resizes the terminal.
    pub fn resize(&mut self, columns: u16, rows: u16) {
        let mut shown = self.shared.0.lock().unwrap_or_else(PoisonError::into_inner);
        shown.parser.screen_mut().set_size(cells(rows), cells(columns));
        drop(shown);
        self.master.resize(PtySize { rows, cols: columns, pixel_width: 0, pixel_height: 0 }).unwrap();
    }

    /// Waits for the wanted screen; a timeout prints what was missing, and the screen.
    pub fn wait(&self, what: &str, limit: Duration, wanted: impl Fn(&str) -> bool) -> Duration {
        self.wait_raw(what, limit, |parser, _, _| wanted(&parser.screen().contents()))
    }

    /// Waits until a changed screen accepts keys: until the clock in the header has changed twice.
    pub fn wait_for_stable_screen(&self) {
        // On a narrow screen, the labels stand after the clock.
        let is_no_label = |word: &&str| !["DEMO", "READ-ONLY"].contains(word);
        let clock = |screen: &str| screen.lines().next()?.split_whitespace().rfind(is_no_label).map(str::to_owned);
        for _ in 0..2 {
            let before = clock(&self.screen());
            self.wait("another second", Duration::from_secs(15), |screen| clock(screen) != before);
        }
    }

    /// Waits for a text on the screen.
    pub fn wait_for(&self, text: &str, seconds: u64) -> Duration {
        self.wait(text, Duration::from_secs(seconds), |screen| screen.contains(text))
    }

    /// Waits until the program has ended and the terminal is as it was: no alternate screen, the cursor shown.
    pub fn wait_for_exit(&mut self, seconds: u64) -> u32 {
        self.wait_raw("the end, and the terminal given back", Duration::from_secs(seconds), |parser, ended, _| {
            ended && !parser.screen().alternate_screen() && !parser.screen().hide_cursor()
        });
        self.child.wait().unwrap().exit_code()
    }

    /// Waits for a condition on the terminal: its state, whether its program has ended, all bytes so far.
    pub fn wait_raw(
        &self,
        what: &str,
        limit: Duration,
        wanted: impl Fn(&vt100::Parser, bool, &[u8]) -> bool,
    ) -> Duration {
        let start = Instant::now();
        let mut shown = self.shared.0.lock().unwrap_or_else(PoisonError::into_inner);
        loop {
            if wanted(&shown.parser, shown.ended, &shown.bytes) {
                return start.elapsed();
            }
            let left = limit.saturating_sub(start.elapsed());
            assert!(
                !left.is_zero(),
                "waited {limit:?} for: {what}\nthe screen was:\n{}",
                shown.parser.screen().contents()
            );
            shown = self.shared.1.wait_timeout(shown, left).unwrap_or_else(PoisonError::into_inner).0;
        }
    }

    /// The device of the terminal.
    pub fn device(&self) -> std::path::PathBuf {
        self.master.tty_name().unwrap()
    }

    /// The process id.
    pub fn pid(&self) -> u32 {
        self.child.process_id().unwrap()
    }
}

impl Drop for Terminal {
    /// A test that fails shows the screen, wherever it failed.
    fn drop(&mut self) {
        if thread::panicking() {
            eprintln!("the screen was:\n{}", self.screen());
        }
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
