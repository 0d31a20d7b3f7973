//! The document that every format shows: `swarm-plan/diff/1`, as in `schemas/diff.schema.json`.
//! Fields are only ever added.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use serde::Serialize;
use serde_json::{Value, json};
use termcolor::WriteColor;

use crate::not_checked::NotChecked;
use crate::output::changes::value::SecretFilter;
use crate::output::changes::{Introduced, Reviewed, advice, left, words};
use crate::output::escape::write_json;
use crate::output::place;
use crate::output::plan::PlanJson;
use crate::output::service_note;
use crate::plan::diff::{self, Object};
use crate::plan::effect::Unit;
use crate::source::Span;

#[derive(Serialize)]
pub(super) struct Document<'a> {
    schema: &'static str,
    version: &'static str,
    stack: &'a str,
    /// What the old side is called.
    old: &'a str,
    pub(super) summary: Summary,
    pub(super) steps: Vec<Step<'a>>,
    left: Vec<Left<'a>>,
    volumes: Vec<Volume<'a>>,
    /// The errors and warnings that the change introduces.
    pub(super) findings: Vec<Introduced>,
    not_checked: &'a NotChecked,
    /// The version of each running service, where it is known.
    versions: BTreeMap<&'a str, u64>,
    /// As the schema `plan` has it.
    plan: Option<PlanJson<'a>>,
    /// Where the whole swarm is compared: the stacks that run and that no file has.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    pub(super) undeclared: Vec<Undeclared<'a>>,
}

/// A stack that runs and that no file has.
#[derive(Serialize)]
pub(super) struct Undeclared<'a> {
    name: &'a str,
    services: &'a [String],
}

impl<'a> Undeclared<'a> {
    pub(super) fn all(stacks: &'a [(String, Vec<String>)]) -> Vec<Self> {
        stacks.iter().map(|(name, services)| Self { name, services }).collect()
    }
}

#[derive(Serialize)]
pub(super) struct Summary {
    /// `good`; `doubtful`: something cannot be known before; `bad`.
    pub(super) verdict: &'static str,
    pub(super) text: String,
    /// Whether the deploy comes to its end.
    pub(super) succeeds: bool,
    /// Whether anything is other than it was.
    pub(super) changes: bool,
    pub(super) counts: BTreeMap<&'static str, usize>,
}

#[derive(Serialize)]
pub(super) struct Step<'a> {
    n: usize,
    kind: &'static str,
    /// How much of it is done: `all`, `part` or `none`.
    done: &'static str,
    /// What it means that the deploy stops here.
    pub(super) halt: Vec<String>,
    pub(super) changes: Vec<Change<'a>>,
}

#[derive(Serialize)]
pub(super) struct Change<'a> {
    object: &'static str,
    name: &'a str,
    /// The name in the stack file.
    key: Option<&'a str>,
    outcome: &'static str,
    /// How many tasks run, or are to run.
    tasks: Option<u64>,
    /// How many of them the deploy replaces.
    replaced: Option<u64>,
    pub(super) fields: Vec<Field<'a>>,
    /// The unknown variables that decide whether the service changes.
    #[serde(skip_serializing_if = "Option::is_none")]
    depends_on: Option<&'a BTreeSet<String>>,
    /// Docker's own words.
    pub(super) message: Option<String>,
    pub(super) notes: Vec<String>,
    /// Those of the notes that people need, without the advice.
    #[serde(skip)]
    pub(super) told: Vec<String>,
    #[serde(skip)]
    pub(super) advice: Option<String>,
    pub(super) place: Option<Place<'a>>,
}

#[derive(Serialize)]
pub(super) struct Field<'a> {
    pub(super) path: &'a str,
    /// By the keys of a stack file.
    pub(super) name: String,
    pub(super) old: Option<Value>,
    pub(super) new: Option<Value>,
    /// Whether something of the values is not shown.
    pub(super) hidden: bool,
    /// Whether only the order is another one.
    pub(super) order: bool,
    outcome: &'static str,
    pub(super) note: Option<String>,
    pub(super) place: Option<Place<'a>>,
    #[serde(skip)]
    pub(super) unit: Unit,
    /// Whether the note says more than the outcome.
    #[serde(skip)]
    pub(super) is_explained: bool,
}

#[derive(Serialize)]
pub(super) struct Place<'a> {
    pub(super) file: &'a str,
    pub(super) line: usize,
    column: usize,
}

#[derive(Serialize)]
struct Left<'a> {
    object: &'static str,
    name: &'a str,
    outcome: &'static str,
    note: String,
}

/// A volume without a user.
#[derive(Serialize)]
struct Volume<'a> {
    name: &'a str,
    /// The service that used it.
    service: &'a str,
    note: String,
}

impl<'a> Document<'a> {
    pub(super) fn of(it: &Reviewed<'a>, veil: &SecretFilter) -> Self {
        let diff = it.diff;
        let work = Work { comparison: it, veil };
        let steps = diff.steps.iter().enumerate().map(|(at, step)| work.step(at, step));
        // Those without an error only begin.
        let is_down =
            |it: &diff::Remark| matches!(it, diff::Remark::NotRunning { error: Some(_), .. });
        let is_unknown = diff.may_stop().next().is_some()
            || diff.changes().any(|it| {
                it.outcome == diff::Outcome::Unknown && !it.is_unread()
                    || it.remarks.iter().any(is_down)
                    || service_note::doubt(it).is_some()
            });
        let is_doubtful = is_unknown || it.review.shown().next().is_some();
        // A rule about changes may quote the old side, whose secrets its analysis does not know.
        let masked = |finding: &Introduced| Introduced {
            message: veil.text(&finding.message),
            help: finding.help.as_ref().map(|it| veil.text(it)),
            ..finding.clone()
        };
        let counts = diff.counts().into_iter().map(|(outcome, count)| (outcome.word(), count));
        Self {
            schema: "swarm-plan/diff/1",
            version: env!("CARGO_PKG_VERSION"),
            stack: diff.name,
            old: &diff.running.name,
            summary: Summary {
                verdict: match (!it.fails(), is_doubtful) {
                    (false, _) => "bad",
                    (true, true) => "doubtful",
                    (true, false) => "good",
                },
                text: words::verdict(diff, it.plan) + &it.review.clause(),
                succeeds: it.succeeds(),
                changes: !diff.is_empty(),
                counts: counts.collect(),
            },
            steps: steps.collect(),
            left: (diff.left.iter())
                .map(|it| Left {
                    object: it.object.word(),
                    name: &it.name,
                    outcome: "left",
                    note: left::note(diff, it),
                })
                .collect(),
            volumes: (diff.volumes.iter())
                .map(|it| Volume { name: &it.name, service: &it.service, note: left::volume(it) })
                .collect(),
            findings: it.review.findings.iter().map(masked).collect(),
            not_checked: &it.review.not_checked,
            versions: diff.running.versions(),
            plan: it.plan.map(PlanJson),
            undeclared: Vec::new(),
        }
    }

    pub(super) fn write(&self, out: &mut dyn WriteColor) -> io::Result<()> {
        write_json(out, self)?;
        writeln!(out)
    }
}

/// What a document is made with.
struct Work<'w, 'a> {
    comparison: &'w Reviewed<'a>,
    veil: &'w SecretFilter<'w>,
}

impl<'a> Work<'_, 'a> {
    fn step(&self, at: usize, step: &'a diff::Step) -> Step<'a> {
        let diff = self.comparison.diff;
        let halt = diff.halt.filter(|it| it.stage == step.stage);
        Step {
            n: at + 1,
            kind: step.stage.word(),
            done: words::reach(diff.reach(step.stage)),
            halt: halt.map(|it| words::halt(diff, it)).unwrap_or_default(),
            changes: step.changes.iter().map(|it| self.change(it)).collect(),
        }
    }

    fn change(&self, it: &'a diff::Change) -> Change<'a> {
        let note = |it: &diff::Remark| Some(self.veil.text(&words::note(it)?));
        let is_told = |it: &&diff::Remark| !matches!(it, diff::Remark::UsedBy { .. });
        let reason = self.comparison.review.image_reasons.get(&it.name);
        let reason = reason.filter(|_| it.object == Object::Service).map(|it| self.veil.text(it));
        let more = it.service_notes.iter().map(|it| self.veil.text(&service_note::sentence(it)));
        let more = more.chain(reason);
        let told = it.remarks.iter().filter(is_told).filter_map(note).chain(more.clone()).collect();
        let advice = advice::advice(self.comparison.diff, it);
        let notes = it.remarks.iter().filter_map(note).chain(more).chain(advice.clone()).collect();
        Change {
            object: it.object.word(),
            name: &it.name,
            key: it.key.as_deref(),
            outcome: it.outcome.word(),
            tasks: it.tasks,
            replaced: it.replaced(),
            fields: it.fields.iter().map(|field| self.field(it, field)).collect(),
            depends_on: self
                .comparison
                .review
                .unknown
                .get(&it.name)
                .filter(|_| it.object == Object::Service),
            message: it.message().as_ref().map(|it| self.veil.text(it)),
            notes,
            told,
            advice,
            place: self.place(it.span),
        }
    }

    fn field(&self, change: &diff::Change, it: &'a diff::Field) -> Field<'a> {
        let key = it.path.rsplit_once('[').map_or("", |it| it.1.trim_end_matches(']'));
        let shown = |value: &Option<Value>| {
            value.as_ref().map(|value| match it.unit {
                Unit::Content => content(change.object, value),
                _ => self.veil.value(&it.path, key, value),
            })
        };
        let (old, new) = (shown(&it.old), shown(&it.new));
        let hidden = match it.unit {
            Unit::Content => change.object == Object::Secret,
            _ => old != it.old || new != it.new,
        };
        let note = words::field(it, change.outcome);
        Field {
            path: &it.path,
            name: self.veil.text(&it.name),
            hidden,
            order: it.is_order,
            outcome: it.outcome.word(),
            note,
            place: self.place(it.span),
            unit: it.unit,
            is_explained: it.note.is_some(),
            old,
            new,
        }
    }

    fn place(&self, span: Option<Span>) -> Option<Place<'a>> {
        let span = span?;
        let sources = self.comparison.sources;
        let (line, column) = place(sources, span, span.start());
        Some(Place { file: &sources.get(span.source).name, line, column })
    }
}

/// The hash of a config's content, and how large it is; of a secret only that.
fn content(object: Object, value: &Value) -> Value {
    let bytes = value.get("bytes").cloned().unwrap_or_default();
    match object {
        Object::Secret => json!({ "bytes": bytes }),
        _ => json!({ "bytes": bytes, "sha256": value.get("sha256") }),
    }
}
