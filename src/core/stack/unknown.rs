//! Inputs of a deploy that cannot be seen from the repository.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use crate::source::{Files, Span, ValueLocation};
use crate::stack::candidates::Candidates;
use crate::stack::placeholder::{Placeholders, without_renewal};

/// Which inputs of a deploy are unknown. With the default, all are known: a variable that is not set
/// is unset, and a file that is not there is missing.
///
/// Most fields follow from the script that deploys the stack:
///
/// - `sed "s/__TAG__/$TAG/" stack.yml`, with a `TAG` that only CI knows, puts `__TAG__` in `substitution_markers`.
/// - `envsubst < stack.yml` sets `is_substituted`.
/// - Piping the file through a program whose effect is not modeled adds that program to `steps`.
/// - A second `-c` with a file that is not in the repository sets `partial`.
///
/// This is an input of loading. [`UnknownValues`] is a result: the strings that turned out to have unknown
/// parts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UnknownDeployInputs {
    /// Whether the deploy may export variables that are not set here.
    pub variables: bool,
    /// Whether this is the machine that deploys, so that a file is missing even if Git ignores it.
    pub is_strict: bool,
    /// Whether the name of the stack is a guess.
    pub name: bool,
    /// Whether the name comes from a path. Unlike [`Self::name`], this also holds if all inputs are treated as known.
    pub is_name_inferred: bool,
    /// Whether a deploy, the settings or an option name the stack. A file that is checked alone has no such name.
    pub is_named: bool,
    /// Whether the stack was found in its repository without a command that deploys it.
    pub is_undeployed: bool,
    /// A file that another command deploys under the same name, so that the stack may have more services.
    pub namesake: Option<String>,
    /// The evidence that the files are only a part of the stack.
    pub partial: Option<PartialStack>,
    /// The programs that get the files before Docker does, and may change them in any way.
    pub steps: Vec<String>,
    /// Why Docker might get other input than these files, although no such program is known.
    pub deployment: Option<UnknownDeployment>,
    /// Strings in the stack files that a script replaces before the deploy, such as `__TAG__`.
    pub substitution_markers: Vec<String>,
    /// Whether a program such as `envsubst` or Compose replaces the variables before Docker parses the files.
    pub is_substituted: bool,
    /// Whether the marks are the placeholders of a template.
    pub is_template: bool,
    /// Where the deploy may find files that are missing here.
    pub files: Elsewhere,
    /// Whether another deploy may merge these files with others, which a fix could then break.
    pub shared: bool,
    /// Whether a stack with another name reads one of its stack files, env files or configs.
    pub is_reused: bool,
    /// The files that may supply what the stack lacks. `None` if a deploy command lists its files.
    pub candidates: Option<Candidates>,
}

impl UnknownDeployInputs {
    /// Whether the name of an object comes from a key with a mark.
    pub(crate) fn has_mark(&self, name: &str) -> bool {
        self.substitution_markers.iter().any(|mark| {
            name.contains(&super::substitution_markers::masked(mark))
                || name.contains(&super::substitution_markers::in_object_name(mark))
        })
    }

    /// Returns the name that stands for a mark in the specs: `site_domain` for `{{ site.domain }}`.
    pub fn name_of_mark(mark: &str) -> String {
        super::substitution_markers::name(mark)
    }

    /// Returns the marks as reports show them. Jinja statements can span whole blocks, so their text is left out.
    pub fn shown_marks(&self) -> BTreeSet<String> {
        let shown = |mark: &String| {
            if super::substitution_markers::is_statement(mark) {
                "{% … %}".to_owned()
            } else {
                mark.clone()
            }
        };
        self.substitution_markers.iter().map(shown).collect()
    }

    /// Whether Docker gets these files as they are, and no others.
    pub fn reaches_docker_unchanged(&self) -> bool {
        self.partial.is_none() && !self.may_be_repaired()
    }

    /// Whether another file or a step of the deploy is guessed to repair the files.
    pub fn has_guessed_repair(&self) -> bool {
        self.may_be_repaired() || self.partial.as_ref().is_some_and(PartialStack::is_guess)
    }

    /// Withdraws those guesses. Variables, placeholders and the files that only the deploy has stay unknown.
    pub fn withdraw_guessed_repairs(&mut self) {
        self.steps.clear();
        self.deployment = None;
        self.candidates = None;
        self.partial.take_if(|it| it.is_guess());
        // These are the YAML aliases whose anchors another file was assumed to supply.
        self.substitution_markers.retain(|it| !it.starts_with('*'));
    }

    /// Whether the deploy might work although Docker refuses these files as they are.
    pub fn may_be_repaired(&self) -> bool {
        !self.steps.is_empty() || self.deployment.is_some()
    }
}

/// A reason why the files of a stack might not be what Docker gets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UnknownDeployment {
    /// No command names the files together.
    GuessedMerge,
    /// The file at this path deploys in a way that could not be followed.
    UnfollowedDeploy(String),
    /// The script at this path deploys a generated file with the same name, such as `ready/shop.yml` for `shop.yml`.
    GeneratedCopy(String),
}

impl UnknownDeployment {
    /// Returns the path of the script or program that could not be followed.
    pub fn script(&self) -> Option<&str> {
        match self {
            Self::GuessedMerge => None,
            Self::UnfollowedDeploy(path) | Self::GeneratedCopy(path) => Some(path),
        }
    }

    /// Returns the reason as a clause.
    pub fn reason(&self) -> String {
        match self {
            Self::GuessedMerge => "no command merges these files".to_owned(),
            Self::UnfollowedDeploy(path) | Self::GeneratedCopy(path) => {
                format!("swarm-plan cannot follow the deploy in `{}`", path.escape_debug())
            }
        }
    }
}

/// The values of a loaded stack that only its deploy knows.
#[derive(Clone, Debug, Default)]
pub struct UnknownValues {
    /// The variables and marks that supply them.
    pub names: Placeholders,
    /// Each string that has an unknown part, with `${NAME}` for that part.
    pub(super) texts: BTreeMap<Span, String>,
    /// The spans of the unknown parts themselves.
    pub(super) parts: BTreeSet<Span>,
    /// The spans of the keys that have a mark.
    pub(super) keys: BTreeSet<Span>,
}

impl UnknownValues {
    /// Records that all of the string at `span` is unknown, and stands for `text`.
    pub(super) fn add_whole(&mut self, span: Span, text: String) {
        self.parts.insert(span);
        self.texts.insert(span, text);
    }

    /// Whether a text from the specs has an unknown value or key. A literal `${NAME}`, written as `$${NAME}`, is known.
    pub(crate) fn occur_in(&self, text: &str) -> bool {
        let mut keys = self.keys.iter().filter_map(|it| self.texts.get(it));
        self.names.occur_in(&without_renewal(text)) || keys.any(|it| text.contains(it))
    }

    /// Returns the whole string at a place, if the value there is unknown.
    pub fn text(&self, place: ValueLocation) -> Option<&str> {
        if !place.is_unset() {
            return None;
        }
        self.texts.get(&place.span).map(String::as_str)
    }

    /// Whether a span is within one string or key, and overlaps an unknown part of it.
    pub fn touches(&self, span: Span) -> bool {
        let last = Span::new(span.source, span.start(), u32::MAX as usize);
        let holds = |it: &&Span| it.source == span.source && span.end() <= it.end();
        let Some(outer) = self.texts.range(..=last).next_back().map(|(span, _)| span).filter(holds)
        else {
            return false;
        };

        let first = Span::new(span.source, outer.start(), outer.start());
        let parts = self.parts.range(first..);
        let mut parts = parts.take_while(|it| it.source == span.source && it.start() < span.end());
        parts.any(|it| span.start() < it.end())
    }
}

/// Evidence that we do not see all of a stack. Paths are relative to the root of the repository.
///
/// For example, a script deploys `-c stack.yml -c generated.yml`, and only `stack.yml` is committed. A
/// network that it doesn't declare may be declared in the other file. Findings that the unseen part could
/// resolve are therefore lowered or hidden, and those that are lowered quote [`Self::reason`] in a note.
///
/// An [`UnknownDeployment`] is weaker: it doesn't show that any part is missing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PartialStack {
    /// The deploy also reads this file, which is downloaded, generated or absent.
    MissingFile(String),
    /// No command gives the files to Docker as they are, and this file supplies something that it lacks.
    SuppliedBy(String),
    /// No service has an image, and the deploy might have more files. The string is a clause that says why.
    WithoutImages(String),
    /// The deploy could not be followed to its end. The string is a clause that says why.
    Unread(String),
}

impl PartialStack {
    /// Whether it is inferred from what the files lack, so that a mistake looks the same.
    pub fn is_guess(&self) -> bool {
        matches!(self, Self::SuppliedBy(_) | Self::WithoutImages(_))
    }

    /// Returns the evidence as a clause, such as "the deploy adds lines to the file".
    pub fn reason(&self) -> String {
        match self {
            Self::MissingFile(path) => {
                format!("the deploy also reads `{path}`, which is not in the repository")
            }
            Self::SuppliedBy(path) => {
                format!("no command deploys this file alone, and `{path}` may complete it")
            }
            Self::WithoutImages(reason) | Self::Unread(reason) => reason.clone(),
        }
    }
}

/// The files of configs and secrets, and the env files, that need not exist in this checkout.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Elsewhere {
    /// The absolute path of the repository. Files outside it, and files that Git ignores, exist only on
    /// the machine that deploys. `None` if every file must exist here.
    pub repository: Option<PathBuf>,
    /// Absolute paths of files and directories that the deploy creates or fetches, such as submodules.
    pub created: Vec<PathBuf>,
    /// Absolute paths of missing files that the deploy is only guessed to find, for example on a server.
    pub guessed: Vec<PathBuf>,
    /// Absolute paths of files that, as the settings say, are missing or empty until the deploy.
    pub given: Vec<PathBuf>,
}

impl Elsewhere {
    /// Returns whether the deploy may find a file at this absolute path although it is missing here.
    pub fn may_have(&self, path: &Path, disk: &dyn Files) -> bool {
        let is_not_committed = |root: &PathBuf| !path.starts_with(root) || disk.is_ignored(path);
        self.created.iter().chain(&self.guessed).chain(&self.given).any(|it| path.starts_with(it))
            || self.repository.as_ref().is_some_and(is_not_committed)
    }

    /// Returns whether an error from reading a file says nothing about the machine that deploys.
    pub(crate) fn explains(&self, error: &io::Error, path: &Path, disk: &dyn Files) -> bool {
        matches!(error.kind(), ErrorKind::NotFound | ErrorKind::PermissionDenied)
            && self.may_have(path, disk)
    }
}
