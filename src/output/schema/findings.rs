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
    /// What is unknown. New kinds can be added. `external-networks`, `external-secrets`, `external-configs`: whether
    /// these objects exist. `placement`: whether tasks find a node. `running-state`: which version is deployed, when
    /// Docker would reject the older version in a comparison. `hidden-objects`: whether Portainer hides objects that
    /// look new. `prune-switch`, `pull-switch`: whether the deployment tool prunes services, or pulls images again.
    /// `image-lookups`: the images whose lookup failed. `images`: whether images exist and fit the nodes.
    /// `partial-stack`: the parts of a stack that its deploy adds. `variables`: the values of variables. `files`: the
    /// configs, secrets and env files that only the deploy has. `stack-name`: the names that depend on an inferred
    /// stack name. `skipped-files`: the files that resemble stack files, but belong to no stack. `ports`: the published
    /// ports that depend on unknown values. `assumed-nodes`: the findings that are only info because the nodes are
    /// assumed. `refused-stacks`: the ports of stacks that Docker rejects. `config-calls`: the upstream hosts in a
    /// proxy configuration that has a syntax error, or a variable in a hostname. `changed-files`: the effect of editing
    /// a file that a service mounts, or that the deploy script might load. `unread-parts`: a part of a script, an env
    /// file or a mount that swarm-plan didn't understand. `untracked-files`: the files that a changed stack needs, and
    /// that Git neither tracks nor ignores. `removed-files`: the stack files that a change removes, but that a command
    /// still deploys. `lost-inputs`: the files, variables and commands that a deploy needs, but lacks after a change.
    /// `newer-engine`: the changes in a release of Docker that is newer than swarm-plan knows. `earlier-values`:
    /// whether values from outside Git were the same in the last deploy. `required-ports`: whether the firewalls let
    /// Swarm's ports through. `node-sizes`: whether reservations fit on the nodes whose size the inventory omits.
    /// `node-labels`: constraints on labels and platforms, which the table of `docker node ls` omits. `unset-given`:
    /// the variables under `given` that are not set in strict mode. `hashed-values`: the effect of changing variables
    /// whose old values a snapshot has only as hashes. `running-commit`: which commit runs, if Git or the clone cannot
    /// tell. `shared-inventory`: whether an inventory is right for each of the swarms that it is used for.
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
    /// What happens to the address. `appears`: it is new. `moves`: a different service will serve it. `goes`: it will
    /// no longer have a working router. `loses-login`: it will be reachable without `basicAuth`, `digestAuth` or
    /// `forwardAuth`. `loses-address-filter`: it will no longer be restricted by `ipAllowList` or `ClientIP`.
    /// `loses-tls`: it will no longer be served over TLS.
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
