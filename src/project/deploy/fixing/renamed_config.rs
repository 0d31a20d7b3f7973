//! Decides whether a fix can safely give a config the hash of its new content.

use swarm_plan_core::cluster::running::Content;
use swarm_plan_lint::analysis::{ContentLoading, DeployContext, PreparationDepth, prepare};
use swarm_plan_lint::rules::framework::diagnostic::Safety;
use swarm_plan_lint::rules::framework::finding::Finding;

use crate::deploy::fixing::safety::{FixSafetyGuard, real_path};
use crate::deploy::{DeployInputs, StackDeploy, full_path};

impl FixSafetyGuard<'_> {
    /// Marks the fix of a `finding` as unsafe if another deploy has the old name of its config. An environment of the same
    /// stack doesn't count if it has the same content, and takes the name from the edited file.
    pub(super) fn mark_unsafe_rename(&self, inputs: &DeployInputs, finding: &mut Finding) {
        let Some(name) = finding.renamed_object() else { return };
        let edited = real_path(inputs.sources.get(finding.span.source).name.as_ref());
        let own = &inputs.deploy.source;
        let content = content_of(name, inputs);

        // A variable can supply the name.
        let mentions_name = |deploy: &StackDeploy| {
            let files = deploy.source.files.iter().chain(deploy.all_env_files());
            let mut texts = files.flat_map(|it| self.workspace.files.read(&full_path(it)));
            texts.any(|it| memchr::memmem::find(&it, name.as_bytes()).is_some())
                || deploy.source.method.variables.values().any(|it| it == name)
        };
        let is_like_own = |deploy: &StackDeploy| {
            let shares_files = deploy.source.files.first() == own.files.first();
            (shares_files || deploy.stack_name() == inputs.name)
                && deploy.source.files.iter().any(|it| real_path(it) == edited)
                && deploy
                    .without_nodes()
                    .read_from(&self.workspace)
                    .is_ok_and(|it| content_of(name, &it) == content)
        };
        let mut others =
            self.deploys.iter().filter(|it| it.source.id != own.id || it.source.files != own.files);
        if others.any(|it| mentions_name(it) && !is_like_own(it))
            && let Some(fix) = &mut finding.fix
        {
            fix.safety = Safety::Unsafe;
        }
    }
}

/// Returns what a deploy sends as the config with this name.
fn content_of(name: &str, inputs: &DeployInputs) -> Option<Content> {
    let context = DeployContext {
        depth: PreparationDepth::Specs,
        contents: ContentLoading::Read,
        ..inputs.context()
    };
    let specs = prepare(&mut inputs.sources.clone(), context).specs;
    specs.configs.iter().find(|it| it.name == name).map(|it| Content::of(&it.data))
}
