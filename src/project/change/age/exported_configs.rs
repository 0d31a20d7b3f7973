//! Gives the exports of a swarm the contents of their configs, so that rules find in them what they find in the files.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};

use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::Files;
use swarm_plan_core::swarm::spec::{Data, ServiceSpec};

use crate::change::swarm_values::ConfigContents;

/// The directory in which the exports find their configs. It only exists in [`ExportedConfigs`].
const DIRECTORY: &str = "/exported-configs";

/// The name of a service in the swarm, and the path in its container.
type Target = (String, String);

/// The configs of one export, on top of the files of the repository.
pub(super) struct ExportedConfigs<'a> {
    contents: BTreeMap<Target, &'a Data>,
    repository: &'a dyn Files,
}

impl<'a> ExportedConfigs<'a> {
    /// Returns the configs before and after a deploy. If a content is unknown on one side, the other side leaves it out
    /// too, because all problems in it would look new or fixed.
    pub(super) fn before_and_after(
        diff: &'a Diff,
        running: &'a ConfigContents,
        repository: &'a dyn Files,
    ) -> [Self; 2] {
        let content_before = |name: &str| running.get(name, diff);
        // A config that the deploy does not send, such as an external one, keeps its content.
        let content_after = |name: &str| {
            let sent = diff.specs.configs.iter().find(|it| it.name == name);
            sent.map_or_else(|| running.get(name, diff), |config| Some(&config.data))
        };
        let old_mounts =
            diff.running.services_of(diff.name).flat_map(|(_, service)| mounted(&service.spec));
        let new_mounts = diff.specs.services.values().flat_map(mounted);
        let old: Vec<_> = old_mounts.map(|(target, name)| (target, content_before(name))).collect();
        let new: Vec<_> = new_mounts.map(|(target, name)| (target, content_after(name))).collect();

        let is_unknown =
            |data: Option<&Data>| data.is_none_or(|it| it.is_empty() || *it == Data::unknown());
        let unknown_targets: BTreeSet<Target> = old
            .iter()
            .chain(&new)
            .filter(|(_, data)| is_unknown(*data))
            .map(|(target, _)| target.clone())
            .collect();
        [old, new].map(|side| {
            let known = side.into_iter().filter(|(target, _)| !unknown_targets.contains(target));
            let contents = known.filter_map(|(target, data)| Some((target, data?))).collect();
            Self { contents, repository }
        })
    }

    /// Renames each config in a `state` of the swarm after its service and its path in the container. A config that
    /// goes from `site_v1` to `site_v2` then has the same name on both sides of a deploy, so that its findings match.
    ///
    /// Returns the file with the content of each, by its new name. Configs with unknown content keep their names.
    pub(super) fn rename_in(&self, state: &mut DeployedState) -> BTreeMap<String, PathBuf> {
        let mut files = BTreeMap::new();
        for (service, running) in state.services.iter_mut() {
            for config in &mut running.spec.task_template.container_spec.configs {
                // A config that the runtime reads, such as a credential spec, has no path in the container.
                let Some(file) = &config.file else { continue };
                let target = (service.clone(), file.name.clone());
                if self.contents.contains_key(&target) {
                    let path_as_name =
                        file.name.replace(|it: char| !it.is_ascii_alphanumeric(), "_");
                    config.name = format!("{service}_{path_as_name}");
                    files.insert(config.name.clone(), path_of(&target));
                }
            }
        }
        files
    }

    /// Returns the content of the config at `path`, or `None` if the path is not that of an exported config.
    fn content(&self, path: &Path) -> Option<&Data> {
        if !path.starts_with(DIRECTORY) {
            return None;
        }
        self.contents.iter().find(|(target, _)| path_of(target) == path).map(|(_, it)| *it)
    }
}

/// Returns the targets of the configs of a service, each with the name of the config.
fn mounted(spec: &ServiceSpec) -> impl Iterator<Item = (Target, &str)> {
    let configs = spec.task_template.container_spec.configs.iter();
    configs.filter_map(|config| {
        let target = (spec.name.clone(), config.file.as_ref()?.name.clone());
        Some((target, config.name.as_str()))
    })
}

fn path_of((service, target): &Target) -> PathBuf {
    Path::new(DIRECTORY).join(service).join(target.trim_start_matches('/'))
}

impl Files for ExportedConfigs<'_> {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.content(path).and_then(Data::bytes).map_or_else(|| self.repository.read(path), Ok)
    }

    fn read_hint(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.content(path).and_then(Data::bytes).map_or_else(|| self.repository.read_hint(path), Ok)
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.content(path).map_or_else(|| self.repository.size(path), |it| Ok(it.len() as u64))
    }

    fn file_names(&self, directory: &Path) -> Vec<String> {
        self.repository.file_names(directory)
    }

    fn committed(&self, path: &Path) -> Vec<PathBuf> {
        self.repository.committed(path)
    }

    fn follow_link(&self, path: &Path) -> Option<(PathBuf, PathBuf)> {
        self.repository.follow_link(path)
    }

    fn is_executable(&self, path: &Path) -> Option<bool> {
        self.repository.is_executable(path)
    }

    fn is_tracked(&self, path: &Path) -> bool {
        self.repository.is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        self.repository.is_ignored(path)
    }
}
