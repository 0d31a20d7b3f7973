//! Detects an image from a registry that might require credentials.
//!
//! ## Why
//!
//! Nodes only receive your registry credentials if you deploy with `--with-registry-auth`. Without them, a node
//! can't pull a private image. It reports "No such image", even though the image exists.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: registry.example.com/shop:4.2
//! ```
//!
//! ## Fix
//!
//! If the image is private, deploy with `docker stack deploy --with-registry-auth`. If the registry doesn't need
//! credentials, add it to this rule's `allow` setting in `swarm-plan.toml`. In both cases, the stack file stays the
//! same.
//!
//! The finding also disappears if you use an image from a well-known public registry, such as Docker Hub.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: docker.io/library/nginx:1.27
//! ```
//!
//! ## Source
//!
//! moby/moby#31169.

use swarm_plan_core::image::facts::Access;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::parsed_image_reference;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact, RuleTag};

/// Registries whose images are usually public.
pub(super) const PUBLIC: &[&str] = &[
    "docker.elastic.co",
    "docker.io",
    "gcr.io",
    "ghcr.io",
    "lscr.io",
    "mcr.microsoft.com",
    "public.ecr.aws",
    "quay.io",
    "registry.k8s.io",
];

pub(crate) const RULE: Rule = Rule {
    id: "registry-login-needed",
    summary: "nodes might need credentials for the registry",
    group: Group::Image,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::All,
    check: Check::Service(check),
    covered_by: &[super::registry_login_not_forwarded::RULE.id],
    tags: &[RuleTag::NeedsRegistry],
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some((written, image)) = parsed_image_reference(service) else { return };
    let is_public = image.is_identifier() || PUBLIC.contains(&image.domain.as_str());
    // If the registry answered, `registry-login-not-forwarded` reports the images that are private.
    let is_decided = stack.images.deploy.with_registry_auth == Some(true)
        || stack.images.facts(service).is_some_and(|it| it.access != Access::Unknown);
    if !is_public && !is_decided && !context.allows(&image.domain) {
        let message =
            format!("nodes might need credentials to pull from {}", backticked(&image.domain));
        context.report(written, message).help("deploy with `--with-registry-auth`");
    }
}
