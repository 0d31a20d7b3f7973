//! Reads command lines and shell scripts, those of a deploy and those of a container alike.
//!
//! Start with the syntax tree in `command`. `parse.rs` and `compound` build it, and use `quote` to find where
//! words end. The words keep their quotes until `pieces` removes them. Three files then interpret commands:
//! `wrappers` finds the program behind `sudo` or `sh`, `line` lists what a container runs, and `deploy` reads
//! the arguments of `docker stack deploy`.

pub mod command;
mod compound;
pub mod deploy;
mod line;
mod parse;
mod pieces;
pub mod quote;
#[cfg(test)]
mod tests;
mod wrappers;

pub use line::{CommandLine, CommandWord, ProgramInvocation};
pub use parse::{ParsedScript, parse};
pub(crate) use pieces::leading_signs;
pub use pieces::{PieceKind, ShellPiece, ShellPieces, without_comment};
pub use wrappers::{
    UnwrappedCommand, Wrapper, WrapperEnvironment, WrapperTarget, without_wrappers,
};

/// Returns the name of a program without its directory.
pub fn program_name(word: &str) -> &str {
    word.rsplit('/').next().unwrap_or(word)
}

/// Whether a text can be the name of a variable.
pub fn is_shell_identifier(name: &str) -> bool {
    name.starts_with(|it: char| it.is_ascii_alphabetic() || it == '_')
        && name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'_')
}

/// Whether an unexpanded word assigns a variable.
pub fn is_assignment(word: &str) -> bool {
    let Some((name, _)) = word.split_once('=') else { return false };
    let name = name.trim_end_matches('+').split('[').next().unwrap_or_default();
    is_shell_identifier(name)
}
