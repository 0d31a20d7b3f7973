//! The old side of a comparison.

pub use crate::analysis::contents::running;
