//! Answers the questions that the analysis of a deploy has about the past of a running swarm.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::private::PrivateText;
use swarm_plan_core::stack::running_text::RunningTexts;

use crate::analysis::history::{RevisionHistory, UpdatedService};
use crate::change::history::{provenance, running_text, stale, supplied_image};
use crate::deploy::DeployInputs;
use crate::models::manual_change::ServiceHistories;
use crate::models::revert::NewerInSwarm;

impl RevisionHistory for DeployInputs {
    fn of_services(&self, swarm: &Cluster, services: &[&str]) -> ServiceHistories {
        let found = provenance::search(&self.deploy, swarm, services);
        found.into_iter().map(|(name, it)| (name, it.history)).collect()
    }

    fn newer_in_swarm(
        &self,
        swarm: &Cluster,
        services: &[UpdatedService],
    ) -> BTreeMap<String, NewerInSwarm> {
        stale::newer_in_swarm(&self.deploy, swarm, services)
    }

    fn lacks_image(&self, key: &str, image: &str, variables: &BTreeSet<String>) -> bool {
        supplied_image::is_in_no_commit(&self.deploy, key, image, variables)
    }

    fn add_commits(&self, texts: &mut RunningTexts, private: &mut PrivateText) {
        running_text::add_commits(&self.deploy, texts, private);
    }
}
