//! The env files that a deploy loads, and the values that it gets from them.

use std::collections::{BTreeMap, BTreeSet};

use crate::deploy_tools::shell_file::UnexpandedValue;

/// The way in which an env file is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EnvFileSyntax {
    /// A shell runs it.
    Shell,
    /// It is split at spaces, as by `export $(xargs < FILE)`.
    Words,
    /// Each value is the rest of its line, with any quotes, as for Make and `$GITHUB_ENV`.
    Lines,
    /// A tool such as Task or `dotenv` reads it.
    Dotenv,
    /// Compose reads it when it prints the stack. Its values are not in [`LoadedEnvFiles::values`].
    Compose,
}

/// One loading of a file.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LoadedFile {
    /// Relative to the root of the repository.
    pub path: String,
    pub syntax: EnvFileSyntax,
    /// Whether a CR at the end of a line would become a part of its value.
    pub keeps_cr: bool,
    /// Whether quotes around a value would become a part of it.
    pub keeps_quotes: bool,
    /// The first line, counted from 1, that may set variables in a way that is not followed.
    pub unread_line: Option<usize>,
}

/// What following a deploy has shown about its env files.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LoadedEnvFiles {
    pub files: Vec<LoadedFile>,
    /// The variables that reach Docker, each with the path of its file and its value.
    pub values: BTreeMap<String, (String, UnexpandedValue)>,
}

impl LoadedEnvFiles {
    /// Combines two commands for one stack. The one that takes values from more files shows more of the deploy.
    /// Among equals, a value is known only if they agree.
    pub(super) fn merge(&mut self, other: &Self) {
        let count = |loaded: &Self| {
            loaded.values.values().map(|(path, _)| path).collect::<BTreeSet<_>>().len()
        };
        match count(self).cmp(&count(other)) {
            std::cmp::Ordering::Less => self.values.clone_from(&other.values),
            std::cmp::Ordering::Equal => {
                self.values.retain(|name, it| other.values.get(name) == Some(it));
            }
            std::cmp::Ordering::Greater => {}
        }
        self.add_files(&other.files);
    }

    /// Adds the files that are not listed yet.
    pub fn add_files(&mut self, files: &[LoadedFile]) {
        for file in files {
            if !self.files.contains(file) {
                self.files.push(file.clone());
            }
        }
    }
}

impl LoadedFile {
    /// Whether a POSIX shell runs its bytes as they are.
    pub fn is_sourced(&self) -> bool {
        self.syntax == EnvFileSyntax::Shell
            && self.keeps_cr
            && self.path.rsplit('.').next() != Some("ps1")
    }

    /// Describes a file that is read completely, and without its CRs.
    pub fn new(path: &str, syntax: EnvFileSyntax) -> Self {
        let keeps_quotes = syntax == EnvFileSyntax::Lines;
        Self { path: path.to_owned(), syntax, keeps_cr: false, keeps_quotes, unread_line: None }
    }
}
