//! Finds the inputs with which other workflows call a reusable workflow of GitHub.

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Node};

use crate::repository::project::script::budget::Budget;
use crate::repository::project::script::scope::{Scope, expressions, turns};
use crate::repository::project::script::{entries, read_script, scalar};
use crate::repository::project::shell::State;
use crate::repository::project::world::World;
use crate::repository::project::{path, placeholder};

/// The maximum number of calls for which a reusable workflow is read.
const MAX_CALLS: usize = 64;

/// GitHub's limit for the levels of workflows that call each other.
const MAX_LEVELS: usize = 10;

/// Returns `start` with the inputs of each call of the workflow `root`, or with their defaults if nothing calls it.
/// `chain` has the paths of the workflows that it calls in turn, followed by its own.
pub(super) fn with_inputs(
    world: &World,
    chain: &[&str],
    root: &Node,
    start: &State,
    budget: &Budget,
) -> Vec<State> {
    let call = root.get("on").and_then(|it| it.get("workflow_call"));
    let Some((call, own)) = call.zip(chain.last()) else { return vec![start.clone()] };
    let mut defaults = start.clone();
    for input in entries(call.get("inputs")) {
        let name = format!("inputs.{}", input.key.text);
        let default = input.node.get("default").and_then(scalar).map(|it| expressions(&it));
        defaults.variables.insert(&name, &placeholder::variable(&name, default.as_deref()));
    }
    let (directory, used) = (path::folder(own), format!("./{own}"));
    let siblings = world.below(directory, false).map(|it| path::join(directory, it));
    let siblings = siblings.filter(|it| {
        matches!(it.rsplit_once('.'), Some((_, "yml" | "yaml")))
            && chain.len() < MAX_LEVELS
            && !chain.contains(&it.as_str())
    });
    let texts = siblings.filter_map(|it| Some((read_script(world.tree, &it)?, it)));
    let texts = texts.take_while(|it| budget.spend(256 + it.0.len()));
    let mut states = Vec::new();
    for (text, file) in texts.filter(|it| it.0.contains(&used)) {
        if states.len() >= MAX_CALLS || !budget.spend(32 * text.len()) {
            break;
        }
        let caller = yaml::parse(SourceId::default(), &text).root;
        let outer = with_inputs(world, &[chain, &[file.as_str()]].concat(), &caller, start, budget);
        let jobs = entries(caller.get("jobs")).iter().filter_map(|it| it.node.as_map());
        for job in jobs.filter(|it| it.get("uses").and_then(Node::as_text) == Some(&used)) {
            let turns = outer.iter().flat_map(|state| {
                let mut scope = Scope { state: state.clone(), ..Scope::default() };
                scope.enter(job, world, budget);
                turns(&scope, budget)
            });
            for turn in turns.take(MAX_CALLS - states.len()) {
                let mut state = defaults.clone();
                for input in entries(job.get("with")) {
                    let value =
                        scalar(&input.node).map(|it| turn.resolve(&expressions(&it), budget));
                    let value = value.unwrap_or_else(placeholder::unknown);
                    state.variables.insert(&format!("inputs.{}", input.key.text), &value);
                }
                states.push(state);
            }
        }
    }
    if states.is_empty() { vec![defaults] } else { states }
}
