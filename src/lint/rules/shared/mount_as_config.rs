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
    /// Returns the index of the stack's mounts and configs, which the fix that turns a mounted file into a config
    /// needs. It is built on first use.
    fn of(stack: &Stack) -> &Self {
        stack.context.mounted_files.get_or_init(|| {
            let mut index = Self::default();
            for mount in stack.services.iter().flat_map(|it| &it.volumes) {
                // Services that share a mount through an anchor have the same span.
                *index.users.entry(mount.place.span).or_default() += 1;
                // A config is named after the mount's target, so different files can be rivals for one name.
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

/// Returns the fix that removes the bind mount of a file, and gives the service a config at the same path. A new config
/// is declared with the relative path `file`.
pub(crate) fn replace_with_config(
    service: &Named<Service>,
    mount: &Mount,
    file: &str,
    context: &RuleContext,
) -> Option<Patch> {
    let stack = context.stack().filter(|it| can_be_config(mount, it))?;
    let source = mount.place.span.source;
    let item = context.editable_entry_at(mount.place.span)?;
    // With a variable or `~`, another deploy can mount something else. Removing the line would also affect other
    // services that share it through an anchor, or bring back a mount that it overrides.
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
    // A config that is reused already has its declaration.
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

/// Returns the name of the config that replaces a mount: that of a suitable config for the same file, or else a free
/// one such as `nginx_conf` or `nginx_conf-2`.
fn config_name(service: &Service, mount: &Mount, stack: &Stack) -> Option<String> {
    let index = MountIndex::of(stack);
    let wanted = wanted_name(mount)?;
    let path = text(mount.source.as_ref());

    let with_same_file = index.configs_by_file.get(path).into_iter().flatten();
    let reusable = with_same_file.map(|it| &stack.configs[*it]).find(|config| {
        // This fix would have chosen such a name for another mount of the file.
        let has_fitting_name = config.name.starts_with(&wanted);
        // Another stack file may not be a part of every deploy.
        let is_in_same_file = config.name.span().source == mount.place.span.source;
        // A template would give the container other content than the mount did.
        let is_plain = config.template_driver.is_none();
        let is_new_to_service =
            || service.configs.iter().all(|it| text(it.source.as_ref()) != config.name.value);
        has_fitting_name && is_in_same_file && is_plain && is_new_to_service()
    });
    if let Some(config) = reusable {
        return Some(config.name.value.clone());
    }

    // Several files can want the same name, and their fixes are applied together. So the nth of these rivals takes the
    // nth free name.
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
