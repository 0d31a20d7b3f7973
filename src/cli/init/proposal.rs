//! Chooses a stack list that is safe to uncomment: it adds no error or warning, and loses nothing that scripts say.

use std::collections::BTreeSet;
use std::path::Path;

use swarm_plan_project::repository::discovery::{Origin, Project};

use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;
use crate::cli::init::stack_list::StackList;
use crate::cli::init::trial::SettingsTrial;
use crate::cli::project::indexes_below;

/// The maximum number of lists to try with discovery on. Each takes as long as `check`.
const MAX_TRIALS: usize = 4;

/// Chooses the `[[stacks]]` list that `init` proposes for the settings file in the absolute `folder`.
///
/// Listing a stack can lose what discovery learned from its scripts, so each candidate is tried with a check. The first
/// choice is a complete list with `discover = false`. Failing that, discovery stays on, and the entries that make the
/// result worse stay commented out.
pub(super) fn propose<'a>(
    project: &'a Project,
    folder: &'a Path,
    global: &GlobalArgs,
) -> Result<StackList<'a>, Error> {
    let mut list = StackList { project, folder, is_complete: true, disabled: BTreeSet::new() };
    let without_list = SettingsTrial::run("", folder, global)?;

    // A stack is identified by its files. Only discovered stacks are candidates for being commented out, because the
    // user has already confirmed those in existing settings.
    let stacks = indexes_below(project, folder).into_iter().map(|it| &project.stacks[it]);
    let discovered: BTreeSet<_> = stacks
        .filter(|it| !matches!(it.from, Origin::Settings { .. }))
        .map(|it| it.files.clone())
        .collect();
    // Returns the stacks that, with this list, get a new error or warning, or lose a fact from their script.
    let made_worse = |list: &StackList| -> Result<BTreeSet<_>, Error> {
        let trial = SettingsTrial::run(&list.settings(), folder, global)?;
        Ok(trial
            .worse_than(&without_list)
            .into_iter()
            .filter(|it| discovered.contains(*it))
            .cloned()
            .collect())
    };

    // A list cannot express where or in which order scripts deploy the stacks, so that needs discovery.
    if !without_list.has_targets_or_order() && made_worse(&list)?.is_empty() {
        return Ok(list);
    }

    // Second choice: keep discovery on, and comment out the entries that do harm. That can change the result for other
    // stacks, so the trial is repeated.
    list.is_complete = false;
    for _ in 0..MAX_TRIALS {
        let worse = made_worse(&list)?;
        if worse.is_empty() {
            return Ok(list);
        }
        // The stacks that got worse are already commented out, so another entry is to blame, and a further round would
        // give the same result.
        if worse.is_subset(&list.disabled) {
            break;
        }
        list.disabled.extend(worse);
    }

    // Last resort: the trials did not find the entry to blame, so comment out all discovered stacks.
    list.disabled = discovered;
    Ok(list)
}
