//! Says what a deploy does: runs the analysis, weighs the findings, and masks the secrets. It owns the types of the
//! results, for which `output` chooses words, order and format.
//!
//! Start with `compare` for `diff`, which makes a `diff_review`, or with `planned` for `plan` and `ports`, whose reports
//! print a `simulation`. The other files supply parts of these, such as the findings (`status_findings`), the calls
//! (`connections`), the course of an update (`forecast`) and a deploy in steps (`order` and `release`).
//! Every verdict comes from `verdict`.

pub(crate) mod about;
pub(crate) mod compare;
pub(crate) mod comparison;
pub(crate) mod connections;
pub(crate) mod diff_review;
pub(crate) mod finding_names;
pub(crate) mod forecast;
mod init_scripts;
pub(crate) mod location;
pub(crate) mod mask;
pub(crate) mod needs;
pub(crate) mod objects;
pub(crate) mod order;
pub(crate) mod order_sentence;
pub(crate) mod outline;
mod outside_inputs;
pub(crate) mod planned;
pub(crate) mod port_access;
pub(crate) mod port_peers;
pub(crate) mod release;
mod replaced_contents;
pub(crate) mod reported_finding;
pub(crate) mod restart;
mod revert;
mod routes;
pub(crate) mod simulation;
pub(crate) mod single_points;
pub(crate) mod stable_hash;
pub(crate) mod stack_diagnostics;
pub(crate) mod status_findings;
pub(crate) mod text;
pub(crate) mod undo_risks;
pub(crate) mod verdict;
