//! Decides whether a script certainly reads a file that a change removes.

use std::collections::BTreeSet;
use std::path::Path;

use swarm_plan_core::source::{Files, decode};

use crate::deploy::reach::outline::{Effect, Outline, Statement};
use crate::repository::discovery::path;

/// Texts in a line with which a script allows for a missing file.
const GUARDS: [&str; 8] =
    ["[ ", "test ", "-include", "sinclude", "wildcard", "|| true", "|| :", "2>/dev/null"];

/// Whether `script` needs `file`, and no step may create it. `old` and `new` are the trees of the change. Both
/// paths start at `root`.
pub(in crate::deploy) fn is_required(
    file: &str,
    script: &str,
    root: &Path,
    old: &dyn Files,
    new: &dyn Files,
) -> bool {
    let read = |files: &dyn Files, file: &str| {
        files.read(&root.join(file)).ok().and_then(|it| decode(it).ok()).unwrap_or_default()
    };
    let name = path::name(file);
    let text = read(new, script);

    // The script may be prepared for the file to be missing.
    let mut mentions = text.lines().filter(|it| it.contains(name));
    if mentions.any(|line| GUARDS.iter().any(|it| line.contains(it))) {
        return false;
    }

    // It may write the file itself.
    let is_script = true;
    let after = Outline::of(script, &text, is_script);
    let is_target = after.parts.iter().any(|it| path::name(&it.name) == name);
    if is_target || after.writers.keys().any(|it| path::name(it) == name) {
        return false;
    }

    // So may an unknown program, if its step is new or leads to the name of the file.
    let before = Outline::of(script, &read(old, script), is_script);
    let old_steps: BTreeSet<_> = before.statements.iter().map(|it| &it.text).collect();
    let is_helper_naming_file = |helper: String| {
        !old.committed(&root.join(&helper)).is_empty() && read(new, &helper).contains(name)
    };
    let may_create = |step: &Statement| {
        // A path can start at the root, or at the directory of the script.
        let mut helpers =
            step.paths.iter().flat_map(|it| [it.clone(), path::join(path::folder(script), it)]);
        let is_new = !old_steps.contains(&step.text);
        is_new || step.text.contains(name) || helpers.any(is_helper_naming_file)
    };
    !after.statements.iter().filter(|it| runs_unknown_program(it)).any(may_create)
}

fn runs_unknown_program(step: &Statement) -> bool {
    // A program without arguments gets no file, but can still write one.
    let is_bare = step.effect == Effect::Reads && !step.text.contains(' ');
    (step.effect >= Effect::Unknown || is_bare) && !step.text.contains("stack deploy")
}
