//! The names of parameters and options whose values are secrets.

/// Parts of the names of secrets in fence agents and resource agents (`passwd`, `secret_key`, `community`, …).
pub const SECRET_WORDS: &[&str] = &[
    "pass",
    "pwd",
    "secret",
    "key",
    "token",
    "credential",
    "community",
    "auth",
    "cookie",
    "pw",
    "psk",
    "hexadecimal_kg",
];

/// Words that contain such a part but are no secrets. They are removed from a name before the check.
const PUBLIC: &[&str] = &[
    "bypass",
    "passive",
    "passenger",
    "passthrough",
    "operation_key",
    "op_key",
    "transition_key",
    "reskey",
    "keyboard",
    "keycloak",
    "keymap",
    "keystone",
    "valkey",
];

/// Whether a parameter, option or attribute with this name is a secret. In doubt it is one.
pub fn is_secret(name: &str) -> bool {
    if !may_be_secret(name) {
        return false;
    }
    let mut name = name.to_ascii_lowercase().replace('-', "_");
    for word in PUBLIC {
        name = name.replace(word, "");
    }
    name == "pin"
        || SECRET_WORDS.iter().any(|part| if *part == "pw" { ends_word(&name, part) } else { name.contains(part) })
}

/// Two letters also meet by chance, as in `stopwatch`.
fn ends_word(name: &str, end: &str) -> bool {
    name.split(|c: char| !c.is_ascii_alphabetic()).any(|word| word.ends_with(end))
}

/// Whether a name contains the beginning of a secret word. Each attribute of each document is checked, and this allocates nothing.
fn may_be_secret(name: &str) -> bool {
    name.eq_ignore_ascii_case("pw")
        || name.as_bytes().array_windows::<3>().any(|letters| {
            let letters = letters.map(|letter| letter.to_ascii_lowercase());
            &letters == b"pin"
                || letters.starts_with(b"pw")
                || letters.ends_with(b"pw")
                || SECRET_WORDS.iter().any(|word| word.as_bytes().first_chunk() == Some(&letters))
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_of_secrets_are_recognised_in_any_case() {
        for name in [
            "password",
            "passwd",
            "PASSWD_script",
            "secret",
            "ssh-key",
            "identity_file_key",
            "pin",
            "snmp_auth",
            "erlang_cookie",
            "bindpw",
            "db_pw",
            "rootPW2",
            "keystone_password",
            "tls-psk",
            "hexadecimal-kg",
            "bypass_pwd",
            "OCF_RESKEY_passwd",
        ] {
            assert!(is_secret(name), "{name}");
        }
        for name in [
            "stonith-enabled",
            "cluster-name",
            "standby",
            "OCF_RESKEY_ip",
            "no-quorum-policy",
            "ping",
            "stopwatch",
            "keystone_url",
            "op_key",
            "transition-key",
        ] {
            assert!(!is_secret(name), "{name}");
        }
    }
}
