//! Turns the outcome of a deploy into the values that reports show, with secrets masked.
//!
//! Start with `compare` for `diff`, or with `planned` for `plan` and `ports`. The other files supply parts of these
//! views, such as the findings (`status_findings`), the calls (`connections`) and a deploy in steps (`order`, `steps`
//! and `step_hazards`).

mod about;
pub(crate) mod compare;
mod connections;
pub(crate) mod order;
pub(crate) mod outside_inputs;
pub(crate) mod planned;
pub(crate) mod replaced_contents;
mod revert;
pub(crate) mod status_findings;
mod step_hazards;
mod steps;
