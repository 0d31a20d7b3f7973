//! Judges a deploy for a report: runs the analysis, weighs the findings, and masks the secrets. The results are the
//! types that `output` prints.
//!
//! Start with `compare` for `diff`, or with `planned` for `plan` and `ports`. The other files supply parts of these
//! reviews, such as the findings (`status_findings`), the calls (`connections`) and a deploy in steps (`order`, `steps`
//! and `step_hazards`). Every verdict comes from `verdict`.

pub(crate) mod about;
pub(crate) mod compare;
mod connections;
mod init_scripts;
pub(crate) mod order;
pub(crate) mod order_sentence;
mod outside_inputs;
pub(crate) mod planned;
mod replaced_contents;
mod revert;
pub(crate) mod single_points;
pub(crate) mod status_findings;
mod step_hazards;
mod steps;
pub(crate) mod verdict;
