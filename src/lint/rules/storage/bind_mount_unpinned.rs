//! Detects a service with a bind mount that isn't restricted to the nodes that have the mounted path.
//!
//! ## Why
//!
//! Swarm doesn't create or copy the source of a bind mount. If the path is missing on a node, the task fails there
//! with `bind source path does not exist`, and Swarm keeps retrying. If the path exists but has different contents,
//! the service starts with the wrong files.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: ["/srv/site:/usr/share/nginx/html:ro"]
//! ```
//!
//! ## Fix
//!
//! Label the nodes that have the path with `docker node update --label-add site=true NODE`, then add a placement
//! constraint:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: ["/srv/site:/usr/share/nginx/html:ro"]
//!     deploy:
//!       placement: {constraints: [node.labels.site == true]}
//! ```
//!
//! If every node already has the same files at that path, for example from an NFS share, you don't need a constraint.
//! Tell swarm-plan so by listing the path under `shared-paths` in `nodes.yml`, the file that describes your nodes.
//!
//! ## Details
//!
//! This rule also covers named volumes with the driver option `o: bind`.
//!
//! ## Source
//!
//! The Engine says "bind source path does not exist"; moby/moby#29219.

use swarm_plan_core::image::RecognizedImage;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::{Mount, Text};
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::keyword::MountType;

use crate::behavior::message_format::backticked_path;
use crate::behavior::mounts::{data_mount, host_path, path_contains};
use crate::behavior::services::{
    backticked_name, known_replica_count, may_be_global, recognized_image,
};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    Absence, Check, Group, Grouping, Rule, RuleContext, RuleImpact,
};

/// Paths that every node has.
const SYSTEM: &[&str] = &[
    "/dev",
    "/etc/group",
    "/etc/hostname",
    "/etc/hosts",
    "/etc/localtime",
    "/etc/machine-id",
    "/etc/os-release",
    "/etc/passwd",
    "/etc/resolv.conf",
    "/etc/ssl",
    "/etc/timezone",
    "/lib/modules",
    "/proc",
    "/run",
    "/sys",
    "/tmp",
    "/usr/share/zoneinfo",
    "/var/lib/docker",
    "/var/log",
    "/var/run",
];

pub(crate) const RULE: Rule = Rule {
    id: "bind-mount-unpinned",
    summary: "bind mount needs the same path on every node",
    group: Group::Storage,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    absence: Absence::Common,
    grouping: Grouping::ByHelp,
    ..Rule::DEFAULT
};

/// Reports the host directories that a service needs although it can move to a node that lacks them.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let can_move = stack.context.nodes.has_several_nodes_for(service);
    // A task can't move if only one node suits it, or if its service is global.
    if can_move == HoldsOnNodes::No || may_be_global(service) {
        return;
    }

    // Start with sources such as `${DATA}/shop`, which are directories on the node whatever the variable is.
    let mut host_directories: Vec<(&Text, &str)> =
        service.volumes.iter().filter_map(|it| in_variable(it, stack, context)).collect();
    for source in service.volumes.iter().filter_map(|it| host_path(it, stack)) {
        let written = context.text(source.span()).trim_start_matches(['"', '\'']);
        // Every node has the `SYSTEM` paths, such as `/proc`, and those under `shared-paths` in the inventory.
        let is_system =
            SYSTEM.iter().any(|it| path_contains(it, &source.value)) || source.value == "/";
        let is_shared = stack.context.inventory.shared_paths.contains_path(&source.value);
        // The source text decides, because `./data` is absolute too once it is loaded. `relative-bind-mount`
        // reports that.
        if written.starts_with('/') && !is_system && !is_shared {
            host_directories.push((source, &source.value));
        }
    }

    // The data directory of a known program with one task gets other advice, because a node that has the same path
    // still lacks the data.
    let data = source_of_data(service, stack);
    for (source, directory) in host_directories {
        let message = format!(
            "every node that can run {} must have {}",
            backticked_name(service),
            backticked_path(directory)
        );
        let (note, help) = if data.is_some_and(|it| it.span() == source.span()) {
            (HOLDS_DATA, Help::from(PIN_TO_DATA))
        } else {
            (
                "Swarm does not create or copy it. Without it, the node will reject the task.",
                label_nodes(service),
            )
        };
        context
            .draft_assuming_nodes(can_move)
            .report_known_part(source, message)
            .note(note)
            .note("If all nodes mount it, list it under `shared-paths` in `nodes.yml`.")
            .help(help);
    }
}

const HOLDS_DATA: &str = "Swarm does not copy it. On another node, the task will start without its data, or be rejected.";
const PIN_TO_DATA: &str = "add a `node.hostname` constraint for the node that has the data";

/// Returns the directory of the node in which the only task of a known program keeps its data. A label for all nodes
/// with that path would let the task start on an empty one.
fn source_of_data<'a>(service: &'a Service, stack: &'a Stack) -> Option<&'a Text> {
    let known = recognized_image(service).filter(RecognizedImage::is_keeper)?;
    let mount = data_mount(service, &known)
        .filter(|_| known_replica_count(service).is_none_or(|it| it <= 1))?;
    host_path(mount, stack).or(mount.source.as_ref())
}

fn label_nodes(service: &Named<Service>) -> Help {
    let constraint = format!("`node.labels.{} == true`", service.name.value);
    Help::in_steps(
        "keep the service on the nodes that have the path",
        [
            "add a label to the nodes that have it".to_owned(),
            format!("require that label with a constraint such as {constraint}"),
        ],
    )
    .of_kind("label the nodes")
}

/// Returns the source of a bind mount under an unset variable, such as `${DATA}/shop`, as it is written. It is
/// a directory on the node whatever the variable's value is.
fn in_variable<'a>(
    mount: &'a Mount,
    stack: &Stack,
    context: &RuleContext<'a>,
) -> Option<(&'a Text, &'a str)> {
    let source = mount.source.as_ref().filter(|it| FieldValue::of(*it).is_unknown())?;
    let written = context.text(source.span()).trim_start_matches(['"', '\'', '-', ' ']);
    let uses = stack.variables.iter().filter(|it| it.place.span.contains(source.span()));
    let variable = uses.map(|it| context.text(it.span)).find(|it| written.starts_with(it))?;
    let rest = written.get(variable.len()..).filter(|it| it.starts_with('/'))?;
    let length = rest.find(['"', '\'', ':']).unwrap_or(rest.len());
    mount.has_type(MountType::Bind).then_some((source, &written[..variable.len() + length]))
}
