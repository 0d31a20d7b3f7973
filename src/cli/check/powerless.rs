//! What is said where somebody wants to hear nothing of what Docker refuses.

use std::collections::BTreeSet;

use crate::cli::terminal;
use crate::deploy::Deploy;

/// Names the rules that the settings or `--ignore` turn off or make milder in vain.
pub(super) fn tell(deploys: &[Deploy]) {
    let rules: BTreeSet<_> = deploys.iter().flat_map(|it| it.levels.powerless()).collect();
    for it in rules {
        terminal::complain(&format!(
            "`{it}` is always an error, because Docker refuses the deploy; remove it from the settings \
             and from `--ignore`"
        ));
    }
}

/// Says how many findings a baseline has in vain.
pub(super) fn tell_of_baseline(count: usize) {
    let findings = if count == 1 { "1 finding" } else { &format!("{count} findings") };
    terminal::complain(&format!(
        "{findings} of the baseline cannot be accepted, because Docker refuses the deploy"
    ));
}
