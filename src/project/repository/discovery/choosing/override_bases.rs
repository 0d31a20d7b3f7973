//! Finds the base of an override, for a suggested command. The owner confirms that command, so this guesses more freely
//! than discovery does.

use std::path::Path;

use swarm_plan_core::source::{FileKind, Files};

use crate::repository::discovery::base::path;
use crate::repository::discovery::choosing::siblings::prefix_neighbor;
use crate::repository::discovery::reading::service_comparison::services_where;

/// Stands for a base that the user has to fill in.
pub const UNKNOWN_BASE: &str = "BASE_FILE";

/// The most files of a folder among which a base is looked for by its content.
const MAX_CANDIDATES: usize = 32;

/// What the caller knows about a file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Completeness {
    Unknown,
    /// It lacks something such as a declaration, which can also be a mistake.
    LacksPart,
    Override,
}

/// Returns the `-c` files to suggest for the stack that ends with `file`. An override comes after its base, or after
/// [`UNKNOWN_BASE`], which the user has to fill in.
///
/// A file is an override if that is `known`, or if one of its services has no image. One that is only known to lack a
/// part gets a base if its name suggests one.
pub fn with_base(file: &str, known: Completeness, disk: &dyn Files) -> Vec<String> {
    let text = |path: &str| FileKind::Other.decode(&disk.read_hint(Path::new(path)).ok()?).ok();
    let lacking = services_where(&text(file).unwrap_or_default(), |it| !it.has_image);
    let is_override = known == Completeness::Override || !lacking.is_empty();
    if !is_override && known == Completeness::Unknown {
        return vec![file.to_owned()];
    }

    // If the name suggests no base, take the one YAML file in the folder that has all the missing images.
    let by_content = || {
        let folder = &file[..file.len() - path::name(file).len()];
        let mut candidates = disk.file_names(&Path::new(".").join(folder));
        candidates.retain(|it| path::is_yaml(it) && it != path::name(file));
        if lacking.is_empty() || candidates.len() > MAX_CANDIDATES {
            return None;
        }

        let has_images = |candidate: &String| {
            text(candidate).is_some_and(|content| {
                lacking.is_subset(&services_where(&content, |it| it.has_image))
            })
        };
        let mut bases = candidates.iter().map(|it| format!("{folder}{it}")).filter(has_images);
        // With two matches, it is unknown which is meant.
        bases.next().filter(|_| bases.next().is_none())
    };
    let base = likely_base(file, |it| disk.size(Path::new(it)).is_ok()).or_else(by_content);
    let base = base.or_else(|| is_override.then(|| UNKNOWN_BASE.to_owned()));
    base.into_iter().chain([file.to_owned()]).collect()
}

/// Returns the base that the name of a `file` suggests. That can also be in the folder above, as `compose.yml` is for
/// `deploy/compose.prod.yml`.
fn likely_base(file: &str, exists: impl Fn(&str) -> bool) -> Option<String> {
    prefix_neighbor(file, &exists).or_else(|| {
        let (folder, name) = file.rsplit_once('/').filter(|(folder, _)| !folder.ends_with(".."))?;
        let above = folder.trim_end_matches(|it| it != '/');
        prefix_neighbor(&format!("{above}{name}"), &exists)
    })
}
