//! The fix that replaces the bind mount of a file with a config.

use indexmap::IndexSet;
use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::source::{Named, SourceId, Span};
use swarm_plan_core::stack::model::{Mount, is_true, text};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::yaml::Node;

use crate::deploy_tools::compose::mounted_file::object_name;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::rule::RuleContext;

/// The mounts and configs of a stack, indexed once, so that the fix for one mount does not visit all others.
#[derive(Default)]
struct MountIndex {
    /// The number of services that get the mount at each place.
    users: FxHashMap<Span, usize>,
    /// For each name, the paths of the mounted files that would like to have it as a config, in order.
    rivals: FxHashMap<String, IndexSet<String>>,
    config_names: FxHashSet<String>,
    /// The positions of the configs, by the paths of their files.
    configs_by_file: FxHashMap<String, Vec<usize>>,
}

impl MountIndex {
    fn of(stack: &Stack) -> &Self {
        stack.context.mounted_files.get_or_init(|| {
            let mut index = Self::default();
            for mount in stack.services.iter().flat_map(|it| &it.volumes) {
                *index.users.entry(mount.place.span).or_default() += 1;
                if let Some(name) = wanted_name(mount).filter(|_| can_be_config(mount, stack)) {
                    index
                        .rivals
                        .entry(name)
                        .or_default()
                        .insert(text(mount.source.as_ref()).to_owned());
                }
            }
            for (position, config) in stack.configs.iter().enumerate() {
                index.config_names.insert(config.name.value.clone());
                index
                    .configs_by_file
                    .entry(text(config.file.as_ref()).to_owned())
                    .or_default()
                    .push(position);
            }
            index
        })
    }
}

fn wanted_name(mount: &Mount) -> Option<String> {
    object_name(text(mount.target.as_ref()))
}

/// Whether a mount is read-only, and its source is a file that a config can hold.
pub(crate) fn can_be_config(mount: &Mount, stack: &Stack) -> bool {
    is_true(&mount.read_only)
        && stack
            .context
            .secret_search
            .as_ref()
            .is_some_and(|it| it.possible_configs.contains_key(text(mount.source.as_ref())))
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
    if MountIndex::of(stack).config_names.contains(&name) {
        return Some(patch);
    }
    patch.and(top.insert(&["configs", &name, "file"], YamlFragment::text(file))?)
}

/// Whether another service gets the mount through an anchor, or another file mounts something at its target.
fn is_shared_or_overriding(service: &Named<Service>, mount: &Mount, stack: &Stack) -> bool {
    let span = mount.place.span;
    let is_shared = MountIndex::of(stack).users.get(&span).is_some_and(|it| *it > 1);

    let has_target = |item: &Node| {
        let written = item.get("target").unwrap_or(item).as_text().unwrap_or_default();
        written.split(':').any(|it| it == text(mount.target.as_ref()))
    };
    let other_files = stack.files.iter().filter(|it| it.source != span.source);
    let lists = other_files.filter_map(|it| {
        it.document.root.get("services")?.get(&service.name)?.get("volumes")?.as_list()
    });
    is_shared || lists.flatten().any(has_target)
}

/// Returns a free name for the config of a mount, or the name that another mount of the same file has got.
fn config_name(service: &Service, mount: &Mount, stack: &Stack) -> Option<String> {
    let index = MountIndex::of(stack);
    let wanted = wanted_name(mount)?;
    let path = text(mount.source.as_ref());

    let with_same_file = index.configs_by_file.get(path).into_iter().flatten();
    let reusable = with_same_file.map(|it| &stack.configs[*it]).find(|config| {
        config.name.starts_with(&wanted)
            && config.name.span().source == mount.place.span.source
            && config.template_driver.is_none()
            && service.configs.iter().all(|it| text(it.source.as_ref()) != config.name.value)
    });
    if let Some(config) = reusable {
        return Some(config.name.value.clone());
    }

    // Fixes in several files are applied together, so each leaves a name for the mounts before it.
    let position = index.rivals.get(&wanted)?.get_index_of(path)?;
    let numbered = (2..u32::MAX).map(|number| format!("{wanted}-{number}"));
    let names = std::iter::once(wanted.clone()).chain(numbered);
    names.filter(|it| !index.config_names.contains(it)).nth(position)
}

/// Returns the item for the `configs` of the service.
fn reference(name: &str, mount: &Mount, stack: &Stack) -> YamlFragment {
    let mut entries = vec![
        ("source".to_owned(), YamlFragment::text(name)),
        ("target".to_owned(), YamlFragment::text(text(mount.target.as_ref()))),
    ];
    let search = stack.context.secret_search.as_ref();
    if let Some(mode) =
        search.and_then(|it| *it.possible_configs.get(text(mount.source.as_ref()))?)
    {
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
