//! Step 3 of discovery: resolves the paths in each deploy command to files of the repository.
//!
//! Start with `resolve`, which returns a candidate stack for each combination of files that a command can mean.
//! `locate` and `file_matching` search for the files, `written_files` traces those that a script generates, and
//! `missing_files` lists those that don't exist.

pub(crate) mod file_matching;
pub(crate) mod locate;
pub(crate) mod misread_commands;
pub(crate) mod missing_files;
pub(crate) mod optional_files;
pub(crate) mod resolve;
pub(crate) mod unread_steps;
pub(crate) mod written_files;
