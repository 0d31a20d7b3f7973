//! Detects a config that is mounted without a `target` path.
//!
//! ## Why
//!
//! By default, Docker mounts a config in the container's root directory, so `site` becomes `/site`.
//! Few programs look for their configuration there.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/web:1.4
//!     configs: [site]
//! configs:
//!   site: {external: true}
//! ```
//!
//! ## Fix
//!
//! Set `target` to the path that the program reads:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/web:1.4
//!     configs: [{source: site, target: /etc/web/site.conf}]
//! configs:
//!   site: {external: true}
//! ```
//!
//! ## Source
//!
//! Docker manual, "Store configuration data using Docker Configs". Reported in moby/moby#42436.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::files::config_path;
use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "config-target-root",
    summary: "config has no target path",
    group: Group::Compose,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    covered_by: &[crate::rules::references::config_path_not_read::RULE.id],
    ..Rule::DEFAULT
};

/// Reports a config without a `target`, as in `configs: [site]`. Docker mounts it at `/site`, where few programs look.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for config in service.configs.iter().filter(|it| text(it.target.as_ref()).is_empty()) {
        let FieldValue::Known(source) = FieldValue::of(&config.source) else { continue };
        let path = config_path(config);
        // If the command or a variable mentions the default path, the user intends it.
        let words = [&service.command, &service.entrypoint].into_iter().flatten().flatten();
        let mut values = service.environment.iter().filter_map(|it| it.value.as_ref());
        if words.into_iter().any(|it| it.value.contains(&path))
            || values.any(|it| it.value.contains(&path))
        {
            continue;
        }

        let message = format!(
            "Docker mounts the config at {}, because it has no `target`",
            backticked(&path)
        );
        context
            .report(source, message)
            .help("add `target` with the path that the application reads");
    }
}
