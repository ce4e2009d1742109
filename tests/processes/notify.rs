//! `hatui notify` on the simulator, with real programs, and with the guide's mail and webhook against servers on loopback.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpListener;
use std::process::{Child, Command, Stdio};
use std::thread;

use hatui_test_harness::{require_command, wait_until};
use serde_json::Value;

use super::scripts::{Home, hatui};

const HATUI: &str = env!("CARGO_BIN_EXE_hatui");
const GUIDE: &str = include_str!("../../docs/guide/notify.md");

/// The arguments of the guide's test command that has this word, on a simulated cluster.
fn guide_command(word: &str) -> String {
    let line = GUIDE.lines().find(|line| line.starts_with("hatui notify --test") && line.contains(word)).unwrap();
    line.replace("hatui notify", "notify -t 60 --demo split-brain").replace(' ', "|")
}

/// Takes one mail, and returns all that the client has sent.
fn mail_server(listener: &TcpListener) -> String {
    let (mut stream, _) = listener.accept().unwrap();
    let lines = BufReader::new(stream.try_clone().unwrap()).lines();
    let (mut received, mut is_in_data) = (String::new(), false);
    stream.write_all(b"220 localhost\r\n").unwrap();
    for line in lines.map_while(Result::ok) {
        received.extend([line.as_str(), "\n"]);
        let answer = match line.as_str() {
            "." => "250 taken",
            _ if is_in_data => continue,
            "DATA" => "354 go on",
            "QUIT" => "221 bye",
            _ => "250 ok",
        };
        is_in_data = line == "DATA";
        stream.write_all(format!("{answer}\r\n").as_bytes()).unwrap();
    }
    received
}

/// Answers one request with this status, and returns its body.
fn web_server(listener: &TcpListener, status: &str) -> String {
    let (mut stream, _) = listener.accept().unwrap();
    let mut reader = BufReader::new(stream.try_clone().unwrap());
    let head: Vec<String> = reader.by_ref().lines().map(Result::unwrap).take_while(|line| !line.is_empty()).collect();
    assert!(head.contains(&"Content-Type: application/json".to_owned()), "{head:?}");
    let length = head.iter().find_map(|line| line.strip_prefix("Content-Length: ")).unwrap();
    let mut body = vec![0; length.parse().unwrap()];
    reader.read_exact(&mut body).unwrap();
    stream.write_all(format!("HTTP/1.1 {status}\r\nContent-Length: 0\r\n\r\n").as_bytes()).unwrap();
    String::from_utf8(body).unwrap()
}

#[test]
fn mail_of_the_guide_arrives() {
    if !require_command(&["curl", "--version"]) {
        return;
    }
    let (home, listener) = (Home::new("mail"), TcpListener::bind("127.0.0.1:0").unwrap());
    let call = guide_command("smtp://").replace("mail.example.org", &listener.local_addr().unwrap().to_string());
    let server = thread::spawn(move || mail_server(&listener));
    let output = hatui(&home, &format!("{call}|--noproxy|*"));
    assert!(output.code == 0 && output.out.starts_with("sent: CRITICAL: "), "{}{}", output.out, output.err);
    let mail = server.join().unwrap();
    let (head, body) = mail.split_once("\n\n").unwrap();
    assert!(head.contains("RCPT TO:<ops@example.org>") && head.contains("\nSubject: CRITICAL: "), "{mail}");
    assert!(head.is_ascii() && body.contains("split brain") && body.contains("fix: "), "{mail}");
}

#[test]
fn webhook_of_the_guide_gets_json_and_its_refusal_is_an_error() {
    if !require_command(&["curl", "--version"]) {
        return;
    }
    let (home, listener) = (Home::new("webhook"), TcpListener::bind("127.0.0.1:0").unwrap());
    let file = home.0.join("webhook.curl");
    std::fs::write(&file, format!("url = \"http://{}/hook\"\nnoproxy = \"*\"\n", listener.local_addr().unwrap()))
        .unwrap();
    let call = guide_command("--json").replace("/home/hatui/webhook.curl", file.to_str().unwrap());
    let server =
        thread::spawn(move || ["200 OK", "503 Service Unavailable"].map(|status| web_server(&listener, status)));
    let [sent, refused] = [(); 2].map(|()| hatui(&home, &call));
    assert_eq!((sent.code, refused.code), (0, 69), "{}", sent.err);
    assert!(refused.err.contains("not delivered") && refused.err.contains("503"), "{}", refused.err);

    let message: Value = serde_json::from_str(&server.join().unwrap()[0]).unwrap();
    assert!(message["kind"] == "test" && message["verdict"] == "critical", "{message}");
    assert_eq!(message["findings"][0]["rule"], "drbd-split-brain");
    let manual = include_str!("../../docs/reference/json/notify.md");
    for key in message.as_object().unwrap().keys() {
        assert!(manual.contains(&format!("`{key}")), "{key} is not in the manual");
    }
}

#[test]
fn mistake_is_refused_before_the_watching() {
    let home = Home::new("notify-mistakes");
    for (rest, cause) in [
        ("--|no-such-mailer", "cannot run no-such-mailer: it is not in PATH"),
        ("--|/etc/passwd", "it is not an executable file"),
        ("--|mail -s alarm root", "no shell reads it"),
        ("--mail|a@b\nBcc: c@d", "write one address"),
        ("--mail|a@b|--json", "--json"),
        ("--heartbeat|24", "with its unit"),
    ] {
        let output = hatui(&home, &format!("notify|--demo|two-nodes|{rest}"));
        assert!(output.code == 64 && output.err.contains(cause), "{rest}: {}", output.err);
    }
}

/// A watcher with a heartbeat each second, whose program is this script. `$0` is its folder.
fn watcher(home: &Home, script: &str) -> Child {
    let mut command = Command::new(HATUI);
    command.args([
        "notify",
        "--demo",
        "two-nodes",
        "--heartbeat",
        "1s",
        "--program-timeout",
        "3",
        "--",
        "sh",
        "-c",
        script,
    ]);
    command.arg(&home.0).stderr(Stdio::piped()).spawn().unwrap()
}

/// Returns its error output.
fn end(child: Child) -> String {
    assert!(hatui_test_harness::kill_command().arg(child.id().to_string()).status().unwrap().success());
    let output = child.wait_with_output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stderr).unwrap()
}

#[test]
fn program_that_fails_or_hangs_is_tried_again_while_the_watching_goes_on() {
    for (first_run, cause) in [("echo 'no relay' >&2; exit 75", "no relay"), ("exec tail -f /dev/null", "timed out")] {
        let home = Home::new("notify-retry");
        let script = format!(r#"[ -e "$0/tried" ] || {{ : >"$0/tried"; {first_run}; }}; cat >>"$0/messages""#);
        let child = watcher(&home, &script);
        let read = || std::fs::read_to_string(home.0.join("messages")).unwrap_or_default();
        wait_until("a message that names the lost ones", || read().contains("NOT DELIVERED\n  "));
        let errors = end(child);
        assert!(errors.contains(&format!("the program has failed: {cause}")), "{errors}");
    }
}
