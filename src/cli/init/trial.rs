//! Checks a directory with settings that exist only in memory, so that `init` can test a list before it proposes it.

use std::collections::BTreeSet;
use std::path::Path;

use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_lint::deploy_tools::{DeployFlags, DeployMethod, ResolveImage};
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_project::deploy::report::{ReportOptions, StacksToCheck};
use swarm_plan_project::deploy::{StackDeploy, Workspace};

use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;
use crate::cli::project::{OpenProjects, SearchDepth, indexes_below};

/// The files of a stack, relative to the root of the repository.
pub(super) type StackPaths = Vec<String>;

/// The result of `check` with some settings.
#[derive(Default)]
pub(super) struct SettingsTrial {
    deploys: Vec<(StackPaths, StackDeploy)>,
    errors: Vec<(StackPaths, TrialError)>,
}

/// Identifies an error or a warning across trials.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum TrialError {
    Unreadable(StackPaths),
    Finding { rule: &'static str, severity: Severity, file: String, offset: usize },
}

impl SettingsTrial {
    /// Checks the stacks below the absolute `folder` as if its settings file had this `text`.
    pub(super) fn run(text: &str, folder: &Path, global: &GlobalArgs) -> Result<Self, Error> {
        let mut projects = OpenProjects::with_settings(text, folder, global)?;
        let project = projects.project_containing(folder, SearchDepth::Whole)?;
        let root = project.root.clone();
        let indexes = indexes_below(project, folder).into_iter();
        let stacks: Vec<_> = indexes.map(|it| (it, project.stacks[it].files.clone())).collect();

        let mut trial = Self::default();
        for (index, paths) in stacks {
            match projects.deploy_at(&root, index) {
                Ok(deploy) => trial.deploys.push((paths, deploy)),
                Err(_) => trial.errors.push((paths.clone(), TrialError::Unreadable(paths))),
            }
        }
        trial.check(Workspace::of(projects.texts.clone()));
        Ok(trial)
    }

    /// Returns the deploys that the settings result in.
    pub(super) fn into_deploys(self) -> Vec<StackDeploy> {
        self.deploys.into_iter().map(|(_, it)| it).collect()
    }

    /// Runs the rules on the deploys, and records their errors, warnings and unreadable inputs in `errors`, for
    /// comparison with a trial of other settings.
    fn check(&mut self, workspace: Workspace) {
        let chosen = self.deploys.iter().map(|(_, it)| it.clone()).collect();
        let mut stacks =
            StacksToCheck { chosen, others: Vec::new(), baselines: Vec::new(), workspace };
        let report = stacks.report(|_| true, ReportOptions::default());

        for (index, _) in report.unreadable {
            let (paths, _) = &self.deploys[index];
            self.errors.push((paths.clone(), TrialError::Unreadable(paths.clone())));
        }
        for stack in report.stacks {
            let (paths, _) = &self.deploys[stack.index];
            for finding in stack.findings.iter().filter(|it| it.severity >= Severity::Warning) {
                let file = stack.sources.get(finding.span.source).name.clone();
                let error = TrialError::Finding {
                    rule: finding.rule,
                    severity: finding.severity,
                    file,
                    offset: finding.span.start(),
                };
                self.errors.push((paths.clone(), error));
            }
        }
    }

    /// Returns the stacks that have an error or a warning which they did not have `before`, or that have lost a fact from a script.
    pub(super) fn worse_than<'a>(&'a self, before: &'a Self) -> BTreeSet<&'a StackPaths> {
        let known: BTreeSet<_> = before.errors.iter().map(|(_, it)| it).collect();
        let failing =
            self.errors.iter().filter(|(_, it)| !known.contains(it)).map(|(paths, _)| paths);

        let changed = before.deploys.iter().filter(|(paths, old)| {
            !self.deploys.iter().any(|(own, new)| own == paths && keeps_facts(old, new))
        });
        failing.chain(changed.map(|(paths, _)| paths)).collect()
    }

    /// Whether scripts say where or in which order the stacks are deployed, which a list cannot express.
    pub(super) fn has_targets_or_order(&self) -> bool {
        let mut runs = BTreeSet::new();
        let mut routes = self.deploys.iter().flat_map(|(_, it)| &it.source.routes);
        routes.any(|it| it.target.name().is_some() || !runs.insert(&it.run))
    }
}

/// Whether the `new` deploy still has everything that scripts say about the `old` one.
fn keeps_facts(old: &StackDeploy, new: &StackDeploy) -> bool {
    // A guessed stack has no command of its own, but scripts can build its images or show its nodes.
    if old.source.routes.is_empty() {
        return old.source.method.builds == new.source.method.builds
            && old.source.node_signs.has_second_node == new.source.node_signs.has_second_node;
    }

    normalized(&old.source.method) == normalized(&new.source.method)
        && old.source.node_signs.has_second_node == new.source.node_signs.has_second_node
        && old.source.deploy_time_variables.names.is_subset(&new.source.deploy_time_variables.names)
        && old.source.unknown.deployment == new.source.unknown.deployment
        && old.source.unknown.steps == new.source.unknown.steps
        && old.source.unknown.substitution_markers == new.source.unknown.substitution_markers
        && old.source.unknown.files == new.source.unknown.files
}

/// Returns a method without the defaults that a command states and a list omits.
fn normalized(method: &DeployMethod) -> DeployMethod {
    let DeployFlags { prune, with_registry_auth, resolve_image } = method.flags();
    let flags = DeployFlags {
        prune: prune.filter(|it| *it),
        with_registry_auth: with_registry_auth.filter(|it| *it),
        resolve_image: resolve_image.filter(|it| *it != ResolveImage::Always),
    };
    let swarm = method.swarm.clone().filter(|it| **it != *SwarmSelection::DEFAULT);
    DeployMethod { tool: Some(method.tool()), flags, swarm, unwatched_in: None, ..method.clone() }
}
