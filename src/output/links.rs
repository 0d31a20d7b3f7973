//! Links from a pull request comment to lines of the repository.

use std::path::Path;

use swarm_plan_core::source::normalize_path;

use crate::output::uri::encoded;

/// Where the files of a commit are on the web. The default makes no links.
#[derive(Clone, Copy, Default)]
pub(super) struct WebLinks<'a> {
    /// The URL of the top of the repository, without a final `/`.
    pub top: Option<&'a str>,
    /// The directory in the repository at which paths start: empty, or with a final `/`.
    pub below: &'a str,
}

impl WebLinks<'_> {
    /// Makes some Markdown a link to a one-based line, if the file is in the repository.
    pub(super) fn to(self, file: &str, line: usize, markdown: String) -> String {
        let Some(top) = self.top else { return markdown };
        let path = normalize_path(&Path::new(self.below).join(file));
        if path.has_root() || path.starts_with("..") {
            return markdown;
        }

        let path = encoded(&path.to_string_lossy().replace('\\', "/"));
        format!("[{markdown}]({top}/{path}#L{line})")
    }
}
