//! Detects an image version that has reached its end of life.
//!
//! ## Why
//!
//! The project no longer maintains this version, so newly discovered vulnerabilities won't be fixed.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:11
//! ```
//!
//! ## Fix
//!
//! Upgrade to a supported version. For a database, dump the data first so that you can restore it, or use the
//! project's upgrade tool:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//! ```
//!
//! ## Source
//!
//! <https://endoflife.date>, as it was on 2027-01-02. Versions that came later are not known.

use swarm_plan_core::image::ended_by;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::resolved_image_text;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "image-end-of-life",
    summary: "image version is no longer supported",
    group: Group::Image,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(written) = resolved_image_text(service) else { return };
    if let Some(day) = ended_by(&written.value, stack.today) {
        context
            .report(written, format!("support for {} ended on {day}", backticked(&written.value)))
            .help(
                SuggestedAction::Upgrade(&written.value)
                    .help_with_caveats("use a version that is still supported"),
            );
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_page_has_the_day_of_the_table() {
        let day = format!("as it was on {}.", swarm_plan_core::image::checked());
        assert!(include_str!("image_end_of_life.rs").contains(&day), "write: {day}");
    }
}
