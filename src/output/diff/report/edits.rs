//! Chooses the edits below the row of an object. The files say what was edited, and the specs add what they don't show.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::plan::diff::{self, Change, FieldNote, Object, Outcome};
use swarm_plan_core::plan::effect::Unit;
use swarm_plan_core::plural::format_count;
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::substitution_markers;
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec};
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_project::change::settings::{self, Setting, SettingEdit, WrittenStack};

use crate::output::diff::document::{FieldChangeJson, JsonChange};
use crate::output::diff::report::line::EditLine;
use crate::output::diff::report::{resolved, written};
use crate::output::diff::words::top_key;
use crate::output::watch::release::without_digest;
use crate::review::comparison::WrittenVersions;
use crate::review::location::place;
use crate::review::text::join_with_and;

/// The keys whose items refer to a top-level declaration.
const DECLARED: [&str; 4] = ["volumes", "secrets", "configs", "networks"];

/// The remark for an edit that changes no spec.
pub(super) const NO_EFFECT: &str = "no effect";

/// The most variables that are listed for an env file that a service gets or loses.
const MAX_FROM_ENV_FILE: usize = 5;

/// Formats the edits of one stack.
#[derive(Clone, Copy)]
pub(super) struct EditWriter<'a> {
    pub versions: &'a WrittenVersions,
    /// The files of the new version.
    pub sources: &'a Sources,
    pub mask: &'a Mask,
    /// The variables to which `--was` gives old values.
    pub earlier_values: &'a BTreeMap<String, String>,
    /// Whether each edit names its line.
    pub shows_locations: bool,
}

impl<'a> EditWriter<'a> {
    /// Returns the edits of an object in the files, whatever their effect is.
    pub(super) fn as_written(self, section: &'static str, key: &str) -> Vec<EditLine> {
        match self.old_and_new_entry(section, key) {
            (None, Some(new)) if section == "services" => self.of_new_service(new),
            (_, None) => Vec::new(),
            (old, new) => {
                let mut edits = settings::edits("", old, new);
                let moved = written::take_moved_labels(&mut edits);
                moved
                    .into_iter()
                    .chain(edits.iter().flat_map(|it| self.written_lines(it)))
                    .collect()
            }
        }
    }

    /// Returns the lines below the row of a changed object, which say what was edited.
    ///
    /// There are two sources: the `edits` of the service in the stack files, and the changed `fields` of its spec. The
    /// edits come first, as the user wrote them. A field that no edit explains is then shown from the spec, with its
    /// origin. For example, `image: app:${TAG}` stays the same in the file if only `TAG` changes. `shown` has the same
    /// fields as `change`, but masked.
    pub(super) fn of_change(self, change: &Change, shown: &JsonChange) -> Vec<EditLine> {
        // The service as it is written in the old and the new files. `old` is `None` for a new service, and if the old
        // side is a swarm. Other objects have neither.
        let (old, new) = match &change.key {
            Some(key) if change.object == Object::Service => {
                self.old_and_new_entry("services", key)
            }
            _ => (None, None),
        };
        let is_rejected_edit = old.is_some() && change.outcome == Outcome::Fails;

        // If no field of the spec differs, only the files can have something to show. A service that may restart
        // anyway, such as a job, has its edits compared below.
        if change.fields.is_empty()
            && !matches!(change.outcome, Outcome::Restart | Outcome::Unknown)
        {
            return match &change.key {
                // The specs lack an edit that Docker rejects, such as an undeclared network.
                Some(key) if is_rejected_edit => self.as_written("services", key),
                // Otherwise, as for a new service, list its main keys, such as `image` and `ports`.
                _ => new.iter().flat_map(|it| self.of_new_service(it)).collect(),
            };
        }

        let mut edits = if old.is_some() { settings::edits("", old, new) } else { Vec::new() };
        let mut unexplained_fields = self.fields_without_edit(change, shown, &edits, old, new);
        // A spec omits a volume, secret, config or network that is not declared. The user has not removed it from the
        // service, so don't show it as an edit.
        if is_rejected_edit {
            unexplained_fields.retain(|(field, _)| !is_lost_reference(field));
        }

        // First list the edits in the files.
        let mut lines = written::take_moved_labels(&mut edits);
        lines.extend(self.lines_of_edits(&edits, shown, old, new));

        // The edit of `env_file` already stands for the variables in that file, so many of them are only counted.
        // `shows_locations` is set by `-v`, which lists them all.
        let is_variable = |it: &FieldChangeJson| resolved::key_and_item(it).0 == "environment";
        let variable_count = unexplained_fields.iter().filter(|(_, it)| is_variable(it)).count();
        if let Some(line) = lines.iter_mut().rfind(|it| it.key == "env_file")
            && variable_count > MAX_FROM_ENV_FILE
            && !self.shows_locations
        {
            line.remarks.push(format!(
                "changes {}; -v lists them",
                format_count(variable_count, "variable")
            ));
            unexplained_fields.retain(|(_, it)| !is_variable(it));
        }

        // Then list the remaining fields of the spec, each with the origin of its value.
        for (field, shown) in unexplained_fields {
            // A removed variable came from the old env files.
            let is_removed = field.new.is_none() && is_variable(shown);
            let source = match old {
                Some(old) if is_removed && edits.iter().any(|it| it.key == "env_file") => {
                    self.name_env_files(old)
                }
                _ => self.describe_origin(field, shown, old.and(new)),
            };
            let location = shown.place.as_ref().filter(|_| self.shows_locations);
            let edit = with_remark(resolved::lines(shown), source);
            lines.extend(with_remark(edit, location.map(|it| format!("{}:{}", it.file, it.line))));
        }
        lines
    }

    /// Returns the changed fields of a spec that none of the `edits` in the stack files accounts for, each with its
    /// masked form from `shown`. `old` and `new` are the service as it is written in each version.
    fn fields_without_edit<'c, 'j>(
        self,
        change: &'c Change,
        shown: &'c JsonChange<'j>,
        edits: &[SettingEdit],
        old: Option<&Setting>,
        new: Option<&Setting>,
    ) -> Vec<(&'c diff::Field, &'c FieldChangeJson<'j>)> {
        let mut fields: Vec<_> = change.fields.iter().zip(&shown.fields).collect();
        // Values that Docker sets anyway are only worth showing if nothing else has changed.
        if !fields.iter().all(|(_, it)| is_implied(it)) {
            fields.retain(|(_, it)| !is_implied(it));
        }
        // If a variable or the declaration of a network has changed a field, an edit next to it is not the cause.
        fields.retain(|(field, shown)| {
            follows_variable(shown, old, new)
                || self.follows_network_declaration(shown, old, new)
                || !edits.iter().any(|it| explains(it, field, shown))
        });
        fields
    }

    /// Formats those `edits` of a service in the stack files that are worth showing. `shown` has the changed fields of
    /// its spec, which tell whether an edit has an effect. `old` and `new` are the service as written in each version.
    fn lines_of_edits(
        self,
        edits: &[SettingEdit],
        shown: &JsonChange,
        old: Option<&Setting>,
        new: Option<&Setting>,
    ) -> Vec<EditLine> {
        let mut lines = Vec::new();
        for edit in edits {
            // An `env_file` has no field of its own in the spec, so its edits always count.
            let has_effect =
                edit.key == "env_file" || shown.fields.iter().any(|it| is_same_setting(edit, it));
            // Docker prefers `deploy.restart_policy` to `restart`. An edit with a variable is shown even if no field
            // differs, because the real deploy may use another value.
            if (has_effect && !is_overridden_restart(edit, old, new)) || uses_variable(edit) {
                lines.extend(self.written_lines(edit));
            } else if (edit.old.is_none() || edit.new.is_none()) && self.is_fully_read() {
                // An added or removed key that changes no field, such as `build`, is marked as having no effect. That
                // needs both files to parse, or the key may only seem to be added or removed. A modified value without
                // an effect, such as another spelling, is left out.
                lines.extend(with_remark(self.written_lines(edit), Some(NO_EFFECT.to_owned())));
            }
        }
        lines
    }

    /// Whether a changed `field` of a service is explained by an edit of a network's top-level declaration, such as a
    /// new `name:`, and not by an edit of the service's own `networks`. `old` and `new` are the service as it is
    /// written in each version.
    fn follows_network_declaration(
        self,
        field: &FieldChangeJson,
        old: Option<&Setting>,
        new: Option<&Setting>,
    ) -> bool {
        let ("networks", Some(name)) = resolved::key_and_item(field) else { return false };
        let [Some(old), Some(new)] = [old, new].map(|it| it?.at("networks")?.entries()) else {
            return false;
        };

        let mut unedited = new.keys().filter(|key| old.get(*key) == new.get(*key));
        unedited.any(|key| {
            let (before, after) = self.old_and_new_entry("networks", key);
            let mut declared_texts = before.into_iter().chain(after).flat_map(Setting::texts);
            // The field has the network's name in the swarm. That is its key if it is external, its key after the
            // stack's prefix, or a `name:` in the declaration.
            let has_name = name == key
                || name.ends_with(&format!("_{key}"))
                || declared_texts.any(|it| it == name);
            before != after && has_name
        })
    }

    /// Whether a service is written as before, and only differs because an object that it uses is no longer declared.
    pub(super) fn only_lacks_declaration(self, change: &Change) -> bool {
        change.object == Object::Service
            && change.outcome == Outcome::Fails
            && !change.fields.is_empty()
            && change.fields.iter().all(is_lost_reference)
            && change.key.as_ref().is_some_and(|it| !self.is_edited(it))
    }

    /// Whether the files have an edit of a service.
    pub(super) fn is_edited(self, key: &str) -> bool {
        let (old, new) = self.old_and_new_entry("services", key);
        old != new
    }

    fn old_and_new_entry(
        self,
        section: &'static str,
        key: &str,
    ) -> (Option<&'a Setting>, Option<&'a Setting>) {
        let object = |version: &'a Option<WrittenStack>| version.as_ref()?.get(section, key);
        (object(&self.versions.old), object(&self.versions.new))
    }

    /// Whether neither version has a syntax error.
    pub(super) fn is_fully_read(self) -> bool {
        [&self.versions.old, &self.versions.new].into_iter().flatten().all(|it| !it.is_partial)
    }

    fn written_lines(self, edit: &SettingEdit) -> Vec<EditLine> {
        let location = edit.new.filter(|_| self.shows_locations).map(|it| self.location(it.span));
        with_remark(self.with_placeholders(written::lines(edit, self.mask)), location)
    }

    fn of_new_service(self, service: &Setting) -> Vec<EditLine> {
        self.with_placeholders(written::of_new_service(service, self.mask))
    }

    /// Shows the placeholders in some masked `lines` as the user wrote them.
    fn with_placeholders(self, mut lines: Vec<EditLine>) -> Vec<EditLine> {
        for version in [&self.versions.new, &self.versions.old].into_iter().flatten() {
            for line in &mut lines {
                line.rewrite_value(|it| substitution_markers::restored(it, &version.marks));
            }
        }
        lines
    }

    fn location(self, span: Span) -> String {
        let (line, _) = place(self.sources, span, span.start());
        format!("{}:{line}", self.sources.get(span.source).name)
    }

    /// Returns a remark such as `from prod.env`, if a service has env files.
    fn name_env_files(self, service: &Setting) -> Option<String> {
        let files = service.at("env_file")?.texts();
        let files: Vec<_> = files.iter().map(|it| it.trim_start_matches("./")).collect();
        (!files.is_empty()).then(|| format!("from {}", self.mask.redact(&join_with_and(&files))))
    }

    /// Says why a field of a spec has changed although no edit of the service explains it. `shown` is the masked form
    /// of `field`, and `service` is the service's entry in the new files, if both sides have one.
    ///
    /// The result is a remark such as `from prod.env`, or `from TAG` for `image: app:${TAG}`. It names another file, an
    /// `env_file`, the variables in the value, or a top-level declaration. Returns `None` if the origin is not known.
    fn describe_origin(
        self,
        field: &diff::Field,
        shown: &FieldChangeJson,
        service: Option<&Setting>,
    ) -> Option<String> {
        let service = service?;
        // `own_file` is the file in which the field is written, or else the service. `shown.place` can point to another
        // file, such as the one that sets the variable.
        let own_file = &self.sources.get(field.span.unwrap_or(service.span).source).name;
        if let Some(place) = shown.place.as_ref().filter(|it| it.file != *own_file) {
            return Some(format!("from {}", place.file));
        }

        let (key, item) = resolved::key_and_item(shown);
        // Find the setting as it is written, or else the enclosing one that `top_key` names.
        let mut setting = service.at(key).or_else(|| service.at(top_key(key)));
        // Narrow a list such as `environment` to the changed entry, so that only its variables are named. `networks` is
        // searched as a whole.
        if settings::has_named_entries(key) && key != "networks" {
            setting = setting.and_then(|it| it.entries()?.get(item?));
        }
        // A variable that `environment` lacks comes from an `env_file`. If there are several, `own_file` is the one
        // that sets it. A removed variable could have been in any of them, so they are all named.
        if key == "environment" && setting.is_none() {
            let has_several = service.at("env_file").is_some_and(|it| it.texts().len() > 1);
            return if field.new.is_some() && has_several {
                Some(format!("from {}", self.mask.redact(own_file)))
            } else {
                self.name_env_files(service)
            };
        }

        let variables = variables_in(setting?);
        // Neither an edit of the service nor a variable explains the change, which leaves the declaration of the
        // volume, secret, config or network as the cause.
        if DECLARED.contains(&key) && variables.is_empty() {
            // Only blame a top-level section that the files have. The source of a bind mount also changes if the stack
            // file moves.
            let is_declared = self.versions.new.as_ref()?.keys().any(|(section, _)| section == key);
            is_declared.then(|| format!("from the top-level `{key}`"))
        } else {
            // If `--was` gives the old value of the variable, it is known to have changed. Say so, because both values
            // can be masked. For a key such as `volumes`, the declaration could be the cause instead.
            let is_given = !DECLARED.contains(&key)
                && variables.iter().all(|it| self.earlier_values.contains_key(&it[..]));
            match Vec::from_iter(variables).as_slice() {
                [] => None,
                [name] if is_given => Some(format!("{name} has changed")),
                names => Some(format!("from {}", join_with_and(names))),
            }
        }
    }
}

/// Returns the sentences about the changed fields whose effect would surprise the reader, each once. `shown` is the
/// form of `change` for display, which has the text of each field's note.
pub(super) fn notes(change: &Change, shown: &JsonChange) -> Vec<String> {
    // These notes would add little to the heading of the row, which states the effect, as in "has changed, but Docker
    // will ignore that".
    let is_shown_by_row = |note: FieldNote| {
        matches!(
            note,
            FieldNote::ContainerLabel
                | FieldNote::MovesUnknown
                | FieldNote::NetworkKept
                | FieldNote::ObjectKept
                | FieldNote::ContentUnknown
        )
    };
    let fields = change.fields.iter().zip(&shown.fields);
    let explained = fields.filter(|(field, _)| field.note.is_some_and(|it| !is_shown_by_row(it)));
    let notes: indexmap::IndexSet<_> = explained.filter_map(|(_, it)| it.note.clone()).collect();
    notes.into_iter().collect()
}

/// Replaces the `lines` of a new service that have variables with the values of its `spec`. A comparison with a swarm
/// is about one deploy, whose variables are set, so `web:${TAG}` would hide what it releases.
pub(super) fn fill_in_variables(lines: &mut [EditLine], spec: &ServiceSpec, mask: &Mask) {
    for line in
        lines.iter_mut().filter(|line| line.value.as_ref().is_some_and(|value| value.contains('$')))
    {
        let value = match (line.key.as_str(), &spec.mode) {
            ("image", _) => {
                Some(without_digest(&spec.task_template.container_spec.image).to_owned())
            }
            ("deploy.replicas", Mode::Replicated(mode)) => mode.replicas.map(|it| it.to_string()),
            _ => None,
        };
        if let Some(value) = value {
            line.value = Some(mask.values(&value));
        }
    }
}

/// Whether the new spec lacks a volume, secret, config or network. A spec omits those that are not declared.
fn is_lost_reference(field: &diff::Field) -> bool {
    field.new.is_none() && DECLARED.iter().any(|it| field.name.starts_with(it))
}

fn with_remark(mut lines: Vec<EditLine>, remark: Option<String>) -> Vec<EditLine> {
    if let Some(last) = lines.last_mut() {
        last.remarks.extend(remark);
    }
    lines
}

/// Whether a field is under the key of an edit.
fn is_same_setting(edit: &SettingEdit, field: &FieldChangeJson) -> bool {
    let (key, item) = resolved::key_and_item(field);
    // These keys share a field of the spec.
    let family = |key: &str| match top_key(key) {
        "deploy.replicas" => "deploy.mode".to_owned(),
        "restart" => "deploy.restart_policy".to_owned(),
        "dns_search" => "dns".to_owned(),
        other => other.to_owned(),
    };
    let is_same_name = match edit.name.zip(item).filter(|_| key != "networks") {
        Some((name, item)) => name == item || name.contains('$'),
        None => true,
    };
    family(key) == family(&edit.key) && is_same_name
}

/// Whether an edit is of `restart`, and each version with that key also has a `restart_policy`, which Docker prefers.
fn is_overridden_restart(edit: &SettingEdit, old: Option<&Setting>, new: Option<&Setting>) -> bool {
    let uses_restart =
        |it: &Setting| it.at("restart").is_some() && it.at("deploy.restart_policy").is_none();
    edit.key == "restart" && ![old, new].into_iter().flatten().any(uses_restart)
}

/// Whether an edit in the files is why a field changes. An item can also change through its top-level declaration.
fn explains(edit: &SettingEdit, field: &diff::Field, shown: &FieldChangeJson) -> bool {
    let is_modified_item = field.old.is_some()
        && field.new.is_some()
        && matches!(edit.key.as_str(), "volumes" | "secrets" | "configs")
        && !field.is_order;
    let is_elsewhere = is_modified_item
        && field.span.is_some_and(|span| {
            edit.new.is_none_or(|it| !it.span.contains(span) && !span.contains(it.span))
        });
    is_same_setting(edit, shown) && !is_elsewhere
}

/// Whether a field is written the same on both sides, with a variable. An edit of a neighboring key does not explain it.
fn follows_variable(field: &FieldChangeJson, old: Option<&Setting>, new: Option<&Setting>) -> bool {
    let (key, _) = resolved::key_and_item(field);
    let [old, new] = [old, new].map(|it| it?.at(key));
    old == new && new.is_some_and(|it| !variables_in(it).is_empty())
}

fn uses_variable(edit: &SettingEdit) -> bool {
    [edit.old, edit.new].into_iter().flatten().any(|it| !variables_in(it).is_empty())
}

/// Returns the names of the variables that a setting uses.
fn variables_in(setting: &Setting) -> BTreeSet<&str> {
    let uses = setting.texts().into_iter().flat_map(|it| it.split("$$"));
    let uses = uses.flat_map(|it| it.split('$').skip(1));
    let names = uses.filter_map(|rest| {
        let is_of_name = |it: char| it.is_ascii_alphanumeric() || it == '_';
        let name = rest.trim_start_matches('{').split(|it| !is_of_name(it)).next()?;
        // In `pa$word`, the name can be a part of a password.
        (rest.starts_with('{') || !name.contains(|it: char| it.is_ascii_lowercase()))
            .then_some(name)
    });
    names.filter(|it| !it.is_empty()).collect()
}

/// Whether a field has a value that Docker sets anyway: the namespace label of a volume, or a default of
/// `update_config` or `rollback_config`.
fn is_implied(field: &FieldChangeJson) -> bool {
    let ((Some(value), None) | (None, Some(value))) = (&field.old, &field.new) else {
        return false;
    };
    match field.path.split_once("Config.") {
        _ if field.unit == Unit::Content => false,
        Some(("Update" | "Rollback", "FailureAction")) => value == "pause",
        Some(("Update" | "Rollback", "MaxFailureRatio")) => value.as_f64() == Some(0.0),
        _ => field.path.contains(".Mounts[") && field.name.ends_with(NAMESPACE_LABEL),
    }
}
