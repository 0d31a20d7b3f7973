//! The files that each script reads.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;

use crate::repository::discovery::base::path;

/// The files that were read to follow each script, by the path of that script. They include the script itself, those
/// that it calls, and the sources of its values, as in `TAG=$(cat VERSION)`.
#[derive(Debug, Default)]
pub struct ScriptReads(pub BTreeMap<String, BTreeSet<String>>);

impl ScriptReads {
    /// Whether `file` was read to follow any script.
    pub fn includes(&self, file: &str) -> bool {
        self.0.values().any(|files| files.contains(file))
    }

    /// Returns the files of a run such as `deploy.sh`, `Makefile release`, `README.md:12` or `terraform/`.
    pub(crate) fn of_run<'a>(&'a self, run: &'a str) -> impl Iterator<Item = &'a str> {
        let ends = run.match_indices([' ', ':']).map(|(at, _)| at).chain([run.len()]);
        let of_script = ends.filter_map(|end| self.0.get(&run[..end]));

        let of_folder = run.strip_suffix('/').into_iter().flat_map(|folder| {
            let scripts = self.0.range::<str, _>((Bound::Included(folder), Bound::Unbounded));
            scripts
                .filter(move |(script, _)| path::folder(script) == folder)
                .map(|(_, files)| files)
        });
        of_script.chain(of_folder).flatten().map(String::as_str)
    }
}
