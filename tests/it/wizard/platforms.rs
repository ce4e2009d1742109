//! The page for fencing with Proxmox VE: its first Enter, its list of machines, and the review.

use std::io::{BufRead as _, BufReader};
use std::net::TcpListener;
use std::process::{Command, Stdio};

use hatui_app::text::Key;
use hatui_provision::Machine;
use hatui_provision::first_login::{Handshake, ListFailure};
use hatui_provision::platforms::ListedMachine;
use hatui_provision::spec::Value;
use hatui_test_harness::{TempFolder, require_command};
use hatui_ui::wizard::WizardPage;
use hatui_ui::wizard::event::{WizardEffect, WizardEvent};

use super::{ADDRESSES, NOW, Session, report, running_text};
use crate::support::golden::assert_golden;

const LIST: &[u8] = b"100,mail\n103,shop-a-old\n101,shop-a\n102,shop-b\n";

/// The page with an address and a password, and the cursor behind the password.
fn proxmox(address: &str) -> Session {
    let mut session = Session::new(false);
    session.text(ADDRESSES);
    (0..4).for_each(|_| session.key(Key::Enter));
    session.key(Key::Up);
    session.text("prox");
    session.key(Key::Tab);
    session.wizard.paste(address);
    (0..2).for_each(|_| session.key(Key::Tab));
    session.text("hunter2");
    session
}

/// Presses Enter, which asks the agent for its machines.
fn ask(session: &mut Session, list: Result<&[u8], ListFailure>) {
    let effects = session.wizard.handle(WizardEvent::ScriptedKey(Key::Enter), NOW);
    let [WizardEffect::Read { spec, .. }] = &effects[..] else { panic!("{}", session.screen(80, 24)) };
    assert!(session.wizard.needs_machine_list());
    session.wizard.take_machine_list(spec, list.map(ListedMachine::all_in));
    session.handle(WizardEvent::Found(Box::new(report((**spec).clone(), |_| {}))));
}

fn type_line(session: &mut Session, text: &str) {
    session.text(text);
    session.key(Key::Enter);
}

#[test]
fn each_failure_leads_to_its_field_and_letters_find_a_machine_by_its_name() {
    let mut session = proxmox("https://pve.example:8006/#v1:0:18:4:::::::");
    let agent = session.wizard.checked_spec().unwrap().fencing.unwrap();
    assert_eq!(agent.parameters["ip"], Value::Plain("pve.example".to_owned()));
    ask(&mut session, Err(ListFailure::Unreachable("pve.example:8006".to_owned())));
    assert!(session.shows("▸ Address") && session.shows("cannot connect to pve.example:8006"));
    ask(&mut session, Err(ListFailure::Certificate("pve.example".to_owned())));
    let mut screens = session.screen(80, 24);
    session.key(Key::Right);
    ask(
        &mut session,
        Err(ListFailure::of_list("fence_pve", "exit 1: ERROR: Unable to connect/login to fencing device")),
    );
    screens += &session.screen(80, 24);
    session.text("hunter3");
    ask(&mut session, Ok(LIST));
    (0..2).for_each(|_| session.key(Key::Tab));
    type_line(&mut session, "nothing");
    assert!(session.shows("no such machine"));
    session.text("shop-a");
    screens += &session.screen(80, 24);
    session.key(Key::Enter);
    session.key(Key::Down);
    type_line(&mut session, "shop-b");
    session.key(Key::Enter);
    assert_eq!(session.wizard.page(), WizardPage::Review);
    assert!(session.shows("ha-node-1 by plug 101 (the machine shop-a) ha-node-2 by plug 102 (the machine shop-b)"));
    assert!(session.screen(80, 24).contains("Never tested on a real system: fencing with fence_pve"));
    assert_golden("wizard", "proxmox-80x24", screens + &session.screen(80, 24));
}

#[test]
fn ids_are_typed_where_the_agent_cannot_list() {
    let mut session = proxmox("pve.example");
    let error =
        "exit 1: Traceback (most recent call last): · TypeError: unsupported operand type(s) for +: 'int' and 'str'";
    ask(&mut session, Err(ListFailure::of_list("fence_pve", error)));
    let screen = session.screen(80, 24);
    assert!(running_text(&screen).contains("fence_pve cannot list them. Type the id of each machine"), "{screen}");
    (0..2).for_each(|_| session.key(Key::Tab));
    session.text("101");
    session.key(Key::Tab);
    type_line(&mut session, "102");
    assert!(session.shows("ha-node-1 by plug 101 (name unknown)"), "{}", session.screen(80, 24));
}

#[test]
fn user_without_a_realm_is_not_tried() {
    let mut session = proxmox("pve.example");
    session.key(Key::Up);
    session.text("root");
    assert_eq!(session.wizard.handle(WizardEvent::ScriptedKey(Key::Enter), NOW), []);
    assert!(session.shows("the realm is missing"));
}

/// Prints its port, and serves TLS until its input ends.
const SERVER: &str = "import socket, ssl, sys, threading
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain('cert', 'key')
server = socket.create_server(('127.0.0.1', 0))
def serve():
    while True:
        try: context.wrap_socket(server.accept()[0], server_side=True)
        except OSError: pass
threading.Thread(target=serve, daemon=True).start()
print(server.getsockname()[1], flush=True)
sys.stdin.read()";

#[test]
fn handshake_tells_a_refused_certificate_from_a_closed_port() {
    if !require_command(&["python3", "-V"]) || !require_command(&["openssl", "version"]) {
        return;
    }
    let folder = TempFolder::new("handshake");
    let request =
        "req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN=pve -addext subjectAltName=IP:127.0.0.1";
    assert!(Command::new("openssl").args(request.split(' ')).current_dir(&folder).output().unwrap().status.success());
    let mut command = Command::new("python3");
    command.args(["-c", SERVER]).current_dir(&folder).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut server = command.spawn().unwrap();
    let port = BufReader::new(server.stdout.take().unwrap()).lines().next().unwrap().unwrap();
    let failure = |port: &str, accepts_any: bool, trusted: &str| {
        let mut session = proxmox(&format!("127.0.0.1:{port}"));
        session.key(Key::Tab);
        session.text(if accepts_any { "a" } else { "v" });
        let agent = session.wizard.checked_spec().unwrap().fencing.unwrap();
        let [handshake] = &Handshake::all_of(&agent, &Machine::default())[..] else { panic!("{agent:?}") };
        let argv = handshake.argv();
        let output = Command::new(argv.program())
            .args(argv.arguments())
            .env("SSL_CERT_FILE", folder.join(trusted))
            .output()
            .unwrap();
        assert!(output.status.success() && !argv.to_string().contains("hunter2"), "{output:?}");
        handshake.failure(&output.stdout)
    };
    assert_eq!(failure(&port, false, "none"), Some(ListFailure::Certificate("127.0.0.1".to_owned())));
    assert_eq!([failure(&port, true, "none"), failure(&port, false, "cert")], [None, None]);
    let closed = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
    assert_eq!(failure(&closed.port().to_string(), true, "none"), Some(ListFailure::Unreachable(closed.to_string())));
    server.wait().unwrap();
}
