//! What to type instead of a command or an option that does not exist.

use std::path::Path;

use clap::ValueEnum;
use swarm_plan_core::value::shell;
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_lint::rules;
use swarm_plan_project::repository::disk;

use crate::output::Firewall;

/// The commands that take stack files with `-c` only.
const LOADING: [&str; 4] = ["config", "plan", "ports", "specs"];

/// Commands of other tools, and the command that does their job here.
const SYNONYMS: &[(&[&str], &str)] = &[
    (&["verify", "fix"], "check"),
    (&["deploy", "apply", "dry-run"], "diff"),
    (&["status"], "watch"),
    (&["rm", "delete", "exclude"], "remove"),
    (&["server", "language-server"], "lsp"),
];

/// Commands of other tools that have no counterpart, and what to do instead.
const FOR_COMMANDS: &[(&[&str], &str)] = &[
    (&["ls", "list", "stacks"], "`swarm-plan check -v` lists the stacks that it finds"),
    (&["format", "fmt"], "the language server, `swarm-plan lsp`, formats files in your editor"),
    (&["graph", "map"], "`swarm-plan plan --format html > plan.html` writes a map of the services"),
];

/// Stands for every command in [`FOR_OPTIONS`].
const ANY: &[&str] = &[];

/// Options that users try when they want to simulate the loss of a node.
const NODE_FAILURE_OPTIONS: &[&str] = &[
    "--down",
    "--exclude-node",
    "--fail-node",
    "--failure",
    "--kill",
    "--kill-node",
    "--lose",
    "--node-down",
    "--node-failure",
    "--offline",
    "--remove-node",
    "--simulate-failure",
    "--without",
    "--without-node",
];

/// Our commands, options of other tools that they lack, and what to do instead. The first row that fits applies.
const FOR_OPTIONS: &[(&[&str], &[&str], &str)] = &[
    (ANY, &["-o", "--output"], "to write the output to a file, add `> FILE`"),
    (ANY, &["--exclude"], "`swarm-plan remove FILE` excludes a file in swarm-plan.toml"),
    (ANY, &["--config"], "pass a stack file with `-c`, or a swarm-plan.toml with `--settings`"),
    (ANY, &["-e", "--env"], "set the variable in your shell, or pass a file with `--env-file`"),
    (&["check", "diff", "plan", "ports"], &["-i"], "pass the inventory with `--nodes FILE`"),
    (
        &["diff"],
        &["--detailed-exitcode"],
        "`--exit-code` exits with 1 if the deploy changes anything",
    ),
    (
        &["check", "plan"],
        &["--detailed-exitcode"],
        "`swarm-plan diff --exit-code` exits with 1 if the deploy changes anything",
    ),
    (ANY, &["--watch"], "the language server, `swarm-plan lsp`, checks files while you edit them"),
    (ANY, &["--exit-zero"], "to accept exit code 1, add `|| [ $? = 1 ]` in your shell"),
    (
        &["check"],
        &["--staged", "--cached"],
        "`--new` reports the problems introduced since the last commit, staged or not",
    ),
    (
        &["diff"],
        &["--staged", "--cached"],
        "`swarm-plan diff HEAD` compares your files with the last commit, staged or not",
    ),
    (
        &["check"],
        &["--since", "--base", "--git"],
        "`--new=main` reports the problems introduced since your branch diverged from `main`",
    ),
    (
        &["diff"],
        &["--since", "--base"],
        "pass the revision as an argument, as in `swarm-plan diff main`",
    ),
    (
        &["check", "diff"],
        &["--severity", "--min-severity", "--max-warnings", "--level"],
        "`--fail-on` sets the lowest severity that fails, as in `--fail-on warning`",
    ),
    (&["check", "diff"], &["--disable", "--skip"], "`--ignore RULE` turns a rule off"),
    (&["check"], &["--dry-run"], "`--diff` prints what `--fix` would change"),
    (
        &["diff", "plan", "unused"],
        &["--dry-run"],
        "omit this option; swarm-plan never changes a swarm",
    ),
    (
        &["check"],
        &["--stdin", "--stdin-filename"],
        "`swarm-plan check -` reads standard input; run it in the directory of the file",
    ),
    (
        &["check"],
        &["--add-noqa"],
        "to accept all existing findings, save `--format json` to a file, and pass it to `--baseline`",
    ),
    (
        &["diff"],
        &["--stat", "--name-only", "--name-status"],
        "the first line of the report is a summary; `--format json` has each service's outcome",
    ),
    (&["plan"], NODE_FAILURE_OPTIONS, "use `--down NODE` to simulate a node failure"),
    (
        &["check", "diff", "ports"],
        NODE_FAILURE_OPTIONS,
        "run `swarm-plan plan --down NODE` to simulate a node failure",
    ),
    (
        &["plan"],
        &["--replicas"],
        "use `--scale SERVICE=N`, or see how many more tasks fit with `--show capacity`",
    ),
    (
        &["config"],
        &["--format", "--json"],
        "`config` prints YAML; `swarm-plan specs` prints the specs of a deploy as JSON",
    ),
    (
        &["specs"],
        &["--format", "--json"],
        "`specs` always prints JSON; `swarm-plan config` prints the stack as YAML",
    ),
    (&["check"], &["--check"], "omit this option; `check` changes files only with `--fix`"),
    (
        &["diff", "plan"],
        &["--diff", "--fix"],
        "`swarm-plan check --diff` prints what `check --fix` would change",
    ),
    (
        &["plan", "ports"],
        &["--new", "--git", "--changed"],
        "`swarm-plan diff main` compares your files with a revision",
    ),
    (&["check", "diff", "plan"], &["--as"], "`--format` chooses the format of the report"),
    (&["config"], &["--services"], "`swarm-plan plan` lists the services"),
    (&["config"], &["--images"], "`swarm-plan config | grep image:` lists the images"),
    (&["rules"], &["--search"], "pass only the word, as in `swarm-plan rules secret`"),
];

/// A shorter part of a name says too little about what was meant.
const FEWEST_LETTERS: usize = 4;

/// Returns our command for the command of another tool.
pub(super) fn synonym(typed: &str) -> Option<&'static str> {
    SYNONYMS.iter().find(|(words, _)| words.contains(&typed)).map(|(_, ours)| *ours)
}

/// Returns the tip for an unknown command.
pub(super) fn for_command(typed: &str) -> Option<String> {
    if rules::lookup(typed).is_some() {
        return Some(format!("`swarm-plan rules {typed}` explains this rule"));
    }
    if disk::is_yaml(Path::new(typed)) || typed == "." || typed.contains('/') {
        return Some(format!("to check it, run `swarm-plan check {}`", shell::word(typed)));
    }
    FOR_COMMANDS.iter().find(|(words, _)| words.contains(&typed)).map(|&(_, tip)| tip.to_owned())
}

/// Returns the tip for a word that is not one of the subcommands of `command`.
pub(super) fn for_subcommand(command: &clap::Command) -> String {
    let visible =
        command.get_subcommands().filter(|it| !it.is_hide_set() && it.get_name() != "help");
    let names: Vec<_> = visible
        .map(|it| format!("`swarm-plan {} {}`", command.get_name(), it.get_name()))
        .collect();
    format!("use {}", names.join(" or "))
}

/// Returns the tip for an argument that `command` does not know.
pub(super) fn for_argument(command: &str, typed: &str) -> Option<String> {
    if LOADING.contains(&command) && disk::is_yaml(Path::new(typed)) {
        return Some(format!("pass the stack file with `-c {typed}`"));
    }
    let row = FOR_OPTIONS.iter().find(|(commands, options, _)| {
        (*commands == ANY || commands.contains(&command)) && options.contains(&typed)
    });
    row.map(|&(.., tip)| tip.to_owned())
}

/// Returns the tip for an `add` that has too many arguments. `words` are those after `add`.
pub(super) fn for_add(words: &[String]) -> Option<String> {
    let own = words.iter().position(|it| it == "deploy").map(|at| &words[at + 1..]);
    if let Some(own) = own.filter(|_| words.iter().any(|it| it == "stack")) {
        let command = SuggestedCommand::local("swarm-plan add").words(own);
        return Some(format!("pass only the arguments of the deploy command: `{command}`"));
    }

    let follows_option = |at: usize| at > 0 && words[at - 1].starts_with('-');
    let is_bare_file = |at: &usize| disk::is_yaml(Path::new(&words[*at])) && !follows_option(*at);
    let file =
        &words[(0..words.len()).find(|at| is_bare_file(at) && !words[*at].starts_with('-'))?];
    Some(format!("pass each stack file with its own `-c`, as in `-c {}`", shell::word(file)))
}

/// Returns the tip for a value that an option of `command` does not take. A missing value is empty.
pub(super) fn for_value(command: &str, option: &str, value: &str) -> Option<String> {
    let tip = match (command, option, value) {
        // As in `diff --new=main`. Here, `--new` is a switch.
        ("diff", "--new", _) => {
            format!(
                "pass the revision as an argument: `swarm-plan diff {} --new`",
                shell::word(value)
            )
        }
        ("diff", "--check", "") => {
            "`--check` needs a file saved by `diff --output`; to fail on any change, use `--exit-code`"
                .to_owned()
        }
        ("ports", "--format", _) if Firewall::from_str(value, false).is_ok() => {
            format!("`--as {value}` writes the rules for this firewall")
        }
        ("ports", "--as", "human" | "json" | "markdown") => {
            format!("`--format {value}` prints the list of ports")
        }
        _ => return None,
    };
    Some(tip)
}

/// Whether `typed` is a misspelling of our command or option, or one of them contains the other.
pub(super) fn resembles(typed: &str, ours: &str) -> bool {
    let typed = typed.trim_start_matches('-');
    let ours = ours.trim_start_matches('-');
    let has = |whole: &str, part: &str| part.len() >= FEWEST_LETTERS && whole.contains(part);
    has(ours, typed) || has(typed, ours) || rules::near(typed, [ours]).is_some()
}
