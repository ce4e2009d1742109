//! The terminal's clipboard through OSC 52, which also works over ssh. Terminals without support ignore it.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

/// The escape sequence that copies `text` to the clipboard.
pub(super) fn sequence(text: &str) -> String {
    format!("\x1b]52;c;{}\x07", base64(text.as_bytes()))
}

/// Base64 with padding (RFC 4648). The terminal never receives the text itself.
fn base64(bytes: &[u8]) -> String {
    STANDARD.encode(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn base64_matches_rfc_vectors() {
        let cases =
            [("", ""), ("f", "Zg=="), ("fo", "Zm8="), ("foo", "Zm9v"), ("foob", "Zm9vYg=="), ("fooba", "Zm9vYmE=")];
        for (text, encoded) in cases {
            assert_eq!(base64(text.as_bytes()), encoded);
        }
        assert_eq!(base64("\x1b]0;ü\u{7f}".as_bytes()), "G10wO8O8fw==");
    }

    #[test]
    fn sequence_encodes_control_characters() {
        let sequence = sequence("a\x07\x1b[2Jb");
        assert!(sequence.starts_with("\x1b]52;c;") && sequence.ends_with('\x07'));
        let within = &sequence[7..sequence.len() - 1];
        assert!(within.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+/=".contains(&byte)), "{within}");
    }
}
