//! The preview program: copies the CIB, applies changes to the copy, and simulates the reaction of the cluster.

use core::time::Duration;

use super::edit::edit;
use super::status::Ix;
use super::xml::Element;
use crate::answers::{self, cib};
use crate::policy;
use crate::wire::{Argv, Exit, Output, RunId};
use crate::world::{SimEvent, World};

/// The durations of the start, of a tool on the copy, and of a simulation.
const STARTUP_MS: u64 = 60;
const TOOL_MS: u64 = 14;
const SIMULATION_MS: u64 = 40;

const MOST_REPEATS: usize = 4;

/// A change of the history of a resource on a node.
type HistoryEdit = fn(&mut Element, &str, &str);

struct FrameWriter {
    nonce: String,
    /// The output of the program, each part with its duration in milliseconds.
    output: Vec<(u64, Vec<u8>)>,
}

impl FrameWriter {
    fn line(&mut self, ms: u64, head: &str) {
        self.output.push((ms, format!("@hatui {} {head}\n", self.nonce).into_bytes()));
    }

    fn pause(&mut self, ms: u64) {
        self.output.push((ms, Vec::new()));
    }

    fn frame(&mut self, ms: u64, head: &str, payload: &str) {
        let text = format!("@hatui {} {head} bytes={}\n{payload}\n", self.nonce, payload.len());
        self.output.push((ms, text.into_bytes()));
    }
}

/// The first 2000 bytes.
fn truncate(text: &str) -> &str {
    text.get(..2000).unwrap_or(text)
}

/// Removes COUNT and that many arguments from the front, and returns the arguments.
fn take_counted<'a>(args: &mut &'a [String]) -> Option<&'a [String]> {
    let (count, rest) = args.split_first()?;
    let count: usize = count.parse().ok()?;
    let taken = rest.get(..count)?;
    *args = rest.get(count..)?;
    Some(taken)
}

impl World {
    /// Starts the preview program. Returns `false` for any other command.
    pub(crate) fn preview(&mut self, id: RunId, node: Ix, argv: &Argv) -> bool {
        let args = argv.as_slice();
        let Some(index) = args.iter().position(|word| word == "hatui-preview") else { return false };
        let rest = args.get(index + 1..).unwrap_or(&[]);
        let (Some(nonce), Some(items)) = (rest.first(), rest.get(2..)) else { return false };
        let mut writer = FrameWriter { nonce: nonce.clone(), output: Vec::new() };
        let refused = if self.hardships.has_sudo_rules && rest.get(1).is_some_and(|sudo| sudo == "sudo") {
            writer.line(STARTUP_MS, &format!("hello v=1 node={}", self.name(node)));
            writer.frame(TOOL_MS, "cib rc=1", crate::hardships::SUDO_REFUSAL);
            writer.line(0, "bye why=failed");
            false
        } else {
            self.run_preview_items(node, items, argv.payload(), &mut writer).is_none()
        };
        let mut wait = Duration::ZERO;
        for (ms, text) in writer.output {
            wait += self.rng.about(ms);
            self.after(wait, SimEvent::Output(id, Output::Stdout(text)));
        }
        if refused {
            self.after(wait, SimEvent::Output(id, Output::Stderr(b"hatui-preview: an item that is none\n".to_vec())));
        }
        let code = if refused { 64 } else { 0 };
        self.after(wait + Duration::from_millis(2), SimEvent::Output(id, Output::Exit(Exit::Code(code))));
        true
    }

    fn run_preview_items(&self, node: Ix, items: &[String], mut input: &str, writer: &mut FrameWriter) -> Option<()> {
        writer.line(STARTUP_MS, &format!("hello v=1 node={}", self.name(node)));
        let is_stored = items.first().is_some_and(|item| item == "stored");
        let items = items.get(usize::from(is_stored)..)?;
        let live = answers::pacemaker(self, node).map(|partition| cib::document(self, partition));
        let Some(mut copy) = live.or_else(|| self.stored_cib(node).filter(|_| is_stored)) else {
            let message = "Could not connect to the CIB: Transport endpoint is not connected\n\
                         Init failed, could not perform requested operations\n";
            writer.frame(TOOL_MS, "cib rc=102", message);
            writer.line(0, "bye why=failed");
            return Some(());
        };
        let mut configuration = copy.clone();
        configuration.children.retain(|child| child.name != "status");
        mask_parameters(&mut configuration);
        writer.frame(TOOL_MS, "cib rc=0", &configuration.to_string());
        writer.pause(2);
        let (mut rest, mut number, mut settles) = (items, 0, false);
        while let Some((item, args)) = rest.split_first() {
            number += 1;
            rest = args;
            let failed = match item.as_str() {
                "try" => {
                    let args = take_counted(&mut rest)?;
                    let (program, args) = args.split_first()?;
                    if program != "cibadmin" {
                        return None;
                    }
                    let args: Vec<&str> = args.iter().map(String::as_str).collect();
                    run_on_copy(&mut copy, program, &args, number, writer)
                }
                "patch" => {
                    let (patch, unread) = input.split_at_checked(rest.split_off_first()?.parse().ok()?)?;
                    input = unread;
                    run_on_copy(&mut copy, "cibadmin", &["--patch", "--xml-text", patch], number, writer)
                }
                "set" | "unset" => {
                    let (args, left) = rest.split_at_checked(if item == "set" { 4 } else { 3 })?;
                    rest = left;
                    attribute(&mut copy, args, number, writer)?
                }
                "forget" | "lose" => {
                    let ([rsc, node], left) = rest.split_first_chunk::<2>()?;
                    rest = left;
                    let (change, tools) = if item == "forget" {
                        (clear_failures as HistoryEdit, 2)
                    } else {
                        (clear_history as HistoryEdit, 1)
                    };
                    change(&mut copy, rsc, node);
                    writer.frame(tools * TOOL_MS, &format!("tried n={number} rc=0"), "");
                    false
                }
                "reset" | "status" => {
                    let value = rest.split_off_first()?;
                    if item == "reset" {
                        copy.child_mut("status").children.retain(|state| state.get("uname") != Some(value));
                    } else {
                        copy.set("have-quorum", "1");
                        merge(copy.child_mut("status"), Element::parse(value).ok()?);
                    }
                    writer.frame(TOOL_MS, &format!("tried n={number} rc=0"), "");
                    false
                }
                // The simulated scheduler plans no graph, so the frame is missing.
                "graph" => false,
                "settle" => {
                    settles = true;
                    false
                }
                "plan" => {
                    let failed = self.run_plan(&mut copy, take_counted(&mut rest)?, number, writer);
                    if settles && !failed {
                        self.repeat_plan(&mut copy, writer);
                    }
                    failed
                }
                _ => return None,
            };
            if failed {
                writer.line(0, "bye why=failed");
                return Some(());
            }
        }
        writer.line(0, "bye why=done");
        Some(())
    }

    /// Plans again until no resource changes.
    fn repeat_plan(&self, copy: &mut Element, writer: &mut FrameWriter) {
        for _ in 0..MOST_REPEATS {
            writer.pause(SIMULATION_MS);
            let simulated = policy::simulate(&copy.to_string(), &[], true, self.now.secs()).ok();
            let next = simulated.as_ref().and_then(|own| Element::parse(own.next.as_ref()?).ok());
            let Some((simulated, next)) = simulated.filter(|own| !own.out.contains("Fence (")).zip(next) else {
                return writer.line(0, "open why=no-result");
            };
            let has_task = |task: &str| simulated.out.contains(&format!(r#" op="{task}""#));
            if !["start", "stop", "promote", "demote"].into_iter().any(has_task) {
                return;
            }
            writer.frame(0, "repeat how=simulate rc=0", &simulated.out);
            *copy = next;
        }
        writer.line(0, "open why=endless");
    }

    fn run_plan(&self, copy: &mut Element, args: &[String], number: usize, writer: &mut FrameWriter) -> bool {
        let args: Vec<&str> = args.iter().map(String::as_str).collect();
        match policy::simulate(&copy.to_string(), &args, true, self.now.secs()) {
            Ok(simulated) if simulated.code == 0 => {
                writer.frame(SIMULATION_MS, &format!("plan n={number} how=simulate rc=0"), &simulated.out);
                if let Some(next) = simulated.next.and_then(|next| Element::parse(&next).ok()) {
                    *copy = next;
                }
                false
            }
            // With an unknown node, the real tool fails with an assertion, for every query.
            Ok(simulated) => {
                writer.frame(3 * SIMULATION_MS, &format!("plan n={number} how=text rc={}", simulated.code), "");
                true
            }
            Err(unsupported) => {
                let message = format!("crm_simulate: the simulator cannot tell: {}\n", unsupported.0);
                writer.frame(3 * SIMULATION_MS, &format!("plan n={number} how=text rc=70"), &message);
                true
            }
        }
    }
}

/// Sets or removes an attribute: the same as the command on the live cluster. Returns whether it failed.
fn attribute(copy: &mut Element, args: &[String], number: usize, writer: &mut FrameWriter) -> Option<bool> {
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let &[kind, id, name, ref value @ ..] = args.as_slice() else { return None };
    let value = value.first().copied();
    let (program, mut args) = match kind {
        "node" => ("crm_attribute", vec!["-N", id, "-n", name]),
        "cluster" => ("crm_attribute", vec!["-t", "crm_config", "-n", name]),
        "resource" => ("crm_resource", vec!["-r", id, "--meta", if value.is_some() { "-p" } else { "-d" }, name]),
        _ => return None,
    };
    args.extend(value.map(|value| ["-v", value]).into_iter().flatten());
    Some(run_on_copy(copy, program, &args, number, writer))
}

/// Like `cibadmin --modify`: elements with the same name and id are one.
fn merge(target: &mut Element, update: Element) {
    for (key, value) in &update.attributes {
        target.set(key, value);
    }
    for child in update.children {
        match target.children.iter_mut().find(|own| own.name == child.name && own.id() == child.id()) {
            Some(own) => merge(own, child),
            None => target.children.push(child),
        }
    }
}

/// The forms of `cibadmin` that only a forecast uses; `None`: another one.
fn change_by_ids(copy: &mut Element, args: &[&str]) -> Option<()> {
    let [options @ .., "--xml-text", xml] = args else { return None };
    let element = Element::parse(xml).ok()?;
    match options {
        ["--modify", "--scope", "status"] => merge(copy.child_mut("status"), Element::new("status", &[]).with(element)),
        ["--modify"] if element.name == "cib" => merge(copy, element),
        ["--modify", "--allow-create"] => merge(find_like(copy, &element)?, element),
        ["--delete", "--scope", "status"] => remove_id(copy.child_mut("status"), element.id()),
        _ => return None,
    }
    Some(())
}

fn find_like<'e>(tree: &'e mut Element, wanted: &Element) -> Option<&'e mut Element> {
    if tree.name == wanted.name && tree.id() == wanted.id() {
        return Some(tree);
    }
    tree.children.iter_mut().find_map(|child| find_like(child, wanted))
}

fn remove_id(tree: &mut Element, id: &str) {
    tree.children.retain(|child| child.id() != id);
    tree.children.iter_mut().for_each(|child| remove_id(child, id));
}

/// Runs a tool on the copy. Returns whether it failed.
fn run_on_copy(copy: &mut Element, program: &str, args: &[&str], number: usize, writer: &mut FrameWriter) -> bool {
    if change_by_ids(copy, args).is_some() {
        writer.frame(TOOL_MS, &format!("tried n={number} rc=0"), "");
        return false;
    }
    let (code, text) = match edit(copy, program, args) {
        Some(edited) => (edited.code, edited.out + &edited.err),
        None => (127, format!("{program}: not found\n")),
    };
    writer.frame(TOOL_MS, &format!("tried n={number} rc={code}"), truncate(&text));
    code != 0
}

/// Removes failures from the status; `*`: all.
fn clear_failures(copy: &mut Element, rsc: &str, node: &str) {
    let states = &mut copy.child_mut("status").children;
    for state in states.iter_mut().filter(|state| node == "*" || state.get("uname") == Some(node)) {
        for child in &mut state.children {
            let lists = child.children.iter_mut();
            match child.name.as_str() {
                "lrm" => lists.flat_map(|list| &mut list.children).for_each(|history| {
                    if rsc == "*" || history.id() == rsc {
                        history.children.retain(|op| !op.id().contains("_last_failure_"));
                    }
                }),
                "transient_attributes" => lists.for_each(|set| {
                    set.children.retain(|pair| {
                        let name = pair.get("name").unwrap_or_default();
                        let key = name.strip_prefix("fail-count-").or_else(|| name.strip_prefix("last-failure-"));
                        !key.is_some_and(|key| rsc == "*" || key.split('#').next() == Some(rsc))
                    });
                }),
                _ => {}
            }
        }
    }
}

/// Removes the history of a resource on a node from the status.
fn clear_history(copy: &mut Element, rsc: &str, node: &str) {
    let states = &mut copy.child_mut("status").children;
    let histories =
        states.iter_mut().filter(|state| state.get("uname") == Some(node)).flat_map(|state| &mut state.children);
    for list in histories.filter(|child| child.name == "lrm").flat_map(|lrm| &mut lrm.children) {
        list.children.retain(|history| history.id() != rsc);
    }
}

/// The values of parameters stay on the node.
fn mask_parameters(element: &mut Element) {
    for child in &mut element.children {
        if element.name == "instance_attributes" && child.get("value").is_some() {
            child.set("value", "****");
        }
        mask_parameters(child);
    }
}
