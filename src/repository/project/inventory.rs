//! Finds the inventory for a directory: the one that the settings name, or else the nearest
//! `nodes.yml`.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use rustc_hash::FxHashMap;
use swarm_plan_core::cluster::{Kind, inventory};
use swarm_plan_core::source::{Files, SourceId};

use crate::repository::disk::decode::decode;
use crate::repository::project::settings::{SettingsFile, is_repository};
use crate::rules::near;

/// The file names of an inventory.
const NAMES: [&str; 2] = ["nodes.yml", "nodes.yaml"];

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

/// A cache of the nearest inventory for each directory.
#[derive(Debug, Default)]
pub struct Inventories(FxHashMap<OsString, Option<PathBuf>>);

impl Inventories {
    /// Returns the inventory for the stacks in `folder`, given the settings that apply there. Both
    /// `folder` and the result are absolute.
    pub fn of(
        &mut self,
        folder: &Path,
        settings: Option<&SettingsFile>,
        files: &dyn Files,
    ) -> Option<PathBuf> {
        match settings.filter(|it| it.settings.nodes.is_some()) {
            Some(it) => it.nodes(),
            None => self.nearest(folder, files),
        }
    }

    /// Returns the nearest inventory in `folder` or its ancestors, up to the repository root.
    fn nearest(&mut self, folder: &Path, files: &dyn Files) -> Option<PathBuf> {
        if let Some(known) = self.0.get(folder.as_os_str()) {
            return known.clone();
        }
        let mut own = NAMES.iter().map(|it| folder.join(it));
        let own = own.find(|it| is_inventory(it, files));
        let above = folder.parent().filter(|_| own.is_none() && !is_repository(folder, files));
        let found = own.or_else(|| self.nearest(above?, files));
        self.0.insert(folder.into(), found.clone());
        found
    }
}

/// Returns whether a file lists the nodes of a swarm. Other programs also use the name `nodes.yml`.
fn is_inventory(path: &Path, files: &dyn Files) -> bool {
    let text = files.size(path).and_then(|_| files.read(path)).ok().and_then(|it| decode(it).ok());
    let Some(mut text) = text else { return false };
    let (mut cluster, mut problems) = inventory::read(SourceId::default(), &text);
    // With a typo in `nodes`, the file is ours if it is once the key is right.
    let typo = problems.iter().find(|it| {
        matches!(&it.kind, Kind::UnknownKey { key, known } if near(key, known.iter().copied()) == Some("nodes"))
    });
    if let Some(range) = typo.filter(|_| cluster.nodes.is_empty()).map(|it| it.span.range()) {
        text.replace_range(range, "nodes");
        (cluster, problems) = inventory::read(SourceId::default(), &text);
    }
    let foreign = problems.iter().filter(|it| match &it.kind {
        // A short key can resemble a known key by chance, so do not treat it as a typo.
        Kind::UnknownKey { key, known } => {
            key.len() < 4 || near(key, known.iter().copied()).is_none()
        }
        _ => false,
    });
    let nodes = cluster.nodes.iter().map(|it| (it.name.value.as_str(), it.address.value.as_str()));
    foreign.count() < cluster.nodes.len() && !nodes.eq(EXAMPLE)
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test may panic")]
mod tests {
    use std::fs;

    use super::{EXAMPLE, Inventories};
    use crate::repository::disk::Disk;

    #[test]
    fn the_nearest_inventory_is_found() {
        let top = tempfile::TempDir::new().unwrap();
        let (root, below) = (top.path().join("shop"), top.path().join("shop/stacks"));
        fs::create_dir_all(root.join(".git")).unwrap();
        fs::create_dir_all(&below).unwrap();
        let found = || Inventories::default().of(&below, None, &Disk);
        let ours = "nodes:\n  a: {role: manager, lables: {disk: ssd}}\n  b:\n";
        // The search stops at the repository root.
        fs::write(top.path().join("nodes.yml"), ours).unwrap();
        assert_eq!(found(), None);
        fs::write(root.join("nodes.yaml"), ours).unwrap();
        assert_eq!(found(), Some(root.join("nodes.yaml")));
        let example =
            EXAMPLE.map(|(name, address)| format!("  {name}: {{address: {address}}}\n")).concat();
        let example = format!("nodes:\n{example}");
        for other in [&example, "all:\n  hosts: {a: }\n", "nodes:\n  a: {ip: 10.0.0.1, user: x}\n"]
        {
            fs::write(below.join("nodes.yml"), other).unwrap();
            assert_eq!(found(), Some(root.join("nodes.yaml")), "{other}");
        }
        for text in [ours, &ours.replace("nodes:", "node:")] {
            fs::write(below.join("nodes.yml"), text).unwrap();
            assert_eq!(found(), Some(below.join("nodes.yml")));
        }
    }
}
