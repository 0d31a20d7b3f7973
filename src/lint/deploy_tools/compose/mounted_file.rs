//! Decides whether a config or a secret can replace the bind mount of a file, for `convert` and for `check --fix`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use swarm_plan_core::secret::{LeakSeverity, is_secret_name};
use swarm_plan_core::source::Files;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure;
use swarm_plan_core::stack::model::{is_true, text};
use swarm_plan_core::value::keyword::MountType;

/// The size in bytes from which older managers refuse a config or a secret.
const MAX_CONFIG: u64 = 500 * 1024;

/// The extensions of files that usually hold credentials.
const SECRET_EXTENSIONS: &[&str] =
    &["env", "jks", "kdbx", "key", "keystore", "keytab", "p12", "pfx"];

/// A file that Swarm can distribute to the nodes.
pub(crate) struct DistributableFile {
    pub has_secret: bool,
    /// The `mode` that it needs. With the default of 0444, a script could not run.
    pub mode: Option<u32>,
}

impl DistributableFile {
    /// Returns `None` if the file or its mode cannot be read, or if Swarm refuses it as empty or too large.
    pub(crate) fn read(path: &Path, disk: &dyn Files) -> Option<Self> {
        let mode = disk.is_executable(path)?.then_some(0o555);
        if !(1..MAX_CONFIG).contains(&disk.size(path).ok()?) {
            return None;
        }

        let content = disk.read_hint(path).ok()?;
        let leaks = exposure::in_config(path, &String::from_utf8_lossy(&content));
        // A mere placeholder for a password doesn't make the file a secret.
        let has_secret = leaks
            .iter()
            .any(|it| it.leak.gravity > LeakSeverity::Placeholder && !it.leak.is_lookalike);
        Some(Self { has_secret, mode })
    }
}

/// Suggests a name for the config or secret that replaces a mount. It follows the `target`, because the name of the
/// source could come from a variable.
pub(crate) fn object_name(target: &str) -> Option<String> {
    let last = target.rsplit('/').next().unwrap_or_default();
    let words = last.split(|it: char| !it.is_ascii_alphanumeric()).filter(|it| !it.is_empty());

    let mut name = words.collect::<Vec<_>>().join("_").to_lowercase();
    name.truncate(32);
    let name = name.trim_end_matches('_');
    (!name.is_empty()).then(|| name.to_owned())
}

/// Returns the bind-mounted files that a config can replace, each with the `mode` that it then needs.
///
/// A config is read-only and readable through the API, and every checkout needs its file. So the mount must be
/// read-only, and the file must be tracked by Git and hold no secret.
pub(crate) fn possible_configs(stack: &Stack, disk: &dyn Files) -> BTreeMap<String, Option<u32>> {
    // Files such as `/etc/localtime` belong to the node. Only look at those below the same top-level directory as the
    // stack, such as `/home`, which is a path's first two components.
    let top: Vec<_> = Path::new(&stack.working_dir).components().take(2).collect();
    let may_be_in_repository =
        |path: &&str| Path::new(path).components().take(top.len()).eq(top.iter().copied());

    let mounts = stack.services.iter().flat_map(|it| &it.volumes);
    let sources: BTreeSet<&str> = mounts
        .filter(|it| it.has_type(MountType::Bind) && is_true(&it.read_only))
        .filter(|it| {
            ![&it.source, &it.target].iter().any(|path| suggests_secret(text(path.as_ref())))
        })
        .map(|it| text(it.source.as_ref()))
        .filter(may_be_in_repository)
        .collect();

    let configs = sources.into_iter().filter_map(|source| {
        let path = Path::new(source);
        let file = DistributableFile::read(path, disk)?;
        (!file.has_secret && disk.is_tracked(path)).then(|| (source.to_owned(), file.mode))
    });
    configs.collect()
}

/// Whether a path is named like a secret. A bare password or a binary key cannot be recognized by its content.
fn suggests_secret(path: &str) -> bool {
    let mut parts = path.rsplit('/');
    let name = parts.next().unwrap_or_default();
    let (stem, extension) = name.rsplit_once('.').unwrap_or((name, ""));
    SECRET_EXTENSIONS.contains(&extension)
        || is_secret_name(stem)
        || parts.next() == Some("secrets")
}
