//! Finds Pacemaker's XML between other text: a prompt, a banner, a mail, the other sections of a supportconfig.

use hatui_parsers::xml::MAX_DOCUMENT_BYTES;

use crate::history::{FileOrigin, Records, UnreadContent};

const STATUS_ROOTS: [&str; 2] = ["pacemaker-result", "crm_mon"];

/// The root of a CIB, and those of `cibadmin -Q -o SECTION`.
const CIB_ROOTS: [&str; 5] = ["cib", "configuration", "crm_config", "resources", "constraints"];

/// A document whose end is still to come.
pub(super) struct EmbeddedXml {
    root: &'static str,
    end_tag: String,
    /// What stands before the root. A mail or `pdsh` puts it before each line.
    margin: String,
    text: String,
    pub(super) is_closed: bool,
}

fn start_of(root: &str, line: &str) -> Option<usize> {
    line.match_indices('<').map(|found| found.0).take(8).find(|at| {
        let rest = line[at + 1..].strip_prefix(root);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with([' ', '\t', '>']))
    })
}

impl EmbeddedXml {
    /// The document that begins in a line.
    pub(super) fn begin(line: &str) -> Option<Self> {
        let mut roots = CIB_ROOTS[..1].iter().chain(&STATUS_ROOTS).chain(&CIB_ROOTS[1..]);
        let root = *roots.find(|root| start_of(root, line).is_some())?;
        let margin = line[..start_of(root, line)?].trim_end().to_owned();
        let mut document = Self { root, end_tag: format!("</{root}>"), margin, text: String::new(), is_closed: false };
        document.push(line);
        Some(document)
    }

    /// Whether a CIB begins in this line: in a result of `cibadmin`, or after a document that is cut off.
    pub(super) fn is_replaced_by(&self, line: &str) -> bool {
        line.starts_with("<cib ") || (self.root != "cib" && line.contains("<cib "))
    }

    pub(super) fn push(&mut self, line: &str) {
        let line = line.strip_prefix(&self.margin).unwrap_or(line);
        let end = line.contains(&self.end_tag).then(|| line.find(&self.end_tag)).flatten();
        self.is_closed = end.is_some();
        if self.text.len() <= MAX_DOCUMENT_BYTES {
            self.text.push_str(end.map_or(line, |end| &line[..end + self.end_tag.len()]));
            self.text.push('\n');
        }
    }

    /// Returns whether it is a document of Pacemaker. Other programs have a `configuration` and `resources` too.
    pub(super) fn add_to(self, records: &mut Records, origin: &FileOrigin) -> bool {
        let text = self.text.trim_start();
        let is_status = STATUS_ROOTS.contains(&self.root);
        let is_of_pacemaker = match self.root {
            "cib" => text.contains("<configuration") || (self.margin.is_empty() && origin.is_named),
            "configuration" => text.contains("<crm_config"),
            _ if is_status => text.contains("<summary"),
            _ => origin.is_named && ["<primitive ", "<rsc_", "<nvpair "].iter().any(|tag| text.contains(tag)),
        };
        let name = origin.short_path();
        let kind = if is_status { "XML of crm_mon" } else { "a CIB" };
        let mut refuse = |flaw: String| {
            let cause = format!("{name} has {kind} {flaw}");
            match self.root {
                _ if is_status => records.add_unread_file(origin, UnreadContent::Status, &cause),
                "cib" => records.add_unread_file(origin, UnreadContent::Cib(text), &cause),
                _ => records.add_gap(&cause),
            }
        };
        match self.root {
            _ if !is_of_pacemaker => {}
            _ if text.len() > MAX_DOCUMENT_BYTES => refuse(format!("of more than {} MiB", MAX_DOCUMENT_BYTES >> 20)),
            _ if !self.is_closed => refuse(format!("that is cut off: {} is missing", self.end_tag)),
            _ if is_status => records.add_status_file(origin, text),
            "cib" => records.add_cib_file(origin, text),
            "configuration" => records.add_cib_file(origin, &format!("<cib>{text}</cib>")),
            section => {
                records.add_gap(&format!("{name} has only the section {section} of a CIB"));
                records.add_cib_file(origin, &format!("<cib><configuration>{text}</configuration></cib>"));
            }
        }
        is_of_pacemaker
    }
}
