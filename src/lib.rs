//! A dry run for Docker Swarm: checks stack files, and predicts what a deploy would do.
//!
//! Most programs need only four entry points:
//!
//! | Task | Entry point |
//! |---|---|
//! | Check a stack | [`analysis::analyze`] |
//! | Print its findings | [`output::CheckFormat::write`] |
//! | Place its tasks on nodes | [`plan::plan`] |
//! | Compare two versions | [`plan::diff::diff`] |
//!
//! They read files only through [`source::Files`], and never contact Docker.
//!
//! # Check a stack
//!
//! ```
//! use std::path::Path;
//!
//! use swarm_plan::analysis::{self, Analysis, Request};
//! use swarm_plan::output::{CheckFormat, CheckView, Checked};
//! use swarm_plan::source::{NoFiles, Sources};
//!
//! fn analyze(text: &str) -> (Sources, Analysis) {
//!     let mut sources = Sources::default();
//!     let request = Request {
//!         files: &[sources.add("stack.yml", text)],
//!         working_dir: Path::new("/srv/shop"),
//!         environment: &Default::default(),
//!         disk: &NoFiles, // `disk::Disk` reads env files, configs and secrets
//!         levels: &Default::default(),
//!         stack_name: "shop",
//!         existing: &Default::default(),
//!         cluster: None,
//!         inventory: &[],
//!     };
//!     let analysis = analysis::analyze(&mut sources, &request);
//!     (sources, analysis)
//! }
//!
//! let (sources, analysis) = analyze("services: {web: {image: 'nginx:1.27', networks: [back]}}");
//! assert!(analysis.diagnostics.iter().any(|it| it.rule == "undefined-network"));
//!
//! let stacks = [Checked::new(&sources, &analysis.diagnostics)];
//! let mut report = termcolor::NoColor::new(Vec::new());
//! CheckFormat::Short.write(CheckView::of(&stacks), &mut report)?;
//! assert!(report.get_ref().starts_with(b"stack.yml:1:"));
//! # Ok::<(), std::io::Error>(())
//! ```
//!
//! # Plan a deploy
//!
//! ```
//! # use swarm_plan::{analysis::{self, Analysis, Request}, source::{NoFiles, Sources}};
//! # fn analyze(text: &str) -> (Sources, Analysis) {
//! #     let mut sources = Sources::default();
//! #     let request = Request {
//! #         files: &[sources.add("stack.yml", text)], working_dir: "/srv/shop".as_ref(),
//! #         environment: &Default::default(), disk: &NoFiles, levels: &Default::default(),
//! #         stack_name: "shop", existing: &Default::default(), cluster: None, inventory: &[],
//! #     };
//! #     let analysis = analysis::analyze(&mut sources, &request);
//! #     (sources, analysis)
//! # }
//! use swarm_plan::{cluster, plan};
//!
//! let (mut sources, analysis) = analyze(
//!     "services:
//!        web:
//!          image: nginx:1.27
//!          deploy: {replicas: 3, placement: {max_replicas_per_node: 1}}",
//! );
//! let nodes = "nodes: {m1: {role: manager}, w1: {}}";
//! let (cluster, mistakes) = cluster::inventory::read(sources.add("nodes.yml", nodes), nodes);
//! assert!(mistakes.is_empty());
//!
//! let (policy, what_if) = Default::default();
//! let plan = plan::plan(&plan::Request {
//!     stack: "shop",
//!     specs: &analysis.specs,
//!     cluster: &cluster,
//!     policy: &policy,
//!     what_if: &what_if,
//!     assumptions: Default::default(),
//! });
//! // Two nodes have no room for the third replica.
//! assert!(!plan.succeeds());
//! assert_eq!(plan.pending.len(), 1);
//! ```
//!
//! # Compare two versions
//!
//! ```
//! # use swarm_plan::{analysis::{self, Analysis, Request}, source::{NoFiles, Sources}};
//! # fn analyze(text: &str) -> (Sources, Analysis) {
//! #     let mut sources = Sources::default();
//! #     let request = Request {
//! #         files: &[sources.add("stack.yml", text)], working_dir: "/srv/shop".as_ref(),
//! #         environment: &Default::default(), disk: &NoFiles, levels: &Default::default(),
//! #         stack_name: "shop", existing: &Default::default(), cluster: None, inventory: &[],
//! #     };
//! #     let analysis = analysis::analyze(&mut sources, &request);
//! #     (sources, analysis)
//! # }
//! use swarm_plan::plan::diff::{self, Outcome};
//!
//! let (_, old) = analyze("services: {web: {image: 'nginx:1.27'}}");
//! let (_, new) = analyze("services: {web: {image: 'nginx:1.28'}}");
//! let running = swarm_plan::side::running("the old version", &old.specs);
//! let diff = diff::diff(&diff::Request {
//!     name: "shop",
//!     stack: &new.stack,
//!     specs: &new.specs,
//!     running: &running,
//!     prune: false,
//!     cluster: None,
//! });
//! assert!(diff.changes().any(|it| it.name == "shop_web" && it.outcome == Outcome::Restart));
//! ```
//!
//! # Features
//!
//! With `miette`, `output::miette` provides findings as `miette::Diagnostic`.

#![cfg_attr(test, expect(clippy::disallowed_methods, reason = "tests read recorded answers"))]

// The modules are in the order of the data flow, and each uses only those above it.
// `tests/project.rs` enforces this.
#[doc(inline)]
pub use swarm_plan_core::{
    cluster, hidden, image, plan, ports, rollout, scheduler, secret, sentence, source, stack,
    swarm, unused, value, watch, yaml,
};

/// Counts with the right form of their noun.
mod plural;

/// The progress bar of long commands.
mod progress;

/// Findings, each with a message, its locations and an optional fix.
pub mod diagnostic;

/// Explains errors that are caused by invisible characters.
mod invisible;

/// Edits of YAML files that preserve the formatting. Rules build their fixes from them.
pub mod edit;

/// Collects the findings of a stack, up to a limit for each rule.
pub mod found;

/// Comments in a stack file that silence rules.
pub mod suppression;

/// The tools that deploy stacks, and how each differs from `docker stack deploy`.
mod tools;

/// The values that the author of a stack must not learn.
mod confidential;

/// Which service calls which host, and what that host resolves to.
mod calls;

/// The definition of a rule.
pub mod rule;

/// All rules, each with its messages and its page in one file.
pub mod rules;

/// Explanations of Docker's error messages.
pub mod explain;

/// A team's own rules, as JSON Schemas.
mod policy;

/// The settings file, which selects rules and their severities.
pub mod settings;

/// Loads a stack and runs the rules on it.
pub mod analysis;

/// Applies fixes, and verifies that they change nothing else.
pub mod fix;

/// The checks that a report could not make.
mod not_checked;

/// Reports in all formats.
pub mod output;

/// Writes a stack file for a running stack.
mod export;

/// Access to the file system and to Git.
#[expect(clippy::disallowed_methods, reason = "this module reads the disk for the others")]
pub mod disk;

/// Finds the stacks of a repository from its deploy scripts, its settings and its file names.
pub mod project;

/// Runs work on all CPUs.
mod parallel;

/// A read-only client for the Docker Engine API.
#[expect(clippy::disallowed_methods, reason = "requests have a time limit")]
pub mod engine;

/// Manifests and configs of images, read from registries.
#[expect(clippy::disallowed_methods, reason = "it reads Docker's logins and a cache")]
mod registry;

/// Looks up the images of a deploy at the manager and in registries.
#[expect(clippy::disallowed_methods, reason = "lookups have a time limit")]
mod images;

/// One deploy, the same for all commands and for the language server.
#[expect(clippy::disallowed_methods, reason = "the inputs of a deploy are files and variables")]
mod deploy;

/// One side of a comparison: a stack and the specs that its deploy sends.
pub mod side;

/// The language server.
#[expect(clippy::disallowed_methods, reason = "the server reads the files of a workspace")]
pub mod lsp;

/// The command line.
#[expect(clippy::disallowed_methods, reason = "commands read and write files")]
pub mod cli;

/// Deprecated items of earlier releases.
mod compat;
