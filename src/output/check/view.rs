//! The library's way to write the report of `check`. It converts its view and its format to the private ones.

use std::io;
use std::path::Path;

use termcolor::WriteColor;

use crate::output::{
    CheckOptions, CheckReport, ReportFormat, ReportedStack, RerunArgs, StackDescription,
    StackDiagnostics, WIDTH,
};
use crate::rules::framework::diagnostic::Severity;

/// The results and display options that a format needs to write a report.
#[derive(Clone, Copy, Debug)]
pub struct CheckView<'a> {
    pub stacks: &'a [StackDiagnostics<'a>],
    /// The name and inputs of each stack, in the order of `stacks`. Can be empty.
    pub about: &'a [&'a StackDescription],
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
    pub again: Option<&'a RerunArgs>,
}

/// The optional sections of text output.
#[derive(Clone, Copy, Debug, Default)]
pub struct Show {
    /// Whether informational findings are listed.
    pub info: bool,
    /// Whether the number of findings is listed for each stack.
    pub stacks: bool,
}

impl<'a> CheckView<'a> {
    /// Creates a view with the default width and options, and no current directory.
    pub fn of(stacks: &'a [StackDiagnostics<'a>]) -> Self {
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
}

impl<'a> From<CheckView<'a>> for CheckReport<'a> {
    fn from(view: CheckView<'a>) -> Self {
        let CheckView { stacks, about, folder, below, width, whole, least, show, again } = view;
        let stacks = stacks.iter().enumerate();
        let stacks = stacks.map(|(at, it)| {
            let helps = it.diagnostics.iter().map(super::help::parse);
            ReportedStack::of_findings(*it, helps, about.get(at).copied())
        });
        let options = CheckOptions {
            folder,
            below,
            width,
            least: if show.info { Severity::Hint } else { least },
            shows_all: whole,
            shows_each_remedy: whole,
            counts_unsafe_fixes: true,
            shows_stacks: show.stacks,
            again,
        };
        Self::of_findings(stacks.collect(), options)
    }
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
        ReportFormat::from(self).is_document()
    }

    /// Writes a report.
    pub fn write(self, report: CheckView, out: &mut dyn WriteColor) -> io::Result<()> {
        ReportFormat::from(self).print(&report.into(), out)
    }
}

impl From<CheckFormat> for ReportFormat {
    fn from(format: CheckFormat) -> Self {
        match format {
            CheckFormat::Human => Self::Human,
            CheckFormat::Short => Self::Short,
            CheckFormat::Json => Self::Json,
            CheckFormat::Sarif => Self::Sarif,
            CheckFormat::Github => Self::Github,
            CheckFormat::Gitlab => Self::Gitlab,
            CheckFormat::Junit => Self::Junit,
            CheckFormat::Checkstyle => Self::Checkstyle,
            CheckFormat::Markdown => Self::Markdown,
        }
    }
}
