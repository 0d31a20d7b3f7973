//! Step 6 of discovery: combines the stacks with the settings and inventories, for the commands and the editor.
//!
//! Start with `Project` in `discovery/project.rs`. It reads the settings and their stacks before the other steps,
//! and explains the result in the `debug_log` after them. The other files answer questions about that result, such
//! as which `inventory` applies to a stack, or which name it had in an `earlier_revision`.

pub(crate) mod debug_log;
pub(crate) mod default_name;
pub(crate) mod deployed_names;
pub(crate) mod earlier_revision;
pub(crate) mod inventory;
pub(crate) mod reused_files;
pub(crate) mod skipped_files;
