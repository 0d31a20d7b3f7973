//! Answers the questions of a report about a deploy, as far as the comparison of its specs does not.
//!
//! Most answers are computed on request, so a report asks once for each stack, and not for each row. An answer that
//! takes a [`Mask`] is masked. Any other can have secrets, unless it says otherwise.

use std::collections::{BTreeMap, BTreeSet};
use std::iter::once;

use swarm_plan_core::source::Sources;
use swarm_plan_core::value::inventory_facts::InventoryFacts;
use swarm_plan_core::value::shared_paths::SharedPaths;
use swarm_plan_lint::analysis::gaps::Gaps;
use swarm_plan_lint::analysis::verdict::ProblemAssessment;
use swarm_plan_lint::behavior::calls::stale::StaleCall;
use swarm_plan_lint::behavior::stand_ins::StandIns;
use swarm_plan_lint::behavior::traefik::route_change::{RouteChange, RouteEvent};
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_lint::rules::advice::ObjectNames;
use swarm_plan_lint::rules::framework::change::{ChangeFacts, UnshownEdit};
use swarm_plan_lint::rules::framework::rule::FailureScope;
use swarm_plan_project::change::config_edit::ConfigEdit;
use swarm_plan_project::change::difference::fixes_rejection;
use swarm_plan_project::change::history::FixedRejection;
use swarm_plan_project::change::old_state::{OldStack, OldState};
use swarm_plan_project::change::old_values::OldValues;
use swarm_plan_project::change::reportable::ReportableChange;
use swarm_plan_project::deploy::outside_values::ReleaseVariable;
use swarm_plan_project::deploy::{ChangedVariable, DeployInputs, digests};

use crate::review::compare::ComparisonOptions;
use crate::review::comparison::WrittenVersions;
use crate::review::connections::Connections;
use crate::review::needs::required_variables;
use crate::review::objects::{ExternalObjects, ReplacedContent};
use crate::review::order::SafeDeployOrder;
use crate::review::replaced_contents::ContentComparer;
use crate::review::reported_finding::ReportedFinding;
use crate::review::simulation::SwarmPlan;
use crate::review::single_points::{self, SinglePoints};
use crate::review::{init_scripts, outside_inputs, revert, routes, status_findings};

/// What is reported together with the comparison of a stack. It stores only what several readers share.
#[derive(Clone)]
pub(crate) struct DiffReview<'a> {
    pub(super) inputs: &'a DeployInputs,
    /// `None` for a stack that the change does not touch, and for the valid parts of one that Docker rejects.
    pub(super) change: Option<JudgedChange<'a>>,
    pub(super) status_findings: Vec<ReportedFinding>,
    pub(super) unexplained: Option<ProblemAssessment>,
    pub(super) stand_ins: StandIns,
    pub(super) gaps: Gaps,
    pub(super) written: WrittenVersions,
    pub(super) connections: Connections,
    pub(super) order: SafeDeployOrder<'a>,
}

/// The outcome of a deploy, with what it was compared with, and how.
#[derive(Clone, Copy)]
pub(super) struct JudgedChange<'a> {
    pub new: ReportableChange<'a>,
    pub old: &'a OldState,
    pub options: ComparisonOptions<'a>,
}

/// The source of the state that the new files are compared with.
#[derive(Clone, Copy, Debug)]
pub(crate) enum OldSideKind<'a> {
    /// A swarm, a snapshot or files outside Git.
    Given,
    /// A Git revision, with the `gaps` that were not checked before the change either.
    Revision { gaps: &'a Gaps },
}

/// How far the specs of the old side can be trusted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OldSpecs {
    Exact,
    /// Docker rejects the old stack files, and their valid parts are assumed to run.
    FromValidParts,
    /// Docker cannot load the old stack files, so all services count as new.
    Unavailable,
}

impl<'a> JudgedChange<'a> {
    fn facts(self) -> Option<&'a ChangeFacts> {
        self.new.outcome.report.change.as_deref()
    }

    /// Whether the specs differ, only the deploy can evaluate an edit, or an edit has repaired files that Docker rejected.
    pub(super) fn has_edits(self) -> bool {
        !self.new.diff().is_empty()
            || self.facts().is_some_and(|it| !it.unshown_edits().is_empty())
            || self.old.fixed_rejection().is_some()
    }
}

impl<'a> DiffReview<'a> {
    /// Returns the review of a deploy that is not compared with another state, so far without findings.
    pub(super) fn without_change(inputs: &'a DeployInputs) -> Self {
        Self {
            inputs,
            change: None,
            status_findings: Vec::new(),
            unexplained: None,
            stand_ins: StandIns::default(),
            gaps: Gaps::default(),
            written: WrittenVersions::default(),
            connections: Connections::default(),
            order: SafeDeployOrder::default(),
        }
    }

    fn facts(&self) -> Option<&'a ChangeFacts> {
        self.change?.facts()
    }

    /// The findings of the deploy, each with its weight in the verdict. The secrets of both versions are masked.
    pub(crate) fn status_findings(&self) -> &[ReportedFinding] {
        &self.status_findings
    }

    /// Returns the keys of the services whose new tasks get a node, but do not work.
    pub(crate) fn failing_services(&self) -> impl Iterator<Item = &str> {
        let stopping = self.status_findings.iter().filter(|it| {
            it.fails_deploy && it.stage.stops == FailureScope::Tasks && !it.is_of_placement()
        });
        stopping.filter(|it| !it.only_damages_data()).filter_map(|it| it.service.as_deref())
    }

    /// Whether a finding says for certain that the service with this `key` gets no node, even if a comment accepts it.
    pub(crate) fn certainly_lacks_node(&self, key: &str) -> bool {
        let report = self.change.map(|it| &it.new.outcome.report);
        let listed = report.iter().flat_map(|it| &it.findings);
        let silenced = report.iter().flat_map(|it| &it.silenced).map(|it| &it.finding);
        let mut all = listed.chain(silenced).flat_map(|it| once(it).chain(&it.stage.parts));
        all.any(|it| {
            it.service.as_deref() == Some(key) && it.stage.is_certain && it.keeps_tasks_pending()
        })
    }

    /// The failure of the deploy, if no finding explains it.
    pub(crate) fn unexplained(&self) -> Option<ProblemAssessment> {
        self.unexplained
    }

    /// The placeholders of both versions of the stack files, which the specs have under other names.
    pub(crate) fn stand_ins(&self) -> &StandIns {
        &self.stand_ins
    }

    /// The inputs of the deploy that are not known.
    pub(crate) fn gaps(&self) -> &Gaps {
        &self.gaps
    }

    /// Adds what the caller has not checked either.
    pub(crate) fn add_gaps(&mut self, gaps: &Gaps) {
        self.gaps.extend(gaps);
    }

    /// Both versions as they are written. Empty if there are no edits to show.
    pub(crate) fn written(&self) -> &WrittenVersions {
        &self.written
    }

    /// The calls and the public routes after the deploy. Their secrets are masked.
    pub(crate) fn connections(&self) -> &Connections {
        &self.connections
    }

    /// A safe order of the updates. Empty if Docker rejects the deploy, and in the editor.
    pub(crate) fn order(&self) -> &SafeDeployOrder<'a> {
        &self.order
    }

    /// Returns the label of the deploy, which replaces the name of the stack in text.
    pub(crate) fn label(&self) -> String {
        self.inputs.deploy.label()
    }

    /// The swarm that suggested commands reach.
    pub(crate) fn swarm(&self) -> &'a SwarmSelection {
        self.inputs.deploy.swarm_selection().map_or(SwarmSelection::DEFAULT, |it| it)
    }

    /// The directories that all nodes mount.
    pub(crate) fn shared_paths(&self) -> &'a SharedPaths {
        static NO_FACTS: InventoryFacts = InventoryFacts::NONE;
        &self.change.map_or(&NO_FACTS, |it| it.new.prepared.context.inventory_facts).shared_paths
    }

    /// Returns the values that the user gives to variables on the old side.
    pub(crate) fn earlier_values(&self) -> &BTreeMap<String, String> {
        &self.inputs.deploy.options.earlier_values
    }

    /// Returns how the stack file names its configs and secrets.
    pub(crate) fn object_names(&self) -> ObjectNames {
        self.change.map_or_default(|it| ObjectNames::of(&it.new.prepared.stack))
    }

    /// Whether the name of the stack is a guess that no swarm confirms. Suggested commands then have a placeholder for it.
    pub(crate) fn is_name_guessed(&self) -> bool {
        self.change.is_some_and(|JudgedChange { new, .. }| {
            new.prepared.stack.unknown.name && !new.diff().running.is_real_swarm()
        })
    }

    /// Returns the external networks, secrets and configs, by their kind and key.
    pub(crate) fn external_objects(&self) -> ExternalObjects {
        self.change.map_or_default(|JudgedChange { new, .. }| {
            outside_inputs::external_objects(&new.prepared.stack, new.diff())
        })
    }

    /// Says why an image changes although the file does not, by the name of the service in the swarm.
    pub(crate) fn image_reasons(&self) -> BTreeMap<String, &'static str> {
        self.change.map_or_default(|it| digests::reasons(it.new.prepared, it.old.shown_services()))
    }

    /// Returns sentences about the findings that comments ignore without naming them. `sources` have the paths to print.
    pub(crate) fn asides(&self, sources: &Sources, mask: &Mask) -> Vec<String> {
        let asides =
            self.change.map_or_default(|it| status_findings::asides(it.new.outcome, sources));
        asides.iter().map(|it| mask.redact(it)).collect()
    }

    /// Returns the single points of failure of the stack alone, if the report shows the failures of nodes.
    pub(crate) fn single_points(&self) -> Option<SinglePoints> {
        let change = self.change.filter(|it| it.options.shows_failures)?;
        let plan = change.new.outcome.plan.as_ref()?;
        single_points::of(&SwarmPlan::of_simulation(plan, SwarmSelection::DEFAULT))
    }

    /// Returns the values that the change gives to variables in env files.
    pub(crate) fn variables(&self) -> Vec<ChangedVariable> {
        let Some(JudgedChange { new, old, .. }) = self.change else { return Vec::new() };
        let old_variables = old.stack().and_then(OldStack::environment);
        old_variables.map_or_default(|it| self.inputs.changed_variables(&new.prepared.stack, it))
    }

    /// Returns the variables that the stack uses without a default, and that its old files didn't need, unless the deploy
    /// computes them itself. A swarm has no files to tell.
    pub(crate) fn new_variables(&self) -> BTreeSet<&'a str> {
        let Some(JudgedChange { new, old, .. }) = self.change else { return BTreeSet::new() };
        let Some(old) = old.stack() else { return BTreeSet::new() };
        let known = required_variables(&old.sources);
        let required = required_variables(new.sources);

        let computed = &self.inputs.deploy.source.method.computed_variables;
        let names = new.prepared.stack.variables.iter().map(|it| it.name.as_str());
        names
            .filter(|it| !computed.contains(*it) && required.contains(it) && !known.contains(it))
            .collect()
    }

    /// Returns the variables that can restart services besides the edits. A swarm has their values, so only a comparison
    /// with old files has any.
    pub(crate) fn release_variables(&self) -> BTreeSet<ReleaseVariable> {
        let has_effect = |it: &JudgedChange| it.has_edits() || self.has_mounted_edit();
        let change = self.change.filter(|it| has_effect(it) && it.old.stack().is_some());
        change.map_or_default(|JudgedChange { new, .. }| {
            let stack = &new.prepared.stack;
            let outside = self.inputs.assumed_values(stack);
            self.inputs.release_variables(stack, new.sources, |name| outside.contains(name))
        })
    }

    /// The running values of variables that commits explain, which are shown in place of their hashes. They lack their
    /// private parts.
    pub(crate) fn committed_values(&self) -> Option<&'a OldValues> {
        self.change.map(|it| it.new.old_values)
    }

    fn contents(&self) -> Option<ContentComparer<'a>> {
        self.change.map(|JudgedChange { new, old, options }| ContentComparer {
            inputs: self.inputs,
            stack: &new.prepared.stack,
            diff: new.diff(),
            old,
            detail: options.line_detail(),
            secret_files: options.secret_files,
        })
    }

    /// Returns the configs and secrets that services get in the place of others.
    pub(crate) fn replaced_contents(&self) -> Vec<ReplacedContent> {
        self.contents().map_or_default(|it| it.replaced_contents())
    }

    /// Returns the edits of the configs that keep their names, by those names.
    pub(crate) fn config_edits(&self) -> BTreeMap<String, ConfigEdit> {
        self.contents().map_or_default(|it| it.edits_in_place())
    }

    /// The edits that make no difference to the specs, but might make one to the deploy.
    pub(crate) fn unshown_edits(&self) -> &'a [UnshownEdit] {
        self.facts().map_or_default(ChangeFacts::unshown_edits)
    }

    /// Whether a service that a release variable restarts mounts a file that has changed.
    pub(crate) fn has_mounted_edit(&self) -> bool {
        self.facts()
            .and_then(|it| it.files.as_ref())
            .is_some_and(|it| it.restarts_with_mounted_edit)
    }

    /// Returns the sentence about the changed init scripts that will not run, by the name of the service in the swarm.
    pub(crate) fn init_script_notes(&self, mask: &Mask) -> BTreeMap<String, String> {
        let Some((change, facts)) = self.change.zip(self.facts()) else { return BTreeMap::new() };
        let notes = init_scripts::notes(change.new.diff(), facts).into_iter();
        notes.map(|(service, note)| (service, mask.redact(&note))).collect()
    }

    /// Returns the sentences that say that the deploy undoes the last one, or is older than it.
    pub(crate) fn revert_notes(&self) -> Vec<String> {
        let judged = self.change.zip(self.facts());
        judged.map_or_default(|(change, facts)| revert::sentences(change.new.diff(), facts))
    }

    /// Returns the sentence that names the compared commit, if that is not the base of the change.
    pub(crate) fn base_note(&self) -> Option<String> {
        self.change?.old.fixed_rejection()?.note()
    }

    /// The changes of routes assume that the whole deploy is applied, so one that stops has none.
    fn route_changes(&self) -> &'a [RouteChange] {
        let applied = self.change.filter(|it| it.new.diff().succeeds());
        applied.and_then(JudgedChange::facts).map_or_default(|it| &it.routes[..])
    }

    /// Returns what the deploy does to the routes of Traefik.
    pub(crate) fn routes(&self, mask: &Mask) -> Vec<RouteChange> {
        routes::masked(self.route_changes(), mask)
    }

    /// Whether a route goes away without a finding, because the deploy undoes the one that brought it.
    pub(crate) fn reverts_route(&self, route: &RouteChange) -> bool {
        self.change.zip(self.facts()).is_some_and(|(change, facts)| {
            facts.running.reverts.excuse(route, &facts.routes, change.new.diff().name)
        })
    }

    /// Whether the deploy adds the route with this address, which therefore has no clients yet.
    pub(crate) fn adds_route(&self, address: &str) -> bool {
        let mut changes = self.route_changes().iter();
        changes.any(|it| it.change == RouteEvent::Appears && it.address == address)
    }

    /// The calls of old tasks that fail until the update ends.
    pub(super) fn stale_calls(&self) -> &'a [StaleCall] {
        self.facts().map_or_default(|it| &it.stale_calls[..])
    }

    /// Returns where the old state comes from.
    pub(crate) fn old_side(&self) -> OldSideKind<'a> {
        match self.change.and_then(|it| it.old.impact()) {
            Some(impact) => OldSideKind::Revision { gaps: &impact.old_gaps },
            None => OldSideKind::Given,
        }
    }

    /// Whether the old side is a Git revision.
    pub(crate) fn compares_with_revision(&self) -> bool {
        matches!(self.old_side(), OldSideKind::Revision { .. })
    }

    /// Returns how far the specs of the old side can be trusted.
    pub(crate) fn old_specs(&self) -> OldSpecs {
        let Some(JudgedChange { old, .. }) = self.change else { return OldSpecs::Exact };
        let stack = old.stack();
        if stack.is_some_and(|it| it.is_refused) {
            OldSpecs::Unavailable
        } else if stack.is_some_and(OldStack::is_guessed)
            || old.fixed_rejection() == Some(&FixedRejection::WithoutHistory)
        {
            OldSpecs::FromValidParts
        } else {
            OldSpecs::Exact
        }
    }

    /// Whether the old side has the same files, so that the change is not the cause of any problem.
    pub(crate) fn is_untouched(&self) -> bool {
        self.change.is_none_or(|change| change.old.impact().is_some_and(|it| !it.is_touched))
    }

    /// Whether Docker rejected the old version, and accepts the new one. Replacing one rejection with another is no fix.
    pub(crate) fn fixes_rejection(&self) -> bool {
        let Some(JudgedChange { new, old, .. }) = self.change else { return false };
        let was_rejected = self.old_specs() == OldSpecs::Unavailable
            || old.fixed_rejection().is_some()
            || self.facts().and_then(|it| it.deploy.as_ref()).is_some_and(fixes_rejection);
        let has_new_rejection =
            || new.outcome.report.findings.iter().any(|it| it.is_new() && it.is_rejection());
        was_rejected && new.diff().succeeds() && !has_new_rejection()
    }

    /// Returns why Docker rejected the old version, if the change removes that reason. Its secrets are masked.
    pub(crate) fn fixed_error(&self) -> Option<String> {
        self.facts()?.deploy.as_ref()?.fixed_error()
    }
}
