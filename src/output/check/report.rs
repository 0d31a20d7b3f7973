//! The results of `check`, which every format prints.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::path::Path;
use std::sync::OnceLock;

use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::source::{SourceId, Span, normalize_path};
use swarm_plan_lint::analysis::gaps::Gaps;
use swarm_plan_lint::analysis::verdict::Verdict;
use swarm_plan_lint::deploy_tools::Tool;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::{Decided, Finding};
use swarm_plan_project::repository::discovery::DeployEvidence;

use crate::output::{ChangeOmissions, Corrections, WIDTH, from_folder};
use crate::review::about::StackDescription;
use crate::review::mask::{self, MaskedFindings};
use crate::review::stack_diagnostics::StackDiagnostics;

/// Everything that a format of `check` needs.
pub(crate) struct CheckReport<'a> {
    pub stacks: Vec<ReportedStack<'a>>,
    pub verdict: Verdict,
    pub scope: CheckScope<'a>,
    /// `None` if the findings do not come from the analysis of a deploy.
    pub gaps: Option<Gaps>,
    pub corrections: Corrections,
    /// The folders in which earlier fixes have saved passwords.
    pub saved_passwords: Vec<String>,
    pub options: CheckOptions<'a>,
}

/// Which findings a report has.
#[derive(Clone, Copy)]
pub(crate) enum CheckScope<'a> {
    /// All findings of the selected stacks.
    All,
    /// All findings of the stacks that a change touches.
    ChangedStacks,
    /// Only the findings that a change adds.
    Change(&'a ChangeOmissions),
}

/// How a report is displayed.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CheckOptions<'a> {
    /// The absolute current directory, or an empty path if it is unknown.
    pub folder: &'a Path,
    /// The current directory relative to the root of its repository, such as `infra/`.
    pub below: &'a str,
    /// The maximum width of text in columns, or `usize::MAX` for no limit.
    pub width: usize,
    /// The lowest severity that reports for people print. Milder findings are only counted.
    pub least: Severity,
    /// Whether nothing is grouped or left out, as with `-v`.
    pub shows_all: bool,
    /// Whether each different help gets a block, which names all its findings, as with `--show problems`.
    pub shows_each_remedy: bool,
    /// Whether all unsafe fixes were tried, so that their number is known.
    pub counts_unsafe_fixes: bool,
    /// Whether the findings of each stack are counted.
    pub shows_stacks: bool,
    /// The arguments of the running command. `None` if the report suggests no command.
    pub again: Option<&'a RerunArgs>,
}

/// The secrets of a stack. Locating them is expensive, so a report asks only for those of the stacks that it quotes.
pub(crate) trait Secrets: Sync {
    /// Returns the places and values to mask.
    fn locate(&self) -> &Redactions;
}

/// A stack in a report. To print its findings without secrets, get them from [`Self::masked`].
///
/// There is one for each checked stack, such as `shop` from `base.yml` and `prod.yml`. A `StackReport` owns the
/// results of the analysis, and [`StackDiagnostics`] only borrows sources and findings. This type adds what else the
/// formats print about the stack and its findings, and masks the findings on first use.
pub(crate) struct ReportedStack<'a> {
    pub about: Option<&'a StackDescription>,
    /// `None` if the findings do not come from the analysis of a deploy.
    pub deploy: Option<ReportedDeploy<'a>>,
    unmasked: StackDiagnostics<'a>,
    secrets: &'a dyn Secrets,
    masked: OnceLock<Option<MaskedFindings>>,
}

/// What is known about the deploy of a stack.
#[derive(Clone, Copy)]
pub(crate) struct ReportedDeploy<'a> {
    pub label: &'a str,
    pub tool: Tool,
    pub evidence: DeployEvidence,
    /// Whether the stack is for development, or is a sample.
    pub is_for_trial: bool,
    /// The names of the workers that are down in its running swarm.
    pub dead_workers: &'a [String],
}

/// A handle to one finding of a [`CheckReport`], with which `check` and the hook count, group and select findings.
///
/// For example, the verdict only needs the `severity` of a finding about `DB_PASSWORD=hunter2`. To print it, call
/// `masked`.
///
/// Unlike a `ReportedFinding`, it borrows its stack with the sources, so it can be printed with an excerpt.
#[derive(Clone, Copy)]
pub(in crate::output) struct ListedFinding<'a> {
    pub stack: &'a ReportedStack<'a>,
    pub rule: &'static str,
    pub severity: Severity,
    /// Its index among the findings of its stack.
    index: usize,
}

/// The command-line arguments of `swarm-plan check`, as the user typed them.
#[derive(Clone, Debug, Default)]
pub(crate) struct RerunArgs {
    pub options: Vec<String>,
    pub paths: Vec<String>,
}

impl Secrets for Redactions {
    fn locate(&self) -> &Redactions {
        self
    }
}

impl Default for CheckOptions<'_> {
    fn default() -> Self {
        Self {
            folder: Path::new(""),
            below: "",
            width: WIDTH,
            least: Severity::Hint,
            shows_all: false,
            shows_each_remedy: false,
            counts_unsafe_fixes: true,
            shows_stacks: false,
            again: None,
        }
    }
}

impl<'a> CheckReport<'a> {
    /// Creates a report that has only findings and a verdict.
    pub(crate) fn new(
        stacks: Vec<ReportedStack<'a>>,
        verdict: Verdict,
        options: CheckOptions<'a>,
    ) -> Self {
        let corrections = Corrections::default();
        Self {
            stacks,
            verdict,
            scope: CheckScope::All,
            gaps: None,
            corrections,
            saved_passwords: Vec::new(),
            options,
        }
    }

    /// Returns all stacks with their secrets masked.
    pub(in crate::output) fn masked_stacks(&self) -> Vec<StackDiagnostics<'_>> {
        in_parallel(self.stacks.iter().collect(), ReportedStack::masked)
    }

    /// Returns the findings in the order of the stacks.
    pub(in crate::output) fn findings(&self) -> impl Iterator<Item = ListedFinding<'_>> + Clone {
        self.stacks.iter().flat_map(ReportedStack::findings)
    }

    /// Returns the findings, the worst first: errors and warnings before the others, those that a change adds
    /// before older ones, and then by severity and by impact.
    pub(in crate::output) fn ranked(&self) -> Vec<ListedFinding<'_>> {
        let mut all: Vec<_> = self.findings().collect();
        all.sort_by_key(|it| {
            let Finding { severity, stage: Decided { listing, impact, .. }, .. } = it.unmasked();
            let tier = (*severity).min(Severity::Warning);
            Reverse((tier, listing.is_new, *severity, *impact))
        });
        all
    }

    /// Returns the path of the file that contains a span, for machine-readable formats.
    pub(in crate::output) fn path<'s>(
        &self,
        stack: &StackDiagnostics<'s>,
        span: Span,
    ) -> Cow<'s, str> {
        self.name(stack, span.source)
    }

    /// Like `path`, but relative to the root of the repository, unless the path is absolute.
    pub(in crate::output) fn path_in_repository<'s>(
        &self,
        stack: &StackDiagnostics<'s>,
        span: Span,
    ) -> Cow<'s, str> {
        self.options.path_in_repository(&stack.sources.get(span.source).name)
    }

    /// Returns the path of a file with `/` as the separator, relative to the current directory if
    /// the file is under it.
    pub(in crate::output) fn name<'s>(
        &self,
        stack: &StackDiagnostics<'s>,
        source: SourceId,
    ) -> Cow<'s, str> {
        from_folder(self.options.folder, &stack.sources.get(source).name)
    }
}

impl CheckOptions<'_> {
    /// Makes the name of a file relative to the root of the repository, unless it is absolute.
    pub(in crate::output) fn path_in_repository<'s>(&self, name: &'s str) -> Cow<'s, str> {
        let path = from_folder(self.folder, name);
        if self.below.is_empty() || path.starts_with('/') {
            return path;
        }
        let joined = normalize_path(Path::new(&format!("{}{path}", self.below)));
        Cow::Owned(joined.to_string_lossy().replace('\\', "/"))
    }
}

impl<'a> ReportedStack<'a> {
    /// Creates the stack of a deploy. The `secrets` replace those of `unmasked`.
    pub(crate) fn of_deploy(
        unmasked: StackDiagnostics<'a>,
        secrets: &'a dyn Secrets,
        about: &'a StackDescription,
        deploy: ReportedDeploy<'a>,
    ) -> Self {
        Self {
            about: Some(about),
            deploy: Some(deploy),
            unmasked,
            secrets,
            masked: OnceLock::new(),
        }
    }

    /// Creates a stack of which only the findings are known.
    pub(crate) fn of_findings(stack: StackDiagnostics<'a>) -> Self {
        Self {
            about: None,
            deploy: None,
            unmasked: stack,
            secrets: stack.hidden,
            masked: OnceLock::new(),
        }
    }

    /// Returns the files and the findings, with the secrets masked.
    pub(in crate::output) fn masked(&self) -> StackDiagnostics<'_> {
        let stack = StackDiagnostics { hidden: self.secrets.locate(), ..self.unmasked };
        stack.with_findings(self.masked.get_or_init(|| mask::findings(&stack)).as_ref())
    }

    /// Returns the files and the findings for counting and comparing. Their texts must not be printed.
    pub(in crate::output) fn unmasked(&self) -> StackDiagnostics<'a> {
        self.unmasked
    }

    pub(in crate::output) fn findings(&self) -> impl Iterator<Item = ListedFinding<'_>> + Clone {
        let findings = self.unmasked.diagnostics.iter().enumerate();
        findings.map(move |(index, it)| ListedFinding {
            stack: self,
            rule: it.rule,
            severity: it.severity,
            index,
        })
    }

    /// Returns the names of the stack files, as the user sees them.
    pub(crate) fn files(&self) -> Vec<String> {
        let first = || self.unmasked.sources.all().take(1).map(|(_, it)| it.name.clone()).collect();
        self.about.map_or_else(first, |it| it.files.clone())
    }

    /// Returns the label of the deploy, or else the first file.
    pub(in crate::output) fn label(&self) -> String {
        let first_file = || self.files().into_iter().next().unwrap_or_default();
        self.deploy.map_or_else(first_file, |it| it.label.to_owned())
    }
}

impl<'a> ListedFinding<'a> {
    /// Returns the finding with its secrets masked.
    pub(in crate::output) fn masked(self) -> &'a Finding {
        &self.stack.masked().diagnostics[self.index]
    }

    /// Returns the finding for counting and comparing. Its texts must not be printed.
    pub(in crate::output) fn unmasked(self) -> &'a Finding {
        &self.stack.unmasked.diagnostics[self.index]
    }

    /// Returns the name of the file that it points at.
    pub(in crate::output) fn file(self) -> &'a str {
        &self.stack.unmasked.sources.get(self.unmasked().span.source).name
    }
}
