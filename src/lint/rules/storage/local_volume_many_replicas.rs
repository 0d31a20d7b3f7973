//! Detects replicas that use a local volume, although they can run on different nodes.
//!
//! ## Why
//!
//! Each node has its own local volumes. If a replica writes a file, the replicas on other nodes do
//! not see it.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     volumes: ["uploads:/srv/uploads"]
//!     deploy: {replicas: 3}
//! volumes:
//!   uploads: {}
//! ```
//!
//! ## Fix
//!
//! Use a volume that every node can reach, such as an NFS volume. If the stack is already deployed, also give the
//! volume a new name and copy its files, because Docker doesn't update an existing volume.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     volumes: ["uploads:/srv/uploads"]
//!     deploy: {replicas: 3}
//! volumes:
//!   uploads:
//!     driver_opts: {type: nfs, o: "addr=10.0.0.9,nfsvers=4.2", device: ":/uploads"}
//! ```
//!
//! If the replicas don't need to share files, give each task its own volume instead.
//!
//! ## Details
//!
//! Traefik doesn't support sharing its certificate file, `acme.json`, between replicas. Run a single replica of Traefik
//! instead.
//!
//! ## Source
//!
//! Docker's manual, "Volumes". The `local` driver keeps a volume on one node, and Swarm creates an
//! empty one on each other node.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::{Mount, text};
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{is_writable, local_volume, path_contains};
use crate::behavior::services::{backticked_name, known_replica_count, may_have_one_per_node};
use crate::behavior::traefik::{effective_startup_options, is_traefik};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::storage::local_volume_unpinned::single_node_choice;
use crate::rules::storage::single_writer_many_replicas::second_writer;

pub(crate) const RULE: Rule = Rule {
    id: "local-volume-many-replicas",
    summary: "replicas on different nodes do not share a local volume",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    covered_by: &[super::single_writer_many_replicas::RULE.id],
    can_be_info: true,
    in_table: Some("each node has different data"),
    ..Rule::DEFAULT
};

/// Reports replicas that seem to share a local volume, although each node has its own.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(count) = known_replica_count(service).filter(|it| *it > 1) else { return };
    let has_one_per_node = may_have_one_per_node(service);
    let can_move = stack.context.nodes.has_several_nodes_for(service);
    // With one replica on each node, separate volumes are probably intended. `single-writer-many-replicas` reports
    // programs that must not share their files at all.
    if has_one_per_node || can_move == HoldsOnNodes::No || second_writer(service, stack).is_some() {
        return;
    }

    // Replicas that only read don't make their volumes differ, and each replica can rebuild a cache.
    let data_mounts = service.volumes.iter().filter(|it| is_writable(it) && !is_cache(it));
    for (mount, volume) in data_mounts.filter_map(|it| Some((it, local_volume(it, stack)?))) {
        let help = if has_certificates(service, mount, stack) {
            SuggestedAction::RunOne(service, stack).help_with_caveats(
                "run 1 replica on the node that has the certificates, because Traefik cannot share \
                 `acme.json` between instances",
            )
        } else {
            shared_volume_help(&volume.value, stack)
        };

        let message = format!(
            "the {count} replicas of {} share the volume {} only if they run on the same \
             node",
            backticked_name(service),
            backticked(&volume.value)
        );
        context.draft_assuming_nodes(can_move).report(volume, message).help(help);
    }
}

/// Returns the help that makes a local volume available on all nodes.
fn shared_volume_help(volume: &str, stack: &Stack) -> Help {
    let mounts = stack.services.iter().flat_map(|it| &it.volumes);
    let uses = mounts.filter(|it| text(it.source.as_ref()) == volume).count();
    let everywhere = if uses > 1 { " in all mounts" } else { "" };

    let help = format!(
        "replace it{everywhere} with a volume that has a new name and that every node can reach, such as an NFS share"
    );
    SuggestedAction::ReplaceMount.help_with_caveats(help).or_maybe(single_node_choice(stack))
}

/// Whether a mount holds the `acme.json` in which Traefik stores its certificates.
fn has_certificates(service: &Named<Service>, mount: &Mount, stack: &Stack) -> bool {
    if !is_traefik(service) {
        return false;
    }
    let target = text(mount.target.as_ref());
    let is_in_mount =
        |option: &str| option.rsplit('=').next().is_some_and(|it| path_contains(target, it));
    let options = effective_startup_options(service, stack);
    let mut stores = options.iter().filter(|(name, _)| name.contains("acme.storage"));

    // The option can also be in a file that the stack does not have.
    let names = [text(mount.source.as_ref()), target].concat().to_ascii_lowercase();
    stores.any(|(option, _)| is_in_mount(option))
        || ["acme", "letsencrypt"].iter().any(|it| names.contains(it))
}

/// Returns whether a mount looks like a cache, which each replica can rebuild.
fn is_cache(mount: &Mount) -> bool {
    let names = [text(mount.source.as_ref()), text(mount.target.as_ref())];
    let has = |name: &str| {
        let mut words = name.split(|c: char| !c.is_ascii_alphanumeric());
        name.contains("cache")
            || name.contains("node_modules")
            || words.any(|it| matches!(it, "tmp" | "temp"))
    };
    names.into_iter().any(has)
}
