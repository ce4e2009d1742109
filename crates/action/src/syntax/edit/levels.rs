//! `pcs stonith level` and `crm configure fencing_topology`.

use super::{Operands, Parsed, ParsedEdits};
use crate::edit::apply::{ConfigEdit, LevelTarget, TargetLevels};

pub(super) fn add(operands: &mut Operands<'_>) -> ParsedEdits {
    Ok(vec![ConfigEdit::AddLevel { index: index(operands)?, target: target(operands)?, devices: devices(operands)? }])
}

/// pcs 0.10 has no keywords before the target and the devices.
pub(super) fn delete(operands: &mut Operands<'_>) -> ParsedEdits {
    deletion(Some(index(operands)?), operands)
}

pub(super) fn clear(operands: &mut Operands<'_>) -> ParsedEdits {
    deletion(None, operands)
}

fn deletion(index: Option<u8>, operands: &mut Operands<'_>) -> ParsedEdits {
    let has_target = operands.accept("target") || operands.peek().is_some_and(|token| token != "stonith");
    let target = if has_target { Some(target(operands)?) } else { None };
    let devices = if operands.accept("stonith") || operands.peek().is_some() { devices(operands)? } else { Vec::new() };
    Ok(vec![ConfigEdit::DeleteLevels { index, target, devices }])
}

fn index(operands: &mut Operands<'_>) -> Parsed<u8> {
    let index = operands.peek().and_then(|token| token.parse().ok()).ok_or_else(|| operands.expected("LEVEL"))?;
    operands.skip(1);
    Ok(index)
}

fn target(operands: &mut Operands<'_>) -> Parsed<LevelTarget> {
    let token = operands.any("NODE")?;
    match token.split_once('%') {
        Some(("regexp", pattern)) if !pattern.is_empty() => Ok(LevelTarget::Pattern(pattern.to_owned())),
        Some(("attrib", pair)) => by_attribute(pair),
        Some(("node" | "", node)) => Ok(LevelTarget::Node(node.to_owned())),
        _ => Ok(LevelTarget::Node(token.to_owned())),
    }
}

fn by_attribute(pair: &str) -> Parsed<LevelTarget> {
    let (name, value) = pair.split_once('=').ok_or_else(|| format!("expected NAME=VALUE, not {pair}"))?;
    Ok(LevelTarget::Attribute { name: name.to_owned(), value: value.to_owned() })
}

fn devices(operands: &mut Operands<'_>) -> Parsed<Vec<String>> {
    Ok(operands.names("DEVICE", &[])?.iter().flat_map(|list| list.split(',')).map(str::to_owned).collect())
}

pub(super) fn topology(operands: &mut Operands<'_>) -> ParsedEdits {
    let mut targets = Vec::new();
    while targets.is_empty() || operands.peek().is_some() {
        let target = operands.take_if(|token| token.contains(':')).map(crmsh_target).transpose()?;
        let mut levels = Vec::new();
        while let Some(list) = operands.take_if(|token| !token.contains(':')) {
            levels.push(list.split(',').map(str::to_owned).collect());
        }
        if levels.is_empty() {
            return Err(operands.expected("DEVICE"));
        }
        targets.push(TargetLevels { target, levels });
    }
    Ok(vec![ConfigEdit::AddTopology(targets)])
}

fn crmsh_target(token: &str) -> Parsed<LevelTarget> {
    match token.split_once(':') {
        Some((node, "")) => Ok(LevelTarget::Node(node.to_owned())),
        Some(("pattern", pattern)) => Ok(LevelTarget::Pattern(pattern.to_owned())),
        Some(("attr", pair)) => by_attribute(pair),
        _ => Err(format!("expected NODE:, pattern:PATTERN or attr:NAME=VALUE, not {token}")),
    }
}
