//! The commands of a script, as far as its text shows them.

use std::collections::BTreeSet;

use crate::deploy::reach::way::Ways;
use crate::repository::project::{only_reads, path};

/// The commands of a script. Many stacks can share them.
#[derive(Debug)]
pub(super) struct Commands {
    pub all: Vec<String>,
    /// The files that an unknown program gets, or whose content becomes variables.
    pub loaded: BTreeSet<String>,
}

impl Commands {
    /// Reads a text of the script at this path.
    pub(super) fn of(script: &str, text: &str, ways: &Ways) -> Self {
        let all = split(text);
        let sets_variables = |command: &str| {
            ["GITHUB_ENV", "export $(", "eval ", "<("].iter().any(|it| command.contains(it))
                && !command.contains('=')
        };
        let loading = all.iter().filter(|it| sets_variables(it) || is_unknown(it));
        let loaded = loading.flat_map(|it| ways.named(script, it)).cloned().collect();
        Self { all, loaded }
    }
}

/// Splits a script into its pipelines of commands, without the YAML keys in front of them. An input of an action
/// counts as its argument, unless the action prepares the runner or builds an image.
fn split(text: &str) -> Vec<String> {
    let text = text.replace("\\\n", " ");
    let (mut found, mut action) = (Vec::new(), "");
    for line in text.lines().map(str::trim_start) {
        if line.starts_with("- ") {
            action = "";
        }
        let line = line.trim_start_matches([' ', '-', '@']);
        let (key, value) = line
            .split_once(": ")
            .filter(|(key, _)| !key.contains(' ') && !key.contains(".y"))
            .unwrap_or(("", line));
        match key {
            "uses" if !["actions/", "docker/", "setup"].iter().any(|it| value.contains(it)) => {
                action = value;
            }
            "uses" | "name" => {}
            _ => found.extend(value.split(" && ").map(|command| {
                let program = if key.is_empty() { "" } else { action };
                program
                    .split_whitespace()
                    .take(1)
                    .chain(command.split_whitespace())
                    .collect::<Vec<_>>()
                    .join(" ")
            })),
        }
    }
    found
}

/// Whether a command gives arguments to a program that is not known only to read.
pub(super) fn is_unknown(command: &str) -> bool {
    const KEYWORDS: [&str; 6] = ["!", "do", "elif", "if", "sudo", "then"];
    let words: Vec<_> = command.split(' ').skip_while(|it| KEYWORDS.contains(it)).collect();
    let [program, first, ..] = words[..] else { return false };
    !program.contains(['=', '{'])
        && !first.ends_with('=')
        && first != "install"
        && !matches!(program, "." | "export" | "for" | "include" | "local" | "source")
        && !only_reads(path::name(program), &words[1..])
}
