//! The specs that a deploy sends to the Engine API, and the checks that Swarm applies to them.

pub mod convert;
#[doc(hidden)]
pub mod facts;
#[doc(hidden)]
pub mod images;
#[doc(hidden)]
pub mod lifetime;
pub(crate) mod local_data;
mod location;
pub mod manager;
pub mod newer;
pub mod node;
pub mod spec;
#[doc(hidden)]
pub mod unknown;
pub mod validate;
