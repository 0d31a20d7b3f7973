//! The input of rules that check a stack against an inventory.

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::plan::AddressUsage;
use swarm_plan_core::plan::Plan;
use swarm_plan_core::plan::Policy;
use swarm_plan_core::plan::Shortage;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::plan::failure_effect::FailureModel;
use swarm_plan_core::rollout::DeadEnd;
use swarm_plan_core::scheduler::PlacementSearch;
use swarm_plan_core::scheduler::{NetworkDrivers, Schedule, Scheduled};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::spec::{ServiceSpec, Specs};

/// A stack and the swarm that it is deployed to.
///
/// This is the input of the checks that need more than the stack files. For example, to report that `replicas: 5`
/// doesn't fit, a rule finds the pending tasks in `schedule`, and the line to point at in `stack`.
///
/// Use [`Self::spec`], which reads `all`, to see what a service asks for. `specs` lacks some services, and
/// [`Self::scheduled`] returns `None` for those.
///
/// Unlike a `StackDeploy`, which only says where the inputs of a stack are, it has the loaded stack and its specs.
#[derive(Clone, Copy, Debug)]
pub struct StackOnCluster<'a> {
    pub cluster: &'a Cluster,
    pub stack: &'a Stack,
    /// The stack name, which prefixes the names of the objects that the deploy creates.
    pub name: &'a str,
    /// The specs that the deploy sends, without services that Docker refuses or that have unknown
    /// values.
    pub specs: &'a Specs,
    /// Like `specs`, but with all services.
    pub all: &'a Specs,
    pub networks: &'a NetworkDrivers,
    /// The availability requirements from the settings.
    pub policy: &'a Policy,
    /// The simulated placement of the tasks, or `None` if the inventory has no nodes.
    pub schedule: Option<&'a Schedule<'a>>,
    /// The changes to the running stack. Set only while [`Check::Change`](super::Check::Change)
    /// runs.
    pub diff: Option<&'a Diff<'a>>,
}

impl<'a> StackOnCluster<'a> {
    /// Returns the spec that the deploy sends for a service.
    pub fn spec(&self, service: &Named<Service>) -> Option<&'a ServiceSpec> {
        self.all.services.get(&service.name.value)
    }

    /// Returns the simulated placement of a service's tasks, or `None` if it was not scheduled.
    pub(crate) fn scheduled(&self, service: &Named<Service>) -> Option<&'a Scheduled<'a>> {
        let name = self.specs.services.get(&service.name.value)?.name.as_str();
        // The schedule of one stack lists its services first, sorted by name.
        let schedule = self.schedule?;
        let deployed = schedule.services.get(..self.specs.services.len())?;
        let found = deployed.binary_search_by(|it| it.name.cmp(name)).ok().map(|at| &deployed[at]);
        found.or_else(|| schedule.services.iter().find(|it| it.name == name))
    }
}

/// The simulation of a swarm, as one of its stacks sees it. Rules read it, and never start one.
pub trait SimulationView: std::fmt::Debug + Sync {
    /// The placement without the services whose unknown values decide how much room they take. `None` if
    /// the stack has no such service.
    fn certain_schedule(&self) -> Option<&Schedule<'_>>;

    /// Where the tasks run once the deploy and its updates have ended. The schedule of the deployment still has
    /// replaced tasks on their old nodes.
    fn final_schedule(&self) -> &Schedule<'_>;

    /// Returns the links between the services of [`Self::plan`], which must exist.
    fn failure_model(&self) -> &FailureModel;

    /// A copy of the plan without those services. Only the services of the stack have keys.
    fn plan(&self) -> Option<Plan<'_>>;

    /// The plan of the swarm with the remedies for a shortage, unless the swarm is too large to try any.
    fn remedies(&self, shortage: Shortage) -> Option<Plan<'_>>;

    /// Why the update that this deploy starts for the service with this full name cannot finish.
    fn stuck_update(&self, service: &str) -> Option<DeadEnd>;

    /// The addresses that the tasks of the swarm use.
    fn addresses(&self) -> &AddressUsage;

    /// Whether the stack already had pending tasks before the deploy, and has no more after it.
    fn keeps_pending_count(&self) -> bool;

    /// The orders that were tried, without the services of unknown size. Its indexes refer to
    /// [`Self::certain_schedule`], or to the schedule of the deployment if that is `None`.
    fn search(&self) -> &PlacementSearch;
}
