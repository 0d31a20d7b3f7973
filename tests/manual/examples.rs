//! Runs the examples of a Markdown page from top to bottom.
//!
//! | block | effect |
//! |---|---|
//! | ` ```yaml stack.yml `, in any language | writes the file into the page's directory |
//! | ` ```diff stack.yml ` | applies the change to that file |
//! | ` ```console ` | runs each `$ ` line, and compares the output below it |
//! | any other, such as ` ```sh ` or ` ```text ` | none |
//!
//! Rendered Markdown hides the file name in a fence, so the paragraph directly above the block must
//! name the file too, in backticks.
//!
//! A command that names `fixtures/` runs in the project's root, and any other in the page's
//! directory. A line `…` stands for output that is left out.
//! `UPDATE=1 cargo test manual::` replaces outdated output.

use std::ops::Range;
use std::path::Path;
use std::process::{Command, Output};
use std::sync::{Arc, Mutex};
use std::{env, fs};

use regex::Regex;

use crate::engine::{Server, engine};
use crate::manual::swarms::swarm_for;
use crate::support::{read, root};

/// A fenced code block.
pub struct Block<'a> {
    pub language: &'a str,
    /// The word after the language.
    pub file: Option<&'a str>,
    pub text: &'a str,
    /// The offset of `text` in the page.
    start: usize,
}

/// Returns the code blocks of a page, except indented ones.
pub fn blocks(page: &str) -> Vec<Block<'_>> {
    let mut blocks = Vec::new();
    let mut open: Option<(&str, usize)> = None;
    let mut offset = 0;
    for line in page.split_inclusive('\n') {
        if let Some(rest) = line.strip_prefix("```") {
            match open.take() {
                None => open = Some((rest, offset + line.len())),
                Some((info, start)) => {
                    let mut words = info.split_whitespace();
                    let (language, file) = (words.next().unwrap_or_default(), words.next());
                    blocks.push(Block { language, file, text: &page[start..offset], start });
                }
            }
        }
        offset += line.len();
    }
    blocks
}

/// Runs a shell command with the program in `PATH`, as in a terminal of 80 columns.
pub fn run(command: &str, directory: &Path, docker_host: &str) -> Output {
    let program = Path::new(env!("CARGO_BIN_EXE_swarm-plan")).parent().unwrap();
    Command::new("sh")
        .args(["-c", command])
        .current_dir(directory)
        .env_clear()
        .env("PATH", format!("{}:/usr/bin:/bin", program.display()))
        .env("DOCKER_HOST", docker_host)
        .env("COLUMNS", "80")
        .env("SOURCE_DATE_EPOCH", "1798000000")
        .envs(["GIT_AUTHOR_NAME", "GIT_COMMITTER_NAME"].map(|it| (it, "test")))
        .envs(["GIT_AUTHOR_EMAIL", "GIT_COMMITTER_EMAIL"].map(|it| (it, "test@example.org")))
        .envs(["GIT_AUTHOR_DATE", "GIT_COMMITTER_DATE"].map(|it| (it, "1798000000 +0000")))
        .output()
        .unwrap()
}

/// Runs the examples of the page at `path`, and returns a message for each one that fails.
pub fn run_page(path: &Path, directory: &Path) -> Vec<String> {
    let page = read(path);
    let page_name = path.file_stem().unwrap().to_str().unwrap();

    // The swarm can differ between commands, but its address stays the same, as saved changes need.
    let current_engine = Arc::new(Mutex::new(engine(swarm_for(page_name, ""))));
    let served_engine = current_engine.clone();
    let server = Server::start(move |request| (*served_engine.lock().unwrap())(request));
    let docker_host = &server.socket();

    let mut failures = Vec::new();
    let mut updates = Vec::new();
    for block in blocks(&page) {
        if let Some(file) = block.file
            && !paragraph_above(&block, &page).contains(&format!("`{file}`"))
        {
            let location = format!("{}:{}", path.display(), page[..block.start].lines().count());
            failures.push(format!("{location}: name `{file}` in the paragraph above this block"));
        }
        match (block.language, block.file) {
            ("diff", Some(file)) => patch(&directory.join(file), block.text),
            (_, Some(file)) => {
                let file = directory.join(file);
                fs::create_dir_all(file.parent().unwrap()).unwrap();
                fs::write(file, block.text).unwrap();
            }
            ("console", None) => {
                for (command, shown) in commands(&block) {
                    *current_engine.lock().unwrap() = engine(swarm_for(page_name, command));
                    let directory =
                        if command.contains("fixtures/") { root() } else { directory.to_owned() };
                    let output = run(&format!("exec 2>&1; {command}"), &directory, docker_host);
                    let printed = String::from_utf8(output.stdout).unwrap();
                    let has_run = matches!(output.status.code(), Some(0 | 1));
                    let text = &page[shown.clone()];
                    if has_run && is_shown(&printed, text) {
                        continue;
                    }
                    if has_run && env::var_os("UPDATE").is_some() {
                        updates.push((shown, printed));
                    } else {
                        failures.push(format!("{}: $ {command}\n{printed}", path.display()));
                    }
                }
            }
            _ => {}
        }
    }
    if !updates.is_empty() {
        let mut text = page.clone();
        for (shown, printed) in updates.into_iter().rev() {
            text.replace_range(shown, &printed);
        }
        fs::write(path, text).unwrap();
    }
    failures
}

/// Returns the last paragraph between a block and the block before it.
fn paragraph_above<'a>(block: &Block, page: &'a str) -> &'a str {
    let prose = page[..block.start].rsplit("```").nth(1).unwrap();
    prose.trim_end().rsplit("\n\n").next().unwrap()
}

/// Returns the commands of a `console` block, each with the range of its output in the page.
fn commands<'a>(block: &Block<'a>) -> Vec<(&'a str, Range<usize>)> {
    let mut commands: Vec<(&str, Range<usize>)> = Vec::new();
    let mut offset = block.start;
    for line in block.text.split_inclusive('\n') {
        offset += line.len();
        match line.strip_prefix("$ ") {
            Some(command) => commands.push((command.trim_end(), offset..offset)),
            None => commands.last_mut().expect("a console block starts with `$ `").1.end = offset,
        }
    }
    commands
}

/// Whether `shown` is `printed`, with a line `…` in place of each part that it leaves out.
fn is_shown(printed: &str, shown: &str) -> bool {
    let parts: Vec<_> = shown.split("…\n").map(regex::escape).collect();
    Regex::new(&format!("(?s)^{}$", parts.join(".+"))).unwrap().is_match(printed)
}

/// Applies a diff without headers. A line `@@` separates its hunks.
fn patch(file: &Path, diff: &str) {
    let mut text = read(file);
    for hunk in diff.split("@@\n") {
        let side = |other_sign: char| -> String {
            let lines = hunk.lines().filter(|it| !it.starts_with(other_sign));
            lines.map(|it| format!("{}\n", it.get(1..).unwrap_or_default())).collect()
        };
        let (old, new) = (side('+'), side('-'));
        assert_eq!(text.matches(&old).count(), 1, "{} must contain once:\n{old}", file.display());
        text = text.replace(&old, &new);
    }
    fs::write(file, text).unwrap();
}
