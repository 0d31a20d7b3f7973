//! Step 1 of discovery: reads the files of a repository, and classifies them as stack files or scripts.
//!
//! Start with `classify`, which reads the files that `name_kinds` selects. It has `script_text` decode the scripts, for
//! which `batch` and `powershell` translate their languages, and has `stack_file` summarize the YAML files, with
//! `line_scanner` as a fast path. The later steps search the result through `file_matching`. The other files answer
//! single questions about the content of a file.

pub(crate) mod batch;
pub(crate) mod classify;
pub(crate) mod compose_features;
pub(crate) mod env_assignments;
pub(crate) mod file_matching;
pub(crate) mod file_mentions;
pub(crate) mod line_scanner;
pub(crate) mod marks;
mod name_kinds;
pub(crate) mod powershell;
pub(crate) mod script_text;
pub(crate) mod service_comparison;
pub(crate) mod settings;
pub(crate) mod stack_file;
