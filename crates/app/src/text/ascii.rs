//! ASCII replacements for the signs that hatui shows.

/// The ASCII replacement of a character; `?` if there is none.
pub fn to_ascii(c: char) -> char {
    match c {
        ' '..='~' => c,
        '…' => '~',
        '·' => '.',
        '–' | '—' | '−' => '-',
        '│' | '├' => '|',
        '└' => '+',
        '×' => 'x',
        '‘' | '’' => '\'',
        '“' | '”' => '"',
        '✗' => 'x',
        '✓' => '+',
        '▲' => '!',
        '●' => '*',
        '○' => 'o',
        '▓' => '#',
        '░' => '-',
        '→' | '▸' => '>',
        _ => '?',
    }
}

#[cfg(test)]
mod tests {
    use super::to_ascii;

    #[test]
    fn characters_without_a_replacement_become_question_marks() {
        assert_eq!("wéb … ✗ a → b".chars().map(to_ascii).collect::<String>(), "w?b ~ x a > b");
    }
}
