//! The content of a diff report in reading order, shared by the terminal, Markdown and HTML
//! formats.

use std::sync::Arc;

use crate::analysis::not_checked::NotChecked;
use crate::analysis::requests::Entrances;
use crate::deployers::command::SwarmSelection;
use crate::output::changes::document::{self, Document};
use crate::output::changes::routes;
use crate::output::changes::value::{SAVED_AS_HASH, SecretFilter, duration, pair, written};
use crate::output::changes::{Reviewed, left, words};
use crate::output::concern::ShownConcern;
use crate::output::connections::Dependents;
use crate::output::signs::Sign;
use crate::output::text::few;

use rustc_hash::FxHashSet;
use serde_json::Value;
use swarm_plan_core::plan::diff::{self, Object, Outcome, Reach};
use swarm_plan_core::plan::effect::Unit;
use swarm_plan_core::plan::{Plan, Update};
use swarm_plan_core::plural::count;
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec, UpdateConfig};
use swarm_plan_core::value::image;

#[derive(Clone)]
pub(super) struct Answer {
    pub(super) sign: Sign,
    pub(super) stack: String,
    /// The name of the stack, without the qualifier.
    pub(super) name: String,
    /// The part of the label that distinguishes deploys with the same name, such as `production`.
    pub(super) qualifier: Option<String>,
    /// The headline, which follows the name of the stack.
    pub(super) verdict: String,
    /// An extra sentence below the headline.
    pub(super) remark: Option<&'static str>,
    /// The changes that the deploy makes, in Docker's order.
    pub(super) changes: Vec<Row>,
    /// Explains where the deploy stops and what it has changed by then. Empty if it finishes.
    pub(super) halt: String,
    /// The other changes of the step that fails. Docker's random order decides whether they are
    /// made.
    pub(super) possible: Vec<Row>,
    /// The changes after the step that fails, which are never made.
    pub(super) ahead: Vec<Row>,
    /// One line for each change of a route.
    pub(super) routes: Vec<(Sign, String)>,
    /// The findings that affect the verdict, beyond those in the rows.
    pub(super) findings: Vec<ShownConcern>,
    pub(super) not_checked: NotChecked,
    /// The objects that are no longer in the stack file, but stay in the swarm.
    pub(super) left: Vec<left::Group>,
    /// The secrets and configs whose content cannot be compared.
    pub(super) unread: Vec<String>,
    /// The names of the unchanged objects, by kind.
    pub(super) unchanged: Vec<(Object, Vec<String>)>,
    /// Whether the deploy adds or removes tasks, or gives them a reason to run on other nodes.
    pub(super) moves_tasks: bool,
    /// The swarm that suggested commands reach.
    pub(super) swarm: Arc<SwarmSelection>,
    pub(super) entrances: Entrances,
}

/// One object that changes.
#[derive(Clone)]
pub(super) struct Row {
    pub(super) sign: Sign,
    pub(super) word: &'static str,
    /// The kind of the object and its name without that of the stack, which is the same in each stack.
    pub(super) key: String,
    pub(super) name: String,
    pub(super) text: String,
    /// The object's name and the row's text for each further stack in which the change has a different effect.
    pub(super) others: Vec<(String, String)>,
    pub(super) place: Option<String>,
    pub(super) fields: Vec<Entry>,
    /// Sentences that are shown below the changed fields.
    pub(super) notes: Vec<String>,
}

/// One field that changes.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Entry {
    pub(super) name: String,
    pub(super) text: String,
    pub(super) place: Option<String>,
}

impl Answer {
    pub(super) fn of(reviewed: &Reviewed, document: &Document, veil: &SecretFilter) -> Self {
        Self::new(reviewed, document, veil, has_files(document, reviewed))
    }

    /// Like [`Self::of`]. With `has_files`, each location names its file.
    pub(super) fn new(
        reviewed: &Reviewed,
        document: &Document,
        veil: &SecretFilter,
        has_files: bool,
    ) -> Self {
        let diff = reviewed.diff;
        let dependents = reviewed.review.connections.dependents();
        let builder = RowBuilder { comparison: reviewed, has_files, dependents };
        let mut answer = Self {
            sign: reviewed.sign().into(),
            stack: reviewed.review.label.as_deref().unwrap_or(diff.name).to_owned(),
            name: diff.name.to_owned(),
            swarm: Arc::clone(&reviewed.review.swarm),
            entrances: reviewed.review.connections.entrances.clone(),
            qualifier: reviewed.review.qualifier.clone(),
            verdict: document.summary.text.clone(),
            remark: remark(reviewed),
            findings: reviewed.shown().map(|it| veil.concern(it)).collect(),
            not_checked: reviewed.review.not_checked.clone(),
            changes: Vec::new(),
            halt: document
                .steps
                .iter()
                .flat_map(|it| &it.halt)
                .cloned()
                .collect::<Vec<_>>()
                .join(" "),
            possible: Vec::new(),
            ahead: Vec::new(),
            routes: document.route_changes.iter().map(routes::line).collect(),
            left: left::groups(diff),
            unread: Vec::new(),
            unchanged: Vec::new(),
            moves_tasks: diff.changes().any(moves_tasks),
        };
        let (mut unread, mut fixes) = (Vec::new(), FxHashSet::default());
        for (step, shown) in diff.steps.iter().zip(&document.steps) {
            let reach = diff.reach(step.stage);
            for (change, shown) in step.changes.iter().zip(&shown.changes) {
                if change.outcome == Outcome::None && shown.told.is_empty() {
                    answer.add_unchanged(change.object, &change.name);
                    continue;
                }
                if change.is_unread() && change.fields.len() == 1 {
                    unread.push(change);
                    continue;
                }
                let is_first = shown.advice.as_ref().is_some_and(|it| fixes.insert(it));
                let row = builder.row(change, shown, is_first);
                let stops = diff.halt.is_some_and(|it| it.stage == step.stage);
                match reach {
                    _ if stops && change.outcome == Outcome::Fails => answer.changes.push(row),
                    Reach::All => answer.changes.push(row),
                    Reach::Part => answer.possible.push(row),
                    Reach::Not => answer.ahead.push(row),
                }
            }
        }
        let losing: Vec<_> = diff
            .changes()
            .filter(|it| builder.loses_requests(it))
            .filter_map(|it| builder.spec(it))
            .collect();
        if let Some(row) =
            answer.changes.iter_mut().rfind(|row| losing.iter().any(|it| it.name == row.name))
        {
            row.notes.extend(answer.entrances.advice(losing));
        }
        answer.unread = unread.iter().map(|it| it.name.clone()).collect();
        let mut helps = FxHashSet::default();
        for finding in &mut answer.findings {
            finding.help.take_if(|it| !helps.insert((finding.rule, it.clone())));
        }
        answer
    }

    /// Returns the sentence about the secrets and configs whose content is not known, if there are any.
    pub(super) fn unread(&self) -> Option<String> {
        (!self.unread.is_empty()).then(|| {
            format!(
                "Cannot compare the content of {}. Docker needs the same content as before.",
                few(&self.unread)
            )
        })
    }

    pub(super) fn add_unchanged(&mut self, object: Object, name: &str) {
        match self.unchanged.iter_mut().find(|known| known.0 == object) {
            Some((_, names)) => names.push(name.to_owned()),
            None => self.unchanged.push((object, vec![name.to_owned()])),
        }
        self.unchanged.sort_by_key(|it| it.0);
    }

    /// The findings under their titles: those that the change adds, then those that were there before.
    pub(super) fn findings(&self) -> impl Iterator<Item = (&'static str, Vec<&ShownConcern>)> {
        let group = |(title, is_new)| {
            (title, self.findings.iter().filter(|it| it.is_new == is_new).collect::<Vec<_>>())
        };
        let titles =
            [("The change adds:", true), ("Already there, and in the way of this deploy:", false)];
        titles.into_iter().map(group).filter(|it| !it.1.is_empty())
    }

    /// All rows, in order.
    pub(super) fn rows(&self) -> impl Iterator<Item = &Row> {
        self.changes.iter().chain(&self.possible).chain(&self.ahead)
    }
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
    if reviewed.review.is_old_refused {
        return Some(
            "Docker refuses the old version, so what runs is not known. All services count as new.",
        );
    }
    if reviewed.review.is_untouched && !reviewed.succeeds() {
        return Some("The change does not touch this stack. `--changed` leaves it out.");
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

/// The title of the changes that Docker might make before the deploy stops.
pub(super) const POSSIBLE: &str = "These may be done before the deploy stops:";

/// The title of the changes that the deploy does not reach.
pub(super) const AHEAD: &str = "Not reached:";

/// Returns whether a change is outside the first stack file, so that locations need a file name.
fn has_files(document: &Document, reviewed: &Reviewed) -> bool {
    let changes = || document.steps.iter().flat_map(|it| &it.changes);
    let fields = changes().flat_map(|it| &it.fields).filter_map(|it| it.place.as_ref());
    let mut files = changes().filter_map(|it| it.place.as_ref()).chain(fields).map(|it| it.file);
    let first = reviewed.sources.all().next().map(|it| it.1.name.as_str());
    files.any(|it| Some(it) != first)
}

struct RowBuilder<'w, 'a> {
    comparison: &'w Reviewed<'a>,
    has_files: bool,
    dependents: Dependents<'a>,
}

impl RowBuilder<'_, '_> {
    /// Returns the row of an object. It `has_fix` unless an earlier row has the same.
    fn row(&self, change: &diff::Change, shown: &document::JsonChange, has_fix: bool) -> Row {
        let (sign, word) = words::sign(change);
        let mut text = self.text(change);
        let mut fields = self.entries(shown);
        // Show a note once, even if several fields have it or the row's text already contains it.
        let mut notes: Vec<String> = Vec::new();
        let explained =
            shown.fields.iter().filter(|it| it.is_explained && it.unit != Unit::Content);
        for note in explained.filter_map(|it| it.note.as_ref()).chain(&shown.told) {
            if !notes.contains(note) && note.trim_end_matches('.') != text {
                notes.push(note.clone());
            }
        }
        let mut error = shown.message.as_deref().filter(|_| !change.is_unread()).map(words::docker);
        let mut place = self.place(shown.place.as_ref()).filter(|_| fields.is_empty());
        if let Some(at) = shown.fields.iter().position(|it| it.unit == Unit::Content) {
            place = fields.remove(at).place;
            if change.outcome == Outcome::Fails {
                text = format!("the content changed{}", sizes(&shown.fields[at]));
            }
        } else if change.outcome == Outcome::Fails
            && let Some(error) = error.take()
        {
            text = format!("Docker's error: {error}");
        }
        if change.outcome == Outcome::None && !notes.is_empty() {
            text = notes.remove(0);
        }
        if !matches!(change.outcome, Outcome::Fails | Outcome::Ignored | Outcome::Unknown) {
            place = None;
        }
        let is_sure = if change.outcome == Outcome::Fails { "error" } else { "possible error" };
        let error = error.map(|it| format!("Docker's {is_sure}: {it}"));
        let fix = shown.advice.as_ref().filter(|_| has_fix).map(|it| format!("Fix: {it}"));
        let affected = self.is_down(change).then(|| self.dependents.of(&change.name).sentence());
        let notes = error.into_iter().chain(notes).chain(affected.flatten()).chain(fix).collect();
        let name = change.name.clone();
        let own = name.strip_prefix(self.comparison.diff.name).unwrap_or(&name);
        let key = format!("{} {own}", change.object.word());
        Row { sign, word, key, name, text, others: Vec::new(), place, fields, notes }
    }

    /// Returns the text next to an object's name, such as `4 tasks, 1 at a time`.
    fn text(&self, change: &diff::Change) -> String {
        if change.outcome == Outcome::Unknown
            && let Some(dependency) = words::dependency(change)
        {
            return format!("whether it changes {dependency}");
        }
        let text = words::outcome(self.comparison.diff, change);
        if change.service_notes.contains(&diff::ServiceNote::RemovedFirst) {
            return format!("{text}, down until the deploy has created the service again");
        }
        if change.outcome != Outcome::Restart || change.remarks.contains(&diff::Remark::RunsAgain) {
            return text;
        }
        if let Some((plan, update)) = self.simulation(change) {
            // The simulation assumes that the new tasks work.
            let mut concerns = self.comparison.review.concerns.iter();
            if !update.never_ends()
                && concerns.any(|it| it.breaks && it.service == change.key && !it.is_in_plan(plan))
            {
                return format!("{text}, but see the error");
            }
            return simulated_update(plan, update, self.entrances());
        }
        let spec = self.spec(change).filter(|_| change.replaced() != Some(0));
        let pace = spec.map(|it| configured_update(it, change.replaced())).unwrap_or_default();
        match spec.and_then(|it| self.entrances().lost_without_plan(it)) {
            Some(lost) if !pace.ends_with(DOWNTIME) => format!("{text}{pace}; {lost}"),
            _ => format!("{text}{pace}"),
        }
    }

    fn entrances(&self) -> &Entrances {
        &self.comparison.review.connections.entrances
    }

    /// Whether the row of a service says that requests fail while it restarts.
    fn loses_requests(&self, change: &diff::Change) -> bool {
        let lost = || match self.simulation(change) {
            Some((plan, update)) => self.entrances().lost_requests(plan, update),
            None => self.entrances().lost_without_plan(self.spec(change)?),
        };
        change.outcome == Outcome::Restart && change.replaced() != Some(0) && lost().is_some()
    }

    fn spec(&self, change: &diff::Change) -> Option<&ServiceSpec> {
        self.comparison.diff.specs.services.get(change.key.as_ref()?)
    }

    /// Returns the simulation of a service's update. The plan assumes that all tasks run the service's
    /// current spec, so it counts only if it replaces as many tasks as the diff does.
    fn simulation(&self, change: &diff::Change) -> Option<(&Plan<'_>, &Update)> {
        let plan = self.comparison.plan?;
        let update = planned_update(plan, &change.name)?;
        let planned = plan.services[update.service].change.as_ref().map(|it| it.replaced as u64);
        (planned.is_none() || planned == change.replaced()).then_some((plan, update))
    }

    /// Whether a service runs no task for some time during or after the deploy.
    fn is_down(&self, change: &diff::Change) -> bool {
        let spec = self.spec(change).filter(|_| change.object == Object::Service);
        let Some(spec) = spec.filter(|it| !it.mode.is_job()) else { return false };
        let is_stopped = matches!(&spec.mode, Mode::Replicated(it) if it.replicas == Some(0));
        let is_not_running =
            |it: &diff::Remark| matches!(it, diff::Remark::NotRunning { running: 0, .. });
        match (change.outcome, self.simulation(change)) {
            _ if change.service_notes.contains(&diff::ServiceNote::RemovedFirst) => true,
            _ if change.remarks.iter().any(is_not_running) => true,
            (Outcome::Scale | Outcome::Restart, _) if is_stopped => true,
            (Outcome::Restart, Some((plan, update))) => self.entrances().is_down(plan, update),
            (Outcome::Restart, None) => {
                change.replaced() != Some(0)
                    && configured_update(spec, change.replaced()).ends_with(DOWNTIME)
            }
            _ => false,
        }
    }

    fn entries(&self, shown: &document::JsonChange) -> Vec<Entry> {
        let entry = |field: &document::Field| {
            let (name, text) = if let Some((target, option)) = mount_option(field) {
                let colon = if field.old.is_some() && field.new.is_some() { ":" } else { "" };
                (format!("volume at {target}"), format!("{option}{colon} {}", value(field)))
            } else {
                let name = field.name.strip_prefix("environment ").unwrap_or(&field.name);
                (name.to_owned(), value(field))
            };
            Entry { name, text, place: self.place(field.place.as_ref()) }
        };
        shown.fields.iter().map(entry).collect()
    }

    /// Formats a location as `line 13`, or as `prod.yml:13` if there are several files.
    fn place(&self, place: Option<&document::Place>) -> Option<String> {
        let document::Place { file, line, .. } = place?;
        Some(if self.has_files { format!("{file}:{line}") } else { format!("line {line}") })
    }
}

/// Splits a field name such as `volumes /data source` into the mount's target and the option.
fn mount_option<'f>(field: &'f document::Field) -> Option<(&'f str, &'f str)> {
    let (target, _) = field.path.split_once(".Mounts[")?.1.split_once("].")?;
    let option = field.name.strip_prefix("volumes ")?.strip_prefix(target)?.strip_prefix(' ')?;
    Some((target, option))
}

/// Returns the simulated update of a service, if this deploy causes it.
fn planned_update<'p>(plan: &'p Plan, service: &str) -> Option<&'p Update> {
    plan.update_of(plan.place_of(service)?).filter(|it| it.is_deploy)
}

/// Describes a simulated update, such as `4 tasks, 1 at a time, no downtime, takes ~2m45s`.
fn simulated_update(plan: &Plan, update: &Update, entrances: &Entrances) -> String {
    let service = &plan.services[update.service];
    let before = update.course.initial_running;
    let replaced = service.change.as_ref().map_or(before, |it| it.replaced as u64);
    let wanted = before.min(service.wanted());
    let of = if replaced < wanted { format!("{replaced} of ") } else { String::new() };
    let tasks = count(replaced.max(wanted), "task");
    let tasks = format!("{of}{tasks}{}", at_once(update.at_once, Some(replaced)));
    let Some(done) = update.course.done_at.filter(|_| !update.never_ends()) else {
        return format!("{tasks}, but the update cannot finish");
    };
    if let Some(lost) = entrances.lost_requests(plan, update) {
        return format!("{tasks}, {lost}, takes ~{} in total", time(done));
    }
    let least = update.course.min_running;
    if least >= wanted {
        return format!("{tasks}, {}, takes ~{}", entrances.no_downtime(service.spec), time(done));
    }
    let lasts = update.below(wanted).map(|it| format!(" for {}", time(it))).unwrap_or_default();
    let fewer = match least {
        0 => format!("down{lasts}"),
        some => format!("only {some} running{lasts}"),
    };
    format!("{tasks}, {fewer}, takes ~{} in total", time(done))
}

/// Describes an update from its `update_config` alone, for a diff without a plan.
fn configured_update(spec: &ServiceSpec, tasks: Option<u64>) -> String {
    let config = spec.update_config.as_ref();
    let parallelism =
        config.map_or(UpdateConfig { parallelism: 1, ..Default::default() }, Clone::clone);
    let text = at_once(parallelism.parallelism, tasks);
    let is_all_at_once = tasks == Some(1) || text == ALL;
    match (parallelism.order == "start-first", is_all_at_once) {
        (true, true) => format!("{text}, the new one starts first"),
        (true, false) => format!("{text}, new ones start first"),
        (false, true) => format!("{text}{DOWNTIME}"),
        (false, false) => text,
    }
}

const DOWNTIME: &str = ", with downtime";
const ALL: &str = ", all at the same time";

fn at_once(parallelism: u64, tasks: Option<u64>) -> String {
    match parallelism {
        _ if tasks == Some(1) => String::new(),
        0 => ALL.to_owned(),
        it if tasks.is_some_and(|tasks| it >= tasks) => ALL.to_owned(),
        it => format!(", {it} at a time"),
    }
}

/// Formats milliseconds as a duration such as `1m30s`, rounded to seconds.
fn time(millis: u64) -> String {
    let seconds = i64::try_from(millis.saturating_add(500) / 1000).unwrap_or(i64::MAX);
    duration(seconds.saturating_mul(1_000_000_000))
}

/// Describes the change of a field, such as `info → debug`.
fn value(field: &document::Field) -> String {
    if field.unit == Unit::Content {
        return format!("changed{}", sizes(field));
    }
    if field.path == "TaskTemplate.ContainerSpec.Image"
        && let (Some(Value::String(old)), Some(Value::String(new))) = (&field.old, &field.new)
        && let Some(text) = tags(old, new)
    {
        return text;
    }
    if let (Some(Value::Array(old)), Some(Value::Array(new))) = (&field.old, &field.new)
        && let Some(text) = items(old, new, field.unit)
    {
        return text;
    }
    match (&field.old, &field.new) {
        (Some(old), Some(new)) => {
            let (old, new) = pair(old, new, field.unit);
            match (old == new, field.order) {
                (true, _) if is_starred(&old) => "changed (hidden)".to_owned(),
                (true, _) => format!("{old} (what changed is hidden)"),
                (false, true) => format!("new order: {old} → {new}"),
                (false, false) if field.hidden && is_starred(&old) && is_starred(&new) => {
                    "changed (hidden)".to_owned()
                }
                (false, false) => format!("{old} → {new}"),
            }
        }
        (None, Some(new)) => part("added", new, field.unit),
        (Some(old), None) => part("removed", old, field.unit),
        (None, None) => "changed".to_owned(),
    }
}

/// Lists the items that a list loses and gains, such as `- a, + b`. Returns `None` if the lists are short enough to
/// be shown whole, share no item, or have the same ones.
fn items(old: &[Value], new: &[Value], unit: Unit) -> Option<String> {
    const SHORT: usize = 4;
    let only = |own: &[Value], other: &[Value]| -> Vec<Value> {
        own.iter().filter(|it| !other.contains(it)).cloned().collect()
    };
    let (removed, added) = (only(old, new), only(new, old));
    let length = |list: &[Value]| list.iter().map(|it| it.to_string().len()).sum::<usize>();
    let is_short = old.len().max(new.len()) < SHORT && length(old) + length(new) < 80;
    match (&removed[..], &added[..]) {
        _ if is_short || removed.len() == old.len() => None,
        ([], []) => None,
        ([old], [new]) => {
            let (old, new) = pair(old, new, unit);
            (old != new).then(|| format!("{old} → {new}"))
        }
        _ => {
            let removed = removed.iter().map(|it| format!("- {}", written(it, unit)));
            let added = added.iter().map(|it| format!("+ {}", written(it, unit)));
            Some(removed.chain(added).collect::<Vec<_>>().join(", "))
        }
    }
}

fn part(what: &str, value: &Value, unit: Unit) -> String {
    match written(value, unit) {
        // The field's name already has the port numbers, and `ingress` is the default mode.
        text if text == "ingress" => what.to_owned(),
        _ if is_plain_attachment(value) => what.to_owned(),
        text => format!("{what}: {text}"),
    }
}

/// Returns whether a value only joins a network, under the name of the service. The field's name has the network.
fn is_plain_attachment(value: &Value) -> bool {
    let aliases = value.get("Aliases").and_then(Value::as_array);
    aliases.is_some_and(|it| it.len() == 1) && value.get("DriverOpts").is_none()
}

/// Returns whether a value is completely masked.
fn is_starred(text: &str) -> bool {
    text == SAVED_AS_HASH || (!text.is_empty() && text.chars().all(|it| it == '*'))
}

/// Returns the change of size, such as ` (27 → 37 bytes)`, or an empty string if it is equal or
/// unknown.
fn sizes(field: &document::Field) -> String {
    let bytes = |it: &Option<Value>| it.as_ref().and_then(|it| it.get("bytes")?.as_u64());
    match (bytes(&field.old), bytes(&field.new)) {
        (Some(old), Some(new)) if old != new => format!(" ({old} → {new} bytes)"),
        _ => String::new(),
    }
}

/// Returns `name:old → new` if two images differ only in their tag or digest.
fn tags(old: &str, new: &str) -> Option<String> {
    let (before, after) = (image::read(old).ok()?, image::read(new).ok()?);
    if before.name() != after.name() {
        return None;
    }
    let name = before.familiar_name();
    let tag = |it: &image::Image| it.tag.as_ref().map_or("latest".to_owned(), |it| it.text.clone());
    let digest = |it: &image::Image| {
        let digest = it.digest.as_ref()?;
        Some(format!("{}…", digest.text.chars().take(DIGEST).collect::<String>()))
    };
    let (old, new) = (tag(&before), tag(&after));
    if old != new {
        return Some(format!("{name}:{old} → {new}"));
    }
    match (digest(&before), digest(&after)) {
        (Some(old), Some(new)) if old != new => Some(format!("{name}@{old} → {new}")),
        _ => None,
    }
}

/// The number of characters shown of a digest: `sha256:` and 12 digits.
const DIGEST: usize = 19;
