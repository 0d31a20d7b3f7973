//! Answers the questions that the analysis of a deploy has about the past of a running swarm.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::name_variables::NameVariable;
use swarm_plan_core::private::PrivateText;
use swarm_plan_core::stack::committed_value::CommittedValue;
use swarm_plan_core::stack::running_text::RunningTexts;
use swarm_plan_lint::analysis::history::{AskedService, ImageSource, RevisionHistory};
use swarm_plan_lint::behavior::running_commit::ServiceHistories;

use crate::change::history::comparison::committed_values;
use crate::change::history::head::HeadCommit;
use crate::change::history::versions::StackVersions;
use crate::change::history::{deployed_variables, running_commit, running_text, supplied_image};
use crate::deploy::DeployInputs;
use crate::deploy::footprint::LoadedStack;

/// The number of versions in which the text of a hashed value is looked for. Each takes as long to load as the stack itself.
const RECENT_VERSIONS: usize = 4;

impl RevisionHistory for DeployInputs {
    fn running_commits(&self, swarm: &Cluster, services: &[AskedService]) -> ServiceHistories {
        running_commit::find(&self.deploy, &self.environment, swarm, services)
    }

    fn source_of_image(&self, key: &str, image: &str, variables: &BTreeSet<String>) -> ImageSource {
        supplied_image::source_of(&self.deploy, key, image, variables)
    }

    fn has_deployed(&self, variable: &NameVariable, services: &[String]) -> bool {
        deployed_variables::has_deployed(&self.deploy, variable, services)
    }

    fn recent_values(&self, key: &str) -> BTreeSet<CommittedValue> {
        let Some(versions) = StackVersions::of(&self.deploy) else { return BTreeSet::new() };
        let values = versions.ancestors().take(RECENT_VERSIONS).flat_map(|(_, version)| {
            let LoadedStack { inputs, sources, stack } = &version.loaded;
            stack.service(key).map_or_default(|it| committed_values(it, stack, inputs, sources))
        });
        values.collect()
    }

    fn is_complete(&self) -> bool {
        HeadCommit::of_deploy(&self.deploy).is_some_and(|it| !it.is_shallow())
    }

    fn add_commits(&self, texts: &mut RunningTexts, private: &mut PrivateText) {
        running_text::add_commits(&self.deploy, texts, private);
    }
}
