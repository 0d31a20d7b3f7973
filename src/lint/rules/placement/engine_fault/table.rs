//! The known faults of Docker Engine, up to `NEWEST` in `shared/engines.rs`. They are from the tags of moby/moby, and
//! after 29.7.2 from its release notes and from CVE records.

use std::ops::RangeInclusive;

use swarm_plan_core::value::release::Version;

use crate::rules::framework::diagnostic::Severity;

/// What a stack has to use to be affected by a fault.
#[derive(Clone, Copy)]
pub(super) enum AffectedFeature {
    /// An encrypted network between a faulty Engine and one that is not.
    MixedEncryption,
    /// A port in the routing mesh of several nodes, for a service that stays up during an update.
    RoutingMesh,
    /// An image that a node can have, but cannot pull.
    ImageWithoutLogin,
    /// Two services on an overlay network that spans nodes.
    Overlay,
    /// An encrypted network that spans nodes.
    Encryption,
    /// A call to a port of the routing mesh, at the address of a node on which the caller can run.
    CallThroughOwnNode,
    /// A new network with this name.
    NetworkName(&'static str),
}

/// How to avoid a bug in the Engine. Each variant holds the help.
#[derive(Clone, Copy)]
pub(super) enum EngineRemedy {
    UpdateDocker(&'static str),
    /// The update, and an alternative that needs none.
    UpdateDockerOr(&'static str, &'static str),
    EditStack(&'static str),
}

pub(super) struct EngineFault {
    pub(super) versions: &'static [RangeInclusive<Version>],
    pub(super) feature: AffectedFeature,
    /// `Info` for a fault that only some swarms have, or that no release repairs.
    pub(super) severity: Severity,
    /// The predicate of a sentence whose subject is the Engine.
    pub(super) effect: &'static str,
    pub(super) remedy: EngineRemedy,
    pub(super) source: &'static str,
}

pub(super) const FAULTS: &[EngineFault] = &[
    EngineFault {
        versions: &[
            Version(25, 0, 13)..=Version(25, 0, 14),
            Version(28, 2, 2)..=Version(28, 2, 2),
            Version(29, 0, 0)..=Version(29, 2, 0),
        ],
        feature: AffectedFeature::MixedEncryption,
        severity: Severity::Warning,
        effect: "cannot use an encrypted network",
        remedy: EngineRemedy::UpdateDocker("update the affected nodes to Docker 29.2.1 or newer"),
        source: "moby/moby#51798",
    },
    EngineFault {
        versions: &[Version(25, 0, 13)..=Version(25, 0, 14), Version(29, 0, 0)..=Version(29, 1, 4)],
        feature: AffectedFeature::RoutingMesh,
        severity: Severity::Warning,
        effect: "cuts open connections to this port when a task stops",
        remedy: EngineRemedy::UpdateDocker(
            "update Docker to 29.1.5 or newer, so that `stop_grace_period` applies again",
        ),
        source: "moby/moby, commit 9ec65542a0",
    },
    EngineFault {
        versions: &[Version(29, 6, 0)..=Version(29, 6, 2)],
        feature: AffectedFeature::ImageWithoutLogin,
        severity: Severity::Warning,
        effect: "might reject a task whose image it has but cannot pull",
        remedy: EngineRemedy::UpdateDockerOr(
            "update Docker to 29.7 or newer",
            "push the image and deploy with `--with-registry-auth`",
        ),
        source: "moby/moby, commit 898a7d799e",
    },
    EngineFault {
        versions: &[Version(28, 2, 2)..=Version(28, 2, 2)],
        feature: AffectedFeature::Overlay,
        severity: Severity::Info,
        effect: "might lose the connection to services on other nodes",
        remedy: EngineRemedy::UpdateDocker("update Docker to 28.3 or newer"),
        source: "moby/moby#50129",
    },
    EngineFault {
        // The report is about 29.6.2. 29.8.0 has the repair, and 29.9.0 and 29.10.0 repair similar faults.
        versions: &[Version(29, 6, 2)..=Version(29, 7, 2)],
        feature: AffectedFeature::Overlay,
        severity: Severity::Info,
        effect: "might forget service names after a short outage of a node",
        remedy: EngineRemedy::UpdateDocker("update Docker to 29.10 or newer"),
        source: "moby/moby#53141",
    },
    EngineFault {
        versions: &[Version(29, 8, 0)..=Version(29, 8, u32::MAX)],
        feature: AffectedFeature::CallThroughOwnNode,
        severity: Severity::Warning,
        effect: "does not let its own tasks reach this port of the routing mesh",
        remedy: EngineRemedy::UpdateDockerOr(
            "update Docker to 29.10 or newer",
            "call the service by its name",
        ),
        source: "moby/moby#53713",
    },
    EngineFault {
        versions: &[Version(29, 9, 0)..=Version(29, 9, u32::MAX)],
        feature: AffectedFeature::CallThroughOwnNode,
        severity: Severity::Info,
        effect: "blocks calls of its tasks to this port of the routing mesh if the node runs ufw",
        remedy: EngineRemedy::UpdateDockerOr(
            "update Docker to 29.10 or newer",
            "call the service by its name",
        ),
        source: "moby/moby#54006",
    },
    EngineFault {
        versions: &[Version(29, 8, 0)..=Version(u32::MAX, 0, 0)],
        feature: AffectedFeature::NetworkName("container"),
        severity: Severity::Warning,
        effect: "will reject a network with the name `container`",
        remedy: EngineRemedy::EditStack("choose another name"),
        source: "moby/moby#51973",
    },
    EngineFault {
        versions: &[Version(0, 0, 0)..=Version(25, 0, 18), Version(26, 0, 0)..=Version(29, 8, 1)],
        feature: AffectedFeature::Encryption,
        severity: Severity::Info,
        effect: "lets users of a node forge traffic in an encrypted network",
        remedy: EngineRemedy::UpdateDocker("update Docker to 29.9.3 or newer"),
        source: "CVE-2026-92542",
    },
    EngineFault {
        // It is in all earlier releases too. Those have the fault above, with the same remedy.
        versions: &[
            Version(25, 0, 19)..=Version(25, 0, u32::MAX),
            Version(29, 8, 2)..=Version(29, 9, 2),
        ],
        feature: AffectedFeature::Encryption,
        severity: Severity::Info,
        effect: "might lose the firewall rules of an encrypted network if the node runs firewalld",
        remedy: EngineRemedy::UpdateDocker("update Docker to 29.9.3 or newer"),
        source: "CVE-2026-115538",
    },
    // The release notes do not say since when this one exists.
    EngineFault {
        versions: &[Version(29, 8, 0)..=Version(29, 8, u32::MAX)],
        feature: AffectedFeature::Encryption,
        severity: Severity::Info,
        effect: "might send packets of an encrypted network in plain text after an error",
        remedy: EngineRemedy::UpdateDocker("update Docker to 29.9.3 or newer"),
        source: "moby/moby#53420",
    },
];
