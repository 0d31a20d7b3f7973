//! Reports Traefik labels that are set on containers instead of the service.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::Field;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::fixes::labels_to_deploy;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::Findings;
use crate::rules::traefik::{could_have_label, could_read_containers, labels, readers};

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
    if readers(stack).any(|it| it.1.containers.is_some())
        || stack.services.iter().any(|it| could_read_containers(it))
    {
        return;
    }
    let is_meant = |it: &str| it.to_ascii_lowercase().starts_with("traefik.");
    let patch = labels_to_deploy(found, service, is_meant);
    found
        .report(first.name.place, "Traefik ignores labels under `labels`; it reads `deploy.labels`")
        .note("Requests to this service get `404 page not found`.")
        .help("move the Traefik labels to `deploy.labels`")
        .fix(Patch::risky(patch, "move the labels to `deploy.labels`"));
}
