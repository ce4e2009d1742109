//! The client of PostgreSQL, run for real against a stand-in for psql.

use std::process::{Command, Stdio};

use hatui_test_harness::TempFolder;

const PROGRAM: &str = concat!(
    include_str!("../../src/kinds/postgresql.sh"),
    "password_file=/dev/null\nnewest_psql() { echo \"$PSQL\"; }\n",
    include_str!("../../src/kinds/client.sh"),
);

#[test]
fn client_logs_in_again_only_after_an_error_and_notices_a_lost_table() {
    if !hatui_test_harness::require_linux() {
        return;
    }
    let folder = TempFolder::new("client");
    let logins = folder.join("logins");
    let mut client = Command::new("bash")
        .args(["--norc", "-c", PROGRAM, "hatui-client", "127.0.0.1", "/srv/store/postgresql", "0"])
        .env("PSQL", concat!(env!("CARGO_MANIFEST_DIR"), "/tests/plans/psql"))
        .env("LOGINS", &logins)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let _open_input = client.stdin.take();
    let output = client.wait_with_output().unwrap();

    let errors = String::from_utf8_lossy(&output.stderr);
    assert_eq!(String::from_utf8_lossy(&output.stdout), "0\n1\n2\n3\n", "{errors}");
    assert!(errors.starts_with("FATAL:  57P01") && errors.ends_with("the table of the test is gone\n"), "{errors}");
    assert_eq!(output.status.code(), Some(65));
    assert_eq!(std::fs::read_to_string(logins).unwrap(), "login\nlogin\n");
}
