//! Checks the stack of `add` with settings that exist only in memory.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_lint::masking::mask::stream;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_project::deploy::report::{ReportOptions, StackReport, StacksToCheck};
use swarm_plan_project::deploy::{StackDeploy, Workspace};
use swarm_plan_project::repository::discovery::{Origin, Project, RepositoryOverview, name_of};

use crate::cli::add::draft::Draft;
use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;
use crate::cli::project::{OpenProjects, SearchDepth, indexes_below};

/// The names of the folders whose files are unlikely to be deployed.
const SAMPLE_FOLDERS: [&str; 4] = ["example", "examples", "sample", "samples"];

/// The stack under one version of the settings.
pub(super) struct Trial {
    pub deploy: StackDeploy,
    pub report: StackReport,
    pub stack: Stack,
    /// The files of `stack`.
    pub sources: Sources,
    pub overview: Arc<RepositoryOverview>,
    /// The absolute path of the last file of each guessed stack that has the same name.
    pub guessed_namesakes: Vec<PathBuf>,
}

/// Checks the stack of a `draft` with its settings.
pub(super) fn try_with(draft: &Draft, global: &GlobalArgs) -> Result<Trial, Error> {
    let unchecked = || Error::usage("the stack cannot be checked; see `swarm-plan check`");
    let folder = draft.document.folder();
    let mut projects = OpenProjects::with_settings(&draft.document.text(), folder, global)?;
    let project = projects.project_containing(folder, SearchDepth::Whole)?;
    let overview = Arc::clone(&project.overview);
    let root = project.root.clone();
    let is_own = entry_matcher(draft);
    let index = (0..project.stacks.len()).find(|it| is_own(*it, project)).ok_or_else(unchecked)?;
    let guessed_namesakes = guessed_files(draft.name(), project);
    let deploy = projects.deploy_at(&root, index).map_err(|_| unchecked())?;

    let mut inputs = deploy.clone().read_from(&workspace(&projects))?;
    let stack = inputs.load();
    let report = check(vec![deploy.clone()], &projects).pop().ok_or_else(unchecked)?;
    // The settings get committed, so they must not have a value that a report would mask.
    stream::add_located(&report.sources, report.hidden());
    Ok(Trial { deploy, report, stack, sources: inputs.sources, overview, guessed_namesakes })
}

/// Checks all other stacks to which the settings of a `draft` apply.
pub(super) fn check_others(draft: &Draft, global: &GlobalArgs) -> Result<Vec<StackReport>, Error> {
    let folder = draft.document.folder();
    let mut projects = OpenProjects::with_settings(&draft.document.text(), folder, global)?;
    let project = projects.project_containing(folder, SearchDepth::Whole)?;
    let root = project.root.clone();
    let is_own = entry_matcher(draft);
    let mut indexes = indexes_below(project, folder);
    indexes.retain(|it| !is_own(*it, project));
    let deploys = projects.readable_deploys(&root, indexes);
    Ok(check(deploys, &projects))
}

/// Returns a test for whether the stack at an index of a project is that of a `draft`.
fn entry_matcher(draft: &Draft) -> impl Fn(usize, &Project) -> bool {
    let (files, env_files) = (draft.paths("files"), draft.paths("env-files"));
    move |index, project| {
        let stack = &project.stacks[index];
        let absolute =
            |paths: &[String]| paths.iter().map(|it| project.path(it)).collect::<Vec<_>>();
        stack.name.as_deref() == Some(draft.name())
            && absolute(&stack.files) == files
            && absolute(&stack.env_files) == env_files
    }
}

/// Returns the absolute path of the last file of each guessed stack with this name.
///
/// A sample counts too. If a script generates `traefik/compose.yml`, discovery can take `examples/compose.yml` for it.
fn guessed_files(name: &str, project: &Project) -> Vec<PathBuf> {
    let namesakes =
        project.stacks.iter().filter(|it| name_of(&project.root, it).as_deref() == Some(name));
    let guessed = namesakes.filter_map(|stack| {
        let file = stack.files.last()?;
        let is_guess = match stack.from {
            Origin::Look => true,
            Origin::Deployed { .. } => file.split('/').any(|it| SAMPLE_FOLDERS.contains(&it)),
            Origin::Settings { .. } => false,
        };
        is_guess.then(|| project.path(file))
    });
    guessed.collect()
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
