//! `swarm-plan schema [NAME]`: the published JSON schemas.

use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::terminal::Terminal;
use clap::Args;
use swarm_plan_lint::rules;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// The schema to print
    pub name: Option<String>,
}

/// The name, summary and content of each schema.
const SCHEMAS: &[(&str, &str, &str)] = &[
    (
        "check",
        "the output of `check --format json`",
        include_str!("../../schemas/check.schema.json"),
    ),
    (
        "commits",
        "the output of `diff --last N --format json`",
        include_str!("../../schemas/commits.schema.json"),
    ),
    (
        "convert",
        "the output of `convert --format json`",
        include_str!("../../schemas/convert.schema.json"),
    ),
    (
        "diff",
        "the output of `diff --format json` if you select a single stack",
        include_str!("../../schemas/diff.schema.json"),
    ),
    (
        "diffs",
        "the output of `diff --format json` in all other cases",
        include_str!("../../schemas/diffs.schema.json"),
    ),
    (
        "maintenance",
        "the output of `plan --maintenance --format json`",
        include_str!("../../schemas/maintenance.schema.json"),
    ),
    (
        "nodes",
        "the inventory of a swarm, `nodes.yml`",
        include_str!("../../schemas/nodes.schema.json"),
    ),
    ("plan", "the output of `plan --format json`", include_str!("../../schemas/plan.schema.json")),
    (
        "ports",
        "the output of `ports --format json`",
        include_str!("../../schemas/ports.schema.json"),
    ),
    (
        "settings",
        "the settings file, `swarm-plan.toml`",
        include_str!("../../schemas/settings.schema.json"),
    ),
    ("snapshot", "the output of `snapshot`", include_str!("../../schemas/snapshot.schema.json")),
    ("stack", "a stack file, as Docker reads it", include_str!("../../schemas/stack.schema.json")),
    (
        "unused",
        "the output of `unused --format json`",
        include_str!("../../schemas/unused.schema.json"),
    ),
    (
        "watch",
        "each line that `watch --format json` prints",
        include_str!("../../schemas/watch.schema.json"),
    ),
];

pub(super) fn names() -> impl Iterator<Item = &'static str> {
    SCHEMAS.iter().map(|(name, ..)| *name)
}

/// Runs `swarm-plan schema [NAME]`: prints the JSON Schema with that name, or lists all schemas if there is no name.
pub(super) fn run(args: &Arguments, terminal: &mut Terminal) -> Result<Outcome, Error> {
    let out = terminal.out();
    let Some(wanted) = &args.name else {
        for (name, what, _) in SCHEMAS {
            writeln!(out, "{name:11}  {what}")?;
        }
        return Ok(Outcome::Clean);
    };

    let Some((_, _, text)) = SCHEMAS.iter().find(|(name, ..)| name == wanted) else {
        let help = match rules::near(wanted, names()) {
            Some(near) => format!("did you mean `{near}`?"),
            None => "run `swarm-plan schema` to list all schemas".to_owned(),
        };
        return Err(Error::usage(format!("unknown schema `{wanted}`; {help}")));
    };

    write!(out, "{text}")?;
    Ok(Outcome::Clean)
}
