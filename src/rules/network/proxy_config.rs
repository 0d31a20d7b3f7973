//! Reads the settings of proxies and of Prometheus that are not addresses of other services.

use std::path::Path;

use crate::rules::calls::Program;
use crate::rules::files::config_path;
use crate::rules::services::program;
use crate::source::{Place, SourceId};
use crate::stack::field::known_items;
use crate::stack::model::text;
use crate::stack::{Service, Stack};
use crate::yaml::{self, Node};

/// A configuration file of a proxy.
pub(super) struct ConfigFile<'a> {
    pub program: Program,
    /// The location of the config or the mount in the service.
    pub place: Place,
    /// The name of the file in the repository.
    pub name: &'a str,
    pub directives: Vec<Directive<'a>>,
}

/// A directive, or a line of YAML or TOML.
pub(super) struct Directive<'a> {
    /// Its words without quotes. There is at least one.
    pub words: Vec<&'a str>,
    /// The one-based line in which it ends.
    pub line: usize,
}

/// Returns the configuration files of the proxy that a service runs.
pub(super) fn config_files<'a>(service: &Service, stack: &'a Stack) -> Vec<ConfigFile<'a>> {
    let contents = &stack.surroundings.config_contents;
    let configs = service.configs.iter().filter_map(|reference| {
        let config =
            stack.configs.iter().find(|it| it.name.value == text(reference.source.as_ref()))?;
        Some((known_items(&config.file).next()?, config_path(reference), reference.place))
    });
    let mounts = service.volumes.iter().filter_map(|it| {
        Some((known_items(&it.source).next()?, text(it.target.as_ref()).to_owned(), it.place))
    });
    let mut found = Vec::new();
    for (source, target, place) in configs.chain(mounts) {
        let below = contents.range(source.value.clone()..);
        for (path, content) in below.take_while(|it| it.0.starts_with(&source.value)) {
            let rest = &path[source.len()..];
            let target = format!("{}{rest}", target.trim_end_matches('/'));
            let program = match Path::new(&target).extension().and_then(|it| it.to_str()) {
                _ if !Path::new(path).starts_with(&source.value) => continue,
                _ if target.starts_with("/etc/nginx/") => Program::Nginx,
                _ if target.ends_with("Caddyfile") => Program::Caddy,
                Some("cfg") => Program::HaProxy,
                _ if program(service) == Some("traefik") => Program::Traefik,
                _ => continue,
            };
            let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
            let directives = directives(content, program);
            found.push(ConfigFile { program, place, name, directives });
        }
    }
    found
}

/// Splits a file into directives, and drops its comments.
fn directives(content: &str, program: Program) -> Vec<Directive<'_>> {
    let (ends, separators): (&[char], &[char]) = match program {
        Program::Nginx => (&[';', '{', '}'], &['"', '\'']),
        Program::Traefik => (&[], &['"', '\'', '[', ']', '{', '}', ',', '=']),
        _ => (&[], &['"', '\'']),
    };
    let is_separator =
        |it: char| it.is_whitespace() || separators.contains(&it) || ends.contains(&it);
    let (mut found, mut words) = (Vec::new(), Vec::new());
    for (index, line) in content.lines().enumerate() {
        for part in line.split('#').next().unwrap_or(line).split_inclusive(ends) {
            words.extend(part.split(is_separator).filter(|it| !it.is_empty()));
            if !words.is_empty() && (ends.is_empty() || part.ends_with(ends)) {
                found.push(Directive { words: std::mem::take(&mut words), line: index + 1 });
            }
        }
    }
    found
}

/// Returns the byte range and the `type` of each item under `dns_sd_configs` in a file of Prometheus.
pub(super) fn record_types(content: &str) -> Vec<(std::ops::Range<usize>, Option<String>)> {
    fn items<'a>(node: &'a Node, key: &str) -> &'a [Node] {
        node.get(key).and_then(Node::as_list).unwrap_or_default()
    }
    let root = yaml::parse(SourceId::default(), content).root;
    let managers = root.get("alerting").into_iter().flat_map(|it| items(it, "alertmanagers"));
    let jobs = items(&root, "scrape_configs").iter().chain(managers);
    // An item with a merge key can get its type from elsewhere.
    let all = jobs.flat_map(|it| items(it, "dns_sd_configs")).filter(|it| it.get("<<").is_none());
    let row = |it: &Node| {
        let kind = it.get("type").and_then(Node::as_text).map(str::to_owned);
        Some((it.get("names")?.span().range(), kind))
    };
    all.filter_map(row).collect()
}
