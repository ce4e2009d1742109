//! The menus before a form: what to add, with which agent, and how much to delete.

use super::forms::FormSubject;
use super::{ConfigView, PageSize};
use crate::app::form::{FieldChoice, FieldInput, Form, FormAction, FormField};
use crate::model::Text;
use crate::model::tools::known_agents::{KnownAgent, KnownFenceAgent};
use crate::model::tools::listing::{ConfigKind, EntryKey, ValueKind};
use crate::model::tools::pacemaker::agents::{AgentFailure, AgentQuestion, Agents};
use crate::pages::config_rows::RowTarget;
use crate::text::{Key, Tone};

/// The agents that are listed first, with their purpose. To describe all others, each would have to be run.
const USUAL_AGENTS: [[&str; 2]; 12] = [
    [KnownAgent::IpAddr2.full_name(), "virtual IP address"],
    [KnownAgent::Filesystem.full_name(), "mount of a file system"],
    [KnownAgent::Drbd.full_name(), "DRBD resource"],
    [KnownAgent::LvmActivate.full_name(), "LVM volume group"],
    [KnownAgent::Pgsql.full_name(), "PostgreSQL database"],
    [KnownAgent::Mysql.full_name(), "MySQL or MariaDB database"],
    [KnownAgent::VirtualDomain.full_name(), "virtual machine of libvirt"],
    [KnownAgent::Ping.full_name(), "check of the network"],
    [KnownFenceAgent::Ipmilan.full_name(), "BMC with IPMI"],
    [KnownFenceAgent::Redfish.full_name(), "BMC with Redfish"],
    [KnownFenceAgent::Sbd.full_name(), "shared disk and watchdog"],
    [KnownFenceAgent::Virsh.full_name(), "virtual machine of libvirt, over ssh"],
];

/// What follows from a choice.
#[derive(Clone)]
pub(super) enum MenuOutcome {
    Leave,
    Open(FormSubject),
    /// The menu of the agents for resources or for fence devices.
    Agents(ConfigKind),
    /// A command of pcs.
    Run(Vec<String>),
}

struct MenuItem {
    choice: FieldChoice,
    outcome: MenuOutcome,
}

enum MenuContent {
    Items(Vec<MenuItem>),
    Agents(ConfigKind),
}

/// A list that is searched by typing.
pub(super) struct MenuPage {
    pub(super) title: String,
    content: MenuContent,
    pub(super) form: Form,
    /// The group of the selection, which a new resource is proposed to join.
    group: String,
}

fn item(label: &str, detail: &str, outcome: MenuOutcome) -> MenuItem {
    MenuItem { choice: FieldChoice::new(label, detail), outcome }
}

fn create(kind: ConfigKind, resource: &str) -> MenuOutcome {
    MenuOutcome::Open(FormSubject::New { kind, resource: resource.to_owned() })
}

fn edit(kind: ConfigKind, id: &str) -> MenuOutcome {
    MenuOutcome::Open(FormSubject::Existing(EntryKey { kind, id: Text::new(id) }))
}

fn run(verb: &str, resource: &str) -> MenuOutcome {
    MenuOutcome::Run(["resource", verb, resource].map(str::to_owned).to_vec())
}

impl MenuPage {
    /// The cursor begins on the kind of the selected row.
    pub(super) fn to_add(target: Option<&RowTarget>, group: String) -> Self {
        let entry = target.map(|target| &target.entry);
        let resource = entry.filter(|entry| entry.kind.is_resource()).map_or("", |entry| entry.id.as_str());
        let operation = MenuOutcome::Open(FormSubject::Operation { resource: resource.to_owned(), id: None });
        let mut items = vec![
            item("resource", "an address, a file system, a systemd unit …", MenuOutcome::Agents(ConfigKind::Primitive)),
            item("location", "constraint: prefer or avoid a node", create(ConfigKind::Location, resource)),
            item("colocation", "constraint: run together, or apart", create(ConfigKind::Colocation, resource)),
            item("order", "constraint: start one after the other", create(ConfigKind::Order, resource)),
            item("operation", "a monitor, or the timeout of a start or stop", operation),
            item("group", "resources on one node, started in order", create(ConfigKind::Group, resource)),
            item("clone", "run a resource on several nodes", create(ConfigKind::Clone, resource)),
            item("fence device", "a BMC, a PDU, SBD, a hypervisor …", MenuOutcome::Agents(ConfigKind::FenceDevice)),
            item("fencing level", "the order in which devices are tried", create(ConfigKind::FenceLevel, "")),
            item(
                "cluster properties",
                "no-quorum-policy, stonith-timeout …",
                edit(ConfigKind::Properties, "crm_config"),
            ),
            item("resource defaults", "resource-stickiness …", edit(ConfigKind::ResourceDefaults, "rsc_defaults")),
            item("operation defaults", "timeout …", edit(ConfigKind::OperationDefaults, "op_defaults")),
        ];
        match entry {
            Some(EntryKey { kind: ConfigKind::Node, id }) => {
                items.push(item("node attribute", &format!("of {id}"), edit(ConfigKind::Node, id)));
            }
            Some(EntryKey { kind, id }) if kind.is_resource() => {
                items.push(item("parameter", &format!("or meta attribute of {id}"), edit(*kind, id)));
            }
            _ => {}
        }
        let is_on_operation =
            target.and_then(|target| target.value.as_ref()).is_some_and(|value| value.kind == ValueKind::Operation);
        let kind = entry.map(|entry| entry.kind).filter(|kind| !matches!(kind, ConfigKind::Group | ConfigKind::Clone));
        let likely = if is_on_operation { "operation" } else { kind.map_or("resource", ConfigKind::word) };
        let cursor = items.iter().position(|item| item.choice.label.ends_with(likely)).unwrap_or(0);
        Self { title: "add".to_owned(), content: MenuContent::Items(items), form: Form::searching(cursor), group }
    }

    pub(super) fn to_delete(outer: &EntryKey) -> Self {
        let EntryKey { kind, id } = outer;
        let items = vec![
            item(&format!("only the {kind}"), "the resources in it stay", run(&format!("un{kind}"), id)),
            item("with its resources", "they are stopped and deleted", run("delete", id)),
        ];
        Self {
            title: format!("delete {kind} {id}"),
            content: MenuContent::Items(items),
            form: Form::searching(0),
            group: String::new(),
        }
    }

    pub(super) fn agents(&self, kind: ConfigKind) -> Self {
        Self {
            title: format!("add {kind}: choose its agent"),
            content: MenuContent::Agents(kind),
            form: Form::searching(0),
            group: self.group.clone(),
        }
    }

    pub(super) fn question(&self) -> Option<AgentQuestion> {
        matches!(self.content, MenuContent::Agents(_)).then_some(AgentQuestion::Installed)
    }

    fn field(&self, agents: &Agents) -> FormField {
        search_field(match &self.content {
            MenuContent::Items(items) => items.iter().map(|item| item.choice.clone()).collect(),
            MenuContent::Agents(kind) => agent_choices(*kind, agents),
        })
    }

    pub(super) fn press(&mut self, key: Key, agents: &Agents) -> Option<MenuOutcome> {
        if key == Key::Esc {
            return Some(MenuOutcome::Leave);
        }
        // The list stays open, for the way back from the form.
        let mut form = self.form.clone();
        let Some(FormAction::Change(value)) = form.press(key, &[self.field(agents)]) else {
            self.form = form;
            return None;
        };
        match &self.content {
            MenuContent::Items(items) => {
                items.iter().find(|item| item.choice.value == value).map(|item| item.outcome.clone())
            }
            MenuContent::Agents(_) => value
                .contains(':')
                .then_some(MenuOutcome::Open(FormSubject::NewResource { agent: value, group: self.group.clone() })),
        }
    }

    pub(super) fn put(&self, view: &mut ConfigView, size: PageSize, agents: &Agents) {
        let end = view.lines.len() + size.height;
        match self.question().map(|_| agents.installed()) {
            Some(None) => view.put_text(Tone::Dim, "reading the list of agents …", size.width, 1),
            Some(Some(Err(failure))) => {
                let why = if let AgentFailure::Unknown(why) = failure { why.as_str() } else { "none is installed" };
                view.put_text(Tone::Warn, &format!("no list of agents, so type a full name: {why}"), size.width, 2);
            }
            _ => {}
        }
        let fields = [self.field(agents)];
        view.put_form(self.form.view(&fields, size.width, end.saturating_sub(view.lines.len())));
        view.set_keys(&self.form, &fields);
    }
}

pub(super) fn search_field(choices: Vec<FieldChoice>) -> FormField {
    FormField { label: "search".to_owned(), input: FieldInput::Search, choices, ..FormField::default() }
}

fn agent_choices(kind: ConfigKind, agents: &Agents) -> Vec<FieldChoice> {
    let installed = agents.installed().and_then(Result::ok).unwrap_or_default();
    let usual = USUAL_AGENTS.iter().filter(|[name, _]| installed.iter().any(|agent| agent == name));
    let others = installed.iter().filter(|agent| USUAL_AGENTS.iter().all(|[name, _]| *agent != name));
    let choices = usual.map(|[name, purpose]| FieldChoice::new(*name, *purpose));
    let choices = choices.chain(others.map(|agent| FieldChoice::new(agent.as_str(), "")));
    choices.filter(|choice| choice.value.starts_with("stonith:") == (kind == ConfigKind::FenceDevice)).collect()
}
