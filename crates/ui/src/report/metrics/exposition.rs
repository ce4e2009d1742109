//! The text format of Prometheus.

use core::fmt::{self, Display};
use std::collections::BTreeMap;

/// The first line of all metrics, by which hatui knows its file.
pub const FIRST_LINE: &str = "# Written by hatui metrics.\n";

/// A gauge with `N` labels beside `cluster`.
pub(super) struct Family<const N: usize> {
    pub(super) name: &'static str,
    pub(super) labels: [&'static str; N],
    pub(super) help: &'static str,
}

/// The samples of one cluster.
pub(super) struct Exposition<'a> {
    cluster: &'a str,
    families: BTreeMap<&'static str, Samples>,
}

struct Samples {
    help: &'static str,
    by_labels: BTreeMap<String, f64>,
}

impl<'a> Exposition<'a> {
    pub(super) fn new(cluster: &'a str) -> Self {
        Self { cluster, families: BTreeMap::new() }
    }

    /// Adds a sample. Of two with the same labels the larger one stays: a duplicate makes a whole file invalid.
    pub(super) fn add<const N: usize>(&mut self, family: &Family<N>, labels: [&dyn Display; N], value: impl Into<f64>) {
        let pair = |name: &str, text: &str| {
            format!("{name}=\"{}\"", text.replace('\\', r"\\").replace('"', "\\\"").replace('\n', r"\n"))
        };
        let own = family.labels.iter().zip(labels).map(|(name, text)| pair(name, &text.to_string()));
        let pairs: Vec<_> = [pair("cluster", self.cluster)].into_iter().chain(own).collect();
        let samples = self
            .families
            .entry(family.name)
            .or_insert_with(|| Samples { help: family.help, by_labels: BTreeMap::new() });
        let value = value.into();
        samples.by_labels.entry(pairs.join(",")).and_modify(|known| *known = known.max(value)).or_insert(value);
    }

    /// Adds a sample unless its value is unknown.
    pub(super) fn add_known<const N: usize>(
        &mut self,
        family: &Family<N>,
        labels: [&dyn Display; N],
        value: Option<impl Into<f64>>,
    ) {
        if let Some(value) = value {
            self.add(family, labels, value);
        }
    }
}

impl Display for Exposition<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(FIRST_LINE)?;
        for (name, Samples { help, by_labels }) in &self.families {
            writeln!(f, "# HELP {name} {help}\n# TYPE {name} gauge")?;
            for (labels, value) in by_labels {
                match *value {
                    f64::INFINITY => writeln!(f, "{name}{{{labels}}} +Inf"),
                    f64::NEG_INFINITY => writeln!(f, "{name}{{{labels}}} -Inf"),
                    _ => writeln!(f, "{name}{{{labels}}} {value}"),
                }?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_stay_text_and_duplicates_are_merged() {
        let mut metrics = Exposition::new("a\nb");
        for value in [0, 1, 0] {
            metrics.add(&Family { name: "m", labels: ["node"], help: "h" }, [&r#"x"} 9\"#], value);
        }
        let text = metrics.to_string();
        assert_eq!(text.lines().skip(3).collect::<Vec<_>>(), [r#"m{cluster="a\nb",node="x\"} 9\\"} 1"#]);
    }
}
