//! The documented types of the library that the program doesn't run on, and their conversions.
//!
//! `baseline` is different: the program itself uses it, to match baselines that earlier releases saved.

pub(crate) mod baseline;
pub(crate) mod check;
mod help;
pub mod side;
pub mod testing;
