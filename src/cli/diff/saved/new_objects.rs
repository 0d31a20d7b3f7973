//! What a deploy sends for the objects that it creates. The changes only name these, so the saved hash covers the rest.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome};
use swarm_plan_core::swarm::spec::{Data, ServiceSpec, Specs};

/// The field that a change gets in the unmasked document, which is never saved or printed.
const FIELD: &str = "sent";

/// The parts of a new object. Each is `None` if it depends on something that only the deploy knows.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct SentParts {
    /// The data of a config or a secret, in base64.
    pub content: Option<Value>,
    /// The rest of its spec.
    pub settings: Option<Value>,
}

/// The parts for each change of each step of one deploy.
pub(in crate::cli::diff) struct NewObjects(Vec<Vec<SentParts>>);

impl NewObjects {
    pub(in crate::cli::diff) fn of(diff: &Diff) -> Self {
        let of_step =
            |changes: &[Change]| changes.iter().map(|it| sent_parts(it, diff.specs)).collect();
        Self(diff.steps.iter().map(|it| of_step(&it.changes)).collect())
    }

    /// Adds the parts to the changes in the JSON `document` of the same deploy.
    pub(super) fn add_to(self, document: &mut Value) {
        for (step, all_parts) in items(document, "steps").zip(self.0) {
            for (change, parts) in items(step, "changes").zip(all_parts) {
                change[FIELD] = json!(parts);
            }
        }
    }
}

/// Returns the items of the list under a `key` of a JSON object.
pub(super) fn items<'a>(object: &'a mut Value, key: &str) -> impl Iterator<Item = &'a mut Value> {
    object.get_mut(key).and_then(Value::as_array_mut).into_iter().flatten()
}

/// Returns the content and the settings that a deploy sends for the object that a `change` creates. The saved changes
/// only name that object, so their hash covers these parts. A part with an unknown value is left out.
fn sent_parts(change: &Change, specs: &Specs) -> SentParts {
    // If a socket proxy hides the list of these objects, the outcome is unknown, and the object may be new. An existing
    // config or secret can have an unknown outcome too, but its change then lists fields.
    let may_be_new = change.outcome == Outcome::Unknown && change.fields.is_empty();
    if change.outcome != Outcome::Create && !may_be_new {
        return SentParts::default();
    }

    let name = &change.name;
    let (data, settings) = match change.object {
        Object::Config => {
            let spec = specs.configs.iter().find(|it| it.name == *name);
            spec.map(|it| (&it.data, json!([it.labels, it.templating]))).unzip()
        }
        Object::Secret => {
            let spec = specs.secrets.iter().find(|it| it.name == *name);
            spec.map(|it| (&it.data, json!([it.labels, it.templating, it.driver]))).unzip()
        }
        Object::Network => (None, specs.networks.get(name).map(|it| json!(it))),
        Object::Service => {
            let spec = change.key.as_ref().and_then(|it| specs.services.get(it));
            let created = spec.filter(|_| change.outcome == Outcome::Create);
            (None, created.and_then(|it| service_settings(it, specs)))
        }
    };

    SentParts {
        content: data.filter(|it| **it != Data::unknown()).map(|it| json!(it)),
        settings: settings.filter(|it| !has_unknown_text(it, specs)),
    }
}

/// Returns the spec of a new service as JSON, for the hash that `diff --output` saves and `diff --check` verifies.
/// Returns `None` if the spec is incomplete, because one of its values is known only to the deploy.
fn service_settings(spec: &ServiceSpec, specs: &Specs) -> Option<Value> {
    if specs.facts.of(spec).as_written().is_some_and(|it| !it.parts.is_empty()) {
        return None;
    }

    // A registry adds the digest and the platforms, and only one of those two runs might ask it. The image still
    // counts, because a label has it as it is written.
    let mut settings = json!(spec);
    for (parent, key) in
        [("/TaskTemplate/ContainerSpec", "Image"), ("/TaskTemplate/Placement", "Platforms")]
    {
        if let Some(Value::Object(fields)) = settings.pointer_mut(parent) {
            fields.shift_remove(key);
        }
    }
    Some(settings)
}

/// Whether some `settings` have the placeholder of an unknown variable. All services of a stack share the placeholders.
fn has_unknown_text(settings: &Value, specs: &Specs) -> bool {
    let unknowns = specs.services.values().find_map(|it| specs.facts.of(it).as_written());
    unknowns.is_some_and(|it| it.names.occur_in(&settings.to_string()))
}
