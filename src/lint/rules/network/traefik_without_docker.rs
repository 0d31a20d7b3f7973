//! Detects a Traefik service that can't connect to the Docker API.
//!
//! ## Why
//!
//! Traefik discovers services through the Docker API. It uses the Docker socket unless you set a different
//! `endpoint`. If the socket isn't mounted and there is no other endpoint, Traefik finds no services, and all
//! requests return 404.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     command: [--providers.swarm=true]
//! ```
//!
//! ## Fix
//!
//! Mount the Docker socket, and run Traefik on a manager:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     command: [--providers.swarm=true]
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
//!     deploy: {placement: {constraints: [node.role == manager]}}
//! ```
//!
//! Alternatively, set `endpoint` to a socket proxy, which is a separate service that forwards requests to the Docker
//! socket.
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     command: ["--providers.swarm.endpoint=tcp://socket:2375"]
//!   socket:
//!     image: example/socket-proxy:1.0
//! ```
//!
//! ## Details
//!
//! A socket proxy must allow `SERVICES`, `TASKS` and `NETWORKS`. Since Traefik 2.11.29 and 3.5.1, it must also
//! allow `NODES`.
//!
//! ## Source
//!
//! Traefik's manual, "Docker Swarm" provider: `endpoint` is `unix:///var/run/docker.sock` by
//! default. Reported in traefik/traefik#1545.

use swarm_plan_core::image::is_socket_proxy;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::neighbors::is_certain;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked_sorted_list;
use crate::behavior::mounts::{could_mount, path_contains};
use crate::behavior::services::{
    backticked_name, command_line, has_unknown_variable, recognized_image, resolved_image_text,
};
use crate::behavior::traefik::{TraefikNode, TraefikProxy, labels_of, proxy_of};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Absence, Check, FailureScope, Group, Rule, RuleContext, RuleImpact,
};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-without-docker",
    summary: "Traefik cannot connect to Docker",
    group: Group::Network,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    covered_by: &[super::traefik_provider_mismatch::RULE.id],
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

const SOCKET: &str = "/var/run/docker.sock";

/// Reports a Traefik that can't reach the Docker API at the `endpoint` of its Swarm or Docker provider. Without that
/// option, it uses the default socket.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(proxy) = proxy_of(service, stack) else { return };
    let Some(provider) = proxy.provider().or_else(|| proxy.container_provider()) else { return };
    let Some(endpoint) = provider.get_non_empty("endpoint") else {
        return check_socket(SOCKET, proxy, provider, service, context);
    };

    match endpoint.written().split_once("://") {
        Some(("unix", path)) if !endpoint.is_unknown() => {
            check_socket(path, proxy, provider, service, context);
        }
        None if !endpoint.is_unknown() => report_no_scheme(proxy, endpoint, context),
        // An address such as `tcp://socket:2375` may lead to a proxy that denies parts of the API.
        _ => check_socket_proxy(proxy, endpoint, stack, context),
    }
}

fn report_no_scheme(proxy: &TraefikProxy, endpoint: &TraefikNode, context: &mut RuleContext) {
    let message = "Traefik will find no services, because its `endpoint` has no scheme";
    let place = endpoint.value_at.narrowed(context);
    let draft = context.draft().with_failure_scope(FailureScope::Nothing);
    let finding = draft.assuming_if(!proxy.is_known(), Assumption::Likely).report(place, message);
    endpoint.value_at.explain(finding).help("start it with `unix://` or `tcp://`");
}

/// Reports a Traefik whose `provider` connects to Docker through the Unix socket at the path `socket`, although its
/// service mounts nothing there. Traefik then finds no services.
///
/// The finding is at the provider's `endpoint`, or at the provider itself if that uses the default. It is less certain
/// if the image or the deploy may give Traefik other files than we see (`is_doubtful`).
fn check_socket(
    socket: &str,
    proxy: &TraefikProxy,
    provider: &TraefikNode,
    service: &Named<Service>,
    context: &mut RuleContext,
) {
    // `/var/run` is a link to `/run`.
    let path = proxy.absolute(socket);
    let paths = [path.replace("/var/run/", "/run/"), format!("/var{path}"), path];
    let has_socket = |socket: &String| {
        could_mount(service, socket)
            || service.volumes.iter().any(|it| path_contains(text(it.target.as_ref()), socket))
    };
    // Options that we can't see might name another endpoint.
    if proxy.is_open || paths.iter().any(has_socket) {
        return;
    }

    let written = provider.get_non_empty("endpoint").map_or(&provider.name_at, |it| &it.value_at);
    let place = written.narrowed(context);
    let finding = context
        .draft()
        .assuming_if(proxy.is_doubtful, Assumption::Likely)
        .report(place, "Traefik will find no services, because it cannot connect to Docker");

    let option = proxy.form.name(&format!("providers.{}.endpoint", provider.name));
    written.explain(finding).help(if socket == SOCKET {
        format!("mount `{SOCKET}`, or set {option}")
    } else {
        format!("mount `{SOCKET}` at the path that {option} names")
    });
}

/// Returns the parts of Docker's API that a proxy reads, as the variables of a socket proxy name them.
fn needs(proxy: &TraefikProxy) -> &'static [&'static str] {
    let version = proxy.version;
    let reads_nodes = version.is_since([3, 5, 1])
        || (version.major() == Some(2) && version.is_since([2, 11, 29]));
    match proxy.provider() {
        None => &["CONTAINERS"],
        Some(_) if reads_nodes => &["NETWORKS", "NODES", "SERVICES", "TASKS"],
        Some(_) => &["NETWORKS", "SERVICES", "TASKS"],
    }
}

/// Whether only the variables that we see decide what a socket proxy allows.
fn is_plain_socket_proxy(service: &Service) -> bool {
    const USUAL_MOUNTS: &[&str] = &["/run", "/var/run", "/tmp", "/etc/localtime", "/etc/timezone"];
    let is_usual_mount = |target: &str| USUAL_MOUNTS.iter().any(|it| path_contains(it, target));
    let may_have_own_config = || {
        command_line(service).next().is_some()
            || !service.configs.is_empty()
            || !service.volumes.iter().all(|it| is_usual_mount(text(it.target.as_ref())))
    };

    resolved_image_text(service).is_some_and(|it| is_socket_proxy(it))
        && !has_unknown_variable(service)
        && !may_have_own_config()
}

/// Returns the socket proxy that the `endpoint` of Traefik leads to.
fn socket_proxy_at<'a>(
    endpoint: &TraefikNode,
    proxy: &TraefikProxy,
    stack: &'a Stack,
    context: &RuleContext,
) -> Option<&'a Named<Service>> {
    let (_, address) = endpoint.written().split_once("://")?;
    let host = address.split([':', '/']).next()?;
    let call = context.calls_of(&proxy.service).iter().find(|it| it.host == host)?;
    let target = call.target().filter(|it| it.others.is_empty())?;
    target.service.find(stack).filter(|it| is_plain_socket_proxy(it))
}

/// Reports a socket proxy that denies parts of Docker's API which Traefik needs.
///
/// Such a proxy allows each part with a variable, such as `SERVICES=1`. `endpoint` is the option that points
/// Traefik at it.
fn check_socket_proxy(
    proxy: &TraefikProxy,
    endpoint: &TraefikNode,
    stack: &Stack,
    context: &mut RuleContext,
) {
    let Some(socket_proxy) = socket_proxy_at(endpoint, proxy, stack, context) else { return };
    let denied: Vec<_> =
        needs(proxy).iter().copied().filter(|it| denies(socket_proxy, it)).collect();
    if denied.is_empty() {
        return;
    }

    // For a service that is reached at its virtual address, Traefik looks at no task, so it may work without `NODES`
    // and `TASKS`.
    let needs_no_tasks = denied.iter().all(|it| matches!(*it, "NODES" | "TASKS"))
        && stack.services.iter().any(|service| {
            labels_of(service, stack).is_some_and(|it| it.virtual_address().is_some())
        });
    // The finding is also uncertain if Traefik may have other options or files than we see, if the socket proxy is a
    // private copy of the known image, or if the deploy may set all the denied variables differently.
    let is_doubtful = proxy.is_doubtful
        || proxy.is_open
        || needs_no_tasks
        || recognized_image(socket_proxy).is_some_and(|it| it.is_copy())
        || denied.iter().all(|it| deploy_may_change(socket_proxy, it, stack));

    let place = endpoint.value_at.narrowed(context);
    let name = backticked_name(socket_proxy);
    let denied = backticked_sorted_list(denied);
    let finding = context
        .draft()
        .with_failure_scope(FailureScope::Nothing)
        .assuming_if(is_doubtful, Assumption::Likely)
        .report(place, format!("Traefik will find no services, because {name} denies {denied}"));
    endpoint
        .value_at
        .explain(finding)
        .help(format!("set {denied} to `1` in the `environment` of {name}"));
}

/// Whether a socket proxy denies the part of the API that the variable `name` controls.
fn denies(guard: &Service, name: &str) -> bool {
    let Some(variable) = guard.environment.iter().find(|it| it.name.value == name) else {
        return true;
    };
    FieldValue::of(&variable.value).is(|it| matches!(it.as_str(), "" | "0" | "false"))
}

/// Whether the real deploy may give a variable of the socket proxy another value.
fn deploy_may_change(guard: &Service, name: &str, stack: &Stack) -> bool {
    guard
        .environment
        .iter()
        .find(|it| it.name.value == name)
        .and_then(|it| it.value.as_ref())
        .is_some_and(|it| !is_certain(it.place, stack))
}
