//! Decides whether a script certainly reads a file that a change removes.

use std::collections::BTreeSet;
use std::path::Path;

use swarm_plan_core::image::build::may_equal;
use swarm_plan_core::source::Files;

use crate::change::reach::names::references;
use crate::change::reach::outline::{Effect, Outline, Statement};
use crate::change::read;
use crate::repository::discovery::path;
use crate::repository::discovery::programs::Action;

/// Whether `script` needs `file`, and no step may create it. `old` and `new` are the trees of the change. Both
/// paths start at `root`.
pub(in crate::change) fn is_required(
    file: &str,
    script: &str,
    root: &Path,
    old: &dyn Files,
    new: &dyn Files,
) -> bool {
    let read =
        |files: &dyn Files, file: &str| read::text(files, &root.join(file)).unwrap_or_default();
    let name = path::name(file);
    let text = read(new, script);

    let is_script = true;
    let after = Outline::of(script, &text, is_script);
    if allows_missing(&after, name) {
        return false;
    }

    // The script may write the file itself.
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

/// Whether `script`, which has this `text`, loads the env file called `name` only if that exists.
pub(in crate::change) fn is_optional(name: &str, script: &str, text: &str) -> bool {
    let is_script = true;
    let outline = Outline::of(script, text, is_script);

    // Task and just skip a missing `dotenv` file, but their commands can also source one.
    let has_dotenv_setting = ["task", "just"]
        .iter()
        .any(|it| Action::of(it).command_files().contains(&path::name(script)));
    let mut commands = outline.at(outline.commands.get(name));
    allows_missing(&outline, name)
        || has_dotenv_setting && !commands.any(|it| it.runs(".") || it.runs("source"))
}

/// Whether a script is prepared for the file called `name` to be missing.
fn allows_missing(script: &Outline, name: &str) -> bool {
    let names_file = |statement: &Statement| {
        let mut names = statement.paths.iter().map(|it| path::name(it));
        names.any(|it| it != "*" && may_equal(it, name))
    };
    // As in `FILE=.env; [ -f "$FILE" ]`.
    let holds_file = |variable: &String| script.at(script.values.get(variable)).any(names_file);

    let mut guards = script.statements.iter().filter(|it| it.allows_missing_files());
    guards.any(|guard| names_file(guard) || references(&guard.text).iter().any(holds_file))
}

fn runs_unknown_program(step: &Statement) -> bool {
    // A program without arguments gets no file, but can still write one.
    let is_bare = step.effect == Effect::Reads
        && matches!(&step.commands[..], [only] if only.words().len() == 1);
    (step.effect >= Effect::Unknown || is_bare) && !step.deploys()
}
