//! One side of a comparison: a stack and the specs that its deploy sends.

pub use crate::deploy::side::{Remembered, Side, keep_images, knows_tasks, refusal, running};

/// Configs and secrets that are named after their content.
pub mod object_names {
    pub use crate::analysis::object_names::give;
}
