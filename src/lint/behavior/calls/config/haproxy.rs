//! The servers in `haproxy.cfg`.

use crate::behavior::calls::config::ConfigReading;
use crate::behavior::calls::config::tokens::{ConfigSyntax, directives};

/// Reads the addresses of the servers in a `haproxy.cfg`, such as `api:8080` in `server s1 api:8080`.
///
/// A server is *sticky* if its section keeps each client on one server, as `cookie` does. That directive can come
/// before or after the servers, so they are only marked at the end of the section.
pub(super) fn read(content: &str) -> ConfigReading<'_> {
    let mut reading = ConfigReading::default();
    // The first server of the current section, and whether that is sticky.
    let mut section_start = 0;
    let mut is_sticky = false;
    let lines =
        directives(content, ConfigSyntax::HaProxy, &mut reading).into_iter().map(|it| it.words);

    // A section is completed when the next starts, so an empty one is added at the end.
    for words in lines.chain([vec!["backend"]]) {
        match words[..] {
            ["backend" | "defaults" | "frontend" | "listen" | "peers", ..] => {
                if is_sticky {
                    reading.make_sticky(section_start);
                }
                section_start = reading.upstreams.len();
                is_sticky = false;
            }
            ["cookie", ..] | ["balance", "source", ..] | ["stick", "on" | "match", ..] => {
                is_sticky = true;
            }
            [name @ "server", _, address, ..] | [name @ "server-template", _, _, address, ..] => {
                reading.add(name, address);
            }
            _ => {}
        }
    }
    reading
}
