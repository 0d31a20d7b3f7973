//! Step 1 of discovery: reads the files of a repository, and classifies them as stack files or scripts.
//!
//! Start with `classify`. It takes the files from a `tree`, asks `script_format` which of them are scripts, and has
//! `stack_file` summarize the YAML files, with `line_scanner` as a fast path. All steps use `path` for the paths of a
//! tree.

pub(crate) mod classify;
pub(crate) mod line_scanner;
pub(crate) mod path;
pub(crate) mod script_format;
pub(crate) mod stack_file;
pub(crate) mod tree;
