//! Finds the addresses in the configuration files of proxies, Prometheus and Grafana.
//!
//! Start with `read`. `files` finds the files of a service, with `mounts` to map a path in the container to one in
//! the repository. Each program has its own reader, and those of nginx, Caddy and `haproxy.cfg` share `tokens`.

mod caddy;
mod files;
mod grafana;
mod haproxy;
pub(crate) mod mounts;
mod nginx;
mod prometheus;
mod tokens;
pub(crate) mod traefik;
mod words;

pub use files::{mounted, read_bytes, texts};
pub(crate) use prometheus::record_types;
pub use words::{ProxyConfigFile, config_files};

use swarm_plan_core::image::image_repository_name;
use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::address::{ExpectedValue, addresses, range_in};
use crate::behavior::calls::call::{Balancing, CallSource, ExternalFileRange, ServiceCall};
use crate::behavior::calls::config::files::MountedConfig;
use crate::behavior::calls::dns::DnsMember;

/// A program whose configuration is understood.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfiguredProgram {
    Caddy,
    Grafana,
    HaProxy,
    Nginx,
    Prometheus,
    Traefik,
}

impl ConfiguredProgram {
    /// Returns the program that reads the file at `target` in the containers of a service.
    fn of(target: &str, service: &Service) -> Option<Self> {
        let (directory, name) = target.rsplit_once('/').unwrap_or(("", target));
        let image = image_repository_name(text(service.image.as_ref()));
        let runs = |program| image.rsplit('/').next() == Some(program);
        match name.rsplit('.').next()? {
            "conf" | "template" if target.starts_with("/etc/nginx/") => Some(Self::Nginx),
            "Caddyfile" => Some(Self::Caddy),
            "cfg" if name == "haproxy.cfg" || runs("haproxy") => Some(Self::HaProxy),
            "yaml" | "yml" if directory == grafana::data_source_directory(service) => {
                Some(Self::Grafana)
            }
            "toml" | "yaml" | "yml" if runs("traefik") => Some(Self::Traefik),
            "yaml" | "yml" if runs("prometheus") || runs("vmagent") || name == "prometheus.yml" => {
                Some(Self::Prometheus)
            }
            _ => None,
        }
    }
}

/// An address that a configuration file names.
#[derive(Debug)]
struct Upstream<'a> {
    /// The directive or key that has the address.
    setting: &'a str,
    /// The address, as a slice of the file.
    address: &'a str,
    balancing: Balancing,
}

/// What a reader has understood of a file, and what it has not.
#[derive(Debug, Default)]
struct ConfigReading<'a> {
    upstreams: Vec<Upstream<'a>>,
    /// The slices of the file in which a call can be lost.
    given_up: Vec<&'a str>,
}

impl<'a> ConfigReading<'a> {
    /// Adds the known start of an address, or gives the address up if a variable is part of its host.
    fn add(&mut self, setting: &'a str, address: &'a str) {
        let host = address.find("://").map_or(0, |it| it + "://".len());
        let known = match address.find(['$', '{']) {
            None => address,
            Some(at) if at < host || !address[host..at].contains([':', '/']) => {
                return self.given_up.push(address);
            }
            // The sign of the variable shows that the port is unknown.
            Some(at) if address[..at].ends_with(':') => &address[..=at],
            Some(at) => &address[..at],
        };
        self.upstreams.push(Upstream { setting, address: known, balancing: Balancing::Any });
    }

    /// Marks the upstreams from the index `start` on as sticky.
    fn make_sticky(&mut self, start: usize) {
        self.upstreams[start..].iter_mut().for_each(|it| it.balancing = Balancing::Sticky);
    }
}

/// Returns the configuration files of a service that were read, each with its text and the addresses that it names.
fn readings<'s>(
    service: &Service,
    stack: &'s Stack,
) -> Vec<(MountedConfig, &'s str, ConfigReading<'s>)> {
    let files = mounted(service, stack);
    // In `proxy_pass http://backend`, `backend` is no host if any of nginx's files has an `upstream` block of that
    // name.
    let of_nginx = files.iter().filter(|(file, _)| file.program == ConfiguredProgram::Nginx);
    let upstream_names = of_nginx.flat_map(|(_, content)| nginx::groups(content)).collect();

    let read = |(file, content): (MountedConfig, &'s str)| {
        let reading = match file.program {
            ConfiguredProgram::Caddy => caddy::read(content),
            ConfiguredProgram::Grafana => grafana::read(content),
            ConfiguredProgram::HaProxy => haproxy::read(content),
            ConfiguredProgram::Nginx => nginx::read(content, &upstream_names),
            ConfiguredProgram::Prometheus => prometheus::read(content),
            ConfiguredProgram::Traefik => traefik::read(content, file.is_toml),
        };
        (file, content, reading)
    };
    files.into_iter().map(read).collect()
}

/// Returns a function that gives the one-based line of a slice of `content`.
fn lines(content: &str) -> impl Fn(&str) -> usize {
    let sign = if content.contains('\n') { b'\n' } else { b'\r' };
    let breaks: Vec<_> = memchr::memchr_iter(sign, content.as_bytes()).collect();
    move |part| breaks.partition_point(|it| *it < range_in(content, part).start) + 1
}

/// Returns the absolute path of each configuration file in which a call can be lost, with the first such line.
pub fn given_up(stack: &Stack) -> Vec<(String, usize)> {
    let readings = stack.services.iter().flat_map(|it| readings(it, stack));
    let first = readings.filter_map(|(file, content, reading)| {
        Some((file.path, reading.given_up.into_iter().map(lines(content)).min()?))
    });
    first.chain(stack.context.config_texts.unread.iter().map(|it| (it.clone(), 1))).collect()
}

/// Returns the configs and mounts that give nginx a file with a byte order mark.
pub(crate) fn marked_for_nginx(service: &Service, stack: &Stack) -> Vec<ValueLocation> {
    let marked = &stack.context.config_texts.marked;
    if marked.is_empty() {
        return Vec::new();
    }
    let files = mounted(service, stack).into_iter().map(|(file, _)| file);
    files
        .filter(|it| it.program == ConfiguredProgram::Nginx && marked.contains(&it.path))
        .map(|it| it.place)
        .collect()
}

/// Adds a *call* for each host that a configuration file of the `caller` names, such as `api` in nginx's
/// `proxy_pass http://api:8080`. The calls aren't resolved yet.
///
/// A call's `place` is the mount or the config in the stack file, and its `file` has the position in the configuration
/// file.
pub(super) fn read(caller: DnsMember, stack: &Stack, calls: &mut Vec<ServiceCall>) {
    for (file, content, reading) in readings(caller.service, stack) {
        let line_of = lines(content);
        for Upstream { setting, address: written, balancing } in reading.upstreams {
            // nginx's `set $name VALUE` can hold anything, so its value is less certain to be a host.
            let expect =
                if setting == "set" { ExpectedValue::Address } else { ExpectedValue::Host };
            let Some(address) = addresses(written, expect).into_iter().next() else { continue };

            let host = &written[address.host.clone()];
            let host_in_file = ExternalFileRange {
                path: file.path.clone(),
                line: line_of(host),
                range: range_in(content, host),
            };
            let source = CallSource::Config(file.program);
            let call = ServiceCall::new(caller.id(), source, file.place, written, &address);
            calls.push(ServiceCall {
                setting: setting.to_owned(),
                balancing,
                file: Some(host_in_file),
                ..call
            });
        }
    }
}
