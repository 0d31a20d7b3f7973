//! The result of `diff`, as JSON. These types and their comments
//! generate `schemas/diff.schema.json`.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::LazyLock;

use serde::Serialize;
use serde_json::{Value, json};
use swarm_plan_lint::rules::advice::ObjectNames;
use swarm_plan_project::deploy::ChangedVariable;
use termcolor::NoColor;

use crate::output::diff::documents::{FailureJson, SwarmTrouble};
use crate::output::diff::value::{SAVED_AS_HASH, is_saved_as_hash};
use crate::output::diff::{ShownProblem, advice, leftover_objects, words};
use crate::output::finding_json::StatusFindingJson;
use crate::output::plan::PlanJson;
#[cfg(test)]
use crate::output::schema;
use crate::output::status_symbols::verdict_word;
use crate::review::comparison::ReviewedComparison;
use swarm_plan_core::plan::diff::{self, Object};
use swarm_plan_core::plan::effect::Unit;
use swarm_plan_core::private::{MASK, StoredHash};
use swarm_plan_core::source::Span;
use swarm_plan_lint::analysis::gaps::Gaps;
use swarm_plan_lint::analysis::verdict::Verdict;
use swarm_plan_lint::behavior::traefik::route_change::RouteChange;
use swarm_plan_lint::masking::escape::write_json;
use swarm_plan_lint::masking::mask::{FieldPlace, Mask, Reader};

use crate::review::connections::Connections;
use crate::review::location::place;
use crate::review::release::Release;

const SCHEMA: &str = "swarm-plan/diff/1";

#[cfg(test)]
const OBJECTS: [Object; 4] = [Object::Service, Object::Network, Object::Secret, Object::Config];

/// The changes that a deploy would make, step by step. New versions only add fields.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct DiffJson<'a> {
    #[cfg_attr(test, schemars(extend("const" = SCHEMA)))]
    schema: &'static str,
    /// The version of swarm-plan.
    version: &'static str,
    /// The name of the stack.
    stack: &'a str,
    /// The name, and what tells it from other stacks of that name, such as `shop (production)`. Absent if it is just
    /// the name.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, schemars(with = "String", transform = schema::may_be_absent))]
    label: Option<String>,
    /// The old side of the comparison: a file, a revision or a swarm.
    old: &'a str,
    summary: Summary,
    /// All 5 steps, in Docker's order.
    #[cfg_attr(test, schemars(length(equal = diff::Stage::ALL.len())))]
    pub(super) steps: Vec<Step<'a>>,
    /// Objects that are not in the file any more, but that the deploy does not remove.
    left: Vec<OrphanedObject<'a>>,
    /// Named volumes that no service uses after the deploy. Their data stays on the nodes.
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    volumes: Vec<Volume<'a>>,
    /// The errors and warnings that the change introduces.
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    findings: Vec<StatusFindingJson>,
    /// The findings that the stack already had, and that can stop the deploy or its tasks.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    earlier_findings: Vec<StatusFindingJson>,
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    #[cfg_attr(test, schemars(with = "schema::findings::GapsSchema"))]
    #[serde(rename = "not_checked")]
    gaps: &'a Gaps,
    #[serde(flatten)]
    connections: &'a Connections,
    /// The steps of a safe order, each with the names of its changed services. Swarm itself updates all at the
    /// same time. Absent if none of them needs another.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    safe_order: &'a [Vec<String>],
    /// The steps of the release, with their commands. Only with `--show steps` or `--script`, and with `-v` if the
    /// order matters.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, schemars(with = "Release", transform = schema::may_be_absent))]
    release: Option<&'a Release>,
    /// What the deploy does to the addresses that Traefik serves, the losses first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, schemars(with = "Vec<schema::findings::RouteChangeSchema>"))]
    pub(super) route_changes: Vec<RouteChange>,
    /// The version of each running service, if known.
    versions: BTreeMap<&'a str, u64>,
    /// The plan for the nodes, with the schema `plan`; null without nodes.
    #[cfg_attr(test, schemars(with = "Value", extend("type" = ["object", "null"])))]
    plan: Option<PlanJson<'a>>,
    /// Stacks that run and that no file of the repository has. Only if `diff --live` compares the
    /// whole swarm.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    undeclared: Vec<UndeclaredStackJson<'a>>,
    /// Services that belong to no stack, such as those from `docker service create`. Only if
    /// `diff --live` compares the whole swarm.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    standalone_services: Vec<&'a str>,
    /// The nodes, stacks and services that need attention. Only if `diff --live` compares the whole swarm.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    troubles: &'a [SwarmTrouble],
    /// Only if `diff --live` compares the whole swarm, and fails.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, schemars(with = "FailureJson", transform = schema::may_be_absent))]
    failure: Option<FailureJson>,
}

/// A running stack that has no stack file.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct UndeclaredStackJson<'a> {
    name: &'a str,
    /// The names of its services in the swarm.
    services: &'a [String],
}

impl<'a> UndeclaredStackJson<'a> {
    pub(super) fn all(stacks: &'a [(String, Vec<String>)]) -> Vec<Self> {
        stacks.iter().map(|(name, services)| Self { name, services }).collect()
    }
}

#[derive(Default, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct Summary {
    /// `doubtful`: part of the result is only known after the deploy.
    #[cfg_attr(test, schemars(extend("enum" = schema::VERDICTS)))]
    pub(super) verdict: &'static str,
    pub(super) text: String,
    /// Whether the deploy finishes and all tasks can run.
    pub(super) succeeds: bool,
    /// Whether the deploy changes anything, as far as this is known before the deploy.
    pub(super) changes: bool,
    /// The number of objects for each outcome.
    pub(super) counts: BTreeMap<&'static str, usize>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct Step<'a> {
    #[cfg_attr(test, schemars(range(min = 1, max = diff::Stage::ALL.len())))]
    n: usize,
    #[cfg_attr(test, schemars(extend("enum" = diff::Stage::ALL.map(diff::Stage::word))))]
    kind: &'static str,
    /// How much of the step is done before the deploy stops.
    #[cfg_attr(test, schemars(extend("enum" = [diff::Reach::All, diff::Reach::Part, diff::Reach::Not].map(words::reach))))]
    done: &'static str,
    /// The effect if the deploy stops in this step; otherwise empty.
    halt: Vec<String>,
    pub(super) changes: Vec<JsonChange<'a>>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct JsonChange<'a> {
    #[cfg_attr(test, schemars(extend("enum" = OBJECTS.map(Object::word))))]
    object: &'static str,
    /// The name in the swarm.
    name: &'a str,
    /// The name in the stack file.
    key: Option<&'a str>,
    #[serde(with = "OutcomeJson")]
    outcome: diff::Outcome,
    /// The number of tasks that run, or that must run; null if unknown.
    tasks: Option<u64>,
    /// The number of running tasks that the deploy replaces; null if unknown.
    replaced: Option<u64>,
    pub(super) fields: Vec<FieldChangeJson<'a>>,
    /// The variables with unknown values that decide whether the service changes.
    #[serde(skip_serializing_if = "Option::is_none")]
    depends_on: Option<&'a BTreeSet<String>>,
    /// Docker's message, if it refuses the change.
    pub(super) message: Option<String>,
    pub(super) notes: Vec<String>,
    /// The notes for text output, which omits the advice, the users of an object, and the lost
    /// rollback of an unchanged service.
    #[serde(skip)]
    pub(super) told: Vec<String>,
    #[serde(skip)]
    pub(super) advice: Option<advice::RejectionAdvice>,
    pub(super) place: Option<LocationJson<'a>>,
}

/// `in_place`: changes without a restart; `restart`: Swarm replaces tasks; `ignored`: Docker ignores
/// the change; `unknown`: only known after the deploy; `none`: nothing changes.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(remote = "diff::Outcome", rename = "Outcome", rename_all = "snake_case")]
enum OutcomeJson {
    None,
    Ignored,
    InPlace,
    Scale,
    Unknown,
    Create,
    Restart,
    Delete,
    Fails,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct FieldChangeJson<'a> {
    /// The path in the Engine API, such as `TaskTemplate.ContainerSpec.Env[LOG_LEVEL]`.
    pub(super) path: String,
    /// The keys of the stack file, such as `environment LOG_LEVEL`.
    pub(super) name: String,
    /// Null if there was no value, or if it is unknown.
    pub(super) old: Option<Value>,
    /// Null if there is no value any more.
    pub(super) new: Option<Value>,
    /// Whether a part of the values is hidden, because it is secret.
    pub(super) hidden: bool,
    /// Whether only the order is different. `old` and `new` are then keys.
    pub(super) order: bool,
    #[serde(with = "OutcomeJson")]
    pub(super) outcome: diff::Outcome,
    pub(super) note: Option<String>,
    pub(super) place: Option<LocationJson<'a>>,
    #[serde(skip)]
    pub(super) unit: Unit,
}

/// The location in the stack file, or in the env file that has the changed value.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct LocationJson<'a> {
    pub(super) file: Cow<'a, str>,
    /// Starts at 1.
    #[cfg_attr(test, schemars(range(min = 1)))]
    pub(super) line: usize,
    /// Starts at 1, in characters.
    #[cfg_attr(test, schemars(range(min = 1)))]
    column: usize,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct OrphanedObject<'a> {
    #[cfg_attr(test, schemars(extend("enum" = OBJECTS.map(Object::word))))]
    object: &'static str,
    name: &'a str,
    #[cfg_attr(test, schemars(extend("const" = "left")))]
    outcome: &'static str,
    note: String,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Volume<'a> {
    name: &'a str,
    /// The service that used it.
    service: &'a str,
    note: String,
}

impl<'a> DiffJson<'a> {
    /// Builds the document that `diff --format json` prints for one stack, with its secrets masked. The reports for
    /// people take their masked values from it too.
    ///
    /// Later steps add the verdict to the summary, and fill in `undeclared` and `standalone_services`, which are about
    /// the whole swarm.
    pub(super) fn of(reviewed: &ReviewedComparison<'a>, mask: &Mask, reader: Reader) -> Self {
        let review = reviewed.review;
        let swarm = review.swarm();
        let diff = reviewed.diff;
        let builder = StepBuilder {
            comparison: reviewed,
            mask,
            reader,
            image_reasons: review.image_reasons(),
            init_script_notes: review.init_script_notes(mask),
            variables: review.variables(),
            object_names: review.object_names(),
        };
        let steps = diff.steps.iter().enumerate().map(|(at, step)| builder.step(at, step));
        let status_findings = review.status_findings();
        let counts = diff.counts().into_iter().map(|(outcome, count)| (outcome.word(), count));

        Self {
            schema: SCHEMA,
            version: env!("CARGO_PKG_VERSION"),
            stack: diff.name,
            label: Some(review.label()).filter(|it| it != diff.name),
            old: &diff.running.name,
            summary: Summary {
                changes: !diff.is_empty(),
                counts: counts.collect(),
                ..Summary::default()
            },
            steps: steps.collect(),
            // These objects stay in the swarm, although the stack file no longer has them.
            left: (diff.left.iter())
                .map(|it| OrphanedObject {
                    object: it.object.word(),
                    name: &it.name,
                    outcome: "left",
                    note: leftover_objects::note(diff, it, swarm),
                })
                .collect(),
            volumes: (diff.volumes.iter())
                .map(|it| Volume {
                    name: &it.name,
                    service: &it.service,
                    note: leftover_objects::volume(it),
                })
                .collect(),
            findings: StatusFindingJson::all(status_findings.iter().filter(|it| it.is_new())),
            earlier_findings: StatusFindingJson::all(
                status_findings.iter().filter(|it| !it.is_new()),
            ),
            gaps: reviewed.review.gaps(),
            connections: reviewed.review.connections(),
            safe_order: &reviewed.review.order().steps,
            release: reviewed.review.order().release.as_ref(),
            route_changes: review.routes(mask),
            versions: diff.running.versions(),
            plan: reviewed.plan.map(|plan| PlanJson {
                plan,
                swarm: reviewed.review.swarm(),
                entrances: &reviewed.review.connections().entrances,
            }),
            undeclared: Vec::new(),
            standalone_services: Vec::new(),
            troubles: &[],
            failure: None,
        }
    }

    /// Builds the JSON document for a stack whose files Docker cannot load, as after a YAML syntax error. `old` names
    /// the version that it is compared with.
    ///
    /// It has the same shape as any other document, so that a script needs no special case. Each stage of
    /// `docker stack deploy` is listed as not reached, and the findings say why.
    pub(super) fn of_rejected(stack: &'a str, old: &'a str, problems: &[ShownProblem]) -> Self {
        // The document borrows these two fields, so their empty values must outlive this call.
        static EMPTY: LazyLock<(Gaps, Connections)> = LazyLock::new(Default::default);
        let (gaps, connections) = &*EMPTY;
        let steps = diff::Stage::ALL.iter().enumerate().map(|(at, stage)| Step {
            n: at + 1,
            kind: stage.word(),
            done: words::reach(diff::Reach::Not),
            halt: Vec::new(),
            changes: Vec::new(),
        });
        let findings = || problems.iter().flat_map(|it| &it.finding);

        Self {
            schema: SCHEMA,
            version: env!("CARGO_PKG_VERSION"),
            stack,
            label: None,
            old,
            summary: Summary::default(),
            steps: steps.collect(),
            left: Vec::new(),
            volumes: Vec::new(),
            findings: StatusFindingJson::all(findings().filter(|it| it.is_new())),
            earlier_findings: StatusFindingJson::all(findings().filter(|it| !it.is_new())),
            gaps,
            connections,
            safe_order: &[],
            release: None,
            route_changes: Vec::new(),
            versions: BTreeMap::new(),
            plan: None,
            undeclared: Vec::new(),
            standalone_services: Vec::new(),
            troubles: &[],
            failure: None,
        }
    }

    /// Completes the summary, which needs the problems of the deploy.
    pub(super) fn set_verdict(&mut self, verdict: &Verdict, text: String, succeeds: bool) {
        self.summary.verdict = verdict_word(verdict.status().into());
        self.summary.text = text;
        self.summary.succeeds = succeeds;
    }

    pub(super) fn into_bytes(self) -> io::Result<Vec<u8>> {
        let mut text = NoColor::new(Vec::new());
        write_json(&mut text, &self)?;
        Ok(text.into_inner())
    }
}

/// Converts the steps of a diff for the document, and masks their secrets.
struct StepBuilder<'w, 'a> {
    comparison: &'w ReviewedComparison<'a>,
    mask: &'w Mask,
    reader: Reader,
    image_reasons: BTreeMap<String, &'static str>,
    init_script_notes: BTreeMap<String, String>,
    variables: Vec<ChangedVariable>,
    object_names: ObjectNames,
}

impl<'a> StepBuilder<'_, 'a> {
    fn step(&self, at: usize, step: &'a diff::DiffStep) -> Step<'a> {
        let diff = self.comparison.diff;
        let halt = diff.halt.filter(|it| it.stage == step.stage);
        Step {
            n: at + 1,
            kind: step.stage.word(),
            done: words::reach(diff.reach(step.stage)),
            halt: halt.map_or_default(|it| words::halt(diff, it)),
            changes: step.changes.iter().map(|it| self.change(it)).collect(),
        }
    }

    /// Converts the change of one service, network, secret or config to its JSON form, with secrets masked.
    fn change(&self, change: &'a diff::Change) -> JsonChange<'a> {
        let message = change.message().as_ref().map(|it| self.mask.redact(it));
        let advice = advice::advice(self.comparison, &self.object_names, change, self.mask);

        // The `notes` in JSON include the advice. The reports for people use the shorter `told` instead.
        let mut notes = self.notes(change, change.remarks.iter());
        notes.extend(advice.iter().map(ToString::to_string));

        JsonChange {
            object: change.object.word(),
            name: &change.name,
            key: change.key.as_deref(),
            outcome: change.outcome,
            tasks: change.tasks,
            replaced: change.replaced(),
            fields: change.fields.iter().map(|field| self.field(change, field)).collect(),
            depends_on: Some(&change.depends_on).filter(|it| !it.is_empty()),
            message,
            notes,
            told: self.notes_for_text(change),
            advice,
            place: self.place(change.span),
        }
    }

    fn notes_for_text(&self, change: &'a diff::Change) -> Vec<String> {
        // Every deploy costs all unchanged services their rollback, so only JSON says that.
        let is_changed = change.outcome != diff::Outcome::None;
        let is_scaled = change.outcome == diff::Outcome::Scale;
        let remarks = change.remarks.iter().filter(|remark| match remark {
            // A service that keeps running under its old name has its own finding or row.
            diff::Remark::UsedBy { .. } | diff::Remark::RenamedFrom { runs_on: true, .. } => false,
            // A task that is only starting says nothing about an unchanged service.
            diff::Remark::NotRunning { error: None, .. }
            | diff::Remark::RollbackOfKeysLost { .. } => is_changed,
            diff::Remark::RollbackLost { .. } => is_changed && !is_scaled,
            _ => true,
        });

        self.notes(change, remarks)
    }

    /// Turns some `remarks` of a change into sentences, with secrets masked. For a service, adds those about its image
    /// and its init scripts.
    fn notes(
        &self,
        change: &diff::Change,
        remarks: impl Iterator<Item = &'a diff::Remark>,
    ) -> Vec<String> {
        let mut remarks: Vec<_> = remarks.collect();
        // Remarks about the course of the update come last.
        remarks.sort_by_key(|it| it.is_about_update());
        // Some remarks have other words if a script deploys the services in a safe order (`is_in_steps`).
        let sentences = remarks
            .into_iter()
            .filter_map(|it| words::note(it, self.comparison.diff.specs.facts.is_in_steps));
        let mut notes: Vec<_> = sentences.map(|it| self.mask.redact(&it)).collect();

        if change.object == Object::Service {
            notes.extend(self.image_reasons.get(&change.name).map(|it| self.mask.redact(it)));
            notes.extend(self.init_script_notes.get(&change.name).cloned());
        }
        notes
    }

    /// Prepares a changed field for display, and records whether a part of its values is hidden.
    fn field(&self, change: &diff::Change, field: &'a diff::Field) -> FieldChangeJson<'a> {
        // The name in the last brackets of the path, such as `DB_PASSWORD` in `Env[DB_PASSWORD]`. The mask needs it to
        // tell whether the value is a secret.
        let key = field.path.rsplit_once('[').map_or("", |(_, key)| key.trim_end_matches(']'));
        let for_display = |value: &Option<Value>| {
            value.as_ref().map(|value| match field.unit {
                Unit::Content => content(change.object, value),
                // A saved snapshot of a swarm has hashes in place of such values, and a hash would tell the reader
                // nothing.
                _ if is_saved_as_hash(&field.path, value) => match self.reader {
                    Reader::Person => MASK.into(),
                    Reader::Program => SAVED_AS_HASH.into(),
                },
                _ => self.mask.field(FieldPlace::of(field, key), value, self.reader),
            })
        };
        // The running value of a variable can be only a hash. If a commit has its text, show that instead.
        let is_hash = field.old.as_ref().and_then(|it| StoredHash::read(it.as_str()?)).is_some();
        let values = self.comparison.review.committed_values().filter(|_| is_hash);
        let committed = values.and_then(|it| it.get(&(change.name.clone(), field.path.clone())));
        let old =
            committed.map(|it| it.text(self.reader).into()).or_else(|| for_display(&field.old));
        let new = for_display(&field.new);

        // A value is hidden if its displayed form differs from the original. The content of a secret or config is
        // always summarized, so it only counts as hidden for a secret. A value from a commit has a flag of its own.
        let hidden = match field.unit {
            Unit::Content => change.object == Object::Secret,
            _ => committed.map_or(old != field.old, |it| it.is_hidden) || new != field.new,
        };

        let note = words::field(field, change.outcome);
        // The key of a label can have a secret too.
        let path = match field.path.split_once('[') {
            Some((list, rest)) => format!("{list}[{}", self.mask.redact_for(rest, self.reader)),
            None => field.path.clone(),
        };
        FieldChangeJson {
            path,
            name: self.mask.redact_for(&field.name, self.reader),
            hidden,
            order: field.is_order,
            outcome: field.outcome,
            note,
            place: self.place_of_variable(field).or_else(|| self.place(field.span)),
            unit: field.unit,
            old,
            new,
        }
    }

    /// Returns the line of the env file that has changed a variable in the value of a field.
    fn place_of_variable(&self, field: &diff::Field) -> Option<LocationJson<'a>> {
        // A removed field has the span of its parent.
        field.new.as_ref()?;

        let span = field.span?;
        let text = &self.comparison.sources.get(span.source).text;
        let variable = self.variables.iter().find(|variable| {
            let before = text.get(span.start()..variable.used_at.start()).unwrap_or_default();
            span.contains(variable.used_at) && !leads_to_sibling(before, &field.name)
        })?;
        Some(LocationJson { file: variable.file.clone().into(), line: variable.line, column: 1 })
    }

    fn place(&self, span: Option<Span>) -> Option<LocationJson<'a>> {
        let span = span?;
        let sources = self.comparison.sources;
        let (line, column) = place(sources, span, span.start());
        Some(LocationJson { file: sources.get(span.source).name.as_str().into(), line, column })
    }
}

/// Whether the last key in some YAML is not that of a field such as `healthcheck.interval`, whose span is its whole
/// mapping.
fn leads_to_sibling(yaml: &str, field: &str) -> bool {
    let is_in_mapping = field.contains('.') && !field.contains(' ');
    let mut words = yaml.rsplit(|it: char| it.is_whitespace() || "{,".contains(it));
    let last_key = words.find_map(|it| it.strip_suffix(':'));

    is_in_mapping && last_key.is_some_and(|it| !field.ends_with(it.trim_matches(['"', '\''])))
}

/// Summarizes content: the size and hash for a config, and only the size for a secret.
fn content(object: Object, value: &Value) -> Value {
    let bytes = value.get("bytes").cloned().unwrap_or_default();
    match object {
        Object::Secret => json!({ "bytes": bytes }),
        _ => json!({ "bytes": bytes, "sha256": value.get("sha256") }),
    }
}

#[test]
fn the_published_schema_is_current() {
    schema::assert_output::<DiffJson>("diff", "swarm-plan diff --format json");
}
