//! Finds the declared network that a service needs in place of an undeclared one.

use std::collections::BTreeSet;

use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::CallTarget;
use crate::behavior::calls::networks::{DEFAULT_NETWORK, SwarmName, swarm_name};
use crate::behavior::message_format::backticked_short_list;
use crate::rules::framework::rule::RuleContext;

/// The networks that lead to the services which the users of an undeclared network call, but cannot reach.
pub(super) struct IntendedNetwork<'a> {
    keys: BTreeSet<&'a str>,
    called: BTreeSet<&'a str>,
}

impl<'a> IntendedNetwork<'a> {
    /// Finds the networks that the services on the `undeclared` one should use instead, to reach the services that they
    /// call. For example, `web` is on an undeclared `data`, but calls `db`, which is on `backend`.
    ///
    /// Returns `None` if its users call each other, so that declaring it would do, or if no other network would repair
    /// a call.
    pub(super) fn instead_of(undeclared: &str, context: &RuleContext<'a>) -> Option<Self> {
        let stack = context.stack()?;
        let mut found = Self { keys: BTreeSet::new(), called: BTreeSet::new() };

        for caller in stack.services.iter().filter(|it| it.is_on_network(undeclared)) {
            let calls = context.calls_of(caller).iter().filter(|it| it.is_connection());
            for target in calls.filter_map(|it| it.target()) {
                let Some(called) = target.service.find(stack) else { continue };
                // A call of a service to itself says nothing about the network that it needs.
                if !target.is_in_other_stack && called.name.value == caller.name.value {
                    continue;
                }
                if called.is_on_network(undeclared) {
                    return None;
                }

                let keys = keys_leading_to(called, target, stack);
                // The call fails if the caller is on none of the networks that lead to its target.
                if !keys.is_empty() && !keys.iter().any(|it| caller.is_on_network(it)) {
                    found.keys.extend(keys);
                    found.called.insert(&target.service.service);
                }
            }
        }
        (!found.keys.is_empty()).then_some(found)
    }

    /// Returns the advice to use these networks.
    pub(super) fn advice(&self) -> String {
        let keys = backticked_short_list(self.keys.iter().copied());
        let called = backticked_short_list(self.called.iter().copied());
        match (self.keys.len(), self.called.len()) {
            (1, _) => format!("use {keys}, which leads to {called}"),
            (_, 1) => format!("use one of {keys}, which lead to {called}"),
            _ => format!("use those of {keys} that are needed to reach {called}"),
        }
    }
}

/// Returns the keys of the stack's networks that the `called` service is on.
fn keys_leading_to<'a>(called: &Service, target: &CallTarget, stack: &'a Stack) -> Vec<&'a str> {
    let declared = stack.networks.iter().map(|it| it.name.as_str());
    if target.is_in_other_stack {
        // Only a network with a fixed name can be that of another stack.
        let is_shared = |key: &&str| {
            matches!(swarm_name(key, stack), SwarmName::Exact(name)
                if called.is_on_network(name) || called.is_on_network(key))
        };
        return declared.filter(is_shared).collect();
    }

    let keys: BTreeSet<_> = declared.chain([DEFAULT_NETWORK]).collect();
    keys.into_iter().filter(|it| called.is_on_network(it)).collect()
}
