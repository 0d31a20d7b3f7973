//! Compares today's report with those of the bases.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::analysis::not_checked::{GapKind, NotChecked};
use crate::analysis::tally::TallyEntry;
use crate::change::base::{ChangeBase, Predecessor};
use crate::change::departed::DepartedServices;
use crate::change::history::StackHistory;
use crate::change::lost::ReportedVersion;
use crate::change::{ChangeProximity, RepositoryChange, debug_log, destination, excuses, lost};
use crate::deploy::report::{RepositoryReport, StackReport, StacksToCheck};
use crate::deploy::{InputError, StackDeploy, full_path};
use crate::repository::disk::ReadAhead;
use crate::rules;
use crate::rules::framework::change::{ChangeFacts, LostInput};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;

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
    pub unreadable: Vec<(String, InputError)>,
}

/// What a change does to one stack.
#[derive(Clone, Debug, Default)]
pub(crate) struct StackImpact {
    /// Whether it deploys something else, or has a new finding.
    pub is_touched: bool,
    /// Its findings, of which the new ones are marked.
    pub findings: Vec<Finding>,
    /// Its changed routes, its lost inputs and its new destination.
    pub facts: ChangeFacts,
    /// What was not checked before the change either.
    pub old_gaps: NotChecked,
    /// The way to its earlier versions, if the base has the stack.
    pub history: Option<Arc<StackHistory>>,
}

impl RepositoryChange {
    /// Decides which findings of `report` are new, and collects the other differences from the base. In stacks that the
    /// change does not edit, only findings of at least the severity `least` are compared.
    pub(crate) fn compare(
        &mut self,
        today: &mut StacksToCheck,
        report: &mut RepositoryReport,
        least: Severity,
    ) -> Difference {
        self.mark_candidates(report, least);

        let mut difference = self.compare_with_first_base(today, report);
        // In a merge, a finding is not new if any parent has it. All else is relative to the first parent.
        for base in self.bases.iter_mut().skip(1) {
            let (earlier, fully_checked) = base.check(today, report, &self.relations);
            base.subtract(&earlier, &fully_checked, report, &self.relations);
        }

        self.add_untracked_files(report, &mut difference);
        self.drop_broken_commands(&mut difference);
        self.finish_ages(report);
        report.settle(&today.baselines);
        debug_log::ages(report);
        difference
    }

    /// Checks the first base, subtracts its findings from `report`, and compares its routes and inputs with today's.
    fn compare_with_first_base(
        &mut self,
        today: &mut StacksToCheck,
        report: &mut RepositoryReport,
    ) -> Difference {
        let mut difference = Difference::default();
        let relations = &self.relations;
        let Some(base) = self.bases.first_mut() else { return difference };

        // Decide which findings are new.
        let (earlier, fully_checked) = base.check(today, report, relations);
        let mut gone = base.subtract(&earlier, &fully_checked, report, relations);
        self.keep_hidden_findings_old(&earlier, today, report);
        let base = &self.bases[0];
        excuses::raise_new_refusals_to_errors(base, today, &earlier, report);

        // Count the problems that the change fixes.
        base.drop_fixes_in_unread_routing(&earlier, report, &mut gone);
        difference.repaired = count_fixed_problems(&gone, report);

        // Each deploy is later simulated on its own, and needs to know what its neighbors ran before.
        base.give_old_specs_to_simulations(today, relations);
        base.record_services_leaving_neighbors(&earlier, report, today);

        for (index, routes) in base.compare_routes(&earlier, today, report, relations) {
            difference.facts.entry(index).or_default().routes = routes;
        }
        base.record_input_differences(
            earlier,
            today,
            report,
            &self.paths.searched,
            &mut difference,
        );
        difference
    }

    /// Adds the files that the touched stacks need, and that the commit leaves out.
    fn add_untracked_files(&self, report: &RepositoryReport, difference: &mut Difference) {
        if !self.paths.is_commit || !self.has_base() {
            return;
        }

        let checkout = &self.paths.searched.checkout;
        for stack in &report.stacks {
            if self.relations[stack.index] >= ChangeProximity::Touched {
                let untracked = lost::untracked_files(stack, checkout, &self.paths.root);
                difference.facts.entry(stack.index).or_default().lost.extend(untracked);
            }
        }
    }

    /// Drops the lost deploys whose command is broken. The finding about the command says why they are lost.
    fn drop_broken_commands(&self, difference: &mut Difference) {
        let is_broken = |lost: &LostInput| match lost {
            LostInput::Command(script) => {
                self.broken.iter().any(|it| it.script == *script) || self.is_only_unfollowed(script)
            }
            _ => false,
        };
        for facts in difference.facts.values_mut() {
            facts.lost.retain(|it| !is_broken(it));
        }
    }

    /// Whether a changed script still deploys something, although we can no longer tell what. It gets a `?` for that.
    fn is_only_unfollowed(&self, script: &str) -> bool {
        self.gaps.has(GapKind::ChangedFiles, &script.into())
            && self
                .paths
                .reach
                .as_ref()
                .is_some_and(|it| it.has_unfollowed_deploy(&full_path(script.as_ref())))
    }
}

/// Counts the errors and warnings that are `gone` from today's stacks. Copies count once.
fn count_fixed_problems(gone: &[TallyEntry], report: &RepositoryReport) -> usize {
    // A new mistake that makes Docker refuse the files can hide the other findings.
    let is_refusal = |it: &Finding| it.is_new() && rules::is_refusal(it.rule, it.severity);
    let is_repaired = |it: &&TallyEntry| {
        it.severity >= Severity::Warning
            && report.stack(it.home as usize).is_some_and(|it| !it.findings.iter().any(is_refusal))
    };
    gone.iter().filter(is_repaired).map(|it| (it.rule, it.identity)).collect::<BTreeSet<_>>().len()
}

impl ChangeBase {
    /// Returns today's stacks that have a report in both states, each after its earlier one.
    fn pairs<'a>(
        &self,
        earlier: &'a RepositoryReport,
        report: &'a RepositoryReport,
    ) -> impl Iterator<Item = (&'a StackReport, &'a StackReport)> {
        let stacks = report.stacks.iter();
        stacks.filter_map(|new| Some((earlier.stack(self.predecessors[new.index].index()?)?, new)))
    }

    /// Removes the findings that may be `gone` only because less of a proxy can be read today.
    fn drop_fixes_in_unread_routing(
        &self,
        earlier: &RepositoryReport,
        report: &RepositoryReport,
        gone: &mut Vec<TallyEntry>,
    ) {
        let pairs = self.pairs(earlier, report);
        let obscured = pairs.filter(|(old, new)| new.unread_routing > old.unread_routing);
        let obscured: BTreeSet<_> = obscured.map(|(_, new)| new.index as u64).collect();
        gone.retain(|it| !obscured.contains(&it.home));
    }

    /// Tells each of today's deploys which services have left the other stacks of its swarm. If `db` moves from one
    /// stack to another, the rules can then see that its volume stays behind.
    fn record_services_leaving_neighbors(
        &self,
        earlier: &RepositoryReport,
        report: &RepositoryReport,
        today: &mut StacksToCheck,
    ) {
        let old_files = &self.stacks.workspace.files;
        let new_files = &today.workspace.files;

        // Collect the old stacks that might have lost a service, each with the services that it keeps. For an edited
        // stack that was not checked, those are `None`, and are read when they are needed.
        let shrunk =
            self.shrunk_stacks(earlier, report).map(|(old, kept)| (old, Some(kept.clone())));
        let removed =
            self.removed.iter().map(|it| (&self.stacks.chosen[it.index], Some(BTreeSet::new())));
        let edited = self
            .unjudged_stacks(earlier, report)
            .filter(|old| DepartedServices::has_edit(old, old_files, new_files))
            .map(|old| (old, None));

        let mut departures = Vec::new();
        for (old, kept) in shrunk.chain(removed).chain(edited) {
            let services = DepartedServices::new(
                old.clone(),
                Arc::clone(old_files),
                Arc::clone(new_files),
                kept,
            );
            departures.push((old.stack_name(), old, Arc::new(services)));
        }

        for deploy in &mut today.chosen {
            let mut from_neighbors = Vec::new();
            for (name, old, services) in &departures {
                let is_neighbor =
                    deploy.stack_name() != *name && !deploy.site().is_apart_from(old.site());
                if is_neighbor {
                    from_neighbors.push(Arc::clone(services));
                }
            }
            deploy.edit_change_context(|context| context.departed.extend(from_neighbors));
        }
    }

    /// Returns the earlier stacks that have lost a service, each with today's services.
    fn shrunk_stacks<'a>(
        &'a self,
        earlier: &'a RepositoryReport,
        report: &'a RepositoryReport,
    ) -> impl Iterator<Item = (&'a StackDeploy, &'a BTreeSet<String>)> {
        self.pairs(earlier, report).filter_map(|(old, new)| {
            let deploy = self.version(new.index)?;
            let before = old.services.as_ref()?;
            let after = new.services.as_ref()?;
            (!before.is_subset(after)).then_some((deploy, after))
        })
    }

    /// Returns the earlier stacks that are not chosen, or that lack a report in one of the two states.
    fn unjudged_stacks(
        &self,
        earlier: &RepositoryReport,
        report: &RepositoryReport,
    ) -> impl Iterator<Item = &StackDeploy> {
        let judged: BTreeSet<usize> =
            self.pairs(earlier, report).map(|(old, _)| old.index).collect();
        let chosen = self.predecessors.iter().filter_map(move |past| match past {
            Predecessor::SameStack(index) if !judged.contains(index) => {
                Some(&self.stacks.chosen[*index])
            }
            _ => None,
        });
        chosen.chain(&self.stacks.others)
    }

    /// Records in `out` how the inputs of each stack differ between the `earlier` report and today's `report`.
    fn record_input_differences(
        &self,
        earlier: RepositoryReport,
        today: &StacksToCheck,
        report: &RepositoryReport,
        current_files: &ReadAhead,
        out: &mut Difference,
    ) {
        let old_files = &*self.stacks.workspace.files;
        for (old, new) in self.pairs(&earlier, report) {
            out.old_gaps.insert(new.index, old.not_checked.clone());
            // A new stack can be paired with one that shares its file, but has no earlier deploy of its own.
            let Some(old_deploy) = self.version(new.index) else { continue };
            let new_deploy = &today.chosen[new.index];
            let before = ReportedVersion { deploy: old_deploy, report: old };
            let after = ReportedVersion { deploy: new_deploy, report: new };

            let facts = out.facts.entry(new.index).or_default();
            facts.lost = lost::inputs(before, after, current_files, old_files);
            // A lost env file is also an unread one, and must not be reported twice.
            if facts.lost.is_empty() {
                facts.unread_env_files = lost::unread_env_files(before, after);
            }
            facts.fixes_rejection = fixes_rejection(old, new);
            facts.destination = destination::between(old_deploy, new_deploy);
            facts.earlier_name = old_deploy.other_inferred_name(new_deploy).cloned();
            // The rule `stack-removed-before-deploy` finds today's `docker stack rm` itself. It only asks whether
            // that command is new, which depends on the old script alone.
            let would_removal_be_new = old_deploy.method.removal.is_none();
            facts.would_removal_be_new = would_removal_be_new;
        }

        let label = |(index, error): (usize, _)| (self.stacks.chosen[index].label(), error);
        out.unreadable = earlier.unreadable.into_iter().map(label).collect();
    }
}

/// Whether Docker rejects the `old` version of a stack, and accepts the `new` one.
fn fixes_rejection(old: &StackReport, new: &StackReport) -> bool {
    // A file that a commit lacks might still have existed when it was deployed.
    let missing_file = [rules::id::MISSING_FILE, rules::id::ENV_FILE_MISSING];
    let was_rejected = |it: &Finding| it.is_rejection() && !missing_file.contains(&it.rule);
    old.findings.iter().any(was_rejected) && !new.findings.iter().any(Finding::is_rejection)
}
