//! The view of `diff` and of the editor's lenses: the outcome of a deploy that follows an earlier state.

use rustc_hash::FxHashSet;

use crate::analysis::contents::running;
use crate::analysis::outcome::starts_tasks;
use crate::analysis::{self, Contents, Context, Outcome, Prepared, Scope, Simulation};
use crate::deploy::old_state::OldState;
use crate::deploy::{Inputs, connections, digests, lookups, review};
use crate::engine::may_hide_objects;
use crate::not_checked::{Kind, NotChecked};
use crate::output::{Checked, Comparison, Review, Reviewed};
use crate::plan;
use crate::plan::diff::{self, Object};
use crate::source::Sources;
use crate::stack::{Stack, Verdict};

/// Stack files that Docker refuses before it changes anything.
#[derive(Debug)]
pub(crate) struct Refused {
    pub sources: Sources,
    pub stack: Stack,
    pub verdict: Verdict,
}

impl Refused {
    /// Returns a prepared deploy, unless Docker refuses its files.
    pub(super) fn unless<'a>(
        prepared: Prepared<'a>,
        sources: &Sources,
    ) -> Result<Prepared<'a>, Box<Self>> {
        match prepared.refusal().cloned() {
            None => Ok(prepared),
            Some(verdict) => {
                Err(Box::new(Self { sources: sources.clone(), stack: prepared.stack, verdict }))
            }
        }
    }
}

/// How a comparison is made.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Options<'a> {
    /// `None` if no task is to be placed.
    pub simulation: Option<Simulation<'a>>,
    pub show_secrets: bool,
}

/// Judges a deploy that follows an old state, and passes the outcome to `work`.
///
/// # Errors
///
/// If Docker refuses the new stack files.
pub(crate) fn judge_after<T>(
    inputs: &Inputs,
    old: &OldState,
    simulation: Option<Simulation>,
    work: impl FnOnce(&Prepared, &Outcome, &Sources) -> T,
) -> Result<T, Box<Refused>> {
    let mut sources = inputs.sources.clone();
    let context =
        Context { earlier: old.facts(), ..inputs.context_on(old.on(inputs.cluster.as_ref())) };
    let prepared = Refused::unless(analysis::prepare(&mut sources, context), &sources)?;
    let mut outcome =
        analysis::judge(&prepared, &sources, Scope { simulation, ..Scope::default() });
    review::mark_new(&mut outcome, old, &sources, inputs);
    Ok(work(&prepared, &outcome, &sources))
}

/// Compares a deploy with an old state, and passes the result to `show`.
///
/// # Errors
///
/// If Docker refuses the new stack files.
pub(crate) fn compare<T>(
    inputs: &Inputs,
    old: &OldState,
    options: Options,
    show: impl FnOnce(&Reviewed) -> T,
) -> Result<T, Box<Refused>> {
    judge_after(inputs, old, options.simulation, |prepared, outcome, sources| {
        let diff =
            outcome.diff.as_ref().expect("Docker reads the files, and the old state is known");
        let hidden = inputs.secrets(sources, &prepared.stack);
        let mut secrets = vec![Checked { hidden: &hidden, ..Checked::new(sources, &[]) }];
        if let Some(old) = &old.stack {
            secrets.push(Checked { hidden: &old.hidden, ..Checked::new(&old.sources, &[]) });
        }
        let is_masked = !options.show_secrets;
        let (plan, secrets) = (outcome.plan.as_ref(), is_masked.then_some(secrets.as_slice()));
        let comparison = Comparison { diff, plan, sources, hidden: secrets };
        let review = Review {
            concerns: review::describe(outcome, sources, is_masked.then_some(&hidden), inputs),
            connections: connections::describe(
                prepared,
                sources,
                is_masked.then_some(&hidden),
                inputs,
                &[],
            ),
            image_reasons: digests::reasons(prepared, &old.running),
            is_old_refused: old.stack.as_ref().is_some_and(|it| it.is_refused),
            not_checked: not_checked(inputs, old, &prepared.stack, &comparison),
        };
        show(&Reviewed { comparison, review: &review })
    })
}

/// Shows a stack as unchanged without reading its earlier version, which the caller knows to be the
/// same. `is_same` is asked after the stack has read its files. The calls are listed only `with_calls`.
///
/// Returns `None` if it is not the same, or has a finding that concerns a deploy. Only [`compare`] can
/// describe such a stack.
pub(crate) fn unchanged<T>(
    inputs: &Inputs,
    old_name: &str,
    is_same: impl FnOnce() -> bool,
    with_calls: bool,
    options: Options,
    show: impl FnOnce(&Reviewed) -> T,
) -> Option<T> {
    let mut sources = inputs.sources.clone();
    let context = Context { contents: Contents::Read, ..inputs.context() };
    let prepared = analysis::prepare(&mut sources, context);
    if !is_same() || prepared.verdict.is_some() || context.running().is_some() {
        return None;
    }
    let is_plannable = |_: &Simulation| {
        context
            .request
            .cluster
            .is_some_and(|it| plan::too_many_tasks(&prepared.specs, it).is_none())
    };
    let scope =
        Scope { is_verdict_only: true, simulation: options.simulation.filter(is_plannable) };
    let mut outcome = analysis::judge(&prepared, &sources, scope);
    let running = running(old_name, &prepared.specs);
    outcome.diff = Some(diff::unchanged(&inputs.name, &prepared.specs, &running));
    let diff = outcome.diff.as_ref().filter(|_| outcome.concerns().is_empty())?;
    // No value is shown, so there is nothing to mask.
    let comparison =
        Comparison { diff, plan: outcome.plan.as_ref(), sources: &sources, hidden: Some(&[]) };
    let mut review = Review::default();
    if with_calls {
        let hidden = (!options.show_secrets).then(|| inputs.secrets(&sources, &prepared.stack));
        review.connections =
            connections::describe(&prepared, &sources, hidden.as_ref(), inputs, &[]);
    }
    Some(show(&Reviewed { comparison, review: &review }))
}

/// Returns the checks that could not be made for the services that change.
fn not_checked(
    inputs: &Inputs,
    old: &OldState,
    stack: &Stack,
    comparison: &Comparison,
) -> NotChecked {
    let services = comparison.diff.changes().filter(|it| it.object == Object::Service);
    let changed = services.filter(|it| starts_tasks(it));
    let changed: FxHashSet<&str> = changed.filter_map(|it| it.key.as_deref()).collect();
    let mut part = stack.clone();
    part.services.retain(|it| changed.contains(it.name.value.as_str()));
    let mut gaps = inputs.not_checked(&part, comparison.sources, comparison.plan.is_some());
    // A lookup also decides whether an unchanged service restarts.
    gaps.add(Kind::ImageLookups, lookups::failures(stack, comparison.sources));
    if may_hide_objects(&old.running.name) {
        let created = comparison.diff.changes().filter(|it| it.outcome == diff::Outcome::Create);
        gaps.add(Kind::HiddenObjects, created.map(|it| &it.name));
    }
    let (diff, flags) = (comparison.diff, inputs.deploy.flags());
    if inputs.deploy.method.tool().has_switches() {
        let left = diff.left.iter().filter(|it| it.object == diff::Object::Service);
        gaps.add(Kind::PruneSwitch, left.filter(|_| flags.prune.is_none()).map(|it| &it.name));
        let kept = diff
            .changes()
            .filter(|it| it.object == diff::Object::Service && it.outcome < diff::Outcome::Create);
        let may_pull = flags.resolve_image.is_none() && old.stack.is_none();
        gaps.add(Kind::PullSwitch, kept.filter(|_| may_pull).map(|it| &it.name));
    }
    // Both sides have the same name, whatever it is.
    if old.stack.is_some() {
        gaps.remove(Kind::StackName);
    }
    if changed.is_empty() {
        for kind in [Kind::ExternalNetworks, Kind::ExternalSecrets, Kind::ExternalConfigs] {
            gaps.remove(kind);
        }
    }
    if old.stack.as_ref().is_some_and(|it| it.is_refused) {
        gaps.add(Kind::RunningState, [&inputs.name]);
    }
    gaps
}
