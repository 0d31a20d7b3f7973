//! Operations on `/`-separated path strings.
//!
//! Paths inside the tree are relative to its root, and paths outside it start with `/` or `..`. In
//! scripts, `//` denotes the root of the tree, so that a script can refer to its own directory.

use std::borrow::Cow;
use std::hash::{BuildHasher, Hash};
use std::path::Path;

use rustc_hash::FxBuildHasher;
pub(crate) use swarm_plan_core::shell::deploy::is_yaml;

use crate::repository::disk::{below, is_tidy, normalize_path};

const ROOT: &str = "//";

/// The extensions of templates from which a deploy generates a file.
pub(crate) const TEMPLATES: [&str; 10] =
    ["j2", "jinja", "jinja2", "tmpl", "tpl", "template", "erb", "gotmpl", "mustache", "hbs"];

/// The words that mark a sample of an env file, as in `.env.example`.
pub(crate) const SAMPLE_WORDS: [&str; 6] = ["example", "sample", "template", "dist", "tmpl", "tpl"];

/// The root of the tree as [`rooted`] writes it.
pub(crate) const ROOTED: &str = "//.";

/// Returns the directory of a path, which is empty for the root.
pub(crate) fn folder(path: &str) -> &str {
    last_slash(path).map_or("", |it| &path[..it])
}

/// Returns the last component of a path.
pub(crate) fn name(path: &str) -> &str {
    last_slash(path).map_or(path, |it| &path[it + 1..])
}

/// Whether the name of a file says that it is a sample, as `.env.example` and `sample.env` do. `example.org.env` is none.
pub(crate) fn is_sample(path: &str) -> bool {
    let name = name(path);
    let last_word = name.trim_suffix(".env").rsplit(['.', '-', '_']).next().unwrap_or(name);
    SAMPLE_WORDS.iter().any(|it| it.eq_ignore_ascii_case(last_word))
}

fn last_slash(path: &str) -> Option<usize> {
    // Names are too short for `memrchr` to pay off.
    path.as_bytes().iter().rposition(|it| *it == b'/')
}

/// Resolves `path` against `folder`, removing `.`, empty components and `..` if possible.
pub(crate) fn join(folder: &str, path: &str) -> String {
    // A path that starts with `/` or `~` doesn't depend on `folder`, but `~~` is no home directory.
    let start = if path.starts_with(['/', '~']) && !path.starts_with("~~") { "" } else { folder };
    let leading = if start.is_empty() { path } else { start };
    // `ROOT`, which is `//`, stands for the root of the repository, so the result is then relative to that.
    let is_absolute = leading.starts_with('/') && !leading.starts_with(ROOT);

    let mut joined = String::with_capacity(start.len() + path.len() + 1);
    for part in start.split('/').chain(path.split('/')) {
        match part {
            "" | "." => {}
            // A `..` removes the previous component. If there is none to remove, it stays, as in `../a.yml`.
            ".." if !matches!(name(&joined), "" | "..") => {
                joined.truncate(last_slash(&joined).unwrap_or(0));
            }
            _ if joined.is_empty() => joined.push_str(part),
            _ => joined.extend(["/", part]),
        }
    }

    if is_absolute { format!("/{joined}") } else { joined }
}

/// Converts a path in the tree to the `//` form, which is valid in any working directory of a
/// script.
pub(crate) fn rooted(path: &str) -> String {
    format!("{ROOTED}/{path}").trim_end_matches('/').to_owned()
}

/// Returns `folder` and its ancestors, nearest first and ending with the root.
pub(crate) fn ancestors(folder: &str) -> Vec<String> {
    let mut found = vec![folder.to_owned()];
    let mut rest = folder;
    while !rest.is_empty() {
        rest = self::folder(rest);
        found.push(rest.to_owned());
    }
    found
}

/// Counts the components that two paths have in common at their ends: 2 for `/srv/wiki/a.yml` and `wiki/a.yml`.
pub(crate) fn shared_ending(one: &str, other: &str) -> usize {
    one.rsplit('/').zip(other.rsplit('/')).take_while(|(one, other)| one == other).count()
}

/// Like [`shared_ending`], at their starts.
pub(crate) fn shared_start(one: &str, other: &str) -> usize {
    one.split('/').zip(other.split('/')).take_while(|(one, other)| one == other).count()
}

/// The start of the paths that `mktemp` prints.
const TEMPORARY: &str = "/tmp/tmp.";

/// Returns the path that `mktemp` prints. `call` tells this call from all others.
pub(crate) fn temporary(call: impl Hash) -> String {
    format!("{TEMPORARY}{:08x}", FxBuildHasher.hash_one(call) >> 32)
}

/// Returns whether a path is one that `mktemp` printed, or is below one.
pub(crate) fn is_temporary(path: &str) -> bool {
    path.starts_with(TEMPORARY)
}

/// Whether a word or a command may name a YAML file. Unlike [`is_yaml`], this also holds for `stack.yml.j2`,
/// `*.y*ml` and `cp stack.yml out`.
pub(crate) fn mentions_yaml(text: &str) -> bool {
    text.contains(".y")
}

/// Returns whether the name of a file says that it is a template.
pub(crate) fn is_template(path: &str) -> bool {
    path.rsplit_once('.').is_some_and(|(_, ending)| TEMPLATES.contains(&ending))
        || [".tmpl.", ".tpl.", ".j2.", ".jinja.", ".jinja2."].iter().any(|it| path.contains(it))
}

/// Returns a path without an ending such as `.j2`.
pub(crate) fn without_template_ending(path: &str) -> &str {
    match path.rsplit_once('.') {
        Some((stem, ending)) if TEMPLATES.contains(&ending) => stem,
        _ => path,
    }
}

/// Returns an absolute `path` relative to `root`, with `/` as the separator. A path outside the root stays absolute.
pub(crate) fn relative_to(root: &Path, path: &Path) -> String {
    let path = if is_tidy(path) { Cow::from(path) } else { normalize_path(path).into() };
    let path = below(&path, root).unwrap_or(&path).to_string_lossy().into_owned();
    if cfg!(windows) { path.replace('\\', "/") } else { path }
}

#[cfg(test)]
mod tests {
    use super::{ancestors, join};

    #[test]
    fn paths_are_joined_as_a_shell_would() {
        for (folder, path, want) in [
            ("", "./a.yml", "a.yml"),
            ("bin", "../a.yml", "a.yml"),
            ("bin", "../../a.yml", "../a.yml"),
            ("bin", "/srv/a.yml", "/srv/a.yml"),
            ("/srv", "x/../a.yml", "/srv/a.yml"),
            ("bin", "//./apps/a.yml", "apps/a.yml"),
            ("bin", "//./bin/..", ""),
            ("..", "../a/b/../c.yml", "../../a/c.yml"),
        ] {
            assert_eq!(join(folder, path), want, "{folder} {path}");
        }
        assert_eq!(ancestors("a/b"), ["a/b", "a", ""]);
    }
}
