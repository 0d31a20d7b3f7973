//! Keeps secrets and control characters out of everything that the program prints or sends.

mod commands;
pub(crate) mod confidential;
pub(crate) mod escape;
pub(crate) mod mask;
