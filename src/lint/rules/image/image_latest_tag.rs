//! Detects an image that has no tag, or uses the `latest` tag.
//!
//! ## Why
//!
//! The `latest` tag moves whenever a new image is published, and Docker uses it if you don't specify a tag. Any
//! deployment can therefore upgrade the service, even if your stack file hasn't changed.
//!
//! If Docker can't get the image's digest from the registry during the deployment, different nodes might even run
//! different versions.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:latest
//! ```
//!
//! An image without a tag has the same problem:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx
//! ```
//!
//! ## Fix
//!
//! Specify a version:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! If you build the image yourself, you can instead take the tag from a variable that you set when you deploy. `latest`
//! is then only a default for local testing.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:${TAG:-latest}
//! ```
//!
//! ## Details
//!
//! The finding is a warning for a database with a volume, because a new major version might reject the existing
//! data or convert it irreversibly. For other images, the finding is info-level.
//!
//! Images that your repository builds aren't reported.
//!
//! ## Source
//!
//! Docker's manual, `docker pull`: without a tag, Docker uses `latest`; `docker stack deploy`:
//! Docker reads the digest during the deploy, unless the option is `--resolve-image never`.

use swarm_plan_core::image::{Kind, image_repository_name, keeping};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{
    is_official, parsed_image_reference, recognized_image, resolved_image_text,
};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Absence, Check, Group, Grouping, Rule, RuleContext, RuleImpact,
};
use crate::rules::shared::built::is_built;

pub(crate) const RULE: Rule = Rule {
    id: "image-latest-tag",
    summary: "image has no version, or the tag `latest`",
    group: Group::Image,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    formerly: &["image-without-tag"],
    covered_by: &[super::image_latest_absent::RULE.id],
    absence: Absence::Common,
    grouping: Grouping::OneRemedy,
    can_rise_to: Some(Severity::Warning),
    ..Rule::DEFAULT
};

/// Reports an image that uses `latest`, whether that is written or implied, and that no digest pins.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some((written, image)) = parsed_image_reference(service) else { return };
    if image.digest.is_some() {
        return;
    }

    // In `app:${TAG:-latest}`, the tag is only a fallback. An image that the repository builds is exempt too, since its
    // owner decides when `latest` moves.
    let deploy_can_set_tag =
        written.place.is_interpolated() && ends_with_default(context.text(written.span()), written);
    if deploy_can_set_tag || is_built(service, stack) {
        return;
    }

    let name = image_repository_name(&written.value);
    let shown = backticked(&written.value);
    let with_tag = |tag: &str| backticked(&format!("{name}:{tag}"));
    let finding = match &image.tag {
        None => context
            .report(written, format!("{shown} has no tag, so Docker uses {}", with_tag("latest")))
            .note("Each deploy might start a different version.")
            .help(format!("add the version that is currently running: {}", with_tag("VERSION")))
            .help_before_first_deploy(format!("add a version: {}", with_tag("VERSION"))),
        Some(tag) if tag.text == "latest" => context
            .report(
                written.place.part(tag.range.start, tag.range.end),
                format!("{shown} might be a different version after each deploy"),
            )
            .note("You might get a new major version without changing the file.")
            .help(format!(
                "replace `latest` with the version that is currently running: {}",
                with_tag("VERSION")
            ))
            .help_before_first_deploy(format!(
                "replace `latest` with a version: {}",
                with_tag("VERSION")
            )),
        Some(_) => return,
    };

    // A new major version of a database can reject or convert its data. That case is raised here, and the rule itself
    // has the lower level, so that a level in the settings applies to all images.
    if is_database_with_data(service) {
        finding.at_least(Severity::Warning);
    }
}

/// Whether the service is a known database with a mount, or mounts the data directory of one.
fn is_database_with_data(service: &Service) -> bool {
    if let Some(known) = recognized_image(service) {
        return known.product.kind == Kind::Database && !service.volumes.is_empty();
    }

    let targets = known_items(service.volumes.iter().flat_map(|it| &it.target));
    let mut products = targets.filter_map(|it| keeping(it.value.trim_end_matches('/')));
    // A plain image such as `busybox` only prepares or copies the data.
    !resolved_image_text(service).is_some_and(is_official)
        && products.any(|it| it.product.kind == Kind::Database)
}

/// Returns whether the interpolated `value` ends with the default of the variable at the end of
/// `written`, as in `${TAG:-latest}`. The real deploy can set that variable to a version.
fn ends_with_default(written: &str, value: &str) -> bool {
    let written = written.trim_matches(['"', '\'']);
    let expression = written.strip_suffix('}').and_then(|it| it.rsplit_once("${"));
    let default = expression.and_then(|(_, inside)| inside.split_once('-'));
    default.is_some_and(|(_, default)| !default.is_empty() && value.ends_with(default))
}
