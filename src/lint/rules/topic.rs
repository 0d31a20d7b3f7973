//! The topics by which reports tell the findings of some rules from others, so that they need no IDs.

use crate::rules::{
    compose, id, image, inventory, network, placement, refusals, rollout, secrets, storage, swarm,
};

/// What the findings of a rule are about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RuleTopic {
    /// A service that leaves its stack file, but keeps running.
    OrphanedService,
    /// The deploy stops a migration halfway.
    RunningMigration,
    /// Data that a service loses in this deploy.
    LostData,
    /// Data that the tasks of a service don't share.
    SplitData,
    /// A service that keeps an old file, because it doesn't restart.
    MissedRestart,
    /// An image that the nodes cannot pull.
    MissingImage,
    /// A service whose tasks don't run now.
    ServiceDown,
    /// Managers that one failure can take down together.
    ManagersTogether,
    /// An external network, secret or config that the swarm lacks.
    MissingObject,
    /// A config or a secret that gets a new content under its old name.
    ChangedContent,
    InvalidYaml,
    /// An inventory that cannot be read as written.
    InvalidInventory,
    /// A key that a mapping has twice.
    RepeatedKey,
    /// A key for which Docker rejects a file that Compose accepts.
    ComposeKey,
    /// The output of Compose, which Docker would reject.
    ComposeOutput,
    /// A port that Swarm needs, and that a firewall closes.
    ClosedSwarmPort,
    /// A published port that is taken, or more open than it seems. A restart makes no difference to it.
    PublishedPort,
    /// A port in host mode that can move to another node.
    MovingPort,
    /// The removal of the stack before its deploy.
    RemovedStack,
    /// A secret that a variable passes to a service.
    PassedSecret,
    /// Any other topic.
    Other,
}

const RULES: [(RuleTopic, &[&str]); 20] = [
    (RuleTopic::OrphanedService, &[id::ORPHANED_SERVICE]),
    (RuleTopic::RunningMigration, &[rollout::migration_still_runs::RULE.id]),
    (RuleTopic::LostData, &[id::DATA_LEFT_BEHIND]),
    (RuleTopic::SplitData, &[placement::local_volume_on_several_nodes::RULE.id]),
    (RuleTopic::MissedRestart, &[storage::mounted_config_changed::RULE.id]),
    (RuleTopic::MissingImage, &[image::image_not_found::RULE.id]),
    (RuleTopic::ServiceDown, &[rollout::service_not_running::RULE.id]),
    (RuleTopic::ManagersTogether, &[inventory::managers_in_one_zone::RULE.id]),
    (RuleTopic::MissingObject, &id::MISSING_EXTERNAL_OBJECTS),
    (
        RuleTopic::ChangedContent,
        &[swarm::config_content_changed::RULE.id, swarm::secret_content_changed::RULE.id],
    ),
    (RuleTopic::InvalidYaml, &[id::YAML_SYNTAX]),
    (RuleTopic::InvalidInventory, &[inventory::invalid_inventory::RULE.id]),
    (RuleTopic::RepeatedKey, &id::REPEATED_KEYS),
    (
        RuleTopic::ComposeKey,
        &[
            id::COMPOSE_ONLY_KEY,
            refusals::FORBIDDEN_KEY.id,
            refusals::DEPENDS_ON_LONG_FORM.id,
            refusals::ENV_FILE_LONG_FORM.id,
        ],
    ),
    (RuleTopic::ComposeOutput, &[id::COMPOSE_OUTPUT_REFUSED]),
    (RuleTopic::ClosedSwarmPort, &[inventory::required_port_closed::RULE.id]),
    (
        RuleTopic::PublishedPort,
        &[
            swarm::port_held_by_another_service::RULE.id,
            network::node_service_port::RULE.id,
            network::database_port_published::RULE.id,
            compose::port_host_ip_ignored::RULE.id,
        ],
    ),
    (RuleTopic::MovingPort, &[rollout::host_port_unpinned::RULE.id]),
    (RuleTopic::RemovedStack, &[rollout::stack_removed_before_deploy::RULE.id]),
    (RuleTopic::PassedSecret, &[secrets::secret_from_variable::RULE.id]),
];

impl RuleTopic {
    /// Returns the topic of the rule with this ID. A problem without a rule has none of its own.
    pub fn of(rule: impl Into<Option<&'static str>>) -> Self {
        let Some(rule) = rule.into() else { return Self::Other };
        RULES.iter().find(|(_, ids)| ids.contains(&rule)).map_or(Self::Other, |(topic, _)| *topic)
    }
}
