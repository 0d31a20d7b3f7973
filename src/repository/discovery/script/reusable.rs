//! Finds the inputs with which other workflows call a reusable workflow or a composite action of GitHub.

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Node};

use crate::repository::discovery::script::budget::Budget;
use crate::repository::discovery::script::scope::{Scope, exact, expressions, turns};
use crate::repository::discovery::script::{entries, read_script, scalar};
use crate::repository::discovery::shell::State;
use crate::repository::discovery::world::World;
use crate::repository::discovery::{path, placeholder};

/// The maximum number of calls for which a reusable workflow is read.
const MAX_CALLS: usize = 64;

/// GitHub's limit for the levels of workflows that call each other.
const MAX_LEVELS: usize = 10;

/// What a value of `uses` starts with if it names a path of the same repository.
const OWN_REPOSITORY: [&str; 2] = ["./", "$/"];

/// Returns the path in a value of `uses`, unless that names another repository.
pub(super) fn own_path(uses: &str) -> Option<&str> {
    OWN_REPOSITORY.iter().find_map(|it| uses.strip_prefix(it))
}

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
    let is_action = root.get("runs").is_some_and(|it| it.get("steps").is_some());
    let Some((call, own)) = call.or(is_action.then_some(root)).zip(chain.last()) else {
        return vec![start.clone()];
    };
    let mut defaults = start.clone();
    for input in entries(call.get("inputs")) {
        let name = format!("inputs.{}", input.key.text);
        let default = input.node.get("default").and_then(scalar).map(|it| expressions(&it));
        defaults.variables.insert(&name, &placeholder::variable(&name, default.as_deref()));
    }
    let (directory, used) = if is_action {
        (".github/workflows", path::folder(own))
    } else {
        (path::folder(own), *own)
    };
    let spellings = OWN_REPOSITORY.map(|it| format!("{it}{used}"));
    let siblings = world.below(directory, false).map(|it| path::join(directory, it));
    let siblings = siblings.filter(|it| {
        path::is_yaml(it) && chain.len() < MAX_LEVELS && !chain.contains(&it.as_str())
    });
    let texts = siblings.filter_map(|it| Some((read_script(world.tree, &it)?, it)));
    let texts = texts.take_while(|it| budget.spend(256 + it.0.len()));
    let mut states = Vec::new();
    for (text, file) in texts.filter(|(text, _)| spellings.iter().any(|it| text.contains(it))) {
        if states.len() >= MAX_CALLS || !budget.spend(32 * text.len()) {
            break;
        }
        let caller = yaml::parse(SourceId::default(), &text).root;
        let outer = with_inputs(world, &[chain, &[file.as_str()]].concat(), &caller, start, budget);
        for levels in calls(&caller, used) {
            let turns = outer.iter().flat_map(|state| {
                let mut scope = Scope { state: state.clone(), ..Scope::default() };
                for map in levels.iter().filter_map(|it| it.as_map()) {
                    scope.enter(map, world, budget);
                }
                turns(&scope, budget)
            });
            for turn in turns.take(MAX_CALLS - states.len()) {
                // Only an action inherits the variables of its caller.
                let mut state = if is_action { turn.clone() } else { defaults.clone() };
                if is_action && text.contains("GITHUB_ENV") {
                    state.forget_literals();
                }
                let unset = entries(call.get("inputs"))
                    .iter()
                    .filter_map(|it| Some((&it.key.text, it.node.get("default")?)));
                let given = entries(levels.last().and_then(|it| it.get("with")))
                    .iter()
                    .map(|it| (&it.key.text, &it.node));
                for (key, node) in unset.chain(given) {
                    let name = format!("inputs.{key}");
                    let value = scalar(node).map(|it| turn.resolve(&expressions(&it), budget));
                    state.variables.insert(&name, &value.unwrap_or_else(placeholder::unknown));
                    let value = exact(node).map(|it| turn.resolve_exactly(&it));
                    state.set_literal(
                        &name,
                        value.as_deref().filter(|it| placeholder::is_known(it)),
                    );
                }
                states.push(state);
            }
        }
    }
    if states.is_empty() {
        return vec![defaults];
    }
    states.extend(by_hand(root, &states[0]));
    states
}

/// Returns the state of a manual run, if its defaults differ from the inputs of a `call`.
fn by_hand(workflow: &Node, call: &State) -> Option<State> {
    let mut state = None;
    for input in entries(workflow.get("on")?.get("workflow_dispatch")?.get("inputs")) {
        let name = format!("inputs.{}", input.key.text);
        let default = input.node.get("default").and_then(exact).filter(|it| !it.is_empty());
        if let Some(value) = default.filter(|it| call.literal(&name) != Some(it)) {
            let state = state.get_or_insert_with(|| call.clone());
            state.variables.insert(&name, &value);
            state.set_literal(&name, Some(&value));
        }
    }
    state
}

/// Returns each job or step of a workflow that uses the path `used`, preceded by the mappings that enclose it.
fn calls<'n>(workflow: &'n Node, used: &str) -> Vec<Vec<&'n Node>> {
    let is_call = |it: &&Node| {
        it.get("uses")
            .and_then(Node::as_text)
            .and_then(own_path)
            .is_some_and(|it| it.trim_end_matches('/') == used)
    };
    let mut found = Vec::new();
    for job in entries(workflow.get("jobs")).iter().map(|it| &it.node) {
        found.extend(is_call(&job).then(|| vec![job]));
        let steps = job.get("steps").and_then(Node::as_list).unwrap_or_default();
        found.extend(steps.iter().filter(is_call).map(|step| vec![workflow, job, step]));
    }
    found
}
