//! The check of a resource by its own agent: `validate-all`. It runs only on request and for an edit, because it is a program
//! of the agent's author, which may be slow or create directories.

use core::fmt;

use crate::model::cib::{CibElement, CibValue, SetKind};
use crate::model::{ResourceId, Text, argv};
use crate::observe::{cleaned_text, read_cib_piece};
use crate::wire::Argv;

/// The check of one primitive, for any node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Validation {
    resource: ResourceId,
    command: Argv,
}

/// Why a primitive is not checked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum NotValidated {
    NoOcfAgent,
    Secret,
    Rule,
    /// The agent would miss the meta attributes of its clone, or the files of its container.
    Instance,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum ValidationResult {
    Valid,
    Invalid(Text),
    NotChecked(Text),
}

impl Validation {
    /// For a primitive that the cluster does not have yet in this form. Its parameters are arguments, which every user can see.
    pub(crate) fn of(primitive: CibElement<'_>) -> Result<Self, NotValidated> {
        let mut validation = Self::start(primitive)?;
        let agent = ["--class", "ocf", "--provider", primitive.provider(), "--agent", primitive.agent()];
        validation.command = validation.command.args(agent);
        for (name, resolution) in primitive.resolve_all(SetKind::Instance) {
            if !resolution.conditional.is_empty() {
                return Err(NotValidated::Rule);
            }
            let Some(setting) = resolution.unconditional else { continue };
            let CibValue::Plain(value) = setting.value else { return Err(NotValidated::Secret) };
            if !value.is_empty() {
                validation.command = validation.command.arg("--option").arg(format!("{name}={value}"));
            }
        }
        Ok(validation)
    }

    /// For a primitive as the cluster has it. `crm_resource` reads its parameters, and passes them in the environment.
    pub(crate) fn of_configured(primitive: CibElement<'_>) -> Result<Self, NotValidated> {
        let mut validation = Self::start(primitive)?;
        validation.command = validation.command.args(["--resource", primitive.id()]);
        Ok(validation)
    }

    fn start(primitive: CibElement<'_>) -> Result<Self, NotValidated> {
        let is_built_in = primitive.provider() == "pacemaker" && primitive.agent() == "remote";
        if primitive.class() != "ocf" || is_built_in {
            return Err(NotValidated::NoOcfAgent);
        }
        if !matches!(primitive.top_resource().name(), "primitive" | "group") {
            return Err(NotValidated::Instance);
        }
        Ok(Self { resource: primitive.id().into(), command: argv!["crm_resource", "--validate", "--output-as=xml"] })
    }

    pub(crate) fn resource(&self) -> &ResourceId {
        &self.resource
    }

    pub(crate) fn command(&self) -> Argv {
        self.command.clone()
    }

    pub(crate) fn read(&self, stdout: &[u8], stderr: &[u8]) -> ValidationResult {
        let document = read_cib_piece(stdout, &["pacemaker-result"]).ok();
        let output = String::from_utf8_lossy(stdout);
        let Some(status) = document.as_ref().and_then(|document| document.root().all("agent-status").pop()) else {
            let stderr = String::from_utf8_lossy(stderr);
            let error = text_after(&output, "<error>").or(stderr.lines().next());
            let silence = format!("no answer from the agent of {}", self.resource);
            return ValidationResult::NotChecked(cleaned_text(error.unwrap_or(&silence)));
        };
        let reason = status.attribute("reason").or_else(|| text_after(&output, "ERROR: "));
        let reason = cleaned_text(reason.unwrap_or(status.get("message")).trim_end_matches('.'));
        match status.get("code") {
            // Some agents answer "not running" for all that they have not started.
            "0" | "7" => ValidationResult::Valid,
            // The action is not implemented, or not permitted.
            "3" | "4" => ValidationResult::NotChecked(reason),
            _ if status.get("execution_message").eq_ignore_ascii_case("timed out") => {
                ValidationResult::NotChecked(reason)
            }
            _ => ValidationResult::Invalid(reason),
        }
    }
}

/// The rest of the line or element.
fn text_after<'t>(output: &'t str, start: &str) -> Option<&'t str> {
    output.split_once(start)?.1.split(['\n', '<']).next()
}

impl fmt::Display for NotValidated {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::NoOcfAgent => "its agent has no validate-all",
            Self::Secret => "a secret parameter would show in the process list",
            Self::Rule => "a rule sets one of its parameters",
            Self::Instance => "it is part of a clone or bundle",
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn with_parameter(name: &str) -> Result<Validation, NotValidated> {
        let text = format!(
            "<primitive id='shop' class='ocf' provider='heartbeat' type='anything'>\
             <instance_attributes id='set'><nvpair id='pair' name='{name}' value='x y'/></instance_attributes></primitive>"
        );
        Validation::of(read_cib_piece(text.as_bytes(), &["primitive"]).unwrap().root())
    }

    #[test]
    fn secret_never_becomes_an_argument() {
        assert!(with_parameter("binfile").unwrap().command().to_string().ends_with("anything --option 'binfile=x y'"));
        assert_eq!(with_parameter("password"), Err(NotValidated::Secret));
    }

    #[test]
    fn only_the_answer_of_the_agent_makes_a_resource_invalid() {
        let validation = with_parameter("binfile").unwrap();
        let output = b"<pacemaker-result><agent-status code='5' message='not installed'/>\
                       <output source='stderr'>Jan 05 14:00:00 ERROR: binfile x does not exist.\n</output></pacemaker-result>";
        assert_eq!(validation.read(output, b""), ValidationResult::Invalid("binfile x does not exist".into()));
        assert_eq!(validation.read(b"", b"sudo: refused\n"), ValidationResult::NotChecked("sudo: refused".into()));
    }
}
