//! Reads both sides of one stack and compares them.

use std::collections::BTreeSet;
use std::path::PathBuf;

use swarm_plan_core::cluster::running::Running;
use swarm_plan_core::cluster::snapshot::Snapshot;

use crate::analysis::PreparationDepth;
use crate::analysis::not_checked::{GapKind, NotChecked};
use crate::analysis::{DeployContext, PlanRequest, prepare};
use crate::change::StackImpact;
use crate::change::old_state::OldState;
use crate::cli::args::Global;
use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::pair::{OldSideSource, StackPair};
use crate::cli::error::Error;
use crate::cli::plan as planning;
use crate::cli::{refusal, terminal};
use crate::deploy::footprint::LoadedStack;
use crate::deploy::refused::RejectedFiles;
use crate::deploy::{DeployInputs, StackDeploy, Workspace};
use crate::output::views::compare::{self, ComparisonOptions, UnchangedStackOptions};
use crate::output::{RejectionSummary, ReviewedComparison};
use crate::repository::disk::shown;
use crate::rules::framework::finding::Finding;

/// The result of comparing one stack.
pub(super) enum StackDiffResult<T> {
    /// The stack was compared. Holds the result of the `show` callback.
    Shown(T),
    /// No file of the stack has changed, and nothing needs to be shown.
    Same,
    /// Docker refuses the new side. Holds `None` if that has been reported.
    Refused(Option<RejectionSummary>),
}

/// How a stack is treated if none of its files has changed since the revision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum IfSame {
    /// It is compared like any other, which shows what a repeated deploy does.
    Compare,
    /// It is shown without changes.
    Show,
    /// It is only counted, unless it has a concern.
    Count,
}

/// Compares a stack and passes the result to `show`.
pub(super) fn compare<T>(
    pair: StackPair,
    if_same: IfSame,
    args: &Arguments,
    global: &Global,
    show: &mut dyn FnMut(&ReviewedComparison) -> Result<T, Error>,
) -> Result<StackDiffResult<T>, Error> {
    let StackPair { old, new: Some(new), workspace, impact, mut assumed } = pair else {
        return Ok(StackDiffResult::Same);
    };
    let inputs = new.read_from(&workspace)?;
    check_inventory(&inputs)?;

    // Without a report of the repository, nothing has listed these yet.
    if impact.is_none() && matches!(old, OldSideSource::File(_) | OldSideSource::Revision { .. }) {
        assumed.add(GapKind::EarlierValues, inputs.outside_values(&inputs.clone().load()));
    }

    let mut options = options(args, global)?;
    let mut show = |reviewed: &ReviewedComparison| {
        let mut review = reviewed.review.clone();
        if global.quiet && args.is_for_people() {
            review.not_checked = NotChecked::default();
        } else {
            review.not_checked.extend(&assumed);
        }
        show(&ReviewedComparison { review: &review, ..*reviewed }).map(StackDiffResult::Shown)
    };

    // A stack that the change does not touch can often be reviewed without reading its old side.
    let may_skip_old_side = if_same != IfSame::Compare || args.changed;
    if may_skip_old_side
        && let OldSideSource::Revision { name, .. } = &old
        && let Some(impact) = &impact
        && !impact.is_touched
    {
        let stack = Untouched { inputs: &inputs, workspace: &workspace, old_name: name, impact };
        if let Some(compared) = stack.review(if_same, options, args, global, &mut show) {
            return compared;
        }
    }

    check_size(&inputs)?;
    let mut old = old_state(old, &inputs, &workspace, args, global)?;
    let is_sound = impact.as_ref().is_some_and(|it| !has_concern(it));
    old.impact = impact;
    old.skip_rejected_versions(&inputs, &workspace);
    if if_same == IfSame::Count && is_sound && old.skip_simulation(&inputs) {
        options.simulation = None;
    }

    compare::compare(&inputs, &old, options, show).unwrap_or_else(|refused| {
        if args.has_overview() {
            return Ok(for_overview(&inputs, *refused, &old, args));
        }
        refusal::report(&inputs, *refused, &args.stack);
        Ok(StackDiffResult::Refused(None))
    })
}

/// Fails if the inventory is invalid, or does not fit the settings.
fn check_inventory(inputs: &DeployInputs) -> Result<(), Error> {
    if !refusal::check_inventory(inputs) {
        return Err(Error::Told);
    }
    if let Some(cluster) = &inputs.cluster {
        planning::check_policy(inputs.deploy.levels.policy(), cluster)?;
    }
    Ok(())
}

/// Fails if the stack is too large to simulate on its nodes.
fn check_size(inputs: &DeployInputs) -> Result<(), Error> {
    let context = DeployContext { depth: PreparationDepth::Specs, ..inputs.context() };
    if inputs.cluster.is_some()
        && let Some(message) = prepare(&mut inputs.sources.clone(), context).excess()
    {
        return Err(Error::usage(message));
    }
    Ok(())
}

/// Fails if `--assume` is invalid.
fn options(args: &Arguments, global: &Global) -> Result<ComparisonOptions, Error> {
    let assumptions = planning::assumptions(&args.assume)?;
    Ok(ComparisonOptions {
        simulation: Some(PlanRequest { assumptions, is_brief: false }),
        order: args.order_sections(global),
        show_secrets: args.stack.show_secrets,
        fail_on: args.fail_on.map(Into::into),
        excuses_outage: args.new,
    })
}

fn has_concern(impact: &StackImpact) -> bool {
    impact.findings.iter().any(Finding::is_concern)
}

/// A stack that the change since the revision `old_name` does not touch.
struct Untouched<'a> {
    inputs: &'a DeployInputs,
    workspace: &'a Workspace,
    old_name: &'a str,
    impact: &'a StackImpact,
}

impl Untouched<'_> {
    /// Reviews the stack without reading its old side. Returns `None` if it needs the full comparison.
    fn review<T>(
        &self,
        if_same: IfSame,
        mut options: ComparisonOptions,
        args: &Arguments,
        global: &Global,
        mut show: impl FnMut(&ReviewedComparison) -> Result<StackDiffResult<T>, Error>,
    ) -> Option<Result<StackDiffResult<T>, Error>> {
        let is_shown = if_same != IfSame::Count;
        if !is_shown {
            if args.changed || self.is_harmless() {
                return Some(Ok(StackDiffResult::Same));
            }
            options.simulation = None;
        }

        let parsed = Some(self.workspace.memory.load(self.inputs));
        let is_brief = !is_shown && !global.verbose && args.show.is_empty();
        let how = UnchangedStackOptions {
            old_name: self.old_name,
            parsed,
            reported: &self.impact.findings,
            with_calls: is_shown,
            is_brief,
        };
        let compared =
            compare::unchanged(self.inputs, how, options, |stack: &ReviewedComparison| {
                let has_line = is_shown || !stack.review.concerns.is_empty();
                if has_line { show(stack) } else { Ok(StackDiffResult::Same) }
            });

        match compared {
            Some(compared) => Some(compared),
            None if args.changed => Some(Ok(StackDiffResult::Same)),
            None if is_brief => self.refusal(args).map(Ok),
            None => None,
        }
    }

    fn is_harmless(&self) -> bool {
        self.inputs.context().running().is_none() && !has_concern(self.impact)
    }

    /// Returns the entry for the overview, if Docker refuses the stack.
    fn refusal<T>(&self, args: &Arguments) -> Option<StackDiffResult<T>> {
        let mut sources = self.inputs.sources.clone();
        let prepared = prepare(&mut sources, self.inputs.context());
        let refused = RejectedFiles::require_loadable(prepared, &sources).err()?;

        let mut old = OldState::absent(self.old_name);
        old.impact = Some(self.impact.clone());
        Some(for_overview(self.inputs, *refused, &old, args))
    }
}

fn for_overview<T>(
    inputs: &DeployInputs,
    refused: RejectedFiles,
    old: &OldState,
    args: &Arguments,
) -> StackDiffResult<T> {
    let show_secrets = args.stack.show_secrets;
    let in_one_line = |text: String| text.split_whitespace().collect::<Vec<_>>().join(" ");
    let refusal = compare::refusal(inputs, refused, old, show_secrets, |refused| {
        in_one_line(refusal::describe(inputs, refused, show_secrets))
    });
    StackDiffResult::Refused(Some(refusal))
}

fn old_state(
    old: OldSideSource,
    new: &DeployInputs,
    workspace: &Workspace,
    args: &Arguments,
    global: &Global,
) -> Result<OldState, Error> {
    // The old side runs on the same nodes, but shares no loaded stack.
    let workspace = Workspace::of(workspace.inventories.clone());
    match old {
        OldSideSource::Live(snapshot) => of_swarm(&snapshot, &snapshot.source),
        OldSideSource::Snapshot(snapshot, path) => of_swarm(&snapshot, &path.display().to_string()),
        OldSideSource::Revision { deploy: None, name, .. } => Ok(OldState::absent(&name)),
        OldSideSource::Revision { deploy: Some(mut deploy), files, name } => {
            deploy.lookups = new.deploy.lookups.clone();
            Ok(OldState::revision(
                LoadedStack::read(*deploy, &workspace.with_files(files))?,
                &name,
                PreparationDepth::Secrets,
            ))
        }
        OldSideSource::File(path) => of_file(path, new.clone(), &workspace, args, global),
    }
}

fn of_file(
    path: PathBuf,
    mut new: DeployInputs,
    workspace: &Workspace,
    args: &Arguments,
    global: &Global,
) -> Result<OldState, Error> {
    let name = path.display().to_string();
    let old = StackDeploy { files: vec![path], ..new.deploy.clone() };
    let old = old.before(&new.deploy, &new.name).read_from(workspace)?;

    let stack = new.load();
    if !global.quiet {
        report_shared_env_files(old.clone(), &new.service_env_files(&stack));
    }

    OldState::deployed(&old, &name, &new.object_files(&stack)).map_err(|refused| {
        terminal::complain(&refusal::describe(&old, *refused, args.stack.show_secrets));
        Error::Told
    })
}

/// Warns of the env files that both sides read from the disk: their earlier content is lost.
fn report_shared_env_files(mut old: DeployInputs, new_files: &BTreeSet<PathBuf>) {
    let stack = old.load();
    for path in old.service_env_files(&stack).intersection(new_files) {
        terminal::complain(&format!(
            "both stacks read {}, so its changes are not shown; to see them, use `--git REVISION`",
            shown(path)
        ));
    }
}

fn of_swarm(snapshot: &Snapshot, name: &str) -> Result<OldState, Error> {
    if snapshot.services.is_none() {
        return Err(Error::usage(format!("{name} does not contain the services of the swarm")));
    }
    Ok(OldState::swarm(Running { name: name.to_owned(), ..Running::of_snapshot(snapshot) }))
}
