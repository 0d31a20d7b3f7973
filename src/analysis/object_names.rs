//! Names configs and secrets after a hash of their content, as tools such as doco-cd and swarm-cd
//! do before they deploy a stack.

use std::fmt::Write;
use std::path::Path;

use md5::{Digest, Md5};

use crate::source::{Files, Spanned};
use crate::stack::Stack;
use crate::value::sha256::sha256;

/// The number of hexadecimal digits of the hash in a name.
const HASH_DIGITS: usize = 8;

/// Renames each config and secret that has a `file`, using a pattern such as
/// `{stack}_{name}_{sha256}`. An object whose file cannot be read keeps its name; Docker refuses it
/// anyway.
pub fn give(stack: &mut Stack, pattern: &str, namespace: &str, folder: &Path, files: &dyn Files) {
    for object in stack.secrets.iter_mut().chain(&mut stack.configs) {
        let Some(file) = &object.value.file else { continue };
        let Ok(content) = files.read(&folder.join(&file.value)) else { continue };
        let name = pattern
            .replace("{stack}", namespace)
            .replace("{name}", &object.name.value)
            .replace("{sha256}", &sha256(&content)[..HASH_DIGITS])
            .replace("{md5}", &md5(&content)[..HASH_DIGITS]);
        object.value.name = Some(Spanned::new(name, file.place));
    }
}

fn md5(bytes: &[u8]) -> String {
    let mut text = String::new();
    for byte in Md5::digest(bytes) {
        // Writing to a `String` cannot fail.
        let _ = write!(text, "{byte:02x}");
    }
    text
}
