//! Commands that change a CIB, a copy or the live one, with output and exit codes of Pacemaker 2.1.5.

use super::patch;
use super::xml::Element;
use crate::answers::ToolOutput;

/// The result of a command: output, exit code, and whether the CIB changed.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct EditResult {
    pub(crate) out: String,
    pub(crate) err: String,
    pub(crate) code: u8,
    pub(crate) changed: bool,
}

impl EditResult {
    pub(crate) fn into_output(self, ms: u64) -> ToolOutput {
        ToolOutput { out: self.out.into_bytes(), err: self.err.into_bytes(), code: self.code, ms }
    }

    pub(crate) fn changed(out: String) -> Self {
        Self { out, changed: true, ..Self::default() }
    }

    pub(crate) fn refused(err: &str, code: u8) -> Self {
        Self { err: err.to_owned(), code, ..Self::default() }
    }

    fn not_found(what: &str) -> Self {
        Self::refused(&format!("crm_resource: {what} not found\nError performing operation: No such object\n"), 105)
    }
}

/// The argument after one of these options.
pub(crate) fn value<'a>(args: &[&'a str], options: &[&str]) -> Option<&'a str> {
    let index = args.iter().position(|word| options.contains(word))?;
    args.get(index + 1).copied()
}

pub(crate) fn has(args: &[&str], options: &[&str]) -> bool {
    args.iter().any(|word| options.contains(word))
}

/// Runs a command on a CIB; `None`: it does not change the configuration.
pub(crate) fn edit(cib: &mut Element, program: &str, args: &[&str]) -> Option<EditResult> {
    let before = cib.clone();
    let edited = match program {
        "cibadmin" if has(args, &["--create", "-C"]) => create(cib, value(args, &["--xml-text", "-X"])?),
        "cibadmin" if has(args, &["--replace", "-R"]) => replace(cib, value(args, &["--xml-text", "-X"])?),
        "cibadmin" if args.starts_with(&["--delete", "--xpath"]) => delete_set_of(cib, args.get(2)?)?,
        "cibadmin" if args.starts_with(&["--modify", "--scope", "crm_config"]) => {
            modify_option(cib, value(args, &["--xml-text"])?)?
        }
        "cibadmin" if args.starts_with(&["--modify", "--scope", "constraints"]) => {
            modify_date(cib, value(args, &["--xml-text"])?)?
        }
        "cibadmin" if has(args, &["--delete", "-D"]) => delete(cib, value(args, &["--xml-text", "-X"])?),
        "cibadmin" if has(args, &["--modify", "-M"]) => set_admin_epoch(cib, value(args, &["--xml-text", "-X"])?)?,
        "cibadmin" if has(args, &["--patch", "-P"]) => patch::apply(cib, value(args, &["--xml-text", "-X"])?),
        "crm_standby" => {
            let node = value(args, &["-N", "--node"])?;
            node_attribute(cib, node, "standby", value(args, &["-v", "--update"]))
        }
        "crm_attribute" => {
            let name = value(args, &["-n", "--name"])?;
            let set = value(args, &["-v", "--update"]);
            match value(args, &["-N", "--node"]) {
                Some(node) => node_attribute(cib, node, name, set),
                None if value(args, &["-t", "--type"]) == Some("crm_config") => option(cib, name, set),
                None => return None,
            }
        }
        "crm_resource" if has(args, &["--meta", "-m"]) => {
            let rsc = value(args, &["-r", "--resource"])?;
            match (value(args, &["-p", "--set-parameter"]), value(args, &["-d", "--delete-parameter"])) {
                (Some(name), _) => set_meta(cib, rsc, name, value(args, &["-v", "--parameter-value"])?),
                (None, Some(name)) => delete_meta(cib, rsc, name),
                (None, None) => return None,
            }
        }
        "crm_resource" if has(args, &["-p", "--set-parameter", "-d", "--delete-parameter"]) => {
            let name = value(args, &["-p", "--set-parameter", "-d", "--delete-parameter"])?;
            set_parameter(cib, value(args, &["-r", "--resource"])?, name, value(args, &["-v", "--parameter-value"]))
        }
        "crm_resource" if has(args, &["--ban", "-B"]) => {
            let promoted = has(args, &["--promoted", "--master"]);
            ban(cib, value(args, &["-r", "--resource"])?, value(args, &["-N", "--node"])?, promoted)
        }
        _ => return None,
    };
    // Every change of the configuration raises the epoch.
    if edited.changed && cib.child("configuration") != before.child("configuration") {
        let epoch = cib.get("epoch").and_then(|epoch| epoch.parse::<u64>().ok()).unwrap_or(0) + 1;
        cib.set("epoch", &epoch.to_string());
        cib.set("num_updates", "0");
    }
    Some(EditResult { changed: *cib != before, ..edited })
}

fn configuration<'a>(cib: &'a mut Element, section: &str) -> &'a mut Element {
    cib.child_mut("configuration").child_mut(section)
}

/// `None`: the text modifies something else.
fn set_admin_epoch(cib: &mut Element, text: &str) -> Option<EditResult> {
    let wanted: u64 = Element::parse(text).ok()?.get("admin_epoch")?.parse().ok()?;
    if cib.get("admin_epoch").and_then(|old| old.parse().ok()) > Some(wanted) {
        return Some(EditResult::refused(
            "Call cib_modify failed (-205): Update was older than existing configuration\n",
            103,
        ));
    }
    cib.set("admin_epoch", &wanted.to_string());
    Some(EditResult::changed(String::new()))
}

fn create(cib: &mut Element, text: &str) -> EditResult {
    let Ok(element) = Element::parse(text) else {
        return EditResult::refused("Call failed: Update does not conform to the configured schema\n", 78);
    };
    if element.name == "constraints" {
        let mut edited = cib.clone();
        if let Some(refused) =
            element.children.iter().map(|own| create(&mut edited, &own.to_string())).find(|own| !own.changed)
        {
            return refused;
        }
        *cib = edited;
        return EditResult::changed(String::new());
    }
    let id_exists = cib.child("configuration").is_some_and(|all| all.find_id(element.id()).is_some());
    let rsc = element.get("rsc").unwrap_or_default();
    let resources = cib.child("configuration").and_then(|all| all.child("resources"));
    let rsc_exists = resources.is_some_and(|all| all.find_id(rsc).is_some());
    if id_exists {
        let failed = Element::new(
            "failed_update",
            &[
                ("id", element.id()),
                ("object_type", &element.name),
                ("operation", "cib_create"),
                ("reason", "File exists"),
            ],
        );
        let out = Element::new("failed", &[]).with(failed.with(element)).to_string();
        return EditResult { out, err: "Call failed: File exists\n".to_owned(), code: 108, changed: false };
    }
    if element.name == "cluster_property_set" {
        configuration(cib, "crm_config").children.push(element);
        return EditResult::changed(String::new());
    }
    if element.name != "rsc_location" || !rsc_exists {
        return EditResult::refused("Call failed: Update does not conform to the configured schema\n", 78);
    }
    configuration(cib, "constraints").children.push(element);
    EditResult::changed(String::new())
}

/// Sets the value of a cluster option by the id of its pair.
fn modify_option(cib: &mut Element, text: &str) -> Option<EditResult> {
    let new = Element::parse(text).ok()?;
    let mut pairs = configuration(cib, "crm_config").children.iter_mut().flat_map(|set| &mut set.children);
    let Some(pair) = pairs.find(|pair| pair.id() == new.id()) else {
        return Some(EditResult::refused("Call cib_modify failed (-6): No such device or address\n", 105));
    };
    pair.set("value", new.get("value")?);
    Some(EditResult::changed(String::new()))
}

/// Sets the end of a date in the rule of a constraint, by its id.
fn modify_date(cib: &mut Element, text: &str) -> Option<EditResult> {
    let new = Element::parse(text).ok()?;
    let rules = configuration(cib, "constraints").children.iter_mut().flat_map(|location| &mut location.children);
    let Some(date) = rules.flat_map(|rule| &mut rule.children).find(|part| part.id() == new.id()) else {
        return Some(EditResult::refused("Call cib_modify failed (-6): No such device or address\n", 105));
    };
    date.set("end", new.get("end")?);
    Some(EditResult::changed(String::new()))
}

/// Deletes the set of cluster options that has a pair. No match is not an error.
fn delete_set_of(cib: &mut Element, xpath: &str) -> Option<EditResult> {
    let id = xpath.strip_prefix("//cluster_property_set[nvpair/@id='")?.strip_suffix("']")?;
    configuration(cib, "crm_config").children.retain(|set| set.children.iter().all(|pair| pair.id() != id));
    Some(EditResult::changed(String::new()))
}

/// Replaces a constraint by its id.
fn replace(cib: &mut Element, text: &str) -> EditResult {
    let Ok(element) = Element::parse(text) else {
        return EditResult::refused("Call failed: Update does not conform to the configured schema\n", 78);
    };
    let constraints = &mut configuration(cib, "constraints").children;
    let Some(old) = constraints.iter_mut().find(|old| old.name == element.name && old.id() == element.id()) else {
        return EditResult::refused("Call failed: No such device or address\n", 105);
    };
    *old = element;
    EditResult::changed(String::new())
}

/// Deletes a constraint by its id. An unknown id is not an error.
fn delete(cib: &mut Element, text: &str) -> EditResult {
    let Ok(element) = Element::parse(text) else {
        return EditResult::refused("Call failed: Update does not conform to the configured schema\n", 78);
    };
    let same = |child: &Element| child.name == element.name && child.get("id") == element.get("id");
    configuration(cib, "constraints").children.retain(|child| !same(child));
    EditResult::changed(String::new())
}

fn put(set: &mut Element, name: &str, value: &str) -> String {
    let id = format!("{}-{name}", set.id());
    if let Some(pair) = set.children.iter_mut().find(|pair| pair.get("name") == Some(name)) {
        pair.set("value", value);
        return pair.id().to_owned();
    }
    set.children.push(Element::new("nvpair", &[("id", &id), ("name", name), ("value", value)]));
    id
}

/// Removes a pair from a set, and returns its id if it existed.
fn take(set: &mut Element, name: &str) -> Option<String> {
    let index = set.children.iter().position(|pair| pair.get("name") == Some(name))?;
    Some(set.children.remove(index).id().to_owned())
}

fn node_attribute(cib: &mut Element, node: &str, name: &str, value: Option<&str>) -> EditResult {
    let nodes = configuration(cib, "nodes");
    let Some(found) = nodes.children.iter_mut().find(|found| found.get("uname") == Some(node)) else {
        return EditResult::refused(&format!("crm_attribute: Could not map name={node} to a UUID\n"), 105);
    };
    let id = format!("nodes-{}", found.id());
    if value.is_none() && found.child("instance_attributes").is_none() {
        return EditResult::default();
    }
    let set = found.child_mut("instance_attributes");
    if set.get("id").is_none() {
        set.set("id", &id);
    }
    if let Some(value) = value {
        put(set, name, value);
        return EditResult::changed(String::new());
    }
    let removed = take(set, name);
    let message = removed.map(|id| format!("Deleted nodes attribute: id={id} name={name}\n"));
    EditResult::changed(message.unwrap_or_default())
}

fn option(cib: &mut Element, name: &str, value: Option<&str>) -> EditResult {
    let set = configuration(cib, "crm_config").child_mut("cluster_property_set");
    if set.get("id").is_none() {
        set.set("id", "cib-bootstrap-options");
    }
    if let Some(value) = value {
        put(set, name, value);
        return EditResult::changed(String::new());
    }
    let message = take(set, name).map(|id| format!("Deleted crm_config option: id={id} name={name}\n"));
    EditResult::changed(message.unwrap_or_default())
}

/// The resource whose attributes are changed (for the member of a clone, the clone), and the tool's notice about that.
fn owner(cib: &Element, rsc: &str) -> Option<(String, String)> {
    let resources = cib.child("configuration")?.child("resources")?;
    let clone = |top: &&Element| matches!(top.name.as_str(), "clone" | "master");
    if let Some(top) = resources.children.iter().filter(clone).find(|top| top.children.iter().any(|c| c.id() == rsc)) {
        let message = format!("Performing update of '{{}}' on '{}', the parent of '{rsc}'\n", top.id());
        return Some((top.id().to_owned(), message));
    }
    resources.find_id(rsc).map(|_| (rsc.to_owned(), String::new()))
}

fn find<'a>(element: &'a mut Element, id: &str) -> Option<&'a mut Element> {
    if element.get("id") == Some(id) {
        return Some(element);
    }
    element.children.iter_mut().find_map(|child| find(child, id))
}

/// Without a value, it deletes the parameter.
fn set_parameter(cib: &mut Element, rsc: &str, name: &str, value: Option<&str>) -> EditResult {
    let Some(element) = find(configuration(cib, "resources"), rsc) else {
        return EditResult::not_found(&format!("Resource '{rsc}'"));
    };
    if element.child("instance_attributes").is_none() {
        element.children.push(Element::new("instance_attributes", &[("id", &format!("{rsc}-instance_attributes"))]));
    }
    let set = element.child_mut("instance_attributes");
    EditResult::changed(match value {
        Some(value) => format!("Set '{rsc}' option: id={} name={name} value={value}\n", put(set, name, value)),
        None => take(set, name).map_or_default(|pair| format!("Deleted '{rsc}' option: id={pair} name={name}\n")),
    })
}

fn set_meta(cib: &mut Element, rsc: &str, name: &str, value: &str) -> EditResult {
    let Some((id, message)) = owner(cib, rsc) else { return EditResult::not_found(&format!("Resource '{rsc}'")) };
    let Some(element) = find(configuration(cib, "resources"), &id) else { return EditResult::default() };
    // In the schema, the attributes of a group or clone come before its members, those of a primitive after its
    // operations.
    if element.child("meta_attributes").is_none() {
        let set = Element::new("meta_attributes", &[("id", &format!("{id}-meta_attributes"))]);
        let index = if element.name == "primitive" { element.children.len() } else { 0 };
        element.children.insert(index, set);
    }
    let set = element.child_mut("meta_attributes");
    let set_id = set.id().to_owned();
    let pair = put(set, name, value);
    let message = message.replace("{}", name);
    EditResult::changed(format!("{message}Set '{id}' option: id={pair} set={set_id} name={name} value={value}\n"))
}

fn delete_meta(cib: &mut Element, rsc: &str, name: &str) -> EditResult {
    let Some((parent, _)) = owner(cib, rsc) else { return EditResult::not_found(&format!("Resource '{rsc}'")) };
    let has_own = cib.find_id(rsc).is_some_and(|own| own.pair(name).is_some());
    let id = if has_own { rsc.to_owned() } else { parent };
    let Some(element) = find(configuration(cib, "resources"), &id) else { return EditResult::default() };
    let set = element.children.iter_mut().find(|child| child.name == "meta_attributes");
    match set.and_then(|set| take(set, name)) {
        Some(pair) => EditResult::changed(format!("Deleted '{id}' option: id={pair} name={name}\n")),
        None => EditResult::default(),
    }
}

fn ban(cib: &mut Element, rsc: &str, node: &str, promoted: bool) -> EditResult {
    let Some((id, _)) = owner(cib, rsc) else { return EditResult::not_found(&format!("Resource '{rsc}'")) };
    let named = |found: &Element| found.get("uname") == Some(node);
    if !configuration(cib, "nodes").children.iter().any(named) {
        return EditResult::not_found(&format!("Node '{node}'"));
    }
    let constraint = format!("cli-ban-{id}-on-{node}");
    let (role, verb) = if promoted { ("Promoted", "being promoted") } else { ("Started", "running") };
    let element = Element::new(
        "rsc_location",
        &[("id", &constraint), ("rsc", &id), ("role", role), ("node", node), ("score", "-INFINITY")],
    );
    let list = configuration(cib, "constraints");
    list.children.retain(|child| child.id() != constraint);
    list.children.push(element);
    EditResult::changed(format!(
        "WARNING: Creating rsc_location constraint '{constraint}' with a score of -INFINITY for resource {id} on {node}.\n\
         \tThis will prevent {id} from {verb} on {node} until the constraint is removed using the clear option or by \
         editing the CIB with an appropriate tool\n\
         \tThis will be the case even if {node} is the last node in the cluster\n"
    ))
}
