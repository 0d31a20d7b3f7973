//! Reports a port or a name that two stacks claim.

use crate::behavior::subject::FindingSubject;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Spot;
use crate::rules::framework::finding::{Finding, Stated};
use crate::rules::framework::rule::RuleContext;

/// Reports a claim of two stacks, of which Docker refuses the second if they run in the same swarm.
pub(crate) fn second_is_refused<'f>(
    context: &'f mut RuleContext,
    subject: FindingSubject,
    is_same_swarm: bool,
    at: impl Into<Spot>,
    message: String,
) -> &'f mut Finding<Stated> {
    let assumption = (!is_same_swarm).then_some(Assumption::SameSwarm);
    let finding = context.draft().with_subject(subject).assuming(assumption).report(at, message);
    if is_same_swarm {
        finding.note("Docker will reject the stack that is deployed second.");
    }
    finding
}
