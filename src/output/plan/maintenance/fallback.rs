//! What to do if `docker service update --force` does not spread the tasks of a service.

use std::io;

use serde::Serialize;
use swarm_plan_core::plan::Plan;
use swarm_plan_core::plan::spreading::UnevenUpdate;
use swarm_plan_core::value::shared_paths::SharedPaths;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use swarm_plan_lint::rules::advice::{SuggestedAction, Workload};

use crate::output::plan::page::TerminalPage;

/// A warning that a forced update may leave the tasks of a service on too few nodes.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(in crate::output::plan) struct SpreadFallback {
    /// The warning as text.
    pub(super) text: String,
    /// The commands that scale the service up and back down. Empty if that would not work.
    pub(super) commands: Vec<String>,
}

impl SpreadFallback {
    /// Builds the warning for a service whose tasks `docker service update --force` may leave on too few nodes. If
    /// possible, it offers to scale the service up and back down instead.
    pub(in crate::output::plan) fn new(
        plan: &Plan,
        swarm: &SwarmSelection,
        update: UnevenUpdate,
    ) -> Self {
        let service = &plan.services[update.service];
        let name = plan.shown_name(update.service);
        let warning =
            format!("`--force` may not spread {name}, because Swarm still counts the old tasks.");
        let scaling =
            SuggestedAction::ScaleDown(Workload::of_spec(service.spec, &SharedPaths::default()));
        // There is no number of replicas if scaling would not spread the tasks, as when the extra ones don't fit. Nor
        // is scaling offered if removing a replica could lose data.
        let Some(more) = update.scale_up_to.and_then(|it| scaling.if_harmless(it)) else {
            let tasks = SuggestedCommand::docker(swarm, "service ps").argument(name);
            return Self {
                text: format!("{warning} Check the result with `{tasks}`."),
                commands: Vec::new(),
            };
        };

        let scale = |replicas: u64| {
            SuggestedCommand::docker(swarm, "service scale")
                .argument(&format!("{name}={replicas}"))
                .into()
        };
        Self {
            text: format!("{warning} Scaling up and back down does:"),
            commands: vec![scale(more), scale(service.wanted())],
        }
    }

    /// Writes the warning and its commands.
    pub(in crate::output::plan) fn write(&self, page: &mut TerminalPage) -> io::Result<()> {
        page.line(0, &self.text)?;
        self.commands.iter().try_for_each(|it| page.command(2, it))
    }
}
