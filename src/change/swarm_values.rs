//! The values of a real swarm that rules may read, and that no report may show.
//!
//! Any variable of a running service can be a password, so reports get only the hashes that a snapshot has. Rules need
//! the values, as to see that `PGDATA` moves.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::cluster::hide;
use swarm_plan_core::cluster::running::{Content, DeployedState};
use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::swarm::spec::Data;
use swarm_plan_core::value::sha256::{digits, hashed};

use crate::analysis::PreparedDeploy;
use crate::analysis::running_values::{
    all_variables, quotable_parts, unknown_variables, variables,
};

/// A running or saved swarm, as the old side of a comparison.
#[derive(Debug)]
pub(crate) struct RealSwarm {
    /// The state that reports may show. Values that might be secret are replaced with their hashes.
    pub shown: DeployedState,
    /// Like `shown`, but with the real values instead of hashes. `None` if the values are unknown, or are not hidden.
    revealed: Option<DeployedState>,
    pub(super) configs: ConfigContents,
}

impl RealSwarm {
    /// Takes a swarm whose values need not be hidden, or are hashes already. Reports call it `name`.
    pub(crate) fn as_it_is(snapshot: &Snapshot, name: String) -> Self {
        let shown = DeployedState { name, ..DeployedState::of_snapshot(snapshot) };
        Self { shown, revealed: None, configs: ConfigContents::of(snapshot) }
    }

    /// Takes a state whose values are hashes already.
    pub(super) fn of_state(shown: DeployedState) -> Self {
        Self { shown, revealed: None, configs: ConfigContents::default() }
    }

    /// Takes the values of a running swarm, and leaves only their hashes in the `snapshot`.
    pub(crate) fn hiding(snapshot: &mut Snapshot) -> Self {
        // Findings quote the errors of tasks, and no rule needs the secrets in them.
        let services = snapshot.services.as_deref().unwrap_or_default();
        hide::in_task_errors(services, snapshot.tasks.as_deref_mut().unwrap_or_default(), hashed);

        let Self { shown: revealed, configs, .. } =
            Self::as_it_is(snapshot, snapshot.source.clone());
        *snapshot = std::mem::take(snapshot).without_secrets();
        Self { shown: DeployedState::of_snapshot(snapshot), revealed: Some(revealed), configs }
    }

    /// Returns the state for the rules about a `stack`. The services of other stacks keep their hashes, because a deploy
    /// doesn't change them.
    pub(super) fn revealed_for(&self, stack: &str) -> DeployedState {
        let own = self.revealed.iter().flat_map(|it| it.services_of(stack));
        let mut state = self.shown.clone();
        state.services.extend(own.map(|(name, service)| (name.to_owned(), service.clone())));
        state
    }

    /// Whether the rules see values of which the shown state has only hashes.
    pub(super) fn has_revealed_values(&self) -> bool {
        self.revealed.is_some()
    }
}

/// The contents of the configs of a swarm, by their names. A saved snapshot usually has none.
#[derive(Debug, Default)]
pub(super) struct ConfigContents(BTreeMap<String, Data>);

impl ConfigContents {
    fn of(snapshot: &Snapshot) -> Self {
        let contents = snapshot.configs.iter().flatten().filter_map(|config| {
            let data = serde_json::from_value(config["Spec"]["Data"].as_str()?.into()).ok()?;
            Some((config["Spec"]["Name"].as_str()?.to_owned(), data))
        });
        Self(contents.collect())
    }

    /// Returns the content of the running config with this `name`. If only its hash is known, the deploy in `diff` may
    /// send the same content.
    pub(super) fn get<'a>(&'a self, name: &str, diff: &'a Diff) -> Option<&'a Data> {
        self.0.get(name).or_else(|| {
            let Content::Hash(hash, _) = &diff.running.configs.get(name)?.content else {
                return None;
            };
            let mut sent = diff.specs.configs.iter().map(|it| &it.data);
            sent.find(|it| matches!(Content::of(it), Content::Hash(own, _) if own == *hash))
        })
    }
}

/// Returns the strings that a finding must not quote from the running services in `diff`: their secrets, and the values
/// of the variables that the deploy changes or removes.
///
/// For example, if `DB_URL` changes, neither its old value nor the host in it may be quoted. A value is not secret if
/// it is among the `committed` ones, which are keyed by their hashes.
pub(super) fn unquotable(diff: &Diff, committed: &BTreeMap<String, String>) -> Vec<String> {
    let new_assignments: BTreeSet<_> =
        diff.specs.services.values().flat_map(|it| variables(&it.task_template)).collect();

    let mut texts = BTreeSet::new();
    for (_, service) in diff.running.services_of(diff.name) {
        texts
            .extend(service.previous.iter().chain([&service.spec]).flat_map(hide::secrets_in_spec));

        for (_, value) in all_variables(service).filter(|it| !new_assignments.contains(it)) {
            if !committed.contains_key(&hashed(value.as_bytes())) {
                texts.extend(quotable_parts(value).map(str::to_owned));
            }
        }
    }
    texts.into_iter().collect()
}

/// Hashes the running values of the variables that only the deploy knows. A snapshot that was saved with
/// `--show-secrets` has them in plain text.
pub(super) fn hash_unknown_variables(running: &mut DeployedState, prepared: &PreparedDeploy) {
    for spec in prepared.specs.services.values() {
        let Some(service) = running.services.get_mut(&spec.name) else { continue };
        let unknown = unknown_variables(spec, &prepared.stack);

        let specs = service.previous.iter_mut().chain([&mut service.spec]);
        let tasks = service.tasks.iter_mut().flat_map(|it| &mut it.all);
        let templates = specs
            .map(|it| &mut it.task_template)
            .chain(tasks.filter_map(|it| it.template.as_deref_mut()));
        for entry in templates.flat_map(|it| &mut it.container_spec.env) {
            let Some((name, value)) = entry.split_once('=') else { continue };
            if unknown.contains(name) && !value.is_empty() && digits(value).is_none() {
                *entry = format!("{name}={}", hashed(value.as_bytes()));
            }
        }
    }
}
