//! Tells which marks of a stack file a script replaces before the deploy, such as `{{domain}}` or `__TAG__`.

use std::collections::BTreeSet;
use std::ops::Range;

use memchr::memmem;
use swarm_plan_core::memo::Memo;

use crate::repository::discovery::interpreting::programs::ProgramAction;
use crate::repository::discovery::reading::marks::{MAX_MARKS, marks, resembles_swarm, used};
use crate::repository::discovery::shell::{SedSubstitution, substitutions};

/// The total size in bytes of the commands and stack files above which their marks are forgotten.
const MAX_REMEMBERED: usize = 4 << 20;

/// The number of marks at which the search of a whole stack file stops.
const MAX_SUSPECTED_MARKS: usize = 8 * MAX_MARKS;

/// Returns the strings that a command replaces in a stack file. `words` are the program and its arguments.
///
/// A program that is not understood may replace everything that is spelled like a mark.
pub(crate) fn replaced_by(words: &[String], text: &str) -> BTreeSet<String> {
    /// Each deploy of a file asks again, in each revision.
    static REPLACED: Memo<BTreeSet<String>> = Memo::with_limit(MAX_REMEMBERED);

    REPLACED.of_list(words.iter().map(String::as_str).chain([text]), || find_replaced(words, text))
}

/// Returns the *marks* that the command `words` replaces in the `text` of a stack file, such as the `__TAG__` of
/// `sed s/__TAG__/1/`. This is [`replaced_by`] without its cache.
fn find_replaced(words: &[String], text: &str) -> BTreeSet<String> {
    let Some((program, arguments)) = words.split_first() else { return BTreeSet::new() };
    match ProgramAction::of(program) {
        // Docker replaces the variables in values too, so only those that `envsubst` replaces in keys are marks.
        ProgramAction::Renders => return rendered_keys(arguments, text),
        // Programs such as `grep` and `base64` fill in nothing.
        ProgramAction::Selects | ProgramAction::Recodes => return BTreeSet::new(),
        _ => {}
    }

    let lines: Vec<&str> = text.lines().filter(|it| !it.trim_start().starts_with('#')).collect();
    let Some(substitutions) = substitutions(program, arguments) else {
        // The command is not understood, so it may replace all that is spelled like a mark. The `__DATABASE__` in
        // `APP__DATABASE__HOST` is only a section of a name.
        let found = lines
            .into_iter()
            .flat_map(|line| marks(line).take(MAX_MARKS).filter(|it| !is_section(it, line)));
        return found.take(MAX_MARKS).map(str::to_owned).collect();
    };

    substitutions.iter().flat_map(|it| substituted(it, &lines)).collect()
}

/// Returns the keys with variables that a program such as `envsubst` replaces. Its `arguments` can limit the names.
fn rendered_keys(arguments: &[String], text: &str) -> BTreeSet<String> {
    let names: Vec<String> = arguments.iter().flat_map(|it| used(it)).collect();
    let is_replaced = |key: &&str| {
        !key.contains(':') && (names.is_empty() || used(key).all(|it| names.contains(&it)))
    };
    variable_keys(text).filter(is_replaced).take(MAX_MARKS).map(str::to_owned).collect()
}

/// Returns the marks that one substitution replaces in the lines of a stack file.
fn substituted(
    SedSubstitution { address, pattern }: &SedSubstitution,
    lines: &[&str],
) -> Vec<String> {
    let applies = |line: &str| address.as_ref().is_none_or(|it| it.is_match(line));
    let (matched, others): (Vec<&str>, Vec<&str>) =
        lines.iter().partition(|it| applies(it) && pattern.is_match(it));
    let values = matched
        .into_iter()
        .flat_map(|line| pattern.find_iter(line).map(move |it| within_value(line, it.range())));

    // A mark stands for all its occurrences. One that also occurs where it stays, such as `1`, is a real value.
    let is_mark = |value: &&str| {
        value.contains(char::is_alphanumeric) && !others.iter().any(|line| line.contains(value))
    };
    values.take(MAX_MARKS).filter(is_mark).map(str::to_owned).collect()
}

/// Returns a part of a line without the indentation, the key and the quotes that it may span.
fn within_value(line: &str, part: Range<usize>) -> &str {
    let item = line.trim_start_matches([' ', '-']);
    let key = item.find(": ").filter(|it| !item[..*it].contains([' ', '"', '\'']));
    let value = key.map_or(item, |it| item[it + 1..].trim_start());
    let start = line.len() - value.len();
    let end = line.find(" #").unwrap_or(line.len());

    let is_in_key = part.start >= line.len() - item.len()
        && marks(&line[part.clone()]).next().is_some()
        && part.end < start;
    let part = if is_in_key { part } else { part.start.max(start)..part.end.min(end) };
    line.get(part).unwrap_or_default().trim().trim_matches(['"', '\''])
}

/// Returns the marks that a program in another language replaces with `replace("…", …)`.
pub(crate) fn replaced_in_code<'c>(code: &'c str, text: &'c str) -> impl Iterator<Item = String> {
    let literals = code.split("eplace(").skip(1).filter_map(|arguments| {
        let quote = arguments.chars().next().filter(|it| matches!(it, '"' | '\''))?;
        arguments[1..].split_once(quote).map(|(literal, _)| literal)
    });
    literals.filter(move |it| looks_like_mark(it) && text.contains(it)).map(str::to_owned)
}

/// Whether a string of `line` is a section in the name of a setting, as in `APP__DATABASE__HOST`.
fn is_section(mark: &str, line: &str) -> bool {
    mark.starts_with("__") && is_inside_word(mark, line)
}

fn is_inside_word(mark: &str, line: &str) -> bool {
    let (before, after) = line.split_once(mark).unwrap_or_default();
    before.ends_with(char::is_alphanumeric) && after.starts_with(char::is_alphanumeric)
}

/// Whether a string of `line` is in the message of a required variable, as in `${TAG:?use v<number>}`.
fn is_in_error_message(mark: &str, line: &str) -> bool {
    let (before, _) = line.split_once(mark).unwrap_or_default();
    let Some((_, expression)) = before.rsplit_once("${") else { return false };
    let after_name =
        expression.trim_start_matches(|it: char| it.is_ascii_alphanumeric() || it == '_');
    after_name.trim_start_matches(':').starts_with('?') && !after_name.contains('}')
}

/// Whether a `mark`, which is text in `line` that is spelled like a placeholder, has a meaning to Swarm or to a program
/// in the stack. A deploy is then not expected to replace it.
pub(crate) fn is_meant_as_written(mark: &str, line: &str) -> bool {
    if let Some(inner) = mark.strip_prefix("{{").map(|it| it.trim_start_matches(['-', ' '])) {
        return is_runtime_template(inner);
    }

    // A key of .NET, such as `APP__DATABASE__HOST`, has a mark inside a word. In `${TAG:?use v<number>}`, it is a part
    // of an error message.
    if is_inside_word(mark, line) || is_in_error_message(mark, line) {
        return true;
    }

    // A regular expression names a group with `(?<name>…)` or `(?P<name>…)`.
    let is_regex_group =
        || line.split_once(mark).is_some_and(|(before, _)| before.ends_with(['?', 'P']));
    let is_html = || line.contains("</") || mark == "<br>";
    // The format `%FT%T` of `date` starts with something like `%NAME%`.
    let is_date_format = mark.starts_with('%') && mark.len() == "%FT%".len();
    // These belong to Prometheus and Python.
    let is_reserved_name = matches!(mark, "__name__" | "__address__" | "__main__" | "__path__");

    is_regex_group() || is_html() || is_date_format || is_reserved_name
}

/// Whether the `expression` after a `{{` looks like a Go template that Swarm or a container evaluates, such as Caddy's
/// `{{upstreams 80}}`. Others, such as Jinja's `{{ tag }}`, are assumed to be filled in before the deploy.
fn is_runtime_template(expression: &str) -> bool {
    let has_go_operand = expression.starts_with(['.', '$']) || expression.contains(" .");
    let first = expression.split([' ', '}']).next().unwrap_or_default();
    let starts_with_go_word = matches!(
        first,
        "end" | "else" | "upstreams" | "if" | "range" | "secret" | "config" | "env"
    );
    // `{{ env "HOME" }}` calls a function, but `{{ env }}` is an ordinary variable.
    let is_go = has_go_operand || (starts_with_go_word && !expression.starts_with("env }"));
    // Deploy tools use Go templates too, as swarm-cd does for `{{ .Values.tag }}`.
    let is_for_deploy_tool = [".Values.", ".Env."].iter().any(|it| expression.starts_with(it));

    (is_go && !is_for_deploy_tool) || resembles_swarm(expression)
}

/// Returns the text in a stack file that looks like a placeholder (a *mark*), such as `__TAG__`, `(( name ))` or the
/// `REGISTRY` of `image: REGISTRY/web:1`. This is a guess from the text alone.
pub(crate) fn suspected_marks(text: &str) -> BTreeSet<&str> {
    let mut found = spelled_marks(text);

    for (key, value) in lines_with_operator_or_image(text).filter_map(|it| it.split_once(": ")) {
        if found.len() > MAX_SUSPECTED_MARKS {
            break;
        }

        let value = value.split(" #").next().unwrap_or_default().trim().trim_matches(['"', '\'']);
        // Tools that merge YAML files write their operators as `(( name ))`.
        let is_operator = value.starts_with("((") && value.ends_with("))");
        if is_operator {
            found.insert(value);
        } else if key.trim_start() == "image" && marks(value).next().is_none() {
            // The image has no mark in a usual spelling, but a part in upper case can be one.
            add_image_marks(text, value, &mut found);
        }
    }
    found
}

/// Adds the placeholders in the name of an `image` of the stack file `text`.
fn add_image_marks<'t>(text: &str, image: &'t str, found: &mut BTreeSet<&'t str>) {
    // A mark stands for all its occurrences, so a word that is also elsewhere needs the rest of the image.
    let is_only_in_images =
        |word: &str| text.lines().all(|it| !it.contains(word) || it.contains("image: "));
    let words: Vec<_> = placeholder_names(image)
        .map(|word| if found.contains(word) || is_only_in_images(word) { word } else { image })
        .collect();
    found.extend(words);
}

/// Returns the strings outside comments that are spelled like a mark, and mean nothing as they are.
fn spelled_marks(text: &str) -> BTreeSet<&str> {
    // One search of the whole text is faster than one for each line.
    if marks(text).next().is_none() {
        return BTreeSet::new();
    }

    let lines =
        text.lines().filter_map(|it| it.split(" #").next()).filter(|it| !it.starts_with('#'));
    let all = lines.flat_map(|line| {
        marks(line).take(MAX_MARKS).filter(move |it| !is_meant_as_written(it, line))
    });
    all.take(MAX_SUSPECTED_MARKS).collect()
}

/// Returns the lines that have `((`, and then those that have `image: `.
fn lines_with_operator_or_image(text: &str) -> impl Iterator<Item = &str> {
    let signs =
        ["((", "image: "].into_iter().flat_map(move |it| memmem::find_iter(text.as_bytes(), it));

    // One long line can have many signs.
    let mut seen = 0..0;
    signs.filter_map(move |at| {
        if seen.contains(&at) {
            return None;
        }
        let start = text[..at].rfind('\n').map_or(0, |it| it + 1);
        seen = start..text[at..].find('\n').map_or(text.len(), |it| at + it);
        Some(&text[seen.clone()])
    })
}

/// Returns the parts of an image's name that are all in upper case, as in `REGISTRY/web:1`.
fn placeholder_names(image: &str) -> impl Iterator<Item = &str> {
    let parts = image.split('/').take(8).filter_map(|it| it.split([':', '@']).next());
    parts.filter(|it| !image.contains('$') && looks_like_mark(it))
}

/// Returns the keys that contain a variable, which only a template can replace.
pub(crate) fn variable_keys(text: &str) -> impl Iterator<Item = &str> {
    let lines = text.lines().filter(|it| it.contains('$')).map(str::trim);
    let keys = lines.filter_map(|line| {
        line.split_once(": ").map(|(key, _)| key).or_else(|| line.strip_suffix(':'))
    });
    keys.filter(|it| it.contains('$') && !it.contains([' ', '#']))
        .map(|it| it.trim_matches(['"', '\'']))
}

/// Returns whether a string has one of the usual spellings of a mark, or is a word in upper case.
pub fn looks_like_mark(pattern: &str) -> bool {
    let is_upper = |it: char| it.is_ascii_uppercase() || it.is_ascii_digit() || it == '_';
    let is_upper_case_word = || {
        pattern.len() > 3 && pattern.chars().all(is_upper) && pattern.contains(char::is_alphabetic)
    };
    marks(pattern).next().is_some() || is_upper_case_word()
}
