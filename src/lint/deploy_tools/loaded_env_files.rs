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

/// One command with which a deploy loads variables.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum EnvLoading {
    /// A file of the repository.
    Present(LoadedFile),
    /// A file that the repository lacks, such as one that Git ignores. Its path can be absolute.
    Absent {
        file: LoadedFile,
        /// Whether all its variables are exported, and not only those with `export`.
        exports_all: bool,
        need: FileNeed,
    },
    /// A file with an unknown path, of which all variables are exported, as in `set -a; . "$1"`.
    UnknownFile,
    /// A program, a library with an unknown path, or one of several files.
    Unknown,
}

/// Whether a deploy script requires an env file, or skips it if it is missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FileNeed {
    Required,
    /// The script has tested whether it exists, but no way to the deploy skips it so far.
    Tested,
    /// It is loaded only if it exists.
    Optional,
    /// Only some ways to the deploy load it, for a reason that is unknown, such as the environment.
    Conditional,
}

/// The loadings of a deploy, in their order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct EnvLoadings(pub Vec<EnvLoading>);

impl EnvLoading {
    /// Returns its file, if that is known.
    pub fn file(&self) -> Option<&LoadedFile> {
        match self {
            Self::Present(file) | Self::Absent { file, .. } => Some(file),
            Self::UnknownFile | Self::Unknown => None,
        }
    }

    /// Returns whether the deploy needs its file.
    pub fn need(&self) -> FileNeed {
        if let Self::Absent { need, .. } = self { *need } else { FileNeed::Required }
    }
}

impl EnvLoadings {
    /// Adds a loading. If it repeats an earlier one, only the later counts, because its values win.
    pub fn push(&mut self, loading: EnvLoading) {
        self.0.retain(|it| *it != loading);
        self.0.push(loading);
    }

    /// Combines the env files that two paths to a deploy load, such as the branches of an `if`, or two deploy commands.
    ///
    /// A file that the repository lacks (`Absent`) and that only one path loads becomes optional if the script tests
    /// whether it exists, as in `[ -f .env ] && . .env`. Otherwise it becomes conditional.
    pub fn merge(&mut self, other: &Self) {
        let count_not_optional =
            |all: &Self| all.0.iter().filter(|it| it.need() != FileNeed::Optional).count();
        let own = std::mem::take(self);
        // The path that loads more files decides their order. Optional ones don't count.
        let (fuller, rest) = if count_not_optional(other) > count_not_optional(&own) {
            (other, &own)
        } else {
            (&own, other)
        };
        let only_in_rest: Vec<_> =
            rest.0.iter().filter(|it| fuller.counterpart(it).is_none()).collect();
        // If the repository has `prod.env` and `test.env` (`Present`), and each path loads one, we can't tell which
        // values the deploy gets. Without such a rival, a `Present` file counts as loaded even if only the fuller path
        // loads it.
        let has_rival_files = only_in_rest.iter().any(|it| matches!(it, EnvLoading::Present(_)));

        let of_fuller = fuller.0.iter().map(|it| (it, rest.counterpart(it)));
        for (loading, counterpart) in of_fuller.chain(only_in_rest.into_iter().map(|it| (it, None)))
        {
            let mut merged = loading.clone();
            match (&mut merged, counterpart) {
                // Both paths load it. The greater `FileNeed` is the less certain one.
                (EnvLoading::Absent { need, .. }, Some(same)) => *need = same.need().max(*need),
                (EnvLoading::Absent { need, .. }, None) => {
                    *need = match need {
                        FileNeed::Tested | FileNeed::Optional => FileNeed::Optional,
                        FileNeed::Required | FileNeed::Conditional => FileNeed::Conditional,
                    };
                }
                (EnvLoading::Present(_), None) if has_rival_files => merged = EnvLoading::Unknown,
                _ => {}
            }
            self.push(merged);
        }
    }

    fn counterpart(&self, loading: &EnvLoading) -> Option<&EnvLoading> {
        self.0.iter().find(|it| it.file() == loading.file())
    }

    /// Returns the files that the repository lacks.
    pub fn absent_files(&self) -> impl Iterator<Item = &LoadedFile> {
        self.0
            .iter()
            .filter(|it| matches!(it, EnvLoading::Absent { .. }))
            .filter_map(EnvLoading::file)
    }

    /// Returns those of the [`Self::absent_files`] of which every variable is exported.
    pub fn exported_absent_files(&self) -> impl Iterator<Item = &LoadedFile> {
        let exported =
            self.0.iter().filter(|it| matches!(it, EnvLoading::Absent { exports_all: true, .. }));
        exported.filter_map(EnvLoading::file)
    }

    /// Returns those of the [`Self::absent_files`] without which the deploy doesn't go on.
    pub fn required_absent_files(&self) -> impl Iterator<Item = &LoadedFile> {
        let required = self.0.iter().filter(
            |it| matches!(it, EnvLoading::Absent { need, .. } if *need < FileNeed::Optional),
        );
        required.filter_map(EnvLoading::file)
    }

    /// Whether variables may come from somewhere that we cannot read, such as a secrets manager. `has_unnamed_variables`
    /// says that the deploy exports more than the names that are known.
    pub fn has_unknown_source(&self, has_unnamed_variables: bool) -> bool {
        self.0.iter().any(|it| it.file().is_none() || it.need() == FileNeed::Conditional)
            || (has_unnamed_variables && self.exported_absent_files().next().is_none())
    }
}

/// What following a deploy has shown about its env files.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LoadedEnvFiles {
    /// The files of the repository that were read, including libraries of shell functions.
    pub files: Vec<LoadedFile>,
    /// How the deploy loads its variables, in order.
    pub sequence: EnvLoadings,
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
        self.sequence.merge(&other.sequence);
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
