//! Finds the stacks whose rows say the same, so that a report prints those rows once.

use indexmap::IndexMap;

use crate::output::diff::View;
use crate::output::diff::report::line::{EditLine, Mark};
use crate::output::diff::report::routine;
use crate::output::diff::report::rows::Row;
use crate::output::diff::report::stack::ComparedStack;
use crate::output::diff::report::subject::ObjectKind;

/// Stands for the prefix that each stack gives its objects, as in `http://<stack>_db`.
const ANY_STACK: &str = "<stack>_";

/// Stacks with the rows that they share.
pub(super) struct AlikeStacks<'a> {
    pub stacks: Vec<&'a ComparedStack>,
    pub rows: Vec<Row>,
}

/// Groups the stacks that have the same changes, such as `north` and `south` after an edit of a shared file, so that
/// the report prints their rows once.
///
/// The rows may differ in the routes and callers that they affect, and in the stack's prefix of a name such as
/// `north_db`.
pub(super) fn group<'a>(
    stacks: impl Iterator<Item = &'a ComparedStack>,
    view: View,
) -> Vec<AlikeStacks<'a>> {
    let single = stacks.map(|stack| {
        let mut rows = stack.rows.clone();
        // Differences that are not printed don't count, so shorten the rows unless the user asks for every detail.
        if !view.shows_all() {
            rows.iter_mut().flat_map(|it| &mut it.edits).for_each(EditLine::keep_short_form);
            routine::fold(&mut rows);
        }
        AlikeStacks { stacks: vec![stack], rows: merged(&rows) }
    });
    // Join equal rows first: if both stacks call `north_db`, its prefix does not stand for each stack's own name.
    let equal = join_by(single, |it| it.rows.clone());
    join_by(equal, AlikeStacks::rows_for_any_name)
}

/// Merges the groups of stacks for which `common_rows` returns the same rows, which the merged group then shows. A
/// group that stays alone keeps its own rows.
fn join_by<'a>(
    groups: impl IntoIterator<Item = AlikeStacks<'a>>,
    common_rows: impl Fn(&AlikeStacks<'a>) -> Vec<Row>,
) -> Vec<AlikeStacks<'a>> {
    let mut by_rows: IndexMap<_, Vec<_>> = IndexMap::new();
    for group in groups {
        // The `affected` routes and callers may differ, and are combined below.
        let rows = common_rows(&group).into_iter().map(|it| Row { affected: Vec::new(), ..it });
        // Stacks that no known command deploys are not merged with those that are deployed.
        let key = (rows.collect::<Vec<_>>(), group.stacks[0].is_hypothetical());
        by_rows.entry(key).or_default().push(group);
    }

    let joined = by_rows.into_iter().map(|((mut rows, _), mut groups)| {
        if groups.len() == 1 {
            return groups.remove(0);
        }
        for (index, row) in rows.iter_mut().enumerate() {
            row.affected = groups.iter().flat_map(|it| &it.rows[index].affected).cloned().collect();
        }
        AlikeStacks { stacks: groups.into_iter().flat_map(|it| it.stacks).collect(), rows }
    });
    joined.collect()
}

impl AlikeStacks<'_> {
    /// Returns the rows with the stack's prefix taken out of their values, so that `http://north_db` and
    /// `http://south_db` both become `http://<stack>_db` and compare equal.
    fn rows_for_any_name(&self) -> Vec<Row> {
        let mut rows = self.rows.clone();
        let name = &self.stacks[0].about.name;
        // If stacks of several names already share the rows, a prefix in them is not that of each stack.
        if self.stacks.iter().any(|it| it.about.name != *name) {
            return rows;
        }

        let prefix = format!("{name}_");
        for edit in rows.iter_mut().flat_map(|it| &mut it.edits) {
            // These rows are printed too. If an added or removed value is just a prefixed name, such as `north_inner`,
            // use words instead of the placeholder. A changed line has an old and a new value.
            let is_one_value = edit.mark != Mark::Changed;
            edit.rewrite_value(|value| match value.strip_prefix(&prefix) {
                Some(key) if is_one_value && key.chars().all(is_name_character) => {
                    format!("{key}, prefixed with the stack's name")
                }
                _ => with_any_stack(value, &prefix),
            });
        }
        rows
    }
}

/// Replaces a stack's `prefix` wherever it starts a name.
fn with_any_stack(value: &str, prefix: &str) -> String {
    let words = value.split_inclusive(|it| !is_name_character(it));
    words
        .flat_map(|word| word.strip_prefix(prefix).map_or(["", word], |key| [ANY_STACK, key]))
        .collect()
}

fn is_name_character(character: char) -> bool {
    character.is_alphanumeric() || "_-.".contains(character)
}

/// Joins the objects with the same effect and the same edits, and puts the most noticeable rows first.
fn merged(rows: &[Row]) -> Vec<Row> {
    let mut merged: IndexMap<_, Row> = IndexMap::new();
    for row in rows {
        // A row about something other than an object has a sentence that fits only one subject.
        let own = (row.kind == ObjectKind::Other).then_some(&row.names);
        let key = (row.kind, own, &row.effect, &row.edits, &row.notes);
        if let Some(same) = merged.get_mut(&key) {
            same.names.extend_from_slice(&row.names);
            same.affected.extend_from_slice(&row.affected);
        } else {
            merged.insert(key, row.clone());
        }
    }

    let mut merged: Vec<_> = merged.into_values().collect();
    merged.sort_by_key(|it| (it.kind != ObjectKind::Service, it.effect.kind));
    merged
}
