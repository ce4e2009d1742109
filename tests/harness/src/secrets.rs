//! One table of secrets for the tests of all outputs. Each secret contains `hunter`.

/// The name of a parameter, its value, and what must stay visible of that.
pub const PARAMETERS: [[&str; 3]; 13] = [
    ["passwd", "hunter1", ""],
    ["hexadecimal_kg", "hunter2", ""],
    ["erlang_cookie", "hunter3", ""],
    ["bindpw", "hunter4", ""],
    ["psk", "hunter5", ""],
    ["passwd_script", "echo hunter6", ""],
    ["dsn", "db://app:hunter*7@host/shop", "db://app:****@host/shop"],
    ["args", "-uroot -phunter8", "-uroot -p****"],
    ["options", "username=a,password=hunter9", "username=a,password=****"],
    ["share_user", "admin%hunter10", "admin%****"],
    ["flags", "-password hunter11 -v", "-password **** -v"],
    ["prepare", "mkdir -p /srv/x", "mkdir -p /srv/x"],
    ["key_file", "/etc/disk.key", "/etc/disk.key"],
];

/// The table as elements `nvpair`.
pub fn pairs() -> String {
    PARAMETERS.map(|[name, value, _]| format!(r#"<nvpair id="vault-{name}" name="{name}" value="{value}"/>"#)).concat()
}

/// The resource `vault`, which has these parameters.
pub fn primitive() -> String {
    let agent = r#"class="ocf" provider="pacemaker" type="Dummy""#;
    format!(
        r#"<primitive id="vault" {agent}><instance_attributes id="vault-set">{}</instance_attributes></primitive>"#,
        pairs()
    )
}

/// Checks that a text shows all of the table but its secrets.
pub fn assert_only_secrets_are_hidden(text: &str) {
    assert!(!text.contains("hunter"), "{text}");
    for [name, _, visible] in PARAMETERS {
        assert!(text.contains(name) && text.contains(visible), "{name}: {text}");
    }
}
