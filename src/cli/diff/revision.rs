//! Pairs the stacks of `diff` with their versions in a revision or a directory.

use std::path::Path;
use std::sync::Arc;

use swarm_plan_core::plural::format_count;
use swarm_plan_core::value::shell;
use swarm_plan_lint::analysis::gaps::{GapKind, Gaps};
use swarm_plan_lint::behavior::stand_ins::shown_mark;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_project::change::{
    ChangeProximity, ChangeRequest, RepositoryChange, StackImpact, skipped_stack,
};
use swarm_plan_project::deploy::report::{ReportOptions, StacksToCheck};
use swarm_plan_project::deploy::{StackDeploy, Workspace};
use swarm_plan_project::repository::discovery::{Reason, SkippedFile, root_of};
use swarm_plan_project::repository::disk::revision::{Revision, TreeSource};
use swarm_plan_project::repository::disk::{Checkout, Disk, history};
use swarm_plan_project::repository::phase::Phase;

use crate::cli::args::GlobalArgs;
use crate::cli::diff::arguments::{Arguments, PathSide};
use crate::cli::diff::pair::{OldSideSource, StackPair, UnattributedChange};
use crate::cli::error::Error;
use crate::cli::project::{OpenProjects, SearchDepth};
use crate::cli::{check, choose, terminal};
use crate::output::{DeployLikelihood, in_saved_form};

/// Pairs each of `today`'s stacks with its version on the old side of `diff`. The second result has the parts of the
/// change that belong to no stack.
///
/// `is_named` says that the user has chosen specific stacks. Otherwise, the removed stacks are paired too, and the
/// edited files that no stack covers are listed as not checked.
///
/// # Errors
///
/// If the revision or its settings cannot be read.
pub(super) fn pairs(
    mut today: StacksToCheck,
    is_named: bool,
    args: &Arguments,
    global: &GlobalArgs,
    projects: &mut OpenProjects,
) -> Result<(Vec<StackPair>, UnattributedChange), Error> {
    let directory = match today.chosen.first() {
        // A named stack can be in another repository than the current directory.
        Some(first) if is_named => first.directory()?,
        _ => projects.current_dir.clone(),
    };
    let (name, mut change) = open_change(&mut today, &directory, is_named, args, global, projects)?;

    // A new warning makes even an unedited stack count as touched. `--fail-on` can lower that threshold.
    let least = args.fail_on.map_or(Severity::Warning, |it| Severity::Warning.min(it.into()));
    let workspace = today.workspace.clone();
    // A row of `--last` says nothing about the stacks that its commit cannot affect.
    let least_proximity =
        if args.last.is_some() { ChangeProximity::Bystander } else { ChangeProximity::Unaffected };
    let pairs = judge_and_pair(today, &mut change, name, least, least_proximity);

    let mut rest = UnattributedChange::default();
    if !is_named {
        // These are the deploy scripts that discovery could not follow.
        let unfollowed = projects.given_up(&directory)?;
        rest.skipped = skipped_pairs(&change, &unfollowed, name, &workspace);
        rest.gaps = gaps_of_change(&change, &pairs, &directory, projects)?;
        rest.gaps.extend(&unfollowed.of_edited_scripts(|it| change.edits(it)));
    }
    Ok((pairs, UnattributedChange { findings: change.loose, ..rest }))
}

/// Pairs the changed files that look like stack files, but belong to no stack, with their versions in the revision
/// `name`. Each pair comes with how likely it is that the file is deployed after all.
///
/// `unfollowed` has the parts of deploy scripts that could not be read.
fn skipped_pairs(
    change: &RepositoryChange,
    unfollowed: &Gaps,
    name: &str,
    today: &Workspace,
) -> Vec<(StackPair, DeployLikelihood)> {
    let Some(base) = change.files() else { return Vec::new() };
    let files = change.gaps.each().filter(|(kind, _)| *kind == GapKind::ChangedFiles);
    let possible = files.map(|(_, file)| (&file.name, DeployLikelihood::Possible));
    // A local file seems to be for Docker Compose only, but a command that could not be followed might deploy it.
    let has_unread_command =
        unfollowed.iter().chain(change.gaps.iter()).any(|(kind, _)| kind == GapKind::UnreadParts);
    let of_local =
        if has_unread_command { DeployLikelihood::Possible } else { DeployLikelihood::Unlikely };
    let local = change.local_files.iter().map(|file| (file, of_local));
    let pairs = possible.chain(local).filter_map(|(file, likelihood)| {
        let new = skipped_stack(file, &today.files)?;
        let deploy = skipped_stack(file, &base).map(Box::new);
        let old =
            OldSideSource::Revision { deploy, files: Arc::clone(&base), name: name.to_owned() };
        Some((StackPair { workspace: today.clone(), ..StackPair::new(old, Some(new)) }, likelihood))
    });
    pairs.collect()
}

/// Opens the old side of `diff`, a revision or a directory, and works out how the change since then affects `today`'s
/// stacks. Also returns the name that reports use for the old side, such as `main`.
///
/// `is_named` says that the user has chosen specific stacks. Otherwise, all stacks below `directory` are compared,
/// including the removed ones.
fn open_change<'a>(
    today: &mut StacksToCheck,
    directory: &Path,
    is_named: bool,
    args: &'a Arguments,
    global: &GlobalArgs,
    projects: &mut OpenProjects,
) -> Result<(&'a str, RepositoryChange), Error> {
    let options = choose::with_stack_name(&args.sides, &args.stack)?;
    let policies: Vec<_> =
        today.chosen.iter().flat_map(|it| it.options.levels.policy_ids()).collect();

    let checkout = projects.texts.checkout.clone();
    let (name, bases) = old_side(args, &root_of(directory, &Disk), &checkout, global)?;

    let deploy_day = projects.deploy_day;
    let request = ChangeRequest {
        bases,
        // Unlike in a hook, Git decides which files have changed, and untracked files count.
        given: None,
        is_commit: false,
        counts_scripts: false,
        directory: (!is_named).then(|| directory.to_owned()),
        settings: projects.named_settings.clone(),
        nodes: args.stack.nodes.clone(),
        baseline: args.baseline.clone(),
        in_saved_form,
        searched: Arc::clone(&projects.texts),
        // The old stacks get the same options as today's, so that only the edits make them differ.
        apply_options: &|deploy| {
            // The names of the rules were checked for today's stacks.
            let _ = args.rules.apply_with(std::slice::from_mut(deploy), &policies);
            global.apply_to(deploy);
            choose::with_options(deploy, &options);
            deploy.options.requested_flags = args.deploy.flags(args.prune);
            deploy.options.levels.engine = args.engine;
            deploy.options.day = deploy_day;
        },
    };
    let change = RepositoryChange::open(
        &request,
        today,
        projects.project_containing(directory, SearchDepth::Near)?,
    )?;
    Ok((name, change))
}

/// Checks `today`'s stacks, compares their findings with the old side called `name`, and returns the pairs of old and
/// new versions that `diff` then simulates. Each removed stack follows as a pair without a new version.
///
/// A pair's `impact` has the findings and says whether the change touches the stack. An unedited stack counts as
/// touched too if it has a new finding of at least the severity `least`, as when a neighbor takes its port.
/// A stack that is further from the change than `least_proximity` is not checked, and has an empty `impact`.
fn judge_and_pair(
    mut today: StacksToCheck,
    change: &mut RepositoryChange,
    name: &str,
    least: Severity,
    least_proximity: ChangeProximity,
) -> Vec<StackPair> {
    let _phase = Phase::start("judging");
    let is_checked: Vec<_> = change.relations.iter().map(|it| *it >= least_proximity).collect();

    // This report is not printed as it is. Its findings, marked as new or old, go to each stack's own comparison,
    // which masks the secrets in those that it shows.
    let mut report = today.report(
        |it| is_checked[it],
        ReportOptions { is_compared: true, ..ReportOptions::default() },
    );
    let mut difference = change.compare(&today, &mut report, least);

    let files = change.files().unwrap_or_else(|| Arc::new(Disk));
    let old_side_of = |deploy: Option<StackDeploy>| OldSideSource::Revision {
        deploy: deploy.map(Box::new),
        files: Arc::clone(&files),
        name: name.to_owned(),
    };

    let mut reports = report.stacks.into_iter().peekable();
    let mut pairs = Vec::new();
    for (index, new) in today.chosen.into_iter().enumerate() {
        // The reports are in the order of the stacks, but an unreadable or unchecked stack has none.
        let stack = reports.next_if(|it| it.index == index);
        let old_deploy = change.before(index, &new);

        // Git has no earlier value for a variable that is set at deploy time. Record which are assumed to be the
        // same.
        let mut assumed = Gaps::default();
        if let Some((stack, old_deploy)) = stack.as_ref().zip(old_deploy.as_ref()) {
            let names = stack.assumed_values(&new, old_deploy, &*files);
            assumed.add(GapKind::EarlierValues, names.iter().map(|it| shown_mark(it)));
        }

        let impact = stack.map(|stack| StackImpact {
            history: change.history(index),
            context: change.context(index),
            // Either its own inputs have changed, or the comparison has found another effect on it, or it has a new
            // finding.
            is_touched: change.relations[index] >= ChangeProximity::Touched
                || difference.facts.get(&index).is_some_and(|it| it.deploy.has_impact())
                || stack.findings.iter().any(|it| it.is_new() && it.severity >= least),
            findings: stack.findings,
            old_gaps: difference.old_gaps.remove(&index).unwrap_or_default(),
            facts: difference.facts.remove(&index).unwrap_or_default(),
        });
        let impact = if is_checked[index] { impact } else { Some(StackImpact::default()) };
        let workspace = today.workspace.clone();
        pairs.push(StackPair {
            workspace,
            impact,
            assumed,
            ..StackPair::new(old_side_of(old_deploy), Some(new))
        });
    }

    pairs.extend(
        change.removed().map(|(deploy, _)| StackPair::new(old_side_of(Some(deploy.clone())), None)),
    );
    pairs
}

/// Returns what `diff` lists as not checked: the edited files below `directory` that discovery has skipped and that are
/// worth naming, unless one of the `pairs` has them, and the gaps that the `change` itself has.
fn gaps_of_change(
    change: &RepositoryChange,
    pairs: &[StackPair],
    directory: &Path,
    projects: &mut OpenProjects,
) -> Result<Gaps, Error> {
    let mut skipped = projects.left_out(directory)?;
    // If no stack is touched, the report says "No changes". It must then also name the edited files that were skipped
    // as Compose files or for lack of Swarm keys, or it would seem to cover them.
    let touches_nothing = change.relations.iter().all(|it| *it < ChangeProximity::Touched);
    let is_listed = |file: &SkippedFile| {
        check::is_worth_naming(file, &projects.texts.checkout)
            || (touches_nothing && matches!(file.reason, Reason::Development | Reason::NoSign))
    };
    skipped.retain(|it| is_listed(it) && change.edits(Path::new(&it.path)));

    let mut gaps = check::skipped_files(&skipped);
    let checked = || pairs.iter().flat_map(|it| &it.new).flat_map(|it| &it.source.files);
    gaps.remove_files(|file| checked().any(|it| it == file));

    gaps.extend(&change.gaps);
    Ok(gaps)
}

/// Resolves the old side of `diff` to the trees to compare with, and returns them after the name that reports use for
/// it. There are several during a merge, or if a range has several merge bases.
///
/// `new` is the new side, which matters for a range: `main...topic` starts where its commit left `main`.
fn old_side<'a>(
    args: &'a Arguments,
    root: &Path,
    new: &Checkout,
    global: &GlobalArgs,
) -> Result<(&'a str, Vec<TreeSource>), Error> {
    if let Some(PathSide::OldDirectory { name, overlay }) = &args.path_side {
        return Ok((name, vec![TreeSource::Directory(overlay.clone())]));
    }

    let name = args.git.as_deref().unwrap_or("HEAD");
    let [start, end] = history::split_range(name);
    // The match is on the new side: `None` for the work tree, `Some(Some(tip))` for a commit, and `Some(None)` for
    // another tree, such as a directory. For the work tree, `bases` resolves the name, which can give several commits
    // during a merge.
    let commits = match new.tree_of(root).map(Revision::commit) {
        None => bases(root, name, global)?,
        // As in Git, `main...topic` starts at the merge base, while `main..topic` starts at `main` itself.
        Some(Some(tip)) if name.contains("...") => {
            let commit = history::commit_of(root, start)
                .ok_or_else(|| Error::usage(history::why_unknown(root, start)))?;
            history::shared_commits(root, &[&commit, tip]).ok_or_else(|| {
                Error::usage(format!("`{start}` and `{end}` have no commit in common"))
            })?
        }
        // For `diff v1 v2`, `v1..v2` or a directory as the new side, the old side is simply `v1`, and is named so.
        Some(_) => return Ok((start, vec![TreeSource::Commit(start.to_owned())])),
    };
    Ok((name, commits.into_iter().map(TreeSource::Commit).collect()))
}

/// Returns the commits that a revision or a range compares the work tree with. Tells the user if the comparison
/// includes commits that the branch lacks.
fn bases(root: &Path, name: &str, global: &GlobalArgs) -> Result<Vec<String>, Error> {
    let start = history::start_of_range(root, name).map_err(Error::usage)?;
    // During a merge, the commits that are being merged are bases too.
    if start == "HEAD" {
        return Ok(history::parents(root));
    }
    // As in Git, `main...HEAD` starts where the branch left `main`.
    if name.contains("...") {
        return history::merge_bases(root, start).map_err(Error::usage);
    }

    if !global.quiet
        && let Some(commits) = history::commits_behind(root, start)
    {
        terminal::complain(&format!(
            "this branch is {} behind `{start}`, so its deploy would also undo those changes\n\
             To see only the changes of the branch, compare with `{}`.",
            format_count(commits, "commit"),
            shell::word(&format!("{start}...HEAD")),
        ));
    }
    Ok(vec![start.to_owned()])
}
