//! The wording of node failures and of violated `[plan]` settings.

use std::collections::BTreeSet;

use swarm_plan_core::amount::format_duration;
use swarm_plan_core::plan::{Bottleneck, Breach, Failure, Hit, Lost, Plan};
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::rules::advice::dependents::Dependents;

use crate::output::plan::wording::changed;
use crate::output::plan::wording::loss::reason;
use crate::review::simulation::SwarmPlan;
use crate::review::text::{join_abbreviated, join_abbreviated_with_or, join_with_and};

/// Returns a short label for a failure, such as `w1`, `zone a` or `m1 + m2`.
pub(in crate::output::plan) fn lost_short(plan: &Plan, lost: &Lost) -> String {
    match lost {
        Lost::Node(it) => plan.node(*it).to_owned(),
        Lost::Zone(zone) => format!("zone {zone}"),
        Lost::Host(host) => format!("host {host}"),
        Lost::Managers(one, other) => format!("{} + {}", plan.node(*one), plan.node(*other)),
        Lost::Asked { .. } => self::lost(plan, lost),
    }
}

/// Describes a failure as a clause, such as `w1 fails and w2 is drained`.
pub(in crate::output::plan) fn lost(plan: &Plan, lost: &Lost) -> String {
    let names =
        |them: &[u32]| join_with_and(&them.iter().map(|it| plan.node(*it)).collect::<Vec<_>>());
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

/// Describes the effect of a failure on a service, such as
/// `will have 2 of 4 tasks for about 30s, until Swarm replaces the rest`, followed by the reasons for lasting damage.
pub(in crate::output::plan) fn hit(plan: &Plan, failure: &Failure, hit: &Hit) -> String {
    // The running tasks before the failure, right after it, and once Swarm has replaced what it can.
    let Hit { before, at_once, after, .. } = *hit;
    let running = |tasks: usize| format!("{tasks} of {} will run", format_count(before, "task"));
    let reduced = format!("will have {at_once} of {}", format_count(before, "task"));
    let duration_suffix =
        hit.back_after.map_or_default(|it| format!(" for about {}", format_duration(it)));
    let moves = failure.moves_of(hit.service);
    let gets_empty_volume = moves.iter().any(|it| plan.starts_with_empty_volume(it));

    let text = match (at_once, after) {
        (0, 0) => "will stay down".to_owned(),
        (0, _) if after < before => {
            format!("will be down{duration_suffix}, then {}", running(after))
        }
        (0, _) if gets_empty_volume => format!("will be down{duration_suffix}, then start"),
        (0, _) => format!("will be down{duration_suffix}, then run again"),
        _ if after == at_once => running(at_once),
        _ if after == before => {
            format!("{reduced}{duration_suffix}, until Swarm replaces the rest")
        }
        _ => format!("{reduced}{duration_suffix}, then {after} of {before}"),
    };

    let text = match (gets_empty_volume, at_once) {
        (false, _) => text,
        (true, 0) => format!("{text} with an empty volume"),
        (true, _) => format!("{text}; new tasks will start with an empty volume"),
    };

    let reasons: BTreeSet<String> = moves.iter().filter_map(|it| reason(plan, it)).collect();
    match reasons.len() {
        0 => text,
        _ => format!("{text}: {}", reasons.into_iter().collect::<Vec<_>>().join("; ")),
    }
}

/// Names who depends on a service, if the failure leaves it without a task for some time.
pub(in crate::output::plan) fn affected(
    plan: &Plan,
    hit: &Hit,
    dependents: &Dependents,
) -> Option<String> {
    if hit.at_once > 0 {
        return None;
    }
    let mut affected = dependents.of(plan.services[hit.service].name);
    affected.callers = affected.callers.iter().map(|it| plan.facts.shown_name(it)).collect();
    affected.sentence()
}

/// Says that `--down` and `--drain` start from the deployed files, if those differ from what runs.
pub(in crate::output::plan) fn after_deploy(plan: &Plan) -> Option<String> {
    plan.what_if.as_ref()?;
    let names = changed(plan)?;
    Some(format!("This is the result after a deploy, which changes {names}."))
}

/// Names the services that `--down` or `--drain` can leave pending, if that depends on Swarm's
/// random order.
pub(in crate::output::plan) fn chance(planned: &SwarmPlan) -> Option<String> {
    let names: Vec<&str> =
        planned.left_to_chance.iter().map(|it| planned.plan.shown_name(*it)).collect();
    let result = match names.as_slice() {
        [] => return None,
        [name] => format!("it varies how many tasks of {name} are left pending"),
        [one, other] => format!("either {one} or {other} might be left pending"),
        _ => format!("any of {} might be left pending", join_abbreviated(&names)),
    };
    Some(format!("Swarm schedules services in random order, so {result}."))
}

/// Describes a violated setting in one sentence.
pub(in crate::output::plan) fn breach(plan: &Plan, breach: &Breach) -> String {
    let text = BreachText::of(plan, breach);
    format!("{}: {}", text.rule, text.sentence())
}

/// The parts of the text about a violated setting.
struct BreachText {
    rule: String,
    result: String,
    /// A clause such as `, for about 30s`. Can be empty.
    duration: String,
    /// The failures of which each has this result.
    failures: Vec<String>,
}

impl BreachText {
    /// Names the setting that is broken, what happens instead, for how long, and in which failure.
    ///
    /// A `breach` is a violation of an availability setting: `survive` demands that all tasks recover from a failure,
    /// and `min-available` that a service keeps `wanted` tasks. `least` is the lowest number that runs, `lasts` is in
    /// milliseconds, and `failure` is an index into the plan's simulated failures.
    fn of(plan: &Plan, breach: &Breach) -> Self {
        let name = |failure: usize| plan.failures.get(failure).map(|it| lost_short(plan, &it.lost));
        let duration = |lasts: Option<u64>| {
            lasts.map_or_default(|it| format!(", for about {}", format_duration(it)))
        };
        let rule = |service: usize, wanted: u64| {
            format!("min-available {} = {wanted}", plan.shown_name(service))
        };
        let run = |least: u64| match least {
            0 => "no task runs".to_owned(),
            1 => "only 1 task runs".to_owned(),
            more => format!("only {more} tasks run"),
        };

        match breach {
            Breach::Failure { policy, failure } => Self {
                rule: format!("survive {policy}"),
                result: "not all tasks recover".to_owned(),
                duration: String::new(),
                failures: Vec::from_iter(name(*failure)),
            },
            Breach::Available { service, wanted, least, failure, lasts } => Self {
                rule: rule(*service, *wanted),
                result: run(*least),
                duration: duration(*lasts),
                failures: Vec::from_iter(failure.and_then(name)),
            },
            Breach::Update { service, wanted, least, lasts } => Self {
                rule: rule(*service, *wanted),
                result: format!("{} during an update", run(*least)),
                duration: duration(*lasts),
                failures: Vec::new(),
            },
        }
    }

    /// Joins the result, the failures that cause it, and its duration.
    fn sentence(&self) -> String {
        let when = match self.failures.as_slice() {
            [] => String::new(),
            failures => format!(" if {} fails", join_abbreviated_with_or(failures)),
        };
        format!("{}{when}{}", self.result, self.duration)
    }
}

/// Names a resource that limits scaling, such as `CPUs on 3 nodes`.
pub(in crate::output::plan) fn limit((limit, nodes): &(Bottleneck, usize)) -> String {
    let on = format!("on {}", format_count(*nodes, "node"));
    match limit {
        Bottleneck::Cpus => format!("CPUs {on}"),
        Bottleneck::Memory => format!("memory {on}"),
        Bottleneck::Generic(kind) => format!("{kind} {on}"),
        Bottleneck::HostPort(port) => format!("port {port} {on}"),
        Bottleneck::MaxReplicas => format!("`max_replicas_per_node` {on}"),
        Bottleneck::Volume => format!("its volume {on}"),
        Bottleneck::Addresses(network) => format!("addresses in {network}"),
        Bottleneck::NoNode => "no suitable node".to_owned(),
    }
}
