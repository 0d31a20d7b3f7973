//! Weighs finished reports: a compared stack (`compared`), a commit (`commits`), a CI job (`gate`), and findings that
//! come without a command's options (`supplied`). Each passes its result to `review::verdict`, which decides.

pub(super) mod commits;
pub(super) mod compared;
pub(super) mod gate;
pub(crate) mod supplied;
