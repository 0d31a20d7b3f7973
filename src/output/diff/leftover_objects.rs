//! The objects that a deploy does not remove, and the services that still use them.

use swarm_plan_core::plan::diff::{Diff, KeptVolume, Left, Object};
use swarm_plan_core::plural::plural;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};

use crate::review::text::join_abbreviated;

/// Objects of a kind that are used by the same services.
#[derive(PartialEq, Eq, Hash)]
pub(super) struct OrphanGroup {
    /// The kind of the objects, or `None` for volumes.
    object: Option<Object>,
    names: Vec<String>,
    users: Option<Vec<String>>,
    /// The services whose rollback needs the objects.
    former_users: Vec<String>,
    /// The command that lists what can be removed from their swarm.
    unused: String,
}

/// The heading of the list.
pub(super) const TITLE: &str = "No longer in the stack file, but Docker will not remove";

/// The order in which the kinds are listed.
const KINDS: [Object; 3] = [Object::Network, Object::Secret, Object::Config];

/// Groups the networks, secrets, configs and volumes that stay in the swarm although the stack no longer has them.
/// `docker stack deploy` never removes these. Leftover services get a finding or a row instead.
///
/// Each group becomes one sentence. Objects share one if they have the same kind, the same services still use them, and
/// either all or none of them have former users. Groups are sorted by kind. Volumes come last, in one group without an
/// `object`.
pub(super) fn groups(diff: &Diff, swarm: &SwarmSelection) -> Vec<OrphanGroup> {
    let facts = &diff.specs.facts;
    let shown = |services: Vec<String>| -> Vec<String> {
        services.iter().map(|it| facts.shown_name(it).to_owned()).collect()
    };

    let mut groups: Vec<OrphanGroup> = Vec::new();
    for leftover in diff.left.iter().filter(|it| it.object != Object::Service) {
        let users = diff.users(leftover).map(shown);
        let former_users = shown(diff.former_users(leftover));
        let is_same = |group: &&mut OrphanGroup| {
            group.object == Some(leftover.object)
                && group.users == users
                && group.former_users.is_empty() == former_users.is_empty()
        };

        if let Some(same) = groups.iter_mut().find(is_same) {
            same.names.push(leftover.name.clone());
            same.former_users.extend(former_users);
            same.former_users.sort();
            same.former_users.dedup();
        } else {
            groups.push(OrphanGroup {
                object: Some(leftover.object),
                names: vec![leftover.name.clone()],
                users,
                former_users,
                unused: unused(swarm),
            });
        }
    }
    groups.sort_by_key(|group| KINDS.iter().position(|it| Some(*it) == group.object));

    if !diff.volumes.is_empty() {
        let names = diff
            .volumes
            .iter()
            .map(|it| format!("{} of {}", it.name, facts.shown_name(&it.service)));
        groups.push(OrphanGroup {
            object: None,
            names: names.collect(),
            users: None,
            former_users: Vec::new(),
            unused: String::new(),
        });
    }
    groups
}

/// Describes a group in one sentence. The list of names is shortened unless `all` is set.
pub(super) fn sentence(group: &OrphanGroup, all: bool) -> String {
    let noun = plural(group.names.len(), group.object.map_or("volume", Object::word));
    let names = if all { group.names.join(", ") } else { join_abbreviated(&group.names) };
    let Some(object) = group.object else {
        return format!("{noun} {names} (the data will stay on the nodes)");
    };
    let fate =
        fate(object, &group.names, group.users.as_deref(), &group.former_users, &group.unused);
    format!("{noun} {names} ({fate})")
}

/// Explains why one object stays. The result follows the object's name.
pub(super) fn note(diff: &Diff, object: &Left, swarm: &SwarmSelection) -> String {
    let names = std::slice::from_ref(&object.name);
    fate(
        object.object,
        names,
        diff.users(object).as_deref(),
        &diff.former_users(object),
        &unused(swarm),
    )
}

/// Returns the command that knows what a rollback, a task or another stack file still needs.
fn unused(swarm: &SwarmSelection) -> String {
    SuggestedCommand::reading_swarm(&SwarmSelection { is_read: true, ..swarm.clone() }, "unused")
        .into()
}

/// Says what becomes of the objects with these `names`, which the stack file has dropped but a deploy does not remove.
///
/// `users` are the services that still use them, or `None` for a service, and if not all services of the swarm are
/// known. `former_users` stop using them in this deploy. `unused` is the `swarm-plan unused` command, which lists what
/// can be removed.
fn fate(
    object: Object,
    names: &[String],
    users: Option<&[String]>,
    former_users: &[String],
    unused: &str,
) -> String {
    if object == Object::Service {
        return "will keep running".to_owned();
    }

    let it = if names.len() == 1 { "it" } else { "them" };
    match users {
        None | Some([]) if !former_users.is_empty() => {
            format!("needed to roll back {}", join_abbreviated(former_users))
        }
        None | Some([]) => format!("`{unused}` shows whether anything still needs {it}"),
        Some(users) => format!("still used by {}", join_abbreviated(users)),
    }
}

/// Explains that the data of a volume stays on the nodes.
pub(super) fn volume(volume: &KeptVolume) -> String {
    format!("no service uses it after {}; its data stays on the nodes", volume.service)
}
