//! Detects a network that more than one stack tries to create.
//!
//! ## Why
//!
//! A network with an explicit `name` belongs to the first stack that creates it. If another stack defines a network
//! with the same name, its deployment fails because the network already exists. It also fails if the deploy script
//! first creates the network with `docker network create`.
//!
//! ## Example
//!
//! ```yaml blog.yml
//! services:
//!   blog:
//!     image: example/blog:4.2
//!     networks: [proxy]
//! networks:
//!   proxy: {name: proxy}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [proxy]
//! networks:
//!   proxy: {name: proxy}
//! ```
//!
//! ## Fix
//!
//! Let one stack create the network, and mark it as `external` in the others:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [proxy]
//! networks:
//!   proxy: {name: proxy, external: true}
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/command/stack/swarm/deploy_composefile.go`.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::neighborhood::NeighborKey;
use swarm_plan_core::stack::neighbors::{NeighborStack, SameSwarmEvidence, created};
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::message_format::backticked;
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, FailureScope, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::claims::second_is_refused;
use std::collections::BTreeSet;

pub(crate) const RULE: Rule = Rule {
    id: "network-of-another-stack",
    summary: "network already belongs to another stack",
    group: Group::Swarm,
    severity: Severity::Error,
    impact: RuleImpact::StopsDeploy,
    check: Check::Stack(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

/// A use of a network by a stack. Each variant holds the network's name or key.
#[derive(PartialEq, Eq, Hash)]
enum Use {
    /// It creates the network with this explicit `name`.
    Creates(String),
    /// It creates the network with its own name before this key.
    Prefixes(String),
    Joins(String),
}

impl NeighborKey for Use {
    fn of_stack(stack: &NeighborStack) -> Vec<Self> {
        let joined =
            stack.services.iter().flat_map(|it| &it.names).map(|(network, _)| network.as_str());
        let joined: BTreeSet<&str> = joined.collect();
        let keys = joined.iter().filter_map(|name| {
            let key = Namespace(&stack.name).key_of(name)?;
            stack.creates(name).then_some(key)
        });
        (stack.networks.iter().cloned().map(Self::Creates))
            .chain(keys.map(|it| Self::Prefixes(it.to_owned())))
            .chain(joined.iter().map(|it| Self::Joins((*it).to_owned())))
            .collect()
    }
}

/// Reports a network with an explicit `name` that another stack creates too, so that the second deploy fails. It also
/// runs the rule's two other checks.
fn check(stack: &Stack, context: &mut RuleContext) {
    check_prefixes(stack, context);
    check_script(stack, context);
    for name in created(stack) {
        let mut creators = stack.neighborhood().stacks(Use::Creates(name.value.clone()));
        let Some((other, evidence)) = creators.next() else { continue };

        let stacks = [&*stack.context.stack_name, &*other.name];
        let subject = FindingSubject::shared(name.value.clone(), stacks);
        let message = format!(
            "{} also creates the network {}",
            backticked(&other.file),
            backticked(&name.value)
        );
        // `Named` is the weakest evidence, which only suggests that both stacks run in one swarm.
        let is_same_swarm = evidence > SameSwarmEvidence::Named;
        let finding = second_is_refused(context, subject, is_same_swarm, name, message);
        finding.help("add `external: true` in the stack that is deployed second, and keep only `name` next to it");

        context.quote_docker(format!(
            "failed to create network {0}: Error response from daemon: network with name \
             {0} already exists",
            name.value
        ));
    }
}

/// Returns a stack of the swarm whose deploy creates the network with this name.
pub(crate) fn creator<'a>(network: &str, stack: &'a Stack) -> Option<&'a NeighborStack> {
    let keys = [Use::Creates(network.to_owned()), Use::Joins(network.to_owned())];
    let users = keys.into_iter().flat_map(|it| stack.neighborhood().stacks(it));
    users.map(|(other, _)| other).find(|it| it.creates(network))
}

/// Reports a network that the stack defines, although its deploy script has just created it.
fn check_script(stack: &Stack, context: &mut RuleContext) {
    let own = stack.networks.iter().filter(|it| it.external.is_none());
    for network in own {
        let name = network.real_name(&stack.context.stack_name);
        let mut commands = stack.context.builds.networks.iter();
        // Docker takes a network for the stack's own if the label `com.docker.stack.namespace` has the stack's name.
        // Assume that a command with that label sets this name.
        let Some(command) = commands.find(|it| it.name == name && !it.has_stack_label) else {
            continue;
        };
        // The deploy only creates the networks that a service uses.
        if !stack.services.iter().any(|it| it.is_on_network(&network.name)) {
            continue;
        }

        // If the stack has created the network before, only the command fails, which a script can tolerate.
        context
            .draft()
            .assuming(Assumption::Likely)
            .report(&network.name, format!("{} creates the network {} before the stack does", command.location, backticked(&name)))
            .note("Docker refuses to deploy a stack if one of its networks exists and does not belong to it.")
            .help(
                Help::from(format!("declare it with only `external: true` and `name: {name}`"))
                    .or(Help::from("remove the command").provided("it has not created the network yet")),
            );
    }
}

/// Reports an external network whose name lacks the prefix of the stack that creates it.
///
/// For example, this stack expects `proxy`, but the stack `edge` defines that key, and so creates `edge_proxy`.
fn check_prefixes(stack: &Stack, context: &mut RuleContext) {
    let first_stack_that =
        |key: Use| stack.neighborhood().stacks(key).next().map(|(other, _)| other);
    for network in stack
        .networks
        .iter()
        .filter(|network| FieldValue::of(network.external.as_ref()).is(|external| *external))
    {
        let FieldValue::Known(name) = FieldValue::of(network.value.name.as_ref()) else { continue };
        let Some(other) = first_stack_that(Use::Prefixes(name.value.clone())) else { continue };
        // If other stacks expect the same name, someone creates it by hand.
        if first_stack_that(Use::Joins(name.value.clone())).is_some() {
            continue;
        }

        let file = backticked(&other.file);
        let real = Namespace(&other.name).qualify(&name.value);
        context.draft().with_failure_scope(FailureScope::Deploy).assuming(Assumption::Likely).report(network.name.place, format!("{file} creates {}, not {}", backticked(&real), backticked(name)))
            .note("Docker puts the name of the stack before the name of each network that it creates.")
            .help(format!("add `name: {real}`"));
    }
}
