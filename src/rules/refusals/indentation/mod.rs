//! Mistakes of indentation that leave the YAML valid. One such mistake can cause many problems, and gets one finding.

mod too_little;
mod too_much;

pub(super) use too_little::UnindentedEntries;
pub(super) use too_much::OverindentedEntries;

use swarm_plan_core::stack::check::ViolationKind;
use swarm_plan_core::stack::{Fact, Problem};

use crate::rules::framework::diagnostic::Diagnostic;
use crate::rules::framework::edit::Patch;

/// The most keys in one finding. It limits the work for each problem.
const MOST_KEYS: usize = 50;

fn is_wrong_key_or_type(problem: &Problem) -> bool {
    let Fact::Shape(violation) = &problem.fact else { return false };
    matches!(
        violation.kind,
        ViolationKind::UnknownKey { needs: None, .. } | ViolationKind::WrongType { .. }
    )
}

/// Adds the help, and a fix with the same title.
fn add_remedy(finding: &mut Diagnostic, help: String, patch: Option<Patch>) {
    finding.help(help.clone()).fix(Patch::risky(patch, help));

    // Docker can have read each of the keys as a service.
    if let Some(fix) = &mut finding.fix {
        fix.services.clear();
    }
}
