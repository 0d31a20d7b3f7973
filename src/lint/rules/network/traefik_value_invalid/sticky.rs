//! A label turns on sticky sessions, but not the cookie that they need.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::services::{backticked_name, has_several_tasks};
use crate::behavior::traefik::labels_of;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{FailureScope, RuleContext};

/// Reports the label `loadbalancer.sticky=true`, which has no effect without `sticky.cookie`. That only matters if the
/// service has several tasks.
pub(super) fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    if !has_several_tasks(service, stack) {
        return;
    }
    // A label with an unknown name (`is_open`) may set the cookie, and `traefik.enable=false` turns all labels off.
    let Some(labels) = labels_of(service, stack).filter(|it| !it.is_open && !it.is_off()) else {
        return;
    };

    for sticky in labels.balancers().filter_map(|it| it.node.get("loadbalancer.sticky")) {
        if sticky.children.is_empty() && sticky.text() == Some("true") {
            let message = format!(
                "Traefik sets no cookie, so it does not keep a client on one task of {}",
                backticked_name(service)
            );
            context
                .draft()
                // The route still works, only without sticky sessions.
                .downgrade_to(Severity::Warning)
                .with_failure_scope(FailureScope::Nothing)
                .report(sticky.name_at.place, message)
                .help("replace `sticky` with `sticky.cookie` in this label");
        }
    }
}
