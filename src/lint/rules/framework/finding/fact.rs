//! What a few rules tell a later step about their findings.

use std::collections::BTreeMap;

use crate::behavior::calls::route::RouteFault;
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::framework::finding::{Finding, FindingCause};
use crate::rules::framework::shared_cause::SharedCause;

/// Something that a rule knows about one finding, and that a later step asks for. Most findings have none.
#[derive(Clone, Debug)]
pub(crate) enum FindingFact {
    /// What has brought the problem about. A finding has at most one cause.
    Cause(FindingCause),
    /// What makes a report join it with other findings of its rule.
    SharedCause(SharedCause),
    /// A fault of the routing table that it reports, or that causes the loss which it reports.
    RouteFault(RouteFault),
    /// The variable that its help changes, although the service only reads it at its first start.
    FirstStartVariable(FirstStartVariable),
    /// The services that could be deployed without running into it, until that becomes a part of its help.
    PartialRelease(Box<PartialRelease>),
    /// Its global service matches no node. That can be intended, unless the service has tasks now.
    LeavesNoNode,
    /// It says that the tasks of its service might not start, although its rule fails no deploy.
    TasksMightNotStart,
    /// Its tasks start and then damage their data, although its rule usually keeps tasks from starting.
    OnlyDamagesData,
    /// The name in the swarm of the config or secret that its fix renames, because Docker rejects the new content.
    RenamedObject(String),
    /// The deploy certainly separates its service from this data.
    LeavesData(Box<LeftData>),
}

/// A variable whose value a service stores in its volume when it first starts, such as `POSTGRES_USER`.
#[derive(Clone, Debug)]
pub struct FirstStartVariable {
    /// The key of the service.
    pub service: String,
    pub name: String,
}

/// Data that a service will leave behind. The fields are not masked, so they can contain private text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeftData {
    /// The name of the running service that has the data.
    pub owner: String,
    /// The volume or the directory that keeps the data. `None` if it is in a task, and is lost with that.
    pub storage: Option<String>,
    pub destination: DataDestination,
}

/// Where a service looks for its data after it has left that behind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DataDestination {
    /// This volume or directory.
    Storage(String),
    /// The storage of the same name on another node.
    OtherNode,
    /// The file system of its task.
    Task,
}

impl LeftData {
    /// Describes the data in a `storage` that stays on the node of its `owner`, while the service moves to another.
    pub(crate) fn on_node(storage: &str, owner: &str) -> Self {
        Self {
            owner: owner.to_owned(),
            storage: Some(storage.to_owned()),
            destination: DataDestination::OtherNode,
        }
    }
}

impl From<LeftData> for FindingFact {
    fn from(data: LeftData) -> Self {
        Self::LeavesData(Box::new(data))
    }
}

/// A deploy of only the changed services that an outage does not affect.
///
/// A rule attaches it to a finding. `partial_release::offer_all` puts it into words once the errors of all rules are known.
#[derive(Clone, Debug)]
pub struct PartialRelease {
    /// The keys of the services to deploy.
    pub keys: Vec<String>,
    /// A clause that says why a changed service is not among them.
    pub obstacle: Option<String>,
    /// The names of the services that are failing, and that it leaves as they are.
    pub failing: Vec<String>,
    /// For each key, the names of the services that the order puts before it.
    pub predecessors: BTreeMap<String, Vec<String>>,
    pub stack_name: String,
    pub deploy: SuggestedCommand,
}

impl<S> Finding<S> {
    /// Adds what its rule knows.
    pub(crate) fn add_facts(&mut self, facts: impl IntoIterator<Item = FindingFact>) {
        self.facts.extend(facts);
    }

    /// Returns its cause, if a later step needs to know it.
    #[doc(hidden)]
    pub fn cause(&self) -> Option<&FindingCause> {
        self.facts
            .iter()
            .find_map(|it| if let FindingFact::Cause(cause) = it { Some(cause) } else { None })
    }

    /// Sets its cause, and replaces an earlier one.
    pub(crate) fn set_cause(&mut self, cause: FindingCause) {
        self.facts.retain(|it| !matches!(it, FindingFact::Cause(_)));
        self.facts.push(FindingFact::Cause(cause));
    }

    /// Returns the cause that it can share with other findings of its rule.
    pub(crate) fn shared_cause(&self) -> Option<&SharedCause> {
        self.facts.iter().find_map(|it| {
            if let FindingFact::SharedCause(cause) = it { Some(cause) } else { None }
        })
    }

    /// Removes and returns that cause.
    pub(crate) fn take_shared_cause(&mut self) -> Option<SharedCause> {
        let mut found = self.facts.extract_if(.., |it| matches!(it, FindingFact::SharedCause(_)));
        if let FindingFact::SharedCause(cause) = found.next()? { Some(cause) } else { None }
    }

    /// Returns the faults of the routing table that it is about.
    #[doc(hidden)]
    pub fn route_faults(&self) -> impl Iterator<Item = &RouteFault> {
        self.facts.iter().filter_map(|it| {
            if let FindingFact::RouteFault(fault) = it { Some(fault) } else { None }
        })
    }

    /// Returns the variable that its help changes, if the service only reads that at its first start.
    #[doc(hidden)]
    pub fn first_start_variable(&self) -> Option<&FirstStartVariable> {
        self.facts.iter().find_map(|it| {
            if let FindingFact::FirstStartVariable(variable) = it { Some(variable) } else { None }
        })
    }

    /// Whether it is only a warning because the service that matches no node is global.
    pub(crate) fn leaves_no_node(&self) -> bool {
        self.facts.iter().any(|it| matches!(it, FindingFact::LeavesNoNode))
    }

    /// Whether it says that tasks might not start, although its rule fails no deploy.
    #[doc(hidden)]
    pub fn says_tasks_might_not_start(&self) -> bool {
        self.facts.iter().any(|it| matches!(it, FindingFact::TasksMightNotStart))
    }

    /// Whether the tasks of its service start, so that the harm is to their data.
    #[doc(hidden)]
    pub fn only_damages_data(&self) -> bool {
        self.facts.iter().any(|it| matches!(it, FindingFact::OnlyDamagesData))
    }

    /// Returns the name of the config or secret that its fix renames.
    #[doc(hidden)]
    pub fn renamed_object(&self) -> Option<&str> {
        self.facts.iter().find_map(|it| {
            if let FindingFact::RenamedObject(name) = it { Some(name.as_str()) } else { None }
        })
    }

    /// Returns the data that the deploy certainly leaves behind.
    pub(crate) fn left_data(&self) -> Option<&LeftData> {
        self.facts.iter().find_map(|it| {
            if let FindingFact::LeavesData(data) = it { Some(&**data) } else { None }
        })
    }

    /// Whether it has a partial release that is not yet a part of its help.
    pub(crate) fn has_partial_release(&self) -> bool {
        self.facts.iter().any(|it| matches!(it, FindingFact::PartialRelease(_)))
    }

    /// Removes and returns that release.
    pub(crate) fn take_partial_release(&mut self) -> Option<Box<PartialRelease>> {
        let mut found =
            self.facts.extract_if(.., |it| matches!(it, FindingFact::PartialRelease(_)));
        if let FindingFact::PartialRelease(release) = found.next()? { Some(release) } else { None }
    }
}
