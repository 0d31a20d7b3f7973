//! Joins the services that a stack leaves running into one message and one `docker service rm`.
//!
//! The rule cannot do that, because a comment can ignore a single one of its findings, and the command must then spare
//! that service.

use swarm_plan_lint::rules;
use swarm_plan_lint::rules::RuleTopic;

use crate::output::finding::FindingBlock;
use crate::review::finding_names::OwnNames;

/// Returns the name in the swarm of the service that a finding of this `rule` reports as left running.
pub(super) fn name<'a>(rule: Option<&'static str>, names: &'a OwnNames) -> Option<&'a str> {
    if RuleTopic::of(rule) == RuleTopic::OrphanedService { names.subject.as_deref() } else { None }
}

impl FindingBlock {
    /// Adds the `others` to the command of this block about the service `own`, and to its message if theirs say the
    /// same. Returns those that still have to be named.
    pub(super) fn join_orphans(&mut self, own: &str, mut others: Vec<Self>) -> Vec<Self> {
        for other in &others {
            for (help, further) in self.help.iter_mut().zip(&other.help) {
                help.add_arguments_of(further);
            }
        }
        self.ignore_comments.extend(others.iter().flat_map(|it| it.ignore_comments.clone()));

        if self.is_plain_orphan() {
            let plain: Vec<_> = others.extract_if(.., |it| it.is_plain_orphan()).collect();
            self.message = rules::describe_orphans(&names(own, &plain));
        }
        others
    }

    /// Whether the message only says that the service keeps running, and names no successor.
    fn is_plain_orphan(&self) -> bool {
        name(self.rule, &self.names)
            .is_some_and(|it| self.message == rules::describe_orphans(&[it]))
    }
}

fn names<'a>(own: &'a str, others: &'a [FindingBlock]) -> Vec<&'a str> {
    let mut names: Vec<_> =
        others.iter().filter_map(|it| name(it.rule, &it.names)).chain([own]).collect();
    names.sort_unstable();
    names.dedup();
    names
}
