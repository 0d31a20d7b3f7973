//! Detects a config whose contents have changed while its name has stayed the same.
//!
//! ## Why
//!
//! Swarm configs are immutable. If you edit a config's file and redeploy it under the same name, Docker fails with
//! `only updates to Labels are allowed`. The deployment stops after creating any new networks, and none of your
//! services are updated.
//!
//! ## Example
//!
//! Suppose you edit the file of a config that is already deployed:
//!
//! ```nginx old/site.conf
//! server { listen 80; }
//! ```
//!
//! ```nginx site.conf
//! server { listen 80; gzip on; }
//! ```
//!
//! ```yaml old.yml
//! services:
//!   web:
//!     image: nginx:1.27
//!     configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
//! configs:
//!   site:
//!     file: ./site.conf
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
//! configs:
//!   site:
//!     file: ./site.conf
//! ```
//!
//! ## Fix
//!
//! Give the config a new `name` in `stack.yml` whenever you edit its file:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
//! configs:
//!   site:
//!     name: shop_site_v2
//!     file: ./site.conf
//! ```
//!
//! Docker will create a new config and restart the services that use it. You don't need to edit those services,
//! because they still refer to the config as `site`. The old config stays in the swarm, so you can roll back.
//!
//! If you would rather not number versions by hand, `config-not-versioned` can name each config after a hash of its
//! contents. After each edit, `swarm-plan check --new --fix` then writes the new hash. That needs `--unsafe-fixes` if
//! another stack uses the name, or if your environments give the config different contents.
//!
//! ## Details
//!
//! To find the edit, swarm-plan needs an earlier version to compare with, so use `swarm-plan diff` or
//! `swarm-plan check --new`. The Git hook only gives a warning, because your last commit isn't necessarily what you
//! deployed.
//!
//! Ignoring the rule won't make `diff` succeed, since Docker would still reject the deployment.
//!
//! The finding is a warning if you deploy with a wrapper such as `docker-sdp`, which might rename the config.
//!
//! The rule also warns about a deploy script that runs `docker config rm` and then creates the same config again. Swarm
//! doesn't remove a config that a service uses, so the script either stops or deploys the old contents.
//!
//! ## Source
//!
//! SwarmKit, `manager/controlapi/config.go`. Reported in moby/moby#35048.

use swarm_plan_core::plan::diff::{Diff, Object};
use swarm_plan_core::stack::{self, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Check, Group, Grouping, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::swarm::{content, recreated};

pub(crate) const RULE: Rule = Rule {
    id: "config-content-changed",
    summary: "content of an existing config changed",
    group: Group::Swarm,
    severity: Severity::Error,
    impact: RuleImpact::StopsDeploy,
    check: Check::Several(&[Check::Change(check), Check::Stack(check_script)]),
    grouping: Grouping::OneRemedy,
    ..Rule::DEFAULT
};

fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    content::report(Object::Config, diff, deployment, context);
    recreated::report_edits(stack::Object::Config, diff, deployment.stack, context);
}

fn check_script(stack: &Stack, context: &mut RuleContext) {
    recreated::report(stack::Object::Config, stack, context);
}
