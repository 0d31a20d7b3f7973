//! Keys that Docker refuses because they are under the key that they belong next to.
//!
//! Such keys can be anywhere in their block, so the fix might reorder them. `analysis::indentation` handles the mistakes
//! that a shift of lines corrects.

use std::iter::successors;
use std::ptr;

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::check::ViolationKind;
use swarm_plan_core::stack::keys::{NEWEST, Record, SERVICE, places};
use swarm_plan_core::stack::{StackProblem, StackProblemDetails};
use swarm_plan_core::yaml::{Entry, Node};

use crate::behavior::message_format::{backticked, backticked_sorted_list};
use crate::rules::framework::edit::{Patch, YamlCursor};
use crate::rules::framework::rule::RuleContext;
use crate::rules::refusals::expected::{Keys, has_mostly_keys_of, path_of, resembles};
use crate::rules::refusals::{is_compose_key, meant_key};

/// The most keys in one finding. It limits the work for each problem.
const MOST_KEYS: usize = 50;

/// The most levels by which one mistake indents a key.
const MOST_LEVELS: usize = 3;

/// Consecutive entries of a mapping that belong further out.
pub(super) struct OverindentedEntries<'a> {
    /// The mapping in which they are now.
    container: YamlCursor<'a>,
    /// There is at least one.
    entries: &'a [Entry],
    /// The entry that they belong next to. It is `container` or one of its parents.
    neighbor: YamlCursor<'a>,
}

impl<'a> OverindentedEntries<'a> {
    /// Returns the entries that are indented too far, if they are the cause of `problem`.
    ///
    /// They usually contain the problem. But a `configs` section that has slipped under `services` also causes an
    /// undeclared config elsewhere, and a slipped `image` causes a service without one.
    pub(super) fn causing(problem: &StackProblem, context: &RuleContext<'a>) -> Option<Self> {
        let all_overindented = || {
            let refused = refused_forms(context).take(MOST_KEYS);
            refused.filter_map(|it| Self::around(it.span, context))
        };
        let cause = match &problem.fact {
            StackProblemDetails::Undefined { object, name, .. } => {
                let section = format!("{}s", object.word());
                Self::around(problem.span, context)
                    .or_else(|| all_overindented().find(|it| it.provides(&[&section, name])))
            }
            StackProblemDetails::ImageMissing => {
                Self::around(problem.span, context).or_else(|| {
                    let service = problem.service.as_deref()?;
                    all_overindented().find(|it| it.provides(&["services", service, "image"]))
                })
            }
            StackProblemDetails::Shape(_) | StackProblemDetails::Undecodable { .. } => {
                Self::around(problem.span, context)
            }
            _ => None,
        };
        // The finding is reported for the first unknown key or wrong type in the entries, so there has to be one.
        cause.filter(|it| it.first_problem(context).is_some())
    }

    /// Reports keys that are indented too far as one mistake, such as a `ports` that has slipped under `deploy`.
    /// `self.neighbor` is the key that they belong next to, here `deploy`.
    ///
    /// One such mistake can cause many errors, and this is called for each. It does nothing unless `problem` is the
    /// first.
    pub(super) fn report(self, problem: &StackProblem, context: &mut RuleContext) {
        if !self.first_problem(context).is_some_and(|it| ptr::eq(it, problem)) {
            return;
        }
        let Some(neighbor) = self.neighbor.key().map(|it| backticked(&it.text)) else { return };

        let first = &self.entries[0].key;
        let names = backticked_sorted_list(self.entries.iter().map(|it| it.key.text.as_str()));
        // Moving a key to a mapping that already has it would create a duplicate.
        let has_key = |key: &str| self.neighbor.container().is_some_and(|it| it.get(key).is_some());
        let repeated = self.entries.iter().find(|it| has_key(&it.key.text));
        let (help, patch) = if let Some(entry) = repeated {
            let key = backticked(&entry.key.text);
            (format!("merge it into the {key} that is at the level of {neighbor}"), None)
        } else {
            let patch = self.neighbor.release(self.entries, self.container.node());
            // Unindenting is enough only in block style, which `release` needs for its patch, and only if no other key
            // of the neighbor follows.
            let help = if patch.is_some() && self.is_at_end() {
                format!("unindent {names} to the level of {neighbor}")
            } else {
                format!("move {names} after the end of {neighbor}, with the same indentation")
            };
            (help, patch)
        };

        let message = format!("{} is under {neighbor}, not next to it", backticked(&first.text));
        let finding = context.report(first.span, message);
        // If the entries are directly under a top-level key such as `services`, Docker may have taken the name of a
        // section for that of a service.
        if self.neighbor.depth() == 1 {
            finding.service = None;
        }
        finding.help(help.clone()).fix(Patch::risky(patch, help));

        // Docker can have read each of the keys as a service, so the fix isn't tied to the service of this finding.
        if let Some(fix) = &mut finding.fix {
            fix.services.clear();
        }
    }

    /// Returns the outermost entries that contain `span` and are indented too far.
    fn around(span: Span, context: &RuleContext<'a>) -> Option<Self> {
        let sites: Vec<_> = successors(context.editable_entry_at(span), YamlCursor::up).collect();
        let cause = sites.iter().rev().find_map(Self::including)?;

        // A finding about a key that a template fills in would be discarded.
        let first = &cause.entries[0].key;
        context.text(first.span).contains(&first.text).then_some(cause)
    }

    /// Returns the entry at `site` with those around it that have the same mistake, if it is indented too far. That
    /// means that it is out of place in its own mapping (`is_foreign`), but fits in one of the next `MOST_LEVELS`
    /// further out.
    ///
    /// For example, if `ports` and `volumes` have slipped under `deploy`, both are returned. `deploy` is then the
    /// `neighbor`, the key that they belong next to.
    fn including(site: &YamlCursor<'a>) -> Option<Self> {
        let key = site.key()?.span;
        let container = site.up()?;
        let siblings = &container.node().as_map()?.entries;
        let path = path_of(&container);
        let index = siblings.iter().position(|it| it.key.span == key)?;
        let is_foreign = |entry: &Entry| is_foreign(entry, &container, &path);
        if !is_foreign(&siblings[index]) {
            return None;
        }

        // Go outwards to the nearest enclosing key whose own mapping accepts the entry.
        let belongs_next_to =
            |it: &YamlCursor, entry: &Entry| belongs_in(&path[..it.depth() - 1], entry);
        let neighbor = successors(Some(container.clone()), YamlCursor::up)
            .take(MOST_LEVELS)
            .take_while(|it| it.key().is_some())
            .find(|it| belongs_next_to(it, &siblings[index]))?;

        // Extend the run of entries in both directions, as long as they would fit next to `neighbor` (`could_move`).
        // Then trim it, so that it starts and ends with an entry that is out of place here (`must_move`). A key that is
        // valid in both places, such as `labels`, thus moves only if it is between two that must.
        let could_move = |at: &usize| belongs_next_to(&neighbor, &siblings[*at]);
        let must_move = |at: &usize| is_foreign(&siblings[*at]);
        // Where any key is valid, as in `environment`, a slipped key can pass for a variable. The end of the run isn't
        // trimmed there.
        let has_free_keys = Keys::at(&path).is_none();
        let before = (0..=index).rev().take(MOST_KEYS).take_while(could_move);
        let after = (index..siblings.len()).take(MOST_KEYS).take_while(could_move);
        let first = before.filter(must_move).last()?;
        let last = after.filter(|at| has_free_keys || must_move(at)).last()?;

        Some(Self { entries: &siblings[first..=last], container, neighbor })
    }

    /// Returns the problem that stands for all others in the entries.
    fn first_problem<'f>(&self, context: &RuleContext<'f>) -> Option<&'f StackProblem> {
        let start = self.entries[0].key.span;
        let extent = Span::new(start.source, start.start(), self.end());
        refused_forms(context).find(|it| extent.contains(it.span))
    }

    /// Whether the file would have a value at `path` with the right indentation.
    fn provides(&self, path: &[&str]) -> bool {
        let home = self.neighbor.up().map_or_default(|it| path_of(&it));
        let Some([key, inner @ ..]) = path.strip_prefix(&home[..]) else { return false };
        let entry = self.entries.iter().find(|it| it.key.text == *key);
        entry.is_some_and(|it| inner.iter().try_fold(&it.node, |node, key| node.get(key)).is_some())
    }

    /// Whether nothing that belongs under the neighbor follows the entries.
    fn is_at_end(&self) -> bool {
        self.end() >= self.neighbor.node().span().end()
    }

    fn end(&self) -> usize {
        let value_end = |node: &Node| node.place.via.unwrap_or(node.span()).end();
        let ends = self.entries.iter().map(|it| value_end(&it.node).max(it.key.span.end()));
        ends.max().unwrap_or_default()
    }
}

fn is_wrong_key_or_type(problem: &StackProblem) -> bool {
    let StackProblemDetails::Shape(violation) = &problem.fact else { return false };
    matches!(
        violation.kind,
        ViolationKind::UnknownKey { needs: None, .. } | ViolationKind::WrongType { .. }
    )
}

/// Returns the problems of the stack that are about an unknown key or a wrong type.
fn refused_forms<'a>(
    context: &RuleContext<'a>,
) -> impl Iterator<Item = &'a StackProblem> + use<'a> {
    let problems = context.stack().into_iter().flat_map(|it| &it.problems);
    problems.filter(|it| is_wrong_key_or_type(it))
}

/// Whether an entry looks out of place in `container`, the mapping at `path`.
fn is_foreign(entry: &Entry, container: &YamlCursor, path: &[&str]) -> bool {
    let key = entry.key.text.as_str();
    let node = &entry.node;
    // A key that `<<` merges in is written elsewhere, and an `x-` key may hold anything.
    if entry.key.via.is_some() || key.starts_with("x-") {
        return false;
    }

    match Keys::at(path) {
        Some(Keys::Fixed(record)) => {
            // A mapping such as a service has fixed keys. An unknown one may instead be a typo of a key that it lacks.
            let is_misspelled = || {
                meant_key::similar(key, record).is_some_and(|it| container.node().get(it).is_none())
            };
            record.key(key).is_none() && !is_compose_key(path, key) && !is_misspelled()
        }
        // In a section such as `services`, each value should be empty or look like a definition.
        Some(Keys::NamesOf(record)) => !node.is_null() && !has_mostly_keys_of(record, node),
        // The schema lists no keys here, as in `environment`. But an `image` stands out if the enclosing mapping has
        // none, and so does a value that is a list or a mapping.
        None if key == "image" => container.container().is_some_and(|it| it.get(key).is_none()),
        None => node.as_map().is_some() || node.as_list().is_some(),
    }
}

/// Whether an entry would make sense in the mapping at `path`.
fn belongs_in(path: &[&str], entry: &Entry) -> bool {
    let key = entry.key.text.as_str();
    match Keys::at(path) {
        _ if entry.key.via.is_some() => false,
        Some(Keys::Fixed(record)) => {
            record.key(key).is_some_and(|it| !it.is_forbidden())
                && resembles(&entry.node, &[path, &[key]].concat())
        }
        Some(Keys::NamesOf(record)) => record.key(key).is_none() && is_object_of(record, entry),
        None => false,
    }
}

/// Whether an entry looks like the declaration of a service, a network or another object that has this record.
fn is_object_of(record: &Record, entry: &Entry) -> bool {
    let node = &entry.node;
    let is_service = ptr::eq(record, &raw const SERVICE);
    let key_count = node.as_map().map_or(0, |it| it.entries.len());

    if is_service {
        // A service of an override file has no image.
        node.get("image").is_some() || (key_count > 1 && has_mostly_keys_of(record, node))
    } else if key_count == 0 {
        (node.is_null() || node.as_map().is_some()) && places(&entry.key.text, NEWEST).is_empty()
    } else {
        has_mostly_keys_of(record, node)
    }
}
