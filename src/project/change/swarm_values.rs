//! The values of a real swarm that rules may read, and that no report may show.
//!
//! Any variable of a running service can be a password, so reports get only the hashes that a snapshot has. Rules need
//! the values, as to see that `PGDATA` moves.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use swarm_plan_core::cluster::running::{Content, DeployedState};
use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::swarm::lifetime;
use swarm_plan_core::swarm::spec::Data;

/// A running or saved swarm, as the old side of a comparison.
#[derive(Debug)]
pub struct RealSwarm {
    /// The state that reports may show. Values that might be secret are replaced with their hashes.
    pub shown: DeployedState,
    /// Like `shown`, but with the real values instead of hashes. `None` if the values are unknown, or are not hidden.
    revealed: Option<DeployedState>,
    pub(super) configs: ConfigContents,
}

impl RealSwarm {
    /// Takes a swarm whose values need not be hidden, or are hashes already. Reports call it `name`.
    pub fn as_it_is(snapshot: &Snapshot, name: String) -> Self {
        let mut shown = DeployedState::of_snapshot(snapshot);
        shown.name = name;
        Self { shown, revealed: None, configs: ConfigContents::of(snapshot) }
    }

    /// Takes a state whose values are hashes already.
    pub(super) fn of_state(shown: DeployedState) -> Self {
        Self { shown, revealed: None, configs: ConfigContents::default() }
    }

    /// Takes the values of a swarm, and leaves only their hashes in the `snapshot`.
    pub fn hiding(snapshot: &mut Snapshot) -> Self {
        snapshot.mask_task_errors(None);
        let Self { shown: revealed, configs, .. } =
            Self::as_it_is(snapshot, snapshot.source.clone());
        *snapshot = std::mem::take(snapshot).without_secrets();
        let mut shown = DeployedState::of_snapshot(snapshot);
        // A task's error can repeat a generated value that is now a hash.
        shown.pieces = Arc::clone(&revealed.pieces);
        Self { shown, revealed: Some(revealed), configs }
    }

    /// Returns the state for the rules about a `stack`. The services of other stacks keep their hashes, because a deploy
    /// doesn't change them.
    pub(super) fn revealed_for(&self, stack: &str) -> DeployedState {
        let own = self.revealed.iter().flat_map(|it| it.services.of_stack(stack));
        let mut state = self.shown.clone();
        for (name, service) in own {
            state.services.put(name.clone(), service.clone());
        }
        state
    }

    /// Returns the names of the services, in any stack, that call each database of a `stack`.
    pub(super) fn database_callers(&self, stack: &str) -> BTreeMap<String, BTreeSet<String>> {
        let Some(swarm) = &self.revealed else { return BTreeMap::new() };
        let databases = swarm.services_of(stack).filter(|(_, it)| it.is_database());
        let callers = databases.map(|(name, database)| {
            let calling =
                swarm.services.values().filter(|it| lifetime::calls(&it.spec, &database.spec));
            (name.to_owned(), calling.map(|it| it.spec.name.clone()).collect())
        });
        callers.collect()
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
