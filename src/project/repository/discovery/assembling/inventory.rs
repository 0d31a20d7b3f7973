//! Finds the inventory for a directory: the one that the settings name, or else the nearest
//! `nodes.yml` or `nodes.json`. In each directory, that of an environment comes first, such as `nodes.staging.yml`.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use rustc_hash::FxHashMap;
use swarm_plan_core::cluster::{Cluster, Kind, Problem, inventory, snapshot};
use swarm_plan_core::source::{FileKind, Files, SourceId, Unreadable, decode_lossy};
use swarm_plan_lint::rules::near;

use crate::repository::discovery::label::DeployEnvironment;
use crate::repository::discovery::reading::settings::{SettingsFile, is_repository};
use crate::repository::disk::{absolute, is_handed_over, is_yaml};

/// The file names of an inventory.
const NAMES: [&str; 2] = ["nodes.yml", "nodes.yaml"];

/// The file name under which the output of `docker node inspect` is found.
const INSPECT_OUTPUT: &str = "nodes.json";

/// The nodes that `swarm-plan init` used to write. They are fictional, so such a file is never used.
const EXAMPLE: [(&str, &str); 4] = [
    ("manager-1", "192.0.2.11"),
    ("manager-2", "192.0.2.12"),
    ("manager-3", "192.0.2.13"),
    ("worker-1", "192.0.2.21"),
];

/// Returns whether a file has the name of an inventory.
pub fn is_named_inventory(path: &Path) -> bool {
    path.file_name().is_some_and(|name| NAMES.iter().any(|it| name == *it))
}

/// The start of the line that marks nodes as assumed. It ends with the [`checksum`] of the file.
const ASSUMED: &str = "# These nodes are assumed until you change them or remove this line.";

/// Returns an inventory with the line that keeps its nodes assumed for as long as it is not changed.
pub fn mark_as_assumed(inventory: &str) -> String {
    format!("{ASSUMED} {}\n{inventory}", checksum(inventory))
}

/// Whether the `cluster` that was read from `text` has only made-up nodes: those of a generated file that nobody has
/// edited, as its checksum shows, or those of the example.
pub fn has_assumed_nodes(text: &str, cluster: &Cluster) -> bool {
    let saved_checksum = text.lines().find_map(|it| it.strip_prefix(ASSUMED));
    let nodes = cluster.nodes.iter().map(|it| (it.name.value.as_str(), it.address.value.as_str()));
    saved_checksum.is_some_and(|it| it.trim() == checksum(text)) || nodes.eq(EXAMPLE)
}

/// Returns an inventory without the comments in which `init` says that its nodes are not real.
pub(crate) fn without_assumed_mark(text: &str) -> String {
    let starts =
        [ASSUMED, "# This is the smallest swarm", "# swarm-plan treats every node in this file"];
    let is_mark = |line: &str| starts.iter().any(|it| line.starts_with(it));
    text.split_inclusive('\n')
        .filter(|it| !is_mark(it))
        .skip_while(|it| is_mark(text) && it.trim() == "#")
        .collect()
}

/// Returns the 32-bit FNV-1a hash of a file without its comment lines, white space and quotes, in brackets.
fn checksum(text: &str) -> String {
    let lines = text.lines().filter(|it| !it.trim_start_matches(' ').starts_with('#'));
    let bytes = lines.flat_map(str::bytes).filter(|it| !b" \t\r\"'".contains(it));
    let hash =
        bytes.fold(0x811c_9dc5_u32, |all, it| (all ^ u32::from(it)).wrapping_mul(0x0100_0193));
    format!("[{hash:08x}]")
}

/// A file that has the name of an inventory, but is not used as one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SkippedInventory {
    /// It has the nodes that `init` assumed.
    Assumed(PathBuf),
    /// It belongs to another program.
    Foreign(PathBuf),
    /// It cannot be read, so it is not known whose it is.
    Unreadable(PathBuf, Unreadable),
}

impl SkippedInventory {
    /// Replaces the path, for example by a relative one.
    pub fn map(self, shown: impl Fn(PathBuf) -> PathBuf) -> Self {
        match self {
            Self::Assumed(path) => Self::Assumed(shown(path)),
            Self::Foreign(path) => Self::Foreign(shown(path)),
            Self::Unreadable(path, reason) => Self::Unreadable(shown(path), reason),
        }
    }
}

/// The nearest inventory, or else the nearest file that was skipped.
type Nearest = Option<Result<PathBuf, SkippedInventory>>;

/// A cache of the inventories of each directory.
#[derive(Debug, Default)]
pub struct Inventories {
    nearest: FxHashMap<OsString, Nearest>,
    /// The inventories in a directory that are named after an environment, each with that name.
    of_environments: FxHashMap<OsString, Vec<(String, PathBuf)>>,
}

impl Inventories {
    /// Splits the arguments of a command into those for stacks, and the inventories. Drops a file that only has the name of one.
    pub fn split(words: &[PathBuf], files: &dyn Files) -> (Vec<PathBuf>, Vec<PathBuf>) {
        let mut stacks = Vec::new();
        let mut inventories = Vec::new();
        for word in words {
            let is_data = is_yaml(word) || word.extension().is_some_and(|it| it == "json");
            let path = absolute(word).ok().filter(|it| is_data || has_node_table(it, files));
            match path.and_then(|it| among_stacks(&it, files)) {
                None => stacks.push(word.clone()),
                Some(found) => inventories.extend(found.is_ok().then(|| word.clone())),
            }
        }
        (stacks, inventories)
    }

    /// Like [`Self::of`], but if there is no inventory, returns the nearest file that was skipped.
    pub fn search(
        &mut self,
        folder: &Path,
        settings: Option<&SettingsFile>,
        files: &dyn Files,
    ) -> Nearest {
        match settings.filter(|it| it.settings.nodes.is_some()) {
            Some(it) => it.nodes().map(Ok),
            None => self.nearest(folder, files),
        }
    }

    /// Searches `folder` and its ancestors for an inventory that is named after an `environment`, such as
    /// `nodes.staging.yml`. Returns `None` if there is none, or if a usable `nodes.yml` is nearer.
    pub(crate) fn of_environment(
        &mut self,
        environment: &DeployEnvironment,
        folder: &Path,
        files: &dyn Files,
    ) -> Option<PathBuf> {
        if environment.names.is_empty() {
            return None;
        }

        let plain_inventory =
            self.nearest(folder, files).and_then(Result::ok).filter(|it| is_named_inventory(it));
        for folder in folder.ancestors() {
            let named = self
                .of_environments
                .entry(folder.into())
                .or_insert_with(|| environment_inventories_in(folder, files));
            let found =
                environment.names.iter().find_map(|name| named.iter().find(|(it, _)| it == name));
            // The search ends in the directory of the nearest `nodes.yml`, or at the root of the repository.
            let is_last = plain_inventory.as_deref().and_then(Path::parent) == Some(folder)
                || is_repository(folder, files);
            if found.is_some() || is_last {
                return found.map(|(_, path)| path.clone());
            }
        }
        None
    }

    /// Searches `folder` and its ancestors, up to the repository root, for the nearest *inventory*: a file such as
    /// `nodes.yml` that describes the swarm's nodes. The result is cached.
    ///
    /// If no file can be used, an `Err` has the nearest one that was skipped, such as the `nodes.yml` of another
    /// program.
    fn nearest(&mut self, folder: &Path, files: &dyn Files) -> Nearest {
        if let Some(known) = self.nearest.get(folder.as_os_str()) {
            return known.clone();
        }

        let own = NAMES.iter().filter_map(|it| classify(folder.join(it), files));
        // Of `nodes.yml` and `nodes.yaml`, prefer one that can be used.
        let mut found = own.min_by_key(Result::is_err);
        if !matches!(found, Some(Ok(_))) {
            let inspected = inspect_output_in(folder, files).map(Ok);
            let parent = folder.parent().filter(|_| !is_repository(folder, files));
            let above = parent.and_then(|it| self.nearest(it, files));
            // A usable file comes before a skipped one, and a `nodes.yml` in any parent directory comes before
            // `nodes.json`, the saved output of `docker node inspect`. Among equals, the nearest wins.
            let candidates = found.into_iter().chain(inspected).chain(above);
            found = candidates.min_by_key(|candidate| {
                (candidate.is_err(), candidate.as_ref().is_ok_and(|it| !is_named_inventory(it)))
            });
        }

        self.nearest.insert(folder.into(), found.clone());
        found
    }
}

/// Returns the inventories such as `nodes.staging.yml`, `nodes-staging.yml` and `staging-nodes.yml` in a `folder`, each
/// with the name of its environment.
fn environment_inventories_in(folder: &Path, files: &dyn Files) -> Vec<(String, PathBuf)> {
    let found = files.file_names(folder).into_iter().filter_map(|file| {
        let stem = file.strip_suffix(".yml").or_else(|| file.strip_suffix(".yaml"))?;
        let name = stem
            .strip_prefix("nodes.")
            .or_else(|| stem.strip_prefix("nodes-"))
            .or_else(|| stem.strip_suffix("-nodes"))?;
        Some((name.to_lowercase(), classify(folder.join(&file), files)?.ok()?))
    });
    found.collect()
}

/// Returns the `nodes.json` in `folder` if it contains the output of `docker node inspect`. Many
/// other tools use that file name, so any other content is ignored without a message.
fn inspect_output_in(folder: &Path, files: &dyn Files) -> Option<PathBuf> {
    let path = folder.join(INSPECT_OUTPUT);
    let text =
        FileKind::Other.decode(&files.size(&path).and_then(|_| files.read(&path)).ok()?).ok()?;
    let docker_fields = ["\"Spec\"", "\"Role\"", "\"Availability\""];
    docker_fields.iter().all(|it| text.contains(it)).then_some(path)
}

/// Whether a file has the output of `docker node ls`.
fn has_node_table(path: &Path, files: &dyn Files) -> bool {
    // A stream can be read only once.
    if is_handed_over(path) {
        return false;
    }

    let bytes = files.size(path).and_then(|_| files.read(path));
    bytes.is_ok_and(|it| {
        FileKind::Other.decode(&it).is_ok_and(|text| inventory::is_node_table(&text))
    })
}

/// Like [`classify`], decides whether a file is an inventory of nodes, but for one that the user passes where stack
/// files are expected. Returns `None` if it is left to be read as a stack file.
fn among_stacks(path: &Path, files: &dyn Files) -> Nearest {
    let bytes = files.read(path).ok()?;
    let has_key =
        |key: &str| bytes.split(|it| *it == b'\n').any(|it| it.starts_with(key.as_bytes()));
    // The word `services` suggests a stack file, but can also occur in the output of `docker node ls`, and in an
    // exported inventory.
    let mentions_services = memchr::memmem::find(&bytes, b"services").is_some();
    let is_node_table = || inventory::is_node_table(&decode_lossy(&bytes));
    let is_exported_inventory =
        || has_key("nodes:") && (has_key("tasks:") || is_named_inventory(path));
    if mentions_services && !is_node_table() && !is_exported_inventory() {
        return None;
    }

    let (cluster, _) = inventory::read(SourceId::default(), &FileKind::Other.decode(&bytes).ok()?);
    // A file that is not called `nodes.yml` or `nodes.yaml` only counts if it is usable and lists a node.
    classify(path.to_owned(), files)
        .filter(|it| is_named_inventory(path) || (it.is_ok() && !cluster.nodes.is_empty()))
}

/// Decides whether a file such as `nodes.yml` is used as the inventory, which describes the nodes of the swarm.
///
/// Returns `None` if there is no such file, and `Some(Ok(path))` if it is used. `Some(Err(…))` says why it is skipped.
fn classify(path: PathBuf, files: &dyn Files) -> Nearest {
    let bytes = match files.size(&path).and_then(|_| files.read(&path)) {
        Ok(bytes) => bytes,
        Err(error) => {
            let reason = Unreadable::from(&error);
            // These errors show that the file is there, as when `git-crypt` has locked it. With any other, it counts as
            // absent.
            let exists = matches!(reason, Unreadable::TooLarge | Unreadable::Forbidden)
                || reason.is_locked();
            return exists.then_some(Err(SkippedInventory::Unreadable(path, reason)));
        }
    };
    // A wrong encoding does not make it the file of another program, so decode it leniently, and drop the NUL bytes of
    // UTF-16 without a byte order mark. Reading the inventory reports that mistake.
    let mut text = decode_lossy(&bytes).replace('\0', "");

    // The saved output of `docker node ls` is an inventory too.
    if inventory::is_node_table(&text) {
        return Some(Ok(path));
    }

    let (mut cluster, mut problems) = inventory::read(SourceId::default(), &text);
    // The nodes that `swarm-plan init` writes are made up, and say nothing about the swarm until the user edits them.
    if has_assumed_nodes(&text, &cluster) {
        return Some(Err(SkippedInventory::Assumed(path)));
    }

    // A typo such as `node:` hides all nodes, so judge the file as if that key were spelled correctly.
    let is_misspelled_nodes = |problem: &&Problem| match &problem.kind {
        Kind::UnknownKey { key, known } => near(key, known.iter().copied()) == Some("nodes"),
        _ => false,
    };
    if cluster.nodes.is_empty()
        && let Some(typo) = problems.iter().find(is_misspelled_nodes)
    {
        text.replace_range(typo.span.range(), "nodes");
        (cluster, problems) = inventory::read(SourceId::default(), &text);
    }

    let is_ours = describes_swarm(&text, &cluster, &problems);
    Some(if is_ours { Ok(path) } else { Err(SkippedInventory::Foreign(path)) })
}

/// Returns whether a file is meant to describe a swarm, whatever mistakes it has. Other programs also
/// use the name `nodes.yml`.
///
/// `cluster` and `problems` are the result of reading `text` as an inventory.
fn describes_swarm(text: &str, cluster: &Cluster, problems: &[Problem]) -> bool {
    // A snapshot of a swarm is used as it is, without assumed nodes. One that lists none would leave each task pending,
    // so it is not used.
    if cluster.nodes.is_empty() && snapshot::READABLE_SCHEMAS.iter().any(|it| text.contains(it)) {
        return false;
    }

    // The file is ours if more is understood than not. A foreign key is unknown and no typo, such as `user`. Each node
    // counts once for each of its CPUs, memory and labels keys, and at least once.
    let foreign_key_count = problems.iter().filter(|it| is_foreign_key(it)).count();
    let facts_per_node = cluster.nodes.iter().map(|node| {
        let has = [node.nano_cpus.is_some(), node.memory_bytes.is_some(), !node.labels.is_empty()];
        has.into_iter().filter(|it| *it).count().max(1)
    });
    if foreign_key_count < facts_per_node.sum() {
        return true;
    }
    // A file without nodes is ours too if it is valid, and has another top-level key of an inventory.
    if problems.is_empty() && inventory::has_section(text) {
        return true;
    }

    // Otherwise, judge by the words. Ansible lists `hosts`, and Prometheus lists `targets`.
    let words = words_outside_comments(text);
    if words.iter().any(|it| ["hosts", "targets"].contains(it) || it.starts_with("ansible_")) {
        return false;
    }

    // A file that could hardly be read is still ours if it has only our keys, or mentions a role of Swarm.
    let has_our_keys =
        foreign_key_count == 0 && (words.first() == Some(&"nodes") || inventory::has_section(text));
    let is_role = |word: &&str| matches!(word.trim_end_matches('s'), "leader" | "manager");
    has_our_keys || words.iter().any(is_role)
}

/// Whether a problem is an unknown key that is not a typo.
fn is_foreign_key(problem: &Problem) -> bool {
    let Kind::UnknownKey { key, known } = &problem.kind else { return false };
    // A short key can resemble a known key by chance.
    key.len() < 4 || near(key, known.iter().copied()).is_none()
}

fn words_outside_comments(text: &str) -> Vec<&str> {
    let lines = text.lines().map(|it| it.split('#').next().unwrap_or_default());
    let words = lines.flat_map(|line| line.split(|it: char| !it.is_alphanumeric() && it != '_'));
    words.filter(|it| !it.is_empty()).collect()
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test may panic")]
mod tests {
    use std::fs;

    use super::{EXAMPLE, Inventories, mark_as_assumed};
    use crate::repository::disk::Disk;

    #[test]
    fn the_nearest_inventory_is_found() {
        let top = tempfile::TempDir::new().unwrap();
        let root = top.path().join("shop");
        let below = top.path().join("shop/stacks");
        fs::create_dir_all(root.join(".git")).unwrap();
        fs::create_dir_all(&below).unwrap();
        let found = || Inventories::default().search(&below, None, &Disk)?.ok();
        let ours = "nodes:\n  a: {role: manager, lables: {disk: ssd}}\n  b:\n";
        // The search stops at the repository root.
        fs::write(top.path().join("nodes.yml"), ours).unwrap();
        assert_eq!(found(), None);
        fs::write(root.join("nodes.yaml"), ours).unwrap();
        assert_eq!(found(), Some(root.join("nodes.yaml")));
        let example =
            EXAMPLE.map(|(name, address)| format!("  {name}: {{address: {address}}}\n")).concat();
        let example = format!("nodes:\n{example}");
        let assumed = mark_as_assumed("nodes:\n  a: {role: manager}\n");
        let saved_again = assumed.replace('\n', "\r\n");
        // A nearer file is skipped if its nodes are made up, even with other line endings, or if it is another
        // program's.
        for other in [
            &example,
            &assumed,
            &saved_again,
            "all:\n  hosts: {a: }\n",
            "nodes:\n  a: {ip: 10.0.0.1, user: x}\n",
        ] {
            fs::write(below.join("nodes.yml"), other).unwrap();
            assert_eq!(found(), Some(root.join("nodes.yaml")), "{other}");
        }
        // A nearer file is used despite its mistakes, and so is a generated one that the user has edited.
        for text in [
            ours,
            &ours.replace("nodes:", "node:"),
            &assumed.replace("  a:", "  b:"),
            "nodes:\n  a: {role: manager, disk: 80GB}\n",
            "nodes:\n  a: {ip: 10.0.0.1}\n",
        ] {
            fs::write(below.join("nodes.yml"), text).unwrap();
            assert_eq!(found(), Some(below.join("nodes.yml")));
        }
    }
}
