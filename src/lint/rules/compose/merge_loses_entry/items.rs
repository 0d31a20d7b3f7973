//! Reports list items that a later item with the same name overrides.

use rustc_hash::FxHashMap;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::yaml::Node;

use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::rules::framework::rule::RuleContext;

/// Reports a variable or label that one list sets twice with different values, as in
/// `environment: [LOG_LEVEL=info, LOG_LEVEL=debug]`. Docker uses only the last one.
pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    for file in &stack.files {
        let services = file.document.root.get("services").and_then(Node::as_map);
        for service in services.iter().flat_map(|it| &it.entries) {
            let deploy = service.node.get("deploy");
            let lists = [
                service.node.get("environment"),
                service.node.get("labels"),
                deploy.and_then(|it| it.get("labels")),
            ];
            // A list that is included through an alias is reported at its anchor.
            for list in lists.into_iter().flatten().filter(|it| it.place.via.is_none()) {
                report_overwritten_items(list.as_list().unwrap_or_default(), context);
            }
        }
    }
}

/// Reports a name that has different values in one list of `NAME=VALUE` items, such as two labels
/// `traefik.http.routers.web.middlewares`. Docker converts the list to a mapping, so only the last value survives.
fn report_overwritten_items(items: &[Node], context: &mut RuleContext) {
    // The last item wins, so going backwards meets the value that Docker uses first.
    let mut winners: FxHashMap<&str, (&str, &Node)> = FxHashMap::default();
    for item in items.iter().rev() {
        let Some(text) = item.as_text() else { continue };
        let (name, value) = text.split_once('=').unwrap_or((text, ""));
        let Some((kept, winning_item)) = winners.get(name) else {
            winners.insert(name, (value, item));
            continue;
        };

        if *kept != value {
            // Traefik expects one comma-separated list of middlewares.
            let help = if name.ends_with(".middlewares") {
                format!(
                    "write both values in one item: {}",
                    backticked_snippet(&format!("{name}={value},{kept}"))
                )
            } else {
                "remove the value that you do not need".to_owned()
            };

            context
                .report(
                    context.known_part(item.place, name),
                    format!("a later item replaces the value of {}", backticked(name)),
                )
                .related(winning_item.span(), "Docker uses this value")
                .help(help);
        }
    }
}
