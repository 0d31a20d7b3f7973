//! Images, registries and gateways, against servers on loopback.

mod client;
mod logins;
mod manager;
mod portainer;
mod proxy;
mod registry;
pub mod server;
mod trust;

use crate::support::Repository;

/// Returns a repository with a stack file. It is also the home directory of the program.
fn project_with(stack: &str) -> Repository {
    let mut repository = Repository::with(&[("stack.yml", stack)]);
    repository.set("HOME", &repository.path().display().to_string());
    repository
}
