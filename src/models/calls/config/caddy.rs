//! The upstreams of a Caddyfile.

use rustc_hash::FxHashMap;

use crate::models::calls::config::Reading;
use crate::models::calls::config::tokens::{Directive, End, Syntax, directives};

/// The values of `lb_policy` that send a client to the same upstream again.
const STICKY: &[&str] = &["client_ip_hash", "cookie", "header", "ip_hash", "query", "uri_hash"];

/// The most arguments of one snippet that are followed.
const MAX_ARGUMENTS: usize = 16;

pub(super) fn read(content: &str) -> Reading<'_> {
    let mut reading = Reading::default();
    // The first upstream of the current directive, and whether that is sticky.
    let mut start = 0;
    let mut is_sticky = false;
    // The words that start each open block.
    let mut blocks: Vec<&[&str]> = Vec::new();
    // The directives of each snippet that call one of its arguments, with the index of that argument.
    let mut snippets: FxHashMap<&str, Vec<(&str, usize)>> = FxHashMap::default();
    let directives = directives(content, Syntax::Caddy, &mut reading);
    for Directive { words, end } in &directives {
        match words[..] {
            [
                name @ ("forward_auth" | "php_fastcgi" | "reverse_proxy" | "to"),
                ref addresses @ ..,
            ] => {
                let first = reading.upstreams.len();
                if name != "to" {
                    (start, is_sticky) = (first, false);
                }
                let snippet =
                    blocks.first().and_then(|it| it.first()?.strip_prefix('(')?.strip_suffix(')'));
                // The others are matchers and sockets.
                let is_address =
                    |it: &&&str| !it.starts_with(['@', '/', '*', ':']) && !it.starts_with("unix/");
                for address in addresses.iter().filter(is_address) {
                    match snippet.zip(argument(address)) {
                        Some((snippet, index)) => {
                            snippets.entry(snippet).or_default().push((name, index));
                        }
                        None => reading.add(name, address),
                    }
                }
                if is_sticky {
                    reading.make_sticky(first);
                }
            }
            ["import", snippet, ref arguments @ ..] => {
                for (name, index) in snippets.get(snippet).into_iter().flatten().take(MAX_ARGUMENTS)
                {
                    arguments.get(*index).into_iter().for_each(|it| reading.add(name, it));
                }
            }
            ["lb_policy", policy, ..] if !is_sticky && STICKY.contains(&policy) => {
                is_sticky = true;
                reading.make_sticky(start);
            }
            ["dynamic", "a", name, ..] => reading.add("dynamic", name),
            ["name", name] if matches!(blocks.last(), Some(["dynamic", "a"])) => {
                reading.add("dynamic", name);
            }
            _ => {}
        }
        match end {
            End::Open => blocks.push(words),
            End::Close => drop(blocks.pop()),
            End::Plain => {}
        }
    }
    reading
}

/// Returns the index in `{args[0]}`, or in its older form `{args.0}`, if that is a whole address.
fn argument(address: &str) -> Option<usize> {
    let address = address.split_once("://").map_or(address, |it| it.1);
    address.strip_prefix("{args")?.strip_suffix('}')?.trim_matches(['[', ']', '.']).parse().ok()
}
