//! The directories that all nodes of a swarm mount.

/// Absolute directories that have the same content on every node, such as the mount point of a NAS.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SharedPaths(Vec<String>);

impl SharedPaths {
    /// No directory is shared.
    pub const NONE: Self = Self(Vec::new());

    /// Adds an absolute directory.
    pub fn add(&mut self, directory: &str) {
        if !self.0.iter().any(|it| it == directory) {
            self.0.push(directory.to_owned());
        }
    }

    /// Adds the directories of `other`.
    pub fn extend(&mut self, other: &Self) {
        for directory in &other.0 {
            self.add(directory);
        }
    }

    /// Whether an absolute path is one of the directories, or is under one.
    pub fn contains_path(&self, path: &str) -> bool {
        path.starts_with('/')
            && self.0.iter().any(|it| components(path).starts_with(&components(it)))
    }
}

/// Splits a path into its names, and resolves `.` and `..`.
fn components(path: &str) -> Vec<&str> {
    let mut names = Vec::new();
    for name in path.split('/') {
        match name {
            "" | "." => {}
            ".." => names.truncate(names.len().saturating_sub(1)),
            _ => names.push(name),
        }
    }
    names
}

#[cfg(test)]
mod tests {
    use super::SharedPaths;

    #[test]
    fn paths_are_compared_by_whole_names() {
        let mut shared = SharedPaths::NONE;
        shared.add("/mnt/nas/");
        for path in ["/mnt/nas", "/mnt/nas/db", "/mnt//nas/./db/"] {
            assert!(shared.contains_path(path), "{path}");
        }
        for path in ["/mnt", "/mnt/nas2", "/mnt/nas/../db", "mnt/nas"] {
            assert!(!shared.contains_path(path), "{path}");
        }
    }
}
