//! Warnings for settings, options and baselines that try to suppress errors from Docker.

use std::collections::BTreeSet;

use crate::cli::terminal;
use crate::deploy::StackDeploy;

/// Warns about each rule that the settings or `--ignore` disable or downgrade without effect.
pub(super) fn warn_about_rules(deploys: &[StackDeploy]) {
    let rules: BTreeSet<_> = deploys.iter().flat_map(|it| it.options.levels.powerless()).collect();
    for rule in rules {
        terminal::complain(&format!(
            "`{rule}` is always an error, because Docker rejects the deploy; remove it from the settings \
             and from `--ignore`"
        ));
    }
}

/// Warns that `count` findings of the baseline are still reported.
pub(super) fn warn_about_baseline(count: usize) {
    let findings = if count == 1 { "1 finding" } else { &format!("{count} findings") };
    terminal::complain(&format!(
        "{findings} in the baseline cannot be accepted, because Docker rejects the deploy"
    ));
}
