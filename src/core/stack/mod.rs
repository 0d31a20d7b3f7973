//! Loads stack files into a typed model, and collects every problem instead of stopping at the
//! first.
//!
//! Start with `load.rs`. It takes each file through `interpolate`, `check` (against the table in `keys`) and
//! `decode`, and then `merge` combines the files. The result is a [`Stack`], with the types of `model`. The
//! other files fall into these groups:
//!
//! - Errors: a `problem` locates a `fact`, `docker_message` puts it into Docker's words, and `verdict` picks the one
//!   that Docker prints.
//! - Inputs: `environment` has the variables. `unknown`, `substitution_markers` and `placeholder` describe what only
//!   the deploy knows, and `field` lets rules tell such values from known ones. `joined` reads the files that Docker
//!   gets as one text.
//! - Context for the rules: secrets in plain text (`exposure`), facts about the deploy (`context`), other stacks
//!   (`neighbors`, `neighborhood`) and nodes (`nodes`, `assumed_nodes`).
//! - Output: `show` prints a stack as `docker stack config` does.

pub mod assumed_nodes;
pub mod candidates;
pub mod check;
pub mod committed_text;
pub mod committed_value;
pub mod config_facts;
pub mod context;
mod decode;
pub mod derived;
mod docker_message;
pub mod env_placeholders;
pub mod environment;
pub mod exposure;
pub mod fact;
pub mod fault;
pub mod field;
pub mod file_support;
mod image;
pub mod images;
mod interpolate;
#[doc(hidden)]
pub mod joined;
pub mod keys;
mod known_part;
mod load;
pub mod loader;
mod merge;
pub mod model;
pub mod neighborhood;
pub mod neighbors;
pub mod nodes;
pub mod placeholder;
pub mod problem;
pub mod public_names;
pub mod refused;
pub mod running_text;
mod search;
mod show;
pub mod substitution_markers;
mod support;
pub mod unknown;
mod unknown_text;
mod verdict;
mod version;

pub use fact::StackProblemDetails;
pub use interpolate::VariableUse;
pub use load::{CombineFiles, load_documents};
pub use load::{Input, load};
pub use model::{FileObject, Network, Service, Volume};
pub use problem::{Object, RefusingStep, StackProblem, StackRefusal};
pub use search::Search;
pub use show::deployable::show_deployable;
pub use show::show;
pub use verdict::{DockerVerdict, config_verdict, verdict};

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use rustc_hash::FxHashMap;

use crate::source::{Named, SourceId, Span};
use crate::value::client::DockerClient;
use crate::value::day::Day;
use crate::value::release::Release;
use crate::yaml::{Document, Node};

/// A loaded stack, with its files merged.
///
/// For `docker stack deploy -c base.yml -c prod.yml shop`, `files` has the YAML trees of both files, and
/// `services` has each service once, with its variables substituted and the overrides of `prod.yml` applied.
/// Unlike in the specs that are built from it, values keep their source locations, and a service is called
/// `web`, not `shop_web`.
///
/// Loading fills in what follows from the files and the environment. The analysis in the main crate then sets
/// `neighbors`, `exposures`, `beside` and `context`, and adds the `problems` of the later steps of a
/// deploy, such as the manager's refusals.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Stack {
    pub files: Vec<File>,
    /// The release of the Docker client whose behavior is modeled.
    pub release: Release,
    /// The client itself, which can be older than that release.
    #[doc(hidden)]
    pub client: DockerClient,
    /// The current date, if it is known.
    pub today: Option<Day>,
    /// The schema version, such as `3.13`.
    pub version: String,
    /// The services in file order, or sorted by name if several files were merged, as in Docker.
    pub services: Vec<Named<Service>>,
    pub networks: Vec<Named<Network>>,
    pub volumes: Vec<Named<Volume>>,
    pub secrets: Vec<Named<FileObject>>,
    pub configs: Vec<Named<FileObject>>,
    /// The top-level `x-` extensions of the first file.
    pub extras: Vec<Named<Node>>,
    /// The sources of the env files.
    pub env_files: Vec<SourceId>,
    /// The secrets in plain text. Empty until it is set from [`exposure::find`].
    pub exposures: Vec<exposure::Exposure>,
    /// The name of the stack, and facts about the files of its configs and secrets.
    #[doc(hidden)]
    pub context: context::StackContext,
    /// Facts about the images, from lookups and Dockerfiles.
    #[doc(hidden)]
    pub images: images::StackImages,
    /// The other stacks in the same swarm.
    pub neighbors: Arc<neighbors::Neighbors>,
    /// Every use of a variable.
    pub variables: Vec<VariableUse>,
    pub problems: Vec<StackProblem>,
    /// Problems that occur only because a variable is unset, so the file itself may be correct.
    pub incomplete: Vec<StackProblem>,
    /// The spans of the strings that contain an unknown value, sorted.
    #[doc(hidden)]
    pub unknown_value_spans: Vec<Span>,
    /// What is known about those strings.
    #[doc(hidden)]
    pub unknown_values: unknown::UnknownValues,
    /// The variables that are only assumed to be set: see [`environment::Environment::assumed`].
    #[doc(hidden)]
    pub assumed: Arc<BTreeSet<String>>,
    /// The script that deploys the stack, if it is known.
    #[doc(hidden)]
    pub script: Option<Arc<environment::DeployScript>>,
    /// The inputs of the deploy that are unknown.
    #[doc(hidden)]
    pub unknown: Arc<unknown::UnknownDeployInputs>,
    /// The values in env files that a step of the deploy fills in.
    #[doc(hidden)]
    pub env_placeholders: Arc<env_placeholders::EnvPlaceholders>,
    /// The variables that the stack needs and whose values only the deploy knows.
    #[doc(hidden)]
    pub unknown_variables: BTreeSet<String>,
    /// Absolute paths of the files that the stack names and that only the deploy has.
    #[doc(hidden)]
    pub files_elsewhere: BTreeSet<String>,
    /// The effects of the deploy tool.
    #[doc(hidden)]
    pub tool: loader::ToolEffects,
    /// The parts of each text that the deploy joins from several files.
    joined_files: Vec<Vec<SourceId>>,
    /// The directory against which relative paths are resolved.
    pub working_dir: String,
    /// Each service's index in `services`, by name. Built on the first lookup, after which
    /// `services` must not change.
    places: OnceLock<FxHashMap<String, usize>>,
}

/// One file of the stack.
#[derive(Clone, Debug)]
pub struct File {
    pub source: SourceId,
    /// The document before interpolation. If the deploy joins files, an alias can bring in values whose spans are in
    /// another source.
    pub document: Arc<Document>,
    /// The tree after interpolation, or `None` if nothing was interpolated.
    pub interpolated: Option<Node>,
}

impl File {
    /// Returns the tree that Docker validates, which is the interpolated one if there is one.
    pub fn tree(&self) -> &Node {
        self.interpolated.as_ref().unwrap_or(&self.document.root)
    }

    /// Whether the deploy joins the file to an earlier one, whose last section it continues instead of overriding it.
    #[doc(hidden)]
    pub fn continues_section(&self) -> bool {
        let first = self.document.root.as_map().and_then(|it| it.entries.first());
        first.is_some_and(|it| it.key.span.range().is_empty())
    }
}

impl Stack {
    /// Returns the other files that reach Docker in one text with this `file`.
    #[doc(hidden)]
    pub fn files_joined_with(&self, file: SourceId) -> impl Iterator<Item = &File> {
        let shares_text = move |other: &&File| {
            let mut texts = self.joined_files.iter();
            other.source != file && texts.any(|it| it.contains(&file) && it.contains(&other.source))
        };
        self.files.iter().filter(shares_text)
    }

    /// Removes the problems that may go away once the deploy supplies the values that only it knows, such as an invalid
    /// port in `ports: ["${PORT}:80"]`.
    pub(crate) fn without_given(&self, mut problems: Vec<StackProblem>) -> Vec<StackProblem> {
        if self.unknown_value_spans.is_empty() {
            return problems;
        }

        // A problem that no value resolves must not be blamed on the variable, or it would be removed below.
        for problem in &mut problems {
            if self.is_unknown(problem.span) && self.holds_for_any_value(problem) {
                problem.lacks_variable = false;
            }
        }

        problems.retain(|problem| match &problem.fact {
            // An object whose name has an unknown part may well exist.
            StackProblemDetails::ExternalMissing { name, .. } if name.contains("${") => false,
            // Docker ignores the address in `127.0.0.1:${PORT}:80`, whatever the port is.
            StackProblemDetails::PortAddressIgnored { .. } => true,
            // The problem is about a key that a script rewrites before the deploy.
            _ if self.unknown_values.keys.contains(&problem.span) => false,
            // Drop any other problem if it is blamed on a variable, and the deploy supplies a part of that value.
            _ => !problem.lacks_variable || !self.is_unknown(problem.span),
        });
        problems
    }

    /// Returns whether a span is inside a string that contains an unknown value. In the loaded stack,
    /// such a value is written `${NAME}`.
    #[doc(hidden)]
    pub fn is_unknown(&self, span: Span) -> bool {
        let start = |span: &Span| (span.source, span.start());
        let after = self.unknown_value_spans.partition_point(|it| start(it) <= start(&span));
        let outer = after.checked_sub(1).and_then(|it| self.unknown_value_spans.get(it));
        outer.is_some_and(|it| it.source == span.source && span.end() <= it.end())
    }

    /// Returns the uses of variables whose values only the deploy knows.
    #[doc(hidden)]
    pub fn unknown_uses(&self) -> impl Iterator<Item = &VariableUse> {
        let is_open = |it: &&VariableUse| self.unknown_variables.contains(&it.name);
        self.variables.iter().filter(is_open).filter(|it| self.is_unknown(it.place.span))
    }

    /// Whether any file has a YAML syntax error.
    pub fn is_broken(&self) -> bool {
        self.files.iter().any(|it| !it.document.errors.is_empty())
    }

    /// Returns the service with this name.
    pub fn service(&self, name: &str) -> Option<&Named<Service>> {
        let places = self.places.get_or_init(|| {
            // Reversed, so that the first service wins if a name is repeated.
            let all = self.services.iter().enumerate().rev();
            all.map(|(at, it)| (it.name.value.clone(), at)).collect()
        });
        self.services.get(*places.get(name)?)
    }
}
