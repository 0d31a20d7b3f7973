//! What a run of `swarm-plan check` found, in each format.

use std::borrow::Cow;
use std::io;
use std::path::Path;

use serde::Serialize;
use termcolor::WriteColor;

use crate::diagnostic::Severity;
use crate::not_checked::NotChecked;
use crate::output::{
    Checked, WIDTH, checkstyle, from_folder, github, gitlab, human, json, junit, mask, not_checked,
    pull_request, sarif, short,
};
use crate::source::{SourceId, Span, clean};
use crate::tools::Tool;

/// What a run of `swarm-plan check` gives a format to show.
#[derive(Clone, Copy, Debug)]
pub struct CheckView<'a> {
    pub stacks: &'a [Checked<'a>],
    /// What there is to say of each stack itself, in the same order; empty where there is nothing.
    pub about: &'a [&'a About],
    /// The current folder, absolute: machines are told paths from here. Empty where there is none.
    pub folder: &'a Path,
    /// The current folder as seen from the top of its repository, such as `infra/`: where a finding is
    /// shown beside the code, paths start there. Empty at the top, and outside of a repository.
    pub below: &'a str,
    /// How many columns a line for people may have; `usize::MAX` where no terminal limits it.
    pub width: usize,
    /// Whether people are told every finding in full, however many there are of a kind.
    pub whole: bool,
    /// The mildest severity that people are told in full; of milder findings they are told the number.
    pub least: Severity,
    /// What people are told besides.
    pub show: Show,
    /// The command that is running, for the commands that people are offered; none where it has no
    /// options to see more.
    pub again: Option<&'a Again>,
}

/// What the command knows beyond a [`CheckView`], which programs build and which cannot grow.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CheckExtras<'a> {
    /// The tool that deploys each stack.
    pub tools: &'a [Tool],
    pub not_checked: &'a NotChecked,
}

/// What people are told of the findings beyond the default.
#[derive(Clone, Copy, Debug, Default)]
pub struct Show {
    /// The findings that are only worth knowing, each in a line.
    pub info: bool,
    /// How many findings each stack has, however many stacks there are.
    pub stacks: bool,
}

/// The words of a `swarm-plan check`, as they were typed.
#[derive(Clone, Debug, Default)]
pub struct Again {
    pub options: Vec<String>,
    pub paths: Vec<String>,
}

impl<'a> CheckView<'a> {
    /// A report in no folder, in lines of the usual width.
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

    /// The path of the file that a span is in, for machines.
    pub(super) fn path(self, stack: &'a Checked, span: Span) -> Cow<'a, str> {
        self.name(stack, span.source)
    }

    /// The same, from the top of the repository where the file lies below.
    pub(super) fn path_in_repository(self, stack: &'a Checked, span: Span) -> Cow<'a, str> {
        let path = self.path(stack, span);
        if self.below.is_empty() || path.starts_with('/') {
            return path;
        }
        let joined = clean(Path::new(&format!("{}{path}", self.below)));
        Cow::Owned(joined.to_string_lossy().replace('\\', "/"))
    }

    /// The path of a file, for machines: from the current folder where it lies below, with `/`.
    pub(super) fn name(self, stack: &'a Checked, source: SourceId) -> Cow<'a, str> {
        from_folder(self.folder, &stack.sources.get(source).name)
    }
}

/// The name and the inputs of a stack. Paths are in the form that the user sees.
#[derive(Clone, Debug, Default, Serialize)]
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

/// How findings are written.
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
    /// For the comment on a pull request.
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

    /// Whether the report is a document, which is there even when nothing was found.
    pub fn is_document(self) -> bool {
        !matches!(self, Self::Human | Self::Short | Self::Github)
    }

    /// Whether a report only says how often each rule found something, and shows no text of the stacks.
    pub(crate) fn sums_up(self, report: CheckView) -> bool {
        self == Self::Human && human::sums_up(report)
    }

    /// Writes a report.
    pub fn write(self, report: CheckView, out: &mut dyn WriteColor) -> io::Result<()> {
        self.write_with(report, None, out)
    }

    /// Writes a report with what only the command knows.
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
            Self::Human => {
                human::write(report, out)?;
                not_checked::human(gaps, report.width, out)
            }
            Self::Short => short::write(report, out),
            Self::Json => json::write(report, extras, out),
            Self::Sarif => sarif::write(report, out),
            Self::Github => github::write(report, out),
            Self::Gitlab => gitlab::write(report, out),
            Self::Junit => junit::write(report, out),
            Self::Checkstyle => checkstyle::write(report, out),
            Self::Markdown => pull_request::write(report, gaps, out),
        }
    }
}
