//! Runs the rules that need an inventory or the running state of the cluster.

use std::borrow::Cow;

use rustc_hash::FxHashSet;

use crate::analysis::unparsed::UnparsedLines;
use crate::analysis::{Prepared, Scope};
use crate::diagnostic::Diagnostic;
use crate::found::Found;
use crate::plan::diff::{Diff, Object};
use crate::plan::{self, Assumptions, Policy, Survive, WhatIf};
use crate::rule::{Deployment, Subjects};
use crate::rules;
use crate::scheduler::{self, Options};
use crate::source::Sources;

/// Schedules the stack on the swarm and runs the placement rules, then the rules about changes if the
/// running state is known. `diff` is `None` if Docker refuses the files.
pub(super) fn run(
    prepared: &Prepared,
    diff: Option<&Diff>,
    unparsed: &UnparsedLines,
    sources: &Sources,
    scope: Scope,
    found: &mut Found,
) {
    let Prepared { stack, specs: all, context, calls, .. } = prepared;
    let Some(cluster) = prepared.swarm.as_deref() else { return };
    let networks = scheduler::network_drivers(all, cluster);
    let options = Options { networks: networks.clone(), ..Options::default() };
    // Services that Docker refuses cannot be scheduled. Omitting them causes no false errors: a task
    // that does not fit without them does not fit with them either.
    let problems = stack.problems.iter().chain(&stack.incomplete);
    let refused = problems.filter(|it| it.refusal.is_some() || it.lacks_variable);
    let refused: FxHashSet<&str> = refused.filter_map(|it| it.service.as_deref()).collect();
    let is_left_out = |name: &str| refused.contains(name) || unparsed.affects_service(name);
    let mut schedulable = Cow::Borrowed(all);
    if all.services.keys().any(|it| is_left_out(it)) {
        schedulable.to_mut().services.retain(|name, _| !is_left_out(name));
    }
    let specs = schedulable.as_ref();
    let services: Vec<_> = specs.services.values().collect();
    let schedule =
        (!cluster.nodes.is_empty()).then(|| scheduler::schedule(&services, cluster, &options));
    let levels = context.request.levels;
    let configured = levels.policy();
    let policy = Policy {
        survive: configured.survive.iter().filter_map(|it| Survive::read(it, cluster)).collect(),
        min_available: configured.min_available.clone(),
    };
    let deployment = Deployment {
        cluster,
        stack,
        name: context.request.stack_name,
        specs,
        all,
        networks: &networks,
        policy: &policy,
        schedule: schedule.as_ref(),
        diff: None,
    };
    let mut run = |subjects, deployment: Deployment| {
        for rule in rules::about(subjects).filter(|it| scope.includes(it) && !levels.is_off(it)) {
            rule.run_on_with(&deployment, calls, sources, levels.options(rule.id), found);
        }
    };
    run(Subjects::CLUSTER, deployment);
    // An error elsewhere in the file must not hide what the rest of it changes.
    let of_rest = diff.is_none().then(|| prepared.compare()).flatten().map(|mut diff| {
        let prefix = format!("{}_", context.request.stack_name);
        diff.left.retain(|left| {
            let key = left.name.strip_prefix(&prefix).unwrap_or(&left.name);
            stack.service(key).is_none() && !unparsed.might_mention(key)
        });
        for step in &mut diff.steps {
            step.changes.retain(|it| {
                it.object != Object::Service || !it.key.as_deref().is_some_and(is_left_out)
            });
        }
        diff
    });
    if let Some(diff) = diff.or(of_rest.as_ref()) {
        run(Subjects::CHANGES, Deployment { diff: Some(diff), ..deployment });
    }
    drop_passing_waits(prepared, &deployment, found);

    // A real swarm shows what the other stacks reserve.
    let is_real = context.running().is_some_and(|it| it.is_whole);
    let reserved = context.reserved.filter(|_| schedule.is_some() && !is_real);
    let has_pending = found.listed_mut().iter().any(is_of_pending);
    if let Some(cluster) = &reserved.filter(|_| !has_pending).and_then(|it| it.crowd(cluster)) {
        let schedule = scheduler::schedule(&services, cluster, &options);
        let deployment = Deployment { cluster, schedule: Some(&schedule), ..deployment };
        let rules = rules::about(Subjects::CLUSTER).filter(|it| rules::traits(it.id).is_of_pending);
        for rule in rules.filter(|it| !levels.is_off(it)) {
            rule.run_on_with(&deployment, calls, sources, levels.options(rule.id), found);
        }
        drop_passing_waits(prepared, &deployment, found);
        for finding in found.listed_mut().iter_mut().filter(|it| is_of_pending(it)) {
            finding.note("The stacks that are deployed before this one have reserved their share.");
        }
    }
}

fn is_of_pending(finding: &Diagnostic) -> bool {
    rules::traits(finding.rule).is_of_pending
}

/// Drops the findings about pending tasks that find a node once the deploy has replaced old tasks.
fn drop_passing_waits(prepared: &Prepared, deployment: &Deployment, found: &mut Found) {
    let Deployment { cluster, specs, policy, name, .. } = *deployment;
    if cluster.tasks.is_none() || !found.listed_mut().iter().any(is_of_pending) {
        return;
    }
    let (what_if, assumptions) = (&WhatIf::default(), Assumptions::default());
    let request = plan::Request { stack: name, specs, cluster, policy, what_if, assumptions };
    let plan = plan::brief_with(&request, &prepared.facts);
    let placed = plan.services.iter().filter(|it| it.missing() == 0).filter_map(|it| it.key);
    let placed: FxHashSet<&str> = placed.collect();
    let is_placed = |it: &Diagnostic| it.service.as_deref().is_some_and(|it| placed.contains(it));
    found.listed_mut().retain(|it| !is_of_pending(it) || !is_placed(it));
}
