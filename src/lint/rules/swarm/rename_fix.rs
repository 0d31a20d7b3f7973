//! The fix that renames a config or secret whose content has changed.

use swarm_plan_core::plan::diff::{Change, Diff};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::yaml::Node;

use crate::behavior::message_format::backticked;
use crate::rules::advice::{ObjectNames, ObjectRename};
use crate::rules::framework::diagnostic::Fix;
use crate::rules::framework::edit::{Patch, YamlCursor, YamlFragment, to_yaml_scalar};
use crate::rules::framework::rule::RuleContext;

/// Returns a fix that gives a changed config or secret an unused name, because Swarm cannot change the content of an
/// existing one. Its path in the containers stays the same.
pub(super) fn rename(
    change: &Change,
    diff: &Diff,
    stack: &Stack,
    context: &RuleContext,
) -> Option<Fix> {
    let kind = change.object.word();
    let section = format!("{kind}s");
    let key = change.key.as_deref()?;
    let root = context.top(change.span?.source)?;
    let declaration = root.child(&section)?.child(key)?;

    let title = |new: &str| format!("rename the {kind} to {}", backticked(new));
    let (patch, new) = match ObjectRename::of(change, diff, &ObjectNames::of(stack)) {
        // The name already has a hash of the content, so updating that follows the user's own scheme and is safe.
        ObjectRename::Hash(name) => {
            return Patch::safe(set_name(&declaration, &change.name, &name), title(&name));
        }
        ObjectRename::Name(name) => (set_name(&declaration, &change.name, &name), name),
        // The override files of the other stacks might refer to the old key.
        ObjectRename::Key(_) if stack.files.len() > 1 => return None,
        ObjectRename::Key(new) => (rename_key(&root, &section, key, &new), new),
    };
    Patch::risky(patch, title(&new))
}

fn set_name(declaration: &YamlCursor, old: &str, new: &str) -> Option<Patch> {
    match declaration.child("name") {
        Some(name) if name.node().as_text() == Some(old) => name.replace(new),
        // For `name: site_${VERSION}`, the variable has to change instead.
        Some(_) => None,
        None => declaration.insert(&["name"], YamlFragment::text(new)),
    }
}

/// Renames the key of a config or secret in its top-level `section`, and each reference to it in the services' lists of
/// the same name.
fn rename_key(root: &YamlCursor, section: &str, old: &str, new: &str) -> Option<Patch> {
    let declaration = root.child(section)?.child(old)?;
    // With an explicit `name`, a new key would not give the object a new name in the swarm.
    if declaration.node().get("name").is_some() {
        return None;
    }

    let services = &root.node().get("services")?.as_map()?.entries;
    let references = services.iter().filter_map(|it| it.node.get(section)?.as_list()).flatten();
    let references = references.filter(|it| it.get("source").unwrap_or(it).as_text() == Some(old));
    // Services that share an anchor have the same reference.
    let mut spans: Vec<_> = references.map(Node::span).collect();
    spans.sort_unstable();
    spans.dedup();

    spans.into_iter().try_fold(declaration.rename(new)?, |patch, span| {
        patch.and(redirect(&root.find(span)?, old, new)?)
    })
}

/// Changes a service's reference to a config or secret from the `old` key to the `new` one.
///
/// The file in the container is named after the key unless there is a `target`. To keep its path, `- site` becomes
/// `- {source: site_v2, target: site}`.
fn redirect(reference: &YamlCursor, old: &str, new: &str) -> Option<Patch> {
    let Some(source) = reference.child("source") else {
        return reference.write(&format!(
            "{{source: {}, target: {}}}",
            to_yaml_scalar(new),
            to_yaml_scalar(old)
        ));
    };

    let patch = source.replace(new)?;
    if reference.node().get("target").is_some() {
        return Some(patch);
    }
    patch.and(reference.insert(&["target"], YamlFragment::text(old))?)
}
