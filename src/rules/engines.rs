//! The versions of Docker on the nodes.

use swarm_plan_core::cluster::Node;
use swarm_plan_core::source::Named;
use swarm_plan_core::value::release::Version;

use crate::rules::words::code;

/// Returns the version of Docker on a node, if the inventory has it.
pub(super) fn version(node: &Node) -> Option<Version> {
    Version::read(&node.engine.as_ref()?.value)
}

/// Returns the nodes whose version is known and passes `test`.
pub(super) fn running<'a>(
    nodes: &[&'a Named<Node>],
    test: impl Fn(Version) -> bool,
) -> Vec<&'a Named<Node>> {
    nodes.iter().copied().filter(|it| version(it).is_some_and(&test)).collect()
}

/// Names the version and its node, as in "Docker 28.5.2 on node `w1`".
pub(super) fn described(node: &Named<Node>) -> String {
    let version =
        version(node).map(|Version(major, minor, patch)| format!("{major}.{minor}.{patch}"));
    format!("Docker {} on node {}", version.unwrap_or_default(), code(&node.name.value))
}
