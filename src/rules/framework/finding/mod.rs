//! A finding as the program handles it: the released [`Diagnostic`], and the facts that its text cannot carry.

use std::fmt::Display;
use std::ops::{Deref, DerefMut};

use swarm_plan_core::source::Sources;

use crate::models::calls::route::RouteFault;
use crate::models::subject::FindingSubject;
use crate::rules::framework::age::{Age, WhyNew};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::change::ChangeDoubt;
use crate::rules::framework::copies::{CopyKeys, InFile};
use crate::rules::framework::diagnostic::{Diagnostic, Severity, docker_note};
use crate::rules::framework::identity::FindingIdentity;
use crate::rules::framework::rule::{Impact, RuleImpact, Stops};
use crate::rules::framework::shared_cause::SharedCause;

/// A finding of a rule. Its rule and its identities tell it from others, and no code depends on its wording.
#[derive(Clone, Debug)]
pub(crate) struct Finding {
    pub diagnostic: Diagnostic,
    /// What it is about. Unless its rule says so, this is empty until the subject is derived from the span. A
    /// finding that stands for several places, such as the uses of an anchor, has the subject of each.
    pub subjects: Vec<FindingSubject>,
    /// Its identity at each of these subjects.
    pub identities: Vec<FindingIdentity>,
    /// A hash of the values behind its text. Stacks that give a shared line different values have different findings.
    pub values: u64,
    /// What must be true for it to hold.
    pub assumptions: Vec<Assumption>,
    /// What it stops, if its rule has stated that for this finding.
    pub stated_stops: Option<Stops>,
    /// What does not work if it holds.
    pub stops: Stops,
    /// What it costs if it stops nothing.
    pub harm: RuleImpact,
    pub origin: FindingOrigin,
    /// The full name of the service whose removal causes it. All findings with one such cause become one.
    pub removed_service: Option<String>,
    /// Its cause, if other findings of its rule can have the same one.
    pub shared_cause: Option<SharedCause>,
    /// The words that tell it from a later harm on the same line. A comment that accepts it names them.
    pub losses: Vec<String>,
    /// The messages of the other findings that it stands for.
    pub effects: Vec<String>,
    /// The lesser findings that it makes redundant. They are not reported, but they are not new once it is fixed.
    pub covered: Vec<Finding>,
    /// The addresses that worked before the change which adds it, and that it takes down.
    pub outages: Vec<String>,
    /// The faults of the routing table that it reports, or that cause the loss which it reports.
    pub route_faults: Vec<RouteFault>,
    /// The number of findings that it stands for, if it is beyond the limit of its rule and only counted.
    pub unlisted: Option<usize>,
    /// Whether it is an error whatever the settings say.
    pub is_certain: bool,
    /// Its level in the change that adds it, if it is milder in a stack that already has it.
    pub level_if_added: Option<Severity>,
    /// Whether a change introduces it, and why.
    pub age: Age,
    /// Whether a baseline accepts it.
    pub is_accepted: bool,
    /// Whether a change has put its secret in the place of one that a baseline accepts.
    pub is_other_secret: bool,
    /// Whether it is a warning only because the hook cannot know which version is deployed.
    pub is_error_in_diff: bool,
    /// The services that its message names, by their keys in the stack file.
    pub named_services: Vec<String>,
    /// The notes that were added with [`Self::essential_note`].
    pub(super) pinned_notes: Vec<String>,
    /// The notes that were added with [`Self::quote_docker`].
    pub docker_notes: Vec<String>,
    /// Whether its fix, if it has one, corrects a misspelled word.
    pub(super) is_typo: bool,
    /// Why the effect of a change is unknown, if that is what it reports.
    pub doubt: ChangeDoubt,
    /// How a report lists it; `None` if a copy in another stack stands for it.
    pub listing: Option<ListingFacts>,
}

/// The facts about a listed finding and its copies.
#[derive(Clone, Debug, Default)]
pub(crate) struct ListingFacts {
    /// The labels of the stacks that have it.
    pub labels: Vec<String>,
    /// Whether other stacks use its file without having it.
    pub is_partial: bool,
    /// Whether it is new in one of these stacks.
    pub is_new: bool,
}

/// What a note is for, which decides where reports show it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NoteRole {
    /// An explanation that compact reports omit.
    Background,
    /// A fact that every report needs, such as an assumption.
    Essential,
    /// A quotation of the error that Docker will print.
    DockerError,
}

/// How a rule has come to a finding.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum FindingOrigin {
    /// It follows from the files and the nodes.
    #[default]
    State,
    /// It follows from the difference to what runs.
    Change,
    /// It follows from a restart, but any other restart would bring it too.
    Restart,
    /// Another stack has the same conflict at a better place, such as the call that goes wrong.
    OtherSide,
}

impl Finding {
    /// Creates a finding that has no further facts yet. What it stops is decided together with its level.
    pub(crate) fn new(diagnostic: Diagnostic) -> Self {
        Self {
            diagnostic,
            subjects: Vec::new(),
            identities: Vec::new(),
            values: 0,
            assumptions: Vec::new(),
            stated_stops: None,
            stops: Stops::Nothing,
            harm: RuleImpact::Minor,
            origin: FindingOrigin::State,
            removed_service: None,
            shared_cause: None,
            losses: Vec::new(),
            effects: Vec::new(),
            covered: Vec::new(),
            outages: Vec::new(),
            route_faults: Vec::new(),
            unlisted: None,
            is_certain: false,
            level_if_added: None,
            age: Age::Undecided,
            is_accepted: false,
            is_other_secret: false,
            is_error_in_diff: false,
            named_services: Vec::new(),
            pinned_notes: Vec::new(),
            docker_notes: Vec::new(),
            is_typo: false,
            doubt: ChangeDoubt::default(),
            listing: None,
        }
    }

    /// Adds a note that compact reports keep, such as an assumption.
    pub(crate) fn essential_note(&mut self, text: String) {
        self.notes.push(text.clone());
        self.pinned_notes.push(text);
    }

    /// Returns the notes that were added with [`Self::essential_note`].
    pub(crate) fn essential_notes(&self) -> &[String] {
        &self.pinned_notes
    }

    /// Adds a note that quotes Docker's error. Reports for people show it with `-v`.
    pub(crate) fn quote_docker(&mut self, error: impl Display) {
        let note = docker_note(error);
        self.notes.push(note.clone());
        self.docker_notes.push(note);
    }

    /// Returns the role of the note with this index. Unlike its text, the index is the same in a masked copy.
    pub(crate) fn note_role(&self, index: usize) -> NoteRole {
        match self.notes.get(index) {
            Some(note) if self.docker_notes.contains(note) => NoteRole::DockerError,
            Some(note) if self.pinned_notes.contains(note) => NoteRole::Essential,
            _ => NoteRole::Background,
        }
    }

    /// Whether it has a fix that corrects a misspelled word.
    pub(crate) fn has_spelling_fix(&self) -> bool {
        self.is_typo && self.fix.is_some()
    }

    /// Returns its age. A finding of a rule that compares two versions is new without a further comparison.
    pub(crate) fn final_age(&self) -> Age {
        match self.age {
            Age::Undecided if self.origin == FindingOrigin::Change => {
                Age::New(WhyNew::CausedByUpdate)
            }
            age => age,
        }
    }

    /// Whether the change introduces it.
    pub(crate) fn is_new(&self) -> bool {
        matches!(self.final_age(), Age::New(_))
    }

    /// Returns the level that it has if a change adds it.
    pub(crate) fn highest_level(&self) -> Severity {
        self.level_if_added.map_or(self.severity, |it| it.max(self.severity))
    }

    /// Whether a report lists it: it is no copy, and no baseline accepts it.
    pub(crate) fn is_listed(&self) -> bool {
        self.listing.is_some() && (!self.is_accepted || self.is_other_secret)
    }

    /// Whether another analysis of the same files has it as `other`.
    pub(crate) fn is_at_place_of(&self, other: &Self) -> bool {
        (self.rule, self.span) == (other.rule, other.span)
    }

    /// Returns how bad it is, for the order of a report.
    pub(crate) fn harm(&self) -> Impact {
        self.harm.of_finding(self.stops)
    }

    /// Returns the conflict between stacks that it is about, if any.
    pub(crate) fn conflict(&self) -> Option<&FindingSubject> {
        self.subjects.iter().find(|it| matches!(it, FindingSubject::Shared { .. }))
    }

    /// Returns what its copies in other stacks have in common with it. `sources` are those of its stack.
    pub(crate) fn copies(&self, sources: &Sources) -> CopyKeys {
        let rule = self.rule;
        let severity = self.severity;
        let conflict = self.conflict().map(|it| (rule, severity, it.clone()));
        let subject = self.subjects.first().map(FindingSubject::without_stacks);
        let file = sources.get(self.span.source).name.clone();
        CopyKeys {
            in_file: InFile {
                rule,
                severity,
                subject,
                file,
                range: self.span.range(),
                values: self.values,
            },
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
