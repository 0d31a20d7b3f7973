//! Detects a password, token or key that is written in plain text in a Docker config.
//!
//! ## Why
//!
//! Anyone who can run `docker config inspect` can read a config's contents. A Docker secret is mounted as a file in
//! the same way, but Docker never displays its value.
//!
//! ## Example
//!
//! ```yaml stack.yml
//! services:
//!   web:
//!     image: example/web:1.4
//!     configs: [app]
//! configs:
//!   app:
//!     file: app.ini
//! ```
//!
//! ```ini app.ini bad
//! [db]
//! user = shop
//! password = Kx9-vTq27LmW
//! ```
//!
//! ## Fix
//!
//! Change the password, and keep the file out of Git. Then run `docker secret create app app.ini`, and mount that
//! secret at the path that the config had:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/web:1.4
//!     secrets: [{source: app, target: /app}]
//! secrets:
//!   app:
//!     external: true
//! ```
//!
//! ## Details
//!
//! A config with a shell's `#!` line, or with a name that ends in `.sh`, is read as a script. In its code, the rule looks
//! at URLs, known tokens, assignments and options. Lines such as `requirepass VALUE` or those of `.pgpass` count only in
//! here-documents, and in text that the script writes to a file or a client.
//!
//! ## Source
//!
//! [Store configuration data using Docker Configs](https://docs.docker.com/engine/swarm/configs/).

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::{Exposure, Section};

use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Grouping, Rule, RuleContext, RuleImpact};
use crate::rules::secrets::leak::{is_outside_git, report};

pub(crate) const RULE: Rule = Rule {
    id: "secret-in-config",
    summary: "config contains a secret in plain text",
    group: Group::Secrets,
    severity: Severity::Error,
    impact: RuleImpact::Exposes,
    check: Check::Exposure(check),
    grouping: Grouping::OneRemedy,
    can_be_info: true,
    ..Rule::DEFAULT
};

fn check(exposure: &Exposure, stack: &Stack, context: &mut RuleContext) {
    if exposure.section != Section::Config {
        return;
    }
    let untrack = SuggestedAction::Untrack
        .sentence_with_caveats("keep its file out of Git, unless it is encrypted");
    let replace =
        "replace the config with an external Docker secret that has its absolute path as `target`";
    let help = Help::in_steps("make the file a secret", [replace])
        .and_maybe((!is_outside_git(exposure, stack, context)).then_some(untrack));
    report(exposure, stack, help, context);
}
