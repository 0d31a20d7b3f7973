//! Turns the outcome of a deploy into the values that reports show, with secrets masked.

mod about;
pub(crate) mod compare;
pub(crate) mod concerns;
mod connections;
pub(crate) mod order;
pub(crate) mod outside_inputs;
pub(crate) mod pages;
pub(crate) mod planned;
mod step_hazards;
mod steps;
