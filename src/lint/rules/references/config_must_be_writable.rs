//! Detects a file that is mounted as a config or secret, although the application needs to write to
//! it.
//!
//! ## Why
//!
//! Docker mounts configs and secrets read-only. Redis Sentinel saves its state in its configuration
//! file, and refuses to start if it can't write to that file.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   watch:
//!     image: redis:8.4
//!     command: redis-sentinel /etc/redis/sentinel.conf
//!     configs: [{source: sentinel, target: /etc/redis/sentinel.conf}]
//! configs:
//!   sentinel: {external: true}
//! ```
//!
//! ## Fix
//!
//! Mount the config at another path, and copy it to a writable location before the application
//! starts:
//!
//! ```yaml good
//! services:
//!   watch:
//!     image: redis:8.4
//!     command: sh -c "cp /run/sentinel.conf /tmp/ && exec redis-sentinel /tmp/sentinel.conf"
//!     configs: [{source: sentinel, target: /run/sentinel.conf}]
//! configs:
//!   sentinel: {external: true}
//! ```
//!
//! ## Source
//!
//! The manual of Redis, "High availability with Redis Sentinel": it refuses to start if the file "is not writable".

use swarm_plan_core::image::writes_settings;
use swarm_plan_core::shell::ProgramInvocation;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::execution::commands;
use crate::behavior::files::{config_path, secret_path};
use crate::behavior::message_format::backticked_path;
use crate::behavior::services::resolved_image_text;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::built::unmodified_image_assumption;

pub(crate) const RULE: Rule = Rule {
    id: "config-must-be-writable",
    summary: "application writes into its config",
    group: Group::References,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports a config or a secret that is passed to a program which writes to its configuration file, as in
/// `redis-sentinel /etc/redis/sentinel.conf`. Docker mounts both read-only.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(image) = resolved_image_text(service) else { return };
    let line = commands(service);
    // A command such as `echo` only mentions the program, and doesn't run it.
    let writes = |command: &&ProgramInvocation| {
        !command.takes_text()
            && command.words.iter().any(|word| writes_settings(&image.value, &word.text))
    };
    let Some(command) = line.commands.iter().find(writes) else {
        return;
    };

    let configs = service.configs.iter().map(|it| (it, config_path(it)));
    let secrets = service.secrets.iter().map(|it| (it, secret_path(it)));
    for (reference, target) in configs.chain(secrets) {
        if command.words.iter().any(|it| it.text == target) {
            let message = format!(
                "the application cannot write {}, so it will not start",
                backticked_path(&target)
            );
            context
                .draft()
                .assuming(unmodified_image_assumption(service))
                .report(reference.place, message)
                .note("Docker mounts configs and secrets read-only.")
                .help("copy the file to a directory such as `/tmp` before the application starts");
        }
    }
}
