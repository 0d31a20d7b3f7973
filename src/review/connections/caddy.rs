//! The public routes in the labels of `caddy-docker-proxy`.
//!
//! The label `caddy` or `caddy_NUMBER` has the addresses of a site, and the labels below it are its directives.

use swarm_plan_core::stack::Service;

/// A host under which Caddy sends requests to a service.
pub(super) struct Route {
    /// The host, with `${NAME}` for each unknown part.
    pub host: String,
    pub path: Option<String>,
}

/// Returns the public routes that `caddy-docker-proxy` makes from the labels of a service: one for each host of each
/// directive that forwards to its tasks. These labels give `example.org` with the path `/api`:
///
/// ```yaml
/// caddy: example.org
/// caddy.handle: /api/*
/// caddy.handle.reverse_proxy: "{{upstreams 80}}"
/// ```
pub(super) fn routes(service: &Service) -> Vec<Route> {
    let labels = Labels::of(service);

    let mut routes = Vec::new();
    for (name, upstreams) in labels.pairs.iter().filter(|(_, value)| value.contains("upstreams")) {
        // The first part of a label's name is its site, such as `caddy` or `caddy_1`.
        let Some((site, _)) = name.split_once('.').filter(|(site, _)| is_site(site)) else {
            continue;
        };

        // The directive, or a block around it such as `handle`, can start with a matcher: a path, or a name such as
        // `@api`. The innermost one of each kind counts.
        let blocks = name.rmatch_indices('.').map(|(dot, _)| &name[..dot]).filter(|it| *it != site);
        let texts = [*upstreams].into_iter().chain(blocks.filter_map(|block| labels.get(block)));
        let mut matchers = texts.filter_map(|text| text.split_whitespace().next());
        let path = matchers.clone().find(|it| it.starts_with('/')).and_then(path_prefix);

        // The hosts of a named matcher take the place of those of the site.
        let named_matcher = matchers.find(|it| it.starts_with('@'));
        let hosts = named_matcher.and_then(|matcher| labels.hosts_of_matcher(site, matcher));
        let addresses = hosts.or_else(|| labels.get(site)).unwrap_or_default().split([',', ' ']);

        let route = |host: &str| Route { host: host.to_owned(), path: path.map(str::to_owned) };
        routes.extend(addresses.filter_map(host).map(route));
    }
    routes
}

/// The names and values of the `caddy` labels of a service.
struct Labels<'a> {
    pairs: Vec<(&'a str, &'a str)>,
}

impl<'a> Labels<'a> {
    fn of(service: &'a Service) -> Self {
        let labels = service.deploy.iter().flat_map(|it| &it.labels);
        let pairs = labels.map(|it| (it.name.value.as_str(), it.value.value.as_str()));
        Self { pairs: pairs.filter(|(name, _)| name.starts_with("caddy")).collect() }
    }

    fn get(&self, wanted: &str) -> Option<&'a str> {
        self.pairs.iter().find(|(name, _)| *name == wanted).map(|(_, value)| *value)
    }

    /// Returns the hosts in `caddy.@api.host: HOSTS` or `caddy.@api: host HOSTS`.
    fn hosts_of_matcher(&self, site: &str, matcher: &str) -> Option<&'a str> {
        let name = format!("{site}.{matcher}");
        self.get(&format!("{name}.host")).or_else(|| self.get(&name)?.strip_prefix("host "))
    }
}

/// Returns `/api` for the matcher `/api/*`, and `None` for `/*`.
fn path_prefix(matcher: &str) -> Option<&str> {
    let prefix = matcher.trim_end_matches(['*', '/']);
    (!prefix.is_empty()).then_some(prefix)
}

fn is_site(name: &str) -> bool {
    name == "caddy" || name.strip_prefix("caddy_").is_some_and(|it| it.parse::<u32>().is_ok())
}

/// Returns the host of a site's address, such as `https://example.org:8443`. A port alone has none, and neither
/// has the name of a snippet.
fn host(address: &str) -> Option<&str> {
    let address = address.split_once("://").map_or(address, |(_, rest)| rest);
    let host = match address.rsplit_once(':') {
        Some((host, port)) if port.parse::<u16>().is_ok() => host,
        _ => address,
    };
    (!host.is_empty() && !host.starts_with('(')).then_some(host)
}
