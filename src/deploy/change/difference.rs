//! Compares today's report with those of the bases.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use rustc_hash::FxHashSet;

use crate::analysis::not_checked::NotChecked;
use crate::analysis::settings::Levels;
use crate::analysis::tally::{Entry, Tally, is_of_leaks};
use crate::deploy::Error;
use crate::deploy::change::base::{Base, Past};
use crate::deploy::change::{Change, Relation, destination, lost};
use crate::deploy::departed::Departed;
use crate::deploy::report::{Options, Report, StackReport, Stacks};
use crate::deploy::revert::History;
use crate::models::subject::Subject;
use crate::repository::disk::ReadAhead;
use crate::rules;
use crate::rules::framework::change::{ChangeFacts, LostInput};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::Group;

/// What a change does besides adding findings. The keys are the indexes of today's chosen stacks.
#[derive(Default)]
pub(crate) struct Difference {
    /// The number of errors and warnings that are gone.
    pub repaired: usize,
    /// What was not checked before the change either.
    pub old_gaps: BTreeMap<usize, NotChecked>,
    /// What follows from comparing the repositories, and not the specs of one stack.
    pub facts: BTreeMap<usize, ChangeFacts>,
    /// The labels of the stacks whose earlier version cannot be read, each with the reason.
    pub unreadable: Vec<(String, Error)>,
}

/// What a change does to one stack.
#[derive(Clone, Debug, Default)]
pub(crate) struct Effect {
    /// Whether it deploys something else, or has a new finding.
    pub is_touched: bool,
    /// Its findings, of which the new ones are marked.
    pub findings: Vec<Finding>,
    /// Its changed routes, its lost inputs and its new destination.
    pub facts: ChangeFacts,
    /// What was not checked before the change either.
    pub old_gaps: NotChecked,
    /// The way to its earlier versions, if the base has the stack and the change touches it.
    pub history: Option<Arc<History>>,
}

impl Change {
    /// Marks the findings of `report` that no base has. Those of a bystander are compared from the level `least` on.
    /// Also tells today's stacks which services have left the others.
    pub(crate) fn compare(
        &mut self,
        today: &mut Stacks,
        report: &mut Report,
        least: Severity,
    ) -> Difference {
        let relations = &self.relations;
        for stack in &mut report.stacks {
            for finding in &mut stack.findings {
                finding.is_new = match relations[stack.index] {
                    Relation::Apart => false,
                    // The search for secrets gets only the stack's own files.
                    Relation::Bystander if self.is_local && is_of_leaks(finding.rule) => false,
                    Relation::Bystander => finding.severity >= least && !finding.is_accepted,
                    _ => true,
                };
            }
        }
        let mut difference = Difference::default();
        for (number, base) in self.bases.iter_mut().enumerate() {
            let (earlier, whole) = base.report(today, report, relations);
            let mut gone = base.subtract((&earlier, &whole), report, relations);
            if number == 0 {
                super::excuses::confirm_refusals(base, today, &earlier, report);
                base.drop_unread(&earlier, report, &mut gone);
                difference.repaired = repaired(&gone, report);
                base.share_earlier_stacks(today, relations);
                base.add_departed(&earlier, report, today);
                for (index, routes) in base.routes(&earlier, today, report, relations) {
                    difference.facts.entry(index).or_default().routes = routes;
                }
                base.describe(earlier, (today, report), &self.paths.searched, &mut difference);
            }
        }
        for stack in &mut report.stacks {
            if relations[stack.index] >= Relation::Touched
                && self.paths.is_commit
                && self.has_base()
            {
                let untracked =
                    lost::untracked_files(stack, &self.paths.searched.checkout, &self.paths.root);
                difference.facts.entry(stack.index).or_default().lost.extend(untracked);
            }
            for it in stack.findings.iter_mut().filter(|_| relations[stack.index] < Relation::Named)
            {
                it.set_new(it.is_new && (!it.is_accepted || it.is_other_secret));
            }
        }
        // The finding about the command says why its deploy is lost.
        let is_told = |lost: &LostInput| {
            self.broken
                .iter()
                .any(|it| matches!(lost, LostInput::Command(script) if *script == it.script))
        };
        difference.facts.values_mut().for_each(|it| it.lost.retain(|it| !is_told(it)));
        report.settle(&today.baselines);
        difference
    }
}

/// Counts the errors and warnings that are `gone` from today's stacks. Copies count once.
fn repaired(gone: &[Entry], report: &Report) -> usize {
    // A new mistake that makes Docker refuse the files can hide the other findings.
    let is_refusal = |it: &Finding| it.is_new && rules::is_refusal(it.rule, it.severity);
    let is_repaired = |it: &&Entry| {
        it.severity >= Severity::Warning
            && report.stack(it.home as usize).is_some_and(|it| !it.findings.iter().any(is_refusal))
    };
    gone.iter().filter(is_repaired).map(|it| (it.rule, it.identity)).collect::<BTreeSet<_>>().len()
}

/// Turns off all rules but the `wanted` ones.
fn run_only(levels: &mut Levels, mut wanted: BTreeSet<&'static str>) {
    // Whether a comment is used depends on all other rules.
    if wanted.iter().filter_map(|it| rules::find(it)).any(|it| it.rule.group == Group::Suppressions)
    {
        return;
    }
    wanted.retain(|id| match rules::find(id) {
        Some(entry) => !levels.is_off(entry.rule),
        None => levels.active_policies().iter().any(|it| it.declaration.id == *id),
    });
    levels.choose(Some(&wanted), &BTreeSet::new());
}

impl Base {
    /// Returns as much of the base's report as decides which findings of today's are new, and the indexes of the
    /// stacks for which all rules ran.
    fn report(
        &mut self,
        today: &Stacks,
        report: &Report,
        relations: &[Relation],
    ) -> (Report, BTreeSet<usize>) {
        let mut whole: BTreeSet<usize> = (0..self.stacks.chosen.len()).collect();
        for past in &self.pasts {
            if let Past::Own(index) = past {
                whole.remove(index);
            }
        }
        let mut wanted: BTreeMap<usize, BTreeSet<&'static str>> = BTreeMap::new();
        // The base can have a conflict on its other side.
        let mut conflicts: BTreeMap<&str, BTreeSet<&'static str>> = BTreeMap::new();
        for stack in report.stacks.iter().filter(|it| relations[it.index] < Relation::Named) {
            let Some(index) = self.pasts[stack.index].index() else { continue };
            let old = &mut self.stacks.chosen[index];
            let new = &today.chosen[stack.index];
            (old.lookups, old.images) = (new.lookups.clone(), new.images);
            whole.extend((relations[stack.index] > Relation::Bystander).then_some(index));
            for finding in stack.findings.iter().filter(|it| it.is_new) {
                wanted.entry(index).or_default().insert(finding.rule);
                if let Some(Subject::Shared { stacks, .. }) = finding.conflict() {
                    for name in stacks {
                        conflicts.entry(name).or_default().insert(finding.rule);
                    }
                }
            }
        }
        let levels: Vec<_> = self.stacks.chosen.iter().map(|it| it.levels.clone()).collect();
        for (at, old) in self.stacks.chosen.iter_mut().enumerate() {
            if let Some(rules) = conflicts.get(old.stack_name().as_str()) {
                wanted.entry(at).or_default().extend(rules);
            }
            // A baseline would take the findings of the other rules for moved.
            let is_partial = !whole.contains(&at) && self.stacks.baselines.is_empty();
            if let Some(rules) = wanted.get(&at).filter(|_| is_partial) {
                run_only(&mut old.levels, rules.clone());
            }
        }
        let options = Options { is_compared: true, ..Options::default() };
        let earlier =
            self.stacks.report(|it| whole.contains(&it) || wanted.contains_key(&it), options);
        self.stacks.chosen.iter_mut().zip(levels).for_each(|(old, own)| old.levels = own);
        (earlier, whole)
    }

    /// Marks the findings of `report` as old that the `earlier` report has. Returns those that are gone.
    fn subtract(
        &self,
        (earlier, whole): (&Report, &BTreeSet<usize>),
        report: &mut Report,
        relations: &[Relation],
    ) -> Vec<Entry<'static>> {
        let mut listed = Tally::default();
        let mut accepted = Tally::default();
        let mut used = BTreeSet::new();
        let mut secrets = FxHashSet::default();
        let mut add = |home: u64, index: usize, is_own: bool| {
            for finding in earlier.stack(index).into_iter().flat_map(|it| &it.findings) {
                let can_leave = is_own && (whole.contains(&index) || finding.conflict().is_some());
                if finding.is_accepted && is_of_leaks(finding.rule) {
                    secrets.extend(finding.identities.iter().map(|it| (home, it.subject)));
                }
                if finding.is_accepted { &mut accepted } else { &mut listed }
                    .add(home, finding, can_leave);
            }
        };
        for (home, past) in self.pasts.iter().enumerate() {
            let Some(index) = past.index() else { continue };
            used.insert(index);
            if report.stack(home).is_some() {
                add(home as u64, index, matches!(past, Past::Own(_)));
            }
        }
        whole.difference(&used).for_each(|it| add(u64::MAX, *it, true));

        let findings = || {
            let stacks = report.stacks.iter();
            stacks.flat_map(|stack| stack.findings.iter().map(|it| (stack.index as u64, it)))
        };
        let listed = listed.matches(findings());
        let accepted = accepted.matches(findings());
        let mut verdicts = listed.are_new.into_iter().zip(accepted.are_new);
        for stack in &mut report.stacks {
            let home = stack.index as u64;
            for (finding, (is_new, is_other)) in stack.findings.iter_mut().zip(&mut verdicts) {
                finding.is_new &= is_new || relations[stack.index] == Relation::Named;
                // A baseline has nothing of a secret, so only the base knows which one it has accepted.
                finding.is_other_secret = finding.is_new
                    && is_other
                    && is_of_leaks(finding.rule)
                    && finding.identities.iter().any(|it| secrets.contains(&(home, it.subject)));
            }
        }
        listed.gone
    }

    /// Returns today's stacks that have a report in both states, each after its earlier one.
    fn pairs<'a>(
        &self,
        earlier: &'a Report,
        report: &'a Report,
    ) -> impl Iterator<Item = (&'a StackReport, &'a StackReport)> {
        let stacks = report.stacks.iter();
        stacks.filter_map(|new| Some((earlier.stack(self.pasts[new.index].index()?)?, new)))
    }

    /// Removes the findings that may be `gone` only because less of a proxy can be read today.
    fn drop_unread(&self, earlier: &Report, report: &Report, gone: &mut Vec<Entry>) {
        let pairs = self.pairs(earlier, report);
        let obscured = pairs.filter(|(old, new)| new.unread_routing > old.unread_routing);
        let obscured: BTreeSet<_> = obscured.map(|(_, new)| new.index as u64).collect();
        gone.retain(|it| !obscured.contains(&it.home));
    }

    /// Tells each of today's deploys which services have left the other stacks of its swarm.
    fn add_departed(&self, earlier: &Report, report: &Report, today: &mut Stacks) {
        let own = self.pairs(earlier, report).filter(|it| self.version(it.1.index).is_some());
        let shrunk = own.filter_map(|(old, new)| {
            let (before, after) = old.services.as_ref().zip(new.services.as_ref())?;
            (!before.is_subset(after))
                .then(|| (&self.stacks.chosen[old.index], Some(after.clone())))
        });
        let removed =
            self.removed.iter().map(|it| (&self.stacks.chosen[it.0], Some(BTreeSet::new())));
        let files = &self.stacks.workspace.files;
        let new_files = &today.workspace.files;
        let paired: BTreeSet<usize> = self.pairs(earlier, report).map(|it| it.0.index).collect();
        let unjudged = self.pasts.iter().filter_map(|it| match it {
            Past::Own(index) if !paired.contains(index) => Some(&self.stacks.chosen[*index]),
            _ => None,
        });
        let others = unjudged
            .chain(&self.stacks.others)
            .filter(|it| Departed::has_edit(it, files, new_files));
        for (old, kept) in shrunk.chain(removed).chain(others.map(|it| (it, None))) {
            let name = old.stack_name();
            let departed = Arc::new(Departed::new(
                old.clone(),
                Arc::clone(files),
                Arc::clone(new_files),
                kept,
            ));
            for other in today
                .chosen
                .iter_mut()
                .filter(|it| it.stack_name() != name && !it.site().is_apart_from(old.site()))
            {
                other.departed.push(Arc::clone(&departed));
            }
        }
    }

    /// Adds what the `earlier` report says about the gaps of today's stacks.
    fn describe(
        &self,
        earlier: Report,
        (today, report): (&Stacks, &Report),
        searched: &ReadAhead,
        out: &mut Difference,
    ) {
        for (old, new) in self.pairs(&earlier, report) {
            out.old_gaps.insert(new.index, old.not_checked.clone());
            if let Some(deploy) = self.version(new.index) {
                let facts = out.facts.entry(new.index).or_default();
                let now = &today.chosen[new.index];
                facts.lost = lost::inputs(
                    (deploy, old),
                    (now, new),
                    searched,
                    &*self.stacks.workspace.files,
                );
                facts.destination = destination::between(deploy, now);
                facts.adds_removal = deploy.method.removal.is_none();
            }
        }
        let label = |(index, error): (usize, _)| (self.stacks.chosen[index].label(), error);
        out.unreadable = earlier.unreadable.into_iter().map(label).collect();
    }
}
