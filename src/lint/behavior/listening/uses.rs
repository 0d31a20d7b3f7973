//! Finds the ports of a container to which something connects.

use swarm_plan_core::limit::{ExceededLimits, Limit};
use swarm_plan_core::source::{Named, Spanned, ValueLocation};
use swarm_plan_core::stack::field::{FieldValue, has_unknown, known_items};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::ServiceCall;
use crate::behavior::services::command_line;
use crate::behavior::traefik::{TraefikLabels, TraefikProtocol, is_traefik, labels_of};

/// The hosts by which a container reaches itself.
const OWN_HOSTS: [&str; 4] = ["localhost", "127.0.0.1", "0.0.0.0", "[::1]"];

/// A port of a container to which something connects.
#[derive(Clone, Debug)]
pub struct PortUse {
    pub port: u32,
    pub kind: UseKind,
    /// Tells it from others of its kind: the published port, the Traefik service, the label or the caller's setting.
    pub name: String,
    pub place: ValueLocation,
}

/// What connects to a port.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UseKind {
    Traefik,
    Caddy,
    Published,
    HealthCheck,
    Call,
}

impl PortUse {
    /// Returns the port to which a call of the service `caller` connects, or `None` if that is unknown. `stack` has the
    /// caller's configuration files.
    pub(crate) fn of_call(call: &ServiceCall, caller: &Service, stack: &Stack) -> Option<Self> {
        let port = call.port.map(u32::from).or_else(|| {
            // `http://web` means port 80. But `http://web:$PORT` gives a call without a port too, so the scheme's
            // default only applies if `web:` is not in the caller's variables or command, or in the call's file.
            let values = caller.environment.iter().flat_map(|it| &it.value);
            let texts = values.chain(command_line(caller)).map(|it| &it.value);
            let file =
                call.file.as_ref().and_then(|it| stack.context.config_texts.contents.get(&it.path));
            let with_port = format!("{}:", call.host);
            default_port(&call.scheme)
                .filter(|_| !texts.chain(file).any(|it| it.contains(&with_port)))
        })?;
        // In `postgres://${USER}@db:5432`, point at the host, so that the port doesn't count as coming from a variable.
        let place = match call.span {
            Some(span) if call.is_literal && call.place.is_interpolated() => {
                ValueLocation { via: call.place.via, ..ValueLocation::at(span) }
            }
            _ => call.place,
        };
        Some(Self { port, kind: UseKind::Call, name: call.setting.clone(), place })
    }

    /// Returns the use that this one continues. It is among the uses `after` a change.
    pub(super) fn predecessor<'a>(&self, before: &'a [Self], after: &[Self]) -> Option<&'a Self> {
        let is_like = |one: &Self, other: &Self| one.kind == other.kind && one.port == other.port;
        let is_same = |one: &Self, other: &Self| is_like(one, other) && one.name == other.name;
        let of_kind = || before.iter().filter(|it| it.kind == self.kind);
        let edited = || of_kind().filter(|old| !after.iter().any(|it| is_same(it, old)));

        let by_name = of_kind().find(|it| is_same(it, self));
        let by_name = by_name.or_else(|| edited().find(|it| it.name == self.name));
        by_name.or_else(|| of_kind().find(|it| is_like(it, self))).or_else(|| {
            // `80:80` has become `8080:8080`. Another setting of a caller can have another purpose.
            let is_dropped = |old: &&Self| !after.iter().any(|it| is_like(it, old));
            edited().find(is_dropped).filter(|_| self.kind != UseKind::Call)
        })
    }
}

/// Returns the uses in the labels, the published ports and the health check of a service.
pub(super) fn of_service(service: &Service, exceeded_limits: &ExceededLimits) -> Vec<PortUse> {
    let mut uses = of_traefik(service);
    uses.extend(of_caddy(service));
    uses.extend(exceeded_limits.take(Limit::PublishedPorts, of_published_ports(service)));
    uses.extend(of_health_check(service));
    uses
}

/// Returns the TCP ports to which the swarm's Traefik sends the requests for a service.
pub(crate) fn routed_ports(service: &Named<Service>, stack: &Stack) -> Vec<PortUse> {
    labels_of(service, stack).map_or_default(|it| in_labels(it, service))
}

/// Like [`routed_ports`], for a service that need not be in a routing table.
pub(super) fn of_traefik(service: &Service) -> Vec<PortUse> {
    in_labels(&TraefikLabels::of(service), service)
}

fn in_labels(labels: &TraefikLabels, service: &Service) -> Vec<PortUse> {
    // Traefik needs a port label for itself too, which people fill with any number.
    if labels.is_off() || is_traefik(service) {
        return Vec::new();
    }

    let balancers = labels.balancers().filter(|it| it.protocol != TraefikProtocol::Udp);
    let uses = balancers.filter_map(|balancer| {
        let label = balancer.node.get("loadbalancer.server.port")?;
        let name = balancer.name().to_owned();
        let port = parse_port(label.text()?)?;
        Some(PortUse { port, kind: UseKind::Traefik, name, place: label.value_at.place })
    });
    uses.collect()
}

/// Reads labels such as `caddy.reverse_proxy: "{{upstreams http 8080}}"`.
fn of_caddy(service: &Service) -> impl Iterator<Item = PortUse> {
    let labels = service.deploy.iter().flat_map(|it| &it.labels);
    labels.filter(|it| it.name.starts_with("caddy")).filter_map(|label| {
        let (_, rest) = label.value.split_once("upstreams")?;
        let (arguments, _) = rest.split_once("}}")?;
        let last = arguments.split_whitespace().next_back().unwrap_or("http");
        let port = parse_port(last).or_else(|| default_port(last))?;
        let name = label.name.value.clone();
        Some(PortUse { port, kind: UseKind::Caddy, name, place: label.value.place })
    })
}

fn of_published_ports(service: &Service) -> impl Iterator<Item = PortUse> {
    service.ports.iter().filter_map(|port| {
        let target = known_items(&port.target).next()?;
        let may_be_udp = FieldValue::of(&port.protocol).may_be(|it| !matches!(&**it, "" | "tcp"));
        let published = known_items(&port.published).find(|it| it.value > 0);
        (!may_be_udp).then(|| PortUse {
            port: target.value,
            kind: UseKind::Published,
            name: published.map_or_default(|it| it.value.to_string()),
            place: target.place,
        })
    })
}

/// Returns the container's own ports to which its health check connects.
fn of_health_check(service: &Service) -> Vec<PortUse> {
    let test = service.healthcheck.iter().flat_map(|it| &it.test);
    // The check may not run, or an unknown variable may change where it connects.
    if service.disables_healthcheck().may_be(|it| *it) || has_unknown(test.clone()) {
        return Vec::new();
    }

    let is_separator = |it: char| it.is_whitespace() || "\"'();|&<>=,".contains(it);
    let words = test.flat_map(|text| text.split(is_separator).map(|it| (it, text.place)));
    let mut uses = Vec::new();
    let mut previous = "";
    for (word, place) in words.filter(|(word, _)| !word.is_empty()) {
        // A check such as `pg_isready -h db -p 5432` is about the port of another host.
        if matches!(previous, "-h" | "--host") && !OWN_HOSTS.contains(&word) {
            return Vec::new();
        }
        // These are the forms of `redis-cli -p 6379` and `nc -z localhost 80`.
        let is_port = matches!(previous, "-p" | "--port") || OWN_HOSTS.contains(&previous);
        let port = parse_port(word).filter(|_| is_port).or_else(|| port_of_own_address(word));
        let kind = UseKind::HealthCheck;
        uses.extend(port.map(|port| PortUse { port, kind, name: String::new(), place }));
        previous = word;
    }
    uses
}

/// Returns the port in `http://localhost/up`, `127.0.0.1:8080` or Bash's `/dev/tcp/localhost/8080`.
fn port_of_own_address(word: &str) -> Option<u32> {
    let (scheme, address) = word.split_once("://").unwrap_or(("", word));
    let (address, separator) =
        address.strip_prefix("/dev/tcp/").map_or((address, ':'), |it| (it, '/'));
    let rest = OWN_HOSTS.iter().find_map(|it| address.strip_prefix(it))?;
    match rest.strip_prefix(separator) {
        Some(port) => parse_port(port.split(['/', '?']).next()?),
        None => default_port(scheme).filter(|_| rest.is_empty() || rest.starts_with('/')),
    }
}

/// Returns the ports of the container under `ports`, for any protocol.
pub(crate) fn published_targets(service: &Service) -> impl Iterator<Item = &Spanned<u32>> {
    service.ports.iter().filter_map(|it| it.target.as_ref())
}

/// Returns the ports in the `EXPOSE` of the image, or else the known targets under `ports`.
pub(crate) fn declared_ports(service: &Named<Service>, stack: &Stack) -> Vec<u32> {
    let mut ports = Vec::new();
    if let Some(config) = stack.images.config(service) {
        ports.extend(config.tcp_ports());
    }
    if ports.is_empty() {
        ports.extend(known_items(published_targets(service)).map(|it| it.value));
    }
    ports
}

pub(super) fn parse_port(text: &str) -> Option<u32> {
    text.parse::<u16>().ok().filter(|it| *it > 0).map(u32::from)
}

fn default_port(scheme: &str) -> Option<u32> {
    match scheme {
        "http" | "ws" => Some(80),
        "https" | "wss" => Some(443),
        _ => None,
    }
}
