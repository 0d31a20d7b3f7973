//! The content of the report about one stack, shared by the terminal, Markdown and HTML formats.

use std::sync::Arc;

use swarm_plan_core::plan::diff::{self, Object, Outcome};

use crate::analysis::requests::Entrances;
use crate::deploy_tools::command::SwarmSelection;
use crate::masking::mask::Mask;
use crate::models::traefik::route_change::{RouteChange, RouteEvent};
use crate::output::changes::document::DiffJson;
use crate::output::changes::edit::ShownEdit;
use crate::output::changes::problem::DiffProblem;
use crate::output::changes::row::{ChangeRow, ReachedByDeploy};
use crate::output::changes::summary::{ObjectEvent, StackEvent};
use crate::output::changes::{
    ReviewedComparison, View, left, routes, shorten, totals, words, written,
};
use crate::output::finding::FindingBlock;
use crate::output::not_checked::{Gaps, assumed_values, has_changed_file};
use crate::output::plan::{UpdateChart, lost_managers};
use crate::output::status_symbols::Sign;
use crate::output::views::order::CaptionedLines;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::Stops;

pub(super) struct DiffAnswer {
    /// An extra sentence below the headline.
    pub remark: Option<&'static str>,
    pub content: StackDiffContent,
    pub gaps: Gaps,
    /// Whether the deploy adds or removes tasks, or gives them a reason to run on other nodes.
    pub moves_tasks: bool,
    /// The swarm that suggested commands reach.
    pub swarm: Arc<SwarmSelection>,
    pub entrances: Entrances,
}

/// The part of a report that can be joined with those of other stacks.
#[derive(Default)]
pub(super) struct StackDiffContent {
    /// The name of the stack.
    pub name: String,
    pub label: String,
    /// The part of the label that distinguishes deploys with the same name, such as `production`.
    pub qualifier: Option<String>,
    /// In Docker's order.
    pub rows: Vec<ChangeRow>,
    /// How the updates stop losing requests.
    pub remedy: Option<String>,
    /// The updates on one time axis, for the formats that cannot draw.
    pub timeline: Option<UpdateChart>,
    /// The sections about the order of the updates.
    pub order: Vec<CaptionedLines>,
    /// Where the deploy stops, and what it has changed by then.
    pub halt: Option<String>,
    /// The sentence about the managers that are down.
    pub lost_managers: Option<String>,
    /// Sentences about harms that leave the sign alone.
    pub asides: Vec<String>,
    /// The names of the values from outside Git, which are taken to be the same on both sides.
    pub assumed: Vec<String>,
    pub problems: Vec<DiffProblem>,
    /// The problems of the plan that no finding reports.
    pub plan_problems: Vec<FindingBlock>,
    pub effects: Vec<ObjectEvent>,
    pub service_outcomes: Vec<Outcome>,
    /// The number of services that are no longer in the stack file, but will keep running.
    pub orphaned: usize,
    /// What happens to the stack as a whole.
    pub event: Option<StackEvent>,
    /// The variables with a default that the change adds or removes, while the value stays the same.
    pub optional_variables: Vec<String>,
    /// Whether the rows leave out a part of a long value.
    pub is_shortened: bool,
    /// The level of `--fail-on`, if the change adds a finding of at least that level.
    pub fails_on: Option<Severity>,
    /// The objects that are no longer in the stack file, but stay in the swarm.
    pub left: Vec<left::OrphanGroup>,
    /// The secrets and configs whose content cannot be compared.
    pub unread: Vec<String>,
    pub unchanged: Vec<(Object, String)>,
}

impl DiffAnswer {
    pub(super) fn of(
        reviewed: &ReviewedComparison,
        document: &DiffJson,
        mask: &Mask,
        view: View,
    ) -> Self {
        let moves_tasks = reviewed.diff.changes().any(moves_tasks);
        let mut gaps = Gaps::of(reviewed, moves_tasks && !reviewed.review.is_old_refused, mask);
        let mut content = StackDiffContent::of(reviewed, document, mask);
        content.shorten(view);

        // A commit cannot edit a file that Git does not have.
        let may_differ = reviewed.review.old_gaps.is_none() || has_changed_file(&gaps.all);
        gaps.add_contents(std::mem::take(&mut content.unread), may_differ);

        if content.problems.is_empty()
            && content.effects.is_empty()
            && content.event.is_none()
            && content.optional_variables.is_empty()
        {
            gaps.leave_values_to_headline();
        }

        Self {
            remark: remark(reviewed),
            content,
            gaps,
            moves_tasks,
            swarm: Arc::clone(&reviewed.review.swarm),
            entrances: reviewed.review.connections.entrances.clone(),
        }
    }
}

impl StackDiffContent {
    /// Whether it is about a file that belongs to no stack.
    pub(super) fn is_file(&self) -> bool {
        self.problems.iter().flat_map(|it| &it.finding).any(|it| it.path == self.label)
    }

    /// Whether Docker will reject the deploy.
    pub(super) fn is_blocked(&self) -> bool {
        self.problems
            .iter()
            .flat_map(|it| &it.finding)
            .any(|it| it.breaks && it.stops == Stops::Deploy)
    }

    /// Cuts long values, unless the `view` asks for everything.
    pub(super) fn shorten(&mut self, view: View) {
        self.is_shortened |= !view.shows_all() && shorten::rows(&mut self.rows);
    }

    /// Returns as much as the first line needs.
    pub(super) fn summary(reviewed: &ReviewedComparison, mask: &Mask) -> Self {
        let review = reviewed.review;
        Self {
            label: review.label.as_deref().unwrap_or(reviewed.diff.name).to_owned(),
            problems: reviewed.problems(mask),
            effects: if review.is_old_refused { Vec::new() } else { reviewed.effects() },
            name: reviewed.diff.name.to_owned(),
            event: review.fixes_rejection.then_some(StackEvent::Fixed),
            optional_variables: review
                .unshown_edits
                .iter()
                .flat_map(|it| &it.variables)
                .map(|it| mask.text(it))
                .collect(),
            fails_on: review.adds_too_much,
            assumed: assumed_values(&review.not_checked),
            ..Self::default()
        }
    }

    /// Collects all that the report says about one stack, with its secrets masked.
    fn of(reviewed: &ReviewedComparison, document: &DiffJson, mask: &Mask) -> Self {
        let diff = reviewed.diff;
        let review = reviewed.review;
        let mut content = Self {
            qualifier: review.qualifier.clone(),
            rows: review.draft_edits.rows.clone(),
            remedy: reviewed.remedy(),
            asides: review.asides.iter().map(|it| mask.text(it)).collect(),
            timeline: review.order.timeline.clone(),
            order: review.order.listings.clone(),
            halt: diff.halt.map(|it| words::halt(diff, it).join(" ")),
            lost_managers: reviewed
                .plan
                .and_then(lost_managers)
                .map(|it| format!("Note that {it}.")),
            left: left::groups(diff, &review.swarm),
            service_outcomes: totals::service_outcomes(reviewed),
            ..Self::summary(reviewed, mask)
        };

        content.add_orphaned_services(reviewed);
        content.add_changes(reviewed, document, mask);
        content.rows.extend(written::rows_of_stack(
            diff.name,
            &review.unshown_edits,
            reviewed.sources,
            mask,
        ));
        content.drop_old_rejections(reviewed);
        content.add_plan_problems(reviewed);
        content
    }

    /// Counts the orphaned services, and gives a row to those that no finding reports.
    fn add_orphaned_services(&mut self, reviewed: &ReviewedComparison) {
        for service in reviewed.diff.left.iter().filter(|it| it.object == Object::Service) {
            self.orphaned += 1;

            let mut reported = reviewed.review.concerns.iter().flat_map(|it| &it.removed_service);
            if !reported.any(|name| *name == service.name) {
                let effect = "not in the stack file, but will keep running".to_owned();
                self.rows.push(ChangeRow::new(
                    Sign::Risk,
                    "orphaned",
                    service.name.clone(),
                    effect,
                ));
            }
        }
    }

    /// Sorts the objects into unchanged ones, unread ones and rows, and adds the changed routes.
    fn add_changes(&mut self, reviewed: &ReviewedComparison, document: &DiffJson, mask: &Mask) {
        let diff = reviewed.diff;
        let dependents = reviewed.review.connections.dependents();
        // After a refused version, everything only seems to be new.
        let lists_new = !reviewed.review.is_old_refused;

        for (step, shown) in diff.steps.iter().zip(&document.steps) {
            for (change, shown) in step.changes.iter().zip(&shown.changes) {
                if change.outcome == Outcome::None && shown.told.is_empty() {
                    self.unchanged.push((change.object, change.name.clone()));
                } else if change.is_unread() && change.fields.len() == 1 {
                    self.unread.push(change.name.clone());
                } else if lists_new || change.outcome != Outcome::Create {
                    let reached = ReachedByDeploy::of(diff, step.stage, change);
                    let row = ChangeRow::of(reviewed, change, shown, &dependents, mask);
                    self.add_row(ChangeRow { reached, ..row }, change, shown);
                }
            }
        }

        if lists_new {
            self.add_routes(&document.route_changes);
        }
    }

    /// Removes the rows of objects that Docker rejected in the previous revision too. Their findings say the same.
    fn drop_old_rejections(&mut self, reviewed: &ReviewedComparison) {
        let review = reviewed.review;
        if review.old_gaps.is_some() && review.has_only_old_failures && self.is_blocked() {
            self.rows
                .retain(|row| row.sign != Sign::Fails || !row.edits.is_empty() || row.has_advice);
        }
    }

    /// Lists the changed routes. A finding reports a lost one, so it is only listed next to its replacement.
    fn add_routes(&mut self, routes: &[RouteChange]) {
        let added = routes.iter().filter(|it| it.change == RouteEvent::Appears);
        let with_new_route: Vec<_> = added.map(|it| &it.cause).collect();
        for route in routes.iter().filter(|it| !it.is_loss() || with_new_route.contains(&&it.cause))
        {
            self.add_route(route);
        }
    }

    /// Lists a route below the service whose edit changes it.
    fn add_route(&mut self, route: &RouteChange) {
        let (Some(line), Some(cause)) = (routes::line(route), &route.cause) else { return };
        let name = cause.full_name();
        let at = self.rows.iter().rposition(|it| it.name == name).unwrap_or_else(|| {
            self.rows.push(ChangeRow::new(Sign::Update, "route", name, String::new()));
            self.rows.len() - 1
        });

        match self.rows[at].edits.last_mut().filter(|it| it.name == "route") {
            Some(edit) => edit.lines.push(line),
            None => self.rows[at].edits.push(ShownEdit {
                name: "route".to_owned(),
                section: "routes".to_owned(),
                lines: vec![line],
                place: None,
                note: None,
                tags: None,
            }),
        }
    }
}

fn moves_tasks(change: &diff::Change) -> bool {
    let moves = |field: &diff::Field| {
        field.outcome == Outcome::Scale
            || field.outcome == Outcome::Restart
                && ["Placement.Constraints", "Reservations"]
                    .iter()
                    .any(|key| field.path.contains(key))
    };
    change.object == Object::Service
        && (matches!(change.outcome, Outcome::Create | Outcome::Delete)
            || change.fields.iter().any(moves))
}

/// Returns a caveat for the first line: that the change is not why the deploy fails, or what a deploy without
/// changes still restarts.
fn remark(reviewed: &ReviewedComparison) -> Option<&'static str> {
    if reviewed.review.is_untouched && !reviewed.succeeds() {
        return Some("This stack is unchanged. Use --changed to skip unchanged stacks.");
    }

    let diff = reviewed.diff;
    if !diff.is_empty() || !diff.succeeds() {
        return None;
    }

    if diff.specs.services.values().any(|it| it.mode.is_job()) {
        return Some(
            "A deploy will still run each job again, and restart services whose tag has a new image.",
        );
    }

    // The reviewer of a commit would read this each time.
    if reviewed.review.old_gaps.is_some() || diff.tags == 0 {
        return None;
    }

    let mut running =
        diff.specs.services.values().filter_map(|spec| diff.running.services.get(&spec.name));
    let lacks_digest = running.any(|old| {
        !old.id.is_empty() && !old.spec.task_template.container_spec.image.contains('@')
    });
    Some(if lacks_digest {
        "Services without a digest will still restart if the registry answers, because the deploy adds it."
    } else {
        "Services will still restart if the registry has a new image for the same tag."
    })
}
