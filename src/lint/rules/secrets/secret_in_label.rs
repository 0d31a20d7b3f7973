//! Detects a password, token or password hash in a label.
//!
//! ## Why
//!
//! Anyone who can list services or containers can read their labels. Even a password hash is a risk, because an
//! attacker who has copied it can try to crack it offline.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       labels:
//!         backup.password: Kx9-vTq27LmW
//! ```
//!
//! ## Fix
//!
//! Check whether the tool that reads the label can read the password from a file instead. If so, give that tool a
//! Docker secret, and put only the secret's path in the label. The label's name depends on the tool. For example,
//! Traefik accepts `basicauth.usersfile` instead of `basicauth.users`.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       labels:
//!         backup.password-file: /run/secrets/backup
//! ```
//!
//! ## Details
//!
//! `check` reports a password hash as info-level. `diff` and the Git hook warn about a change that adds one.
//!
//! ## Source
//!
//! [Manage sensitive data with Docker secrets](https://docs.docker.com/engine/swarm/secrets/).

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::{Exposure, Section};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Grouping, Rule, RuleContext, RuleImpact};
use crate::rules::secrets::leak::report;
use crate::rules::secrets::variable_help::move_to_deploy;

pub(crate) const RULE: Rule = Rule {
    id: "secret-in-label",
    summary: "label contains a secret in plain text",
    group: Group::Secrets,
    severity: Severity::Error,
    impact: RuleImpact::Exposes,
    check: Check::Exposure(check),
    grouping: Grouping::Alike,
    can_be_info: true,
    ..Rule::DEFAULT
};

fn check(exposure: &Exposure, stack: &Stack, context: &mut RuleContext) {
    if exposure.section != Section::Label {
        return;
    }
    let name = label_name(exposure, stack).unwrap_or_default().to_ascii_lowercase();
    let help = if name.ends_with(".basicauth.users") {
        "use `basicauth.usersfile`, and give Traefik that file as a Docker secret".into()
    } else {
        let in_file = Help::from("give that program the path of a Docker secret instead")
            .provided("the program that reads this label can read a file");
        move_to_deploy(exposure, stack, context).or(in_file)
    };
    report(exposure, stack, help, context);
}

/// Returns the name of the label that contains the secret.
fn label_name<'a>(exposure: &'a Exposure, stack: &'a Stack) -> Option<&'a str> {
    let service = exposure.service.as_ref().and_then(|it| stack.service(it));
    let label = service.and_then(|service| {
        let deploy_labels = service.deploy.iter().flat_map(|deploy| &deploy.labels);
        deploy_labels
            .chain(&service.labels)
            .find(|label| label.value.span().contains(exposure.span))
    });
    label.map(|it| it.name.as_str()).or(exposure.leak.name.as_deref())
}
