//! Finds specs that the Docker client sends but the Engine or the Swarm manager refuses.
//!
//! Each function returns all refusals of one spec in the order of Docker's checks, so the first is
//! the one that Docker reports. The checks follow the managers of 2026. Up to Docker 20.10.14,
//! configs had to be smaller than 512,000 bytes.
//!
//! Start with `service`, which runs the checks of one service in order. `network` and `object` check the other
//! kinds of specs, and `stack` the conflicts between them. `refusal` defines the result.

mod container;
mod engine;
mod name;
mod network;
mod object;
mod reference;
mod refusal;
mod service;
mod stack;
mod task;
mod template;

#[cfg(test)]
mod tests;

pub use network::{is_ingress, network, subnet};
pub use object::{CONFIG_LIMIT, SECRET_LIMIT, config, secret};
pub use refusal::{By, Code, Field, Refused, SpecRefusal};
pub use service::service;
pub use stack::{Clash, Subject, stack};
