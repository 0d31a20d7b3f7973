//! Whether a change introduces a finding, and why we think so. Only `change::age` compares findings with a base.

use crate::rules::framework::finding::FindingOrigin;

/// The result of looking for a finding in the state before a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Age {
    New(WhyNew),
    Existing(WhyExisting),
}

/// The reason why a finding is attributed to a change. [`Self::explanation`] describes each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhyNew {
    WholeStackCounts,
    AbsentFromBase,
    CausedByUpdate,
    ReplacesAcceptedSecret,
    NeverDeployed,
    ServiceIsCreated,
    BreaksRunningService,
    AbsentFromSwarm,
    AtEditedSetting,
}

/// The reason why a finding is not attributed to a change. [`Self::explanation`] describes each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhyExisting {
    NotCompared,
    FilesAreUnchanged,
    TooMildToCompare,
    PresentInBase,
    PresentInDeployableVersion,
    HiddenInBase,
    AcceptedByBaseline,
    CausedByAnyRestart,
    PresentInSwarm,
    PresentBeforeLastDeploy,
    NotAtEditedSetting,
}

impl Age {
    /// Returns the age that follows from the rule alone. A rule that compares two versions reports only what is new.
    pub fn without_base(origin: FindingOrigin) -> Self {
        match origin {
            FindingOrigin::Change => Self::New(WhyNew::CausedByUpdate),
            _ => Self::Existing(WhyExisting::NotCompared),
        }
    }
}

impl WhyNew {
    /// Says why a finding is attributed to a change, as a clause that follows "new, because". The *base* is the version
    /// of the stack before that change.
    pub fn explanation(self) -> &'static str {
        match self {
            Self::WholeStackCounts => {
                "there is no base, or the hook was given an unchanged stack file"
            }
            Self::AbsentFromBase => "the base does not have it, or has it at a lower severity",
            Self::CausedByUpdate => "it comes from deploying this version after the previous one",
            Self::ReplacesAcceptedSecret => {
                "the baseline accepted a different secret in this location"
            }
            Self::NeverDeployed => {
                "it came with a commit that Docker rejects, so it was never deployed"
            }
            Self::ServiceIsCreated => "the deploy creates its service",
            Self::BreaksRunningService => "it stops the deploy of a service that works now",
            Self::AbsentFromSwarm => "the running service does not have it",
            Self::AtEditedSetting => "it points at a setting that the deploy changes",
        }
    }
}

impl WhyExisting {
    /// Says why a finding is not attributed to a change, as a clause that follows "not new, because". The *base* is the
    /// version of the stack before that change.
    pub fn explanation(self) -> &'static str {
        match self {
            Self::NotCompared => "no comparison attributes it to a change",
            Self::FilesAreUnchanged => "the files that it depends on are unchanged",
            Self::TooMildToCompare => {
                "its stack is unchanged, and its severity is too low to compare it"
            }
            Self::PresentInBase => "the base has it too",
            Self::PresentInDeployableVersion => "the last version that Docker accepts has it too",
            Self::HiddenInBase => "the base has the same line, where another mistake hid it",
            Self::AcceptedByBaseline => "the baseline accepts it",
            Self::CausedByAnyRestart => "any other restart would cause it too",
            Self::PresentInSwarm => "the running service has it too",
            Self::PresentBeforeLastDeploy => {
                "the stack had it before the deploy that this one undoes"
            }
            Self::NotAtEditedSetting => "the deploy does not change the setting that it points at",
        }
    }
}
