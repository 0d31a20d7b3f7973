//! Routers that two services define.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::Text;

use crate::rules::framework::rule::Findings;
use crate::rules::traefik::{of_service, router};
use crate::rules::words::code;
use rustc_hash::FxHashMap;

pub(super) fn check(stack: &Stack, found: &mut Findings) {
    let mut rules: FxHashMap<String, (&str, &Named<Text>)> = FxHashMap::default();
    for service in &stack.services {
        for label in of_service(service) {
            let name = label.name.value.to_ascii_lowercase();
            let Some((router, "rule")) = router(&name) else { continue };
            if label.value.place.is_unset() {
                continue;
            }
            let own = service.name.value.as_str();
            // The key includes the protocol, so TCP and HTTP routers never conflict.
            let Some((first, other)) = rules.get(&name) else {
                rules.insert(name, (own, label));
                continue;
            };
            if *first == own || other.value.value == label.value.value {
                continue;
            }
            found
                .report(
                    label.name.place,
                    format!(
                        "{} and {} define the router {} differently",
                        code(first),
                        code(own),
                        code(router)
                    ),
                )
                .related(other.name.span(), "the other definition")
                .note("Traefik then ignores the router.")
                .help("use a different name for each router");
        }
    }
}
