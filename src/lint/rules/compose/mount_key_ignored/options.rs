//! Docker ignores an option of a mount.

use swarm_plan_core::stack::fact::StackProblemDetails;
use swarm_plan_core::stack::problem::StackProblem;

use crate::behavior::message_format::{
    backticked, closest_spelling, did_you_mean, spelling_fix_title,
};
use crate::rules::advice::remove_key;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;

/// Reports an option in the short form of a mount that Docker drops, such as `z` in `./data:/data:z`.
pub(super) fn check(problem: &StackProblem, context: &mut RuleContext) {
    let StackProblemDetails::IgnoredOption { option } = &problem.fact else { return };

    let help = match option.as_str() {
        // In `./data:/data:/backup`, a second path is where Docker expects the options.
        path if path.starts_with('/') => {
            "remove the second path in the container; Docker uses only the first one".into()
        }
        "z" | "Z" => remove_key(option)
            .and_maybe(Some("if the nodes use SELinux, label the directory there")),
        _ => did_you_mean(option, KNOWN.iter().copied())
            .map_or_else(|| remove_key(option), Into::into),
    };

    let meant = closest_spelling(option, KNOWN.iter().copied());
    let patch = meant.and_then(|it| context.corrected(problem.span, option, it));
    // Most nodes don't need these: `cached` and its relatives are for macOS, and `z` and `Z` for SELinux.
    let is_harmless = WITHOUT_HARM.contains(&option.as_str());
    let finding = context
        .draft()
        .downgrade_if(is_harmless, Severity::Info)
        .of_typo_if(patch.is_some())
        .report(problem, format!("Docker ignores the mount option {}", backticked(option)));
    finding.help(help).fix(Patch::risky(patch, spelling_fix_title(meant)));
}

/// Options that made mounts faster on macOS, or that matter only on a node with `SELinux`.
const WITHOUT_HARM: &[&str] = &["cached", "consistent", "delegated", "z", "Z"];

/// The options of a mount in short form.
const KNOWN: &[&str] =
    &["ro", "rw", "nocopy", "private", "rprivate", "shared", "rshared", "slave", "rslave"];
