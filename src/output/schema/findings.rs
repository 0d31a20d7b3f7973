//! Describes the parts of a report whose types belong to a lower crate, which cannot derive a schema for our tests.
//!
//! `remote` makes the compiler compare each enum with the real one. The tests that validate reports cover the structs.

#![expect(dead_code, reason = "only the schemas of these types are used")]

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::Serialize;
use swarm_plan_lint::analysis::gaps::GapKind;
use swarm_plan_lint::behavior::calls::route::RouteEvent;
use swarm_plan_project::repository::discovery::DeployEvidence;

/// The checks that would matter and could not be made.
#[derive(JsonSchema)]
pub(in crate::output) struct GapsSchema(Vec<GapsOfKind>);

/// A check that could not be made, and the things that it would cover.
#[derive(JsonSchema)]
struct GapsOfKind {
    /// New kinds can be added.
    kind: GapKindSchema,
    names: BTreeSet<String>,
    /// How to make the check.
    remedy: String,
}

/// An input that a report lacks. The order is that of the JSON output.
#[derive(Serialize, JsonSchema)]
#[serde(remote = "GapKind", rename_all = "kebab-case")]
enum GapKindSchema {
    ExternalNetworks,
    ExternalSecrets,
    ExternalConfigs,
    Placement,
    RunningState,
    HiddenObjects,
    PruneSwitch,
    PullSwitch,
    ImageLookups,
    Images,
    PartialStack,
    Variables,
    Files,
    StackName,
    SkippedFiles,
    Ports,
    AssumedNodes,
    RefusedStacks,
    ConfigCalls,
    ChangedFiles,
    UnreadParts,
    UntrackedFiles,
    RemovedFiles,
    LostInputs,
    NewerEngine,
    EarlierValues,
    RequiredPorts,
    NodeSizes,
    NodeLabels,
    UnsetGiven,
    HashedValues,
    RunningCommit,
    SharedInventory,
}

/// The evidence for a stack, from the weakest to the strongest.
#[derive(Serialize, JsonSchema)]
#[serde(remote = "DeployEvidence", rename_all = "lowercase")]
pub(in crate::output) enum DeployEvidenceSchema {
    Resembles,
    Described,
    Deployed,
}

/// One thing that a finding is about, as hashes. None of them is computed from a secret.
#[derive(JsonSchema)]
pub(in crate::output) struct SavedSubjectSchema {
    /// Identifies the key of a service, the name or the conflict.
    id: String,
    /// Identifies the value that makes it this fault, such as the path of a mount.
    #[schemars(default, skip_serializing_if = "Option::is_none")]
    value: Option<String>,
    /// Identifies it after a move to another service or file.
    #[schemars(default, skip_serializing_if = "Option::is_none")]
    content: Option<String>,
    /// For a password, whether it is a provider's token or a private key. If it is not, a baseline doesn't accept one in its place.
    #[schemars(default, skip_serializing_if = "Option::is_none")]
    token: Option<bool>,
}

/// A change of an address that Traefik serves.
#[derive(JsonSchema)]
pub(in crate::output) struct RouteChangeSchema {
    /// The host and the path, such as `shop.example.org/api`, or `tcp://*:5432`. `*` is any host.
    address: String,
    change: RouteEventSchema,
    /// False if it depends on a proxy or a middleware that was not read.
    certain: bool,
    /// The services that answer before the deploy, by their names in the swarm.
    old_services: BTreeSet<String>,
    /// The services that answer after the deploy.
    new_services: BTreeSet<String>,
}

/// What happens to an address.
#[derive(Serialize, JsonSchema)]
#[serde(remote = "RouteEvent", rename_all = "kebab-case")]
enum RouteEventSchema {
    Goes,
    LosesLogin,
    LosesAddressFilter,
    LosesTls,
    Moves,
    Appears,
}
