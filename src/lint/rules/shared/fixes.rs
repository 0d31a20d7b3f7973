//! Fixes that rules share.

use swarm_plan_core::source::{Named, SourceId, Span};
use swarm_plan_core::stack::neighborhood::NeighborKey;
use swarm_plan_core::stack::neighbors::{NeighborService, NeighborStack};
use swarm_plan_core::stack::{Object, Service, Stack, StackProblemDetails};
use swarm_plan_core::yaml::{Correction, Value};

use crate::rules::framework::diagnostic::{Edit, Fix, TreeChange};
use crate::rules::framework::edit::{Patch, YamlCursor, YamlFragment};
use crate::rules::framework::rule::{RuleContext, Surroundings};

/// Converts the repair of a typing slip to a fix, which is unsafe because the repair is a guess. `value` is what it
/// changes in the tree, or `None` if the file does not parse.
pub(crate) fn correction_fix(correction: &Correction, value: Option<Span>) -> Option<Fix> {
    let edit = |(span, with): &(Span, String)| Edit { span: *span, replacement: with.clone() };
    let edits = correction.edits.iter().map(edit).collect();
    let changes = value.into_iter().map(|span| TreeChange { span, adds: None }).collect();
    Patch::risky(Some(Patch { edits, changes }), &correction.title)
}

/// Removes `version` from all files together, because their versions must match. Without it, Docker
/// uses the newest format.
pub(crate) fn drop_version(context: &RuleContext) -> Option<Patch> {
    let versions = context.tops().filter_map(|it| it.child("version"));
    let patches: Vec<_> = versions.map(|it| it.remove()).collect();
    let (first, others) = patches.split_first()?;
    others.iter().try_fold(first.clone()?, |all, it| all.and(it.clone()?))
}

/// Returns the edit that declares the object `name` in a top-level `section` of the file `source`, such as `volumes`.
/// Secrets, configs and [shared networks](is_shared_network) are declared as external.
pub(crate) fn declare(
    context: &RuleContext,
    source: SourceId,
    section: &str,
    name: &str,
) -> Option<Patch> {
    let external = || {
        YamlFragment::Map(vec![("external".to_owned(), YamlFragment::Inline("true".to_owned()))])
    };
    let value = match section {
        "secrets" | "configs" => external(),
        "networks" if is_shared_network(name, context) => external(),
        _ => YamlFragment::Inline("{}".to_owned()),
    };
    // The Compose schema has only these characters for the names of top-level objects.
    let is_allowed = |it: char| it.is_ascii_alphanumeric() || "._-".contains(it);
    if name.is_empty() || !name.chars().all(is_allowed) {
        return None;
    }
    // A deploy can join files, as with `-c <(cat common.yml stack.yml)`, and the result must not repeat the section.
    let mut joined = context.stack().into_iter().flat_map(|it| it.files_joined_with(source));
    if joined.any(|it| it.document.root.get(section).is_some()) {
        return None;
    }
    context.top(source)?.insert(&[section, name], value)
}

/// Whether a network that the stack doesn't declare exists in the swarm, or another stack uses it under this name.
pub(crate) fn is_shared_network(name: &str, context: &RuleContext) -> bool {
    let Some(stack) = context.stack() else { return false };
    let key = || JoinedNetwork(name.to_owned());

    // The missing declaration can be the only sign that two stacks share a swarm, so unrelated stacks count too.
    is_created_elsewhere(name, stack, context)
        || stack.neighborhood().services(key()).next().is_some()
        || stack.neighborhood().strangers(&key()).next().is_some()
}

/// Whether services use a network without declaring it, and the swarm has it or a script creates it.
fn is_created_elsewhere(name: &str, stack: &Stack, context: &RuleContext) -> bool {
    let Surroundings { existing, method, .. } = context.surroundings;
    let exists = existing.networks.as_ref().is_some_and(|it| it.contains_key(name))
        || method.created_objects.contains(&(Object::Network, name.to_owned()))
        || method.builds.created.contains(&(Object::Network.word(), name.to_owned()));
    exists && stack.problems.iter().any(|problem| {
        matches!(&problem.fact, StackProblemDetails::Undefined { object: Object::Network, name: used, .. } if used == name)
    })
}

/// The name in the swarm of a network that a service is attached to.
#[derive(PartialEq, Eq, Hash)]
struct JoinedNetwork(String);

impl NeighborKey for JoinedNetwork {
    fn of_service(_: &NeighborStack, service: &NeighborService) -> Vec<Self> {
        service.names.iter().map(|(network, _)| Self(network.clone())).collect()
    }
}

/// The maximum number of labels that one fix moves.
const MOST_LABELS: usize = 100;

/// Moves the labels that `should_move` selects to a new `deploy.labels`. Returns `None` if the labels
/// contain comments, which would be lost.
///
/// `should_move` gets the key in a mapping, and the whole `name=value` in a list. The new labels keep that form.
pub(crate) fn labels_to_deploy(
    context: &RuleContext,
    service: &Named<Service>,
    should_move: impl Fn(&str) -> bool,
) -> Option<Patch> {
    let labels = context.editable_entry_at(service.name.span())?.child("labels")?;
    let (moving, label_count) = match &labels.node().value {
        Value::Map(map) => {
            let names = map.entries.iter().filter(|it| should_move(&it.key.text));
            let sites: Option<Vec<_>> = names.map(|it| labels.child(&it.key.text)).collect();
            (sites?, map.entries.len())
        }
        Value::List(items) => {
            let names = items.iter().filter(|it| it.as_text().is_some_and(&should_move));
            let sites: Option<Vec<_>> = names.map(|it| labels.find(it.span())).collect();
            (sites?, items.len())
        }
        _ => return None,
    };

    // Each value is copied as it is written, which only works for one that fits on a line.
    let can_move = moving.iter().all(YamlCursor::is_single) && !labels.as_written().contains('#');
    if !can_move || moving.len() > MOST_LABELS {
        return None;
    }

    let value = |it: &YamlCursor| YamlFragment::Inline(it.as_written().to_owned());
    let entry = |it: &YamlCursor| Some((it.key()?.text.clone(), value(it)));
    let new = match labels.node().as_list() {
        Some(_) => YamlFragment::List(moving.iter().map(value).collect()),
        None => YamlFragment::Map(moving.iter().map(entry).collect::<Option<_>>()?),
    };

    // If all labels move, the key goes too, or it would be left without a value.
    let removed = if moving.len() == label_count {
        labels.remove()?
    } else {
        let (first, rest) = moving.split_first()?;
        rest.iter().try_fold(first.remove()?, |patch, label| patch.and(label.remove()?))?
    };
    removed.and(labels.up()?.insert(&["deploy", "labels"], new)?)
}

/// Finds a variable under a service's `environment`, which can be a mapping or a list.
pub(crate) fn variable<'f>(
    context: &RuleContext<'f>,
    service: &Named<Service>,
    name: &str,
) -> Option<YamlCursor<'f>> {
    let all = context.editable_entry_at(service.name.span())?.child("environment")?;
    let Some(items) = all.node().as_list() else { return all.child(name) };
    let is_it = |text: &str| text.split('=').next() == Some(name);
    all.find(items.iter().find(|it| it.as_text().is_some_and(is_it))?.span())
}

/// Returns a patch that renames an environment variable.
pub(crate) fn rename_variable(
    context: &RuleContext,
    service: &Named<Service>,
    name: &str,
    new: &str,
) -> Option<Patch> {
    let site = variable(context, service, name)?;
    if site.key().is_some() {
        return site.rename(new);
    }
    let text = site.node().as_text()?;
    site.replace(&format!("{new}{}", text.get(name.len()..)?))
}

/// Returns the end of a help that advises a key of version 3.`minor`. It is empty unless the file has an older `version`.
pub(crate) fn raise_version_hint(minor: u8, context: &RuleContext) -> String {
    let own = context.stack().and_then(|it| it.version.strip_prefix("3.")?.parse::<u8>().ok());
    if own.is_some_and(|it| it < minor) {
        format!(", and raise `version` to 3.{minor}")
    } else {
        String::new()
    }
}
