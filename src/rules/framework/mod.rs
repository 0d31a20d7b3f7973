//! The types that rules are made of. The public ones are re-exported at the root of the crate.

pub(crate) mod acceptance;
pub(crate) mod age;
pub(crate) mod assumption;
pub(crate) mod captions;
pub(crate) mod change;
pub(crate) mod collected;
pub mod diagnostic;
pub(crate) mod duplicates;
pub mod edit;
pub(crate) mod finding;
pub mod found;
pub(crate) mod identity;
pub(crate) mod invisible;
pub(crate) mod paths;
pub(crate) mod rule;
pub(crate) mod shared_cause;
pub mod suppression;
