//! Detects a database whose data directory is on a `tmpfs` mount or volume.
//!
//! ## Why
//!
//! A `tmpfs` keeps its files in the node's memory, so the database loses all of its data whenever the task stops.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   members:
//!     image: mariadb:11.8
//!     environment: {MARIADB_ROOT_PASSWORD_FILE: /run/secrets/root}
//!     secrets: [root]
//!     volumes: [{type: tmpfs, target: /var/lib/mysql, tmpfs: {size: 1073741824}}]
//!     deploy: {placement: {constraints: [node.hostname == data1]}}
//! secrets:
//!   root: {external: true}
//! ```
//!
//! ## Fix
//!
//! Mount a named volume instead. The volume will start empty, so back up any data that you need before you deploy:
//!
//! ```yaml good
//! services:
//!   members:
//!     image: mariadb:11.8
//!     environment: {MARIADB_ROOT_PASSWORD_FILE: /run/secrets/root}
//!     secrets: [root]
//!     volumes: ["members:/var/lib/mysql"]
//!     deploy: {placement: {constraints: [node.hostname == data1]}}
//! volumes:
//!   members: {}
//! secrets:
//!   root: {external: true}
//! ```
//!
//! ## Source
//!
//! Docker's manual, "tmpfs mounts".

use swarm_plan_core::image::RecognizedImage;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Mount;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::keyword::MountType;

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{find_volume_declaration, path_contains};
use crate::behavior::services::recognized_image;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{ChangeRole, Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "database-in-memory",
    summary: "database keeps its data in memory",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    in_change: ChangeRole::EachRestart,
    ..Rule::DEFAULT
};

/// Reports a `tmpfs` that contains the default data directory of a known program whose data must not be lost.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(known) = recognized_image(service).filter(RecognizedImage::is_keeper) else { return };
    // The directory can depend on the version, and the date decides which one `latest` is.
    let known = known.as_of(stack.today);
    let Some(data) = known.data() else { return };
    for mount in service.volumes.iter().filter(|it| is_in_memory(it, stack)) {
        let Some(target) = mount.target.as_ref().filter(|it| path_contains(&it.value, data)) else {
            continue;
        };
        let message =
            format!("the data in {} will be lost when the task stops", backticked(&target.value));
        context
            .report(target, message)
            .note("A `tmpfs` is stored in the node's memory. It is empty at each start.")
            .help(
                SuggestedAction::AddVolume(service, stack)
                    .help_with_caveats("use a volume on disk"),
            );
    }
}

fn is_in_memory(mount: &Mount, stack: &Stack) -> bool {
    match mount.mount_type() {
        Some(MountType::Tmpfs) => true,
        Some(MountType::Volume) => {
            let volume =
                mount.source.as_ref().and_then(|it| find_volume_declaration(stack, &it.value));
            let mut options = volume.and_then(|it| it.driver_opts.as_ref()).into_iter().flatten();
            options.any(|it| it.name.value == "type" && it.value.value == "tmpfs")
        }
        _ => false,
    }
}
