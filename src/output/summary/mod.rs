//! The end of a report: the verdict of `check` and the hook with the lines below it.

mod change;
mod commands;
mod counts;

pub(crate) use change::{ChangeOmissions, OldFailure};
pub(super) use counts::{existing_findings, finding_counts};

use std::io;

use indexmap::IndexSet;
use swarm_plan_core::plural::count;
use termcolor::WriteColor;

use crate::analysis::verdict::{Objection, Reason};
use crate::output::human::files;
use crate::output::style::Style;
use crate::output::text::{few, prose_width, wrap_to};
use crate::output::views::status_findings::located;
use crate::output::{CheckExtras, CheckView, Checked, Sign, escaped};
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::id;

/// The maximum number of hidden findings of one rule that are named below the verdict.
pub(crate) const MAX_HIGHLIGHTS: usize = 3;

/// Whether a finding is named even if its severity is hidden, because "no problems found" alone would mislead.
pub(crate) fn is_highlighted(finding: &Diagnostic) -> bool {
    finding.severity == Severity::Info
        && [id::SECRET_FROM_VARIABLE, id::REQUIRED_PORT_CLOSED, id::COMPOSE_OUTPUT_REFUSED]
            .contains(&finding.rule)
}

/// The verdict of `check`, and the sentences below it. The texts are not escaped.
pub(super) struct CheckSummary {
    pub status: Sign,
    pub verdict: String,
    pub details: Vec<String>,
}

impl CheckSummary {
    /// Summarizes a report, without tips about the command line.
    pub(super) fn of(report: CheckView, extras: Option<CheckExtras>) -> Self {
        let decided = extras.map_or_else(|| report.default_verdict(), |it| it.verdict.clone());
        let (mut verdict, details) = match extras {
            Some(extras @ CheckExtras { novelty: Some(novelty), .. }) => {
                novelty.summary(report, extras)
            }
            Some(extras) if report.stacks.is_empty() => {
                ChangeOmissions::default().summary(report, extras)
            }
            _ => Self::of_all_findings(report, extras),
        };

        match decided.reason() {
            Some(Reason::Threshold(level)) if severities(report).all(|it| it < Severity::Error) => {
                verdict = format!("{verdict}, and --fail-on is {level}");
            }
            Some(Reason::Objection(Objection::UnreadableInput)) => {
                verdict = format!("some inputs could not be read or fixed; {verdict}");
            }
            _ => {}
        }
        Self { status: decided.status().into(), verdict, details }
    }

    /// Returns the text of the verdict, and the sentences below it.
    fn of_all_findings(report: CheckView, extras: Option<CheckExtras>) -> (String, Vec<String>) {
        let listed = || severities(report).filter(|it| is_listed(*it, report));
        let worst = listed().max();
        let highlights = highlights(report);
        let mut verdict = match worst {
            None if !highlights.is_empty()
                && severities(report).all(|it| it < Severity::Warning) =>
            {
                format!("no errors or warnings in {}", scope(report))
            }
            None => format!("no problems found in {}", scope(report)),
            Some(_) => format!("{} in {}", finding_counts(listed()), scope(report)),
        };

        let mut details = Vec::new();
        match change::doubts(report, extras) {
            Some(doubts) if worst.is_none() => {
                verdict = format!("{verdict}, but {doubts}");
            }
            Some(doubts) => details.push(format!("Also, {doubts}.")),
            None => {}
        }
        details.extend(suppressed(report));
        details.extend(highlights);
        (verdict, details)
    }

    /// Adds what a terminal report has left out, and what to run next.
    pub(super) fn add_tips(
        &mut self,
        report: CheckView,
        extras: Option<CheckExtras>,
        is_shortened: bool,
    ) {
        if extras.is_none_or(|it| it.novelty.is_none()) {
            self.details.extend(hidden_findings(report));
        }
        if is_shortened && report.stacks.len() == 1 {
            self.details.push("Use --show all to see every finding in full.".to_owned());
        }
        if let Some(corrections) = extras.and_then(|it| it.corrections) {
            self.details.extend(corrections.sentences());
        }

        let limit = if report.whole { usize::MAX } else { 1 };
        self.details
            .extend(commands::suggestions(report, extras, is_shortened).into_iter().take(limit));
    }

    /// Writes the summary for a terminal of `width` columns.
    pub(super) fn write(&self, width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
        let wrap = |text: &str, indent| wrap_to(&escaped(text), 2, indent, prose_width(width));
        self.status.write(out)?;
        write!(out, " ")?;
        Style::Strong.write_line(&wrap(&self.verdict, 2), out)?;
        self.details
            .iter()
            .try_for_each(|it| Style::Prose.write_line(&format!("  {}", wrap(it, 4)), out))
    }
}

fn severities(report: CheckView<'_>) -> impl Iterator<Item = Severity> {
    report.stacks.iter().flat_map(|it| it.diagnostics).map(|it| it.severity)
}

/// Whether findings of this severity are printed, rather than only counted.
pub(super) fn is_listed(severity: Severity, report: CheckView) -> bool {
    severity >= report.least || report.show.info
}

/// Counts the findings that ignore comments and the baseline suppress.
fn suppressed(report: CheckView) -> impl Iterator<Item = String> {
    let ignored = match report.stacks.iter().map(|it| it.silenced.len()).sum::<usize>() {
        0 => None,
        1 => Some("1 finding is ignored by a comment.".to_owned()),
        many => Some(format!("{many} findings are ignored by comments.")),
    };
    let accepted = match report.stacks.iter().map(|it| it.accepted).sum::<usize>() {
        0 => None,
        1 => Some("1 finding is already in the baseline.".to_owned()),
        many => Some(format!("{many} findings are already in the baseline.")),
    };
    ignored.into_iter().chain(accepted)
}

/// Returns a line for each of the first hidden findings that are [highlighted](is_highlighted).
fn highlights(report: CheckView) -> Vec<String> {
    let all =
        report.stacks.iter().flat_map(|stack| stack.diagnostics.iter().map(move |it| (stack, it)));
    let hidden = all.filter(|(_, it)| is_highlighted(it) && !is_listed(it.severity, report));

    // Take the first few of each rule, so that many secrets cannot crowd out a possible rejection.
    let mut rules = Vec::new();
    let mut messages = IndexSet::new();
    let mut lines = Vec::new();
    for (stack, finding) in hidden {
        if rules.iter().filter(|it| **it == finding.rule).count() < MAX_HIGHLIGHTS {
            rules.push(finding.rule);
            if messages.insert(&finding.message) {
                lines.push(format!("info: {}", located(finding, stack.sources)));
            }
        }
    }
    lines
}

/// Counts the findings below the reported severity, and says how to see them.
fn hidden_findings(report: CheckView) -> Option<String> {
    let named = highlights(report).len();
    let more = if named > 0 { " more" } else { "" };
    match severities(report).filter(|it| !is_listed(*it, report)).count() - named {
        0 => (named > 0).then(|| "Use --show info to see the suggested fix.".to_owned()),
        1 => Some(format!("1{more} info-level finding is hidden. Use --show info to list it.")),
        many => Some(format!(
            "{many}{more} info-level findings are hidden. Use --show info to list them."
        )),
    }
}

/// Names the files if there is one stack. Otherwise counts the stacks, as in `2 of 5 stacks`.
fn scope(report: CheckView) -> String {
    let is_shown = |it: &Diagnostic| is_listed(it.severity, report);
    let [stack] = report.stacks else {
        let has_findings = |it: &&Checked| it.diagnostics.iter().any(is_shown);
        let affected = report.stacks.iter().filter(has_findings).count();
        let all = count(report.stacks.len(), "stack");
        let is_partial = affected > 0 && affected < report.stacks.len();
        return if is_partial { format!("{affected} of {all}") } else { all };
    };

    let mut files = files(report, 0);
    // The findings can be in the inventory, an env file or a config.
    let shown = stack.diagnostics.iter().filter(|it| is_shown(it));
    let with_findings: IndexSet<_> =
        shown.map(|it| &stack.sources.get(it.span.source).name).collect();
    if with_findings.iter().any(|it| !files.contains(it)) {
        files = with_findings.into_iter().cloned().collect();
    }

    let files = files.iter().map(|it| match it.as_str() {
        "-" | "<stdin>" => "standard input",
        name => name,
    });
    few(&files.collect::<Vec<_>>())
}

/// What the owner of a repository might know better than a report does.
#[derive(Clone, Debug, Default)]
pub(crate) struct Corrections {
    /// The labels of the stacks that no command names.
    pub guessed: Vec<String>,
    /// Whether Docker refuses a stack whose deploy was not read, and so might render it.
    pub suggests_rendering: bool,
    /// Whether a file is missing that would be unknown if Git ignored it.
    pub suggests_ignoring: bool,
}

impl Corrections {
    /// Says what was inferred, and how to correct it.
    fn sentences(&self) -> Vec<String> {
        const RENDERING: &str = "If your deploy edits the files first, set `placeholders` or `rewritten-by` in swarm-plan.toml.";
        const IGNORING: &str =
            "If a missing file exists only where you deploy, add it to .gitignore.";

        let mut sentences = Vec::new();
        if !self.guessed.is_empty() {
            let names: Vec<_> = self.guessed.iter().map(|it| format!("`{it}`")).collect();
            let list = few(&names);
            sentences.push(match names.len() {
1 => format!("The stack name {list} was inferred from a file path, because no deploy script mentions it. To correct the name or its files, run `swarm-plan init`."),
_ => format!("The stack names {list} were inferred from file paths, because no deploy script mentions them. To correct the names or their files, run `swarm-plan init`."),
});
        }
        sentences.extend(self.suggests_rendering.then(|| RENDERING.to_owned()));
        sentences.extend(self.suggests_ignoring.then(|| IGNORING.to_owned()));
        sentences
    }
}
