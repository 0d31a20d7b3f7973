//! Finds the services that a change takes out of their stacks. Their data stays, and another stack may want it.

use std::collections::BTreeSet;
use std::sync::OnceLock;

use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::shared::Shared;
use swarm_plan_lint::analysis::contents::running;
use swarm_plan_lint::analysis::{DeployContext, PreparationDepth, prepare};

use crate::change::read::{self, OrLog};
use crate::deploy::{SharedFileSource, SharedFiles, StackDeploy, Workspace, full_path};

/// The services with mounts that a stack had in a revision, and that today's files of it lack.
#[derive(Debug)]
pub struct DepartedServices {
    old: StackDeploy,
    files: SharedFiles,
    today: SharedFiles,
    kept: Option<BTreeSet<String>>,
    services: OnceLock<Vec<RunningService>>,
}

impl DepartedServices {
    /// Takes the deploy of the stack in the revision with these `files`, and the keys of the services that it has
    /// `kept`, if they are known.
    pub(super) fn new(
        old: StackDeploy,
        files: SharedFileSource,
        today: SharedFileSource,
        kept: Option<BTreeSet<String>>,
    ) -> Self {
        Self {
            old,
            files: SharedFiles(files),
            today: SharedFiles(today),
            kept,
            services: OnceLock::new(),
        }
    }

    /// Whether a stack file of a revision with these `files` is another today.
    pub(super) fn has_edit(
        old: &StackDeploy,
        files: &SharedFileSource,
        today: &SharedFileSource,
    ) -> bool {
        old.source.files.iter().any(|it| read::differs(&**files, &**today, &full_path(it)))
    }

    /// The first call loads the stack.
    pub(super) fn services(&self) -> &[RunningService] {
        self.services.get_or_init(|| {
            let kept = self.kept.clone().or_else(|| services_today(&self.old, &self.today.0));
            kept.map_or_default(|it| load_departed_services(&self.old, &self.files.0, &it))
        })
    }
}

/// Returns the services that today's files of a stack have, or `None` if they cannot be read.
fn services_today(old: &StackDeploy, today: &SharedFileSource) -> Option<BTreeSet<String>> {
    if old.source.files.iter().any(|it| today.size(it).is_err()) {
        return Some(BTreeSet::new());
    }
    let mut inputs = old
        .without_nodes()
        .read_from(&Workspace::of(today.clone()))
        .or_log("services that left a stack are not tracked")?;
    let stack = Some(inputs.load()).filter(|it| !it.is_broken())?;
    Some(stack.services.into_iter().map(|it| it.name.value).collect())
}

/// Returns the services that a change takes out of a stack, as if they were running, so that the rules can see which
/// data stays behind. Services without mounts have no such data, and are left out.
///
/// The `old` stack is loaded from the `files` of its revision. `kept` has the keys of the services that it still has.
fn load_departed_services(
    old: &StackDeploy,
    files: &SharedFileSource,
    kept: &BTreeSet<String>,
) -> Vec<RunningService> {
    let inputs = old.without_nodes().read_from(&Workspace::of(files.clone()));
    let Some(inputs) = inputs.or_log("services that left a stack are not tracked") else {
        return Vec::new();
    };

    let context = DeployContext { depth: PreparationDepth::Specs, ..inputs.context() };
    let mut specs = prepare(&mut inputs.sources.clone(), context).specs;
    specs.services.retain(|key, spec| {
        // Drop the published ports. Whether they are still taken depends on how and when the old stack is deployed.
        spec.endpoint_spec = None;
        !spec.task_template.container_spec.mounts.is_empty() && !kept.contains(key)
    });
    // Only the services are kept, so the state needs no name.
    running("", &specs).services.into_inner().into_values().map(Shared::into_inner).collect()
}
