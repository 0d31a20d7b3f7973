//! What the nodes that there are, and what runs on them, say to a stack.

use std::borrow::Cow;

use rustc_hash::FxHashSet;

use crate::analysis::Request;
use crate::analysis::doubt::Doubt;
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

/// Runs the rules about the stack on the nodes that there are.
pub(super) fn deploy(
    stack: &Stack,
    all: &Specs,
    doubt: &Doubt,
    cluster: &Cluster,
    sources: &Sources,
    request: &Request,
    found: &mut Found,
) {
    let networks = scheduler::network_drivers(all, cluster);
    let options = Options { networks: networks.clone(), ..Options::default() };
    // Of a service that Docker refuses, or of which a value is not known, nobody can say where its
    // tasks go. What has no room without it has none with it.
    let problems = stack.problems.iter().chain(&stack.incomplete);
    let refused = problems.filter(|it| it.refusal.is_some() || it.lacks_variable);
    let refused: FxHashSet<&str> = refused.filter_map(|it| it.service.as_deref()).collect();
    let is_left_out = |name: &str| refused.contains(name) || doubt.is_in(name);
    let mut known = Cow::Borrowed(all);
    if all.services.keys().any(|it| is_left_out(it)) {
        known.to_mut().services.retain(|name, _| !is_left_out(name));
    }
    if !stack.images.deploy.images.is_empty() {
        images::add_facts(stack, known.to_mut());
    }
    let specs = known.as_ref();
    let services: Vec<_> = specs.services.values().collect();
    let schedule =
        (!cluster.nodes.is_empty()).then(|| scheduler::schedule(&services, cluster, &options));
    let wanted = request.levels.policy();
    let policy = Policy {
        survive: wanted.survive.iter().filter_map(|it| Survive::read(it, cluster)).collect(),
        min_available: wanted.min_available.clone(),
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
        compare(&deployment, running, doubt, &is_left_out, sources, request, found);
    }
}

/// Runs the rules about what a deploy changes, without the services that are left out.
fn compare(
    deployment: &Deployment,
    running: &Running,
    doubt: &Doubt,
    is_left_out: &dyn Fn(&str) -> bool,
    sources: &Sources,
    request: &Request,
    found: &mut Found,
) {
    let stack = deployment.stack;
    // A name may be another one then, and what is called so may run.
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
    // What Docker refuses, or what could not be read, is in the file all the same.
    let prefix = format!("{}_", request.stack_name);
    diff.left.retain(|left| {
        let key = left.name.strip_prefix(&prefix).unwrap_or(&left.name);
        stack.service(key).is_none() && !doubt.may_name(key)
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
