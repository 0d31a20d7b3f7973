//! Swarm restarts a command that has finished.
//!
//! ## Why
//!
//! Swarm restarts each task that ends, even after it succeeds, because `condition: any` is the
//! default. A migration runs again every few seconds, and if it first deletes data, it does
//! so each time. `restart: "no"` does not reach Swarm, and a service that another awaits with
//! `service_completed_successfully` is restarted too.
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

use std::collections::BTreeSet;

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::Field;
use swarm_plan_core::stack::model::{RestartPolicy, Text};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::yaml::{Entry, Node};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{New, Patch};
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::services::may_be_job;
use crate::rules::words::code;

pub(crate) const RULE: Rule = Rule {
    id: "one-shot-repeated",
    summary: "Swarm restarts a command that has finished",
    group: Group::Rollout,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Stack(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;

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

fn check(stack: &Stack, found: &mut Findings) {
    let awaited = awaited(stack);
    for service in stack.services.iter().filter(|it| !may_be_job(it) && is_repeated(it)) {
        let words: Vec<_> = service.entrypoint.iter().chain(&service.command).flatten().collect();
        // With a policy, another rule reports that `restart` has no effect.
        let never =
            service.restart.as_ref().filter(|it| it.value == "no" && policy(service).is_none());
        let evidence = never.or_else(|| last(&words)).map(|it| it.place);
        let is_awaited = awaited.contains(service.name.value.as_str());
        let Some(place) = evidence.or(is_awaited.then_some(service.name.place)) else { continue };
        let (condition, title) = match never {
            Some(_) => ("none", "never restart it"),
            None => ("on-failure", "restart it only after a failure"),
        };
        let patch = with_condition(service, condition, found);
        let name = code(&service.name.value);
        let finding = found.report(
            place,
            format!("Swarm restarts {name} each time it ends, even after it succeeds"),
        );
        finding.service = Some(service.name.value.clone());
        finding.help(format!("set `deploy.restart_policy.condition` to `{condition}`"));
        finding.fix(Patch::risky(patch, title));
        if never.is_some() {
            finding.note("Docker sends no policy for `restart: \"no\"`, so the default applies.");
        } else if evidence.is_none() {
            finding.note("Another service awaits its end with `service_completed_successfully`.");
        }
    }
}

/// Returns the names of the services whose end another service awaits under Compose.
fn awaited(stack: &Stack) -> BTreeSet<&str> {
    fn entries(node: Option<&Node>) -> &[Entry] {
        node.and_then(Node::as_map).map_or(&[], |it| &it.entries)
    }
    let services = stack.files.iter().flat_map(|it| entries(it.document.root.get("services")));
    services
        .flat_map(|it| entries(it.node.get("depends_on")))
        .filter(|it| {
            it.node.get("condition").and_then(Node::as_text)
                == Some("service_completed_successfully")
        })
        .map(|it| it.key.text.as_str())
        .collect()
}

fn policy(service: &Service) -> Option<&RestartPolicy> {
    service.deploy.as_ref()?.restart_policy.as_ref()
}

fn with_condition(service: &Named<Service>, condition: &str, found: &Findings) -> Option<Patch> {
    if let Some(written) = policy(service).and_then(|it| it.condition.as_ref()) {
        return found.site(written.span())?.replace(condition);
    }
    let path = ["deploy", "restart_policy", "condition"];
    found.site(service.name.span())?.insert(&path, New::text(condition))
}

/// Returns whether Swarm restarts a task that exits successfully.
fn is_repeated(service: &Service) -> bool {
    match policy(service) {
        Some(_) => !service.restart_condition().may_be(|it| !matches!(it.as_str(), "" | "any")),
        None => !Field::of(&service.restart).may_be(|it| it.starts_with("on-failure")),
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
