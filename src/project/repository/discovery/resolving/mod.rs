//! Step 3 of discovery: resolves the paths in each deploy command to files of the repository.
//!
//! Start with `resolve`, which returns a `discovered_stack` for each combination of files that a command can mean.
//! `locate` searches for the files, `written_files` traces those that a script generates, and `missing_files` lists
//! those that don't exist. `deploy_gap` and `deploy_gaps` describe the commands that lead to no stack.

pub(crate) mod deploy_gap;
pub(crate) mod deploy_gaps;
pub(crate) mod discovered_stack;
pub(crate) mod locate;
pub(crate) mod missing_files;
pub(crate) mod optional_files;
pub(crate) mod resolve;
pub(crate) mod unknown_steps;
pub(crate) mod written_files;
