//! Keeps secrets and control characters out of everything that the program prints or sends.
//!
//! Start with `mask`, which replaces secrets with stars. `confidential` identifies the values that must also stay out
//! of requests and policies. `escape` keeps a user's text from controlling a terminal, and `commands` keeps a CI
//! runner from obeying it.

mod commands;
pub mod confidential;
pub mod escape;
pub mod mask;
