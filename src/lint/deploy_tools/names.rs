//! Names that tools derive from the content of a config or secret.

use std::path::Path;

use md5::{Digest, Md5};
use swarm_plan_core::source::{Files, Spanned};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::value::sha256::sha256;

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
pub(super) type ObjectNaming = fn(&Object) -> String;

/// `STACK-KEY-MD5`, which replaces an explicit name.
pub(super) fn swarm_cd(object: &Object) -> String {
    by_pattern("{stack}-{name}-{md5}", object)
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

/// Like [`doco_cd`], for a value that is in no file. The key of the object takes the place of the file's name.
pub(super) fn doco_cd_inline(stack: &str, key: &str, name: &str, value: &str) -> String {
    doco_cd(&Object { stack, key, name, file: Path::new(key), content: value.as_bytes() })
}

/// Fills `{stack}`, `{name}`, `{sha256}` and `{md5}` into a pattern.
fn by_pattern(pattern: &str, object: &Object) -> String {
    let digest = Md5::digest(object.content);
    let md5 = u32::from_be_bytes([digest[0], digest[1], digest[2], digest[3]]);
    pattern
        .replace("{stack}", object.stack)
        .replace("{name}", object.key)
        .replace("{sha256}", &sha256(object.content)[..HASH_DIGITS])
        .replace("{md5}", &format!("{md5:08x}"))
}

/// Renames each config and secret that has a `file`, using a pattern such as
/// `{stack}_{name}_{sha256}`. An object whose file cannot be read keeps its name; Docker refuses it
/// anyway.
pub(crate) fn give(
    stack: &mut Stack,
    pattern: &str,
    namespace: &str,
    folder: &Path,
    files: &dyn Files,
) {
    rename(stack, namespace, |it| by_pattern(pattern, it), folder, files);
}

/// Gives the configs and secrets of a stack the names that a deploy tool derives from their content. For example,
/// swarm-cd deploys the config `site` of the stack `shop` as `shop-site-HASH`.
///
/// Their files are relative to `folder`. An object without a readable file keeps its name.
pub(super) fn rename(
    stack: &mut Stack,
    stack_name: &str,
    naming: impl Fn(&Object) -> String,
    folder: &Path,
    disk: &dyn Files,
) {
    for object in stack.secrets.iter_mut().chain(&mut stack.configs) {
        let Some(file) = &object.value.file else { continue };
        let path = &folder.join(&file.value);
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
