//! Recognizes the revert of a change that would have been refused. A base that fails against its own past has probably
//! never run, so the way back is the repair.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome};
use swarm_plan_core::swarm::spec::Specs;

use crate::analysis::{Depth, Judgment};
use crate::deploy::compare::judge_versions;
use crate::deploy::earlier::EarlierProject;
use crate::deploy::footprint::Loaded;
use crate::deploy::old_state::OldState;
use crate::deploy::{Inputs, StackDeploy, Texts, Workspace, full_path};
use crate::repository::disk::history::{self, Step};
use crate::repository::disk::revision::Revision;
use crate::rules::framework::acceptance;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::finding::{Finding, Origin};
use crate::rules::framework::rule::Stops;

/// The base of a stack, from which its earlier versions can be read.
#[derive(Debug)]
pub(crate) struct History {
    /// The absolute path of the repository.
    pub root: PathBuf,
    pub base: Arc<Revision>,
    /// The deploy in the base, with the settings of the base.
    pub deploy: StackDeploy,
    /// The file of `--settings`.
    pub settings: Option<PathBuf>,
}

/// The failures of a change that only undo refused commits.
pub(super) struct Reverts {
    /// They replace the findings about those failures.
    pub warnings: Vec<Finding>,
    /// The base without the updates that Docker has refused.
    pub state: OldState,
}

/// What tells a failure from others, in any pair of versions.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Failure {
    rule: &'static str,
    object: Object,
    /// The name of the object in the swarm.
    name: String,
}

impl Failure {
    /// Returns the failure that a finding reports, and the change of its object.
    fn of<'a>(finding: &Finding, diff: &'a Diff) -> Option<(Self, &'a Change)> {
        let change = diff.changes().find(|change| match &finding.service {
            Some(_) => change.object == Object::Service && change.key == finding.service,
            None => change.span == Some(finding.span),
        })?;
        Some((
            Self { rule: finding.rule, object: change.object, name: change.name.clone() },
            change,
        ))
    }
}

/// Finds the reverts among the failures in the `outcome` of deploying `new` after `old`. Without a failure, no further
/// commit is read.
pub(super) fn find(new: &Inputs, old: &OldState, outcome: &Judgment) -> Option<Reverts> {
    /// The index of `new` in the timeline, which runs backward.
    const NEWEST: usize = 0;

    let history = old.effect.as_ref()?.history.as_ref()?;
    let diff = outcome.diff.as_ref()?;
    // The hook reports as a warning what fails in `diff`.
    let would_fail = |finding: &&Finding| {
        finding.origin == Origin::Change
            && (finding.severity == Severity::Error || finding.stops != Stops::Nothing)
    };
    let mut failing = outcome.report.findings.iter().filter(would_fail).peekable();
    failing.peek()?;

    let mut timeline = Timeline::new(new, history)?;
    let mut specs = old.specs().clone();
    let mut warnings = Vec::new();
    for finding in failing {
        let Some((failure, change)) = Failure::of(finding, diff) else { continue };
        let Some(restored) = timeline.restored_by(NEWEST, &failure) else { continue };

        let version = &timeline.versions[restored];
        warnings.push(warning(finding, &version.replaced_by));
        if change.outcome == Outcome::Fails {
            restore(&mut specs, version.state.specs(), change);
        }
    }
    (!warnings.is_empty()).then(|| Reverts { warnings, state: old.corrected(specs) })
}

/// Gives the object of a `change` the spec that it had in the `earlier` version.
fn restore(specs: &mut Specs, earlier: &Specs, change: &Change) {
    let name = &change.name;
    match change.object {
        Object::Service => {
            let service = earlier.services.iter().find(|(_, spec)| spec.name == *name);
            specs.services.extend(service.map(|(key, spec)| (key.clone(), spec.clone())));
        }
        Object::Config => {
            specs.configs.retain(|it| it.name != *name);
            specs.configs.extend(earlier.configs.iter().find(|it| it.name == *name).cloned());
        }
        Object::Secret => {
            specs.secrets.retain(|it| it.name != *name);
            specs.secrets.extend(earlier.secrets.iter().find(|it| it.name == *name).cloned());
        }
        // Docker updates no network.
        Object::Network => {}
    }
}

/// Returns the finding for a failure that applies only if the `refused` commit was deployed nevertheless.
fn warning(failure: &Finding, refused: &str) -> Finding {
    let message = format!(
        "this reverts {refused:.8}, which fails this check and probably never ran; if it did, {}",
        failure.message()
    );
    let mut warning = failure.clone();
    warning.diagnostic = Diagnostic::new(failure.rule, Severity::Warning, failure.span, message);
    warning.service.clone_from(&failure.service);
    warning.is_certain = false;
    warning.stops = Stops::Nothing;

    warning.help("compare with what runs: `swarm-plan diff --live`");
    if failure.can_be_planned() {
        warning.note(acceptance::advice(&failure.name_in_comment()));
    }
    warning
}

/// A stack as one tree has it.
struct Version {
    loaded: Loaded,
    /// The result of deploying it.
    state: OldState,
    /// The absolute paths of the files that Docker reads for it.
    files: BTreeSet<PathBuf>,
    /// The hash of the commit that has changed it; empty for the two sides of the change.
    replaced_by: String,
}

impl Version {
    fn read(deploy: &StackDeploy, files: Texts) -> Option<Self> {
        let deploy = StackDeploy { reach: None, departed: Vec::new(), ..deploy.without_nodes() };
        let loaded = Loaded::read(deploy, &Workspace::of(files)).ok()?;
        Some(Self {
            loaded: loaded.clone(),
            files: loaded.inputs.needed_files(&loaded.stack),
            state: OldState::revision(loaded, "", Depth::Specs),
            replaced_by: String::new(),
        })
    }

    /// Returns the absolute paths of the files that say how it is deployed and judged.
    fn deploy_files(&self) -> BTreeSet<PathBuf> {
        let deploy = &self.loaded.inputs.deploy;
        let scripts =
            deploy.script().into_iter().chain(deploy.routes.iter().map(|it| it.run.as_str()));
        let scripts = scripts.map(|it| deploy.root.join(it));
        let others = deploy.all_env_files().cloned().chain(deploy.configuration_files());
        scripts.chain(others.map(|it| full_path(&it))).collect()
    }
}

/// The versions of a stack, newest first: the new one, the base, and those before it. They are read on demand.
struct Timeline<'a> {
    history: &'a History,
    versions: Vec<Version>,
    /// The commits up to the base, newest first.
    steps: Vec<Step>,
    /// The indexes of those that have not been read yet.
    unread: Range<usize>,
    /// The failures of each pair that was judged, by the indexes of its old and its new version.
    failures: BTreeMap<(usize, usize), BTreeSet<Failure>>,
}

impl<'a> Timeline<'a> {
    fn new(new: &Inputs, history: &'a History) -> Option<Self> {
        let steps = history::steps_to(&history.root, history.base.commit()?);
        let versions = vec![
            Version::read(&new.deploy, Arc::clone(&new.disk.0))?,
            Version::read(&comparable(history.deploy.clone(), new), history.base.clone())?,
        ];
        Some(Self { history, versions, unread: 0..steps.len(), steps, failures: BTreeMap::new() })
    }

    /// Returns the index of the version to which the one at `index` returns, if all between them have this `failure`.
    fn restored_by(&mut self, index: usize, failure: &Failure) -> Option<usize> {
        let mut restored = index + 1;
        while self.fails(restored, index, failure)? {
            restored += 1;
        }

        // A version that a comment accepts has no failure. It did run.
        let mut skipped = index + 1..restored;
        if skipped.is_empty() || !skipped.all(|it| self.fails(restored, it, failure) == Some(true))
        {
            return None;
        }

        // To revert a revert is to try the refused change again.
        self.restored_by(restored - 1, failure).is_none().then_some(restored)
    }

    /// Whether deploying one version after another has a failure. Returns `None` if there is no version that old.
    fn fails(&mut self, old: usize, new: usize, failure: &Failure) -> Option<bool> {
        while self.versions.len() <= old {
            let step = self.unread.next()?;
            let version = self.before(step);
            self.versions.extend(version);
        }

        let judge = || failures(&self.versions[old], &self.versions[new]);
        Some(self.failures.entry((old, new)).or_insert_with(judge).contains(failure))
    }

    /// Reads the version before a commit. Returns `None` if the commit does not touch the stack, or if that version
    /// cannot have run because Docker refuses its files.
    fn before(&self, index: usize) -> Option<Version> {
        let step = &self.steps[index];
        let History { root, base, settings, .. } = self.history;
        let later = self.versions.last()?;
        let touches = |files: &BTreeSet<PathBuf>| {
            step.difference.changed.iter().any(|it| files.contains(&root.join(it)))
        };
        let touches_deploy = touches(&later.deploy_files());
        if !touches_deploy && !touches(&later.files) {
            return None;
        }

        let tree = Arc::new(base.before_steps(&self.steps[..=index])?);
        let mut deploy = later.loaded.inputs.deploy.clone();
        // The search for stacks is slow, and most commits leave its result alone.
        if touches_deploy {
            let mut project =
                EarlierProject::of(root, Arc::clone(&tree), settings.clone(), None).ok()?;
            if let Some(index) = project.pair(std::slice::from_ref(&deploy)).pop()? {
                let found =
                    StackDeploy { env_files: deploy.env_files, ..project.deploy(index).ok()? };
                deploy = comparable(found, &later.loaded.inputs);
            }
        }

        let version = Version::read(&deploy, tree)?;
        let is_refused = version.state.stack.as_ref()?.is_refused;
        (!is_refused).then_some(Version { replaced_by: step.commit.clone(), ..version })
    }
}

/// Makes a deploy the old side of a `later` one. It keeps its settings, which have decided whether it was refused.
fn comparable(deploy: StackDeploy, later: &Inputs) -> StackDeploy {
    StackDeploy { levels: deploy.levels.clone(), ..deploy.before(&later.deploy, &later.name) }
}

/// Returns the errors that follow from deploying `new` after `old`.
fn failures(old: &Version, new: &Version) -> BTreeSet<Failure> {
    let judged = judge_versions(&old.state, &new.loaded, |outcome| {
        let findings = outcome.report.findings.iter();
        findings
            .filter(|it| it.origin == Origin::Change && it.severity == Severity::Error)
            .filter_map(|it| Failure::of(it, outcome.diff.as_ref()?))
            .map(|(failure, _)| failure)
            .collect()
    });
    judged.unwrap_or_default()
}
