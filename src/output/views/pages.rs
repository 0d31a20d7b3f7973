//! The plans of several swarms, collected for one HTML page.

use std::io::{self, Write};

use swarm_plan_core::plan::Plan;

use crate::deploy::chosen::SwarmDeploys;
use crate::deploy_tools::command::SwarmSelection;
use crate::output::PlanExtras;
use crate::output::plan::{SwarmPage, write_pages};

/// The name of each swarm, with its part of the page. A swarm has none if Docker refuses all of its stacks.
pub(crate) struct SwarmPages(Vec<(String, Option<SwarmPage>)>);

impl SwarmPages {
    /// Names each swarm after its chosen stacks.
    pub(crate) fn new(swarms: &[SwarmDeploys]) -> Self {
        Self(SwarmDeploys::titles(swarms).into_iter().map(|it| (it, None)).collect())
    }

    /// Sets the plan of the swarm with this index.
    pub(crate) fn set(
        &mut self,
        index: usize,
        plan: &Plan,
        swarm: &SwarmSelection,
        extras: PlanExtras,
    ) -> io::Result<()> {
        let (_, page) = &mut self.0[index];
        *page = Some(SwarmPage::new(plan, swarm, Some(extras))?);
        Ok(())
    }

    /// Writes the page, or nothing if no swarm has a plan.
    pub(crate) fn write(&self, out: &mut dyn Write) -> io::Result<()> {
        write_pages(&self.0, out)
    }
}
