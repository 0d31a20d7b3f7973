//! Decides which of the networks, secrets and configs that a script creates exist when it deploys.

use swarm_plan_core::stack::Object;

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::route::DeployTarget;
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};
use crate::repository::discovery::interpreting::script_facts::{DeployCommand, RunMoment};

/// The result of a command such as `docker secret create`.
#[derive(Debug, PartialEq, Eq, Hash)]
pub(crate) struct CreatedObject {
    pub object: Object,
    /// Has `*` for each unknown part.
    pub name: String,
    pub target: DeployTarget,
    pub moment: RunMoment,
}

impl CreatedObject {
    /// Whether the object can exist when a deploy command later in the same file runs.
    pub(crate) fn is_ready_for(&self, deploy: &DeployCommand) -> bool {
        // A network is usually created once, by a setup step that isn't part of each deploy.
        if self.object == Object::Network {
            return true;
        }

        // The jobs of a pipeline follow each other, whereas the user might never run another Make target.
        let run = &self.moment.run;
        let is_pipeline =
            run.split(' ').next().and_then(detect_script_format) == Some(ScriptFormat::Yaml);
        let is_earlier_job = is_pipeline && *run != deploy.run;

        deploy.evidence == DeployEvidence::Deployed
            && (is_earlier_job || self.moment.before(deploy).is_some())
            && !self.target.differs_from(&deploy.run_state.target())
    }
}
