//! The examples, and the groups of commands and options, in each command's `--help`.

use std::fmt::Write;

use clap::{Arg, Command};

/// A description, and the arguments after `swarm-plan`.
type Example = (&'static str, &'static str);

/// The examples of each command, by its path. A line has at most 80 columns.
const EXAMPLES: &[(&str, &[Example])] = &[
    (
        "swarm-plan",
        &[
            ("Check all stacks in this repository", "check"),
            ("Show what a deploy will change, compared with a Git revision", "diff main"),
            ("Show where the tasks will run", "plan -n nodes.yml"),
        ],
    ),
    (
        "check",
        &[
            ("Check all stacks in this repository", "check"),
            ("Check one stack as it is deployed", "check -c stack.yml --env-file prod.env shop"),
            (
                "Fail only for problems that your branch introduces",
                "check --new=main --fail-on warning",
            ),
            ("Print one line for each finding", "check --format short"),
            ("Preview the fixes; `--fix` applies them", "check --diff"),
        ],
    ),
    (
        "plan",
        &[
            ("Simulate task placement on the nodes in the nearest `nodes.yml`", "plan"),
            ("Show what happens if a node fails", "plan --down w1"),
            ("Show the timeline of each update", "plan shop --show updates"),
            ("Save the plan as an HTML page", "plan --format html > plan.html"),
        ],
    ),
    (
        "diff",
        &[
            ("Compare with a Git revision", "diff main"),
            ("Show only what this branch changes", "diff main...HEAD"),
            ("Compare a deploy with the running swarm", "diff -c stack.yml --prune shop"),
            ("Write a script that deploys in a safe order", "diff --live --script release.sh shop"),
            ("Compare two files", "diff old.yml stack.yml"),
        ],
    ),
    (
        "watch",
        &[
            ("Deploy, and wait for the result", "watch -- docker stack deploy -c stack.yml shop"),
            ("Follow a deploy that has already started", "watch shop --timeout 10m"),
            ("Show the log of a task that fails", "watch shop --logs"),
        ],
    ),
    ("unused", &[("List unused objects, and the commands that remove them", "unused")]),
    (
        "ports",
        &[
            ("List the ports that nodes and clients need", "ports"),
            ("Write firewall rules", "ports --as nftables"),
        ],
    ),
    (
        "nodes",
        &[
            ("Write the inventory of the running swarm", "nodes export -o nodes.yml"),
            ("Check an inventory", "nodes check nodes.yml"),
        ],
    ),
    (
        "nodes export",
        &[
            ("Write the inventory of the running swarm", "nodes export -o nodes.yml"),
            ("Refresh the inventory, and keep your additions", "nodes export --update"),
            ("Replace an existing inventory", "nodes export --force -o nodes.yml"),
        ],
    ),
    (
        "nodes check",
        &[
            ("Check an inventory", "nodes check nodes.yml"),
            ("Compare it with the running swarm", "nodes check --live nodes.yml"),
        ],
    ),
    (
        "export",
        &[
            ("Print a stack file for a running stack", "export shop"),
            ("Write a file for each running stack", "export -o stacks"),
        ],
    ),
    ("snapshot", &[("Save the swarm for `diff --snapshot`", "snapshot -o swarm.json")]),
    (
        "config",
        &[
            (
                "Print the stack with its variables interpolated",
                "config -c stack.yml --env-file prod.env",
            ),
            (
                "Print one service, ready to deploy",
                "config -c stack.yml --env-file prod.env --only web",
            ),
        ],
    ),
    ("specs", &[("Print what Docker sends to the manager", "specs -c stack.yml -s shop")]),
    (
        "rules",
        &[
            ("Browse the rules", "rules"),
            ("Search the rules", "rules secret"),
            ("Explain one rule", "rules undefined-network"),
        ],
    ),
    (
        "explain",
        &[(
            "Explain an error message from Docker",
            "explain 'services.web.depends_on must be a list'",
        )],
    ),
    ("lsp", &[("Configure your editor to run this command", "lsp")]),
    (
        "init",
        &[
            ("Create the files in the current directory", "init"),
            ("Check every commit", "init --hook"),
        ],
    ),
    ("add", &[("Pass the arguments of your `docker stack deploy`", "add -c stack.yml shop")]),
    (
        "remove",
        &[
            ("Delete the entry of a stack", "remove shop"),
            ("Stop checking a file that you don't deploy", "remove tools/compose.yml"),
        ],
    ),
    (
        "convert",
        &[
            ("Write `stack.yml` for the project in this directory", "convert"),
            ("Merge two files, with a profile", "convert compose.yml prod.yml --profile mail"),
        ],
    ),
    ("schema", &[("Save the schema of `check --format json`", "schema check > check.json")]),
    ("completions", &[("Save the completions for Bash", "completions bash > swarm-plan.bash")]),
    ("man", &[("Write a man page for each command", "man -o man/man1")]),
];

/// The heading of each group of commands, and the name of its first command.
const COMMAND_GROUPS: &[(&str, &str)] = &[
    ("Commands to run before a deploy", "check"),
    ("Commands for a running swarm", "watch"),
    ("Commands for reference", "ports"),
    ("Commands for setup", "init"),
    ("Commands for scripts and packagers", "specs"),
];

/// The heading of each group, and the long names of its options.
const GROUPS: &[(&str, &[&str])] = &[
    ("Stack", &["changed", "compose-file", "stack", "env-file", "skip-interpolation"]),
    ("Options of docker stack deploy", &["prune", "resolve-image", "with-registry-auth"]),
    ("Compare with", &["git", "snapshot", "check"]),
    ("Swarm", &["nodes", "live", "host", "context", "images", "engine"]),
    ("Simulation", &["down", "drain", "maintenance", "add", "scale", "assume"]),
    ("Rules", &["new", "select", "ignore", "preset", "fail-on", "baseline"]),
    ("Fixes", &["fix", "unsafe-fixes", "diff"]),
    ("Firewall", &["as", "clients"]),
    (
        "Output",
        &["format", "show", "show-secrets", "output", "script", "force", "exit-code", "statistics"],
    ),
];

/// The id of an argument that `-h` shows, and a description of one line if its own is longer.
type Common = (&'static str, Option<&'static str>);

/// The commands whose `-h` shows only the common arguments, so that it fits on one screen.
const SHORT_HELP: &[(&str, &[Common])] =
    &[("check", COMMON_IN_CHECK), ("diff", COMMON_IN_DIFF), ("plan", COMMON_IN_PLAN)];

const COMMON_IN_CHECK: &[Common] = &[
    ("paths", Some("Stack files, directories or stack names [default: all stacks]")),
    ("files", Some("Stack file; repeat to merge several files")),
    ("env_files", Some("Read variables from an env file")),
    ("nodes", None),
    ("live", Some("Read the nodes and services from the running swarm")),
    ("show", Some("Sections")),
    ("format", None),
    ("fix", Some("Apply safe fixes")),
    ("diff", None),
    ("new", Some("Report only problems added since HEAD or REVISION")),
    ("fail_on", Some("Minimum severity to fail on")),
];

const COMMON_IN_DIFF: &[Common] = &[
    ("sides", Some("Git revision to compare with, or two stack files")),
    ("files", Some("Stack file; repeat to merge several files")),
    ("live", Some("Compare with the running swarm")),
    ("prune", Some("Simulate removing services that are no longer in the file")),
    ("with_registry_auth", None),
    ("resolve_image", Some("When to query digests")),
    ("fail_on", Some("Fail on new findings of this severity")),
    ("exit_code", None),
    ("format", None),
];

const COMMON_IN_PLAN: &[Common] = &[
    ("words", Some("Stack files, directories or stack names [default: all stacks]")),
    ("files", Some("Stack file; repeat to merge several files")),
    ("nodes", None),
    ("live", Some("Read the nodes and services from the running swarm")),
    ("down", Some("Simulate the failure of a node or a zone")),
    ("drain", Some("Simulate draining a node")),
    ("maintenance", Some("Show how to reboot the nodes one at a time")),
    ("add", Some("Simulate more nodes, such as `2x4cpu8GiB`")),
    ("scale", Some("Simulate another number of replicas")),
    ("show", Some("Sections")),
    ("format", None),
];

/// Adds the examples and groups to the program's command and to all its subcommands.
pub(super) fn complete(program: Command) -> Command {
    let template = template(&program);
    complete_command(program, "swarm-plan").help_template(template)
}

/// Returns the layout of the program's help. clap itself lists all commands under one heading.
fn template(program: &Command) -> String {
    let header = program.get_styles().get_header();
    let literal = program.get_styles().get_literal();
    let commands = || program.get_subcommands().filter(|it| !it.is_hide_set());
    let width = commands().map(|it| it.get_name().len()).max().unwrap_or_default();

    let mut text = "{about-with-newline}\n{usage-heading} {usage}\n".to_owned();
    for command in commands() {
        let name = command.get_name();
        let about = command.get_about().cloned().unwrap_or_default();
        if let Some((heading, _)) = COMMAND_GROUPS.iter().find(|(_, first)| *first == name) {
            let _ = writeln!(text, "\n{header}{heading}:{header:#}");
        }
        let _ = writeln!(text, "  {literal}{name:width$}{literal:#}  {about}");
    }

    format!("{text}\n{header}Global options:{header:#}\n{{options}}{{after-help}}")
}

/// Groups the options in the help of a `command` and its subcommands, and adds their examples. `path` is its key in the
/// tables of examples and short helps: `swarm-plan` for the program, or else words such as `nodes export`.
fn complete_command(command: Command, path: &str) -> Command {
    let command = command.mut_args(grouped).mut_subcommands(|subcommand| {
        let name = subcommand.get_name();
        let path = if path == "swarm-plan" { name.to_owned() } else { format!("{path} {name}") };
        complete_command(subcommand, &path)
    });

    let Some((_, examples)) = EXAMPLES.iter().find(|(name, _)| *name == path) else {
        return command;
    };
    let style = command.get_styles().get_header();
    let mut text = format!("{style}Examples:{style:#}");
    for (description, arguments) in *examples {
        let _ = write!(text, "\n  # {description}\n  swarm-plan {arguments}");
    }

    // For these commands, `-h` shows only the common options, and leaves the rest and the examples to `--help`.
    if let Some((_, common)) = SHORT_HELP.iter().find(|(name, _)| *name == path) {
        let more = format!("Run `swarm-plan {path} --help` for all options and examples.");
        return command.mut_args(|it| shortened(it, common)).after_help(more).after_long_help(text);
    }
    command.after_help(text)
}

/// Leaves a rare option, and the long description of a common one, to `--help`.
fn shortened(option: Arg, common: &[Common]) -> Arg {
    match common.iter().find(|(id, _)| option.get_id() == *id) {
        None => option.hide_short_help(true),
        Some((_, None)) => option,
        Some((_, Some(short))) => {
            let long = option.get_help().cloned().unwrap_or_default();
            option.help(*short).long_help(long)
        }
    }
}

/// Moves an option under the heading of its group. Options without a group stay under "Options".
fn grouped(option: Arg) -> Arg {
    if option.is_global_set() {
        return option.help_heading("Global options");
    }
    let name = option.get_long().unwrap_or_default();
    match GROUPS.iter().find(|(_, names)| names.contains(&name)) {
        Some((heading, _)) => option.help_heading(*heading),
        None => option,
    }
}
