//! Generates the files in `schemas/` from the Rust types. Only tests compile this module.
