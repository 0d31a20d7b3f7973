//! Detects an external volume that refers to another stack's volume without the stack's prefix.
//!
//! ## Why
//!
//! Docker prefixes each volume with the name of its stack, so `uploads` in the `blog` stack becomes `blog_uploads`.
//! Other stacks must use that full name. Docker doesn't check that an external volume exists, so if you use the
//! short name, the node creates a new, empty volume.
//!
//! ## Example
//!
//! The service `copy` is meant to back up the `uploads` volume of the `blog` stack.
//!
//! ```yaml blog.yml
//! services:
//!   blog:
//!     image: example/blog:4.2
//!     volumes: ["uploads:/srv/uploads"]
//! volumes:
//!   uploads: {}
//! ```
//!
//! ```yaml bad
//! services:
//!   copy:
//!     image: example/backup:1.2
//!     volumes: ["uploads:/source:ro"]
//! volumes:
//!   uploads: {external: true}
//! ```
//!
//! ## Fix
//!
//! Set `name` to the volume's full name:
//!
//! ```yaml good
//! services:
//!   copy:
//!     image: example/backup:1.2
//!     volumes: ["uploads:/source:ro"]
//! volumes:
//!   uploads: {external: true, name: blog_uploads}
//! ```
//!
//! ## Details
//!
//! A volume with a common name, such as `data`, is only reported if the service mounts it read-only.
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/convert/volume.go`.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::{is_true, text};
use swarm_plan_core::stack::neighborhood::NeighborKey;
use swarm_plan_core::stack::neighbors::NeighborStack;
use swarm_plan_core::value::keyword::MountType;
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::message_format::backticked;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "volume-of-another-stack",
    summary: "external volume lacks the prefix of its stack",
    group: Group::Swarm,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

/// Words in the names of volumes that unrelated stacks often have in common.
const COMMON: [&str; 8] = ["cache", "config", "data", "db", "log", "mysql", "postgres", "redis"];

/// A use of a volume by a stack.
#[derive(PartialEq, Eq, Hash)]
enum Use {
    /// It mounts the volume that has the stack's name before this key.
    Prefixes(String),
    /// It mounts the volume with this name.
    Mounts(String),
}

impl NeighborKey for Use {
    fn of_stack(stack: &NeighborStack) -> Vec<Self> {
        let mounts = stack.services.iter().flat_map(|it| &it.service.volumes);
        let volumes = mounts.filter(|it| it.has_type(MountType::Volume));
        let names = volumes.map(|it| text(it.source.as_ref()));
        let keys = names.clone().filter_map(|it| Namespace(&stack.name).key_of(it));
        let keys = keys.map(|it| Self::Prefixes(it.to_owned()));
        names.map(|it| Self::Mounts(it.to_owned())).chain(keys).collect()
    }
}

/// Reports an external volume `uploads` if another stack, such as `blog`, creates it as `blog_uploads`.
fn check(stack: &Stack, context: &mut RuleContext) {
    let stack_that = |key: Use| stack.neighborhood().stacks(key).next().map(|(other, _)| other);
    for volume in stack
        .volumes
        .iter()
        .filter(|volume| FieldValue::of(volume.external.as_ref()).is(|external| *external))
    {
        let key = volume.name.value.as_str();
        let name = match &volume.value.name {
            Some(name) if name.place.is_unset() => continue,
            Some(name) if !name.value.is_empty() => name.value.as_str(),
            _ => key,
        };
        let Some(other) = stack_that(Use::Prefixes(name.to_owned())) else { continue };

        let mounts = stack.services.iter().flat_map(|it| &it.volumes);
        let mut mounts = mounts.filter(|it| text(it.source.as_ref()) == key);
        // Unrelated stacks often both have a `data`. Such a name counts only with a read-only mount, which needs
        // someone else to write the files.
        let is_common = COMMON.iter().any(|it| name.contains(it));
        let expects_its_data = mounts.any(|it| !is_common || is_true(&it.read_only));
        // If other stacks expect the same name, someone creates it by hand.
        if !expects_its_data || stack_that(Use::Mounts(name.to_owned())).is_some() {
            continue;
        }

        let file = backticked(&other.file);
        let prefixed_name = Namespace(&other.name).qualify(name);
        let message =
            format!("{file} creates {}, not {}", backticked(&prefixed_name), backticked(name));
        context
            .report(volume.name.place, message)
            .note("Docker does not check this. A node without the volume creates an empty one.")
            .help(
                SuggestedAction::SwitchVolume
                    .help_with_caveats(Help::naming(&prefixed_name, |it| {
                        format!("use `name: {it}`")
                    })),
            );
    }
}
