//! The row of one changed object in the report about a stack.

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::plan::diff::{self, Object, Outcome, Reach};
use swarm_plan_core::plan::effect::Unit;
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;

use crate::masking::mask::Mask;
use crate::output::changes::edit::{ShownEdit, sizes};
use crate::output::changes::place::FileLine;
use crate::output::changes::written::EditedSetting;
use crate::output::changes::{DiffReview, ReviewedComparison, document, words};
use crate::output::reported_finding::ReportedFinding;
use crate::output::status_symbols::Sign;
use crate::rules::advice::dependents::Dependents;

/// Whether a deploy gets as far as a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum ReachedByDeploy {
    Yes,
    /// It is in the step that fails, so Docker's random order decides.
    Maybe,
    No,
}

impl ReachedByDeploy {
    pub(super) fn of(diff: &diff::Diff, stage: diff::Stage, change: &diff::Change) -> Self {
        let stops_here = diff.halt.is_some_and(|it| it.stage == stage);
        if stops_here && change.outcome == Outcome::Fails {
            return Self::Yes;
        }

        match diff.reach(stage) {
            Reach::All => Self::Yes,
            Reach::Part => Self::Maybe,
            Reach::Not => Self::No,
        }
    }
}

/// One object or file that changes.
#[derive(Clone, Debug)]
pub(super) struct ChangeRow {
    pub sign: Sign,
    pub word: &'static str,
    pub name: String,
    /// The type of the object, if the heading has to name it.
    pub kind: Option<Object>,
    /// What happens to it, such as `4 tasks, 1 at a time`.
    pub effect: String,
    /// The effect in a few words, if the row has no finding, and so can take one line in a long report.
    pub brief: Option<String>,
    pub reached: ReachedByDeploy,
    pub place: Option<FileLine>,
    pub edits: Vec<ShownEdit>,
    /// Sentences that are shown below the edits.
    pub notes: Vec<String>,
    /// The services that call it, and the routes that lead to it, if it is down for some time.
    pub callers: Vec<String>,
    pub routes: Vec<String>,
    /// Whether the comparison knows how to keep Docker from rejecting it.
    pub has_advice: bool,
    /// Whether its edits only add or remove variables whose defaults give the same values.
    pub has_no_effect: bool,
    /// Whether its edits are lines of a file, whose effect is not known.
    pub is_as_written: bool,
    /// The settings of services that have an edit which could not be interpreted.
    pub uninterpreted: Vec<EditedSetting>,
}

impl ChangeRow {
    /// Returns a row without edits and notes.
    pub(super) fn new(sign: Sign, word: &'static str, name: String, effect: String) -> Self {
        Self {
            sign,
            word,
            name,
            effect,
            kind: None,
            brief: None,
            reached: ReachedByDeploy::Yes,
            place: None,
            edits: Vec::new(),
            notes: Vec::new(),
            callers: Vec::new(),
            routes: Vec::new(),
            has_advice: false,
            has_no_effect: false,
            is_as_written: false,
            uninterpreted: Vec::new(),
        }
    }

    /// Whether a finding that names no service is in the line of one of its edits.
    fn has_finding_at_edit(&self, reviewed: &ReviewedComparison) -> bool {
        let mut findings = reviewed.review.concerns.iter().filter(|it| it.service.is_none());
        findings.any(|finding| {
            let mut places = self.edits.iter().flat_map(|it| &it.place);
            places.any(|it| it.line == finding.line && it.file == finding.path)
        })
    }

    pub(super) fn of(
        reviewed: &ReviewedComparison,
        change: &diff::Change,
        shown: &document::JsonChange,
        dependents: &Dependents,
        mask: &Mask,
    ) -> Self {
        let (sign, word) = words::sign(change);
        let mut row = Self::new(sign, word, change.name.clone(), reviewed.effect(change));
        row.edits = edits(shown, change.outcome);
        row.has_advice = shown.advice.is_some();
        row.set_notes(&shown.told);
        row.explain_effect(reviewed, change, shown, mask);
        if change.object != Object::Service
            && matches!(change.outcome, Outcome::Create | Outcome::InPlace | Outcome::Delete)
        {
            row.kind = Some(change.object);
            row.effect.clear();
        } else if change.outcome == Outcome::Create {
            row.kind = Some(Object::Service);
        }

        if matches!(change.outcome, Outcome::Fails | Outcome::Ignored | Outcome::Unknown) {
            row.place = row.place_of_cause(shown);
        }

        if reviewed.is_down(change) {
            let affected = dependents.of(&change.name);
            row.callers = affected.callers.into_iter().map(str::to_owned).collect();
            row.routes = affected.routes;
        }

        if change.object == Object::Service && !row.needs_attention(reviewed, change) {
            row.brief = Some(reviewed.brief_effect(change).unwrap_or_else(|| row.effect.clone()));
        }
        row
    }

    /// Sets the notes. Those that repeat the effect are dropped, also from the edits.
    fn set_notes(&mut self, notes: &[String]) {
        let repeats_effect = |note: &str| note.trim_end_matches('.') == self.effect;
        for edit in &mut self.edits {
            edit.note.take_if(|it| repeats_effect(it));
        }
        self.notes = notes.iter().filter(|it| !repeats_effect(it)).cloned().collect();
    }

    /// Makes the effect more specific. Docker's error becomes either the effect or the first note.
    fn explain_effect(
        &mut self,
        reviewed: &ReviewedComparison,
        change: &diff::Change,
        shown: &document::JsonChange,
        mask: &Mask,
    ) {
        let mut error = docker_error(reviewed.review, change, shown);

        let effect = match (change.outcome, shown.content()) {
            (Outcome::Fails, Some(content)) => {
                Some(format!("the content changed{}", sizes(content)))
            }
            (Outcome::Fails, None) => error.take(),
            (Outcome::None, _) if !self.notes.is_empty() => Some(self.notes.remove(0)),
            (Outcome::Create, _) => reviewed
                .spec(change)
                .filter(|spec| !spec.task_template.container_spec.image.is_empty())
                .map(|spec| {
                    let image = mask.text(&spec.task_template.container_spec.image);
                    format!(
                        "{}, image {}",
                        self.effect,
                        image.split("@sha256:").next().unwrap_or_default()
                    )
                }),
            _ => None,
        };

        if let Some(effect) = effect {
            self.effect = effect;
        }
        self.notes.splice(..0, error);
    }

    /// Returns the place of the changed content, or that of the object if no edit has its own line.
    fn place_of_cause(&self, shown: &document::JsonChange) -> Option<FileLine> {
        match shown.content() {
            Some(content) => content.place.as_ref().map(FileLine::from),
            None if self.edits.is_empty() => shown.place.as_ref().map(FileLine::from),
            None => None,
        }
    }

    fn needs_attention(&self, reviewed: &ReviewedComparison, change: &diff::Change) -> bool {
        findings_about(reviewed.review, change).next().is_some()
            || self.has_finding_at_edit(reviewed)
            || self.has_advice
            || matches!(self.sign, Sign::Fails | Sign::Risk)
    }
}

/// Whether a field has a value that Docker sets anyway: the namespace label of a volume, or a default of
/// `update_config` or `rollback_config`.
fn is_implied(field: &document::FieldChangeJson) -> bool {
    let ((Some(value), None) | (None, Some(value))) = (&field.old, &field.new) else {
        return false;
    };
    match field.path.split_once("Config.") {
        Some(("Update" | "Rollback", "FailureAction")) => value == "pause",
        Some(("Update" | "Rollback", "MaxFailureRatio")) => value.as_f64() == Some(0.0),
        _ => field.path.contains(".Mounts[") && field.name.ends_with(NAMESPACE_LABEL),
    }
}

/// Returns the edits of a change other than those of content. Those that cause its outcome come first.
fn edits(shown: &document::JsonChange, outcome: Outcome) -> Vec<ShownEdit> {
    let mut fields: Vec<_> = shown.fields.iter().filter(|it| it.unit != Unit::Content).collect();
    fields.sort_by_key(|it| it.outcome != outcome);
    if !fields.iter().all(|it| is_implied(it)) {
        fields.retain(|it| !is_implied(it));
    }

    with_ranges_joined(&with_moves_joined(&fields))
}

/// Returns an edit for each field, but only one for a label that moves between `labels` and `deploy.labels`.
fn with_moves_joined(fields: &[&document::FieldChangeJson]) -> Vec<ShownEdit> {
    let removed = fields.iter().filter(|it| it.new.is_none());
    let removed: FxHashMap<_, _> = removed.filter_map(|it| Some((label_key(it)?, *it))).collect();
    let added: FxHashSet<_> =
        fields.iter().filter(|it| it.old.is_none()).filter_map(|it| label_key(it)).collect();

    let mut edits = Vec::new();
    for field in fields {
        match label_key(field).filter(|key| added.contains(key)).and_then(|key| removed.get(key)) {
            Some(_) if field.new.is_none() => {}
            Some(origin) => edits.push(ShownEdit::of_moved_label(origin, field)),
            None => edits.push(ShownEdit::of(field)),
        }
    }
    edits
}

fn label_key<'a>(field: &document::FieldChangeJson<'a>) -> Option<&'a str> {
    field.path.trim_start_matches("TaskTemplate.ContainerSpec.").strip_prefix("Labels[")
}

/// Returns the findings about the service that changes. Other objects have none.
fn findings_about<'a>(
    review: &'a DiffReview,
    change: &'a diff::Change,
) -> impl Iterator<Item = &'a ReportedFinding> {
    let is_service = change.object == Object::Service;
    review
        .concerns
        .iter()
        .filter(move |it| is_service && it.service.is_some() && it.service == change.key)
}

/// Returns the sentence with Docker's error, if it adds something to the row.
fn docker_error(
    review: &DiffReview,
    change: &diff::Change,
    shown: &document::JsonChange,
) -> Option<String> {
    let message = shown.message.as_deref()?;

    // The finding and the edit already say what cannot change.
    let is_explained = change.fields.iter().any(|it| it.outcome == Outcome::Fails)
        && findings_about(review, change).any(ReportedFinding::is_in_diff);
    let is_quoted =
        findings_about(review, change).any(|it| it.is_in_diff() && !it.docker_notes.is_empty());
    if change.is_unread() || is_explained || is_quoted {
        return None;
    }

    let kind = if change.outcome == Outcome::Fails { "error" } else { "possible error" };
    Some(format!("Docker's {kind}: {}", words::docker(message)))
}

/// Makes one edit of those that a range of ports brings.
fn with_ranges_joined(edits: &[ShownEdit]) -> Vec<ShownEdit> {
    let port = |it: &ShownEdit| {
        it.name.strip_prefix("ports ")?.split([':', '/']).next()?.parse::<u32>().ok()
    };
    let continues = |one: &ShownEdit, next: &ShownEdit| {
        let are_adjacent =
            port(one).zip(port(next)).is_some_and(|(one, next)| one.abs_diff(next) == 1);
        are_adjacent && one.lines == next.lines && one.place == next.place && one.note == next.note
    };

    let mut joined = Vec::new();
    for range in edits.chunk_by(continues) {
        match range {
            [first, _, .., last] => {
                let name = format!("{} to {}", first.name, last.name.trim_start_matches("ports "));
                joined.push(ShownEdit { name, ..first.clone() });
            }
            _ => joined.extend_from_slice(range),
        }
    }
    joined
}
