//! The parameters of resources, without secrets.

use super::properties::{Property, properties};
use super::read;
use crate::ParseError;
use crate::xml::{Element, Text};

/// The parameters of one `primitive`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Parameters<'a> {
    /// The id of the primitive.
    pub id: Option<Text<'a>>,
    /// The class of its agent: `ocf`, `systemd`, `stonith`.
    pub class: Option<Text<'a>>,
    /// Its agent: `Filesystem`.
    pub agent: Option<Text<'a>>,
    /// Its `instance_attributes`, including those of its template.
    pub properties: Vec<Property<'a>>,
}

/// Parses the output of `cibadmin -Q -o resources` or `-o configuration`, or of a `--xpath` query for primitives.
pub fn parameters(document: &[u8]) -> Result<Vec<Parameters<'_>>, ParseError> {
    let roots = ["configuration", "resources", "xpath-query", "primitive"];
    read(document, &roots, |root| {
        let mut found = Vec::new();
        let root = root.child("resources").unwrap_or(root);
        gather(root, root, &mut found);
        Ok(found)
    })
}

fn gather<'d, 'a>(root: Element<'d, 'a>, e: Element<'d, 'a>, found: &mut Vec<Parameters<'a>>) {
    if e.name() != "primitive" {
        return e.children().for_each(|child| gather(root, child, found));
    }
    let mut own = properties(e, "instance_attributes");
    let template = e.text("template");
    let template = root.each("template").find(|candidate| template.is_some() && candidate.text("id") == template);
    if let Some(template) = template {
        let mut inherited = properties(template, "instance_attributes");
        inherited.retain(|pair| own.iter().all(|own| own.name != pair.name));
        own.extend(inherited);
    }
    let agent_attribute = |name: &str| e.text(name).or_else(|| template?.text(name));
    found.push(Parameters {
        id: e.text("id"),
        class: agent_attribute("class"),
        agent: agent_attribute("type"),
        properties: own,
    });
}

#[cfg(test)]
mod tests {
    use super::super::Value;
    use super::*;

    /// Output of Pacemaker 2.1.5; password and template were added.
    const RESOURCES: &[u8] = br#"<resources>
  <template id="drbd" class="ocf" provider="linbit" type="drbd">
    <instance_attributes id="drbd-instance_attributes">
      <nvpair name="drbd_resource" value="none" id="drbd-instance_attributes-drbd_resource"/>
      <nvpair name="adjust_master_score" value="0 10 1000 10000" id="drbd-instance_attributes-adjust_master_score"/>
    </instance_attributes>
  </template>
  <clone id="ms_drbd">
    <meta_attributes id="ms_drbd-meta_attributes">
      <nvpair name="promotable" value="true" id="ms_drbd-meta_attributes-promotable"/>
    </meta_attributes>
    <primitive id="p_drbd" template="drbd">
      <instance_attributes id="p_drbd-instance_attributes">
        <nvpair name="drbd_resource" value="store" id="p_drbd-instance_attributes-drbd_resource"/>
        <nvpair name="passwd" value="hunter2" id="p_drbd-instance_attributes-passwd"/>
      </instance_attributes>
      <operations>
        <op name="start" interval="0" timeout="240" id="p_drbd-start-0"/>
      </operations>
    </primitive>
  </clone>
</resources>
"#;

    #[test]
    fn parameters_are_listed_by_primitive_without_secrets() {
        let found = parameters(RESOURCES).unwrap();
        let [drbd] = found.as_slice() else { panic!("{found:?}") };
        assert_eq!((drbd.id.as_deref(), drbd.agent.as_deref()), (Some("p_drbd"), Some("drbd")));
        let pairs: Vec<_> = drbd.properties.iter().map(|pair| (pair.name.as_deref(), pair.value.clone())).collect();
        let plain = |value: &'static str| Some(Value::Plain(value.into()));
        assert_eq!(
            pairs,
            [
                (Some("drbd_resource"), plain("store")),
                (Some("passwd"), Some(Value::Redacted)),
                (Some("adjust_master_score"), plain("0 10 1000 10000")),
            ]
        );
    }

    #[test]
    fn single_primitive_is_parsed() {
        let found = parameters(b"<primitive id=\"web-ip\"/>").unwrap();
        assert_eq!(found, [Parameters { id: Some("web-ip".into()), class: None, agent: None, properties: Vec::new() }]);
    }

    #[test]
    fn parse_error_omits_document_content() {
        for output in [&b""[..], b"Call cib_query failed", b"<primitive id='x' passwd='hunter2'"] {
            let error = parameters(output).unwrap_err();
            assert!(!format!("{error} {error:?}").contains("hunter2"), "{error}");
        }
    }
}
