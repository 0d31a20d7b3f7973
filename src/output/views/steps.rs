//! The commands that deploy a stack in steps.

use rustc_hash::FxHashMap;
use swarm_plan_core::plan::diff::{Diff, Object, Outcome};
use swarm_plan_core::plural::count;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::lifetime::has_health_check;

use crate::deploy::{Inputs, StackDeploy, is_stdin};
use crate::deployers::command::{Command, SwarmSelection};
use crate::deployers::{Flags, Tool};
use crate::output::few;
use crate::output::views::order::Listing;
use crate::repository::disk::is_handed_over;
use crate::repository::project::Origin;
use crate::rules::order::Dependencies;

/// Stands for a guessed name, under which a deploy could create a second stack. A shell stops if it is unset.
const SOME_STACK: &str = "\"${STACK:?}\"";

/// Returns the commands for the `steps`, which have the full names of services, and what the commands leave to the
/// user. If only a script or a tool can deploy the stack, returns the order in words.
pub(super) fn describe(
    steps: &[Vec<&str>],
    diff: &Diff,
    dependencies: &Dependencies,
    stack: &Stack,
    inputs: &Inputs,
) -> Vec<Listing> {
    let (deploy, label) = (&inputs.deploy, inputs.deploy.label());
    let keys: FxHashMap<&str, &str> =
        diff.specs.services.iter().map(|(key, it)| (&*it.name, &**key)).collect();
    let keys = steps
        .iter()
        .map(|step| step.iter().filter_map(|it| keys.get(it).copied()).collect::<Vec<_>>());
    let mut listings = vec![if let Some(reason) = obstacle(deploy, stack) {
        Listing {
            text: format!(
                "There are no commands for {label}, because {reason}. Deploy its changes in this order, and wait for each step:"
            ),
            lines: keys
                .enumerate()
                .map(|(at, it)| format!("{}. {}", at + 1, it.join(", ")))
                .collect(),
        }
    } else {
        let is_guessed = stack.unknown.name && !diff.running.is_whole;
        let name = (!is_guessed).then_some(diff.name);
        let mut lines = Vec::new();
        for (at, keys) in keys.enumerate() {
            let link = if at + 1 < steps.len() { " &&" } else { "" };
            lines.push(format!("{} |", print_part(deploy, name, &keys)));
            lines.push(format!("  {}{link}", deploy_part(deploy, name)));
        }
        let unknown = Vec::from_iter(&stack.unknown_variables);
        let export = if unknown.is_empty() {
            String::new()
        } else {
            format!("export {}, then ", few(&unknown))
        };
        let set = if is_guessed { "set STACK to its name, then " } else { "" };
        Listing {
            text: format!("To deploy {label} in {}, {set}{export}run:", count(steps.len(), "step")),
            lines,
        }
    }];
    listings.extend(caveats(diff, dependencies).into_iter().map(Listing::from));
    listings
}

/// Returns the reason why plain commands would not do what the real deploy does.
fn obstacle(deploy: &StackDeploy, stack: &Stack) -> Option<String> {
    let (method, script) = (&deploy.method, deploy.script());
    let mut variables = stack.services.iter().flat_map(|it| &it.environment);
    let takes_values =
        !stack.variables.is_empty() || variables.any(|it| it.from_shell || it.value.is_none());
    let gives_values = !deploy.sourced.is_empty()
        || !method.variables.is_empty()
        || !method.loaded.files.is_empty()
        || script.is_some() && !(deploy.given.is_empty() && stack.unknown_variables.is_empty());
    let action = if method.tool() != Tool::Docker {
        "deploys it through another tool"
    } else if takes_values && gives_values || !stack.unknown.marks.is_empty() {
        "supplies its values"
    } else if !stack.unknown.is_final()
        || method.interpolates_twice
        || !stack.files_elsewhere.is_empty()
        || method.working_dir.is_some()
    {
        "prepares its files"
    } else if method.removal.is_some() {
        "removes it first"
    } else if matches!(deploy.from, Some(Origin::Deployed { .. }))
        && script.is_some()
        && deploy.swarm().is_none()
    {
        "deploys it from another machine"
    } else if deploy
        .files
        .iter()
        .chain(&deploy.env_files)
        .any(|it| is_stdin(it) || is_handed_over(it))
    {
        return Some("a pipe can be read only once".to_owned());
    } else {
        return None;
    };
    Some(format!("{} {action}", script.unwrap_or("its deploy")))
}

/// Returns the command that prints the services with these keys. `name` is that of the stack, if it is known.
fn print_part(deploy: &StackDeploy, name: Option<&str>, keys: &[&str]) -> Command {
    let files = deploy.files.iter().map(|it| ("-c", it));
    let files = files.chain(deploy.env_files.iter().map(|it| ("--env-file", it)));
    let command = Command::swarm_plan(SwarmSelection::DEFAULT, "config");
    let command =
        files.fold(command, |it, (option, path)| it.option(option, &path.to_string_lossy()));
    command.option("--only", &keys.join(",")).arguments(name)
}

/// Returns the command that deploys its input, and waits for it. With `--prune`, it would remove all other services.
fn deploy_part(deploy: &StackDeploy, name: Option<&str>) -> String {
    let swarm = deploy.swarm().cloned().unwrap_or_default();
    let docker = Command::deploy(&swarm, Flags { prune: None, ..deploy.flags() }).text("-c -");
    let docker = match name {
        Some(name) => docker.argument(name),
        None => docker.text(SOME_STACK),
    };
    format!("{} -- {docker}", Command::swarm_plan(SwarmSelection::DEFAULT, "watch"))
}

/// Returns a sentence for each thing that steps alone do not achieve.
fn caveats(diff: &Diff, dependencies: &Dependencies) -> Vec<String> {
    let with = |outcome| {
        diff.changes().filter(move |it| it.object == Object::Service && it.outcome == outcome)
    };
    let members = with(Outcome::Restart).filter(|it| dependencies.is_member(&it.name));
    let unchecked: Vec<&String> = (members
        .filter_map(|it| diff.specs.services.get(it.key.as_ref()?)))
    .filter(|it| !has_health_check(it) && it.update_config.iter().all(|it| it.monitor == 0))
    .map(|it| &it.name)
    .collect();
    let pruned: Vec<&String> = with(Outcome::Delete).map(|it| &it.name).collect();
    let mut sentences = Vec::new();
    if !unchecked.is_empty() {
        sentences.push(format!(
            "Without a health check, a step can end before its member is ready. Give {} an \
             `update_config.monitor` that outlasts the start.",
            few(&unchecked)
        ));
    }
    if !pruned.is_empty() {
        sentences.push(format!("No step removes {}.", few(&pruned)));
    }
    sentences
}
