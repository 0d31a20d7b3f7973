//! Turns the outcome of a deploy into the values that reports show, with secrets masked.

mod about;
pub(crate) mod compare;
mod connections;
pub(crate) mod order;
pub(crate) mod outside_inputs;
pub(crate) mod planned;
pub(crate) mod status_findings;
mod step_hazards;
mod steps;
