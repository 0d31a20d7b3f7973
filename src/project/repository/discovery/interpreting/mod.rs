//! Step 2 of discovery: interprets the scripts to find their deploy commands.
//!
//! Start with `result_cache`, which passes each script to the readers in `discovery/script/` unless it has a result
//! that still holds. Those readers and the interpreter in `discovery/shell/` record what they find in `script_facts`.
//! The other files have the types and knowledge that they share, such as `programs` for what a command does to its
//! files.

pub(crate) mod created_objects;
pub mod programs;
pub(crate) mod replaced_marks;
pub(crate) mod result_cache;
pub(crate) mod script_facts;
pub(crate) mod script_reads;
pub(crate) mod unknown_step;
pub(crate) mod written_dotenv;
