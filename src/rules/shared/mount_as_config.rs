//! The fix that replaces the bind mount of a file with a config.

use indexmap::IndexSet;
use swarm_plan_core::source::{Named, SourceId};
use swarm_plan_core::stack::model::{Mount, is_true, text};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::yaml::Node;

use crate::deploy_tools::compose::mounted_file::object_name;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::rule::RuleContext;

/// Whether a mount is read-only, and its source is a file that a config can hold.
pub(crate) fn can_be_config(mount: &Mount, stack: &Stack) -> bool {
    is_true(&mount.read_only)
        && stack.context.possible_configs.contains_key(text(mount.source.as_ref()))
}

/// Removes a mount, gives the service a config at the same path, and declares that with the relative path `file`.
pub(crate) fn replace_with_config(
    service: &Named<Service>,
    mount: &Mount,
    file: &str,
    context: &RuleContext,
) -> Option<Patch> {
    let stack = context.stack().filter(|it| can_be_config(mount, it))?;
    let source = mount.place.span.source;
    let item = context.editable_entry_at(mount.place.span)?;
    // With a variable, another deploy can mount something else.
    if item.as_written().contains(['$', '~']) || is_shared_or_overriding(service, mount, stack) {
        return None;
    }

    let name = config_name(service, mount, stack)?;
    let top = context.top(source)?;
    let owner = top.child("services")?.child(&service.name)?;
    let reference = reference(&name, mount, stack);
    let insertion = match owner.child("configs") {
        Some(list) => list.append(reference),
        None => owner.insert(&["configs"], YamlFragment::List(vec![reference])),
    }?;

    let removal = item.remove()?;
    let comments = removed_comments(&removal, source, stack, context);
    let patch = removal.and(insertion.with_comments_above_item(&comments)?)?;
    if stack.configs.iter().any(|it| it.name.value == name) {
        return Some(patch);
    }
    patch.and(top.insert(&["configs", &name, "file"], YamlFragment::text(file))?)
}

/// Whether another service gets the mount through an anchor, or another file mounts something at its target.
fn is_shared_or_overriding(service: &Named<Service>, mount: &Mount, stack: &Stack) -> bool {
    let span = mount.place.span;
    let users = stack.services.iter().flat_map(|it| &it.volumes).filter(|it| it.place.span == span);

    let has_target = |item: &Node| {
        let written = item.get("target").unwrap_or(item).as_text().unwrap_or_default();
        written.split(':').any(|it| it == text(mount.target.as_ref()))
    };
    let other_files = stack.files.iter().filter(|it| it.source != span.source);
    let lists = other_files.filter_map(|it| {
        it.document.root.get("services")?.get(&service.name)?.get("volumes")?.as_list()
    });
    users.count() > 1 || lists.flatten().any(has_target)
}

/// Returns a free name for the config of a mount, or the name that another mount of the same file has got.
fn config_name(service: &Service, mount: &Mount, stack: &Stack) -> Option<String> {
    let wanted_by = |it: &Mount| object_name(text(it.target.as_ref()));
    let wanted = wanted_by(mount)?;
    let path = text(mount.source.as_ref());

    let reusable = stack.configs.iter().find(|config| {
        config.name.starts_with(&wanted)
            && config.name.span().source == mount.place.span.source
            && text(config.file.as_ref()) == path
            && config.template_driver.is_none()
            && service.configs.iter().all(|it| text(it.source.as_ref()) != config.name.value)
    });
    if let Some(config) = reusable {
        return Some(config.name.value.clone());
    }

    // Fixes in several files are applied together, so each leaves a name for the mounts before it.
    let mounts = stack.services.iter().flat_map(|it| &it.volumes);
    let rivals =
        mounts.filter(|it| can_be_config(it, stack) && wanted_by(it).as_ref() == Some(&wanted));
    let rivals: IndexSet<&str> = rivals.map(|it| text(it.source.as_ref())).collect();

    let numbered = (2..u32::MAX).map(|number| format!("{wanted}-{number}"));
    let names = std::iter::once(wanted.clone()).chain(numbered);
    names
        .filter(|name| stack.configs.iter().all(|it| it.name.value != *name))
        .nth(rivals.get_index_of(path)?)
}

/// Returns the item for the `configs` of the service.
fn reference(name: &str, mount: &Mount, stack: &Stack) -> YamlFragment {
    let mut entries = vec![
        ("source".to_owned(), YamlFragment::text(name)),
        ("target".to_owned(), YamlFragment::text(text(mount.target.as_ref()))),
    ];
    if let Some(Some(mode)) = stack.context.possible_configs.get(text(mount.source.as_ref())) {
        entries.push(("mode".to_owned(), YamlFragment::Inline(format!("0{mode:o}"))));
    }
    YamlFragment::Map(entries)
}

fn removed_comments<'a>(
    removal: &Patch,
    source: SourceId,
    stack: &Stack,
    context: &RuleContext<'a>,
) -> Vec<&'a str> {
    let comments =
        stack.files.iter().filter(|it| it.source == source).flat_map(|it| &it.document.comments);
    comments
        .filter(|comment| removal.edits.iter().any(|it| it.span.contains(comment.span)))
        .map(|comment| context.text(comment.span))
        .collect()
}
