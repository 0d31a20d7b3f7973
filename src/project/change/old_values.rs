//! Shows the running value of a variable as far as a commit has its text, so that a reviewer sees what an edit replaces.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use serde_json::Value;
use swarm_plan_core::plan::diff::Field;
use swarm_plan_core::private::{MASK, StoredHash};
use swarm_plan_core::secret::{is_secret_name, is_switched};
use swarm_plan_core::stack::committed_value::{CommittedValue, CommittedVariable};
use swarm_plan_lint::analysis::vocabulary::VOCABULARY;
use swarm_plan_lint::masking::mask::{FieldPlace, Mask, Reader};

use crate::change::reportable::ReportableChange;

/// The masked running values that commits explain, by the name of the service and the path of the field.
pub type OldValues = BTreeMap<(String, String), OldValue>;

/// A running value without its private parts.
#[derive(Clone, Debug)]
pub struct OldValue {
    for_person: String,
    for_program: String,
    /// Whether it has any.
    pub is_hidden: bool,
}

impl OldValue {
    pub fn text(&self, reader: Reader) -> &str {
        match reader {
            Reader::Person => &self.for_person,
            Reader::Program => &self.for_program,
        }
    }
}

/// A running value, and the parts of it that its commit doesn't explain.
struct ExplainedValue {
    text: String,
    /// What a variable has supplied that now has another value, or that the field no longer uses.
    private: Vec<Range<usize>>,
    /// What a variable still supplies to the field. It is masked as on the new side.
    unchanged: Vec<Range<usize>>,
}

/// Returns the running values of the environment variables that a change edits, as far as a report may show them.
///
/// A running value could be a password that was never in the repository, so it is only shown if it matches a committed
/// one, and what variables have inserted may be masked. `judged` must have the values as they were read from the swarm,
/// before any of them is hidden.
pub(super) fn of(judged: ReportableChange, show_secrets: bool) -> OldValues {
    let histories = judged.outcome.report.change.iter().flat_map(|it| it.running.services.values());
    let committed: BTreeSet<&CommittedValue> =
        histories.flat_map(|it| &it.committed_values).collect();
    // If the old side comes from stack files instead of a swarm, its values need no commit to explain them.
    let Some(diff) = judged.outcome.diff.as_ref().filter(|it| it.running.is_real_swarm()) else {
        return OldValues::new();
    };
    let mask = LazyCell::new(|| {
        let versions = [(judged.sources, judged.hidden)].into_iter();
        if show_secrets { Mask::default() } else { Mask::new(versions, &VOCABULARY) }
    });

    let mut values = OldValues::new();
    for change in diff.changes() {
        for field in &change.fields {
            let Some((name, running)) = running_variable(field) else { continue };
            let best = best_match(committed.iter().copied(), field, judged).or_else(|| {
                // A snapshot can have a hash instead of the value. That fits any text with an unknown variable, so the
                // search for the running commit can stop at the wrong one. Try the last few commits too.
                let may_have_wrong_commit = StoredHash::read(running).is_some()
                    && variables_in(field, judged).next().is_some();
                let history = judged.prepared.context.history.filter(|_| may_have_wrong_commit)?;
                best_match(history.recent_values(change.key.as_ref()?).iter(), field, judged)
            });
            let Some(best) = best else { continue };

            let place = FieldPlace::of(field, name);
            let [for_person, for_program] = [Reader::Person, Reader::Program]
                .map(|it| mask.committed(place, &best.text, &best.private, &best.unchanged, it));
            // Leave out a value that is masked completely, because the report has its own wording for that.
            if for_program != MASK {
                let is_hidden = for_program != best.text;
                let key = (change.name.clone(), field.path.clone());
                values.insert(key, OldValue { for_person, for_program, is_hidden });
            }
        }
    }
    values
}

/// Returns the name and the running value of a field of `environment`. A snapshot has the hash of that value.
fn running_variable(field: &Field) -> Option<(&str, &str)> {
    let name = field.path.split_once(".Env[")?.1.strip_suffix(']')?;
    Some((name, field.old.as_ref().and_then(Value::as_str)?))
}

/// Returns the names of the variables that the stack file has in a field.
fn variables_in<'a>(
    field: &Field,
    judged: ReportableChange<'a>,
) -> impl Iterator<Item = &'a String> {
    let span = field.span.filter(|_| field.new.is_some());
    judged
        .prepared
        .stack
        .variables
        .iter()
        .filter(move |it| span == Some(it.place.span))
        .map(|it| &it.name)
}

/// Explains the running value of a `field` with the `committed` value that leaves the least of it private.
fn best_match<'c>(
    committed: impl Iterator<Item = &'c CommittedValue>,
    field: &Field,
    judged: ReportableChange,
) -> Option<ExplainedValue> {
    let (name, running) = running_variable(field)?;
    let fitting = committed.filter(|it| it.name.as_ref().is_none_or(|own| own == name));
    fitting
        .filter_map(|it| explain(it, running, field, judged))
        .min_by_key(ExplainedValue::private_bytes)
}

/// Matches the `running` value of a `field` with a `committed` one, and finds the parts that must be masked. Returns
/// `None` if they don't match.
///
/// For example, the committed `redis://:${PASSWORD}@cache` explains all of `redis://:hunter2@cache` but `hunter2`.
fn explain(
    committed: &CommittedValue,
    running: &str,
    field: &Field,
    judged: ReportableChange,
) -> Option<ExplainedValue> {
    let today = |variable: &CommittedVariable| {
        judged.prepared.context.request.environment.get(&variable.name)
    };

    // If a snapshot has only a hash, try to recover its text by filling in today's values or the committed ones.
    let text = match StoredHash::read(running) {
        Some(hash) => {
            let guesses = [
                committed.filled(|it| today(it).or(it.public_value.as_ref())),
                committed.filled(|it| it.public_value.as_ref().or_else(|| today(it))),
            ];
            guesses.into_iter().flatten().find(|it| hash.is_of(it))?
        }
        None => running.to_owned(),
    };

    let mut private = Vec::new();
    let mut unchanged = Vec::new();
    let private_text = judged.hidden.private.as_ref();
    for (variable, range) in committed.variables.iter().zip(committed.ranges_in(&text)?) {
        let value = &text[range.clone()];
        let is_committed = variable.public_value.as_deref() == Some(value);
        // The value of a switch such as `VERIFY_TOKEN=false` can be shown, although its name sounds secret.
        let is_switch = is_secret_name(&variable.name) && is_switched(&variable.name, value);
        // Even a committed value stays hidden if it is also a part of a password in the swarm.
        let is_public = (is_committed || is_switch)
            && !private_text.is_some_and(|it| it.has_running_password(value));
        if is_public || value.is_empty() {
            continue;
        }
        // A `private` part is hidden. An `unchanged` one is in the new value too, so both sides mask it in the same
        // way. The value of a variable with a name such as `DB_PASSWORD` never counts as unchanged.
        let is_unchanged = today(variable).is_some_and(|it| it == value)
            && variables_in(field, judged).any(|it| *it == variable.name)
            && !is_secret_name(&variable.name);
        if is_unchanged { unchanged.push(range) } else { private.push(range) }
    }
    Some(ExplainedValue { text, private, unchanged })
}

impl ExplainedValue {
    fn private_bytes(&self) -> usize {
        self.private.iter().chain(&self.unchanged).map(ExactSizeIterator::len).sum()
    }
}
