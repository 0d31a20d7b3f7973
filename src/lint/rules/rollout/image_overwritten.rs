//! Detects a deployment that will undo an image change made with `docker service update`, or remove an image's digest.
//!
//! ## Why
//!
//! A deployment always applies the image in the stack file, so it undoes any hotfix that was made with
//! `docker service update --image`.
//!
//! A service is also normally pinned to the digest that its tag had when you deployed it. If Docker can't reach the
//! registry during a deployment, it removes that digest, and different nodes might then run different versions.
//!
//! ## Example
//!
//! Someone has run `docker service update --image example/shop:4.2.1 shop_web`. You run `swarm-plan check --live` with a
//! stack file that still has 4.2.
//!
//! ```json nodes.yml
//! {
//!   "schema": "swarm-plan/snapshot/1",
//!   "services": [{
//!     "ID": "s1",
//!     "Spec": {
//!       "Name": "shop_web",
//!       "Labels": {"com.docker.stack.namespace": "shop", "com.docker.stack.image": "example/shop:4.2"},
//!       "TaskTemplate": {"ContainerSpec": {
//!         "Image": "example/shop:4.2.1",
//!         "Labels": {"com.docker.stack.namespace": "shop"}
//!       }},
//!       "Mode": {"Replicated": {"Replicas": 1}}
//!     }
//!   }]
//! }
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//! ```
//!
//! ## Fix
//!
//! To keep the hotfix, put the running image in the stack file:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2.1
//! ```
//!
//! ## Details
//!
//! A manual change isn't reported if its tasks are failing, or if it only went back to an image from a recent commit.
//!
//! If your image tags aren't stored in Git, the rule only reports a manual change when you redeploy the same image as
//! last time.
//!
//! ## Source
//!
//! docker/cli, `cli/command/stack`: the label `com.docker.stack.image` has the image of the last deploy.

use swarm_plan_core::image::facts::Access;
use swarm_plan_core::plan::diff::{Change, Diff, Remark};

use crate::behavior::manual_change::{IMAGE_PATH, is_same_image, overwritten, without_digest};
use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};

pub(crate) const RULE: Rule = Rule {
    id: "image-overwritten",
    summary: "deploy overwrites a manually set image or drops its digest",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Change(check),
    in_change: ChangeRole::Intentional,
    in_table: Some("undoes a manual update"),
    ..Rule::DEFAULT
};

/// Reports a deploy that changes the image of a running service in one of two ways that the user may not expect.
///
/// First, it can undo a manual change, as after `docker service update --image app:hotfix`. `overwritten` finds those,
/// using the history of the files if it has one. Second, it can restart the service and drop the digest from its image,
/// because the client can't look the image up. That case is skipped if the registry lacks the new image
/// (`is_missing_release`), which `image-not-found` reports.
///
/// An ignore comment has to name the running image to accept a finding.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let facts = context.change_facts();
    for change in diff.changes() {
        let Some(field) = change.fields.iter().find(|it| it.path == IMAGE_PATH) else { continue };
        let Some(service) = diff.running.service(&change.name) else { continue };
        let Some(span) = field.span.or(change.span) else { continue };

        let running_image = without_digest(&service.spec.task_template.container_spec.image);
        let undoes_manual_change = overwritten(change, diff, &facts.running.services)
            .iter()
            .any(|it| it.path == IMAGE_PATH);

        let name = backticked(&change.name);
        let (message, help): (_, Help) = if undoes_manual_change {
            (
                format!(
                    "this deploy will overwrite a manual change: {name} runs {}",
                    backticked_snippet(running_image)
                ),
                format!(
                    "write {} to keep it",
                    backticked_snippet(&format!("image: {running_image}"))
                )
                .into(),
            )
        } else if change.remarks.contains(&Remark::WithoutDigest)
            && !is_missing_release(change, running_image, deployment)
        {
            (
                format!("{name} will restart, and will no longer be pinned to a digest"),
                Help::from("let the deploy look the image up").or("use `--resolve-image changed`"),
            )
        } else {
            continue;
        };

        let finding = context.draft().with_acceptance_keys([running_image]).report(span, message);
        finding.service.clone_from(&change.key);
        finding.help(help);
    }
}

/// Whether the stack file names another image than the `running` one, and the registry does not have it. No task will
/// run without a digest then, and `image-not-found` reports the real problem.
fn is_missing_release(change: &Change, running: &str, deployment: &StackOnCluster) -> bool {
    let stack = deployment.stack;
    let Some(service) = change.key.as_ref().and_then(|it| stack.service(it)) else { return false };
    stack.images.facts(service).is_some_and(|it| it.access == Access::Missing)
        && service.image.as_ref().is_some_and(|it| !is_same_image(&it.value, running))
}
