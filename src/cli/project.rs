//! The repositories that a command looks at, each opened once; what is wrong with their settings is
//! told.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustc_hash::FxHashMap;

use crate::cli::args::Global;
use crate::cli::error::Error;
use crate::cli::job::{self, Job};
use crate::cli::parallel::in_parallel;
use crate::cli::terminal;
use crate::diagnostic::{Diagnostic, Severity};
use crate::disk::{self, ReadAhead, Remembered};
use crate::invisible;
use crate::output::{CheckFormat, CheckView, Checked};
use crate::project::{
    self, Deployment, Failure, Inventories, Origin, Project, SettingsCache, SettingsFile, Tree,
    Unreadable, is_repository,
};
use crate::settings::{Levels, Mistake};
use crate::source::{Sources, Spanned};

/// How many named files one thread reads at a time. It lists a folder that they share only once.
const TOGETHER: usize = 128;

/// How far a repository is looked through.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reach {
    /// All of it, or all below the folder where there is none.
    Whole,
    /// All of it; outside of a repository the folder's own files: below may lie a whole disk.
    Near,
    /// The same for somebody who goes on to ask for other folders.
    Several,
}

/// The repositories of one run.
#[derive(Debug)]
pub(super) struct Projects<'a> {
    global: &'a Global,
    /// The current folder: absolute. Paths are shown from here.
    pub here: PathBuf,
    /// The settings file that the user names, which replaces the nearest one. Its path is absolute.
    pub named_settings: Option<PathBuf>,
    by_root: FxHashMap<OsString, Box<Project>>,
    disk: Remembered,
    /// Where the search for stacks reads.
    texts: Arc<ReadAhead>,
    /// Apart from the repositories: outside of them each folder would be looked through for its own.
    settings: SettingsCache,
    inventories: Inventories,
    /// What could not be looked at, in words.
    pub unreadable: Vec<String>,
}

impl<'a> Projects<'a> {
    pub(super) fn new(global: &'a Global) -> Result<Self, Error> {
        let here = job::folder_of(None)?;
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
        })
    }

    /// Reads the files that the user names, and lists their folders.
    pub(super) fn read_ahead(&mut self, paths: &[PathBuf]) -> Arc<ReadAhead> {
        let parts = in_parallel(paths.chunks(TOGETHER).collect(), |paths| {
            let (mut texts, mut disk) = (ReadAhead::default(), Remembered::default());
            for path in paths {
                if let Some(folder) = texts.add(path).as_deref().and_then(Path::parent) {
                    disk.list(folder);
                }
            }
            (texts, disk)
        });
        let mut texts = ReadAhead::default();
        for (more, disk) in parts {
            texts.append(more);
            self.disk.append(disk);
        }
        self.texts = Arc::new(texts);
        self.texts.clone()
    }

    /// The repository around a folder, given as an absolute path.
    pub(super) fn around(&mut self, folder: &Path, reach: Reach) -> Result<&mut Project, Error> {
        let root = project::root_of(folder, &self.disk);
        let known = self.by_root.get(root.as_os_str());
        if known.is_none_or(|it| !it.covers(folder) || reach == Reach::Whole && !it.is_whole()) {
            // One folder is asked for alone; who asks for a second one may go on to ask for all.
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
        // It was put in above.
        Ok(self.by_root.entry(root.into()).or_default())
    }

    /// The settings that apply to a folder; their mistakes are told.
    pub(super) fn settings(&mut self, folder: &Path) -> Result<Option<Arc<SettingsFile>>, Error> {
        let found = self.settings.of(folder, &self.disk).map_err(unreadable_settings)?;
        if let Some(file) = found.as_ref().filter(|it| !it.mistakes.is_empty()) {
            tell(&file.sources, &file.mistakes, self.global)?;
            return Err(Error::Told);
        }
        Ok(found)
    }

    /// The inventory for the stacks of a folder, whose path is absolute: what the settings name, else the
    /// nearest.
    pub(super) fn nodes(&mut self, folder: &Path) -> Result<Option<PathBuf>, Error> {
        let settings = self.settings(folder)?;
        let found = self.inventories.of(folder, settings.as_deref(), &self.disk);
        Ok(found.map(|it| self.shown(it)))
    }

    /// Gives a stack the nearest inventory if it has none.
    pub(super) fn find_nodes(&mut self, job: &mut Job) -> Result<(), Error> {
        if job.nodes.is_none() {
            job.nodes = self.nodes(&job::folder_of(job.files.first().map(PathBuf::as_path))?)?;
        }
        Ok(())
    }

    /// What is to be done for a stack of the repository at `root`.
    pub(super) fn job(&mut self, root: &Path, stack: &Deployment) -> Result<Job, Error> {
        let paths = |all: &[String]| all.iter().map(|it| self.shown(root.join(it))).collect();
        // What a person names is to be right.
        let is_listed = matches!(stack.from, Origin::Settings { .. });
        let mut job = Job {
            files: paths(&stack.files),
            name: stack.name.clone(),
            sourced: paths(if is_listed { &[] } else { &stack.env_files }),
            env_files: paths(if is_listed { &stack.env_files } else { &[] }),
            given: stack.given.clone(),
            made: stack.made.iter().map(|it| root.join(it)).collect(),
            from: Some(stack.from.clone()),
            ..Job::default()
        };
        let folder = job::folder_of(job.files.first().map(PathBuf::as_path))?;
        job.levels = self.levels(Levels::default());
        let Some(settings) = self.settings(&folder)? else { return Ok(job) };
        if let Origin::Settings { path, .. } = &stack.from
            && settings.path == root.join(path)
        {
            self.look_for_files(&settings, stack)?;
        }
        let files: Vec<_> =
            job.files.iter().map(|it| disk::absolute(it)).collect::<Result<_, _>>()?;
        job.given.names.extend(settings.settings.given.iter().map(|it| it.value.clone()));
        job.levels = self.levels(settings.levels(&files));
        job.nodes = settings.nodes().map(|it| self.shown(it));
        job.settings = Some(settings);
        Ok(job)
    }

    /// The levels with the docker client that the user names.
    fn levels(&self, levels: Levels) -> Levels {
        match self.global.docker {
            Some(docker) => levels.with_docker(docker),
            None => levels,
        }
    }

    /// Says in the settings which files of a stack are not there.
    fn look_for_files(&self, settings: &SettingsFile, stack: &Deployment) -> Result<(), Error> {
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
        tell(&settings.sources, &mistakes, self.global)?;
        Err(Error::Told)
    }

    /// A path as seen from the current folder, where it lies below.
    pub(super) fn shown(&self, path: PathBuf) -> PathBuf {
        disk::below(&path, &self.here).map(Path::to_owned).unwrap_or(path)
    }
}

pub(super) fn unreadable_settings((path, reason): Failure) -> Error {
    match reason {
        Unreadable::Io(source) => Error::Read { path, source },
        Unreadable::Text(source) => Error::Decode { path, source },
    }
}

fn tell(sources: &Sources, mistakes: &[Mistake], global: &Global) -> Result<(), Error> {
    let diagnostics: Vec<_> = mistakes.iter().map(|it| diagnostic(it, sources)).collect();
    let stacks = &[Checked::new(sources, &diagnostics)];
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
