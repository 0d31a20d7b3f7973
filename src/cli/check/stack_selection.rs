//! Selects the stacks that `swarm-plan check` checks: all in a repository or a directory, or those
//! given by name or by file.

use std::collections::BTreeSet;
use std::mem::ManuallyDrop;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustc_hash::FxHashSet;
use swarm_plan_core::source::Files;
use swarm_plan_lint::analysis::gaps::Gaps;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_project::change::{ChangeProximity, RepositoryChange};
use swarm_plan_project::deploy::report::{
    Baseline, ReportOptions, RepositoryReport, StacksToCheck,
};
use swarm_plan_project::deploy::{self, StackDeploy, Workspace, lookups};
use swarm_plan_project::remote::progress::TransientProgressBar;
use swarm_plan_project::repository::discovery::{DeployId, SkippedFile};
use swarm_plan_project::repository::phase::Phase;

use crate::cli::args::{GlobalArgs, StackArgs};
use crate::cli::check::arguments::Arguments;
use crate::cli::check::{ineffective_overrides, left_out, new_findings};
use crate::cli::choose::{self, WordMeaning};
use crate::cli::error::Error;
use crate::cli::error::path_for_display;
use crate::cli::project::{OpenProjects, SearchDepth};
use crate::cli::{environments, live, running_stacks, terminal};
use crate::output::in_saved_form;
use crate::review::about;
use crate::review::about::StackDescription;

/// Identifies a stack by the root of its repository and its identity there.
type StackKey = (PathBuf, Option<DeployId>);

/// The stacks to check, and facts collected while searching for them.
pub(super) struct SelectedStacks {
    /// Never dropped: the process exits soon, which frees them faster.
    pub stacks: ManuallyDrop<StacksToCheck>,
    /// With `--changed` or `--new`, the change to these stacks.
    pub change: Option<RepositoryChange>,
    /// The `fail-on` value of the settings. If the stacks have different settings, the lowest
    /// severity.
    pub fail_on: Option<Severity>,
    /// Whether the search met an unreadable path. The error has already been printed.
    pub failed: bool,
    /// The files and the scripts that the search skipped, and the inputs that the change loses.
    pub skipped: Gaps,
}

/// The state of the search for stacks.
#[derive(Default)]
struct StackSelection {
    deploys: Vec<StackDeploy>,
    /// The files that the search skipped, with paths relative to the current directory.
    left_out: Vec<SkippedFile>,
    /// The scripts and deploy commands that the search did not follow.
    given_up: Gaps,
    /// The stacks that were already added, to avoid checking one twice.
    added: FxHashSet<StackKey>,
}

/// Finds the stacks that the arguments select, and applies the options to each of them.
///
/// Fails if the settings or a rule id are invalid. It also fails if there is no stack, except with `--changed` or if
/// the change removes one.
pub(super) fn select(args: &Arguments, global: &GlobalArgs) -> Result<SelectedStacks, Error> {
    let _phase = Phase::start("choosing the stacks");

    let mut projects = OpenProjects::of(args.judged.checkout.clone(), global)?;
    let (words, options) = split_words(args, &mut projects)?;
    projects.connection = args.live.connection();
    let StackSelection { deploys, mut left_out, given_up, .. } =
        find_selected_stacks(args, &words, &options, global, &mut projects)?;
    let mut chosen = environments::on_connected_swarm(deploys, &mut projects);
    // Unreadable paths have been reported, and make the command fail after it has checked the rest.
    let failed = !projects.unreadable.is_empty();

    // `configure` is also applied to the stacks of a change's base, and cannot fail. So validate the ids of `--select`
    // and `--ignore` first, on an empty list of stacks. An id can name one of the team's own `policies`.
    let policies: Vec<_> = chosen.iter().flat_map(|it| it.options.levels.policy_ids()).collect();
    args.rules.apply_with(&mut [], &policies)?;
    let live = live::wanted(&args.live, global)?;
    let configure = |deploy: &mut StackDeploy| {
        // The names of the rules were validated above.
        let _ = args.rules.apply_with(std::slice::from_mut(deploy), &policies);
        global.apply_to(deploy);
        apply_options(deploy, args, &options);
        deploy.swarm.live.clone_from(&live);
    };
    chosen.iter_mut().for_each(configure);

    // Stacks that are not selected still matter: they can conflict with a selected one, or share a file that a fix
    // edits.
    let mut others = projects.others(&chosen, options.nodes.as_ref());
    if args.makes_fixes() {
        others.extend(projects.nearby_sharing_files(&chosen));
    }
    let mut stacks = StacksToCheck {
        others,
        baselines: Baseline::all(
            args.baseline.as_deref(),
            &chosen,
            &args.judged.checkout,
            in_saved_form,
        )?,
        workspace: Workspace::of(projects.texts.clone()),
        chosen,
    };
    let change = open_change(&mut stacks, args, global, &configure, &mut projects)?;

    // Having no stack is a usage error, with two exceptions: a hook (`--changed`) must pass in such a repository, and a
    // change that removes the last stack still needs its report. This test comes after `open_change`, which can add
    // stacks.
    let has_removed = change.as_ref().is_some_and(|it| it.removed().next().is_some());
    if stacks.chosen.is_empty() && !args.changed && !has_removed {
        let usage = "swarm-plan check FILE";
        return Err(Error::usage(left_out::no_stacks_message(&left_out, usage, &mut projects)));
    }

    // Collect what the report lists as not checked: the scripts that discovery could not follow (`given_up`), and the
    // files that it skipped (`left_out`). For a change, both lists are narrowed to what it has to do with. `--new`
    // without a base keeps them whole, because it then reports everything.
    let mut skipped = given_up;
    if let Some(change) = &change
        && (args.changed || change.has_base())
    {
        left_out.retain(|file| is_unchecked_edit(file, change, &stacks, args));
        skipped =
            skipped.of_edited_scripts(|it| change.edits(it) && !change.gaps.has_changed_file(it));
        skipped.extend(&change.gaps);
    }
    skipped.extend(&left_out::gaps(&left_out));
    if global.verbose {
        left_out::report(&left_out);
    }

    let fail_on = set_up_shown(&mut stacks, change.as_ref(), args, global);
    // The process exits soon after, which frees the stacks faster than dropping them.
    Ok(SelectedStacks { stacks: ManuallyDrop::new(stacks), change, fail_on, failed, skipped })
}

/// Returns the paths, and the options with the inventory and the stack name that the words give.
fn split_words(
    args: &Arguments,
    projects: &mut OpenProjects,
) -> Result<(Vec<PathBuf>, StackArgs), Error> {
    let (words, options) = if args.changed {
        (args.paths.clone(), args.stack.clone())
    } else {
        projects.read_ahead(&args.paths);
        choose::with_inventory(&args.paths, &args.stack, projects)
    };

    let options = choose::with_stack_name(&words, &options)?;
    Ok((words, options))
}

/// Finds the base of the change and the stacks that it touches, if `--changed` or `--new` asks for that.
/// `apply_options` gives the stacks of the base the same options as today's.
fn open_change(
    stacks: &mut StacksToCheck,
    args: &Arguments,
    global: &GlobalArgs,
    apply_options: &dyn Fn(&mut StackDeploy),
    projects: &mut OpenProjects,
) -> Result<Option<RepositoryChange>, Error> {
    if !args.is_about_change() {
        return Ok(None);
    }

    let mut change = new_findings::open(stacks, args, global, apply_options, projects)?;
    // A CI job can ask for the old findings too. A report only has them for the stacks that are at least
    // `Reconfigured`, so raise the others to that level, unless `--changed` asks only about the affected stacks.
    if args.lists_old_findings && !args.changed {
        for relation in &mut change.relations {
            *relation = ChangeProximity::Reconfigured.max(*relation);
        }
    }
    Ok(Some(change))
}

/// Whether the change edits a skipped file that the report has to name.
fn is_unchecked_edit(
    file: &SkippedFile,
    change: &RepositoryChange,
    stacks: &StacksToCheck,
    args: &Arguments,
) -> bool {
    let path = Path::new(&file.path);
    let mut checked = stacks.chosen.iter().flat_map(|it| &it.source.files);

    change.edits(path)
        && left_out::is_worth_naming(file, &args.judged.checkout)
        && !checked.any(|it| it == path)
}

/// Prepares the stacks that the user is asking about: lists them with `--verbose`, warns about rule settings that have
/// no effect, and turns on their image lookups. With a `change`, the stacks that it does not affect itself are skipped,
/// because they are only checked for conflicts.
///
/// Returns the strictest `fail-on` in the settings of those stacks, or of all stacks if there are none.
fn set_up_shown(
    stacks: &mut StacksToCheck,
    change: Option<&RepositoryChange>,
    args: &Arguments,
    global: &GlobalArgs,
) -> Option<Severity> {
    // The steps below take a slice, so these stacks leave their list for a moment.
    let is_shown =
        |index: &usize| change.is_none_or(|it| it.relations[*index] > ChangeProximity::Bystander);
    let indexes: Vec<_> = (0..stacks.chosen.len()).filter(is_shown).collect();
    let mut shown: Vec<_> =
        indexes.iter().map(|index| std::mem::take(&mut stacks.chosen[*index])).collect();

    if global.verbose {
        describe(&shown);
    }
    if !global.quiet {
        ineffective_overrides::warn_about_rules(&shown);
    }
    lookups::enable(&mut shown, &stacks.workspace.files, args.deploy.images, None, global.quiet);

    let deciding = if shown.is_empty() { &stacks.chosen } else { &shown };
    let fail_on =
        deciding.iter().filter_map(|it| it.options.settings.as_ref()?.settings.fail_on).min();

    for (index, deploy) in indexes.into_iter().zip(shown) {
        stacks.chosen[index] = deploy;
    }
    fail_on
}

/// Finds the stacks that `check` should look at: the one of the `-c` files, all of the repository for `--changed`,
/// those that the positional `words` name, or else those below the current directory.
///
/// `options` has the stack options of the command line, such as `-c` and `-s`. Paths that cannot be read are reported
/// here, and are an error only if no stack is left.
fn find_selected_stacks(
    args: &Arguments,
    words: &[PathBuf],
    options: &StackArgs,
    global: &GlobalArgs,
    projects: &mut OpenProjects,
) -> Result<StackSelection, Error> {
    let mut selection = StackSelection::default();
    let name = args.stack.name.as_deref();
    if !args.stack.files.is_empty() {
        selection.deploys.push(choose::of_files(options, projects)?);
    } else if args.changed {
        let here = projects.current_dir.clone();
        // With `--changed`, the paths are edited files, which any stack of the repository might use.
        let root = projects.project_containing(&here, SearchDepth::Whole)?.root.clone();
        selection.add_directory(&root, None, projects)?;
    } else if words.is_empty() {
        let here = projects.current_dir.clone();
        selection.add_directory(&here, name, projects)?;
    } else {
        selection.add_paths(words, name, projects)?;
    }

    for path in &projects.unreadable {
        terminal::complain(&format!("cannot read {path}"));
    }
    if selection.deploys.is_empty() && !projects.unreadable.is_empty() {
        // The messages above have already said why.
        return Err(Error::Told);
    }

    // Without stack files, `--live` checks the stacks that run. That cannot stand in for paths or a change that the
    // user asks about, and leaves no file to fix.
    let only_reads = !args.changed && args.paths.is_empty() && !args.makes_fixes();
    if selection.deploys.is_empty() && args.live.live && only_reads {
        selection.deploys = running_stacks::deploys(name, &args.live.engine, projects, global)?;
    }

    Ok(selection)
}

/// Whether the stack with this index is checked. Only `--new` looks at those that a change does not touch.
pub(super) fn is_wanted(index: usize, change: Option<&RepositoryChange>, args: &Arguments) -> bool {
    let least = if args.new_since.is_set() {
        ChangeProximity::Bystander
    } else {
        ChangeProximity::Reconfigured
    };
    change.is_none_or(|it| it.relations[index] >= least)
}

/// Runs the rules on the selected stacks, with a progress bar, and returns their report. With a `change`, the stacks
/// that it cannot affect may be skipped.
pub(super) fn report_of(
    stacks: &mut StacksToCheck,
    change: Option<&RepositoryChange>,
    args: &Arguments,
    quiet: bool,
) -> RepositoryReport {
    let _phase = Phase::start("judging");
    let count = (0..stacks.chosen.len()).filter(|it| is_wanted(*it, change, args)).count();
    let bar = TransientProgressBar::new("checking stacks", count, quiet || count < 2);

    let options = ReportOptions {
        show_secrets: args.stack.show_secrets,
        is_compared: change.is_some(),
        // Unless a comparison follows, the process exits soon, so the memory need not be freed.
        is_last: change.is_none(),
        progress: Some(&bar),
    };
    stacks.report(|it| is_wanted(it, change, args), options)
}

/// Prints the stacks, with their inventories and settings.
fn describe(deploys: &[StackDeploy]) {
    let mut settings_files = BTreeSet::new();
    let mut inventories = BTreeSet::new();
    for deploy in deploys {
        let about = StackDescription { name: deploy.label(), ..about::describe(deploy) };
        terminal::complain(&left_out::describe_checked(&about));

        if let Some(nodes) = &deploy.swarm.nodes
            && inventories.insert(nodes)
        {
            terminal::complain(&format!("inventory: {}", path_for_display(nodes)));
        }
        if let Some(settings) = &deploy.options.settings
            && settings_files.insert(&settings.path)
        {
            let path = deploy::relativize_path(settings.path.clone());
            terminal::complain(&format!("settings: {}", path_for_display(&path)));
        }
    }
}

fn apply_options(deploy: &mut StackDeploy, args: &Arguments, options: &StackArgs) {
    choose::with_options(deploy, options);
    deploy.options.levels.engine = args.engine;
    deploy.options.requested_flags = args.deploy.flags(args.prune);
    if args.live.live {
        deploy.keep_inventory(&Workspace::of(Arc::new(args.judged.checkout.clone())));
        deploy.swarm.nodes = None;
    }
}

impl StackSelection {
    /// Adds the stacks that the arguments of `check` select. Each of the `paths` is a directory, the name of a stack or
    /// a file. `name` is the value of `-s`.
    fn add_paths(
        &mut self,
        paths: &[PathBuf],
        name: Option<&str>,
        projects: &mut OpenProjects,
    ) -> Result<(), Error> {
        let is_one_folder = paths.iter().all(|it| it.parent() == paths[0].parent());
        // Searching only the folder of the files is enough if they share one, and are outside a repository. In a
        // repository, each stack is checked against the others, so all of them must be found.
        let is_in_repository = paths.first().is_some_and(|it| projects.is_in_repository(it));
        let reach = if is_one_folder && !is_in_repository {
            SearchDepth::Near
        } else {
            SearchDepth::Several
        };

        self.deploys.reserve(paths.len());
        self.added.reserve(paths.len());
        for path in paths {
            if !self.add_name_or_directory(path, name, projects)? {
                self.add_file(path, reach, projects)?;
            }
        }
        Ok(())
    }

    /// Adds the stacks under a directory, given as an absolute path. `name` is the value of `-s`.
    fn add_directory(
        &mut self,
        folder: &Path,
        name: Option<&str>,
        projects: &mut OpenProjects,
    ) -> Result<(), Error> {
        choose::below_directory(folder, name, projects)?.into_iter().for_each(|it| self.push(it));
        self.left_out.extend(projects.left_out(folder)?);
        self.given_up.extend(&projects.given_up(folder)?);
        Ok(())
    }

    /// Adds the stacks that `word` names or contains. Returns `false` if it is the path of a file, and fails if it is
    /// none of these. `name` is the value of `-s`.
    fn add_name_or_directory(
        &mut self,
        word: &Path,
        name: Option<&str>,
        projects: &mut OpenProjects,
    ) -> Result<bool, Error> {
        let is_folder = projects.texts.is_folder(word);
        if !is_folder && choose::is_file(word) {
            return Ok(false);
        }

        match choose::meaning_of(word, projects)? {
            WordMeaning::Directory(directory) => self.add_directory(&directory, name, projects)?,
            WordMeaning::Stacks(stacks) if stacks.is_empty() => {
                // The tree that is checked, such as Git's index, can have a file that the disk lacks.
                let may_be_path = word.components().count() > 1
                    || word.extension().is_some()
                    || word.is_symlink()
                    || projects.texts.read(word).is_ok();
                return if may_be_path {
                    Ok(false)
                } else {
                    Err(choose::unknown(&word.to_string_lossy(), projects))
                };
            }
            WordMeaning::Stacks(stacks) => {
                for stack in stacks {
                    self.push(stack);
                }
                // `check shop` must not pass because it has left out another stack in `shop/`.
                if is_folder {
                    self.add_directory(&deploy::full_path(word), name, projects)?;
                }
            }
        }
        Ok(true)
    }

    /// Adds the stacks that use the file. If there are none, adds the file as a stack of its own.
    fn add_file(
        &mut self,
        path: &Path,
        reach: SearchDepth,
        projects: &mut OpenProjects,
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
        if self.added.insert((deploy.source.root.clone(), deploy.source.id.clone())) {
            self.deploys.push(deploy);
        }
    }
}
