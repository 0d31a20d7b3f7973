//! Routers, services and hosts that another stack of the swarm defines too. Traefik has one set of
//! names for the whole swarm.

use rustc_hash::FxHashSet;
use swarm_plan_core::source::{Named, Place};
use swarm_plan_core::stack::field::Field;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::neighborhood::Key;
use swarm_plan_core::stack::neighbors::{NeighborService, NeighborStack, is_certain};
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::rule::Findings;
use crate::rules::framework::subject::Subject;
use crate::rules::traefik::{of_service, router};
use crate::rules::words::code;

/// Something that only one stack can define.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Claim {
    /// A router, by its protocol and name.
    Router(String, String),
    /// A service, by its protocol and name.
    Service(String, String),
    /// The rule of a router, with its entry points and its priority.
    Rule([String; 3]),
}

/// Returns what the labels of a service define, each with its label. `is_certain` says whether the
/// variables of a value are known.
fn claims<'a>(
    service: &'a Service,
    is_certain: &dyn Fn(Place) -> bool,
) -> Vec<(Claim, &'a Named<Text>)> {
    let labels = of_service(service);
    let mut found = Vec::new();
    for label in labels.iter().filter(|it| !Field::of(&it.name).is_unknown()) {
        let name = label.name.value.to_ascii_lowercase();
        let parts: Vec<&str> = name.splitn(5, '.').collect();
        let [_, protocol, section, own, _] = parts[..] else { continue };
        if section == "services" {
            found.push((Claim::Service(protocol.to_owned(), own.to_owned()), *label));
        } else if router(&name).is_some_and(|it| it.1 == "rule") {
            found.push((Claim::Router(protocol.to_owned(), own.to_owned()), *label));
            let option = |key: &str| {
                let key = format!("{}{key}", name.trim_end_matches("rule"));
                let label = labels.iter().find(|it| it.name.eq_ignore_ascii_case(&key));
                label.map(|it| it.value.value.clone()).unwrap_or_default()
            };
            if is_certain(label.value.place) && label.value.contains("Host(") {
                found.push((Claim::Rule(["rule", "entrypoints", "priority"].map(option)), *label));
            }
        }
    }
    found.retain(|it| is_certain(it.1.name.place));
    found
}

impl Claim {
    /// Returns a text that tells it from other claims.
    fn name(&self) -> String {
        match self {
            Self::Router(protocol, name) => format!("router {protocol} {name}"),
            Self::Service(protocol, name) => format!("service {protocol} {name}"),
            Self::Rule(parts) => format!("rule {}", parts.join(" ")),
        }
    }
}

impl Key for Claim {
    fn of_service(_: &NeighborStack, it: &NeighborService) -> Vec<Self> {
        claims(&it.service, &|it| !it.is_interpolated()).into_iter().map(|it| it.0).collect()
    }
}

pub(super) fn check(stack: &Stack, found: &mut Findings) {
    let others = stack.neighborhood();
    if others.is_alone() {
        return;
    }
    for service in &stack.services {
        // One copied block of labels is one mistake.
        let mut reported = FxHashSet::default();
        for (claim, label) in claims(service, &|it| is_certain(it, stack)) {
            let other = others.services(claim.clone()).next().map(|it| it.stack.name.as_str());
            let Some(other) = other.filter(|it| reported.insert(*it)) else {
                continue;
            };
            let (what, effect) = match &claim {
                Claim::Router(_, name) => (
                    format!("the router {}", code(name)),
                    "Traefik ignores a router that has two different definitions.",
                ),
                Claim::Service(_, name) => (
                    format!("the Traefik service {}", code(name)),
                    "Traefik then sends requests to the tasks of both stacks, or of neither.",
                ),
                Claim::Rule(_) => (
                    "a router with the same rule".to_owned(),
                    "Only one of the stacks gets the requests.",
                ),
            };
            let subject = Subject::shared(claim.name(), [&*stack.surroundings.stack_name, other]);
            let finding = found
                .draft()
                .about(subject)
                .report(label.name.place, format!("the stack {} also defines {what}", code(other)));
            finding.service = Some(service.name.value.clone());
            finding.note(effect).help("give each stack its own routers, services and hosts");
        }
    }
}
