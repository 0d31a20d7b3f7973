//! `swarm-plan init`: creates `swarm-plan.toml` and `nodes.yml` from templates. Existing files are
//! kept.
//!
//! Start at `run`. `proposal` chooses the list of stacks for the settings: `stack_list` writes each candidate as
//! TOML, and `trial` checks the repository with it. `inventories` proposes the nodes, and `conflicts` finds the stacks
//! that cannot share them. With `--hook`, the command only runs `hook`.

mod conflicts;
mod hook;
mod hook_manager;
mod hook_script;
mod inventories;
mod proposal;
mod stack_list;
mod trial;

use clap::Args;
use std::collections::BTreeSet;
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};
use swarm_plan_core::source::Files;
use swarm_plan_core::value::interpolation::{Operator, substitute};
use swarm_plan_lint::deploy_tools::shell_file;
use swarm_plan_project::deploy::{self, StackDeploy};
use swarm_plan_project::repository::discovery::Project;
use swarm_plan_project::repository::disk::Disk;

use crate::cli::args::GlobalArgs;
use crate::cli::choose;
use crate::cli::error::Error;
use crate::cli::error::path_for_display;
use crate::cli::history_tip;
use crate::cli::init::inventories::ProposedInventories;
use crate::cli::init::trial::SettingsTrial;
use crate::cli::outcome::Outcome;
use crate::cli::project::{OpenProjects, SearchDepth};
use crate::cli::terminal::Terminal;
use crate::cli::write;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// Directory in which to create the files
    #[arg(default_value = ".")]
    pub folder: PathBuf,
    /// Install the Git hook that checks each commit, and create nothing else
    #[arg(long)]
    pub hook: bool,
}

const SETTINGS: &str = include_str!("swarm-plan.toml");

/// Runs `init`: creates `swarm-plan.toml` and `nodes.yml` unless they exist, and says what to do next.
///
/// The settings get a commented-out list of the stacks that discovery found, for the user to confirm. The inventory
/// gets the fewest nodes that could run those stacks, and is marked as assumed.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    // `directory_of` takes the path of a file, so any name in the folder serves.
    let folder = deploy::directory_of(Some(&args.folder.join("-")))?;
    if args.hook {
        return hook::install(&folder, terminal.out());
    }

    let mut projects = OpenProjects::new(global)?;
    let deploys = choose::below_directory(&folder, None, &mut projects).unwrap_or_default();

    let project = projects.project_containing(&folder, SearchDepth::Whole)?;
    let list = proposal::propose(project, &folder, global)?;
    // If a stack was inferred rather than known, the user is asked to review the list.
    let has_guesses = deploys.iter().any(StackDeploy::is_guessed);
    // The `given` setting lists the variables that are set at deploy time, and is proposed if the stacks need any that
    // no env file sets. Usually it is a separate suggestion above the list. In the first arm, the list needs it: while
    // discovery stays on, a listed stack that no command deploys would have those variables reported as unset. So it
    // goes inside the list, and the user uncomments both together.
    let stacks = match given(project) {
        Some(given) if has_guesses && !list.is_complete => {
            list.comment(&format!("# {given}  # variables that are set at deploy time\n"))
        }
        Some(given) => {
            format!("# Variables that are set at deploy time.\n# {given}\n\n{}", list.comment(""))
        }
        None => list.comment(""),
    };
    // The stacks come last, because a setting below `[[stacks]]` would belong to that stack.
    let settings = format!("{SETTINGS}{stacks}");
    let confirmed = SettingsTrial::run(&list.settings(), &folder, global)?.into_deploys();
    let inventories = ProposedInventories::of(deploys, confirmed, &folder);

    let out = terminal.out();
    let has_new_settings = create_or_keep(&args.folder.join("swarm-plan.toml"), &settings, out)?;
    // An existing settings file is kept, so the user has to add the list by hand.
    if has_guesses && !has_new_settings {
        writeln!(
            out,
            "to correct the inferred stacks, add these lines below the top-level settings of that file:\n\n{stacks}"
        )?;
    }
    let has_assumed_nodes = match &inventories.common {
        Some(text) => create_or_keep(&args.folder.join("nodes.yml"), text, out)?,
        None => false,
    };
    for inventory in &inventories.separate {
        create_or_keep(&args.folder.join(&inventory.name), &inventory.text, out)?;
    }

    if has_guesses {
        writeln!(
            out,
            "Next, review the stack list in swarm-plan.toml, then run `swarm-plan check`."
        )?;
    } else {
        writeln!(out, "Next, run `swarm-plan check`.")?;
    }

    if has_assumed_nodes {
        writeln!(
            out,
            "The nodes in nodes.yml are assumed. Edit them to match your swarm, or remove\nthe \
             first line of the file to confirm them."
        )?;
    }
    inventories.explain(out)?;
    if let Some(tip) = history_tip::suggestion(&folder) {
        writeln!(out, "{tip}")?;
    }
    Ok(Outcome::Clean)
}

/// Creates a file unless it exists, and says which it did. Returns whether the file is new.
fn create_or_keep(path: &Path, text: &str, out: &mut dyn Write) -> Result<bool, Error> {
    let is_new = match write::create(path, text) {
        Ok(()) => true,
        Err(error) if error.kind() == ErrorKind::AlreadyExists => false,
        Err(source) => return Err(Error::Create { path: path.to_owned(), source }),
    };

    let verb = if is_new { "wrote" } else { "kept" };
    writeln!(out, "{verb} {}", path_for_display(path))?;
    Ok(is_new)
}

/// Returns the `given` setting for the variables that the stacks need and that no env file sets, if there are any.
fn given(project: &Project) -> Option<String> {
    let mut names = BTreeSet::new();
    for stack in &project.stacks {
        let texts = stack.env_files.iter().filter_map(|it| Disk.read(&project.path(it)).ok());
        let files = texts.map(|it| shell_file::as_meant(&String::from_utf8_lossy(&it)));
        let set: BTreeSet<String> = files.flat_map(|it| it.assignments).map(|it| it.name).collect();

        let lines = lines_without_comments(&stack.files, project);
        for variable in lines.iter().flat_map(|it| substitute(it, &|_| None).uses) {
            let has_default = matches!(
                variable.operator,
                Some(Operator::DefaultIfEmpty | Operator::DefaultIfUnset)
            );
            if !has_default && !set.contains(variable.written.as_str()) {
                names.insert(variable.written);
            }
        }
    }

    (!names.is_empty()).then(|| format!("given = {}", stack_list::array(&names)))
}

/// Returns the trimmed lines of those `files` that can be read.
fn lines_without_comments(files: &[String], project: &Project) -> Vec<String> {
    let texts = files.iter().filter_map(|it| Disk.read(&project.path(it)).ok());
    let text = String::from_utf8_lossy(&texts.collect::<Vec<_>>().join(&b'\n')).into_owned();
    text.lines().map(str::trim).filter(|it| !it.starts_with('#')).map(str::to_owned).collect()
}
