//! Matches the findings of two states: a change adds, keeps or repairs each of them.
//!
//! 1. A finding with the rule, the subject and the value of an earlier one is old. A config or secret that gets a
//!    new key is still the same subject, and so is a mounted file that becomes a config.
//! 2. So is one with the rule and the content of a finding that the change removes, because it has moved. It does not
//!    move to a service with another image.
//! 3. All others are new. So is a finding with a further subject, or with a higher level.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use rustc_hash::{FxHashMap, FxHashSet};

use crate::rules;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::identity::FindingIdentity;
use crate::rules::framework::rule::Subjects;

/// The findings of the state before a change.
#[derive(Clone, Debug, Default)]
pub struct FindingTally<'a>(Vec<TallyEntry<'a>>);

/// A finding at one of its subjects.
#[derive(Clone, Copy, Debug)]
pub struct TallyEntry<'a> {
    pub rule: &'a str,
    /// A number for its stack or its file, which is the same in both states.
    pub home: u64,
    pub identity: FindingIdentity,
    pub severity: Severity,
    /// Whether all later findings of its home are compared, so that it is gone if none is the same.
    pub can_leave: bool,
}

/// The result of matching later findings with a [`FindingTally`].
pub struct Matches<'a> {
    /// For each later finding, whether the earlier state lacks it.
    pub are_new: Vec<bool>,
    /// The earlier findings that are gone.
    pub gone: Vec<TallyEntry<'a>>,
    /// The identities that have no partner, each after the index of its later finding.
    unmatched: BTreeSet<(usize, FindingIdentity)>,
}

impl Matches<'_> {
    /// Returns whether the later `finding` with this index is new. If it has old locations too, moves it to a new one.
    pub fn locate_new(&self, index: usize, finding: &mut Finding) -> bool {
        finding.lead_with(|part| {
            part.stage.identities.iter().any(|it| self.unmatched.contains(&(index, *it)))
        });
        self.are_new[index]
    }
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
    /// Its config, secret or volume has a new key.
    Rotated,
    /// Its file was a bind mount and is now a config or secret, or the reverse.
    Remounted,
    Moved,
}

impl Likeness {
    /// Better reasons come first, so that a new finding cannot take the past of another one.
    const ALL: [Self; 7] = [
        Self::Content,
        Self::Value,
        Self::Subject { lacks_earlier: true },
        Self::Subject { lacks_earlier: false },
        Self::Rotated,
        Self::Remounted,
        Self::Moved,
    ];

    /// Returns the parts that must be equal, or `None` if this reason does not apply to the entry.
    fn key<'a>(self, entry: &TallyEntry<'a>, is_earlier: bool) -> Option<(&'a str, [u64; 3])> {
        let FindingIdentity { subject, value, content, .. } = entry.identity;
        let last = match self {
            Self::Content => content?,
            Self::Value => value?,
            Self::Subject { lacks_earlier } if lacks_earlier == is_earlier && value.is_some() => {
                return None;
            }
            Self::Subject { .. } => 0,
            Self::Rotated => {
                return Some((entry.rule, [entry.home, entry.identity.mounted_file?, 0]));
            }
            Self::Remounted => {
                return entry.identity.mount.map(|_| (entry.rule, [entry.home, 0, 0]));
            }
            Self::Moved => {
                // The rules about leaks differ only in the place of the secret.
                let rule = if is_of_leaks(entry.rule) { "" } else { entry.rule };
                return entry.can_leave.then_some((rule, [0, 0, content?]));
            }
        };
        Some((entry.rule, [entry.home, subject, last]))
    }

    /// Whether two entries with equal keys are the same. A finding does not move to a service with another image.
    fn allows(self, earlier: &TallyEntry, later: &TallyEntry) -> bool {
        let images = earlier.identity.image.zip(later.identity.image);
        let mounts = earlier.identity.mount.zip(later.identity.mount);
        // A baseline has no hash of a password, but a throwaway one must not excuse a real token.
        let becomes_token =
            earlier.identity.is_token == Some(false) && later.identity.is_token == Some(true);
        match self {
            Self::Subject { .. } if becomes_token => false,
            Self::Moved => images.is_none_or(|(old, new)| old == new),
            Self::Remounted => mounts.is_some_and(|(old, new)| old.is_other_form_of(new)),
            _ => true,
        }
    }

    /// Pairs `later` findings with `earlier` ones that are the same by this kind of likeness, and removes each pair
    /// from both lists. The caller repeats this with ever looser kinds, and what then remains in `later` is new.
    ///
    /// Each `later` entry comes with the index of its finding in `are_new`. That flag is set if the partner had a lower
    /// severity, as when a warning becomes an error.
    fn remove_pairs<'a>(
        self,
        earlier: &mut Vec<TallyEntry<'a>>,
        later: &mut Vec<(usize, TallyEntry<'a>)>,
        are_new: &mut [bool],
    ) {
        let earlier_key = |entry: &TallyEntry<'a>| self.key(entry, true);
        let later_key = |entry: &TallyEntry<'a>| self.key(entry, false);

        let mut candidates: FxHashMap<_, Vec<usize>> = FxHashMap::default();
        for (index, entry) in earlier.iter().enumerate() {
            if let Some(key) = earlier_key(entry) {
                candidates.entry(key).or_default().push(index);
            }
        }

        // `earlier` is sorted by level, so the last candidate has the highest.
        let mut take_partner = |entry: &TallyEntry<'a>| {
            let alike = candidates.get_mut(&later_key(entry)?)?;
            let position = alike.iter().rposition(|index| self.allows(&earlier[*index], entry))?;
            Some(alike.remove(position))
        };

        let mut paired_indexes = FxHashSet::default();
        later.retain(|(finding_index, entry)| {
            let Some(partner) = take_partner(entry) else { return true };
            are_new[*finding_index] |= earlier[partner].severity < entry.severity;
            paired_indexes.insert(partner);
            false
        });

        let unpaired = std::mem::take(earlier)
            .into_iter()
            .enumerate()
            .filter(|(at, _)| !paired_indexes.contains(at));
        *earlier = unpaired.map(|(_, entry)| entry).collect();
    }
}

/// Whether a rule reports nothing but secrets in plain text.
pub fn is_of_leaks(rule: &str) -> bool {
    rules::lookup(rule).is_some_and(|it| it.check.subjects() == Subjects::EXPOSURES)
}

/// Returns one entry for each distinct identity of a finding, for matching it with the findings of another commit.
///
/// `home` is a number for its stack or file that is the same in both commits. `can_leave` is set if the lack of a later
/// match in that home proves that the finding is gone from there.
fn tally_entries(
    home: u64,
    finding: &Finding,
    identities: &[FindingIdentity],
    can_leave: bool,
) -> Vec<TallyEntry<'static>> {
    let mut identities = identities.to_vec();
    // Repeated uses of one name count as one subject.
    identities.sort_unstable();
    identities.dedup();

    let rule = finding.rule;
    let severity = finding.severity;
    let entry = |identity| TallyEntry { rule, home, identity, severity, can_leave };
    identities.into_iter().map(entry).collect()
}

impl<'a> FromIterator<TallyEntry<'a>> for FindingTally<'a> {
    fn from_iter<I: IntoIterator<Item = TallyEntry<'a>>>(entries: I) -> Self {
        Self(entries.into_iter().collect())
    }
}

impl<'a> FindingTally<'a> {
    /// Takes the findings of one stack.
    pub fn of<'f>(findings: impl IntoIterator<Item = &'f Finding>) -> Self {
        let mut tally = Self::default();
        for finding in findings {
            tally.add(0, finding, true);
        }
        tally
    }

    /// Adds a finding. [`TallyEntry`] describes the other arguments.
    pub fn add(&mut self, home: u64, finding: &Finding, can_leave: bool) {
        self.0.extend(tally_entries(home, finding, &finding.stage.identities, can_leave));
        // No report has listed these, so none can say that they are gone.
        for covered in &finding.stage.covered {
            let identities = &covered.stage.identities;
            self.0.extend(tally_entries(home, covered, identities, false));
        }
    }

    /// Compares the `findings` after a change with this tally of the earlier ones. Returns which are new, and which
    /// earlier ones are gone. An earlier finding stands for at most one later finding.
    ///
    /// Each finding comes with its *home*, a number for its stack or file that is the same in both states. A finding
    /// has one entry for each of its identities, and is new if any entry finds no partner. So widening a conflicting
    /// range of ports makes the conflict new.
    pub fn matches<'f>(&self, findings: impl Iterator<Item = (u64, &'f Finding)>) -> Matches<'a> {
        let mut are_new = Vec::new();
        let mut later = Vec::new();
        // `can_leave` says that all later findings of an entry's home are being compared, so that a finding that is not
        // among them has moved or is gone. It only restricts earlier entries, so the later ones all get `true`.
        let can_leave = true;
        for (index, (home, finding)) in findings.enumerate() {
            // A finding without an identity can match nothing.
            are_new.push(finding.stage.identities.is_empty());
            later.extend(
                tally_entries(home, finding, &finding.stage.identities, can_leave)
                    .into_iter()
                    .map(|entry| (index, entry)),
            );
        }

        // Pair the highest severities of both states first, so that an old error is not paired with an old warning and
        // taken for new. `remove_pairs` takes `earlier` from the end.
        later.sort_by_key(|(_, entry)| Reverse(entry.severity));
        let mut earlier = self.0.clone();
        earlier.sort_by_key(|it| it.severity);
        // These go from strict to loose, so that a new finding cannot take the partner of an unchanged one.
        for likeness in Likeness::ALL {
            likeness.remove_pairs(&mut earlier, &mut later, &mut are_new);
        }

        // An earlier entry without a partner is not fixed if a later one without a partner has the same rule, home and
        // subject. The fault has then only got another value, as when one invalid port is replaced with another.
        let place = |it: &TallyEntry<'a>| (it.rule, it.home, it.identity.subject);
        let replaced: FxHashSet<_> = later.iter().map(|(_, entry)| place(entry)).collect();
        // Nor is it known to be fixed without `can_leave`, because we may not have seen all later findings of its home.
        earlier.retain(|it| it.can_leave && !replaced.contains(&place(it)));

        // The remaining entries have found no partner.
        let mut unmatched = BTreeSet::new();
        for (index, entry) in later {
            are_new[index] = true;
            unmatched.insert((index, entry.identity));
        }
        Matches { are_new, gone: earlier, unmatched }
    }

    /// Like [`Self::lacks`], but also moves each finding that has old and new locations to a new one.
    pub fn locate_new(&self, findings: &mut [Finding]) -> Vec<bool> {
        let matches = self.matches(findings.iter().map(|it| (0, it)));
        findings.iter_mut().enumerate().map(|(index, it)| matches.locate_new(index, it)).collect()
    }

    /// Returns for each finding of one stack whether the tally [of](Self::of) its earlier version lacks it.
    pub fn lacks<'f>(&self, findings: impl Iterator<Item = &'f Finding>) -> Vec<bool> {
        self.matches(findings.map(|it| (0, it))).are_new
    }
}
