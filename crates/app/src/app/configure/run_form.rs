//! The forms before a drill and before a rolling run. Each only chooses what its usual preview then shows.

use super::{ConfigPage, ConfigView, PageSize};
use crate::app::command::Command;
use crate::app::form::{FieldChoice, FieldInput, Form, FormAction, FormField};
use crate::app::{App, Subject};
use crate::grammar::palette::patch_order;
use crate::model::NodeKind;
use crate::sequence::drill::DrillFault;
use crate::sequence::rolling::order::{PatchOrder, RebootPolicy};
use crate::sequence::rolling::run::Patching;
use crate::text::{Key, Line, Tone};
use crate::wire::shell_word;

const EXPLANATION_LINES: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq)]
enum RunKind {
    /// A box for each fault.
    Drill,
    /// The command, the reboot, and a box for each node.
    Patch,
    /// The option with which a rolling run goes on after it has stopped.
    Continuation,
}

enum ChosenRun {
    Drill(Vec<DrillFault>),
    Patch(PatchOrder),
}

pub(super) struct RunForm {
    kind: RunKind,
    fields: Vec<FormField>,
    pub(super) form: Form,
    /// Why it cannot be previewed. It stays until a value changes.
    refusal: Option<String>,
}

impl RunForm {
    fn request(&self) -> Result<ChosenRun, String> {
        let options = match (self.kind, self.fields.as_slice()) {
            (RunKind::Patch, [command, reboot, nodes @ ..]) => {
                let chosen: Vec<_> = nodes.iter().filter(|node| node.is_ticked()).collect();
                if chosen.is_empty() {
                    return Err("no node is ticked".to_owned());
                }
                if command.value.is_empty() && reboot.value != RebootPolicy::Always.word() {
                    return Err("type a command, or set Reboot to always".to_owned());
                }
                let named = chosen.iter().filter(|_| chosen.len() < nodes.len());
                let names: Vec<_> = named.map(|node| shell_word(&node.label)).collect();
                format!("{} --reboot {} -- {}", names.join(" "), reboot.value, command.value)
            }
            (RunKind::Continuation, [way]) => way.value.clone(),
            (_, boxes) => {
                let ticked = DrillFault::usual().zip(boxes).filter(|(_, field)| field.is_ticked());
                let faults: Vec<_> = ticked.map(|(fault, _)| fault).collect();
                return if faults.is_empty() {
                    Err("no fault is ticked".to_owned())
                } else {
                    Ok(ChosenRun::Drill(faults))
                };
            }
        };
        patch_order(&options).map(ChosenRun::Patch)
    }

    pub(super) fn takes_text(&self) -> bool {
        self.form.takes_text(&self.fields)
    }

    pub(super) fn view(&self, size: PageSize) -> ConfigView {
        let title = match self.kind {
            RunKind::Drill => "prove the failover: choose the faults",
            RunKind::Patch => "patch all nodes",
            RunKind::Continuation => "patch all nodes: the last run has not ended",
        };
        let mut view = ConfigView { title: title.to_owned(), ..ConfigView::default() };
        view.put_form(self.form.view(&self.fields, size.width, size.height.saturating_sub(1 + EXPLANATION_LINES)));
        view.lines.push(Line::of(Tone::Dim, "─".repeat(size.width)));
        match &self.refusal {
            Some(refusal) => view.put_text(Tone::Bad, &format!("✗ {refusal}"), size.width, EXPLANATION_LINES),
            None => view.put_text(Tone::Plain, self.form.explanation(&self.fields), size.width, EXPLANATION_LINES),
        }
        view.set_keys(&self.form, &self.fields);
        view.keys.insert(0, Command::Open.label("preview"));
        view.keys.push(Command::Back.label("back"));
        view
    }
}

impl App {
    pub(in crate::app) fn open_drill_form(&mut self) {
        let boxes = DrillFault::usual().map(|fault| FormField {
            explanation: "The faults run one at a time, from the top. The preview shows what each one interrupts."
                .to_owned(),
            ..FormField::tick_box(fault.word(), fault.label(), true)
        });
        self.open_run_form(RunKind::Drill, boxes.collect());
    }

    /// Asks for the work of a rolling run, or how to go on with one that has stopped.
    pub(in crate::app) fn open_patch_form(&mut self) {
        if let Some(way_on) = self.session.patching().and_then(Patching::way_on) {
            return self.open_run_form(RunKind::Continuation, vec![continuation_field(way_on)]);
        }
        let command = FormField {
            label: "Command".to_owned(),
            placeholder: "such as /root/upgrade.sh".to_owned(),
            explanation:
                "It runs on one node at a time, while that node is in standby. No shell reads it: for several \
                          commands, use a script or sh -c '…'."
                    .to_owned(),
            ..FormField::default()
        };
        let reboot = FormField {
            label: "Reboot".to_owned(),
            value: RebootPolicy::IfNeeded.word().to_owned(),
            input: FieldInput::Switch,
            choices: RebootPolicy::ALL.map(|policy| FieldChoice::new(policy.word(), "")).into(),
            explanation: "After the command. if-needed: if the node's packages ask for it, or it has a newer kernel."
                .to_owned(),
            ..FormField::default()
        };
        let marked = &self.screen().marked;
        let has_marks = marked.iter().any(|subject| matches!(subject, Subject::Node(_)));
        let members = self.session.live().state().status.iter().flat_map(|status| &status.members);
        let nodes = members.filter(|member| member.kind == NodeKind::Member).map(|member| {
            let is_ticked = !has_marks || marked.contains(&Subject::Node(member.name.clone()));
            FormField {
                section: "Nodes",
                explanation: "The preview shows the order of the nodes, and each interruption.".to_owned(),
                ..FormField::tick_box(member.name.as_str(), "", is_ticked)
            }
        });
        let fields = [command, reboot].into_iter().chain(nodes).collect();
        self.open_run_form(RunKind::Patch, fields);
    }

    fn open_run_form(&mut self, kind: RunKind, fields: Vec<FormField>) {
        let form = RunForm { kind, fields, form: Form::default(), refusal: None };
        self.open_config_page(ConfigPage::Run(Box::new(form)));
    }

    pub(super) fn press_run_form(&mut self, key: Key) {
        let Some(ConfigPage::Run(page)) = self.config.pages.last_mut() else { return };
        match page.form.press(key, &page.fields) {
            Some(FormAction::Change(value)) => {
                page.refusal = None;
                if let Some(field) = page.fields.get_mut(page.form.selected()) {
                    field.value = value;
                }
            }
            Some(FormAction::Refuse(why)) => self.session.context.notify(why),
            Some(FormAction::Leave) => self.close_config_page(),
            Some(FormAction::Submit) => match page.request() {
                Ok(request) => {
                    self.close_config_page();
                    match request {
                        ChosenRun::Drill(faults) => self.open_drill(faults),
                        ChosenRun::Patch(order) => self.preview_patching(order),
                    }
                }
                Err(why) => page.refusal = Some(why),
            },
            None => {}
        }
    }
}

fn continuation_field(proposed: &str) -> FormField {
    let ways = [
        ("--resume", "Resume", "go on where the run has stopped"),
        ("--retry", "Retry", "resume, and run the command again where it has failed"),
        ("--skip-command", "Skip the command", "resume, and take its work as done where it has failed"),
        ("--abandon", "Abandon", "delete the run's records on the nodes"),
    ];
    let choices =
        ways.map(|(option, label, detail)| FieldChoice { label: label.to_owned(), ..FieldChoice::new(option, detail) });
    FormField { value: proposed.to_owned(), input: FieldInput::Menu, choices: choices.into(), ..FormField::default() }
}
