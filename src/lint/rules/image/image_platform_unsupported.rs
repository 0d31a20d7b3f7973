//! Detects an image that isn't built for the platform of the nodes that would run it.
//!
//! ## Why
//!
//! An image only runs on the operating systems and CPU architectures that it was built for. If none of the nodes that
//! the service can use has such a platform, its tasks stay pending. An update then hangs, without pausing or rolling
//! back.
//!
//! ## Example
//!
//! The image was only built for ARM, but the swarm's only node has an x86 CPU.
//!
//! ```json registry.json
//! {"images": {"example/shop:4.2": {"platforms": [{"os": "linux", "architecture": "arm64"}]}}}
//! ```
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, arch: x86_64}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//! ```
//!
//! ## Fix
//!
//! Rebuild the image for both platforms with `docker buildx build --platform linux/amd64,linux/arm64`, and push it. The
//! stack file doesn't need to change.
//!
//! If `m1` really is an ARM machine, the inventory is wrong instead. In that case, correct its `arch`.
//!
//! ```yaml nodes.yml good
//! nodes:
//!   m1: {role: manager, arch: aarch64}
//! ```
//!
//! ## Details
//!
//! This rule needs to know your nodes and to query the registry, so it only runs with `--images`, or with `--live`
//! in `plan` or `diff`. A node without `arch` in the inventory is assumed to be `x86_64`.
//!
//! Swarm doesn't know an image's platform if you deploy with `--resolve-image never`, or if the image has a single OCI
//! manifest. The tasks then don't stay pending, but fail on nodes with a different platform.
//!
//! ## Source
//!
//! SwarmKit, `PlatformFilter` in `manager/scheduler/filter.go`. Measured with Docker Engine 28.5.2
//! and 29.7.2.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::Node;
use swarm_plan_core::image::facts::{ImageFacts, ImagePlatform};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::swarm::images;

use crate::behavior::constraints::has_unknown_constraint;
use crate::behavior::message_format::backticked_short_list;
use crate::behavior::services::{backticked_name, known_replica_count, service_report_location};
use crate::rules::advice::{SuggestedAction, Workload};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    Check, Group, Rule, RuleContext, RuleImpact, RuleTag, StackOnCluster,
};
use crate::rules::placement::placing::nodes_matching_constraints;

pub(crate) const RULE: Rule = Rule {
    id: "image-platform-unsupported",
    summary: "image is not built for the platform of the nodes",
    group: Group::Image,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Placement(check),
    tags: &[RuleTag::NeedsRegistry],
    ..Rule::DEFAULT
};

/// The nodes that satisfy the constraints of a service, but cannot run its image.
struct Mismatch<'a> {
    facts: &'a ImageFacts,
    /// The platforms of the nodes that cannot run the image.
    platforms: BTreeSet<String>,
    /// Whether none of the eligible nodes can run the image.
    is_total: bool,
    /// Whether the scheduler knows the platforms of the image, and so places no task on these
    /// nodes.
    is_avoided: bool,
}

/// Reports an image that can't run on nodes which the service may use, such as an `amd64` image on an ARM node.
fn check(service: &Named<Service>, deployment: &StackOnCluster, context: &mut RuleContext) {
    let Some(mismatch) = mismatch(service, deployment) else { return };
    let Mismatch { facts, platforms, is_total, is_avoided } = mismatch;
    // Unless no eligible node fits (`is_total`), the tasks may all run on those that do. Swarm sees to that if it knows
    // the image's platforms (`is_avoided`), and so may a constraint with an unknown value.
    if !is_total && (is_avoided || has_unknown_constraint(service)) {
        return;
    }
    // Without replicas, no node has to run the image.
    if known_replica_count(service) == Some(0) {
        return;
    }

    let offered: Vec<String> = facts.platforms.iter().map(ToString::to_string).collect();
    let message = format!(
        "the image of {} is for {}, but {} are {}",
        backticked_name(service),
        backticked_short_list(offered.iter().map(String::as_str)),
        if is_total { "its nodes" } else { "some of its nodes" },
        backticked_short_list(platforms.iter().map(String::as_str))
    );

    // The finding isn't certain if Swarm tries the unfit nodes, which may emulate the platform, or if the next build
    // can replace the image in the registry.
    let may_run = !is_avoided || deployment.stack.images.is_built(service);
    let finding = context
        .draft()
        .assuming_if(may_run, Assumption::Likely)
        .report(service_report_location(service), message);
    finding.help(if is_total {
        "build the image for the platform of the nodes, with `docker buildx build --platform`"
            .into()
    } else {
        Help::from("build the image for all platforms").or(SuggestedAction::Move(Workload::of(
            service,
            deployment.stack,
        ))
        .help_with_caveats("add a constraint on `node.platform.arch`"))
    });

    if is_avoided {
        finding.note(
            "The tasks will stay pending. An update will stop the old task first, and never \
             finish.",
        );
    } else {
        finding.note(
            "Swarm does not learn the platform of this image. Its tasks fail on such a node, unless \
             the node emulates the platform.",
        );
    }
}

/// Returns whether the scheduler rejects every eligible node because of the image's platforms.
pub(in crate::rules) fn excludes_all_nodes(
    service: &Named<Service>,
    deployment: &StackOnCluster,
) -> bool {
    mismatch(service, deployment).is_some_and(|it| it.is_total && it.is_avoided)
}

/// Finds the nodes that meet the constraints of a service, but can't run its image, such as ARM nodes for an image that
/// is only built for `amd64`. Returns `None` if there are none, or if the image's platforms are unknown.
///
/// `is_total` says that this is true of all those nodes, and `is_avoided` that Swarm won't place tasks on them.
fn mismatch<'a>(service: &Named<Service>, deployment: &StackOnCluster<'a>) -> Option<Mismatch<'a>> {
    let image_lookups = &deployment.stack.images;
    let facts = image_lookups.facts(service).filter(|it| !it.platforms.is_empty())?;
    let platforms_in_spec = images::platforms(facts);
    // Swarm avoids unfit nodes only if the deploy tells it the architectures of the image.
    let is_avoided = !image_lookups.deploy.never_resolves
        && !platforms_in_spec.is_empty()
        && platforms_in_spec.iter().all(|it| !it.architecture.is_empty());

    let nodes = nodes_matching_constraints(service, deployment.cluster);
    let platforms: Vec<_> = nodes.iter().filter_map(|it| platform_of(it)).collect();
    // A 64-bit node can run a 32-bit image, but a scheduler that filters by platform only accepts an exact match.
    let runs_on = |node: &ImagePlatform| {
        facts
            .platforms
            .iter()
            .any(|image| image == node || (!is_avoided && is_compatible(image, node)))
    };
    let unfit: Vec<_> = platforms.iter().filter(|it| !runs_on(it)).collect();
    if unfit.is_empty() {
        return None;
    }

    Some(Mismatch {
        facts,
        is_total: unfit.len() == nodes.len(),
        platforms: unfit.iter().map(ToString::to_string).collect(),
        is_avoided,
    })
}

/// Returns the platform of a node with the architecture names that images use, such as `amd64` for
/// `x86_64`.
fn platform_of(node: &Node) -> Option<ImagePlatform> {
    let platform = node.platform.as_ref()?;
    let architecture = match platform.arch.as_str() {
        "x86_64" => "amd64",
        "aarch64" => "arm64",
        arch if arch.starts_with("armv") => "arm",
        arch => arch,
    };
    Some(ImagePlatform { os: platform.os.clone(), architecture: architecture.to_owned() })
}

/// Returns whether the image is a 32-bit build that the node's CPU can run.
fn is_compatible(image: &ImagePlatform, node: &ImagePlatform) -> bool {
    let pair = (image.architecture.as_str(), node.architecture.as_str());
    image.os == node.os && matches!(pair, ("386", "amd64" | "i386" | "i686") | ("arm", "arm64"))
}
