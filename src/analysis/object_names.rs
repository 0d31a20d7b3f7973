//! Configs and secrets that are named by what they hold, as tools such as doco-cd and swarm-cd name them
//! before they deploy a stack.

use std::fmt::Write;
use std::path::Path;

use md5::{Digest, Md5};

use crate::source::{Files, Spanned};
use crate::stack::Stack;
use crate::value::sha256::sha256;

/// How many digits of a hash these tools take.
const DIGITS: usize = 8;

/// Gives each object of a file the name that a pattern such as `{stack}_{name}_{sha256}` makes. What
/// cannot be read keeps its name, and Docker refuses it.
pub fn give(stack: &mut Stack, pattern: &str, namespace: &str, folder: &Path, files: &dyn Files) {
    for object in stack.secrets.iter_mut().chain(&mut stack.configs) {
        let Some(file) = &object.value.file else { continue };
        let Ok(content) = files.read(&folder.join(&file.value)) else { continue };
        let name = pattern
            .replace("{stack}", namespace)
            .replace("{name}", &object.name.value)
            .replace("{sha256}", &sha256(&content)[..DIGITS])
            .replace("{md5}", &md5(&content)[..DIGITS]);
        object.value.name = Some(Spanned::new(name, file.place));
    }
}

fn md5(bytes: &[u8]) -> String {
    let mut text = String::new();
    for byte in Md5::digest(bytes) {
        // Nothing can go wrong when a text is written to.
        let _ = write!(text, "{byte:02x}");
    }
    text
}
