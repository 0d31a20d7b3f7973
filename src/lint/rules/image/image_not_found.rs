//! Detects an image that doesn't exist in its registry.
//!
//! ## Why
//!
//! The deployment succeeds, but nodes reject every new task with "No such image". By default, Swarm stops the old
//! task before it starts the new one, so a service with one replica goes down.
//!
//! ## Example
//!
//! The stack asks for the tag `4.20`, which the registry doesn't have.
//!
//! ```json registry.json
//! {"images": {"registry.example.com/shop:4.20": {"access": "missing"}}}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: registry.example.com/shop:4.20
//! ```
//!
//! ## Fix
//!
//! Correct the tag, which should be `4.2` in this example. If the tag is right, push the image before you deploy:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: registry.example.com/shop:4.2
//! ```
//!
//! ## Details
//!
//! This rule needs to query the registry, so it only runs with `--images`, or with `--live` in `plan` or `diff`.
//!
//! An image that a service in the stack builds isn't reported, because the check usually runs before the image is
//! pushed.
//!
//! ## Source
//!
//! Measured with Docker Engine 28.5.2 and 29.7.2.

use swarm_plan_core::image::facts::Access;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::images::is_certainly_missing;

use crate::behavior::message_format::backticked;
use crate::behavior::services::parsed_image_reference;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};

pub(crate) const RULE: Rule = Rule {
    id: "image-not-found",
    summary: "registry does not have the image",
    group: Group::Image,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    tags: &[RuleTag::NeedsRegistry],
    ..Rule::DEFAULT
};

/// Reports an image that its registry doesn't have, unless the repository builds it and so may push it first.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let is_missing = stack.images.facts(service).is_some_and(|it| it.access == Access::Missing);
    let Some((written, image)) = parsed_image_reference(service) else { return };
    if !is_missing || stack.images.is_built(service) {
        return;
    }

    let version = match (&image.digest, &image.tag) {
        (Some(_), _) => "with this digest".to_owned(),
        (None, tag) => {
            format!("with the tag {}", backticked(tag.as_ref().map_or("latest", |it| &it.text)))
        }
    };
    let name = backticked(&image.familiar_name());

    // A variable in the name can have a different value in the real deploy.
    let may_exist = !is_certainly_missing(stack, service);
    let finding = context
        .draft()
        .assuming_if(may_exist, Assumption::Likely)
        .report(written, format!("the registry has no image {name} {version}"));
    finding.note(
        "The deploy will succeed, but the nodes cannot pull the image, so no new task will \
             start.",
    );
    finding.help(Help::from("correct the name or the tag").or("push the image before the deploy"));
}
