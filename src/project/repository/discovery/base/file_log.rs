//! Logs which files discovery reads, and which calls it skips.
//!
//! The log names only files that the tree lists. Any other path is text from a script or from the
//! settings, and can contain the value of a variable.

use log::{Level, debug, log_enabled};

use crate::repository::discovery::base::script_format::detect_script_format;
use crate::repository::discovery::base::tree::Tree;

/// Logs a file that discovery reads because of its name.
pub(crate) fn reads(file: &str) {
    debug!("discovery reads {}", file.escape_debug());
}

/// Logs a file that is read only when it is needed, such as an env file.
pub(crate) fn reads_on_demand(tree: &Tree, file: &str) {
    // A file of a known kind was logged when it was classified.
    if log_enabled!(Level::Debug) && detect_script_format(file).is_none() && tree.has(file) {
        reads(file);
    }
}

/// Logs why a call in the script `script` is not followed. `callee` is the called file, if the repository has it.
pub(crate) fn skips_call(tree: &Tree, script: &str, callee: Option<&str>, reason: &str) {
    if log_enabled!(Level::Debug) {
        let callee = callee.map_or_else(|| "a script".to_owned(), |file| shown(tree, file));
        debug!(
            "discovery does not follow the call of {callee} in {}, because {reason}",
            shown(tree, script)
        );
    }
}

pub(crate) fn shown(tree: &Tree, file: &str) -> String {
    if tree.has(file) { file.escape_debug().to_string() } else { "an unlisted file".to_owned() }
}
