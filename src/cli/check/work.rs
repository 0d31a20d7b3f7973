//! What `swarm-plan check` checks: the stacks of a repository, of folders, or those of named files.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustc_hash::FxHashSet;

use crate::cli::args::Global;
use crate::cli::check::arguments::Arguments;
use crate::cli::check::choice::Choice;
use crate::cli::check::deleted::staged_deletions;
use crate::cli::check::fix::Fixes;
use crate::cli::check::{concerned, left_out, powerless};
use crate::cli::choose::{self, below};
use crate::cli::error::Error;
use crate::cli::error::shown;
use crate::cli::project::{Projects, Reach};
use crate::cli::{running_stacks, terminal};
use crate::deploy::{self, Deploy};
use crate::diagnostic::Severity;
use crate::disk::{self, ReadAhead};
use crate::project::{Deployment, LeftOut};

/// The root of a repository, and what tells one of its stacks from the others: files, env files, name.
type Key = (PathBuf, Vec<String>, Vec<String>, Option<String>);

/// The stacks to check, and what else there is to know.
#[derive(Default)]
pub(super) struct Work {
    pub deploys: Vec<Deploy>,
    /// Where their files are read, as long as none is changed.
    pub texts: Arc<ReadAhead>,
    /// What the settings say; the strictest of several.
    pub fail_on: Option<Severity>,
    /// Whether a search could not look everywhere, which is told.
    pub failed: bool,
    /// Whether a whole folder was looked through.
    pub has_searched: bool,
    /// Files with services that were looked at and are no stacks; as seen from the current folder.
    left_out: Vec<LeftOut>,
    /// Stacks that are in already, by repository.
    taken: FxHashSet<Key>,
}

pub(super) fn work(args: &Arguments, global: &Global) -> Result<Work, Error> {
    let mut projects = Projects::new(global)?;
    let mut work = Work::default();
    let options = choose::with_stack_name(&args.paths, &args.stack)?;
    if !args.stack.files.is_empty() {
        work.deploys.push(choose::of_files(&options, &mut projects)?);
    } else if args.changed {
        work.concerned(&args.paths, &mut projects)?;
    } else if args.paths.is_empty() {
        let here = projects.here.clone();
        work.search(&here, &mut projects)?;
        work.keep_named(args);
    }
    let paths = if args.changed || !args.stack.files.is_empty() { &[][..] } else { &args.paths };
    let is_one_folder = paths.iter().all(|it| it.parent() == paths[0].parent());
    let reach = if is_one_folder { Reach::Near } else { Reach::Several };
    work.texts = projects.read_ahead(paths);
    work.deploys.reserve(paths.len());
    work.taken.reserve(paths.len());
    for path in paths {
        if work.texts.is_folder(path) {
            work.search(&deploy::directory_of(Some(&path.join("-")))?, &mut projects)?;
        } else if !work.named(path, &mut projects)? {
            work.file(path, reach, &mut projects)?;
        }
    }
    for it in &projects.unreadable {
        terminal::complain(&format!("cannot read {it}"));
        work.failed = true;
    }
    if work.deploys.is_empty() && work.failed {
        return Err(Error::Told);
    }
    let only_reads =
        !args.changed && args.paths.is_empty() && Fixes::wanted(args, global).is_none();
    if work.deploys.is_empty() && args.live.live && only_reads {
        let name = args.stack.name.as_deref();
        work.deploys = running_stacks::deploys(name, &args.live.engine, &mut projects, global)?;
    }
    if work.deploys.is_empty() && !args.changed {
        return Err(Error::usage(left_out::nothing(&work.left_out)));
    }
    if !global.quiet {
        left_out::tell(&work.left_out, global.verbose);
    }
    let (mut told, mut inventories) = (BTreeSet::new(), BTreeSet::new());
    let policies: Vec<_> = work.deploys.iter().flat_map(|it| it.levels.policy_ids()).collect();
    let choice = Choice::of(args, &policies)?;
    for deploy in &mut work.deploys {
        if let Some(preset) = args.preset {
            deploy.levels.preset = preset.into();
        }
        choice.apply(&mut deploy.levels);
        choose::with_options(deploy, &options);
        deploy.requested_flags = args.deploy.flags(args.prune);
        if args.live.live {
            deploy.nodes = None;
        }
        if global.verbose {
            terminal::complain(&left_out::checked(&deploy.about()));
            if let Some(nodes) =
                deploy.nodes.as_ref().filter(|it| inventories.insert((*it).clone()))
            {
                terminal::complain(&format!("inventory: {}", shown(nodes)));
            }
        }
        let Some(settings) = &deploy.settings else { continue };
        work.fail_on = match (work.fail_on, settings.settings.fail_on) {
            (Some(one), Some(other)) => Some(one.min(other)),
            (one, other) => one.or(other),
        };
        if global.verbose && told.insert(settings.path.clone()) {
            terminal::complain(&format!("settings: {}", shown(&settings.path)));
        }
    }
    if !global.quiet {
        powerless::tell(&work.deploys);
    }
    Ok(work)
}

impl Work {
    /// All stacks below a folder, given as an absolute path.
    fn search(&mut self, folder: &Path, projects: &mut Projects) -> Result<(), Error> {
        self.has_searched = true;
        let project = projects.around(folder, Reach::Whole)?;
        let root = project.root.clone();
        let stacks: Vec<_> = below(&root, folder, &project.stacks).cloned().collect();
        let left = project.left_out.iter().filter(|it| root.join(&it.path).starts_with(folder));
        let left: Vec<_> = left.cloned().collect();
        for it in left {
            let path = deploy::relative(root.join(&it.path)).display().to_string();
            self.left_out.push(LeftOut { path, reason: it.reason });
        }
        stacks.iter().try_for_each(|it| self.take(&root, it, projects))
    }

    /// Takes the stacks of a name, if the word is not a path. Returns whether there are any.
    fn named(&mut self, word: &Path, projects: &mut Projects) -> Result<bool, Error> {
        let is_path = word.extension().is_some() || choose::is_file(word);
        let named = if is_path { Vec::new() } else { choose::named(word, projects)? };
        let has_any = !named.is_empty();
        self.deploys.extend(named);
        Ok(has_any)
    }

    /// The stacks that a named file belongs to, or the file by itself.
    fn file(&mut self, path: &Path, reach: Reach, projects: &mut Projects) -> Result<(), Error> {
        if deploy::is_stdin(path) {
            self.deploys.push(projects.loose_deploy(vec![path.to_owned()])?);
            return Ok(());
        }
        let absolute = disk::absolute(path)?;
        let project = projects.around(absolute.parent().unwrap_or(&absolute), reach)?;
        let root = project.root.clone();
        let mut stacks: Vec<_> = project.stacks_with(&absolute).cloned().collect();
        if stacks.is_empty() {
            stacks.push(project.alone(&absolute));
        }
        let before = self.deploys.len();
        stacks.iter().try_for_each(|it| self.take(&root, it, projects))?;
        for deploy in &mut self.deploys[before..] {
            *deploy = std::mem::take(deploy).with_known_inputs();
        }
        // A path is shown as it was typed.
        for file in self.deploys[before..].iter_mut().flat_map(|it| &mut it.files) {
            if file.as_os_str() != path && disk::absolute(file)? == absolute {
                path.clone_into(file);
            }
        }
        Ok(())
    }

    /// The stacks that changed files belong to.
    fn concerned(&mut self, paths: &[PathBuf], projects: &mut Projects) -> Result<(), Error> {
        let here = projects.here.clone();
        let project = projects.around(&here, Reach::Whole)?;
        let root = project.root.clone();
        let stacks = project.stacks.clone();
        let mut changed = BTreeSet::from_iter(staged_deletions(&root));
        for path in paths {
            changed.insert(project.path(&project.relative(&disk::absolute(path)?)));
        }
        for it in &stacks {
            if concerned::is_concerned(&root, it, &changed, projects)? {
                self.take(&root, it, projects)?;
            }
        }
        Ok(())
    }

    fn take(
        &mut self,
        root: &Path,
        stack: &Deployment,
        projects: &mut Projects,
    ) -> Result<(), Error> {
        let (files, env_files) = (stack.files.clone(), stack.env_files.clone());
        if self.taken.insert((root.to_owned(), files, env_files, stack.name.clone())) {
            self.deploys.push(projects.deploy(root, stack)?);
        }
        Ok(())
    }

    /// Keeps the stacks with the name that the user gave, if there are any: else it is the name of what
    /// was found.
    fn keep_named(&mut self, args: &Arguments) {
        let Some(name) = &args.stack.name else { return };
        let has_name = |it: &Deploy| it.name.as_ref() == Some(name);
        if self.deploys.iter().any(has_name) {
            self.deploys.retain(has_name);
        }
    }
}
