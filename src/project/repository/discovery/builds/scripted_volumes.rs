//! Finds the volumes that a script creates only on the node to which it deploys, and those that it empties or fills.

use swarm_plan_core::image::build::{ScriptedVolume, may_equal};

use crate::repository::discovery::base::placeholder;
use crate::repository::discovery::base::route::DeployRoute;
use crate::repository::discovery::builds::recreated_objects::{ObjectAction, ObjectCommand};
use crate::repository::discovery::shell::options;

/// Returns the NFS and SMB volumes that the `commands` create only on the node to which a stack is deployed. `routes`
/// are the ways in which scripts reach that deploy.
///
/// A volume is left out if a command on none of the `routes` creates it too, as for another daemon or in another
/// script. That command may be the one for the other nodes.
pub(super) fn on_one_node(
    routes: &[DeployRoute],
    commands: &[ObjectCommand],
) -> Vec<ScriptedVolume> {
    let (mut own, mut elsewhere) = (Vec::new(), Vec::new());
    for command in commands {
        if let ObjectAction::CreateNetworkVolume(volume) = &command.action {
            if routes.iter().any(|it| command.prepares(it)) {
                own.push(volume.clone());
            } else {
                elsewhere.push(volume);
            }
        }
    }
    own.retain(|volume| !elsewhere.iter().any(|it| may_equal(&it.name, &volume.name)));
    own
}

/// Returns the volumes that the command `words` removes, or mounts for writing. `*` is an unknown part of a name.
pub(super) fn changed_by(words: &[String]) -> Vec<String> {
    let is_removal = |pair: &[String]| {
        pair[0] == "volume" && matches!(pair[1].as_str(), "prune" | "remove" | "rm")
    };
    if let Some(at) = words.windows(2).position(is_removal) {
        // Options are no names, and neither is the `{}` of `xargs -I {}`.
        let names = words[at + 2..].iter().filter(|it| !it.starts_with('-') && *it != "{}");
        let names: Vec<_> = names.map(|it| placeholder::display_with_wildcards(it)).collect();
        // Without names, `prune` or `xargs` chooses them, so any volume may be removed.
        return if names.is_empty() { vec!["*".to_owned()] } else { names };
    }
    // Look for mounts only in commands such as `docker run` and `docker service create`.
    if !words.iter().any(|it| it == "run" || it == "create") {
        return Vec::new();
    }

    let mounts = options(words, &["-v", "--volume", "--mount"]);
    let mounts = mounts.iter().map(|it| placeholder::display_with_wildcards(it));
    mounts.filter_map(|it| writable_source(&it).map(str::to_owned)).collect()
}

/// Returns the source of a mount such as `data:/out` or `src=data,dst=/out`, unless it is read-only.
fn writable_source(mount: &str) -> Option<&str> {
    if mount.split([':', ',']).any(|it| matches!(it, "ro" | "readonly")) {
        return None;
    }
    let mut fields = mount.split(',').filter_map(|it| it.split_once('='));
    match fields.find(|(key, _)| matches!(*key, "source" | "src")) {
        Some((_, source)) => Some(source),
        None => mount.split_once(':').map(|(source, _)| source),
    }
}
