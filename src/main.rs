//! The `swarm-plan` executable.

use std::process::ExitCode;
use std::thread;

use swarm_plan::cli;
use swarm_plan_core::yaml;

/// A stack consists of many small strings. With the system allocator, they take a quarter of the
/// run time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The abbreviated commit of this build; see `build.rs`. Only these bytes of the reflog end up in the executable.
const COMMIT: Option<[u8; 8]> = cli::last_commit(include_bytes!(env!("SWARM_PLAN_REFLOG")));

fn main() -> ExitCode {
    if let Some(commit) = COMMIT {
        cli::set_commit(&String::from_utf8_lossy(&commit));
    }

    let deep = thread::Builder::new().stack_size(yaml::DEEP_STACK);
    match deep.spawn(|| yaml::deeply(cli::main)) {
        Ok(it) => it.join().unwrap_or(ExitCode::FAILURE),
        Err(_) => cli::main(),
    }
}
