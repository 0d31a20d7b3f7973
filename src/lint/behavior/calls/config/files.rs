//! Finds the configuration files that a service gets, as its program would.

use std::path::Path;

use swarm_plan_core::source::{self, Files, ValueLocation};
use swarm_plan_core::stack::context::ConfigTexts;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::config::mounts::ContainerMounts;
use crate::behavior::calls::config::{ConfiguredProgram, grafana};

/// The usual paths of the files, which are looked up in mounted directories.
const USUAL_PATHS: &[&str] = &[
    "/etc/caddy/Caddyfile",
    "/etc/nginx/nginx.conf",
    "/etc/prometheus/prometheus.yml",
    "/etc/traefik/traefik.toml",
    "/etc/traefik/traefik.yaml",
    "/etc/traefik/traefik.yml",
    "/usr/local/etc/haproxy/haproxy.cfg",
];

/// The directories of which nginx loads all files, with the ending that they need.
const OF_NGINX: [(&str, &str); 2] =
    [("/etc/nginx/conf.d", ".conf"), ("/etc/nginx/templates", ".template")];

/// A configuration file of a service.
pub struct MountedConfig {
    pub program: ConfiguredProgram,
    /// The absolute path in the repository.
    pub path: String,
    /// The target of the config or the mount that has it.
    pub mount_target: String,
    /// Whether its name in the container says that it is TOML.
    pub is_toml: bool,
    /// The location of the config or the mount in the service.
    pub place: ValueLocation,
}

/// Returns the configuration files that a service gets as configs, or mounts from the repository.
///
/// These files name the hosts that the service calls. For example, the mount `./nginx:/etc/nginx` gives
/// `nginx/nginx.conf` and each `.conf` file in `nginx/conf.d`. `named_targets` are further paths in the container to
/// try, such as the files that Traefik's options name. `list_directory` returns the names of the files in a directory
/// of the repository.
fn find_config_files(
    service: &Service,
    stack: &Stack,
    named_targets: &[String],
    list_directory: &dyn Fn(&str) -> Vec<String>,
) -> Vec<MountedConfig> {
    let mounts = ContainerMounts::of(service, stack);
    let mut found = Vec::<MountedConfig>::new();
    // Only a config or a bind mount can have a `source`, which is the path to read.
    if mounts.all.iter().all(|it| it.source.is_none()) {
        return found;
    }

    // Adds the file that the container sees at `target`, if a known program reads it.
    let mut add_if_config = |target: &str| {
        let Some(program) = ConfiguredProgram::of(target, service) else { return };
        let Some(mount) = mounts.holder(target) else { return };
        if let Some(path) = mount.source_of(target)
            && found.iter().all(|it| it.path != path)
        {
            let is_toml = target.rsplit('.').next() == Some("toml");
            let mount_target = mount.target.clone();
            found.push(MountedConfig { program, path, mount_target, is_toml, place: mount.place });
        }
    };

    // If a whole directory such as `/etc/nginx` is mounted, no target names the file. So the usual paths are tried too.
    let mounted = mounts.all.iter().map(|it| it.target.as_str());
    let named = named_targets.iter().map(String::as_str);
    mounted.chain(USUAL_PATHS.iter().copied()).chain(named).for_each(&mut add_if_config);

    // nginx and Grafana also load all files with a certain ending from some directories. Hidden files are skipped, as
    // nginx's pattern `*.conf` skips them.
    let data_sources = grafana::data_source_directory(service);
    let grafana_directories = [".yaml", ".yml"].map(|ending| (data_sources.as_str(), ending));
    for (directory, ending) in grafana_directories.into_iter().chain(OF_NGINX) {
        let source = mounts.holder(directory).and_then(|it| it.source_of(directory));
        let files = source.map_or_default(|it| list_directory(&it));
        for name in files.iter().filter(|it| it.ends_with(ending) && !it.starts_with('.')) {
            add_if_config(&format!("{directory}/{name}"));
        }
    }
    found
}

/// Returns the configuration files of a service that were read, each with its content.
pub fn mounted<'s>(service: &Service, stack: &'s Stack) -> Vec<(MountedConfig, &'s str)> {
    let contents = &stack.context.config_texts.contents;
    if contents.is_empty() {
        return Vec::new();
    }
    let list = |directory: &str| {
        let names = contents.keys().filter_map(|it| it.strip_prefix(directory)?.strip_prefix('/'));
        names.filter(|it| !it.contains('/')).map(str::to_owned).collect()
    };
    let files =
        find_config_files(service, stack, &stack.context.config_texts.targets, &list).into_iter();
    files.filter_map(|it| contents.get(&it.path).map(|content| (it, content.as_str()))).collect()
}

/// Reads the files such as `nginx.conf` that the services of a stack get as configs, or mount from the repository.
/// `targets` are further paths in containers to look at, such as the files that Traefik's options name.
///
/// A file that the repository lacks is left out, and one that several services use is read once.
pub fn texts(stack: &Stack, targets: Vec<String>, disk: &dyn Files) -> ConfigTexts {
    let mut texts = ConfigTexts { targets, ..ConfigTexts::default() };
    for service in &stack.services {
        for MountedConfig { path, .. } in
            find_config_files(service, stack, &texts.targets, &|it| disk.file_names(Path::new(it)))
        {
            let is_seen = texts.contents.contains_key(&path) || texts.unread.contains(&path);
            let exists = || disk.size(Path::new(&path)).is_ok();
            if is_seen || !exists() {
                continue;
            }

            let Some(bytes) = read_bytes(&path, disk) else {
                texts.unread.push(path);
                continue;
            };
            // Remember a byte order mark, for the rule that reports one in a file of nginx.
            if !source::utf8_mark(&bytes).is_empty() {
                texts.marked.push(path.clone());
            }
            texts.contents.insert(path, source::decode_lossy(&bytes));
        }
    }
    texts
}

/// Returns the content of a configuration file. `None` if it is too large or cannot be read.
pub fn read_bytes(path: &str, disk: &dyn Files) -> Option<Vec<u8>> {
    source::read_within(source::LARGEST_CONFIG, Path::new(path), disk)
}
