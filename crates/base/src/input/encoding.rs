//! The text of a file as editors save it: UTF-8, or UTF-16 with a byte order mark.

use encoding_rs::DecoderResult;

/// The text of these bytes. The error says where they are none.
pub fn decode(bytes: &[u8]) -> Result<String, String> {
    let mut decoder = encoding_rs::UTF_8.new_decoder();
    let room = decoder.max_utf8_buffer_length_without_replacement(bytes.len()).ok_or("it is too large")?;
    let mut text = String::with_capacity(room);
    // The text ends where the decoder has failed. A search for U+FFFD would also find one that the author has written.
    let (result, _) = decoder.decode_to_string_without_replacement(bytes, &mut text, true);
    let line_at = |position: usize| text[..position].matches('\n').count() + 1;
    if let Some(position) = text.find('\0') {
        let line = line_at(position);
        return Err(format!("line {line} has NUL bytes, as in UTF-32, or in UTF-16 without a byte order mark"));
    }
    if result != DecoderResult::InputEmpty {
        return Err(format!("line {} is not {}", line_at(text.len()), decoder.encoding().name()));
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "a = 1\n# Büro\n";

    fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn each_encoding_of_an_editor_gives_the_same_text() {
        let marked = format!("\u{feff}{TEXT}");
        for bytes in [TEXT.into(), utf16(&marked, u16::to_le_bytes), utf16(&marked, u16::to_be_bytes), marked.into()] {
            assert_eq!(decode(&bytes).as_deref(), Ok(TEXT));
        }
    }

    #[test]
    fn damage_is_an_error_with_its_line() {
        assert_eq!(decode(b"a = 1\n# B\xfcro\n"), Err("line 2 is not UTF-8".to_owned()));
        let mut cut = utf16(&format!("\u{feff}{TEXT}"), u16::to_le_bytes);
        cut.pop();
        assert_eq!(decode(&cut), Err("line 2 is not UTF-16LE".to_owned()));
    }

    #[test]
    fn replacement_character_is_no_damage() {
        let text = "# B\u{fffd}ro\n";
        assert_eq!(decode(text.as_bytes()).as_deref(), Ok(text));
        assert_eq!(decode(&[text.as_bytes(), b"# B\xfcro\n"].concat()), Err("line 2 is not UTF-8".to_owned()));
    }

    #[test]
    fn wide_text_that_no_mark_names_as_utf16_is_refused() {
        let utf32 =
            |bytes: fn(u32) -> [u8; 4]| format!("\u{feff}{TEXT}").chars().map(u32::from).flat_map(bytes).collect();
        let unmarked = [utf16(TEXT, u16::to_le_bytes), utf16(TEXT, u16::to_be_bytes)];
        for bytes in unmarked.into_iter().chain([utf32(u32::to_le_bytes), utf32(u32::to_be_bytes)]) {
            assert!(decode(&bytes).unwrap_err().starts_with("line 1 has NUL bytes"));
        }
    }
}
