//! The results of `swarm-plan check`, and the formats that write them.

use std::borrow::Cow;
use std::io;
use std::path::Path;

use serde::Serialize;
use swarm_plan_core::source::{SourceId, Span, clean};
use termcolor::WriteColor;

use crate::analysis::not_checked::NotChecked;
use crate::analysis::verdict::{Entry, Policy, Verdict, Weight};
use crate::deploy_tools::Tool;
use crate::output::FindingMetadata;
use crate::output::{ChangeOmissions, Corrections, QuotableFindings};
use crate::output::{
    Checked, WIDTH, checkstyle, from_folder, github, gitlab, human, json, junit, mask,
    pull_request, sarif, short,
};
use crate::repository::discovery::DeployEvidence;
use crate::rules::framework::diagnostic::Severity;

/// The results and display options that a format needs to write a report.
#[derive(Clone, Copy, Debug)]
pub struct CheckView<'a> {
    pub stacks: &'a [Checked<'a>],
    /// The name and inputs of each stack, in the order of `stacks`. Can be empty.
    pub about: &'a [&'a About],
    /// The absolute current directory. Machine-readable formats print paths relative to it. Empty
    /// if it is unknown.
    pub folder: &'a Path,
    /// The current directory relative to the root of its repository, such as `infra/`. Formats that
    /// annotate code prefix paths with it. Empty at the root and outside a repository.
    pub below: &'a str,
    /// The maximum width of text output in columns, or `usize::MAX` for no limit.
    pub width: usize,
    /// Whether text output shows every finding in full, even if a rule has many.
    pub whole: bool,
    /// The lowest severity that text output shows in full. Less severe findings are only counted.
    pub least: Severity,
    /// The optional sections of text output.
    pub show: Show,
    /// The arguments of the running command, for suggesting a command that shows more. `None` if it
    /// has no such options.
    pub again: Option<&'a Again>,
}

/// Inputs of a report that [`CheckView`] has no fields for. That struct is public, so it cannot
/// grow.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CheckExtras<'a> {
    pub verdict: &'a Verdict,
    /// The tool that deploys each stack, and the evidence for the stack.
    pub tools: &'a [(Tool, DeployEvidence)],
    /// The label of each stack.
    pub labels: &'a [&'a str],
    pub not_checked: &'a NotChecked,
    /// The facts about the findings of each stack, in their order.
    pub marks: &'a [&'a [FindingMetadata]],
    /// What the terminal suggests to the owner after the verdict.
    pub corrections: Option<&'a Corrections>,
    /// What the report leaves out, if it lists only the findings that a change adds.
    pub novelty: Option<&'a ChangeOmissions>,
}

/// The optional sections of text output.
#[derive(Clone, Copy, Debug, Default)]
pub struct Show {
    /// Whether informational findings are listed, one per line.
    pub info: bool,
    /// Whether the number of findings is listed for each stack, even if there are many stacks.
    pub stacks: bool,
}

/// The command-line arguments of `swarm-plan check`, as the user typed them.
#[derive(Clone, Debug, Default)]
pub struct Again {
    pub options: Vec<String>,
    pub paths: Vec<String>,
}

impl<'a> CheckView<'a> {
    /// Creates a view with the default width and options, and no current directory.
    pub fn of(stacks: &'a [Checked<'a>]) -> Self {
        Self {
            stacks,
            about: &[],
            folder: Path::new(""),
            below: "",
            width: WIDTH,
            whole: false,
            least: Severity::Hint,
            show: Show::default(),
            again: None,
        }
    }

    /// Returns the verdict of `check` with its default options, for findings that a user of the library supplies.
    pub(super) fn default_verdict(self) -> Verdict {
        let findings = self.stacks.iter().flat_map(|it| it.diagnostics);
        let entries = findings.map(|it| Entry {
            stack: String::new(),
            rule: Some(it.rule),
            weight: Weight::of_supplied(it),
        });
        Verdict::of(&entries.collect::<Vec<_>>(), Policy::of_check(Severity::Error))
    }

    /// Returns the path of the file that contains a span, for machine-readable formats.
    pub(super) fn path(self, stack: &'a Checked, span: Span) -> Cow<'a, str> {
        self.name(stack, span.source)
    }

    /// Like `path`, but relative to the root of the repository, unless the path is absolute.
    pub(super) fn path_in_repository(self, stack: &'a Checked, span: Span) -> Cow<'a, str> {
        let path = self.path(stack, span);
        if self.below.is_empty() || path.starts_with('/') {
            return path;
        }
        let joined = clean(Path::new(&format!("{}{path}", self.below)));
        Cow::Owned(joined.to_string_lossy().replace('\\', "/"))
    }

    /// Returns the path of a file with `/` as the separator, relative to the current directory if
    /// the file is under it.
    pub(super) fn name(self, stack: &'a Checked, source: SourceId) -> Cow<'a, str> {
        from_folder(self.folder, &stack.sources.get(source).name)
    }
}

/// The name and the inputs of a stack. Paths are in the form that the user sees.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct About {
    pub name: String,
    /// The stack files, in the order in which Docker merges them.
    pub files: Vec<String>,
    /// Files with `NAME=value` lines for its variables.
    pub env_files: Vec<String>,
    /// Variables that get their values during the deploy.
    pub given: Vec<String>,
    /// The location of its deploy command, such as `deployed by Makefile:12`.
    pub from: String,
}

/// The output format of `check`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckFormat {
    Human,
    Short,
    Json,
    Sarif,
    Github,
    Gitlab,
    Junit,
    Checkstyle,
    /// A comment for a pull request.
    Markdown,
}

impl CheckFormat {
    /// Every format.
    pub const ALL: &[Self] = &[
        Self::Human,
        Self::Short,
        Self::Json,
        Self::Sarif,
        Self::Github,
        Self::Gitlab,
        Self::Junit,
        Self::Checkstyle,
        Self::Markdown,
    ];

    /// Returns whether the format writes a document even if there are no findings.
    pub fn is_document(self) -> bool {
        !matches!(self, Self::Human | Self::Short | Self::Github)
    }

    /// Returns which messages a report can show.
    pub(crate) fn quoted(self, report: CheckView) -> QuotableFindings {
        if self == Self::Human { QuotableFindings::of(report) } else { QuotableFindings::All }
    }

    /// Writes a report.
    pub fn write(self, report: CheckView, out: &mut dyn WriteColor) -> io::Result<()> {
        self.write_with(report, None, out)
    }

    /// Like [`Self::write`], but includes the deploy tools and the checks that were not made.
    pub(crate) fn write_with(
        self,
        report: CheckView,
        extras: Option<CheckExtras>,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let nothing = NotChecked::default();
        let gaps = extras.map_or(&nothing, |it| it.not_checked);
        let masked: Vec<_> = report.stacks.iter().map(mask::findings).collect();
        let stacks: Vec<_> = report
            .stacks
            .iter()
            .zip(&masked)
            .map(|(it, masked)| it.masked(masked.as_ref()))
            .collect();
        let report = CheckView { stacks: &stacks, ..report };

        match self {
            Self::Human => human::write(report, extras, gaps, out),
            Self::Short => short::write(report, extras, out),
            Self::Json => json::write(report, extras, out),
            Self::Sarif => sarif::write(report, out),
            Self::Github => github::write(report, extras, out),
            Self::Gitlab => gitlab::write(report, out),
            Self::Junit => junit::write(report, out),
            Self::Checkstyle => checkstyle::write(report, out),
            Self::Markdown => pull_request::write(report, extras, gaps, out),
        }
    }
}
