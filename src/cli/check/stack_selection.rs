//! Selects the stacks that `swarm-plan check` checks: all in a repository or a directory, or those
//! given by name or by file.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustc_hash::FxHashSet;

use crate::analysis::not_checked::NotChecked;
use crate::cli::args::{Global, Stack};
use crate::cli::check::arguments::Arguments;
use crate::cli::check::touched::{self, Touched};
use crate::cli::check::{ineffective_overrides, left_out};
use crate::cli::choose;
use crate::cli::error::Error;
use crate::cli::error::shown;
use crate::cli::project::{Projects, Reach};
use crate::cli::{running_stacks, terminal};
use crate::deploy::{self, StackDeploy};
use crate::output::About;
use crate::repository::disk::ReadAhead;
use crate::repository::project::{DeployId, LeftOut};
use crate::rules::framework::diagnostic::Severity;

/// Identifies a stack by the root of its repository and its identity there.
type StackKey = (PathBuf, Option<DeployId>);

/// The stacks to check, and facts collected while searching for them.
#[derive(Default)]
pub(super) struct StackSelection {
    pub deploys: Vec<StackDeploy>,
    /// The other stacks of their repositories.
    pub others: Vec<StackDeploy>,
    /// The files that were already read. The contents become stale if a fix changes a file.
    pub read_ahead: Arc<ReadAhead>,
    /// The `fail-on` value of the settings. If the stacks have different settings, the lowest
    /// severity.
    pub fail_on: Option<Severity>,
    /// Whether the search met an unreadable path. The error has already been printed.
    pub failed: bool,
    /// The files that the search skipped, with paths relative to the current directory.
    pub left_out: Vec<LeftOut>,
    /// The scripts and deploy commands that the search did not follow.
    pub given_up: NotChecked,
    /// With `--changed` or `--new`, how the change affects each of `deploys`.
    pub touched: Option<Touched>,
    /// The stacks that were already added, to avoid checking one twice.
    added: FxHashSet<StackKey>,
}

/// Finds the stacks that the arguments select, and applies the options to each of them.
///
/// Fails if there is no stack (except with `--changed`), or if the settings or a rule id are invalid.
pub(super) fn select(args: &Arguments, global: &Global) -> Result<StackSelection, Error> {
    let mut projects = Projects::new(global)?;
    let mut selection = StackSelection::default();
    let options = choose::with_stack_name(&args.paths, &args.stack)?;
    let name = args.stack.name.as_deref();
    if !args.stack.files.is_empty() {
        selection.deploys.push(choose::of_files(&options, &mut projects)?);
    } else if args.changed {
        let here = projects.here.clone();
        let root = projects.around(&here, Reach::Whole)?.root.clone();
        selection.add_directory(&root, None, &mut projects)?;
    } else if args.paths.is_empty() {
        let here = projects.here.clone();
        selection.add_directory(&here, name, &mut projects)?;
    }
    let paths = if args.changed || !args.stack.files.is_empty() { &[][..] } else { &args.paths };
    let is_one_folder = paths.iter().all(|it| it.parent() == paths[0].parent());
    // A stack is checked against the others of its repository, so all of these are needed anyway.
    let is_alone = is_one_folder && !paths.first().is_some_and(|it| projects.is_in_repository(it));
    let reach = if is_alone { Reach::Near } else { Reach::Several };
    projects.read_ahead(paths);
    selection.read_ahead = Arc::clone(&projects.texts);
    selection.deploys.reserve(paths.len());
    selection.added.reserve(paths.len());
    for path in paths {
        if selection.read_ahead.is_folder(path) {
            selection.add_directory(
                &deploy::directory_of(Some(&path.join("-")))?,
                name,
                &mut projects,
            )?;
        } else if !selection.add_named(path, &mut projects)? {
            selection.add_file(path, reach, &mut projects)?;
        }
    }
    for path in &projects.unreadable {
        terminal::complain(&format!("cannot read {path}"));
        selection.failed = true;
    }
    if selection.deploys.is_empty() && selection.failed {
        return Err(Error::Told);
    }
    let only_reads = !args.changed && args.paths.is_empty() && !args.fix && !args.diff;
    if selection.deploys.is_empty() && args.live.live && only_reads {
        selection.deploys =
            running_stacks::deploys(name, &args.live.engine, &mut projects, global)?;
    }
    if selection.deploys.is_empty() && !args.changed {
        return Err(Error::usage(left_out::no_stacks_message(&selection.left_out)));
    }
    args.rules.apply(&mut selection.deploys)?;
    for deploy in &mut selection.deploys {
        apply_options(deploy, args, &options);
    }
    if args.changed || args.new.is_some() {
        let touched = touched::narrow(
            &mut selection.deploys,
            &mut selection.left_out,
            args,
            global,
            &mut projects,
        )?;
        if args.changed || touched.change.is_some() {
            selection.given_up = NotChecked::default();
        }
        selection.touched = Some(touched);
    }
    if global.verbose {
        left_out::report(&selection.left_out);
    }
    let (mut settings_files, mut inventories) = (BTreeSet::new(), BTreeSet::new());
    for deploy in &selection.deploys {
        if global.verbose {
            terminal::complain(&left_out::describe_checked(&About {
                name: deploy.label(),
                ..deploy.about()
            }));
            if let Some(nodes) =
                deploy.nodes.as_ref().filter(|it| inventories.insert((*it).clone()))
            {
                terminal::complain(&format!("inventory: {}", shown(nodes)));
            }
        }
        let Some(settings) = &deploy.settings else { continue };
        selection.fail_on = match (selection.fail_on, settings.settings.fail_on) {
            (Some(one), Some(other)) => Some(one.min(other)),
            (one, other) => one.or(other),
        };
        if global.verbose && settings_files.insert(settings.path.clone()) {
            terminal::complain(&format!(
                "settings: {}",
                shown(&deploy::relative(settings.path.clone()))
            ));
        }
    }
    selection.others = projects.others(&selection.deploys, args.stack.nodes.as_ref());
    if !global.quiet {
        ineffective_overrides::warn_about_rules(&selection.deploys);
    }
    Ok(selection)
}

fn apply_options(deploy: &mut StackDeploy, args: &Arguments, options: &Stack) {
    choose::with_options(deploy, options);
    deploy.levels.engine = args.engine;
    deploy.requested_flags = args.deploy.flags(args.prune);
    if args.live.live {
        deploy.read_shared_paths(&deploy::Workspace::disk());
        deploy.nodes = None;
    }
}

impl StackSelection {
    /// Adds the stacks under a directory, given as an absolute path. `name` is the value of `-s`.
    fn add_directory(
        &mut self,
        folder: &Path,
        name: Option<&str>,
        projects: &mut Projects,
    ) -> Result<(), Error> {
        choose::below_directory(folder, name, projects)?.into_iter().for_each(|it| self.push(it));
        self.left_out.extend(projects.left_out(folder)?);
        self.given_up.extend(&projects.given_up(folder)?);
        Ok(())
    }

    /// Adds the stacks named `word`, unless it is a path. Returns whether there are any.
    fn add_named(&mut self, word: &Path, projects: &mut Projects) -> Result<bool, Error> {
        let is_path = word.extension().is_some() || choose::is_file(word);
        let named = if is_path { Vec::new() } else { choose::named(word, projects)? };
        let has_any = !named.is_empty();
        self.deploys.extend(named);
        Ok(has_any)
    }

    /// Adds the stacks that use the file. If there are none, adds the file as a stack of its own.
    fn add_file(
        &mut self,
        path: &Path,
        reach: Reach,
        projects: &mut Projects,
    ) -> Result<(), Error> {
        if deploy::is_stdin(path) {
            self.deploys.push(projects.loose_deploy(vec![path.to_owned()])?);
            return Ok(());
        }
        choose::using_file(path, reach, projects)?.into_iter().for_each(|it| self.push(it));
        Ok(())
    }

    /// Adds a stack, unless it was added before.
    fn push(&mut self, deploy: StackDeploy) {
        if self.added.insert((deploy.root.clone(), deploy.id.clone())) {
            self.deploys.push(deploy);
        }
    }
}
