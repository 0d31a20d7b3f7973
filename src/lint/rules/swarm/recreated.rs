//! A script removes a secret or config in order to create it again, which Swarm refuses while a service uses it.

use swarm_plan_core::image::build::RecreatedObject;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::stack::{Object, Stack};

use crate::behavior::message_format::{backticked, backticked_path, backticked_short_list};
use crate::behavior::recreated_objects::{RefusedRemoval, refused_removals};
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::changed_file_gap_reason::ChangedFileGapReason;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Stated};
use crate::rules::framework::rule::RuleContext;

/// Reports each object of this `kind` that the script cannot replace. It is a warning, because the first deploy
/// works, and the script may ignore the failure in later ones.
pub(super) fn report(kind: Object, stack: &Stack, context: &mut RuleContext) {
    for removal in refused_removals(&stack.context.builds, stack)
        .iter()
        .filter(|it| it.recreated.kind == kind.word())
    {
        let message = format!(
            "the deploy script cannot replace {} {} while it is in use",
            kind.word(),
            backticked(&removal.recreated.name)
        );
        let draft = context.draft().downgrade_to(Severity::Warning);
        explain(draft.report(&removal.declaration.name, message), removal);
    }
}

/// Reports each edited file from which the deploy script would create a secret or config again, after removing the old
/// one. Swarm refuses that removal while a service uses the object, so the edit is not deployed.
pub(super) fn report_edits(kind: Object, diff: &Diff, stack: &Stack, context: &mut RuleContext) {
    let change = context.change_facts();
    for removal in refused_removals(&stack.context.builds, stack)
        .iter()
        .filter(|it| it.recreated.kind == kind.word())
    {
        // Each changed file comes with a sentence on what it affects, which is its only link to this object.
        let edited = change
            .unfollowed_files()
            .iter()
            .find(|it| it.reason == ChangedFileGapReason::Effect(removal.use_of_file()));
        let Some(file) = edited.map(|it| &it.path) else { continue };
        if !is_in_use(removal.recreated, diff) {
            continue;
        }

        let message = format!(
            "the edit of {} will not be deployed, because {} {} is in use",
            backticked_path(file),
            kind.word(),
            backticked(&removal.recreated.name)
        );
        let draft = context
            .draft()
            .downgrade_to(Severity::Warning)
            .with_subject(FindingSubject::named(file));
        // Point at `external`, because the rule's general warning about the script is at the object's key. There, this
        // finding would be taken for that one, and not count as new.
        let Some(external) = &removal.declaration.external else { continue };
        explain(draft.report(external.place, message), removal);
    }
}

/// Whether a service uses the object before the deploy. None does if the change gives it a new name.
fn is_in_use(recreated: &RecreatedObject, diff: &Diff) -> bool {
    diff.running.services.values().any(|service| {
        let container = &service.spec.task_template.container_spec;
        if recreated.kind == Object::Secret.word() {
            container.secrets.iter().any(|it| it.name == recreated.name)
        } else {
            container.configs.iter().any(|it| it.name == recreated.name)
        }
    })
}

fn explain(finding: &mut Finding<Stated>, removal: &RefusedRemoval) {
    let kind = removal.recreated.kind;
    finding.essential_note(format!(
        "Swarm refuses to remove the {kind} at {} while it is used by {}. The script then stops, or \
         deploys the old content.",
        backticked_path(&removal.recreated.location),
        backticked_short_list(removal.users.iter().copied())
    ));
    finding.help(format!(
        "create each version under a new name, instead of removing the {kind}; \
            set `name` to that name in the stack file"
    ));
}
