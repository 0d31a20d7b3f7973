//! Matches the findings of two states: a change adds, keeps or repairs each of them.
//!
//! 1. A finding with the rule, the subject and the value of an earlier one is old.
//! 2. So is one with the rule and the content of a finding that the change removes, because it has moved. It does not
//!    move to a service with another image.
//! 3. All others are new. So is a finding with a further subject, or with a higher level.

use std::cmp::Reverse;

use rustc_hash::{FxHashMap, FxHashSet};

use crate::rules;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Origin};
use crate::rules::framework::identity::Identity;
use crate::rules::framework::rule::Subjects;

/// The findings of the state before a change.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tally<'a>(Vec<Entry<'a>>);

/// A finding at one of its subjects.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Entry<'a> {
    pub rule: &'a str,
    /// A number for its stack or its file, which is the same in both states.
    pub home: u64,
    pub identity: Identity,
    pub severity: Severity,
    /// Whether all later findings of its home are compared, so that it is gone if none is the same.
    pub can_leave: bool,
}

/// The result of matching later findings with a [`Tally`].
pub(crate) struct Matches<'a> {
    /// For each later finding, whether the earlier state lacks it.
    pub are_new: Vec<bool>,
    /// The earlier findings that are gone.
    pub gone: Vec<Entry<'a>>,
}

/// A reason to take two entries for the same.
#[derive(Clone, Copy)]
enum Likeness {
    Content,
    Value,
    /// The earlier entry, or else the later one, has no value.
    Subject {
        lacks_earlier: bool,
    },
    Moved,
}

impl Likeness {
    /// Better reasons come first, so that a new finding cannot take the past of another one.
    const ALL: [Self; 5] = [
        Self::Content,
        Self::Value,
        Self::Subject { lacks_earlier: true },
        Self::Subject { lacks_earlier: false },
        Self::Moved,
    ];

    /// Returns the parts that must be equal, or `None` if this reason does not apply to the entry.
    fn key<'a>(self, entry: &Entry<'a>, is_earlier: bool) -> Option<(&'a str, [u64; 3])> {
        let Identity { subject, value, content, .. } = entry.identity;
        let last = match self {
            Self::Content => content?,
            Self::Value => value?,
            Self::Subject { lacks_earlier } => {
                (lacks_earlier != is_earlier || value.is_none()).then_some(0)?
            }
            Self::Moved => {
                // The rules about leaks differ only in the place of the secret.
                let rule = if is_of_leaks(entry.rule) { "" } else { entry.rule };
                return entry.can_leave.then_some((rule, [0, 0, content?]));
            }
        };
        Some((entry.rule, [entry.home, subject, last]))
    }
}

/// Whether a rule reports nothing but secrets in plain text.
pub(crate) fn is_of_leaks(rule: &str) -> bool {
    rules::find(rule).is_some_and(|it| Subjects::of(&it.rule.check) == Subjects::EXPOSURES)
}

fn entries(home: u64, finding: &Finding, can_leave: bool) -> Vec<Entry<'static>> {
    let mut identities = finding.identities.clone();
    // Repeated uses of one name count as one subject.
    identities.sort_unstable();
    identities.dedup();
    let rule = finding.rule;
    let severity = finding.severity;
    let entry = |identity| Entry { rule, home, identity, severity, can_leave };
    identities.into_iter().map(entry).collect()
}

impl<'a> FromIterator<Entry<'a>> for Tally<'a> {
    fn from_iter<I: IntoIterator<Item = Entry<'a>>>(entries: I) -> Self {
        Self(entries.into_iter().collect())
    }
}

impl<'a> Tally<'a> {
    /// Takes the findings of one stack.
    pub(crate) fn of<'f>(findings: impl IntoIterator<Item = &'f Finding>) -> Self {
        findings.into_iter().flat_map(|it| entries(0, it, true)).collect()
    }

    /// Adds a finding. [`Entry`] describes the other arguments.
    pub(crate) fn add(&mut self, home: u64, finding: &Finding, can_leave: bool) {
        self.0.extend(entries(home, finding, can_leave));
    }

    /// Matches later findings, each with its home. An earlier finding stands for at most one of them.
    pub(crate) fn matches<'f>(
        &self,
        findings: impl Iterator<Item = (u64, &'f Finding)>,
    ) -> Matches<'a> {
        let mut are_new = Vec::new();
        let mut later = Vec::new();
        for (at, (home, finding)) in findings.enumerate() {
            are_new.push(finding.identities.is_empty());
            later.extend(entries(home, finding, true).into_iter().map(|it| (at, it)));
        }
        // The highest levels of both states meet first.
        later.sort_by_key(|it| Reverse(it.1.severity));
        let mut earlier = self.0.clone();
        earlier.sort_by_key(|it| it.severity);
        for likeness in Likeness::ALL {
            let mut candidates: FxHashMap<_, Vec<usize>> = FxHashMap::default();
            for (at, entry) in earlier.iter().enumerate() {
                if let Some(key) = likeness.key(entry, true) {
                    candidates.entry(key).or_default().push(at);
                }
            }
            let mut taken = FxHashSet::default();
            later.retain(|(at, entry)| {
                let fits = |other: &usize| {
                    let images = earlier[*other].identity.image.zip(entry.identity.image);
                    !matches!(likeness, Likeness::Moved) || images.is_none_or(|it| it.0 == it.1)
                };
                let same = likeness.key(entry, false).and_then(|key| {
                    let all = candidates.get_mut(&key)?;
                    all.iter().rposition(fits).map(|it| all.remove(it))
                });
                are_new[*at] |= same.is_some_and(|it| earlier[it].severity < entry.severity);
                taken.extend(same);
                same.is_none()
            });
            let left = earlier.into_iter().enumerate().filter(|it| !taken.contains(&it.0));
            earlier = left.map(|it| it.1).collect();
        }
        // A fault that only got another value is not gone.
        let place = |it: &Entry<'a>| (it.rule, it.home, it.identity.subject);
        let replaced: FxHashSet<_> = later.iter().map(|it| place(&it.1)).collect();
        earlier.retain(|it| it.can_leave && !replaced.contains(&place(it)));
        for (at, _) in later {
            are_new[at] = true;
        }
        Matches { are_new, gone: earlier }
    }

    /// Marks the findings of one stack that the tally [of](Self::of) its earlier version lacks.
    pub(crate) fn mark_new(&self, findings: &mut [Finding]) {
        let are_new = self.matches(findings.iter().map(|it| (0, it))).are_new;
        for (finding, is_new) in findings.iter_mut().zip(are_new) {
            finding.set_new(is_new && finding.origin != Origin::Restart);
        }
    }
}
