//! Compares the running and the new spec of a service, field by field.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;

use serde_json::Value;

use crate::cluster::running::RunningService;
use crate::plan::diff::compare::{Difference, compare};
use crate::plan::diff::tasks::TasksByService;
use crate::plan::diff::unknown::{self, SpecDifferences};
use crate::plan::diff::{Field, FieldNote, Keyed, Outcome, normal, place, revealed, tasks};
use crate::plan::effect::{self, FieldEffect, Row};
use crate::plan::stored_spec::as_replaced;
use crate::rollout;
use crate::source::Named;
use crate::stack::Service;
use crate::swarm::convert::IMAGE_LABEL;
use crate::swarm::env_files::EnvFilePath;
use crate::swarm::facts::ServiceFacts;
use crate::swarm::spec::ServiceSpec;
use crate::swarm::unknown::MODE;

use crate::cluster::{Cluster, Node};

/// The path of the image in the Engine API.
pub(super) const IMAGE_PATH: &str = "TaskTemplate.ContainerSpec.Image";

/// The running and the new version of a service.
#[derive(Clone, Copy)]
pub(super) struct ServicePair<'a> {
    pub(super) old: &'a RunningService,
    pub(super) new: &'a ServiceSpec,
    pub(super) facts: &'a ServiceFacts,
    /// The facts about the running version.
    pub(super) earlier: &'a ServiceFacts,
    /// The service's definition in the stack file.
    pub(super) written: Option<&'a Named<Service>>,
    pub(super) cluster: Option<&'a Cluster>,
    /// The cluster's nodes by id.
    pub(super) nodes: &'a FxHashMap<&'a str, &'a Node>,
    pub(super) listed: &'a TasksByService<'a>,
}

impl ServicePair<'_> {
    /// Returns the placement constraints of the new version.
    pub(super) fn constraints(&self) -> Vec<String> {
        constraints(self.new)
    }

    /// Returns whether the mode changes, which the manager refuses.
    pub(super) fn changes_mode(&self) -> bool {
        let is_known =
            |facts: &ServiceFacts| facts.unknown.as_ref().is_none_or(|unknown| !unknown.has(MODE));
        self.old.spec.mode.kind() != self.new.mode.kind()
            && is_known(self.facts)
            && is_known(self.earlier)
    }

    /// Returns whether the endpoint spec, which has the published ports, changes.
    pub(super) fn changes_ports(&self) -> bool {
        let before = normal::service(&self.old.spec, self.new).endpoint_spec;
        before != normal::service(self.new, self.new).endpoint_spec
    }

    /// Returns whether the known part of an unknown value changes and restarts the tasks. The specs lack such values.
    pub(super) fn restarts_for_any_value(&self) -> bool {
        let [old, new] = [self.earlier, self.facts]
            .map(|facts| facts.unknown.as_ref().map_or(&[][..], |unknown| &unknown.parts));
        if old == new {
            return false;
        }

        let before = self.before();
        let after = normal::service(self.new, self.new);
        let certain = unknown::differences(self, &before, &after).certain;
        rollout::effect(&before, &after) != rollout::EffectOnTasks::Replace
            && certain.iter().any(|it| effect_of(it) == FieldEffect::Restart)
            && before.task_template.placement == after.task_template.placement
    }

    /// Returns the running spec, normalized for comparison with the new one.
    pub(super) fn before(&self) -> ServiceSpec {
        as_replaced(&revealed(&self.old.spec, self.new), self.new, self.facts)
    }

    /// Returns the change of an image that loses its digest in the stack file, as from `app:1@sha256:…` to `app:1`. The
    /// caller has found no other difference in the image.
    pub(super) fn unpinned_image(&self) -> Option<Field> {
        // Docker adds digests to specs by itself, so read the label that has the image as the stack file wrote it.
        let [old, new] = [&self.old.spec, self.new].map(|it| it.labels.get(IMAGE_LABEL));
        let (old, new) =
            old.zip(new).filter(|(old, new)| old.contains('@') && !new.contains('@'))?;
        let difference = Difference {
            path: IMAGE_PATH.to_owned(),
            field: IMAGE_PATH.to_owned(),
            keys: Vec::new(),
            old: Some(old.as_str().into()),
            new: Some(new.as_str().into()),
            is_order: false,
        };

        // If the tag has been looked up, it points to the running image. Otherwise it may point to another.
        let is_resolved = self.new.task_template.container_spec.image.contains('@');
        let outcome = if is_resolved { Outcome::InPlace } else { Outcome::Unknown };
        Some(Field { outcome, ..self.field(difference, rollout::EffectOnTasks::Replace) })
    }

    /// Returns the changed fields, each with its effect on the tasks, and the names of the unknown
    /// values that decide whether a field changes.
    ///
    /// A difference is `open` if it depends on such a value, as from `app:1.4` to `app:${TAG}`. Its outcome is
    /// `Unknown`. The others are `certain`.
    ///
    /// Swarm decides once for the whole update whether to replace the tasks, so the outcome of a field also depends on
    /// that `overall` effect. A new constraint, for example, restarts all tasks if the image changes too, and otherwise
    /// just moves those whose nodes don't match.
    pub(super) fn fields(&self) -> (Vec<Field>, BTreeSet<String>) {
        let before = self.before();
        let after = normal::service(self.new, self.new);
        let SpecDifferences { mut certain, open, names } =
            unknown::differences(self, &before, &after);

        // A switch such as from `replicated` to `global` differs in several fields under `Mode`. Report it as a single
        // difference, at the start of the list.
        if self.changes_mode() {
            certain.retain(|it| !it.path.starts_with("Mode"));
            let mode =
                |spec: &ServiceSpec| serde_json::json!({ "Mode": spec.mode.kind().as_str() });
            certain.splice(0..0, compare(&mode(&before), &mode(&after), &effect::keyed));
        }

        // `rollout::effect` would take `app:${TAG}` for another image, and so for a restart. If there are open
        // differences and no certain one restarts the tasks, judge the certain fields as if the tasks were kept.
        let is_restart_open =
            !open.is_empty() && !certain.iter().any(|it| effect_of(it) == FieldEffect::Restart);
        let overall = if is_restart_open {
            rollout::EffectOnTasks::Keep
        } else {
            rollout::effect(&before, &after)
        };

        let mut fields: Vec<Field> =
            certain.into_iter().map(|it| self.field(it, overall)).collect();
        for difference in open {
            let field = self.field(difference, overall);
            fields.push(Field { outcome: Outcome::Unknown, note: None, ..field });
        }

        // `docker stack deploy` copies the image into a label, which would report the same change twice.
        fields.retain(|it| it.path != format!("Labels[{IMAGE_LABEL}]"));
        fields.extend(self.unknown_env_files());
        (fields, names)
    }

    /// Returns the change of a service's `env_file` list, if it involves a file that was not read, such as one that
    /// exists only at deploy time. Its variables are unknown, and so is the outcome.
    fn unknown_env_files(&self) -> Option<Field> {
        let old = self.earlier.env_files.as_ref()?;
        let new = self.facts.env_files.as_ref()?;
        let listed = |files: &[EnvFilePath]| {
            (!files.is_empty()).then(|| files.iter().map(|it| it.written.as_str()).collect())
        };
        EnvFilePath::unread_ones_differ(old, new).then(|| Field {
            span: self.written.map(|it| it.env_file.first().unwrap_or(&it.name).span()),
            path: "TaskTemplate.ContainerSpec.Env".to_owned(),
            name: "env_file".to_owned(),
            old: listed(old),
            new: listed(new),
            unit: effect::Unit::Plain,
            is_order: false,
            outcome: Outcome::Unknown,
            note: None,
        })
    }

    /// Describes a difference between the two specs for a report: its name and place in the stack file, and what it
    /// does to the tasks. `overall` is the effect of the whole update on them.
    fn field(&self, difference: Difference, overall: rollout::EffectOnTasks) -> Field {
        let row = effect::find(effect::SERVICE, &difference.field);
        let name = row.map_or_else(|| difference.path.clone(), |row| name(row, &difference));
        let (outcome, note) = self.outcome(&difference, effect_of(&difference), overall);
        Field {
            span: self.written.and_then(|written| place::of(written, &difference, &name)),
            path: difference.path,
            name,
            old: difference.old,
            new: difference.new,
            unit: row.map_or(effect::Unit::Plain, |it| it.unit),
            is_order: difference.is_order,
            outcome,
            note,
        }
    }

    /// Returns what one changed field does to the tasks, with a note if that is not obvious.
    ///
    /// `effect` is what the field would do alone. Swarm decides once for the whole update whether to replace the tasks,
    /// and `overall` is that decision. `WhereAllowed` and `KeepWhereAllowed` stand for a change of the placement.
    fn outcome(
        &self,
        difference: &Difference,
        effect: FieldEffect,
        overall: rollout::EffectOnTasks,
    ) -> (Outcome, Option<FieldNote>) {
        match effect {
            FieldEffect::Refused => (Outcome::Fails, None),
            FieldEffect::Ignored => (Outcome::Ignored, None),
            FieldEffect::InPlace => (Outcome::InPlace, None),
            FieldEffect::Scale => (Outcome::Scale, self.scaling()),
            // A job starts a new run with each update, so its tasks are never kept.
            FieldEffect::Restart if self.new.mode.is_job() => (Outcome::Restart, None),
            // If the task template differs only in its placement, Swarm keeps the tasks on matching nodes without
            // comparing their ports.
            FieldEffect::Restart if overall == rollout::EffectOnTasks::KeepWhereAllowed => {
                (Outcome::InPlace, Some(FieldNote::BesidePlacement))
            }
            FieldEffect::Restart => (Outcome::Restart, restart_note(difference)),
            // Another field, such as the image, replaces all tasks anyway.
            FieldEffect::WhereAllowed if overall == rollout::EffectOnTasks::Replace => {
                (Outcome::Restart, None)
            }
            FieldEffect::WhereAllowed => self.placement(&difference.field),
        }
    }

    fn scaling(&self) -> Option<FieldNote> {
        let deploy = self.written.and_then(|it| it.deploy.as_ref());
        deploy.is_none_or(|it| it.replicas.is_none()).then_some(FieldNote::ReplicasUnsaid)
    }

    /// Returns the effect of a change to the placement. Only constraints move tasks, and only off
    /// nodes that no longer match.
    fn placement(&self, field: &str) -> (Outcome, Option<FieldNote>) {
        // Swarm keeps a task only if its node matches, so it replaces the tasks that are still waiting for one.
        if tasks::are_all_unplaced(self) {
            return (Outcome::Restart, None);
        }
        if !field.contains("Constraints") {
            return (Outcome::InPlace, Some(FieldNote::NewTasksOnly));
        }

        let old = constraints(&self.old.spec);
        let new = constraints(self.new);
        // Removing or reordering constraints excludes no node.
        if new.iter().all(|it| old.contains(it)) {
            return (Outcome::InPlace, Some(FieldNote::NewTasksOnly));
        }
        match tasks::moved(self, &new) {
            Some(0) => (Outcome::InPlace, Some(FieldNote::NewTasksOnly)),
            Some(moved) => (Outcome::Restart, Some(FieldNote::Moves(moved))),
            None => (Outcome::Unknown, Some(FieldNote::MovesUnknown)),
        }
    }
}

/// Returns the differences between two specs of a running service. The label that repeats the image is left out.
fn differences_of_versions(old: &ServiceSpec, new: &ServiceSpec) -> Vec<Difference> {
    let [before, after] = [old, new].map(|it| json(&normal::service(it, new)));
    let image_label = format!("Labels[{IMAGE_LABEL}]");

    let mut differences = compare(&before, &after, &effect::keyed);
    differences.retain(|it| !it.is_order && it.path != image_label);
    differences
}

/// Returns the API paths of the fields in which two specs of a running service differ.
pub fn changed_paths(old: &ServiceSpec, new: &ServiceSpec) -> BTreeSet<String> {
    differences_of_versions(old, new).into_iter().map(|it| it.path).collect()
}

/// Returns the stack file's keys in which two specs of a running service differ, apart from the image.
pub(crate) fn changed_keys(old: &ServiceSpec, new: &ServiceSpec) -> Vec<String> {
    let mut differences = differences_of_versions(old, new);
    differences.retain(|it| it.path != IMAGE_PATH);
    let key = |it: &Difference| {
        effect::find(effect::SERVICE, &it.field)
            .map_or_else(|| it.path.clone(), |row| name(row, it))
    };

    let mut keys: Vec<String> = differences.iter().map(key).collect();
    keys.dedup();
    keys
}

/// Returns the effect of changing a field of a service.
pub(super) fn effect_of(it: &Difference) -> FieldEffect {
    effect::find(effect::SERVICE, &it.field).map_or(FieldEffect::Restart, |it| it.effect)
}

fn constraints(spec: &ServiceSpec) -> Vec<String> {
    let placement = spec.task_template.placement.as_ref();
    placement.map_or_default(|it| it.constraints.clone())
}

fn restart_note(it: &Difference) -> Option<FieldNote> {
    let field = it.field.as_str();
    if let (Some(value), None) | (None, Some(value)) = (&it.old, &it.new)
        && effect::is_default(field, value)
    {
        return Some(FieldNote::Default);
    }
    let of_volume = ["VolumeOptions.DriverConfig", "VolumeOptions.Labels"];
    if of_volume.iter().any(|it| field.contains(it)) {
        return Some(FieldNote::VolumeKept);
    }
    let is_label = field.starts_with("TaskTemplate.ContainerSpec.Labels");
    is_label.then_some(FieldNote::ContainerLabel)
}

pub(super) fn json(value: &impl serde::Serialize) -> Value {
    serde_json::to_value(value).unwrap_or_default()
}

/// Names a field by its keys in a stack file: `environment LOG_LEVEL`, `volumes /data read_only`.
///
/// `row` is the field's entry in the table of effects. Each `[]` in a path stands for an item of a list or map,
/// and `difference.keys` has the keys of those items in order, such as the `/data` of a mount.
pub(super) fn name(row: &Row, difference: &Difference) -> String {
    let path = difference.field.as_str();
    let mut words = vec![row.name.to_owned()];
    let mut keys = difference.keys.iter();
    let keys_in_row = row.field.matches("[]").count();
    words.extend(keys.by_ref().take(keys_in_row).cloned());

    // The row names only the start of the path. Each further level adds a word.
    let mut rest = path.get(row.field.len()..).unwrap_or_default();
    let mut parent = "";
    while !rest.is_empty() {
        if let Some(after_brackets) = rest.strip_prefix("[]") {
            let list = &path[..path.len() - rest.len()];
            let key = keys.next();
            // An item of a plain list is its own key, and is shown as the value instead.
            if !matches!(effect::keyed(list), Some(Keyed::Words)) {
                words.extend(key.cloned());
            }
            rest = after_brackets;
        } else {
            let (level, deeper) = split_first_level(rest);
            words.push(key_of_level(parent, level));
            parent = level;
            rest = deeper;
        }
    }

    words.retain(|word| !word.is_empty());
    // The key of an item can contain dots, as that of a label does, so spaces separate the words if there is one.
    let has_keys = keys_in_row > 0 || !difference.keys.is_empty();
    words.join(if has_keys { " " } else { "." })
}

/// Splits `.DriverConfig.Options[]` into `DriverConfig` and `.Options[]`.
fn split_first_level(path: &str) -> (&str, &str) {
    let path = path.trim_start_matches('.');
    path.split_at(path.find(['.', '[']).unwrap_or(path.len()))
}

/// Returns the stack file's key for the field `level` of the Engine API's `parent`.
fn key_of_level(parent: &str, level: &str) -> String {
    match (parent, level) {
        ("DriverConfig", "Name") => "driver".to_owned(),
        ("DriverConfig", "Options") => "driver_opts".to_owned(),
        _ => stack_file_key(level),
    }
}

/// Converts a field name of the Engine API to its key in a stack file. Returns an empty string for
/// a nesting level that stack files do not have.
///
/// Most names only change to snake case, as `Source` does to `source`. The table has the exceptions. Reports use
/// the result to name a changed field as the user wrote it.
fn stack_file_key(name: &str) -> String {
    let irregular_keys = [
        ("VolumeOptions", ""),
        ("DriverConfig", ""),
        ("BindOptions", ""),
        ("TmpfsOptions", ""),
        ("File", ""),
        ("Spread", ""),
        ("SpreadDescriptor", ""),
        ("SecretName", ""),
        ("ConfigName", ""),
        ("UID", "uid"),
        ("GID", "gid"),
        ("DiscreteResourceSpec", ""),
        ("DNSConfig", "dns"),
        ("ReadOnly", "read_only"),
        ("Groups", "group_add"),
        ("SELinuxContext", "selinux_context"),
        ("IPAM", "ipam"),
        ("EnableIPv6", "enable_ipv6"),
    ];
    if let Some((_, word)) = irregular_keys.iter().find(|(field, _)| *field == name) {
        return (*word).to_owned();
    }

    let mut text = String::new();
    for c in name.chars() {
        if c.is_ascii_uppercase() && !text.is_empty() {
            text.push('_');
        }
        text.push(c.to_ascii_lowercase());
    }
    text
}
