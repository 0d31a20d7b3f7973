//! Says whether a config or a secret that takes the place of another has a new content.

use swarm_plan_core::cluster::running::Content;
use swarm_plan_core::plan::diff::{Diff, Object};
use swarm_plan_core::source::normalize_path;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::change::old_state::OldState;
use crate::deploy::DeployInputs;
use crate::output::ReplacedContent;

/// Returns the objects that a deploy replaces, as far as both contents are known.
pub(super) fn of_deploy(
    inputs: &DeployInputs,
    stack: &Stack,
    diff: &Diff,
    old: &OldState,
) -> Vec<ReplacedContent> {
    let comparer =
        ContentComparer { inputs, stack, diff, has_old_revision: old.impact().is_some() };
    let mut replaced = Vec::new();
    for service in diff.specs.services.values() {
        let Some(running) = diff.running.services.get(&service.name) else { continue };
        let before = files(&running.spec);
        for (object, target, name) in files(service) {
            let earlier = before.iter().find(|it| (it.0, it.1) == (object, target) && it.2 != name);
            replaced.extend(earlier.and_then(|it| comparer.compare(service, object, it.2, name)));
        }
    }
    replaced
}

/// Returns the kind, the target and the name of each config and secret of a service.
fn files(service: &ServiceSpec) -> Vec<(Object, &str, &str)> {
    let container = &service.task_template.container_spec;
    let configs = container.configs.iter().map(|it| (Object::Config, &it.file, &it.name));
    let secrets = container.secrets.iter().map(|it| (Object::Secret, &it.file, &it.name));
    let all = configs.chain(secrets);
    all.filter_map(|(object, file, name)| {
        Some((object, file.as_ref()?.name.as_str(), name.as_str()))
    })
    .collect()
}

struct ContentComparer<'a> {
    inputs: &'a DeployInputs,
    stack: &'a Stack,
    diff: &'a Diff<'a>,
    has_old_revision: bool,
}

impl ContentComparer<'_> {
    /// Compares the objects with these names in the swarm.
    fn compare(
        &self,
        service: &ServiceSpec,
        object: Object,
        old_name: &str,
        new_name: &str,
    ) -> Option<ReplacedContent> {
        let Self { inputs, stack, diff, .. } = self;
        let (section, running, data, declared) = if object == Object::Config {
            let spec = diff.specs.configs.iter().find(|it| it.name == new_name)?;
            ("configs", &diff.running.configs, &spec.data, &stack.configs)
        } else {
            let spec = diff.specs.secrets.iter().find(|it| it.name == new_name)?;
            ("secrets", &diff.running.secrets, &spec.data, &stack.secrets)
        };
        let Content::Hash(old_hash, _) = &running.get(old_name)?.content else { return None };
        let Content::Hash(new_hash, _) = Content::of(data) else { return None };

        let change = diff.changes().find(|it| it.object == object && it.name == new_name)?;
        let key = change.key.clone()?;
        let file = declared.iter().find(|it| it.name.value == key)?.value.file.as_ref()?;
        let path = normalize_path(&inputs.working_dir.join(&stack.working_dir).join(&file.value));

        // Both sides read a file that Git does not store from the disk, so equal contents prove nothing.
        let has_own_old_content = diff.running.is_real_swarm()
            || (self.has_old_revision && inputs.tree().is_tracked(&path));
        let remark = if *old_hash != new_hash {
            format!("new content in {}", inputs.shown_path(path))
        } else if has_own_old_content {
            "the same content".to_owned()
        } else {
            return None;
        };
        let names = [key, new_name.to_owned()];
        Some(ReplacedContent { service: service.name.clone(), section, names, remark })
    }
}
