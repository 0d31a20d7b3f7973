//! Stack does not survive a failure that `survive` names.
//!
//! ## Why
//!
//! `survive` in the settings names the failures that the stack must survive, such as `any-node`,
//! `any-zone` or the name of a node. After this failure, some tasks stay pending, are not replaced,
//! or start without the data that is on the failed node.
//!
//! ## Example
//!
//! ```toml settings.toml
//! [plan]
//! survive = ["any-node"]
//! ```
//!
//! ```yaml nodes.yml
//! nodes:
//!   w1: {cpus: 2}
//!   w2: {cpus: 2}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       replicas: 3
//!       resources:
//!         reservations: {cpus: "1"}
//! ```
//!
//! ## Fix
//!
//! Keep enough resources free for the tasks of one more node, allow more nodes, or store the data
//! where every node can use it:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       replicas: 2
//!       resources:
//!         reservations: {cpus: "1"}
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/orchestrator/replicated` and `manager/scheduler`.

use crate::diagnostic::Severity;
use crate::plan::{Breach, Cause, Failure, Lost, Outcome, Plan};
use crate::rule::{Check, Deployment, Findings, Group, Preset, Rule};
use crate::rules::inventory_facts::with_plan;
use crate::rules::placement::unknown::{disturbs_others, has_unknown_count};
use crate::rules::words::code;
use rustc_hash::FxHashSet;

pub(crate) const RULE: Rule = Rule {
    id: "survive-policy",
    summary: "stack does not survive a failure that `survive` names",
    group: Group::Placement,
    severity: Severity::of(Cause::Policy),
    preset: Preset::Default,
    check: Check::Cluster(check),
    ..Rule::USUAL
};

fn check(deployment: &Deployment, found: &mut Findings) {
    if !deployment.policy.survive.is_empty() {
        with_plan(
            deployment,
            |it| !has_unknown_count(it) && !disturbs_others(it),
            |plan| report(plan, deployment, found),
        );
    }
}

fn report(plan: &Plan, deployment: &Deployment, found: &mut Findings) {
    // Report each service once, for the first failure that affects it.
    let mut reported: FxHashSet<usize> = FxHashSet::default();
    for breach in &plan.breaches {
        let Breach::Failure { policy, failure } = breach else { continue };
        let Some(failure) = plan.failures.get(*failure) else { continue };
        for it in &failure.moves {
            let why = match &it.outcome {
                Outcome::To(_) if it.left_behind.is_empty() => continue,
                Outcome::To(_) => "starts without its data",
                Outcome::Pending(..) => "stays pending",
                Outcome::NoQuorum => "is not replaced, because the managers have no quorum",
                Outcome::NotMoved | Outcome::NotRestarted => "is not replaced",
                Outcome::Gone => continue,
            };
            let Some(key) = plan.services[it.service].key.filter(|_| reported.insert(it.service))
            else {
                continue;
            };
            let service = deployment.stack.services.iter().find(|it| it.name.value == key);
            let Some(service) = service else { continue };
            let message =
                format!("if {} fails, a task of {} {why}", lost(plan, failure), code(key));
            let finding = found.report(service.name.place, message);
            finding.service = Some(key.to_owned());
            finding.note(format!("The setting `survive` contains {}.", code(policy)));
            if let Some(message) = it.outcome.message() {
                finding.note(format!("Docker's message: {message}"));
            }
            finding.help(format!(
                "let the task run on another node, or remove {} from `survive`",
                code(policy)
            ));
        }
    }
}

fn lost(plan: &Plan, failure: &Failure) -> String {
    if let Lost::Zone(zone) = &failure.lost {
        return format!("zone {}", code(zone));
    }
    let names = failure.nodes.iter().map(|it| code(plan.node(*it)));
    names.collect::<Vec<_>>().join(" and ")
}
