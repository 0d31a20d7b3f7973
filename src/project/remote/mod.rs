//! Reads what is on the network: the Engine of a manager, and the images in registries.
//!
//! `engine` and `registry` are the two clients, and `images` combines what they report about a stack's images.
//! Start with `engine::read` for a running swarm, or `images::look_up` for images.

pub mod engine;
pub(crate) mod images;
pub mod progress;
pub(crate) mod registry;
