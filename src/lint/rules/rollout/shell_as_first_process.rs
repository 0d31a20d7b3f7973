//! Detects a command that runs in a shell, which might not forward the stop signal.
//!
//! ## Why
//!
//! Docker only sends the stop signal to the container's first process. If that process is a shell, your application
//! might never get the chance to shut down cleanly. Docker then kills it after `stop_grace_period`, even if it is
//! still writing data.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     command: [sh, -c, "serve --port 8080"]
//! ```
//!
//! ## Fix
//!
//! Put `exec` before the command, so that the application replaces the shell. Alternatively, add `init: true` to
//! the service:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     command: [sh, -c, "exec serve --port 8080"]
//! ```
//!
//! ## Source
//!
//! Docker's manual, `ENTRYPOINT`: the shell form does not pass signals.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::is_true;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::execution::{ShellScript, commands, shell_script};
use crate::behavior::services::may_be_job;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "shell-as-first-process",
    summary: "shell might not forward the stop signal to the application",
    group: Group::Rollout,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::All,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(ShellScript { text: script, is_first: true, .. }) = shell_script(service) else {
        return;
    };
    let is_replaced =
        commands(service).commands.iter().any(|it| it.replaces_shell && !it.words.is_empty());
    if !is_replaced && !is_true(&service.init) && !may_be_job(service) {
        context
            .report(script.place, "the shell might not forward the stop signal to the application")
            .help(Help::from("write `exec` before the command").or("add `init: true`"));
    }
}
