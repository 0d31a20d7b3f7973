//! Where the files of an image come from, as far as its Dockerfile shows that.

use crate::value::path;

/// The working directory of a build stage, and the files that it copies.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ImageLayout {
    /// `None` if it is that of the base image, or has an unknown variable.
    pub working_dir: Option<String>,
    copies: Vec<CopyInstruction>,
}

/// A `COPY` or an `ADD`.
#[derive(Clone, Debug, PartialEq, Eq)]
struct CopyInstruction {
    sources: Vec<String>,
    /// The absolute path in the image.
    target: String,
    /// Whether the sources are in the build context, and not in another stage or image.
    is_from_context: bool,
}

impl ImageLayout {
    /// Applies a `WORKDIR`, whose argument is `None` if it is unknown.
    pub(super) fn change_directory(&mut self, directory: Option<&str>) {
        self.working_dir = directory.and_then(|it| absolute(it, self.working_dir.as_deref()));
    }

    /// Records a `COPY` or an `ADD` with these `options`. The last of its `paths` is the target.
    pub(super) fn add_copy(&mut self, options: &[&str], mut paths: Vec<String>) {
        let target = paths.pop().and_then(|it| absolute(&it, self.working_dir.as_deref()));
        let Some(target) = target else { return };
        let is_from_context = !options.iter().any(|it| it.starts_with("--from"));
        self.copies.push(CopyInstruction { sources: paths, target, is_from_context });
    }

    /// Whether an instruction copies a file, or a directory above it, to this absolute path.
    pub fn has_copy_at(&self, path: &str) -> bool {
        self.copies.iter().any(|it| !it.origins(path).is_empty())
    }

    /// Returns the paths in the build context from which the file at an absolute path can come, the last copy first.
    pub(crate) fn origins_in_context(&self, path: &str) -> Vec<String> {
        let copies = self.copies.iter().rev().filter(|it| it.is_from_context);
        copies.flat_map(|it| it.origins(path)).collect()
    }
}

impl CopyInstruction {
    /// Returns the source paths from which this `COPY` or `ADD` can put a file at an absolute `path` in the image.
    ///
    /// For example, after `COPY conf /etc/app`, the file `/etc/app/main.yml` can come from `conf/main.yml`.
    fn origins(&self, path: &str) -> Vec<String> {
        // The path must be the target or lie below it. `/etc/apple` is not below `/etc/app`.
        let below = path.strip_prefix(self.target.trim_end_matches('/'));
        let Some(below) = below.filter(|it| it.is_empty() || it.starts_with('/')) else {
            return Vec::new();
        };

        let origin = |source: &String| {
            let name = source.rsplit('/').next().unwrap_or(source);
            let is_that_file = below.is_empty() || below.strip_prefix('/') == Some(name);
            // A Dockerfile doesn't say whether a source is a directory, so assume that a name with an extension is not
            // one. A leading dot, as in `.config`, is no extension.
            let may_be_directory = !name.trim_start_matches('.').contains('.');
            if is_that_file {
                Some(source.clone())
            } else {
                may_be_directory.then(|| format!("{source}{below}"))
            }
        };
        self.sources.iter().filter_map(origin).collect()
    }
}

/// Returns the absolute form of a path in a container, unless it is relative to an unknown directory.
pub fn absolute(path: &str, working_dir: Option<&str>) -> Option<String> {
    let start = if path.starts_with('/') { "" } else { working_dir? };
    Some(path::clean(&format!("{start}/{path}")))
}
