//! The content of the report about one stack, shared by the terminal, Markdown and HTML formats.

use std::sync::Arc;

use swarm_plan_core::plan::diff::{self, Object, Outcome, Reach};
use swarm_plan_core::plan::effect::Unit;
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;

use crate::analysis::requests::Entrances;
use crate::deployers::command::SwarmSelection;
use crate::models::traefik::route_change::RouteChange;
use crate::output::changes::advice::Advice;
use crate::output::changes::document::{self, Document};
use crate::output::changes::edit::{Edit, sizes};
use crate::output::changes::gaps::{Gaps, assumed_values, has_changed_file};
use crate::output::changes::headline::Effect;
use crate::output::changes::place::Place;
use crate::output::changes::problem::Problem;
use crate::output::changes::{Reviewed, left, routes, words};
use crate::output::plan::lost_managers;
use crate::output::signs::Sign;
use crate::output::views::order::Listing;
use crate::rules::advice::dependents::Dependents;
use crate::rules::framework::diagnostic::Severity;
use crate::secrecy::mask::Mask;

pub(super) struct Answer {
    /// An extra sentence below the headline.
    pub remark: Option<&'static str>,
    pub content: Content,
    pub gaps: Gaps,
    /// Whether the deploy adds or removes tasks, or gives them a reason to run on other nodes.
    pub moves_tasks: bool,
    /// The swarm that suggested commands reach.
    pub swarm: Arc<SwarmSelection>,
    pub entrances: Entrances,
}

/// The part of a report that can be joined with those of other stacks.
#[derive(Default)]
pub(super) struct Content {
    pub label: String,
    /// The part of the label that distinguishes deploys with the same name, such as `production`.
    pub qualifier: Option<String>,
    /// In Docker's order.
    pub rows: Vec<Row>,
    /// How the updates stop losing requests.
    pub remedy: Option<String>,
    /// The updates on one time axis, for the formats that cannot draw.
    pub timeline: Option<Listing>,
    /// The sections about the order of the updates.
    pub order: Vec<Listing>,
    /// Where the deploy stops, and what it has changed by then.
    pub halt: Option<String>,
    /// The sentence about the managers that are down.
    pub lost_managers: Option<String>,
    /// Sentences about harms that leave the sign alone.
    pub asides: Vec<String>,
    /// The names of the values from outside Git, which are taken to be the same on both sides.
    pub assumed: Vec<String>,
    pub problems: Vec<Problem>,
    pub effects: Vec<Effect>,
    /// What happens to the stack as a whole, if the effects on its services are not known.
    pub event: Option<&'static str>,
    /// The level of `--fail-on`, if the change adds a finding of at least that level.
    pub fails_on: Option<Severity>,
    /// The objects that are no longer in the stack file, but stay in the swarm.
    pub left: Vec<left::Group>,
    /// The secrets and configs whose content cannot be compared.
    pub unread: Vec<String>,
    pub unchanged: Vec<(Object, String)>,
}

/// Whether a deploy gets as far as a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Reached {
    Yes,
    /// It is in the step that fails, so Docker's random order decides.
    Maybe,
    No,
}

/// One object or file that changes.
#[derive(Clone, Debug)]
pub(super) struct Row {
    pub sign: Sign,
    pub word: &'static str,
    pub name: String,
    /// What happens to it, such as `4 tasks, 1 at a time`.
    pub effect: String,
    /// The effect in a few words, if the row has no finding, and so can take one line in a long report.
    pub brief: Option<String>,
    pub reached: Reached,
    pub place: Option<Place>,
    pub edits: Vec<Edit>,
    /// Sentences that are shown below the edits.
    pub notes: Vec<String>,
    /// The services that call it, and the routes that lead to it, if it is down for some time.
    pub callers: Vec<String>,
    pub routes: Vec<String>,
    pub fix: Option<Advice>,
}

impl Answer {
    pub(super) fn of(reviewed: &Reviewed, document: &Document, mask: &Mask) -> Self {
        let moves_tasks = reviewed.diff.changes().any(moves_tasks);
        let mut gaps = Gaps::of(reviewed, moves_tasks && !reviewed.review.is_old_refused);
        let mut content = Content::of(reviewed, document, mask);

        // A commit cannot edit a file that Git does not have.
        let may_differ = reviewed.review.old_gaps.is_none() || has_changed_file(&gaps.all);
        gaps.add_contents(std::mem::take(&mut content.unread), may_differ);

        if content.problems.is_empty() && content.effects.is_empty() && content.event.is_none() {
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

impl Content {
    /// Whether it is about a file that belongs to no stack.
    pub(super) fn is_file(&self) -> bool {
        self.problems.iter().flat_map(|it| &it.finding).any(|it| it.path == self.label)
    }

    /// Returns as much as the first line needs.
    pub(super) fn summary(reviewed: &Reviewed, mask: &Mask) -> Self {
        let review = reviewed.review;
        Self {
            label: review.label.as_deref().unwrap_or(reviewed.diff.name).to_owned(),
            problems: reviewed.problems(mask),
            effects: if review.is_old_refused { Vec::new() } else { reviewed.effects() },
            event: review.is_old_refused.then_some("Docker no longer refuses the file"),
            fails_on: review.adds_too_much,
            assumed: assumed_values(&review.not_checked),
            ..Self::default()
        }
    }

    fn of(reviewed: &Reviewed, document: &Document, mask: &Mask) -> Self {
        let diff = reviewed.diff;
        let review = reviewed.review;
        // After a refused version, everything only seems to be new.
        let lists_new = !review.is_old_refused;
        let mut content = Self {
            qualifier: review.qualifier.clone(),
            rows: review.draft_edits.0.clone(),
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
            ..Self::summary(reviewed, mask)
        };
        if review.concerns.iter().any(|it| it.is_of_removal) {
            content.left.retain(|it| it.object != Some(Object::Service));
            let services = diff.left.iter().filter(|it| it.object == Object::Service);
            content.rows.extend(services.map(|it| {
                Row::new(
                    (Sign::Risk, "left"),
                    it.name.clone(),
                    "the deploy does not remove it".to_owned(),
                )
            }));
        }
        let dependents = review.connections.dependents();
        for (step, shown) in diff.steps.iter().zip(&document.steps) {
            let stops = diff.halt.is_some_and(|it| it.stage == step.stage);
            for (change, shown) in step.changes.iter().zip(&shown.changes) {
                let reached = match diff.reach(step.stage) {
                    _ if stops && change.outcome == Outcome::Fails => Reached::Yes,
                    Reach::All => Reached::Yes,
                    Reach::Part => Reached::Maybe,
                    Reach::Not => Reached::No,
                };
                if change.outcome == Outcome::None && shown.told.is_empty() {
                    content.unchanged.push((change.object, change.name.clone()));
                } else if change.is_unread() && change.fields.len() == 1 {
                    content.unread.push(change.name.clone());
                } else if lists_new || change.outcome != Outcome::Create {
                    let row = Row::of(reviewed, (change, shown), &dependents, mask);
                    content.rows.push(Row { reached, ..row });
                }
            }
        }
        if lists_new {
            document.route_changes.iter().for_each(|it| content.add_route(it));
        }
        let has_fix = content.rows.iter().any(|it| it.fix.is_some());
        for finding in content.problems.iter_mut().flat_map(|it| &mut it.finding) {
            if reviewed.has_better_help(finding, has_fix) {
                finding.help = None;
            }
        }
        content
    }

    /// Lists an address that appears or moves below the service whose edit causes that.
    fn add_route(&mut self, route: &RouteChange) {
        let (Some(line), Some(cause)) = (routes::line(route), &route.cause) else { return };
        let name = cause.full_name();
        let at = self.rows.iter().rposition(|it| it.name == name).unwrap_or_else(|| {
            self.rows.push(Row::new((Sign::Update, "route"), name, String::new()));
            self.rows.len() - 1
        });
        match self.rows[at].edits.last_mut().filter(|it| it.name == "route") {
            Some(edit) => edit.lines.push(line),
            None => self.rows[at].edits.push(Edit {
                name: "route".to_owned(),
                lines: vec![line],
                place: None,
                note: None,
                tags: None,
            }),
        }
    }
}

/// Whether a field has a value that Docker sets anyway: the namespace label of a volume, or a default of
/// `update_config` or `rollback_config`.
fn is_implied(field: &document::Field) -> bool {
    let ((Some(value), None) | (None, Some(value))) = (&field.old, &field.new) else {
        return false;
    };
    match field.path.split_once("Config.") {
        Some(("Update" | "Rollback", "FailureAction")) => value == "pause",
        Some(("Update" | "Rollback", "MaxFailureRatio")) => value.as_f64() == Some(0.0),
        _ => field.path.contains(".Mounts[") && field.name.ends_with(NAMESPACE_LABEL),
    }
}

/// Makes one edit of those that a range of ports brings.
fn with_ranges_joined(edits: &[Edit]) -> Vec<Edit> {
    let port =
        |it: &Edit| it.name.strip_prefix("ports ")?.split([':', '/']).next()?.parse::<u32>().ok();
    let continues = |one: &Edit, next: &Edit| {
        let are_adjacent =
            port(one).zip(port(next)).is_some_and(|(one, next)| one.abs_diff(next) == 1);
        are_adjacent && one.lines == next.lines && one.place == next.place && one.note == next.note
    };

    let mut joined = Vec::new();
    for range in edits.chunk_by(continues) {
        match range {
            [first, _, .., last] => {
                let name = format!("{} to {}", first.name, last.name.trim_start_matches("ports "));
                joined.push(Edit { name, ..first.clone() });
            }
            _ => joined.extend_from_slice(range),
        }
    }
    joined
}

fn moves_tasks(change: &diff::Change) -> bool {
    let moves = |it: &diff::Field| {
        it.outcome == Outcome::Scale
            || it.outcome == Outcome::Restart
                && ["Placement.Constraints", "Reservations"].iter().any(|key| it.path.contains(key))
    };
    change.object == Object::Service
        && (matches!(change.outcome, Outcome::Create | Outcome::Delete)
            || change.fields.iter().any(moves))
}

fn remark(reviewed: &Reviewed) -> Option<&'static str> {
    if reviewed.review.is_untouched && !reviewed.succeeds() {
        return Some("The change does not touch this stack. `--new` or `--changed` passes.");
    }
    let has_job = reviewed.diff.specs.services.values().any(|it| it.mode.is_job());
    if has_job && reviewed.diff.is_empty() && reviewed.diff.succeeds() {
        return Some(
            "A deploy still runs each job again, and restarts services whose tag has a new image.",
        );
    }
    // The reviewer of a commit would read this each time.
    if reviewed.review.old_gaps.is_some() {
        return None;
    }
    let mut running = reviewed
        .diff
        .specs
        .services
        .values()
        .filter_map(|spec| reviewed.diff.running.services.get(&spec.name));
    let lacks_digest = running.any(|old| {
        !old.id.is_empty() && !old.spec.task_template.container_spec.image.contains('@')
    });
    (reviewed.diff.is_empty() && reviewed.diff.succeeds() && reviewed.diff.tags > 0).then_some(if lacks_digest {
        "Services without a digest still restart if the registry answers, because the deploy adds it."
    } else {
        "Services still restart if the registry has a new image for the same tag."
    })
}

impl Row {
    /// Returns a row without edits and notes.
    pub(super) fn new((sign, word): (Sign, &'static str), name: String, effect: String) -> Self {
        Self {
            sign,
            word,
            name,
            effect,
            brief: None,
            reached: Reached::Yes,
            place: None,
            edits: Vec::new(),
            notes: Vec::new(),
            callers: Vec::new(),
            routes: Vec::new(),
            fix: None,
        }
    }

    /// Whether a finding that names no service is in the line of one of its edits.
    fn has_finding_at_edit(&self, reviewed: &Reviewed) -> bool {
        let mut findings = reviewed.review.concerns.iter().filter(|it| it.service.is_none());
        findings.any(|finding| {
            let mut places = self.edits.iter().flat_map(|it| &it.place);
            places.any(|it| it.line == finding.line && it.file == finding.path)
        })
    }

    fn of(
        reviewed: &Reviewed,
        (change, shown): (&diff::Change, &document::JsonChange),
        dependents: &Dependents,
        mask: &Mask,
    ) -> Self {
        let mut row = Self::new(words::sign(change), change.name.clone(), reviewed.effect(change));
        let (contents, mut fields): (Vec<_>, Vec<_>) =
            shown.fields.iter().partition(|it| it.unit == Unit::Content);
        // The edits that cause the effect come first.
        fields.sort_by_key(|it| it.outcome != change.outcome);
        let has_others = !fields.iter().all(|it| is_implied(it));
        row.edits =
            fields.into_iter().filter(|it| !(has_others && is_implied(it))).map(Edit::of).collect();
        row.edits = with_ranges_joined(&row.edits);
        let is_said = |note: &str| note.trim_end_matches('.') == row.effect;
        for edit in &mut row.edits {
            edit.note.take_if(|it| is_said(it));
        }
        row.notes = shown.told.iter().filter(|it| !is_said(it)).cloned().collect();
        row.fix.clone_from(&shown.advice);

        let is_sure = if change.outcome == Outcome::Fails { "error" } else { "possible error" };
        let error = shown.message.as_deref().filter(|_| !change.is_unread());
        let mut error = error.map(|it| format!("Docker's {is_sure}: {}", words::docker(it)));
        let is_service = change.object == Object::Service;
        let mut findings = reviewed
            .review
            .concerns
            .iter()
            .filter(|it| is_service && it.service.is_some() && it.service == change.key);
        // The finding and the edit already say what cannot change.
        if change.fields.iter().any(|it| it.outcome == Outcome::Fails)
            && findings.clone().any(|it| it.is_in_diff)
        {
            error = None;
        }

        let effect = match (change.outcome, contents.first()) {
            (Outcome::Fails, Some(content)) => {
                Some(format!("the content changed{}", sizes(content)))
            }
            (Outcome::Fails, None) => error.take(),
            (Outcome::None, _) if !row.notes.is_empty() => Some(row.notes.remove(0)),
            (Outcome::Create, _) => reviewed.spec(change).map(|spec| {
                let image = mask.text(&spec.task_template.container_spec.image);
                format!("{}, {}", row.effect, image.split("@sha256:").next().unwrap_or_default())
            }),
            _ => None,
        };
        row.effect = effect.unwrap_or(row.effect);
        row.notes.splice(..0, error);
        if matches!(change.outcome, Outcome::Fails | Outcome::Ignored | Outcome::Unknown) {
            let own = shown.place.as_ref().filter(|_| row.edits.is_empty());
            row.place = contents.first().map_or(own, |it| it.place.as_ref()).map(Place::from);
        }
        if reviewed.is_down(change) {
            let affected = dependents.of(&change.name);
            row.callers = affected.callers.into_iter().map(str::to_owned).collect();
            row.routes = affected.routes;
        }

        let needs_attention = findings.next().is_some()
            || row.has_finding_at_edit(reviewed)
            || row.fix.is_some()
            || matches!(row.sign, Sign::Fails | Sign::Risk);
        if is_service && !needs_attention {
            row.brief = Some(reviewed.brief_effect(change).unwrap_or_else(|| row.effect.clone()));
        }
        row
    }
}
