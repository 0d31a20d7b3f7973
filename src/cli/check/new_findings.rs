//! For `--changed` and `--new`: opens the change, and reduces a report to what it adds.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;

use swarm_plan_lint::analysis::gaps::Gaps;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::FailureScope;
use swarm_plan_project::change::lost_inputs::add_lost_inputs;
use swarm_plan_project::change::{ChangeProximity, ChangeRequest, Consequences, RepositoryChange};
use swarm_plan_project::deploy::report::{RepositoryReport, StackReport, StacksToCheck};
use swarm_plan_project::deploy::{InputError, StackDeploy};
use swarm_plan_project::repository::discovery::root_of;
use swarm_plan_project::repository::disk::revision::TreeSource;
use swarm_plan_project::repository::disk::{self, Disk, history};
use swarm_plan_project::repository::phase::Phase;

use crate::cli::args::GlobalArgs;
use crate::cli::check::arguments::Arguments;
use crate::cli::check::checked_stack::CheckedStack;
use crate::cli::check::hook;
use crate::cli::error::Error;
use crate::cli::project::{OpenProjects, SearchDepth};
use crate::cli::terminal;
use crate::output::{ChangeOmissions, OldFailure, in_saved_form};
use crate::review::location::place;
use crate::review::mask::masked;
use crate::review::stack_diagnostics::StackDiagnostics;
use crate::review::status_findings::located;

/// Sets up the comparison for `check --new` and `--changed`: finds the commit that the change starts from, and which of
/// `today`'s stacks the change touches.
///
/// `apply_options` gives the stacks of that commit the same options as today's, so that only the edits make their
/// findings differ.
///
/// # Errors
///
/// If the user names a revision that cannot be read.
pub(super) fn open(
    today: &mut StacksToCheck,
    args: &Arguments,
    global: &GlobalArgs,
    apply_options: &dyn Fn(&mut StackDeploy),
    projects: &mut OpenProjects,
) -> Result<RepositoryChange, Error> {
    let has_paths = !args.paths.is_empty() || !args.stack.files.is_empty();
    // With `--changed`, the paths are the edited files rather than a choice of stacks.
    let names_stacks = has_paths && !args.changed;
    // A named stack can be in another repository than the current directory, and its own one has the base.
    let stack_directory =
        if names_stacks { today.chosen.first().and_then(|it| it.directory().ok()) } else { None };
    let directory = stack_directory.unwrap_or_else(|| projects.current_dir.clone());
    let root = root_of(&directory, &Disk);

    let bases = hook::bases(args, &root)?;
    let changed_paths = hook::changed_paths(args, &root, &bases);
    // `--changed` judges a commit if it has such a list of paths, or if the tree that the hook reads differs from the
    // base. Untracked files then do not count as changed, because they are no part of the commit.
    let is_commit = changed_paths.is_some() || has_staged_changes(args, &root, &bases);
    let searched_directory = if args.changed { &root } else { &directory };
    let mut request = ChangeRequest {
        is_commit,
        bases: bases.into_iter().map(TreeSource::Commit).collect(),
        given: changed_paths,
        // For a plain `--changed`, any edit of a deploy script is a reason to check its stacks. For `--new` with a
        // base, the edit is not enough by itself.
        counts_scripts: !args.new_since.is_set(),
        // Unless the user names the stacks, those below this directory are compared: the whole repository for
        // `--changed`, and the current directory for `--new`.
        directory: (!names_stacks).then(|| searched_directory.clone()),
        settings: projects.named_settings.clone(),
        nodes: args.stack.nodes.clone(),
        baseline: args.baseline.clone(),
        in_saved_form,
        searched: Arc::clone(&projects.texts),
        apply_options,
    };

    // Named stacks only need a search near them. Otherwise, the change can affect any stack.
    let search_depth = if names_stacks { SearchDepth::Near } else { SearchDepth::Whole };
    let project = projects.project_containing(&directory, search_depth)?;
    let error = match RepositoryChange::open(&request, today, project) {
        Ok(change) => return Ok(change),
        Err(error) => error,
    };
    // Git has not failed if the base only has invalid settings, so the commit that repairs them can still get `✓`.
    let has_git_failed = matches!(error, InputError::Git(_));
    let error = Error::from(error);

    // A base that the user did not name is optional: without it, all findings count.
    if args.new_since.is_named() {
        return Err(error);
    }
    // Only `--new` promises to hide old findings, so only it gets a warning. A repository without commits is expected
    // to lack a base.
    let needs_base = args.new_since.is_set() && !history::is_unborn(&root);
    if needs_base && !global.quiet {
        terminal::complain(&format!(
            "cannot compare with the last commit, so all findings are reported: {error}"
        ));
    }

    // Open the change again without a base, so that all findings count as new.
    request.bases.clear();
    let mut change = RepositoryChange::open(&request, today, project)?;
    change.is_base_unreadable = needs_base && has_git_failed && disk::is_repository(&root);
    Ok(change)
}

/// Whether `--changed` judges a tree that differs from the first of the `bases`.
fn has_staged_changes(args: &Arguments, root: &Path, bases: &[String]) -> bool {
    let Some(base) = bases.first() else { return false };
    args.changed && !args.judged.checkout.since(root, base).changed.is_empty()
}

/// Compares `report` with the base of the change: marks the findings that are new, and adds those about the change
/// itself, such as a removed route.
///
/// A *bystander* is an unchanged stack to which the rest of the change could give a finding, for example by taking its
/// port. It is dropped unless it has a new one. Its findings below the severity `least` are not compared.
///
/// Returns what the summary of `--new` says besides the new findings, such as an old error that still fails the deploy,
/// or `None` if old findings count too.
pub(super) fn mark(
    change: &mut RepositoryChange,
    today: &mut StacksToCheck,
    report: &mut RepositoryReport,
    args: &Arguments,
    least: Severity,
) -> Option<ChangeOmissions> {
    let _phase = Phase::start("comparing");
    // If the base of a stack cannot be read, all its findings count as new. Only `--new` promises to hide old findings,
    // so only it warns about that.
    let difference = change.compare(today, report, least);
    if args.new_since.is_set() {
        for (label, error) in difference.unreadable {
            terminal::complain(&format!(
                "cannot read the previous version of {label}, so all its findings are reported: {}",
                Error::from(error)
            ));
        }
    }

    // Add the findings about the change itself, and learn for each touched stack whether its deploy fails. `--diff`
    // skips this step: its findings are those of fixed files that were not written, so the files on disk do not match
    // them.
    let consequences = if args.diff {
        BTreeMap::new()
    } else {
        change.add_consequences(today, report, &difference.facts)
    };

    change.report_unread_base(today, report);

    // Adjust the "Not checked" list of each stack. `--new` drops the items that the base had too. With or without it,
    // the list gets the inputs that the change takes away from the stack, such as an env file or a variable.
    for stack in &mut report.stacks {
        if args.new_since.is_set()
            && let Some(gaps) = difference.old_gaps.get(&stack.index)
        {
            stack.gaps.subtract(gaps);
        }
        if let Some(facts) = difference.facts.get(&stack.index) {
            add_lost_inputs(&mut stack.gaps, &facts.deploy.lost, &stack.label);
        }
    }
    reduce_bystanders(report, change);

    // Old findings stay visible in cases such as a plain `--changed` or a missing base. The summary then has no
    // omissions to mention.
    if counts_all_findings(report, change, args) {
        return None;
    }

    let failures =
        report.stacks.iter().filter_map(|it| old_failure(it, consequences.get(&it.index)));
    Some(ChangeOmissions {
        // `hide_kept` fills this later.
        kept: Vec::new(),
        failures: failures.collect(),
        repaired: difference.repaired,
        unnamed_impacts: unnamed_impacts(report),
    })
}

/// Whether old findings count too: because the user asks for them or names every stack, or for lack of a base.
fn counts_all_findings(
    report: &RepositoryReport,
    change: &RepositoryChange,
    args: &Arguments,
) -> bool {
    let is_named = |it: &StackReport| change.relations[it.index] == ChangeProximity::CountsInFull;
    let are_all_named = !report.stacks.is_empty() && report.stacks.iter().all(is_named);
    !args.new_since.is_set() || !change.has_base() || are_all_named || args.lists_old_findings
}

/// Keeps only the new findings of bystanders, and drops the bystanders that have none.
fn reduce_bystanders(report: &mut RepositoryReport, change: &RepositoryChange) {
    report.unreadable.retain(|(index, _)| change.relations[*index] > ChangeProximity::Bystander);

    report.retain(|stack| {
        if change.relations[stack.index] != ChangeProximity::Bystander {
            return true;
        }

        stack.gaps = Gaps::default();
        stack.findings.retain(Finding::is_new);
        !stack.findings.is_empty()
    });
}

/// Describes the impacts that comments silence without naming them, each once.
pub(super) fn unnamed_impacts(report: &RepositoryReport) -> Vec<String> {
    let mut sentences = BTreeSet::new();
    for stack in &report.stacks {
        for impact in &stack.unnamed_impacts {
            let secrets = StackDiagnostics {
                hidden: stack.hidden(),
                ..StackDiagnostics::new(&stack.sources, &[])
            };
            sentences.insert(masked(&secrets, &located(impact, &stack.sources)));
        }
    }
    sentences.into_iter().collect()
}

/// Returns why the deploy of a stack fails although the change adds no finding about that, as when an older commit left
/// a missing config. `consequences` is `None` if the change does not touch the stack.
fn old_failure(stack: &StackReport, consequences: Option<&Consequences>) -> Option<OldFailure> {
    let deploy_fails = consequences.is_some_and(|it| it.fails);
    // An error that only stops new tasks does no harm if the deploy starts none for that service.
    let gets_no_new_tasks =
        |service: &String| !deploy_fails && consequences.is_none_or(|it| it.idle.contains(service));
    let is_dormant = |finding: &Finding| {
        finding.stage.stops == FailureScope::Tasks
            && finding.service.as_ref().is_some_and(gets_no_new_tasks)
    };
    let old_errors =
        stack.findings.iter().filter(|it| !it.is_new() && it.fails_deploy() && !is_dormant(it));
    // A rejection of the whole deploy goes before failing tasks.
    let worst = old_errors.min_by_key(|it| it.stage.stops != FailureScope::Deploy);

    // The simulated deploy can also fail without an old error. Report that too, unless a new warning or error can
    // explain it.
    let has_new_problem =
        stack.findings.iter().any(|it| it.is_new() && it.severity >= Severity::Warning);
    let fails_without_finding = deploy_fails && !has_new_problem;
    if worst.is_none() && !fails_without_finding {
        return None;
    }

    Some(OldFailure {
        stack: stack.label.clone(),
        is_refusal: worst.is_some_and(|it| it.stage.stops == FailureScope::Deploy),
        finding: worst.map(|it| place_and_rule(it, stack)),
    })
}

fn place_and_rule(finding: &Finding, stack: &StackReport) -> String {
    let (line, _) = place(&stack.sources, finding.span, finding.span.start());
    format!("{}:{line} (rule {})", stack.file_of(finding.span), finding.rule)
}

/// Takes the findings that were there before out of the report, and counts them.
pub(super) fn hide_kept(checked: &mut [CheckedStack], novelty: &mut ChangeOmissions) {
    for stack in checked {
        for finding in &stack.diagnostics {
            if !finding.stage.listing.is_new && finding.severity >= Severity::Warning {
                novelty.kept.push(finding.severity);
            }
        }
        stack.hide(|it| !it.stage.listing.is_new);
    }
}
