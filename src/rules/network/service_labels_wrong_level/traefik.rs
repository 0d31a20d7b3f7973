//! Reports Traefik labels that are set on containers instead of the service.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::Field;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::fixes::labels_to_deploy;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::Findings;
use crate::rules::reach::Proxy;
use crate::rules::traefik::{
    could_have_label, could_read_containers, labels, may_read_containers, reads_containers,
};

pub(super) fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let seen = service.deploy.iter().any(|it| labels(&it.labels).next().is_some())
        || could_have_label(service, "traefik.");
    let Some(first) = labels(&service.labels).next().filter(|_| !seen) else { return };
    if first.name.value.eq_ignore_ascii_case("traefik.enable")
        && Field::of(&first.value).may_be(|it| it == "false")
    {
        return;
    }
    // Without swarm mode, Traefik does read container labels.
    if stack.services.iter().any(|it| reads_containers(it) || could_read_containers(it)) {
        return;
    }
    let is_meant = |it: &str| it.to_ascii_lowercase().starts_with("traefik.");
    // Moving the labels would take every route from such a proxy.
    let is_doubtful =
        stack.services.iter().chain(Proxy::Traefik.around(stack)).any(|it| may_read_containers(it));
    let patch = labels_to_deploy(found, service, is_meant).filter(|_| !is_doubtful);
    let help = if is_doubtful {
        "if Traefik uses its provider for Swarm, move the Traefik labels to `deploy.labels`"
    } else {
        "move the Traefik labels to `deploy.labels`"
    };
    found
        .report(first.name.place, "Traefik ignores labels under `labels`; it reads `deploy.labels`")
        .note("Requests to this service get `404 page not found`.")
        .help(help)
        .fix(Patch::risky(patch, "move the labels to `deploy.labels`"));
}
