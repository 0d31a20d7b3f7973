//! Reads the proxies that run before a deploy to a real swarm.

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};

use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::image::has_role;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::plan::diff::{Diff, revealed};
use swarm_plan_core::private::StoredHash;
use swarm_plan_core::source::{Files, Named, NoFiles, ValueLocation};
use swarm_plan_core::stack::model::{FileObject, FileReference, Text, text};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::calls::config::mounts::{ContainerMounts, config_path};
use crate::behavior::mounts::path_contains;
use crate::behavior::service_update::service_of;
use crate::behavior::traefik::proxy::{TraefikProxy, is_traefik};

/// The directory of the running configs. It only exists in [`RunningFiles`].
const DIRECTORY: &str = "/running-configs";

/// Returns the content of the config with this name in the swarm, if it is known.
pub(super) type ConfigReader<'a> = &'a dyn Fn(&str) -> Option<Vec<u8>>;

/// Returns the Traefik proxies of a stack as they run before the deploy in `diff`.
///
/// Their images and arguments come from the swarm, and so do their variables and configs if those can be compared. The
/// swarm doesn't have the files on the nodes, so a proxy gets the mounted files that the stack file gives it.
pub(super) fn proxies(
    diff: &Diff,
    stack: &Stack,
    configs: ConfigReader,
    disk: &dyn Files,
) -> Vec<TraefikProxy> {
    let mut proxies = Vec::new();
    for (name, running) in diff.running.services_of(diff.name) {
        let Some(key) = Namespace(diff.name).key_of(name) else { continue };
        if !has_role(&running.spec.task_template.container_spec.image, Role::Traefik) {
            continue;
        }
        // The running spec can have hashes in place of secrets. `revealed` restores those that the new spec also has.
        let new = diff.specs.services.get(key);
        let old =
            service_of(&new.map_or_else(|| running.spec.clone(), |it| revealed(&running.spec, it)));
        let mut service = match stack.service(key) {
            Some(current) => with_settings_of(current, old),
            None => Named { name: unplaced(key), value: old },
        };
        // Recognize a proxy exactly as for the stack file, so that it doesn't appear on only one side of the
        // comparison.
        if !is_traefik(&service) {
            continue;
        }

        let mut files = RunningFiles { stack: stack.clone(), configs: BTreeMap::new(), disk };
        files.mount_configs(&mut service.value, &running.spec, diff.running, configs);
        proxies.push(TraefikProxy::read(&service, &files.stack, &stack.context.builds, &files));
    }
    proxies
}

/// Reads a Traefik from its running `spec` alone, as for one that another repository deploys. `configs` returns the
/// content of a config in the `swarm`.
///
/// Returns `None` if it mounts a file of options such as `traefik.yml`, because the swarm doesn't have that content.
pub(super) fn proxy_of_spec(
    spec: &ServiceSpec,
    swarm: &DeployedState,
    configs: ConfigReader,
) -> Option<TraefikProxy> {
    let is_options_file = |target: &str| {
        let name = target.rsplit('/').next().unwrap_or_default();
        ["traefik.yml", "traefik.yaml", "traefik.toml"].contains(&name)
    };
    let container = &spec.task_template.container_spec;
    if container.mounts.iter().any(|it| is_options_file(&it.target)) {
        return None;
    }

    let mut service = Named { name: unplaced(&spec.name), value: service_of(spec) };
    let mut files =
        RunningFiles { stack: Stack::default(), configs: BTreeMap::new(), disk: &NoFiles };
    files.mount_configs(&mut service.value, spec, swarm, configs);
    Some(TraefikProxy::read(&service, &files.stack, &files.stack.context.builds, &files))
}

/// Returns the `current` version of a proxy, with the settings of the `old` one that decide its options.
fn with_settings_of(current: &Named<Service>, old: Service) -> Named<Service> {
    let mut service = current.clone();
    let Service { image, entrypoint, command, environment, ports, .. } = &mut service.value;
    // A snapshot has hashes in place of changed variables, which would be invalid options.
    if old.environment.iter().all(|it| StoredHash::read(text(it.value.as_ref())).is_none()) {
        *environment = old.environment;
    }
    (*image, *entrypoint, *command, *ports) = (old.image, old.entrypoint, old.command, old.ports);
    service
}

/// The configs of a running proxy, on top of the files of the repository.
struct RunningFiles<'a> {
    /// The stack, which also declares those configs.
    stack: Stack,
    configs: BTreeMap<PathBuf, Vec<u8>>,
    disk: &'a dyn Files,
}

impl RunningFiles<'_> {
    /// Gives a `service` the configs of its `running` spec, so that Traefik's files are read as they are before the
    /// deploy. `read` returns the content of a config in the swarm.
    fn mount_configs(
        &mut self,
        service: &mut Service,
        running: &ServiceSpec,
        swarm: &DeployedState,
        read: ConfigReader,
    ) {
        let container = &running.task_template.container_spec;
        let targets = container.configs.iter().filter_map(|config| {
            Some((format!("/{}", config.file.as_ref()?.name.trim_start_matches('/')), &config.name))
        });
        let targets: BTreeMap<_, _> = targets.collect();
        // Drop the configs that only the deploy adds. One whose path is on a running mount stays, and stands in for the
        // file on the node.
        service.configs.retain(|config| {
            let path = config_path(config);
            targets.contains_key(&path)
                || container.mounts.iter().any(|it| path_contains(&it.target, &path))
        });

        for (target, name) in targets {
            // Skip the running content if the new file can't be read, because all its routes would seem to change.
            let Some(content) = read(name).filter(|_| !self.is_unread(&target, service)) else {
                continue;
            };
            service.configs.retain(|it| config_path(it) != target);
            service.volumes.retain(|it| text(it.target.as_ref()) != target);

            // Declare the content as a config with a made-up path, which `self` serves from memory.
            let file = format!("{DIRECTORY}{target}");
            let templating = swarm.configs.get(name).and_then(|it| it.templating.as_ref());
            let declaration = FileObject {
                file: Some(unplaced(&file)),
                template_driver: templating.map(|it| unplaced(&it.name)),
                ..FileObject::default()
            };
            self.stack.configs.push(Named { name: unplaced(&file), value: declaration });
            service.configs.push(FileReference {
                source: Some(unplaced(&file)),
                target: Some(unplaced(&target)),
                ..FileReference::default()
            });
            self.configs.insert(file.into(), content);
        }
    }

    /// Whether today's `service` gets a file at `target` whose final text is not in the repository, such as an external
    /// config. If only the running file were read, all its routes would seem to change.
    fn is_unread(&self, target: &str, service: &Service) -> bool {
        let is_final = |path: String| {
            self.disk.size(Path::new(&path)).is_ok() && !self.stack.context.builds.rewrites(&path)
        };
        let mounts = ContainerMounts::of(service, &self.stack);
        mounts.holder(target).is_some_and(|it| !it.source_of(target).is_some_and(is_final))
    }
}

impl Files for RunningFiles<'_> {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.configs.get(path).cloned().map_or_else(|| self.disk.read(path), Ok)
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.configs.get(path).map_or_else(|| self.disk.size(path), |it| Ok(it.len() as u64))
    }

    fn file_names(&self, directory: &Path) -> Vec<String> {
        self.disk.file_names(directory)
    }
}

fn unplaced(value: &str) -> Text {
    Text::new(value.to_owned(), ValueLocation::default())
}
