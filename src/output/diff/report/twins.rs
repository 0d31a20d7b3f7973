//! Gives the commands that deploy one stack the same rows, so that a report shows and counts each service once.

use crate::output::diff::report::rows::Row;
use crate::output::diff::report::stack::ComparedStack;
use crate::output::diff::report::{ComparedChange, ShownProblem, unedited};

impl ComparedChange {
    /// Gives the same rows to commands that deploy one stack with similar results, so that the report shows each
    /// service once, with its worst effect. For example, a pipeline that tags the image with the commit restarts a
    /// service, and a script with an unknown tag only might.
    pub(crate) fn join_commands_of_one_stack(&mut self) {
        // Group the indexes of the deploys that only their commands tell apart, unlike staging and production.
        let mut groups: Vec<Vec<usize>> = Vec::new();
        for (index, stack) in
            self.stacks.iter().enumerate().filter(|(_, it)| it.is_named_by_command())
        {
            let fits =
                |group: &&mut Vec<usize>| group.iter().all(|it| can_join(stack, &self.stacks[*it]));
            match groups.iter_mut().find(fits) {
                Some(group) => group.push(index),
                None => groups.push(vec![index]),
            }
        }

        for group in groups.iter().filter(|it| it.len() > 1) {
            let rows = worst_rows(group.iter().flat_map(|it| &self.stacks[*it].rows));
            for &index in group {
                let stack = &mut self.stacks[index];
                // Caveats such as "If TAG has changed, web will restart" only apply to services that the joined rows
                // leave running.
                stack.possible_releases.retain(|it| unedited::keeps_tasks(&rows, &it.service));
                stack.rebuilt.retain(|it| unedited::keeps_tasks(&rows, it));
                stack.rows.clone_from(&rows);
            }
        }
    }
}

/// Whether two commands deploy the same stack, and their results are so alike that one set of rows can stand for both.
fn can_join(one: &ComparedStack, other: &ComparedStack) -> bool {
    // Different edits of one object, such as two new tags, are a sign of two environments.
    let agrees = |row: &Row| {
        let mut same_object = other.rows.iter().filter(|it| is_same_object(it, row));
        same_object.all(|it| it.edits == row.edits || it.edits.is_empty() || row.edits.is_empty())
    };
    // One command can miss a restart that the other makes, and then needs rows of its own.
    let contradicts = |own: &ComparedStack, other: &ComparedStack| {
        own.problems.iter().filter_map(ShownProblem::missed_restart).any(|it| other.restarts(it))
    };
    one.is_same_stack_as(other)
        && !(contradicts(one, other) || contradicts(other, one))
        // The rows of a rejected or hypothetical deploy don't say what will happen, so they can't mix with others.
        && (one.is_rejected(), one.is_hypothetical())
            == (other.is_rejected(), other.is_hypothetical())
        // A deploy that is reported as new or gone keeps its own rows.
        && [one, other].iter().all(|it| it.is_deployed_on_both_sides())
        && one.rows.iter().all(agrees)
}

fn is_same_object(one: &Row, other: &Row) -> bool {
    one.kind == other.kind && one.names == other.names
}

/// Merges the rows of several commands that deploy one stack. Each object keeps one row, with the worst effect, the
/// first edits that any command shows, and all notes and affected callers.
fn worst_rows<'a>(all: impl Iterator<Item = &'a Row>) -> Vec<Row> {
    let mut rows: Vec<Row> = Vec::new();
    for row in all {
        let Some(kept) = rows.iter_mut().find(|it| is_same_object(it, row)) else {
            rows.push(row.clone());
            continue;
        };
        // The kinds are ordered with the worst first. Within one kind, a failure is worse.
        let rank = |it: &Row| (it.effect.kind, !it.effect.fails);
        if rank(row) < rank(kept) {
            kept.effect = row.effect.clone();
            kept.routine.clone_from(&row.routine);
        }
        if kept.edits.is_empty() {
            kept.edits.clone_from(&row.edits);
        }
        for (own, more) in [(&mut kept.notes, &row.notes), (&mut kept.affected, &row.affected)] {
            let added: Vec<_> = more.iter().filter(|it| !own.contains(it)).cloned().collect();
            own.extend(added);
        }
    }
    rows
}
