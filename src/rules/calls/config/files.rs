//! Finds the configuration files that a service gets, as its program would.

use std::collections::BTreeMap;
use std::path::Path;

use swarm_plan_core::source::{self, Files, Place};
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::model::{is_true, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::calls::config::Program;

/// The size of the largest file that is read, in bytes.
const LARGEST: u64 = 1_024_000;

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

/// The contents of files by their absolute paths.
type Contents = BTreeMap<String, String>;

/// A configuration file of a service.
pub(super) struct Mounted {
    pub program: Program,
    /// The absolute path in the repository.
    pub path: String,
    /// Whether its name in the container says that it is TOML.
    pub is_toml: bool,
    /// The location of the config or the mount in the service.
    pub place: Place,
}

/// Returns the configuration files that a service gets as configs, or mounts from the stack's directory.
/// `list` returns the names of the files in a directory.
fn find(service: &Service, stack: &Stack, list: &dyn Fn(&str) -> Vec<String>) -> Vec<Mounted> {
    let file = |path: &str, target: &str, place| {
        let (program, is_toml) =
            (Program::of(target, service)?, target.rsplit('.').next() == Some("toml"));
        Some(Mounted { program, path: path.to_owned(), is_toml, place })
    };
    let mut found = Vec::new();
    for reference in &service.configs {
        let key = text(reference.source.as_ref());
        let config = stack.configs.iter().find(|it| it.name.value == key && !is_true(&it.external));
        if let Some(path) = config.and_then(|it| known_items(&it.file).next()) {
            found.extend(file(
                path,
                reference.target.as_ref().map_or(key, |it| it),
                reference.place,
            ));
        }
    }
    let binds = service.volumes.iter().filter(|it| text(it.kind.as_ref()) == "bind");
    let binds = binds.filter_map(|mount| {
        let source = known_items(&mount.source)
            .find(|it| Path::new(&it.value).starts_with(&stack.working_dir))?;
        Some((
            source.value.as_str(),
            text(mount.target.as_ref()).trim_end_matches('/'),
            mount.place,
        ))
    });
    let binds: Vec<_> = binds.filter(|it| !it.1.is_empty()).collect();
    // The innermost mount has the file.
    let origin = |path: &str| {
        let holders =
            binds.iter().filter(|it| Path::new(path).starts_with(it.1) && path.starts_with(it.1));
        let (source, target, place) = holders.max_by_key(|it| it.1.len())?;
        Some((format!("{source}{}", &path[target.len()..]), *place))
    };
    let add = |found: &mut Vec<Mounted>, target: &str| {
        let new = origin(target).and_then(|(path, place)| file(&path, target, place));
        let new = new.filter(|new| found.iter().all(|it| it.path != new.path));
        found.extend(new);
    };
    let usual = USUAL_PATHS
        .iter()
        .copied()
        .chain(stack.surroundings.config_targets.iter().map(String::as_str));
    for target in binds.iter().map(|it| it.1).chain(usual) {
        add(&mut found, target);
    }
    for (directory, ending) in OF_NGINX {
        let files = origin(directory).map(|it| list(&it.0)).unwrap_or_default();
        for name in files.iter().filter(|it| it.ends_with(ending) && !it.starts_with('.')) {
            add(&mut found, &format!("{directory}/{name}"));
        }
    }
    found
}

/// Returns the configuration files of a service that were read, each with its content.
pub(super) fn mounted<'s>(service: &Service, stack: &'s Stack) -> Vec<(Mounted, &'s str)> {
    let contents = &stack.surroundings.config_contents;
    if contents.is_empty() {
        return Vec::new();
    }
    let list = |directory: &str| {
        let names = contents.keys().filter_map(|it| it.strip_prefix(directory)?.strip_prefix('/'));
        names.filter(|it| !it.contains('/')).map(str::to_owned).collect()
    };
    let files = find(service, stack, &list).into_iter();
    files.filter_map(|it| contents.get(&it.path).map(|content| (it, content.as_str()))).collect()
}

/// Returns the contents of the configuration files of a stack, the paths of those that exist but cannot
/// be read, and the paths of those that start with a byte order mark.
pub(crate) fn contents(stack: &Stack, disk: &dyn Files) -> (Contents, Vec<String>, Vec<String>) {
    let (mut found, mut unread, mut marked) = (Contents::new(), Vec::new(), Vec::new());
    for service in &stack.services {
        for Mounted { path, .. } in find(service, stack, &|it| disk.file_names(Path::new(it))) {
            if found.contains_key(&path)
                || unread.contains(&path)
                || disk.size(Path::new(&path)).is_err()
            {
                continue;
            }
            match read_text(&path, disk) {
                Some((text, is_marked)) => {
                    marked.extend(is_marked.then(|| path.clone()));
                    found.insert(path, text);
                }
                None => unread.push(path),
            }
        }
    }
    (found, unread, marked)
}

/// Returns the text of a configuration file, and whether it starts with a byte order mark. `None` if it is too
/// large or cannot be read.
pub(crate) fn read_text(path: &str, disk: &dyn Files) -> Option<(String, bool)> {
    disk.size(Path::new(path)).ok().filter(|it| *it <= LARGEST)?;
    let bytes = disk.read(Path::new(path)).ok()?;
    Some((decode(&bytes), bytes.starts_with("\u{feff}".as_bytes())))
}

/// Decodes a file. If it is not UTF-8 or UTF-16, each byte outside ASCII becomes `?`.
fn decode(bytes: &[u8]) -> String {
    let ascii = |it: &u8| if it.is_ascii() { char::from(*it) } else { '?' };
    source::decode(bytes.to_vec()).unwrap_or_else(|_| bytes.iter().map(ascii).collect())
}
