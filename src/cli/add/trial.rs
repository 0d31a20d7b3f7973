//! Checks the stack of `add` with settings that exist only in memory.

use std::collections::BTreeSet;
use std::iter;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::environment::Environment;

use crate::cli::add::draft::Draft;
use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;
use crate::cli::project::{OpenProjects, SearchDepth, indexes_below};
use crate::deploy::report::{ReportOptions, StackReport, StacksToCheck};
use crate::deploy::{StackDeploy, Workspace, full_path};
use crate::repository::discovery::{Project, RepositoryOverview};
use crate::rules::framework::diagnostic::Severity;

/// The stack that is being added. Its paths are absolute.
pub(super) struct ListedStack {
    pub name: String,
    pub files: Vec<PathBuf>,
    /// The directory of the settings file.
    pub folder: PathBuf,
    pub global: GlobalArgs,
}

/// The stack under one version of the settings.
pub(super) struct Trial {
    pub deploy: StackDeploy,
    pub report: StackReport,
    pub stack: Stack,
    /// The files of `stack`.
    pub sources: Sources,
    pub overview: Arc<RepositoryOverview>,
}

impl ListedStack {
    /// Returns a path as the settings write it: from their directory, with `/`.
    pub(super) fn written_path(&self, path: &Path) -> String {
        let path = full_path(path);
        let common = path.iter().zip(&self.folder).take_while(|(one, other)| one == other).count();
        let up = iter::repeat_n("..".into(), self.folder.iter().count() - common);
        up.chain(path.iter().skip(common).map(|it| it.to_string_lossy()))
            .collect::<Vec<_>>()
            .join("/")
    }

    /// Checks the stack with the settings of a `draft`.
    pub(super) fn try_with(&self, draft: &Draft) -> Result<Trial, Error> {
        let unchecked = || Error::usage("the stack cannot be checked; see `swarm-plan check`");
        let mut projects = OpenProjects::with_settings(&draft.text(), &self.folder, &self.global)?;
        let project = projects.project_containing(&self.folder, SearchDepth::Whole)?;
        let overview = Arc::clone(&project.overview);
        let root = project.root.clone();
        let index =
            (0..project.stacks.len()).find(|it| self.is_at(*it, project)).ok_or_else(unchecked)?;
        let deploy = projects.deploy_at(&root, index).map_err(|_| unchecked())?;

        let mut inputs = deploy.clone().read_from(&workspace(&projects))?;
        let stack = inputs.load();
        let report = check(vec![deploy.clone()], &projects).pop().ok_or_else(unchecked)?;
        Ok(Trial { deploy, report, stack, sources: inputs.sources, overview })
    }

    /// Checks all other stacks to which the settings of a `draft` apply.
    pub(super) fn check_others(&self, draft: &Draft) -> Result<Vec<StackReport>, Error> {
        let mut projects = OpenProjects::with_settings(&draft.text(), &self.folder, &self.global)?;
        let project = projects.project_containing(&self.folder, SearchDepth::Whole)?;
        let root = project.root.clone();
        let mut indexes = indexes_below(project, &self.folder);
        indexes.retain(|it| !self.is_at(*it, project));
        let deploys = projects.readable_deploys(&root, indexes);
        Ok(check(deploys, &projects))
    }

    fn is_at(&self, index: usize, project: &Project) -> bool {
        let stack = &project.stacks[index];
        stack.name.as_ref() == Some(&self.name)
            && stack.files.iter().map(|it| project.path(it)).eq(self.files.iter().cloned())
    }
}

/// The settings must also hold for others, and in CI, so the variables of this shell don't count.
fn workspace(projects: &OpenProjects) -> Workspace {
    let workspace = Workspace::of(projects.texts.clone());
    let home = workspace.variables.iter().filter(|(name, _)| *name == "HOME");
    let variables: Environment = home.map(|(name, value)| (name.clone(), value.clone())).collect();
    Workspace { variables, ..workspace }
}

fn check(chosen: Vec<StackDeploy>, projects: &OpenProjects) -> Vec<StackReport> {
    let mut stacks = StacksToCheck {
        chosen,
        others: Vec::new(),
        baselines: Vec::new(),
        workspace: workspace(projects),
    };
    stacks.report(|_| true, ReportOptions::default()).stacks
}

/// Names the errors and warnings that are gone `after` a change of the settings. One that is only lowered is not gone.
pub(super) fn vanished_findings(before: &[StackReport], after: &[StackReport]) -> Vec<String> {
    let names = |reports: &[StackReport], least: Severity| {
        let mut names = BTreeSet::new();
        for report in reports {
            for finding in report.findings.iter().filter(|it| it.severity >= least) {
                let source = report.sources.get(finding.span.source);
                let line = source.line_of(finding.span.start()) + 1;
                names.insert(format!("`{}` at {}:{line}", finding.rule, source.name));
            }
        }
        names
    };
    (&names(before, Severity::Warning) - &names(after, Severity::Hint)).into_iter().collect()
}
