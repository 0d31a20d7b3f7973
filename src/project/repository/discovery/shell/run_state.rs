//! What one path through a run has done so far: its branches, its target, and the stacks that it removed.

use std::fmt::Display;
use std::rc::Rc;

use swarm_plan_core::yaml::Node;
use swarm_plan_lint::deploy_tools::StackRemoval;

use crate::repository::discovery::base::placeholder::{self, StringPart};
use crate::repository::discovery::base::play_hosts::HostCondition;
use crate::repository::discovery::base::route::{ConditionBranch, DeployTarget};
use crate::repository::discovery::shell::ssh_address;

/// The maximum number of branches, and of removed stacks, that a `RunState` keeps.
const MAX_ENTRIES: usize = 64;

/// The part of a state that outlives a shell, and passes from one step or command of a run to the next.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct RunState {
    pub(in crate::repository::discovery) branches: Vec<Rc<ConditionBranch>>,
    /// The `environment` of the CI job.
    pub(in crate::repository::discovery) environment: Option<String>,
    /// The machine on which the commands run, or the server of a tool. `None` for the local machine.
    pub(in crate::repository::discovery) host: Option<String>,
    /// The hosts of its play to which a task of Ansible is limited.
    pub(in crate::repository::discovery) host_condition: Option<HostCondition>,
    /// The login and the port with which `ssh` reaches `host`, as in `deploy@example.org:2222`.
    pub(in crate::repository::discovery) ssh_address: Option<String>,
    /// The kind of machine that runs the CI job, if that is known.
    pub(in crate::repository::discovery) runner: Option<CiRunner>,
    /// The index of the current step, in a job that runs directly on one of GitHub's machines.
    pub(in crate::repository::discovery) hosted_step: Option<usize>,
    /// The argument of the last `docker context use`.
    pub(super) context: Option<String>,
    removed: Vec<Removed>,
}

/// The machine that a job of a workflow runs on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::repository::discovery) enum CiRunner {
    Hosted,
    /// It can be a node of the swarm.
    SelfHosted,
}

impl CiRunner {
    /// Tells from the `runs-on` of a workflow job whether it runs on one of GitHub's machines, whose labels are like
    /// `ubuntu-latest`, `macos-15` or `ubuntu-24.04-arm`. Any other runner is assumed to be self-hosted.
    pub(in crate::repository::discovery) fn of(runs_on: &Node) -> Self {
        let is_version = |word: &str| {
            matches!(word, "latest" | "slim")
                || word.bytes().all(|it| it.is_ascii_digit() || it == b'.')
        };
        match Self::label(runs_on).split('-').collect::<Vec<_>>()[..] {
            ["ubuntu" | "windows" | "macos", version]
            | ["ubuntu" | "windows", version, "arm"]
            | ["macos", version, "intel" | "large" | "xlarge"]
                if is_version(version) =>
            {
                Self::Hosted
            }
            _ => Self::SelfHosted,
        }
    }

    /// Returns the only label in `runs-on`. It is empty for a group or for several labels.
    pub(in crate::repository::discovery) fn label(runs_on: &Node) -> &str {
        match runs_on.as_list() {
            Some([only]) => only.as_text().unwrap_or_default(),
            _ => runs_on.as_text().unwrap_or_default(),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Removed {
    name: String,
    target: DeployTarget,
    removal: StackRemoval,
}

impl RunState {
    /// Records that the path takes one alternative of a condition.
    pub(in crate::repository::discovery) fn take(
        &mut self,
        condition: impl Display,
        arm: impl Display,
    ) {
        if self.branches.len() == MAX_ENTRIES {
            self.branches.remove(0);
        }
        self.branches.push(Rc::new(ConditionBranch {
            condition: condition.to_string(),
            arm: arm.to_string(),
        }));
    }

    /// Returns the swarm that a Docker command reaches.
    pub(in crate::repository::discovery) fn target(&self) -> DeployTarget {
        let context = self.context.as_deref().filter(|it| *it != "default");
        let host = self.host.as_deref().map(host_name);

        // A secret or a variable can have another value in each environment.
        let mut address = host.as_deref().into_iter().chain(context).peekable();
        let is_known = address.peek().is_some() && address.all(placeholder::is_known);
        let environment = if is_known { None } else { self.environment.as_deref() };

        DeployTarget {
            environment: environment.map(with_names),
            host: host.as_deref().map(with_names),
            context: context.map(with_names),
        }
    }

    /// Returns the value of `docker -H` that reaches the same swarm, if the commands run over SSH. `values` has those of
    /// some variables.
    pub(in crate::repository::discovery) fn docker_host(
        &self,
        values: &[(String, String)],
    ) -> Option<String> {
        // A context on that machine can lead to any other.
        let address = self.ssh_address.as_ref().filter(|_| self.target().context.is_none())?;
        ssh_address::as_docker_host(&placeholder::bind(address, values))
    }

    /// Records that a stack is removed from `target`.
    pub(in crate::repository::discovery) fn remove(
        &mut self,
        name: &str,
        target: DeployTarget,
        removal: StackRemoval,
    ) {
        self.removed.retain(|it| it.name != name || it.target != target);
        if self.removed.len() < MAX_ENTRIES {
            self.removed.push(Removed { name: name.to_owned(), target, removal });
        }
    }

    /// Returns the removal of a stack from the current target.
    pub(in crate::repository::discovery) fn removal(&self, name: &str) -> Option<StackRemoval> {
        let found = self.removed.iter().find(|it| it.name == name && it.target == self.target());
        found.map(|it| it.removal.clone())
    }

    /// Returns the names of the stacks that were removed from the current target.
    pub(in crate::repository::discovery) fn removed_stacks(&self) -> impl Iterator<Item = &String> {
        self.removed.iter().filter(|it| it.target == self.target()).map(|it| &it.name)
    }

    pub(super) fn has_removals(&self) -> bool {
        !self.removed.is_empty()
    }

    /// Returns whether a stack was removed, and nothing has taken time since.
    pub(in crate::repository::discovery) fn is_removing(&self) -> bool {
        self.removed.iter().any(|it| !it.removal.waits)
    }

    /// Records a command that takes enough time for the networks of removed stacks to disappear.
    pub(in crate::repository::discovery) fn wait(&mut self) {
        for it in &mut self.removed {
            it.removal.waits = true;
        }
    }

    /// Keeps only what also holds for another path.
    pub(in crate::repository::discovery) fn intersect(&mut self, other: &Self) {
        // Two paths usually start with the same branches.
        let mut counterparts = other.branches.iter();
        self.branches.retain(|it| counterparts.next() == Some(it) || other.branches.contains(it));
        self.removed.retain_mut(|own| {
            let same =
                other.removed.iter().find(|it| it.name == own.name && it.target == own.target);
            same.inspect(|it| own.removal.waits |= it.removal.waits).is_some()
        });
        if self.context != other.context {
            self.context = Some(placeholder::unknown());
        }
    }

    /// Adds the removals of another path.
    pub(in crate::repository::discovery) fn add_removals(&mut self, other: &Self) {
        for it in &other.removed {
            self.remove(&it.name, it.target.clone(), it.removal.clone());
        }
    }

    /// Whether [`Self::resume`] takes the same from both.
    pub(super) fn resumes_like(&self, other: &Self) -> bool {
        self.removed == other.removed && self.context == other.context
    }

    /// Continues after a subshell, script or step that ended with `other`.
    pub(in crate::repository::discovery) fn resume(&mut self, other: &Self) {
        self.removed.clone_from(&other.removed);
        if self.host == other.host {
            self.context.clone_from(&other.context);
        }
    }
}

/// Writes each unknown part of a text as `${NAME}`.
fn with_names(text: &str) -> String {
    let parts = placeholder::parts(text).into_iter().map(|part| match part {
        StringPart::Known(text) => text.to_owned(),
        StringPart::Variable(name, _) | StringPart::Content(name) | StringPart::Excerpt(name) => {
            format!("${{{name}}}")
        }
        StringPart::Stream(_) => "${}".to_owned(),
    });
    parts.collect()
}

/// Reduces an address such as `ssh://deploy@Example.org:22` to the name of the machine.
pub(in crate::repository::discovery) fn host_name(address: &str) -> String {
    let rest = address.split_once("://").map_or(address, |(_, rest)| rest);
    let rest = rest.rsplit_once('@').map_or(rest, |(_, host)| host).trim_end_matches('/');
    let rest =
        [":22", ":2375", ":2376"].iter().find_map(|it| rest.strip_suffix(it)).unwrap_or(rest);
    if placeholder::is_known(rest) { rest.to_lowercase() } else { rest.to_owned() }
}
