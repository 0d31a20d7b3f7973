//! Detects a secret whose contents have changed while its name has stayed the same.
//!
//! ## Why
//!
//! Swarm secrets are immutable. If you edit a secret's file and redeploy it under the same name, the deployment
//! stops after creating any new networks, and none of your services are updated.
//!
//! ## Example
//!
//! This change edits the file of a secret that is already deployed.
//!
//! ```text old/key.txt
//! one
//! ```
//!
//! ```text key.txt
//! two
//! ```
//!
//! ```yaml old.yml
//! services:
//!   web:
//!     image: nginx:1.27
//!     secrets: [{source: key, target: key}]
//! secrets:
//!   key: {file: ./key.txt}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     secrets: [{source: key, target: key}]
//! secrets:
//!   key: {file: ./key.txt}
//! ```
//!
//! ## Fix
//!
//! Give the secret a new `name` whenever you edit its file. Services can still refer to it as `key`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     secrets: [{source: key, target: key}]
//! secrets:
//!   key:
//!     name: key-2
//!     file: ./key.txt
//! ```
//!
//! ## Details
//!
//! The finding is a warning if you deploy with a wrapper such as `docker-sdp`, which might rename the secret.
//!
//! The rule also warns about a deploy script that runs `docker secret rm` and then creates the same secret again. Swarm
//! doesn't remove a secret that a service uses, so the script either stops or deploys the old contents.
//!
//! ## Source
//!
//! SwarmKit, `manager/controlapi/secret.go`. Reported in moby/moby#35048.

use swarm_plan_core::plan::diff::{Diff, Object};
use swarm_plan_core::stack::{self, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Check, Group, Grouping, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::swarm::{content, recreated};

pub(crate) const RULE: Rule = Rule {
    id: "secret-content-changed",
    summary: "content of an existing secret changed",
    group: Group::Swarm,
    severity: Severity::Error,
    impact: RuleImpact::StopsDeploy,
    check: Check::Several(&[Check::Change(check), Check::Stack(check_script)]),
    grouping: Grouping::OneRemedy,
    ..Rule::DEFAULT
};

fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    content::report(Object::Secret, diff, deployment, context);
    recreated::report_edits(stack::Object::Secret, diff, deployment.stack, context);
}

fn check_script(stack: &Stack, context: &mut RuleContext) {
    recreated::report(stack::Object::Secret, stack, context);
}
