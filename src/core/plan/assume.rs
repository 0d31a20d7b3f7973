//! Gives unknown values the values that run now, so that a comparison invents no change.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::cluster::running::{Content, DeployedState, RunningObject, belongs_to_stack};
use crate::plan::stored_spec::comparable;
use crate::stack::placeholder::Placeholders;
use crate::swarm::convert::id_of;
use crate::swarm::spec::{Data, ServiceSpec, Specs};
use crate::swarm::unknown::{ServiceUnknowns, UnknownSpecPart, fill, is_within, may_equal};

/// Fills in unknown values in `specs` from the `running` swarm, where they can equal the values that run.
///
/// For example, the file has `image: app:${TAG}`, the value of `TAG` is unknown, and `app:1.4` runs. Comparing
/// the two texts would predict a restart that may never happen, so the spec gets `app:1.4`.
///
/// `placeholders` has the variables with unknown values, and `namespace` is the name of the stack.
pub fn assume(
    specs: &mut Specs,
    placeholders: &Placeholders,
    running: &DeployedState,
    namespace: &str,
) {
    if placeholders.is_empty() {
        return;
    }

    let secrets = specs.secrets.iter_mut().map(|it| (&mut it.name, &it.data));
    let renamed_secrets =
        name_versions(secrets.collect(), &running.secrets, placeholders, namespace);
    let configs = specs.configs.iter_mut().map(|it| (&mut it.name, &it.data));
    let renamed_configs =
        name_versions(configs.collect(), &running.configs, placeholders, namespace);
    assume_networks(specs, placeholders, running, namespace);

    for spec in specs.services.values_mut() {
        // References must follow the secrets and configs that were named as new versions.
        let container = &mut spec.task_template.container_spec;
        for secret in &mut container.secrets {
            rename(&mut secret.name, &renamed_secrets);
        }
        for config in &mut container.configs {
            rename(&mut config.name, &renamed_configs);
        }

        // A new service has no values to take over, and one without unknown values needs none.
        let Some(old) = running.services.get(&spec.name) else { continue };
        let facts = specs.facts.entry(spec);
        let Some(written) = facts.unknown.clone() else { continue };
        let old_unknown = running.facts.of(&old.spec).unknown.clone().unwrap_or_default();
        if let Some((assumed, rest)) = assume_service(spec, &written, &old.spec, &old_unknown) {
            facts.unknown = Some(rest);
            let written_spec = std::mem::replace(spec, assumed);
            // The diff needs the original to report which fields depend on unknown values.
            facts.written = Some(Box::new((written_spec, written)));
        }
    }
}

/// Hashes the possible secrets that [`assume`] has copied from running services into the `assumed` specs, because a
/// report must not print them.
///
/// `revealed` is the swarm that they came from, and `hashed` is the same swarm with hashes for its possible secrets.
/// `written` has the specs as the stack files give them.
pub fn hash_assumed_values(
    assumed: &mut Specs,
    written: &Specs,
    revealed: &DeployedState,
    hashed: &DeployedState,
) {
    for (key, spec) in &mut assumed.services {
        let services = revealed.services.get(&spec.name).zip(hashed.services.get(&spec.name));
        let Some((revealed, hashed)) = services else { continue };
        let [mut revealed, mut hashed] = [revealed, hashed].map(|it| to_json(&it.spec));
        let mut written = to_json(&written.services.get(key));

        // Hashing changes only the text of strings, so both specs list them in the same order.
        let mut replacements: BTreeMap<_, _> =
            strings(&mut revealed).into_iter().zip(strings(&mut hashed)).collect();
        replacements.retain(|plain, hash| **plain != **hash);
        // A string that the files have too was not copied from the swarm.
        for text in strings(&mut written) {
            replacements.remove(&text);
        }

        let mut json = to_json(spec);
        for text in strings(&mut json) {
            if let Some(hash) = replacements.get(&text) {
                text.clone_from(hash);
            }
        }
        // The JSON was a spec, and only its strings have changed.
        *spec = serde_json::from_value(json).unwrap_or_default();
    }
}

/// Returns all strings of a JSON value, in order.
fn strings(value: &mut Value) -> Vec<&mut String> {
    match value {
        Value::String(text) => vec![text],
        Value::Array(items) => items.iter_mut().flat_map(strings).collect(),
        Value::Object(fields) => fields.values_mut().flat_map(strings).collect(),
        _ => Vec::new(),
    }
}

fn rename(name: &mut String, new_names: &BTreeMap<String, String>) {
    if let Some(new) = new_names.get(name) {
        name.clone_from(new);
    }
}

/// Names the secrets or configs whose names have unknown parts. One with the content of a running
/// version is that version. One with other content is a new version: that is what the variable is for.
/// Returns the names of the new versions by their written names.
///
/// For example, `site_${VERSION}` becomes the running `site_3` if their content may be the same.
fn name_versions(
    objects: Vec<(&mut String, &Data)>,
    running: &BTreeMap<String, RunningObject>,
    names: &Placeholders,
    namespace: &str,
) -> BTreeMap<String, String> {
    let mut renewed = BTreeMap::new();
    let declared_names: Vec<String> = objects.iter().map(|(name, _)| String::clone(name)).collect();

    for (name, data) in objects.into_iter().filter(|(name, _)| names.occur_in(name)) {
        let is_version = |(other, object): &(&String, &RunningObject)| {
            if *other == name {
                return true;
            }
            // A running object is no candidate if the file declares it separately, or if another one has
            // exactly the written name.
            let is_free = !declared_names.contains(other) && !running.contains_key(name.as_str());
            is_free && belongs_to_stack(&object.labels, namespace) && names.may_equal(name, other)
        };
        let versions: Vec<_> = running.iter().filter(is_version).collect();

        let content = Content::of(data);
        let same_version = versions.iter().rfind(|(_, old)| may_be_same(&old.content, &content));
        if let Some((running_name, _)) = same_version {
            name.clone_from(running_name);
        } else if !versions.is_empty() {
            // The content differs from every running version. Without any such version, the written name stays.
            let new_name = names.renewed(name);
            let written_name = std::mem::replace(name, new_name.clone());
            renewed.insert(written_name, new_name);
        }
    }

    renewed
}

/// Whether two contents are equal, or cannot be compared.
fn may_be_same(old: &Content, new: &Content) -> bool {
    match (old, new) {
        (Content::Hash(old, _), Content::Hash(new, _)) => old == new,
        _ => true,
    }
}

/// Fills in the unknown values of each network from the existing network that it may be.
///
/// For example, with `name: backend_${STAGE}`, the stack's existing `backend_prod` is taken to be that network.
/// Otherwise, a diff would show a new network in every deploy. `namespace` is the name of the stack.
fn assume_networks(
    specs: &mut Specs,
    placeholders: &Placeholders,
    running: &DeployedState,
    namespace: &str,
) {
    let written = std::mem::take(&mut specs.networks);
    for (name, mut spec) in written.clone() {
        let mut existing = running.networks.values().map(|it| &it.spec);
        let old = existing.find(|old| {
            // An existing network is no candidate if the file declares it separately, or if another one has exactly
            // the written name.
            let is_candidate =
                !written.contains_key(&old.name) && !running.networks.contains_key(&name);
            let may_be_same_network = || {
                belongs_to_stack(&old.labels, namespace) && placeholders.may_equal(&name, &old.name)
            };
            old.name == name || (is_candidate && may_be_same_network())
        });

        if let Some(old) = old {
            // `fill` works on JSON, so that it reaches every field, including the name.
            let mut json = to_json(&spec);
            fill(&mut json, &to_json(old), placeholders);
            spec = serde_json::from_value(json).unwrap_or(spec);
        }
        specs.networks.insert(spec.name.clone(), spec);
    }
}

/// Fills in the unknown values of `spec` from the running spec `old`, so that they don't count as changes.
///
/// For example, `replicas: ${COUNT}` becomes 3 if the service has three replicas now. `written` and `old_unknown`
/// describe the unknown values of the two specs. Returns the filled spec and what is still unknown, or `None` if
/// nothing could be filled in.
fn assume_service(
    spec: &ServiceSpec,
    written: &ServiceUnknowns,
    old: &ServiceSpec,
    old_unknown: &ServiceUnknowns,
) -> Option<(ServiceSpec, ServiceUnknowns)> {
    let names = written.names.and(&old_unknown.names);
    let before = to_json(spec);
    // Normalize the running spec, so that what the Engine has added, such as a digest, doesn't hinder a match.
    let old = to_json(&comparable(old, spec));
    let mut json = before.clone();
    // Free text, such as an image, still has its `${NAME}` in the spec. Other unknown values, such as
    // `replicas`, were taken out of it, and are in `written.parts`.
    fill(&mut json, &old, &names);

    // A part stays unknown in two cases: the old spec comes from a stack file in which it is unknown too, or
    // `assume_part` finds that it can't have the old value.
    let mut still_unknown = Vec::new();
    for part in &written.parts {
        // A part is either a field, such as `replicas`, or an item of a list, such as a port. A field is recognized by
        // its JSON pointer. All items of a list share one pointer, so an item must be equal as a whole.
        let was_field_unknown = !part.is_item && old_unknown.has(part.pointer);
        let was_unknown = was_field_unknown || old_unknown.parts.contains(part);
        if was_unknown || !assume_part(part, &old, &names, &mut json) {
            still_unknown.push(part.clone());
        }
    }

    if json == before && still_unknown == written.parts {
        return None;
    }

    let mut spec: ServiceSpec = serde_json::from_value(json).ok()?;
    // The manager refuses a reference without an ID, and the compared form has none.
    let container = &mut spec.task_template.container_spec;
    container.secrets.iter_mut().for_each(|it| it.id = id_of(&it.name));
    container.configs.iter_mut().for_each(|it| it.id = id_of(&it.name));
    Some((spec, ServiceUnknowns { parts: still_unknown, ..written.clone() }))
}

/// Fills in a `part` of the new spec `json` whose value is unknown, such as `replicas: ${COUNT}`, from the running spec
/// `old`. Returns `false` if no value of the unknown variables in `names` makes the two equal.
fn assume_part(
    part: &UnknownSpecPart,
    old: &Value,
    names: &Placeholders,
    json: &mut Value,
) -> bool {
    let value = old.pointer(part.pointer);
    if part.is_item {
        return assume_item(part, items(value), names, json);
    }

    // The new spec omits its unknown fields, so it already matches a running one that lacks this field.
    let Some(value) = value else { return true };
    let is_possible = may_equal(&part.value, value, names);
    if is_possible {
        part.put(value.clone(), json);
    }
    is_possible
}

/// Fills in a list item with an unknown value, such as the port `${PORT}:80`, from the `old_items` of the running spec.
/// `json` is the new spec, which omits that item. Returns `false` if it can't be any of the old ones.
fn assume_item(
    part: &UnknownSpecPart,
    old_items: &[Value],
    names: &Placeholders,
    json: &mut Value,
) -> bool {
    // An old item that the new spec already has is no candidate. `is_within` ignores the fields that Docker adds.
    let new_items = items(json.pointer(part.pointer));
    let mut unmatched =
        old_items.iter().filter(|old| !new_items.iter().any(|new| is_within(new, old)));
    let Some(item) = unmatched.find(|old| may_equal(&part.value, old, names)) else { return false };

    part.put(item.clone(), json);
    // Restore the old order, because a reordered list would count as a change.
    if let Some(Value::Array(new_items)) = json.pointer_mut(part.pointer) {
        new_items.sort_by_key(|new| old_items.iter().position(|old| is_within(new, old)));
    }
    true
}

fn to_json(value: &impl serde::Serialize) -> Value {
    serde_json::to_value(value).unwrap_or_default()
}

fn items(list: Option<&Value>) -> &[Value] {
    list.and_then(Value::as_array).map_or(&[], Vec::as_slice)
}
