//! Loads a Compose project: the files of the command, and those that `include` and `extends` add.
//!
//! ```text
//! files ─ read, variables ─▶ a project ─ tree ─▶ one tree
//! ```
//!
//! The caller may interpolate the documents between the two steps. Loading continues after a mistake.
//!
//! Start at `read::load` for the first step, and at `ComposeProject::merge` for the second.

mod read;
mod tree;
mod variables;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

pub(super) use read::{load, read_source};
pub(super) use tree::{PathStyle, relative};
pub(super) use variables::{assign, assignments, checked_value, passed_names};

use swarm_plan_core::source::{Files, SourceId, Span};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::unknown::PartialStack;
use swarm_plan_core::yaml::Document;

use crate::deploy_tools::compose::template::ComposeVariables;

/// A project to load. All paths are absolute.
pub(super) struct ProjectRequest<'a> {
    /// The files of the command.
    pub(super) files: &'a [SourceId],
    /// The directory at which their relative paths start.
    pub(super) directory: &'a Path,
    /// The variables of the process and of the project's `.env`.
    pub(super) environment: &'a Environment,
    /// The value of `--project-name`.
    pub(super) name: Option<&'a str>,
    /// The directory that gives the project its name if nothing else does.
    pub(super) named_after: &'a Path,
    /// The directory outside which no file is read.
    pub(super) root: Option<&'a Path>,
    /// Returns the name of a file in reports.
    pub(super) shown: &'a dyn Fn(&Path) -> String,
    pub(super) disk: &'a dyn Files,
}

/// The files of a project, and how they belong together.
#[derive(Default)]
pub(super) struct ComposeProject {
    /// It is empty if no candidate has a character that Compose allows.
    pub(super) name: String,
    /// The files of the command come first. A file that is read with two sets of variables occurs twice.
    pub(super) documents: Vec<(SourceId, Document)>,
    /// The variables that the documents need besides those of the request.
    pub(super) variables: ComposeVariables,
    /// The variables of included projects that have a new name in the documents.
    pub(super) renamed: Vec<RenamedVariable>,
    pub(super) merges: Vec<MergePoint>,
    /// The paths of the files that were read.
    pub(super) inputs: Vec<PathBuf>,
    /// Whether an included project may have an env file that Git ignores, and that is not here.
    pub(super) lacks_variables: bool,
    pub(super) given_up: Vec<SkippedProjectPart>,
    /// One part for each file of the command.
    parts: Vec<ProjectFile>,
}

/// A variable of an included project, whose name has another value elsewhere.
pub(super) struct RenamedVariable {
    /// The first use in a file.
    pub(super) span: Span,
    pub(super) old: String,
    pub(super) new: String,
}

/// A place at which more is merged in.
pub(super) enum MergePoint {
    /// A file that overrides the one before it.
    File(SourceId),
    /// An item of `include`.
    Include(Span),
    /// The key `extends` of a service.
    Extends { service: String, span: Span },
}

/// A part of the project that is left out.
pub(super) struct SkippedProjectPart {
    pub(super) reason: InvalidProject,
    /// Why the stack is not known, or `None` if Compose certainly refuses the project.
    pub(super) partial: Option<PartialStack>,
}

/// The reason why a project is refused.
#[derive(Debug)]
pub struct InvalidProject {
    pub span: Option<Span>,
    pub message: String,
}

impl InvalidProject {
    pub(super) fn at(span: Span, message: impl Into<String>) -> Self {
        Self { span: Some(span), message: message.into() }
    }
}

/// A document, and the absolute path at which its relative paths start.
#[derive(Clone)]
struct LocatedDocument {
    /// The index in [`ComposeProject::documents`].
    document: usize,
    directory: PathBuf,
}

/// A file that is merged as a whole.
struct ProjectFile {
    file: LocatedDocument,
    /// The files of each item of `include`.
    includes: Vec<Vec<ProjectFile>>,
    /// For each service, those that it extends, the nearest first.
    bases: BTreeMap<String, Vec<ExtendedService>>,
}

/// A service that another extends.
struct ExtendedService {
    name: String,
    /// `None` for an included service, which is taken with its overrides.
    file: Option<LocatedDocument>,
}
