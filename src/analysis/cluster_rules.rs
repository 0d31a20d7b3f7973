//! Runs the rules that need an inventory or the running state of the cluster.

use std::borrow::Cow;

use rustc_hash::FxHashSet;

use crate::analysis::Request;
use crate::analysis::unparsed::UnparsedLines;
use crate::cluster::Cluster;
use crate::cluster::running::Running;
use crate::found::Found;
use crate::plan::diff::{self, Object};
use crate::plan::{Policy, Survive};
use crate::rule::{Deployment, Subjects};
use crate::rules;
use crate::scheduler::{self, Options};
use crate::source::Sources;
use crate::stack::Stack;
use crate::swarm::spec::Specs;
use crate::swarm::{convert, images};

/// Schedules the stack on the cluster and runs the placement rules, then the rules about changes if
/// the running state is known.
pub(super) fn run(
    stack: &Stack,
    all: &Specs,
    unparsed: &UnparsedLines,
    cluster: &Cluster,
    sources: &Sources,
    request: &Request,
    found: &mut Found,
) {
    let networks = scheduler::network_drivers(all, cluster);
    let options = Options { networks: networks.clone(), ..Options::default() };
    // Services that Docker refuses or that have unknown values cannot be scheduled. Omitting them
    // causes no false errors: a task that does not fit without them does not fit with them either.
    let problems = stack.problems.iter().chain(&stack.incomplete);
    let refused = problems.filter(|it| it.refusal.is_some() || it.lacks_variable);
    let refused: FxHashSet<&str> = refused.filter_map(|it| it.service.as_deref()).collect();
    let is_left_out = |name: &str| refused.contains(name) || unparsed.affects_service(name);
    let mut schedulable = Cow::Borrowed(all);
    if all.services.keys().any(|it| is_left_out(it)) {
        schedulable.to_mut().services.retain(|name, _| !is_left_out(name));
    }
    if !stack.images.deploy.images.is_empty() {
        images::add_facts(stack, schedulable.to_mut());
    }
    let specs = schedulable.as_ref();
    let services: Vec<_> = specs.services.values().collect();
    let schedule =
        (!cluster.nodes.is_empty()).then(|| scheduler::schedule(&services, cluster, &options));
    let configured = request.levels.policy();
    let policy = Policy {
        survive: configured.survive.iter().filter_map(|it| Survive::read(it, cluster)).collect(),
        min_available: configured.min_available.clone(),
    };
    let deployment = Deployment {
        cluster,
        stack,
        name: request.stack_name,
        specs,
        all,
        networks: &networks,
        policy: &policy,
        schedule: schedule.as_ref(),
        diff: None,
    };
    let levels = request.levels;
    for rule in rules::about(Subjects::CLUSTER).filter(|it| !levels.is_off(it)) {
        rule.run_on(&deployment, sources, levels.options(rule.id), found);
    }
    if let Some(running) = &cluster.running {
        run_change_rules(&deployment, running, unparsed, &is_left_out, sources, request, found);
    }
}

/// Runs the rules about the changes that a deploy makes, ignoring services for which `is_left_out`
/// returns true.
fn run_change_rules(
    deployment: &Deployment,
    running: &Running,
    unparsed: &UnparsedLines,
    is_left_out: &dyn Fn(&str) -> bool,
    sources: &Sources,
    request: &Request,
    found: &mut Found,
) {
    let stack = deployment.stack;
    // An unset variable outside a service can change the name of an object, so the stack cannot be
    // matched with the running objects.
    if stack
        .problems
        .iter()
        .chain(&stack.incomplete)
        .any(|it| it.lacks_variable && it.service.is_none())
    {
        return;
    }
    let (specs, _) = convert::convert(&convert::Input {
        stack,
        namespace: request.stack_name,
        existing: request.existing,
        disk: request.disk,
        read_data: true,
    });
    let mut diff = diff::diff(&diff::Request {
        name: request.stack_name,
        stack,
        specs: &specs,
        running,
        prune: false,
        cluster: Some(deployment.cluster),
    });
    // A service that is refused or unparsed is still in the file, so do not report it as left over.
    let prefix = format!("{}_", request.stack_name);
    diff.left.retain(|left| {
        let key = left.name.strip_prefix(&prefix).unwrap_or(&left.name);
        stack.service(key).is_none() && !unparsed.might_mention(key)
    });
    for step in &mut diff.steps {
        step.changes.retain(|it| {
            it.object != Object::Service || !it.key.as_deref().is_some_and(is_left_out)
        });
    }
    let deployment = Deployment { diff: Some(&diff), ..*deployment };
    let levels = request.levels;
    for rule in rules::about(Subjects::CHANGES).filter(|it| !levels.is_off(it)) {
        rule.run_on(&deployment, sources, levels.options(rule.id), found);
    }
}
