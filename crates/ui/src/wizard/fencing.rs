//! The page for fencing, in both wizards: the way, its login, and the machine of each node.

use super::answers::{add_needed_options, options, platform_of};
use super::fields::{Field, is_reference};
use super::{AfterRead, Wizard, WizardPage};
use crate::app::form::FieldChoice;
use crate::model::tools::fencing::platforms::is_uuid;
use crate::model::tools::known_agents::KnownFenceAgent;
use crate::provision::completion::LOCAL_LIBVIRT;
use crate::provision::draft::{Draft, FencingDraft};
use crate::provision::first_login::ListFailure;
use crate::provision::platforms::{ListedMachine, PLATFORMS, Platform, PlugKind, TYPED_PASSWORD, platform_of_machine};
use crate::provision::spec::Spec;

/// The values of [`Field::FenceWay`] beside the platforms.
const LIBVIRT: &str = "libvirt";
const OTHER_AGENT: &str = "other agent";

/// The fence agents that take the parameters of IPMI, with their devices.
pub(super) const BOARD_AGENTS: [(&str, &str); 5] = [
    (KnownFenceAgent::Ipmilan.name(), "any board with IPMI"),
    (KnownFenceAgent::Idrac.name(), "Dell iDRAC"),
    (KnownFenceAgent::Ilo4.name(), "HPE iLO 4"),
    (KnownFenceAgent::Ilo5.name(), "HPE iLO 5"),
    (KnownFenceAgent::Imm.name(), "IBM and Lenovo IMM"),
];

/// What the page knows beyond the cluster file. It has a secret, and so no `Debug`.
#[derive(Default)]
pub(super) struct FencingPage {
    /// Whether an agent without a platform is meant as any agent, and not as another one for IPMI.
    has_other_agent: bool,
    /// Empty: the file names where the password is.
    password: String,
    /// The answer of the agent to the present login; `None`: not asked.
    list: Option<Result<Vec<ListedMachine>, ListFailure>>,
    /// The nodes whose plugs were filled in after that answer.
    matched: Vec<usize>,
}

impl FencingPage {
    pub(super) fn of(draft: &Draft) -> Self {
        let is_other = |fencing: &FencingDraft| BOARD_AGENTS.iter().all(|(agent, _)| *agent != fencing.agent);
        Self { has_other_agent: draft.fencing.as_ref().is_some_and(is_other), ..Self::default() }
    }
}

pub(super) fn default_fencing(platform: &Platform) -> FencingDraft {
    FencingDraft { agent: platform.agent.to_owned(), parameters: options(platform.defaults) }
}

impl Field {
    /// Its explanation, if it is a field of this page.
    pub(super) fn fencing_explanation(self) -> &'static str {
        match self {
            Self::DeviceOptions(_) => {
                "The options that select this node, as NAME=VALUE, such as plug=101. Without a plug, the agent gets the name of the node."
            }
            Self::FenceAddress => {
                "Where the nodes reach the platform: its host, or vCenter. You can paste the URL from your browser, or write HOST:PORT."
            }
            Self::Certificate => {
                "The nodes must trust its certificate, unless you answer accept any. Then anyone between them and the device can read the password."
            }
            Self::Plug(_) => {
                "The machine that is turned off to fence this node. Check it twice: with a wrong one, another machine goes off."
            }
            Self::Bmc(_) => {
                "The address of the management board (IPMI, iLO, iDRAC) of this node. The cluster turns the node off \
                 with it before another node takes over."
            }
            Self::Password => {
                "Type it, or name its place on this host: file:PATH or env:NAME. It goes only into a file on the nodes that \
                 only root can read."
            }
            Self::User => "The user of the fence devices. It needs the permission to turn the machine off and on.",
            Self::Agent => {
                "The fence agent. Pick one, or type the name of another; its manual page describes its options."
            }
            Self::Options => {
                "More options of the fence agent, as NAME=VALUE, for all nodes. Its manual page describes them."
            }
            _ => "",
        }
    }
}

impl Wizard {
    /// `None`: hatui's own fencing over a libvirt host, or another agent.
    fn platform(&self) -> Option<&'static Platform> {
        let boards = (self.draft.fencing.is_some() && !self.fencing.has_other_agent).then_some(Platform::ipmi());
        platform_of(&self.draft).filter(|platform| *platform != Platform::ipmi()).or(boards)
    }

    pub(super) fn fence_way(&self) -> &'static str {
        match self.platform() {
            Some(platform) => platform.title,
            None if self.draft.fencing.is_none() => LIBVIRT,
            None => OTHER_AGENT,
        }
    }

    pub(super) fn fence_ways(&self) -> Vec<FieldChoice> {
        let own = "The nodes are machines of one libvirt host. They get a key that can turn these machines off and on, and nothing else.";
        let mut ways = Vec::from_iter(self.is_completing().then_some((LIBVIRT, own)));
        ways.extend(PLATFORMS.iter().map(|platform| (platform.title, platform.explanation)));
        ways.push((OTHER_AGENT, "Any fence agent, such as that of a PDU."));
        let choice =
            |(value, explanation)| FieldChoice { explanation: Some(explanation), ..FieldChoice::new(value, "") };
        ways.into_iter().map(choice).collect()
    }

    pub(super) fn set_fence_way(&mut self, way: &str) {
        self.fencing = FencingPage { has_other_agent: way == OTHER_AGENT, ..FencingPage::default() };
        if let Some(answers) = &mut self.draft.completion {
            answers.libvirt = (way == LIBVIRT).then(|| LOCAL_LIBVIRT.to_owned());
        }
        let platform = PLATFORMS.iter().find(|platform| platform.title == way);
        self.draft.fencing = platform.map(default_fencing).or_else(|| (way == OTHER_AGENT).then(FencingDraft::default));
        for node in &mut self.draft.nodes {
            node.fence.clear();
        }
        self.typed.retain(|field| !matches!(field, Field::Plug(_)));
    }

    pub(super) fn fencing_fields(&self) -> Vec<Field> {
        let nodes = 0..self.draft.nodes.len();
        let mut fields = vec![Field::FenceWay];
        match self.platform() {
            None if self.draft.fencing.is_none() => fields.push(Field::FenceHost),
            None => {
                fields.extend([Field::Agent, Field::Options, Field::User, Field::Password]);
                fields.extend(nodes.map(Field::DeviceOptions));
            }
            Some(platform) if platform.plug == PlugKind::Board => {
                fields.extend(nodes.map(Field::Bmc).chain([Field::Password, Field::User]));
                fields.extend([if platform.uses_https() { Field::Certificate } else { Field::Agent }, Field::Options]);
            }
            Some(platform) => {
                fields.extend([Field::FenceAddress, Field::User, Field::Password]);
                fields.extend(platform.uses_https().then_some(Field::Certificate));
                fields.extend(nodes.map(Field::Plug).chain([Field::Options]));
            }
        }
        fields
    }

    /// Proposes the platform that the first node runs on, until something on the page is answered.
    pub(super) fn suggest_fence_way(&mut self) {
        let is_open = !self.answered.contains(&WizardPage::Fencing)
            && self.fencing_fields().iter().all(|field| !self.typed.contains(field));
        if let Some(platform) = self.machine(0).map(platform_of_machine).filter(|_| is_open)
            && platform.title != self.fence_way()
        {
            self.set_fence_way(platform.title);
        }
    }

    /// Adapts what depends on an answer of this page.
    pub(super) fn follow_fencing_answer(&mut self, field: Field, value: &str) {
        match field {
            Field::FenceWay if value != self.fence_way() => self.set_fence_way(value),
            // The page of that platform takes the place of this one, with the answers so far.
            Field::Agent if !self.fencing_fields().contains(&Field::Agent) => {
                add_needed_options(&mut self.draft);
                self.typed.insert(Field::FenceWay);
                self.form.select(0);
            }
            Field::Plug(index) => self.fencing.matched.retain(|other| *other != index),
            Field::Password if is_reference(value) => self.fencing.password.clear(),
            Field::Password => {
                value.clone_into(&mut self.fencing.password);
                field.set(&mut self.draft, &format!("env:{TYPED_PASSWORD}"));
            }
            _ => {}
        }
        if matches!(
            field,
            Field::FenceAddress | Field::Bmc(_) | Field::User | Field::Password | Field::Certificate | Field::Options
        ) {
            self.forget_machine_list();
        }
    }

    /// On another host, or for another server, the same plug is another machine.
    pub(super) fn forget_machine_list(&mut self) {
        self.fencing.list = None;
        for index in core::mem::take(&mut self.fencing.matched) {
            Field::Plug(index).set(&mut self.draft, "");
        }
    }

    /// The password that stands for the variable [`TYPED_PASSWORD`].
    pub fn typed_password(&self) -> Option<&str> {
        Some(self.fencing.password.as_str()).filter(|password| !password.is_empty())
    }

    /// Whether the next reading should ask the agent for its machines. Each wrong password can count against the account.
    pub fn needs_machine_list(&self) -> bool {
        self.page == WizardPage::Fencing
            && (self.fencing.list.is_none() || self.asks_again())
            && self.platform().is_some_and(|platform| match platform.plug {
                PlugKind::Board => platform.uses_https(),
                _ => Field::FenceAddress.is_set(&self.draft),
            })
    }

    /// Whether Enter tries once more, because no login was sent and a plug is still open.
    fn asks_again(&self) -> bool {
        self.fencing.list.as_ref().is_some_and(|list| list.as_ref().is_err_and(ListFailure::is_before_login))
            && self.fields().iter().any(|field| matches!(field, Field::Plug(_)) && !field.is_set(&self.draft))
    }

    /// Takes the list for the login of a description, and keeps the page open, so that the user sees the matches.
    pub fn take_machine_list(&mut self, spec: &Spec, mut list: Result<Vec<ListedMachine>, ListFailure>) {
        if self.requested.as_ref() != Some(spec) || self.checked_spec().as_ref() != Some(spec) {
            return;
        }
        // Boards have no list to look at.
        if list != Ok(Vec::new()) {
            self.goal = AfterRead::Stay;
        }
        // A name comes before the longer ones that begin with it, so Enter picks the one that was typed.
        if let Ok(machines) = &mut list {
            machines.sort_by_key(|listed| listed.name().to_lowercase());
        }
        let cause = match list {
            Err(ListFailure::Unreachable(_)) => Some(Field::FenceAddress),
            Err(ListFailure::Certificate(_)) => Some(Field::Certificate),
            Err(ListFailure::Denied) => Some(Field::Password),
            Err(ListFailure::NoList(_)) | Ok(_) => None,
        };
        for index in 0..self.draft.nodes.len() {
            let name = self.draft.nodes[index].name.clone();
            let plug = match (&list, self.machine(index)) {
                (Err(failure), _) if failure.is_before_login() => None,
                (Ok(list), Some(node)) => ListedMachine::plug_of(list, &name, node),
                _ => self.platform().filter(|platform| platform.plug == PlugKind::Name).map(|_| name.as_str()),
            };
            // A plug from the cluster file stays, and so does one that was typed.
            if let Some(plug) = plug.filter(|_| !Field::Plug(index).is_set(&self.draft)) {
                Field::Plug(index).set(&mut self.draft, plug);
                self.fencing.matched.push(index);
            }
        }
        self.fencing.list = Some(list);
        let next = self.fields().into_iter().position(|field| Some(field) == cause);
        if let Some(index) = next.filter(|_| self.page == WizardPage::Fencing) {
            self.form.select(index);
        }
    }

    /// Why the page has no list of machines, and what to do.
    pub(super) fn list_failure(&self) -> Option<String> {
        let failure = self.fencing.list.as_ref()?.as_ref().err().filter(|_| self.page == WizardPage::Fencing)?;
        let (platform, node) = (self.platform()?, &self.draft.nodes.first()?.name);
        let why = match failure {
            ListFailure::Unreachable(address) => format!("{node} cannot connect to {address}. Check the address"),
            ListFailure::Certificate(host) => format!(
                "{node} does not trust the certificate of {host}. Install its CA on the nodes, or set Certificate to accept any"
            ),
            ListFailure::Denied if platform.uses_https() => "the login was refused. Check user and password".to_owned(),
            ListFailure::Denied => "the login failed. Check address, user and password".to_owned(),
            ListFailure::NoList(why) if platform.plug == PlugKind::Number => {
                format!("{why}. Type the id of each machine")
            }
            ListFailure::NoList(why) if platform.plug == PlugKind::Name => {
                format!("{why}. Check the name of each machine")
            }
            ListFailure::NoList(why) => why.clone(),
        };
        Some(if platform.plug == PlugKind::Board { why } else { format!("no list of machines: {why}") })
    }

    pub(super) fn listed_machines(&self) -> &[ListedMachine] {
        self.fencing.list.as_ref().and_then(|list| list.as_deref().ok()).unwrap_or_default()
    }

    /// A plug that is a UUID stands with the name of its machine.
    pub(super) fn plug_choices(&self, index: usize) -> Vec<FieldChoice> {
        let own = Field::Plug(index).get(&self.draft);
        let choice = |listed: &ListedMachine| match listed {
            ListedMachine { plug, alias } if *alias == own && !own.is_empty() => FieldChoice::new(alias, plug),
            ListedMachine { plug, alias } => FieldChoice::new(plug, alias),
        };
        self.listed_machines().iter().map(choice).collect()
    }

    /// Before the agent was asked, no plug is missing: Enter asks it.
    pub(super) fn plug_problem(&self, index: usize) -> Option<String> {
        let (list, plug) = (self.fencing.list.as_ref()?, Field::Plug(index).get(&self.draft));
        if plug.is_empty() {
            return (!self.asks_again()).then(|| "missing: pick or type its machine".to_owned());
        }
        // Some agents take a UUID, and list only names.
        let is_listed = is_uuid(&plug) || self.plug_choices(index).iter().any(|choice| choice.value == plug);
        (list.is_ok() && !is_listed).then(|| "no such machine: Space opens the list".to_owned())
    }
}
