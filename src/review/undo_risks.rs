//! Finds the data that an undo would put at risk, by the criteria of `data-left-behind` and `image-major-jump`.

use swarm_plan_core::cluster::{Cluster, UpdateState};
use swarm_plan_core::plan::local_volumes;
use swarm_plan_core::plan::undo::{UndoMethod, UndoTarget};
use swarm_plan_core::swarm::spec::{Mount, ServiceSpec};
use swarm_plan_core::value::keyword::MountType;
use swarm_plan_lint::rules::shared::data::{
    DataDirectory, data_mounts, data_writer, gets_same_data, is_scratch, major_jump, storage,
};

/// Returns why `method` must not restore the target, as a clause, or `None` if no data is at risk.
pub(crate) fn risk(target: &UndoTarget, method: UndoMethod, cluster: &Cluster) -> Option<String> {
    converted_data(target).or_else(|| {
        let left = dropped_mount(target).or_else(|| {
            node_local_mount(target).filter(|_| target.may_change_node(method, cluster))
        })?;
        Some(format!("it could start without the data in {}", storage(left)))
    })
}

fn converted_data(target: &UndoTarget) -> Option<String> {
    let writer = data_writer(target.service);
    let [from, to] = [&*writer, &target.spec].map(|it| &it.task_template.container_spec.image);
    let jump = major_jump(from, to, None).filter(|_| gets_same_data(&writer, &target.spec))?;
    Some(format!(
        "the update from version {} to {} might have converted its data",
        jump.to, jump.from
    ))
}

/// Returns a mount that holds data, and that the target lacks.
fn dropped_mount<'a>(target: &UndoTarget<'a>) -> Option<&'a Mount> {
    let service = target.service;
    let versions = service.versions();
    let has = |spec: &ServiceSpec, mount: &Mount| {
        spec.task_template.container_spec.mounts.iter().any(|it| storage(it) == storage(mount))
    };

    // After a completed update, Swarm may have forgotten the tasks that wrote to it.
    let is_history_lost = service.update == UpdateState::Completed && !target.has_served;
    let was_written = |mount: &&Mount| {
        is_history_lost
            || versions.served().any(|it| has(&service.made_from(versions.version_of(it)), mount))
    };
    data_mounts(&service.spec).filter(|it| !has(&target.spec, it)).find(was_written)
}

/// Returns a mount of the target whose data stays behind if a task starts on another node.
fn node_local_mount<'a>(target: &'a UndoTarget) -> Option<&'a Mount> {
    local_volumes(&target.spec).find(|it| !is_scratch(&it.target)).or_else(|| {
        // The nodes that a service may use often share a directory, so it only counts if those nodes change.
        let mount = DataDirectory::of(&target.spec)?.mount?;
        (mount.has_type(MountType::Bind) && target.has_other_constraints()).then_some(mount)
    })
}
