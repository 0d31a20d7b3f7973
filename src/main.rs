//! The `swarm-plan` executable.

use std::process::ExitCode;
use std::thread;

use swarm_plan::{cli, yaml};

/// A stack consists of many small strings. With the system allocator, they take a quarter of the
/// run time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The abbreviated commit of this build; see `build.rs`. Only these bytes of the reflog end up in the executable.
const COMMIT: Option<[u8; 8]> = last_commit(include_bytes!(env!("SWARM_PLAN_REFLOG")));

/// Returns the start of the second word in the last line of a reflog, whose lines are `OLD NEW AUTHOR …`.
const fn last_commit(reflog: &[u8]) -> Option<[u8; 8]> {
    let mut start = reflog.len().saturating_sub(1);
    while start > 0 && reflog[start - 1] != b'\n' {
        start -= 1;
    }

    let (_, mut line) = reflog.split_at(start);
    while let [first, rest @ ..] = line {
        if *first == b' ' {
            return rest.first_chunk().copied();
        }
        line = rest;
    }
    None
}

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
