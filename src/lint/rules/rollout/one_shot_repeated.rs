//! Detects a one-off command that Swarm will restart every time it finishes.
//!
//! ## Why
//!
//! By default, Swarm restarts every task that exits, even if it succeeded. A migration therefore runs again every
//! few seconds. If it starts by deleting data, it deletes that data each time.
//!
//! Compose's `restart: "no"` and `service_completed_successfully` don't prevent this.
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
//! Turn `migrate` into a job, which Swarm runs once per deployment and only retries if it fails. Swarm can't change
//! the mode of an existing service, so if it is already deployed, remove it with `docker service rm shop_migrate`
//! first:
//!
//! ```yaml good
//! services:
//!   migrate:
//!     image: example/shop:4.2
//!     command: [python, manage.py, migrate]
//!     deploy:
//!       mode: replicated-job
//! ```
//!
//! If swarm-cronjob starts the service, set `restart_policy.condition` to `none` instead. It never scales up a job.
//!
//! Certbot's `certonly` and `renew` have to run regularly, so give them a `restart_policy.delay` such as `12h`. Without
//! one, they can exceed the rate limits of Let's Encrypt within minutes.
//!
//! ## Source
//!
//! Docker's manual, "Compose Deploy Specification": `restart_policy`. SwarmKit's restart
//! supervisor, `manager/orchestrator/restart/restart.go`. Reported in docker/for-linux#1558.
//! crazy-max/swarm-cronjob, `internal/worker/worker.go`.

use swarm_plan_core::image::image_repository_name;
use swarm_plan_core::plan::OneShot;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::lifetime::{cron_label, ending_word, is_restarted_server};

use crate::behavior::execution::{command_words, commands};
use crate::behavior::services::{
    backticked_name, command_line, known_replica_count, may_be_job, resolved_image_text,
};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::lifetime::{JobRecipe, awaited, is_called, policy};

pub(crate) const RULE: Rule = Rule {
    id: "one-shot-repeated",
    summary: "Swarm restarts a command that has finished",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

const NEVER_RESTART: &str = "set `deploy.restart_policy.condition` to `none`";

fn check(stack: &Stack, context: &mut RuleContext) {
    let awaited = awaited(stack);
    for service in stack.services.iter().filter(|it| !may_be_job(it) && is_repeated(it)) {
        if let Some(label) = cron_label(service) {
            check_scheduled(service, label, stack, context);
        } else if restarts_on_schedule(service) {
            // The delay between its runs is intended.
        } else if let Some(subcommand) = certbot_run(service) {
            report_certbot(service, &subcommand, context);
        } else {
            let is_awaited = awaited.contains(service.name.value.as_str());
            check_repeated(service, is_awaited, stack, context);
        }
    }
}

/// Reports a service that swarm-cronjob starts on a schedule (`label`), and that Swarm also restarts after each run.
///
/// The help turns off the restarts instead of suggesting a job, because swarm-cronjob never scales up a job.
fn check_scheduled(
    service: &Named<Service>,
    label: &Named<Text>,
    stack: &Stack,
    context: &mut RuleContext,
) {
    // A server is meant to keep running, and swarm-cronjob only restarts it from time to time.
    if is_restarted_server(service, || is_called(service, stack, context)) {
        return;
    }

    let patch = never_restart(service, context);
    let message = format!(
        "Swarm will restart {} each time it exits, and not only on its schedule",
        backticked_name(service)
    );
    let finding = context.report(&label.name, message);
    finding.service = Some(service.name.value.clone());
    finding.help(NEVER_RESTART).fix(Patch::risky(patch, "never restart it"));
}

/// Returns the subcommand with which Certbot requests its certificates and exits, unless a script waits between runs.
fn certbot_run(service: &Service) -> Option<Text> {
    let line = commands(service);
    let is_entrypoint = service.entrypoint.is_none()
        && line.script.is_none()
        && resolved_image_text(service)
            .is_some_and(|it| image_repository_name(it).starts_with("certbot/"));
    let is_last = line.commands.last().is_some_and(|it| it.program() == "certbot");
    // A program that is a variable might be `sleep` too.
    let waits =
        line.commands.iter().any(|it| it.program() == "sleep" || it.program().contains('$'));
    if !(is_entrypoint || is_last) || waits || known_replica_count(service) == Some(0) {
        return None;
    }
    command_words(service).into_iter().find(|it| matches!(it.as_str(), "certonly" | "renew"))
}

/// As a job, Certbot would run only with a deploy, and the certificates would expire.
fn report_certbot(service: &Named<Service>, subcommand: &Text, context: &mut RuleContext) {
    let is_forced = command_words(service)
        .iter()
        .any(|it| matches!(it.strip_prefix("--"), Some("force-renewal" | "renew-by-default")));
    let help =
        Help::from("set `deploy.restart_policy.delay` to `12h`, so that it runs twice a day")
            .and_maybe(is_forced.then_some("remove the option that forces a renewal"));
    let finding = context.report_known_part(subcommand, restart_message(service));
    finding.service = Some(service.name.value.clone());
    finding.note("Repeated requests can exceed the rate limits of Let's Encrypt.").help(help);
}

fn restart_message(service: &Named<Service>) -> String {
    format!(
        "Swarm will restart {} each time it exits, even after it succeeds",
        backticked_name(service)
    )
}

/// Whether the restart delay is the time between two runs, as `delay: 24h` is.
fn restarts_on_schedule(service: &Service) -> bool {
    let delay = FieldValue::of(policy(service).and_then(|it| it.delay.as_ref()));
    delay.may_be(|nanoseconds| {
        u64::try_from(*nanoseconds / 1_000_000).is_ok_and(OneShot::is_schedule_delay)
    })
}

/// Reports a service that is meant to end, such as a migration. The caller has checked that Swarm restarts it even
/// after it succeeds.
///
/// There are three signs that it is meant to end. The finding is at the first that applies: `restart: "no"`, a word of
/// its command such as `migrate`, or another service that waits for it with `service_completed_successfully`
/// (`is_awaited`).
fn check_repeated(
    service: &Named<Service>,
    is_awaited: bool,
    stack: &Stack,
    context: &mut RuleContext,
) {
    // A server can migrate first and then serve. `ending_word` therefore disregards a mere hint at a migration if other
    // services call this one.
    let ending = ending_word(service, || is_called(service, stack, context));
    let ending_command = ending.and_then(|index| command_line(service).nth(index));
    // With a `deploy.restart_policy`, another rule reports that `restart` has no effect.
    let restart_no =
        service.restart.as_ref().filter(|it| it.value == "no" && policy(service).is_none());
    let evidence = restart_no.or(ending_command).map(|it| it.place);
    let Some(place) = evidence.or(is_awaited.then_some(service.name.place)) else { return };

    // If the program is known to end, advise turning the service into a job (`recipe`). `restart: "no"` alone does not
    // show that, since a server can have it too. The fix is then Swarm's equivalent, `condition: none`.
    let recipe = (ending_command.is_some() || is_awaited).then(|| JobRecipe::new(service, context));
    let patch = if recipe.is_none() { never_restart(service, context) } else { None };

    let finding = context.report(place, restart_message(service));
    finding.service = Some(service.name.value.clone());
    if restart_no.is_some() {
        finding.note("Docker sends no policy for `restart: \"no\"`, so the default applies.");
    } else if evidence.is_none() {
        finding
            .note("Another service waits for it to finish with `service_completed_successfully`.");
    }

    if let Some(recipe) = recipe {
        recipe.add_to(finding);
    } else {
        finding.help(NEVER_RESTART);
        finding.fix(Patch::risky(patch, "never restart it"));
    }
}

fn never_restart(service: &Named<Service>, context: &RuleContext) -> Option<Patch> {
    if let Some(written) = policy(service).and_then(|it| it.condition.as_ref()) {
        // A policy from an anchor is also that of other services.
        let own = Some(written).filter(|it| it.place.via.is_none())?;
        return context.editable_entry_at(own.span())?.replace("none");
    }
    let path = ["deploy", "restart_policy", "condition"];
    context.editable_entry_at(service.name.span())?.insert(&path, YamlFragment::text("none"))
}

/// Returns whether Swarm restarts a task that exits successfully.
fn is_repeated(service: &Service) -> bool {
    match policy(service) {
        Some(_) => !service.restart_condition().may_be(|it| !matches!(it.as_str(), "" | "any")),
        None => !FieldValue::of(&service.restart).may_be(|it| it.starts_with("on-failure")),
    }
}
