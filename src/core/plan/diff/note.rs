//! The deprecated predecessor of [`Remark`], kept for compatibility.

#![expect(deprecated, reason = "all of it is kept for programs that know it")]

use crate::plan::diff::{Change, Remark};

/// Additional information about a change.
#[deprecated(note = "see `Remark`")]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    RunsAgain,
    RollbackLost { image: String },
    RenamedFrom { old: String, runs_on: bool },
    TakenOver,
    PortFreed { port: String, by: String },
    WasPaused,
    PassedOver { field: &'static str, docker: &'static str },
    Unseen,
    UsedBy { services: Vec<String> },
}

impl Note {
    /// Converts a remark, or returns `None` if it has no equivalent note.
    fn of(remark: &Remark) -> Option<Self> {
        Some(match remark.clone() {
            Remark::RunsAgain => Self::RunsAgain,
            Remark::RollbackLost { image } => Self::RollbackLost { image },
            Remark::RenamedFrom { old, runs_on } => Self::RenamedFrom { old, runs_on },
            Remark::TakenOver => Self::TakenOver,
            Remark::PortFreed { port, by } | Remark::PortSwapped { port, by } => {
                Self::PortFreed { port, by }
            }
            Remark::WasPaused => Self::WasPaused,
            Remark::PassedOver { field, docker } => Self::PassedOver { field, docker },
            Remark::Unseen | Remark::UnseenNetwork => Self::Unseen,
            Remark::UsedBy { services } => Self::UsedBy { services },
            Remark::Resumes { .. }
            | Remark::MayResume
            | Remark::Stays { .. }
            | Remark::NotRunning { .. }
            | Remark::SameContent { .. } => return None,
        })
    }
}

impl Change {
    /// Fills the deprecated `notes` field from the remarks.
    pub(super) fn with_notes(mut self) -> Self {
        self.notes = self.remarks.iter().filter_map(Note::of).collect();
        self
    }
}
