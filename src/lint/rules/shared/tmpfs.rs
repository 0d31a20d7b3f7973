//! Replaces `tmpfs` and `shm_size`, which Swarm ignores, with mounts under `volumes`.

use swarm_plan_core::value::keyword::MountType;
use swarm_plan_core::value::size;

use crate::rules::framework::edit::{Patch, YamlCursor, YamlFragment};

/// Replaces `tmpfs` with a mount for each path. Returns `None` if a path has an option that such a
/// mount cannot have, such as `exec` or `uid=1000`.
pub(crate) fn replace_tmpfs(tmpfs: &YamlCursor) -> Option<Patch> {
    let node = tmpfs.node();
    let items = node.as_list().unwrap_or(std::slice::from_ref(node));
    let mounts = items.iter().map(|item| parse_mount(item.as_text()?));
    replace_with_mounts(tmpfs, mounts.collect::<Option<_>>()?)
}

/// Replaces `shm_size` with a mount of that size. Returns `None` if the size has a variable, or if the
/// service has such a mount.
pub(crate) fn replace_shm_size(shm_size: &YamlCursor) -> Option<Patch> {
    let bytes = size::read(shm_size.as_written().trim_matches(['"', '\''])).ok()?;
    if shm_size.up()?.child("volumes").is_some_and(|it| it.as_written().contains("/dev/shm")) {
        return None;
    }
    replace_with_mounts(shm_size, vec![mount("/dev/shm", Some(bytes))])
}

/// Returns the mount that replaces `shm_size`, on one line.
pub(crate) fn for_shm_size(shm_size: &YamlCursor) -> Option<String> {
    let bytes = size::read(shm_size.as_written().trim_matches(['"', '\''])).ok()?;
    Some(mount("/dev/shm", Some(bytes)).flow())
}

/// Returns the mount that replaces an item of `tmpfs`, on one line. It lacks the options if a mount cannot have them all.
pub(crate) fn for_item(text: &str) -> String {
    let target = text.split(':').next().filter(|it| !it.contains('$')).unwrap_or("PATH");
    parse_mount(text).unwrap_or_else(|| mount(target, None)).flow()
}

/// Converts an item such as `/run:noexec,size=64m`.
fn parse_mount(text: &str) -> Option<YamlFragment> {
    // A variable could contain further options.
    if text.contains('$') {
        return None;
    }

    let (target, options) = text.split_once(':').unwrap_or((text, ""));
    let is_default = |option: &str| matches!(option, "" | "rw" | "noexec" | "nosuid" | "nodev");
    let mut bytes = None;
    for option in options.split(',').filter(|option| !is_default(option)) {
        bytes = Some(size::read(option.strip_prefix("size=")?).ok()?);
    }
    Some(mount(target, bytes))
}

fn mount(target: &str, bytes: Option<i64>) -> YamlFragment {
    let entry = |key: &str, value: YamlFragment| (key.to_owned(), value);
    let mut entries = vec![
        entry("type", YamlFragment::text(MountType::Tmpfs.as_str())),
        entry("target", YamlFragment::text(target)),
    ];
    if let Some(bytes) = bytes {
        entries.push(entry(
            "tmpfs",
            YamlFragment::Map(vec![entry("size", YamlFragment::Inline(bytes.to_string()))]),
        ));
    }
    YamlFragment::Map(entries)
}

fn replace_with_mounts(key: &YamlCursor, mounts: Vec<YamlFragment>) -> Option<Patch> {
    match key.up()?.child("volumes") {
        Some(volumes) => key.remove()?.and(volumes.append_all(mounts)?),
        None => key.move_as(&["volumes"], YamlFragment::List(mounts)),
    }
}
