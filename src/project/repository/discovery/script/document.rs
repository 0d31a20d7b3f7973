//! Finds deploy commands in the code blocks of documentation.

use crate::repository::discovery::base::placeholder;
use crate::repository::discovery::base::script_format::ScriptFile;
use crate::repository::discovery::interpreting::script_facts::{ScriptFacts, ScriptSource};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::script_text::{Dialect, mentions_deploy};
use crate::repository::discovery::script::{may_write, start, starts};
use crate::repository::discovery::shell::{ShellInterpreter, ShellState};

/// Records the deploy commands in the code blocks of a document, such as a README.
///
/// The blocks are interpreted in order. Each starts in the same directory, whatever an earlier one has changed to. The
/// variables that earlier blocks export still count as exported, and their env files as loaded.
pub(super) fn find_deploys(world: &DiscoveryFiles, script: &ScriptFile, facts: &mut ScriptFacts) {
    let mut state = start(&script.path);
    let folders = state.folders.clone();
    for (dialect, block) in code_blocks(&script.text) {
        // Blocks in PowerShell or batch syntax are translated into the POSIX shell.
        let text = dialect.translate(block.iter().map(|(_, code)| code.clone() + "\n").collect());
        if !matters_to_deploy(world, &text) {
            continue;
        }

        let lines = block.iter().map(|(number, _)| *number).collect();
        let place = ScriptSource {
            path: script.path.clone(),
            is_document: true,
            text: text.clone(),
            lines,
        };
        state.folders.clone_from(&folders);
        facts.begin_run(format!("{}:{}", script.path, place.lines[0]));
        let end_states = ShellInterpreter::new(world, &place, facts).script(state.clone(), &text);
        // Carrying the variables over counts towards the work limit, whose unit is about one copied byte. A quarter of
        // the size of the states is a rough estimate. Stop once the limit is reached.
        if !facts.budget.spend(end_states.iter().map(ShellState::size).sum::<usize>() / 4) {
            return;
        }

        // The reader runs the next block in the same shell. `given` has the names of the exported variables, and
        // `others` says that there may be more.
        state.given.extend(end_states.iter().flat_map(|it| it.given.iter()));
        if let Some(end) = end_states.first() {
            state.keep_env_files_of(end);
            state.others |= end.others;
        }
    }
}

/// Whether a code block deploys, or prepares the files or the variables of a deploy.
fn matters_to_deploy(world: &DiscoveryFiles, code: &str) -> bool {
    mentions_deploy(code)
        || starts(world, code)
        || may_write(world, code)
        || code.contains("export")
        || code.contains("set -a")
}

/// A code block: its language, and its lines with their numbers.
type Block = (Dialect, Vec<(usize, String)>);

/// Returns the code in a Markdown text: fenced and indented blocks, and inline code that mentions a deploy. Each block
/// has its shell dialect, and its lines with their one-based numbers.
///
/// Prompts such as `$ ` are removed, and blanks such as `<stack-name>` become placeholders for unknown values.
fn code_blocks(text: &str) -> Vec<Block> {
    let mut blocks: Vec<Block> = Vec::new();
    let mut dialect = Dialect::Posix;
    let mut is_fenced = false;
    // Whether the next line of code continues the last block.
    let mut continues_block = false;

    for (line, number) in text.lines().zip(1..) {
        let trimmed = line.trim_start();
        if let Some(language) = fence_language(trimmed) {
            is_fenced = !is_fenced;
            dialect = Dialect::from_name(language);
            continues_block = false;
            continue;
        }

        let is_in_block = is_fenced || line.starts_with("    ") || line.starts_with('\t');
        let code = if is_in_block {
            Some(trimmed.trim_start_matches("$ ").trim_start_matches("> "))
        } else {
            continues_block = false;
            // The text before the first backtick is prose.
            line.split('`').skip(1).find(|it| mentions_deploy(it))
        };
        let Some(code) = code else { continue };

        let entry = (number, placeholders(code));
        match blocks.last_mut() {
            Some((_, block)) if continues_block => block.push(entry),
            _ => blocks.push((dialect, vec![entry])),
        }
        // Inline code is a block of its own.
        continues_block = is_in_block;
    }
    blocks
}

/// Returns the text after the fence of a code block, or `None` if the line is not a fence.
fn fence_language(line: &str) -> Option<&str> {
    let fence = ["```", "~~~"].into_iter().find(|it| line.starts_with(it))?;
    let rest = &line[fence.len()..];
    // A line that also closes its backticks is inline code, not a fence.
    if rest.contains(fence) { None } else { Some(rest.trim()) }
}

/// Replaces the blanks in a documented command, such as `<stack-name>` or `[file]`, with unknown values. The reader is
/// expected to fill them in.
fn placeholders(line: &str) -> String {
    const MAX_BLANK_LENGTH: usize = 100;

    let mut filled = String::with_capacity(line.len());
    let mut rest = line;
    while let Some(start) = rest.find(['<', '[']) {
        let close = if rest[start..].starts_with('<') { '>' } else { ']' };
        let inner = &rest[start + 1..];
        let closing = inner.bytes().take(MAX_BLANK_LENGTH).position(|it| char::from(it) == close);
        // A blank has a name right after its bracket, unlike the shell's `< in.yml > out.yml` and `[ -f .env ]`.
        let end = closing.filter(|end| {
            let name = &inner[..*end];
            name.starts_with(|it: char| it.is_alphabetic())
                && name.chars().all(|it| it.is_alphanumeric() || " _-./|".contains(it))
        });
        let Some(end) = end else {
            filled.push_str(&rest[..=start]);
            rest = inner;
            continue;
        };

        filled.push_str(&rest[..start]);
        filled.push_str(&placeholder::unknown());
        rest = &inner[end + 1..];
    }
    filled + rest
}
