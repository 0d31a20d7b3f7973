//! Failures of nodes, and what the settings want, in words.

use std::collections::BTreeSet;

use crate::output::plan::amount::{count, time};
use crate::output::plan::words::loss::reason;
use crate::output::text::{either, few, listed};
use crate::plan::{Breach, Failure, Hit, Limit, Lost, Plan};

/// What fails, for a column: `w1`, `zone a`, `m1 + m2`.
pub(in crate::output::plan) fn lost_short(plan: &Plan, lost: &Lost) -> String {
    match lost {
        Lost::Node(it) => plan.node(*it).to_owned(),
        Lost::Zone(zone) => format!("zone {zone}"),
        Lost::Host(host) => format!("host {host}"),
        Lost::Managers(one, other) => format!("{} + {}", plan.node(*one), plan.node(*other)),
        Lost::Asked { .. } => self::lost(plan, lost),
    }
}

/// What happens, as a clause: `w1 fails and w2 is drained`.
pub(in crate::output::plan) fn lost(plan: &Plan, lost: &Lost) -> String {
    let names = |them: &[u32]| listed(&them.iter().map(|it| plan.node(*it)).collect::<Vec<_>>());
    let verb = |them: &[u32], one: &str, more: &str| {
        let verb = if them.len() == 1 { one } else { more };
        (!them.is_empty()).then(|| format!("{} {verb}", names(them)))
    };
    match lost {
        Lost::Managers(one, other) => format!("{} fail", names(&[*one, *other])),
        Lost::Asked { down, drain } => {
            let parts = [verb(down, "fails", "fail"), verb(drain, "is drained", "are drained")];
            parts.into_iter().flatten().collect::<Vec<_>>().join(" and ")
        }
        one => format!("{} fails", lost_short(plan, one)),
    }
}

/// What becomes of a service in a failure: `2 of 4 tasks run, all again after about 30s`.
pub(in crate::output::plan) fn hit(plan: &Plan, it: &Failure, hit: &Hit) -> String {
    let Hit { before, at_once, after, .. } = *hit;
    let tasks = |it: usize| format!("{it} of {} run", count(before, "task"));
    let back = hit.back_after.map(|it| format!(" after about {}", time(it))).unwrap_or_default();
    let text = match (at_once, after) {
        (0, 0) => "stays down".to_owned(),
        (0, after) if after == before => format!("is down, and runs again{back}"),
        (0, after) => format!("is down, then {}{back}", tasks(after)),
        (at_once, after) if after == at_once => tasks(at_once),
        (at_once, after) if after == before => format!("{}, all again{back}", tasks(at_once)),
        (at_once, after) => format!("{}, {after}{back}", tasks(at_once)),
    };
    let own = it.moves_of(hit.service).iter();
    let reasons: BTreeSet<String> = own.filter_map(|it| reason(plan, it)).collect();
    match reasons.len() {
        0 => text,
        _ => format!("{text}: {}", reasons.into_iter().collect::<Vec<_>>().join("; ")),
    }
}

/// Says which services can be left pending by `--down` or `--drain`, if Swarm's random order decides.
pub(in crate::output::plan) fn chance(plan: &Plan) -> Option<String> {
    let names: Vec<&str> = plan.left_to_chance().iter().map(|it| plan.services[*it].name).collect();
    let result = match names.as_slice() {
        [] => return None,
        [name] => format!("it varies how many tasks of {name} are left pending"),
        [one, other] => format!("either {one} or {other} can be left pending"),
        _ => format!("any of {} can be left pending", few(&names)),
    };
    Some(format!("Swarm schedules services in random order, so {result}."))
}

/// What the plan does not hold, in one sentence.
pub(in crate::output::plan) fn breach(plan: &Plan, it: &Breach) -> String {
    let (rule, text, when) = parts(plan, it);
    format!("{rule}: {}", sentence(&text, &when.into_iter().collect::<Vec<_>>()))
}

/// The same of all: each rule with what breaks it. Failures of which the same is true are one.
pub(in crate::output::plan) fn breaches(plan: &Plan) -> Vec<(String, String)> {
    let mut found: Vec<(String, [String; 2], Vec<String>)> = Vec::new();
    for it in &plan.breaches {
        let (rule, text, when) = parts(plan, it);
        match found.iter_mut().find(|it| it.0 == rule && it.1 == text && when.is_some()) {
            Some(same) => same.2.extend(when),
            None => found.push((rule, text, when.into_iter().collect())),
        }
    }
    found.into_iter().map(|(rule, text, when)| (rule, sentence(&text, &when))).collect()
}

/// What happens, when one of these fails, and for how long.
fn sentence([what, lasts]: &[String; 2], when: &[String]) -> String {
    let when = match when {
        [] => String::new(),
        them => format!(" if {} fails", either(them)),
    };
    format!("{what}{when}{lasts}")
}

/// The rule of the settings; what happens and for how long; and what has to fail for it.
fn parts(plan: &Plan, it: &Breach) -> (String, [String; 2], Option<String>) {
    let what = |it: usize| plan.failures.get(it).map(|it| lost_short(plan, &it.lost));
    let lasts = |it: &Option<u64>| it.map(|it| format!(", for about {}", time(it)));
    let rule = |service: usize, wanted: u64| {
        format!("min-available {} = {wanted}", plan.services[service].name)
    };
    let run = |least: u64| match least {
        0 => "no task runs".to_owned(),
        1 => "only 1 task runs".to_owned(),
        more => format!("only {more} tasks run"),
    };
    match it {
        Breach::Failure { policy, failure } => {
            let text = ["not all tasks recover".to_owned(), String::new()];
            (format!("survive {policy}"), text, what(*failure))
        }
        Breach::Available { service, wanted, least, failure, lasts: time } => {
            let text = [run(*least), lasts(time).unwrap_or_default()];
            (rule(*service, *wanted), text, failure.and_then(what))
        }
        Breach::Update { service, wanted, least, lasts: time } => {
            let text =
                [format!("{} during an update", run(*least)), lasts(time).unwrap_or_default()];
            (rule(*service, *wanted), text, None)
        }
    }
}

/// What runs out first, and where: `CPUs on 3 nodes`.
pub(in crate::output::plan) fn limit((limit, nodes): &(Limit, usize)) -> String {
    let on = format!("on {}", count(*nodes, "node"));
    match limit {
        Limit::Cpus => format!("CPUs {on}"),
        Limit::Memory => format!("memory {on}"),
        Limit::Generic(kind) => format!("{kind} {on}"),
        Limit::HostPort(port) => format!("port {port} {on}"),
        Limit::MaxReplicas => format!("`max_replicas_per_node` {on}"),
        Limit::Volume => format!("its volume {on}"),
        Limit::Addresses(network) => format!("addresses in {network}"),
        Limit::NoNode => "no suitable node".to_owned(),
    }
}
