//! Recognizes an override that a deploy merges only if it exists, such as a developer's `local.yml`.
//!
//! The shell interpreter follows both outcomes of `[ -f local.yml ]`. The readers of Makefiles and other formats don't
//! evaluate conditions, so the test is searched in the text.

use std::sync::LazyLock;

use regex::Regex;

use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::script_facts::{DeployCommand, ScriptFacts};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::file_mentions::words;
use crate::repository::discovery::reading::script_text::read_script;

/// Matches a test for a file, up to its operand.
static TEST: LazyLock<Option<Regex>> = LazyLock::new(|| {
    Regex::new(r"(?i)\(wildcard |(?:\[|\btest|!) +-[efrs] |\b(?:test-path|exist|exists|path_exists|isfile)\b").ok()
});

/// The words with which a script gives up, in lowercase.
const FAILURES: [&str; 7] = ["abort", "die", "error", "exit", "fail", "raise", "throw"];

/// The most lines that are searched for the consequence of a test.
const MAX_LINES: usize = 6;

/// Whether the script of a `deploy` tests whether an absent `file` exists, and goes on without it. For example, a
/// Makefile may add a developer's override only if `$(wildcard local.yml)` finds it.
pub(crate) fn is_optional(
    world: &DiscoveryFiles,
    facts: &ScriptFacts,
    deploy: &DeployCommand,
    file: &str,
) -> bool {
    let file = placeholder::settled(file).unwrap_or(file.into());
    let name = path::name(&file);
    // A file that a script downloads or generates will be there.
    if facts.made.iter().any(|it| path::name(&it.file.path) == name) {
        return false;
    }

    let text = read_script(world.tree, &deploy.path).unwrap_or_default();
    let lines: Vec<_> = text.lines().filter(|it| !it.trim_start().starts_with('#')).collect();
    // After `LOCAL ?= local.yml`, a test can name the file as `$(LOCAL)`.
    let variables: Vec<_> = lines.iter().filter_map(|it| variable_for(it, name)).collect();
    let is_file = |operand: &str| {
        path::name(operand) == name || variables.contains(&operand.trim_start_matches('$'))
    };
    let is_test = |line: &str| {
        let rests = TEST.iter().flat_map(|it| it.find_iter(line)).map(|it| &line[it.end()..]);
        // The operand can start with a directory, as in `$(CURDIR)/local.yml`.
        let operands = rests.filter_map(|it| it.split_whitespace().next());
        operands.flat_map(words).any(is_file)
    };

    // A test such as `test -f local.yml || exit 1` makes the file required instead.
    let mut tests = (0..lines.len()).filter(|it| is_test(lines[*it])).peekable();
    tests.peek().is_some() && !tests.any(|it| gives_up(&lines[it..]))
}

/// Returns the variable to which a line assigns just the path of a file with this `name`, as `LOCAL ?= local.yml` does.
fn variable_for<'l>(line: &'l str, name: &str) -> Option<&'l str> {
    let (left, value) = line.split_once('=')?;
    let is_path = path::name(value.trim().trim_matches(['"', '\''])) == name
        && value.split_whitespace().count() == 1;
    words(left.trim_end_matches('?'))
        .last()
        .filter(|_| is_path)
        .map(|it| it.trim_start_matches('$'))
}

/// Whether the test in the first of these `lines` can end the deploy, as `test -f site.yml || exit 1` does.
fn gives_up(lines: &[&str]) -> bool {
    let Some(test) = lines.first() else { return false };
    let opens_block = test.trim_start().trim_start_matches('@').starts_with("if");
    let is_end =
        |line: &str| ["fi", "endif", "}"].contains(&line.trim().trim_end_matches([';', ' ', '\\']));
    // In a recipe of Make, a test that fails is an error, unless something handles it.
    let is_bare = test.starts_with('\t') && !opens_block && !test.contains(['&', '|', '(']);

    let block = lines.iter().take(if opens_block { MAX_LINES } else { 1 });
    let mut all_words = block.take_while(|it| !is_end(it)).flat_map(|it| words(it));
    is_bare || all_words.any(|it| FAILURES.contains(&it.to_lowercase().as_str()))
}
