//! Numbers and sentences in characters that are five pixels high.

/// The rows of a number.
pub(super) const HEIGHT: usize = 5;

/// The rows of a line of a sentence, which has two pixels in each.
pub(super) const LINE_HEIGHT: u16 = 3;

/// Some characters, and their pixels.
#[rustfmt::skip]
const FONT: [(&str, [&str; HEIGHT]); 3] = [
    ("0123456789.,:-_ ", [
        "### .#. ### ### #.# ### ### ### ### ### . .. . ... ... ..",
        "#.# ##. ..# ..# #.# #.. #.. ..# #.# #.# . .. # ... ... ..",
        "#.# .#. ### ### ### ### ### ..# ### ### . .. . ### ... ..",
        "#.# .#. #.. ..# ..# ..# #.# ..# #.# ..# . .# # ... ... ..",
        "### ### ### ### ..# ### ### ..# ### ### # #. . ... ### ..",
    ]),
    ("ABCDEFGHIJKLM", [
        ".##. ###. .### ###. ### ### .### #..# ### ..# #..# #.. #...#",
        "#..# #..# #... #..# #.. #.. #... #..# .#. ..# #.#. #.. ##.##",
        "#### ###. #... #..# ##. ##. #.## #### .#. ..# ##.. #.. #.#.#",
        "#..# #..# #... #..# #.. #.. #..# #..# .#. #.# #.#. #.. #...#",
        "#..# ###. .### ###. ### #.. .### #..# ### .#. #..# ### #...#",
    ]),
    ("NOPQRSTUVWXYZ", [
        "#..# .##. ###. .##. ###. .### ### #..# #...# #...# #.# #.# ###",
        "##.# #..# #..# #..# #..# #... .#. #..# #...# #...# #.# #.# ..#",
        "#.## #..# ###. #..# ###. .##. .#. #..# .#.#. #.#.# .#. .#. .#.",
        "#..# #..# #... #.#. #.#. ...# .#. #..# .#.#. ##.## #.# .#. #..",
        "#..# .##. #... .#.# #..# ###. .#. .##. ..#.. #...# #.# .#. ###",
    ]),
];

/// One row of pixels; `None`: the font lacks a character.
fn pixels(text: &str, row: usize) -> Option<Vec<bool>> {
    let glyph = |character: char| {
        FONT.iter().find_map(|(names, rows)| rows.get(row)?.split(' ').nth(names.find(character.to_ascii_uppercase())?))
    };
    let glyphs: Vec<&str> = text.chars().map(glyph).collect::<Option<_>>()?;
    Some(glyphs.join(".").chars().map(|pixel| pixel == '#').collect())
}

/// The rows of a number. A pixel is `scale` times the sign `ink`.
pub(super) fn rows(number: &str, ink: &str, scale: usize) -> [String; HEIGHT] {
    let (set, clear) = (ink.repeat(scale), " ".repeat(scale));
    core::array::from_fn(|row| {
        pixels(number, row)
            .into_iter()
            .flatten()
            .map(|is_set| if is_set { set.as_str() } else { clear.as_str() })
            .collect()
    })
}

/// The rows of a sentence in capitals, in one line or two of about equal length; `None`: it cannot be written in `width` columns.
pub(super) fn sentence(text: &str, width: usize) -> Option<Vec<String>> {
    let fits = |line: &&str| pixels(line, 0).is_some_and(|row| row.len() <= width);
    let middle = text.match_indices(' ').map(|(at, _)| at).min_by_key(|at| at.abs_diff(text.len() / 2));
    let lines = if fits(&text) { vec![text] } else { vec![&text[..middle?], &text[middle? + 1..]] };
    lines.iter().all(fits).then(|| lines.into_iter().flat_map(line_rows).collect())
}

fn line_rows(line: &str) -> Vec<String> {
    let row = |number: usize| pixels(line, number).unwrap_or_default();
    let pairs = [(vec![false; row(0).len()], row(0)), (row(1), row(2)), (row(3), row(4))];
    let sign = |(upper, lower): (bool, bool)| [' ', '▄', '▀', '█'][usize::from(upper) * 2 + usize::from(lower)];
    pairs.into_iter().map(|(upper, lower)| upper.into_iter().zip(lower).map(sign).collect()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_character_has_its_own_glyph_with_rows_of_one_width() {
        let names: String = FONT.map(|(names, _)| names).concat();
        let all: std::collections::BTreeSet<_> = names.chars().map(|name| rows(&name.to_string(), "x", 1)).collect();
        assert_eq!(all.len(), names.len());
        assert!(all.iter().all(|rows| rows.iter().all(|row| row.len() == rows[0].len())));
        assert_eq!(rows("1.7", "x", 2)[4], "xxxxxx  xx      xx");
    }

    #[test]
    fn sentence_takes_two_lines_at_most() {
        assert_eq!(sentence("it is", 30).map(|rows| rows.len()), Some(3));
        assert_eq!(sentence("it is", 10).map(|rows| rows.len()), Some(6));
        assert_eq!((sentence("it is", 5), sentence("é", 30)), (None, None));
    }
}
