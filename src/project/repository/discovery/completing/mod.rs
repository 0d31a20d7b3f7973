//! Step 5 of discovery: completes each stack with its inputs, and records what is wrong or unknown about its deploy.
//!
//! Start with `stack_inputs`, which adds env files, variables and generated files. `unknown_inputs` and
//! `uncertain_deploys` record what remains unknown, and `skipped` weighs the files that belong to no stack.
//! `merge_conflicts`, `refused_commands`, `forgotten_variables` and `hosted_variables` find mistakes in the deploy itself.

pub(crate) mod forgotten_variables;
pub(crate) mod hosted_variables;
pub(crate) mod merge_conflicts;
pub(crate) mod overview;
pub(crate) mod refused_commands;
pub(crate) mod skipped;
pub(crate) mod stack_inputs;
pub(crate) mod uncertain_deploys;
pub(crate) mod unknown_inputs;
pub(crate) mod unread_deploys;
