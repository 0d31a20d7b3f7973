//! Translates `command`, `entrypoint` and `healthcheck`.

use swarm_plan_core::yaml::Node;

use crate::deployers::compose::convert::converter::{Converter, Topic};
use crate::deployers::compose::convert::nodes;
use crate::deployers::compose::variables::closing_brace;
use crate::deployers::tree;

const NO_SHELL: Topic = (
    "no shell runs this command, and Compose drops all from `&`, `|`, `;`, `<` or `>` on, so that is left out",
    "do without the rest, or run the whole line with `sh -c`",
);

const NOT_EMPTIED: Topic = (
    "Docker cannot empty this key, so the one of the image applies",
    "write the whole command line in `entrypoint`",
);

const OWN_NAME: Topic = (
    "the health check calls the name of its service, which has no address until the check passes",
    "call `localhost`",
);

impl Converter<'_, '_> {
    pub(super) fn commands(&mut self, service: &mut Node) {
        for key in ["entrypoint", "command"] {
            let Some(node) = tree::get_mut(service, &[key]) else { continue };
            let Some(line) = node.as_text() else { continue };
            let (words, is_cut) = as_compose_splits(line);
            if is_cut {
                self.decide(key, node.span(), "", NO_SHELL);
            }
            if words != line {
                tree::set_text(node, words);
            }
        }
        let is_empty =
            |it: &Node| it.as_text() == Some("") || it.as_list().is_some_and(<[_]>::is_empty);
        if let Some(span) = service.get("entrypoint").filter(|it| is_empty(it)).map(Node::span) {
            if let Some(command) =
                tree::remove(service, "command").filter(|it| !nodes::is_blank(&it.node))
            {
                nodes::set(service, &["entrypoint"], command.node);
                self.translated(
                    "entrypoint",
                    span,
                    "`command` takes the place of the empty `entrypoint`",
                );
            } else {
                self.decide("entrypoint", span, "", NOT_EMPTIED);
            }
        } else if let Some(command) = service.get("command").filter(|it| is_empty(it))
            && service.get("entrypoint").is_none_or(Node::is_null)
        {
            self.decide("command", command.span(), "", NOT_EMPTIED);
        }
        self.health_check(service);
    }

    fn health_check(&mut self, service: &mut Node) {
        let Some(check) = tree::get_mut(service, &["healthcheck"]) else { return };
        if self.value(check.get("disable")) == "true"
            && let Some(test) = tree::remove(check, "test")
        {
            self.translated(
                "healthcheck",
                test.key.span,
                "the test of a disabled check is removed",
            );
        }
        let name = self.owner();
        let calls = [format!("//{name}:"), format!("//{name}/"), format!("-h {name} ")];
        let words: Vec<_> =
            nodes::items(check.get("test")).iter().map(|it| self.value(Some(it))).collect();
        let line = words.join(" ") + " ";
        if let Some(test) = check.get("test").filter(|_| calls.iter().any(|it| line.contains(it))) {
            self.decide("healthcheck", test.span(), "", OWN_NAME);
        }
    }
}

/// Returns a line that Docker splits into the same words as Compose splits `line`, and whether its end is cut.
fn as_compose_splits(line: &str) -> (String, bool) {
    let (mut kept, mut quote, mut rest) = (String::new(), None, line);
    while let Some(character) = rest.chars().next() {
        let mut length = character.len_utf8();
        match (character, quote) {
            ('$', _) if rest.starts_with("$$") => length = 2,
            ('$', _) if rest.starts_with("${") => {
                length += closing_brace(&rest[1..]).map_or(0, |it| it + 1);
            }
            ('\\', None | Some('"')) => {
                length +=
                    rest[1..].chars().next().filter(|it| *it != '$').map_or(0, char::len_utf8);
            }
            ('"' | '\'', None) => quote = Some(character),
            (_, Some(open)) if character == open => quote = None,
            // Docker would take the rest of the line for a comment.
            ('#', None) if kept.is_empty() || kept.ends_with(char::is_whitespace) => {
                kept.push('\\');
            }
            ('&' | '|' | ';' | '<' | '>', None) => {
                let word = kept.rsplit(char::is_whitespace).next().unwrap_or_default();
                if character == '>' && word.starts_with(|it: char| it.is_ascii_digit()) {
                    kept.truncate(kept.len() - word.len());
                }
                return (kept.trim_end().to_owned(), true);
            }
            _ => {}
        }
        kept.push_str(&rest[..length]);
        rest = &rest[length..];
    }
    (kept, false)
}
