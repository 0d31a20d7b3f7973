//! Detects an application that uses a Docker API version that your Docker Engine no longer supports.
//!
//! ## Why
//!
//! Docker 29 rejects API versions older than 1.44 (or older than 1.40, since Docker 29.3). Applications that
//! request such a version get an error like `client version 1.24 is too old`.
//!
//! For example, Traefik releases before 2.11.31 and 3.6.1 always request API version 1.24. After you upgrade
//! Docker, Traefik can't discover your services, and their routes return 404.
//!
//! ## Example
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, engine: 29.0.2}
//!   m2: {role: manager, engine: 29.0.2}
//!   m3: {role: manager, engine: 29.0.2}
//! ```
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.5
//!     command: [--providers.swarm.endpoint=tcp://docker.example.org:2375]
//! ```
//!
//! ## Fix
//!
//! Upgrade the application:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: [--providers.swarm.endpoint=tcp://docker.example.org:2375]
//! ```
//!
//! As a temporary workaround, set `"min-api-version": "1.24"` in `/etc/docker/daemon.json` on the node.
//!
//! ## Details
//!
//! This rule also covers the affected releases of Portainer and Watchtower, and services that request an old
//! version through `DOCKER_API_VERSION`.
//!
//! The finding is info-level if swarm-plan doesn't know your Docker version. To check against a specific version,
//! run `swarm-plan check --engine VERSION`.
//!
//! ## Source
//!
//! Reported in traefik/traefik#12253, portainer/portainer#12925 and containrrr/watchtower#2124.

use swarm_plan_core::image::RecognizedImage;
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::nodes::SwarmNodes;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::release::Version;

use crate::behavior::execution;
use crate::behavior::services::{
    backticked_name, has_unknown_variable, recognized_image, service_report_location,
};
use crate::behavior::traefik::effective_startup_options;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::placement::placing::nodes_matching_constraints;
use crate::rules::shared::engines::{self, describe_node_engine};
use crate::rules::shared::inventory_facts::managers;
use crate::rules::shared::socket::has_socket;

pub(crate) const RULE: Rule = Rule {
    id: "docker-api-too-old",
    summary: "application requests an API version that Docker rejects",
    group: Group::Placement,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Service(check_without_nodes), Check::Placement(check)]),
    formerly: &["traefik-too-old"],
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Releases of Docker, the newest first, each with the oldest version of the API that it accepts by default.
const OLDEST_API: [(Version, Version); 3] = [
    (Version(29, 3, 0), Version(1, 40, 0)),
    (Version(29, 0, 0), Version(1, 44, 0)),
    (Version(25, 0, 0), Version(1, 24, 0)),
];

const VARIABLE: &str = "DOCKER_API_VERSION";

/// The fixed version of the API that a service requests.
struct Request {
    version: Version,
    /// The image or the variable that decides it.
    place: ValueLocation,
    help: String,
}

impl Request {
    /// Returns the fixed version of Docker's API that a service requests, if there is one. It is either built into a
    /// known release of the program, as 1.24 is in Traefik 3.5, or set in `DOCKER_API_VERSION`.
    fn of(service: &Named<Service>, stack: &Stack) -> Option<Self> {
        let variable = service.environment.iter().find(|it| it.name.value == VARIABLE);
        let may_be_set = || variable.is_some() || has_unknown_variable(service);
        let fixed = recognized_image(service)
            .and_then(|known| Some((known, known.program().api(known.tag)?)));
        // In some programs, such as Watchtower, the built-in version is only a default that the variable replaces.
        if let Some((known, api)) = fixed
            && (!api.is_default || !may_be_set())
        {
            let version = Version::read(&api.version)?;
            // Without a way to reach Docker, as for a Traefik that only reads files, the program sends no request.
            if !uses_docker(service, stack) {
                return None;
            }

            // `before` is the first release without this fixed version. If there is none, suggest 1.44, the oldest
            // version of the API that every Docker 29 accepts.
            let help = match &api.before {
                Some(release) => update_help(&known, release),
                None => format!("set `{VARIABLE}` to `1.44`, which needs Docker 25"),
            };
            return Some(Self { version, place: service_report_location(service), help });
        }

        let FieldValue::Known(value) = FieldValue::of(&variable?.value) else { return None };
        let help = format!("set `{VARIABLE}` to `1.44`, which needs Docker 25, or remove it");
        Some(Self { version: Version::read(value)?, place: value.place, help })
    }

    fn is_refused_by(&self, engine: Version) -> bool {
        OLDEST_API
            .iter()
            .find(|(release, _)| *release <= engine)
            .is_some_and(|(_, oldest)| self.version < *oldest)
    }

    fn report(
        self,
        service: &Named<Service>,
        refuser: &str,
        doubt: Option<Assumption>,
        context: &mut RuleContext,
    ) {
        let version = self.version;
        let message = format!(
            "{} requests version {version} of the API, which {refuser} rejects",
            backticked_name(service)
        );
        context
            .draft()
            .assuming(doubt)
            .report(self.place, message)
            .note(format!("Docker answers \"client version {version} is too old\"."))
            .help(self.help);
    }

    /// Reports the request as info if some release of Docker refuses it.
    fn report_for_any(self, service: &Named<Service>, context: &mut RuleContext) {
        let [(docker_29_3, _), (docker_29_0, _), _] = OLDEST_API;
        if self.is_refused_by(docker_29_3) {
            self.report(service, "Docker 29", Some(Assumption::Possible), context);
        } else if self.is_refused_by(docker_29_0) {
            self.report(service, "Docker 29 before 29.3", Some(Assumption::Possible), context);
        }
    }
}

/// Says to update a program to `release`, and what a new major version costs.
fn update_help(known: &RecognizedImage, release: &str) -> String {
    let title = known.title();
    let major = release.split('.').next().unwrap_or_default();
    let is_jump = known.major().is_some_and(|it| major.parse() != Ok(it));
    let cost =
        if is_jump { ", and migrate its settings and labels to that major version" } else { "" };
    format!("update {title} to {release} or a newer {major}.x{cost}")
}

fn check_without_nodes(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    if matches!(stack.context.nodes, SwarmNodes::Known { .. }) {
        return;
    }
    let Some(request) = Request::of(service, stack) else { return };
    match stack.context.engine {
        Some(engine) if request.is_refused_by(engine) => {
            request.report(service, &format!("Docker {engine}"), None, context);
        }
        Some(_) => {}
        None => request.report_for_any(service, context),
    }
}

/// Reports a service that requests a version of Docker's API which one of the known nodes rejects as too old.
fn check(service: &Named<Service>, deployment: &StackOnCluster, context: &mut RuleContext) {
    let cluster = deployment.cluster;
    if cluster.nodes.is_empty() {
        return;
    }
    let Some(request) = Request::of(service, deployment.stack) else { return };

    // A mounted socket leads to the node of the task. An address on the network is assumed to lead to a manager.
    let nodes = if has_socket(service) {
        nodes_matching_constraints(service, cluster)
    } else {
        managers(cluster)
    };
    let refusing = nodes
        .iter()
        .find(|node| engines::version(node).is_some_and(|version| request.is_refused_by(version)));
    if let Some(node) = refusing {
        request.report(service, &describe_node_engine(node), None, context);
    } else if nodes.iter().all(|it| it.engine.is_none()) {
        // None of these nodes has a known version, so this only says which releases of Docker would reject it.
        request.report_for_any(service, context);
    }
}

/// Whether a service has the socket of Docker, or the address of its API.
fn uses_docker(service: &Named<Service>, stack: &Stack) -> bool {
    let words = execution::command_words(service);
    // This command of Traefik 1 only saves its options.
    if words.iter().any(|it| it.value == "storeconfig") {
        return false;
    }
    has_socket(service)
        || effective_startup_options(service, stack)
            .iter()
            .any(|(it, _)| it.contains("docker.endpoint=") || it.contains("swarm.endpoint="))
        || words.iter().any(|it| it.starts_with("tcp://"))
        || service.environment.iter().any(|it| it.name.value == "DOCKER_HOST")
}
