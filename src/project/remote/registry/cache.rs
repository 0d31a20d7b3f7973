//! Manifests and configs on disk, by digest. Such content never changes, so entries do not expire.

use std::io::{self, Write};
use std::path::PathBuf;
use std::{env, fs};

use swarm_plan_core::value::sha256::{digits, hashed};

/// The cache of the user. Without a usable directory, it stores nothing.
pub(super) struct RegistryCache {
    directory: Option<PathBuf>,
}

impl RegistryCache {
    /// Uses `swarm-plan/images` in `XDG_CACHE_HOME`, in `LOCALAPPDATA` or in `~/.cache`.
    pub(super) fn for_user() -> Self {
        let absolute = |name| env::var_os(name).map(PathBuf::from).filter(|it| it.is_absolute());
        let base = absolute("XDG_CACHE_HOME")
            .or_else(|| absolute("LOCALAPPDATA"))
            .or_else(|| Some(absolute("HOME")?.join(".cache")));
        Self { directory: base.map(|it| it.join("swarm-plan").join("images")) }
    }

    /// Returns the content with a digest, unless it is missing or damaged.
    pub(super) fn get(&self, digest: &str) -> Option<Vec<u8>> {
        let content = fs::read(self.directory.as_ref()?.join(digits(digest)?)).ok()?;
        (hashed(&content) == digest).then_some(content)
    }

    /// Stores content atomically, in a file that only the user can read.
    pub(super) fn put(&self, digest: &str, content: &[u8]) {
        let (Some(directory), Some(name)) = (&self.directory, digits(digest)) else { return };
        let write = || -> io::Result<()> {
            fs::create_dir_all(directory)?;
            let mut file = tempfile::NamedTempFile::new_in(directory)?;
            file.write_all(content)?;
            file.persist(directory.join(name))?;
            Ok(())
        };
        // The only effect of a failure is that the next run downloads the content again.
        let _ = write();
    }
}
