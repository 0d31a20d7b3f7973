//! Who notices that a service is down.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::plural::{join_abbreviated, plural};

/// The calls and routes that lead to each service.
#[derive(Debug, Default)]
pub struct Dependents<'a> {
    pub callers: BTreeMap<&'a str, Vec<Caller<'a>>>,
    /// The addresses that end at a service, or that it forwards.
    pub routes: BTreeMap<&'a str, Vec<PublicRoute<'a>>>,
}

/// A service that calls another.
#[derive(Clone, Copy, Debug)]
pub struct Caller<'a> {
    pub name: &'a str,
    /// Whether it only collects metrics, and so works without an answer.
    pub is_scrape: bool,
}

/// A public address, and the service that answers it.
#[derive(Debug)]
pub struct PublicRoute<'a> {
    pub text: String,
    pub service: &'a str,
}

/// Who notices that a service is down.
pub struct AffectedDependents<'a> {
    /// The services that call it themselves.
    pub callers: BTreeSet<&'a str>,
    /// The addresses of the routes that lead to it, also through other services. The nearest come first.
    pub routes: Vec<String>,
}

impl<'a> Dependents<'a> {
    /// Returns who depends on the service with this name in the swarm.
    pub fn of(&self, service: &str) -> AffectedDependents<'a> {
        let callers = self.calls_to(service).map(|it| it.name).collect();
        AffectedDependents { callers, routes: self.routes_to(&[service]) }
    }

    fn calls_to(&self, service: &str) -> impl Iterator<Item = Caller<'a>> {
        self.callers.get(service).into_iter().flatten().copied()
    }

    /// Returns the public addresses that are affected if these `services` are down: their own, and those of the
    /// services that call them, directly or through others. The nearest come first.
    pub fn routes_to(&self, services: &[&str]) -> Vec<String> {
        if self.routes.is_empty() {
            return Vec::new();
        }

        let mut reached = services.to_vec();
        let mut seen: BTreeSet<_> = services.iter().copied().collect();
        let mut routes = Vec::new();
        let mut addresses = BTreeSet::new();
        let mut next = 0;
        while let Some(&name) = reached.get(next) {
            // A proxy that is down loses the routes that it forwards too. One that only calls a service that is down
            // still forwards its other routes, so only those that it answers itself count.
            let is_down = next < services.len();
            let own = self.routes.get(name).into_iter().flatten();
            let own = own.filter(|it| is_down || it.service == name).map(|it| it.text.clone());
            routes.extend(own.filter(|it| addresses.insert(it.clone())));

            // A caller that only scrapes metrics works without an answer.
            let callers = self.calls_to(name).filter(|it| !it.is_scrape).map(|it| it.name);
            reached.extend(callers.filter(|it| seen.insert(it)));
            next += 1;
        }
        routes
    }
}

impl AffectedDependents<'_> {
    /// Returns a line such as `Affects shop_api, which calls it, and the route shop.example.org.`, or
    /// `None` if nothing is known to depend on the service.
    pub fn sentence(&self) -> Option<String> {
        self.sentence_about(1)
    }

    /// Like [`Self::sentence`], for this number of services.
    pub(crate) fn sentence_about(&self, services: usize) -> Option<String> {
        let text = describe(&Vec::from_iter(&self.callers), &self.routes, services);
        (!text.is_empty()).then(|| format!("Affects {text}."))
    }
}

/// Names the callers and the routes of this number of services. The text is empty if there are none.
pub(super) fn describe(callers: &[impl AsRef<str>], routes: &[String], services: usize) -> String {
    let mut parts = Vec::new();
    if !callers.is_empty() {
        let verb = if callers.len() == 1 { "calls" } else { "call" };
        let it = if services == 1 { "it" } else { "them" };
        parts.push(format!("{}, which {verb} {it}", join_abbreviated(callers)));
    }
    if !routes.is_empty() {
        parts.push(format!("the {} {}", plural(routes.len(), "route"), join_abbreviated(routes)));
    }
    parts.join(", and ")
}
