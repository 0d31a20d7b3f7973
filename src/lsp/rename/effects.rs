//! What the next deploy does because of a rename.

use swarm_plan_lint::analysis::{Analysis, PreparationDepth};
use swarm_plan_lint::rules::id;
use swarm_plan_project::change::consequences;
use swarm_plan_project::change::old_state::OldFiles;
use swarm_plan_project::deploy::footprint::LoadedStack;
use swarm_plan_project::deploy::{StackDeploy, Workspace};

use crate::review::text::join_abbreviated;

/// Returns a warning if a renamed service keeps running under its old name, as it does unless the deploy has `--prune`.
/// `before` and `after` have the files without and with the rename. There is no warning if either cannot be read.
///
/// # Errors
///
/// If the old and the new service would write to the same data.
pub(super) fn left_running(
    deploy: StackDeploy,
    before: &Workspace,
    after: &Workspace,
) -> Result<Option<String>, String> {
    let Ok(old) = LoadedStack::read(deploy.clone(), before) else { return Ok(None) };
    let Ok(new) = deploy.read_from(after) else { return Ok(None) };
    // Treat the files before the rename like a deployed commit, and run the rules about changes.
    let old = OldFiles::revision(old, "HEAD", PreparationDepth::Specs).into();
    let places_tasks = false;
    let findings = consequences(&new, None, &old, places_tasks).findings;

    let describe = |rule: &str| {
        let finding = findings.iter().find(|it| it.rule == rule)?;
        Some(format!("{}; {}", finding.message(), finding.typed_help().first_in_one_line()?))
    };
    if let Some(impact) = describe(id::SINGLE_WRITER_START_FIRST) {
        return Err(format!(
            "Docker does not rename services: {impact}. To rename it anyway, edit the name manually"
        ));
    }
    Ok(describe(id::ORPHANED_SERVICE).map(|it| format!("After the next deploy, {it}")))
}

/// Returns a warning that names the services whose tasks are replaced, if there are any.
pub(super) fn restarts(before: &Analysis, after: &Analysis) -> Option<String> {
    let mut names = Vec::new();
    for (key, new) in &after.specs.services {
        if before.specs.services.get(key).is_some_and(|old| old.task_template != new.task_template)
        {
            names.push(format!("`{key}`"));
        }
    }
    (!names.is_empty())
        .then(|| format!("The next deploy will restart {}", join_abbreviated(&names)))
}
