//! Sums up a safe order of updates in one sentence, for `diff` and `plan`.

use swarm_plan_core::swarm::facts::SpecFacts;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::rules::shared::order::Dependencies;

use crate::review::text::join_at_most;

/// The most steps in a sentence, and the most services in each.
const MAX_STEPS: usize = 12;
const MAX_NAMES: usize = 4;

/// Suggests an order for the services that depend on each other, such as "To be safe, deploy db before api". Each of
/// the `steps` has the full names of services that can be deployed together. Returns `None` if no order is needed.
///
/// Unless the services are `known_to_change`, the advice is for a later deploy, as in "… if both change".
pub(crate) fn order_sentence(
    steps: &[Vec<&str>],
    dependencies: &Dependencies,
    stack: &str,
    facts: &SpecFacts,
    known_to_change: bool,
) -> Option<String> {
    let steps = dependencies.without_independent(steps);
    let namespace = Namespace(stack);
    // `shop_db` is shortened to `db`, except next to the services of other stacks, where that would be ambiguous.
    let is_one_stack = steps.iter().flatten().all(|it| namespace.key_of(it).is_some());
    let describe = |names: &Vec<&str>| {
        let keys: Vec<&str> = names
            .iter()
            .map(|name| facts.shown_name(name))
            .map(|name| if is_one_stack { namespace.strip(name) } else { name })
            .collect();
        join_at_most(&keys, MAX_NAMES, "and")
    };

    let mut shown: Vec<String> = steps.iter().take(MAX_STEPS).map(describe).collect();
    if steps.len() > MAX_STEPS {
        shown.push("the rest (use --format json)".to_owned());
    }

    let is_pair = steps.iter().flatten().count() == 2;
    let advice = match &shown[..] {
        [] | [_] => return None,
        [first, second] if is_pair && !known_to_change => {
            return Some(format!("Deploy {first} before {second} if both change."));
        }
        _ if !known_to_change => {
            let order = shown.join(", then ");
            return Some(format!("If several services change, first deploy {order}."));
        }
        [first, second] if is_pair => format!("To be safe, deploy {first} before {second}"),
        _ => {
            let numbered: Vec<_> = shown
                .iter()
                .zip(1..)
                .map(|(names, number)| format!("({number}) {names}"))
                .collect();
            format!(
                "To be safe, split the changes into separate deploys, in this order: {}",
                numbered.join("; ")
            )
        }
    };
    Some(format!("Swarm updates services in parallel, even if one depends on another. {advice}."))
}
