//! What a deploy does, or might do, that a comparison of its files cannot show.

use std::collections::BTreeSet;

use indexmap::IndexSet;
use swarm_plan_core::plan::diff::{Change, Outcome};
use swarm_plan_core::swarm::spec::Mode;
use swarm_plan_lint::analysis::gaps::GapKind;
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_project::deploy::outside_values::ReleaseVariable;

use crate::output::diff::report::effect::{EffectKind, RowEffect};
use crate::output::diff::report::routine::{self, RoutineRestart};
use crate::output::diff::report::rows::Row;
use crate::output::diff::report::stack::ComparedStack;
use crate::output::diff::report::subject::ObjectKind;
use crate::output::diff::{View, words};
use crate::review::comparison::ReviewedComparison;
use crate::review::diff_review::OldSpecs;
use crate::review::text::join_at_most;

/// The most services, and the most variables, that a caveat names.
const MAX_NAMES: usize = 3;

/// Adds to the `rows` of a changed stack the services that restart on every deploy, because a variable has a `fresh`
/// value each time, as in `image: app:${TAG}` where `TAG` is the commit or the time.
///
/// Both sides of a comparison get the same value, so the specs don't show these restarts.
pub(super) fn add_fresh_restarts(
    rows: &mut Vec<Row>,
    variables: &BTreeSet<ReleaseVariable>,
    reviewed: &ReviewedComparison,
    mask: &Mask,
) {
    for variable in variables {
        let Some(fresh) = variable.fresh else { continue };
        // There is nothing to add if, for example, the service already restarts or has no tasks.
        if !adds_restart(variable, rows, reviewed) {
            continue;
        }

        let restart = reviewed.plain_restart(&variable.service);
        let cause = routine::cause(&mask.redact(&variable.name), fresh);
        let effect = restart.followed_by(",").because(&cause);
        match rows.iter_mut().find(|it| it.is_of_service(&variable.service)) {
            // A new number of replicas is still news, whereas the restart supersedes an effect such as "will be
            // updated".
            Some(row) if row.effect.kind == EffectKind::Scales => {
                row.effect = RowEffect::both(&row.effect, &effect);
            }
            Some(row) => row.effect = effect,
            // Nothing else happens to this service. Mark its row as routine, so that such rows can be folded into one.
            None => {
                let is_named = variable.is_of_database_or_job;
                rows.push(Row {
                    routine: Some(RoutineRestart { cause, is_named }),
                    ..Row::new(ObjectKind::Service, mask.redact(&variable.service), effect)
                });
            }
        }
    }
}

/// Selects the `variables` for a caveat such as "If TAG has changed, web will restart", and masks their texts.
///
/// Their values come from outside Git, as in `image: app:${TAG}`, so comparing the files cannot show that restart. A
/// variable is left out if, for example, the `rows` already say that its service restarts.
pub(super) fn possible_releases(
    rows: &[Row],
    variables: &BTreeSet<ReleaseVariable>,
    reviewed: &ReviewedComparison,
    mask: &Mask,
) -> Vec<ReleaseVariable> {
    let restarting = variables.iter().filter(|it| adds_restart(it, rows, reviewed));
    restarting
        .map(|it| ReleaseVariable {
            name: mask.redact(&it.name),
            service: mask.redact(&it.service),
            ..*it
        })
        .collect()
}

/// Returns the closing paragraph about services that can restart although the rows of the `stacks` don't say so, such
/// as "If TAG has changed, web will restart."
///
/// It has up to three sentences: about variables that are `fresh` in every deploy, such as the commit, about variables
/// that may have changed, and about images whose source was edited. The last is left out if the verdict has it.
pub(super) fn image_caveat(
    stacks: &[ComparedStack],
    are_rebuilt_in_verdict: bool,
    view: View,
) -> Option<String> {
    let rebuilt = rebuilt_services(stacks).filter(|_| !are_rebuilt_in_verdict);
    let rebuilt = rebuilt.map(|(names, count)| {
        let images = if count == 1 { "its image is" } else { "their images are" };
        format!("If {images} rebuilt, {names} will restart.")
    });

    let effects = || stacks.iter().flat_map(ComparedStack::service_effects);
    let has_service_row = effects().next().is_some();
    // The kinds are ordered with the worst first, so this covers a restart and all that is worse.
    let promises_restart = !view.shows_all() && effects().any(|it| it <= EffectKind::Restarts);

    let (mut routine, mut possible) = (Vec::new(), Vec::new());
    for stack in stacks {
        // If no service has a row, the verdict promises that none will restart, so every exception matters. Otherwise,
        // only `-v` shows the variables that have nothing to do with the change.
        let all = stack.possible_releases.iter();
        let shown =
            all.filter(|it| view.shows_all() || !has_service_row || concerns_change(it, stack));
        // Beside a restart that the change causes, those of every deploy are only counted.
        let (counted, others): (Vec<_>, Vec<_>) =
            shown.partition(|it| promises_restart && it.fresh.is_some());
        routine.push(counted);
        possible.extend(others);
    }

    let sentences = [routine::in_other_stacks(&routine), variable_caveat(&possible), rebuilt];
    sentences.into_iter().flatten().reduce(|first, second| format!("{first} {second}"))
}

/// Whether a variable has to do with the change: it is new in each deploy, the change edits the image or a mounted file
/// of its service, or a row says that this service keeps running.
fn concerns_change(variable: &ReleaseVariable, stack: &ComparedStack) -> bool {
    variable.fresh.is_some()
        || stack.with_edited_source.contains(&variable.service)
        || stack.rows.is_empty()
        || stack.rows.iter().any(|it| it.is_of_service(&variable.service))
}

/// Returns the list and the number of the services that restart if their images are rebuilt, because the change edits
/// the source of those images. Returns `None` if there are none.
pub(super) fn rebuilt_services<'a>(
    stacks: impl IntoIterator<Item = &'a ComparedStack>,
) -> Option<(String, usize)> {
    let stacks = Vec::from_iter(stacks);
    // Leave out a service that already restarts according to another deploy of the same stack, which is one with the
    // same name or the same files.
    let is_news = |service: &str, stack: &ComparedStack| {
        let is_same = |it: &&&ComparedStack| {
            it.about.name == stack.about.name || it.about.files == stack.about.files
        };
        stacks.iter().filter(is_same).all(|it| keeps_tasks(&it.rows, service))
    };
    let services = stacks.iter().flat_map(|&stack| stack.rebuilt.iter().map(move |it| (it, stack)));
    let services: IndexSet<_> =
        services.filter(|(service, stack)| is_news(service, stack)).map(|(it, _)| it).collect();
    let services = Vec::from_iter(services);
    (!services.is_empty()).then(|| (join_at_most(&services, MAX_NAMES, "and"), services.len()))
}

/// Returns the sentence about the [`possible_releases`] of all stacks.
fn variable_caveat(variables: &[&ReleaseVariable]) -> Option<String> {
    let (services, names): (IndexSet<_>, IndexSet<_>) =
        variables.iter().map(|it| (&it.service, &it.name)).unzip();
    let services = join_at_most(&Vec::from_iter(services), MAX_NAMES, "and");
    let names = Vec::from_iter(names);
    let alternatives = join_at_most(&names, MAX_NAMES, "or");
    match names.len() {
        0 => None,
        1..=MAX_NAMES => Some(format!("If {alternatives} has changed, {services} will restart.")),
        _ => Some(format!("If a tag has changed ({alternatives}), its service will restart.")),
    }
}

/// Whether a new value of the variable restarts tasks that keep running according to the `rows` of a changed stack.
fn adds_restart(variable: &ReleaseVariable, rows: &[Row], reviewed: &ReviewedComparison) -> bool {
    let spec = reviewed.diff.specs.services.get(&variable.service);
    let has_tasks =
        spec.is_some_and(|it| !matches!(&it.mode, Mode::Replicated(it) if it.replicas == Some(0)));
    let may_keep_tasks = |row: &Row| {
        row.effect.kind.keeps_tasks()
            || (row.effect.kind == EffectKind::MightRestart && variable.fresh.is_some())
    };

    has_tasks
        && (!rows.is_empty() || reviewed.review.has_mounted_edit())
        && !reviewed.might_be_rejected()
        && rows.iter().filter(|it| it.is_of_service(&variable.service)).all(may_keep_tasks)
}

/// Whether the `rows` leave the tasks of the service with this key running.
pub(super) fn keeps_tasks(rows: &[Row], service: &str) -> bool {
    rows.iter().filter(|it| it.is_of_service(service)).all(|it| it.effect.kind.keeps_tasks())
}

/// Returns the caveat that placement was not checked, if the nodes are unknown and the change could leave tasks without
/// a node.
///
/// That is possible if it adds or edits a constraint or a reservation, or adds tasks to a service that has one.
pub(super) fn placement_caveat(
    rows: &[Row],
    reviewed: &ReviewedComparison,
) -> Option<&'static str> {
    let adds_requirement = |change: &Change| {
        let is_requirement = |path: &str| {
            path.contains("Placement.Constraints") || path.contains("Resources.Reservations")
        };
        let has_requirement = reviewed.spec(change).is_some_and(|spec| {
            let task = &spec.task_template;
            task.placement.iter().any(|it| !it.constraints.is_empty())
                || task.resources.iter().any(|it| it.reservations.is_some())
        });
        let adds_tasks = change.outcome == Outcome::Create
            || words::scaling(change).is_some_and(|(old, new)| new > old);
        has_requirement
            && (adds_tasks
                || change.fields.iter().any(|it| it.new.is_some() && is_requirement(&it.path)))
    };

    // If Docker rejects the old files, the specs can differ where nothing was edited. Then the `rows` must confirm the
    // change, with a new service or an edit under `deploy`.
    let has_reliable_specs = reviewed.review.old_specs() == OldSpecs::Exact;
    let may_add_requirement = |row: &Row| {
        row.effect.kind == EffectKind::Created
            || row.edits.iter().any(|it| it.key.starts_with("deploy"))
    };
    if !has_reliable_specs && !rows.iter().any(may_add_requirement) {
        return None;
    }

    let lacks_nodes = reviewed.plan.is_none()
        && reviewed.review.gaps().each().any(|(kind, _)| kind == GapKind::Placement);
    // Placement does not matter until Docker accepts the deploy.
    (lacks_nodes && !reviewed.might_be_rejected() && reviewed.diff.changes().any(adds_requirement))
        .then_some("Not checked: placement on your nodes (use --nodes or --live).")
}
