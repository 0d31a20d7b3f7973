//! The library's way to write the report of `check`. It converts its view and its format to the private ones.

use std::path::Path;

use clap::ValueEnum;
use swarm_plan_lint::rules::framework::diagnostic::Severity;

use crate::output::{CheckOptions, WIDTH};
use crate::review::stack_diagnostics::StackDiagnostics;

/// The results and display options that a format needs to write a report.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct CheckView<'a> {
    pub stacks: &'a [StackDiagnostics<'a>],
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
    /// Whether text output lists the number of findings for each stack.
    pub shows_stacks: bool,
}

impl<'a> CheckView<'a> {
    /// Creates a view with the default width and options, and no current directory.
    pub fn of(stacks: &'a [StackDiagnostics<'a>]) -> Self {
        Self {
            stacks,
            folder: Path::new(""),
            below: "",
            width: WIDTH,
            whole: false,
            least: Severity::Hint,
            shows_stacks: false,
        }
    }
}

impl<'a> From<CheckView<'a>> for CheckOptions<'a> {
    fn from(view: CheckView<'a>) -> Self {
        let CheckView { folder, below, width, whole, least, shows_stacks, .. } = view;
        Self {
            folder,
            below,
            width,
            least,
            shows_all: whole,
            shows_each_remedy: whole,
            counts_unsafe_fixes: true,
            shows_stacks,
            again: None,
        }
    }
}

/// The output format of `check`. The docs of its variants are the help of `--format`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
#[non_exhaustive]
pub enum CheckFormat {
    /// Source excerpts with suggested fixes
    Human,
    /// One line for each finding
    Short,
    /// JSON (see `swarm-plan schema check`)
    Json,
    /// SARIF 2.1.0, for code scanning
    Sarif,
    /// Annotations for GitHub Actions
    Github,
    /// A code quality report for GitLab
    Gitlab,
    /// `JUnit` XML
    Junit,
    /// Checkstyle XML
    Checkstyle,
    /// Markdown, for a pull request comment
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
}
