//! The forms for constraints and fencing levels. pcs has no command to change one, so it is deleted and added in one change.

use super::sheet::{FormQuestion, FormSheet};
use crate::app::form::{FieldChoice, FieldInput};
use crate::model::tools::cib::{CibElement, parse_bool};
use crate::model::tools::listing::{ConfigKind, condition};
use crate::model::{Role, Score};

const ROLES: [&str; 3] = ["Started", "Promoted", "Unpromoted"];
const ACTIONS: [&str; 4] = ["start", "promote", "demote", "stop"];

/// The scores that are offered, and what they mean for each kind of constraint.
const SCORES: [&str; 4] = ["INFINITY", "100", "-100", "-INFINITY"];
const LOCATION_SCORES: [&str; 4] = ["runs there whenever it can", "prefers it", "avoids it", "never runs there"];
const COLOCATION_SCORES: [&str; 4] =
    ["must run together", "together if possible", "apart if possible", "never together"];

/// A form that begins with the values of a constraint, or with a resource.
struct ConstraintForm<'f, 's> {
    sheet: &'f mut FormSheet<'s>,
    present: Option<CibElement<'s>>,
    resource: &'f str,
}

pub(super) fn create(kind: ConfigKind, resource: &str, sheet: &mut FormSheet<'_>) {
    // A constraint names the clone, and not the resource in it.
    let listing = sheet.listing;
    let around = listing.resource(resource).and_then(|entry| listing.outer(entry).last());
    let resource = around.filter(|outer| outer.key.kind != ConfigKind::Group).map_or(resource, |outer| &outer.key.id);
    let command = ConstraintForm { sheet, present: None, resource }.ask(kind);
    sheet.write(&["constraint", kind.word()], command);
}

pub(super) fn replace<'s>(kind: ConfigKind, present: CibElement<'s>, sheet: &mut FormSheet<'s>) -> Result<(), String> {
    let inner = if kind == ConfigKind::Location { "rule" } else { "resource_set" };
    let fits_form = present.children().all(|child| child.name() == inner)
        && present.each("rule").count() <= 1
        && present
            .tree()
            .all(|part| ["id-ref", "value-source", "score-attribute"].iter().all(|name| part.get(name).is_empty()));
    if !fits_form {
        return Err(format!("no form for the rules or sets of {}: delete it, and add it with a command", present.id()));
    }
    let command = ConstraintForm { sheet, present: Some(present), resource: "" }.ask(kind);
    if sheet.has_changes() {
        sheet.write(&["constraint", "delete", present.id()], Vec::new());
        sheet.write(&["constraint", kind.word()], command);
    }
    Ok(())
}

impl<'s> ConstraintForm<'_, 's> {
    /// The arguments after `constraint KIND`.
    fn ask(mut self, kind: ConfigKind) -> Vec<String> {
        match self.present.filter(|present| present.child("resource_set").is_some()) {
            Some(present) => self.sets(kind, present),
            None if kind == ConfigKind::Location => self.location(),
            None if kind == ConfigKind::Colocation => self.colocation(),
            None => self.order(),
        }
    }

    fn attribute(&self, name: &str) -> Option<&'s str> {
        self.present?.attribute(name)
    }

    /// The attributes that have no field keep their values.
    fn kept(&self, asked: &[&str]) -> Vec<String> {
        self.present.map_or_default(|present| options(present, asked))
    }

    fn ask_resource(&mut self, question: FormQuestion) -> String {
        let listing = self.sheet.listing;
        let choices = self.sheet.entry_choices(|entry| {
            entry.key.kind.is_resource()
                && entry.depth
                    <= usize::from(entry.parent.as_ref().is_some_and(|outer| outer.kind == ConfigKind::Group))
        });
        let tags = listing.entries.iter().filter(|entry| entry.key.kind == ConfigKind::Tag);
        let tags = tags.map(|tag| FieldChoice::new(tag.key.id.as_str(), "tag"));
        self.sheet.ask(question.required().search(choices.into_iter().chain(tags).collect()))
    }

    /// Only a promotable clone has roles. The result is empty for any role.
    fn ask_role(&mut self, label: &str, resource: &str, present: Option<&str>) -> Option<String> {
        let present = present.map(|role| Role::from(role).to_string()).filter(|role| role != "Started");
        if present.is_none()
            && !self.sheet.element(resource).is_ok_and(|found| found.is_promotable() || found.name() == "bundle")
        {
            return None;
        }
        let question = FormQuestion::new(label, "The instances that are meant. Started means all that run.");
        Some(self.sheet.ask(question.value(&present.unwrap_or_default()).switch(&ROLES)))
            .filter(|role| role != "Started")
    }

    fn ask_score(&mut self, present: Option<&str>, meanings: [&str; 4]) -> String {
        let choices = SCORES.into_iter().zip(meanings).map(|(score, meaning)| FieldChoice::new(score, meaning));
        let explanation = "INFINITY, -INFINITY, or a number, which is weighed against other scores and the stickiness.";
        let unset = if self.present.is_some() { "0" } else { "INFINITY" };
        let question = FormQuestion::new("score", explanation).required().value(present.unwrap_or(unset));
        self.sheet.ask(question.choices(FieldInput::Text, choices.collect()))
    }

    fn id_question(&self) -> FormQuestion {
        FormQuestion::new("id", "The name of the constraint.")
            .placeholder("automatic")
            .value(self.attribute("id").unwrap_or(""))
    }

    fn ask_id(&mut self, option: &str) -> Option<String> {
        let question = self.id_question();
        self.sheet.ask_option(option, question)
    }

    fn location(&mut self) -> Vec<String> {
        let rule = self.present.and_then(|present| present.child("rule"));
        let pattern = self.attribute("rsc-pattern").map(|pattern| format!("regexp%{pattern}"));
        let question = FormQuestion::new("resource", "The resource that is placed.");
        let resource =
            self.ask_resource(question.value(pattern.as_deref().or(self.attribute("rsc")).unwrap_or(self.resource)));
        let role =
            self.ask_role("role", &resource, rule.and_then(|rule| rule.attribute("role")).or(self.attribute("role")));
        let question =
            FormQuestion::new("nodes by", "A rule selects nodes by their attributes, or holds at certain times.");
        let has_rule =
            self.sheet.ask(question.value(rule.map_or("name", |_| "rule")).switch(&["name", "rule"])) == "rule";
        let question = if has_rule {
            FormQuestion::new("rule", "As in pcs: not_defined pingd or pingd lt 1; site eq west; date-spec hours=9-16.")
                .value(&rule.map_or_default(condition))
        } else {
            FormQuestion::new("node", "The node that gets the score.")
                .value(self.attribute("node").unwrap_or(""))
                .search(self.sheet.node_choices())
        };
        let nodes = self.sheet.ask(question.required());
        let score = self.ask_score(rule.or(self.present).and_then(|scored| scored.attribute("score")), LOCATION_SCORES);
        let mut options = self.kept(&["rsc", "rsc-pattern", "role", "node", "score"]);
        options.extend(role.map(|role| format!("role={role}")));
        if has_rule {
            options.extend(self.ask_id("constraint-id"));
            options.extend(rule.map(|rule| format!("id={}", rule.id())));
            return [vec![resource, "rule".to_owned(), format!("score={score}")], options, vec![nodes]].concat();
        }
        let question = self.id_question();
        let id = match self.sheet.ask(question) {
            id if id.is_empty() => format!("location-{resource}-{nodes}"),
            id => id,
        };
        [vec!["add".to_owned(), id, resource, nodes, score], options].concat()
    }

    fn colocation(&mut self) -> Vec<String> {
        let mut arguments = vec!["add".to_owned()];
        let question =
            FormQuestion::new("resource", "The resource that follows. With INFINITY, it stops if the other does.");
        let dependent = self.ask_resource(question.value(self.attribute("rsc").unwrap_or(self.resource)));
        arguments.extend(self.ask_role("in role", &dependent, self.attribute("rsc-role")));
        arguments.extend([dependent, "with".to_owned()]);
        let question = FormQuestion::new("with", "The resource that is placed first.");
        let primary = self.ask_resource(question.value(self.attribute("with-rsc").unwrap_or("")));
        arguments.extend(self.ask_role("its role", &primary, self.attribute("with-rsc-role")));
        arguments.extend([primary, self.ask_score(self.attribute("score"), COLOCATION_SCORES)]);
        arguments.extend(self.ask_id("id"));
        arguments.extend(self.kept(&["rsc", "rsc-role", "with-rsc", "with-rsc-role", "score"]));
        arguments
    }

    fn order(&mut self) -> Vec<String> {
        let question = FormQuestion::new("first", "The resource that the other one waits for.");
        let first = self.ask_resource(question.value(self.attribute("first").unwrap_or("")));
        let action = self.attribute("first-action").unwrap_or("");
        let question =
            FormQuestion::new("first-action", "What it must have finished. A file system waits for promote.");
        let first_action = self.sheet.ask(question.value(action).switch(&ACTIONS));
        let question = FormQuestion::new("then", "The resource that waits.");
        let then = self.ask_resource(question.value(self.attribute("then").unwrap_or(self.resource)));
        let question = FormQuestion::new("then-action", "What it does afterwards.");
        let question = question.value(self.attribute("then-action").unwrap_or(action));
        let then_action = self.sheet.ask(question.switch(&ACTIONS));
        [vec![first_action, first, "then".to_owned(), then_action, then], self.order_options()].concat()
    }

    fn order_options(&mut self) -> Vec<String> {
        // An order can have a score in place of its kind.
        let by_score =
            if self.attribute("score").and_then(Score::parse) == Some(Score::Of(0)) { "Optional" } else { "" };
        let explanation =
            "Mandatory: the second restarts with the first. Optional: only if both start. Serialize: one at a time.";
        let question = FormQuestion::new("kind", explanation).value(self.attribute("kind").unwrap_or(by_score));
        let kind = self.sheet.ask(question.switch(&["Mandatory", "Optional", "Serialize"]));
        let mut options = Vec::from_iter((kind != "Mandatory").then(|| format!("kind={kind}")));
        let symmetrical = self.attribute("symmetrical").and_then(parse_bool).map(|value| value.to_string());
        let question = FormQuestion::new("symmetrical", "Whether the resources stop in the reverse order.");
        let question = question.value(&symmetrical.unwrap_or_default()).placeholder("true (default)");
        options.extend(self.sheet.ask_option("symmetrical", question.suggest(["true", "false"])));
        options.extend(self.ask_id("id"));
        options.extend(self.kept(&["first", "first-action", "then", "then-action", "kind", "score", "symmetrical"]));
        options
    }

    /// One field for each set, and for one more.
    fn sets(&mut self, kind: ConfigKind, present: CibElement<'_>) -> Vec<String> {
        let texts = present.children().map(|set| {
            set.children().map(|member| member.id().to_owned()).chain(options(set, &[])).collect::<Vec<_>>().join(" ")
        });
        let mut arguments = Vec::new();
        for (index, text) in texts.chain([String::new()]).enumerate() {
            let explanation = "Resources, then options, separated by spaces: db web sequential=false.";
            let set = self
                .sheet
                .ask(FormQuestion::new(&format!("set {}", index + 1), explanation).placeholder("none").value(&text));
            if !set.is_empty() {
                arguments.extend(["set"].into_iter().chain(set.split_whitespace()).map(str::to_owned));
            }
        }
        arguments.push("setoptions".to_owned());
        if kind == ConfigKind::Order {
            arguments.extend(self.order_options());
        } else {
            arguments.push(format!("score={}", self.ask_score(self.attribute("score"), COLOCATION_SCORES)));
            arguments.extend(self.ask_id("id"));
            arguments.extend(self.kept(&["score"]));
        }
        arguments
    }
}

/// The attributes of an element as arguments, without its id and without `asked`.
fn options(element: CibElement<'_>, asked: &[&str]) -> Vec<String> {
    let others = element.attributes().filter(|(name, _)| *name != "id" && !asked.contains(name));
    others.map(|(name, value)| format!("{name}={value}")).collect()
}

pub(super) fn level(present: Option<CibElement<'_>>, sheet: &mut FormSheet<'_>) {
    let question = FormQuestion::new("node", "The node to fence. For several: regexp%PATTERN or attrib%NAME=VALUE.");
    let question = question.required().value(&present.map_or_default(level_target));
    let target = sheet.ask(question.search(sheet.node_choices()));
    let question = FormQuestion::new("level", "From 1 to 9. A level is tried after all lower ones have failed.");
    let index = sheet.ask(question.required().value(present.map_or("1", |level| level.get("index"))));
    let known = sheet.entry_choices(|entry| entry.key.kind == ConfigKind::FenceDevice);
    let question = FormQuestion::new("devices", "Separated by commas. All of them must succeed.").required();
    let devices =
        sheet.ask(question.value(present.map_or("", |level| level.get("devices"))).choices(FieldInput::Text, known));
    if sheet.has_changes() {
        sheet.write_changes(&[], present.map_or_default(level_deletion));
        sheet.write(&["stonith", "level", "add", &index, &target, &devices.replace(", ", ",")], Vec::new());
    }
}

pub(in crate::app::configure) fn level_deletion(level: CibElement<'_>) -> Vec<String> {
    let target = level_target(level);
    let command =
        ["stonith", "level", "delete", level.get("index"), "target", &target, "stonith", level.get("devices")];
    command.map(str::to_owned).to_vec()
}

fn level_target(level: CibElement<'_>) -> String {
    if let Some(pattern) = level.attribute("target-pattern") {
        format!("regexp%{pattern}")
    } else if let Some(attribute) = level.attribute("target-attribute") {
        format!("attrib%{attribute}={}", level.get("target-value"))
    } else {
        level.get("target").to_owned()
    }
}
