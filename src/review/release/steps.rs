//! The commands that deploy a stack in steps.

use indexmap::IndexSet;
use rustc_hash::FxHashMap;
use swarm_plan_core::plan::diff::{Diff, Object, Outcome};
use swarm_plan_core::plural::format_count;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::lifetime::has_health_check;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_lint::deploy_tools::command::{SOME_STACK, SuggestedCommand, SwarmSelection};
use swarm_plan_lint::deploy_tools::{DeployFlags, Tool};
use swarm_plan_lint::rules::advice::SuggestedAction;
use swarm_plan_lint::rules::shared::order::Dependencies;
use swarm_plan_project::deploy::{DeployInputs, StackDeploy, is_stdin};
use swarm_plan_project::repository::discovery::Origin;
use swarm_plan_project::repository::disk::is_handed_over;

use crate::review::order::CaptionedLines;
use crate::review::step_hazards::share_storage;
use crate::review::text::{join_abbreviated, join_at_most};

/// Docker's default `stop_grace_period`, in seconds.
const STOP_GRACE_PERIOD: i64 = 10;

/// The seconds that a node may take to hear of a removal, and to kill a task.
const STOP_MARGIN: i64 = 5;

/// The most variables that the instructions name.
const MAX_VARIABLES: usize = 12;

enum Step<'a> {
    /// Removes the services with these full names. If others take over their data, it waits for so many seconds.
    Remove { names: Vec<&'a str>, wait: Option<i64> },
    /// Deploys the services with these keys.
    Deploy(Vec<&'a str>),
}

/// Returns the instructions for deploying a stack in `steps`, followed by their caveats. Each step has the full names
/// of the services that can be updated together. The removals of `--prune` become an extra first step.
///
/// The instructions are commands if possible. If those would not do what the real deploy does, as when a script renders
/// the files first, the order is given in words.
pub(super) fn describe(
    steps: &[Vec<&str>],
    diff: &Diff,
    dependencies: &Dependencies,
    stack: &Stack,
    inputs: &DeployInputs,
) -> Vec<CaptionedLines> {
    let keys_by_name: FxHashMap<&str, &str> =
        diff.specs.services.iter().map(|(key, it)| (&*it.name, &**key)).collect();
    let updates = steps.iter().map(|step| {
        Step::Deploy(step.iter().filter_map(|it| keys_by_name.get(it).copied()).collect())
    });
    let steps: Vec<Step> = removal(diff).into_iter().chain(updates).collect();

    let deploy = &inputs.deploy;
    // A single step usually needs no instructions beyond "deploy it as usual". That advice is withheld if a service of
    // the stack is failing, because a deploy of the whole stack would also write to that one.
    let has_outage = diff.running.services_of(diff.name).any(|(_, it)| it.is_failing());
    let listing = match obstacle_to_commands(deploy, stack) {
        // Plain commands do what the deploy does, and it supplies no values. They can be pasted as they are, so they
        // are printed even for a single step.
        None if !supplies_values(deploy, stack) => for_terminal(&steps, diff, stack, deploy),
        _ if steps.len() == 1 && !has_outage => {
            format!("{} needs only one step, so deploy it as usual.", deploy.label()).into()
        }
        // The commands work, but only with the variables that the deploy sets.
        None => for_script(&steps, diff, stack, deploy),
        Some(reason) => in_words(&steps, diff, deploy, &reason),
    };
    let caveats = costs_of_removal(diff).into_iter().chain(caveat(diff, dependencies));
    [listing].into_iter().chain(caveats.map(CaptionedLines::from)).collect()
}

/// Returns a sentence for each pruned service whose removal costs a route or data.
fn costs_of_removal(diff: &Diff) -> Vec<String> {
    let pruned = diff.changes().filter(|it| it.outcome == Outcome::Delete);

    let mut sentences = Vec::new();
    for service in pruned.filter_map(|it| diff.running.service(&it.name)) {
        let action = SuggestedAction::Remove(&service.spec, diff.specs);
        if !action.losses().is_empty() {
            sentences.push(
                action
                    .sentence_with_caveats(format!("The first step removes {}", service.spec.name))
                    + ".",
            );
        }
    }
    sentences
}

/// Returns the step that does the work of `--prune`, which Docker does before anything else.
fn removal<'a>(diff: &'a Diff) -> Option<Step<'a>> {
    let pruned =
        diff.changes().filter(|it| it.object == Object::Service && it.outcome == Outcome::Delete);
    let names: Vec<&str> = pruned.map(|it| it.name.as_str()).collect();

    // `docker service rm` returns while the tasks still stop.
    let specs = names.iter().filter_map(|it| diff.running.service(it)).map(|it| &it.spec);
    let with_heir =
        specs.filter(|old| diff.specs.services.values().any(|new| share_storage(old, new)));
    let wait = with_heir.map(seconds_to_stop).max();

    (!names.is_empty()).then_some(Step::Remove { names, wait })
}

/// Returns the time after which the tasks of a removed service are gone.
fn seconds_to_stop(spec: &ServiceSpec) -> i64 {
    let nanoseconds = spec.task_template.container_spec.stop_grace_period;
    nanoseconds.map_or(STOP_GRACE_PERIOD, |it| it.max(0) / 1_000_000_000) + STOP_MARGIN
}

fn in_words(steps: &[Step], diff: &Diff, deploy: &StackDeploy, reason: &str) -> CaptionedLines {
    let shown = |key: &&str| match diff.specs.services.get(*key) {
        Some(spec) => diff.specs.facts.shown_key(&spec.name, key).to_owned(),
        None => (*key).to_owned(),
    };
    let lines = steps.iter().zip(1..).map(|(step, number)| match step {
        Step::Remove { names, .. } => format!("{number}. the removal of {}", names.join(", ")),
        Step::Deploy(keys) => {
            format!("{number}. {}", keys.iter().map(shown).collect::<Vec<_>>().join(", "))
        }
    });

    let label = deploy.label();
    CaptionedLines {
        text: format!(
            "There are no commands for {label}, because {reason}. `swarm-plan config --only SERVICES` prints the \
             stack file for one step. Deploy its changes in this order, and wait for each step:"
        ),
        lines: lines.collect(),
    }
}

/// Returns the steps as one shell command, joined by `&&`, and the sentence that introduces it.
///
/// A step prints the stack with `--only` its services, and pipes that to Docker. The `&&` keeps later steps from
/// running after a failure.
fn for_terminal(
    steps: &[Step],
    diff: &Diff,
    stack: &Stack,
    deploy: &StackDeploy,
) -> CaptionedLines {
    // If the stack's name is a guess and no swarm confirms it, the commands have the variable `STACK` in its place.
    let is_guessed = stack.unknown.name && !diff.running.is_real_swarm();
    let name = (!is_guessed).then_some(diff.name);
    let guessed_name = is_guessed.then_some(diff.name);

    let mut lines = Vec::new();
    for (index, step) in steps.iter().enumerate() {
        let is_last = index + 1 == steps.len();
        let separator = if is_last { "" } else { " &&" };
        match step {
            // `docker service rm` returns while the tasks still stop. If a service of the deploy uses the same storage,
            // `wait` has the seconds that they need.
            Step::Remove { names, wait } => {
                let wait = wait.map_or_default(|it| format!(" && sleep {it}"));
                lines
                    .push(format!("{}{wait}{separator}", remove_part(deploy, names, guessed_name)));
            }
            Step::Deploy(keys) => {
                lines.push(format!(
                    "{} |",
                    print_stack(deploy).option("--only", &keys.join(",")).arguments(name)
                ));
                lines.push(format!("  {}{separator}", deploy_part(deploy, name)));
            }
        }
    }

    let unknown = Vec::from_iter(&stack.unknown_variables);
    let export = if unknown.is_empty() {
        String::new()
    } else {
        format!("export {}, then ", join_abbreviated(&unknown))
    };
    let set = if is_guessed { "set STACK to its name, then " } else { "" };
    let label = deploy.label();

    CaptionedLines {
        text: format!(
            "To deploy {label} in {}, {set}{export}run:",
            format_count(steps.len(), "step")
        ),
        lines,
    }
}

/// Returns the steps for a deploy that sets the variables of the stack. Each command has its own line, so that it also
/// works in PowerShell, a Makefile or a pipeline.
fn for_script(steps: &[Step], diff: &Diff, stack: &Stack, deploy: &StackDeploy) -> CaptionedLines {
    // If the stack's name is a guess and no swarm confirms it, the commands have the variable `STACK` in its place.
    let is_guessed = stack.unknown.name && !diff.running.is_real_swarm();
    let name = (!is_guessed).then_some(diff.name);

    let mut lines = Vec::new();
    for step in steps {
        match step {
            // `docker service rm` returns while the tasks still stop. If a service of the deploy uses the same storage,
            // `wait` has the seconds that they need.
            Step::Remove { names, wait } => {
                lines.push(remove_part(deploy, names, is_guessed.then_some(diff.name)).to_string());
                lines.extend(wait.map(|seconds| format!("sleep {seconds}")));
            }
            Step::Deploy(keys) => {
                let print = print_stack(deploy).option("--only", &keys.join(",")).arguments(name);
                lines.push(format!("{print} | {}", deploy_part(deploy, name)));
            }
        }
    }

    let script = deploy.script().unwrap_or("your deploy");
    let set = if is_guessed { "set STACK to its name, and " } else { "" };
    CaptionedLines {
        text: format!(
            "To deploy {} in {}, {set}export the variables that {script} sets ({}). Then run these commands \
             in order, and stop if one fails:",
            deploy.label(),
            format_count(steps.len(), "step"),
            join_at_most(&variable_names(stack), MAX_VARIABLES, "and")
        ),
        lines,
    }
}

/// Returns the names of the variables that a stack takes from its deploy. Those with a default come first, because a
/// step would use the default without any complaint.
fn variable_names(stack: &Stack) -> Vec<&str> {
    let (with_default, others): (Vec<_>, Vec<_>) =
        stack.variables.iter().partition(|it| it.has_default);
    let interpolated = with_default.into_iter().chain(others).map(|it| it.name.as_str());

    let environment = stack.services.iter().flat_map(|it| &it.environment);
    let passed = environment.filter(|it| it.from_shell || it.value.is_none());
    let names: IndexSet<&str> =
        passed.map(|it| it.name.value.as_str()).chain(interpolated).collect();
    names.into_iter().collect()
}

/// Returns the command that removes services. The variable `STACK` replaces the name of a `guessed_stack`.
fn remove_part(
    deploy: &StackDeploy,
    names: &[&str],
    guessed_stack: Option<&str>,
) -> SuggestedCommand {
    let swarm = deploy.swarm_selection().cloned().unwrap_or_default();

    let mut command = SuggestedCommand::docker(&swarm, "service rm").behind(sudo(deploy));
    for name in names {
        command = command.service(name, guessed_stack);
    }
    command
}

/// Whether the stack uses values that only its real deploy provides.
fn supplies_values(deploy: &StackDeploy, stack: &Stack) -> bool {
    let method = &deploy.source.method;
    let loads_files =
        !deploy.source.sourced_env_files.is_empty() || !method.loaded_env_files.files.is_empty();
    let has_outside_values =
        !deploy.source.deploy_time_variables.is_empty() || !stack.unknown_variables.is_empty();
    let script_may_set_values = deploy.script().is_some() && has_outside_values;
    let gives_values = loads_files || !method.variables.is_empty() || script_may_set_values;

    gives_values && !variable_names(stack).is_empty()
}

/// Returns the reason why plain commands would not do what the real deploy does.
///
/// For example, if `deploy.sh` renders the stack file first, a command that reads the file directly would deploy
/// something else. The result is then "deploy.sh prepares its files".
fn obstacle_to_commands(deploy: &StackDeploy, stack: &Stack) -> Option<String> {
    let method = &deploy.source.method;
    let script = deploy.script();

    // Docker gets something other than these files as they are here: they may be rewritten or merged with others, pass
    // through `docker stack config`, need env files that only the deploy has, or be read from another directory.
    let prepares_files = !stack.unknown.reaches_docker_unchanged()
        || method.interpolates_twice
        || !stack.files_elsewhere.is_empty()
        || method.working_dir.is_some();
    // A script deploys the stack, but to no swarm that a command could name: none is selected, or only the placeholder
    // for an SSH host.
    let runs_elsewhere = matches!(deploy.source.origin, Some(Origin::Deployed { .. }))
        && script.is_some()
        && deploy.swarm_selection().is_none_or(|it| **it == SwarmSelection::some_ssh_host());
    let mut files = deploy.source.files.iter().chain(&deploy.source.env_files);

    // The first reason that applies is given. A substitution marker is a text such as `__TAG__`, which a script
    // replaces.
    let action = if method.tool() != Tool::Docker {
        "deploys it through another tool"
    } else if !stack.unknown.substitution_markers.is_empty() {
        "supplies its values"
    } else if prepares_files {
        "prepares its files"
    } else if method.removal.is_some() {
        "removes it first"
    } else if runs_elsewhere {
        "deploys it from another machine"
    } else if files.any(|it| is_stdin(it) || is_handed_over(it)) {
        return Some("a pipe can be read only once".to_owned());
    } else {
        return None;
    };

    Some(format!("{} {action}", script.unwrap_or("its deploy")))
}

/// Returns the start of the command that prints the services of one step.
fn print_stack(deploy: &StackDeploy) -> SuggestedCommand {
    SuggestedCommand::swarm_plan(SwarmSelection::DEFAULT, "config")
        .stack_files(&deploy.source.files)
        .env_files(&deploy.source.env_files)
}

/// Returns the command that deploys its input, and waits for it. With `--prune`, it would remove all other services.
fn deploy_part(deploy: &StackDeploy, name: Option<&str>) -> String {
    let swarm = deploy.swarm_selection().cloned().unwrap_or_default();
    let docker = SuggestedCommand::deploy(&swarm, DeployFlags { prune: None, ..deploy.flags() })
        .text("-c -");
    let docker = match name {
        Some(name) => docker.argument(name),
        None => docker.text(SOME_STACK),
    };
    // `watch` reads the Docker socket too, so it needs the same rights as the deploy that it starts.
    let watch = SuggestedCommand::swarm_plan(SwarmSelection::DEFAULT, "watch").behind(sudo(deploy));
    format!("{watch} -- {docker}")
}

/// Returns the `sudo` of the deploy script, unless this run reaches the swarm through the user's own host or context.
fn sudo(deploy: &StackDeploy) -> &[String] {
    let has_own_access = deploy
        .swarm_selection()
        .is_some_and(|it| it.is_read && (it.host.is_some() || it.context.is_some()));
    if has_own_access { &[] } else { &deploy.source.method.sudo }
}

/// Returns a sentence about the members of a cluster whose steps can end too early.
fn caveat(diff: &Diff, dependencies: &Dependencies) -> Option<String> {
    let restarted =
        diff.changes().filter(|it| it.object == Object::Service && it.outcome == Outcome::Restart);
    let members = restarted
        .filter(|it| dependencies.is_member(&it.name))
        .filter_map(|it| diff.specs.services.get(it.key.as_ref()?));

    let is_unchecked = |spec: &&ServiceSpec| {
        !has_health_check(spec) && spec.update_config.iter().all(|it| it.monitor == 0)
    };
    let unchecked: Vec<_> =
        members.filter(is_unchecked).map(|it| diff.specs.facts.shown_name(&it.name)).collect();
    if unchecked.is_empty() {
        return None;
    }

    Some(format!(
        "Without a health check, a step can end before its member is ready. Give {} an \
         `update_config.monitor` that outlasts the start.",
        join_abbreviated(&unchecked)
    ))
}
