//! Which files of a repository are stacks, and how they are grouped.

mod files;
#[cfg(unix)]
mod overrides;
