//! The variables and the paths in the text of a statement.

use std::sync::LazyLock;

use regex::Regex;

fn is_in_name(character: char) -> bool {
    character.is_ascii_alphanumeric() || character == '_'
}

/// Returns the identifiers in `text` with their byte offsets.
pub(super) fn words(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let all = text.split(|it| !is_in_name(it) && it != '-');
    let all = all.map(|it| it.trim_matches('-')).filter(|it| !it.is_empty());
    all.map(move |it| (it.as_ptr().addr() - text.as_ptr().addr(), it))
}

/// Returns the names that a value is built from: `A` for `$A`, `$(A)` and `${{ matrix.A }}`, `1` for `$1`,
/// `f()` for `$(f x)`, and `steps.a` for an output of that step.
pub(super) fn referenced_variables(text: &str) -> Vec<String> {
    let mut found = Vec::new();
    add_shell_references(text, &mut found);
    add_expression_references(text, &mut found);

    // The YAML alias in `resources: *small` refers to the anchor `small`.
    let aliases = text.split(": *").skip(1).filter_map(|it| words(it).next());
    found.extend(aliases.map(|(_, name)| name.to_owned()));

    // The shell sets `$0`, and the runner sets variables such as `$GITHUB_SHA`.
    found.retain(|it| !it.is_empty() && it != "0" && !it.starts_with("GITHUB_"));
    found
}

/// Adds to `found` the names that `text` refers to with a `$`, such as `TAG` for `$TAG`. A function's name ends in
/// `()`.
///
/// `$(A)` can call a shell function or read a variable of Make, so it gives both `A()` and `A`.
fn add_shell_references(text: &str, found: &mut Vec<String>) {
    for after_dollar in text.split('$').skip(1) {
        let inner = after_dollar.strip_prefix(['{', '(']).unwrap_or(after_dollar);
        let name_end = inner.find(|it| !is_in_name(it) && it != '.').unwrap_or(inner.len());
        let (dotted_name, rest) = inner.split_at(name_end);

        let may_be_call = after_dollar.starts_with('(');
        if may_be_call {
            found.push(format!("{dotted_name}()"));
        }
        // With arguments, as in `$(version web)`, it can only be a call.
        let may_be_variable = !may_be_call || rest.starts_with(')');
        if may_be_variable {
            // In braces, up to three dotted keys are read, and the last is the name: `${var.size}` refers to `size`.
            // Without braces, a dot ends the name: `$NAME.yml` refers to `NAME`.
            let max_keys = if after_dollar.starts_with('{') { 3 } else { 1 };
            let last_key = dotted_name.split('.').take(max_keys).last();
            found.extend(last_key.map(str::to_owned));
        }
    }
}

/// Adds to `found` the variables in each `{{ … }}` of a workflow or a playbook, such as `size` for
/// `${{ fromJSON(matrix.size) }}`.
fn add_expression_references(text: &str, found: &mut Vec<String>) {
    let expressions = text.split("{{").skip(1).filter_map(|it| it.split_once("}}"));
    // Split each expression into dotted paths. `'` and `(` are kept, to recognize literals and functions below.
    let paths = expressions
        .flat_map(|(inner, _)| inner.split(|it| !is_in_name(it) && !"-.'(".contains(it)));

    // The name of a function, such as `fromJSON(`, is not a variable.
    for path in paths.filter_map(|it| it.rsplit('(').next()) {
        match path.split('.').collect::<Vec<_>>()[..] {
            // These are literals, such as `'live'` and `3`.
            _ if path.starts_with('\'') || !path.contains(char::is_alphabetic) => {}
            // These values of GitHub are not set in the repository, except for inputs: `github.event.inputs.size`.
            ["secrets" | "vars" | "github", ..] if !path.contains("inputs.") => {}
            // `steps.build.outputs.tag` depends on the step `build`, and on whatever assigns `tag`.
            ["steps", id, .., name] => found.extend([format!("steps.{id}"), name.to_owned()]),
            // Both Ansible's `size.stdout` and GitHub's `matrix.size` refer to `size`.
            [name, "stdout"] | [.., name] => found.push(name.to_owned()),
            [] => {}
        }
    }
}

/// Returns the words of a command that may be paths, with each variable replaced by `*`, so that `sites/$1.env` gives
/// `sites/*.env`. A default with a dot, as in `${FILE:-live.env}`, is kept.
pub(super) fn paths(text: &str) -> Vec<String> {
    /// Matches `${{ a }}`, `{{ a }}`, `${A}`, `{A}`, `$(A)` and `$A`. A `${…}` with a dot might hold a file name, and
    /// does not match.
    static VARIABLE: LazyLock<Option<Regex>> = LazyLock::new(|| {
        Regex::new(r"\$?\{\{[^{}(]*\}\}|\$\{[^{}.]*\}|(?-u:\{\w+\}|\$\(\w+\)|\$\w+)").ok()
    });
    // The test for `$` and `{` saves running the regex on most commands.
    let with_wildcards = if text.contains(['$', '{'])
        && let Some(variable) = &*VARIABLE
    {
        variable.replace_all(text, "*").replace('"', "")
    } else {
        text.replace('"', "")
    };

    let is_in_path = |it: char| it.is_alphanumeric() || matches!(it, '_' | '.' | '/' | '*' | '-');
    with_wildcards
        .split(|it| !is_in_path(it))
        .map(without_path_prefix)
        // Skip what is unlikely to name a file: the `*` or `**` left by `$A` or `$A$B`, and very long words.
        .filter(|it| (2..200).contains(&it.len()) && !it.contains("**"))
        .map(str::to_owned)
        .collect()
}

/// Returns `live.env` for what remains of `${FILE:-live.env}`, `$DIR/live.env` and `../live.env`.
fn without_path_prefix(word: &str) -> &str {
    if !word.starts_with(['-', '*', '.']) {
        return word;
    }
    ["-", "*/", "./", "../"].iter().fold(word, |rest, it| rest.trim_start_matches(it))
}

/// Whether a name, such as `TAG` or `image_tag`, probably means the same variable in every file. A plain word such as
/// `version` is a key in many unrelated files.
pub(super) fn is_distinctive_name(name: &str) -> bool {
    name.contains('_') || !name.contains(char::is_lowercase)
}
