//! The entry points that Traefik opens, and the faults of options that it can decode.

use rustc_hash::FxHashMap;
use swarm_plan_core::image::releases::ReleaseRange;

use crate::behavior::calls::config::traefik::tree::TraefikNode;
use crate::behavior::message_format::backticked;
use crate::behavior::traefik::decode::{TraefikTreeKind, decode};
use crate::behavior::traefik::fault::{FaultCertainty, FaultEffect, FaultTopic, TraefikFault};
use crate::behavior::traefik::proxy::{TRAEFIK, TraefikProxy};
use crate::behavior::traefik::{select, values};

/// The options for which version 3 searches its command, even if it reads a file.
const REMOVED: [&str; 4] =
    ["experimental.http3", "pilot", "providers.docker.swarmmode", "tracing.jaeger"];

/// The options that both the Docker and the Swarm provider have, spelled as in Traefik's manual.
const OPTIONS_OF_BOTH_PROVIDERS: [&str; 5] =
    ["constraints", "defaultRule", "endpoint", "exposedByDefault", "network"];

/// Where an entry point listens.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct ListenAddress<'a> {
    /// Empty for all addresses.
    host: &'a str,
    /// 0 if the system chooses it, or if it is the name of a protocol.
    pub port: u16,
    pub is_udp: bool,
}

impl<'a> ListenAddress<'a> {
    /// Parses the address of an entry point, such as `:443` or `[::1]:53/udp`. Only the colon is required. Returns
    /// `None` if it is malformed.
    pub(super) fn parse(text: &'a str) -> Option<Self> {
        let (address, protocol) = text.split_once('/').unwrap_or((text, "tcp"));
        let is_udp = protocol.eq_ignore_ascii_case("udp");
        let (host, port) = address.rsplit_once(':')?;
        // The port is recorded as 0 if it is a name, as in `:http`, or if it is empty and the system chooses it.
        let port =
            if port.bytes().all(|it| it.is_ascii_alphabetic()) { 0 } else { port.parse().ok()? };
        // An IPv6 address needs brackets.
        let is_host =
            !host.contains(['"', '\'', ' ']) && (host.starts_with('[') || !host.contains(':'));
        // Give "all addresses" one spelling, so that `:80` equals `0.0.0.0:80`.
        let host = if matches!(host, "0.0.0.0" | "[::]") { "" } else { host };
        (is_host && (is_udp || protocol.eq_ignore_ascii_case("tcp"))).then_some(Self {
            host,
            port,
            is_udp,
        })
    }
}

pub struct EntryPoint<'a> {
    pub name: &'a str,
    /// `None` if it is unknown or invalid.
    pub address: Option<ListenAddress<'a>>,
    /// `None` if Traefik creates it by itself.
    pub options: Option<&'a TraefikNode>,
}

impl TraefikProxy {
    /// Returns the entry points of the options, after those that Traefik adds.
    ///
    /// Traefik adds `http` on port 80 if the options define no ordinary entry point, and `traefik` on port 8080 for
    /// features such as `api.insecure`.
    pub fn entry_points(&self) -> Vec<EntryPoint<'_>> {
        let written = self.options.below("entrypoints");
        let mut all = Vec::new();

        // What Traefik adds is only known if all options were read.
        if !self.is_open {
            let added = |name, address| EntryPoint {
                name,
                address: ListenAddress::parse(address),
                options: None,
            };
            let has_internal = written.iter().any(|it| it.name == TRAEFIK);
            let has_others = written.len() > usize::from(has_internal);
            if !has_others {
                all.push(added("http", ":80"));
            }
            if !has_internal && self.needs_own_entry_point() {
                all.push(added(TRAEFIK, ":8080"));
            }
        }

        all.extend(written.iter().map(|node| EntryPoint {
            name: &node.name,
            address: node.text_at("address").and_then(ListenAddress::parse),
            options: Some(node),
        }));
        all
    }

    /// Whether it may serve one of its own pages on the entry point `traefik`.
    fn needs_own_entry_point(&self) -> bool {
        let uses_own = |section: &str| {
            self.options.get(section).is_some_and(|options| {
                options.boolean_at("manualrouting", false) != Some(true)
                    && options.text_at("entrypoint").is_none_or(|it| it == TRAEFIK)
            })
        };
        let may_be_on = |option: &str| self.options.boolean_at(option, false) != Some(false);

        uses_own("ping")
            || uses_own("metrics.prometheus")
            || may_be_on("api.insecure")
            || may_be_on("providers.rest.insecure")
    }
}

/// Returns the faults of flags that stop Traefik although it reads a file.
pub(super) fn removed_flags(flags: &TraefikNode, version: ReleaseRange) -> Vec<TraefikFault> {
    if !version.is_since([3, 0, 0]) {
        return Vec::new();
    }

    let mut removed = TraefikNode::default();
    for path in REMOVED {
        if let Some(node) = flags.get(path) {
            removed.insert(path, &node.name_at);
        }
    }
    decode(&mut removed, TraefikTreeKind::Options, version).faults
}

/// Returns the faults in Traefik's decoded options: values that it refuses, entry points with a missing or shared
/// address, and options that are set for the wrong provider.
pub(super) fn check(proxy: &TraefikProxy) -> Vec<TraefikFault> {
    let mut faults = values::check(&proxy.options, FaultEffect::DoesNotStart);
    faults.extend(
        proxy.provider().and_then(|it| select::check_constraints(it.get_non_empty("constraints")?)),
    );

    if let Some(node) = proxy.options.get("core.defaultrulesyntax")
        && let Some(text) = node.text().filter(|it| !matches!(*it, "v2" | "v3"))
    {
        let message =
            format!("Traefik does not accept {} for {}", backticked(text), backticked(&node.name));
        let fault = TraefikFault::new(
            FaultTopic::Value,
            FaultEffect::DoesNotStart,
            &node.value_at,
            message,
        );
        faults.push(fault.help("write `v2` or `v3`"));
    }

    check_addresses(proxy, &mut faults);
    check_providers(proxy, &mut faults);
    faults
}

/// Finds the entry points that have no address, or that of another.
fn check_addresses(proxy: &TraefikProxy, faults: &mut Vec<TraefikFault>) {
    let points = proxy.entry_points();
    let mut taken = FxHashMap::default();
    for point in &points {
        let is_default_http = point.options.is_none() && point.name != TRAEFIK;
        if !is_default_http
            && let Some(address) = point.address.filter(|it| it.port != 0)
            && let Some(other) = taken.insert(address, point)
        {
            faults.extend(shared_port_fault(point, other, address.port, proxy));
        }
        faults.extend(missing_address(point, proxy));
    }
}

/// Returns the fault of an entry `point` that listens on the same `port` as an `earlier` one, which keeps Traefik from
/// starting. An example is `:8080` next to `api.insecure`, for which Traefik opens that port itself.
fn shared_port_fault(
    point: &EntryPoint,
    earlier: &EntryPoint,
    port: u16,
    proxy: &TraefikProxy,
) -> Option<TraefikFault> {
    // The fault points at an address that the user wrote.
    let options = point.options?;
    let address = options.get("address")?;
    // `reusePort` lets several listeners share a port.
    if options.has("reuseport") {
        return None;
    }

    // An entry point without options is one that Traefik has added itself, such as `traefik` on port 8080.
    let help = if earlier.options.is_some() {
        "give each entry point its own port"
    } else {
        // An unknown value can keep Traefik from adding its own entry point.
        let sections = ["api", "ping", "metrics"].iter().filter_map(|it| proxy.options.child(it));
        if sections.flat_map(TraefikNode::all).any(TraefikNode::is_unknown) {
            return None;
        }
        "use another port; Traefik opens this one for `ping`, metrics and `api.insecure`"
    };

    let message = format!(
        "Traefik's entry points {} and {} both use port {port}",
        backticked(earlier.name),
        backticked(point.name)
    );
    Some(
        TraefikFault::new(FaultTopic::Value, FaultEffect::DoesNotStart, &address.value_at, message)
            .help(help),
    )
}

/// Returns the fault of an entry point that certainly has no address.
fn missing_address(point: &EntryPoint, proxy: &TraefikProxy) -> Option<TraefikFault> {
    let options = point.options?;
    let mut names = proxy.options.below("entrypoints").iter().map(|it| &it.name);
    if options.has("address") || proxy.is_open || names.any(|it| it.contains('$')) {
        return None;
    }

    let message = format!("Traefik's entry point {} has no address", backticked(point.name));
    let effect = FaultEffect::Other("It will listen on a random port.");
    let fault = TraefikFault::new(FaultTopic::EntryPoint, effect, &options.name_at, message);
    Some(fault.help("set its `address`, or use the name of another entry point"))
}

/// Finds the options that are set under `providers.docker`, but missing under `providers.swarm`.
///
/// The two providers share no options. For example, `--providers.docker.exposedByDefault=false` applies only to
/// containers, so the Swarm provider still exposes every service.
fn check_providers(proxy: &TraefikProxy, faults: &mut Vec<TraefikFault>) {
    let providers = proxy.container_provider().zip(proxy.options.get("providers.swarm"));
    let Some((docker, swarm)) = providers else { return };
    // Options that we couldn't read may set them under `providers.swarm`.
    if proxy.is_open {
        return;
    }

    for name in OPTIONS_OF_BOTH_PROVIDERS.into_iter().filter(|it| !swarm.has(it)) {
        let Some(option) = docker.child(name) else { continue };
        let value = option.written();
        // The Swarm provider's defaults are to expose services and to use a local socket, so such values lose nothing.
        let is_like_default = value.eq_ignore_ascii_case("true") || value.starts_with("unix://");
        if is_like_default {
            continue;
        }

        // With `--providers.docker=true`, or a section in a file, the option may really be meant for containers.
        let wants_containers = docker.text().is_some() || docker.name_at.file().is_some();
        // That doesn't soften the fault of a missing `exposedByDefault`, which exposes the swarm's services.
        let may_be_intended = wants_containers && name != "exposedByDefault";
        let message =
            format!("`providers.docker.{name}` does not apply to the services of the swarm");
        let fault = TraefikFault::new(
            FaultTopic::IgnoredOptions,
            FaultEffect::Other(""),
            &option.value_at,
            message,
        );
        let fault = fault.only_if(may_be_intended, FaultCertainty::Possible);

        let side_effect = match name {
            "constraints" => "; Traefik then drops the services without these labels",
            "exposedByDefault" => "; Traefik then drops the services without `traefik.enable=true`",
            _ => "",
        };
        faults.push(fault.help(format!(
            "give {} the same value{side_effect}",
            proxy.form.name(&format!("providers.swarm.{name}"))
        )));
    }
}
