//! The commands that `check` suggests above its verdict. They can be pasted into a shell.

use std::collections::BTreeSet;

use swarm_plan_core::plural;

use crate::deploy_tools::command::SuggestedCommand;
use crate::output::check::ListedFinding;
use crate::output::summary::printed;
use crate::output::{CheckReport, CheckScope, ReportedStack, RerunArgs};
use crate::repository::discovery::DeployEvidence;
use crate::rules::framework::diagnostic::{Diagnostic, Safety, Severity};
use crate::rules::{self, id};

/// From this number of errors on, a report offers a way to leave the old ones for later.
const MANY_ERRORS: usize = 3;

/// Returns the closing advice of `check`, such as "Run `swarm-plan check --fix` to fix 2 problems." It always has
/// the commands that apply fixes.
///
/// The commands repeat the user's own arguments, which `options.again` has. Without those, there is no advice.
pub(in crate::output) fn suggested_commands(report: &CheckReport) -> Vec<String> {
    let Some(user_args) = report.options.again else { return Vec::new() };
    let mut commands = Vec::new();
    let mut suggest = |command: String, purpose: &str| {
        commands.push(format!("Run `{command}` {purpose}."));
    };

    // A second command could not read standard input again.
    let reads_stdin = user_args.paths.iter().chain(&user_args.options).any(|it| it == "-");
    if !reads_stdin {
        let compose_files = compose_project(report);
        let needs_conversion = compose_files.is_some();
        if let Some(files) = compose_files {
            let command =
                SuggestedCommand::local("swarm-plan convert").arguments(files).to_string();
            suggest(command, "to write a stack file for Swarm");
        }

        let (safe_fixes, fixes_to_review) = fixable(printed(report).map(ListedFinding::unmasked));
        // In a hook, this names the files, because `--changed` would no longer select them after the commit.
        let args_for_fixes = for_fixes(user_args, report);
        if safe_fixes > 0 {
            suggest(
                args_for_fixes.with(&["--fix"]),
                &format!("to fix {}", plural::format_count(safe_fixes, "problem")),
            );
        }

        let errors = report.findings().filter(|it| it.severity == Severity::Error).count();
        // With many errors in a whole repository, offer a way to leave the old ones for later.
        let has_room = report.options.shows_all || !needs_conversion && safe_fixes == 0;
        if errors >= MANY_ERRORS && user_args.is_of_whole_repository() && has_room {
            suggest(user_args.with(&["--new"]), "to see only problems added since the last commit");
        }

        if fixes_to_review > 0 {
            let problems = if report.options.counts_unsafe_fixes {
                plural::format_count(safe_fixes + fixes_to_review, "problem")
            } else {
                format!("{} of these problems", if safe_fixes > 0 { "more" } else { "some" })
            };
            let purpose = format!("to fix {problems}, then review the changes");
            suggest(args_for_fixes.with(&["--fix", "--unsafe-fixes"]), &purpose);
        }
    }

    if report.options.shows_all
        && let Some(worst) = report.ranked().iter().find(|it| rules::lookup(it.rule).is_some())
    {
        suggest(format!("swarm-plan rules {}", worst.rule), "for an explanation");
    }
    commands
}

/// Returns the command of a hook with the files of the stacks that have a fix, and without the options that then make
/// no difference. After a commit, `--changed` alone would no longer select these stacks.
fn for_fixes(again: &RerunArgs, report: &CheckReport) -> RerunArgs {
    let mut narrowed = again.clone();
    if !again.options.iter().any(|it| it == "--changed") {
        return narrowed;
    }

    let has_fix = |it: &&ReportedStack| it.findings().any(|it| it.unmasked().fix.is_some());
    let files = report.stacks.iter().filter(has_fix).flat_map(ReportedStack::files);
    narrowed.paths = files.collect::<BTreeSet<_>>().into_iter().collect();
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
    const OF_COMPOSE: [&str; 4] =
        [id::COMPOSE_ONLY_KEY, id::FORBIDDEN_KEY, id::DEPENDS_ON_LONG_FORM, id::ENV_FILE_LONG_FORM];
    let is_refused = |stack: &&ReportedStack| {
        let keys = stack.findings().filter(|it| OF_COMPOSE.contains(&it.rule));
        keys.map(|it| 1 + it.unmasked().related.len()).sum::<usize>() > 1
    };
    report.stacks.iter().find(is_refused).map(ReportedStack::files)
}

/// Counts the findings with a safe fix, and those with an unsafe one.
fn fixable<'a>(all: impl Iterator<Item = &'a Diagnostic>) -> (usize, usize) {
    all.filter_map(|it| it.fix.as_ref()).fold((0, 0), |(safe, others), it| match it.safety {
        Safety::Safe => (safe + 1, others),
        Safety::Unsafe => (safe, others + 1),
    })
}

impl RerunArgs {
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
