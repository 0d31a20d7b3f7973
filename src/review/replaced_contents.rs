//! Says whether a config or a secret that takes the place of another has a new content, and how a config was edited.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use swarm_plan_core::cluster::running::Content;
use swarm_plan_core::plan::diff::{Change, Diff, Object};
use swarm_plan_core::plan::effect::Unit;
use swarm_plan_core::source::{Named, normalize_path};
use swarm_plan_core::stack::model::FileObject;
use swarm_plan_core::stack::{Stack, placeholder};
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_project::change::config_edit::{ConfigEdit, ConfigVersions, LineDetail};
use swarm_plan_project::change::old_state::OldState;
use swarm_plan_project::deploy::DeployInputs;

use crate::review::objects::ReplacedContent;

/// Compares the contents of the configs and secrets of a deploy with those that run.
pub(super) struct ContentComparer<'a> {
    pub inputs: &'a DeployInputs,
    pub stack: &'a Stack,
    pub diff: &'a Diff<'a>,
    pub old: &'a OldState,
    pub detail: LineDetail,
    /// The absolute paths of the files that any stack of the repository has as secrets.
    pub secret_files: &'a [PathBuf],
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

impl ContentComparer<'_> {
    /// Finds each config or secret of a service that takes the place of another, as `nginx_v2` does of `nginx_v1`, and
    /// says whether the content differs. A pair is left out unless both contents are known.
    pub(super) fn replaced_contents(&self) -> Vec<ReplacedContent> {
        // Many services can share one config, so each pair is compared only once.
        let mut compared = BTreeMap::new();
        let mut replaced = Vec::new();
        for service in self.diff.specs.services.values() {
            let Some(running) = self.diff.running.service(&service.name) else { continue };
            let before = files(&running.spec);
            let after = files(service);
            for &(object, target, name) in &after {
                let is_replaced = |&&(old_object, old_target, old_name): &&(Object, &str, &str)| {
                    (old_object, old_target) == (object, target) && old_name != name
                };
                // With `configs: [nginx_v2]`, a new key is a new target too. Such a config counts if it is new to the
                // service, the old one and its target are gone, and both seem to be versions of one file.
                let is_rotated = |&&(old_object, old_target, old_name): &&(Object, &str, &str)| {
                    (old_object, object) == (Object::Config, Object::Config)
                        && before.iter().all(|&(_, _, earlier_name)| earlier_name != name)
                        && after.iter().all(|&(_, new_target, new_name)| {
                            new_name != old_name && new_target != old_target
                        })
                        && self.is_next_version(old_name, name)
                };
                let old =
                    before.iter().find(is_replaced).or_else(|| before.iter().find(is_rotated));
                let Some(&(_, _, old_name)) = old else { continue };
                let content = compared
                    .entry((object, old_name, name))
                    .or_insert_with(|| self.compare(object, old_name, name));
                replaced.extend(content.clone().map(|it| ReplacedContent {
                    service: service.name.clone(),
                    target: target.to_owned(),
                    ..it
                }));
            }
        }
        replaced
    }

    /// Whether two configs come from one file. A swarm doesn't tell, so names that differ only in digits count too.
    fn is_next_version(&self, old_name: &str, new_name: &str) -> bool {
        let [old_stem, new_stem] = [old_name, new_name].map(|it| it.replace(char::is_numeric, ""));
        let change = self.change_of(Object::Config, new_name);
        let path = change.and_then(|it| self.path_of(it));
        old_stem == new_stem || path.is_some_and(|it| self.old.files_of(old_name).contains(&it))
    }

    /// Returns the edits of the configs that keep their names, by those names.
    pub(super) fn edits_in_place(&self) -> BTreeMap<String, ConfigEdit> {
        let is_edited = |change: &&Change| {
            change.object == Object::Config
                && change.fields.iter().any(|it| it.unit == Unit::Content)
        };
        let edits = self.diff.changes().filter(is_edited).filter_map(|change| {
            let name = &change.name;
            Some((name.clone(), self.edit(name, name, &self.path_of(change)?)?))
        });
        edits.collect()
    }

    fn edit(&self, old_name: &str, new_name: &str, path: &Path) -> Option<ConfigEdit> {
        let Self { inputs, diff, old, detail, secret_files, .. } = *self;
        ConfigVersions { inputs, diff, old, old_name, new_name, path, secret_files }.edit(detail)
    }

    fn change_of(&self, object: Object, name: &str) -> Option<&Change> {
        self.diff.changes().find(|it| it.object == object && it.name == name)
    }

    /// Returns the entry of a config or a secret in the stack file.
    fn declaration_of(&self, change: &Change) -> Option<&Named<FileObject>> {
        let declared =
            if change.object == Object::Config { &self.stack.configs } else { &self.stack.secrets };
        // A change has no key if its name has a variable that gets a new value, as `app_${HASH}` does.
        let written_name = placeholder::without_renewal(&change.name);
        declared.iter().find(|it| match &change.key {
            Some(key) => it.name.value == *key,
            None => it.value.name.as_ref().is_some_and(|name| name.value == written_name),
        })
    }

    /// Returns the absolute path of the file with the content of a config or a secret.
    fn path_of(&self, change: &Change) -> Option<PathBuf> {
        let Self { inputs, stack, .. } = self;
        let file = self.declaration_of(change)?.value.file.as_ref()?;
        Some(normalize_path(&inputs.working_dir.join(&stack.working_dir).join(&file.value)))
    }

    /// Compares the content of a new config or secret with that of the one that it replaces, given their names in the
    /// swarm. Returns `None` if that cannot be told. The caller fills in `service` and `target`.
    fn compare(&self, object: Object, old_name: &str, new_name: &str) -> Option<ReplacedContent> {
        let Self { inputs, diff, .. } = self;
        let (section, running, data) = if object == Object::Config {
            let spec = diff.specs.configs.iter().find(|it| it.name == new_name)?;
            ("configs", &diff.running.configs, &spec.data)
        } else {
            let spec = diff.specs.secrets.iter().find(|it| it.name == new_name)?;
            ("secrets", &diff.running.secrets, &spec.data)
        };
        let Content::Hash(old_hash, _) = &running.get(old_name)?.content else { return None };
        let Content::Hash(new_hash, _) = Content::of(data) else { return None };

        let change = self.change_of(object, new_name)?;
        let key = self.declaration_of(change)?.name.value.clone();
        let path = self.path_of(change)?;

        // Equal contents only prove something if the old side is a real swarm, or if it is a Git revision (which an
        // `impact` shows) and Git tracks the file. Otherwise, both sides may have read the same file from the disk.
        let has_own_old_content = diff.running.is_real_swarm()
            || (self.old.impact().is_some() && inputs.tree().is_tracked(&path));
        // The changed lines of a secret are never shown.
        let is_edited_config = object == Object::Config && *old_hash != new_hash;
        let edit = if is_edited_config { self.edit(old_name, new_name, &path) } else { None };
        let remark = if *old_hash != new_hash {
            format!("new content in {}", inputs.shown_path(path))
        } else if has_own_old_content {
            "the same content".to_owned()
        } else {
            return None;
        };
        let names = [key, new_name.to_owned()];
        Some(ReplacedContent {
            service: String::new(),
            target: String::new(),
            section,
            names,
            remark,
            edit,
        })
    }
}
