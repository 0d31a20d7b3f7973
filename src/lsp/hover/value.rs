//! Hover information for constraints, ports, durations, memory sizes and images.

use std::fmt::Write;
use std::path::Path;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::image;
use swarm_plan_core::plural;
use swarm_plan_core::stack::keys::{self, NEWEST, Shape};
use swarm_plan_core::value::{constraint, duration, port, size};
use swarm_plan_project::repository::disk::clock;

use crate::lsp::hover::is_at;
use crate::lsp::placement::PlacementSummary;
use crate::lsp::server::Server;
use crate::lsp::target::NodeAtOffset;

/// The maximum number of names in a list.
const MAX_NAMES: usize = 12;

/// Returns the hover text for the value at `target` in a stack file, if it is a placement constraint, a port, an image,
/// a size or a duration. Returns nothing for any other value.
pub(super) fn meaning(server: &mut Server, path: &Path, target: &NodeAtOffset) -> Vec<String> {
    let Some(text) = target.node.as_text().map(str::to_owned).or_else(|| number(target)) else {
        return Vec::new();
    };

    let found = if is_at(target, "services.*.deploy.placement.constraints.*") {
        let snapshot = server.last_snapshot(path);
        let cluster = snapshot.as_ref().and_then(|it| it.cluster.as_deref());
        constraint_text(&text, cluster)
    } else if is_at(target, "services.*.ports.*") {
        ports(&text)
    } else if is_at(target, "services.*.image") {
        image_text(&text)
    } else if target.path.last().is_some_and(|it| it == "memory" || it == "size") {
        // Docker takes a size of 0 as not set, so "0 bytes" would be misleading.
        size::read(&text).ok().filter(|it| *it > 0).map(|it| format!("{it} bytes"))
    } else if is_duration(target) {
        duration::read(&text).ok().map(spelled)
    } else {
        None
    };
    found.into_iter().collect()
}

fn number(target: &NodeAtOffset) -> Option<String> {
    match target.node.value {
        swarm_plan_core::yaml::Value::Int(it) => Some(it.to_string()),
        _ => None,
    }
}

fn is_duration(target: &NodeAtOffset) -> bool {
    let path: Vec<&str> = target.path.iter().map(String::as_str).collect();
    keys::shapes(&path, NEWEST).iter().any(|it| matches!(it, Shape::Duration { .. }))
}

/// Summarizes the nodes that meet a constraint. Returns `None` if the constraint is invalid.
pub(in crate::lsp) fn nodes_that_meet(text: &str, cluster: &Cluster) -> Option<String> {
    let constraint = constraint::read(text).ok()?;
    let meeting: Vec<&str> = cluster
        .nodes
        .iter()
        .filter(|it| constraint.matches(&it.facts()))
        .map(|it| it.name.value.as_str())
        .collect();

    let count = meeting.len();
    let all = cluster.nodes.len();
    Some(match count {
        0 => format!("none of {all} nodes"),
        _ if count == all => format!("all {all} nodes"),
        _ => format!("{count} of {all} nodes: {}", listed(&meeting)),
    })
}

fn listed(names: &[&str]) -> String {
    plural::comma_list_at_most(names, MAX_NAMES)
}

fn constraint_text(text: &str, cluster: Option<&Cluster>) -> Option<String> {
    let constraint = constraint::read(text).ok()?;
    match cluster.filter(|it| !it.nodes.is_empty()) {
        Some(cluster) => Some(format!("Matches {}", nodes_that_meet(text, cluster)?)),
        None => Some(format!(
            "A node must have `{}` {} `{}`. To see the matching nodes, add an inventory with \
             `nodes` in `swarm-plan.toml`.",
            constraint.key_part.text,
            if constraint.operator.as_str() == "==" { "equal to" } else { "other than" },
            constraint.value.text
        )),
    }
}

/// Explains a port in the short syntax, such as `8080:80`.
fn ports(text: &str) -> Option<String> {
    let found = port::read(text).ok()?;
    let first = found.ports.first()?;
    let protocol = first.protocol.as_str();

    // A range has several ports. A published port of 0 means that the text gives none, as in `"80"`.
    let mut description = match (found.ports.len(), first.published) {
        (1, 0) => format!("A free port ({protocol}) on every node, which Swarm chooses,"),
        (1, published) => format!("Port {published} ({protocol}) on every node"),
        (count, _) => format!("{count} ports ({protocol}) on every node"),
    };
    let target = match found.ports.len() {
        1 => format!(" forwards to port {} of the tasks (mode `ingress`).", first.target),
        _ => " forward to the ports of the tasks (mode `ingress`).".to_owned(),
    };
    description.push_str(&target);

    if let Some(address) = &found.ignored_address {
        let address = &address.text;
        // Writing to a string cannot fail.
        let _ = write!(
            description,
            " Swarm ignores the address `{address}`, and opens the port on all addresses."
        );
    }
    Some(description)
}

/// Returns the hover text for an image such as `postgres:16`: where it stores its data, its ports, the end of its
/// support, and the variables such as `POSTGRES_PASSWORD_FILE` with which it reads secrets. Returns `None` if nothing
/// is known about it.
fn image_text(text: &str) -> Option<String> {
    let mut description = Vec::new();
    if let Some(known) = image::recognize_image(text) {
        if let Some(data) = known.data() {
            description.push(format!("Stores its data in `{data}`."));
        }
        let ports: Vec<_> = known.product.ports.iter().map(u32::to_string).collect();
        if !ports.is_empty() {
            description.push(format!("Listens on port {}.", ports.join(", ")));
        }
    }

    if let Some(end) = image::ended_by(text, Some(clock::today())) {
        description.push(format!("No updates since {end}."));
    }

    let files = image::file_variables(text);
    if !files.is_empty() {
        let names: Vec<_> =
            files.iter().map(|(_, file_variable)| format!("`{file_variable}`")).collect();
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        description.push(format!("Can read values from files: {}.", listed(&names)));
    }
    (!description.is_empty()).then(|| description.join("\n\n"))
}

/// A duration in words: `1 minute 30 seconds`.
fn spelled(nanoseconds: i64) -> String {
    let units = [
        (3_600_000_000_000, "hour"),
        (60_000_000_000, "minute"),
        (1_000_000_000, "second"),
        (1_000_000, "millisecond"),
        (1_000, "microsecond"),
        (1, "nanosecond"),
    ];

    let mut rest = nanoseconds.unsigned_abs();
    let mut words = Vec::new();
    for (size, name) in units {
        let count = rest / size;
        rest %= size;
        if count > 0 {
            words.push(plural::format_count(count, name));
        }
    }

    let sign = if nanoseconds < 0 { "minus " } else { "" };
    if words.is_empty() { "0 seconds".to_owned() } else { format!("{sign}{}", words.join(" ")) }
}

/// Describes how a deploy would change a service and where its tasks would run.
pub(super) fn placement(server: &mut Server, path: &Path, service: &str) -> Option<String> {
    let change = server.cached_preview(path).and_then(|it| it.preview.hover_text(service));
    let found = server.placements(path).unwrap_or_default();
    let place = found.iter().find(|it| it.service == service).map(PlacementSummary::long);
    let parts: Vec<String> = change.into_iter().chain(place).collect();
    (!parts.is_empty()).then(|| parts.join("\n\n"))
}

#[cfg(test)]
mod tests {
    use super::{ports, spelled};

    #[test]
    fn durations_are_spelled_out() {
        assert_eq!(spelled(90_000_000_000), "1 minute 30 seconds");
        assert_eq!(spelled(1_500_000_000), "1 second 500 milliseconds");
        assert_eq!(spelled(0), "0 seconds");
        assert_eq!(spelled(-1_000_000_000), "minus 1 second");
    }

    #[test]
    fn port_hover_describes_the_routing_mesh() {
        let description = ports("127.0.0.1:8080:80").unwrap_or_default();
        assert!(
            description.contains("Port 8080 (tcp) on every node forwards to port 80"),
            "{description}"
        );
        assert!(description.contains("ignores the address `127.0.0.1`"), "{description}");
        assert!(ports("80").is_some_and(|it| it.contains("A free port (tcp)")));
    }
}
