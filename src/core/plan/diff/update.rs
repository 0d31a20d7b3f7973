//! The last step of a deploy: Docker creates and updates services, and Swarm can refuse them.

use crate::cluster::running::{RunningService, Shortfall, belongs_to_stack, shortfall};
use crate::plan::diff::services::{IMAGE_PATH, ServicePair};
use crate::plan::diff::steps::DiffContext;
use crate::plan::diff::{
    Change, Field, FieldNote, Object, Outcome, Remark, Request, normal, ports, retry, tasks,
};
use crate::plan::host_ports::HostPortMove;
use crate::sentence::Sentence;
use crate::stack::StackProblemDetails;
use crate::swarm::facts::ServiceFacts;
use crate::swarm::newer;
use crate::swarm::spec::{Mode, ServiceSpec, TaskSpec};
use crate::swarm::validate::{self, Refused, SpecRefusal, Subject};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// Returns what the deploy does with each service of the stack, sorted by name.
pub(super) fn changes(context: &DiffContext) -> Vec<Change> {
    // The conflicts between the stack's own services, such as a port that two of them publish. Reversed, so that the
    // first conflict of each service wins.
    let clashes: BTreeMap<String, SpecRefusal> =
        (validate::stack(context.request.specs).into_iter().rev())
            .filter_map(|it| match it.subject {
                Subject::Service(key) => Some((key, it.refusal)),
                _ => None,
            })
            .collect();

    let services = context.request.specs.services.iter();
    let mut changes: Vec<Change> =
        services.map(|(key, spec)| service_change(context, key, spec, &clashes)).collect();
    ports::refuse_swaps(&mut changes);
    // A deploy in several steps, as with `diff --script`, frees a port before another service takes it.
    if context.request.specs.facts.is_in_steps {
        ports::accept_moves(&mut changes);
    }
    changes.sort_by(|a, b| a.name.cmp(&b.name));
    changes
}

/// Returns what the deploy does with the service `key` of the stack file: it creates or updates it,
/// or fails. `clashes` has the conflicts between the stack's own services.
fn service_change(
    context: &DiffContext,
    key: &str,
    new: &ServiceSpec,
    clashes: &BTreeMap<String, SpecRefusal>,
) -> Change {
    let request = &context.request;
    // An older Engine ignores the fields that its API does not have.
    let mut new = new.clone();
    let ignored_fields = newer::pass_over(&mut new, request.running.api);
    let new = &new;

    let written = context.written.get(key).copied();
    // Docker updates only a service with the stack's label. Without one, `pair` is `None`, and the service is
    // created.
    let running = own_service(request, new);
    let pair = running.as_deref().map(|old| ServicePair {
        old,
        new,
        facts: context.request.specs.facts.of(new),
        earlier: context.request.running.facts.of(&old.spec),
        written,
        cluster: request.cluster,
        nodes: &context.nodes,
        listed: &context.listed,
    });

    let mut change = Change {
        key: Some(key.to_owned()),
        span: written.map(|it| it.name.place.span),
        tasks: tasks::wanted(new),
        ..Change::of(Object::Service, &new.name, Outcome::Create)
    };
    if let Some(pair) = &pair {
        change = with_update_effects(pair, change);
    }

    note_no_node(request, new, pair.as_ref(), &mut change);
    change.remarks.extend(
        ignored_fields.iter().map(|it| Remark::PassedOver { field: it.name, docker: it.docker }),
    );
    if let Some(&old) = context.renamed.get(new.name.as_str()) {
        change.remarks.push(Remark::RenamedFrom { old: old.to_owned(), runs_on: !request.prune });
    }

    // A refusal overrides the outcome, but the change keeps its fields and remarks.
    match first_error(context, key, new, pair.as_ref(), clashes.get(key), &mut change) {
        Some(error) => Change { outcome: Outcome::Fails, ..change }.with_message(Some(error)),
        None => change,
    }
}

/// Returns the running version of a service, if it belongs to this stack.
fn own_service<'a>(request: &Request<'a>, new: &ServiceSpec) -> Option<Cow<'a, RunningService>> {
    let running = request.running;
    let own = running
        .services
        .get(&new.name)
        .filter(|it| belongs_to_stack(&it.spec.labels, request.name))?;
    Some(if running.unreadable_lists.networks {
        Cow::Owned(in_networks_of(own, new))
    } else {
        Cow::Borrowed(own)
    })
}

/// Adds a remark if a global service matches no node, and so has no task after the deploy. `pair` has its running and
/// new versions, and is `None` if the service is being created.
fn note_no_node(
    request: &Request,
    new: &ServiceSpec,
    pair: Option<&ServicePair>,
    change: &mut Change,
) {
    let Some(cluster) = request.cluster else { return };
    let is_global = new.mode.is_per_node();
    let are_nodes_known = !cluster.nodes.is_empty();
    if !is_global || !are_nodes_known || shortfall::matching_nodes(new, cluster) > 0 {
        return;
    }

    // Add the remark if `GlobalTasks` says that all tasks stop. A service that has none to lose gets it only if no
    // other remark says that it isn't running.
    let is_reported = change.remarks.iter().any(|it| matches!(it, Remark::NotRunning { .. }));
    let has_no_task = pair.is_none() || change.tasks == Some(0);
    if stops_all_tasks(change) || (has_no_task && !is_reported) {
        change.remarks.push(Remark::NoNode);
    }
}

/// Returns the error with which Docker refuses a service, and records conflicts over ports in `change`.
/// `clash` is its conflict with another service of the stack.
///
/// The checks go from the client's conversion of the service to the manager's validation, and then to conflicts
/// with other services. `key` is the service's key in the stack file. `pair` has its running and new versions, and
/// is `None` if the service is being created. Returns `None` if Docker accepts it.
fn first_error(
    context: &DiffContext,
    key: &str,
    new: &ServiceSpec,
    pair: Option<&ServicePair>,
    clash: Option<&SpecRefusal>,
    change: &mut Change,
) -> Option<Sentence> {
    let request = &context.request;
    let name = &new.name;
    let verb = if pair.is_some() { "update" } else { "create" };
    let daemon_error = |reason: String| {
        let prefix = format!("failed to {verb} service {name}");
        Sentence::from(format!("{prefix}: Error response from daemon: {reason}"))
    };

    // An error about a default, as in `${PORT:-99999}`, is not certain: the deploy may set the variable.
    if !context.request.specs.facts.of(new).has_refused_default {
        if let Some((error, problem)) = context.unconverted.get(key) {
            if let StackProblemDetails::ExternalMissing { object, name, .. } = &problem.fact {
                change.missing_object = Some((*object, name.clone()));
            }
            return Some(error.to_owned());
        }
        if let Some(refusal) = request.first_certain(validate::service(new), name, &new.labels) {
            return Some(daemon_error(refusal.to_string()));
        }
    }

    // The ports of an existing service are checked again only if they change.
    if let Some(clash) = clash
        && pair.is_none_or(ServicePair::changes_ports)
    {
        change.is_port_taken = matches!(clash.reason, Refused::PortTaken { .. });
        return Some(daemon_error(clash.to_string()));
    }
    let taken = ports::taken(context, new, pair, change);
    if let Some(taken) = taken.or_else(|| ports::taken_by_variable(context, key, change)) {
        change.is_port_taken = true;
        return Some(daemon_error(taken));
    }
    if let Some(reason) = context.refused_variable_ports.get(key) {
        return Some(daemon_error(format!("rpc error: code = InvalidArgument desc = {reason}")));
    }

    if pair.is_some_and(ServicePair::changes_mode) {
        let mode = "rpc error: code = Unimplemented desc = service mode change is not allowed";
        return Some(daemon_error(mode.to_owned()));
    }

    // The running service of this name is not the stack's own, so Docker tries to create another.
    let is_name_taken = pair.is_none() && request.running.services.contains_key(name);
    is_name_taken.then(|| {
        daemon_error(format!(
            "rpc error: code = AlreadyExists desc = name conflicts with an existing object: \
             service {name} already exists"
        ))
    })
}

/// Completes `change` for a service that already runs: its changed fields, its outcome and its notes.
///
/// The outcome starts as the worst one among the fields, and is then corrected by the existing tasks. The note
/// about a retry depends on the final outcome, so it comes last.
fn with_update_effects(pair: &ServicePair, mut change: Change) -> Change {
    let ServicePair { new, facts, .. } = *pair;
    change.tasks = tasks::count(pair);
    (change.fields, change.depends_on) = pair.fields();
    add_unpinned_image(pair, &mut change);
    // Dropping the digest is only worth a note if the running image has one.
    let had_digest = pair.old.spec.task_template.container_spec.image.contains('@');
    if facts.drops_digest && had_digest {
        change.remarks.push(Remark::WithoutDigest);
    }

    drop_misleading_default_notes(&mut change.fields);
    drop_notes_of_replaced_volumes(&mut change.fields);
    // The manager refuses a change of mode, so the special cases for global services and jobs don't apply to one.
    if matches!(new.mode, Mode::Global(_)) && !pair.changes_mode() {
        apply_global_constraints(pair, &mut change);
    }
    change = change.with_worst_outcome();

    if new.mode.is_job() && !pair.changes_mode() {
        // Every deploy runs a job again, even if its spec is unchanged.
        change.outcome = change.outcome.max(Outcome::Restart);
        change.remarks.push(Remark::RunsAgain);
        // No field gives the job a new version, so say if the present one has not worked.
        if !change.fields.iter().any(|it| it.outcome == Outcome::Restart) {
            change.remarks.extend(not_running(pair));
        }
    } else {
        change = corrected_by_tasks(pair, change);
    }

    // A port in host mode can move to another node only if the service has tasks both before and after the deploy.
    if change.tasks != Some(0) && tasks::wanted(new) != Some(0) {
        let moved = HostPortMove::planned(pair.old, new, pair.cluster);
        change.remarks.extend(moved.map(Remark::HostPortMoves));
    }
    note_lost_rollback(pair, &mut change);
    change.remarks.extend(retry::note(pair, &change));
    change
}

/// Adds the image to the changed fields if it only loses the digest that the stack file gave it.
fn add_unpinned_image(pair: &ServicePair, change: &mut Change) {
    let is_listed = change.fields.iter().any(|it| it.path == IMAGE_PATH);
    if !is_listed && let Some(field) = pair.unpinned_image() {
        change.fields.push(field);
        change.remarks.push(Remark::Unpinned);
    }
}

/// Removes the note that a default value restarts tasks if another change restarts them anyway.
fn drop_misleading_default_notes(fields: &mut [Field]) {
    let is_default = |field: &Field| field.note == Some(FieldNote::Default);
    if fields.iter().any(|it| it.outcome == Outcome::Restart && !is_default(it)) {
        fields.iter_mut().filter(|it| is_default(it)).for_each(|it| it.note = None);
    }
}

/// Removes the note that a volume keeps its options from the mounts that get another source.
fn drop_notes_of_replaced_volumes(fields: &mut [Field]) {
    let mounts = fields.iter().filter_map(|it| it.path.strip_suffix(".Source"));
    let replaced: Vec<String> = mounts.map(str::to_owned).collect();

    for field in fields.iter_mut().filter(|it| it.note == Some(FieldNote::VolumeKept)) {
        if replaced.iter().any(|mount| field.path.starts_with(mount)) {
            field.note = None;
        }
    }
}

/// Corrects the outcome of changed constraints for a global service: they start and stop tasks, but
/// restart none.
///
/// For example, adding `node.role == worker` stops the tasks on the managers, and leaves the others running.
///
/// The fields arrive with the outcomes for a replicated service, and with notes such as how many tasks move. If tasks
/// may start or stop, the fields with a note become `Scale`, and a single remark on the service replaces their notes.
fn apply_global_constraints(pair: &ServicePair, change: &mut Change) {
    let counts = tasks::started_and_stopped(pair);
    // If the same nodes get a task as before, the fields need no correction. The counts are `None` if the nodes or
    // tasks are unknown, and then tasks may start or stop.
    let may_scale = counts != Some((0, 0));
    if !may_scale {
        return;
    }

    let mut has_certain_change = false;
    for field in change.fields.iter_mut().filter(|it| it.path.contains("Placement.Constraints")) {
        // A constraint such as `node.role == ${ROLE}` arrives as `Unknown` without a note. It may not change at all, so
        // the service gets its note only if another constraint changes.
        let has_unknown_value = field.outcome == Outcome::Unknown && field.note.is_none();
        has_certain_change |= !has_unknown_value;

        // A field without a note keeps its outcome. Either its value is unknown, or the tasks are replaced anyway, as
        // for a new image.
        if field.note.is_some() {
            field.outcome = Outcome::Scale;
            field.note = None;
        }
    }

    if has_certain_change {
        change.remarks.push(match counts {
            Some((started, stopped)) => Remark::GlobalTasks { started, stopped },
            None => Remark::GlobalTasksUnknown,
        });
    }
}

impl Change {
    /// Whether a global service has tasks, and its new constraints match no node.
    #[doc(hidden)]
    pub fn loses_all_nodes(&self) -> bool {
        stops_all_tasks(self) && self.remarks.contains(&Remark::NoNode)
    }
}

fn stops_all_tasks(change: &Change) -> bool {
    let stopped = change.tasks.unwrap_or_default();
    change.remarks.contains(&Remark::GlobalTasks { started: 0, stopped })
}

/// Adds a remark if this deploy keeps the tasks, but leaves `docker service rollback` unable to undo the last release.
///
/// Swarm keeps only one previous spec, and every update overwrites it, even one that changes nothing.
fn note_lost_rollback(pair: &ServicePair, change: &mut Change) {
    let old = pair.old;
    // An update that replaces the tasks is itself the release that a rollback should undo.
    let keeps_tasks = matches!(change.outcome, Outcome::None | Outcome::InPlace | Outcome::Scale);
    if !keeps_tasks {
        return;
    }
    let Some(previous) = &old.previous else { return };

    let before = normal::service(previous, &old.spec).task_template;
    let now = normal::service(&old.spec, &old.spec).task_template;
    if before.container_spec.image != now.container_spec.image {
        let image = previous.task_template.container_spec.image.clone();
        change.remarks.push(Remark::RollbackLost { image });
    } else if before != now {
        let keys = keys_of_last_update(pair, previous);
        // Nothing is lost if the last update only spelled out a default value.
        if !keys.is_empty() {
            change.remarks.push(Remark::RollbackOfKeysLost { keys });
        }
    }
}

/// Returns the stack file's keys, such as `command`, that the last update changed in the task template. It went from
/// the `previous` spec to the running one, `pair.old`.
fn keys_of_last_update(pair: &ServicePair, previous: &ServiceSpec) -> Vec<String> {
    let previous = RunningService { spec: previous.clone(), ..RunningService::default() };
    let facts = &ServiceFacts::default();
    let last_update =
        ServicePair { old: &previous, new: &pair.old.spec, facts, written: None, ..*pair };
    let (fields, _) = last_update.fields();

    let mut keys = Vec::new();
    for field in fields {
        // Spelling out a default value, or leaving it out, doesn't change how the tasks run.
        let is_edit =
            field.path.starts_with("TaskTemplate") && field.note != Some(FieldNote::Default);
        // Several fields can have one key, as two edited `extra_hosts` do.
        if is_edit && !keys.contains(&field.name) {
            keys.push(field.name);
        }
    }
    keys
}

/// Corrects the outcome that the changed fields suggest by looking at the tasks that exist.
///
/// The two can disagree in both directions. After a paused update, even an unchanged file replaces the tasks of the
/// old version. With `replicas: 0`, a new image replaces none.
///
/// `change.outcome` is what the fields suggest, and `change.replacing` is how many tasks Swarm would replace, or `None`
/// if that is unknown. Outcomes are ordered by significance: one below `Unknown` means that the fields restart no task.
/// The first three cases below correct the outcome, and the fourth only adds remarks.
fn corrected_by_tasks(pair: &ServicePair, mut change: Change) -> Change {
    // The manager refuses such an update, so no task is affected.
    if pair.changes_mode() {
        return change;
    }

    let old = pair.old;
    let is_paused = old.update.is_paused();
    // This is `false` if the last update did not finish, and the swarm doesn't show which spec each task has.
    let knows_task_versions = old.knows_versions();
    // This is for the last step. It is computed here because the first case below changes the fields.
    let has_restarting_field = change.fields.iter().any(|it| it.outcome == Outcome::Restart);

    change.replacing = tasks::replaced(pair);
    match change.replacing {
        // A field would restart tasks, but none needs replacing, as with `replicas: 0`.
        Some(0) if change.outcome == Outcome::Restart => {
            let restarting = change.fields.iter_mut().filter(|it| it.outcome == Outcome::Restart);
            restarting.for_each(|it| it.outcome = Outcome::InPlace);
            change = change.with_worst_outcome();
        }
        // No field restarts tasks, yet some are replaced. The last update has left them on an older version.
        Some(tasks @ 1..) if change.outcome < Outcome::Unknown => {
            change.outcome = Outcome::Restart;
            change.remarks.push(Remark::Resumes { tasks });
        }
        // No field restarts tasks, but the last update may have left some on an older version.
        _ if !knows_task_versions && change.outcome < Outcome::Unknown => {
            change.outcome = Outcome::Unknown;
            change.remarks.push(Remark::MayResume);
        }
        // The fields may start a new update while the last one is paused. If the versions of the tasks are known, also
        // say how many already have the new one, and stay.
        _ if is_paused && change.outcome >= Outcome::Unknown => {
            change.remarks.push(Remark::WasPaused);
            if knows_task_versions {
                note_staying_tasks(pair, &mut change);
            }
        }
        _ => {}
    }

    // A restarting field gives each slot a new task, even one that Swarm has given up on. Without such a field, tasks
    // that are down now may stay down, so the report mentions them.
    if !has_restarting_field {
        change.remarks.extend(not_running(pair));
    }
    change
}

/// Notes how many tasks a restart leaves alone, unless the number of replicas changes too.
fn note_staying_tasks(pair: &ServicePair, change: &mut Change) {
    let is_scaled = tasks::wanted(&pair.old.spec) != tasks::wanted(pair.new);
    if is_scaled || change.outcome != Outcome::Restart {
        return;
    }

    if let Some((total, replaced)) = change.tasks.zip(change.replacing)
        && total > replaced
    {
        change.remarks.push(Remark::Stays { tasks: total - replaced });
    }
}

/// Reports tasks that are not running now. If the nodes are known, the plan reports pending tasks.
fn not_running(pair: &ServicePair) -> Option<Remark> {
    let Shortfall { running, desired, error, is_pending, .. } = pair.old.shortfall(pair.cluster)?;
    let is_planned = is_pending && !pair.nodes.is_empty();
    let is_scaled_to_zero = tasks::wanted(pair.new) == Some(0);
    // New constraints can give a global service its first node.
    let may_find_node = desired == 0
        && (error.is_none() || shortfall::constraints(&pair.old.spec) != pair.constraints());
    let remark = Remark::NotRunning { running, tasks: desired, error };
    (!is_planned && !is_scaled_to_zero && !may_find_node).then_some(remark)
}

/// Returns the running service with the network names of `new`, for a swarm that denies access to its list of networks.
///
/// A running service refers to networks by ID, and only that list has their names. They are assumed to be unchanged if
/// their number is the same. This applies to its spec, its previous spec, and those of its tasks.
fn in_networks_of(old: &RunningService, new: &ServiceSpec) -> RunningService {
    let mut old = old.clone();
    let adopt = |task: &mut TaskSpec| {
        let own = &mut task.networks;
        let wanted = &new.task_template.networks;
        if own.len() == wanted.len() {
            for (own, wanted) in own.iter_mut().zip(wanted) {
                own.target.clone_from(&wanted.target);
            }
        }
    };

    adopt(&mut old.spec.task_template);
    old.previous.iter_mut().for_each(|it| adopt(&mut it.task_template));
    let tasks = old.tasks.iter_mut().flat_map(|it| &mut it.all);
    tasks.filter_map(|it| it.template.as_deref_mut()).for_each(adopt);
    old
}
