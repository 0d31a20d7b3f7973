//! The program is safe to run on the files of a stranger's pull request.

mod dollars;
mod false_leaks;
mod files;
mod inventory;
mod limits;
mod outside;
mod policies;
mod requests;
mod secrets;
mod text;
mod windows;

use crate::engine::{Server, answer, engine, swarm};
use crate::images::server as http;
use crate::support::{CommandOutput, Repository};

const STACK: &str = "services:\n  web:\n    image: nginx:1.27\n    deploy: {replicas: 2}\n";

const NODES: &str = "nodes:\n  m1: {role: manager, address: 10.1.0.11, cpus: 2, memory: 4GiB}\n";

/// Returns a Git repository with `STACK` committed.
fn committed() -> Repository {
    committed_with("")
}

fn committed_with(init_options: &str) -> Repository {
    let repository = Repository::with(&[("stack.yml", STACK)]);
    repository.shell(&format!("git init -q {init_options}"));
    repository.commit();
    repository
}

/// A registry without images and a manager, both on loopback.
struct Servers {
    registry: http::Server,
    manager: Server,
}

impl Servers {
    fn start() -> Self {
        let registry = http::Server::start(None, |_| http::Response::new(404, "{}"));
        let manager = engine(swarm());
        let manager = Server::start(move |path| {
            if path.contains("/distribution/") {
                answer("404 Not Found", "{}")
            } else {
                manager(path)
            }
        });
        Self { registry, manager }
    }

    /// Returns all that the registry and the manager have received, in lowercase.
    fn received(&self) -> [String; 2] {
        [format!("{:?}", self.registry.requests()), self.manager.asked().join("\n")]
            .map(|it| it.to_lowercase())
    }
}

fn both(said: &CommandOutput) -> String {
    format!("{}{}", said.out, said.err)
}
