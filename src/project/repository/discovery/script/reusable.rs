//! Finds the inputs with which other workflows call a reusable workflow or a composite action of GitHub.

use swarm_plan_core::limit::Limit;
use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Node};

use crate::repository::discovery::base::yaml_nodes::entries;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::script_text::OWN_REPOSITORY;
use crate::repository::discovery::script::budget::ScriptBudget;
use crate::repository::discovery::script::scalar;
use crate::repository::discovery::script::scope::{
    CommandScope, exact, replace_template_expressions, turns,
};
use crate::repository::discovery::shell::ShellState;

/// GitHub's limit for the levels of workflows that call each other.
const MAX_LEVELS: usize = 10;

/// Returns the path in a value of `uses`, unless that names another repository.
pub(super) fn own_path(uses: &str) -> Option<&str> {
    OWN_REPOSITORY.iter().find_map(|it| uses.strip_prefix(it))
}

/// Returns the states in which a reusable GitHub workflow or a composite action starts: one for each call of it in the
/// repository, with that call's inputs. If nothing calls it, the defaults apply. Any other file just gets `start`.
///
/// Such a workflow may deploy `${{ inputs.file }}`, so only the `with` of its callers shows which files are stacks.
///
/// `root` is its YAML. `chain` ends with its path, after those of the workflows that the recursion came from.
pub(super) fn with_inputs(
    world: &DiscoveryFiles,
    chain: &[&str],
    root: &Node,
    start: &ShellState,
    budget: &ScriptBudget,
) -> Vec<ShellState> {
    let workflow_call = root.get("on").and_then(|it| it.get("workflow_call"));
    let is_action = root.get("runs").is_some_and(|it| it.get("steps").is_some());
    // A workflow declares its inputs under `workflow_call`, and an action at its top level.
    let declaration = workflow_call.or(is_action.then_some(root));
    let Some((declaration, own_file)) = declaration.zip(chain.last()) else {
        return vec![start.clone()];
    };
    let defaults = with_defaults(start, declaration);

    // `uses` names an action by its directory, and a workflow by its file.
    let uses_path = if is_action { path::folder(own_file) } else { *own_file };
    // Only workflows are searched for calls, and they are all in one directory.
    let directory = if is_action { ".github/workflows" } else { path::folder(own_file) };
    let mut states = Vec::new();
    let mut callers = world.callers(directory, uses_path);
    // GitHub limits how deeply workflows can call each other. A caller that is already in the chain would be a cycle.
    callers.retain(|(file, _)| chain.len() < MAX_LEVELS && !chain.contains(&file.as_str()));
    'callers: for (file, text) in callers {
        // Parsing a caller counts towards the work limit, by a rough estimate of 32 units for each byte.
        if !budget.spend(32 * text.len()) {
            break;
        }

        // The caller can be a reusable workflow itself.
        let caller = yaml::parse(SourceId::default(), text).root;
        let caller_states =
            with_inputs(world, &[chain, &[file.as_str()]].concat(), &caller, start, budget);

        // `levels` has the mappings that enclose one call, ending with the one that has `uses`. A *turn* is the state
        // for one row of their matrix.
        for levels in calls(&caller, uses_path) {
            let passed_inputs = levels.last().and_then(|it| it.get("with"));
            let turns =
                caller_states.iter().flat_map(|state| turns_within(&levels, state, world, budget));
            for turn in turns {
                if !budget.exceeded_limits.allows(Limit::WorkflowCalls, states.len() + 1) {
                    break 'callers;
                }

                // Only an action inherits the variables of its caller.
                let mut state = if is_action { turn.clone() } else { defaults.clone() };
                // An earlier step of the caller may have changed any variable through `$GITHUB_ENV`.
                if is_action && text.contains("GITHUB_ENV") {
                    state.forget_literals();
                }
                pass_inputs(declaration, passed_inputs, &turn, &mut state, budget);
                states.push(state);
            }
        }
    }

    if states.is_empty() {
        return vec![defaults];
    }
    // With `workflow_dispatch`, a user can also start the workflow by hand, with the defaults declared there.
    // The first call supplies the other inputs.
    states.extend(state_of_manual_run(root, &states[0]));
    states
}

/// Returns `start` with a placeholder for each input that the `declaration` of a workflow or an action has.
fn with_defaults(start: &ShellState, declaration: &Node) -> ShellState {
    let mut state = start.clone();
    for input in entries(declaration.get("inputs")) {
        let name = format!("inputs.{}", input.key.text);
        let default =
            input.node.get("default").and_then(scalar).map(|it| replace_template_expressions(&it));
        state.variables.insert(&name, &placeholder::variable(&name, default.as_deref()));
    }
    state
}

/// Returns the states inside nested mappings, one for each row of their matrices.
fn turns_within(
    levels: &[&Node],
    state: &ShellState,
    world: &DiscoveryFiles,
    budget: &ScriptBudget,
) -> Vec<ShellState> {
    let mut scope = CommandScope { state: state.clone(), ..CommandScope::default() };
    for map in levels.iter().filter_map(|it| it.as_map()) {
        scope.enter(map, world, budget);
    }
    turns(&scope, budget)
}

/// Sets `inputs.NAME` in `inner`, the state in which a reusable GitHub workflow or an action starts. The values are the
/// defaults in its `declaration`, and then those that the call has `given` under `with`. Their expressions are resolved
/// in the state of the `caller`.
fn pass_inputs(
    declaration: &Node,
    given: Option<&Node>,
    caller: &ShellState,
    inner: &mut ShellState,
    budget: &ScriptBudget,
) {
    let declared = entries(declaration.get("inputs")).iter();
    let defaults = declared.filter_map(|it| Some((&it.key.text, it.node.get("default")?)));
    let given = entries(given).iter().map(|it| (&it.key.text, &it.node));

    for (key, node) in defaults.chain(given) {
        let name = format!("inputs.{key}");
        // This value helps to find files. It can have unknown parts, and ignores filters in expressions.
        let value =
            scalar(node).map(|it| caller.resolve(&replace_template_expressions(&it), budget));
        inner.variables.insert(&name, &value.unwrap_or_else(placeholder::unknown));

        // The literal can end up in a stack file, so it is set only if the whole value is certain.
        let literal = exact(node).map(|it| caller.resolve_exactly(&it));
        inner.set_literal(&name, literal.as_deref().filter(|it| placeholder::is_known(it)));
    }
}

/// Returns the state of a manual run, if its defaults differ from the inputs of a `call`.
fn state_of_manual_run(workflow: &Node, call: &ShellState) -> Option<ShellState> {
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

/// Returns the calls in a GitHub `workflow` of the reusable workflow or the action at the path `used`. Each call is a
/// list of the mappings whose `env` and matrix apply to it, ending with the job or the step that has `uses`.
fn calls<'n>(workflow: &'n Node, used: &str) -> Vec<Vec<&'n Node>> {
    let is_call = |node: &&Node| {
        let path = node.get("uses").and_then(Node::as_text).and_then(own_path);
        path.is_some_and(|it| it.trim_end_matches('/') == used)
    };

    let mut found = Vec::new();
    for job in entries(workflow.get("jobs")).iter().map(|it| &it.node) {
        // A job calls a reusable workflow, which doesn't get the `env` of the calling one.
        if is_call(&job) {
            found.push(vec![job]);
        }
        let steps = job.get("steps").and_then(Node::as_list).unwrap_or_default();
        found.extend(steps.iter().filter(is_call).map(|step| vec![workflow, job, step]));
    }
    found
}
