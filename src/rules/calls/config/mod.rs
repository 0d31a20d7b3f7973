//! Finds the addresses in the configuration files of proxies and of Prometheus.

mod caddy;
mod haproxy;
mod nginx;
mod prometheus;
mod traefik;

use std::collections::BTreeMap;
use std::path::Path;

use crate::image::repository;
use crate::rules::calls::address::{Expect, addresses, range_in};
use crate::rules::calls::call::{Balancing, Call, FilePart, Source};
use crate::rules::calls::dns::Member;
use crate::source::{Files, Place};
use crate::stack::field::known_items;
use crate::stack::model::{is_true, text};
use crate::stack::{Service, Stack};
use crate::yaml::Node;

/// The size of the largest file that is read, in bytes.
const LARGEST: u64 = 1_024_000;

/// The usual paths of the files, which are looked up in mounted directories.
const USUAL_PATHS: &[&str] = &[
    "/etc/caddy/Caddyfile",
    "/etc/nginx/conf.d/default.conf",
    "/etc/nginx/nginx.conf",
    "/etc/prometheus/prometheus.yml",
    "/usr/local/etc/haproxy/haproxy.cfg",
];

/// A program whose configuration is understood.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Program {
    Caddy,
    HaProxy,
    Nginx,
    Prometheus,
    Traefik,
}

impl Program {
    /// Returns the program that reads the file at `target` in the containers of a service.
    fn of(target: &str, service: &Service) -> Option<Self> {
        let name = target.rsplit('/').next().unwrap_or(target);
        let image = repository(text(service.image.as_ref()));
        let runs = |program| image.rsplit('/').next() == Some(program);
        match name.rsplit('.').next()? {
            "conf" | "template" if target.starts_with("/etc/nginx/") => Some(Self::Nginx),
            "Caddyfile" => Some(Self::Caddy),
            "cfg" if name == "haproxy.cfg" || runs("haproxy") => Some(Self::HaProxy),
            "toml" | "yaml" | "yml" if runs("traefik") => Some(Self::Traefik),
            "yaml" | "yml" if runs("prometheus") || runs("vmagent") || name == "prometheus.yml" => {
                Some(Self::Prometheus)
            }
            _ => None,
        }
    }
}

/// A configuration file of a service.
struct Mounted {
    program: Program,
    /// The absolute path in the repository.
    path: String,
    /// The location of the config or the mount in the service.
    place: Place,
}

/// Returns the configuration files that a service gets as configs, or mounts from the stack's directory.
fn mounted(service: &Service, stack: &Stack) -> Vec<Mounted> {
    let mut found = Vec::new();
    let mut add = |path: &str, target: &str, place| {
        let program = Program::of(target, service);
        found.extend(program.map(|program| Mounted { program, path: path.to_owned(), place }));
    };
    for reference in &service.configs {
        let key = text(reference.source.as_ref());
        let config = stack.configs.iter().find(|it| it.name.value == key && !is_true(&it.external));
        if let Some(file) = config.and_then(|it| known_items(&it.file).next()) {
            add(file, reference.target.as_ref().map_or(key, |it| it), reference.place);
        }
    }
    for mount in service.volumes.iter().filter(|it| text(it.kind.as_ref()) == "bind") {
        let is_here = |it: &str| Path::new(it).starts_with(&stack.working_dir);
        let Some(source) = known_items(&mount.source).find(|it| is_here(it)) else { continue };
        let target = text(mount.target.as_ref()).trim_end_matches('/');
        add(source, target, mount.place);
        for usual in USUAL_PATHS.iter().filter(|_| !target.is_empty()) {
            if let Some(rest) = usual.strip_prefix(target).filter(|it| it.starts_with('/')) {
                add(&format!("{}{rest}", source.value), usual, mount.place);
            }
        }
    }
    found
}

/// Returns the contents of the configuration files of a stack by their paths. Skips those that cannot be
/// read.
pub(crate) fn contents(stack: &Stack, disk: &dyn Files) -> BTreeMap<String, String> {
    let read = |path: &Path| {
        disk.size(path).ok().filter(|it| *it <= LARGEST)?;
        String::from_utf8(disk.read(path).ok()?).ok()
    };
    let mut found = BTreeMap::new();
    for Mounted { path, .. } in stack.services.iter().flat_map(|it| mounted(it, stack)) {
        if !found.contains_key(&path) {
            found.extend(read(Path::new(&path)).map(|it| (path, it)));
        }
    }
    found
}

/// An address that a configuration file names.
struct Upstream<'a> {
    /// The directive or key that has the address.
    setting: &'a str,
    /// The address, as a slice of the file.
    address: &'a str,
    balancing: Balancing,
}

impl<'a> Upstream<'a> {
    fn new(setting: &'a str, address: &'a str) -> Self {
        Self { setting, address, balancing: Balancing::Any }
    }

    /// Returns the address in a string of a YAML file.
    fn of_node(setting: &'a str, node: &Node, content: &'a str) -> Option<Self> {
        node.as_text()?;
        Some(Self::new(setting, content.get(node.span().range())?))
    }
}

/// Marks upstreams as sticky.
fn make_sticky(upstreams: &mut [Upstream]) {
    for upstream in upstreams {
        upstream.balancing = Balancing::Sticky;
    }
}

/// Returns the items of the list under a key.
fn items<'a>(node: &'a Node, key: &str) -> &'a [Node] {
    node.get(key).and_then(Node::as_list).unwrap_or_default()
}

/// Returns the lines of a file without their comments.
fn lines(content: &str) -> impl Iterator<Item = &str> {
    content.lines().map(|line| line.split('#').next().unwrap_or(line))
}

/// Adds the unresolved calls in the configuration files of a service.
pub(super) fn read(caller: Member, stack: &Stack, calls: &mut Vec<Call>) {
    let contents = &stack.surroundings.config_contents;
    if contents.is_empty() {
        return;
    }
    let files = mounted(caller.service, stack);
    let files = || files.iter().filter_map(|it| Some((it, contents.get(&it.path)?.as_str())));
    let of_nginx = files().filter(|it| it.0.program == Program::Nginx);
    let groups = of_nginx.flat_map(|it| nginx::groups(it.1)).collect();
    for (file, content) in files() {
        let upstreams = match file.program {
            Program::Caddy => caddy::upstreams(content),
            Program::HaProxy => haproxy::upstreams(content),
            Program::Nginx => nginx::upstreams(content, &groups),
            Program::Prometheus => prometheus::upstreams(content),
            Program::Traefik => traefik::upstreams(content),
        };
        let breaks: Vec<_> = memchr::memchr_iter(b'\n', content.as_bytes()).collect();
        for Upstream { setting, address: written, balancing } in upstreams {
            // A variable of nginx can hold anything.
            let expect = if setting == "set" { Expect::Address } else { Expect::Host };
            let Some(address) = addresses(written, expect).into_iter().next() else { continue };
            let range = range_in(content, &written[address.host.clone()]);
            let line = breaks.partition_point(|it| *it < range.start) + 1;
            let source = Source::Config(file.program);
            calls.push(Call {
                setting: setting.to_owned(),
                balancing,
                file: Some(FilePart { path: file.path.clone(), line, range }),
                ..Call::new(caller.id(), source, file.place, written, &address)
            });
        }
    }
}
