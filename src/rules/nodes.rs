//! Lowers the findings that need more nodes than are assumed.

use crate::rules::framework::diagnostic::{Diagnostic, Severity};
pub(super) use swarm_plan_core::stack::nodes::Holds;

const ASSUMED: &str = "Without an inventory, swarm-plan assumes ";
const MORE: &str = ". This applies once there are more.";

/// The note of a warning that rests on [`swarm_plan_core::stack::nodes::Nodes::probably_confine`].
pub(super) const ONE_NODE: &str =
    "This assumes that only one node can run it. If there are more, list them in `nodes.yml`.";

impl Diagnostic {
    /// Makes a finding info if its condition holds only with more nodes than are assumed.
    pub(in crate::rules) fn given(&mut self, condition: Holds) -> &mut Self {
        if let Holds::WithMoreNodes(assumed) = condition
            && self.severity > Severity::Info
        {
            self.at_most(Severity::Info).note(format!("{ASSUMED}{assumed}{MORE}"));
        }
        self
    }

    /// Returns what was assumed, such as `one node`, if that has lowered the finding.
    pub(crate) fn lowered_for(&self) -> Option<&str> {
        self.notes.iter().find_map(|it| it.strip_prefix(ASSUMED)?.strip_suffix(MORE))
    }
}
