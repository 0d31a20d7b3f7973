//! Opens each repository that a command needs once, and reports mistakes in its settings.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use indexmap::IndexSet;
use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::source::{Files, SourceId, Sources};
use swarm_plan_core::value::day::Day;
use swarm_plan_lint::analysis::gaps::{FileGap, GapKind, Gaps};
use swarm_plan_lint::analysis::settings::Mistake;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::invisible;
use swarm_plan_project::deploy::environments::Connection;
use swarm_plan_project::deploy::{self, StackDeploy};
use swarm_plan_project::repository::discovery::{
    self, DeployId, Failure, Inventories, Origin, Project, ProjectSettings, SettingsCache,
    SettingsFile, SkippedFile, SkippedInventory, StackDeclarations, StackDefinition, Tree,
    is_repository,
};
use swarm_plan_project::repository::disk::{Checkout, Disk, ReadAhead, Remembered};

use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;
use crate::cli::settings_entry::SettingsEntry;
use crate::cli::terminal;
use crate::cli::verdicts::supplied;
use crate::output::{CheckFormat, CheckOptions};
use crate::review::mask;
use crate::review::stack_diagnostics::StackDiagnostics;

/// The number of named files in one batch of a thread. A batch lists each directory only once.
const BATCH_SIZE: usize = 128;

/// How much of a directory tree is searched for stacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SearchDepth {
    /// The whole repository; outside a repository, everything below the directory.
    Whole,
    /// The whole repository, but only for the stacks of one directory. Outside a repository,
    /// subdirectories are skipped, because they could span a whole disk.
    Near,
    /// Like `Near`, but finds all stacks of the repository, because more directories will follow.
    Several,
}

/// The repositories of one run.
#[derive(Debug)]
pub(super) struct OpenProjects<'a> {
    global: &'a GlobalArgs,
    /// The absolute path of the current directory. Reports show paths relative to it.
    pub current_dir: PathBuf,
    /// The settings file that the user names, which replaces the nearest one. Its path is absolute.
    pub named_settings: Option<PathBuf>,
    /// The day on which the stacks are deployed, if it is in the past.
    pub deploy_day: Option<Day>,
    /// The running swarm that the stacks are compared with, which decides among their environments.
    pub connection: Option<Connection>,
    /// Whether the command takes the name of an environment as an argument.
    pub can_select_environment: bool,
    by_root: FxHashMap<OsString, Box<Project>>,
    disk: Remembered,
    /// The tree, with the stack files that were already read.
    pub texts: Arc<ReadAhead>,
    /// The settings by directory. They are cached separately, so that directories outside a
    /// repository share one search.
    settings: SettingsCache,
    /// If these are the files of a commit, what the settings of the work tree say about the stacks.
    work_tree_declarations: Option<StackDeclarations>,
    inventories: Inventories,
    /// A message for each file or directory that could not be read.
    pub unreadable: Vec<String>,
    /// Whether mistakes in settings go unreported.
    is_muted: bool,
}

impl<'a> OpenProjects<'a> {
    /// Reads the work tree. Fails if the current directory does not exist.
    pub(super) fn new(global: &'a GlobalArgs) -> Result<Self, Error> {
        Self::of(Checkout::WorkTree, global)
    }

    /// Starts with no repository open. Files will be read from `checkout`, such as the work tree or a Git revision.
    /// Fails if the current directory does not exist.
    pub(super) fn of(checkout: Checkout, global: &'a GlobalArgs) -> Result<Self, Error> {
        let here = deploy::directory_of(None)?;
        let named_settings = global.settings.as_ref().map(std::path::absolute).transpose()?;
        let settings = SettingsCache::new(named_settings.clone());

        Ok(Self {
            global,
            current_dir: here,
            named_settings,
            deploy_day: None,
            connection: None,
            can_select_environment: true,
            by_root: FxHashMap::default(),
            texts: Arc::new(ReadAhead::new(checkout.clone())),
            disk: Remembered::new(checkout),
            settings,
            work_tree_declarations: None,
            inventories: Inventories::default(),
            unreadable: Vec::new(),
            is_muted: false,
        })
    }

    /// Whether the user has asked for no notes.
    pub(super) fn is_quiet(&self) -> bool {
        self.global.quiet
    }

    /// Stops printing the mistakes in settings. They still cause [`Error::Told`].
    pub(super) fn muted(self) -> Self {
        Self { is_muted: true, ..self }
    }

    /// Applies the entries and the `exclude` of the work tree to these projects, which are those of a commit.
    pub(super) fn described_by(self, work_tree: StackDeclarations) -> Self {
        Self { work_tree_declarations: Some(work_tree), ..self }
    }

    /// Returns what the settings of the repository at `root` say about its stacks, without searching for them.
    pub(super) fn declarations(&mut self, root: &Path) -> StackDeclarations {
        if let Some(project) = self.by_root.get(root.as_os_str()) {
            return project.declarations.clone();
        }

        let (files, _) = self.texts.checkout.files(root);
        let tree = Tree::new(root.to_owned(), files, &*self.texts);
        StackDeclarations::read(&tree, &mut self.settings, None).unwrap_or_else(|(path, _)| {
            log::debug!("cannot read {}, so it does not apply to commits", path.display());
            StackDeclarations::default()
        })
    }

    /// Like [`Self::new`], but takes `text` for the settings of the absolute `folder`, and prints no mistakes.
    pub(super) fn with_settings(
        text: &str,
        folder: &Path,
        global: &'a GlobalArgs,
    ) -> Result<Self, Error> {
        let mut projects = Self { is_muted: true, ..Self::new(global)? };
        // Below the root, discovery only finds the settings files that are on the disk.
        let is_root = discovery::root_of(folder, &projects.disk) == folder;
        projects.settings = SettingsCache::new((!is_root).then(|| folder.join(discovery::NAME)));
        let files = ProposedSettings { path: folder.join(discovery::NAME), text };
        projects.settings.configuration(folder, &files).map_err(unreadable_settings)?;
        Ok(projects)
    }

    /// Speeds up a `check` of many files: reads the `paths` and lists their directories in parallel, and caches both
    /// for the search for stacks. A path that cannot be read is skipped, and its error comes when the file is needed.
    pub(super) fn read_ahead(&mut self, paths: &[PathBuf]) {
        let texts = &self.texts;
        let parts = in_parallel(paths.chunks(BATCH_SIZE).collect(), |paths| {
            let mut disk = Remembered::default();
            for path in paths {
                if let Some(folder) = texts.add(path).as_deref().and_then(Path::parent) {
                    disk.list(folder);
                }
            }
            disk
        });

        for disk in parts {
            self.disk.append(disk);
        }
    }

    /// Returns whether a Git repository contains a file.
    pub(super) fn is_in_repository(&self, file: &Path) -> bool {
        deploy::directory_of(Some(file))
            .is_ok_and(|it| is_repository(&discovery::root_of(&it, &self.disk), &self.disk))
    }

    /// Returns the repository that contains an absolute directory, with the stacks that a search of this `reach` finds.
    /// The result of an earlier search is reused if that went far enough.
    pub(super) fn project_containing(
        &mut self,
        folder: &Path,
        reach: SearchDepth,
    ) -> Result<&mut Project, Error> {
        let root = discovery::root_of(folder, &self.disk);
        let known = self.by_root.get(root.as_os_str());
        let is_searched_enough = known
            .is_some_and(|it| it.covers(folder) && (reach != SearchDepth::Whole || it.is_whole()));
        if !is_searched_enough {
            // With `Near`, limit the first search to its directory. A second directory suggests that more follow, so
            // then the search is for the stacks of all directories.
            let is_limited = reach == SearchDepth::Near && known.is_none();
            let only_folder = if is_limited { folder.strip_prefix(&root).ok() } else { None };
            let project = self.search(&root, only_folder, reach)?;
            self.by_root.insert(root.clone().into(), Box::new(project));
        }

        // The entry exists; `or_default` only avoids an `unwrap`.
        Ok(self.by_root.entry(root.into()).or_default())
    }

    /// Searches the tree at `root` for stacks: all of them, or those of the directory `asked`, relative to it. Records
    /// the paths that cannot be read in `self.unreadable`.
    fn search(
        &mut self,
        root: &Path,
        asked: Option<&Path>,
        reach: SearchDepth,
    ) -> Result<Project, Error> {
        // Outside a repository, the subdirectories could span a whole disk, so they are searched only on request.
        let is_shallow = reach != SearchDepth::Whole && !is_repository(root, &self.disk);
        let (files, unreadable) =
            if is_shallow { self.disk.beside(root) } else { self.texts.checkout.files(root) };

        // Show these paths relative to the current directory, and only once, even if the tree is searched again.
        let here = || format!("{}/", self.current_dir.display());
        let shown = |it: String| it.strip_prefix(&here()).map(str::to_owned).unwrap_or(it);
        let unreadable: Vec<_> = unreadable.into_iter().map(shown).collect();
        self.unreadable.retain(|it| !unreadable.contains(it));
        self.unreadable.extend(unreadable);

        let asked = asked.iter().map(|it| it.display().to_string().replace('\\', "/")).collect();
        let tree = Tree { asked, ..Tree::new(root.to_owned(), files, &*self.texts) };
        let settings = self.settings.for_folder(root, &self.disk).map_err(unreadable_settings)?;
        match &self.work_tree_declarations {
            // The tree is that of a Git commit. What the work tree's settings say about the stacks applies to it too.
            Some(work_tree) => Project::open_commit(&tree, settings, work_tree),
            None => Project::open_with(&tree, settings),
        }
        .map_err(unreadable_settings)
    }

    /// Returns the files under `folder` that the search for stacks skipped, with paths relative to the
    /// current directory.
    pub(super) fn left_out(&mut self, folder: &Path) -> Result<Vec<SkippedFile>, Error> {
        // Without a stack, nothing else reports the mistakes in the settings.
        if self.project_containing(folder, SearchDepth::Whole)?.stacks.is_empty() {
            self.configuration(folder)?;
        }

        let project = self.project_containing(folder, SearchDepth::Whole)?;
        let below = project.skipped().filter(|it| project.path(&it.path).starts_with(folder));
        let shown = |it: SkippedFile| SkippedFile {
            path: deploy::relativize_path(project.path(&it.path)).display().to_string(),
            ..it
        };
        Ok(below.map(shown).collect())
    }

    /// Returns the scripts and deploy commands under `folder` that the search for stacks did not follow.
    pub(super) fn given_up(&mut self, folder: &Path) -> Result<Gaps, Error> {
        let project = self.project_containing(folder, SearchDepth::Whole)?;
        let all = project.given_up.iter().chain(&project.unread_deploys);
        let below = all.filter(|it| project.path(&it.path).starts_with(folder));
        let shown = |it: &FileGap| FileGap {
            path: deploy::relativize_path(project.path(&it.path)).display().to_string(),
            ..*it
        };

        let mut gaps = Gaps::default();
        gaps.add(GapKind::UnreadParts, below.map(shown));
        Ok(gaps)
    }

    /// Returns the settings of a directory. If they have mistakes, prints them and fails.
    pub(super) fn settings(&mut self, folder: &Path) -> Result<Option<Arc<SettingsFile>>, Error> {
        Ok(self.configuration(folder)?.map(|it| it.file.clone()))
    }

    /// Returns the inventory for an absolute directory: the one in the settings, or else the
    /// nearest.
    pub(super) fn nodes(&mut self, folder: &Path) -> Result<Option<PathBuf>, Error> {
        Ok(self.search_nodes(folder)?.and_then(Result::ok))
    }

    /// Like [`Self::nodes`], but if there is no inventory, returns the nearest file that was skipped.
    pub(super) fn search_nodes(
        &mut self,
        folder: &Path,
    ) -> Result<Option<Result<PathBuf, SkippedInventory>>, Error> {
        let settings = self.settings(folder)?;
        let found = self.inventories.search(folder, settings.as_deref(), &self.disk);
        Ok(found.map(|inventory| {
            inventory
                .map(deploy::relativize_path)
                .map_err(|skipped| skipped.map(deploy::relativize_path))
        }))
    }

    /// The deploy of the stack at this index in the repository at `root`.
    pub(super) fn deploy_at(&mut self, root: &Path, index: usize) -> Result<StackDeploy, Error> {
        let stack = self.by_root.entry(root.into()).or_default().stacks[index].clone();
        self.deploy_of(root, &stack, Some(index))
    }

    /// The deploy of a stack of the repository at `root`, with its settings and its inventory. Two stacks can
    /// be equal, and only [`Self::deploy_at`] tells them apart.
    pub(super) fn deploy(
        &mut self,
        root: &Path,
        stack: &StackDefinition,
    ) -> Result<StackDeploy, Error> {
        self.deploy_of(root, stack, None)
    }

    /// Builds the deploy of a `stack` of the repository at `root`, with the settings and the inventory that apply to
    /// its first file. `index` is its position among the stacks of the repository, if the caller knows that.
    fn deploy_of(
        &mut self,
        root: &Path,
        stack: &StackDefinition,
        index: Option<usize>,
    ) -> Result<StackDeploy, Error> {
        let first = stack.files.first().map(|it| root.join(it));
        let directory = deploy::directory_of(first.as_deref())?;
        let configuration = self.configuration(&directory)?;
        // If these settings list the stack, a missing file is reported as a mistake in their entry.
        if let Some(ProjectSettings { file, .. }) = configuration.as_deref()
            && let Origin::Settings { path, line } = &stack.from
            && file.path == root.join(path)
        {
            self.check_listed_files(file, *line, root, stack)?;
        }

        let project = self.by_root.entry(root.into()).or_default();
        // The project looks up its facts about a stack by pointer, because two deploys of the same files can compare as
        // equal although their swarms or variables differ. So pass its own value instead of a copy.
        let stack = index.map_or(stack, |it| &project.stacks[it]);
        let deploy = StackDeploy::found(project, stack, configuration.as_deref());
        let deploy = deploy.map_paths(deploy::relativize_path);
        Ok(self.complete(deploy, &directory))
    }

    /// Returns the stacks that share a repository with the `chosen` ones, but are not among them. `nodes` is the value
    /// of `--nodes`, which replaces their inventory.
    ///
    /// Arguments only choose what is shown. `check shop` still needs `blog` to notice that both publish the same port.
    pub(super) fn others(
        &mut self,
        chosen: &[StackDeploy],
        nodes: Option<&PathBuf>,
    ) -> Vec<StackDeploy> {
        // Only a stack that was located in a directory tree has a root to search.
        let mut chosen_by_root: BTreeMap<&PathBuf, FxHashSet<&DeployId>> = BTreeMap::new();
        for deploy in
            chosen.iter().filter(|it| it.source.origin.is_some() && it.source.root.is_absolute())
        {
            chosen_by_root.entry(&deploy.source.root).or_default().extend(&deploy.source.id);
        }

        // An unreadable path that only this search meets must not fail the command.
        let mut others = Vec::new();
        let unreadable = self.unreadable.clone();
        for (root, chosen_ids) in chosen_by_root {
            let is_whole = self.by_root.get(root.as_os_str()).is_some_and(|it| it.is_whole());
            // Do not start a full search outside a repository, where the root can be any directory.
            if !is_whole && !is_repository(root, &self.disk) {
                continue;
            }

            let Ok(project) = self.project_containing(root, SearchDepth::Whole) else { continue };
            let indexes =
                (0..project.stacks.len()).filter(|it| !chosen_ids.contains(project.id(*it)));
            let indexes = indexes.collect();
            others.extend(self.readable_deploys(root, indexes));
        }
        self.unreadable = unreadable;

        for other in &mut others {
            other.swarm.nodes = nodes.cloned().or(other.swarm.nodes.take());
        }
        others
    }

    /// Returns all stacks of the repository that contains the current directory. The list is empty outside a repository.
    /// A mistake in the settings gives an error in the place of each stack that it affects.
    pub(super) fn all_in_repository(&mut self) -> Vec<Result<StackDeploy, Error>> {
        let root = discovery::root_of(&self.current_dir, &self.disk);
        if !is_repository(&root, &self.disk) {
            return Vec::new();
        }

        match self.project_containing(&root, SearchDepth::Whole).map(|it| it.stacks.len()) {
            Ok(count) => (0..count).map(|it| self.deploy_at(&root, it)).collect(),
            Err(error) => vec![Err(error)],
        }
    }

    /// Returns the inventory of an absolute directory, and those of the stacks below it, each once.
    pub(super) fn inventories(&mut self, folder: &Path) -> Result<IndexSet<PathBuf>, Error> {
        let mut all: IndexSet<_> = self.nodes(folder)?.into_iter().collect();
        let project = self.project_containing(folder, SearchDepth::Several)?;
        let root = project.root.clone();
        let indexes = indexes_below(project, folder);
        all.extend(
            self.readable_deploys(&root, indexes).into_iter().filter_map(|it| it.swarm.nodes),
        );
        Ok(all)
    }

    /// Returns the deploys at these indexes, except those with mistakes in their settings. These are reported
    /// when the stacks are checked themselves.
    pub(super) fn readable_deploys(
        &mut self,
        root: &Path,
        indexes: Vec<usize>,
    ) -> Vec<StackDeploy> {
        let is_muted = std::mem::replace(&mut self.is_muted, true);
        let deploys = indexes.into_iter().filter_map(|it| self.deploy_at(root, it).ok()).collect();
        self.is_muted = is_muted;
        deploys
    }

    /// Returns the other stacks that were found near the `chosen` ones and share a file with them. `check` needs them
    /// because a fix in that file affects them too, and [`Self::others`] leaves them out outside a repository.
    pub(super) fn nearby_sharing_files(&mut self, chosen: &[StackDeploy]) -> Vec<StackDeploy> {
        let roots: BTreeSet<_> = chosen.iter().map(|it| &it.source.root).collect();
        let mut nearby = Vec::new();
        for root in roots {
            // If the whole tree was searched, `others` already returns its other stacks.
            let partial = self.by_root.get(root.as_os_str()).filter(|it| !it.is_whole());
            let count = partial.map_or(0, |it| it.stacks.len());
            nearby.extend(self.readable_deploys(root, (0..count).collect()));
        }

        let files: BTreeSet<_> =
            chosen.iter().flat_map(|it| &it.source.files).map(|it| deploy::full_path(it)).collect();
        nearby.retain(|other| {
            other.source.files.iter().any(|it| files.contains(&deploy::full_path(it)))
                && chosen.iter().all(|it| it.source.id != other.source.id)
        });
        nearby
    }

    /// The deploy of files that belong to no repository, such as standard input, or of no files.
    /// It has the settings and the inventory of the current directory.
    pub(super) fn loose_deploy(&mut self, files: Vec<PathBuf>) -> Result<StackDeploy, Error> {
        let here = self.current_dir.clone();
        let deploy = StackDeploy::default().configured(self.configuration(&here)?.as_deref());
        Ok(self.complete(deploy.with_files(files), &here))
    }

    /// Adds the inventory of a directory and the global options.
    fn complete(&mut self, mut deploy: StackDeploy, directory: &Path) -> StackDeploy {
        deploy.find_nodes(directory, &mut self.inventories, &self.disk);
        deploy.swarm.make_paths_relative();
        self.global.apply_to(&mut deploy);
        deploy.options.day = self.deploy_day;
        deploy
    }

    fn configuration(&mut self, directory: &Path) -> Result<Option<Arc<ProjectSettings>>, Error> {
        let found =
            self.settings.configuration(directory, &self.disk).map_err(unreadable_settings)?;
        if let Some(file) = found.as_ref().map(|it| &it.file).filter(|it| !it.mistakes.is_empty()) {
            self.report(&file.sources, &file.mistakes)?;
            return Err(Error::Told);
        }
        Ok(found)
    }

    fn report(&self, sources: &Sources, mistakes: &[Mistake]) -> Result<(), Error> {
        if self.is_muted { Ok(()) } else { report_mistakes(sources, mistakes, self.global) }
    }

    /// Fails if the `[[stacks]]` entry that defines a `stack` lists a file that does not exist, and prints that mistake
    /// unless muted. The name of that entry is on this `line` of the `settings`.
    fn check_listed_files(
        &self,
        settings: &SettingsFile,
        line: usize,
        root: &Path,
        stack: &StackDefinition,
    ) -> Result<(), Error> {
        // An entry such as `name = "*"` defines one stack for each matching file, so its name is not that of the stack.
        let entries = SettingsEntry::all(settings).filter(|it| {
            (Some(it.name()) == stack.name.as_deref() || it.is_pattern()) && it.line() == line
        });
        // A pattern that matches no file stays among the files of the stack, which is how it is recognized.
        let is_in_stack = |path: &Path| stack.files.iter().any(|it| root.join(it) == path);
        let mut mistakes = Vec::new();
        for entry in entries {
            for mut mistake in settings.missing_files(entry.setting(), &self.disk, is_in_stack) {
                let removal = format!("or delete the entry with `{}`", entry.remove_command());
                mistake.help = mistake.help.map(|it| format!("{it}, {removal}"));
                mistakes.push(mistake);
            }
        }
        if mistakes.is_empty() {
            return Ok(());
        }

        self.report(&settings.sources, &mistakes)?;
        Err(Error::Told)
    }
}

/// The disk, with a settings file that exists only in memory.
struct ProposedSettings<'a> {
    path: PathBuf,
    text: &'a str,
}

impl Files for ProposedSettings<'_> {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        if path == self.path { Ok(self.text.into()) } else { Disk.read(path) }
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        if path == self.path { Ok(self.text.len() as u64) } else { Disk.size(path) }
    }
}

impl GlobalArgs {
    /// Applies the options that all commands have.
    pub(super) fn apply_to(&self, deploy: &mut StackDeploy) {
        if self.strict || deploy.options.strict {
            *deploy = std::mem::take(deploy).into_strict();
        }
        if self.docker.is_some() {
            deploy.options.levels.client = self.docker;
        }
    }
}

/// Returns the indexes of the stacks that have a file below an absolute directory.
pub(super) fn indexes_below(project: &Project, directory: &Path) -> Vec<usize> {
    let is_below = |at: &usize| {
        let mut files = project.stacks[*at].files.iter();
        directory == project.root || files.any(|it| project.path(it).starts_with(directory))
    };
    (0..project.stacks.len()).filter(is_below).collect()
}

fn unreadable_settings(failure: Failure) -> Error {
    deploy::InputError::from(failure).into()
}

/// Prints the `mistakes` in a `swarm-plan.toml` to standard error, in the format of `check` and with passwords masked.
fn report_mistakes(
    sources: &Sources,
    mistakes: &[Mistake],
    global: &GlobalArgs,
) -> Result<(), Error> {
    // The settings file is the first of the `sources`. Show its path relative to the current directory.
    let file = SourceId::default();
    let sources = &mut sources.clone();
    sources.rename(
        file,
        deploy::relativize_path(sources.get(file).name.clone().into()).display().to_string(),
    );

    let findings: Vec<_> = mistakes.iter().map(|it| finding(it, sources)).collect();
    let hidden = &mask::hidden_in_settings(&sources.get(SourceId::default()).text);
    let file = StackDiagnostics { hidden, ..StackDiagnostics::new(sources, &findings) };
    let report = supplied::report(&[file], CheckOptions::default());
    let mut out = terminal::errors(global.color);
    CheckFormat::Human.print(&report, &mut *out)?;
    Ok(())
}

fn finding(it: &Mistake, sources: &Sources) -> Finding {
    let mut found = Finding::without_decision("settings", Severity::Error, it.span, &it.message);
    if let Some(help) = &it.help {
        found.help(help);
    }
    invisible::explain(&mut found, sources);
    found
}
