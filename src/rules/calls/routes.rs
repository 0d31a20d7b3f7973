//! The Traefik labels of a service, and the public routes that they define.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::model::{Labels, Text};

use crate::rules::calls::traefik_rule::matchers;

/// A host under which Traefik sends requests to a service.
#[derive(Clone, Debug)]
pub(crate) struct Route {
    /// The host, with `${NAME}` for each unknown part.
    pub host: String,
    /// The first path or path prefix that the router asks for.
    pub path: Option<String>,
}

/// Returns the routes of a service in the order of its labels. Routers for the same host and path, as for
/// HTTP and HTTPS, are one route.
pub(crate) fn routes(service: &Service) -> Vec<Route> {
    let mut found: Vec<Route> = Vec::new();
    for label in of_service(service) {
        let router = router(&label.name).filter(|it| it.1.eq_ignore_ascii_case("rule"));
        let (Some(_), Ok(matchers)) = (router, matchers(&label.value)) else { continue };
        let values = |names: [&'static str; 2]| {
            matchers.iter().filter(move |it| names.contains(&it.name)).flat_map(|it| &it.values)
        };
        let path = values(["Path", "PathPrefix"]).next();
        let path = path.filter(|it| **it != "/" && !label.value.contains("!Path"));
        for host in values(["Host", "HostSNI"]).filter(|it| !matches!(**it, "" | "*")) {
            if !found.iter().any(|it| it.host == *host && it.path.as_deref() == path.copied()) {
                found.push(Route {
                    host: (*host).to_owned(),
                    path: path.map(|it| (*it).to_owned()),
                });
            }
        }
    }
    found
}

/// The prefix of every Traefik label. Traefik ignores its case.
pub(crate) const PREFIX: &str = "traefik.";

/// Returns the Traefik labels among `all`.
pub(crate) fn labels(all: &Labels) -> impl Iterator<Item = &Named<Text>> {
    all.iter().filter(|it| {
        it.name.value.get(..PREFIX.len()).is_some_and(|it| it.eq_ignore_ascii_case(PREFIX))
    })
}

/// Returns the Traefik labels in a service's `deploy.labels`, or nothing if `traefik.enable`
/// disables the service.
pub(crate) fn of_service(service: &Service) -> Vec<&Named<Text>> {
    let Some(deploy) = &service.deploy else { return Vec::new() };
    let found: Vec<_> = labels(&deploy.labels).collect();
    let is_off = |it: &&Named<Text>| {
        it.name.value.eq_ignore_ascii_case("traefik.enable") && !is_true(&it.value.value)
    };
    if found.iter().any(is_off) { Vec::new() } else { found }
}

/// Returns whether Go's `strconv.ParseBool` parses a string as true.
pub(crate) fn is_true(text: &str) -> bool {
    matches!(text, "true" | "True" | "TRUE" | "1" | "t" | "T")
}

/// The name of the router that a label is about, and the option that it sets.
pub(crate) fn router(label: &str) -> Option<(&str, &str)> {
    let mut parts = label.splitn(5, '.');
    let (_, protocol, section) = (parts.next()?, parts.next()?, parts.next()?);
    let known = section.eq_ignore_ascii_case("routers")
        && ["http", "tcp", "udp"].iter().any(|it| protocol.eq_ignore_ascii_case(it));
    known.then_some((parts.next()?, parts.next().unwrap_or_default()))
}
