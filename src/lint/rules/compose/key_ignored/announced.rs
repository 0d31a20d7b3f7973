//! Reports ignored keys for which Docker prints a warning.

use swarm_plan_core::stack::fact::StackProblemDetails;
use swarm_plan_core::stack::problem::StackProblem;
use swarm_plan_core::yaml::Node;

use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::rules::advice::{SuggestedAction, remove_key};
use crate::rules::compose::key_ignored::{is_default, is_replaced};
use crate::rules::framework::diagnostic::{Fix, Severity};
use crate::rules::framework::edit::{Patch, YamlCursor};
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::fixes::raise_version_hint;
use crate::rules::shared::tmpfs::{for_shm_size, replace_shm_size};
use crate::rules::storage::device_as_bind;

/// The minor version of the file format 3 that added the `size` of a `tmpfs` mount.
const TMPFS_SIZE_SINCE: u8 = 6;

/// Reports a key that Docker ignores with a warning, such as `privileged` or `container_name`.
///
/// It is only info if nothing is lost, for example because the value is the default, or because a mount or a port
/// already does the job of the key.
pub(super) fn check(problem: &StackProblem, context: &mut RuleContext) {
    // `restart` has its own rule, `restart-key`.
    let key = match &problem.fact {
        StackProblemDetails::UnsupportedKey { key } if key != "restart" => key,
        StackProblemDetails::DeprecatedKey { key, .. } => key,
        _ => return,
    };

    let value = context.readonly_entry_at(problem.span).map(|it| it.node());
    // An empty, zero or false value asks for nothing.
    let is_default = value.is_some_and(is_default);
    // The service works the same without a key such as `expose`. Only then may the fix remove it.
    let is_harmless = is_default || value.is_some_and(|it| is_harmless(key, it));
    // The key would matter, but another setting does its job, as a mount at `/dev/shm` does for `shm_size`.
    let is_replaced =
        context.readonly_entry_at(problem.span).is_some_and(|it| is_replaced(key, &it));

    let has_only_security_options = |test: fn(&str) -> bool| {
        key == "security_opt" && value.is_some_and(|it| all_options(it, test))
    };
    // An option such as `seccomp:unconfined` only turns a protection off, so ignoring it exposes nothing.
    let loses_nothing = is_harmless || is_replaced || has_only_security_options(is_unconfined);
    // Ignoring `no-new-privileges` (`hardens`) does lose a protection. Assume that a stack which was found in its
    // repository (`is_established`) already runs without it, so that only the change that adds the option gets a
    // warning.
    let is_tolerated = context.is_established()
        && has_only_security_options(|it| hardens(it) || is_unconfined(it));

    // The help says how to get the key's effect in a swarm. `None` falls back to removing the key, which is all that is
    // needed for a default or a replaced one.
    let help = match value {
        Some(links) if key == "links" && !is_harmless => as_alias(links, context),
        Some(devices) if key == "devices" && !is_default => Some(for_devices(devices)),
        _ if is_default || is_replaced => None,
        Some(_) if key == "shm_size" => Some(for_shared_memory(problem, context).into()),
        Some(value) => replacement_help(key, value),
        None => None,
    };
    let help = help.unwrap_or_else(|| remove_key(key));
    let fix = context
        .editable_entry_at(problem.span)
        .and_then(|site| fix(key, &site, is_default, is_harmless));

    let finding = context
        .draft()
        .downgrade_if(loses_nothing, Severity::Info)
        .mild_unless_added_if(is_tolerated)
        .report(problem, format!("Swarm ignores {}", backticked(key)));
    finding.help(help).fix(fix);
}

fn all_options(options: &Node, test: fn(&str) -> bool) -> bool {
    options.as_list().is_some_and(|all| all.iter().all(|it| it.as_text().is_some_and(test)))
}

/// Whether a security option only adds a restriction, so that the service runs without it.
fn hardens(option: &str) -> bool {
    option.starts_with("no-new-privileges")
}

/// Whether a security option turns a profile off, as `seccomp:unconfined` does. Ignoring it exposes nothing.
fn is_unconfined(option: &str) -> bool {
    option.split_once([':', '=']).is_some_and(|(_, profile)| profile == "unconfined")
}

fn fix(key: &str, site: &YamlCursor, is_default: bool, is_harmless: bool) -> Option<Fix> {
    // `docker compose build` may read `build` from the same file.
    if key == "build" {
        return None;
    }

    // Removing a key that the service needs would only hide that Swarm ignores it.
    if is_harmless && (is_default || !names_container(key, site)) {
        Patch::risky(site.remove(), format!("remove {}", backticked(key))).map(Fix::without_effect)
    } else if !is_harmless && key == "shm_size" {
        Patch::risky(replace_shm_size(site), "mount a `tmpfs` at `/dev/shm`")
    } else {
        None
    }
}

/// Returns the help for the first of the `devices` that a mount cannot replace.
fn for_devices(devices: &Node) -> Help {
    const TUNNEL: &str = "/dev/net/tun";
    let items = devices.as_list().unwrap_or_default().iter();
    let mut paths =
        items.map(|device| device.as_text().and_then(|mapping| mapping.split(':').next()));

    match paths.find(|it| *it != Some(TUNNEL)) {
        Some(path) => device_as_bind::help(path.unwrap_or("/dev/…")),
        // Every container has the permission to use this device.
        None => {
            format!("replace `devices` with the mount `{TUNNEL}:{TUNNEL}` under `volumes`").into()
        }
    }
}

/// Returns the help for `shm_size`.
fn for_shared_memory(problem: &StackProblem, context: &RuleContext) -> String {
    let mount = context.readonly_entry_at(problem.span).and_then(|it| for_shm_size(&it));
    let mount = mount.as_deref().unwrap_or("{type: tmpfs, target: /dev/shm, tmpfs: {size: BYTES}}");
    let version = raise_version_hint(TMPFS_SIZE_SINCE, context);
    format!("replace it with the mount {} under `volumes`{version}", backticked_snippet(mount))
}

/// Returns the help for `links` that give a service another name.
fn as_alias(links: &Node, context: &RuleContext) -> Option<Help> {
    let mut links = links.as_list()?.iter().filter_map(|it| it.as_text()?.split_once(':'));
    let (service, alias) = links.find(|(service, alias)| service != alias)?;
    let stack = context.stack()?;
    Some(SuggestedAction::AddAlias(stack.service(service), stack).help_with_caveats(format!(
        "add {} to the `aliases` of {} on a network that both services share, and remove `links`",
        backticked(alias),
        backticked(service)
    )))
}

/// Whether a key gives the container another name than its service, which others may call.
fn names_container(key: &str, site: &YamlCursor) -> bool {
    let service = site.up().and_then(|it| Some(it.key()?.text.clone()));
    key == "container_name" && site.node().as_text() != service.as_deref()
}

/// Returns whether the stack works as intended without the key, which may then stay for `docker compose`.
fn is_harmless(key: &str, value: &Node) -> bool {
    match key {
        // Another rule reports a service that has `build` but no image.
        "build" | "container_name" | "expose" => true,
        "network_mode" => matches!(value.as_text(), Some("bridge" | "default")),
        // Services already resolve each other by name, so only a link with an alias matters.
        "links" => {
            let mut links = value.as_list().unwrap_or_default().iter().filter_map(Node::as_text);
            links.all(|it| it.split_once(':').is_none_or(|(name, alias)| name == alias))
        }
        _ => false,
    }
}

/// Returns the help for a Compose `key` that `docker stack deploy` ignores, such as `privileged`. It says how to get
/// the same effect in a swarm.
///
/// `value` only matters for `network_mode`. With `None`, the caller just advises removing the key.
fn replacement_help(key: &str, value: &Node) -> Option<Help> {
    let action = match key {
        "build" => "build and push the image before the deploy; the nodes pull `image`",
        "cgroup_parent" => {
            "remove `cgroup_parent`; `daemon.json` can set it, but only for all containers of a node"
        }
        "container_name" => {
            "remove `container_name`; if other services call this name, add it to the `aliases` of a network"
        }

        "domainname" => "write the full name in `hostname`",
        "expose" => "remove `expose`; services on the same network can connect to every port",
        "external_links" => "add both services to the same external network",
        "links" => "remove `links`; services on the same network can connect by name",
        "network_mode" => return Some(network_mode(value.as_text().unwrap_or_default())),
        "privileged" => {
            "remove `privileged`; if the service fails with \"Operation not permitted\", add a capability such as `NET_ADMIN` with `cap_add`"
        }
        "security_opt" => {
            "remove `security_opt`; `daemon.json` can set `no-new-privileges` or a seccomp profile, but \
             only for all containers of a node"
        }
        "pid" => {
            "remove `pid`; if the service monitors the node, mount the node's `/proc` read-only and point it there"
        }
        _ => return None,
    };
    Some(action.into())
}

/// Returns the help for a `network_mode` such as `host` or `service:vpn`, which Swarm ignores. It says how to get a
/// similar effect in a swarm.
fn network_mode(mode: &str) -> Help {
    match mode.split(':').next().unwrap_or_default() {
        "host" => {
            "replace it with an external network named `host`; the service then has no other network, \
             so calls by name fail".into()
        }
        "service" | "container" => {
            let steps = [
                "remove `network_mode`, put both services on one network, and replace `localhost` \
                 with the name of the other service",
                "if that is a VPN, enable its proxy and set it in this application; all other \
                 traffic bypasses the VPN",
            ];
            let goal = "connect the services by name, because tasks cannot share the network of another container";
            Help::in_steps(goal, steps).or("run both applications in one image")
        }
        "none" => {
            "to block outside traffic, attach the service only to a network with `internal: true`".into()
        }
        _ => "remove `network_mode`, and list the networks of the service under `networks`".into(),
    }
}
