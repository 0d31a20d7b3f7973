//! The environment of a deploy: what it is called, and where it goes.

use std::collections::BTreeSet;

use indexmap::IndexSet;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;

use crate::repository::discovery::base::deploy_facts::DeployFacts;
use crate::repository::discovery::base::name_words::{environment, spellings, telling_words};
use crate::repository::discovery::base::route::DeployRoute;
use crate::repository::discovery::base::stack_definition::StackDefinition;
use crate::repository::discovery::shell::host_name;

/// An environment such as staging or production.
///
/// For `docker --context eu stack deploy -c stack.yml -c stack.prod.yml shop`, its names are `eu`, `prod`, `production`
/// and `prd`, and its destination is the context `eu`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DeployEnvironment {
    /// The names that its inventory can have, in lowercase. Those of the swarm come first.
    pub names: Vec<String>,
    /// The swarms that it is known to go to. The default context is none, because it differs between machines.
    pub destinations: BTreeSet<Destination>,
}

/// A swarm that a deploy command selects.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Destination {
    Context(String),
    /// A manager, without the scheme, the user and the default port of its address.
    Host(String),
}

impl DeployEnvironment {
    /// Returns the environment of a stack that discovery has found.
    pub(crate) fn of(stack: &StackDefinition, facts: &DeployFacts) -> Self {
        let of_routes = facts.routes.iter().filter_map(Destination::of_route);
        // A route has no socket, but one can be forwarded from a manager.
        let host = facts.method.swarm.as_ref().and_then(|it| it.host.as_deref());
        let socket = host.filter(|it| it.starts_with("unix:") && !it.contains('$'));
        let destinations = of_routes.chain(socket.and_then(Destination::of_address)).collect();
        Self { names: environment_names(stack, facts), destinations }
    }
}

impl Destination {
    /// Returns the manager at an `address` such as `ssh://deploy@example.org`, unless that is the local Docker Engine.
    pub(crate) fn of_address(address: &str) -> Option<Self> {
        let host = host_name(address);
        let is_local = host == "localhost" || host.ends_with("/run/docker.sock");
        (!is_local && address != SwarmSelection::SOME_HOST).then_some(Self::Host(host))
    }

    fn of_route(route: &DeployRoute) -> Option<Self> {
        let is_known = |name: &&String| !name.contains("${");
        match (&route.target.host, &route.target.context) {
            // A tool knows its swarms as `TOOL/NAME`.
            (host, None) => host
                .as_ref()
                .filter(is_known)
                .filter(|it| !it.contains('/'))
                .and_then(|it| Self::of_address(it)),
            (None, context) => context.as_ref().filter(is_known).cloned().map(Self::Context),
            // The contexts of another machine mean nothing here.
            (Some(_), Some(_)) => None,
        }
    }

    /// Whether both are certain to be named differently. A context can stand for any host.
    pub(crate) fn differs_from(&self, other: &Self) -> bool {
        std::mem::discriminant(self) == std::mem::discriminant(other) && self != other
    }
}

/// Returns the names by which the environment of a deploy may be known, in lowercase, with those of its swarm first.
/// For `docker --context eu stack deploy -c stack.prod.yml shop`, they are `eu`, `prod`, `production` and `prd`.
fn environment_names(stack: &StackDefinition, facts: &DeployFacts) -> Vec<String> {
    let of_swarms =
        facts.routes.iter().flat_map(|it| [&it.environment, &it.target.context]).flatten();
    // This is the `production` of the label `shop (production)`, unless the label only names the deploy script.
    let of_label = facts.qualifier.iter().filter(|it| !it.names_command).map(|it| &it.text);
    // A later file overrides an earlier one, as in `-c prod.yml -c staging.yml`.
    let paths = stack.files.iter().rev().chain(&stack.env_files).chain(&facts.sourced);
    let mut of_paths = telling_words(stack.name.iter().chain(paths));
    // Of the words in paths and in the stack's name, only those such as `prod` or `staging` count.
    of_paths.retain(|it| environment(it).is_some());

    let mut names: Vec<_> =
        of_swarms.chain(of_label).chain(&of_paths).map(|it| it.to_lowercase()).collect();
    // A deploy has one stage, so the first name for one rules out those for others. Free names, such as `eu`, stay.
    let stage = names.iter().find_map(|it| environment(it));
    names.retain(|name| {
        let is_word = name.chars().all(|it| it.is_alphanumeric() || "-_".contains(it));
        is_word && environment(name).is_none_or(|it| Some(it) == stage)
    });
    let all: IndexSet<_> = names.iter().flat_map(|it| spellings(it)).collect();
    all.into_iter().map(str::to_owned).collect()
}
