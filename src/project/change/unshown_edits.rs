//! Finds the edits of stack files that a comparison of specs does not show, so that none passes as "no changes".

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::plan::diff::{Diff, Field, Object, Outcome};
use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::value::interpolation::substitute;
use swarm_plan_lint::analysis::{DeployContext, PreparationDepth, prepare};
use swarm_plan_lint::rules::framework::change::{UnshownEdit, WrittenEdit, WrittenLine};

use crate::change::read;
use crate::change::yaml_text_diff::{self, YamlText};
use crate::deploy::{DeployInputs, SharedFileSource, StackDeploy, full_path};

impl DeployInputs {
    /// Returns the edits since `old` that are not in the `diff`, although they might affect the deploy of `stack`.
    ///
    /// There are two kinds:
    ///
    /// - An edit to a line that we cannot interpret, such as `{% if prod %}` in a template.
    /// - An edit that only matters once a variable is set, such as from `web:1` to `web:${TAG:-1}`.
    pub(super) fn unshown_edits(&self, stack: &Stack, old: &Self, diff: &Diff) -> Vec<UnshownEdit> {
        // Only a file that passes through a tool such as a template engine can have edits of the first kind.
        let is_preprocessed = may_be_preprocessed(stack);
        let old_stack = LazyCell::new(|| {
            prepare(
                &mut old.sources.clone(),
                DeployContext { depth: PreparationDepth::Specs, ..old.context() },
            )
            .stack
        });

        let mut unshown = Vec::new();
        for (before, after) in self.versions_of_files(old) {
            // Edits of the second kind need an unset variable with a default, such as `${TAG:-1}`, that one version
            // uses more often than the other.
            let optional_variables = self.changed_optional_variables(before.text, after.text);
            let may_have_unshown_edits = is_preprocessed || !optional_variables.is_empty();
            if !may_have_unshown_edits {
                continue;
            }

            let file = self.shown_path(self.sources.get(after.id).name.clone().into());
            let touches_unread_line = |edit: &WrittenEdit| {
                has_unread_line(&edit.added, after, stack)
                    || has_unread_line(&edit.removed, before, &old_stack)
            };
            for edit in yaml_text_diff::edits(before, after) {
                // The first kind: the diff does not show the edit, and a line of it was not understood in one of the
                // versions.
                if is_preprocessed
                    && is_missing_from_diff(&edit, diff)
                    && touches_unread_line(&edit)
                {
                    unshown.push(UnshownEdit { file: file.clone(), edit, variables: Vec::new() });
                    continue;
                }

                // The second kind: keep the lines whose value stays the same while no variable is set. The diff already
                // shows an edit from `web:1` to `web:${TAG:-2}`.
                let edit = without_changed_values(edit, before, after);
                let variables = used_in(&edit, before, after, &optional_variables);
                if !variables.is_empty() {
                    unshown.push(UnshownEdit { file: file.clone(), edit, variables });
                }
            }
        }
        unshown
    }

    /// Returns the old and the new text of each stack file that `old` has too.
    ///
    /// Files are paired by name. If both deploys have equally many, a file with a new name is taken to be the renamed
    /// file at the same position, as when `-c stack.yml` becomes `-c shop.yml`.
    fn versions_of_files<'a>(&'a self, old: &'a Self) -> Vec<(YamlText<'a>, YamlText<'a>)> {
        let text = |inputs: &'a Self, id: SourceId| YamlText {
            id,
            text: &inputs.sources.get(id).text,
            secrets: &[],
        };

        let mut pairs = Vec::new();
        for (position, &id) in self.files.iter().enumerate() {
            let name = &self.sources.get(id).name;
            let with_same_name = old.files.iter().find(|it| old.sources.get(**it).name == *name);
            let at_same_position =
                if old.files.len() == self.files.len() { old.files.get(position) } else { None };
            if let Some(&old_id) = with_same_name.or(at_same_position) {
                pairs.push((text(old, old_id), text(self, id)));
            }
        }
        pairs
    }

    /// Returns the unset variables with a default that one version of a file uses more often than the other.
    fn changed_optional_variables<'t>(&self, old: &'t str, new: &'t str) -> Vec<&'t str> {
        let mut balance: BTreeMap<&str, isize> = BTreeMap::new();
        for (text, weight) in [(old, -1), (new, 1)] {
            for name in optional_variables(text) {
                *balance.entry(name).or_default() += weight;
            }
        }
        balance.retain(|name, uses| *uses != 0 && !self.environment.contains_key(*name));
        balance.into_keys().collect()
    }
}

/// Whether Docker might get other text than we have read, as after `sed s/__TAG__/1.4/ stack.yml`.
///
/// Only then can a line that we cannot interpret affect the deploy without causing a finding.
fn may_be_preprocessed(stack: &Stack) -> bool {
    let has_placeholders = !stack.unknown.substitution_markers.is_empty();
    has_placeholders || !stack.unknown.reaches_docker_unchanged()
}

/// Returns the name in each `${NAME:-default}` and `${NAME-default}` of a text.
fn optional_variables(text: &str) -> impl Iterator<Item = &str> {
    text.split("${").skip(1).filter_map(|rest| {
        let (name, operator) =
            rest.split_at(rest.find(|it: char| !it.is_ascii_alphanumeric() && it != '_')?);
        operator.trim_start_matches(':').starts_with('-').then_some(name)
    })
}

/// Keeps the lines of an edit that read the same in both versions while no variable is set.
fn without_changed_values(mut edit: WrittenEdit, old: YamlText, new: YamlText) -> WrittenEdit {
    let with_defaults = |line: &WrittenLine, file: YamlText| {
        let text = file.text[line.span.range()].replace(['"', '\''], "");
        substitute(&text, &|_| None).result.unwrap_or_else(|_| text.clone())
    };

    let before: BTreeSet<_> = edit.removed.iter().map(|it| with_defaults(it, old)).collect();
    let after: BTreeSet<_> = edit.added.iter().map(|it| with_defaults(it, new)).collect();
    edit.removed.retain(|it| after.contains(&with_defaults(it, old)));
    edit.added.retain(|it| before.contains(&with_defaults(it, new)));
    edit
}

/// Returns those of the `variables` that the lines of an edit use.
fn used_in(edit: &WrittenEdit, old: YamlText, new: YamlText, variables: &[&str]) -> Vec<String> {
    let removed = edit.removed.iter().map(|line| &old.text[line.span.range()]);
    let added = edit.added.iter().map(|line| &new.text[line.span.range()]);
    let used = removed.chain(added).flat_map(optional_variables);
    used.filter(|name| variables.binary_search(name).is_ok()).map(str::to_owned).collect()
}

/// Whether one of the `lines` of a `file` has a placeholder, or was skipped when `stack` was loaded.
fn has_unread_line(lines: &[WrittenLine], file: YamlText, stack: &Stack) -> bool {
    let rejected = stack.problems.iter().filter(|it| it.refusal.is_some()).chain(&stack.incomplete);
    let unparsed = stack.files.iter().flat_map(|it| &it.document.guessed).copied();
    let skipped = rejected.map(|problem| problem.span).chain(unparsed);

    lines.iter().any(|line| {
        let text = &file.text[line.span.range()];
        // An unknown key such as `include` is skipped with all that is below it.
        let is_affected = |span: Span| overlap(span, line.span) || line.parents.contains(&span);
        text.starts_with("{%")
            || stack.unknown.substitution_markers.iter().any(|mark| text.contains(mark))
            || skipped.clone().any(is_affected)
    })
}

fn overlap(one: Span, other: Span) -> bool {
    one.source == other.source && one.start() < other.end() && other.start() < one.end()
}

/// Whether the diff shows an edit neither under its key nor at one of its lines.
fn is_missing_from_diff(edit: &WrittenEdit, diff: &Diff) -> bool {
    !is_shown_by_key(edit, diff) && !is_shown_at_line(edit, diff)
}

/// Whether a changed field comes from one of the added lines.
fn is_shown_at_line(edit: &WrittenEdit, diff: &Diff) -> bool {
    // A removed field has the span of its parent.
    let fields = diff.changes().flat_map(|it| &it.fields).filter(|it| it.new.is_some());
    fields
        .filter_map(|it| it.span)
        .any(|span| edit.added.iter().any(|line| overlap(line.span, span)))
}

/// Whether the diff creates or removes the object of an edit, or changes the setting that the edit is under.
///
/// For example, an edit under `services`, `web`, `image` is shown if the diff has a change of the image of `web`.
fn is_shown_by_key(edit: &WrittenEdit, diff: &Diff) -> bool {
    let [section, name, settings @ ..] = &edit.keys[..] else { return false };
    let is_service = section == "services";
    let is_in_section = |object: &Object| {
        if is_service { *object == Object::Service } else { *object != Object::Service }
    };
    let mut changes = diff.changes().filter(|it| is_in_section(&it.object));
    let Some(change) = changes.find(|it| it.key.as_ref() == Some(name)) else {
        // The object is gone, has a placeholder in its name, or shows only in the services that use it, as a volume does.
        // Any entry of the diff might then be its effect.
        return !diff.is_empty() || !diff.left.is_empty();
    };

    // `deploy` has many unrelated settings, so a change of `deploy.replicas` does not show one of `deploy.labels`.
    let depth = if settings.first().is_some_and(|it| it == "deploy") { 2 } else { 1 };
    let setting = settings[..depth.min(settings.len())].join(".");
    // For an object such as a network, any changed field counts.
    let shows_edit = |field: &Field| {
        // `dns` is not the start of `dns_search`.
        let rest = field.name.strip_prefix(&setting);
        !is_service
            || setting.is_empty()
            || rest.is_some_and(|it| !it.starts_with(|c: char| c == '_' || c.is_alphanumeric()))
    };
    change.outcome == Outcome::Create || change.fields.iter().any(shows_edit)
}

/// Returns a deploy of a `file` that belongs to no stack, if the `tree` has it with a `services:` section.
pub fn skipped_stack(file: &str, tree: &SharedFileSource) -> Option<StackDeploy> {
    let text = read::text(&**tree, &full_path(file.as_ref()))?;
    let has_services = text.lines().any(|it| it.starts_with("services:"));
    let deploy = StackDeploy::of_file(file.into());
    has_services.then(|| deploy.with_unknown_variables())
}
