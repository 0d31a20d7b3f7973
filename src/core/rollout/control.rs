//! The managers' control API, which applies or refuses the steps of a scenario.
//!
//! `SwarmKit`: `manager/controlapi/service.go`.

use crate::cluster::{TaskState, UpdateState};
use crate::rollout::run::RolloutRun;
use crate::rollout::scenario::Action;
use crate::rollout::state::Notification;
use crate::rollout::timeline::{RolloutEventKind, Status};
use crate::swarm::spec::{ServiceSpec, Specs};
use crate::swarm::validate;

impl<'a> RolloutRun<'a> {
    /// Applies the scenario's step with this index, and records it and any refusal in the timeline.
    ///
    /// A step is what an operator does, such as `docker service update` or draining a node. It changes the
    /// managers' state, and the other components react to that later.
    pub(super) fn apply_step(&mut self, step: usize) {
        let scenario = self.scenario;
        let action = &scenario.steps[step].action;
        let target_service = match action {
            Action::Create(spec) => self.state.service(&spec.name),
            Action::Update(name, _) | Action::Rollback(name) | Action::Remove(name) => {
                self.state.service(name)
            }
            Action::Node(_) | Action::RemoveNode(_) => None,
        };
        self.state.record(target_service, None, RolloutEventKind::Step(action.word()));

        let refused = match action {
            Action::Create(spec) => self.create(spec),
            Action::Update(name, spec) => self.update_service(name, spec),
            Action::Rollback(name) => self.roll_back_manually(name),
            Action::Remove(name) => self.remove(name),
            // The nodes after each such step were computed in advance, so `next_cluster` only switches to them.
            Action::Node(node) => {
                let node = self.state.node_id(&node.name.value);
                self.state.next_cluster();
                self.state.changes.push_back(Notification::Node(node));
                None
            }
            Action::RemoveNode(name) => {
                self.remove_node(name);
                None
            }
        };

        if let Some(message) = refused {
            self.state.record(target_service, None, RolloutEventKind::Refused(message));
        }
    }

    fn create(&mut self, spec: &'a ServiceSpec) -> Option<String> {
        if let Some(refused) = self.refusal(spec, None) {
            return Some(refused);
        }
        self.state.add_service(spec);
        None
    }

    /// Gives a service a new spec, like `docker service update`. Returns the manager's error, if any.
    ///
    /// This only stores the spec, and keeps the old one for a rollback. The orchestrator is notified, and starts to
    /// replace the tasks.
    fn update_service(&mut self, name: &str, spec: &'a ServiceSpec) -> Option<String> {
        let Some(service) = self.state.service(name) else { return Some(not_found(name)) };
        if let Some(refused) = self.refusal(spec, Some(service)) {
            return Some(refused);
        }

        let before = self.state.services[service as usize].spec;
        let refused =
            |message: &str| Some(format!("rpc error: code = Unimplemented desc = {message}"));
        if before.mode.kind() != spec.mode.kind() {
            return refused("service mode change is not allowed");
        }
        if before.name != spec.name {
            return refused("renaming services is not supported");
        }

        let version = self.state.add_version(spec);
        // Index the name and the published ports, so that later specs are checked against them.
        self.state.conflicts.add(service, spec);
        let record = &mut self.state.services[service as usize];
        record.previous = Some(record.version);
        record.version = version;
        record.spec = spec;
        // A new spec clears the status of the last update.
        self.state.report(service, None);
        None
    }

    /// Swaps the current and the previous spec of a service, like `docker service rollback`. Returns the manager's
    /// error, or `None` on success.
    fn roll_back_manually(&mut self, name: &str) -> Option<String> {
        let Some(service) = self.state.service(name) else { return Some(not_found(name)) };
        let record = &mut self.state.services[service as usize];
        let Some(previous) = record.previous else {
            return Some(format!(
                "rpc error: code = FailedPrecondition desc = service {name} does not have a \
                 previous spec"
            ));
        };

        record.previous = Some(record.version);
        record.version = previous;
        record.spec = self.state.versions[previous as usize].spec;

        let state = UpdateState::RollbackStarted;
        let status = Status::new(state, "manually requested rollback", None);
        self.state.report(service, Some(status));
        None
    }

    fn remove(&mut self, name: &str) -> Option<String> {
        let Some(service) = self.state.service(name) else { return Some(not_found(name)) };
        self.state.services[service as usize].is_removed = true;
        self.updaters.remove(&service);
        self.forget_service(service);
        let places = self.state.services[service as usize].places.values();
        for task in places.flatten().copied().collect::<Vec<_>>() {
            self.state.set_desired_state(task, TaskState::Remove);
        }
        self.state.changes.push_back(Notification::Removed(service));
        None
    }

    fn remove_node(&mut self, name: &'a str) {
        let node = self.state.node_id(name);
        // No agent will report on these tasks again.
        for task in 0..self.state.tasks.len() as u32 {
            let record = &self.state.tasks[task as usize];
            if record.node == Some(node) && !record.is_deleted && record.state < TaskState::Complete
            {
                self.state.set(task, TaskState::Orphaned, "");
            }
        }

        self.state.next_cluster();
        self.state.changes.push_back(Notification::NodeGone(node));
    }

    /// Returns Swarm's error message if it refuses `spec`, because it is invalid, a published port conflicts with
    /// another service, or their names differ only in case. `own` is the index of the service that is updated, or
    /// `None` for a new one.
    fn refusal(&self, spec: &ServiceSpec, own: Option<u32>) -> Option<String> {
        let mut refusals = validate::service(spec).into_iter().map(|it| it.to_string());
        // Ignore errors about an unknown `${NAME}`, because the real spec has a value in its place.
        if let Some(refusal) = refusals.find(|it| !it.contains("${")) {
            return Some(refusal);
        }

        let mut others = self.possible_conflicts(spec, own);
        // For speed, keep only the first of consecutive services that publish the same ports, because the error never
        // names a later one. Never drop one whose name may conflict with that of `spec`.
        others.dedup_by(|(_, later), (_, earlier)| {
            later.endpoint_spec == earlier.endpoint_spec
                && !later.name.eq_ignore_ascii_case(&spec.name)
        });
        // Validate them together with `spec`, as if they were one stack. The leading zeros keep the keys in the order
        // of the indexes.
        let others = others.into_iter();
        let others = others.map(|(at, it)| (format!("{at:010}"), it.clone()));
        let mut services: std::collections::BTreeMap<_, _> = others.collect();
        // This key sorts after the numeric ones, so a conflict is attributed to the new spec.
        let key = "new".to_owned();
        services.insert(key.clone(), spec.clone());

        let all = Specs::of_services(services);
        let clashes = validate::stack(&all);
        let clash = clashes.iter().find(|it| it.subject == validate::Subject::Service(key.clone()));
        clash.map(|it| it.refusal.to_string())
    }

    /// Returns the other services that share a name or a port with `spec`, each with its index.
    fn possible_conflicts(&self, spec: &ServiceSpec, own: Option<u32>) -> Vec<(u32, &ServiceSpec)> {
        // A settled cluster also has the services that are not simulated.
        if let Some(settled) = self.state.settled {
            let conflicts = settled.conflicts.of(spec).into_iter();
            let conflicts = conflicts.map(|at| (at, settled.services[at as usize].spec));
            return conflicts.filter(|(_, other)| other.name != spec.name).collect();
        }

        let conflicts = self.state.conflicts.of(spec).into_iter().filter(|at| Some(*at) != own);
        let conflicts = conflicts.map(|at| (at, &self.state.services[at as usize]));
        conflicts.filter(|(_, other)| !other.is_removed).map(|(at, it)| (at, it.spec)).collect()
    }
}

fn not_found(name: &str) -> String {
    format!("rpc error: code = NotFound desc = service {name} not found")
}
