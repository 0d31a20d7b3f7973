//! The types that rules are made of. The public ones are re-exported at the root of the crate.

pub mod diagnostic;
pub mod edit;
pub mod found;
pub(crate) mod invisible;
pub mod rule;
pub mod suppression;
