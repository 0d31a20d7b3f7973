//! The end of the report of `check` and the hook: one closing paragraph, and the verdict.
//!
//! Start with `CheckSummary::of`. `change` words the verdict of `check --new`, and each other file supplies one kind
//! of sentence.

mod change;
mod commands;
mod corrections;
mod counts;
mod highlights;

pub(crate) use change::{ChangeOmissions, OldFailure};
pub(super) use commands::next_steps;
pub(crate) use corrections::Corrections;
pub(super) use counts::{existing_findings, finding_counts};

use indexmap::IndexSet;
use rustc_hash::FxHashSet;
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::analysis::gaps::{GapKind, GapWeight, Gaps};
use swarm_plan_lint::analysis::verdict::{FailureReason, Objection};
use swarm_plan_lint::behavior::stack_labels::StackList;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::is_doubt;

use crate::output::change_gaps::ChangeGaps;
use crate::output::check::ListedFinding;
use crate::output::gaps::STACKS_BEYOND_LIMIT;
use crate::output::{CheckReport, CheckScope, ReportedStack, StatusSymbol, gaps};
use crate::review::mask::masked;
use crate::review::text::join_abbreviated;

/// The verdict of `check`, and the sentences above it. The texts are not escaped.
pub(super) struct CheckSummary {
    pub status: StatusSymbol,
    pub verdict: String,
    pub sentences: Vec<String>,
    /// The sentence that says how to get a skipped stack checked.
    pub advice: Option<String>,
}

impl CheckSummary {
    /// Returns the verdict of `check` and the sentences above it. The next steps are left to [`next_steps`].
    /// `reported_variables` are the variables whose passwords a printed finding already reports.
    pub(super) fn of(report: &CheckReport, reported_variables: &FxHashSet<&str>) -> Self {
        // Gaps are the inputs that were not checked, and doubts are the changes whose effect is not known.
        let nothing = Gaps::default();
        let gaps = report.gaps.as_ref().unwrap_or(&nothing);
        let mut doubts = doubts(report);

        let mut advice = None;
        let (mut verdict, mut sentences) = match report.scope {
            // `check --new` lists only the findings that a change adds.
            CheckScope::Change(omissions) => omissions.summary(report, gaps, &mut doubts),
            // A run without stacks, as when `--changed` selects none, is worded like a change that adds nothing.
            // A report without `gaps` is only a list of findings, and knows nothing about a change.
            _ if report.stacks.is_empty() && report.gaps.is_some() => {
                ChangeOmissions::default().summary(report, gaps, &mut doubts)
            }
            _ => {
                advice = advice_for_gaps(report, gaps);
                (verdict_on_all(report, &doubts), closing_on_all(report, gaps, reported_variables))
            }
        };
        sentences.extend(doubts.sentences(report.options.shows_all));

        if report.verdict.reason() == Some(&FailureReason::Objection(Objection::UnreadableInput)) {
            verdict = format!("some inputs could not be read or fixed; {verdict}");
        }
        Self { status: report.verdict.status().into(), verdict, sentences, advice }
    }
}

/// Returns the findings that the report prints, rather than only counts.
fn printed<'a>(report: &'a CheckReport) -> impl Iterator<Item = ListedFinding<'a>> + Clone {
    let least = report.options.least;
    report.findings().filter(move |it| it.severity >= least)
}

/// Returns `, and --fail-on is LEVEL` if the command fails without an error, or else an empty string.
fn threshold(report: &CheckReport) -> String {
    match report.verdict.reason() {
        Some(FailureReason::Threshold(level))
            if report.findings().all(|it| it.severity < Severity::Error) =>
        {
            format!(", and --fail-on is {level}")
        }
        _ => String::new(),
    }
}

/// Returns the last line of `check` without `--new`, such as `2 errors in stack.yml; Docker will reject the stack`.
fn verdict_on_all(report: &CheckReport, doubts: &ChangeGaps) -> String {
    let counts = finding_counts(printed(report).map(|it| it.severity));
    // Findings below the shown level are counted as suggestions. Those about a change with an unknown effect are
    // counted among the `doubts` instead.
    let unprinted = report.findings().filter(|it| it.severity < report.options.least);
    let suggestions = unprinted.filter(|it| !is_doubt(it.rule, it.severity)).count();

    let problems = match (counts.is_empty(), suggestions) {
        (false, _) => &counts,
        (true, 0) => "no problems found",
        (true, _) => "no errors or warnings",
    };
    let mut verdict =
        format!("{problems} in {}{}", describe_checked_stacks(report), threshold(report));
    // Only a verdict that passes points to the hidden suggestions. One that fails is about its problems.
    if suggestions > 0 && !report.verdict.fails() {
        verdict = format!("{verdict} ({}: --show info)", format_count(suggestions, "suggestion"));
    }
    [verdict]
        .into_iter()
        .chain(rejections(report))
        .chain(doubts.count().or_else(|| unchecked_stacks(report)))
        .collect::<Vec<_>>()
        .join("; ")
}

/// Returns the part of the verdict that counts the stacks which were not checked.
fn unchecked_stacks(report: &CheckReport) -> Option<String> {
    let gaps = report.gaps.as_ref()?;
    match gaps.stacks().count() {
        _ if gaps.has_stacks_beyond_limit() => Some(STACKS_BEYOND_LIMIT.to_owned()),
        0 => None,
        1 => Some("1 more stack was not checked".to_owned()),
        many => Some(format!("{many} more stacks were not checked")),
    }
}

/// Returns the part of the verdict that names the stacks which Docker rejects, or else those which it might reject.
fn rejections(report: &CheckReport) -> Option<String> {
    let is_certain = |it: &ListedFinding| it.is_rejection();
    let is_possible =
        |it: &ListedFinding| it.severity == Severity::Warning && it.is_doubted_rejection();

    let certain = stacks_with(report, is_certain).map(|it| format!("Docker will reject {it}"));
    certain.or_else(|| {
        let stacks = stacks_with(report, is_possible)?;
        Some(format!("Docker might reject {stacks}"))
    })
}

/// Names the stacks that have a finding for which `is_wanted` holds.
fn stacks_with(report: &CheckReport, is_wanted: impl Fn(&ListedFinding) -> bool) -> Option<String> {
    let labels: IndexSet<_> = report
        .findings()
        .filter(is_wanted)
        .flat_map(|it| &it.unmasked().stage.listing.labels)
        .collect();
    match (labels.len(), report.stacks.len()) {
        (0, _) => None,
        (_, 1) => Some("the stack".to_owned()),
        _ => Some(StackList::of(labels).for_verdict()),
    }
}

/// Returns the paragraph above the verdict of `check` without `--new`: what was suppressed, what deserves a mention
/// although no printed finding has it, and the `gaps`, which are the things that were not checked.
fn closing_on_all(
    report: &CheckReport,
    gaps: &Gaps,
    reported_variables: &FxHashSet<&str>,
) -> Vec<String> {
    let mut sentences = Vec::from_iter(suppressed(report));
    sentences.extend(highlights::sentence(report, reported_variables));
    sentences.extend(dead_workers(report));
    if !report.saved_passwords.is_empty() {
        let folders = join_abbreviated(&report.saved_passwords);
        sentences.push(format!("Delete the saved passwords in {folders} once you have used them, or `COPY . .` puts them into an image."));
    }

    // With `-v`, a table has every gap.
    if !report.options.shows_all {
        // The limits are gaps such as the external secrets that an offline run cannot look up. `--changed` would repeat
        // them at every commit, so it only names the inputs that could not be read.
        let mut limits =
            if matches!(report.scope, CheckScope::All) { gaps.clone() } else { Gaps::default() };
        // Every report would name the images, which teaches people to skip this paragraph.
        limits.remove(GapKind::Images);
        sentences.extend(gaps::summary(gaps, &limits));
    }
    sentences
}

/// Says how to get a skipped stack checked.
fn advice_for_gaps(report: &CheckReport, gaps: &Gaps) -> Option<String> {
    // A report suggests `swarm-plan add` once, and an error matters more than a file that was not checked.
    if report.corrections.listing.is_some() {
        return None;
    }
    gaps::advice_for_files(gaps, GapWeight::Usual).or_else(|| gaps::advice_for_commands(gaps))
}

/// Names the workers that are down. If Swarm has replaced their tasks, no finding does.
fn dead_workers(report: &CheckReport) -> Option<String> {
    let deploys = report.stacks.iter().filter_map(|it| it.deploy);
    let names: IndexSet<&String> = deploys.flat_map(|it| it.dead_workers).collect();
    match Vec::from_iter(names).as_slice() {
        [] => None,
        [name] => Some(format!("The worker {name} is down.")),
        names => Some(format!("The workers {} are down.", join_abbreviated(names))),
    }
}

/// Collects the changed inputs that were not understood.
fn doubts(report: &CheckReport) -> ChangeGaps {
    let mut doubts = ChangeGaps::default();
    for finding in report.findings().filter(|it| is_doubt(it.rule, it.severity)) {
        let stack = finding.stack.masked();
        let cause = finding.unmasked().change_gap().map_paths(|it| masked(&stack, it));
        let help = finding.masked().typed_help().first_in_one_line();
        doubts.add(&cause, Some(finding.rule), &finding.masked().message, help.as_deref());
    }
    doubts
}

/// Counts the findings that ignore comments and the baseline suppress.
fn suppressed(report: &CheckReport) -> Option<String> {
    let stacks = || report.stacks.iter().map(ReportedStack::unmasked);
    let ignored = match stacks().map(|it| it.silenced.len()).sum::<usize>() {
        0 => None,
        1 => Some("1 finding is ignored by a comment.".to_owned()),
        many => Some(format!("{many} findings are ignored by comments.")),
    };
    let accepted = match stacks().map(|it| it.accepted).sum::<usize>() {
        0 => None,
        1 => Some("1 finding is already in the baseline.".to_owned()),
        many => Some(format!("{many} findings are already in the baseline.")),
    };
    ignored.into_iter().chain(accepted).reduce(|all, it| format!("{all} {it}"))
}

/// Says what the verdict of `check` is about, as in `no problems found in stack.yml`. Names the files if there is one
/// stack, and otherwise counts the stacks. `2 of 5 stacks` means that the other three have no findings to show.
fn describe_checked_stacks(report: &CheckReport) -> String {
    let [stack] = &report.stacks[..] else {
        // An error in a shared file is listed once, but it breaks all stacks with its labels.
        let errors = report.findings().filter(|it| it.severity == Severity::Error);
        let broken: IndexSet<_> =
            errors.flat_map(|it| &it.unmasked().stage.listing.labels).collect();
        let has_findings = |stack: &&ReportedStack| {
            stack.findings().any(|it| it.severity >= report.options.least)
                || broken.contains(&stack.label())
        };
        let affected = report.stacks.iter().filter(has_findings).count();
        let all = format_count(report.stacks.len(), "stack");
        let is_partial = affected > 0 && affected < report.stacks.len();
        return if is_partial { format!("{affected} of {all}") } else { all };
    };

    // Name the stack files, unless a finding is elsewhere, as in the inventory, an env file or a config. Then name the
    // files that have findings instead.
    let mut files = stack.files();
    let with_findings: IndexSet<_> = printed(report).map(|it| it.file().to_owned()).collect();
    if with_findings.iter().any(|it| !files.contains(it)) {
        files = with_findings.into_iter().collect();
    }

    let files = files.iter().map(|it| match it.as_str() {
        "-" | "<stdin>" => "standard input",
        name => name,
    });
    join_abbreviated(&files.collect::<Vec<_>>())
}
