//! The specs that a deploy sends to the Engine API, and the checks that Swarm applies to them.
//!
//! Start with `spec`, the types, and `convert`, which builds them from a stack as the Docker client does. A
//! spec can still fail at two later stages: `validate` has the checks of the Engine and the manager, and `node`
//! those of the node that starts the task. `manager` runs the former for a whole stack, and `location` traces
//! each refusal back to the stack file.
//!
//! `unknown`, `images` and `facts` handle what the files or the specs can't express. `lifetime`,
//! `local_data` and `task_history` interpret a spec, and `newer` lists the fields that older Engines ignore.

pub mod convert;
pub mod env_files;
pub mod facts;
pub mod images;
pub mod lifetime;
pub(crate) mod local_data;
mod location;
pub mod manager;
pub mod newer;
pub mod node;
pub mod spec;
pub(crate) mod task_history;
pub mod unknown;
pub mod validate;
