//! Rules as text, in the notation of pcs, and elements that have no wording of their own.

use crate::model::tools::cib::CibElement;

/// What is shown in place of a secret.
pub(super) const HIDDEN: &str = "(hidden)";

/// The most rules that one condition follows. References can form a circle, or double the text with each level.
const MOST_RULES: usize = 64;

/// The condition of a rule: `site eq west and (date gt 2030-01-01 or defined pingd)`.
pub fn condition(rule: CibElement<'_>) -> String {
    let mut budget = MOST_RULES;
    joined_tests(rule, &mut budget)
}

fn joined_tests(written: CibElement<'_>, budget: &mut usize) -> String {
    let Some(rule) = written.referenced().filter(|_| *budget > 0) else {
        return format!("rule {}", written.attribute("id-ref").unwrap_or(written.id()));
    };
    *budget -= 1;
    let tests: Vec<String> = rule.children().map(|inner| test(inner, budget)).collect();
    tests.join(if rule.get("boolean-op").eq_ignore_ascii_case("or") { " or " } else { " and " })
}

fn test(element: CibElement<'_>, budget: &mut usize) -> String {
    match element.name() {
        "rule" => format!("({})", joined_tests(element, budget)),
        "expression" => attribute_test(element),
        "date_expression" => date_test(element),
        "rsc_expression" => {
            format!("resource {}", ["class", "provider", "type"].map(|name| element.get(name)).join(":"))
        }
        "op_expression" => spaced(["op", element.get("name"), &assignments(element, &["name"])]),
        _ => as_written(element),
    }
}

fn attribute_test(test: CibElement<'_>) -> String {
    let operation = test.get("operation");
    if matches!(operation, "defined" | "not_defined") {
        return spaced([operation, test.get("attribute")]);
    }
    let source = match test.get("value-source") {
        "param" => "the parameter",
        "meta" => "the meta attribute",
        _ => "",
    };
    let is_equality = matches!(operation, "eq" | "ne");
    let comparison = test.attribute("type").filter(|name| !(is_equality && *name == "string")).unwrap_or("");
    spaced([test.get("attribute"), operation, comparison, source, test.get("value")])
}

fn date_test(test: CibElement<'_>) -> String {
    let inner = spaced(test.children().map(as_written));
    match test.attribute("operation").unwrap_or("in_range") {
        "date_spec" => inner.replacen("date_spec", "date-spec", 1),
        "in_range" if test.get("end").is_empty() && inner.is_empty() => spaced(["date gte", test.get("start")]),
        "in_range" => spaced(["date in_range", test.get("start"), "to", test.get("end"), &inner]),
        other => spaced(["date", other, test.get("start"), test.get("end"), &inner]),
    }
}

/// An element with all that is in it: `port-mapping port=80`.
pub(super) fn as_written(element: CibElement<'_>) -> String {
    spaced(element.tree().map(|part| spaced([part.name(), &assignments(part, &[])])))
}

/// The attributes of an element as `name=value`, without its id and without `worded`.
pub(super) fn assignments(element: CibElement<'_>, worded: &[&str]) -> String {
    spaced(remaining(element, worded).map(|name| assignment(name, element.attribute(name))))
}

/// The names of the attributes of an element, without its id and without `worded`.
pub(super) fn remaining<'c>(element: CibElement<'c>, worded: &[&str]) -> impl Iterator<Item = &'c str> {
    element.attribute_names().filter(move |name| *name != "id" && !worded.contains(name))
}

pub(super) fn assignment(name: &str, value: Option<&str>) -> String {
    match value.unwrap_or(HIDDEN) {
        text if text.contains(' ') => format!("{name}=\"{text}\""),
        text => format!("{name}={text}"),
    }
}

/// The parts that are not empty, with a space between them.
pub(super) fn spaced<T: AsRef<str>>(parts: impl IntoIterator<Item = T>) -> String {
    let parts: Vec<T> = parts.into_iter().collect();
    parts.iter().map(AsRef::as_ref).filter(|part| !part.is_empty()).collect::<Vec<&str>>().join(" ")
}
