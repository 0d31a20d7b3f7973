//! The form of a long report in which a service without a finding takes one line.

use indexmap::IndexMap;
use swarm_plan_core::plural::count;

use crate::output::changes::answer::Content;
use crate::output::changes::edit::Edit;
use crate::output::changes::row::{Reached, Row};

/// The services that have the same edits, with the same effect.
pub(super) struct BriefRow<'a> {
    pub first: &'a Row,
    pub names: Vec<String>,
}

/// Returns the rows without a finding that the deploys reach with this certainty.
pub(super) fn rows<'a>(stacks: &[&'a Content], reached: Reached) -> Vec<BriefRow<'a>> {
    let mut alike = IndexMap::new();
    for stack in stacks {
        for row in stack.rows.iter().filter(|it| it.brief.is_some() && it.reached == reached) {
            let name = match &stack.qualifier {
                Some(qualifier) if stacks.len() > 1 => format!("{} ({qualifier})", row.name),
                _ => row.name.clone(),
            };

            let edits: Vec<_> = row.edits.iter().map(Edit::key).collect();
            let same = alike.entry((row.word, &row.brief, edits));
            same.or_insert(BriefRow { first: row, names: Vec::new() }).names.push(name);
        }
    }
    alike.into_values().collect()
}

impl BriefRow<'_> {
    /// Returns the effect, after as much about the edits as fits in `room` columns.
    pub(super) fn text(&self, room: usize) -> String {
        let effect = self.first.brief.as_deref().unwrap_or_default();
        let mut texts =
            summaries(&self.first.edits).into_iter().map(|edits| format!("{edits}; {effect}"));

        texts.find(|it| it.chars().count() <= room).unwrap_or_else(|| effect.to_owned())
    }
}

/// Returns descriptions of some edits, the most detailed first.
fn summaries(edits: &[Edit]) -> Vec<String> {
    let Some((first, others)) = edits.split_first() else { return Vec::new() };
    let all =
        |describe: fn(&Edit) -> String| edits.iter().map(describe).collect::<Vec<_>>().join(", ");
    let more =
        if others.is_empty() { String::new() } else { format!(" and {} more", others.len()) };

    vec![
        all(with_value),
        all(with_short_value),
        format!("{}{more}", with_short_value(first)),
        all(|it| it.name.clone()),
        format!("{}{more}", first.name),
        count(edits.len(), "edit"),
    ]
}

fn with_value(edit: &Edit) -> String {
    match &edit.lines[..] {
        [only] => format!("{} {only}", edit.name),
        _ => edit.name.clone(),
    }
}

fn with_short_value(edit: &Edit) -> String {
    edit.tags.as_ref().map_or_else(|| with_value(edit), |tags| format!("{} {tags}", edit.name))
}
