//! Diffs networks, secrets and configs, which Docker creates, leaves unchanged or rejects.

use rustc_hash::FxHashMap;
use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::cluster::running::{Content, RunningNetwork, RunningObject, belongs_to_stack};
use crate::plan::diff::compare::{Difference, compare};
use crate::plan::diff::reveal::reveal;
use crate::plan::diff::services::{self, name};
use crate::plan::diff::steps::problems;
use crate::plan::diff::users::users;
use crate::plan::diff::{
    Change, DiffStep, Field, FieldNote, Object, Outcome, Remark, Request, Stage, normal,
};
use crate::plan::effect::{self, FieldEffect, Row, Unit};
use crate::source::{Named, Span};
use crate::stack::model::{Text, text};
use crate::stack::{self, FileObject};
use crate::swarm::spec::{Driver, Map};
use crate::swarm::validate::{self, SpecRefusal};
use crate::value::namespace::Namespace;

/// Selects secrets or configs, which are compared in the same way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum DataKind {
    Secret,
    Config,
}

/// The fields that a deploy sends for a secret or config.
struct SentObject<'a> {
    name: &'a str,
    labels: &'a Map,
    content: Content,
    driver: Option<&'a Driver>,
    templating: Option<&'a Driver>,
    refusal: Option<SpecRefusal>,
}

/// Returns what the deploy does with each network of the stack: it keeps or creates it, or fails.
pub(super) fn networks(request: &Request) -> Vec<Change> {
    // Reversed, so that the first of several networks with the same name wins.
    let written = request.stack.networks.iter().rev();
    let spans: FxHashMap<String, Span> = written
        .map(|it| (real_name(request, it, it.value.name.as_ref()), it.name.place.span))
        .collect();

    let mut changes = Vec::new();
    for (name, spec) in &request.specs.networks {
        let span = spans.get(name).copied();
        let change = |outcome| Change { span, ..Change::of(Object::Network, name, outcome) };
        let failed = |reason: String| {
            let prefix = "Error response from daemon";
            let text = format!("failed to create network {name}: {prefix}: {reason}");
            change(Outcome::Fails).with_message(Some(text.into()))
        };

        let refusal = request.first_certain(validate::network(spec), &spec.name, &spec.labels);
        changes.push(match (request.running.networks.get(name), refusal) {
            // Docker looks only for networks with the stack's label, and never updates them.
            (Some(existing), _) if belongs_to_stack(&existing.spec.labels, request.name) => {
                let fields = network_fields(existing, spec, span);
                Change { fields, ..change(Outcome::None) }.with_worst_outcome()
            }
            // Without that label, as after `docker network create`, Docker tries to create it again.
            (Some(_), _) => failed(format!("network with name {name} already exists")),
            (None, Some(refusal)) => failed(refusal.to_string()),
            // The list of networks could not be read, so this one may exist after all.
            (None, None) if request.running.unreadable_lists.networks => {
                Change { remarks: vec![Remark::UnseenNetwork], ..change(Outcome::Unknown) }
            }
            (None, None) => change(Outcome::Create),
        });
    }
    changes
}

/// Returns the fields in which an existing network differs from the stack file. Each gets a note that the change has no
/// effect, because Docker never updates a network.
fn network_fields(
    old: &RunningNetwork,
    new: &crate::swarm::spec::NetworkSpec,
    span: Option<Span>,
) -> Vec<Field> {
    let mut spec = old.spec.clone();
    let has_addresses = spec.ipam.as_ref().is_some_and(|it| it.config.is_some());
    // A network that is only known from an earlier stack file has no ID.
    let is_in_real_swarm = !old.id.is_empty();
    if is_in_real_swarm && !has_addresses {
        // The Engine has not allocated a subnet yet, so assume that it will use the configured one.
        spec.ipam.clone_from(&new.ipam);
    }

    let before = services::json(&normal::network(&spec, new));
    let after = services::json(&normal::network(new, new));
    // A snapshot stores some values as hashes. `reveal` restores those that are unchanged.
    let all = compare(&reveal(&before, &after), &after, &effect::keyed).into_iter();
    let all = all.map(|it| field(effect::NETWORK, it, span));
    all.map(|it| Field { note: Some(FieldNote::NetworkKept), ..it }).collect()
}

/// Returns what the deploy does with each of the stack's secrets, or each of its configs, sorted by name.
///
/// Most changes come from the specs. An object whose `file` can't be read has no spec, so its failure comes from
/// the problems that were found while loading the stack.
pub(super) fn changes(request: &Request, kind: DataKind) -> Vec<Change> {
    let (stage, written) = of_stack(request, kind);
    let full_name = |it: &Named<FileObject>| real_name(request, it, it.value.name.as_ref());
    // Reversed, so that the first of several objects with the same name wins.
    let by_name: FxHashMap<String, &Named<FileObject>> =
        written.iter().rev().map(|it| (full_name(it), it)).collect();

    let sent = sent_objects(request, kind);
    let mut changes: Vec<Change> = sent
        .iter()
        .map(|object| object_change(request, kind, object, by_name.get(object.name).copied()))
        .collect();

    // Each object whose file cannot be read fails.
    for problem in problems(request.stack, stage) {
        let stack::StackProblemDetails::FileUnreadable { path, .. } = &problem.fact else {
            continue;
        };
        for object in written.iter().filter(|it| text(it.file.as_ref()) == path) {
            let refused = Change::of(kind.object(), &full_name(object), Outcome::Fails);
            let refused = refused.with_message(problem.answer());
            let key = Some(object.name.value.clone());
            let span = Some(problem.span);
            changes.push(Change { key, span, ..refused });
        }
    }

    // Objects that share a file each have a problem, so the loop above can add one several times.
    changes.sort_by(|a, b| a.name.cmp(&b.name));
    changes.dedup_by(|a, b| a.name == b.name);
    changes
}

/// Returns what the deploy does with one secret or config. `written` is its entry in the stack file.
///
/// A new object is created. Of an existing one, Swarm updates only the labels, so editing the file of a config
/// without giving it a new `name` makes the deploy fail.
fn object_change(
    request: &Request,
    kind: DataKind,
    sent: &SentObject,
    written: Option<&Named<FileObject>>,
) -> Change {
    let object = kind.object();
    let base = Change {
        key: written.map(|it| it.name.value.clone()),
        span: written
            .map(|entry| entry.file.as_ref().map_or(entry.name.place, |file| file.place).span),
        ..Change::of(object, sent.name, Outcome::Create)
    };
    let daemon_error = |verb: &str, reason: &str| {
        let name = sent.name;
        let word = object.word();
        let text = format!("failed to {verb} {word} {name}: Error response from daemon: {reason}");
        Some(text.into())
    };

    let Some(old) = kind.running(request).get(sent.name) else {
        // Access to the list of these objects was denied, so this one may exist after all.
        if kind.is_unseen(request) {
            return Change { outcome: Outcome::Unknown, remarks: vec![Remark::Unseen], ..base };
        }
        let Some(refusal) = &sent.refusal else {
            // Some tools append a hash of the content to the name, so the object may exist under that name.
            let twin = same_content_remark(request, kind, sent, written);
            return Change { remarks: twin.into_iter().collect(), ..base };
        };
        let message = daemon_error("create", &refusal.to_string());
        return Change { outcome: Outcome::Fails, ..base }.with_message(message);
    };

    // The object exists. Its outcome is the worst one among the changed fields: Swarm updates labels, and refuses other
    // changes.
    let mut change =
        Change { fields: object_fields(old, sent, base.span), ..base }.with_worst_outcome();
    // `Unknown` gets the message too: it is what Docker prints if the content turns out to differ.
    if change.outcome >= Outcome::Unknown {
        let reason = "rpc error: code = InvalidArgument desc = only updates to Labels are allowed";
        change = change.with_message(daemon_error("update", reason));
        change.remarks.extend(users_remark(request, &change));
    }

    // Docker finds the object by name alone, so the update gives one from elsewhere this stack's label.
    if !belongs_to_stack(&old.labels, request.name) {
        change.remarks.push(Remark::TakenOver);
    }
    change
}

/// Adapts the `steps` to a wrapper such as `docker-sdp`, which might give each edited secret and config a new name.
/// Docker then accepts the object, and restarts the services that use it.
pub(super) fn allow_for_renames(request: &Request, steps: &mut [DiffStep]) {
    let mut restarted = BTreeSet::new();
    // The services come after the secrets and configs.
    for change in steps.iter_mut().flat_map(|it| &mut it.changes) {
        let is_edit = |it: &&mut Field| it.unit == Unit::Content && it.outcome == Outcome::Fails;
        if let Some(content) = change.fields.iter_mut().find(is_edit) {
            content.outcome = Outcome::Unknown;
            change.outcome = Outcome::Unknown;
            change.message = None;
            restarted.extend(users(
                request.specs.services.values(),
                change.object,
                &[&change.name],
            ));
        } else if change.object == Object::Service && restarted.contains(&change.name) {
            change.outcome = change.outcome.max(Outcome::Unknown);
        }
    }
}

/// Lists the services that use an object whose content changes, before or after the deploy.
fn users_remark(request: &Request, change: &Change) -> Option<Remark> {
    let running = request.running.services.values().map(|it| &it.spec);
    let all = running.chain(request.specs.services.values());
    let services = users(all, change.object, &[&change.name]);
    (!services.is_empty() && !change.is_unread()).then_some(Remark::UsedBy { services })
}

/// Returns a remark if a secret or config that seems new already exists in the stack under another name, which contains
/// its key in the stack file. Some tools append a hash of the content to each name during the deploy.
fn same_content_remark(
    request: &Request,
    kind: DataKind,
    sent: &SentObject,
    written: Option<&Named<FileObject>>,
) -> Option<Remark> {
    let (key, Content::Hash(hash, _)) = (&written?.name.value, &sent.content) else { return None };
    let is_twin = |(name, it): &(&String, &RunningObject)| {
        let is_same = match &it.content {
            Content::Hash(other, _) => other == hash,
            // The Engine never returns the content of a secret, so look for a shortened hash in its name.
            _ => name.ends_with(&hash[..8]),
        };
        is_same && name.contains(key.as_str()) && belongs_to_stack(&it.labels, request.name)
    };

    let (name, _) = kind.running(request).iter().find(is_twin)?;
    Some(Remark::SameContent { name: name.clone() })
}

/// Returns the changed fields of a secret or config, starting with its content.
fn object_fields(old: &RunningObject, new: &SentObject, span: Option<Span>) -> Vec<Field> {
    let driver = |it: Option<&Driver>| it.map(services::json);
    let before = json!({ "Labels": old.labels, "Driver": driver(old.driver.as_ref()),
        "Templating": driver(old.templating.as_ref()) });
    let after = json!({ "Labels": new.labels, "Driver": driver(new.driver),
        "Templating": driver(new.templating) });

    let mut fields = Vec::from_iter(content_field(&old.content, &new.content, span));
    // A snapshot stores some values as hashes. `reveal` restores those that are unchanged.
    for difference in compare(&reveal(&before, &after), &after, &effect::keyed) {
        let mut field = field(effect::OBJECT, difference, span);
        // Swarm updates only the labels. The note tells the user why another change has no effect.
        if field.outcome == Outcome::Ignored {
            field.note = Some(FieldNote::ObjectKept);
        }
        fields.push(field);
    }
    fields
}

/// Returns the field for the content of a secret or config, if it changes or may change.
fn content_field(old: &Content, new: &Content, span: Option<Span>) -> Option<Field> {
    let (outcome, note) = match (old, new) {
        // A secret from a driver has no content to compare.
        (_, Content::None) => return None,
        (Content::Hash(old, _), Content::Hash(new, _)) if old == new => return None,
        (Content::Unknown, _) | (_, Content::Unknown) => {
            (Outcome::Unknown, Some(FieldNote::ContentUnknown))
        }
        // Swarm refuses to change the content of an existing secret or config.
        _ => (Outcome::Fails, None),
    };

    Some(Field {
        path: "Data".to_owned(),
        name: "content".to_owned(),
        old: shown(old),
        new: shown(new),
        unit: Unit::Content,
        is_order: false,
        outcome,
        note,
        span,
    })
}

/// Returns the hash and size of the content, for display.
fn shown(content: &Content) -> Option<Value> {
    match content {
        Content::Hash(hash, size) => Some(json!({ "sha256": hash, "bytes": size })),
        Content::Unknown | Content::None => None,
    }
}

/// Describes a difference in a network, secret or config for a report. `table` gives each field of the Engine API its
/// name in a stack file, and says whether Docker applies, refuses or ignores a change of it.
fn field(table: &'static [Row], difference: Difference, span: Option<Span>) -> Field {
    let row = effect::find(table, &difference.field);
    let outcome = match row.map(|it| it.effect) {
        Some(FieldEffect::InPlace) => Outcome::InPlace,
        Some(FieldEffect::Refused) => Outcome::Fails,
        _ => Outcome::Ignored,
    };

    Field {
        name: row.map_or_else(|| difference.path.clone(), |row| name(row, &difference)),
        unit: row.map_or(Unit::Plain, |it| it.unit),
        path: difference.path,
        old: difference.old,
        new: difference.new,
        is_order: difference.is_order,
        outcome,
        note: None,
        span,
    }
}

/// Returns the full names of the stack's secrets and configs, including those whose file is
/// unreadable and that therefore have no spec.
pub(super) fn unreadable(request: &Request) -> BTreeSet<(Object, String)> {
    let mut found = BTreeSet::new();
    for kind in [DataKind::Secret, DataKind::Config] {
        let failed = changes(request, kind).into_iter();
        found.extend(failed.map(|it| (it.object, it.name)));
    }
    found
}

/// Returns the secrets or configs that the deploy sends, in a form that is common to both.
///
/// The Engine API has a type for each, but a deploy treats them alike. `refusal` is the manager's first objection
/// to the object, such as an invalid name, unless that depends on a value that is unknown here.
fn sent_objects<'a>(request: &Request<'a>, kind: DataKind) -> Vec<SentObject<'a>> {
    match kind {
        DataKind::Secret => (request.specs.secrets.iter())
            .map(|it| SentObject {
                name: &it.name,
                labels: &it.labels,
                // The driver supplies the value, so there is no content to compare.
                content: match it.driver {
                    Some(_) => Content::None,
                    None => Content::of(&it.data),
                },
                driver: it.driver.as_ref(),
                templating: it.templating.as_ref(),
                refusal: request.first_certain(validate::secret(it), &it.name, &it.labels),
            })
            .collect(),
        DataKind::Config => (request.specs.configs.iter())
            .map(|it| SentObject {
                name: &it.name,
                labels: &it.labels,
                content: Content::of(&it.data),
                driver: None,
                templating: it.templating.as_ref(),
                refusal: request.first_certain(validate::config(it), &it.name, &it.labels),
            })
            .collect(),
    }
}

fn of_stack<'a>(request: &Request<'a>, kind: DataKind) -> (Stage, &'a [Named<FileObject>]) {
    match kind {
        DataKind::Secret => (Stage::Secrets, &request.stack.secrets),
        DataKind::Config => (Stage::Configs, &request.stack.configs),
    }
}

impl DataKind {
    fn object(self) -> Object {
        match self {
            Self::Secret => Object::Secret,
            Self::Config => Object::Config,
        }
    }

    /// Whether access to the list of these objects was denied.
    fn is_unseen(self, request: &Request) -> bool {
        match self {
            Self::Secret => request.running.unreadable_lists.secrets,
            Self::Config => request.running.unreadable_lists.configs,
        }
    }

    fn running<'a>(self, request: &Request<'a>) -> &'a BTreeMap<String, RunningObject> {
        match self {
            Self::Secret => &request.running.secrets,
            Self::Config => &request.running.configs,
        }
    }
}

fn real_name<T>(request: &Request, it: &Named<T>, own: Option<&Text>) -> String {
    match text(own) {
        "" => Namespace(request.name).qualify(&it.name.value),
        name => name.to_owned(),
    }
}
