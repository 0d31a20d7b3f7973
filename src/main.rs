//! The `swarm-plan` executable.

use std::process::ExitCode;
use std::thread;

use swarm_plan::{cli, yaml};

/// A stack consists of many small strings. With the system allocator, they take a quarter of the
/// run time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    let deep = thread::Builder::new().stack_size(yaml::DEEP_STACK);
    match deep.spawn(|| yaml::deeply(cli::main)) {
        Ok(it) => it.join().unwrap_or(ExitCode::FAILURE),
        Err(_) => cli::main(),
    }
}
