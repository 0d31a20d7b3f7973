//! A whole swarm before or after a change, as far as its routes depend on it.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::plan::diff::{self, Diff};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::derived::DerivedCache;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::neighbors::{Neighbors, SameSwarmEvidence};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec};
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::calls::ServiceId;
use crate::behavior::calls::route::RouteFault;
use crate::behavior::services::{attached_network_keys, known_replica_count};
use crate::behavior::subject::step;
use crate::behavior::traefik::disabled::DisabledScope;
use crate::behavior::traefik::labels::{self, is_label};
use crate::behavior::traefik::proxy::is_traefik;
use crate::behavior::traefik::route::RoutingTable;
use crate::behavior::traefik::tables::proxies;
use crate::behavior::traefik::view::{LabeledService, ProxyView, VisibleProxy};

/// One state of the swarm of a stack.
#[derive(Clone)]
pub struct RoutingState<'a> {
    /// The stack from which the swarm is seen, with the neighbors of this state.
    stack: &'a Stack,
    name: &'a str,
    pub services: BTreeMap<ServiceId, RoutingService<'a>>,
    pub(super) proxies: Vec<VisibleProxy>,
}

/// A service of the swarm.
#[derive(Clone)]
pub struct RoutingService<'a> {
    labels: Cow<'a, [Named<Text>]>,
    has_tasks: bool,
    has_unknown_replicas: bool,
    /// Whether its containers have labels for Traefik.
    has_container_labels: bool,
    /// The port in the container behind each published one. `None` if that is not known.
    pub ports: Option<BTreeMap<u32, u32>>,
    /// Whether it certainly runs in this swarm.
    pub is_certainly_in_swarm: bool,
    /// Whether it only has a file, and the real swarm shows that it does not run.
    pub is_absent: bool,
    /// Whether it belongs to the stack from which the swarm is seen. Another stack can have the same name.
    is_own: bool,
}

impl<'a> RoutingService<'a> {
    /// Extracts what Traefik's routes depend on from a service of a stack file: its labels, whether it has tasks, and
    /// its published ports.
    ///
    /// `tie` is `None` for a service of the checked stack. For one of another stack, it is the evidence that both
    /// stacks run in the same swarm. The weakest, `Named`, only makes that probable, so it doesn't set
    /// `is_certainly_in_swarm`.
    fn of(service: &'a Service, tie: Option<SameSwarmEvidence>) -> Self {
        // Pairs of a published and a target port. A pair is `None` if either comes from an unknown variable.
        let ports = service.ports.iter().filter(|it| it.published.is_some()).map(|port| {
            match (FieldValue::of(&port.published), FieldValue::of(&port.target)) {
                (FieldValue::Known(published), FieldValue::Known(target)) => {
                    Some((published.value, target.value))
                }
                _ => None,
            }
        });
        // A network whose key contains `host` may be the host's own.
        let may_have_other_ports = service.ports.iter().any(|it| it.place.is_unset())
            || attached_network_keys(service).iter().any(|it| it.contains("host"));

        Self {
            labels: labels::written(service).into(),
            has_tasks: known_replica_count(service) != Some(0),
            has_container_labels: service.labels.iter().any(|it| is_label(&it.name)),
            has_unknown_replicas: service
                .deploy
                .iter()
                .flat_map(|it| &it.replicas)
                .any(|it| it.place.is_unset()),
            // `None` means that the ports are unknown. One unknown port is enough, and so is the host's network, on
            // which ports need not be published.
            ports: if may_have_other_ports { None } else { ports.collect() },
            is_certainly_in_swarm: tie != Some(SameSwarmEvidence::Named),
            is_absent: false,
            is_own: tie.is_none(),
        }
    }

    /// Extracts what Traefik's routes depend on from the spec of a running service. `is_own` says that it belongs to
    /// the checked stack.
    fn of_spec(spec: &ServiceSpec, is_own: bool) -> Self {
        // A published port of 0 means that Swarm chooses one.
        let ports =
            spec.endpoint_spec.iter().flat_map(|it| &it.ports).filter(|it| it.published_port > 0);
        Self {
            labels: labels::of_spec(&spec.labels).into(),
            has_tasks: !matches!(&spec.mode, Mode::Replicated(it) if it.replicas == Some(0)),
            has_container_labels: spec
                .task_template
                .container_spec
                .labels
                .keys()
                .any(|it| is_label(it)),
            has_unknown_replicas: false,
            ports: Some(ports.map(|it| (it.published_port, it.target_port)).collect()),
            is_certainly_in_swarm: true,
            is_absent: false,
            is_own,
        }
    }

    /// Returns a hash of what Traefik reads of it, or 0 if that is nothing.
    pub(super) fn digest(&self) -> u64 {
        if !self.labels.iter().any(|it| is_label(&it.name)) {
            return 0;
        }
        // The constraints of a proxy can ask for any label. Docker adds its own to a spec.
        let written = self.labels.iter().filter(|it| !it.name.starts_with("com.docker."));
        written
            .fold(u64::from(self.has_tasks), |hash, it| hash ^ step(step(0, &it.name), &it.value))
    }
}

/// Returns a hash of all that a stack brings to the routes of its swarm. Returns `None` if it has a proxy, whose
/// files count too.
pub fn digest(stack: &Stack) -> Option<u64> {
    stack.services.iter().try_fold(0, |hash, service| {
        let labels = RoutingService::of(service, None).digest();
        let own = if labels == 0 { 0 } else { step(labels, &service.name) };
        (!is_traefik(service)).then_some(hash ^ own)
    })
}

impl<'a> RoutingState<'a> {
    /// Takes a stack called `name` whose proxies and neighbors are set, and the list of those `neighbors`.
    pub fn of_files(stack: &'a Stack, name: &'a str, neighbors: &'a Neighbors) -> Self {
        let others = neighbors.0.iter().flat_map(|other| {
            let services = other.stack.services.iter();
            services.map(move |it| (other.stack.name.as_str(), &it.service, Some(other.tie)))
        });
        let all = others.chain(stack.services.iter().map(|it| (name, it, None)));

        let services = all.map(|(stack, service, tie)| {
            let id = ServiceId { stack: stack.to_owned(), service: service.name.value.clone() };
            (id, RoutingService::of(service, tie))
        });
        let proxies = proxies(&stack.context.routing, stack);
        Self { stack, name, services: services.collect(), proxies }
    }

    /// Returns the swarm without the stack from which it is seen.
    pub fn without_stack(&self) -> Self {
        let mut rest = self.clone();
        rest.services.retain(|_, it| !it.is_own);
        rest.proxies.retain(|it| it.stack.is_some());
        rest
    }

    /// Returns the state of the swarm before the deploy in `diff`, so that its routes can be compared with those of
    /// `self`, the state after it. `earlier` has the proxies that the stack had before.
    ///
    /// It also corrects `self`, which was built from files. The deploy leaves other stacks alone, so if `diff` has a
    /// real swarm, both states get the running versions of their services.
    pub fn before(&mut self, diff: &Diff, earlier: &DerivedCache) -> Self {
        // With a real swarm, a service of another stack counts as absent unless the next loop finds it running.
        for service in self.services.values_mut().filter(|it| !it.is_own) {
            service.is_absent = diff.running.is_real_swarm();
        }
        let mut old = Self { proxies: proxies(earlier, self.stack), ..self.without_stack() };
        for spec in diff.running.services.values().map(|it| &it.spec) {
            // Skip the services that belong to no stack.
            let Some(stack) = spec.labels.get(NAMESPACE_LABEL) else { continue };
            let Some(key) = Namespace(stack).key_of(&spec.name) else { continue };
            let id = ServiceId { stack: stack.clone(), service: key.to_owned() };
            if stack == self.name {
                // Prefer the labels of the new spec to those of the files: it takes unknown values from what runs.
                let new = diff.specs.services.get(key);
                if let Some((own, new)) = self.services.get_mut(&id).zip(new) {
                    own.labels = labels::of_spec(&new.labels).into();
                }
                // A snapshot stores possible secrets as hashes, which would look like changes. Restore the equal ones.
                let revealed = new.map(|it| diff::revealed(spec, it));
                old.services
                    .insert(id, RoutingService::of_spec(revealed.as_ref().unwrap_or(spec), true));
            } else if diff.running.is_real_swarm() {
                let running = RoutingService::of_spec(spec, false);
                self.services.insert(id.clone(), running.clone());
                old.services.insert(id, running);
            }
        }
        old
    }

    /// Adds what the `old` side has and these files lack. It keeps running, unless its stack `is_pruned`.
    pub(super) fn keep_running(&mut self, old: &Self, is_pruned: &dyn Fn(&str) -> bool) {
        let has_left = |id: &ServiceId| !self.services.contains_key(id) && !is_pruned(&id.stack);
        let proxies = old.proxies.iter().filter(|it| has_left(&old.id_of(it)));
        let services = old.services.iter().filter(|(id, _)| has_left(id));
        let proxies: Vec<_> = proxies.cloned().collect();
        let services: Vec<_> = services.map(|(id, it)| (id.clone(), it.clone())).collect();
        self.services.extend(services);
        if self.proxies.is_empty() {
            self.proxies = proxies;
        }
    }

    /// Whether a service has no tasks, and a variable hides whether it had any on the `old` side.
    pub(super) fn may_stay_stopped(&self, id: &ServiceId, old: &Self) -> bool {
        self.services.get(id).is_some_and(|it| !it.has_tasks)
            && old.services.get(id).is_some_and(|it| it.has_unknown_replicas)
    }

    /// Returns the service that runs a proxy.
    pub(super) fn id_of(&self, seen: &VisibleProxy) -> ServiceId {
        let stack = seen.stack.as_deref().unwrap_or(self.name).to_owned();
        ServiceId { stack, service: seen.proxy.service.name.value.clone() }
    }

    /// Returns the services that run its proxies.
    pub fn proxy_ids(&self) -> BTreeSet<ServiceId> {
        self.proxies.iter().map(|it| self.id_of(it)).collect()
    }

    /// Whether a proxy may read the labels of services.
    pub(super) fn has_reader(&self) -> bool {
        self.proxies.iter().any(|it| it.proxy.may_read_services())
    }

    /// Builds Traefik's routing table for this state of the swarm, so that the states before and after a deploy can be
    /// compared.
    ///
    /// `routes` has the routes that answer. `disabled` has the faults that can explain why one is missing.
    pub fn routing(&self) -> RoutingTable {
        let members = self.services.iter().map(|(id, it)| LabeledService {
            service: &id.service,
            stack: (!it.is_own).then_some(&id.stack),
            labels: &it.labels,
            has_tasks: it.has_tasks,
            is_certainly_in_swarm: it.is_certainly_in_swarm,
        });
        let mut table =
            RoutingTable::new(&self.proxies, &members.collect::<Vec<_>>(), self.name, self.stack);

        for seen in &self.proxies {
            table.disabled.add_proxy(&self.id_of(seen), &seen.proxy);
            // The table lacks the proxies that read no `deploy.labels`. Those in this swarm still serve their files.
            if seen.is_certainly_in_swarm && !seen.proxy.may_read_services() {
                table.add(
                    &ProxyView::new(Some(seen.clone()), &[], self.stack),
                    self.name,
                    self.stack,
                );
            }
        }

        // Routes also vanish if no proxy reads the labels of services, or if labels have moved out of `deploy`.
        if !self.has_reader() {
            table.disabled.add(DisabledScope::Labels, [RouteFault::NoProvider]);
        }
        for (id, _) in self.services.iter().filter(|(_, it)| it.has_container_labels) {
            let fault = RouteFault::ContainerLabels(id.service.clone());
            table.disabled.add(DisabledScope::FormerRouters(id.clone()), [fault]);
        }

        // A route answers only while both its service and its proxy run.
        let broken = self.proxies.iter().filter(|it| !it.proxy.starts());
        let broken: Vec<_> = broken.map(|it| self.id_of(it)).collect();
        let runs = |id: &ServiceId| {
            !broken.contains(id) && self.services.get(id).is_none_or(|it| it.has_tasks)
        };
        table.routes.retain(|it| it.owner.iter().chain(&it.proxy).all(runs));
        table
    }
}
