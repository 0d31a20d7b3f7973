//! A port is published by a service of another stack in the same swarm.

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::model::{Port, text};
use swarm_plan_core::stack::neighborhood::{IndexedService, NeighborKey};
use swarm_plan_core::stack::neighbors::{NeighborService, NeighborStack, SameSwarmEvidence};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::message_format::backticked;
use crate::behavior::services::known_replica_count;
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{FailureScope, RuleContext, StackOnCluster};
use crate::rules::placement::placing::nodes_matching_constraints;
use crate::rules::shared::claims::second_is_refused;

/// A service of another stack that publishes a port.
struct PortOwner<'a> {
    stack: &'a NeighborStack,
    service: &'a Named<Service>,
    port: PublishedPort,
    /// The file of the stack that publishes the port.
    file: &'a str,
    tie: SameSwarmEvidence,
    order: (usize, usize),
}

/// A port that a service publishes under a known number.
#[derive(Clone, Copy)]
struct PublishedPort {
    number: u32,
    transport: &'static str,
    /// Whether only the nodes of its tasks listen on it.
    is_host: bool,
    at: ValueLocation,
}

/// A [`PublishedPort`] without its place.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct PortKey {
    number: u32,
    transport: &'static str,
    is_host: bool,
}

impl PublishedPort {
    fn key(self) -> PortKey {
        PortKey { number: self.number, transport: self.transport, is_host: self.is_host }
    }
}

impl NeighborKey for PortKey {
    fn of_service(_: &NeighborStack, it: &NeighborService) -> Vec<Self> {
        published(&it.service).map(PublishedPort::key).collect()
    }
}

/// Checks against the other stacks that use the same inventory.
pub(super) fn on_nodes(deployment: &StackOnCluster, context: &mut RuleContext) {
    check(deployment.stack, Some(deployment.cluster), context);
}

/// Checks against the other stacks of the swarm that have no common inventory.
pub(super) fn by_one_script(stack: &Stack, context: &mut RuleContext) {
    check(stack, None, context);
}

/// Reports each published port that conflicts with one of another stack of the swarm.
///
/// With the `cluster` of an inventory, it looks at the stacks that share that inventory. Without one, it looks at the
/// stacks that are linked in another way, such as by a common deploy script.
fn check(stack: &Stack, cluster: Option<&Cluster>, context: &mut RuleContext) {
    if stack.neighborhood().is_alone() {
        return;
    }

    for service in &stack.services {
        for port in published(service) {
            if let Some(user) = first_conflict(stack, cluster, port) {
                // `Named` is the weakest evidence, which only suggests that both stacks run in one swarm. And if the
                // other port comes from a variable, its deploy may set another value.
                let is_sure =
                    user.tie > SameSwarmEvidence::Named && !user.port.at.is_interpolated();
                report_refused(service, port, &user, user.conflict(stack), is_sure, context);
            } else if let Some(cluster) = cluster {
                // The manager accepts two ports in host mode, but their tasks then need separate nodes.
                let mut on_host =
                    users(stack, Some(cluster), PortKey { is_host: true, ..port.key() });
                if let Some(user) = on_host.find(|it| are_crowded(service, it, cluster)) {
                    report_pending(service, port, &user, user.conflict(stack), context);
                }
            }
        }
    }
}

/// Returns the first service because of which the manager refuses `port`. It accepts two ports in host mode.
fn first_conflict<'a>(
    stack: &'a Stack,
    cluster: Option<&'a Cluster>,
    port: PublishedPort,
) -> Option<PortOwner<'a>> {
    let first_user = |is_host| users(stack, cluster, PortKey { is_host, ..port.key() }).next();
    let on_host = if port.is_host { None } else { first_user(true) };
    first_user(false).into_iter().chain(on_host).min_by_key(|it| it.order)
}

/// Returns the services of other stacks that publish a port. Services that the inventory lists as running
/// are omitted, because the `listed` check reports them.
fn users<'a>(
    stack: &'a Stack,
    cluster: Option<&'a Cluster>,
    key: PortKey,
) -> impl Iterator<Item = PortOwner<'a>> {
    let neighborhood = stack.neighborhood();
    let all = neighborhood.services(key);
    // The check with a `cluster` covers the stacks that share the inventory (`Nodes`), and the one without covers the
    // others.
    let all = all.filter(move |it| (it.tie == SameSwarmEvidence::Nodes) == cluster.is_some());
    all.filter_map(move |IndexedService { stack, service, tie, order }| {
        let service = &service.service;
        let port = published(service).find(|it| it.key() == key)?;
        let (stack_index, _) = order;
        let file = neighborhood.file(stack_index, port.at.span.source).unwrap_or(&stack.file);
        let user = PortOwner { stack, service, port, file, tie, order };
        let name = user.name();
        let running = cluster.iter().flat_map(|it| &it.services);
        running.flatten().all(|it| it.name.value != name).then_some(user)
    })
}

impl PortOwner<'_> {
    /// Returns the subject of its conflict with a service of `stack`.
    fn conflict(&self, stack: &Stack) -> FindingSubject {
        let claim = format!("{}/{}", self.port.number, self.port.transport);
        FindingSubject::shared(claim, [&*stack.context.stack_name, &*self.stack.name])
    }

    /// Returns the service's full name in the swarm.
    fn name(&self) -> String {
        Namespace(&self.stack.name).qualify(&self.service.name.value)
    }
}

fn published(service: &Service) -> impl Iterator<Item = PublishedPort> {
    let published = |port: &Port| {
        let number = port.published.as_ref().filter(|it| it.value > 0 && !it.place.is_unset())?;
        let is_host = text(port.mode.as_ref()) == "host";
        let transport = port.transport();
        Some(PublishedPort { number: number.value, transport, is_host, at: number.place })
    };
    service.ports.iter().filter_map(published)
}

/// Reports a `port` that `user`, a service of another stack, publishes too, so that Docker refuses the second deploy.
/// Unless `is_sure`, the finding only assumes that both stacks meet in one swarm.
fn report_refused(
    service: &Named<Service>,
    port: PublishedPort,
    user: &PortOwner,
    subject: FindingSubject,
    is_sure: bool,
    context: &mut RuleContext,
) {
    let PublishedPort { number, transport, at, .. } = port;
    let name = user.name();
    let file = backticked(user.file);
    let message =
        format!("port {number}/{transport} is also published by {} of {file}", backticked(&name));

    let finding = second_is_refused(context, subject, is_sure, at, message);
    finding.service = Some(service.name.value.clone());
    finding.help("publish a different port in the stack that does not run yet");

    let how = if user.port.is_host { "a host-published port" } else { "an ingress port" };
    context.quote_docker(format!(
        "port '{number}' is already in use by service '{name}' (ID) as {how}"
    ));
}

/// Returns whether two services with the same host-mode port have more tasks than there are
/// eligible nodes.
fn are_crowded(service: &Named<Service>, user: &PortOwner, cluster: &Cluster) -> bool {
    let own = nodes_matching_constraints(service, cluster);
    let others = nodes_matching_constraints(user.service, cluster);
    let Some(own_tasks) = occupied_nodes(service, own.len()) else { return false };
    let Some(other_tasks) = occupied_nodes(user.service, others.len()) else { return false };

    let shared = own.iter().filter(|it| others.iter().any(|other| std::ptr::eq(**it, *other)));
    own_tasks + other_tasks > own.len() + others.len() - shared.count()
}

/// Returns on how many of its `nodes` a service needs its host-mode port, if that is known.
fn occupied_nodes(service: &Service, nodes: usize) -> Option<usize> {
    if service.is_global() {
        return Some(nodes);
    }
    Some(usize::try_from(known_replica_count(service)?).map_or(nodes, |tasks| tasks.min(nodes)))
}

/// Reports a host-mode `port` that `user`, a service of another stack, needs too, with too few nodes for the tasks of
/// both.
fn report_pending(
    service: &Named<Service>,
    port: PublishedPort,
    user: &PortOwner,
    subject: FindingSubject,
    context: &mut RuleContext,
) {
    let name = backticked(&user.name());
    let file = backticked(user.file);
    let number = port.number;

    let finding = context
        .draft()
        .with_subject(subject)
        .report(port.at, format!("{name} of {file} needs port {number} of the same nodes"));
    finding.service = Some(service.name.value.clone());
    finding.stage.stops = Some(FailureScope::Tasks);
    finding.note("Some tasks will stay pending.").help(
        Help::from("publish a different port in one of the stacks")
            .or("run them on different nodes"),
    );
    context.quote_docker("host-mode port already in use");
}
