//! The servers, the authentication services and the Docker endpoint in the files of Traefik.

use std::borrow::Cow;
use std::ops::Range;

use rustc_hash::FxHashSet;
use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Node, Value};
use toml::de::{DeTable, DeValue};

use crate::rules::calls::config::Reading;

/// The depth of the deepest setting that matters.
const MAX_DEPTH: usize = 8;

/// A value that is not a list or a table. Its keys are in lowercase, since Traefik ignores their case.
struct Setting {
    keys: Vec<String>,
    range: Range<usize>,
}

/// Reads a file in TOML, or else in YAML.
pub(super) fn read(content: &str, is_toml: bool) -> Reading<'_> {
    let mut reading = Reading::default();
    let settings = settings(content, is_toml, &mut reading);
    let is_sticky = |it: &&Setting| it.keys.get(4).is_some_and(|it| it == "sticky");
    let sticky: FxHashSet<&[String]> =
        settings.iter().filter(is_sticky).map(|it| &it.keys[..3]).collect();
    for Setting { keys, range } in &settings {
        let setting = match keys.iter().map(String::as_str).collect::<Vec<_>>()[..] {
            [_, "services", _, "loadbalancer", "servers", "url"] => "url",
            [_, "services", _, "loadbalancer", "servers", "address"]
            | ["http", "middlewares", _, "forwardauth", "address"] => "address",
            ["providers", "docker", "endpoint"] => "providers.docker.endpoint",
            ["providers", "swarm", "endpoint"] => "providers.swarm.endpoint",
            // Traefik expects a table here.
            [_, "services", _] | [_, "services", _, "loadbalancer", "servers"]
                if !range.is_empty() =>
            {
                reading.given_up.extend(content.get(range.clone()));
                continue;
            }
            _ => continue,
        };
        let start = reading.upstreams.len();
        reading.add(setting, content.get(range.clone()).unwrap_or_default());
        if sticky.contains(&keys[..3]) {
            reading.make_sticky(start);
        }
    }
    reading
}

/// Returns the directory from which a static configuration loads more files.
pub(super) fn directory(content: &str, is_toml: bool) -> Option<&str> {
    if !content.contains("irectory") {
        return None;
    }
    let mut settings = settings(content, is_toml, &mut Reading::default()).into_iter();
    let setting = settings.find(|it| it.keys == ["providers", "file", "directory"])?;
    Some(content.get(setting.range)?.trim_matches(['"', '\'']))
}

/// Returns the path of each setting, such as `providers.file.directory`, or `None` if the file has a mistake.
pub(super) fn option_names(content: &str, is_toml: bool) -> Option<Vec<String>> {
    let mut reading = Reading::default();
    let settings = settings(content, is_toml, &mut reading);
    reading.given_up.is_empty().then(|| settings.iter().map(|it| it.keys.join(".")).collect())
}

fn settings<'a>(content: &'a str, is_toml: bool, reading: &mut Reading<'a>) -> Vec<Setting> {
    let (text, mut found) = (without_actions(content), Vec::new());
    let error = if is_toml {
        let (table, errors) = DeTable::parse_recoverable(&text);
        of_toml(&DeValue::Table(table.into_inner()), 0..0, &mut Vec::new(), &mut found);
        errors.first().map(|it| it.span().map_or(0, |it| it.start))
    } else {
        let document = yaml::parse(SourceId::default(), &text);
        of_yaml(&document.root, &mut Vec::new(), &mut found);
        document.errors.first().map(|it| it.span.start())
    };
    reading.given_up.extend(error.map(|at| content.get(at..).unwrap_or(content)));
    found
}

/// Overwrites the actions of a Go template, such as `{{ env "HOST" }}`, and keeps all offsets. A line that has
/// only an action becomes blank.
fn without_actions(content: &str) -> Cow<'_, str> {
    if !content.contains("{{") {
        return content.into();
    }
    let mut text = String::with_capacity(content.len());
    for mut line in content.split_inclusive(['\n', '\r']) {
        let filler =
            if line.trim().starts_with("{{") && line.trim().ends_with("}}") { " " } else { "x" };
        while let Some((before, (action, rest))) =
            line.split_once("{{").and_then(|it| Some((it.0, it.1.split_once("}}")?)))
        {
            text.extend([before, &filler.repeat(action.len() + "{{}}".len())]);
            line = rest;
        }
        text.push_str(line);
    }
    text.into()
}

fn of_yaml(node: &Node, keys: &mut Vec<String>, found: &mut Vec<Setting>) {
    match &node.value {
        Value::Map(map) if !map.entries.is_empty() && keys.len() < MAX_DEPTH => {
            for entry in &map.entries {
                keys.push(entry.key.text.to_ascii_lowercase());
                of_yaml(&entry.node, keys, found);
                keys.pop();
            }
        }
        Value::List(items) => items.iter().for_each(|it| of_yaml(it, keys, found)),
        _ => found.push(Setting { keys: keys.clone(), range: node.span().range() }),
    }
}

fn of_toml(value: &DeValue, range: Range<usize>, keys: &mut Vec<String>, found: &mut Vec<Setting>) {
    match value {
        DeValue::Table(table) if !table.is_empty() && keys.len() < MAX_DEPTH => {
            for (key, value) in table {
                keys.push(key.get_ref().to_ascii_lowercase());
                of_toml(value.get_ref(), value.span(), keys, found);
                keys.pop();
            }
        }
        DeValue::Array(items) => {
            items.iter().for_each(|it| of_toml(it.get_ref(), it.span(), keys, found));
        }
        _ => found.push(Setting { keys: keys.clone(), range }),
    }
}
