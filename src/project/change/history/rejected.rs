//! Replaces a base that Docker rejects with the last version that could have been deployed.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::source::{Files, Named, Span};
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{FileObject, RefusingStep, Stack, StackProblem, StackProblemDetails};
use swarm_plan_core::swarm::convert::Existing;
use swarm_plan_lint::analysis::{self, DeployContext, JudgmentScope, PreparationDepth, RulesToRun};
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::FailureScope;

use crate::change::history::StackHistory;
use crate::change::history::timeline::{BASE, FailureFilter, NEW, Position, VersionTimeline};
use crate::change::old_state::{OldFiles, OldState};
use crate::change::read::{self, OrLog};
use crate::change::{StackImpact, debug_log};
use crate::deploy::footprint::LoadedStack;
use crate::deploy::{DeployInputs, Workspace};
use crate::repository::disk::{Disk, is_in_index, normalize_path};

/// How far Docker gets with a version of a stack, whatever was deployed before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::change) enum Acceptance {
    /// It stops before it updates any service.
    Rejected,
    /// The manager rejects a service, possibly after others were updated.
    Partial,
    Accepted,
}

impl Acceptance {
    /// Decides how far Docker would get with the stack files of a `state`. Only errors that `check` is certain of count.
    pub(super) fn of(state: &OldState) -> Self {
        let Some(stack) = state.stack() else { return Self::Accepted };
        match &stack.inputs {
            Some(inputs) if stack.may_be_rejected => {
                *stack.acceptance.get_or_init(|| Self::of_inputs(inputs))
            }
            _ => Self::Accepted,
        }
    }

    /// Decides whether Docker would have accepted one version of a stack, rejected it, or stopped partway. A search of
    /// the history uses this to skip the commits that cannot have been deployed.
    ///
    /// Only the errors that are certain count: a refusal that a variable or a step of the deploy might avoid does not
    /// rule a commit out.
    fn of_inputs(inputs: &DeployInputs) -> Self {
        // Today's inventory does not say which external objects existed then.
        let inputs =
            &DeployInputs { cluster: None, existing: Existing::default(), ..inputs.clone() };
        let mut sources = inputs.sources.clone();
        let context = DeployContext {
            depth: PreparationDepth::Surroundings,
            in_swarm: None,
            ..inputs.context()
        };
        let prepared = analysis::prepare(&mut sources, context);
        let scope = JudgmentScope { rules: RulesToRun::Verdict, simulation: None };
        let mut certain_errors = analysis::judge(&prepared, &sources, scope).report.findings;
        certain_errors.retain(|it| it.stage.is_certain && it.stage.stops == FailureScope::Deploy);

        let mut acceptance = Self::Accepted;
        for problem in &prepared.stack.problems {
            // Docker rejects a config or secret that is empty or too large. Their contents were not read here, so such
            // a problem has only the size, and no `refusal`.
            let is_size = matches!(problem.fact, StackProblemDetails::FileSize { .. });
            if is_size && is_confirmed(problem, RefusingStep::Configs, &certain_errors) {
                return Self::Rejected;
            }

            let Some(refusal) = &problem.refusal else { continue };
            // No certain error reports this refusal, so the real deploy may have avoided it.
            if !is_confirmed(problem, refusal.step, &certain_errors) {
                continue;
            }
            // The commit lacks a file such as an ignored `db_password.txt`, but the real deploy probably had it.
            if lacks_untracked_file(problem) {
                continue;
            }

            let manager_rejects_service =
                refusal.step == RefusingStep::Manager && problem.service.is_some();
            if manager_rejects_service {
                // The manager validates one service at a time, so other services might already be updated.
                acceptance = Self::Partial;
            } else {
                return Self::Rejected;
            }
        }
        acceptance
    }
}

/// Whether one of the `certain_errors` confirms a problem that would stop Docker at `failing_step`.
fn is_confirmed(
    problem: &StackProblem,
    failing_step: RefusingStep,
    certain_errors: &[Finding],
) -> bool {
    let first_step_after_loading = RefusingStep::Networks;
    if failing_step < first_step_after_loading {
        // We can report a mistake in loading on another line than Docker does, so any error counts.
        return !certain_errors.is_empty();
    }
    certain_errors.iter().any(|error| overlap(error.span, problem.span))
}

fn overlap(one: Span, other: Span) -> bool {
    one.source == other.source && one.start() <= other.end() && other.start() <= one.end()
}

/// Whether a problem is about a file that is untracked or ignored today. The deploy probably had that file too.
fn lacks_untracked_file(problem: &StackProblem) -> bool {
    let (StackProblemDetails::FileUnreadable { path, .. }
    | StackProblemDetails::EnvFileMissing { path, .. }) = &problem.fact
    else {
        return false;
    };
    let path = normalize_path(Path::new(path));
    (Disk.size(&path).is_ok() || Disk.is_ignored(&path)) && !is_in_index(&path)
}

/// What a change is compared with if it fixes a version that Docker rejects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FixedRejection {
    /// The last version that could have been deployed. Holds the short hash of its commit.
    ComparedWith(String),
    /// The rejected version, because the history has no other.
    WithoutHistory,
}

impl FixedRejection {
    /// Returns the sentence that names the compared commit.
    pub fn note(&self) -> Option<String> {
        let Self::ComparedWith(commit) = self else { return None };
        Some(format!("Compared with commit {commit}, the last version that Docker accepts."))
    }
}

impl OldState {
    /// Replaces this base with the last deployable version, if the base cannot have been deployed but `new` can.
    ///
    /// Docker rejects either the files of the base, or only the update to the base, as when a config is edited without
    /// being renamed. Sets `fixed_rejection` if the base is replaced, or if its rejected files have no replacement.
    pub fn skip_rejected_versions(&mut self, new: &DeployInputs, workspace: &Workspace) {
        // There is no history to search unless this is the base of a change that edits the stack.
        let Some(history) = self.edited_history().cloned() else { return };
        let are_base_files_rejected = Acceptance::of(self) == Acceptance::Rejected;
        // Searching the history is slow. A rejected update is only worth looking for if this change renames a config or
        // secret, which is how such an update is repaired.
        let may_be_undeployable =
            are_base_files_rejected || self.has_object_renamed_in(new, workspace);
        if !may_be_undeployable {
            return;
        }

        let Some(mut timeline) = history.timeline_of_errors(new) else { return };
        // The change does not repair the rejection, so it is still compared with the base itself.
        let are_new_files_rejected = timeline[NEW].acceptance() == Acceptance::Rejected;
        if are_new_files_rejected {
            return;
        }

        let last_deployable = if are_base_files_rejected {
            timeline.previous(BASE)
        } else {
            timeline.before_rejected_update()
        };
        if let Some(version) = last_deployable
            && let Some(deployable) = timeline.reportable_state(version, new)
        {
            self.replace_base(deployable, timeline.history_from(version), new);
        } else if are_base_files_rejected && let Self::Files(base) = self {
            debug_log::stack(
                &new.deploy,
                "Docker rejects the base, and the history has no version that it accepts",
            );
            base.fixed_rejection = Some(FixedRejection::WithoutHistory);
        }
    }

    /// Makes the `deployable` version the base of the change to `new`. The impact of the change is kept, but further
    /// searches use `history`, which starts at that version.
    fn replace_base(
        &mut self,
        mut deployable: OldFiles,
        history: StackHistory,
        new: &DeployInputs,
    ) {
        let Self::Files(base) = self else { return };
        let commit = deployable.name().to_owned();
        debug_log::stack(
            &new.deploy,
            format_args!("Docker rejects the base, so commit {commit} replaces it"),
        );

        let history = Some(Arc::new(history));
        deployable.impact = base.impact.take().map(|it| StackImpact { history, ..it });
        deployable.fixed_rejection = Some(FixedRejection::ComparedWith(commit));
        **base = deployable;
    }

    /// Returns the earlier versions, if the state is the base of a change to its stack.
    pub(super) fn edited_history(&self) -> Option<&Arc<StackHistory>> {
        self.impact()?.history.as_ref().filter(|it| it.is_edited)
    }

    /// Whether `new` renames a config or secret without editing its file. That is how people fix a commit that Docker
    /// rejected for changing the content under the old name.
    fn has_object_renamed_in(&self, new: &DeployInputs, workspace: &Workspace) -> bool {
        let Some(old) = self.stack().filter(|it| !it.object_names.is_empty()) else {
            return false;
        };
        let Some(old_files) = old.files() else { return false };

        let (_, stack) = &*workspace.parse_cache.load_shared(new);
        new.object_names(stack).iter().any(|(file, name)| {
            old.object_names.get(file).is_some_and(|it| it != name)
                && !read::differs(old_files, new.tree(), file)
        })
    }
}

impl DeployInputs {
    /// Returns the name, or else the key, of each config and secret, by the absolute path of its file.
    pub(in crate::change) fn object_names(&self, stack: &Stack) -> BTreeMap<PathBuf, String> {
        let entry = |object: &Named<FileObject>| {
            let file = normalize_path(&self.working_dir.join(&object.value.file.as_ref()?.value));
            let name = match text(object.value.name.as_ref()) {
                "" => object.name.value.as_str(),
                name => name,
            };
            Some((file, name.to_owned()))
        };
        stack.configs.iter().chain(&stack.secrets).filter_map(entry).collect()
    }
}

impl StackHistory {
    fn timeline_of_errors(&self, new: &DeployInputs) -> Option<VersionTimeline<'_>> {
        VersionTimeline::new(new, self, FailureFilter::from_level(Severity::Error))
    }

    /// Returns for each finding of `new` whether the last deployable version lacks it. Returns `None` unless Docker
    /// rejects the base, and the history has such a version.
    pub(crate) fn added_since_deployable(
        &self,
        new: &DeployInputs,
        findings: &[Finding],
    ) -> Option<Vec<bool>> {
        self.timeline_of_errors(new)?.added_since_deployable(new, findings)
    }
}

impl VersionTimeline<'_> {
    /// See [`StackHistory::added_since_deployable`].
    pub(super) fn added_since_deployable(
        &mut self,
        new: &DeployInputs,
        findings: &[Finding],
    ) -> Option<Vec<bool>> {
        if self[BASE].acceptance() != Acceptance::Rejected {
            return None;
        }

        let version = self.previous(BASE)?;
        let deployable = self.reportable_state(version, new)?.stack;
        Some(deployable.findings().lacks(findings.iter()))
    }

    /// Returns the version before the base if Docker rejects the update from it to the base, but not to the new one.
    fn before_rejected_update(&mut self) -> Option<Position> {
        let previous = self.previous(BASE)?;
        if !self.stops_early(previous, BASE) || self.stops_early(previous, NEW) {
            return None;
        }

        let failures = self.transition(previous, BASE).failures.clone();
        let is_revert = failures.iter().any(|(key, _)| self.revert_target(BASE, key).is_some());
        (!is_revert).then_some(previous)
    }

    /// Reads a version as the old side of a report, with the rules and nodes of the `new` one.
    fn reportable_state(&self, version: Position, new: &DeployInputs) -> Option<OldFiles> {
        let old = &self[version].loaded.inputs;
        // This version can predate the deploy script. It gets the base's variables, so that they don't show as changes.
        let base = &self[BASE].loaded.inputs.deploy;
        let deploy = old.deploy.clone().or_values_of(base, |it| old.environment.contains_key(it));
        let mut deploy = deploy.before(&new.deploy, &new.name);
        deploy.options.lookups = new.deploy.options.lookups.clone();

        let workspace = Workspace::of(Arc::clone(&new.disk.0)).with_files(Arc::clone(&old.disk.0));
        let name = format!("{:.8}", self.last_commit_with(version));
        let loaded = LoadedStack::read(deploy, &workspace)
            .or_log("the last deployable version cannot be the base")?;
        Some(OldFiles::revision(loaded, &name, PreparationDepth::Secrets))
    }
}
