//! Detects a deployment that will undo the result of `docker service scale`.
//!
//! ## Why
//!
//! Every deployment resets the number of replicas to the value in the stack file, or to 1 if the file doesn't
//! specify one. If someone has scaled the service by hand, that change is lost.
//!
//! ## Example
//!
//! Someone has run `docker service scale shop_web=5`. You run `swarm-plan check --live` with a stack file that doesn't set
//! `replicas`.
//!
//! ```json nodes.yml
//! {
//!   "schema": "swarm-plan/snapshot/1",
//!   "services": [{
//!     "ID": "s1",
//!     "Spec": {
//!       "Name": "shop_web",
//!       "Labels": {"com.docker.stack.namespace": "shop", "com.docker.stack.image": "nginx:1.27"},
//!       "TaskTemplate": {"ContainerSpec": {
//!         "Image": "nginx:1.27",
//!         "Labels": {"com.docker.stack.namespace": "shop"}
//!       }},
//!       "Mode": {"Replicated": {"Replicas": 5}}
//!     }
//!   }]
//! }
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! ## Fix
//!
//! To keep the five replicas that are running, add that number to the stack file:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy: {replicas: 5}
//! ```
//!
//! To go on with the number in the file instead, add the comment that the report suggests, which names the running
//! number: `# swarm-plan: ignore[scale-overwritten: 5] REASON`.
//!
//! ## Details
//!
//! swarm-plan assumes that the service was scaled by hand if none of the last 30 revisions has the running number
//! of replicas. Without that history, as in a shallow clone, it only reports services that don't set `replicas`.
//!
//! With `diff --script`, a service at 0 replicas isn't reported if it was probably
//! [stopped for a restore](../deploying.md#stopping-for-a-restore): its database is moving, has a lock, has moved within 24
//! hours, or was updated after the service.
//!
//! ## Source
//!
//! moby, `daemon/cluster/convert/service.go`; docker/cli, `cli/compose/convert`.

use swarm_plan_core::plan::diff::{Diff, FieldNote};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::spec::Mode;

use crate::behavior::manual_change::{REPLICAS_PATH, overwritten};
use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::shared::restores::DatabaseCallers;
use crate::rules::storage::data_left_behind::has_just_moved;

pub(crate) const RULE: Rule = Rule {
    id: "scale-overwritten",
    summary: "deploy overwrites the result of `docker service scale`",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Change(check),
    in_change: ChangeRole::Intentional,
    ..Rule::DEFAULT
};

/// Reports a deploy that resets the replicas of a service which someone has scaled by hand.
fn check(diff: &Diff, _: &StackOnCluster, context: &mut RuleContext) {
    let facts = context.change_facts();
    for change in diff.changes() {
        let fields = overwritten(change, diff, &facts.running.services);
        for field in fields.into_iter().filter(|it| it.path == REPLICAS_PATH) {
            let why = if field.note == Some(FieldNote::ReplicasUnsaid) {
                "The file does not set `replicas`, and the default is 1."
            } else {
                "No recent revision deploys it with this number, so it was set with `docker service scale`."
            };
            let Some(span) = field.span.or(change.span) else { continue };

            let number = |value: &Option<serde_json::Value>| {
                value.as_ref().and_then(serde_json::Value::as_u64).unwrap_or_default()
            };
            let old = number(&field.old);
            let new = number(&field.new);
            let message = format!(
                "this deploy will change {} from {old} to {new} replicas",
                backticked(&change.name)
            );
            let finding =
                context.draft().with_acceptance_keys([old.to_string()]).report(span, message);
            finding.service.clone_from(&change.key);
            finding.note(why).help(format!("write `replicas: {old}` to keep the current number"));
        }
    }
}

/// Drops this rule's `findings` about services that were probably scaled to 0 for the restore of their database.
///
/// When a database moves, the script of `diff --script` has the user stop the services that write to it. The script
/// starts them again when that is safe, so this is no manual scaling to warn about.
pub(crate) fn excuse_stopped_writers(
    findings: &mut Vec<Finding>,
    callers: &DatabaseCallers,
    stack: &Stack,
) {
    let DatabaseCallers { diff, facts, .. } = *callers;
    let updated_at = &stack.context.inventory.reported.updated_at;
    let was_stopped_for_restore = |writer: &String| {
        let waits_for_restore = facts.restores.pending.iter().any(|it| it.callers.contains(writer));
        // This deploy gives the restore up, and goes back to the old storage.
        let is_restore_abandoned =
            |database: &String| facts.restores.abandoned.iter().any(|it| it.database == *database);
        // The writers are stopped before their database moves, so its update is the later one.
        let was_updated_after_writer = |database: &String| {
            let times = updated_at.get(database).zip(updated_at.get(writer));
            times.is_some_and(|(of_database, of_writer)| of_database > of_writer)
        };

        let mut databases = diff.running.services.values().filter(|it| it.is_database());
        waits_for_restore
            || databases.any(|database| {
                let name = &database.spec.name;
                let may_have_moved = is_restore_abandoned(name)
                    || was_updated_after_writer(name)
                    || has_just_moved(database, stack);
                may_have_moved && callers.of(name).contains(writer)
            })
    };
    let is_stopped = |name: &&String| {
        let mode = diff.running.service(name).map(|it| &it.spec.mode);
        matches!(mode, Some(Mode::Replicated(it)) if it.replicas == Some(0))
    };

    findings.retain(|finding| {
        let spec = finding.service.as_ref().and_then(|key| diff.specs.services.get(key));
        let name = spec.map(|it| &it.name);
        finding.rule != RULE.id || !name.filter(is_stopped).is_some_and(was_stopped_for_restore)
    });
}
