//! What a rule can ask about the deploy of a stack: its files, its script and its swarm.

use std::sync::LazyLock;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::source::Files;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::swarm::convert::Existing;

use crate::deploy_tools::DeployMethod;
use crate::deploy_tools::wrong_swarm::WrongSwarm;

/// The inputs of a deploy besides its stack files. A rule takes from them what only it needs, so that the stack needs no
/// field for that.
#[derive(Clone, Copy)]
pub struct Surroundings<'a> {
    /// `None` if the question needs no files, as in a search of the history. Rules use `RuleContext::files`.
    pub(crate) files: Option<&'a dyn Files>,
    /// The tool or the script that deploys.
    pub(crate) method: &'a DeployMethod,
    /// The nodes, and what runs on them, as far as they are known.
    pub(crate) cluster: Option<&'a Cluster>,
    /// Whether the inventory has a part that was not understood.
    pub(crate) is_inventory_half_read: bool,
    /// Set if the running swarm is that of another environment.
    pub(crate) wrong_swarm: Option<&'a WrongSwarm>,
    /// The networks, secrets and configs that the swarm has.
    pub(crate) existing: &'a Existing,
    /// Rules get only the names of its variables, so that no finding can quote a value that the stack does not use.
    environment: &'a Environment,
}

impl<'a> Surroundings<'a> {
    /// Returns the surroundings of a deploy with these variables, about which nothing else is known.
    pub(crate) fn with_variables(environment: &'a Environment) -> Self {
        static DOCKER: LazyLock<DeployMethod> = LazyLock::new(DeployMethod::default);
        static UNKNOWN: LazyLock<Existing> = LazyLock::new(Existing::default);
        Self {
            files: None,
            method: &DOCKER,
            cluster: None,
            is_inventory_half_read: false,
            wrong_swarm: None,
            existing: &UNKNOWN,
            environment,
        }
    }

    /// Returns the names of the variables that the deploy sets.
    pub(crate) fn set_variables(self) -> impl Iterator<Item = &'a str> {
        self.environment.keys().map(String::as_str)
    }

    /// Whether the deploy gives a variable a value that the repository does not have.
    pub(crate) fn gives_variable(self, name: &str) -> bool {
        self.environment.given().names.contains(name)
    }

    /// Whether the deploy may set variables whose names are not known.
    pub(crate) fn gives_other_variables(self) -> bool {
        self.environment.given().others
    }
}

impl Default for Surroundings<'_> {
    fn default() -> Self {
        static NO_VARIABLES: LazyLock<Environment> = LazyLock::new(Environment::default);
        Self::with_variables(&NO_VARIABLES)
    }
}

impl std::fmt::Debug for Surroundings<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Surroundings").finish_non_exhaustive()
    }
}
