//! The ways in which a repository deploys a stack: where to, in which run, and under which conditions.

use std::collections::BTreeSet;
use std::path::Path;

use crate::repository::discovery::base::name_words::EnvironmentKinds;
use crate::repository::discovery::base::placeholder;
use crate::repository::discovery::base::play_hosts::{HostCondition, TaskHosts};

/// One way in which a repository reaches the deploy of a stack. It has nothing to do with Traefik's routes.
///
/// If both `deploy.sh` and a CI job deploy `stack.yml` as `shop` with the same inputs, there is one stack with two
/// routes. A stack that was only guessed from its file has none. Comparing the routes of two stacks shows whether
/// they can share a swarm, and which is deployed first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DeployRoute {
    pub target: DeployTarget,
    /// The `environment` of the CI job, if it is known.
    pub environment: Option<String>,
    /// Identifies one run of a script, CI job or Make target, including everything that it calls, or a tool's
    /// list of stacks. It starts with the path of the file or its directory.
    pub run: String,
    /// Increases with each deploy of the run.
    pub position: usize,
    /// The alternatives that the run has taken on its way to the deploy.
    pub branches: Vec<ConditionBranch>,
    /// Whether the command takes the name of the stack from a variable.
    pub(crate) has_variable_name: bool,
    /// Whether the Docker client runs on a machine outside the swarm.
    pub(crate) has_remote_client: bool,
    /// The index of the step whose variables the client puts into the files, if it runs on one of GitHub's machines.
    pub(crate) hosted_step: Option<usize>,
    /// The address of the machine on which the client runs, such as `ssh://deploy@example.org`, if `ssh` starts it.
    pub ssh_address: Option<String>,
    /// The hosts of its play to which a task of Ansible is limited.
    pub(crate) host_condition: Option<HostCondition>,
    /// The directory of the repository in which the command runs, if that is certain.
    pub directory: Option<String>,
}

/// Where a deploy goes. The default is wherever the Docker client points. An unknown part of a name is
/// written as `${NAME}`.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DeployTarget {
    /// The `environment` of the CI job, unless the host or the context is known.
    pub environment: Option<String>,
    /// The machine, or `TOOL/NAME` for a swarm that a tool knows by name.
    pub host: Option<String>,
    pub context: Option<String>,
}

impl DeployTarget {
    /// Whether the deploy says where it goes.
    pub(crate) fn is_given(&self) -> bool {
        *self != Self::default()
    }

    /// Whether it tells the Docker client where to connect. The environment of a CI job does not.
    pub(crate) fn selects_swarm(&self) -> bool {
        self.host.is_some() || self.context.is_some()
    }

    /// Whether it stands for the same swarm in every script. `$HOST` doesn't, but a secret of the repository does.
    pub fn is_fixed(&self) -> bool {
        let is_fixed = |name: &String| {
            name.split("${").skip(1).all(|it| it.starts_with("secrets.") || it.starts_with("vars."))
        };
        self.selects_swarm() && self.host.iter().chain(&self.context).all(is_fixed)
    }

    /// Returns the most specific of its names.
    pub fn name(&self) -> Option<&String> {
        self.context.as_ref().or(self.host.as_ref()).or(self.environment.as_ref())
    }

    /// Whether two deploys are known to go to different swarms. Only names of one kind can show that: a
    /// host, a context, a tool's name and a variable can all stand for the same swarm.
    pub(crate) fn differs_from(&self, other: &Self) -> bool {
        fn kind(name: &str) -> (bool, Option<&str>) {
            (name.starts_with("${"), name.split_once('/').map(|(tool, _)| tool))
        }
        let differ = |one: &Option<String>, other: &Option<String>| {
            one.as_ref().zip(other.as_ref()).is_some_and(|(a, b)| a != b && kind(a) == kind(b))
        };

        differ(&self.environment, &other.environment)
            || differ(&self.host, &other.host)
            || differ(&self.context, &other.context)
    }
}

/// One alternative of a condition that cannot be decided, or one value of a matrix or of an unknown variable.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ConditionBranch {
    /// Identifies the condition within its run.
    pub condition: String,
    pub arm: String,
}

impl DeployRoute {
    /// Returns the name by which people know the place that the deploy goes to.
    pub fn destination(&self) -> Option<String> {
        let names = [&self.environment, &self.target.context, &self.target.host];
        names.into_iter().flatten().find(|it| !it.contains("${")).cloned()
    }

    /// Whether both deploy from the same machine, although their plays of Ansible name other hosts.
    pub(crate) fn keeps_host_of(&self, other: &Self) -> bool {
        let [own_hosts, other_hosts] = [self, other].map(|route| TaskHosts {
            pattern: route.target.host.as_deref(),
            condition: route.host_condition.as_ref(),
        });
        self.target.context == other.target.context && own_hosts.keeps_host_of(other_hosts)
    }

    /// Returns the values of arguments and matrices that lead to the deploy, each once.
    pub fn choices(&self) -> Vec<String> {
        let is_name = |arm: &&String| {
            arm.starts_with(char::is_alphabetic) && !matches!(arm.as_str(), "true" | "false")
        };
        let arms = self.branches.iter().map(|it| &it.arm).filter(is_name);
        let known = arms.filter(|it| placeholder::is_known(it)).cloned();
        known.collect::<BTreeSet<_>>().into_iter().collect()
    }

    /// Returns whether both deploys can reach one swarm. The values of an argument separate them only if they
    /// name different environments.
    pub fn meets(&self, other: &Self) -> bool {
        let chosen = |route: &Self| {
            EnvironmentKinds::named_in(route.branches.iter().map(|branch| &branch.arm))
        };
        let is_apart = self.target.differs_from(&other.target)
            || (self.excludes(other) && chosen(self).differs_from(chosen(other)));
        !is_apart
    }

    /// Returns whether both deploys belong to the same run, but no execution of it reaches both.
    pub fn excludes(&self, other: &Self) -> bool {
        let differs = |own: &ConditionBranch| {
            other.branches.iter().any(|it| it.condition == own.condition && it.arm != own.arm)
        };
        self.run == other.run && self.branches.iter().any(differs)
    }
}

/// All that shows where a stack runs.
#[derive(Clone, Copy)]
pub struct DeploySite<'a> {
    /// The path of its inventory.
    pub nodes: Option<&'a Path>,
    pub routes: &'a [DeployRoute],
    pub is_for_development: bool,
}

impl<'a> DeploySite<'a> {
    /// Returns each route of this stack with each route of the `other`.
    fn route_pairs(self, other: Self) -> impl Iterator<Item = (&'a DeployRoute, &'a DeployRoute)> {
        self.routes.iter().flat_map(move |own| other.routes.iter().map(move |it| (own, it)))
    }

    /// Returns the pairs of routes on which both stacks can reach one swarm.
    pub(crate) fn meetings(
        self,
        other: Self,
    ) -> impl Iterator<Item = (&'a DeployRoute, &'a DeployRoute)> {
        self.route_pairs(other).filter(|(own, other)| own.meets(other))
    }

    /// Whether one run deploys both stacks to the same target.
    pub(crate) fn is_in_run_of(self, other: Self) -> bool {
        self.route_pairs(other).any(|(one, other)| {
            one.run == other.run && one.target == other.target && !one.excludes(other)
        })
    }

    /// Whether the stacks have different inventories or targets, or only one runs on a developer's machine.
    pub fn is_apart_from(self, other: Self) -> bool {
        let has_routes = !self.routes.is_empty() && !other.routes.is_empty();
        let inventories_differ =
            self.nodes.zip(other.nodes).is_some_and(|(own, other)| own != other);
        let targets_differ = || has_routes && self.meetings(other).next().is_none();
        let purposes_differ = self.is_for_development != other.is_for_development;
        let only_one_is_local =
            || purposes_differ && self.nodes.is_none() && !self.is_in_run_of(other);

        inventories_differ || targets_differ() || only_one_is_local()
    }
}
