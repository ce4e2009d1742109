//! Sets values in the files of Corosync and DRBD. Comments, indentation and all other lines stay.

use core::ops::Range;

use crate::model::units::joined;

fn indent_of(line: &str) -> &str {
    &line[..line.len() - line.trim_start().len()]
}

/// corosync.conf with a value in the `nth` section of a name. `None`: it has no such section.
pub(in crate::plan) fn with_corosync_value(
    text: &str,
    section: &str,
    nth: usize,
    key: &str,
    value: &str,
) -> Option<String> {
    let mut lines: Vec<String> = text.split_terminator('\n').map(str::to_owned).collect();
    let start = (0..lines.len()).filter(|index| opened_section(&lines[*index]) == Some(section)).nth(nth)?;
    let mut last_value = start;
    let mut is_set = false;
    let mut depth = 0_usize;
    for (index, line) in lines.iter_mut().enumerate().skip(start + 1) {
        if opened_section(line).is_some() {
            depth += 1;
        } else if line.trim_start().starts_with('}') {
            if depth == 0 {
                break;
            }
            depth -= 1;
        } else if let Some((name, old)) = line.split_once(':')
            && depth == 0
            && !name.trim_start().starts_with('#')
        {
            last_value = index;
            is_set |= name.trim() == key;
            if name.trim() == key && old.trim() != value {
                *line = format!("{name}: {value}");
            }
        }
    }
    if !is_set {
        let deeper = if last_value == start { "    " } else { "" };
        lines.insert(last_value + 1, format!("{}{deeper}{key}: {value}", indent_of(&lines[last_value])));
    }
    Some(lines.join("\n") + "\n")
}

/// corosync.conf without a value of a section at its top level.
pub(in crate::plan) fn without_corosync_value(text: &str, section: &str, key: &str) -> String {
    let mut open: Vec<&str> = Vec::new();
    let mut kept = String::new();
    for line in text.split_inclusive('\n') {
        if let Some(name) = opened_section(line) {
            open.push(name);
        } else if line.trim_start().starts_with('}') {
            open.pop();
        } else if open == [section] && line.split_once(':').is_some_and(|(name, _)| name.trim() == key) {
            continue;
        }
        kept.push_str(line);
    }
    kept
}

/// corosync.conf with an inner section at the end of the first section of a name. `None`: it has no such section.
pub(super) fn with_corosync_section(text: &str, section: &str, inner: &str) -> Option<String> {
    let mut lines: Vec<&str> = text.split_terminator('\n').collect();
    let start = lines.iter().position(|line| opened_section(line) == Some(section))?;
    let mut depth = 0_usize;
    let end = (start..lines.len()).find(|index| {
        depth += usize::from(opened_section(lines[*index]).is_some());
        depth -= usize::from(lines[*index].trim_start().starts_with('}'));
        depth == 0
    })?;
    lines.insert(end, inner.trim_end());
    Some(lines.join("\n") + "\n")
}

fn opened_section(line: &str) -> Option<&str> {
    line.split_once('{').map(|(name, _)| name.trim()).filter(|name| !name.contains([':', '#']))
}

/// An option, or the head of a block, in a file of DRBD.
struct DrbdStatement {
    /// The heads of the blocks around it, and then its own words. A head ends with its brace.
    path: Vec<String>,
    /// With its `;` or `{`.
    span: Range<usize>,
}

fn statements(text: &str) -> Vec<DrbdStatement> {
    let mut all: Vec<DrbdStatement> = Vec::new();
    let mut path: Vec<String> = Vec::new();
    let mut current = String::new();
    let mut start = 0;
    let mut is_quoted = false;
    let mut letters = text.char_indices();
    while let Some((at, letter)) = letters.next() {
        if current.trim().is_empty() {
            start = at;
        }
        match letter {
            '"' => is_quoted = !is_quoted,
            '\\' if is_quoted => drop(letters.next()),
            _ if is_quoted => current.push(letter),
            '#' => drop(letters.find(|(_, next)| *next == '\n')),
            '}' => drop(path.pop()),
            '{' | ';' => {
                path.push(format!("{} {letter}", joined(current.split_whitespace(), " ")));
                all.push(DrbdStatement { path: path.clone(), span: start..at + 1 });
                current.clear();
                if letter == ';' {
                    path.pop();
                }
            }
            _ => current.push(letter),
        }
    }
    all
}

pub(super) fn has_drbd_resource(text: &str, resource: &str) -> bool {
    statements(text).iter().any(|one| one.path == [format!("resource {resource} {{")])
}

/// A file of DRBD with an option in a section of a resource. `None`: the file does not have that resource.
pub(super) fn with_drbd_option(text: &str, resource: &str, section: &str, key: &str, value: &str) -> Option<String> {
    let path = [format!("resource {resource} {{"), format!("{section} {{")];
    let all = statements(text);
    let head = all.iter().find(|one| one.path == path[..1])?;
    let option = format!("{key} {value};");
    let mut new = text.to_owned();
    for one in &all {
        if one.path.len() == 3 && one.path.starts_with(&path) && one.path[2].split(' ').next() == Some(key) {
            new.replace_range(one.span.clone(), &option);
            return Some(new);
        }
    }

    let first_inner = text[head.span.end..].lines().skip(1).find(|line| !line.trim().is_empty());
    let step = first_inner.map(indent_of).filter(|indent| !indent.is_empty()).unwrap_or("    ");
    let (brace, lines) = match all.iter().find(|one| one.path == path) {
        Some(found) => (found.span.end, format!("{step}{step}{option}\n")),
        None => (head.span.end, format!("{step}{section} {{\n{step}{step}{option}\n{step}}}\n")),
    };
    let rest_of_line = text[brace..].split_inclusive('\n').next().unwrap_or_default();
    if rest_of_line.trim().is_empty() || rest_of_line.trim().starts_with('#') {
        new.insert_str(brace + rest_of_line.len(), &lines);
    } else {
        new.insert_str(brace, &format!(" {}", joined(lines.lines().map(str::trim), " ")));
    }
    Some(new)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn corosync_value_is_replaced_or_added_in_its_own_section() {
        let text = "# totem {\ntotem {\n\t# a: 1\n\ta:2\n\tinner {\n\t\tb: 3\n\t}\n}";
        let set = |key| with_corosync_value(text, "totem", 0, key, "9").unwrap();
        assert_eq!(set("a"), text.replace("a:2", "a: 9") + "\n");
        assert_eq!(set("b"), text.replace("a:2", "a:2\n\tb: 9") + "\n");
        assert_eq!(with_corosync_value(text, "totem", 1, "a", "9"), None);
    }

    #[test]
    fn drbd_option_is_set_in_any_layout() {
        let set = |text| with_drbd_option(text, "r0", "disk", "fencing", "x");
        for (old, new) in [
            (
                "resource r0 { # {\n  disk /dev/b;\n}\n",
                "resource r0 { # {\n  disk {\n    fencing x;\n  }\n  disk /dev/b;\n}\n",
            ),
            ("resource \"r0\"\n{\n\tdisk {\n\t}\n}", "resource \"r0\"\n{\n\tdisk {\n\t\tfencing x;\n\t}\n}"),
            ("resource r0 { disk{ a \"#}\"; } }", "resource r0 { disk{ fencing x; a \"#}\"; } }"),
            ("resource r0 { disk { # c\n fencing  no; } }", "resource r0 { disk { # c\n fencing x; } }"),
            ("resource r0 { on a { disk { } } }", "resource r0 { disk { fencing x; } on a { disk { } } }"),
        ] {
            assert_eq!(set(old).as_deref(), Some(new));
        }
        assert_eq!(set("# resource r0 {\nresource r01 { }"), None);
    }
}
