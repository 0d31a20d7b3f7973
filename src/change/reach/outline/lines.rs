//! Finds the lines that give a value to a name, in a file of any language.

use swarm_plan_core::shell::{quote, without_comment};

use crate::change::reach::names::words;
use crate::change::reach::outline::{Outline, Scope};

/// The most lines of one value.
const MAX_LINES: usize = 200;

/// The number of values in one line that extend to its end. Later ones are cut short.
const MAX_WHOLE: usize = 32;

/// The starts of lines that make the more indented lines below them conditional.
const CONDITIONS: [&str; 6] = ["if ", "ifeq", "ifneq", "elif", "else", "case "];

impl Outline {
    /// Reads text in an unknown format line by line. The lines of a script are also parsed as shell commands.
    pub(super) fn lines(&mut self, text: &str, scope: &Scope) {
        self.settings(text, scope);
        if self.is_script {
            text.replace("\\\n", " ").lines().for_each(|it| self.script(it, scope));
        }
    }

    /// Adds each value with the lines that continue it, under the conditions that its indentation shows.
    pub(super) fn settings(&mut self, text: &str, scope: &Scope) {
        let lines: Vec<_> = text.lines().map(without_comment).filter(|it| !it.is_empty()).collect();
        let mut conditions: Vec<(usize, Scope)> = Vec::new();
        for (index, line) in lines.iter().enumerate() {
            let depth = indentation(line);
            conditions.retain(|(outer, _)| *outer < depth);
            let scope = conditions.last().map_or(scope, |(_, scope)| scope);

            for (count, (name, value)) in assignments(line).enumerate() {
                if self.wanted.as_ref().is_some_and(|it| it != name) {
                    continue;
                }
                let following = if count < 2 { &lines[index + 1..] } else { &[] };
                self.value(name, continued(value, depth, following), scope);
            }

            if CONDITIONS.iter().any(|it| line[depth..].starts_with(it)) {
                conditions.push((depth, scope.under(&line[depth..])));
            }
        }
    }

    /// Adds the values in one word of a command.
    pub(super) fn assignments(&mut self, word: &str, scope: &Scope) {
        if word.contains(['=', ':']) {
            assignments(word).for_each(|(name, value)| self.value(name, value.to_owned(), scope));
        }
    }
}

/// Returns each name that a line sets, as in `NAME=1`, `NAME ?= 1`, `"NAME": 1` or `name: NAME`, with the text after it.
fn assignments(line: &str) -> impl Iterator<Item = (&str, &str)> {
    let found = words(line).filter_map(|(at, name)| {
        let after = &line[at + name.len()..];
        is_assigned(&line[..at], name, after).then_some((name, after))
    });

    found.enumerate().map(|(count, (name, value))| {
        if count >= MAX_WHOLE
            && let Some((end, _)) = value.char_indices().nth(64)
        {
            return (name, &value[..end]);
        }
        (name, value)
    })
}

/// Whether a line gives a value to a name, judging by the text `before` and `after` it.
fn is_assigned(before: &str, name: &str, after: &str) -> bool {
    let lead = before.trim_end_matches([' ', '\t', '-', '"', '\'']);
    let sign = after.trim_start_matches(['"', '\'', ']', ' ']);
    // `${NAME:=1}` assigns, unlike other references.
    let is_braced_reference = before.ends_with("${") && !sign.starts_with(":=");
    if before.ends_with(['$', '^']) || is_braced_reference {
        return false;
    }

    let has_equals =
        sign.trim_start_matches(['?', '+', '!', ':']).starts_with('=') && !sign.starts_with("==");
    let is_key = sign.starts_with(':') && (lead.is_empty() || lead.ends_with(['{', ',', '[']));
    let is_quoted_argument = before.ends_with(['"', '\'']) && sign.starts_with(',');
    let is_named =
        ["name:", "key:", "name =", "variable", ": &"].iter().any(|it| lead.ends_with(it));

    // `set NAME 1`, `<NAME>1</NAME>` and `[env.NAME]` have no sign.
    let is_bare = before.len() < 64
        && name.starts_with(char::is_uppercase)
        && !name.contains(char::is_lowercase)
        && after.starts_with([' ', '\t', '>', ']'])
        && !before.contains(['=', ':', '{'])
        && after.split_whitespace().nth(1).is_none();

    has_equals || is_key || is_quoted_argument || is_named || is_bare
}

/// Returns a value with those of the `following` lines that belong to it. `depth` is the indentation of its line.
fn continued(value: &str, depth: usize, following: &[&str]) -> String {
    /// The length in bytes after which a quote is taken to be unclosed.
    const MAX_QUOTED: usize = 8192;

    let mut text = value.to_owned();
    let opens = |line: &str| ["=\"", "='", "=$("].iter().any(|it| line.contains(it));
    let mut is_open = value.starts_with('=') && opens(value);

    for line in following.iter().take(MAX_LINES) {
        // A quote that is never closed does not swallow the next values.
        let ends_in_quote = || quote::word(&format!("{text} ")) > text.len();
        is_open = is_open && !opens(line) && text.len() < MAX_QUOTED && ends_in_quote();

        // In YAML, the items of a list and the `value` of a `name` need no deeper indentation.
        let line_depth = indentation(line);
        let line = line.trim_start();
        let is_list_item = value == ":" && line.starts_with("- ");
        let is_sibling = line_depth == depth && (is_list_item || line.starts_with("value"));
        let continues = is_open || is_sibling || line_depth > depth || text.ends_with('\\');
        if !continues {
            break;
        }

        if !line.starts_with("description") {
            text.extend(["\n", line]);
        }
    }
    text
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_ascii_start().len()
}
