//! Compares plans with real deploys: the nodes of tasks, the errors of pending tasks, and the
//! specs.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

use serde_json::{Value, json};
use swarm_plan_core::scheduler::{self, Options};
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::conformance::Tally;
use crate::swarm::case::{Case, Kind};
use crate::swarm::difference::changes_nothing;
use crate::swarm::docker::{Swarm, list};
use crate::swarm::outcome::{self, Outcome, Outcomes};
use crate::swarm::planned::Plan;
use crate::swarm::stack::{self, Stack};
use crate::swarm::{inventory, specs};

/// The name of the second stack of a case.
const OTHER_STACK: &str = "beside";

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn tasks_are_placed_as_planned() {
    let swarm = Swarm::of_the_lab();
    let mut tally = Tally::default();
    // The removed stacks whose stopping tasks may still hold resources or ports.
    let mut ending = Vec::new();
    for case in interleave(Case::all(&swarm, Kind::Placement)) {
        let start = Instant::now();
        if case.needs_room() {
            swarm.wait_for_end_of(&ending);
            ending = vec![case.name.clone(), OTHER_STACK.to_owned()];
        }
        run_case(&swarm, &case, &mut tally);
        println!("{}: {:.1} s", case.name, start.elapsed().as_secs_f32());
    }
    swarm.reset();
    tally.finish();
}

/// Spreads out the cases that need free resources, so that the tasks of one can stop before the
/// next.
fn interleave(cases: Vec<Case>) -> Vec<Case> {
    let (needy, others): (Vec<_>, Vec<_>) = cases.into_iter().partition(Case::needs_room);
    let between = others.len().div_ceil(needy.len().max(1));
    let mut others = others.into_iter();
    let mut mixed = Vec::new();
    for case in needy {
        mixed.push(case);
        mixed.extend(others.by_ref().take(between));
    }
    mixed.extend(others);
    mixed
}

pub fn run_case(swarm: &Swarm, case: &Case, tally: &mut Tally) {
    let name = &case.name;
    swarm.set(&case.setup.nodes_before);
    if let Some(beside) = case.beside() {
        swarm.deploy(OTHER_STACK, &beside).unwrap();
        swarm.settled();
    }
    if let Some(before) = case.before() {
        swarm.deploy(name, &before).unwrap();
        swarm.settled();
    }
    let back = case.setup.nodes_before.keys().map(|it| (it.clone(), "active".to_owned()));
    let mut nodes: BTreeMap<_, _> = back.collect();
    nodes.extend(case.setup.nodes.clone());
    swarm.set(&nodes);
    // If nothing is running, the output of `docker node inspect` is a complete inventory.
    let is_fresh = case.before().is_none() && case.beside().is_none();
    let inventory = if is_fresh { swarm.nodes() } else { inventory::of(swarm) };
    let plan = Plan::of(name, &case.stack(), &inventory, &[]);
    if let Err(error) = swarm.deploy(name, &case.stack()) {
        tally.count("swarm: stacks", name, false, || error);
        swarm.clear();
        return;
    }
    let real = swarm.placed();
    let mut planned = plan.outcomes();
    let real = outcome::real(planned.keys().map(String::as_str), &real);
    outcome::turn_away(&mut planned, &real);
    let stack = Stack::read(name, &case.stack());
    for (kind, outcomes) in [("stacks", &real), ("possible plans", &planned)] {
        let may_be = may_be(outcomes, &stack, &inventory);
        tally.count(&format!("swarm: {kind}"), name, may_be.is_ok(), || {
            let others = may_be.unwrap_err();
            let others: Vec<_> = others.iter().map(|it| format!("{it:?}")).collect();
            let others = others.join("\n           ");
            format!("\n    Swarm: {real:?}\n    plan:  {planned:?}\n    or:    {others}")
        });
    }
    for (service, real) in &real {
        let planned = &planned[service];
        // On a busy machine, the manager schedules the services one by one, in the client's order.
        let varies = plan.varies(service) || plan.depends_on_order();
        let kind = match (varies, real == planned) {
            (true, true) => "services with ties, as planned",
            (true, false) => "services with ties, with other tie-breaks",
            (false, _) => "services as planned",
        };
        tally.count(&format!("swarm: {kind}"), service, varies || real == planned, || {
            format!("\n    Swarm: {real:?}\n    plan:  {planned:?}")
        });
    }
    compare_pending(case, &plan, &real, tally);
    compare_specs(swarm, &stack, tally);
    changes_nothing(swarm, name, &case.stack(), tally);
    swarm.clear();
}

/// Compares the number and the error messages of pending tasks with the plan.
fn compare_pending(case: &Case, plan: &Plan, real: &Outcomes, tally: &mut Tally) {
    let count: u64 =
        real.values().map(|it| it.pending.values().sum::<u64>() + it.pending_on.len() as u64).sum();
    let (least, most) = plan.waiting();
    let is_as_planned = (least..=most).contains(&count);
    // If Swarm breaks ties at random, an unlucky choice can leave a task pending.
    let has_luck = |it: (&String, &Outcome)| it.1.pending.is_empty() || plan.varies(it.0);
    let kind = if is_as_planned { "as planned" } else { "with other tie-breaks" };
    let agrees = is_as_planned || real.iter().all(has_luck);
    tally.count(&format!("swarm: tasks left waiting, {kind}"), &case.name, agrees, || {
        format!("{count} wait, here {least} to {most}")
    });
    if least != most {
        tally.count("swarm: orders that matter", &case.name, true, String::new);
    }
    let messages: BTreeSet<_> = real.values().flat_map(|it| it.pending.keys()).collect();
    let planned = plan.outcomes();
    let planned: BTreeSet<_> = planned.values().flat_map(|it| it.pending.keys()).collect();
    if is_as_planned && least == most && !messages.is_empty() {
        let difference = || format!("\n    Swarm: {messages:?}\n    plan:  {planned:?}");
        tally.count("swarm: messages, word for word", &case.name, messages == planned, difference);
    }
}

fn may_be(wanted: &Outcomes, stack: &Stack, inventory: &str) -> Result<(), Vec<Outcomes>> {
    let cluster = stack::cluster(inventory);
    let services: Vec<&ServiceSpec> = stack.specs.services.values().collect();
    let options = Options {
        networks: scheduler::network_drivers(&stack.specs, &cluster),
        ..Options::default()
    };
    outcome::may_be(wanted, &services, &cluster, &options)
}

fn compare_specs(swarm: &Swarm, stack: &Stack, tally: &mut Tally) {
    let names = swarm.object_names();
    let arrived = swarm.get("/services");
    for spec in stack.specs.services.values() {
        let arrived = list(&arrived).find(|it| it["Spec"]["Name"] == spec.name.as_str()).unwrap();
        let found = specs::differences(&json!(spec), &arrived["Spec"], &names);
        tally.count("swarm: specs of services", &spec.name, found.is_empty(), || {
            format!("\n    {}", found.join("\n    "))
        });
    }
    let objects = |path: &str, name: &str| -> Option<Value> {
        list(&swarm.get(path)).map(|it| it["Spec"].clone()).find(|it| it["Name"] == name)
    };
    for spec in &stack.specs.configs {
        let found =
            specs::differences(&json!(spec), &objects("/configs", &spec.name).unwrap(), &names);
        tally.count("swarm: specs of configs", &spec.name, found.is_empty(), || {
            found.join("\n    ")
        });
    }
    for spec in &stack.specs.secrets {
        let mut sent = json!(spec);
        // The API never returns the content of a secret.
        sent["Data"] = Value::Null;
        let found = specs::differences(&sent, &objects("/secrets", &spec.name).unwrap(), &names);
        tally.count("swarm: specs of secrets", &spec.name, found.is_empty(), || {
            found.join("\n    ")
        });
    }
}
