//! `pcmk_host_map`, as each version of Pacemaker's fencer reads it.

use crate::model::values::version::Version;

const BETWEEN_ENTRIES: [char; 3] = [';', ' ', '\t'];
const BEFORE_PLUG: [char; 2] = [':', '='];

#[derive(Debug, Default)]
pub(super) struct HostMap {
    entries: Vec<MapEntry>,
}

#[derive(Debug)]
struct MapEntry {
    node: String,
    plug: String,
}

impl HostMap {
    pub(super) fn parse(text: &str, fencer: Version) -> Self {
        if fencer < Version(3, 0, 2) {
            return Self::scan(text, fencer >= Version(2, 1, 2));
        }
        let mut map = Self::default();
        for (node, plug) in text.split(BETWEEN_ENTRIES).filter_map(|entry| entry.split_once(BEFORE_PLUG)) {
            if !node.is_empty() && !plug.is_empty() {
                map.entries.push(MapEntry { node: node.to_owned(), plug: plug.to_owned() });
            }
        }
        map
    }

    /// In `a:b:c`, these versions take `b` as the node. `has_escapes`: a backslash protects the next character.
    fn scan(text: &str, has_escapes: bool) -> Self {
        let mut map = Self::default();
        let (mut node, mut word) = (None, String::new());
        let mut characters = text.chars().chain([';']);
        while let Some(character) = characters.next() {
            if character == '\\' && has_escapes {
                word.push(character);
                word.extend(characters.next());
            } else if BEFORE_PLUG.contains(&character) {
                node = Some(core::mem::take(&mut word)).filter(|name| !name.is_empty()).or(node);
            } else if BETWEEN_ENTRIES.contains(&character) {
                let plug = if has_escapes { word.replace('\\', "") } else { word.clone() };
                map.entries.extend(node.take().map(|node| MapEntry { node, plug }));
                word.clear();
            } else {
                word.push(character);
            }
        }
        map
    }

    pub(crate) fn nodes(&self) -> impl Iterator<Item = &str> {
        self.entries.iter().map(|entry| entry.node.as_str())
    }

    /// The last entry of a node counts.
    pub(super) fn plug_of(&self, node: &str) -> Option<&str> {
        self.entries.iter().rfind(|entry| entry.node.eq_ignore_ascii_case(node)).map(|entry| entry.plug.as_str())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escapes_and_colons_depend_on_the_version() {
        let plugs = |text: &str| {
            [Version(2, 0, 5), Version(2, 1, 5), Version(3, 0, 2)]
                .map(|fencer| HostMap::parse(text, fencer).plug_of("a").unwrap_or("-").to_owned())
        };
        assert_eq!(plugs("b=1\ta:2;A:3,4"), ["3,4"; 3]);
        assert_eq!(plugs(r"a:web\ one;b:2"), [r"web\", "web one", r"web\"]);
        assert_eq!(plugs("a:rack:2"), ["-", "-", "rack:2"]);
        assert_eq!(plugs("a:"), ["", "", "-"]);
    }
}
