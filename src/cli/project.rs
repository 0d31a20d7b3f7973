//! Opens each repository that a command needs once, and reports mistakes in its settings.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustc_hash::FxHashMap;
use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::source::{SourceId, Sources, Spanned};

use crate::analysis::not_checked::{GivenUp, Kind, NotChecked};
use crate::analysis::settings::Mistake;
use crate::cli::args::Global;
use crate::cli::error::Error;
use crate::cli::terminal;
use crate::deploy::{self, StackDeploy};
use crate::output::{CheckFormat, CheckView, Checked};
use crate::repository::disk::{self, ReadAhead, Remembered};
use crate::repository::project::{
    self, Configuration, Deployment, Failure, Inventories, LeftOut, Origin, Project, SettingsCache,
    SettingsFile, Tree, is_repository,
};
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::invisible;

/// The number of named files in one batch of a thread. A batch lists each directory only once.
const BATCH_SIZE: usize = 128;

/// How much of a directory tree is searched for stacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reach {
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
pub(super) struct Projects<'a> {
    global: &'a Global,
    /// The absolute path of the current directory. Reports show paths relative to it.
    pub here: PathBuf,
    /// The settings file that the user names, which replaces the nearest one. Its path is absolute.
    pub named_settings: Option<PathBuf>,
    by_root: FxHashMap<OsString, Box<Project>>,
    disk: Remembered,
    /// The disk, with the stack files that were already read.
    pub texts: Arc<ReadAhead>,
    /// The settings by directory. They are cached separately, so that directories outside a
    /// repository share one search.
    settings: SettingsCache,
    inventories: Inventories,
    /// A message for each file or directory that could not be read.
    pub unreadable: Vec<String>,
    /// Whether mistakes in settings go unreported.
    is_muted: bool,
}

impl<'a> Projects<'a> {
    pub(super) fn new(global: &'a Global) -> Result<Self, Error> {
        let here = deploy::directory_of(None)?;
        let named_settings = global.settings.as_ref().map(std::path::absolute).transpose()?;
        let settings = SettingsCache::new(named_settings.clone());
        Ok(Self {
            global,
            here,
            named_settings,
            by_root: FxHashMap::default(),
            texts: Arc::default(),
            disk: Remembered::default(),
            settings,
            inventories: Inventories::default(),
            unreadable: Vec::new(),
            is_muted: false,
        })
    }

    /// Reads the named files in parallel, and caches the listings of their directories.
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

    /// Returns the repository that contains an absolute directory.
    pub(super) fn around(&mut self, folder: &Path, reach: Reach) -> Result<&mut Project, Error> {
        let root = project::root_of(folder, &self.disk);
        let known = self.by_root.get(root.as_os_str());
        if known.is_none_or(|it| !it.covers(folder) || reach == Reach::Whole && !it.is_whole()) {
            // Limit the first search to its directory. A second directory suggests that more
            // follow.
            let is_one = reach == Reach::Near && known.is_none();
            let asked = folder.strip_prefix(&root).ok().filter(|_| is_one);
            let asked = asked.map(|it| it.display().to_string().replace('\\', "/"));
            let is_shallow = reach != Reach::Whole && !is_repository(&root, &self.disk);
            let (files, unreadable) =
                if is_shallow { self.disk.beside(&root) } else { disk::walk::files(&root) };
            let here = || format!("{}/", self.here.display());
            let shown = |it: String| it.strip_prefix(&here()).map(str::to_owned).unwrap_or(it);
            let unreadable: Vec<_> = unreadable.into_iter().map(shown).collect();
            self.unreadable.retain(|it| !unreadable.contains(it));
            self.unreadable.extend(unreadable);
            let asked = asked.into_iter().collect();
            let tree = Tree { root: root.clone(), files, texts: &*self.texts, asked };
            let settings = self.settings.for_folder(&root, &self.disk);
            let project = settings.and_then(|it| Project::open_with(&tree, it));
            let project = project.map_err(unreadable_settings)?;
            self.by_root.insert(root.clone().into(), Box::new(project));
        }
        // The entry exists; `or_default` only avoids an `unwrap`.
        Ok(self.by_root.entry(root.into()).or_default())
    }

    /// Returns the files under `folder` that the search for stacks skipped, with paths relative to the
    /// current directory.
    pub(super) fn left_out(&mut self, folder: &Path) -> Result<Vec<LeftOut>, Error> {
        let project = self.around(folder, Reach::Whole)?;
        let files = project.left_out.iter().map(|it| (project.root.join(&it.path), &it.reason));
        let below = files.filter(|(path, _)| path.starts_with(folder));
        let left_out = below.map(|(path, reason)| LeftOut {
            path: deploy::relative(path).display().to_string(),
            reason: reason.clone(),
        });
        Ok(left_out.collect())
    }

    /// Returns the scripts and deploy commands under `folder` that the search for stacks did not follow.
    pub(super) fn given_up(&mut self, folder: &Path) -> Result<NotChecked, Error> {
        let project = self.around(folder, Reach::Whole)?;
        let below = project.given_up.iter().filter(|it| project.path(&it.path).starts_with(folder));
        let shown = |it: &GivenUp| GivenUp {
            path: deploy::relative(project.path(&it.path)).display().to_string(),
            ..*it
        };
        let mut gaps = NotChecked::default();
        gaps.add(Kind::UnreadParts, below.map(shown));
        Ok(gaps)
    }

    /// Returns the settings of a directory. If they have mistakes, prints them and fails.
    pub(super) fn settings(&mut self, folder: &Path) -> Result<Option<Arc<SettingsFile>>, Error> {
        Ok(self.configuration(folder)?.map(|it| it.file.clone()))
    }

    /// Returns the inventory for an absolute directory: the one in the settings, or else the
    /// nearest.
    pub(super) fn nodes(&mut self, folder: &Path) -> Result<Option<PathBuf>, Error> {
        let settings = self.settings(folder)?;
        let found = self.inventories.of(folder, settings.as_deref(), &self.disk);
        Ok(found.map(deploy::relative))
    }

    /// The deploy of a stack of the repository at `root`, with its settings and its inventory.
    pub(super) fn deploy(&mut self, root: &Path, stack: &Deployment) -> Result<StackDeploy, Error> {
        let first = stack.files.first().map(|it| root.join(it));
        let directory = deploy::directory_of(first.as_deref())?;
        let configuration = self.configuration(&directory)?;
        if let (Some(Configuration { file, .. }), Origin::Settings { path, .. }) =
            (configuration.as_deref(), &stack.from)
            && file.path == root.join(path)
        {
            self.check_listed_files(file, stack)?;
        }
        let project = self.by_root.entry(root.into()).or_default();
        let deploy = StackDeploy::found(project, stack, configuration.as_deref());
        let deploy = deploy.map_paths(deploy::relative);
        self.complete(deploy, &directory)
    }

    /// Returns the stacks of the repositories of `chosen` that are not among them. Arguments choose what
    /// is shown, but each stack is still checked against these. `nodes` replaces their inventory.
    pub(super) fn others(
        &mut self,
        chosen: &[StackDeploy],
        nodes: Option<&PathBuf>,
    ) -> Vec<StackDeploy> {
        let found = chosen.iter().filter(|it| it.from.is_some() && it.root.is_absolute());
        let roots: BTreeSet<&PathBuf> = found.map(|it| &it.root).collect();
        let files = |it: &StackDeploy| {
            it.files
                .iter()
                .filter_map(|it| disk::absolute(it).ok())
                .map(|it| disk::clean(&it))
                .collect()
        };
        let mut known: FxHashMap<Vec<PathBuf>, Vec<&StackDeploy>> = FxHashMap::default();
        for deploy in chosen {
            known.entry(files(deploy)).or_default().push(deploy);
        }
        let (mut others, unreadable) = (Vec::new(), self.unreadable.clone());
        for root in roots {
            let is_whole = self.by_root.get(root.as_os_str()).is_some_and(|it| it.is_whole());
            if !is_whole && !is_repository(root, &self.disk) {
                continue;
            }
            let Ok(project) = self.around(root, Reach::Whole) else { continue };
            let is_other = |stack: &&Deployment| {
                let paths: Vec<_> = stack.files.iter().map(|it| root.join(it)).collect();
                // A chosen stack may have been renamed, or named by its files alone.
                let is_same = |it: &&StackDeploy| {
                    it.name == stack.name
                        || it.from.as_ref() == Some(&stack.from)
                            && it.routes == project.facts(stack).routes
                };
                known.get(&paths).is_none_or(|all| !all.iter().any(is_same))
            };
            let stacks: Vec<_> = project.stacks.iter().filter(is_other).cloned().collect();
            // Mistakes in their settings are reported when they are checked themselves.
            let is_muted = std::mem::replace(&mut self.is_muted, true);
            others.extend(stacks.iter().filter_map(|it| self.deploy(root, it).ok()));
            self.is_muted = is_muted;
        }
        self.unreadable = unreadable;
        for other in &mut others {
            other.nodes = nodes.cloned().or(other.nodes.take());
        }
        others
    }

    /// The deploy of files that belong to no repository, such as standard input, or of no files.
    /// It has the settings and the inventory of the current directory.
    pub(super) fn loose_deploy(&mut self, files: Vec<PathBuf>) -> Result<StackDeploy, Error> {
        let here = self.here.clone();
        let mut deploy = StackDeploy::default();
        if let Some(configuration) = self.configuration(&here)? {
            deploy.configure(&configuration);
        }
        self.complete(StackDeploy { files, ..deploy }, &here)
    }

    /// Adds the inventory of a directory and the global options.
    fn complete(
        &mut self,
        mut deploy: StackDeploy,
        directory: &Path,
    ) -> Result<StackDeploy, Error> {
        deploy.nodes = match &deploy.listed_nodes {
            Some(listed) => listed.0.clone().map(deploy::relative),
            None => self.nodes(directory)?,
        };
        deploy.strict |= self.global.strict;
        deploy.given.others &= !deploy.strict;
        if let Some(docker) = self.global.docker {
            deploy.levels = deploy.levels.with_docker(docker);
        }
        Ok(deploy)
    }

    fn configuration(&mut self, directory: &Path) -> Result<Option<Arc<Configuration>>, Error> {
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

    /// Fails with a message if the settings list a file of the stack that does not exist.
    fn check_listed_files(&self, settings: &SettingsFile, stack: &Deployment) -> Result<(), Error> {
        let stacks = settings.settings.stacks.iter();
        let named = stacks.filter(|it| Some(&it.name.value) == stack.name.as_ref());
        let named = named.flat_map(|it| it.files.iter().chain(&it.env_files));
        let mistake = |it: &Spanned<String>| Mistake {
            span: it.span(),
            message: format!("there is no file `{}`", it.value),
            help: Some("use a path relative to the directory of this file".to_owned()),
        };
        let mistakes: Vec<_> =
            settings.absent(named, &self.disk).into_iter().map(mistake).collect();
        if mistakes.is_empty() {
            return Ok(());
        }
        self.report(&settings.sources, &mistakes)?;
        Err(Error::Told)
    }
}

fn unreadable_settings(failure: Failure) -> Error {
    deploy::Error::from(failure).into()
}

fn report_mistakes(sources: &Sources, mistakes: &[Mistake], global: &Global) -> Result<(), Error> {
    let (file, sources) = (SourceId::default(), &mut sources.clone());
    sources.rename(
        file,
        deploy::relative(sources.get(file).name.clone().into()).display().to_string(),
    );
    let diagnostics: Vec<_> = mistakes.iter().map(|it| diagnostic(it, sources)).collect();
    let hidden = &crate::output::hidden_in_settings(&sources.get(SourceId::default()).text);
    let stacks = &[Checked { hidden, ..Checked::new(sources, &diagnostics) }];
    let mut out = terminal::errors(global.color);
    CheckFormat::Human.write(CheckView::of(stacks), &mut *out)?;
    Ok(())
}

fn diagnostic(it: &Mistake, sources: &Sources) -> Diagnostic {
    let mut found = Diagnostic::new("settings", Severity::Error, it.span, &it.message);
    if let Some(help) = &it.help {
        found.help(help);
    }
    invisible::explain(&mut found, sources);
    found
}
