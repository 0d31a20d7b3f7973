//! Detects a configuration file that is bind-mounted from the node.
//!
//! ## Why
//!
//! With a bind mount, you have to copy the file to every node that might run the service, and keep the copies in
//! sync. With a Docker config, Swarm delivers the file to the nodes for you, and changes become part of a
//! deployment.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: ["/srv/nginx.conf:/etc/nginx/nginx.conf:ro"]
//! ```
//!
//! ## Fix
//!
//! Create a config with `docker config create nginx /srv/nginx.conf`, and use it instead of the bind mount:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     configs: [{source: nginx, target: /etc/nginx/nginx.conf}]
//! configs:
//!   nginx:
//!     external: true
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Store configuration data using Docker Configs".

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::{Text, is_true};
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked_path;
use crate::behavior::mounts::{bind_source, file_extension};
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

/// The extensions of configuration files.
const FILES: &[&str] = &["cfg", "conf", "ini", "json", "properties", "toml", "xml", "yaml", "yml"];

/// Files that another program keeps up to date, so that a copy would get stale.
const REWRITTEN: &[&str] = &["/acme.json", "/etc/resolv.conf"];

/// Parts of the paths of files that hold credentials.
const PRIVATE: &[&str] = &[".docker/config.json", "credential", "secret"];

pub(crate) const RULE: Rule = Rule {
    id: "config-as-bind",
    summary: "configuration file is mounted from the node",
    group: Group::Storage,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    covered_by: &[super::relative_bind_mount::RULE.id],
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for mount in service.volumes.iter().filter(|it| is_true(&it.read_only)) {
        let (Some(source), Some(target)) = (bind_source(mount), &mount.target) else { continue };
        let kind = file_extension(&target.value);
        let is_file =
            kind.is_some_and(|it| FILES.contains(&it)) && file_extension(&source.value) == kind;
        let is_shared = stack.context.inventory.shared_paths.contains_path(&source.value);
        let is_rewritten = REWRITTEN.iter().any(|it| source.ends_with(it));

        if is_file && !is_rewritten && !is_shared {
            report(source, service, stack, context);
        }
    }
}

/// Reports the `source` of a bind mount that should be a config or a secret.
fn report(source: &Text, service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let message = if stack.context.nodes.has_several_nodes_for(service) == HoldsOnNodes::Yes {
        format!(
            "every node that can run {} must have the same {}",
            backticked_name(service),
            backticked_path(&source.value)
        )
    } else {
        format!(
            "the node of {} must have {}",
            backticked_name(service),
            backticked_path(&source.value)
        )
    };
    // A path that suggests credentials needs a secret instead of a config.
    let key = if PRIVATE.iter().any(|it| source.contains(it)) {
        "`secrets` with a file outside of Git"
    } else {
        "`configs`"
    };
    let help = format!(
        "use {key} instead, so that Swarm sends the file to the nodes; each edit then needs a new name"
    );
    context.report(source, message).help(help);
}
