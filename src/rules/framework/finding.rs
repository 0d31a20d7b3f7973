//! A finding as the program handles it: the released [`Diagnostic`], and the facts that its text cannot carry.

use std::ops::{Deref, DerefMut};

use swarm_plan_core::source::Sources;

use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::copies::Copies;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::rule::{Harm, Stops};
use crate::rules::framework::subject::Subject;

/// A finding of a rule. Its rule and its subject identify it, and no code depends on its wording.
#[derive(Clone, Debug)]
pub(crate) struct Finding {
    pub diagnostic: Diagnostic,
    /// What it is about. Unless its rule says so, this is empty until the subject is derived from the span. A
    /// finding that stands for several places, such as the uses of an anchor, has the subject of each.
    pub subjects: Vec<Subject>,
    /// A hash of the values behind its text. Stacks that give a shared line different values have different findings.
    pub values: u64,
    /// What must be true for it to hold.
    pub assumptions: Vec<Assumption>,
    /// What it stops, if its rule has stated that for this finding.
    pub stated_stops: Option<Stops>,
    /// What does not work if it holds.
    pub stops: Stops,
    /// What it costs if it stops nothing.
    pub(super) harm: Harm,
    pub origin: Origin,
    /// The number of findings that it stands for, if it is beyond the limit of its rule and only counted.
    pub unlisted: Option<usize>,
    /// Whether it is an error whatever the settings say.
    pub is_certain: bool,
    /// Its level in the change that adds it, if it is milder in a stack that already has it.
    pub level_if_added: Option<Severity>,
    /// Whether the state before a change lacks it.
    pub is_new: bool,
}

/// How a rule has come to a finding.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Origin {
    /// It follows from the files and the nodes.
    #[default]
    State,
    /// It follows from the difference to what runs.
    Change,
    /// Another stack has the same conflict at a better place, such as the call that goes wrong.
    OtherSide,
}

impl Finding {
    /// Creates a finding that has no further facts yet. What it stops is decided together with its level.
    pub(crate) fn new(diagnostic: Diagnostic) -> Self {
        Self {
            diagnostic,
            subjects: Vec::new(),
            values: 0,
            assumptions: Vec::new(),
            stated_stops: None,
            stops: Stops::Nothing,
            harm: Harm::Other,
            origin: Origin::State,
            unlisted: None,
            is_certain: false,
            level_if_added: None,
            is_new: false,
        }
    }

    /// Returns how bad it is, for the order of a report.
    pub(crate) fn harm(&self) -> Harm {
        self.stops.harm().unwrap_or(self.harm)
    }

    /// Returns the conflict between stacks that it is about, if any.
    pub(crate) fn conflict(&self) -> Option<&Subject> {
        self.subjects.iter().find(|it| matches!(it, Subject::Shared { .. }))
    }

    /// Returns what its copies in other stacks have in common with it. `sources` are those of its stack.
    pub(crate) fn copies(&self, sources: &Sources) -> Copies {
        let (rule, severity) = (self.rule, self.severity);
        let conflict = self.conflict().map(|it| (rule, severity, it.clone()));
        let subject = self.subjects.first().map(Subject::without_stacks);
        let file = sources.get(self.span.source).name.clone();
        Copies {
            in_file: (rule, severity, subject, file, self.span.range(), self.values),
            conflict,
        }
    }
}

impl Deref for Finding {
    type Target = Diagnostic;

    fn deref(&self) -> &Diagnostic {
        &self.diagnostic
    }
}

impl DerefMut for Finding {
    fn deref_mut(&mut self) -> &mut Diagnostic {
        &mut self.diagnostic
    }
}
