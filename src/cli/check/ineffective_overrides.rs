//! Warnings for settings, options and baselines that try to suppress errors from Docker.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use swarm_plan_lint::rules::id;
use swarm_plan_project::deploy::{StackDeploy, Workspace};

use crate::cli::terminal;

/// Warns about each rule that the settings or `--ignore` try to disable or downgrade, although it reports an error for
/// which Docker rejects the deploy.
pub(super) fn warn_about_rules(deploys: &[StackDeploy]) {
    let workspace = LazyCell::new(Workspace::disk);
    let mut rules = BTreeSet::new();
    for deploy in deploys {
        // Up to version 27, the Docker client accepts repeated YAML keys, so those rules can be turned off for it.
        let is_accepted_by_docker = |rule: &&str| {
            id::REPEATED_KEYS.contains(rule)
                && deploy.client(None, &workspace).accepts_repeated_keys()
        };
        rules.extend(deploy.options.levels.powerless().filter(|it| !is_accepted_by_docker(it)));
    }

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
