//! Comments about what a deploy of an exported file does beyond the settings in it.

use std::collections::BTreeSet;

use serde_json::Value;
use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::plural::join_abbreviated;
use swarm_plan_core::swarm::spec::{Platform, ServiceSpec, TaskSpec};

/// If the last update of a `service` is unfinished, replaces its spec by the version that most of its tasks run, so
/// that the export describes that one. Returns a comment that says so, or `None` if the update is finished.
pub(super) fn use_running_version(service: &mut RunningService) -> Option<String> {
    if !service.is_half_updated() {
        return None;
    }

    let state = service.update.to_string().to_lowercase().replace('_', " ");
    let state = if state.is_empty() { state } else { format!(" ({state})") };
    let start = format!("The last update is unfinished{state}.");

    // Each version is identified by its task template, which is `None` for the newest.
    let counts = running_versions(service);
    let total: usize = counts.iter().map(|(_, count)| count).sum();
    let (template, count) = counts.into_iter().max_by_key(|(_, count)| *count)?;

    let version = if template.is_some() { "an earlier" } else { "the newest" };
    let running =
        if total == 0 { String::new() } else { format!(" (running tasks: {count} of {total})") };
    if let Some(template) = template {
        service.spec = service.made_from(template);
    }
    Some(format!(
        "{start} This is {version} version{running}. A deploy replaces the tasks of other versions."
    ))
}

/// Counts the running tasks of each version. The service's own is `None`, and comes last, so that it wins a tie.
fn running_versions(service: &RunningService) -> Vec<(Option<&TaskSpec>, usize)> {
    let tasks = service.tasks.iter().filter(|it| it.has_templates).flat_map(|it| &it.all);
    let mut counts = vec![(None, 0)];
    for template in tasks.filter(|it| it.is_up()).map(|it| it.template.as_deref()) {
        match counts.iter_mut().find(|(known, _)| *known == template) {
            Some((_, count)) => *count += 1,
            None => counts.insert(0, (template, 1)),
        }
    }
    counts
}

/// Returns a comment for the exported file if the platforms of a service's image, such as `linux/amd64`, keep its tasks
/// off some of the `nodes`. The deploy that the file recommends removes this filter. If `nodes` is `None`, they are
/// unknown, and any filter gets the comment.
pub(super) fn platform_filter(spec: &ServiceSpec, nodes: Option<&[Value]>) -> Option<String> {
    let platforms = &spec.task_template.placement.as_ref()?.platforms;
    let excluded =
        nodes.into_iter().flatten().filter(|it| !platforms.iter().any(|own| admits(own, it)));
    let names: Vec<&str> =
        excluded.filter_map(|it| it["Description"]["Hostname"].as_str()).collect();
    let has_filter = !platforms.is_empty();
    let may_exclude_node = nodes.is_none() || !names.is_empty();
    if !has_filter || !may_exclude_node {
        return None;
    }

    let names = if names.is_empty() { "any node".to_owned() } else { join_abbreviated(&names) };
    Some(format!(
        "`--resolve-image changed` removes the platform filter of this image, so new tasks can go to \
         {names}. Add a constraint on `node.platform`, or omit the flag, which updates the image if its \
         tag has moved."
    ))
}

/// Whether a node of the Engine API has a platform, or has not reported one.
fn admits(platform: &Platform, node: &Value) -> bool {
    let field = |key: &str| node["Description"]["Platform"][key].as_str();
    field("OS")
        .zip(field("Architecture"))
        .is_none_or(|(os, architecture)| platform.admits(os, architecture))
}

/// Returns a comment if the Engine's `raw` spec has fields that were lost when it was read as `spec`.
pub(super) fn unknown_fields(raw: &Value, spec: &ServiceSpec) -> Option<String> {
    let mut found = BTreeSet::new();
    collect_lost(raw, &serde_json::to_value(spec).ok()?, "", &mut found);
    let list = found.into_iter().collect::<Vec<_>>().join(", ");
    (!list.is_empty()).then(|| {
        format!(
            "swarm-plan does not know: {list}. A deploy removes this and may restart the tasks."
        )
    })
}

/// Adds to `found` the dotted paths of the fields that the Engine's `raw` JSON has below `path`, and that are missing
/// after it was `parsed` and serialized again. An empty field is assumed to mean the same as an absent one.
fn collect_lost(raw: &Value, parsed: &Value, path: &str, found: &mut BTreeSet<String>) {
    match raw {
        Value::Object(fields) => {
            for (key, value) in fields.iter().filter(|(_, value)| !is_empty(value)) {
                let path = if path.is_empty() { key.clone() } else { format!("{path}.{key}") };
                match parsed.get(key) {
                    Some(parsed) => collect_lost(value, parsed, &path, found),
                    None => _ = found.insert(path),
                }
            }
        }
        Value::Array(items) => {
            let pairs = items.iter().zip(parsed.as_array().into_iter().flatten());
            pairs.for_each(|(raw, parsed)| collect_lost(raw, parsed, path, found));
        }
        _ => {}
    }
}

/// Whether a value is what Go writes for a field that is not set.
fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::Bool(it) => !it,
        Value::Number(it) => it.as_i64() == Some(0),
        Value::String(it) => it.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.values().all(is_empty),
    }
}
