//! The commands that `check` suggests below its verdict. They can be pasted into a shell.

use std::collections::BTreeSet;

use swarm_plan_core::plural;

use crate::deploy_tools::command::SuggestedCommand;
use crate::output::human::files;
use crate::output::{Again, CheckExtras, CheckView, Checked};
use crate::repository::discovery::DeployEvidence;
use crate::rules::framework::diagnostic::{Diagnostic, Safety, Severity};
use crate::rules::{self, id};

/// From this number of errors on, a report offers a way to leave the old ones for later.
const MANY_ERRORS: usize = 3;

/// Returns a sentence for each command that helps with a report, the most useful first.
pub(super) fn suggestions(
    report: CheckView,
    extras: Option<CheckExtras>,
    is_shortened: bool,
) -> Vec<String> {
    let findings = || report.stacks.iter().flat_map(|it| it.diagnostics);
    let worst = findings().map(|it| it.severity).max().filter(|it| *it >= report.least);
    let (Some(again), Some(worst)) = (report.again, worst) else { return Vec::new() };

    let mut commands = Vec::new();
    let mut offer = |command: String, purpose: &str| {
        commands.push(format!("Run `{command}` {purpose}."));
    };

    // A second command could not read standard input again.
    let reads_stdin = again.paths.iter().chain(&again.options).any(|it| it == "-");
    if !reads_stdin {
        if let Some(files) = compose_project(report) {
            let command =
                SuggestedCommand::local("swarm-plan convert").arguments(files).to_string();
            offer(command, "to write a stack file for Swarm");
        }

        let shown = findings().filter(|it| report.show.info || it.severity >= report.least);
        let (safe, to_review) = fixable(shown);
        let narrowed = for_fixes(again, report, extras);
        if safe > 0 {
            offer(narrowed.with(&["--fix"]), &format!("to fix {}", plural::count(safe, "problem")));
        }

        let errors = findings().filter(|it| it.severity == Severity::Error).count();
        if errors >= MANY_ERRORS && again.is_of_whole_repository() {
            offer(again.with(&["--new"]), "to see only problems added since the last commit");
        }

        if is_shortened
            && report.stacks.len() > 1
            && let Some(file) = worst_stack(report)
        {
            let one = Again { paths: vec![file], ..again.clone() };
            offer(one.with(&[]), "to see the details for one stack");
        }

        if to_review > 0 {
            let purpose = format!(
                "to fix {}, then review the changes",
                plural::count(safe + to_review, "problem")
            );
            offer(narrowed.with(&["--fix", "--unsafe-fixes"]), &purpose);
        }
    }

    // The hook would repeat this tip at every commit.
    if extras.is_none_or(|it| it.novelty.is_none())
        && let Some(first) =
            findings().find(|it| it.severity == worst && rules::find(it.rule).is_some())
    {
        offer(format!("swarm-plan rules {}", first.rule), "for an explanation");
    }
    commands
}

/// The hook gets every file of a commit. Returns its command with only the files of the stacks that have a fix, if
/// those select them all, and without the options that then make no difference.
fn for_fixes(again: &Again, report: CheckView, extras: Option<CheckExtras>) -> Again {
    let has_fix = |(_, it): &(usize, &Checked)| it.diagnostics.iter().any(|it| it.fix.is_some());
    let stacks = report.stacks.iter().enumerate().filter(has_fix);
    let stacks: Vec<_> = stacks.map(|(at, _)| files(report, at)).collect();

    let given: BTreeSet<_> = again.paths.iter().collect();
    let mut narrowed = again.clone();
    if again.options.iter().any(|it| it == "--changed")
        && stacks.iter().all(|files| files.iter().any(|it| given.contains(it)))
    {
        let needed: BTreeSet<_> = stacks.iter().flatten().collect();
        narrowed.paths.retain(|it| needed.contains(it));
        if extras.is_some_and(|it| equals_plain_check(report, it)) {
            narrowed.options.retain(|it| it != "--changed" && it != "--new");
        }
    }
    narrowed
}

/// Whether a report about a change has the same fixes as a plain `check` of its stack files.
fn equals_plain_check(report: CheckView, extras: CheckExtras) -> bool {
    // Old findings are counted from the level warning on.
    let hides_nothing = !report.show.info && extras.novelty.is_some_and(|it| it.kept.is_empty());

    // A warning can be info unless a change adds it.
    let mut findings = report.stacks.iter().flat_map(|it| it.diagnostics);
    let fixes_a_warning = findings.any(|it| it.fix.is_some() && it.severity == Severity::Warning);

    // Naming a file that nothing deploys makes the check stricter.
    hides_nothing
        && !fixes_a_warning
        && extras.tools.iter().all(|(_, evidence)| *evidence == DeployEvidence::Deployed)
}

/// The first file of the stack with the most errors, then warnings.
fn worst_stack(report: CheckView) -> Option<String> {
    let badness = |(_, it): &(usize, &Checked)| {
        let mut severities: Vec<_> = it.diagnostics.iter().map(|it| it.severity).collect();
        severities.sort_by(|one, other| other.cmp(one));
        severities
    };
    let (worst, _) = report.stacks.iter().enumerate().rev().max_by_key(badness)?;
    files(report, worst).into_iter().next()
}

/// The files of the first stack that Docker refuses for several keys of Compose.
fn compose_project(report: CheckView) -> Option<Vec<String>> {
    const OF_COMPOSE: [&str; 4] =
        [id::COMPOSE_ONLY_KEY, id::FORBIDDEN_KEY, id::DEPENDS_ON_LONG_FORM, id::ENV_FILE_LONG_FORM];
    let is_refused = |stack: &Checked| {
        let keys = stack.diagnostics.iter().filter(|it| OF_COMPOSE.contains(&it.rule));
        keys.map(|it| 1 + it.related.len()).sum::<usize>() > 1
    };
    Some(files(report, report.stacks.iter().position(is_refused)?))
}

/// Counts the findings with a safe fix, and those with an unsafe one.
fn fixable<'a>(all: impl Iterator<Item = &'a Diagnostic>) -> (usize, usize) {
    all.filter_map(|it| it.fix.as_ref()).fold((0, 0), |(safe, others), it| match it.safety {
        Safety::Safe => (safe + 1, others),
        Safety::Unsafe => (safe, others + 1),
    })
}

impl Again {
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
