//! Swarm restarts a command that has finished.
//!
//! ## Why
//!
//! Swarm restarts each task that ends, even after it succeeds, because `condition: any` is the
//! default. A migration runs again every few seconds. If it first deletes data, it deletes the data
//! each time.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   migrate:
//!     image: example/shop:4.2
//!     command: [python, manage.py, migrate]
//! ```
//!
//! ## Fix
//!
//! Restart the task only after a failure:
//!
//! ```yaml good
//! services:
//!   migrate:
//!     image: example/shop:4.2
//!     command: [python, manage.py, migrate]
//!     deploy:
//!       restart_policy: {condition: on-failure}
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Compose Deploy Specification": `restart_policy`. SwarmKit's restart
//! supervisor, `manager/orchestrator/restart/restart.go`. Reported in docker/for-linux#1558.

use crate::diagnostic::Severity;
use crate::edit::{New, Patch};
use crate::rule::{Check, Findings, Group, Preset, Rule};
use crate::rules::services::may_be_job;
use crate::rules::words::code;
use crate::source::Named;
use crate::stack::field::Field;
use crate::stack::model::Text;
use crate::stack::{Service, Stack};

pub(crate) const RULE: Rule = Rule {
    id: "one-shot-repeated",
    summary: "Swarm restarts a command that has finished",
    group: Group::Rollout,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

/// Programs, each with the subcommands that run once and then exit.
const ONE_SHOT_COMMANDS: &[(&str, &[&str])] = &[
    ("airflow", &["db init", "db migrate", "db upgrade"]),
    ("alembic", &["upgrade"]),
    ("artisan", &["migrate", "db:seed"]),
    ("flask", &["db upgrade"]),
    ("flyway", &["migrate"]),
    ("kafka-topics", &["--create"]),
    ("kafka-topics.sh", &["--create"]),
    ("manage.py", &["migrate", "collectstatic", "createsuperuser"]),
    ("mc", &["alias set", "anonymous", "config host", "mb", "policy"]),
    ("prisma", &["migrate deploy", "db push", "db seed"]),
    ("rails", &["db:migrate", "db:prepare", "db:seed"]),
    ("rake", &["db:migrate", "db:seed"]),
    ("superset", &["db upgrade", "init"]),
];

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    if may_be_job(service) || !is_repeated(service) {
        return;
    }
    let words: Vec<_> = service.entrypoint.iter().chain(&service.command).flatten().collect();
    let Some(word) = last(&words) else { return };
    let patch = on_failure(service, found);
    found
        .report(
            word,
            format!(
                "Swarm restarts {} each time it ends, even after it succeeds",
                code(&service.name.value)
            ),
        )
        .help("set `deploy.restart_policy.condition` to `on-failure`")
        .fix(Patch::risky(patch, "restart it only after a failure"));
}

fn on_failure(service: &Named<Service>, found: &Findings) -> Option<Patch> {
    let policy = service.deploy.as_ref().and_then(|it| it.restart_policy.as_ref());
    if let Some(condition) = policy.and_then(|it| it.condition.as_ref()) {
        return found.site(condition.span())?.replace("on-failure");
    }
    let path = ["deploy", "restart_policy", "condition"];
    found.site(service.name.span())?.insert(&path, New::text("on-failure"))
}

/// Returns whether Swarm restarts a task that exits successfully.
fn is_repeated(service: &Service) -> bool {
    let policy = service.deploy.as_ref().and_then(|it| it.restart_policy.as_ref());
    match policy {
        Some(_) => !service.restart_condition().may_be(|it| !matches!(it.as_str(), "" | "any")),
        None => !Field::of(&service.restart)
            .may_be(|it| matches!(it.split(':').next(), Some("no" | "on-failure"))),
    }
}

/// Returns the word that holds the container's last command, if that command runs once and exits.
fn last<'a>(words: &[&'a Text]) -> Option<&'a Text> {
    let script = words.iter().position(|it| it.value.starts_with('-') && it.value.ends_with('c'));
    let script = script.and_then(|at| words.get(at + 1)).filter(|it| it.value.trim().contains(' '));
    if let Some(script) = script {
        let steps = script.value.split([';', '\n']).flat_map(|it| it.split("&&"));
        let steps = steps.map(|it| it.split("||").next().unwrap_or(it).trim());
        // Ignore trailing steps that do not keep the container running.
        let is_closing = |it: &&str| {
            let word = it.split_whitespace().next().unwrap_or_default();
            matches!(word, "" | "echo" | "exit" | "true" | "fi")
        };
        let steps: Vec<_> = steps.filter(|it| !is_closing(it)).collect();
        return steps.last().is_some_and(|it| is_one_shot(it)).then_some(script);
    }
    let line: Vec<_> = words.iter().map(|it| it.value.as_str()).collect();
    is_one_shot(&line.join(" ")).then(|| words.last().copied()).flatten()
}

/// Returns whether a command line runs one of the known one-shot commands.
fn is_one_shot(line: &str) -> bool {
    let words: Vec<_> = line.split_whitespace().collect();
    let known = |word: &&str| {
        let program = word.rsplit('/').next().unwrap_or(word);
        ONE_SHOT_COMMANDS.iter().find(|it| it.0 == program)
    };
    let Some((at, (_, tasks))) =
        words.iter().enumerate().find_map(|(at, it)| Some((at, known(it)?)))
    else {
        return false;
    };
    let rest = words[at + 1..].join(" ");
    // A subcommand must directly follow the program, but an option can appear anywhere after it.
    tasks.iter().any(|it| rest.starts_with(it) || it.starts_with("--") && rest.contains(it))
}
