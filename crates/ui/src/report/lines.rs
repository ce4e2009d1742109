//! Page lines as plain text.

use crate::text::Line;
use crate::text::ascii::to_ascii;

/// The text of the lines, without trailing spaces.
pub fn plain(lines: impl IntoIterator<Item = Line>, ascii: bool) -> String {
    let mut text = String::new();
    for line in lines {
        let content = line.text();
        if ascii {
            text.extend(content.trim_end().chars().map(to_ascii));
        } else {
            text.push_str(content.trim_end());
        }
        text.push('\n');
    }
    text
}
