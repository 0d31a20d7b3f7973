//! The versions of Docker on the nodes.

use swarm_plan_core::cluster::Node;
use swarm_plan_core::image::releases::{LastRead, ReleaseRange, TableCoverage};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::value::release::Version;

use crate::behavior::message_format::{backticked, is_slip_of_any};
use crate::rules::framework::assumption::Assumption;

/// The last release that was read for the tables about Docker. They have its faults, the options of its logging
/// drivers, the keys of constraints, and the versions of its API.
pub const NEWEST: Version = Version(29, 10, 2);

/// The first release that registers a new alias of a service while one of its old tasks still runs.
pub(crate) const UPDATES_ALIASES_SINCE: Version = Version(29, 5, 0);

/// Returns the version of Docker on the nodes of a stack if it is newer than the tables. Patches add no names.
pub fn beyond_tables(stack: &Stack) -> Option<Version> {
    let number = |Version(major, minor, patch)| [major, minor, patch];
    let coverage = |it| ReleaseRange::One(number(it)).coverage(&[LastRead(number(NEWEST))]);
    stack.context.engine.filter(|it| coverage(*it) == TableCoverage::LaterSeries)
}

/// Returns what a finding assumes if it reports a `name` that is not among the `known` ones of a table.
pub(crate) fn complete_tables_assumption<'a>(
    name: &str,
    known: impl IntoIterator<Item = &'a str>,
    stack: &Stack,
) -> Option<Assumption> {
    beyond_tables(stack).filter(|_| !is_slip_of_any(name, known)).map(|_| Assumption::NothingAdded)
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
