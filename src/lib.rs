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
//! use swarm_plan::output::{CheckFormat, CheckView, StackDiagnostics};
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
//! let stacks = [StackDiagnostics::new(&sources, &analysis.diagnostics)];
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

// Each folder uses only those above it, and our own code never uses the paths of `api`. `tests/conventions/` enforces both.
mod review;

pub mod output;

#[expect(clippy::disallowed_methods, reason = "the server reads the files of a workspace")]
mod lsp;

#[doc(hidden)]
#[expect(clippy::disallowed_methods, reason = "commands read and write files")]
pub mod cli;

mod api;
// With `#[doc(inline)]`, Rustdoc would also list the hidden module `testing`.
pub use api::*;
