//! A stack as one side of a comparison: what its deploy sends, now or as it was at a revision.

pub use crate::deploy::side::{Remembered, Side, keep_images, knows_tasks, refusal, running};

/// Configs and secrets that are named after their content.
pub mod object_names {
    pub use crate::analysis::object_names::give;
}
