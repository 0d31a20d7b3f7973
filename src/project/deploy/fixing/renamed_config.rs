//! Decides whether a fix can safely give a config the hash of its new content.

use swarm_plan_core::cluster::running::Content;
use swarm_plan_lint::analysis::{ContentLoading, DeployContext, PreparationDepth, prepare};
use swarm_plan_lint::rules::framework::diagnostic::Safety;
use swarm_plan_lint::rules::framework::finding::Finding;

use crate::deploy::fixing::safety::{FixSafetyGuard, real_path};
use crate::deploy::{DeployInputs, StackDeploy, full_path};

impl FixSafetyGuard<'_> {
    /// Marks the fix of a `finding` as unsafe if it renames a config whose old name another deploy mentions, and so may
    /// depend on, for example as an external config.
    pub(super) fn mark_unsafe_rename(&self, inputs: &DeployInputs, finding: &mut Finding) {
        let Some(name) = finding.renamed_object() else { return };
        let edited = real_path(inputs.sources.get(finding.span.source).name.as_ref());
        let own = &inputs.deploy.source;
        let content = content_of(name, inputs);

        // A variable can supply the name, so the env files and the script's variables are searched too.
        let mentions_name = |deploy: &StackDeploy| {
            let files = deploy.source.files.iter().chain(deploy.all_env_files());
            let mut texts = files.flat_map(|it| self.workspace.files.read(&full_path(it)));
            texts.any(|it| memchr::memmem::find(&it, name.as_bytes()).is_some())
                || deploy.source.method.variables.values().any(|it| it == name)
        };
        // Another environment of this stack is not harmed if it uses the edited file, and so gets the new name too.
        let follows_rename = |deploy: &StackDeploy| {
            let is_same_stack = deploy.source.files.first() == own.files.first()
                || deploy.stack_name() == inputs.name;
            let uses_edited_file = || deploy.source.files.iter().any(|it| real_path(it) == edited);
            // The new name has a hash of the content, so it only fits a config with the same content.
            let has_same_content = || {
                let other_inputs = deploy.without_nodes().read_from(&self.workspace);
                other_inputs.is_ok_and(|it| content_of(name, &it) == content)
            };
            is_same_stack && uses_edited_file() && has_same_content()
        };
        let mut other_deploys =
            self.deploys.iter().filter(|it| it.source.id != own.id || it.source.files != own.files);
        if other_deploys.any(|it| mentions_name(it) && !follows_rename(it))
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
