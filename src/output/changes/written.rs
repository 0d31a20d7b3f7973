//! The rows for edits that are shown as they were written, because the comparison of the specs does not have them.

use indexmap::{IndexMap, IndexSet};
use swarm_plan_core::plural::plural;
use swarm_plan_core::source::Sources;
use swarm_plan_core::value::namespace::Namespace;

use crate::masking::mask::Mask;
use crate::output::changes::edit::{ShownEdit, of_lines, top_key, with_short_masks};
use crate::output::changes::place::FileLine;
use crate::output::changes::row::ChangeRow;
use crate::output::place;
use crate::output::status_symbols::Sign;
use crate::output::text::few;
use crate::rules::framework::change::{UnshownEdit, WrittenEdit, WrittenLine};

/// The keys of a service whose change nearly always replaces its tasks.
const RESTARTING_KEYS: [&str; 10] = [
    "image",
    "command",
    "entrypoint",
    "environment",
    "env_file",
    "healthcheck",
    "volumes",
    "configs",
    "secrets",
    "deploy.resources",
];

/// The key of a service under which a file was edited.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct EditedSetting {
    service: String,
    /// Empty if the edit is in the line of the service itself.
    key: String,
}

impl EditedSetting {
    /// Returns `None` for an edit that is not in a service.
    fn of(edit: &WrittenEdit, mask: &Mask) -> Option<Self> {
        let [section, service, keys @ ..] = &edit.keys[..] else { return None };
        (section == "services")
            .then(|| Self { service: mask.text(service), key: mask.text(top_key(&keys.join("."))) })
    }

    fn restarts(&self) -> bool {
        RESTARTING_KEYS.contains(&self.key.as_str())
    }
}

/// Returns the part of the first line that names the services with uninterpreted edits, if there are any.
pub(super) fn clause<'a>(rows: impl Iterator<Item = &'a ChangeRow>) -> Option<String> {
    let settings: IndexSet<_> = rows.flat_map(|it| &it.uninterpreted).collect();
    let EditedSetting { service, key } = settings.first()?;
    if settings.len() == 1 && !key.is_empty() {
        return Some(format!("the edit changes `{key}` in service {service}"));
    }

    let services: IndexSet<_> = settings.iter().map(|it| &it.service).collect();
    let noun = plural(services.len(), "service");
    Some(format!("the edits are in {noun} {}", few(&Vec::from_iter(services))))
}

/// Returns a row for each service of `stack` that has such edits, and one for the rest of each file.
pub(super) fn rows_of_stack(
    stack: &str,
    edits: &[UnshownEdit],
    sources: &Sources,
    mask: &Mask,
) -> Vec<ChangeRow> {
    let mut rows = IndexMap::new();
    for UnshownEdit { file, edit, variables } in edits {
        let (name, keys) = match &edit.keys[..] {
            [section, service, keys @ ..] if section == "services" => {
                (mask.text(&Namespace(stack).name_of(service)), keys)
            }
            keys => (file.clone(), keys),
        };
        let (sign, effect) = if variables.is_empty() {
            (Sign::Unknown, "the effect is not known")
        } else {
            (Sign::Update, "no effect unless the variable is set")
        };

        let row = rows
            .entry((name.clone(), effect))
            .or_insert_with(|| ChangeRow::new(sign, "edited", name, effect.to_owned()));
        row.edits.push(shown(edit, keys, sources, mask));
        row.is_as_written = variables.is_empty();
        row.has_no_effect = !variables.is_empty();

        if let Some(setting) = EditedSetting::of(edit, mask).filter(|_| variables.is_empty()) {
            if setting.restarts() {
                "will probably restart".clone_into(&mut row.effect);
            }
            row.uninterpreted.push(setting);
        }
    }
    rows.into_values().collect()
}

/// Returns the row for a file that belongs to no stack. The secrets in its `edits` are masked already.
pub(super) fn row_of_file(
    file: &str,
    edits: &[WrittenEdit],
    sources: &Sources,
) -> Option<ChangeRow> {
    let mut row = ChangeRow::new(
        Sign::Unknown,
        "edited",
        file.to_owned(),
        "no deploy command was found for this file".to_owned(),
    );
    row.is_as_written = true;
    row.edits = edits.iter().map(|it| shown(it, &it.keys, sources, &Mask::default())).collect();
    row.uninterpreted =
        edits.iter().filter_map(|it| EditedSetting::of(it, &Mask::default())).collect();

    let restarting: IndexSet<_> =
        row.uninterpreted.iter().filter(|it| it.restarts()).map(|it| &it.service).collect();
    if !restarting.is_empty() {
        let services = few(&Vec::from_iter(restarting));
        row.notes.push(format!("If you deploy this file, {services} will probably restart."));
    }
    (!edits.is_empty()).then_some(row)
}

fn shown(edit: &WrittenEdit, keys: &[String], sources: &Sources, mask: &Mask) -> ShownEdit {
    let values = |lines: &[WrittenLine]| -> Vec<String> {
        lines.iter().map(|it| with_short_masks(&mask.values(&it.value))).collect()
    };
    let place = edit.added.first().map(|WrittenLine { span, .. }| {
        let (line, _) = place(sources, *span, span.start());
        FileLine { file: sources.get(span.source).name.clone(), line }
    });

    // A merge key changes the mapping that it is in.
    let keys: Vec<_> =
        keys.iter().filter(|key| *key != "<<" || keys.len() == 1).map(String::as_str).collect();
    let name = mask.text(&keys.join("."));
    ShownEdit {
        section: top_key(&name).to_owned(),
        name,
        lines: of_lines(&values(&edit.removed), &values(&edit.added)),
        place,
        note: None,
        tags: None,
    }
}
