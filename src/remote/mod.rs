//! Reads what is on the network: the Engine of a manager, and the images in registries.

pub mod engine;
pub(crate) mod images;
pub(crate) mod progress;
pub(crate) mod registry;
