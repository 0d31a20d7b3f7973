//! Shell might not forward the stop signal to the application.
//!
//! ## Why
//!
//! Swarm sends the stop signal only to the first process of the container. If this is a shell, the
//! program might not get the signal. Docker then kills it after `stop_grace_period`, even while it
//! writes data.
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
//! Replace the shell with the program by using `exec`, or add `init: true`:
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

use crate::models::execution::{ShellScript, commands, shell_script};
use crate::models::services::may_be_job;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "shell-as-first-process",
    summary: "shell might not forward the stop signal to the application",
    group: Group::Rollout,
    severity: Severity::Info,
    preset: Preset::All,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_NOTHING;

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let Some(ShellScript { text: script, is_first: true, .. }) = shell_script(service) else {
        return;
    };
    let is_replaced =
        commands(service).commands.iter().any(|it| it.replaces_shell && !it.words.is_empty());
    if !is_replaced && !is_true(&service.init) && !may_be_job(service) {
        found
            .report(script.place, "the shell might not forward the stop signal to the application")
            .help("write `exec` before the command\nor add `init: true`");
    }
}
