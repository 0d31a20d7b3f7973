//! The next steps that `check` suggests above its verdict. Their commands can be pasted into a shell.

use std::collections::BTreeSet;

use swarm_plan_core::plural;
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_lint::rules::RuleTopic;
use swarm_plan_lint::rules::framework::diagnostic::{Safety, Severity};
use swarm_plan_lint::rules::{self};
use swarm_plan_project::repository::discovery::DeployEvidence;

use crate::output::summary::printed;
use crate::output::{CheckReport, CheckScope, ReportedStack, RerunArgs};

/// From this number of errors on, a report offers a way to leave the old ones for later.
const MANY_ERRORS: usize = 3;

/// Returns the closing advice of `check`, the most useful step first. Without `-v`, only that one is returned, because
/// readers tend to skip a list. `advice` is about the stacks that were skipped.
pub(in crate::output) fn next_steps(report: &CheckReport, advice: Option<String>) -> Vec<String> {
    let CheckReport { corrections, options, .. } = report;
    // The commands repeat the user's own arguments. A second command could not read standard input again.
    let user_args = options.again.filter(|it| !it.reads_standard_input());

    // Findings can be false if we have misread how a stack is deployed. If that is likely, correcting it comes before
    // any edit to a file.
    let mut steps = corrections.likely();
    // `convert` does all that `--fix` would do to a Compose project.
    steps.extend(user_args.and_then(|_| conversion(report)));
    steps.extend(user_args.and_then(|it| fixes(it, report)));
    // Before suggesting `--new`, which hides the old errors, say how to correct them if they might be false.
    steps.extend(corrections.possible());
    steps.extend(user_args.and_then(|it| only_new_problems(it, report)));
    steps.extend(advice);
    steps.extend(corrections.refinements());

    if options.shows_all {
        steps.extend(explanation(report));
    } else {
        steps.truncate(1);
    }
    steps
}

fn conversion(report: &CheckReport) -> Option<String> {
    let command = SuggestedCommand::local("swarm-plan convert").arguments(compose_project(report)?);
    Some(format!("Run `{command}` to write a stack file for Swarm."))
}

/// Returns a step such as "Run `swarm-plan check --fix` to fix 2 problems."
fn fixes(user_args: &RerunArgs, report: &CheckReport) -> Option<String> {
    let (safe_fixes, fixes_to_review) = fixable(report);
    // In a hook, this names the files, because `--changed` would no longer select them after the commit.
    let args = for_fixes(user_args, report);

    if safe_fixes > 0 {
        let problems = plural::format_count(safe_fixes, "problem");
        let more = if fixes_to_review > 0 {
            " Add `--unsafe-fixes` to fix more, then review the changes."
        } else {
            ""
        };
        return Some(format!("Run `{}` to fix {problems}.{more}", args.with(&["--fix"])));
    }

    let problems = match fixes_to_review {
        0 => return None,
        // The number is only known if all unsafe fixes were tried.
        count if report.options.counts_unsafe_fixes => plural::format_count(count, "problem"),
        _ => "some of these problems".to_owned(),
    };
    let command = args.with(&["--fix", "--unsafe-fixes"]);
    Some(format!("Run `{command}` to fix {problems}, then review the changes."))
}

/// With many errors in a whole repository, offers a way to leave the old ones for later.
fn only_new_problems(user_args: &RerunArgs, report: &CheckReport) -> Option<String> {
    let errors = report.findings().filter(|it| it.severity == Severity::Error).count();
    (errors >= MANY_ERRORS && user_args.is_of_whole_repository()).then(|| {
        let command = user_args.with(&["--new"]);
        format!("Run `{command}` to see only problems added since the last commit.")
    })
}

fn explanation(report: &CheckReport) -> Option<String> {
    report.options.again?;
    let worst = report.ranked().into_iter().find(|it| rules::lookup(it.rule).is_some())?;
    Some(format!("Run `swarm-plan rules {}` for an explanation.", worst.rule))
}

/// Returns the arguments for a suggested `check --fix`, which are usually the user's own (`again`).
///
/// A Git hook runs `check --changed`, which selects no stack once the commit is made. In that case, the command names
/// the files of the stacks that have a fix.
fn for_fixes(again: &RerunArgs, report: &CheckReport) -> RerunArgs {
    let mut narrowed = again.clone();
    if !again.options.iter().any(|it| it == "--changed") {
        return narrowed;
    }

    let has_fix =
        |stack: &&ReportedStack| stack.findings().any(|finding| finding.unmasked().fix.is_some());
    let files = report.stacks.iter().filter(has_fix).flat_map(ReportedStack::files);
    narrowed.paths = files.collect::<BTreeSet<_>>().into_iter().collect();
    // Shorten the command if these options make no difference to the fixes.
    if equals_plain_check(report) {
        narrowed.options.retain(|it| !matches!(it.split('=').next(), Some("--changed" | "--new")));
    }
    narrowed
}

/// Whether a report about a change has the same fixes as a plain `check` of its stack files.
fn equals_plain_check(report: &CheckReport) -> bool {
    // Old findings are counted from the level warning on.
    let hides_nothing = report.options.least >= Severity::Warning
        && matches!(report.scope, CheckScope::Change(omissions) if omissions.kept.is_empty());

    // A warning can be info unless a change adds it.
    let fixes_a_warning =
        report.findings().any(|it| it.unmasked().fix.is_some() && it.severity == Severity::Warning);

    // Naming a file that nothing deploys makes the check stricter.
    let mut deploys = report.stacks.iter().filter_map(|it| it.deploy);
    hides_nothing && !fixes_a_warning && deploys.all(|it| it.evidence == DeployEvidence::Deployed)
}

/// The files of the first stack that Docker refuses for several keys of Compose.
fn compose_project(report: &CheckReport) -> Option<Vec<String>> {
    let is_refused = |stack: &&ReportedStack| {
        let keys = stack.findings().filter(|it| RuleTopic::of(it.rule) == RuleTopic::ComposeKey);
        keys.map(|it| 1 + it.unmasked().related.len()).sum::<usize>() > 1
    };
    report.stacks.iter().find(is_refused).map(ReportedStack::files)
}

/// Counts the printed findings with a safe fix, and those with an unsafe one.
fn fixable(report: &CheckReport) -> (usize, usize) {
    let fixes = printed(report).filter_map(|it| it.unmasked().fix.as_ref());
    fixes.fold((0, 0), |(safe, others), it| match it.safety {
        Safety::Safe => (safe + 1, others),
        Safety::Unsafe => (safe, others + 1),
    })
}

impl RerunArgs {
    fn reads_standard_input(&self) -> bool {
        self.paths.iter().chain(&self.options).any(|it| it == "-")
    }

    /// Whether the command checks the stacks that it finds, and does not leave out earlier findings.
    fn is_of_whole_repository(&self) -> bool {
        let narrows = |option: &String| {
            let name = option.split('=').next();
            matches!(name, Some("-c" | "--new" | "--changed" | "--baseline"))
        };
        self.paths.is_empty() && !self.options.iter().any(narrows)
    }

    /// Returns the user's command with `more` options, quoted for a shell.
    fn with(&self, more: &[&str]) -> String {
        // The options already select the swarm.
        let command = SuggestedCommand::local("swarm-plan check").words(more).words(&self.options);
        command.arguments(&self.paths).to_string()
    }
}
