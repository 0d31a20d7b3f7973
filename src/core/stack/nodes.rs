//! What the inventory tells rules about the nodes on which a service can run.

use std::collections::{BTreeMap, BTreeSet};

use crate::source::Named;
use crate::stack::Service;
use crate::stack::assumed_nodes::{AssumedNodes, excludes_managers, nodes_for_replicas};
use crate::stack::field::FieldValue;

/// What a repository shows about its nodes if it has no inventory.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeSigns {
    /// Whether something shows that the swarm has a second node.
    pub has_second_node: bool,
    /// Whether the stack was found in its repository, so that the lack of such a sign means something. A
    /// file that the user names may run on one node or on several.
    pub is_complete: bool,
    /// Whether the stack has an unknown constraint, which may be a sign of a second node.
    pub may_hide_sign: bool,
    /// Whether the stack runs on a developer's machine, which is one node.
    pub is_for_development: bool,
    /// Whether only other files show the second node.
    pub is_sign_elsewhere: bool,
}

/// The nodes of a swarm, as far as rules need them.
#[derive(Clone, Debug)]
pub enum SwarmNodes {
    /// They are those of a running swarm or of an inventory.
    Known {
        count: usize,
        has_workers: bool,
        /// The number of nodes that meet the constraints of each service.
        eligible: BTreeMap<String, usize>,
        /// The services whose constraints only workers meet.
        on_workers: BTreeSet<String>,
    },
    Assumed(NodeSigns),
}

impl Default for SwarmNodes {
    fn default() -> Self {
        Self::Assumed(NodeSigns::default())
    }
}

/// Whether a condition about the nodes holds, such as "this service can move to another node".
///
/// A boolean is not enough, because the nodes are only assumed if there is no inventory. If `nodes.yml` lists
/// one node, a database can't move away from its volume, which is `No`. If the repository merely shows no
/// sign of a second node, the answer is `WithMoreNodes("one node")`. A rule can then still report the risk,
/// at the level `info` and with a note about the assumption.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum HoldsOnNodes {
    No,
    /// It does not hold on the assumed nodes, but would on one more. The string names what was assumed.
    WithMoreNodes(&'static str),
    Yes,
}

impl SwarmNodes {
    /// Whether the swarm has a second node, or at least nothing speaks against it.
    pub fn are_several(&self) -> HoldsOnNodes {
        match self {
            Self::Known { count: ..=1, .. } => HoldsOnNodes::No,
            Self::Assumed(NodeSigns { has_second_node: false, is_complete: true, .. }) => {
                HoldsOnNodes::WithMoreNodes("one node")
            }
            _ => HoldsOnNodes::Yes,
        }
    }

    /// Whether the only node is assumed to be a developer's machine.
    pub fn are_for_development(&self) -> bool {
        matches!(self, Self::Assumed(NodeSigns { is_for_development: true, .. }))
    }

    /// Whether a service must have a task on another node than the manager that deploys it.
    pub fn force_off_manager(&self, service: &Named<Service>) -> bool {
        let is_spread = service.is_global() || nodes_for_replicas(service) > 1;
        !self.are_for_development()
            && (self.confine_to_workers(service)
                || (is_spread && self.has_several_nodes_for(service) == HoldsOnNodes::Yes))
    }

    /// Whether only workers meet the constraints of a service.
    pub fn confine_to_workers(&self, service: &Named<Service>) -> bool {
        match self {
            Self::Known { on_workers, .. } => on_workers.contains(&service.name.value),
            Self::Assumed(_) => excludes_managers(service),
        }
    }

    /// Whether the swarm has a worker.
    pub fn have_worker(&self) -> HoldsOnNodes {
        match self {
            Self::Known { has_workers: false, .. } => HoldsOnNodes::No,
            _ => self.are_several(),
        }
    }

    /// Whether more than one node meets the placement constraints of a service.
    pub fn has_several_nodes_for(&self, service: &Named<Service>) -> HoldsOnNodes {
        if service.constraints().is_empty() {
            return self.are_several();
        }
        // With an unknown value, `node.hostname == ${NODE}` may allow only one node. A constraint that excludes nodes
        // or selects a platform is not assumed to do that.
        let may_pin = |it: &str| !it.contains("!=") && !it.contains("platform");
        if service.constraints().iter().any(|it| FieldValue::of(it).is_unknown() && may_pin(it)) {
            return HoldsOnNodes::No;
        }

        match self {
            Self::Known { eligible, .. } => {
                if eligible.get(&service.name.value).is_some_and(|it| *it > 1) {
                    HoldsOnNodes::Yes
                } else {
                    HoldsOnNodes::No
                }
            }
            Self::Assumed(signs) => has_several_assumed_nodes(*signs, service),
        }
    }

    /// Whether `tasks` tasks that each need a node of their own take all the assumed nodes that can run the service.
    pub fn probably_fill(&self, service: &Named<Service>, tasks: u64) -> bool {
        let Self::Assumed(signs) = self else { return false };
        let is_unknown = service.constraints().iter().any(|it| FieldValue::of(it).is_unknown());
        signs.is_complete
            && !signs.may_hide_sign
            && !is_unknown
            && assumed(*signs, service).eligible(service).len() as u64 <= tasks
    }

    /// Whether a service probably has only one node, although no inventory says so: the swarm shows no sign
    /// of another, or the service needs a manager, of which most swarms have one.
    pub fn probably_confine(&self, service: &Named<Service>) -> bool {
        let Self::Assumed(signs) = self else { return false };
        let is_unknown = service.constraints().iter().any(|it| FieldValue::of(it).is_unknown());
        if is_unknown {
            return false;
        }

        let has_second_node = signs.has_second_node || signs.may_hide_sign;
        let nodes = assumed(NodeSigns { has_second_node, ..*signs }, service);
        matches!(nodes.eligible(service)[..], [is_manager] if is_manager)
    }
}

/// Whether more than one node can run a service, if there is no inventory and the nodes are guessed from `signs` in the
/// repository.
///
/// `WithMoreNodes` means that it would take one more worker. Its text says what the swarm was assumed to have.
fn has_several_assumed_nodes(signs: NodeSigns, service: &Service) -> HoldsOnNodes {
    let mut nodes = assumed(signs, service);
    if nodes.eligible(service).len() > 1 {
        return HoldsOnNodes::Yes;
    }

    nodes.add_worker();
    if nodes.eligible(service).len() <= 1 {
        HoldsOnNodes::No
    } else if !signs.is_complete {
        // The lack of a sign is no evidence against that further worker, as for a file that the user names and that its
        // repository doesn't deploy.
        HoldsOnNodes::Yes
    } else if signs.has_second_node {
        HoldsOnNodes::WithMoreNodes("one worker")
    } else {
        HoldsOnNodes::WithMoreNodes("one node")
    }
}

fn assumed(signs: NodeSigns, service: &Service) -> AssumedNodes {
    let mut nodes = AssumedNodes::new(signs.has_second_node);
    nodes.add(service);
    nodes
}
