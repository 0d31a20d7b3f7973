//! Recognizes override files by their names: `docker-compose.prod.yml` extends
//! `docker-compose.yml`.

use std::path::{Path, PathBuf};

use swarm_plan_core::source::{FileKind, Files, SourceId};
use swarm_plan_core::yaml::{self, Node};

use crate::repository::disk::Disk;

/// The names of base files, without the extension.
const BASES: [&str; 4] = ["compose", "docker-compose", "docker-stack", "stack"];

/// Returns the base file that `path` extends, in the same directory.
///
/// Returns `None` unless `path` is named like an override and none of its services has an image,
/// which shows that it cannot be deployed alone.
pub(crate) fn base_of(path: &Path) -> Option<PathBuf> {
    let name = path.file_name()?.to_str()?;
    let stem = name.strip_suffix(".yml").or_else(|| name.strip_suffix(".yaml"))?;
    let (base, _) = stem.split_once('.')?;
    if !BASES.contains(&base) {
        return None;
    }

    let mut siblings =
        ["yml", "yaml"].map(|it| path.with_file_name(format!("{base}.{it}"))).into_iter();
    let base = siblings.find(|it| it.is_file())?;
    lacks_images(&FileKind::Other.decode(&Disk.read(path).ok()?).ok()?).then_some(base)
}

fn lacks_images(text: &str) -> bool {
    let document = yaml::parse(SourceId::default(), text);
    let services = document.root.get("services").and_then(Node::as_map);
    services.is_some_and(|map| {
        let has_image = |it: &Node| it.get("image").is_some() || it.get("<<").is_some();
        !map.entries.is_empty() && !map.entries.iter().any(|it| has_image(&it.node))
    })
}

#[cfg(test)]
mod tests {
    use super::lacks_images;

    #[test]
    fn an_override_has_no_service_with_an_image() {
        assert!(lacks_images("services: {web: {deploy: {replicas: 2}}, db: }"));
        assert!(!lacks_images("services: {web: {deploy: {}}, db: {image: postgres}}"));
        assert!(!lacks_images("services: {}"));
    }
}
