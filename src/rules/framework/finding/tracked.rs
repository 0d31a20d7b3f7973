//! A finding that can be recognized in another version of its stack.

use std::borrow::{Borrow, BorrowMut};
use std::ops::{Deref, DerefMut};

use swarm_plan_core::source::Sources;

use crate::models::subject::FindingSubject;
use crate::rules::framework::age::Age;
use crate::rules::framework::duplicates::{CopyKeys, InFile};
use crate::rules::framework::finding::JudgedFinding;
use crate::rules::framework::identity::FindingIdentity;

/// A [`JudgedFinding`] that can be recognized in another version of its stack, to tell whether it is new.
///
/// Its rule and its identities tell it from others, not its wording or its line. For example, a finding about the
/// mount `/etc:/host` keeps its identity if lines are added above it, or if the mount is rewritten in the long
/// form. With `/root:/host`, the identity has another value.
#[derive(Clone, Debug)]
pub(crate) struct TrackedFinding {
    pub judged: JudgedFinding,
    /// Its identity at each of its subjects.
    pub identities: Vec<FindingIdentity>,
    /// The same for each of the findings that it covers.
    pub covered_identities: Vec<Vec<FindingIdentity>>,
    /// A hash of the values behind its text. Stacks that give a shared line different values have different findings.
    pub values: u64,
    /// Whether a change introduces it, and why.
    pub age: Age,
    /// The findings with a shared cause that were joined into this one, if there are several.
    pub parts: Vec<Self>,
}

impl TrackedFinding {
    /// Gives a finding its identities. Without any, it matches no finding of another version.
    pub(crate) fn new(judged: JudgedFinding, identities: Vec<FindingIdentity>) -> Self {
        let age = Age::without_base(judged.origin);
        Self {
            judged,
            identities,
            covered_identities: Vec::new(),
            values: 0,
            age,
            parts: Vec::new(),
        }
    }

    /// Whether the change introduces it.
    pub(crate) fn is_new(&self) -> bool {
        matches!(self.age, Age::New(_))
    }

    /// Returns what its copies in other stacks have in common with it. `sources` are those of its stack.
    pub(crate) fn copies(&self, sources: &Sources) -> CopyKeys {
        let rule = self.rule;
        let severity = self.severity;
        let conflict =
            self.conflict().or(self.cause.shortage.as_ref()).map(|it| (rule, severity, it.clone()));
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

impl Deref for TrackedFinding {
    type Target = JudgedFinding;

    fn deref(&self) -> &JudgedFinding {
        &self.judged
    }
}

impl DerefMut for TrackedFinding {
    fn deref_mut(&mut self) -> &mut JudgedFinding {
        &mut self.judged
    }
}

impl Borrow<JudgedFinding> for TrackedFinding {
    fn borrow(&self) -> &JudgedFinding {
        self
    }
}

impl BorrowMut<JudgedFinding> for TrackedFinding {
    fn borrow_mut(&mut self) -> &mut JudgedFinding {
        self
    }
}
