//! Detects an image that isn't pinned to a digest.
//!
//! ## Why
//!
//! A publisher can point a tag to a different image at any time. Docker resolves the tag whenever you deploy, so
//! each deployment might start a different image. A digest always identifies the same image.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! ## Fix
//!
//! Look up the digest with `docker buildx imagetools inspect nginx:1.27`, and add it after the tag. A dependency
//! update bot can keep both up to date:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Pull an image by digest".

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::behavior::services::parsed_image_reference;
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "image-without-digest",
    summary: "image has no digest",
    group: Group::Image,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some((written, image)) = parsed_image_reference(service) else { return };
    if image.tag.is_some() && image.digest.is_none() {
        let inspect =
            SuggestedCommand::local("docker buildx imagetools inspect").argument(&written.value);
        let message = format!(
            "the image behind {} can change, because it has no digest",
            backticked(&written.value)
        );
        context.report(written, message).help(format!(
            "run {}, and add the digest that it prints",
            backticked_snippet(&inspect.to_string())
        ));
    }
}
