//! Finds which Traefik serves which service of a swarm, and which other services each route needs.

use std::collections::BTreeMap;
use std::sync::Arc;

use swarm_plan_core::plan::needs::{KnownLinks, RouteLinks};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::derived::DerivedCache;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::calls::only_host;
use crate::behavior::traefik::view::{LabeledService, VisibleProxy};
use crate::behavior::traefik::{
    ProxyView, TraefikDefinition, TraefikNode, TraefikProxy, labels, tables,
};

/// Records in `links` which services each Traefik may read, and which services each of its routes needs.
///
/// `stacks` has the name of each stack with the cache that holds its proxies. `specs` are all services of the swarm.
pub(crate) fn add<'a>(
    stacks: impl Iterator<Item = (&'a str, &'a DerivedCache)>,
    specs: &[&ServiceSpec],
    links: &mut KnownLinks,
) {
    let proxies = proxies_by_name(stacks);
    if proxies.is_empty() {
        return;
    }

    let labels: Vec<_> = specs.iter().map(|it| labels::of_spec(&it.labels)).collect();
    let services = specs.iter().zip(&labels).map(|(spec, labels)| LabeledService {
        service: &spec.name,
        stack: None,
        labels,
        has_tasks: true,
        is_certainly_in_swarm: true,
    });
    let services: Vec<_> = services.collect();

    for (name, proxy) in proxies {
        // A proxy that reads no labels of services has only the routes of its files.
        let members = if proxy.may_read_services() { &services[..] } else { &[] };
        let visible =
            VisibleProxy { proxy: Arc::clone(proxy), stack: None, is_certainly_in_swarm: true };
        let view = ProxyView::new(Some(visible), members, &Stack::default());
        links.routes.extend(routes(&view, &name));
        let read = view.own_entries().filter(|it| it.selection.may_be_read());
        links.read_by_proxy.insert(name, read.map(|it| it.service.clone()).collect());
    }
}

/// Returns the Traefik proxies of the `stacks` by their names in the swarm, such as `edge_traefik`. Each stack comes
/// with its name, and the cache that holds its proxies.
fn proxies_by_name<'a>(
    stacks: impl Iterator<Item = (&'a str, &'a DerivedCache)>,
) -> BTreeMap<String, &'a Arc<TraefikProxy>> {
    let mut proxies = BTreeMap::new();
    for (stack, routing) in stacks {
        for proxy in tables::cached_proxies(routing) {
            let known =
                proxies.entry(Namespace(stack).qualify(&proxy.service.name)).or_insert(proxy);
            // A stack can be given twice, and its export from the swarm lacks the proxy's files. So a later description
            // replaces an incomplete one.
            if !known.is_complete() {
                *known = proxy;
            }
        }
    }
    proxies
}

/// Returns the services and hosts that each router in the `view` needs. `proxy` is the name of Traefik's service.
fn routes(view: &ProxyView, proxy: &str) -> Vec<RouteLinks> {
    let mut routes: Vec<_> = view.routers().map(|it| route(view, it, proxy)).collect();

    // A forwardAuth address such as `https://login.example.org` leads through the proxy to a service.
    let mut behind_host: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (router, route) in view.routers().zip(&routes) {
        for host in router.object.requests().into_iter().filter_map(|it| it.host) {
            behind_host.entry(host).or_default().extend_from_slice(&route.backends);
        }
    }
    for login in routes.iter_mut().flat_map(|it| &mut it.logins) {
        // Replace the host with the service behind it, unless its routes lead to several.
        if let Some([first, others @ ..]) = behind_host.get(login).map(Vec::as_slice)
            && others.iter().all(|it| it == first)
        {
            login.clone_from(first);
        }
    }
    routes
}

/// Returns what one `router` of the Traefik called `proxy` needs: the backends that get its requests, and the hosts
/// that its `forwardAuth` middlewares ask for approval.
fn route(view: &ProxyView, router: TraefikDefinition, proxy: &str) -> RouteLinks {
    let host = |node: &TraefikNode| only_host(node.written()).map(str::to_owned);
    let parts = view.parts(router);

    let mut backends = Vec::new();
    for TraefikDefinition { object, entry } in
        parts.known.iter().filter(|it| it.object.node.has("loadbalancer"))
    {
        // Assume that a load balancer in labels leads to the Swarm service that has them. One in a file lists its
        // servers, each with a `url` for HTTP, or an `address` for TCP and UDP.
        backends.extend(entry.map(|it| it.service.clone()));
        let servers = object.node.below("loadbalancer.servers").iter();
        backends.extend(
            servers.filter_map(|it| host(it.child("url").or_else(|| it.child("address"))?)),
        );
    }

    let logins = parts.middlewares().filter(|it| it.is("forwardauth"));
    RouteLinks {
        proxy: proxy.to_owned(),
        owner: router.entry.map(|it| it.service.clone()),
        backends,
        logins: logins.filter_map(|it| host(it.child("address")?)).collect(),
    }
}
