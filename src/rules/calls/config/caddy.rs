//! The upstreams of a Caddyfile.

use crate::rules::calls::config::{Upstream, lines, make_sticky};

/// The values of `lb_policy` that send a client to the same upstream again.
const STICKY: &[&str] = &["client_ip_hash", "cookie", "header", "ip_hash", "query", "uri_hash"];

pub(super) fn upstreams(content: &str) -> Vec<Upstream<'_>> {
    let mut found = Vec::new();
    // The first upstream of the current directive, and whether that is sticky.
    let (mut start, mut is_sticky) = (0, false);
    for line in lines(content) {
        let mut words = line.split_whitespace();
        match words.next() {
            Some(name @ ("forward_auth" | "php_fastcgi" | "reverse_proxy" | "to")) => {
                if name != "to" {
                    (start, is_sticky) = (found.len(), false);
                }
                // The others are matchers, placeholders and sockets.
                let is_address = |it: &&str| {
                    it.starts_with(char::is_alphanumeric)
                        && !it.contains('{')
                        && !it.starts_with("unix/")
                };
                let first = found.len();
                found.extend(words.filter(is_address).map(|it| Upstream::new(name, it)));
                if is_sticky {
                    make_sticky(&mut found[first..]);
                }
            }
            Some("lb_policy")
                if !is_sticky && words.next().is_some_and(|it| STICKY.contains(&it)) =>
            {
                is_sticky = true;
                make_sticky(&mut found[start..]);
            }
            Some("dynamic") if words.next() == Some("a") => {
                found.extend(words.next().map(|it| Upstream::new("dynamic", it)));
            }
            _ => {}
        }
    }
    found
}
