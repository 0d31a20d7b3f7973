//! Detects a volume that is declared but not mounted by any service.
//!
//! ## Why
//!
//! Docker only creates a volume when a service mounts it. An unused declaration might be a harmless leftover. It
//! might also mean that a mount is missing, and that a service is writing its data somewhere else.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//! volumes:
//!   spare:
//!     driver: local
//! ```
//!
//! ## Fix
//!
//! If no service needs `spare`, remove its declaration. Otherwise, mount it in the service, as shown here. The
//! constraint keeps `web` on the node that has the volume's data.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: ["spare:/data"]
//!     deploy: {placement: {constraints: [node.hostname == n1]}}
//! volumes:
//!   spare:
//!     driver: local
//! ```
//!
//! ## Details
//!
//! The finding is a warning in strict mode, as with `--strict`, and info-level otherwise.
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/command/stack/swarm/deploy_composefile.go`.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::{Text, is_true};
use swarm_plan_core::stack::problem::Object;

use crate::behavior::mounts::drive;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Absence, Check, Group, Grouping, Mark, Rule, RuleContext, RuleImpact,
};
use crate::rules::references::unused;

pub(crate) const RULE: Rule = Rule {
    id: "unused-volume",
    summary: "volume is not used by any service",
    group: Group::References,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Stack(check),
    mark: Mark::Unnecessary,
    absence: Absence::Common,
    grouping: Grouping::OneRemedy,
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    let mounts = stack.services.iter().flat_map(|it| &it.volumes);
    // An unknown item has only a target, but may name any volume. A path names none.
    let names = mounts.filter_map(|mount| match &mount.source {
        None if mount.short => mount.target.as_ref(),
        source => source.as_ref(),
    });
    let used: Vec<&Text> = names.filter(|it| !it.contains('/')).collect();

    // A one-letter volume counts as used, although Docker reads its name as a drive. `windows-path`
    // reports that.
    let drives: Vec<_> =
        stack.services.iter().flat_map(|it| &it.volumes).filter_map(drive).collect();
    let declared = stack.volumes.iter().filter(|it| !drives.contains(&it.name.value.as_str()));
    let declared = declared.map(|it| (&it.name, is_true(&it.external)));
    unused::report(Object::Volume, declared, &used, stack, context);
}
