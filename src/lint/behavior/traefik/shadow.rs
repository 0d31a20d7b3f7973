//! Finds the routers whose requests all go to another router.

use rustc_hash::FxHashMap;
use swarm_plan_core::limit::Limit;
use swarm_plan_core::stack::Stack;

use crate::behavior::calls::config::traefik::tree::TraefikNode;
use crate::behavior::message_format::backticked;
use crate::behavior::traefik::bypass;
use crate::behavior::traefik::fault::{FaultCertainty, FaultEffect, FaultTopic, TraefikFault};
use crate::behavior::traefik::implicit_defaults::service_of;
use crate::behavior::traefik::labels::TraefikProtocol;
use crate::behavior::traefik::matchers::RequestPattern;
use crate::behavior::traefik::merge::between;
use crate::behavior::traefik::view::{ProviderEntry, ProxyView, TraefikDefinition};

/// An HTTP router of which everything is known that decides which requests it gets.
pub(super) struct Router<'a> {
    pub definition: TraefikDefinition<'a>,
    pub entry: &'a ProviderEntry,
    rule: &'a str,
    requests: Vec<RequestPattern>,
    /// Empty for all.
    pub entry_points: Vec<&'a str>,
    priority: Option<i64>,
}

impl<'a> Router<'a> {
    /// Collects what decides whether a router gets a request that another router matches too.
    ///
    /// Returns `None` unless it is an active HTTP router from labels, whose rule, entry points, priority and TLS are
    /// certain.
    fn of(definition: TraefikDefinition<'a>, stack: &Stack) -> Option<Self> {
        let object = definition.object;
        let entry = definition.entry?;
        let mut keys = ["rule", "entrypoints", "priority", "tls"]
            .into_iter()
            .filter_map(|it| object.node.child(it));
        let is_known = !object.is_open
            && keys.all(|it| !it.is_unknown() && entry.is_fixed(&it.value_at, stack));
        if !is_known || object.protocol != TraefikProtocol::Http || !entry.is_active() {
            return None;
        }

        let rule = object.node.text_at("rule")?;
        let priority = object.node.text_at("priority").and_then(|it| it.parse().ok());
        Some(Self {
            definition,
            entry,
            rule,
            requests: object.requests(),
            entry_points: object.node.child("entrypoints").map_or_default(TraefikNode::items),
            // Traefik treats a priority of 0 as unset.
            priority: priority.filter(|it| *it != 0),
        })
    }

    pub(super) fn rank(&self) -> i64 {
        self.priority.unwrap_or(self.rule.len() as i64)
    }

    /// Whether its rule matches every request that the rule of another router does.
    pub(super) fn covers_rule(&self, other: &Self) -> bool {
        let has = |wanted: &RequestPattern| {
            let path = wanted.path.as_deref().unwrap_or_default();
            self.requests.iter().any(|pattern| {
                !pattern.has_condition
                    && pattern.host == wanted.host
                    && pattern.path.as_ref().is_none_or(|prefix| path.starts_with(prefix))
            })
        };
        self.rule == other.rule || other.requests.iter().all(has)
    }

    /// Whether this router matches every request of an `other` one, and would send it to a different place.
    fn covers(&self, other: &Self) -> bool {
        let own = self.definition.object;
        let others = other.definition.object;
        // Only routers of different Swarm services are compared. `merge::check` compares two with the same name.
        let is_separate = !std::ptr::eq(self.entry, other.entry) && own.name() != others.name();
        // A router with `tls` gets only HTTPS requests. Assume that one without it gets only plain HTTP.
        let has_same_tls = || own.node.has("tls") == others.node.has("tls");
        // An empty list means the proxy's default entry points, so it can only be compared with another empty one.
        let covers_entry_points = || {
            self.entry_points.is_empty() == other.entry_points.is_empty()
                && other.entry_points.iter().all(|it| self.entry_points.contains(it))
        };
        // If both use the same Traefik service, the requests still arrive.
        let services_differ = || {
            service_of(own, Some(&self.entry.labels))
                .is_none_or(|it| Some(it) != service_of(others, Some(&other.entry.labels)))
        };

        is_separate
            && self.covers_rule(other)
            && has_same_tls()
            && covers_entry_points()
            && services_differ()
    }
}

/// Finds the routers of the checked stack that take or lose requests by mistake: one whose requests all go to another
/// router, one whose login or address filter another router bypasses, and a TCP router that also takes port 80.
pub(super) fn check(view: &ProxyView, stack: &Stack) -> Vec<TraefikFault> {
    let routers: Vec<_> = view.routers().filter_map(|it| Router::of(it, stack)).collect();
    let mut by_host: FxHashMap<&str, Vec<usize>> = FxHashMap::default();
    for (at, router) in routers.iter().enumerate() {
        for host in router.requests.iter().filter_map(|it| it.host.as_deref()) {
            by_host.entry(host).or_default().push(at);
        }
    }

    let fault_of_router = |(own_index, own): (usize, &Router)| {
        // Only routers for the same hosts are compared, so the first host is enough to find the rivals.
        let rivals = by_host.get(own.requests.first()?.host.as_deref()?)?;
        let rivals: Vec<_> =
            stack.context.exceeded_limits.take(Limit::RoutersOfHost, rivals).collect();
        let mut indexed_rivals = rivals.iter().map(|it| (**it, &routers[**it]));
        let shadowed = indexed_rivals.find_map(|(rival_index, other)| {
            // `rank` is the priority that Traefik uses, whether or not a label sets it.
            let takes_all = other.rank() >= own.rank() && other.covers(own);
            let is_defined_later = rival_index < own_index;
            if takes_all { fault(own, other, is_defined_later, stack) } else { None }
        });
        shadowed.or_else(|| bypass::check(own, rivals.iter().map(|it| &routers[**it]), view))
    };
    // Routers of other stacks, which have a `stack`, only count as rivals.
    let own = routers.iter().enumerate().filter(|(_, router)| router.entry.stack.is_none());
    own.filter_map(fault_of_router)
        .chain(view.routers().filter_map(|it| takes_all_ports(it, view)))
        .collect()
}

/// Returns the fault of a router that an `other` covers. Of two equal ones in a stack, only the second gets it.
fn fault(own: &Router, other: &Router, is_second: bool, stack: &Stack) -> Option<TraefikFault> {
    let fault = if own.rank() == other.rank() {
        same_rule(own, other, is_second)?
    } else {
        outranked(own, other)?
    };

    let claim = format!("rule {} {}", own.rule, own.entry_points.join(","));
    Some(between(fault, claim, other.definition, stack).of(&own.entry.service))
}

/// Returns the fault of two routers with the same priority, if they match the same requests. `is_second` says that
/// `own` is defined after `other`.
fn same_rule(own: &Router, other: &Router, is_second: bool) -> Option<TraefikFault> {
    if own.requests != other.requests {
        return None;
    }
    let holder = match &other.entry.stack {
        Some(name) => format!("the stack {}", backticked(name)),
        // Both are in the checked stack, so only the second one reports the pair.
        None if is_second => backticked(&other.entry.service),
        None => return None,
    };

    let message = format!("{holder} also defines a router with the same rule");
    let effect = FaultEffect::Other("Traefik will send the requests to only one of them.");
    let fault =
        TraefikFault::new(FaultTopic::Conflict, effect, own.definition.object.at(), message);
    Some(fault.help("give each service its own host or path"))
}

/// Returns the fault of the router `own`, whose requests all go to an `other` with a higher priority.
fn outranked(own: &Router, other: &Router) -> Option<TraefikFault> {
    // Assume that equal rules with an explicit priority are deliberate: one router is the fallback of the other.
    if own.requests == other.requests && own.priority.or(other.priority).is_some() {
        return None;
    }

    let winner = backticked(other.definition.object.name());
    let loser = backticked(own.definition.object.name());
    let message = format!("Traefik gives all requests of the router {loser} to {winner}");
    let effect =
        FaultEffect::Other("By default, the priority of a router is the length of its rule.");
    let fault =
        TraefikFault::new(FaultTopic::Conflict, effect, own.definition.object.at(), message)
            .help(format!("give {loser} a `priority` above {}", other.rank()));
    // The user may have given `own` a low priority on purpose. The fault is certain only if `own` has none, and loses
    // to an explicit one.
    let may_be_intended = own.priority.is_some() || other.priority.is_none();
    Some(fault.only_if(may_be_intended, FaultCertainty::Possible))
}

/// Returns the fault of a TCP router for all connections that also gets those for port 80.
fn takes_all_ports(
    TraefikDefinition { object, entry }: TraefikDefinition,
    view: &ProxyView,
) -> Option<TraefikFault> {
    let entry = entry.filter(|it| it.stack.is_none() && object.protocol == TraefikProtocol::Tcp)?;
    if object.may_have("entrypoints")
        || object.may_have("tls")
        || object.requests() != [RequestPattern::default()]
    {
        return None;
    }

    let points = view.proxy().filter(|it| !it.is_open)?.entry_points_of(object);
    let web = points.iter().find(|point| {
        points.len() > 1 && point.address.is_some_and(|address| address.port == 80)
    })?;

    let message = format!(
        "the TCP router {} also takes the connections of Traefik's entry point {}",
        backticked(object.name()),
        backticked(web.name)
    );
    let fault = TraefikFault::new(
        FaultTopic::Conflict,
        FaultEffect::Other("No HTTP router gets a request there."),
        object.at(),
        message,
    );
    Some(fault.help("specify its own entry point in `entrypoints`").of(&entry.service))
}
