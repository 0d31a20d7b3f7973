//! Decides for which stacks it is not known what Docker really gets.

use swarm_plan_core::stack::unknown::UnknownDeployment;
use swarm_plan_lint::analysis::gaps::{FileGap, GapWeight};

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::route::DeployRoute;
use crate::repository::discovery::base::stack_definition::Origin;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::script_facts::{DeployCommand, StackFileArgument};
use crate::repository::discovery::resolving::deploy_gap::DeployGap;
use crate::repository::discovery::resolving::deploy_gaps::{DeployGaps, may_name};
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;
use crate::repository::discovery::resolving::resolve::is_arbitrary;

/// The endings of programs of which only the deploy command is read. The strings of a `package.json` or a
/// `Jenkinsfile` are whole steps instead.
const PROGRAMS: [&str; 12] =
    ["cjs", "cs", "exs", "go", "js", "mjs", "php", "pl", "py", "rake", "rb", "ts"];

/// Records for each stack why Docker might get something other than the files that are checked. For example, if
/// `deploy.sh` deploys an `out.yml` of unknown origin, that may be an edited version of a guessed `stack.yml`. If
/// the command clearly belongs to that stack, its `--prune` applies too.
///
/// The `unfollowed` commands led to no stack. `gaps` say which files they read, and `given_up` has the lines that are
/// reported as not followed.
pub(crate) fn record(
    unfollowed: &DeployGaps,
    gaps: &[DeployGap],
    given_up: &[FileGap],
    stacks: &mut [DiscoveredStack],
) {
    // A command that deploys a file of unknown origin might deploy a processed version of any guessed stack. That
    // is not so for `-c "$1"`, which passes a file on as it is.
    let mut without_source = unfollowed.commands.to_vec();
    without_source.retain(|it| !passes_any_file(it) && lacks_source(it, gaps, given_up));
    let without_source = DeployGaps {
        commands: &without_source,
        entries_by_files: unfollowed.entries_by_files.clone(),
    };

    for DiscoveredStack { stack, facts, .. } in stacks {
        facts.unknown.deployment = match (&stack.from, facts.evidence) {
            // No command names these files (`Origin::Look`). With several, as for `stack.yml` and `stack.prod.yml`,
            // even their combination is a guess.
            (Origin::Look, DeployEvidence::Resembles) if stack.files.len() > 1 => {
                Some(UnknownDeployment::GuessedMerge)
            }
            // A single guessed file is in doubt only if some command might deploy a processed version of it.
            (Origin::Look, DeployEvidence::Resembles) => {
                let deploy_of_copy = deploy_of_generated_copy(unfollowed, gaps, &stack.files);
                // Rules need that command's `--prune`, with which a renamed service can take over the old one's ports.
                if deploy_of_copy.is_some_and(|it| it.method.flags().prune == Some(true)) {
                    facts.method.flags.prune = Some(true);
                }
                match deploy_of_copy {
                    Some(command) => Some(UnknownDeployment::GeneratedCopy(command.path.clone())),
                    None => without_source
                        .that_might_deploy(&stack.files)
                        .next()
                        .map(|it| UnknownDeployment::UnfollowedDeploy(it.path.clone())),
                }
            }
            // Of a program such as `deploy.py`, only the deploy command is read, so the rest might edit the files.
            // But if a script deploys them too, Docker gets them as they are.
            (Origin::Deployed { path, .. }, _)
                if is_program(path) && facts.routes.iter().all(starts_in_program) =>
            {
                Some(UnknownDeployment::UnfollowedDeploy(path.clone()))
            }
            // `resolve` has recorded one for a template whose rendering it could not follow.
            _ => facts.unknown.deployment.take(),
        };
    }
}

/// Whether a deploy `command` is reported as not followed, and is not known to read any file of the repository.
fn lacks_source(command: &DeployCommand, gaps: &[DeployGap], given_up: &[FileGap]) -> bool {
    // A command can be reached in several ways. It is given up if none leads to a file, or if it exceeds a limit.
    let is_given_up =
        given_up.iter().any(|it| it.path == command.path && it.line == Some(command.line));
    // It must not read any file of the repository, not even a template from which its input is made.
    let mut its_gaps =
        gaps.iter().filter(|it| it.script == command.path && it.line == command.line);
    is_given_up && its_gaps.all(|it| it.reads.is_empty())
}

/// Returns the `unfollowed` command that seems to name the first of a stack's `files`, but deploys something else.
///
/// That can be the `ready/shop.yml` that a program makes from `stacks/shop.yml`, or a `stack.yml` that is first
/// generated again from `stack.yml.in`. `gaps` say which files each command reads.
fn deploy_of_generated_copy<'a>(
    unfollowed: &DeployGaps<'a>,
    gaps: &[DeployGap],
    files: &[String],
) -> Option<&'a DeployCommand> {
    let file = files.first()?;
    let gap = gaps.iter().find(|it| it.reads.contains(file))?;
    let mut commands = unfollowed
        .that_might_deploy(files)
        .filter(|it| it.path == gap.script && it.line == gap.line);
    commands.find(|it| it.paths().any(|deployed| path::name(deployed) == path::name(file)))
}

/// Decides which of the deploy commands that could not be followed hide a whole stack. Their gaps in `given_up` get the
/// weight `Stack`, so that the summary counts a stack that was not checked.
///
/// The others probably deploy one of the discovered `stacks`, or of the `entries` in the settings, which are checked
/// anyway. `unresolved` has the commands that led to no stack, and `gaps` the files that they read.
pub(crate) fn weigh_lost_commands(
    unresolved: &[&DeployCommand],
    gaps: &[DeployGap],
    stacks: &[DiscoveredStack],
    entries: &[DiscoveredStack],
    given_up: &mut [FileGap],
) {
    for unchecked in given_up {
        let is_here = |path: &str, line| unchecked.path == path && unchecked.line == Some(line);
        let reads: Vec<_> = gaps
            .iter()
            .filter(|it| is_here(&it.script, it.line))
            .flat_map(|it| &it.reads)
            .collect();
        // A checked stack has a file that the command reads, or fits the command's name or paths.
        let is_covered = |command: &DeployCommand| {
            stacks.iter().any(|it| {
                it.stack.files.iter().any(|file| reads.contains(&file)) || might_deploy(command, it)
            }) || entries.iter().any(|it| may_name(command, it))
        };

        let commands: Vec<_> = unresolved.iter().filter(|it| is_here(&it.path, it.line)).collect();
        // A gap without such a command is about something else, such as a script that exceeded a limit.
        if !commands.is_empty() && !commands.iter().any(|it| is_covered(it)) {
            unchecked.weight = GapWeight::Stack;
        }
    }
}

/// Whether a command whose file was not found might deploy a stack that was `found` in another way.
fn might_deploy(command: &DeployCommand, found: &DiscoveredStack) -> bool {
    let DiscoveredStack { stack, facts, .. } = found;
    let name = command.name.as_deref().and_then(placeholder::settled);
    // If both stack names are known, they decide.
    if let Some((deployed, own)) = name.as_deref().zip(stack.name.as_deref()) {
        return deployed == own;
    }

    // An entry of the settings counts as `Deployed` too, but only a command gives a stack a route.
    let has_own_command = facts.evidence == DeployEvidence::Deployed && !facts.routes.is_empty();
    // A file name with a variable, such as `$APP.yml`, can be any.
    let fits_path = |deployed: &str| {
        let file_name = path::name(deployed);
        !placeholder::is_known(file_name)
            || stack.files.iter().any(|it| path::name(it) == file_name)
    };
    // `docker stack deploy -c "$1" "$2"` can deploy any stack.
    let is_generic = name.is_none() && passes_any_file(command);
    // Any other command is attributed only to a stack that no script or tool deploys, and whose files it can name.
    is_generic || (!has_own_command && command.paths().all(|it| fits_path(it)))
}

fn is_program(file: &str) -> bool {
    file.rsplit_once('.').is_some_and(|(_, ending)| PROGRAMS.contains(&ending))
}

fn starts_in_program(route: &DeployRoute) -> bool {
    route.run.rsplit_once(':').is_some_and(|(file, _)| is_program(file))
}

/// Whether a script gives Docker whichever file its caller names, as with `-c "$1"`.
fn passes_any_file(command: &DeployCommand) -> bool {
    let is_argument = |wanted: &StackFileArgument| matches!(wanted, StackFileArgument::File(it) if is_arbitrary(&it.path));
    !is_program(&command.path) && !command.files.is_empty() && command.files.iter().all(is_argument)
}
