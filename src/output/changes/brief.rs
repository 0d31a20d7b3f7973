//! The form of a long report in which a service without a finding takes one line.

use indexmap::{IndexMap, IndexSet};
use swarm_plan_core::plural::count;

use crate::output::changes::answer::StackDiffContent;
use crate::output::changes::edit::ShownEdit;
use crate::output::changes::row::{ChangeRow, ReachedByDeploy};
use crate::output::status_symbols::Sign;
use crate::output::text::listed;

/// The services that have the same edits, with the same effect.
pub(super) struct BriefRow<'a> {
    pub first: &'a ChangeRow,
    pub names: Vec<String>,
}

/// Returns the rows without a finding that the deploys reach with this certainty.
pub(super) fn rows<'a>(
    stacks: &[&'a StackDiffContent],
    reached: ReachedByDeploy,
) -> Vec<BriefRow<'a>> {
    let mut alike = IndexMap::new();
    for stack in stacks {
        for row in stack.rows.iter().filter(|it| it.brief.is_some() && it.reached == reached) {
            let name = match &stack.qualifier {
                Some(qualifier) if stacks.len() > 1 => format!("{} ({qualifier})", row.name),
                _ => row.name.clone(),
            };

            let edits: Vec<_> = row.edits.iter().map(ShownEdit::key).collect();
            let same = alike.entry((row.word, &row.brief, edits));
            same.or_insert(BriefRow { first: row, names: Vec::new() }).names.push(name);
        }
    }
    alike.into_values().collect()
}

impl BriefRow<'_> {
    /// Returns the edits and their effect. The values are omitted unless they fit in `room` columns.
    pub(super) fn text(&self, room: usize) -> String {
        let effect = self.first.brief.as_deref().unwrap_or_default();
        let edits = &self.first.edits;
        if edits.is_empty() {
            return effect.to_owned();
        }
        // The only edit of a new service is the list of its routes.
        if self.first.sign == Sign::Create {
            return format!("{effect}, with {}", count(edits[0].lines.len(), "route"));
        }

        let with = |describe: fn(&ShownEdit) -> String| {
            format!("{}; {effect}", edits.iter().map(describe).collect::<Vec<_>>().join(", "))
        };
        [with(with_value), with(with_short_value)]
            .into_iter()
            .find(|it| it.chars().count() <= room)
            .unwrap_or_else(|| format!("{} changed; {effect}", changed_keys(edits)))
    }
}

/// Lists the keys that some edits change, such as `image and deploy.labels`.
fn changed_keys(edits: &[ShownEdit]) -> String {
    let keys: IndexSet<_> = edits.iter().map(|it| &it.section).collect();
    listed(&Vec::from_iter(keys))
}

fn with_value(edit: &ShownEdit) -> String {
    match &edit.lines[..] {
        [only] => format!("{} {only}", edit.name),
        _ => format!("{} changed", edit.name),
    }
}

fn with_short_value(edit: &ShownEdit) -> String {
    edit.tags.as_ref().map_or_else(|| with_value(edit), |tags| format!("{} {tags}", edit.name))
}
