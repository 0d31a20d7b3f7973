//! Reports Traefik labels that are set on containers instead of the service.

use swarm_plan_core::image::releases::ReleaseRange;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::route::RouteFault;
use crate::behavior::services::known_replica_count;
use crate::behavior::traefik::{
    TraefikLabels, TraefikNode, TraefikProxy, arguments, is_label, is_traefik,
    traefik_routing_table,
};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::fixes::labels_to_deploy;

/// Reports Traefik labels under `labels`, which go on the containers. The Swarm provider only reads those of the
/// service, from `deploy.labels`.
///
/// If it is unknown which provider Traefik uses, the message is conditional, and only a service without Traefik labels
/// in `deploy.labels` is reported.
pub(super) fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(first) = service.labels.iter().find(|it| is_label(&it.name)) else { return };
    let table = traefik_routing_table(stack);
    let labels = TraefikLabels::read(&service.labels, ReleaseRange::default());
    let service_labels =
        table.views.iter().find_map(|it| it.entry(&service.name)).map(|it| &*it.labels);
    // Nothing is lost if these labels turn Traefik off, if `deploy.labels` may be enough, or if some Traefik may read
    // the labels of containers.
    if may_be_unneeded(&labels, service_labels) || may_read_containers(stack) {
        return;
    }

    let port_help = port_advice(service, &labels);
    // Moving the labels would take every route from a proxy that reads containers. A fix therefore needs a proxy
    // with the Swarm provider, and none with options that we can't see (`is_open`).
    let surely_uses_swarm_provider =
        table.proxies().any(|it| it.provider().is_some()) && table.proxies().all(|it| !it.is_open);
    let fault = RouteFault::ContainerLabels(service.name.value.clone());

    if surely_uses_swarm_provider {
        // The fix creates `deploy.labels`, and can't merge two sets of labels.
        let patch = if service_labels.is_none() {
            labels_to_deploy(context, service, is_label)
        } else {
            None
        };
        let finding = context
            .draft()
            .of_route_faults([fault])
            .report(
                first.name.place,
                "Traefik ignores labels under `labels`; it reads `deploy.labels`",
            )
            .note("Requests to this service will get `404 page not found`.")
            .help(format!("move the Traefik labels to `deploy.labels`{port_help}"))
            .fix(Patch::risky(patch, "move the labels to `deploy.labels`"));
        // It is an error if Traefik would certainly route to the service with the labels in the right place.
        if is_outage(service, &labels, stack) {
            finding.at_least(Severity::Error);
        }
    } else if service_labels.is_none() {
        let message =
            "if Traefik uses the Swarm provider, it ignores `labels` and needs `deploy.labels`";
        let help = format!(
            "move the Traefik labels to `deploy.labels` if Traefik uses the Swarm provider{port_help}"
        );
        context
            .draft()
            .of_route_faults([fault])
            .assuming(Assumption::Likely)
            .report(first.name.place, message)
            .help(help);
    }
}

/// Whether the `labels` of the containers may be turned off, or the `deployed` ones of the service may be enough.
fn may_be_unneeded(labels: &TraefikLabels, deployed: Option<&TraefikLabels>) -> bool {
    let may_be_off =
        labels.is_off() || labels.tree.child("enable").is_some_and(TraefikNode::is_unknown);
    let is_enough = |deployed: &TraefikLabels| {
        deployed.is_open
            || deployed.is_off()
            || deployed.router().is_some()
            || labels.router().is_none()
    };
    may_be_off || deployed.is_some_and(is_enough)
}

/// Whether some Traefik may read the labels of containers.
fn may_read_containers(stack: &Stack) -> bool {
    let may_read = |it: &TraefikProxy| it.container_provider().is_some() || it.has_unknown_flag;
    traefik_routing_table(stack).proxies().any(may_read)
        || stack.services.iter().any(|it| is_unnamed_reader(it))
}

/// Returns the labels of the containers, and then those of the service.
fn all_labels(service: &Service) -> impl Iterator<Item = &Named<Text>> {
    service.labels.iter().chain(service.deploy.iter().flat_map(|it| &*it.labels))
}

/// Returns the end of the help. Traefik finds the port of a container by itself, but not that of a service.
fn port_advice(service: &Service, labels: &TraefikLabels) -> &'static str {
    let mut names = all_labels(service).map(|it| it.name.to_ascii_lowercase());
    let has_port = names.any(|it| matches!(it.rsplit('.').next(), Some("port" | "url")));
    if has_port || labels.router().is_none() {
        ""
    } else {
        "; also add `traefik.http.services.NAME.loadbalancer.server.port=PORT`"
    }
}

/// Whether Traefik would certainly route to the service if its labels were in the right place.
fn is_outage(service: &Named<Service>, labels: &TraefikLabels, stack: &Stack) -> bool {
    let table = traefik_routing_table(stack);
    let all: Vec<_> = all_labels(service).cloned().collect();
    labels.router().is_some()
        && known_replica_count(service) != Some(0)
        && table.proxies().all(TraefikProxy::is_known)
        && table.views.iter().any(|it| it.would_read(&all))
}

/// Whether a service has the flags of a Traefik that reads containers, although its image has another name.
fn is_unnamed_reader(service: &Service) -> bool {
    let has = |start: &str| arguments(service).any(|(option, _)| option.starts_with(start));
    has("providers.docker") && !has("providers.docker.swarmmode") && !is_traefik(service)
}
