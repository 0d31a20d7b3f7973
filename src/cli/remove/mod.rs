//! `swarm-plan remove`: deletes the entry of a stack from `swarm-plan.toml`, or excludes a file there.

mod no_effect;

use std::path::{Path, PathBuf};
use std::sync::Arc;

use clap::Args;
use indexmap::IndexSet;
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_project::deploy::{self, full_path, relativize_path};
use swarm_plan_project::repository::discovery::{
    Origin, Project, SettingsFile, StackDefinition, name_of,
};

use crate::cli::args::GlobalArgs;
use crate::cli::choose::{self, with_quoted_commas};
use crate::cli::error::{Error, path_for_display};
use crate::cli::outcome::Outcome;
use crate::cli::project::{OpenProjects, SearchDepth};
use crate::cli::settings_edit::{SettingsDocument, layout, print_excerpt, print_sentences};
use crate::cli::settings_entry::SettingsEntry;
use crate::cli::terminal::Terminal;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// Name of a listed stack, or a file or `DIRECTORY/` that is not deployed
    #[arg(value_name = "STACK|FILE")]
    pub target: String,
    /// Stack file of the entry, if several have the name. Repeat for each file
    #[arg(short = 'c', long = "compose-file", value_name = "FILE", value_delimiter = ',')]
    pub files: Vec<PathBuf>,
    /// Env file of the entry, if several have the name
    #[arg(long = "env-file", value_name = "FILE")]
    pub env_files: Vec<PathBuf>,
    /// Print the change without writing it
    #[arg(long)]
    pub dry_run: bool,
}

/// An edit of the settings that is not saved yet.
struct Removal {
    document: SettingsDocument,
    /// What happens to the settings, and the TOML that this is about. `None` if they stay as they are.
    change: Option<(Change, String)>,
    /// The sentences about what is checked afterwards.
    consequences: Vec<String>,
}

#[derive(Clone, Copy)]
enum Change {
    DeletesEntry,
    ExcludesFile,
}

/// Runs `swarm-plan remove`, which edits only `swarm-plan.toml`. `remove shop` deletes the `[[stacks]]` entry with that
/// name, and `remove old/stack.yml` adds the path to `exclude`.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let mut projects = OpenProjects::new(global)?;
    let files: Vec<_> = with_quoted_commas(&args.files).iter().map(|it| full_path(it)).collect();
    let all_settings = all_settings(files.first(), &mut projects)?;
    let entries: Vec<_> = all_settings.iter().flat_map(|it| SettingsEntry::all(it)).collect();

    let namesakes: Vec<_> = entries.iter().copied().filter(|it| it.name() == args.target).collect();
    // `-c` and `--env-file` choose among entries, so with them the target is not taken for a path.
    let has_selectors = !files.is_empty() || !args.env_files.is_empty();
    let mut removal = if !namesakes.is_empty() {
        delete_entry(select(&namesakes, &files, args)?, global)?
    } else if is_path(&args.target) && !has_selectors {
        exclude(Path::new(&args.target), &entries, &mut projects, global)?
    } else {
        return Err(no_entry(&args.target, &mut projects));
    };

    if args.dry_run {
        removal.consequences.push("Nothing was written, because of `--dry-run`.".to_owned());
    } else if removal.change.is_some() {
        removal.document.save()?;
    }
    if !global.quiet {
        removal.print(args.dry_run, terminal)?;
    }
    Ok(Outcome::Clean)
}

/// Whether an argument is a path. A directory needs a `/`, because `shop` is also the name of its stack.
fn is_path(word: &str) -> bool {
    word.contains(['/', std::path::MAIN_SEPARATOR]) || choose::is_file(Path::new(word))
}

/// Returns the settings files in which to look for the entry to remove, each once: the one for the starting directory,
/// and those that list any stack of its repository.
///
/// The starting directory is that of `file`, the absolute path of the first `-c`, or else the current one.
fn all_settings(
    file: Option<&PathBuf>,
    projects: &mut OpenProjects,
) -> Result<Vec<Arc<SettingsFile>>, Error> {
    let start = deploy::directory_of(file.map(PathBuf::as_path))?;
    let project = projects.project_containing(&start, SearchDepth::Whole)?;
    let with_entries = project.stacks.iter().filter_map(|it| match &it.from {
        Origin::Settings { path, .. } => project.path(path).parent().map(Path::to_owned),
        _ => None,
    });
    let folders: IndexSet<_> = [start].into_iter().chain(with_entries).collect();

    let mut all: Vec<Arc<SettingsFile>> = Vec::new();
    for folder in folders {
        let settings = projects.settings(&folder)?;
        all.extend(settings.filter(|new| all.iter().all(|it| it.path != new.path)));
    }
    Ok(all)
}

/// Picks the entry to delete from the `namesakes`, which all have the name that the user typed. `files`, the absolute
/// paths of `-c`, and `--env-file` narrow the choice. Fails with advice unless exactly one entry remains.
fn select<'s>(
    namesakes: &[SettingsEntry<'s>],
    files: &[PathBuf],
    args: &Arguments,
) -> Result<SettingsEntry<'s>, Error> {
    let env_files: Vec<_> = args.env_files.iter().map(|it| full_path(it)).collect();
    let mut matches = namesakes.to_vec();
    matches.retain(|it| files.is_empty() || it.files() == files);
    // No option says "without env files", so `-c` alone selects such an entry if there is one.
    let means_no_env_files =
        !files.is_empty() && matches.iter().any(|it| it.env_files().is_empty());
    if !env_files.is_empty() || means_no_env_files {
        matches.retain(|it| it.env_files() == env_files);
    }

    let name = &args.target;
    let commands = |entries: &[SettingsEntry]| -> IndexSet<String> {
        entries.iter().map(|it| format!("\n  {}", it.remove_command_among(namesakes))).collect()
    };
    let message = match (&matches[..], commands(&matches)) {
        ([only], _) => return Ok(*only),
        ([], _) => format!(
            "no entry `{name}` has these files; did you mean one of these?{}",
            String::from_iter(commands(namesakes))
        ),
        // The entries all have the same `remove` command, so no option can tell them apart.
        ([first, ..], commands) if commands.len() == 1 => format!(
            "{} entries `{name}` have the same files and env files; delete one in {}:{}",
            matches.len(),
            path_for_display(&relativize_path(first.settings.path.clone())),
            first.line()
        ),
        (_, commands) => format!(
            "{} entries are called `{name}`; choose one:{}",
            matches.len(),
            String::from_iter(commands)
        ),
    };
    Err(Error::usage(message))
}

/// Returns the error for `remove NAME` if the settings have no entry with that name. If a discovered stack or a
/// directory has the name, the error gives the command that excludes it.
fn no_entry(name: &str, projects: &mut OpenProjects) -> Error {
    let stacks = match choose::named(Path::new(name), projects) {
        Ok(stacks) => stacks,
        Err(error) => return error,
    };
    let with_name = stacks.iter().filter(|it| it.stack_name() == name || it.label() == name);
    // The last file is usually the most specific one, as in `-c base.yml -c prod.yml`.
    let files = with_name.filter_map(|it| it.source.files.last());
    let commands: IndexSet<_> =
        files.map(|it| format!("`{}`", SuggestedCommand::remove_file(it))).collect();

    if !commands.is_empty() {
        let commands = Vec::from_iter(commands).join(" and ");
        Error::usage(format!(
            "`{name}` has no entry of its own; to stop checking it, run {commands}"
        ))
    } else if Path::new(name).is_dir() {
        let command = SuggestedCommand::remove_file(Path::new(&format!("{name}/")));
        Error::usage(format!(
            "no entry is called `{name}`; to exclude the directory, run `{command}`"
        ))
    } else {
        choose::unknown(name, projects)
    }
}

/// Deletes an `entry` from its settings, without saving them, and says whether its stack is still checked afterwards.
fn delete_entry(entry: SettingsEntry, global: &GlobalArgs) -> Result<Removal, Error> {
    let mut document = SettingsDocument::open(entry.settings.path.clone())?;
    let removed = document.remove_entry(entry.index)?;

    // Search again with the edited settings, because discovery can find the stack without its entry.
    let mut projects = OpenProjects::with_settings(&document.text(), document.folder(), global)?;
    let project = &*projects.project_containing(document.folder(), SearchDepth::Whole)?;
    // The last file stands for the stack, because it is usually the most specific, as in `base.yml` with `prod.yml`.
    let last_file = entry.files().pop().unwrap_or_default();
    let mut consequences: IndexSet<_> =
        project.stacks_with(&last_file).filter_map(|it| still_found(it, project)).collect();
    // A file that does not exist was not checked before either.
    if project.stacks_with(&last_file).next().is_none() && last_file.is_file() {
        consequences.insert(format!("{} is no longer checked.", shown(last_file)));
    }

    let change = Some((Change::DeletesEntry, removed));
    Ok(Removal { document, change, consequences: Vec::from_iter(consequences) })
}

/// Says why a stack is checked without an entry. Returns `None` if it has one.
fn still_found(stack: &StackDefinition, project: &Project) -> Option<String> {
    let file = relativize_path(project.path(stack.files.last()?));
    let reason = match &stack.from {
        Origin::Settings { .. } => return None,
        Origin::Deployed { path, line } => {
            format!("{}:{line} deploys it", shown(project.path(path)))
        }
        Origin::Look => "it looks like a stack".to_owned(),
    };
    Some(format!(
        "swarm-plan will still find {}, because {reason}. To stop checking it, run `{}`.",
        path_for_display(&file),
        SuggestedCommand::remove_file(&file)
    ))
}

/// Adds the file or directory that the user `typed` to `exclude` in the settings, without saving them, and says what
/// becomes of its stacks. Fails if `exclude` cannot hide it, as for a file that one of the `entries` lists. A path that
/// is already excluded leaves the settings as they are.
fn exclude(
    typed: &Path,
    entries: &[SettingsEntry],
    projects: &mut OpenProjects,
    global: &GlobalArgs,
) -> Result<Removal, Error> {
    let path = full_path(typed);
    refuse_listed(&path, entries)?;
    let metadata = path.metadata().map_err(|source| Error::Read { path: typed.into(), source })?;

    let directory = if metadata.is_dir() { &path } else { path.parent().unwrap_or(&path) };
    let mut document = SettingsDocument::applying_to(directory, projects)?;
    let written = document.written_path(&path);
    // Patterns are relative to the directory of the settings. An empty path is that directory itself.
    if written.is_empty() || written.split('/').next() == Some("..") {
        let (path, settings) = (path_for_display(typed), document.shown_path());
        return Err(Error::usage(format!("{path} is not below the directory of {settings}")));
    }

    let before = &*projects.project_containing(directory, SearchDepth::Whole)?;
    let is_affected = |file: &String| before.path(file).starts_with(&path);
    let affected: Vec<_> =
        before.stacks.iter().filter(|it| it.files.iter().any(is_affected)).collect();
    no_effect::refuse_other_files(typed, &path, before)?;

    let pattern = globset::escape(&written) + if metadata.is_dir() { "/**" } else { "" };
    let is_excluded = before.declarations.exclude(&before.relative(&path));
    let added =
        if is_excluded { Vec::new() } else { document.extend_list("exclude", vec![pattern], "") };
    if added.is_empty() {
        let sentence =
            format!("{} already excludes {}.", document.shown_path(), path_for_display(typed));
        return Ok(Removal { document, change: None, consequences: vec![sentence] });
    }

    // Search again with the edited settings, to see which stacks are really gone.
    let mut later = OpenProjects::with_settings(&document.text(), document.folder(), global)?;
    let after = &*later.project_containing(directory, SearchDepth::Whole)?;
    no_effect::refuse_if_still_checked(typed, &path, after)?;
    let consequences: IndexSet<_> =
        affected.iter().map(|it| describe_effect_on(it, before, after)).collect();
    let excerpt = format!("exclude = {}", layout::wrapped(added.iter().collect()));
    let change = Some((Change::ExcludesFile, excerpt));
    Ok(Removal { document, change, consequences: Vec::from_iter(consequences) })
}

/// Fails if one of the `entries` lists a stack file at or below an absolute `path`, because `exclude` does not hide it.
fn refuse_listed(path: &Path, entries: &[SettingsEntry]) -> Result<(), Error> {
    let lists = |entry: &&SettingsEntry| entry.files().iter().any(|it| it.starts_with(path));
    let commands: Vec<_> =
        entries.iter().filter(lists).map(|it| format!("`{}`", it.remove_command())).collect();
    if commands.is_empty() {
        return Ok(());
    }
    Err(Error::usage(format!(
        "the settings list {} in a stack; to delete that entry, run {}",
        shown(path.to_owned()),
        commands.join(" and ")
    )))
}

/// Tells the user of `remove PATH` whether a `stack` with a file at that path is still checked. `before` and `after`
/// are the repository's stacks without and with the new `exclude` pattern.
fn describe_effect_on(stack: &StackDefinition, before: &Project, after: &Project) -> String {
    let name = name_of(&before.root, stack).unwrap_or_default();
    match &stack.from {
        _ if after.stacks.iter().any(|it| it.files == stack.files) => {
            format!(
                "The stack {name} is still checked, because `include` or an entry with `*` has its files."
            )
        }
        Origin::Deployed { path, line } => {
            format!(
                "The deploy of {name} in {}:{line} is no longer checked.",
                shown(before.path(path))
            )
        }
        _ => {
            let files: Vec<_> = stack.files.iter().map(|it| shown(before.path(it))).collect();
            format!("{} is no longer checked.", files.join(" + "))
        }
    }
}

fn shown(absolute: PathBuf) -> String {
    path_for_display(&relativize_path(absolute))
}

impl Removal {
    fn print(&self, is_dry_run: bool, terminal: &mut Terminal) -> Result<(), Error> {
        if let Some((change, toml)) = &self.change {
            let action = match (change, is_dry_run) {
                (Change::DeletesEntry, false) => "Removed from",
                (Change::DeletesEntry, true) => "Would remove from",
                (Change::ExcludesFile, false) => "Added to",
                (Change::ExcludesFile, true) => "Would add to",
            };
            print_excerpt(&format!("{action} {}", self.document.shown_path()), toml, terminal)?;
        }
        print_sentences(&self.consequences, terminal)
    }
}
