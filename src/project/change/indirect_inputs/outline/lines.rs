//! Finds assignments in a file of any language, such as an env file, YAML, TOML, Terraform or a Jenkinsfile.
//!
//! The values are never evaluated. Their text is only compared between two versions of the file and searched for
//! names, so it need not be exact.

use swarm_plan_core::shell::{quote, without_comment};

use crate::change::indirect_inputs::names::words;
use crate::change::indirect_inputs::outline::{ScriptOutline, StatementScope};

/// The most lines of one value.
const MAX_LINES: usize = 200;

/// The number of values in one line that extend to its end. Later ones are truncated, so that a long line such as
/// minified JSON is not copied once for each key.
const MAX_FULL_VALUES: usize = 32;

/// The number of characters that remain of a truncated value.
const TRUNCATED_VALUE_CHARS: usize = 64;

/// The starts of lines that make the more indented lines below them conditional.
const CONDITIONS: [&str; 6] = ["if ", "ifeq", "ifneq", "elif", "else", "case "];

/// A line such as `if [ -n "$CI" ]`, which applies until a line is no longer indented below it.
struct OpenCondition {
    indent: usize,
    /// The scope of the lines below it.
    scope: StatementScope,
}

impl ScriptOutline {
    /// Reads text in an unknown format line by line. The lines of a script are also parsed as shell commands.
    pub(super) fn add_lines(&mut self, text: &str, scope: &StatementScope) {
        self.add_settings(text, scope);
        if self.is_script {
            text.replace("\\\n", " ").lines().for_each(|it| self.add_possible_script(it, scope));
        }
    }

    /// Adds the assignments in a file of any language, such as `TAG=1` and `"TAG": 1`, each with the lines that
    /// continue its value.
    ///
    /// The syntax is unknown, so an assignment counts as conditional if it is indented below a line such as `if …`.
    pub(super) fn add_settings(&mut self, text: &str, scope: &StatementScope) {
        let lines: Vec<_> = text.lines().map(without_comment).filter(|it| !it.is_empty()).collect();
        let mut conditions: Vec<OpenCondition> = Vec::new();
        for (index, line) in lines.iter().enumerate() {
            let indent = indentation(line);
            conditions.retain(|condition| condition.indent < indent);
            let scope = conditions.last().map_or(scope, |innermost| &innermost.scope);

            self.add_settings_of_line(line, &lines[index + 1..], scope);

            let unindented = &line[indent..];
            if CONDITIONS.iter().any(|it| unindented.starts_with(it)) {
                let scope = scope.with_condition(unindented);
                conditions.push(OpenCondition { indent, scope });
            }
        }
    }

    /// Adds the assignments that start in `line`. Their values can continue in `lines_below`.
    fn add_settings_of_line(&mut self, line: &str, lines_below: &[&str], scope: &StatementScope) {
        // Finding the assignments of a line takes far longer than looking for the wanted name in it.
        if self.wanted.as_ref().is_some_and(|wanted| !line.contains(wanted)) {
            return;
        }

        let indent = indentation(line);
        for (position, (name, value)) in assignments(line).enumerate() {
            if self.wanted.as_ref().is_some_and(|wanted| wanted != name) {
                continue;
            }
            // Only the first two names of a line can continue below it. In `- name: TAG`, `TAG` is the second.
            let following = if position < 2 { lines_below } else { &[] };
            self.add_assignment(name, with_continuation_lines(value, indent, following), scope);
        }
    }

    /// Adds the values in one word of a command.
    pub(super) fn add_assignments_in(&mut self, word: &str, scope: &StatementScope) {
        if word.contains(['=', ':']) {
            assignments(word)
                .for_each(|(name, value)| self.add_assignment(name, value.to_owned(), scope));
        }
    }
}

/// Returns each name that a line sets, as in `NAME=1`, `NAME ?= 1`, `"NAME": 1` or `name: NAME`, with the text after it.
fn assignments(line: &str) -> impl Iterator<Item = (&str, &str)> {
    let found = words(line).filter_map(|(at, name)| {
        let after = &line[at + name.len()..];
        is_assigned(&line[..at], name, after).then_some((name, after))
    });

    found.enumerate().map(|(position, (name, value))| {
        // Truncate the later values, so that a long line such as minified JSON is not copied once for each key.
        if position >= MAX_FULL_VALUES
            && let Some((end, _)) = value.char_indices().nth(TRUNCATED_VALUE_CHARS)
        {
            return (name, &value[..end]);
        }
        (name, value)
    })
}

/// Whether a line assigns a value to the identifier `name`. `before` and `after` are the rest of the line on each side.
fn is_assigned(before: &str, name: &str, after: &str) -> bool {
    /// Limits the text that is searched for each identifier of a very long line.
    const MAX_PREFIX_BYTES: usize = 64;

    // Skip the spaces and punctuation around the name, as in `- "TAG": 1` and `env["TAG"] = 1`.
    let prefix = before.trim_end_matches([' ', '\t', '-', '"', '\'']);
    let suffix = after.trim_start_matches(['"', '\'', ']', ' ']);

    // `$TAG` and `${TAG:-1}` only read the variable, whereas `${TAG:=1}` assigns it.
    let is_reference =
        before.ends_with('$') || (before.ends_with("${") && !suffix.starts_with(":="));
    // `grep '^TAG=' .env` only searches for an assignment.
    let is_search_pattern = before.ends_with('^');
    if is_reference || is_search_pattern {
        return false;
    }

    // `TAG=1`, or Make's `?=`, `+=`, `!=` and `:=`, but not the comparison `TAG == 1`.
    let has_operator = suffix.trim_start_matches(['?', '+', '!', ':']).starts_with('=')
        && !suffix.starts_with("==");
    // `TAG: 1` at the start of a line, or inside `{"A": 0, "TAG": 1}`.
    let is_mapping_key =
        suffix.starts_with(':') && (prefix.is_empty() || prefix.ends_with(['{', ',', '[']));
    // `setenv("TAG", 1)`
    let is_quoted_argument = before.ends_with(['"', '\'']) && suffix.starts_with(',');
    // `- name: TAG` or Terraform's `variable "TAG"`, with the value on a later line.
    let is_declaration =
        ["name:", "key:", "name =", "variable"].iter().any(|keyword| prefix.ends_with(keyword));
    // `x-limits: &small` defines the value of `*small`.
    let is_yaml_anchor = prefix.ends_with(": &");

    // `set TAG 1`, `<TAG>1</TAG>` and `[env.TAG]` have no operator. To tell them from prose, require an uppercase
    // name that is not inside another value, with at most one word after it.
    let is_set_without_operator = before.len() < MAX_PREFIX_BYTES
        && name.starts_with(char::is_uppercase)
        && !name.contains(char::is_lowercase)
        && after.starts_with([' ', '\t', '>', ']'])
        && !before.contains(['=', ':', '{'])
        && after.split_whitespace().nth(1).is_none();

    has_operator
        || is_mapping_key
        || is_quoted_argument
        || is_declaration
        || is_yaml_anchor
        || is_set_without_operator
}

/// Returns the text of a value that might span several lines, without indentation and `description` lines.
///
/// `after_name` is the rest of its first line, including the operator: `="a` for `TEXT="a`, or `:` for `ports:`.
/// `first_indent` is the indentation of that line, and `following` are the lines below it.
fn with_continuation_lines(after_name: &str, first_indent: usize, following: &[&str]) -> String {
    /// The length after which we assume that a closing quote is missing.
    const MAX_QUOTED_BYTES: usize = 8192;

    let starts_quoted_value =
        |line: &str| ["=\"", "='", "=$("].iter().any(|opening| line.contains(opening));
    let mut text = after_name.to_owned();
    let mut may_be_in_quotes = after_name.starts_with('=') && starts_quoted_value(after_name);

    for line in following.iter().take(MAX_LINES) {
        // A quote or `$(` continues until it is closed. In case it never is, stop at the next `OTHER="…`.
        let is_in_quotes = may_be_in_quotes
            && !starts_quoted_value(line)
            && text.len() < MAX_QUOTED_BYTES
            && has_unclosed_quote(&text);
        may_be_in_quotes = is_in_quotes;

        // Two kinds of line belong to the value without being indented further: `- 80` below `ports:`, and
        // `value: 1` below `name: TAG`.
        let indent = indentation(line);
        let line = line.trim_start();
        let is_list_item = after_name == ":" && line.starts_with("- ");
        let is_unindented_value =
            indent == first_indent && (is_list_item || line.starts_with("value"));
        let continues =
            is_in_quotes || is_unindented_value || indent > first_indent || text.ends_with('\\');
        if !continues {
            break;
        }

        // Rewording the `description = "…"` in a block such as `variable "TAG" {` does not change the value.
        if !line.starts_with("description") {
            text.extend(["\n", line]);
        }
    }
    text
}

/// Whether `text` is one shell word that ends inside quotes or `$(…)`.
fn has_unclosed_quote(text: &str) -> bool {
    // An appended space ends the word, unless it is quoted.
    let word_length = quote::word(&format!("{text} "));
    word_length > text.len()
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_ascii_start().len()
}
