//! The check of a resource by its own agent: `validate-all`. It runs only on request and for an edit, because it is a program
//! of the agent's author, which may be slow or create directories.

use core::fmt;

use crate::model::tools::cib::{CibElement, CibValue, SetKind};
use crate::model::tools::known_agents::KnownAgent;
use crate::model::{ResourceId, Text, argv};
use crate::wire::Argv;

/// The check of one primitive, for any node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Validation {
    resource: ResourceId,
    command: Argv,
}

/// Why a primitive is not checked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NotValidated {
    NoOcfAgent,
    Secret,
    Rule,
    /// The agent would miss the meta attributes of its clone, or the files of its container.
    Instance,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ValidationResult {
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
    pub fn of_configured(primitive: CibElement<'_>) -> Result<Self, NotValidated> {
        let mut validation = Self::start(primitive)?;
        validation.command = validation.command.args(["--resource", primitive.id()]);
        Ok(validation)
    }

    fn start(primitive: CibElement<'_>) -> Result<Self, NotValidated> {
        let is_built_in = primitive.original_agent() == Some(KnownAgent::Remote);
        if primitive.class() != "ocf" || is_built_in {
            return Err(NotValidated::NoOcfAgent);
        }
        if !matches!(primitive.top_resource().name(), "primitive" | "group") {
            return Err(NotValidated::Instance);
        }
        // Pacemaker 2.0 has no XML here.
        Ok(Self { resource: primitive.id().into(), command: argv!["crm_resource", "--validate"] })
    }

    pub fn resource(&self) -> &ResourceId {
        &self.resource
    }

    pub fn command(&self) -> Argv {
        self.command.clone()
    }

    pub fn read(&self, stdout: &[u8], stderr: &[u8]) -> ValidationResult {
        let stdout = String::from_utf8_lossy(stdout);
        let stderr = String::from_utf8_lossy(stderr);
        let summary = stdout.lines().chain(stderr.lines()).find(|line| line.starts_with("Operation validate"));
        let Some(result) = summary.and_then(OperationSummary::parse) else {
            let silence = format!("no answer from the agent of {}", self.resource);
            return ValidationResult::NotChecked(Text::foreign(stderr.lines().next().unwrap_or(&silence)));
        };

        let exit_reason = result.description.split_once(": ");
        let logged = stdout.lines().find_map(|line| line.split_once("ERROR: "));
        let reason = exit_reason.or(logged).map_or(result.description, |(_, reason)| reason);
        let reason = Text::foreign(reason.trim_end_matches('.'));
        match result.code {
            // Some agents answer "not running" for all that they have not started.
            Some(0 | 7) => ValidationResult::Valid,
            None if result.description.starts_with("Not installed") => ValidationResult::Invalid(reason),
            // The action has not ended, is not implemented, or is not permitted.
            None | Some(3 | 4) => ValidationResult::NotChecked(reason),
            Some(_) => ValidationResult::Invalid(reason),
        }
    }
}

/// The line in which `crm_resource` sums up an operation.
struct OperationSummary<'t> {
    /// `None`: the agent has not run to its end.
    code: Option<u8>,
    /// The code or the status in words; an exit reason follows a colon.
    description: &'t str,
}

impl<'t> OperationSummary<'t> {
    /// The line ends with `returned 6 (WORDS)` or `could not be executed (WORDS)`. Older versions have `returned: 'WORDS' (6)`
    /// and `failed: 'WORDS' (2)`.
    fn parse(line: &'t str) -> Option<Self> {
        let (outcome, details) = line.split_once(") ")?.1.split_once(" (")?;
        let details = details.strip_suffix(')').unwrap_or(details);
        Some(match outcome.split_once(' ')? {
            ("returned", code) => Self { code: code.parse().ok(), description: details },
            ("returned:", quoted) => Self { code: details.parse().ok(), description: quoted.trim_matches('\'') },
            ("failed:", quoted) => Self { code: None, description: quoted.trim_matches('\'') },
            _ => Self { code: None, description: details },
        })
    }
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
    use crate::observe::read_cib_piece;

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
        for (end, expected) in [
            ("returned 0 (OK)", ValidationResult::Valid),
            ("returned: 'ok' (0)", ValidationResult::Valid),
            ("returned: 'not configured' (6)", ValidationResult::Invalid("not configured".into())),
            ("returned 6 (Not configured: no ip (v4))", ValidationResult::Invalid("no ip (v4)".into())),
            (
                "returned 5 (not installed)\nJan 05 14:00:00 ERROR: binfile x does not exist.",
                ValidationResult::Invalid("binfile x does not exist".into()),
            ),
            ("could not be executed (Not installed: no file)", ValidationResult::Invalid("no file".into())),
            ("could not be executed (Timed out)", ValidationResult::NotChecked("Timed out".into())),
            ("failed: 'Timed Out' (2)", ValidationResult::NotChecked("Timed Out".into())),
        ] {
            let output = format!("Operation validate-all for shop (ocf:heartbeat:anything) {end}\n");
            assert_eq!(validation.read(output.as_bytes(), b""), expected, "{end}");
        }
        assert_eq!(validation.read(b"", b"sudo: refused\n"), ValidationResult::NotChecked("sudo: refused".into()));
    }
}
