//! A bind mount gets another relative path, and the Docker client might not run on the node that needs it.
//!
//! A context or `DOCKER_HOST` can lead to the machine that has the checkout, or to another one. In the second case, the
//! node keeps its copy at the old path, and rejects the new task after the old one has stopped.

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::text;

use crate::behavior::message_format::backticked_path;
use crate::behavior::service_update::ServiceUpdate;
use crate::behavior::services::backticked_name;
use crate::behavior::subject::FindingSubject;
use crate::deploy_tools::command::SwarmSelection;
use crate::rules::framework::rule::RuleContext;
use crate::rules::storage::relative_bind_mount::relative_source;

/// Reports a bind mount that gets another relative source, such as `./conf` instead of `./config`, if the deploy uses a
/// context or `DOCKER_HOST`. The node may then be another machine, which has the files only at the old path.
pub(super) fn check(diff: &Diff, stack: &Stack, context: &mut RuleContext) {
    let selection = context.surroundings.method.swarm.as_deref();
    if !selection.is_some_and(SwarmSelection::may_be_remote) {
        return;
    }
    // If the client is certainly outside the swarm, `relative-bind-mount` warns about the new path.
    if stack.context.builds.has_remote_client {
        return;
    }

    for ServiceUpdate { service, old, .. } in ServiceUpdate::all(diff, stack) {
        let old_mounts = &old.task_template.container_spec.mounts;
        for mount in &service.volumes {
            let Some((source, written)) = relative_source(mount, stack, context) else { continue };
            let target = text(mount.target.as_ref());
            // If an old mount already has the new source, assume that the node has that path.
            let has_moved = old_mounts.iter().any(|it| it.target == target)
                && old_mounts.iter().all(|it| it.source != source.value);
            if !has_moved {
                continue;
            }

            let message = format!(
                "{} now mounts {}, which the node lacks unless the deploy runs there",
                backticked_name(service),
                backticked_path(&written)
            );
            let finding =
                context.draft().with_subject(FindingSubject::named(target)).report(source, message);
            finding.service = Some(service.name.value.clone());
            finding.help("move the files on the nodes too, before you deploy");
        }
    }
}
