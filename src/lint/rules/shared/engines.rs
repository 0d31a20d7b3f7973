//! The versions of Docker on the nodes.

use swarm_plan_core::cluster::Node;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::value::release::Version;

use crate::behavior::message_format::backticked;
use crate::rules::framework::assumption::Assumption;

/// The newest release that the tables about Docker cover, with all its patch releases. They have its faults,
/// the options of its logging drivers, the keys of constraints, and the versions of its API.
pub const NEWEST: Version = Version(29, 9, 0);

/// The first release that registers a new alias of a service while one of its old tasks still runs.
pub const UPDATES_ALIASES_SINCE: Version = Version(29, 5, 0);

/// Returns the version of Docker on the nodes of a stack if it is newer than the tables.
pub fn beyond_tables(stack: &Stack) -> Option<Version> {
    stack.context.engine.filter(|&Version(major, minor, _)| Version(major, minor, 0) > NEWEST)
}

/// Returns what a finding assumes if it reports a name that is missing from one of the tables.
pub(crate) fn complete_tables_assumption(stack: &Stack) -> Option<Assumption> {
    beyond_tables(stack).map(|_| Assumption::NothingAdded)
}

/// Returns the version of Docker on a node, if the inventory has it.
pub fn version(node: &Node) -> Option<Version> {
    Version::read(&node.engine.as_ref()?.value)
}

/// Returns the nodes whose version is known and passes `test`.
pub(crate) fn nodes_with_engine_version<'a>(
    nodes: &[&'a Named<Node>],
    test: impl Fn(Version) -> bool,
) -> Vec<&'a Named<Node>> {
    nodes.iter().copied().filter(|it| version(it).is_some_and(&test)).collect()
}

/// Names the version and its node, as in "Docker 28.5.2 on node `w1`".
pub(crate) fn describe_node_engine(node: &Named<Node>) -> String {
    let version =
        version(node).map(|Version(major, minor, patch)| format!("{major}.{minor}.{patch}"));
    format!("Docker {} on node {}", version.unwrap_or_default(), backticked(&node.name.value))
}
