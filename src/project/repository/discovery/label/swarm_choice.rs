//! Keeps suggested commands away from the wrong swarm.
//!
//! A plain `docker service rm` goes to the current context. If a repository deploys to several swarms and nothing says
//! how to reach that of a stack, its commands get a placeholder, so they fail until the user fills it in.

use std::collections::BTreeMap;
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_lint::deploy_tools::Tool;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;

use crate::repository::discovery::base::deploy_facts::DeployFacts;
use crate::repository::discovery::base::name_words::EnvironmentKinds;
use crate::repository::discovery::base::stack_definition::StackDefinition;

/// Keeps the commands that reports suggest from going to the wrong swarm.
///
/// A plain `docker service rm` uses the current context. If a deploy could be for any of several swarms, as with `shop`
/// for staging and for production, its commands get a placeholder for the context or host, which the user must fill in.
/// `stacks` and `facts` have the same indexes.
pub(super) fn mark_ambiguous(stacks: &[StackDefinition], facts: &mut [DeployFacts]) {
    let has_several_swarms = has_several_targets(facts) || has_several_inventories(facts);
    let mut by_name: FxHashMap<&String, Vec<DeployVariant>> = FxHashMap::default();
    for (stack, facts) in stacks.iter().zip(&*facts) {
        if let Some(name) = &stack.name {
            by_name.entry(name).or_default().push(DeployVariant::of(stack, facts));
        }
    }

    // A deploy that already selects its swarm, as with `--context prod`, needs no placeholder.
    for (stack, facts) in stacks.iter().zip(facts).filter(|(_, it)| !selects_swarm(it)) {
        let variant = DeployVariant::of(stack, facts);
        let namesakes = stack.name.as_ref().and_then(|it| by_name.get(it)).into_iter().flatten();
        // These deploys would overwrite this one on the same swarm, so they must be meant for another.
        let mut alternatives = namesakes.filter(|it| it.is_alternative_to(&variant));

        // `method.swarm` is set if a script runs the Docker client on the user's machine or in CI. If that script names
        // no host, context or CI environment (`has_target`), it does mean the current context. That is ambiguous only
        // if an alternative selects no swarm either, since one context can't be right for both.
        let has_target = facts.routes.iter().any(|it| it.target.is_given());
        let is_ambiguous = if facts.method.swarm.is_some() && !has_target {
            alternatives.any(|it| !it.selects_swarm)
        } else {
            // The deploy runs over SSH, by a tool, for a CI environment, or from no script at all. Nothing ties it to
            // the current context, so any sign of a second swarm is enough.
            has_several_swarms || alternatives.next().is_some()
        };
        if is_ambiguous {
            facts.method.swarm = Some(Arc::new(placeholder(facts)));
        }
    }
}

fn selects_swarm(facts: &DeployFacts) -> bool {
    facts.method.swarm.as_deref().is_some_and(|it| it != SwarmSelection::DEFAULT)
}

fn has_several_targets(facts: &[DeployFacts]) -> bool {
    let targets: FxHashSet<_> =
        facts.iter().flat_map(|it| &it.routes).map(|it| &it.target).collect();
    targets.iter().any(|one| targets.iter().any(|other| one.differs_from(other)))
}

fn has_several_inventories(facts: &[DeployFacts]) -> bool {
    let entries = facts.iter().filter_map(|it| it.entry.as_ref());
    let inventories = entries.filter_map(|it| it.deploy.nodes.as_ref()).filter(|it| !it.is_empty());
    inventories.collect::<FxHashSet<_>>().len() > 1
}

fn placeholder(facts: &DeployFacts) -> SwarmSelection {
    let runs_remotely = facts.method.swarm.is_none()
        && !facts.routes.is_empty()
        && facts.method.tool() == Tool::Docker;
    if runs_remotely { SwarmSelection::some_ssh_host() } else { SwarmSelection::some_context() }
}

/// What distinguishes a deploy from others with the same stack name.
struct DeployVariant<'a> {
    stack: &'a StackDefinition,
    environments: EnvironmentKinds,
    /// The variables of its entry, if only the settings list it.
    listed_variables: Option<BTreeMap<String, String>>,
    selects_swarm: bool,
}

impl<'a> DeployVariant<'a> {
    fn of(stack: &'a StackDefinition, facts: &DeployFacts) -> Self {
        let entry = facts.entry.as_ref().filter(|_| facts.routes.is_empty());
        Self {
            stack,
            environments: EnvironmentKinds::named_in(&facts.keywords),
            listed_variables: entry.map(|it| it.deploy.variables.clone()),
            selects_swarm: selects_swarm(facts),
        }
    }

    /// Whether the two deploys would overwrite each other on one swarm, as those for staging and production would.
    fn is_alternative_to(&self, other: &Self) -> bool {
        let are_listed = self.listed_variables.is_some() && other.listed_variables.is_some();
        let share_base = self.stack.files.first() == other.stack.files.first();
        let have_other_inputs = self.stack.files != other.stack.files
            || self.stack.env_files != other.stack.env_files
            || self.listed_variables != other.listed_variables;

        self.environments.differs_from(other.environments)
            || (are_listed && share_base && have_other_inputs)
    }
}
