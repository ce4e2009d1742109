//! Numbers that are five rows high.

/// The rows of a number.
pub(super) const HEIGHT: usize = 5;

fn glyph(character: char) -> [&'static str; HEIGHT] {
    match character {
        '0' => ["###", "# #", "# #", "# #", "###"],
        '1' => [" # ", "## ", " # ", " # ", "###"],
        '2' => ["###", "  #", "###", "#  ", "###"],
        '3' => ["###", "  #", "###", "  #", "###"],
        '4' => ["# #", "# #", "###", "  #", "  #"],
        '5' => ["###", "#  ", "###", "  #", "###"],
        '6' => ["###", "#  ", "###", "# #", "###"],
        '7' => ["###", "  #", "  #", "  #", "  #"],
        '8' => ["###", "# #", "###", "# #", "###"],
        '9' => ["###", "# #", "###", "  #", "###"],
        // The decimal point.
        _ => [" ", " ", " ", " ", "#"],
    }
}

/// The rows of a number. A pixel is `scale` times the sign `ink`.
pub(super) fn rows(number: &str, ink: &str, scale: usize) -> [String; HEIGHT] {
    let (set, clear) = (ink.repeat(scale), " ".repeat(scale));
    core::array::from_fn(|row| {
        let glyphs: Vec<&str> = number.chars().filter_map(|character| glyph(character).get(row).copied()).collect();
        glyphs.join(" ").chars().map(|pixel| if pixel == '#' { set.as_str() } else { clear.as_str() }).collect()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_character_has_its_own_glyph_with_rows_of_one_width() {
        let all: std::collections::BTreeSet<_> = "0123456789.".chars().map(glyph).collect();
        assert_eq!(all.len(), 11);
        assert!(all.iter().all(|rows| rows.iter().all(|row| row.len() == rows[0].len())));
        assert_eq!(rows("1.7", "x", 2)[4], "xxxxxx  xx      xx");
    }
}
