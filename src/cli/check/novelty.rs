//! For `--changed` and `--new`: classifies findings as added, kept or repaired by a change.

use std::sync::Arc;

use rustc_hash::FxHashSet;
use swarm_plan_core::parallel::in_parallel;

use crate::analysis::Depth;
use crate::analysis::not_checked::NotChecked;
use crate::analysis::tally::{Repaired, Tally};
use crate::cli::check::arguments::Arguments;
use crate::cli::check::checked_stack::CheckedStack;
use crate::cli::check::touched::{Past, Relation, Touched};
use crate::cli::error::Error;
use crate::cli::terminal;
use crate::deploy::change::{Earlier, consequences};
use crate::deploy::footprint::Loaded;
use crate::deploy::old_state::OldState;
use crate::deploy::{StackDeploy, Workspace};
use crate::output::{Novelty, Refusal, place};
use crate::rules;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Origin};
use crate::rules::framework::rule::Harm;

/// Marks the findings that the change adds to the `checked` stacks of `deploys`, and adds those about the change
/// itself. Drops the untouched stacks to which it adds nothing. `today` reads the work tree. Returns `None` if all
/// findings count.
pub(super) fn mark(
    touched: Touched,
    deploys: &[StackDeploy],
    checked: &mut Vec<CheckedStack>,
    today: &Workspace,
    args: &Arguments,
) -> Option<Novelty> {
    let Touched { change, base, pasts, moves_neighbors, .. } = touched;
    checked.iter_mut().flat_map(|it| &mut it.findings).for_each(|it| it.is_new = true);
    let (mut change, base) = change.zip(base)?;
    // A stack that cannot be read has no result.
    let mut left = deploys.iter().zip(pasts);
    let found: Vec<_> = checked
        .iter()
        .filter_map(|stack| {
            left.find(|it| it.0.about() == stack.about && it.0.label() == stack.label)
        })
        .collect();
    let relations: Vec<_> = found.iter().map(|it| it.1.relation).collect();
    let mut jobs = Vec::new();
    for (stack, (new, past)) in checked.iter_mut().zip(found) {
        let is_needed = past.relation != Relation::Bystander
            || stack.findings.iter().any(|it| it.severity >= Severity::Warning);
        if let Some(old) = past.old.filter(|_| is_needed) {
            jobs.push((
                Job { stack, new, relation: past.relation, args },
                old.among_neighbors_of(new),
            ));
        }
    }
    let (jobs, mut olds): (Vec<_>, Vec<_>) = jobs.into_iter().unzip();
    if moves_neighbors {
        change.put_among_old_neighbors(&mut olds, deploys, &base);
    }
    let repaired = in_parallel(jobs.into_iter().zip(olds).collect(), |(job, old): (Job, _)| {
        job.run(old, &base, today)
    });
    for message in repaired.iter().filter_map(|it| it.as_ref().err()).filter(|_| args.new.is_some())
    {
        terminal::complain(message);
    }
    let repaired: FxHashSet<Repaired> = repaired.into_iter().flatten().flatten().collect();
    let mut kinds = relations.iter();
    checked.retain_mut(|stack| {
        if kinds.next() != Some(&Relation::Bystander) {
            return true;
        }
        stack.not_checked = NotChecked::default();
        stack.findings.retain(|it| it.is_new && it.severity >= Severity::Warning);
        !stack.findings.is_empty()
    });
    let counts_all = !relations.is_empty() && relations.iter().all(|it| *it == Relation::Named);
    (!counts_all).then(|| Novelty { repaired: repaired.len(), ..Novelty::default() })
}

/// Returns the findings that each of `deploys` had before the change, or `None` if all its findings count.
pub(super) fn earlier_findings(touched: &Touched, deploys: &[StackDeploy]) -> Vec<Option<Tally>> {
    in_parallel(touched.pasts.iter().zip(deploys).collect(), |(past, new): (&Past, _)| {
        let old = past.old.clone().filter(|_| past.relation != Relation::Named)?;
        let loaded = Loaded::read(old.among_neighbors_of(new), touched.base.as_ref()?);
        Some(Earlier::of(loaded.ok()?).findings)
    })
}

/// The comparison of one stack with its earlier version.
struct Job<'a> {
    stack: &'a mut CheckedStack,
    new: &'a StackDeploy,
    relation: Relation,
    args: &'a Arguments,
}

impl Job<'_> {
    /// Returns the findings that the change repairs, or a message if the earlier version cannot be read.
    fn run(
        self,
        old: StackDeploy,
        base: &Workspace,
        today: &Workspace,
    ) -> Result<Vec<Repaired>, String> {
        let Self { stack, new, relation, args } = self;
        let loaded = Loaded::read(old.clone(), base).map_err(Error::from).map_err(|error| {
            format!(
                "cannot read the previous version of {}, so all its findings count: {error}",
                stack.label
            )
        })?;
        let earlier = (relation != Relation::Named).then(|| Earlier::of(loaded));
        let mut repaired = Vec::new();
        if let Some(earlier) = earlier {
            if args.new.is_some() {
                stack.not_checked.subtract(&earlier.not_checked);
            }
            let has_service = |name: &str| stack.services.contains(name);
            repaired = earlier.findings.mark_new(&mut stack.findings, has_service, &stack.sources);
        }
        // With `--diff`, the findings are those of files that were not written.
        let is_edited = matches!(relation, Relation::Touched | Relation::Named) && !args.diff;
        if let Some(Loaded { inputs, sources, stack: parsed, .. }) =
            is_edited.then(|| Loaded::read(new.clone(), today).ok()).flatten()
        {
            let on_same_nodes =
                Workspace { inventories: Arc::clone(&today.inventories), ..base.clone() };
            let old = Loaded::read(old.before(new, &inputs.name), &on_same_nodes);
            let old = old.map(|it| OldState::revision(it, "HEAD", Depth::Specs));
            let found = old.map(|it| consequences(&inputs, Some((sources, parsed)), &it));
            let mut found = found.unwrap_or_default();
            let is_added = |it: &Finding| {
                relation == Relation::Touched
                    && stack
                        .findings
                        .iter()
                        .all(|own| own.is_new || (own.rule, own.span) != (it.rule, it.span))
            };
            found.retain(|it| it.origin == Origin::Change || is_added(it));
            stack.add(found);
        }
        // A new mistake that makes Docker refuse the files can hide the other findings.
        let is_refused =
            stack.findings.iter().any(|it| it.is_new && rules::is_refusal(it.rule, it.severity));
        Ok(if relation == Relation::Added || is_refused { Vec::new() } else { repaired })
    }
}

/// Takes the findings that were there before out of the report, and counts them.
pub(super) fn hide_kept(checked: &mut [CheckedStack], novelty: &mut Novelty) {
    for stack in checked {
        let listed = stack.diagnostics.iter().zip(&stack.marks).filter(|it| !it.1.is_new);
        let mut kept: Vec<_> = listed.filter(|it| it.0.severity >= Severity::Warning).collect();
        novelty.kept.extend(kept.iter().map(|it| it.0.severity));
        kept.retain(|(it, mark)| it.severity == Severity::Error && mark.harm == Harm::Refusal);
        novelty.refusals.extend(kept.first().map(|(it, _)| {
            let line = place(&stack.sources, it.span, it.span.start()).0;
            Refusal {
                stack: stack.label.clone(),
                place: format!("{}:{line}", stack.file_of(it.span)),
                rule: it.rule,
            }
        }));
        stack.hide(|_, mark| !mark.is_new);
    }
}
