//! Checks the base of a change, and subtracts its findings from today's. Those that remain are new.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashSet;
use swarm_plan_lint::analysis::match_findings::{FindingTally, TallyEntry, is_of_leaks};
use swarm_plan_lint::behavior::subject::FindingSubject;
use swarm_plan_lint::rules::framework::age::WhyExisting;
use swarm_plan_lint::rules::framework::finding::Finding;

use crate::change::ChangeProximity;
use crate::change::age::mark_existing;
use crate::change::base::{ChangeBase, Predecessor};
use crate::deploy::report::{ReportOptions, RepositoryReport, StackReport, StacksToCheck};

/// The findings of a base. The home of each is the index of today's stack in which it is looked for.
#[derive(Default)]
struct EarlierFindings {
    listed: FindingTally<'static>,
    accepted: FindingTally<'static>,
    /// The home and the subject of each accepted secret.
    accepted_secrets: FxHashSet<(u64, u64)>,
}

impl EarlierFindings {
    /// The home of the findings of a stack that is missing today.
    const REMOVED_STACK: u64 = u64::MAX;

    /// Whether a finding is about a secret, and the baseline accepted a secret under the same key of this stack.
    fn has_accepted_secret_at(&self, stack: usize, finding: &Finding) -> bool {
        let mut keys = finding.stage.identities.iter().map(|it| (stack as u64, it.subject));
        is_of_leaks(finding.rule) && keys.any(|key| self.accepted_secrets.contains(&key))
    }

    fn add(&mut self, home: u64, finding: &Finding, can_leave: bool) {
        if !finding.stage.listing.is_accepted {
            self.listed.add(home, finding, can_leave);
            return;
        }

        self.accepted.add(home, finding, can_leave);
        if is_of_leaks(finding.rule) {
            self.accepted_secrets
                .extend(finding.stage.identities.iter().map(|it| (home, it.subject)));
        }
    }
}

impl ChangeBase {
    /// Checks the stacks of the base commit, to learn which findings of today's `report` they already had. `relations`
    /// says how the change affects each of today's stacks.
    ///
    /// To save time, a stack that the change leaves alone may skip the rules that found nothing today. Returns the
    /// base's report, and the indexes of the stacks that had to run all rules.
    pub(in crate::change) fn check(
        &mut self,
        today: &StacksToCheck,
        report: &RepositoryReport,
        relations: &[ChangeProximity],
    ) -> (RepositoryReport, BTreeSet<usize>) {
        // If all findings of a stack are reported anyway, as with `pre-commit run --all-files`, it needs no comparison.
        let compared: Vec<_> = report
            .stacks
            .iter()
            .filter(|it| relations[it.index] != ChangeProximity::CountsInFull)
            .collect();
        let fully_checked = self.needing_all_rules(&compared, relations);
        let wanted = self.wanted_rules(&compared);
        self.copy_image_lookups(&compared, today);

        let mut earlier = self.run_rules(&fully_checked, &wanted);
        self.follow_moved_files(&mut earlier, today, report);
        for (_, error) in &earlier.unreadable {
            error.log("a stack has no readable base, so its findings count as new");
        }
        (earlier, fully_checked)
    }

    /// Checks the stacks of the base commit, to learn which of today's findings they already had.
    ///
    /// The stacks whose indexes are in `fully_checked` run all rules. To save time, a stack that is only in `wanted`
    /// runs just the rules listed there, unless the base has a baseline, which is a file of accepted findings.
    fn run_rules(
        &mut self,
        fully_checked: &BTreeSet<usize>,
        wanted: &BTreeMap<usize, BTreeSet<&'static str>>,
    ) -> RepositoryReport {
        // Rules are skipped by turning them off in a stack's levels. That must be undone, because the search of the
        // history uses the configured levels to decide whether the base passed CI.
        let configured_levels: Vec<_> =
            self.stacks.chosen.iter().map(|it| it.options.levels.clone()).collect();

        // With a baseline, all rules have to run. Otherwise its entries for the skipped rules would look unused, and
        // could accept similar findings elsewhere as having moved.
        if self.stacks.baselines.is_empty() {
            for (&index, rules) in wanted {
                if !fully_checked.contains(&index) {
                    self.stacks.chosen[index].options.levels.run_only(rules.clone());
                }
            }
        }

        let needs_check =
            |index: usize| fully_checked.contains(&index) || wanted.contains_key(&index);
        let for_comparison = ReportOptions { is_compared: true, ..ReportOptions::default() };
        let earlier = self.stacks.report(needs_check, for_comparison);

        for (old, levels) in self.stacks.chosen.iter_mut().zip(configured_levels) {
            old.options.levels = levels;
        }
        earlier
    }

    /// Returns the indexes of the earlier stacks on which all rules must run: those that the change removes, edits or
    /// reconfigures. Any of their findings can be gone today, or can have moved to another stack.
    ///
    /// To save time, the other stacks get only the rules that have found a problem today.
    fn needing_all_rules(
        &self,
        compared: &[&StackReport],
        relations: &[ChangeProximity],
    ) -> BTreeSet<usize> {
        let mut removed: BTreeSet<usize> = (0..self.stacks.chosen.len()).collect();
        for predecessor in &self.predecessors {
            if let Predecessor::SameStack(old_index) = predecessor {
                removed.remove(old_index);
            }
        }

        let edited_or_reconfigured = compared
            .iter()
            .filter(|stack| relations[stack.index] > ChangeProximity::Bystander)
            .filter_map(|stack| self.predecessors[stack.index].index());
        removed.into_iter().chain(edited_or_reconfigured).collect()
    }

    /// Returns the rules of today's findings that may be new, by the index of the earlier stack that may have them.
    ///
    /// That is the earlier version of the finding's own stack. For a conflict, such as two stacks that publish the same
    /// port, it is also the other stack, because the base can report the conflict there.
    fn wanted_rules(&self, compared: &[&StackReport]) -> BTreeMap<usize, BTreeSet<&'static str>> {
        let mut wanted: BTreeMap<usize, BTreeSet<&'static str>> = BTreeMap::new();
        let mut conflict_rules_by_stack: BTreeMap<&str, BTreeSet<&'static str>> = BTreeMap::new();
        for stack in compared {
            let Some(old_index) = self.predecessors[stack.index].index() else { continue };
            for finding in stack.findings.iter().filter(|it| it.is_new()) {
                wanted.entry(old_index).or_default().insert(finding.rule);
                if let Some(FindingSubject::Shared { stacks, .. }) = finding.conflict() {
                    for name in stacks {
                        conflict_rules_by_stack.entry(name).or_default().insert(finding.rule);
                    }
                }
            }
        }

        for (old_index, old) in self.stacks.chosen.iter().enumerate() {
            if let Some(rules) = conflict_rules_by_stack.get(old.stack_name().as_str()) {
                wanted.entry(old_index).or_default().extend(rules);
            }
        }
        wanted
    }

    /// Lets the earlier stacks look up what today's do, so that both are judged on the same facts.
    fn copy_image_lookups(&mut self, compared: &[&StackReport], today: &StacksToCheck) {
        for stack in compared {
            let Some(index) = self.predecessors[stack.index].index() else { continue };
            let old = &mut self.stacks.chosen[index];
            let new = &today.chosen[stack.index];
            old.options.lookups.clone_from(&new.options.lookups);
            old.options.images = new.options.images;
        }
    }

    /// Groups the `earlier` findings by the stack of `today` in which to look for them, and records which ones can have
    /// moved to another stack. The findings of removed stacks form a group of their own.
    ///
    /// `fully_checked` has the indexes of the earlier stacks that the change edits or removes. All rules ran on those.
    fn earlier_findings(
        &self,
        earlier: &RepositoryReport,
        fully_checked: &BTreeSet<usize>,
        today: &RepositoryReport,
    ) -> EarlierFindings {
        let findings_of =
            |index: usize| earlier.stack(index).into_iter().flat_map(|it| &it.findings);
        let mut all = EarlierFindings::default();

        for (new_index, predecessor) in self.predecessors.iter().enumerate() {
            let Some(old_index) = predecessor.index() else { continue };
            // A stack that was skipped or unreadable today would make all of its old findings look fixed.
            let is_checked_today = today.stack(new_index).is_some();
            if !is_checked_today {
                continue;
            }

            // Edited stacks, which are checked in full, are the only ones that a service can have left.
            let may_have_lost_services = fully_checked.contains(&old_index);
            for finding in findings_of(old_index) {
                let can_move = match predecessor {
                    // A port conflict can move even without its service, because either stack can report the conflict.
                    Predecessor::SameStack(_) => {
                        may_have_lost_services || finding.conflict().is_some()
                    }
                    // A new `staging` stack that shares a file with `prod` is compared with it, but `prod` keeps its
                    // findings.
                    Predecessor::SharedFile(_) | Predecessor::None => false,
                };
                all.add(new_index as u64, finding, can_move);
            }
        }

        // The services of a removed stack can have moved to another one, together with their findings.
        let paired: BTreeSet<_> = self.predecessors.iter().filter_map(|it| it.index()).collect();
        let removed_stacks = fully_checked.difference(&paired).copied();
        let can_move = true;
        for finding in removed_stacks.flat_map(findings_of) {
            all.add(EarlierFindings::REMOVED_STACK, finding, can_move);
        }
        all
    }

    /// Marks the findings of `report` as existing if `earlier` lists them too, except in stacks where all findings count,
    /// as with `pre-commit run --all-files`. Also flags each secret that replaces one accepted by the baseline.
    ///
    /// Returns the earlier findings that are gone. `fully_checked` has the indexes of the earlier stacks on which all
    /// rules ran.
    pub(in crate::change) fn subtract(
        &self,
        earlier: &RepositoryReport,
        fully_checked: &BTreeSet<usize>,
        report: &mut RepositoryReport,
        relations: &[ChangeProximity],
    ) -> Vec<TallyEntry<'static>> {
        let old = self.earlier_findings(earlier, fully_checked, report);
        let current_findings = || {
            let stacks = report.stacks.iter();
            stacks.flat_map(|stack| stack.findings.iter().map(|it| (stack.index as u64, it)))
        };
        // The base has two kinds of findings: those that its report lists, and those that its baseline accepts.
        let against_listed = old.listed.matches(current_findings());
        let against_accepted = old.accepted.matches(current_findings());

        // Both results have one entry for each finding, in the order of this loop.
        let mut position = 0;
        for stack in &mut report.stacks {
            let counts_all_findings = relations[stack.index] == ChangeProximity::CountsInFull;
            for finding in &mut stack.findings {
                let was_listed = !against_listed.locate_new(position, finding);
                let was_accepted = !against_accepted.are_new[position];
                position += 1;

                if was_listed && !counts_all_findings {
                    mark_existing(finding, WhyExisting::PresentInBase);
                }
                // A baseline stores the location of a password but not its value, so it would also accept a new
                // password there. Only the base can show that the value has changed.
                finding.stage.listing.is_other_secret = finding.is_new()
                    && !was_accepted
                    && old.has_accepted_secret_at(stack.index, finding);
            }
        }
        against_listed.gone
    }
}
