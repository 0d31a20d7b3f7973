//! Detects a deployment of an older commit than the one that the swarm runs.
//!
//! ## Why
//!
//! If someone runs the job of an earlier commit again, or two jobs finish in the wrong order, the deployment undoes
//! every change since that commit. Your branch still has those changes, so the next deployment brings them back.
//!
//! ## Example
//!
//! A later job has deployed version 4.3, and now the job of the commit with version 4.2 runs again.
//!
//! swarm-plan sees this when you pass `--live`.
//!
//! ```json HEAD/snapshot.json
//! {"schema": "swarm-plan/snapshot/1", "services": []}
//! ```
//!
//! ```json snapshot.json
//! {
//!   "schema": "swarm-plan/snapshot/1",
//!   "nodes": [{
//!     "ID": "n1",
//!     "Spec": {"Role": "manager", "Availability": "active"},
//!     "Description": {"Hostname": "m1"},
//!     "Status": {"State": "ready"}
//!   }],
//!   "services": [{
//!     "ID": "s1",
//!     "CreatedAt": "2026-01-01T00:00:00Z",
//!     "UpdatedAt": "2099-01-01T00:00:00Z",
//!     "Spec": {
//!       "Name": "shop_web",
//!       "Labels": {"com.docker.stack.namespace": "shop", "com.docker.stack.image": "example/shop:4.3"},
//!       "TaskTemplate": {
//!         "ContainerSpec": {"Image": "example/shop:4.3", "Labels": {"com.docker.stack.namespace": "shop"}},
//!         "Networks": [{"Target": "shop_default", "Aliases": ["web"]}]
//!       },
//!       "Mode": {"Replicated": {"Replicas": 1}}
//!     },
//!     "PreviousSpec": {
//!       "Name": "shop_web",
//!       "Labels": {"com.docker.stack.namespace": "shop", "com.docker.stack.image": "example/shop:4.2"},
//!       "TaskTemplate": {
//!         "ContainerSpec": {"Image": "example/shop:4.2", "Labels": {"com.docker.stack.namespace": "shop"}},
//!         "Networks": [{"Target": "shop_default", "Aliases": ["web"]}]
//!       },
//!       "Mode": {"Replicated": {"Replicas": 1}}
//!     }
//!   }]
//! }
//! ```
//!
//! ```toml swarm-plan.toml
//! [[stacks]]
//! name = "shop"
//! files = ["stack.yml"]
//! nodes = "snapshot.json"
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
//! Run the job of the newest commit instead:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.3
//! ```
//!
//! To go back on purpose, revert the newer commits and deploy the result.
//!
//! ## Details
//!
//! The finding is info, so that you can still roll back your images by running an old job, but `diff` always shows it.
//! It is a warning if a service would get an earlier Docker secret back, unless the name of that secret only follows
//! the tag of an image. To stop the job for each finding, set `swarm-runs-newer-commit = "warning"` under `[rules]`.
//!
//! If the clone lacks the newer commit, the rule goes by dates: the deployment undoes an update that is later than its
//! commit. A job that changes only a tag from a variable is recognized only if the running tag is the hash of a commit
//! in the clone. The rule doesn't report a service that is down or whose update has failed.
//!
//! ## Source
//!
//! docker/cli, `cli/command/stack`: a deploy sends a complete spec for each service, whatever runs.

use indexmap::IndexSet;
use swarm_plan_core::image::build::tag_of;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::plural::plural;
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::behavior::help::Help;
use crate::behavior::manual_change::has_overwritten;
use crate::behavior::message_format::backticked_short_list;
use crate::behavior::revert::NoRevert;
use crate::behavior::services::services_key_span;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Check, Group, Rule, RuleContext, RuleImpact, RuleTag, StackOnCluster,
};

pub(crate) const RULE: Rule = Rule {
    id: "swarm-runs-newer-commit",
    summary: "swarm runs a newer commit than the one being deployed",
    group: Group::Rollout,
    severity: Severity::Info,
    can_rise_to: Some(Severity::Warning),
    impact: RuleImpact::Minor,
    check: Check::Change(check),
    tags: &[RuleTag::AlwaysShown],
    ..Rule::DEFAULT
};

/// The length to which Git abbreviates a hash.
const SHORTEST_HASH: usize = 7;

/// Reports a deploy that would take services back to an older commit, as when an earlier CI job runs again. It is a
/// warning if a service would also get an earlier secret back.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let facts = context.change_facts();
    // Leave a service whose manual changes the deploy overwrites to rules such as `manual-change-overwritten`, unless
    // it also gets an earlier secret back.
    let needs_finding = |key: &str| {
        !has_overwritten(key, diff, &facts.running.services)
            || !returning_secrets(key, diff).is_empty()
    };
    // `barred` has the services for which a return to earlier settings may be unintended, each with the reason. A
    // *stale* reason says that the running service is newer than the commit that is being deployed.
    let stale: Vec<_> = (facts.running.reverts.barred())
        .filter(|(key, reason)| reason.is_stale() && needs_finding(key))
        .collect();
    let Some(span) = services_key_span(deployment.stack).filter(|_| !stale.is_empty()) else {
        return;
    };

    let commits = stale.iter().filter_map(|(_, reason)| match reason {
        NoRevert::NewerCommit(commit) => Some(commit),
        _ => None,
    });
    let services = backticked_short_list(stale.iter().map(|(key, _)| *key));
    let (mut message, way_back) = match commits.max_by_key(|it| it.time) {
        Some(commit) => (
            format!("the swarm runs the newer commit {} in {services}", commit.id),
            "revert the newer commits, if you want to go back",
        ),
        // Only the dates show that the swarm is newer. The update can be a later deploy or a change by hand.
        None => (
            format!(
                "the swarm is newer than this commit, because a later update has changed {services}"
            ),
            "revert the newer commit, or make an empty one if there is none",
        ),
    };

    let secrets: IndexSet<&str> =
        stale.iter().flat_map(|(key, _)| returning_secrets(key, diff)).collect();
    if !secrets.is_empty() {
        let noun = plural(secrets.len(), "secret");
        message = format!(
            "{message}, so the earlier {noun} {} will return",
            backticked_short_list(secrets.iter().copied())
        );
    }

    let finding = context.draft().report_known_part(span, message);
    finding.help(
        Help::from("do nothing if this job ran by mistake")
            .or("run the job of the newest commit")
            .or(way_back),
    );
    if !secrets.is_empty() {
        finding.at_least(Severity::Warning);
    }
}

/// Returns the names of the secrets that the deploy gives the service with this `key`, and that the running service
/// doesn't have. If an older commit is deployed, these are probably secrets that a rotation has replaced.
fn returning_secrets<'a>(key: &str, diff: &'a Diff) -> Vec<&'a str> {
    let running_spec = |new: &ServiceSpec| diff.running.service(&new.name).map(|it| &it.spec);
    let Some(new) = diff.specs.services.get(key) else { return Vec::new() };
    let Some(running) = running_spec(new) else { return Vec::new() };

    // A name that only follows the tag of an image, such as `token_4.2` and `token_4.3`, shows no rotation.
    let differ_by_tag = |new_name: &str, running_name: &str| {
        diff.specs.services.values().any(|service| {
            let general = without_tag(new_name, service);
            general.is_some()
                && general == running_spec(service).and_then(|it| without_tag(running_name, it))
        })
    };
    let is_running = |name: &str| {
        let mut secrets = running.task_template.container_spec.secrets.iter();
        secrets.any(|it| it.name == name || differ_by_tag(name, &it.name))
    };
    let names = new.task_template.container_spec.secrets.iter().map(|it| it.name.as_str());
    // A name with an unknown variable may be that of the running secret.
    names.filter(|it| !it.contains("${") && !is_running(it)).collect()
}

/// Returns the text before and after the tag of a `service`'s image in the `name` of a secret, which can abbreviate a hash.
fn without_tag<'n>(name: &'n str, service: &ServiceSpec) -> Option<(&'n str, &'n str)> {
    /// A shorter tag can be a part of a word by chance, as `2` is of `token_v2`.
    const SHORTEST_IN_WORD: usize = 3;

    let tag = tag_of(service.labels.get(IMAGE_LABEL)?);
    let lengths = (SHORTEST_HASH.min(tag.len())..=tag.len()).rev();
    let (before, after) =
        lengths.filter_map(|it| tag.get(..it)).find_map(|it| name.rsplit_once(it))?;
    let is_in_word =
        before.ends_with(char::is_alphanumeric) || after.starts_with(char::is_alphanumeric);
    (tag.len() >= SHORTEST_IN_WORD || !is_in_word).then_some((before, after))
}
