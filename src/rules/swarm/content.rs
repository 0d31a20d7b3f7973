//! The content of a config or secret changed, and its name did not: the manager refuses the deploy.

use swarm_plan_core::plan::diff::{Diff, Field, Object, Outcome};

use crate::models::message_format::backticked;
use crate::rules::advice::new_name;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::swarm::rename_fix;

/// Reports each config or secret whose content differs from that of the existing object with the
/// same name.
pub(super) fn report(
    kind: Object,
    diff: &Diff,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let is_other = |it: &Field| it.path == "Data" && it.outcome == Outcome::Fails;
    for change in diff.changes().filter(|it| it.object == kind) {
        let Some(span) = change.span else { continue };
        if !change.fields.iter().any(is_other) {
            continue;
        }

        let kind = kind.word();
        let name = backticked(&change.name);
        let fix = rename_fix::rename(change, diff, deployment.stack, context);
        let finding = context
            .report(span, format!("the content of {kind} {name} changed, but its name did not"));
        finding.help(new_name(change, diff, deployment.stack.may_share_files())).fix(fix);
        if let Some(error) = change.message() {
            context.quote_docker(error);
        }
    }
}
