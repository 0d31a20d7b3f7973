//! What the files around a file say about it: that it is one of many stacks, or that it extends one of them.

use std::collections::{BTreeMap, BTreeSet};

use crate::repository::discovery::base::name_words::{GENERIC, environment, split_lowercase_words};
use crate::repository::discovery::base::path;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::service_comparison::has_most_services_of;
use crate::repository::discovery::reading::stack_file::StackFile;

/// Returns the files with few or no signs of Swarm whose siblings mostly have such signs.
///
/// The siblings of `apps/wiki.yml` are the files in `apps`. If `wiki/app.yml` is alone in its folder, they are the files
/// that are alone in the folders beside it.
pub(crate) fn among_stacks(world: &DiscoveryFiles) -> BTreeSet<String> {
    let mut by_folder: BTreeMap<&str, Vec<&String>> = BTreeMap::new();
    for (file, _) in world.stack_files.iter().filter(|(_, it)| it.has_services) {
        by_folder.entry(path::folder(file)).or_default().push(file);
    }
    let mut by_parent: BTreeMap<&str, Vec<&String>> = BTreeMap::new();
    for (folder, files) in
        by_folder.iter().filter(|(folder, it)| it.len() == 1 && !folder.is_empty())
    {
        by_parent.entry(path::folder(folder)).or_default().extend(files);
    }

    let groups = by_folder.values().chain(by_parent.values());
    groups.flat_map(|it| plain_members(world, it)).cloned().collect()
}

/// Returns the *plain* files of a `group` of siblings, those without a key that only Swarm reads, if more than half of
/// the group have signs of Swarm. They then need no sign of their own to count as stacks.
///
/// A *twin* is left out: a file that is the Compose version of a stack in the group, with mostly the same services.
fn plain_members<'g>(world: &DiscoveryFiles, group: &[&'g String]) -> Vec<&'g String> {
    let is_plain = |file: &&String| {
        let summary = &world.stack_files[*file];
        // The search can be limited to some directories. Files elsewhere only count toward the majority.
        world.tree.is_asked(file) && !summary.is_for_swarm && !summary.is_unreadable
    };
    let mut plain: Vec<_> = group.iter().copied().filter(is_plain).collect();
    if plain.is_empty() || group.len() < 2 {
        return Vec::new();
    }

    let stacks: Vec<_> = group.iter().filter(|it| has_signs(world, it)).collect();
    if 2 * stacks.len() <= group.len() {
        return Vec::new();
    }

    // The *subject* of a path is the application that it names. `wiki.yml` is the twin of `wiki.swarm.yml`, but not of
    // `blog.yml`, even if each has only a service `web`.
    let mut by_subject: BTreeMap<_, Vec<&String>> = BTreeMap::new();
    for stack in &stacks {
        by_subject.entry(subject(stack)).or_default().push(stack);
    }
    plain.retain(|file| {
        let is_twin_of =
            |stack: &String| stack != *file && has_most_services_of(world, stack, file);
        let mut namesakes = by_subject.get(&subject(file)).into_iter().flatten();
        // A name such as `docker-compose.yml` has no subject, so it can be the twin of any stack beside it.
        let mut beside = stacks.iter().filter(|it| path::folder(it) == path::folder(file));
        let is_twin = namesakes.any(|it| is_twin_of(it))
            || (subject(path::name(file)).is_empty() && beside.any(|it| is_twin_of(it)));
        !is_twin
    });
    plain
}

fn has_signs(world: &DiscoveryFiles, file: &str) -> bool {
    let summary = &world.stack_files[file];
    summary.signs > 0
        || (summary.is_unread
            && StackFile::read(&world.stack_text(file)).is_some_and(|it| it.signs > 0))
}

/// Returns the words of a path that say which application it is for.
fn subject(file: &str) -> Vec<String> {
    let mut words = split_lowercase_words(file);
    words.retain(|it| {
        !GENERIC.contains(&it.as_str())
            && !matches!(it.as_str(), "swarm" | "standalone" | "yml" | "yaml")
            && environment(it).is_none()
    });
    words
}

/// Returns the file beside `file` whose name is a prefix of its own, as `docker-compose.yml` is for
/// `docker-compose.prod.yml`. If several exist, it is the longest.
pub(crate) fn prefix_neighbor(file: &str, exists: impl Fn(&str) -> bool) -> Option<String> {
    let name = path::name(file);
    let (stem, _) = name.rsplit_once(".y")?;
    let ends = stem.rmatch_indices(['.', '-', '_']).map(|(at, _)| file.len() - name.len() + at);
    ends.flat_map(|end| ["yml", "yaml"].map(|it| format!("{}.{it}", &file[..end])))
        .find(|it| exists(it))
}
