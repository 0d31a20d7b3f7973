//! Reports Caddy labels on containers, which Caddy can see only on its own node.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::could_start_with;
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::keyword::ServiceMode;

use crate::behavior::constraints::has_unknown_constraint;
use crate::behavior::services::has_one_node;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::caddy::{is_label, proxies};
use crate::rules::shared::fixes::labels_to_deploy;

/// Reports Caddy labels under `labels` instead of `deploy.labels`. They end up on the container, so they work only
/// if a proxy runs on the same node.
pub(super) fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(first) = service.labels.iter().find(|it| is_label(&it.name.value)) else { return };
    // With Caddy labels in both places, the service already has some where every proxy reads them.
    let mut deploy_labels = service.deploy.iter().flat_map(|it| &it.labels);
    if deploy_labels.any(|it| is_label(&it.name.value) || could_start_with(&it.name, "caddy")) {
        return;
    }

    let proxies = proxies(stack);
    // The labels work if a proxy is taken to run on each node of the service, as a global one without constraints does.
    if proxies.iter().any(|it| shares_node(it.service(), service, stack)) {
        return;
    }

    let patch = labels_to_deploy(context, service, is_label);
    // Equal constraints that don't name one node, such as `node.role == manager`, may still leave only one. The finding
    // is then only info, as it is if no proxy is in sight.
    let may_share_node = |proxy: &Service| {
        !constraints(proxy).is_empty() && constraints(proxy) == constraints(service)
    };
    let may_be_read = proxies.iter().all(|it| may_share_node(it.service()));

    context
        .draft()
        .assuming_if(may_be_read, Assumption::Possible)
        .report(first.name.place, "Caddy reads `labels` only of containers on its own node")
        .help("move the Caddy labels to `deploy.labels`")
        .fix(Patch::risky(patch, "move the labels to `deploy.labels`"));
}

/// Whether Caddy is taken to run on each node of a service.
fn shares_node(proxy: &Named<Service>, service: &Named<Service>, stack: &Stack) -> bool {
    let are_both_pinned = [proxy, service]
        .iter()
        .all(|it| stack.context.nodes.has_several_nodes_for(it) == HoldsOnNodes::No);
    let may_be_pinned_together =
        are_both_pinned && (has_unknown_constraint(proxy) || has_unknown_constraint(service));
    let may_run_everywhere =
        proxy.mode().may_be(|it| ServiceMode::parse(it) == Some(ServiceMode::Global))
            && constraints(proxy).is_empty();
    let has_same_node = has_one_node(proxy) && constraints(proxy) == constraints(service);

    std::ptr::eq(proxy, service) || may_be_pinned_together || may_run_everywhere || has_same_node
}

/// The placement constraints of a service, without spaces.
fn constraints(service: &Service) -> Vec<String> {
    let written = service.deploy.iter().flat_map(|it| &it.placement.constraints);
    written.map(|it| it.value.replace(' ', "")).collect()
}
