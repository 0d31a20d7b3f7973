//! Finds the network volumes that a script creates only on the node to which it deploys.

use swarm_plan_core::image::build::{ScriptedVolume, may_equal};

use crate::repository::discovery::base::route::DeployRoute;
use crate::repository::discovery::builds::recreated_objects::{ObjectAction, ObjectCommand};

/// Returns the NFS and SMB volumes that the `commands` create on the way to one of the `routes` of a stack, and nowhere
/// else. A command for another daemon, or in a script of its own, may be the one for the other nodes.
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
