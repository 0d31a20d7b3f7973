//! Searches the source code of a repository for signs that its program reads the path of a secret.

use memchr::memmem;

use crate::repository::project::world::World;
use crate::repository::project::{Deployment, Tree, path};

/// The most files that are searched.
const MAX_FILES: usize = 5_000;

/// The extensions of source files and entrypoint scripts.
const EXTENSIONS: &[&str] = &[
    "c", "cjs", "clj", "cpp", "cs", "dart", "ex", "exs", "fs", "go", "hs", "java", "js", "kt",
    "lua", "mjs", "php", "pl", "py", "rb", "rs", "scala", "sh", "swift", "ts", "tsx",
];

/// Words in code that reads such paths, or that uses a library to do so. They are in lower case.
const SIGNS: &[&str] =
    &["/secrets", "docker secret", "docker-secret", "docker_secret", "dockersecret", "secrets_dir"];

/// Whether a stack may give the path of a secret to a variable whose name does not ask for a file.
pub(super) fn passes_secret_path(world: &World, stack: &Deployment) -> bool {
    let has_path = |line: &str| line.contains("/run/secrets/") && !line.contains("FILE");
    let has_path = |file: &String| world.stack_text(file).lines().any(has_path);
    stack.files.iter().any(has_path)
}

/// Returns whether a source file has such a sign. `None` if there are no source files, or too many.
pub(super) fn reads_secret_paths(tree: &Tree) -> Option<bool> {
    let is_source = |file: &&String| {
        let name = path::name(file);
        name.rsplit_once('.').is_some_and(|it| EXTENSIONS.contains(&it.1))
            || name.contains("entrypoint")
    };
    let has_sign = |file: &&String| {
        let text = tree.text_to_guess(file).unwrap_or_default().to_ascii_lowercase();
        memmem::find(text.as_bytes(), b"secret").is_some()
            && SIGNS.iter().any(|it| text.contains(it))
    };
    let files: Vec<_> = tree.files.iter().filter(is_source).collect();
    let is_complete =
        files.len() <= MAX_FILES && files.iter().any(|it| it.rsplit('.').next() != Some("sh"));
    if files.iter().take(MAX_FILES).any(has_sign) {
        Some(true)
    } else {
        is_complete.then_some(false)
    }
}
