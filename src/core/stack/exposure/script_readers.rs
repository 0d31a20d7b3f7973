//! Finds the lines of a deploy's scripts that read a password from an env file. Such a script breaks if the password
//! moves into a Docker secret.

use std::collections::BTreeMap;
use std::path::Path;

use super::Section;
use super::deploy_env_files::variable_at;
use crate::shell::without_comment;
use crate::source::{Files, LARGEST_CONFIG, Sources, Span, decode_lossy};
use crate::stack::Stack;

/// The most passwords of a stack whose readers are searched for.
const MAX_PASSWORDS: usize = 200;

/// A line of a script that reads a variable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptReader {
    pub variable: String,
    /// The path of the script from the root of its repository.
    pub path: String,
    /// Starts at 1.
    pub line: usize,
}

/// Finds the deploy scripts that read a password from an env file, and would break if it moved into a Docker secret.
///
/// The result maps the span of a password to the first line that reads it in each such script. Only the first
/// `MAX_PASSWORDS` are searched for.
pub fn find(
    stack: &Stack,
    sources: &Sources,
    disk: &dyn Files,
) -> BTreeMap<Span, Vec<ScriptReader>> {
    let mut passwords =
        stack.exposures.iter().filter(|it| it.section == Section::EnvFile).peekable();
    if passwords.peek().is_none() {
        return BTreeMap::new();
    }

    let scripts = read_scripts(stack, sources, disk);
    let mut found = BTreeMap::new();
    for password in passwords.take(MAX_PASSWORDS) {
        let file = sources.get(password.span.source);
        // The variables of a service's `env_file` only reach its containers, unless a script loads that file too.
        // Assume that a script that names the file does, and that the deploy loads any other env file.
        let file_name = Path::new(&file.name).file_name().unwrap_or_default().to_string_lossy();
        let reaches_scripts = !stack.env_files.contains(&password.span.source)
            || scripts.iter().any(|(_, text)| text.contains(&*file_name));
        if !reaches_scripts {
            continue;
        }

        let variable = variable_at(&file.text, password.span.start());
        let readers = scripts.iter().filter_map(|(path, text)| {
            let line = first_read(text, variable)?;
            Some(ScriptReader { variable: variable.to_owned(), path: path.clone(), line })
        });
        found.insert(password.span, readers.collect());
    }
    found
}

/// Returns the path and the text of each file that the deploy runs or loads, other than the stack files.
fn read_scripts(stack: &Stack, sources: &Sources, disk: &dyn Files) -> Vec<(String, String)> {
    let Some(script) = &stack.script else { return Vec::new() };
    let read = |path: &Path| {
        disk.size(path).ok().filter(|size| *size <= LARGEST_CONFIG)?;
        let text = decode_lossy(&disk.read_hint(path).ok()?);
        let name = path.strip_prefix(&script.root).ok()?.to_string_lossy().replace('\\', "/");
        let is_stack_file = stack.files.iter().any(|it| sources.get(it.source).text == text);
        (!is_stack_file).then_some((name, text))
    };
    [&script.path].into_iter().chain(&script.other_files).filter_map(|it| read(it)).collect()
}

/// Returns the number of the first line of a `script` that reads the variable `name`.
///
/// That takes `$NAME`, `${NAME…}`, Make's `$(NAME)` or `printenv NAME`. In a script with `${!name}` or `eval`, the
/// bare name is enough, as in `for name in TAG DB_PASSWORD`.
pub(super) fn first_read(script: &str, name: &str) -> Option<usize> {
    if name.is_empty() || !script.contains(name) {
        return None;
    }

    let is_indirect = ["${!", "eval ", "printenv \"$"].iter().any(|it| script.contains(it));
    let is_in_name = |it: char| it.is_alphanumeric() || it == '_';
    let reads = |line: &str| {
        line.match_indices(name).any(|(at, _)| {
            let before = &line[..at];
            let after = &line[at + name.len()..];
            let is_expanded = ["$", "${", "${#", "$(", "$env:", "printenv "]
                .iter()
                .any(|it| before.ends_with(it));
            // A bare name must be a word of its own. In `NAME=…` and `NAME: …`, it is set instead of read.
            let is_argument =
                || before.ends_with([' ', '\t', '(', '"', '\'']) && !after.starts_with(['=', ':']);
            !after.starts_with(is_in_name) && (is_expanded || (is_indirect && is_argument()))
        })
    };
    script.lines().position(|it| reads(without_comment(it))).map(|index| index + 1)
}
