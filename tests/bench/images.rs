//! Measures `check --images` for 50 images, on a registry that delays each answer by 100 ms.

#![expect(
    clippy::disallowed_methods,
    clippy::print_stdout,
    clippy::unwrap_used,
    unreachable_pub,
    reason = "a benchmark that shares the servers of the tests"
)]

mod mode;
#[path = "../images/registry.rs"]
mod registry;
#[path = "../images/server.rs"]
mod server;

use std::process::Command;
use std::time::{Duration, Instant};

use crate::mode::sized;

fn main() {
    let count: usize = sized(50, 3);
    let images = registry::Images::default();
    let server = server::Server::start(None, move |request| {
        std::thread::sleep(Duration::from_millis(100));
        images.answer(request)
    });
    let home = tempfile::tempdir().unwrap();
    let service = |number| format!("  s{number}: {{image: '{}/s{number}:1'}}", server.address);
    let services: Vec<_> = (0..count).map(service).collect();
    std::fs::write(home.path().join("stack.yml"), format!("services:\n{}\n", services.join("\n")))
        .unwrap();
    for (cache, expected) in [("empty", 4 * count), ("full", count)] {
        let (before, start) = (server.requests().len(), Instant::now());
        let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        command.args(["check", "--images", "stack.yml"]).current_dir(&home);
        assert!(command.env_clear().env("HOME", home.path()).output().unwrap().status.success());
        assert_eq!(server.requests().len() - before, expected);
        println!("{count} images, {cache} cache: {:.2?}, {expected} requests", start.elapsed());
    }
}
