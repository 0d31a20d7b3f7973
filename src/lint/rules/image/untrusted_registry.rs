//! Detects an image from a registry that your settings don't allow.
//!
//! ## Why
//!
//! You can list the registries that your team trusts in this rule's `allow` setting. Images from other registries
//! haven't been reviewed by your team, and someone else could replace them.
//!
//! ## Example
//!
//! ```toml settings.toml
//! [rules]
//! untrusted-registry = { allow = ["registry.example.com/*"] }
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: ghcr.io/somebody/shop:4.2
//! ```
//!
//! ## Fix
//!
//! Copy the image to an allowed registry and use its new name, or add its current registry to `allow`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: registry.example.com/shop:4.2
//! ```
//!
//! ## Details
//!
//! Patterns are compared with both the name in the stack file and the image's full name. For example, `nginx` is
//! also matched as `docker.io/library/nginx`.
//!
//! ## Source
//!
//! The `allow` list in your settings.

use swarm_plan_core::image::{full_name, image_repository_name};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::resolved_image_text;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "untrusted-registry",
    summary: "settings do not allow the registry of the image",
    group: Group::Image,
    severity: Severity::Warning,
    impact: RuleImpact::Exposes,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports an image that matches none of the patterns in this rule's `allow` setting. Without patterns, any image is
/// fine.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    if !context.has_allowed() {
        return;
    }

    let Some(image) = resolved_image_text(service) else { return };
    let name = full_name(&image.value);
    // A pattern can match either form of the name: `docker.io/library/nginx` or `nginx`.
    if context.allows(&name) || context.allows(image_repository_name(&image.value)) {
        return;
    }

    let registry = name.split('/').next().unwrap_or_default();
    context
        .report(image, format!("the settings do not allow images from {}", backticked(registry)))
        .help(
            Help::from("use an image from an allowed registry").or("add this registry to `allow`"),
        );
}
