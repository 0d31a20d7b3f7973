//! Selects the proxy for a request from the environment, with the rules that Docker uses.

use std::env;

use ureq::{Proxy, ProxyProtocol};

use crate::remote::registry::RegistryError;
use crate::remote::registry::insecure::in_range;

/// Returns the proxy for requests with `scheme` to `authority`, such as `example.com:5000`.
///
/// Fails if the proxy is not an HTTP proxy, so that no request bypasses it.
pub(super) fn select(scheme: &str, authority: &str) -> Result<Option<Proxy>, RegistryError> {
    let Some(address) = variable(&format!("{scheme}_proxy")) else { return Ok(None) };
    let no_proxy = variable("no_proxy").unwrap_or_default();
    if is_excluded(&no_proxy, scheme, authority) {
        return Ok(None);
    }

    let is_http = |it: &Proxy| matches!(it.protocol(), ProxyProtocol::Http | ProxyProtocol::Https);
    Proxy::new(&address).ok().filter(is_http).map(Some).ok_or(RegistryError::UnsupportedProxy)
}

/// Returns the first value that is not empty, of the upper-case and the lower-case variable.
fn variable(name: &str) -> Option<String> {
    let read = |name: &str| env::var(name).ok().filter(|it| !it.is_empty());
    read(&name.to_ascii_uppercase()).or_else(|| read(name))
}

/// Returns whether the `NO_PROXY` `list` exempts the host and port in `authority` from the proxy.
///
/// An entry is `*`, a range of IPv4 addresses, or a host with an optional port. `example.com` includes its subdomains,
/// while `.example.com` and `*.example.com` are only those.
fn is_excluded(list: &str, scheme: &str, authority: &str) -> bool {
    let authority = authority.to_ascii_lowercase();
    let (host, port) = split_port(&authority);
    let port = port.unwrap_or(if scheme == "https" { "443" } else { "80" });
    let matches = |entry: &str| {
        let (domain, only_port) = split_port(entry);
        let domain = domain.trim_start_matches('*');
        // The suffix must start at a label, so that `example.com` does not match `badexample.com`.
        let is_in_domain = host.strip_suffix(domain).is_some_and(|subdomain| {
            subdomain.is_empty() || subdomain.ends_with('.') || domain.starts_with('.')
        });
        entry == "*"
            || in_range(entry, &authority)
            || (!domain.is_empty() && is_in_domain && only_port.is_none_or(|it| it == port))
    };
    list.to_ascii_lowercase().split(',').map(str::trim).any(matches)
}

/// Splits `host:port` or `[address]:port`. An IPv6 address without brackets has no port.
fn split_port(authority: &str) -> (&str, Option<&str>) {
    let split = authority.rsplit_once(':');
    let split = split.filter(|(host, _)| host.ends_with(']') || !host.contains(':'));
    let (host, port) = split.map_or((authority, None), |(host, port)| (host, Some(port)));
    (host.trim_matches(['[', ']']), port)
}

#[cfg(test)]
mod tests {
    use super::is_excluded;

    #[test]
    fn a_domain_includes_its_subdomains() {
        for (list, authority, expected) in [
            ("example.com", "example.com", true),
            ("Example.com", "registry.example.com:5000", true),
            ("example.com", "otherexample.com", false),
            (".example.com", "example.com", false),
            (".example.com", "registry.example.com", true),
            ("*.example.com", "registry.example.com", true),
            ("example.com:443", "example.com", true),
            ("example.com:80", "example.com", false),
            ("fd00::1", "[fd00::1]:5000", true),
        ] {
            assert_eq!(is_excluded(list, "https", authority), expected, "{list} {authority}");
        }
    }
}
