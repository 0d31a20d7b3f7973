//! The properties of a rule that exclude each other.

use crate::rules::framework::rule::Rule;

/// Whether a rule reports something missing, which another file of the stack could supply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Absence {
    NotReported,
    /// Something that the stack needs because of what it does, such as the declaration of a network that it uses.
    Specific,
    /// Something that most short examples lack, such as a health check. Tests ignore it unless a fixture expects it.
    Common,
}

/// How the findings of a rule depend on the room on the nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CapacityRole {
    Independent,
    /// They depend on how much room the other stacks of the swarm take.
    Room,
    /// They are also about tasks that find no node. Old tasks may make room during the deploy, so the simulation must
    /// confirm each finding.
    PendingTasks,
}

/// How a report combines several findings of a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Grouping {
    /// They share a block if their helps are equal, or of one kind.
    ByHelp,
    /// They all share a block, because the help of one shows how to fix the others.
    OneRemedy,
    /// Like `ByHelp`, and their messages are so similar that a name is enough to tell them apart.
    Alike,
    /// Those with the same message have one cause, such as a missing file, and are merged.
    OneCause,
    /// The first about a subject, such as a host name, covers all later ones.
    OncePerSubject,
}

/// How the findings of a rule count in the review of a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeRole {
    Ordinary,
    /// A change can have the effect on purpose, so the findings name the comment that accepts them.
    Intentional,
    /// The impact recurs each time that the tasks of the service are replaced.
    EachRestart,
    /// They follow from the versions in the repository, and hold whatever runs.
    Repository,
    /// Like `Repository`, but they say that an edit was not checked, which also holds in a file that cannot be parsed.
    UncheckedEdit,
}

impl Rule {
    /// Whether the rule reports something missing that another file could provide.
    pub(crate) fn reports_absence(&self) -> bool {
        self.absence != Absence::NotReported
    }

    /// Whether its findings depend on the room that other stacks take.
    pub fn depends_on_capacity(&self) -> bool {
        self.capacity != CapacityRole::Independent
    }

    /// Whether its findings hold whatever runs.
    pub fn is_of_repository(&self) -> bool {
        matches!(self.in_change, ChangeRole::Repository | ChangeRole::UncheckedEdit)
    }
}
