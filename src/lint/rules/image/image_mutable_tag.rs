//! Detects an image tag that moves with each release, such as `stable`.
//!
//! ## Why
//!
//! Tags such as `stable`, `alpine` and `1` point to a new image after each release. Any deployment can therefore
//! upgrade the service, even if your stack file hasn't changed. Between deployments, the service keeps the same
//! image, unless Docker couldn't get its digest from the registry.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:stable
//! ```
//!
//! ## Fix
//!
//! Use a tag that includes the minor version, or add a digest:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! ## Source
//!
//! The tag lists of Docker's official images.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::parsed_image_reference;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

/// Base distributions. In a tag, `alpine3.20` is the version of the distribution, not of the
/// program.
const DISTRIBUTIONS: &[&str] = &["alpine", "debian", "ubi", "ubuntu"];

pub(crate) const RULE: Rule = Rule {
    id: "image-mutable-tag",
    summary: "image tag changes with each release",
    group: Group::Image,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports a tag that moves with each release, because it has no version (`stable`) or only a major one (`17`).
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some((written, image)) = parsed_image_reference(service) else { return };
    let Some(tag) = &image.tag else { return };
    // A digest pins the image, and `latest` is left to `image-latest-tag`.
    if image.digest.is_some() || tag.text == "latest" {
        return;
    }

    let has_digit = |part: &str| part.bytes().any(|byte| byte.is_ascii_digit());
    let is_distribution = |it: &str| DISTRIBUTIONS.iter().any(|name| it.starts_with(name));
    // Tags without a version include channels (`stable`), variants (`slim`) and branches (`main`).
    let has_version = tag.text.split('-').any(|it| has_digit(it) && !is_distribution(it));
    // A longer number, such as `20250301`, is probably a date or a build.
    let is_major = tag.text.bytes().all(|it| it.is_ascii_digit()) && tag.text.len() <= 2;

    if !has_version || is_major {
        let message = format!(
            "{} will point to a different image after the next release",
            backticked(&written.value)
        );
        context
            .report(written.place.part(tag.range.start, tag.range.end), message)
            .help("use a tag with the minor version, or add a digest");
    }
}
