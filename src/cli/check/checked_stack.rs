//! The report of one stack, in the form that the output formats take.

use swarm_plan_core::hidden::Redactions;
use swarm_plan_lint::deploy_tools::Tool;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::id;
use swarm_plan_project::deploy::report::StackReport;
use swarm_plan_project::deploy::{StackDeploy, full_path};
use swarm_plan_project::repository::discovery::{DeployEvidence, is_repository, is_spare};
use swarm_plan_project::repository::disk::Disk;

use crate::cli::check::arguments::Arguments;
use crate::output::{ReportedDeploy, ReportedStack, Secrets};
use crate::review::about;
use crate::review::about::StackDescription;
use crate::review::stack_diagnostics::StackDiagnostics;

/// Explains why a file can fail although its directory passes.
const NAMED_FILE: &str = "No deploy command uses this file, so only the variables of this shell are used. \
    Without the file argument, `check` assumes that they are set at deploy time.";

/// The listed and the unlisted findings of a stack.
pub(super) struct CheckedStack {
    /// Its findings have moved to the other fields.
    pub(super) report: StackReport,
    /// The stack's name, files and origin.
    pub(super) about: StackDescription,
    /// The program that deploys the stack.
    pub(super) tool: Tool,
    pub(super) evidence: DeployEvidence,
    /// The path of its last file from the root of the repository, with `/` as the separator.
    pub(super) path_in_repository: Option<String>,
    is_for_development: bool,
    pub(super) open_questions: OpenQuestions,
    /// How it is deployed, unless no entry in the settings could correct that.
    pub(super) correctable: Option<StackDeploy>,
    pub(super) diagnostics: Vec<Finding>,
    /// The findings that the report leaves out, such as copies and those in the baseline.
    unshown: Vec<Finding>,
    /// The number of findings in `unshown` that the baseline accepts.
    accepted: usize,
}

impl CheckedStack {
    /// Prepares the `report` on one stack for printing. It splits the findings into those that are listed and those
    /// that are left out, such as copies and those in the baseline.
    ///
    /// `chosen` has all stacks that the command checks, and `report.index` points into it.
    pub(super) fn new(mut report: StackReport, chosen: &[StackDeploy]) -> Self {
        let (listed, unshown): (Vec<_>, Vec<_>) =
            std::mem::take(&mut report.findings).into_iter().partition(Finding::is_listed);
        let mut diagnostics: Vec<_> =
            listed.into_iter().map(Finding::with_note_on_stacks).collect();
        // An unlisted finding is either a copy of one that another stack reports, or accepted by the baseline.
        let accepted = unshown.iter().filter(|it| !it.stage.listing.is_copy).count();

        let deploy = &chosen[report.index];
        // `check stack.yml` gives a file that no command deploys (`is_named`) only the variables of this shell, so it
        // can fail although a check of its directory passes. Explain that, except in strict mode, where the variables
        // would be unset in both checks.
        if deploy.options.is_named && !deploy.options.strict {
            explain_unset_variables(&mut diagnostics);
        }

        Self {
            report,
            about: about::describe(deploy),
            tool: deploy.source.method.tool(),
            evidence: deploy.source.evidence,
            path_in_repository: path_in_repository(deploy),
            is_for_development: deploy.source.node_signs.is_for_development,
            open_questions: OpenQuestions::about(deploy, chosen.len()),
            correctable: is_correctable(deploy, chosen.len()).then(|| deploy.clone()),
            diagnostics,
            unshown,
            accepted,
        }
    }

    /// Removes the listed findings that `is_hidden` accepts from the report.
    pub(super) fn hide(&mut self, is_hidden: impl Fn(&Finding) -> bool) {
        self.unshown.extend(self.diagnostics.extract_if(.., |it| is_hidden(it)));
    }

    /// Returns the findings that a setting may answer. A change that adds an error needs a repair instead.
    pub(super) fn older_findings(&self, args: &Arguments) -> impl Iterator<Item = &Finding> {
        let is_change = args.is_about_change();
        self.diagnostics.iter().filter(move |it| !(is_change && it.is_new()))
    }

    /// Returns the stack as a part of a report.
    pub(super) fn reported(&self) -> ReportedStack<'_> {
        let deploy = ReportedDeploy {
            label: &self.report.label,
            tool: self.tool,
            evidence: self.evidence,
            is_for_trial: self.is_for_development
                || self.path_in_repository.as_deref().is_some_and(is_spare),
            dead_workers: &self.report.dead_workers,
        };
        ReportedStack::of_deploy(self.summary_view(), &self.report, &self.about, deploy)
    }

    /// Returns a view for counting findings. It masks no secrets, so it must not be used to quote
    /// the files.
    pub(super) fn summary_view(&self) -> StackDiagnostics<'_> {
        StackDiagnostics {
            silenced: &self.report.silenced,
            unshown: &self.unshown,
            accepted: self.accepted,
            ..StackDiagnostics::new(&self.report.sources, &self.diagnostics)
        }
    }
}

impl Secrets for StackReport {
    fn locate(&self) -> &Redactions {
        self.hidden()
    }
}

/// Adds [`NAMED_FILE`] to the first of the worst findings about an unset variable.
fn explain_unset_variables(findings: &mut [Finding]) {
    let rules = [id::UNSET_VARIABLE, id::REQUIRED_VARIABLE_MISSING];
    let unset = findings.iter_mut().filter(|it| rules.contains(&it.rule));
    if let Some(worst) = unset.rev().max_by_key(|it| it.severity) {
        worst.note(NAMED_FILE);
    }
}

/// What is open about the deploy of one stack.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct OpenQuestions {
    pub(super) is_guessed: bool,
    /// Whether a step that was not read might change its files.
    pub(super) may_be_rendered: bool,
    /// Whether the files that Git ignores count as unknown, and Docker looks for files in the repository.
    pub(super) may_have_ignored_files: bool,
}

impl OpenQuestions {
    /// Returns the questions about one of `count` stacks.
    fn about(deploy: &StackDeploy, count: usize) -> Self {
        if !is_correctable(deploy, count) {
            return Self::default();
        }

        let has_command =
            deploy.source.evidence == DeployEvidence::Deployed && !deploy.source.routes.is_empty();
        Self {
            is_guessed: deploy.is_guessed(),
            may_be_rendered: !has_command && deploy.source.rendering.rewritten_by.is_none(),
            may_have_ignored_files: deploy.source.unknown.files.repository.is_some()
                && !deploy.source.method.reads_descriptor,
        }
    }
}

fn path_in_repository(deploy: &StackDeploy) -> Option<String> {
    let file = full_path(deploy.source.files.last()?);
    let relative = file.strip_prefix(&deploy.source.root).ok()?;
    Some(relative.to_str()?.replace(std::path::MAIN_SEPARATOR, "/"))
}

/// Whether settings would change the result for one of `count` stacks.
fn is_correctable(deploy: &StackDeploy, count: usize) -> bool {
    // A single file outside a repository has no deploy that settings could describe.
    let is_lone_file = count == 1
        && deploy.source.files.len() == 1
        && !deploy.is_only_listed()
        && !is_repository(&deploy.source.root, &Disk);
    !is_lone_file
        && !deploy.options.strict
        && !deploy.options.has_known_inputs
        && deploy.source.origin.is_some()
}
