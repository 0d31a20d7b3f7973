//! Finds what a deploy can fill in a text: marks such as `{{domain}}` or `__TAG__`, and variables.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use regex::Regex;
use swarm_plan_lint::behavior::message_format::edit_distance_within;

/// The maximum number of marks that one command yields in one file.
pub(crate) const MAX_MARKS: usize = 200;

/// The starts of template expressions that Swarm and the log drivers expand themselves, including
/// Go template functions.
const SWARM_PLACEHOLDERS: [&str; 13] = [
    ".Service", ".Node", ".Task", ".Name", ".ID", ".FullID", ".Image", ".Daemon", ".State",
    "index ", "join ", "printf ", "json ",
];

/// The usual spellings of a mark.
static MARK: LazyLock<Option<Regex>> = LazyLock::new(|| {
    let name = "[A-Za-z][A-Za-z0-9_.-]*";
    let upper = "[A-Z][A-Z0-9_]+";
    Regex::new(&format!(
        r#"\{{\{{ *(?:'[^'\n]*'|"[^"\n]*") *\}}\}}|\{{\{{(?:\$\{{[A-Za-z0-9_]+\}}|[^{{}}\n])+\}}\}}|\[\[ *{name} *\]\]|#\{{{name}\}}|__{name}__|%%{name}%%|@@{name}@@|<{name}>|%{upper}%|@{upper}@"#
    ))
    .ok()
});

/// Returns the marks in `text`, except for Swarm's own placeholders.
pub(crate) fn marks(text: &str) -> impl Iterator<Item = &str> {
    let all = MARK.iter().flat_map(move |it| it.find_iter(text)).map(|it| it.as_str());
    all.filter(|mark| {
        let inner = mark.strip_prefix("{{").map(|it| it.trim_start_matches(['-', ' ']));
        !inner.is_some_and(is_swarm_template)
    })
}

/// Returns the expressions in double braces of a file that is known to be a template.
pub(crate) fn template_marks(text: &str) -> Vec<String> {
    let found: BTreeSet<&str> = marks(text).filter(|it| it.starts_with("{{")).collect();
    found.into_iter().take(MAX_MARKS).map(str::to_owned).collect()
}

/// Whether the text after `{{` is for Swarm to evaluate, as in `{{.Task.Slot}}`.
fn is_swarm_template(expression: &str) -> bool {
    let has_swarm_field = || {
        SWARM_PLACEHOLDERS.iter().any(|it| expression.starts_with(it))
            || [" .Service.", " .Node.", " .Task."].iter().any(|it| expression.contains(it))
    };
    let is_string_literal = || expression.starts_with('"') && !expression.contains(['|', '{']);
    let resembles_swarm_field = || expression.starts_with('.') && resembles_swarm(expression);

    has_swarm_field() || is_string_literal() || resembles_swarm_field()
}

/// Whether the text after `{{` is one of Swarm's placeholders, or a misspelling such as `.Nod.ID` or `Task.Slot`.
pub(crate) fn resembles_swarm(expression: &str) -> bool {
    let lower = expression.trim_matches(['.', ' ', '}']).to_ascii_lowercase();
    let is_near =
        |word: &str, all: &[&str]| all.iter().any(|it| edit_distance_within(word, it, 1).is_some());
    let mut words = lower.split('.');
    // `{{ node.name }}`, in lowercase and with a space but no leading dot, is taken for a Jinja variable. Only `slot`
    // is specific enough to count as Swarm's even in that spelling.
    let is_jinja = !expression.starts_with('.')
        && expression.ends_with(" }}")
        && expression.starts_with(char::is_lowercase)
        && !lower.ends_with("slot");

    !is_jinja
        && words.next().is_some_and(|it| is_near(it, &["service", "node", "task"]))
        && words.next().is_some_and(|it| {
            is_near(it, &["id", "name", "slot", "hostname", "labels", "platform"])
        })
}

/// Returns the names of the variables that `text` refers to with `$`.
pub(crate) fn used(text: &str) -> impl Iterator<Item = String> {
    text.split('$').skip(1).filter_map(|after| {
        let name = after.trim_start_matches(['{', '!', '#']);
        let end = name.find(|it: char| !(it.is_ascii_alphanumeric() || it == '_'));
        let end = end.unwrap_or(name.len());
        (end > 0).then(|| name[..end].to_owned())
    })
}
