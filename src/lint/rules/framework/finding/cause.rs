//! The causes of findings that a later step treats in a way of their own.

use crate::behavior::subject::FindingSubject;
use crate::rules::framework::change::ChangeGap;
use crate::rules::framework::finding::{ExposedPassword, Finding, PassedSecret};

/// What a rule knows about the cause of one finding. What holds for all its findings is a property of its `Rule`.
#[derive(Clone, Debug)]
pub enum FindingCause {
    /// A misspelled word.
    Typo,
    /// Wrong indentation, so that the structure of the file is not what its author meant.
    Indentation,
    /// The removal of the service with this full name.
    RemovedService(String),
    /// The removal of the stack before its deploy, which takes all its services down.
    RemovedStack,
    /// The swarm lacks the external object with this full name.
    MissingObject(String),
    /// The deploy lacks a variable, so that the services with these keys get a default image.
    LostImage(Vec<String>),
    /// These stacks do not fit together.
    Shortage(FindingSubject),
    /// A name that no known service calls.
    UncalledName,
    /// A relative path in a bind mount.
    RelativePath {
        /// Its absolute form.
        resolved: String,
        /// Whether it is on a machine outside the swarm, so that a node has it only as a copy.
        is_off_nodes: bool,
    },
    /// A change whose effect is unknown.
    ChangeGap(ChangeGap),
    /// A password in plain text.
    Password(Box<ExposedPassword>),
    /// A secret that a variable passes.
    PassedSecret(Box<PassedSecret>),
}

impl<S> Finding<S> {
    /// Whether its cause is a misspelled word, which no step of a deploy would correct.
    #[doc(hidden)]
    pub fn is_typo(&self) -> bool {
        matches!(self.cause(), Some(FindingCause::Typo))
    }

    /// Returns the full name of the service whose removal causes it.
    #[doc(hidden)]
    pub fn removed_service(&self) -> Option<&String> {
        if let FindingCause::RemovedService(name) = self.cause()? { Some(name) } else { None }
    }

    /// Returns the absolute form of the relative path that it is about.
    #[doc(hidden)]
    pub fn resolved_path(&self) -> Option<&String> {
        if let FindingCause::RelativePath { resolved, .. } = self.cause()? {
            Some(resolved)
        } else {
            None
        }
    }

    /// Returns why the effect of a change is unknown.
    #[doc(hidden)]
    pub fn change_gap(&self) -> &ChangeGap {
        if let Some(FindingCause::ChangeGap(gap)) = self.cause() { gap } else { &ChangeGap::Other }
    }

    /// Returns the facts about the password in plain text that it reports.
    #[doc(hidden)]
    pub fn password(&self) -> Option<&ExposedPassword> {
        if let FindingCause::Password(password) = self.cause()? { Some(password) } else { None }
    }
}
