//! Limits the depth of trees, so that code can recurse over them without checks.
//!
//! go-yaml accepts 10,000 levels of indentation and as many of brackets, which overflows a default
//! stack. Threads with a larger stack opt in to the higher limit with [`deeply`].

use std::cell::Cell;

/// The depth that is safe on any thread.
const DEFAULT_DEPTH: u32 = 512;

/// More than go-yaml accepts. Each bracket can hold a key-value pair, which adds another level.
const DOCKER_DEPTH: u32 = 32_000;

/// The stack size that a thread needs for the deepest trees, in bytes.
pub const DEEP_STACK: usize = 256 << 20;

thread_local!(static DEPTH: Cell<u32> = const { Cell::new(DEFAULT_DEPTH) });

/// Runs `work` with Docker's depth limit. The thread must have a [`DEEP_STACK`], and so must every
/// thread that uses the resulting trees.
pub fn deeply<T>(work: impl FnOnce() -> T) -> T {
    with(DOCKER_DEPTH, work)
}

/// Runs `work` with the default depth limit, so that any thread can use the resulting trees.
pub fn usually<T>(work: impl FnOnce() -> T) -> T {
    with(DEFAULT_DEPTH, work)
}

fn with<T>(most: u32, work: impl FnOnce() -> T) -> T {
    let before = DEPTH.replace(most);
    let done = work();
    DEPTH.set(before);
    done
}

/// Returns this thread's depth limit, which includes the levels added by aliases.
pub(super) fn most() -> u32 {
    DEPTH.get()
}
