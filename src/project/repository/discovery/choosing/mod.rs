//! Step 4 of discovery: chooses the stacks among the candidates from deploy commands, and the files that resemble
//! stacks.
//!
//! Start with `evidence`, which ranks the candidates. `heuristics` judges the files that no command names, by their
//! `role`. `compose_only_files`, `local_twins` and `compose_includes` take back wrong guesses. `stack_declarations`
//! has the `[[stacks]]` entries of the settings, and `entry_matching` applies them.

pub(crate) mod compose_includes;
pub(crate) mod compose_instructions;
pub(crate) mod compose_only_files;
pub(crate) mod entry_matching;
pub(crate) mod evidence;
pub(crate) mod heuristics;
pub(crate) mod local_twins;
pub(crate) mod misread_commands;
pub(crate) mod override_bases;
pub(crate) mod role;
pub(crate) mod siblings;
pub(crate) mod stack_declarations;
