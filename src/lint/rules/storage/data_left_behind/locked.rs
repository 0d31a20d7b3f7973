//! Finds the deploys that would ignore the lock of a database which waits for its restore.

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::lifetime::calls;

use crate::behavior::message_format::backticked;
use crate::deploy_tools::ReleaseMode;
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::restore_lock::{RestoreLock, name_of_lock};

/// What a comment has to name. It is not the old storage, so the comment of the upgrade doesn't accept the finding.
const ACCEPTANCE_KEY: &str = "awaits-restore";

/// Reports a deploy that would start the callers of a database which still waits for its restore. The `lock` is the
/// Docker config that records this, and only `diff --script` obeys it.
///
/// The finding is at the database, or else at the first service of the `stack` that calls it.
pub(super) fn check(lock: RestoreLock, diff: &Diff, stack: &Stack, context: &mut RuleContext) {
    let obeys_lock = match context.surroundings.method.release {
        // A plain `docker stack deploy` starts all services.
        ReleaseMode::AtOnce => false,
        // The repository deploys with `diff --script`. A `check --live` earlier in that job must not block a repair, so
        // the lock is only reported if the user asks about the change, as with a plain `diff`.
        ReleaseMode::StepsOfDeployCommand => !context.change_facts().is_asked,
        // This run is `diff --script` itself.
        ReleaseMode::StepsOfThisRun => true,
    };
    if obeys_lock {
        return;
    }

    let specs = || diff.specs.services.iter();
    let first_caller = || {
        let database = diff.running.service(lock.database)?;
        specs().find(|(_, it)| calls(it, &database.spec))
    };
    let subject = specs().find(|(_, it)| it.name == lock.database).or_else(first_caller);
    let Some(service) = subject.and_then(|(key, _)| stack.service(key)) else { return };

    let unlock = SuggestedAction::Unlock.help_with_caveats(format!(
        "run `{}`",
        SuggestedCommand::docker(&context.swarm_selection(), "config rm")
            .argument(&name_of_lock(lock.database))
    ));
    let message = format!(
        "{} is waiting for its restore, but `docker stack deploy` will start its callers",
        backticked(lock.database)
    );
    let finding = context
        .draft()
        .with_acceptance_keys([ACCEPTANCE_KEY.to_owned()])
        .report(service.name.place, message);
    finding.service = Some(service.name.value.clone());
    finding.help(unlock.or("deploy with `diff --script`, which holds the callers back"));
}
