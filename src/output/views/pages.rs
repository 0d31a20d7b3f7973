//! The plans of several swarms, collected for one HTML page.

use std::io::{self, Write};

use crate::deploy::StackDeploy;
use crate::output::PlanExtras;
use crate::output::plan::{SwarmPage, write_pages};
use crate::output::text::few;
use crate::output::views::planned::Deploys;
use crate::plan::Plan;

/// The name of each swarm, with its part of the page. A swarm has none if Docker refuses all of its stacks.
pub(crate) struct Pages(Vec<(String, Option<SwarmPage>)>);

impl Pages {
    /// Names each swarm after its chosen stacks. Stacks with the same name get the name of their last file too.
    pub(crate) fn new(swarms: &[Deploys]) -> Self {
        let all: Vec<_> = swarms.iter().flat_map(Deploys::chosen).map(StackDeploy::about).collect();
        let mut stacks = all.iter().map(|stack| {
            let is_repeated = all.iter().filter(|it| it.name == stack.name).nth(1).is_some();
            let file = stack.files.last().filter(|_| is_repeated);
            file.map_or_else(|| stack.name.clone(), |it| format!("{} ({it})", stack.name))
        });
        let named = |swarm: &Deploys| {
            (few(&stacks.by_ref().take(swarm.chosen().count()).collect::<Vec<_>>()), None)
        };
        Self(swarms.iter().map(named).collect())
    }

    /// Sets the plan of the swarm with this index.
    pub(crate) fn set(&mut self, swarm: usize, plan: &Plan, extras: PlanExtras) -> io::Result<()> {
        self.0[swarm].1 = Some(SwarmPage::new(plan, Some(extras))?);
        Ok(())
    }

    /// Writes the page, or nothing if no swarm has a plan.
    pub(crate) fn write(&self, out: &mut dyn Write) -> io::Result<()> {
        write_pages(&self.0, out)
    }
}
