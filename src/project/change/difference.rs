//! Compares today's report with those of the bases.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use swarm_plan_core::source::Files;
use swarm_plan_lint::analysis::gaps::{GapKind, Gaps};
use swarm_plan_lint::analysis::match_findings::{FindingTally, TallyEntry};
use swarm_plan_lint::analysis::vocabulary::VOCABULARY;
use swarm_plan_lint::behavior::calls::route::RouteChange;
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::change::{DeployEdits, FixedError, LostInput};
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;

use crate::change::base::{ChangeBase, Predecessor};
use crate::change::context::ChangeContext;
use crate::change::departed_services::DepartedServices;
use crate::change::history::StackHistory;
use crate::change::lost_inputs::ReportedVersion;
use crate::change::{ChangeProximity, RepositoryChange, debug_log, destination, lost_inputs};
use crate::deploy::report::{RepositoryReport, StackReport, StacksToCheck};
use crate::deploy::{InputError, SharedFileSource, StackDeploy, full_path};
use crate::repository::disk::ReadAhead;

/// The results of a comparison, other than the new findings. The keys are the indexes of today's chosen stacks.
#[derive(Default)]
pub struct Difference {
    /// The number of errors and warnings that are gone.
    pub repaired: usize,
    /// The "Not checked" entries that the base already had.
    pub old_gaps: BTreeMap<usize, Gaps>,
    /// The differences that a stack's specs do not show, such as changed routes and lost inputs.
    pub facts: BTreeMap<usize, StackDifference>,
    /// The labels of the stacks whose earlier version cannot be read, each with the reason.
    pub unreadable: Vec<(String, InputError)>,
}

/// What the comparison of two revisions shows about one stack, and its specs do not.
#[derive(Clone, Debug, Default)]
pub struct StackDifference {
    /// What the stack does to the addresses of its swarm, the losses first.
    pub routes: Vec<RouteChange>,
    pub deploy: DeployEdits,
}

/// The result of comparing one stack with its version in the base.
#[derive(Clone, Debug, Default)]
pub struct StackImpact {
    /// Whether it deploys something else, or has a new finding.
    pub is_touched: bool,
    /// Its findings, of which the new ones are marked.
    pub findings: Vec<Finding>,
    /// Its changed routes, its lost inputs and its new destination.
    pub facts: StackDifference,
    pub context: ChangeContext,
    /// The "Not checked" entries that the base already had.
    pub old_gaps: Gaps,
    /// The way to its earlier versions, if the base has the stack.
    pub history: Option<Arc<StackHistory>>,
}

impl RepositoryChange {
    /// Decides which findings of `report` are new, and collects the other differences from the base. In stacks that the
    /// change does not edit, only findings of at least the severity `least` are compared.
    pub fn compare(
        &mut self,
        today: &StacksToCheck,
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
        // List copies of a finding only once, and apply the baselines, which are files of accepted findings.
        report.settle(&today.baselines);
        debug_log::ages(report);
        difference
    }

    /// Decides which findings of today's `report` are new since the first base. Also stores the old specs of
    /// neighboring stacks in `today`, for the simulation of each deploy.
    ///
    /// Returns the number of fixed problems, and the differences in routes and inputs.
    fn compare_with_first_base(
        &mut self,
        today: &StacksToCheck,
        report: &mut RepositoryReport,
    ) -> Difference {
        let mut difference = Difference::default();
        let relations = &self.relations;
        let Some(base) = self.bases.first_mut() else { return difference };

        // So far, every finding that could be new is marked as new. Take that back for those that the base has too,
        // and for those that a YAML error in the base only kept us from seeing.
        let (old_report, fully_checked_stacks) = base.check(today, report, relations);
        let mut gone_findings =
            base.subtract(&old_report, &fully_checked_stacks, report, relations);
        self.keep_hidden_findings_old(&old_report, today, report);

        let base = &self.bases[0];
        // A Traefik finding is not fixed if it only disappears because we can no longer read Traefik's configuration.
        base.drop_fixes_in_unread_routing(&old_report, report, &mut gone_findings);
        difference.repaired = count_fixed_problems(&gone_findings, report);

        // Each deploy is later simulated on its own, and needs to know what its neighbors ran before.
        base.give_old_specs_to_simulations(today, relations);
        self.departed = base.services_leaving_neighbors(&old_report, report, today);
        for index in 0..today.chosen.len() {
            if let Some(former) = base.former_stack(index, &today.chosen) {
                difference.facts.entry(index).or_default().deploy.former_stack = Some(former);
            }
        }

        for (index, routes) in base.compare_routes(&old_report, today, report, relations) {
            difference.facts.entry(index).or_default().routes = routes;
        }
        base.record_input_differences(
            old_report,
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
                let untracked = lost_inputs::untracked_files(stack, checkout, &self.paths.root);
                difference.facts.entry(stack.index).or_default().deploy.lost.extend(untracked);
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
            facts.deploy.lost.retain(|it| !is_broken(it));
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
    let is_refusal = |it: &Finding| it.is_new() && it.is_refusal();
    let is_repaired = |entry: &&TallyEntry| {
        let stack = report.stack(entry.home as usize);
        entry.severity >= Severity::Warning
            && stack.is_some_and(|it| !it.findings.iter().any(is_refusal))
    };
    gone.iter().filter(is_repaired).map(|it| (it.rule, it.identity)).collect::<BTreeSet<_>>().len()
}

/// The services that have left one stack of the base.
struct Departure<'a> {
    stack_name: String,
    old_deploy: &'a StackDeploy,
    services: Arc<DepartedServices>,
}

impl Departure<'_> {
    /// Whether the services have left another stack that might share a swarm with `deploy`.
    fn is_from_neighbor_of(&self, deploy: &StackDeploy) -> bool {
        let is_other_stack = deploy.stack_name() != self.stack_name;
        is_other_stack && !deploy.site().is_apart_from(self.old_deploy.site())
    }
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

    /// Returns for each of today's deploys which services have left the other stacks of its swarm. If `db` moves from one
    /// stack to another, the rules can then see that its volume stays behind.
    fn services_leaving_neighbors(
        &self,
        earlier: &RepositoryReport,
        report: &RepositoryReport,
        today: &StacksToCheck,
    ) -> Vec<Vec<Arc<DepartedServices>>> {
        let departures = self.possible_departures(earlier, report, &today.workspace.files);
        let by_stack = today.chosen.iter().map(|deploy| {
            let from_neighbors = departures.iter().filter(|it| it.is_from_neighbor_of(deploy));
            from_neighbors.map(|it| Arc::clone(&it.services)).collect()
        });
        by_stack.collect()
    }

    /// Returns an entry for each stack of the base that has lost a service, or might have. `earlier` and `report` are
    /// the results of checking the base and today's `new_files`.
    ///
    /// If `db` moves from the stack `shop` to the stack `data`, its volume gets another name, and its data stays
    /// behind. The rules can only see that if they know which services have left the neighboring stacks.
    fn possible_departures<'a>(
        &'a self,
        earlier: &'a RepositoryReport,
        report: &'a RepositoryReport,
        new_files: &SharedFileSource,
    ) -> Vec<Departure<'a>> {
        let old_files = &self.stacks.workspace.files;
        let departure_from = |old_deploy: &'a StackDeploy, kept_services| {
            let services = DepartedServices::new(
                old_deploy.clone(),
                Arc::clone(old_files),
                Arc::clone(new_files),
                kept_services,
            );
            Departure {
                stack_name: old_deploy.stack_name(),
                old_deploy,
                services: Arc::new(services),
            }
        };

        let mut departures = Vec::new();
        for (old_deploy, kept_services) in self.shrunk_stacks(earlier, report) {
            departures.push(departure_from(old_deploy, Some(kept_services.clone())));
        }
        for removed in &self.removed {
            let no_services = BTreeSet::new();
            departures.push(departure_from(&self.stacks.chosen[removed.index], Some(no_services)));
        }
        // Without both reports, the services are unknown, so any edit of a stack file might have removed one.
        for old_deploy in self.stacks_lacking_report(earlier, report) {
            if DepartedServices::has_edit(old_deploy, old_files, new_files) {
                // With `None`, the kept services are read from today's files on first use.
                departures.push(departure_from(old_deploy, None));
            }
        }
        departures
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

    /// Returns the stacks of the base for which the reports cannot show whether the change removes a service.
    ///
    /// These are the stacks that still exist but are missing from the `earlier` report or from today's `report`, and
    /// `self.stacks.others`, which were not selected for checking.
    fn stacks_lacking_report(
        &self,
        earlier: &RepositoryReport,
        report: &RepositoryReport,
    ) -> impl Iterator<Item = &StackDeploy> {
        let with_both_reports: BTreeSet<usize> =
            self.pairs(earlier, report).map(|(old, _)| old.index).collect();
        let lacking_report =
            self.predecessors.iter().filter_map(move |predecessor| match predecessor {
                Predecessor::SameStack(index) if !with_both_reports.contains(index) => {
                    Some(&self.stacks.chosen[*index])
                }
                _ => None,
            });
        lacking_report.chain(&self.stacks.others)
    }

    /// Records in `difference` how the deploy of each stack has changed, and what the `earlier` report could not check
    /// or read.
    fn record_input_differences(
        &self,
        earlier: RepositoryReport,
        today: &StacksToCheck,
        report: &RepositoryReport,
        current_files: &ReadAhead,
        difference: &mut Difference,
    ) {
        let old_files = &*self.stacks.workspace.files;
        for (old_report, new_report) in self.pairs(&earlier, report) {
            let index = new_report.index;
            // A variable that the deploy computes is nothing new for the user to provide.
            let mut known_gaps = old_report.gaps.clone();
            known_gaps
                .add(GapKind::Variables, &today.chosen[index].source.method.computed_variables);
            difference.old_gaps.insert(index, known_gaps);

            // A new stack `staging` can be paired with `prod` because both use `stack.yml`, but has no old deploy.
            let Some(old_deploy) = self.version(index) else { continue };
            let old = ReportedVersion { deploy: old_deploy, report: old_report };
            let new = ReportedVersion { deploy: &today.chosen[index], report: new_report };
            let edits = &mut difference.facts.entry(index).or_default().deploy;
            // If the stack was renamed, the caller has already recorded the stack under its old name. Keep that.
            let former_stack = edits.former_stack.take();
            *edits =
                DeployEdits { former_stack, ..deploy_edits(old, new, current_files, old_files) };
        }

        let with_label = |(index, error): (usize, _)| (self.stacks.chosen[index].label(), error);
        difference.unreadable = earlier.unreadable.into_iter().map(with_label).collect();
    }
}

/// Returns how two deploys of a stack differ: in their inputs, destination and name, in whether Docker accepts them, and
/// in whether they remove the stack first.
fn deploy_edits(
    old: ReportedVersion,
    new: ReportedVersion,
    current_files: &ReadAhead,
    old_files: &dyn Files,
) -> DeployEdits {
    let lost = lost_inputs::find_lost_inputs(old, new, current_files, old_files);
    DeployEdits {
        // A missing `prod.env` could be in both lists, so unread env files are listed only if no input at all is lost.
        unknown_env_files: if lost.is_empty() {
            lost_inputs::unknown_env_files(old, new)
        } else {
            Vec::new()
        },
        lost,
        destination: destination::between(old.deploy, new.deploy),
        earlier_name: old.deploy.other_inferred_name(new.deploy).cloned(),
        // Whether the stack was renamed, and keeps running under its old name, is determined separately.
        former_stack: None,
        // Running `docker stack rm` before the deploy is only a change if the old deploy did not do so too.
        would_removal_be_new: old.deploy.source.method.removal.is_none(),
        fixed_rejections: fixed_rejections(old.report, new.report),
        is_rejected: new.report.findings.iter().any(Finding::is_rejection),
    }
}

/// Returns the errors for which Docker rejects the `old` version of a stack, and which the `new` one lacks. Their
/// messages are masked here, because a report need not know the secrets of that version.
fn fixed_rejections(old: &StackReport, new: &StackReport) -> Vec<FixedError> {
    let mask = LazyCell::new(|| Mask::new([(&old.sources, old.hidden())].into_iter(), &VOCABULARY));
    let [old, new] = [old, new].map(|report| report.findings.iter().filter(|it| it.is_rejection()));
    let are_fixed = FindingTally::of(new).lacks(old.clone());
    let fixed = old.zip(are_fixed).filter(|(_, is_fixed)| *is_fixed);
    fixed.map(|(it, _)| FixedError { rule: it.rule, message: mask.message(&it.message) }).collect()
}

/// Whether Docker certainly rejected the previous version, and accepts this one.
pub fn fixes_rejection(edits: &DeployEdits) -> bool {
    // A file that a commit lacks might still have existed when it was deployed.
    !edits.is_rejected
        && edits
            .fixed_rejections
            .iter()
            .any(|it| ![rules::id::MISSING_FILE, rules::id::ENV_FILE_MISSING].contains(&it.rule))
}
