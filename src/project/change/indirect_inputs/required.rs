//! Decides whether a script certainly reads a file that a change removes.

use std::collections::BTreeSet;
use std::path::Path;

use swarm_plan_core::image::build::may_equal;
use swarm_plan_core::source::Files;

use crate::change::indirect_inputs::names::referenced_variables;
use crate::change::indirect_inputs::outline::{FileUse, ScriptOutline, Statement};
use crate::change::read;
use crate::repository::discovery::base::path;
use crate::repository::discovery::interpreting::programs::ProgramAction;

/// Whether `script`, which is known to read the removed `file`, cannot work without it. That is the case unless the
/// script handles its absence or might create it.
///
/// `old` and `new` are the repository before and after the change. `file` and `script` are relative to `root`.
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

    let new_outline = script_outline(script, &read(new, script));
    if allows_missing(&new_outline, name) || creates_file(&new_outline, name) {
        return false;
    }

    // An unknown program might create the file too. We assume so if the change adds its command, if the command
    // mentions the file, or if the command names an existing helper such as `./setup.sh` that mentions the file.
    let old_outline = script_outline(script, &read(old, script));
    let old_steps: BTreeSet<_> = old_outline.statements.iter().map(|it| &it.text).collect();
    let helper_mentions_file = |helper: String| {
        let existed_before = !old.committed(&root.join(&helper)).is_empty();
        existed_before && read(new, &helper).contains(name)
    };
    let may_create = |step: &Statement| {
        // A path can start at the root, or at the directory of the script.
        let mut helpers =
            step.paths.iter().flat_map(|it| [it.clone(), path::join(path::folder(script), it)]);
        let is_new = !old_steps.contains(&step.text);
        is_new || step.text.contains(name) || helpers.any(helper_mentions_file)
    };
    let mut unknown_steps = new_outline.statements.iter().filter(|it| runs_unknown_program(it));
    !unknown_steps.any(may_create)
}

/// Whether `script`, which has this `text`, loads the env file called `name` only if that exists.
pub(in crate::change) fn is_optional(name: &str, script: &str, text: &str) -> bool {
    let outline = script_outline(script, text);

    // Task and just skip a missing `dotenv` file, but their commands can also source one.
    let has_dotenv_setting = ["task", "just"]
        .iter()
        .any(|it| ProgramAction::of(it).command_files().contains(&path::name(script)));
    let mut commands = outline.statements_at(outline.commands_by_word.get(name));
    allows_missing(&outline, name)
        || (has_dotenv_setting && !commands.any(|it| it.runs(".") || it.runs("source")))
}

/// Returns the outline of a file that is known to be a script.
fn script_outline(script: &str, text: &str) -> ScriptOutline {
    let is_script = true;
    ScriptOutline::of(script, text, is_script)
}

/// Whether a script creates the file called `name`, with a Make rule or a command such as `cp live.env .env`.
fn creates_file(script: &ScriptOutline, name: &str) -> bool {
    let is_make_target = script.jobs.iter().any(|it| path::name(&it.name) == name);
    is_make_target || script.writers_by_path.keys().any(|it| path::name(it) == name)
}

/// Whether a script is prepared for the file called `name` to be missing, as in `[ -f .env ] && . ./.env`.
fn allows_missing(script: &ScriptOutline, name: &str) -> bool {
    let names_file = |statement: &Statement| {
        let mut names = statement.paths.iter().map(|it| path::name(it));
        names.any(|it| it != "*" && may_equal(it, name))
    };
    // As in `FILE=.env; [ -f "$FILE" ]`.
    let holds_file = |variable: &String| {
        script.statements_at(script.assignments_by_name.get(variable)).any(names_file)
    };

    let mut guards = script.statements.iter().filter(|it| it.allows_missing_files());
    guards
        .any(|guard| names_file(guard) || referenced_variables(&guard.text).iter().any(holds_file))
}

/// Whether a statement, other than the deploy command, runs a program that might write any file.
fn runs_unknown_program(step: &Statement) -> bool {
    // A command without arguments, such as `./setup.sh`, is classified as read-only, but can still write a file.
    let has_no_arguments = step.file_use == FileUse::Reads
        && matches!(&step.commands[..], [only] if only.words().len() == 1);
    (step.file_use >= FileUse::UnknownProgram || has_no_arguments) && !step.deploys()
}
