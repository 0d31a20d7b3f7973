//! The part of a routing table that says which fault disables which route.

use std::collections::{BTreeMap, BTreeSet};

use crate::behavior::calls::ServiceId;
use crate::behavior::calls::route::{Route, RouteFault};
use crate::behavior::traefik::fault::{FaultEffect, FaultTopic};
use crate::behavior::traefik::proxy::TraefikProxy;

/// The routes that a fault can disable.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum DisabledScope {
    /// Those for one address.
    Address(String),
    /// Those of the router with this name, in the labels of a service or else in a file.
    Router(Option<ServiceId>, String),
    /// Those of a service whose routers the table no longer has under their names.
    FormerRouters(ServiceId),
    /// Those in the labels of any service.
    Labels,
    /// Those in the files of a proxy.
    Files(ServiceId),
    /// All of a proxy.
    Proxy(ServiceId),
    /// Those that need an option or a file which a proxy passes over.
    Settings(ServiceId),
}

/// The faults of a routing table, by what they disable.
#[derive(Debug, Default)]
pub(super) struct DisabledRoutes(BTreeMap<DisabledScope, BTreeSet<RouteFault>>);

impl DisabledRoutes {
    /// Records the faults of some routes. A router is recorded even if it has none.
    pub(super) fn add(
        &mut self,
        extent: DisabledScope,
        faults: impl IntoIterator<Item = RouteFault>,
    ) {
        self.0.entry(extent).or_default().extend(faults);
    }

    /// Records the faults in the options and files of the proxy that the service `id` runs.
    pub(super) fn add_proxy(&mut self, id: &ServiceId, proxy: &TraefikProxy) {
        for fault in &proxy.faults {
            let extent = match (fault.effect, fault.topic) {
                (FaultEffect::DoesNotStart, _) => DisabledScope::Proxy,
                (FaultEffect::DropsFile, _) => DisabledScope::Files,
                (
                    _,
                    FaultTopic::EntryPoint | FaultTopic::IgnoredOptions | FaultTopic::Reference,
                ) => DisabledScope::Settings,
                _ => continue,
            };
            self.add(extent(id.clone()), [fault.id()]);
        }
    }

    /// Returns the faults in this table that can explain why a `route` is not served. The route may come from the table
    /// before a change.
    ///
    /// `are_edited` says that the change edits a service that is involved in the route or its address. That explains a
    /// loss better than a setting of the proxy does, so the faults of such settings are left out.
    pub(super) fn faults_of(&self, route: &Route, are_edited: bool) -> BTreeSet<RouteFault> {
        let router = DisabledScope::Router(route.owner.clone(), route.router.clone());
        let mut scopes = vec![DisabledScope::Address(route.address.clone())];
        // A router is recorded even without faults. If this one is gone, as after a rename, use the faults of the
        // service that had its labels, the `owner`.
        if self.0.contains_key(&router) {
            scopes.push(router);
        } else {
            scopes.extend(route.owner.clone().map(DisabledScope::FormerRouters));
        }

        if let Some(proxy) = &route.proxy {
            scopes.push(DisabledScope::Proxy(proxy.clone()));
            scopes.push(if route.owner.is_some() {
                DisabledScope::Labels
            } else {
                DisabledScope::Files(proxy.clone())
            });
            if !are_edited {
                scopes.push(DisabledScope::Settings(proxy.clone()));
            }
        }

        scopes.iter().filter_map(|it| self.0.get(it)).flatten().cloned().collect()
    }
}
