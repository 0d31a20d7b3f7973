//! Describes the calls of a deploy for a report.

use std::path::Path;

use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::source::Sources;
use swarm_plan_lint::analysis::PreparedDeploy;
use swarm_plan_lint::analysis::requests::InboundRoutes;
use swarm_plan_project::deploy::DeployInputs;
use swarm_plan_project::deploy::relativize_path;
use swarm_plan_project::repository::disk;

use crate::output::{CallingStack, Connections, StackDiagnostics};

/// Returns who connects to whom in a deploy, such as `web` to `db` through `DATABASE_URL`, and the public routes to its
/// services. A report uses this to say who notices an outage. The `hidden` secrets are masked.
///
/// Calls from other stacks are included, except from the stacks named in `others`, for which the caller collects them
/// separately.
pub(super) fn describe(
    prepared: &PreparedDeploy,
    sources: &Sources,
    hidden: Option<&Redactions>,
    inputs: &DeployInputs,
    others: &[String],
) -> Connections {
    let file_name = |name: &str| match Path::new(name) {
        path if path.is_absolute() => {
            relativize_path(disk::normalize_path(path)).display().to_string()
        }
        _ => name.to_owned(),
    };
    let hidden =
        hidden.map(|hidden| StackDiagnostics { hidden, ..StackDiagnostics::new(sources, &[]) });

    let own = CallingStack {
        name: &inputs.name,
        stack: &prepared.stack,
        calls: prepared.calls(sources),
        sources,
        file_name: &file_name,
        hidden: hidden.as_ref(),
    };
    let mut connections = Connections::of(own, |name| others.iter().any(|it| it == name));
    connections.entrances = InboundRoutes::new(prepared, sources);
    connections
}
