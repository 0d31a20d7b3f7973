//! Parses the examples in rule pages. `src/lint/rules/mod.rs` describes their syntax.

use std::collections::BTreeMap;
use std::path::Path;

use swarm_plan_core::value::shlex;

use crate::support::{Case, FOLDER};

/// A code block marked `good` or `bad`, and the case that checks it.
pub struct Example {
    pub is_good: bool,
    /// The name of the file that the block shows, or `None` for a block of commands.
    pub file: Option<String>,
    /// The content of the block.
    pub text: String,
    pub case: Case,
    /// The other rules that a bad example is allowed to trigger.
    pub also: Vec<String>,
}

/// Returns the examples of a rule page, in order.
pub fn examples(markdown: &str) -> Vec<Example> {
    let mut found = Vec::new();
    let mut context = Case::of("services: {}\n");
    for block in markdown.split("\n```").skip(1).step_by(2) {
        let (info, text) = block.split_once('\n').unwrap();
        let text = format!("{text}\n");
        let (language, words) = info.split_once(' ').unwrap_or((info, ""));
        let (words, also) = words.split_once(" also ").unwrap_or((words, ""));
        let (name, verdict) = match *words.split_whitespace().collect::<Vec<_>>() {
            [] => (None, None),
            [verdict @ ("bad" | "good")] => (None, Some(verdict)),
            [name] => (Some(name), None),
            [name, verdict @ ("bad" | "good")] => (Some(name), Some(verdict)),
            _ => panic!("```{info}: expected a language, a file's name, and `bad` or `good`"),
        };
        let shown = name.is_none() && verdict.is_none() && language != "console";
        if shown {
            let is_free = ["", "sh", "text", "toml"].contains(&language);
            assert!(is_free, "```{info}: name the file, or say `bad` or `good`:\n{text}");
            continue;
        }
        let mut case = context.clone();
        let file = if language == "console" { None } else { Some(name.unwrap_or("stack.yml")) };
        match file {
            Some(file) => case.put(file, text.clone().into_bytes()),
            None => apply_commands(&text, &mut case),
        }
        if verdict != Some("good") {
            context = case.clone();
        }
        if let Some(verdict) = verdict {
            let file = file.map(str::to_owned);
            let also = also.split_whitespace().map(str::to_owned).collect();
            found.push(Example { is_good: verdict == "good", file, text, case, also });
        }
    }
    found
}

/// Applies the effects of the shell commands in a `console` block to a case.
fn apply_commands(commands: &str, case: &mut Case) {
    let mut lines = commands.lines();
    while let Some(line) = lines.next() {
        let words = line.strip_prefix("$ ").and_then(|it| shlex::words(it).ok());
        let words = words.unwrap_or_else(|| panic!("{line:?} is not a command"));
        match words.iter().map(String::as_str).collect::<Vec<_>>()[..] {
            ["export", variable] => {
                let (name, value) = variable.split_once('=').unwrap();
                let mut variables = BTreeMap::clone(&case.environment);
                variables.insert(name.to_owned(), value.to_owned());
                case.environment = variables.into();
            }
            ["git", "add", file] => case.tracked.push(Path::new(FOLDER).join(file)),
            ["unix2dos", file] => {
                let text = case.text(file).replace('\n', "\r\n");
                case.put(file, text.into_bytes());
            }
            ["dos2unix", file] => {
                let text = case.text(file).replace("\r\n", "\n");
                case.put(file, text.into_bytes());
            }
            ["docker", "stack", "deploy", .., name] => case.name = Some(name.to_owned()),
            ["wc", "-c", file] => {
                let output = lines.next().unwrap_or_default();
                let size = output.strip_suffix(file).unwrap_or_default().trim().parse();
                let size = size.unwrap_or_else(|_| panic!("{output:?} is not what `wc` prints"));
                case.sizes.insert(Path::new(FOLDER).join(file), size);
            }
            _ => panic!("unsupported command in an example: {line:?}"),
        }
    }
}
