//! The inventories that `init` writes: one for all stacks, and one for each swarm if there seem to be several.

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::path::Path;

use swarm_plan_project::deploy::shared_simulation::proposed_nodes;
use swarm_plan_project::deploy::{StackDeploy, Workspace, neighbors};
use swarm_plan_project::repository::discovery::mark_as_assumed;

use crate::cli::init::conflicts;
use crate::output::escape_control_chars;
use crate::review::text::join_abbreviated;

const NODES: &str = include_str!("nodes.yml");

/// The most swarms that get an inventory of their own.
const MAX_SWARMS: usize = 8;

pub(super) struct ProposedInventories {
    /// The text of `nodes.yml`. That file applies to all stacks, so there is none if they conflict.
    pub common: Option<String>,
    pub separate: Vec<SwarmInventory>,
    /// The number of stacks on further swarms.
    omitted: usize,
}

/// The inventory of one of several swarms. It is not used until the settings name it.
pub(super) struct SwarmInventory {
    pub name: String,
    pub text: String,
    labels: Vec<String>,
}

impl ProposedInventories {
    /// Proposes the node inventories for the stacks below `folder`: one `nodes.yml` for all, unless they would conflict
    /// on one swarm, and separate ones if there seem to be several swarms.
    ///
    /// `found` has the deploys as they are today, and `confirmed` as they will be once the user uncomments the stack
    /// list that `init` writes.
    pub(super) fn of(
        mut found: Vec<StackDeploy>,
        confirmed: Vec<StackDeploy>,
        folder: &Path,
    ) -> Self {
        let workspace = Workspace::disk();
        // Stacks are only divided by their conflicts if the user has not described any nodes yet.
        let has_inventory = found.iter().any(|it| it.swarm.nodes.is_some());
        let mut swarms = if has_inventory {
            Vec::new()
        } else {
            conflicts::separate(&found, confirmed, folder, MAX_SWARMS)
        };

        let mut common = None;
        if swarms.len() < 2 {
            let nodes = proposed_nodes(&found, &workspace).inventory();
            common = Some(mark_as_assumed(&NODES.replace("nodes: {}\n", &nodes)));
            // Even without conflicts, the repository can show several swarms. Those without an inventory get their own.
            swarms = swarms_without_inventory(&mut found, &workspace);
        }

        let mut taken_names = BTreeSet::new();
        let separate = swarms
            .iter()
            .take(MAX_SWARMS)
            .map(|it| SwarmInventory::of(it, &mut taken_names, &workspace));
        Self {
            common,
            separate: separate.collect(),
            omitted: swarms.iter().skip(MAX_SWARMS).flatten().count(),
        }
    }

    /// Says how to use the separate inventories, if there are any.
    pub(super) fn explain(&self, out: &mut dyn Write) -> io::Result<()> {
        if self.separate.is_empty() {
            return Ok(());
        }
        let advice = if self.common.is_some() {
            "nodes.yml describes one swarm. If you have several, set `nodes` for each stack:"
        } else {
            "Some stacks would conflict on one swarm, so they get separate inventories.\n\
             Correct the assumed nodes in each file, then set `nodes` for its stacks:"
        };
        writeln!(out, "{advice}")?;

        for SwarmInventory { name, labels, .. } in &self.separate {
            writeln!(out, "  nodes = \"{name}\" for {}", join_abbreviated(labels))?;
        }
        if self.omitted > 0 {
            writeln!(out, "  and other files for {} more", self.omitted)?;
        }
        Ok(())
    }
}

impl SwarmInventory {
    /// Proposes an inventory such as `staging-nodes.yml` for the `deploys` of one swarm. Its name avoids the
    /// `taken_names`, and is added to them.
    fn of(
        deploys: &[StackDeploy],
        taken_names: &mut BTreeSet<String>,
        workspace: &Workspace,
    ) -> Self {
        // A qualifier tells deploys of the same name apart. One such as `staging` makes a good file name, but the path
        // of a stack file does not.
        let mut qualifiers =
            deploys.iter().filter_map(|it| Some(it.source.qualifier.clone()?.text));
        let title = qualifiers
            .find(|it| !it.contains(['.', '/']))
            .or_else(|| deploys.first().map(StackDeploy::stack_name));
        let name = unique_file_name(&title.unwrap_or_default(), taken_names) + "-nodes.yml";

        let labels: Vec<String> =
            deploys.iter().map(|it| escape_control_chars(&it.label()).to_string()).collect();
        let text = format!(
            "# Edit these assumed nodes to match your swarm. To use them, add\n\
             # `nodes = \"{name}\"` to these stacks in swarm-plan.toml:\n#   {}\n{}",
            labels.join("\n#   "),
            proposed_nodes(deploys, workspace).inventory()
        );
        Self { name, text, labels }
    }
}

/// Returns the deploys of each swarm that has no inventory, unless they all run on one.
fn swarms_without_inventory(
    deploys: &mut [StackDeploy],
    workspace: &Workspace,
) -> Vec<Vec<StackDeploy>> {
    let mut groups = neighbors::swarms(deploys, &[], workspace);
    if groups.len() < 2 {
        return Vec::new();
    }
    groups.retain(|group| group.iter().all(|index| deploys[*index].swarm.nodes.is_none()));
    groups.iter().map(|group| group.iter().map(|index| deploys[*index].clone()).collect()).collect()
}

/// Joins the words of `title` with `-`, and appends a number if that name is `taken`.
fn unique_file_name(title: &str, taken: &mut BTreeSet<String>) -> String {
    let words: Vec<_> =
        title.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
    let mut name = words.join("-");
    while !taken.insert(name.clone()) {
        name = format!("{name}-{}", taken.len() + 1);
    }
    name
}
