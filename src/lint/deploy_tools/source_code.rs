//! Searches the source code of a repository for signs that its program reads the path of a secret.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use memchr::memmem;
use swarm_plan_core::source::Files;

/// The most files that are searched.
const MAX_FILES: usize = 5_000;

/// The size in bytes of the largest file that is searched.
const MAX_BYTES: usize = 4 << 20;

/// The extensions of source files and entrypoint scripts.
const EXTENSIONS: &[&str] = &[
    "c", "cjs", "clj", "cpp", "cs", "dart", "ex", "exs", "fs", "go", "hs", "java", "js", "kt",
    "lua", "mjs", "php", "pl", "py", "rb", "rs", "scala", "sh", "swift", "ts", "tsx",
];

/// Words in code that reads such paths, or that uses a library to do so. They are in lower case.
const SIGNS: &[&str] =
    &["/secrets", "docker secret", "docker-secret", "docker_secret", "dockersecret", "secrets_dir"];

/// The source files of a repository. They are read only when a stack needs the answer.
#[derive(Debug)]
pub struct SourceCode {
    root: PathBuf,
    /// The first [`MAX_FILES`] paths from the root.
    paths: Vec<String>,
    /// Whether these are all files, and not only shell scripts.
    is_complete: bool,
    has_sign: OnceLock<bool>,
}

/// The source code is a hint, so deploys do not differ by it.
impl PartialEq for SourceCode {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for SourceCode {}

impl SourceCode {
    /// Picks the source files among `files`, which are relative to the absolute path `root`.
    pub fn among(root: &Path, files: &[String]) -> Self {
        let is_source = |file: &&String| {
            let name = file.rsplit('/').next().unwrap_or_default();
            name.rsplit_once('.').is_some_and(|(_, extension)| EXTENSIONS.contains(&extension))
                || name.contains("entrypoint")
        };
        let mut sources = files.iter().filter(is_source);
        let paths: Vec<_> = sources.by_ref().take(MAX_FILES).cloned().collect();
        let is_complete =
            sources.next().is_none() && paths.iter().any(|it| it.rsplit('.').next() != Some("sh"));
        Self { root: root.to_owned(), paths, is_complete, has_sign: OnceLock::new() }
    }

    /// Returns whether a file has such a sign. `None` if there are no source files, or too many.
    pub(crate) fn reads_secret_paths(&self, disk: &dyn Files) -> Option<bool> {
        let has_sign = |path: &String| {
            let text = disk.read_hint(&self.root.join(path));
            let mut text = text.ok().filter(|it| it.len() <= MAX_BYTES).unwrap_or_default();
            text.make_ascii_lowercase();
            let has = |word: &&str| memmem::find(&text, word.as_bytes()).is_some();
            has(&"secret") && SIGNS.iter().any(has)
        };
        let has_sign = *self.has_sign.get_or_init(|| self.paths.iter().any(has_sign));
        (has_sign || self.is_complete).then_some(has_sign)
    }
}
