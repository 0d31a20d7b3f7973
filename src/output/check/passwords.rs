//! The block that the passwords of one kind share, although their helps and notes differ.

use indexmap::{IndexMap, IndexSet};
use rustc_hash::FxHashSet;
use swarm_plan_core::plural::{NAMED, format_count};
use swarm_plan_lint::rules::framework::finding::{ExposedPassword, PasswordKind, PasswordStrength};

use crate::output::check::{CheckReport, ListedFinding};
use crate::output::finding::{FindingBlock, OtherPlace};
use crate::review::location::FindingLocation;
use crate::review::mask::masked;
use crate::review::text::join_at_most;

/// The most lines under `also:`. They stand for the blocks that each variable would otherwise have.
const MAX_OTHER_LINES: usize = 10;

/// A finding about a password in plain text.
#[derive(Clone, Copy)]
pub(super) struct ListedPassword<'a> {
    finding: ListedFinding<'a>,
    facts: &'a ExposedPassword,
}

impl<'a> ListedPassword<'a> {
    /// Returns `None` for a finding about something else.
    pub(super) fn of(finding: ListedFinding<'a>) -> Option<Self> {
        Some(Self { finding, facts: finding.unmasked().password()? })
    }

    fn location(self) -> FindingLocation {
        FindingLocation::of(self.finding.stack.unmasked().sources, self.finding.unmasked().span)
    }

    fn masked(self, text: &str) -> String {
        masked(&self.finding.stack.masked(), text)
    }

    /// The lowest is quoted. Of equally urgent ones, that is one with an exact edit, or else one whose help suits any image.
    fn rank_for_quoting(self) -> (PasswordStrength, bool, bool) {
        let urgency = self.facts.strength.max(PasswordStrength::Strong);
        (urgency, self.facts.file_variable.is_none(), !self.facts.has_general_help)
    }

    fn is_at_place_of(self, other: Self) -> bool {
        self.finding.unmasked().span.range() == other.finding.unmasked().span.range()
            && self.finding.file() == other.finding.file()
    }

    /// Returns its line under `also:`.
    fn as_other_place(self) -> OtherPlace {
        let name = self.facts.name.as_ref().or(self.finding.unmasked().service.as_ref());
        let subject = name.map(|name| match &self.facts.file_variable {
            Some(file_variable) => format!("{name}, image supports {file_variable}"),
            None => name.clone(),
        });
        OtherPlace { location: self.location(), subject: subject.map(|it| self.masked(&it)) }
    }
}

/// Combines `all` findings about plain-text passwords of one kind into one block of the report. It quotes one of them,
/// and lists or counts the places of the others under `also:`. Returns the block and the quoted finding, or `None` if
/// `all` is empty.
pub(super) fn shared_block<'a>(
    mut all: Vec<ListedPassword<'a>>,
    report: &CheckReport,
) -> Option<(FindingBlock, ListedFinding<'a>)> {
    // Put the most urgent first, so that a real token does not end up among the places that are only counted.
    all.sort_by_key(|it| it.facts.strength);
    // Move the best one to quote to the front, and keep the order of the others.
    let best = (0..all.len()).min_by_key(|index| all[*index].rank_for_quoting())?;
    all[..=best].rotate_right(1);
    let quoted = all[0];

    let mut block = quoted.finding.block(report);
    // Leave out the background notes, such as who can read the password.
    block.notes.clear();
    block.keep_one_note_and_help();
    let others = other_places(&all);
    if others.is_empty() {
        return Some((block, quoted.finding));
    }

    // The message for this kind is about a variable, so it can count the other variables.
    if quoted.facts.kind == PasswordKind::WholeValue {
        let verb = if others.len() == 1 { "does" } else { "do" };
        let more = format_count(others.len(), "more variable");
        block.message = format!("{}, and so {verb} {more}", block.message);
    }

    // If not all places fit, the last line is needed to count the rest.
    let named = if others.len() > MAX_OTHER_LINES { MAX_OTHER_LINES - 1 } else { others.len() };
    block.others = others[..named].iter().map(|it| it.as_other_place()).collect();
    block.omitted_others = others.len() - named;

    // Only the passwords at the places that the block names contribute notes.
    all.retain(|it| {
        it.is_at_place_of(quoted) || others[..named].iter().any(|other| it.is_at_place_of(*other))
    });
    merge_notes(&mut block, &all);
    name_scripts(&mut block, &others[..named]);
    Some((block, quoted.finding))
}

/// Returns the passwords after the first, without those that several stacks report for one place in a file.
fn other_places<'a>(all: &[ListedPassword<'a>]) -> Vec<ListedPassword<'a>> {
    let mut seen = FxHashSet::default();
    let places = all
        .iter()
        .filter(|it| seen.insert((it.finding.file(), it.finding.unmasked().span.range())));
    places.skip(1).copied().collect()
}

/// Completes the essential notes of a `block` that lists `all` these passwords. It already has those of the quoted one.
///
/// A note that applies to only some passwords gets a prefix that names them, and follows the notes that all share.
fn merge_notes(block: &mut FindingBlock, all: &[ListedPassword]) {
    let mut owners_by_note: IndexMap<String, Vec<ListedPassword>> = IndexMap::new();
    for password in all {
        let finding = password.finding.masked();
        // The block shows only the first option of a help, so it needs no warnings about the other options.
        let unneeded = finding.typed_help().caveats_of_alternatives();
        for text in finding.essential_notes().filter(|it| !unneeded.contains(&it.as_ref())) {
            owners_by_note.entry(text.into_owned()).or_default().push(*password);
        }
    }

    for (text, owners) in owners_by_note.iter().filter(|(_, owners)| owners.len() < all.len()) {
        block.pinned_notes.retain(|it| it != text);
        block.pinned_notes.push(format!("For {}: {text}", name_some(owners, all)));
    }
}

/// Names the scripts that read the `others`, whose own helps the block doesn't show.
fn name_scripts(block: &mut FindingBlock, others: &[ListedPassword]) {
    for password in others {
        if let Some(step) = &password.facts.script_step {
            block.pinned_notes.push(format!("Also {}.", password.masked(step)));
        }
    }
}

/// Names `some` of `all` passwords in a block, for a note that applies only to them. A long list ends with a count.
fn name_some(some: &[ListedPassword], all: &[ListedPassword]) -> String {
    let count = |passwords: &[ListedPassword], name: &String| {
        passwords.iter().filter(|it| it.facts.name.as_ref() == Some(name)).count()
    };
    let label = |password: &ListedPassword| {
        let FindingLocation { path, line, .. } = password.location();
        match &password.facts.name {
            // The variable's name is enough, unless a password outside of `some` has it too.
            Some(name) if count(some, name) == count(all, name) => {
                format!("`{}`", password.masked(name))
            }
            Some(name) => format!("`{}` at {path}:{line}", password.masked(name)),
            None => format!("{path}:{line}"),
        }
    };

    // Several passwords can have the same label, so collect until there are enough different ones.
    let mut labels = IndexSet::new();
    let mut rest = some.iter();
    while labels.len() < NAMED
        && let Some(password) = rest.next()
    {
        labels.insert(label(password));
    }
    let labels = Vec::from_iter(labels);
    match rest.len() {
        0 => join_at_most(&labels, NAMED, "and"),
        more => format!("{} and {more} more", labels.join(", ")),
    }
}
