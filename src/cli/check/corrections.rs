//! Decides which corrections a report suggests to the owner of a repository.

use std::cell::LazyCell;
use std::cmp::Reverse;

use swarm_plan_lint::masking::mask::stream;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::{self, id};
use swarm_plan_project::deploy::full_path;
use swarm_plan_project::deploy::supplied::{SuppliedInput, is_misplaced};
use swarm_plan_project::repository::discovery::DeployEvidence;
use swarm_plan_project::repository::disk::regular_files;

use crate::cli::args::GlobalArgs;
use crate::cli::check::arguments::{Arguments, CheckSection};
use crate::cli::check::checked_stack::CheckedStack;
use crate::cli::check::wrong_guess;
use crate::output::Corrections;

/// Decides which hints about the settings the report should end with, in case we have misunderstood how the `checked`
/// stacks are deployed.
///
/// - `listing` is a `swarm-plan add` command that declares an input which the deploy may supply, such as a file.
/// - `raising` is one that states the deploy tool, without which some errors are only warnings.
/// - `guessed_file` may have been mistaken for a stack, and is offered for `swarm-plan remove`.
/// - `guessed` has the stacks whose files discovery has guessed.
/// - `suggests_ignoring` is for a missing file that may exist only where the deploy runs.
/// - `suggests_rendering` is for a line that Docker rejects, but may be a template, such as `replicas: <count>`.
pub(super) fn suggest(
    checked: &[CheckedStack],
    args: &Arguments,
    global: &GlobalArgs,
) -> Corrections {
    // The guesses are only listed in the full report, and not if `-s` names the stack. A hook would repeat them at
    // every commit.
    let shows_guesses = args.shows(CheckSection::All, global)
        && !args.is_about_change()
        && args.stack.name.is_none();
    // With a single file, there was nothing to choose from.
    let is_lone_file = matches!(checked, [only] if only.about.files.len() == 1);

    let listings = checked.iter().filter_map(|it| listing(it, args));
    let worst = listings.min_by_key(|it| Reverse(it.severity));
    let listing = worst.map(|it| (it.input, it.command));
    let guessed_file = wrong_guess::likeliest(checked, args);
    let raising = checked.iter().find_map(|it| raising(it, args));
    let mut corrections = Corrections { listing, raising, guessed_file, ..Corrections::default() };
    for stack in checked {
        let questions = stack.open_questions;
        if shows_guesses && questions.is_guessed && !is_lone_file {
            corrections.guessed.push(stack.report.label.clone());
        }
        // The other two hints answer an error with which Docker refuses the files. A typo gets neither, because its
        // remedy is to correct the file.
        for finding in stack.diagnostics.iter().filter(|it| is_repairable_refusal(it)) {
            if [id::MISSING_FILE, id::ENV_FILE_MISSING].contains(&finding.rule) {
                // The hint only helps if the files that Git ignores count as unknown for this stack.
                corrections.suggests_ignoring |= questions.may_have_ignored_files;
            } else {
                let source = &stack.report.sources.get(finding.span.source);
                let line = || source.text.lines().nth(source.line_of(finding.span.start()));
                // If a command deploys these files although Docker rejects them, it probably has a step that we could
                // not follow. Without a command, the line itself must look like a template.
                corrections.suggests_rendering |= questions.may_be_rendered
                    && (stack.evidence == DeployEvidence::Deployed
                        || line().is_some_and(looks_like_template));
            }
        }
    }
    corrections
}

/// Returns the `swarm-plan add` command that makes errors of a stack's warnings, if only a doubt has lowered them.
fn raising(stack: &CheckedStack, args: &Arguments) -> Option<String> {
    let command = stack.correctable.as_ref()?.command_to_raise(stack.older_findings(args))?;
    Some(command.to_string())
}

/// A suggestion to tell `swarm-plan add` that the deploy supplies something that a finding misses.
struct SuggestedListing {
    /// The severity of that finding.
    severity: Severity,
    input: SuppliedInput,
    command: String,
}

/// Returns the `swarm-plan add` command for the worst finding of a stack that it might resolve. For example, a missing
/// `certs/key.pem` is no error once the owner says that the deploy supplies it.
fn listing(stack: &CheckedStack, args: &Arguments) -> Option<SuggestedListing> {
    let deploy = stack.correctable.as_ref()?;
    let sources = &stack.report.sources;
    let tracked_files = LazyCell::new(|| regular_files(&deploy.source.root));

    // `add` does not excuse a file that the repository has at another path, and writes no path that has a secret.
    let has_wrong_path = |finding: &Finding| {
        let text = &sources.get(finding.span.source).text;
        let written = text.get(finding.span.range()).unwrap_or_default().trim_matches(['"', '\'']);
        let path = deploy.directory().unwrap_or_default().join(written);
        is_misplaced(&full_path(&path), &deploy.source.root, &tracked_files)
    };
    let has_secret_path = |finding: &Finding| {
        let mut shown = stack.diagnostics.iter().filter(|it| it.span == finding.span);
        shown.any(|it| stream::would_hide(&it.message))
    };

    let resolvable = stack.older_findings(args).filter_map(|finding| {
        let input =
            SuppliedInput::that_resolves(finding, sources).filter(|it| it.is_open_for(deploy))?;
        let is_refused_by_add =
            input == SuppliedInput::File && (has_wrong_path(finding) || has_secret_path(finding));
        (!is_refused_by_add).then_some((finding.severity, input))
    });
    let (severity, input) = resolvable.min_by_key(|(severity, _)| Reverse(*severity))?;
    Some(SuggestedListing { severity, input, command: input.add_command(deploy).to_string() })
}

/// Whether a line has a placeholder, such as `{{ tag }}`, `<tag>`, `@tag@` or `IMAGE_TAG`.
fn looks_like_template(line: &str) -> bool {
    const DELIMITERS: [(&str, &str); 8] = [
        ("{{", "}}"),
        ("#{", "}"),
        ("$(", ")"),
        ("[[", "]]"),
        ("<", ">"),
        ("%", "%"),
        ("@", "@"),
        ("__", "__"),
    ];
    let is_delimited = |(open, close): &(&str, &str)| {
        line.split_once(open).is_some_and(|(_, rest)| rest.contains(close))
    };

    // Skip the key before a value: that of `DB_HOST: db` is not a placeholder.
    let value = line.split_once(": ").map_or(line, |(_, value)| value);
    let is_uppercase_marker =
        |word: &str| word.len() > 2 && word.chars().all(|it| it.is_ascii_uppercase() || it == '_');
    // The variable `${TAG}` does not match, because its word keeps the `${`. A trailing `}` can close a YAML mapping.
    DELIMITERS.iter().any(is_delimited)
        || value
            .split([' ', ':', '/', ',', '[', ']', '"', '\''])
            .map(|it| it.trim_end_matches('}'))
            .any(is_uppercase_marker)
}

/// Whether Docker refuses the file as it is, for another reason than a typo.
fn is_repairable_refusal(finding: &Finding) -> bool {
    finding.severity >= Severity::Warning
        && rules::is_refusal(finding.rule, Severity::Error)
        && !finding.has_spelling_fix()
}
