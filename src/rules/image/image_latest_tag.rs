//! Image has no version, or the tag `latest`.
//!
//! ## Why
//!
//! Without a tag, Docker uses `latest`. Each deploy can then start a different version, although
//! the file did not change. If Docker cannot read the digest from the registry during the deploy,
//! the nodes can even run different versions.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:latest
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx
//! ```
//!
//! ## Fix
//!
//! Add a version:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! Or let each deploy name one, and keep `latest` for a test at home:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:${TAG:-latest}
//! ```
//!
//! ## Source
//!
//! Docker's manual, `docker pull`: without a tag, Docker uses `latest`; `docker stack deploy`:
//! Docker reads the digest during the deploy, unless the option is `--resolve-image never`.

use crate::diagnostic::Severity;
use crate::image::repository;
use crate::rule::{Check, Findings, Group, Preset, Rule};
use crate::rules::services::reference;
use crate::rules::words::code;
use crate::source::Named;
use crate::stack::{Service, Stack};

pub(crate) const RULE: Rule = Rule {
    id: "image-latest-tag",
    summary: "image has no version, or the tag `latest`",
    group: Group::Image,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    formerly: &["image-without-tag"],
    covered_by: &[super::image_latest_absent::RULE.id],
    is_of_absence: true,
    ..Rule::USUAL
};

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let Some((written, image)) = reference(service).filter(|it| it.1.digest.is_none()) else {
        return;
    };
    if written.place.is_interpolated() && ends_with_default(found.text(written.span()), written) {
        return;
    }
    match &image.tag {
        None => {
            let with = |tag: &str| code(&format!("{}:{tag}", written.value));
            let name = code(&written.value);
            found
                .report(written, format!("{name} has no tag, so Docker uses {}", with("latest")))
                .note("Each deploy can start a different version.")
                .help(format!("add a version: {}", with("VERSION")));
        }
        Some(tag) if tag.text == "latest" => {
            let at = written.place.part(tag.range.start, tag.range.end);
            found
                .report(
                    at,
                    format!(
                        "{} can be a different version after each deploy",
                        code(&written.value)
                    ),
                )
                .note("A new major version can arrive although the file did not change.")
                .help(format!(
                    "replace `latest` with a version: {}",
                    code(&format!("{}:VERSION", repository(&written.value)))
                ));
        }
        Some(_) => {}
    }
}

/// Returns whether the interpolated `value` ends with the default of the variable at the end of
/// `written`, as in `${TAG:-latest}`. The real deploy can set that variable to a version.
fn ends_with_default(written: &str, value: &str) -> bool {
    let written = written.trim_matches(['"', '\'']);
    let expression = written.strip_suffix('}').and_then(|it| it.rsplit_once("${"));
    let default = expression.and_then(|it| it.1.split_once('-'));
    default.is_some_and(|(_, default)| !default.is_empty() && value.ends_with(default))
}
