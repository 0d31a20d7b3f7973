//! For `--changed` and `--new`: opens the change, and reduces a report to what it adds.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::analysis::not_checked::NotChecked;
use crate::cli::args::Global;
use crate::cli::check::arguments::Arguments;
use crate::cli::check::checked_stack::CheckedStack;
use crate::cli::check::hook;
use crate::cli::error::Error;
use crate::cli::project::{Projects, Reach};
use crate::cli::terminal;
use crate::deploy::StackDeploy;
use crate::deploy::change::{Change, Consequences, Relation, Request};
use crate::deploy::report::{Report, StackReport, Stacks};
use crate::output::views::concerns::located;
use crate::output::{Checked, Novelty, OldFailure, masked, place};
use crate::repository::discovery::root_of;
use crate::repository::disk::revision::TreeSource;
use crate::repository::disk::{Disk, history};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::Stops;

/// Opens the change to `today`'s stacks.
///
/// # Errors
///
/// If the user names a revision that cannot be read.
pub(super) fn open(
    today: &mut Stacks,
    (args, global): (&Arguments, &Global),
    apply_options: &dyn Fn(&mut StackDeploy),
    projects: &mut Projects,
) -> Result<Change, Error> {
    let names_stacks = !(args.changed || args.paths.is_empty() && args.stack.files.is_empty());
    let first = today.chosen.first().filter(|_| names_stacks).and_then(|it| it.directory().ok());
    let directory = first.unwrap_or_else(|| projects.here.clone());
    let root = root_of(&directory, &Disk);
    let bases = hook::bases(args, &root)?;
    let given = hook::given(args, &root, &bases);
    let is_staged = |it: &String| !args.judged.checkout.since(&root, it).changed.is_empty();
    let mut request = Request {
        is_commit: given.is_some() || args.changed && bases.first().is_some_and(is_staged),
        bases: bases.into_iter().map(TreeSource::Commit).collect(),
        given,
        counts_scripts: args.new.is_none(),
        directory: (!names_stacks).then(|| if args.changed { &root } else { &directory }.clone()),
        settings: projects.named_settings.clone(),
        nodes: args.stack.nodes.clone(),
        baseline: args.baseline.clone(),
        searched: Arc::clone(&projects.texts),
        apply_options,
    };
    let project =
        projects.around(&directory, if names_stacks { Reach::Near } else { Reach::Whole })?;
    let error = match Change::open(&request, today, project) {
        Ok(change) => return Ok(change),
        Err(error) => Error::from(error),
    };
    match args.new {
        Some(Some(_)) => return Err(error),
        Some(None) if !global.quiet && !history::is_unborn(&root) => terminal::complain(&format!(
            "cannot compare with the last commit, so all findings count: {error}"
        )),
        _ => {}
    }
    request.bases.clear();
    Ok(Change::open(&request, today, project)?)
}

/// Marks the findings that the change adds, and adds those about the change itself. Drops the bystanders to which it
/// adds nothing from the level `least` on. Returns `None` if all findings count.
pub(super) fn mark(
    change: &mut Change,
    today: &mut Stacks,
    report: &mut Report,
    (args, least): (&Arguments, Severity),
) -> Option<Novelty> {
    let difference = change.compare(today, report, least);
    for (label, error) in difference.unreadable.into_iter().filter(|_| args.new.is_some()) {
        terminal::complain(&format!(
            "cannot read the previous version of {label}, so all its findings count: {}",
            Error::from(error)
        ));
    }
    // With `--diff`, the findings are those of files that were not written.
    let deploys = if args.diff {
        BTreeMap::new()
    } else {
        change.add_consequences(today, report, &difference.facts)
    };
    report.unreadable.retain(|it| change.relations[it.0] > Relation::Bystander);
    report.retain(|stack| {
        if change.relations[stack.index] == Relation::Bystander {
            stack.not_checked = NotChecked::default();
            stack.findings.retain(|it| it.is_new);
            return !stack.findings.is_empty();
        }
        if let Some(gaps) = difference.old_gaps.get(&stack.index).filter(|_| args.new.is_some()) {
            stack.not_checked.subtract(gaps);
        }
        if let Some(facts) = difference.facts.get(&stack.index) {
            stack.not_checked.add_lost(&facts.lost, &stack.label);
        }
        true
    });
    let is_named = |it: &StackReport| change.relations[it.index] == Relation::Named;
    let counts_all = !report.stacks.is_empty() && report.stacks.iter().all(is_named);
    let failures = report.stacks.iter().filter_map(|it| old_failure(it, deploys.get(&it.index)));
    (args.new.is_some() && change.has_base() && !counts_all && !args.lists_old_findings()).then(
        || Novelty {
            kept: Vec::new(),
            failures: failures.collect(),
            repaired: difference.repaired,
            unnamed_harms: unnamed_harms(report),
        },
    )
}

/// Describes the harms that comments silence without naming them, each once.
pub(super) fn unnamed_harms(report: &Report) -> Vec<String> {
    let mut sentences = BTreeSet::new();
    for stack in &report.stacks {
        for harm in &stack.unnamed_harms {
            let secrets = Checked { hidden: stack.hidden(), ..Checked::new(&stack.sources, &[]) };
            sentences.insert(masked(&secrets, &located(harm, &stack.sources)));
        }
    }
    sentences.into_iter().collect()
}

/// Returns why the deploy of a stack fails without a new finding. `deploy` is `None` if it is not touched.
fn old_failure(stack: &StackReport, deploy: Option<&Consequences>) -> Option<OldFailure> {
    let fails = deploy.is_some_and(|it| it.fails);
    let is_idle = |service: &String| !fails && deploy.is_none_or(|it| it.idle.contains(service));
    let old = stack.findings.iter().filter(|it| !it.is_new && it.fails_deploy());
    let old =
        old.filter(|it| it.stops != Stops::Tasks || !it.service.as_ref().is_some_and(is_idle));
    let worst = old.min_by_key(|it| it.stops != Stops::Deploy);
    let is_explained =
        || stack.findings.iter().any(|it| it.is_new && it.severity >= Severity::Warning);
    (worst.is_some() || fails && !is_explained()).then(|| OldFailure {
        stack: stack.label.clone(),
        is_refusal: worst.is_some_and(|it| it.stops == Stops::Deploy),
        finding: worst.map(|it| {
            let line = place(&stack.sources, it.span, it.span.start()).0;
            format!("{}:{line} {}", stack.file_of(it.span), it.rule)
        }),
    })
}

/// Takes the findings that were there before out of the report, and counts them.
pub(super) fn hide_kept(checked: &mut [CheckedStack], novelty: &mut Novelty) {
    for stack in checked {
        let kept = stack.diagnostics.iter().zip(&stack.marks).filter(|it| !it.1.is_new);
        novelty.kept.extend(kept.map(|it| it.0.severity).filter(|it| *it >= Severity::Warning));
        stack.hide(|_, mark| !mark.is_new);
    }
}
