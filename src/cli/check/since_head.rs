//! For `--changed`: what a deploy of the change would run into, if the last commit is what runs.

use std::path::{Path, PathBuf};

use crate::analysis::outcome::Concern;
use crate::analysis::outcome::DeploySign;
use crate::cli::check::checked_stack::CheckedStack;
use crate::deploy::compare::judge_after;
use crate::deploy::earlier::EarlierProject;
use crate::deploy::old_state::OldState;
use crate::deploy::review::has_check;
use crate::deploy::{StackDeploy, Workspace};
use crate::repository::disk::Disk;
use crate::repository::project::root_of;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::Check;

/// Adds to each checked stack what `diff --git HEAD` would report about the change. These are warnings, because the last
/// commit may not be what runs. Without a readable commit, nothing is added.
pub(super) fn add_concerns(
    mut deploys: Vec<StackDeploy>,
    checked: &mut [CheckedStack],
    here: &Path,
    settings: Option<PathBuf>,
) {
    if deploys.is_empty() {
        return;
    }
    let Ok(mut earlier) = EarlierProject::open(&root_of(here, &Disk), "HEAD", settings) else {
        return;
    };
    let abouts: Vec<_> = deploys.iter().map(StackDeploy::about).collect();
    let Ok(versions) = earlier.versions_of(&mut deploys, false) else { return };
    let revision = Workspace::disk().with_files(earlier.texts());
    for ((new, old), about) in deploys.into_iter().zip(versions).zip(abouts) {
        let stack = checked.iter_mut().find(|it| it.about == about);
        if let Some((stack, old)) = stack.zip(old) {
            let concerns = concerns(new, old, &revision).unwrap_or_default();
            stack.add(concerns);
        }
    }
}

fn concerns(
    new: StackDeploy,
    old: StackDeploy,
    revision: &Workspace,
) -> Option<Vec<crate::rules::framework::finding::Finding>> {
    let inputs = new.read().ok()?;
    // A running or saved swarm is better evidence, and the check has used it.
    if inputs.context().running().is_some() {
        return None;
    }
    let old = OldState::revision(old.read_from(revision).ok()?, "HEAD");
    let lowered = |concern: Concern| {
        let mut finding = concern.finding.clone();
        finding.at_most(Severity::Warning);
        if concern.sign == DeploySign::Fails {
            finding.note("This stops the deploy if the last commit is what runs.");
        } else if has_check(concern.finding, |it| matches!(it, Check::Change(_))) {
            finding.note("This applies if the last commit is what runs.");
        }
        finding
    };
    let concerns = judge_after(&inputs, &old, None, |_, outcome, _| {
        outcome.concerns().into_iter().filter(|it| it.finding.is_new).map(lowered).collect()
    });
    concerns.ok()
}
