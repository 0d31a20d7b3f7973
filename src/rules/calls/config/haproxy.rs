//! The servers in `haproxy.cfg`.

use crate::rules::calls::config::{Upstream, lines, make_sticky};

pub(super) fn upstreams(content: &str) -> Vec<Upstream<'_>> {
    let mut found = Vec::new();
    // The first server of the current section, and whether that is sticky.
    let (mut start, mut is_sticky) = (0, false);
    for line in lines(content).chain(["backend"]) {
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            ["backend" | "defaults" | "frontend" | "listen" | "peers", ..] => {
                if is_sticky {
                    make_sticky(&mut found[start..]);
                }
                (start, is_sticky) = (found.len(), false);
            }
            ["cookie", ..] | ["balance", "source", ..] | ["stick", "on" | "match", ..] => {
                is_sticky = true;
            }
            [name @ "server", _, address, ..] | [name @ "server-template", _, _, address, ..] => {
                found.push(Upstream::new(name, address));
            }
            _ => {}
        }
    }
    found
}
