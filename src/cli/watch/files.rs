//! Uses the stack files of a watched deploy to estimate its duration and to verify its result.

use std::collections::BTreeMap;
use std::sync::Arc;

use swarm_plan_core::plan::Assumptions;
use swarm_plan_core::plan::diff::{Change, Remark};
use swarm_plan_core::private::PrivateText;
use swarm_plan_lint::analysis::{
    DeployContext, JudgmentScope, PlanRequest, RulesToRun, judge, prepare,
};
use swarm_plan_project::deploy::drift::{self, DriftedKeys};
use swarm_plan_project::deploy::{DeployInputs, LiveSwarm, StackDeploy};
use swarm_plan_project::repository::disk::normalize_path;

use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;
use crate::cli::swarm_args::EngineArgs;
use crate::cli::{live, refusal};

/// The stack files of a deploy, and the current state of the swarm.
pub(super) struct DeclaredState {
    inputs: DeployInputs,
}

/// How the running services compare with the stack files.
pub(super) struct StackFileMatch {
    pub differences: DriftedKeys,
    /// Whether every task runs, and no unknown value could hide a difference.
    pub is_exact: bool,
    /// Whether the manager allows listing networks. If not, those of the services are not compared.
    pub sees_networks: bool,
}

/// Returns the content of the secret files of a deploy, as far as they can be read here.
pub(super) fn secret_contents(deploy: &StackDeploy) -> Vec<String> {
    let Ok(mut inputs) = deploy.without_nodes().with_unknown_variables().read() else {
        return Vec::new();
    };

    let stack = inputs.load();
    let files = stack.secrets.iter().filter_map(|it| it.value.file.as_ref());
    let directory = inputs.working_dir.join(&stack.working_dir);
    let contents =
        files.filter_map(|it| inputs.disk.0.read(&normalize_path(&directory.join(&it.value))).ok());
    contents.map(|it| String::from_utf8_lossy(&it).into_owned()).collect()
}

impl DeclaredState {
    /// Reads the stack files and queries the swarm. Returns `None` if the swarm's inventory is invalid.
    pub(super) fn read(
        deploy: &StackDeploy,
        engine: &EngineArgs,
        global: &GlobalArgs,
    ) -> Result<Option<Self>, Error> {
        // The same swarm as for `diff --live`, so that both find the same differences.
        let mut snapshot = live::snapshot(engine, global)?.without_secrets();
        snapshot.sort();
        let live = Some(Arc::new(LiveSwarm::as_snapshot(&snapshot, engine.selection())));
        // The deploy may have had variables that are not set here. Treat their values as unknown,
        // so that they do not count as differences.
        let mut on_swarm = deploy.without_nodes().with_unknown_variables();
        on_swarm.swarm.live = live;
        let inputs = on_swarm.read()?;
        Ok(refusal::check_inventory(&inputs).then_some(Self { inputs }))
    }

    /// After a deploy, nothing tells whether the change has newly made a private value a tag. So `watch` shows none.
    fn context(&self) -> DeployContext<'_> {
        DeployContext { shows_release: false, ..self.inputs.context() }
    }

    /// Returns what the stack files and their history prove to be public.
    pub(super) fn private_text(&self) -> Option<Arc<PrivateText>> {
        let prepared = prepare(&mut self.inputs.sources.clone(), self.context());
        prepared.stack.context.private_text().cloned()
    }

    /// Returns the estimated duration of each service's update, in milliseconds.
    pub(super) fn expected_durations(&self) -> BTreeMap<String, u64> {
        let mut sources = self.inputs.sources.clone();
        let prepared = prepare(&mut sources, self.context());
        let simulation = Some(PlanRequest { assumptions: Assumptions::default(), is_brief: false });
        let outcome =
            judge(&prepared, &sources, JudgmentScope { rules: RulesToRun::Verdict, simulation });

        let Some(plan) = outcome.plan else { return BTreeMap::new() };
        let updates = plan.updates.iter().filter_map(|update| {
            let service = plan.services.get(update.service)?;
            Some((service.name.to_owned(), update.course.done_at?))
        });
        updates.collect()
    }

    /// Compares the running services with the stack files. Returns `None` if Docker refuses the files.
    pub(super) fn compare(&self) -> Option<StackFileMatch> {
        let prepared = prepare(&mut self.inputs.sources.clone(), self.context());
        let diff = prepared.diff()?;
        let is_exact = |change: &Change| {
            change.depends_on.is_empty()
                && !change.remarks.iter().any(|it| matches!(it, Remark::NotRunning { .. }))
        };

        Some(StackFileMatch {
            differences: drift::differences(&diff),
            is_exact: diff.changes().all(is_exact),
            sees_networks: !diff.running.unreadable_lists.networks,
        })
    }
}
