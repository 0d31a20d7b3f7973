//! Names that tools derive from the content of a config or secret.

use std::path::Path;

use md5::{Digest, Md5};

use crate::source::{Files, Spanned};
use crate::stack::Stack;
use crate::stack::model::text;
use crate::value::sha256::sha256;

/// The number of hexadecimal digits of the hash in a name.
pub(super) const HASH_DIGITS: usize = 8;

/// A config or secret that is read from a file.
pub(super) struct Object<'a> {
    stack: &'a str,
    key: &'a str,
    /// The explicit `name`, or the empty string.
    name: &'a str,
    file: &'a Path,
    content: &'a [u8],
}

/// Returns the name that a tool gives to an object.
pub(super) type Naming = fn(&Object) -> String;

/// `STACK-KEY-MD5`, which replaces an explicit name.
pub(super) fn swarm_cd(object: &Object) -> String {
    let digest = Md5::digest(object.content);
    let hash = u32::from_be_bytes([digest[0], digest[1], digest[2], digest[3]]);
    format!("{}-{}-{hash:08x}", object.stack, object.key)
}

/// `NAME_SHA256`, or `STACK_FILENAME_SHA256` without an explicit name.
pub(super) fn doco_cd(object: &Object) -> String {
    let hash = &sha256(object.content)[..HASH_DIGITS];
    if object.name.is_empty() {
        let file_name = object.file.file_name().unwrap_or_default().to_string_lossy();
        format!("{}_{file_name}_{hash}", object.stack)
    } else {
        format!("{}_{hash}", object.name)
    }
}

/// Renames the configs and secrets of a stack. An object whose file cannot be read keeps its name.
pub(super) fn rename(stack: &mut Stack, stack_name: &str, naming: Naming, disk: &dyn Files) {
    for object in stack.secrets.iter_mut().chain(&mut stack.configs) {
        let Some(file) = &object.value.file else { continue };
        let path = Path::new(&file.value);
        let Ok(content) = disk.read(path) else { continue };
        let name = naming(&Object {
            stack: stack_name,
            key: &object.name.value,
            name: text(object.value.name.as_ref()),
            file: path,
            content: &content,
        });
        object.value.name = Some(Spanned::new(name, file.place));
    }
}
