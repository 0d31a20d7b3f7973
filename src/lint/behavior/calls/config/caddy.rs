//! The upstreams of a Caddyfile.

use rustc_hash::FxHashMap;

use crate::behavior::calls::config::ConfigReading;
use crate::behavior::calls::config::tokens::{
    ConfigDirective, ConfigSyntax, DirectiveEnd, directives,
};

/// The values of `lb_policy` that send a client to the same upstream again.
const STICKY: &[&str] = &["client_ip_hash", "cookie", "header", "ip_hash", "query", "uri_hash"];

/// The most arguments of one snippet that are followed.
const MAX_ARGUMENTS: usize = 16;

/// Returns the addresses to which a Caddyfile forwards requests, such as `web:80` in `reverse_proxy web:80`.
pub(super) fn read(content: &str) -> ConfigReading<'_> {
    let mut reader = Reader::default();
    let directives = directives(content, ConfigSyntax::Caddy, &mut reader.reading);

    // The words that start each open block.
    let mut blocks: Vec<&[&str]> = Vec::new();
    for ConfigDirective { words, end } in &directives {
        reader.directive(words, &blocks);
        match end {
            DirectiveEnd::Open => blocks.push(words),
            DirectiveEnd::Close => drop(blocks.pop()),
            DirectiveEnd::Plain => {}
        }
    }
    reader.reading
}

#[derive(Default)]
struct Reader<'a> {
    reading: ConfigReading<'a>,
    /// The index of the first upstream of the current proxy.
    start: usize,
    /// Whether that proxy is sticky.
    is_sticky: bool,
    /// The directives of each snippet that call one of its arguments, with the index of that argument.
    snippets: FxHashMap<&'a str, Vec<(&'a str, usize)>>,
}

impl<'a> Reader<'a> {
    /// Records the upstreams in one directive of a Caddyfile, and whether they are *sticky*, which means that a client
    /// gets the same one each time. `blocks` has the opening words of each enclosing block, the outermost first.
    fn directive(&mut self, words: &[&'a str], blocks: &[&[&'a str]]) {
        // A top-level block such as `(proxy) { … }` defines a snippet, which `import proxy` inserts.
        let snippet = blocks.first().and_then(|it| it.first()?.strip_circumfix('(', ')'));

        match words {
            [name @ ("forward_auth" | "php_fastcgi" | "reverse_proxy"), addresses @ ..] => {
                // Remember where the upstreams of this proxy start, because an `lb_policy` in its block applies to
                // them.
                self.start = self.reading.upstreams.len();
                self.is_sticky = false;
                self.add_upstreams(name, addresses, snippet);
            }
            [name @ "to", addresses @ ..] => self.add_upstreams(name, addresses, snippet),
            ["import", imported, arguments @ ..] => self.import(imported, arguments),
            ["lb_policy", policy, ..] if !self.is_sticky && STICKY.contains(policy) => {
                self.is_sticky = true;
                self.reading.make_sticky(self.start);
            }
            // `dynamic a tasks.web` finds the upstreams by DNS. The name can also be in its block, after `name`.
            ["dynamic", "a", name, ..] => self.reading.add("dynamic", name),
            ["name", name] if matches!(blocks.last(), Some(["dynamic", "a"])) => {
                self.reading.add("dynamic", name);
            }
            _ => {}
        }
    }

    /// Adds the addresses among the `words` of a directive such as `reverse_proxy`. `snippet` is the name of the
    /// snippet that has the directive, if any.
    fn add_upstreams(&mut self, directive: &'a str, words: &[&'a str], snippet: Option<&'a str>) {
        let first = self.reading.upstreams.len();
        for word in words {
            let is_matcher_or_socket =
                word.starts_with(['@', '/', '*', ':']) || word.starts_with("unix/");
            if is_matcher_or_socket {
                continue;
            }
            if let Some((snippet, index)) = snippet.zip(argument(word)) {
                // The word is a parameter such as `{args[0]}`, so the address is only known where the snippet is
                // imported.
                self.snippets.entry(snippet).or_default().push((directive, index));
            } else {
                self.reading.add(directive, word);
            }
        }

        // An earlier `lb_policy` in the same block applies to these upstreams too.
        if self.is_sticky {
            self.reading.make_sticky(first);
        }
    }

    /// Adds the `arguments` that a snippet calls.
    fn import(&mut self, snippet: &str, arguments: &[&'a str]) {
        let Some(calls) = self.snippets.get(snippet) else { return };
        for (directive, index) in calls.iter().take(MAX_ARGUMENTS) {
            if let Some(address) = arguments.get(*index) {
                self.reading.add(directive, address);
            }
        }
    }
}

/// Returns the index in `{args[0]}`, or in its older form `{args.0}`, if that is a whole address.
fn argument(address: &str) -> Option<usize> {
    let address = address.split_once("://").map_or(address, |(_, rest)| rest);
    address.strip_circumfix("{args", '}')?.trim_matches(['[', ']', '.']).parse().ok()
}
