//! The content of a config or secret changed, and its name did not: the manager refuses the deploy.

use swarm_plan_core::plan::diff::{Diff, Field, FieldNote, Object, Outcome};

use crate::behavior::message_format::backticked;
use crate::rules::advice::{ObjectNames, new_name};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::finding::FindingFact;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::swarm::rename_fix;

/// Reports each config or secret, depending on `kind`, whose content differs from that of the existing object with the
/// same name. Swarm refuses such an update.
pub(super) fn report(
    kind: Object,
    diff: &Diff,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    // A program that runs the deploy in place of `docker`, such as `docker-sdp`, might rename the object.
    let wrapper = deployment.stack.context.builds.wrapper.as_deref();
    // With such a wrapper, the outcome of an edit is `Unknown`. Content that can't be compared is no proof of an edit.
    let is_edited_content = |it: &Field| {
        it.path == "Data"
            && it.note != Some(FieldNote::ContentUnknown)
            && matches!(it.outcome, Outcome::Fails | Outcome::Unknown)
    };
    for change in diff.changes().filter(|it| it.object == kind) {
        let Some(span) = change.span else { continue };
        if !change.fields.iter().any(is_edited_content) {
            continue;
        }

        let kind = kind.word();
        let name = backticked(&change.name);
        let fix = rename_fix::rename(change, diff, deployment.stack, context);
        let caveat = wrapper.map(|it| {
            format!("This is not a problem if {} renames the {kind} for you.", backticked(it))
        });
        let finding = context
            .draft()
            .assuming_if(wrapper.is_some(), Assumption::Likely)
            .with_caveat(caveat)
            .report(span, format!("the content of {kind} {name} changed, but its name did not"));
        finding.add_facts([FindingFact::RenamedObject(change.name.clone())]);
        finding.help(new_name(change, diff, &ObjectNames::of(deployment.stack))).fix(fix);
        if let Some(error) = change.message() {
            context.quote_docker(error);
        }
    }
}
