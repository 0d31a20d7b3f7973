//! The paths of secrets and configs: in a container, and in a command that the user types.

use std::path::Path;

use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::field::has_unknown;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::path;

pub(crate) use crate::behavior::calls::config::mounts::{config_path, secret_path};
use crate::behavior::message_format::edit_distance_within;
use crate::behavior::mounts::could_mount;

/// Returns an absolute path as seen from the directory in which the user has named the stack file. A report can be
/// read on another machine, where the absolute path is wrong.
pub(crate) fn as_typed(absolute: &str, stack: &Stack, sources: &Sources) -> String {
    let name = stack.files.first().map(|it| Path::new(&sources.get(it.source).name));
    let relative = name.and_then(Path::parent).and_then(|directory| {
        let mut above = Path::new(&stack.working_dir).ancestors().enumerate();
        let (levels, rest) =
            above.find_map(|(at, it)| Some((at, Path::new(absolute).strip_prefix(it).ok()?)))?;
        let path = directory.join("../".repeat(levels)).join(rest);
        Some(path::clean(&path.to_str()?.replace(std::path::MAIN_SEPARATOR, "/")))
    });
    relative.unwrap_or_else(|| absolute.to_owned())
}

/// Returns whether a secret, a config or a mount might provide a file at `path`.
pub fn may_exist(service: &Service, path: &str) -> bool {
    let references = || service.secrets.iter().chain(&service.configs);
    // Assume that a secret or a config with an unset variable in its name or target can be at any path.
    let has_unknown_path = references()
        .any(|it| it.place.is_unset() || has_unknown(it.source.iter().chain(&it.target)));
    let is_in = |directory: &str| {
        path.strip_prefix(directory.trim_end_matches('/'))
            .is_some_and(|it| it.is_empty() || it.starts_with('/'))
    };

    has_unknown_path
        || could_mount(service, path)
        || service.secrets.iter().any(|it| secret_path(it) == path)
        || service.configs.iter().any(|it| config_path(it) == path)
        || service.volumes.iter().filter_map(|it| it.target.as_ref()).any(|it| is_in(&it.value))
}

/// Returns whether two names of secrets differ only in spelling. Another word, as in `db_password` and
/// `mq_password`, means another purpose.
pub(crate) fn is_same_secret(one: &str, other: &str) -> bool {
    let words = |name: &str| -> Vec<String> {
        name.split(|it: char| !it.is_alphanumeric()).map(str::to_lowercase).collect()
    };
    let one = words(one);
    let other = words(other);

    let is_close = |(one, other): (&String, &String)| {
        let shorter = one.len().min(other.len());
        let is_numbered = |word: &str| word.ends_with(|character: char| character.is_ascii_digit());
        // Allow one wrong letter, and one more for every seven. The distance takes quadratic time, so skip huge words.
        let is_typo =
            || shorter < 64 && edit_distance_within(one, other, 1 + shorter / 7).is_some();
        let is_abbreviation = || one.starts_with(other) || other.starts_with(one);
        // Very short words, such as `db` and `mq`, and numbered ones, such as `key1` and `key2`, differ on purpose.
        let may_vary = shorter >= 3 && !is_numbered(one) && !is_numbered(other);
        one == other || (may_vary && (is_abbreviation() || is_typo()))
    };
    // The names differ only in separators and letter case, or else each pair of words is close.
    one.concat() == other.concat()
        || (one.len() == other.len() && one.iter().zip(&other).all(is_close))
}

/// Returns where a stack names a `file` as a config, a secret, an env file or a bind mount, so that a finding about the
/// file can point there. Falls back to the nearest directory above it that the stack names.
pub fn mention(file: &str, stack: &Stack) -> Option<Span> {
    let objects = stack.configs.iter().chain(&stack.secrets).flat_map(|it| &it.value.file);
    let services = stack.services.iter();
    let of_services = services.flat_map(|service| {
        service.env_file.iter().chain(service.volumes.iter().flat_map(|mount| &mount.source))
    });
    let all = objects.chain(of_services);

    let mut paths = Path::new(file).ancestors().filter(|it| it.file_name().is_some());
    paths.find_map(|path| {
        // A source without `/` or `.`, as in `data:/data`, is a named volume.
        let mut same = all.clone().filter(|it| it.contains(['/', '.']));
        let found = same.find(|it| {
            // The two paths can be relative to different directories, so it is enough that one ends with the other.
            Path::new(&it.value).ends_with(path) || path.ends_with(it.trim_start_matches("./"))
        });
        Some(found?.span())
    })
}
