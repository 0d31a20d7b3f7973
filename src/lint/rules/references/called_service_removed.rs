//! Detects a change that removes a service which another service still connects to.
//!
//! ## Why
//!
//! When you remove a service, its hostname stops resolving. Its clients often fail only when they
//! next connect, long after the deployment has succeeded. If you deploy without `--prune`, the
//! failure comes even later, because the service keeps running until someone deletes it.
//!
//! ## Example
//!
//! This change removes `queue`, but `web` still connects to it.
//!
//! ```yaml old.yml
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment: {QUEUE_URL: "amqp://queue:5672"}
//!   queue:
//!     image: example/queue:2.0
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment: {QUEUE_URL: "amqp://queue:5672"}
//! ```
//!
//! ## Fix
//!
//! Point the clients to a new address, either in the same deployment or in an earlier one. Here,
//! `web` uses a queue outside the swarm instead.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment: {QUEUE_URL: "amqp://queue.example.org:5672"}
//! ```
//!
//! If you only renamed `queue`, for example to `broker`, you can keep its old name as a network
//! alias.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment: {QUEUE_URL: "amqp://queue:5672"}
//!   broker:
//!     image: example/queue:2.0
//!     networks:
//!       default: {aliases: [queue]}
//! ```
//!
//! ## Details
//!
//! A hostname also stops resolving if you stop its service, remove an alias, or take the service
//! off a network. The rule reports these changes too, even if the client is in another stack.
//!
//! ## Source
//!
//! Docker manual, "Manage swarm service networks".

use std::collections::BTreeSet;

use rustc_hash::FxHashSet;
use swarm_plan_core::cluster::running::{RunningService, VersionState};
use swarm_plan_core::plan::diff::{Diff, Object, Outcome, Remark};
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec};

use crate::behavior::calls::broken::{LostName, lost_names};
use crate::behavior::calls::{AddressRole, ServiceCall, incoming};
use crate::behavior::message_format::backticked;
use crate::behavior::services::services_key_span;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    Absence, ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};

pub(crate) const RULE: Rule = Rule {
    id: "called-service-removed",
    summary: "change removes a service that another still calls",
    group: Group::References,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Change(check),
    absence: Absence::Specific,
    in_change: ChangeRole::Intentional,
    ..Rule::DEFAULT
};

fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    check_stopped(diff, deployment.stack, context);
    check_lost_names(diff, deployment.stack, context);
}

/// Reports the calls, from this stack and from others, to a name that a service loses.
///
/// For example, `db` is renamed to `postgres`, while `web` still has `DB_HOST=db`.
fn check_lost_names(diff: &Diff, stack: &Stack, context: &mut RuleContext) {
    let names = lost_names(diff);
    if names.is_empty() {
        return;
    }

    let hosts: BTreeSet<&str> = names.iter().map(|it| it.name).collect();
    let calls_from_other_stacks: Vec<_> =
        hosts.into_iter().flat_map(|it| incoming::anywhere(stack, it)).collect();
    let own_calls = context.calls();
    let mut reported = FxHashSet::default();
    for (index, call) in own_calls.iter().chain(&calls_from_other_stacks).enumerate() {
        let is_own_call = index < own_calls.len();
        let Some(name) = names.iter().find(|it| it.breaks(call, stack, diff.running)) else {
            continue;
        };
        // `loss` says why the name goes away. There is none if that is only due to an error in the stack file.
        let Some(loss) = Loss::of(name, diff, stack) else { continue };

        let host = backticked(&call.host);
        let caller = backticked(&call.caller.full_name());
        let message = format!("{caller} still calls {host}{}, but {}", origin(call), loss.clause);
        // If the whole service leaves the stack, `of_removed` records that as the cause of the finding.
        let is_kept = diff.specs.services.values().any(|it| it.name == name.service);
        let draft = context
            .draft()
            .with_acceptance_keys([&call.host])
            .of_removed((!is_kept).then_some(name.service));

        // A call from another stack has no place in these files, so point at the service, once for each caller.
        let finding = if is_own_call {
            draft.report_call(call, message)
        } else if let Some(span) = loss.span.or_else(|| services_key_span(stack))
            && reported.insert((&call.caller, name.service))
        {
            draft.report(span, message)
        } else {
            continue;
        };

        if loss.runs_on {
            finding.note(
                "Without `--prune`, the old service will keep responding until someone removes it.",
            );
        }
        finding.help(loss.help);
    }
}

/// Reports a change to `replicas: 0` for a service that another one still calls, such as `db` while `web` has
/// `DB_HOST=db`. The caller can be in this stack or in another one.
fn check_stopped(diff: &Diff, stack: &Stack, context: &mut RuleContext) {
    for (key, spec) in diff.specs.services.iter().filter(|(_, spec)| is_stopped(spec)) {
        // If the service is already stopped or failing, its callers lose nothing.
        let has_run = diff
            .running
            .services
            .get(&spec.name)
            .is_some_and(|it| !is_stopped(&it.spec) && !is_down(it));
        if !has_run {
            continue;
        }
        let Some(service) = stack.service(key) else { continue };

        let calls_from_other_stacks: Vec<_> = incoming::to_service(stack, service).collect();
        let Some(call) = context
            .calls()
            .iter()
            .chain(&calls_from_other_stacks)
            .find(|call| still_needs(call, &spec.name, diff))
        else {
            continue;
        };

        let name = backticked(key);
        let caller = backticked(&call.caller.full_name());
        let message = format!("{name} will stop, but {caller} still calls it{}", origin(call));
        let finding = context
            .draft()
            .with_acceptance_keys([&spec.name])
            .report(service.key("deploy").unwrap_or(service.name.place), message);
        finding.service = Some(key.clone());
        finding.help("stop or change the caller too, or keep a task");
    }
}

/// Whether all tasks of a service fail, so that its callers already get no answer.
fn is_down(service: &RunningService) -> bool {
    let versions = service.versions();
    versions.current() == VersionState::Failed && versions.serving().next().is_none()
}

fn is_stopped(spec: &ServiceSpec) -> bool {
    matches!(&spec.mode, Mode::Replicated(it) if it.replicas == Some(0))
}

/// Whether only the service with this full name answers a call, and the caller keeps its tasks.
fn still_needs(call: &ServiceCall, name: &str, diff: &Diff) -> bool {
    call.role == AddressRole::Connect
        && call.target().is_some_and(|it| it.others.is_empty() && it.service.full_name() == name)
        && !(call.caller.stack == diff.name
            && diff.specs.services.get(&call.caller.service).is_some_and(is_stopped))
}

/// Returns the words that name the variable or option of a call.
fn origin(call: &ServiceCall) -> String {
    match call.setting.as_str() {
        _ if call.source.is_health_check() => " in its health check".to_owned(),
        setting if setting.is_empty() || call.file.is_some() => String::new(),
        setting => format!(" in {}", backticked(setting)),
    }
}

/// The change through which a service loses a name.
struct Loss {
    clause: String,
    help: Help,
    /// The service in the stack file, if it is still there under any name.
    span: Option<Span>,
    /// Whether the deploy leaves the old service running.
    runs_on: bool,
}

impl Loss {
    /// Explains why a DNS `name` that resolved before the deploy no longer will: its service is renamed, is removed,
    /// drops that alias, or leaves the network. `clause` completes the message "… still calls `db`, but …".
    ///
    /// Returns `None` if the service is only missing because of an error in the stack file.
    fn of(name: &LostName, diff: &Diff, stack: &Stack) -> Option<Self> {
        let service = backticked(name.service);
        // Without `--prune`, a service that was removed from the file stays in the swarm, and is listed in `diff.left`.
        let runs_on =
            diff.left.iter().any(|it| it.object == Object::Service && it.name == name.service);
        let changes = || diff.changes().filter(|it| it.object == Object::Service);

        let is_renamed =
            |it: &Remark| matches!(it, Remark::RenamedFrom { old, .. } if old == name.service);
        if let Some(new) = changes().find(|it| it.remarks.iter().any(is_renamed)) {
            let clause = format!("{service} is renamed to {}", backticked(&new.name));
            let help = Help::from("use the new name")
                .or("add the old one to the `aliases` of the service");
            return Some(Self { clause, help, span: new.span, runs_on });
        }

        let Some((key, spec)) =
            diff.specs.services.iter().find(|(_, spec)| spec.name == name.service)
        else {
            let is_deleted =
                changes().any(|it| it.name == name.service && it.outcome == Outcome::Delete);
            let fate = if runs_on { "was removed from the stack file" } else { "will be removed" };
            let clause = format!("{service} {fate}");
            let help = "change the caller, or keep the service";
            return (runs_on || is_deleted).then_some(Self {
                clause,
                help: help.into(),
                span: None,
                runs_on,
            });
        };

        let stays_on_network =
            spec.task_template.networks.iter().any(|it| it.target == name.network);
        let (clause, help) = if stays_on_network {
            (format!("{service} will lose that name"), "change the caller, or keep the name")
        } else {
            let clause = format!("{service} will leave {}", backticked(name.network));
            (clause, "keep both services on a common network")
        };
        Some(Self {
            clause,
            help: help.into(),
            span: stack.service(key).map(|it| it.name.span()),
            runs_on,
        })
    }
}
