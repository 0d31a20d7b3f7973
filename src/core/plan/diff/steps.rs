//! Runs the steps of a deploy in Docker's order and finds the step at which it fails.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;

use crate::cluster::Node;
use crate::cluster::running::DeployedState;
use crate::plan::diff::objects::{self, DataKind};
use crate::plan::diff::tasks::TasksByService;
use crate::plan::diff::{
    Change, Diff, DiffStep, Halt, Object, Outcome, Request, Stage, leftovers, rename, tasks, update,
};
use crate::sentence::Sentence;
use crate::source::Named;
use crate::stack::refused::Refused;
use crate::stack::{self, StackProblem};
use crate::swarm::spec::{ServiceSpec, Specs};
use crate::swarm::unknown;
use crate::value::image;

/// The request, and lookup tables that all steps share.
pub(super) struct DiffContext<'a> {
    pub(super) request: Request<'a>,
    /// Maps the full name of each service to its key in the stack file.
    pub(super) keys: FxHashMap<&'a str, &'a str>,
    /// The names of the stack's running services that are no longer in the file.
    pub(super) removed_services: Vec<&'a str>,
    /// Maps the new name of each renamed service to its old name.
    pub(super) renamed: FxHashMap<&'a str, &'a str>,
    /// The service definitions in the stack file, by key.
    pub(super) written: FxHashMap<&'a str, &'a Named<stack::Service>>,
    /// The errors that the Docker CLI reports when it converts a service to a spec, each with its problem, by key.
    pub(super) unconverted: FxHashMap<&'a str, (Sentence, &'a StackProblem)>,
    /// Why the manager refuses a port whose number is unknown, by the key of its service.
    pub(super) refused_variable_ports: FxHashMap<&'a str, Refused>,
    /// The running services, by published port and protocol.
    pub(super) ports: FxHashMap<(u32, &'static str), Vec<&'a ServiceSpec>>,
    /// The nodes by ID.
    pub(super) nodes: FxHashMap<&'a str, &'a Node>,
    pub(super) listed: TasksByService<'a>,
}

impl<'a> DiffContext<'a> {
    /// Builds the indexes that all steps of a diff share.
    ///
    /// `keys` maps each service's name in the swarm, such as `shop_web`, to its key in the file, `web`. A running
    /// service of the stack without such an entry has been removed from the file.
    pub(super) fn new(request: &Request<'a>) -> Self {
        let request = *request;
        let services = request.specs.services.iter();
        let keys: FxHashMap<&str, &str> =
            services.map(|(key, it)| (it.name.as_str(), key.as_str())).collect();
        let running = request.running.services_of(request.name).map(|(name, _)| name);
        let removed_services: Vec<&str> = running.filter(|name| !keys.contains_key(name)).collect();

        // The swarm's list of tasks is only needed for a service that is removed, or that has no list of its own.
        let running = request.running.services_of(request.name);
        let counted = running.filter(|(name, it)| it.tasks.is_none() || !keys.contains_key(name));
        let listed = tasks::by_service(request.cluster, counted.map(|(name, _)| name));

        // Reversed, so that the first of several services with the same name wins.
        let written = request.stack.services.iter().rev();
        let nodes = request.cluster.iter().flat_map(|it| &it.nodes);

        // The refusals of ports such as `${PORT}:80`, which the specs omit. Reversed, so that a service's first wins.
        let name_of = |key: &str| Some(request.specs.services.get(key)?.name.clone());
        let port_refusals = unknown::ports::refusals(request.stack, name_of).into_iter().rev();

        Self {
            request,
            refused_variable_ports: port_refusals.map(|it| (it.service, it.reason)).collect(),
            keys,
            renamed: rename::renamed(&request, &removed_services),
            removed_services,
            written: written.map(|it| (it.name.value.as_str(), it)).collect(),
            unconverted: conversion_errors(request.stack),
            ports: services_by_port(request.running),
            nodes: nodes.map(|it| (it.value.id.value.as_str(), &it.value)).collect(),
            listed,
        }
    }

    /// Returns the changes in each stage of `docker stack deploy`, the stage at which it fails, and the objects and
    /// volumes that it leaves behind.
    pub(super) fn diff(&self) -> Diff<'a> {
        let mut steps: Vec<DiffStep> =
            Stage::ALL.into_iter().map(|stage| self.step(stage)).collect();
        // A program that runs in place of `docker`, such as `docker-sdp`, might rename edited secrets and configs.
        if self.request.stack.context.builds.wrapper.is_some() {
            objects::allow_for_renames(&self.request, &mut steps);
        }

        let halt = steps.iter().find(|it| it.changes.iter().any(is_refused)).map(|it| Halt {
            stage: it.stage,
            // The Docker CLI finds `problems`, such as an unreadable file, before it changes anything in this stage.
            before: problems(self.request.stack, it.stage).next().is_some(),
        });

        let Request { name, running, specs, .. } = self.request;
        let left = leftovers::objects(self);
        let volumes = leftovers::volumes(self);
        Diff { name, running, specs, steps, halt, left, volumes, tags: tags(specs) }
    }

    fn step(&self, stage: Stage) -> DiffStep {
        let changes = match stage {
            Stage::Prune => self.prune(),
            Stage::Networks => self.networks(),
            Stage::Secrets => objects::changes(&self.request, DataKind::Secret),
            Stage::Configs => objects::changes(&self.request, DataKind::Config),
            Stage::Services => update::changes(self),
        };
        DiffStep { stage, changes }
    }

    fn prune(&self) -> Vec<Change> {
        if !self.request.prune {
            return Vec::new();
        }

        let change = |name: &&str| {
            let spec = &self.request.running.services.get(*name)?.spec;
            let tasks = tasks::listed(spec, self);
            Some(Change { tasks, ..Change::of(Object::Service, name, Outcome::Delete) })
        };
        self.removed_services.iter().filter_map(change).collect()
    }

    fn networks(&self) -> Vec<Change> {
        let mut changes = objects::networks(&self.request);
        for problem in problems(self.request.stack, Stage::Networks) {
            let stack::StackProblemDetails::ExternalMissing { name, .. } = &problem.fact else {
                continue;
            };
            let refused = Change::of(Object::Network, name, Outcome::Fails);
            let refused = refused.with_message(problem.answer());
            changes.push(Change { span: Some(problem.span), ..refused });
        }
        changes.sort_by(|a, b| a.name.cmp(&b.name));
        changes.dedup_by(|a, b| a.name == b.name);
        changes
    }
}

/// Returns the first error that the Docker CLI reports when it converts each service, by key.
fn conversion_errors(stack: &stack::Stack) -> FxHashMap<&str, (Sentence, &StackProblem)> {
    let mut errors = FxHashMap::default();
    for problem in problems(stack, Stage::Services) {
        if let Some(service) = &problem.service
            && let Some(answer) = problem.answer()
        {
            errors.entry(service.as_str()).or_insert((answer, problem));
        }
    }
    errors
}

fn services_by_port(running: &DeployedState) -> FxHashMap<(u32, &'static str), Vec<&ServiceSpec>> {
    let mut ports: FxHashMap<_, Vec<&ServiceSpec>> = FxHashMap::default();
    for spec in running.services.values().map(|it| &it.spec) {
        for port in spec.endpoint_spec.iter().flat_map(|it| &it.ports) {
            ports.entry((port.published_port, port.transport())).or_default().push(spec);
        }
    }
    ports
}

/// Returns the diff of the stack `name` if `running` is already what `specs` deploy. Nothing is compared: each
/// object is listed with `Outcome::None`, which means that it doesn't change.
///
/// The result has all stages and objects, like any other diff, so reports need no special case for it.
pub(super) fn unchanged<'a>(
    name: &'a str,
    specs: &'a Specs,
    running: &'a DeployedState,
) -> Diff<'a> {
    let unchanged_object = |object, name: &String| Change::of(object, name, Outcome::None);
    let service = |(key, spec): (&String, &ServiceSpec)| Change {
        key: Some(key.clone()),
        tasks: tasks::wanted(spec),
        ..unchanged_object(Object::Service, &spec.name)
    };

    let step = |stage| {
        let changes = match stage {
            Stage::Prune => Vec::new(),
            Stage::Networks => {
                specs.networks.keys().map(|it| unchanged_object(Object::Network, it)).collect()
            }
            Stage::Secrets => {
                specs.secrets.iter().map(|it| unchanged_object(Object::Secret, &it.name)).collect()
            }
            Stage::Configs => {
                specs.configs.iter().map(|it| unchanged_object(Object::Config, &it.name)).collect()
            }
            Stage::Services => specs.services.iter().map(service).collect(),
        };
        DiffStep { stage, changes }
    };

    let steps = Stage::ALL.map(step).into();
    let left = Vec::new();
    let volumes = Vec::new();
    Diff { name, running, specs, steps, halt: None, left, volumes, tags: tags(specs) }
}

/// Counts the services whose image has no digest.
fn tags(specs: &Specs) -> usize {
    let is_pinned = |image: &str| image::read(image).is_ok_and(|it| it.digest.is_some());
    let images = specs.services.values().map(|it| &it.task_template.container_spec.image);
    images.filter(|it| !is_pinned(it)).count()
}

/// Returns the problems that make the Docker CLI fail at the start of `stage`.
pub(super) fn problems(stack: &stack::Stack, stage: Stage) -> impl Iterator<Item = &StackProblem> {
    let step = match stage {
        Stage::Prune => None,
        Stage::Networks => Some(stack::RefusingStep::Networks),
        Stage::Secrets => Some(stack::RefusingStep::Secrets),
        Stage::Configs => Some(stack::RefusingStep::Configs),
        Stage::Services => Some(stack::RefusingStep::Services),
    };

    // Another file or an earlier step may repair the stack.
    let is_certain = stack.unknown.reaches_docker_unchanged();
    let refused = move |problem: &&StackProblem| {
        is_certain && problem.refusal.as_ref().is_some_and(|it| Some(it.step) == step)
    };
    stack.problems.iter().chain(&stack.incomplete).filter(refused)
}

fn is_refused(change: &Change) -> bool {
    change.outcome == Outcome::Fails
}

impl Change {
    /// Returns a change with only its outcome. The caller adds details such as fields and remarks.
    pub(super) fn of(object: Object, name: &str, outcome: Outcome) -> Self {
        Self {
            object,
            name: name.to_owned(),
            key: None,
            outcome,
            fields: Vec::new(),
            message: None,
            is_port_taken: false,
            missing_object: None,
            remarks: Vec::new(),
            depends_on: BTreeSet::new(),
            span: None,
            tasks: None,
            replacing: None,
        }
    }

    /// Sets the outcome to the most significant outcome of any field.
    pub(super) fn with_worst_outcome(mut self) -> Self {
        let worst = self.fields.iter().map(|it| it.outcome).max();
        self.outcome = worst.unwrap_or(Outcome::None);
        self
    }
}
