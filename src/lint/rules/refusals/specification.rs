//! Keys of the Compose Specification that `docker stack` refuses, and what to do instead.

use swarm_plan_core::stack::check::Segment;

use self::UnsupportedKeyAdvice::{Lose, Remove, Write};
use crate::deploy_tools::convert::JOBS_AS_SERVICES;

/// The kind of mapping that contains a key.
#[derive(Clone, Copy, PartialEq, Eq)]
enum KeyContext {
    Top,
    Service,
    Build,
    Resources,
    Port,
    Attachment,
    Network,
    Ipam,
    Subnet,
    Secret,
    Config,
}

/// Advice for an unsupported key.
#[derive(Clone, Copy)]
pub(super) enum UnsupportedKeyAdvice {
    /// Remove the key, which changes nothing that runs, for the given reason.
    Remove(&'static str),
    /// Remove the key for the given reason, and do without its effect. Only a person can decide that.
    Lose(&'static str),
    /// Use the given alternative.
    Write(&'static str),
}

const NOTHING: UnsupportedKeyAdvice = Lose("Swarm has no similar feature");

/// The unsupported keys, with the mapping that contains them and the advice for them.
const KEYS: &[(KeyContext, &[&str], UnsupportedKeyAdvice)] = &[
    (
        KeyContext::Top,
        &["name"],
        Lose("`docker stack deploy` gets the name of the stack as an argument"),
    ),
    (KeyContext::Top, &["include"], Write("pass each file with `-c`")),
    (KeyContext::Top, &["jobs"], Write(JOBS_AS_SERVICES)),
    (KeyContext::Top, &["models"], NOTHING),
    (KeyContext::Service, &["annotations", "models", "provider", "use_api_socket"], NOTHING),
    (
        KeyContext::Service,
        &["blkio_config", "credential", "mem_swappiness", "oom_kill_disable"],
        NOTHING,
    ),
    (
        KeyContext::Service,
        &["cpus"],
        Write("use `deploy.resources.limits.cpus`, with the value in quotes"),
    ),
    (KeyContext::Service, &["cpu_count", "cpu_percent", "cpu_period", "cpu_rt_period"], CPU),
    (KeyContext::Service, &["cpu_rt_runtime"], CPU),
    (KeyContext::Service, &["cgroup"], NOTHING),
    (KeyContext::Service, &["attach", "develop"], Remove("only `docker compose` uses it")),
    (KeyContext::Service, &["device_cgroup_rules", "dns_opt"], NOTHING),
    (
        KeyContext::Service,
        &["gpus"],
        Write("add the GPUs to the nodes as generic resources, and reserve them in `deploy`"),
    ),
    (
        KeyContext::Service,
        &["group_add"],
        Lose("you can set a group in `user`, such as `1000:2000`"),
    ),
    (KeyContext::Service, &["label_file"], Write("write the labels in the stack file")),
    (
        KeyContext::Service,
        &["mem_reservation"],
        Write("use `deploy.resources.reservations.memory`"),
    ),
    (KeyContext::Service, &["pids_limit"], Write("use `deploy.resources.limits.pids`")),
    (
        KeyContext::Service,
        &["platform"],
        Write("use a placement constraint, such as `node.platform.arch == x86_64`"),
    ),
    (
        KeyContext::Service,
        &["pre_start", "post_start", "pre_stop"],
        Write("run the command in the entrypoint of the image"),
    ),
    (KeyContext::Service, &["profiles"], Write("move the service to a separate file")),
    (
        KeyContext::Service,
        &["pull_policy", "pull_refresh_after"],
        Write("use the option `--resolve-image` of `docker stack deploy`"),
    ),
    (
        KeyContext::Service,
        &["runtime"],
        Write("set `default-runtime` in `daemon.json` on each node"),
    ),
    (KeyContext::Service, &["scale"], Write("use `deploy.replicas`")),
    (KeyContext::Service, &["storage_opt", "uts"], NOTHING),
    (
        KeyContext::Build,
        &["additional_contexts", "dockerfile_inline", "platforms", "secrets"],
        BUILD,
    ),
    (KeyContext::Build, &["ssh", "tags", "cache_to", "no_cache", "pull", "privileged"], BUILD),
    (KeyContext::Build, &["entitlements", "isolation", "no_cache_filter", "provenance"], BUILD),
    (KeyContext::Build, &["sbom", "ulimits"], BUILD),
    (
        KeyContext::Resources,
        &["devices"],
        Write(
            "add them to the nodes as generic resources, and reserve them with `generic_resources`",
        ),
    ),
    (KeyContext::Port, &["host_ip"], Lose("Swarm publishes the port on all addresses of a node")),
    (KeyContext::Port, &["name", "app_protocol"], Remove("it has no effect on the port")),
    (KeyContext::Attachment, &["priority", "gw_priority"], NOTHING),
    (KeyContext::Attachment, &["link_local_ips", "mac_address", "interface_name"], NOTHING),
    (KeyContext::Network, &["enable_ipv6", "enable_ipv4"], OWN_NETWORK),
    (KeyContext::Ipam, &["options"], OWN_NETWORK),
    (KeyContext::Subnet, &["gateway", "ip_range", "aux_addresses"], OWN_NETWORK),
    (
        KeyContext::Secret,
        &["environment", "content"],
        Write("write the value into a file, and use `file`"),
    ),
    (
        KeyContext::Config,
        &["environment", "content"],
        Write("write the content into a file, and use `file`"),
    ),
];

const OWN_NETWORK: UnsupportedKeyAdvice = Write(
    "create the network with `docker network create -d overlay`, and declare it as `external`",
);
const CPU: UnsupportedKeyAdvice = Write("use `deploy.resources.limits.cpus`");
const BUILD: UnsupportedKeyAdvice = Lose("Swarm does not build images");

/// Returns the advice for a key, or `None` if the Compose Specification has no such key at `path`.
pub(super) fn advice(path: &[Segment], key: &str) -> Option<UnsupportedKeyAdvice> {
    let level = level(path)?;
    let (.., instead) =
        KEYS.iter().find(|(context, keys, _)| *context == level && keys.contains(&key))?;
    Some(*instead)
}

/// Returns whether only the Compose Specification has `key` at a path such as `["services", "web"]`.
pub fn is_compose_key(path: &[&str], key: &str) -> bool {
    let segment =
        |it: &&str| it.parse().map_or_else(|_| Segment::Key((*it).to_owned()), Segment::Index);
    advice(&path.iter().map(segment).collect::<Vec<_>>(), key).is_some()
}

/// Returns which mapping of a stack file the `path` leads to.
fn level(path: &[Segment]) -> Option<KeyContext> {
    let keys: Vec<_> = path
        .iter()
        .map(|it| match it {
            Segment::Key(key) => key.as_str(),
            Segment::Index(_) => "[]",
        })
        .collect();

    Some(match keys.as_slice() {
        [] => KeyContext::Top,
        ["services", _] => KeyContext::Service,
        ["services", _, "build"] => KeyContext::Build,
        ["services", _, "deploy", "resources", _] => KeyContext::Resources,
        ["services", _, "ports", "[]"] => KeyContext::Port,
        ["services", _, "networks", _] => KeyContext::Attachment,
        ["networks", _] => KeyContext::Network,
        ["networks", _, "ipam"] => KeyContext::Ipam,
        ["networks", _, "ipam", "config", "[]"] => KeyContext::Subnet,
        ["secrets", _] => KeyContext::Secret,
        ["configs", _] => KeyContext::Config,
        _ => return None,
    })
}

/// The last key of a path.
pub(super) fn last_key(path: &[Segment]) -> Option<&str> {
    path.iter().rev().find_map(|it| match it {
        Segment::Key(key) => Some(key.as_str()),
        Segment::Index(_) => None,
    })
}
