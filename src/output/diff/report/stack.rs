//! The result of comparing one stack. It no longer borrows from the analysis, so the results of many can be joined.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::Arc;

use indexmap::IndexSet;
use serde::Serialize;
use swarm_plan_core::plan::diff::{Object, Outcome, Reach, Stage};
use swarm_plan_core::plural::plural;
use swarm_plan_lint::analysis::gaps::{Gap, GapKind, Gaps};
use swarm_plan_lint::analysis::outcome::DeployStatus;
use swarm_plan_lint::analysis::verdict::{Entry, ProblemAssessment, Verdict};
use swarm_plan_lint::behavior::stand_ins::StandIns;
use swarm_plan_lint::masking::mask::{Mask, Reader};
use swarm_plan_lint::rules::RuleTopic;
use swarm_plan_lint::rules::framework::change::ChangeGap;
use swarm_plan_lint::rules::framework::finding::{Finding, FindingCause};
use swarm_plan_project::deploy::StackDeploy;
use swarm_plan_project::deploy::outside_values::ReleaseVariable;
use swarm_plan_project::repository::discovery::{EnvironmentKinds, Qualifier};

use crate::output::PlanFormat;
use crate::output::diff::document::DiffJson;
use crate::output::diff::html::PlanData;
use crate::output::diff::report::edits::EditWriter;
use crate::output::diff::report::effect::{EffectKind, RowEffect};
use crate::output::diff::report::problems::{self, ShownProblem};
use crate::output::diff::report::rows::{self, Row};
use crate::output::diff::report::subject::ObjectKind;
use crate::output::diff::report::{
    DeployLikelihood, EffectsIfAccepted, ReportOptions, config_lines, counts, unedited,
};
use crate::output::diff::{View, leftover_objects, words};
use crate::output::plan::{UpdateChart, left_out, lost_managers, placement_table};
use crate::output::table::ColumnTable;
use crate::review::about::StackDescription;
use crate::review::comparison::{RejectedComparison, ReviewedComparison};
use crate::review::diff_review::OldSideKind;
use crate::review::mask::mask_of;
use crate::review::needs;
use crate::review::objects::ExternalObjects;
use crate::review::order::CaptionedLines;
use crate::review::release::Release;

/// The gaps that could hide an effect of this very deploy. They only arise with a swarm, a registry or a deploy tool.
const HIDING: [GapKind; 8] = [
    GapKind::HashedValues,
    GapKind::RunningCommit,
    GapKind::NodeSizes,
    GapKind::ImageLookups,
    GapKind::HiddenObjects,
    GapKind::PruneSwitch,
    GapKind::PullSwitch,
    GapKind::NewerEngine,
];

/// One compared stack. Its secrets are masked.
///
/// For example, a change from `postgres:16` to `postgres:17` gives a row that says that `db` will restart, and a
/// problem about the major upgrade.
///
/// It is usually built from a [`ReviewedComparison`], which borrows the analysis and has unmasked specs. This type
/// owns its texts, so that the results of many stacks can be joined into one report.
#[derive(Clone, Default)]
pub(crate) struct ComparedStack {
    pub about: StackDescription,
    pub label: String,
    /// What the label adds to the name of the stack.
    pub qualifier: Option<Qualifier>,
    /// Its deploy, if another one has the same name.
    pub namesake: Option<Arc<StackDeploy>>,
    pub state: StackState,
    pub likelihood: DeployLikelihood,
    pub rows: Vec<Row>,
    pub problems: Vec<ShownProblem>,
    /// Whether Docker rejects the previous version, and accepts this one.
    pub is_fixed: bool,
    /// A reason for which it rejects the previous version, and which the change removes.
    pub fixed_error: Option<String>,
    /// The sentence that names the compared commit, if that is not the one that the user named.
    pub base_note: Option<String>,
    /// Sentences about the deploy as a whole.
    pub notes: Vec<String>,
    /// The external objects and the variables that the deploy did not need before.
    pub needs: Gaps,
    /// The gaps that could hide an effect of the deploy.
    pub hiding_gaps: Gaps,
    pub all_gaps: Gaps,
    /// The variables that are taken to have the same values as before.
    pub assumed_variables: BTreeSet<String>,
    /// Whether `--was` can set one of them.
    pub can_give_old_values: bool,
    /// The variables whose new value would restart a service that has no such row.
    pub possible_releases: Vec<ReleaseVariable>,
    /// The services that have no restart in their rows, although the change edits the source of their images.
    pub rebuilt: Vec<String>,
    /// The services whose images are built from a file that the change edits, whatever their tags and rows are.
    pub with_edited_source: Vec<String>,
    /// The services that still run, if the stack was removed from the repository.
    pub left: Vec<String>,
    /// Its steps, if they are shown or written as a script.
    pub release: Option<Release>,
    pub details: Details,
    /// Its JSON document, if that was asked for.
    pub document: Vec<u8>,
}

/// The verdict on the deploy of one stack, for its JSON document.
pub(crate) struct DeployVerdict {
    pub verdict: Verdict,
    /// Whether it succeeds, and has no finding that reaches `--fail-on`.
    pub passes: bool,
}

/// The parts of a report that are shown on request.
#[derive(Clone, Default)]
pub(crate) struct Details {
    /// The updates on one time axis.
    pub timeline: Option<UpdateChart>,
    /// Sentences, some of which introduce a list or commands.
    pub listings: Vec<CaptionedLines>,
    /// Whether the `listings` start with the steps of the deploy.
    pub has_steps: bool,
    /// Where the tasks will run.
    pub placement: Option<ColumnTable>,
    /// The listings that a page shows below the rows of the stack, and not with those of all stacks.
    pub below_rows: Vec<CaptionedLines>,
    /// The plan for an HTML page.
    pub plan: Option<PlanData>,
}

/// The effect of the change on a stack.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(test, schemars(rename = "StackChangeState"))]
#[serde(rename_all = "lowercase")]
pub(crate) enum StackState {
    /// Docker refuses the stack file.
    Refused,
    /// The deploy fails, or some tasks cannot run after it.
    Fails,
    Changed,
    New,
    /// No file deploys it any more, but it still runs.
    Gone,
    #[default]
    Unchanged,
}

impl ComparedStack {
    /// Returns a stack without rows and problems.
    pub(crate) fn new(about: StackDescription, label: String, state: StackState) -> Self {
        Self { about, label, state, ..Self::default() }
    }

    /// Builds all that the report of `diff` shows about a stack that Docker can load, with its secrets masked. It
    /// `is_new` if the old side does not have it. `settle` weighs its problems once its rows are known.
    ///
    /// The result owns its texts, because `reviewed` only lives during the analysis of one stack. The data for HTML and
    /// JSON is therefore serialized here, which is the only step that can fail.
    pub(crate) fn of(
        about: StackDescription,
        is_new: bool,
        reviewed: &ReviewedComparison,
        options: ReportOptions,
        settle: impl FnOnce(&mut Self) -> DeployVerdict,
    ) -> io::Result<Self> {
        let review = reviewed.review;
        let mask = mask_of(reviewed.hidden);
        // Every format needs the JSON document, because the rows and problems take their masked values from it.
        let reader =
            if options.format == PlanFormat::Json { Reader::Program } else { Reader::Person };
        let mut document = DiffJson::of(reviewed, &mask, reader);
        let release_variables = review.release_variables();
        let external_objects = review.external_objects();

        let mut stack = Self {
            rows: rows::of_comparison(reviewed, &document, &release_variables, &mask, options),
            problems: problems::of_comparison(reviewed, &document, &mask),
            is_fixed: review.fixes_rejection(),
            fixed_error: review.fixed_error(),
            base_note: review.base_note(),
            needs: new_needs(reviewed, &external_objects, &mask),
            all_gaps: review.gaps().clone(),
            release: review.order().release.clone(),
            details: optional_sections(reviewed, options),
            ..Self::new(about, review.label(), StackState::Unchanged)
        };
        if !options.view.shows_all() {
            stack.remove_rows_of_needs(reviewed, &external_objects, &mask);
        }
        stack.add_gaps(reviewed);
        stack.add_notes(reviewed, &mask, options.view);
        stack.notes.extend(config_lines::note_about_masks(&stack.rows));
        stack.possible_releases =
            unedited::possible_releases(&stack.rows, &release_variables, reviewed, &mask);
        if stack.is_still_rejected() {
            stack.look_past_rejection(&EffectsIfAccepted::of(reviewed));
        }
        let verdict = settle(&mut stack);
        stack.restore_placeholders(review.stand_ins(), &mask);
        if options.format == PlanFormat::Html {
            stack.details.plan = PlanData::of(reviewed, &stack)?;
        }

        // A stack has one state, and a certain failure matters more than whether it is new or changed.
        if stack.problems.iter().any(|it| it.weight.effect().is_certain_failure()) {
            stack.state = StackState::Fails;
        } else if is_new {
            stack.state = StackState::New;
        } else if !reviewed.diff.is_empty() {
            stack.state = StackState::Changed;
        }
        if options.format == PlanFormat::Json {
            stack.add_summary(&mut document, &verdict);
            stack.document = document.into_bytes()?;
        }
        Ok(stack)
    }

    /// Builds what the report of `diff` shows about a stack whose new files Docker cannot load.
    ///
    /// There are no specs to compare, so the rows only have the edits as they are written. If no
    /// finding explains the rejection, Docker's error becomes a problem of its own.
    pub(crate) fn of_rejected(
        about: StackDescription,
        label: String,
        rejected: &RejectedComparison<EffectsIfAccepted>,
        options: ReportOptions,
        settle: impl FnOnce(&mut Self) -> DeployVerdict,
    ) -> io::Result<Self> {
        let RejectedComparison { written, sources, mask, .. } = rejected;
        let shows_locations = options.view.shows_all();
        let writer = EditWriter {
            versions: written,
            sources,
            mask,
            earlier_values: &BTreeMap::new(),
            shows_locations,
        };

        let mut problems: Vec<_> =
            rejected.findings.iter().cloned().map(ShownProblem::of).collect();
        problems.extend(rejected.unexplained.iter().map(|(weight, error)| {
            let message = format!("Docker will reject the file: {error}");
            ShownProblem::without_finding(*weight, message, problems::SEE_CHECK)
        }));

        let rows = rows::as_written(writer);
        let mut stack = Self {
            rows,
            problems,
            fixed_error: rejected.fixed_error.clone(),
            ..Self::new(about, label, StackState::Refused)
        };
        if stack.is_still_rejected() {
            stack.look_past_rejection(&rejected.effects);
        }
        let verdict = settle(&mut stack);
        if options.format == PlanFormat::Json {
            let mut document =
                DiffJson::of_rejected(&stack.about.name, &rejected.old_name, &stack.problems);
            stack.add_summary(&mut document, &verdict);
            stack.document = document.into_bytes()?;
        }
        stack.restore_placeholders(&rejected.stand_ins, mask);
        Ok(stack)
    }

    /// Returns its problems, for a verdict.
    pub(crate) fn entries(&self) -> impl Iterator<Item = Entry> {
        self.problems.iter().map(|it| it.entry(&self.label))
    }

    /// Adds a row about the current state of a service or a stack.
    pub(crate) fn add_state(&mut self, name: String, text: &str) {
        let name = if ["is ", "has ", "was "].iter().any(|it| text.starts_with(it)) {
            name
        } else {
            name + ":"
        };
        self.rows.push(Row::new(ObjectKind::Other, name, RowEffect::new(EffectKind::Noted, text)));
    }

    /// Removes the row that only describes the state of the service with this key.
    pub(crate) fn forget_state(&mut self, service: &str) {
        self.rows.retain(|it| it.effect.kind != EffectKind::Noted || !it.is_of_service(service));
    }

    /// Removes the row of a service that only changes if these `variables` do, and the doubt about them.
    pub(crate) fn assume_same_values(&mut self, service: &str, variables: &BTreeSet<String>) {
        self.rows.retain(|it| !it.is_of_service(service));
        self.forget_doubts_in_rows(|_| true);
        self.assumed_variables.extend(variables.iter().cloned());
    }

    /// Removes the problems that only say that the effect of a row is unknown, if their weight `is_unwanted`.
    pub(crate) fn forget_doubts_in_rows(
        &mut self,
        is_unwanted: impl Fn(ProblemAssessment) -> bool,
    ) {
        self.problems.retain(|problem| {
            let doubt = problem.finding.as_ref().map(|it| it.change_gap());
            !(matches!(doubt, Some(ChangeGap::ShownInRows)) && is_unwanted(problem.weight))
        });
    }

    /// Whether a row says that the tasks of the service with this key are replaced.
    pub(crate) fn restarts(&self, service: &str) -> bool {
        self.rows
            .iter()
            .any(|it| it.is_of_service(service) && it.effect.kind <= EffectKind::Restarts)
    }

    /// Whether a row says that the service with this key is created.
    pub(crate) fn creates(&self, service: &str) -> bool {
        self.rows
            .iter()
            .any(|it| it.is_of_service(service) && it.effect.kind == EffectKind::Created)
    }

    /// Whether a row says that the deploy does something.
    pub(crate) fn has_changed_object(&self) -> bool {
        self.rows.iter().any(|it| it.effect.kind != EffectKind::Noted)
    }

    /// Whether a row gives the cause of a `finding` as the reason for its effect.
    pub(crate) fn names_cause_of(&self, finding: &Finding) -> bool {
        let mut rows = self
            .rows
            .iter()
            .filter(|it| it.effect.repeated_by == Some(RuleTopic::of(finding.rule)));
        rows.any(|row| {
            matches!(finding.cause(), Some(FindingCause::RemovedStack))
                || finding.service.as_ref().is_some_and(|it| row.is_of_service(it))
        })
    }

    /// Records the `services` that restart if their images are rebuilt, unless the rows say more about them.
    pub(crate) fn add_rebuilt_images(&mut self, mut services: Vec<String>) {
        services.retain(|it| !self.is_rejected() && unedited::keeps_tasks(&self.rows, it));
        self.rebuilt = services;
    }

    /// Whether a finding says that the deploy lacks a variable that gave the service with this key its image.
    pub(crate) fn lacks_input_of(&self, service: &str) -> bool {
        let mut findings = self.problems.iter().filter_map(|it| it.finding.as_ref());
        findings.any(|it| matches!(it.cause(), Some(FindingCause::LostImage(keys)) if keys.iter().any(|key| key == service)))
    }

    /// Adds a sentence to the row of the service with this key.
    pub(crate) fn annotate(&mut self, service: &str, note: String) {
        if let Some(row) = self.rows.iter_mut().find(|it| it.is_of_service(service)) {
            row.notes.push(note);
        }
    }

    /// Returns the files of some stacks, each once.
    pub(super) fn distinct_files<'a>(
        stacks: impl IntoIterator<Item = &'a Self>,
    ) -> Vec<&'a String> {
        Vec::from_iter(stacks.into_iter().flat_map(|it| &it.about.files).collect::<IndexSet<_>>())
    }

    /// Whether only its command tells it from another stack of the same name.
    pub(super) fn is_named_by_command(&self) -> bool {
        self.qualifier.as_ref().is_some_and(|it| it.names_command)
    }

    /// Whether the change neither adds nor removes it.
    pub(super) fn is_deployed_on_both_sides(&self) -> bool {
        !matches!(self.state, StackState::New | StackState::Gone)
    }

    /// Whether both are one stack, which two commands deploy.
    pub(super) fn is_same_stack_as(&self, other: &Self) -> bool {
        self.is_named_by_command()
            && other.is_named_by_command()
            && self.about.from != other.about.from
            && (&self.about.name, &self.about.files) == (&other.about.name, &other.about.files)
    }

    /// Whether both deploys go to one stack of one swarm, as when Make targets choose among override files.
    pub(super) fn updates_same_stack_as(&self, other: &Self) -> bool {
        if self.about.name != other.about.name || self.about.files == other.about.files {
            return self.is_same_stack_as(other) && self.rows == other.rows;
        }
        let environments = |stack: &Self| {
            let qualifier = stack.qualifier.iter().map(|it| &it.text);
            EnvironmentKinds::named_in(stack.about.files.iter().chain(qualifier))
        };
        let deploys = self.namesake.as_ref().zip(other.namesake.as_ref());
        deploys.is_some_and(|(own, other)| !own.site().is_apart_from(other.site()))
            && environments(self) == environments(other)
    }

    /// Returns the effect on each of its services.
    pub(super) fn service_effects(&self) -> impl Iterator<Item = EffectKind> {
        self.rows.iter().filter(|it| it.kind == ObjectKind::Service).map(|it| it.effect.kind)
    }

    /// Gives a document the verdict on this deploy alone.
    fn add_summary(&self, document: &mut DiffJson, judged: &DeployVerdict) {
        let DeployVerdict { verdict, passes } = judged;
        let worst = self.problems.iter().filter(|it| it.weight.is_notable());
        let worst = worst.rev().max_by_key(|it| it.weight.effect());
        let text = match worst.filter(|_| verdict.status() > DeployStatus::Works) {
            Some(problem) => problem.block.message.clone(),
            None => counts::of_deployed(&[self]).unwrap_or_else(|| counts::without_effect(&[self])),
        };
        document.set_verdict(verdict, text, *passes);
    }

    /// Removes the row of each new external network, secret or config that is among the stack's `needs`. The report has
    /// a closing sentence for those, "The deploy now needs the secret …".
    fn remove_rows_of_needs(
        &mut self,
        reviewed: &ReviewedComparison,
        external_objects: &ExternalObjects,
        mask: &Mask,
    ) {
        self.rows.retain(|row| {
            let kind = match (row.effect.kind, row.kind) {
                (EffectKind::New, ObjectKind::Network) => GapKind::ExternalNetworks,
                (EffectKind::New, ObjectKind::Secret) => GapKind::ExternalSecrets,
                (EffectKind::New, ObjectKind::Config) => GapKind::ExternalConfigs,
                _ => return true,
            };
            // The row has the object's key in the stack file, and the sentence its name in the swarm.
            let object = external_objects.get(&(kind, row.names[0].clone()));
            !object.is_some_and(|it| {
                self.needs.has(kind, &shown_name(&it.name, reviewed, mask).into())
            })
        });
    }

    /// Puts the placeholders of a template back into the rows, notes and service names of this stack.
    ///
    /// The analysis knows `{{ site.domain }}` by a stand-in such as `${site_domain}`, which the user would not
    /// recognize. What is restored comes from the stack file, so each text is masked again.
    fn restore_placeholders(&mut self, stand_ins: &StandIns, mask: &Mask) {
        if stand_ins.is_empty() {
            return;
        }
        // A stand-in can also be an ordinary word of our sentences. So service names are looked up whole, the values of
        // edits are rewritten as values, and only the remaining `texts` are treated as prose.
        let mut texts: Vec<&mut String> = self.notes.iter_mut().collect();
        let mut service_names = Vec::new();
        for ReleaseVariable { name, service, .. } in &mut self.possible_releases {
            texts.push(name);
            service_names.push(service);
        }
        let services_of_problems = self.problems.iter_mut().flat_map(|it| &mut it.block.services);
        let services_of_rows =
            self.rows.iter_mut().flat_map(|it| it.names.iter_mut().chain(&mut it.affected));
        for name in services_of_problems.chain(services_of_rows).chain(service_names) {
            *name = mask.message(stand_ins.service(name));
        }

        for Row { effect, affected, edits, notes, routine, .. } in &mut self.rows {
            texts.push(effect.template_mut());
            texts.extend(routine.iter_mut().map(|it| &mut it.cause));
            texts.extend(affected.iter_mut().chain(notes));
            for line in edits {
                line.rewrite_value(|it| mask.message(&stand_ins.in_value(it)));
            }
        }
        for text in texts {
            stand_ins.restore(text);
            *text = mask.message(text);
        }
    }

    fn add_gaps(&mut self, reviewed: &ReviewedComparison) {
        let gaps = reviewed.review.gaps().each();
        for (kind, gap) in gaps.filter(|(kind, _)| HIDING.contains(kind)) {
            self.hiding_gaps.add(kind, [gap.clone()]);
        }

        let cause = "its content cannot be compared, and Docker rejects a change to it";
        let unread = reviewed.diff.changes().filter(|it| it.is_unread() && it.fields.len() == 1);
        let unread: Vec<_> = unread.map(|it| Gap::new(it.name.clone(), cause, None)).collect();
        // A commit cannot edit a file that Git does not have.
        if !reviewed.review.compares_with_revision() {
            self.hiding_gaps.add(GapKind::UnreadParts, unread.clone());
        }
        self.all_gaps.add(GapKind::UnreadParts, unread);
    }

    /// Adds the sentences about the deploy as a whole, such as what Docker has already changed when it stops at an
    /// error.
    fn add_notes(&mut self, reviewed: &ReviewedComparison, mask: &Mask, view: View) {
        let diff = reviewed.diff;
        // Docker does not undo what it has applied before an error, so warn about a half-deployed stack. That needs
        // running services, and a deploy that stops among the services or removes something. A new network alone,
        // before an error at a secret, gets no note.
        let applied_before_error = diff.halt.map_or_default(|it| words::changed_before(diff, it));
        let is_partial = diff.reach(Stage::Services) == Reach::Part
            || diff.changes().any(|it| it.outcome == Outcome::Delete);
        if is_partial && !applied_before_error.is_empty() && !diff.running.services.is_empty() {
            self.notes.push(mask.redact(&applied_before_error.join(" ")));
        }

        // The simulated deploy succeeds, but a new finding says that Docker rejects the files as they are written.
        if diff.succeeds() && reviewed.might_be_rejected() {
            let name = &self.about.name;
            self.notes.push(format!(
                "Docker rejects the stack `{name}` as it is written, so it needs a step that rewrites it."
            ));
        }

        self.notes.extend(reviewed.review.revert_notes());

        // Add the caveats: managers that are down, simulations that were skipped in a large swarm, findings that
        // comments ignore, and what is not known about images and placement.
        self.notes
            .extend(reviewed.plan.and_then(lost_managers).map(|it| format!("Note that {it}.")));
        self.notes.extend(reviewed.plan.and_then(left_out).map(|it| it + "."));
        self.notes.extend(reviewed.review.asides(reviewed.sources, mask));

        self.notes.extend(unedited::placement_caveat(&self.rows, reviewed).map(str::to_owned));

        // A deploy without changes can still restart tasks, as when a tag has a new image. That is true of every
        // commit, so it is left to `-v` for a Git revision, or if the change does not touch this stack.
        if (!reviewed.review.compares_with_revision() && !reviewed.review.is_untouched())
            || view.shows_all()
        {
            self.notes.extend(restarts_without_change(reviewed).map(str::to_owned));
        }
    }
}

/// Returns what the user must provide for this deploy, and did not have to before: external networks, secrets and
/// configs, and variables without a default.
///
/// They are among the "gaps" of the review, which are the inputs that could not be checked.
fn new_needs(
    reviewed: &ReviewedComparison,
    external_objects: &ExternalObjects,
    mask: &Mask,
) -> Gaps {
    let review = reviewed.review;
    let new_variables = review.new_variables();
    let mut needs = Gaps::default();
    for (kind, gap) in review.gaps().each().filter(|(kind, _)| needs::KINDS.contains(kind)) {
        // A Git revision has gaps of its own, which show whether it already had this key.
        let is_new_key =
            matches!(review.old_side(), OldSideKind::Revision { gaps } if !gaps.has(kind, gap));
        match external_objects.get(&(kind, gap.name.clone())) {
            // A stack whose files are unchanged needs nothing new.
            _ if review.is_untouched() => {}
            // A new key for an object that was already in use needs nothing. Conversely, a rotated secret can keep its
            // key, and get a name that no service has used.
            Some(object) if (is_new_key && !object.was_used) || object.is_newly_used => {
                needs.add(kind, [shown_name(&object.name, reviewed, mask)]);
            }
            // A gap that is no external object can be a variable.
            None if new_variables.contains(gap.name.as_str()) => needs.add(kind, [&gap.name]),
            _ => {}
        }
    }
    needs
}

/// Returns the name of an external object as the stack file has it, masked.
fn shown_name(name: &str, reviewed: &ReviewedComparison, mask: &Mask) -> String {
    mask.redact(&reviewed.review.stand_ins().in_value(name))
}

/// Returns a note on what a deploy can still restart although it changes nothing: jobs, and services whose image
/// gets another digest. Returns `None` if the deploy has changes or fails, or if it has no job and pins every image.
fn restarts_without_change(reviewed: &ReviewedComparison) -> Option<&'static str> {
    let diff = reviewed.diff;
    if !diff.is_empty() || !diff.succeeds() {
        return None;
    }
    if diff.specs.services.values().any(|it| it.mode.is_job()) {
        return Some(
            "A deploy will still run each job again, and restart services whose tag has a new image.",
        );
    }

    let mut running = diff.specs.services.values().filter_map(|it| diff.running.service(&it.name));
    let lacks_digest = running.any(|old| {
        // A service from earlier stack files has no ID, and those files don't show whether it runs with a digest.
        !old.id.is_empty() && !old.spec.task_template.container_spec.image.contains('@')
    });
    // An image that the file pins to a digest cannot change in the registry.
    let has_unpinned_image = diff.tags > 0;
    has_unpinned_image.then_some(if lacks_digest {
        "Services without a digest will still restart if the registry answers, because the deploy adds it."
    } else {
        "Services will still restart if the registry has a new image for the same tag."
    })
}

/// Collects the optional sections for one stack: the chart of the updates, the steps of a safe deploy, advice against
/// failed requests, leftover and unchanged objects, and the table of placements.
///
/// An HTML page always has the advice and the leftovers. It draws the placements from `plan` instead, which the caller
/// fills in.
fn optional_sections(reviewed: &ReviewedComparison, options: ReportOptions) -> Details {
    let ReportOptions { view, format, .. } = options;
    let review = reviewed.review;
    let is_page = format == PlanFormat::Html;

    let mut listings = review.order().listings.clone();
    let mut below_rows = Vec::new();
    let asides = if is_page { &mut below_rows } else { &mut listings };
    if view.placement || is_page {
        asides.extend(reviewed.remedy().iter().map(|it| format!("help: {it}").into()));
    }
    if view.unchanged || is_page {
        let left = leftover_objects::groups(reviewed.diff, review.swarm());
        let left = left.iter().map(|it| leftover_objects::sentence(it, true));
        asides.extend(captioned(leftover_objects::TITLE, left.collect()));
    }
    if view.unchanged {
        asides.extend(captioned("Unchanged", unchanged_objects(reviewed)));
    }

    let plan = reviewed.plan.filter(|_| view.placement && !is_page);
    Details {
        timeline: update_chart(reviewed),
        listings,
        has_steps: review.order().shows_steps
            && review.order().release.as_ref().is_some_and(Release::has_commands),
        placement: plan
            .map(|it| placement_table(it, &review.connections().entrances, &reviewed.broken())),
        below_rows,
        plan: None,
    }
}

/// Returns the chart of the rolling updates, or `None` if there are none to draw.
fn update_chart(reviewed: &ReviewedComparison) -> Option<UpdateChart> {
    let entrances = &reviewed.review.connections().entrances;
    let mut chart =
        reviewed.with_timeline(|plan, updates| UpdateChart::new(plan, entrances, updates))?;
    if reviewed.plan.is_none() {
        let caveat = "The nodes are assumed too. Use --live, or list your nodes in nodes.yml.";
        chart.assumptions.push(caveat.to_owned());
    }
    Some(chart)
}

fn captioned(title: &str, lines: Vec<String>) -> Option<CaptionedLines> {
    (!lines.is_empty()).then(|| CaptionedLines { text: format!("{title}:"), lines })
}

/// Returns a line for each kind of object that the deploy leaves alone.
fn unchanged_objects(reviewed: &ReviewedComparison) -> Vec<String> {
    let mut names: BTreeMap<Object, Vec<&str>> = BTreeMap::new();
    for change in reviewed.diff.changes().filter(|it| it.outcome == Outcome::None) {
        names
            .entry(change.object)
            .or_default()
            .push(reviewed.diff.specs.facts.shown_name(&change.name));
    }
    let lines = names.iter().map(|(object, names)| {
        format!("{} {}", plural(names.len(), object.word()), names.join(", "))
    });
    lines.collect()
}
