//! Finds the secrets and configs that a script removes and creates again before it deploys.

use std::rc::Rc;

use rustc_hash::FxHashMap;
use swarm_plan_core::image::build::{RecreatedObject, ScriptedNetwork, ScriptedVolume};
use swarm_plan_core::stack::Object;

use crate::repository::discovery::base::route::{ConditionBranch, DeployRoute, DeployTarget};
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};

/// One step of replacing a secret or a config, or of preparing a network or a volume.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::repository::discovery) enum ObjectAction {
    /// Removes the services with these names, or takes secrets or configs from them. `*` is an unknown part.
    Release(Vec<String>),
    /// Removes an object, at a `location` such as `deploy.sh:3`.
    Remove { object: Object, name: String, location: String },
    /// Creates an object from these `files` of the repository.
    Create { object: Object, name: String, files: Vec<String> },
    /// Creates a network.
    CreateNetwork(ScriptedNetwork),
    /// Removes the networks with these names. `*` is an unknown part.
    RemoveNetworks(Vec<String>),
    /// Creates a volume whose files are on an NFS or SMB server. `*` is an unknown part of its name.
    CreateNetworkVolume(ScriptedVolume),
}

/// A command such as `docker secret rm`. Its fields other than `action` are those of a [`DeployRoute`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::repository::discovery) struct ObjectCommand {
    pub(in crate::repository::discovery) action: ObjectAction,
    pub(in crate::repository::discovery) target: DeployTarget,
    pub(in crate::repository::discovery) run: String,
    pub(in crate::repository::discovery) position: usize,
    pub(in crate::repository::discovery) branches: Vec<Rc<ConditionBranch>>,
}

impl ObjectCommand {
    /// Whether the command is on the way to a deploy, and for the same daemon. Another job of a pipeline, or a command
    /// for another daemon, usually prepares a test.
    pub(super) fn prepares(&self, deploy: &DeployRoute) -> bool {
        self.run == deploy.run && self.target == deploy.target && self.precedes(deploy)
    }

    /// Whether the command can run before a deploy, in the same swarm.
    pub(super) fn precedes(&self, deploy: &DeployRoute) -> bool {
        let is_excluded = |own: &Rc<ConditionBranch>| {
            deploy.branches.iter().any(|it| it.condition == own.condition && it.arm != own.arm)
        };
        let is_on_the_way = if self.run == deploy.run {
            self.position <= deploy.position && !self.branches.iter().any(is_excluded)
        } else {
            // The jobs of a pipeline follow each other, whereas the user might never run another Make target.
            let file = self.run.split(' ').next();
            file == deploy.run.split(' ').next()
                && file.and_then(detect_script_format) == Some(ScriptFormat::Yaml)
        };
        is_on_the_way && !self.target.differs_from(&deploy.target)
    }
}

/// Returns the secrets and configs that the `commands` remove and then create again under the same name before a
/// `deploy`, as with `docker secret rm key; docker secret create key key.pem`.
pub(super) fn before(deploy: &DeployRoute, commands: &[ObjectCommand]) -> Vec<RecreatedObject> {
    if !commands.iter().any(|it| matches!(it.action, ObjectAction::Remove { .. })) {
        return Vec::new();
    }

    let mut released = Vec::new();
    let mut removals = FxHashMap::default();
    let mut recreated = Vec::new();

    for ObjectCommand { action, run, .. } in commands.iter().filter(|it| it.precedes(deploy)) {
        match action {
            ObjectAction::CreateNetwork(_)
            | ObjectAction::RemoveNetworks(_)
            | ObjectAction::CreateNetworkVolume(_) => {}
            ObjectAction::Release(services) => released.extend_from_slice(services),
            ObjectAction::Remove { object, name, location } => {
                // Docker refuses to remove an object that is in use, so note how much of `released` precedes the
                // removal. With `run` in the key, only a creation in the same script run or CI job matches.
                removals.insert((run, object, name), (location, released.len()));
            }
            ObjectAction::Create { object, name, files } => {
                let removal = removals.remove(&(run, object, name));
                recreated.extend(removal.map(|(location, released_count)| RecreatedObject {
                    kind: object.word(),
                    name: name.clone(),
                    location: location.clone(),
                    files: files.clone(),
                    released_services: released[..released_count].to_vec(),
                }));
            }
        }
    }
    recreated
}
