//! Selects the findings that a report for people prints, and groups those with the same remedy.

use std::cmp::Reverse;
use std::io;
use std::iter::once;

use indexmap::IndexSet;
use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::source::Span;
use swarm_plan_lint::rules::RuleTopic;
use swarm_plan_lint::rules::framework::assumption::Assumption;
use swarm_plan_lint::rules::framework::diagnostic::{ALSO_HERE, Severity};
use swarm_plan_lint::rules::framework::finding::{InventoryNote, PasswordKind};
use swarm_plan_lint::rules::framework::rule::FailureScope;
use swarm_plan_lint::rules::inventory::invalid_inventory;
use termcolor::WriteColor;

use crate::output::check::passwords::{ListedPassword, shared_block};
use crate::output::check::{CheckReport, CheckScope, ListedFinding};
use crate::output::finding::{
    FindingBlock, OtherLabels, Remedy, Snippet, drop_repeated_notes, group, name_inventories_once,
};
use crate::output::summary::finding_counts;
use crate::review::text::join_abbreviated;

/// A longer report takes too long to read, so it counts the other findings. Each topic with errors still has a block.
const MAX_BLOCKS: usize = 6;

/// The most blocks for one topic if the reader has asked for the findings, as with `--show info`.
const MAX_BLOCKS_OF_TOPIC: usize = 5;

/// Findings with the same remedy: the most serious one, and the others.
type FindingGroup<'a> = (ListedFinding<'a>, Vec<ListedFinding<'a>>);

/// What takes turns for the blocks of a report.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Topic {
    Rule(&'static str),
    Passwords(PasswordKind),
}

/// What the findings of one block have in common.
#[derive(PartialEq, Eq, Hash)]
enum GroupKey<R> {
    /// Passwords share a block whatever their helps and notes are.
    Passwords {
        kind: PasswordKind,
        severity: Severity,
        is_new: bool,
        is_error_in_diff: bool,
    },
    Remedy(R),
}

/// The findings of a report, ready to be printed.
pub(super) struct Listing<'a> {
    /// Each block with the finding that it shows in full, the most serious first.
    pub blocks: Vec<(FindingBlock, ListedFinding<'a>)>,
    /// The findings that the report only counts, because it would otherwise be too long.
    omitted: Vec<ListedFinding<'a>>,
    /// The variables whose passwords the blocks report. The names are not masked.
    pub reported_variables: FxHashSet<&'a str>,
}

impl<'a> Listing<'a> {
    /// Lists the findings of at least the severity that the options name.
    pub(super) fn of(report: &'a CheckReport) -> Self {
        Self::of_severities(report, |it| it >= report.options.least)
    }

    /// Builds the blocks of a report from the findings whose severity `is_wanted`. Findings with the same remedy can
    /// share a block, and a long report only counts some.
    pub(super) fn of_severities(
        report: &'a CheckReport,
        is_wanted: impl Fn(Severity) -> bool,
    ) -> Self {
        let options = report.options;
        let wanted = report.ranked().into_iter().filter(|it| is_wanted(it.severity)).enumerate();
        // With `-v` (`shows_all`), the index makes each key unique, so that no findings are grouped.
        let groups =
            group(wanted.map(|(index, it)| {
                ((options.shows_all.then_some(index), group_key(it, report)), it)
            }));

        let (shown, omitted) = split_shown_from_counted(groups, report);
        let reported_variables = variables_with_passwords(&shown);

        let mut blocks = in_parallel(shown, |(first, rest): FindingGroup<'a>| {
            let (mut block, quoted) = block_of_passwords(first, &rest, report)
                .unwrap_or_else(|| (block_of_group(first, &rest, report), first));
            // A block that only counts some of its places names the option that lists them, by default `-v`. A report
            // that suggests commands (`again`) names the more specific one.
            if options.again.is_some() {
                block.option_for_all = "--show problems";
            }
            (block, quoted)
        });
        // Avoid repeating a note in one block after another.
        if !options.shows_all {
            drop_notes_of_earlier_blocks(&mut blocks);
        }
        state_base_assumption_once(blocks.iter_mut().map(|(block, _)| block));
        name_inventories_once(blocks.iter_mut().map(|(block, _)| block), options.shows_all);

        let omitted = omitted.into_iter().flat_map(|(first, rest)| once(first).chain(rest));
        Self { blocks, omitted: omitted.collect(), reported_variables }
    }

    /// Returns the sentence that counts the findings without a block.
    pub(super) fn omissions(&self) -> Option<String> {
        let rules: IndexSet<_> = self.omitted.iter().map(|it| it.rule).collect();
        let counts = finding_counts(self.omitted.iter().map(|it| it.severity));
        (!rules.is_empty()).then(|| {
            format!(
                "Not shown: {counts} from {} (add --show problems).",
                join_abbreviated(&Vec::from_iter(rules))
            )
        })
    }

    /// Writes each block for a terminal, with an excerpt of its file, followed by an empty line.
    pub(super) fn write(
        &self,
        report: &CheckReport,
        width: usize,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        for (block, finding) in &self.blocks {
            // A service that was removed from the file has no line to quote.
            if finding.is_line_deleted() {
                block.write(width, out)?;
            } else {
                let stack = finding.stack.masked();
                let snippet = Snippet::new(&stack, finding.masked(), report.options.folder, width);
                block.write_with(&snippet, out)?;
            }
            writeln!(out)?;
        }

        // After errors in the inventory of nodes, show a valid one, once for all of them.
        let invalid = (RuleTopic::InvalidInventory, Severity::Error);
        if self.blocks.iter().any(|(_, it)| (RuleTopic::of(it.rule), it.severity) == invalid) {
            let example = invalid_inventory::EXAMPLE.join("\n  ");
            writeln!(out, "An inventory looks like this:\n  {example}\n")?;
        }
        Ok(())
    }
}

/// Divides groups of similar findings into those that are printed, and those that are only counted, so that a large
/// repository doesn't flood the terminal. Both lists keep their order.
///
/// The limits apply by *topic*, which is a rule or a kind of password.
fn split_shown_from_counted<'a>(
    groups: Vec<FindingGroup<'a>>,
    report: &CheckReport,
) -> (Vec<FindingGroup<'a>>, Vec<FindingGroup<'a>>) {
    // Leave findings out only if the report can suggest a command that shows them. `again` has its arguments.
    let options = report.options;
    if options.again.is_none() || options.shows_each_remedy {
        return (groups, Vec::new());
    }

    // Rank the groups: first those for which Docker rejects a stack, and then by severity. Within a severity, each
    // topic gets a block before any gets its second.
    let mut counts: FxHashMap<_, usize> = FxHashMap::default();
    let mut priorities = Vec::new();
    for (index, (first, rest)) in groups.iter().enumerate() {
        let count = counts.entry((topic(*first), first.severity)).or_default();
        let rejects = once(first).chain(rest).any(|it| it.is_rejection());
        priorities.push((Reverse((rejects, first.severity)), *count, index));
        *count += 1;
    }
    priorities.sort_unstable();

    // The default report on whole stacks is an overview. One about a change, or with `--show info`, can be longer.
    let is_overview = matches!(report.scope, CheckScope::All) && options.least >= Severity::Warning;
    let most_blocks = most_blocks(&groups);
    let has_warning = groups.iter().any(|(first, _)| first.severity == Severity::Warning);
    let mut is_shown = vec![false; groups.len()];
    for (rank, priority) in priorities.into_iter().enumerate() {
        let (Reverse((rejects, severity)), earlier_of_topic, index) = priority;
        let is_error = severity == Severity::Error;
        is_shown[index] = if rejects {
            // Never leave out a reason for which Docker rejects a stack.
            true
        } else if is_overview {
            // Limit the whole report, but show the first error of every topic.
            rank < most_blocks || (is_error && earlier_of_topic == 0)
        } else {
            // Limit each topic, but don't leave out an error while a warning is printed.
            earlier_of_topic < MAX_BLOCKS_OF_TOPIC || (is_error && has_warning)
        };
    }
    let mut is_shown = is_shown.into_iter();
    groups.into_iter().partition(|_| is_shown.next() == Some(true))
}

/// Returns the number of blocks in an overview of these `groups`.
///
/// A password in a URL has its own block, but is the same mistake as one in any other variable. If that second block is
/// all that leaves no room for a warning, the report takes one more.
fn most_blocks(groups: &[FindingGroup]) -> usize {
    let errors = groups.iter().filter(|(first, _)| first.severity == Severity::Error);
    let topics: Vec<_> = errors.map(|(first, _)| topic(*first)).collect();
    let has_both_kinds = [PasswordKind::WholeValue, PasswordKind::InValue]
        .into_iter()
        .all(|it| topics.contains(&Topic::Passwords(it)));
    MAX_BLOCKS + usize::from(has_both_kinds && topics.len() == MAX_BLOCKS)
}

fn topic(finding: ListedFinding<'_>) -> Topic {
    let password = finding.unmasked().password();
    password.map_or(Topic::Rule(finding.rule), |it| Topic::Passwords(it.kind))
}

/// Whether the passwords of one kind share a block. `--show problems` and `-v` ask for the help of each.
fn merges_passwords(report: &CheckReport) -> bool {
    !report.options.shows_each_remedy && !report.options.shows_all
}

fn group_key(
    finding: ListedFinding<'_>,
    report: &CheckReport,
) -> GroupKey<impl std::hash::Hash + Eq> {
    match topic(finding) {
        Topic::Passwords(kind) if merges_passwords(report) => GroupKey::Passwords {
            kind,
            severity: finding.severity,
            is_new: finding.unmasked().stage.listing.is_new,
            is_error_in_diff: finding.unmasked().stage.is_error_in_diff,
        },
        _ => GroupKey::Remedy(remedy_key(finding, report.options.shows_each_remedy)),
    }
}

/// Returns what findings with one remedy have in common. Only the first shows its notes and its ignore comment, so
/// these must fit the others too.
fn remedy_key(finding: ListedFinding<'_>, needs_same_help: bool) -> impl std::hash::Hash + Eq {
    let facts = finding.unmasked();
    let help = facts.typed_help();
    let remedy = Remedy::new(Some(finding.rule), finding.severity, std::slice::from_ref(help));
    let context = (facts.stage.listing.is_new, facts.stage.is_error_in_diff, facts.only_in());
    // The services that a stack leaves running share one command, and their block has an ignore comment for each.
    let (removal, comment) = if RuleTopic::of(finding.rule) == RuleTopic::OrphanedService {
        let notes: String = facts.essential_notes().collect();
        (Some((finding.stack.label(), notes)), None)
    } else {
        (None, Some(facts.intentional_name()))
    };
    let own_help = needs_same_help.then(|| help.clone());
    (remedy, own_help, context, facts.essential_notes().count(), removal, comment)
}

/// Returns the variables that have the passwords in some `groups`, or that have them as their defaults.
fn variables_with_passwords<'a>(groups: &[FindingGroup<'a>]) -> FxHashSet<&'a str> {
    let findings = groups.iter().flat_map(|(first, rest)| once(first).chain(rest));
    let passwords = findings.filter_map(|it| it.unmasked().password());
    passwords.flat_map(|it| it.name.iter().chain(&it.default_of)).map(String::as_str).collect()
}

/// Returns the block of a group of passwords, and the finding that it quotes. Returns `None` for any other group.
fn block_of_passwords<'a>(
    first: ListedFinding<'a>,
    rest: &[ListedFinding<'a>],
    report: &CheckReport,
) -> Option<(FindingBlock, ListedFinding<'a>)> {
    if !merges_passwords(report) {
        return None;
    }
    let findings = once(first).chain(rest.iter().copied());
    shared_block(findings.map(ListedPassword::of).collect::<Option<_>>()?, report)
}

/// Builds one block for findings with the same remedy. It shows the `first` in full, and lists or counts the places of
/// the `rest` and of any repetitions under `also:`.
fn block_of_group<'a>(
    first: ListedFinding<'a>,
    rest: &[ListedFinding<'a>],
    report: &CheckReport,
) -> FindingBlock {
    let places = once(first).chain(rest.iter().copied()).flat_map(places_of);
    let others: Vec<_> = places.skip(1).collect();

    // The YAML keys that lead to each place help to tell the places apart, but finding them reads the whole file. With
    // `-v`, the other places only repeat one finding, and can be too many for that.
    let shows_all = report.options.shows_all;
    let needs_keys = !shows_all && !others.is_empty();
    let with_keys = |mut block: FindingBlock, finding: ListedFinding, span| {
        if needs_keys {
            block.names.keys = finding.keys_at(span);
        }
        block
    };

    let mut block = with_keys(first.block(report), first, first.unmasked().span);
    // One note names the inventories of nodes of all findings. Test the unmasked finding first, which avoids masking a
    // whole stack for nothing.
    let inventories =
        once(&first).chain(rest).filter(|it| it.unmasked().inventory_note().is_some());
    let inventories = inventories.filter_map(|it| it.masked().inventory_note());
    block.inventory = InventoryNote::joined(inventories);
    let mentions = others.into_iter().map(|(it, span)| {
        // Services that are left running need whole blocks, because their commands and ignore comments are merged.
        if RuleTopic::of(it.rule) == RuleTopic::OrphanedService {
            it.block(report)
        } else {
            with_keys(it.mention_at(span), it, span)
        }
    });
    // `--show problems` lists every place, with its message if a name is not enough.
    let lists_all = report.options.shows_each_remedy;
    let labels = if lists_all { OtherLabels::Messages } else { OtherLabels::Names };
    block.name_others(mentions, lists_all, labels);
    block
}

/// Returns the place of a finding, and those of its repetitions with the same cause.
fn places_of(finding: ListedFinding<'_>) -> impl Iterator<Item = (ListedFinding<'_>, Span)> {
    let diagnostic = finding.unmasked();
    let repetitions = diagnostic.related.iter().filter(|it| it.text() == ALSO_HERE);
    once(diagnostic.span).chain(repetitions.map(|it| it.span)).map(move |span| (finding, span))
}

fn drop_notes_of_earlier_blocks(blocks: &mut [(FindingBlock, ListedFinding)]) {
    // Under a finding of another rule, the same note explains something else.
    let mut by_rule: FxHashMap<_, Vec<&mut FindingBlock>> = FxHashMap::default();
    for (block, _) in blocks {
        by_rule.entry(block.rule).or_default().push(block);
    }
    by_rule.into_values().for_each(drop_repeated_notes);
}

/// Keeps only the first note that the previous version is assumed to be deployed. It applies to the whole change.
fn state_base_assumption_once<'a>(blocks: impl Iterator<Item = &'a mut FindingBlock>) {
    let Some(assumption) = Assumption::BaseRuns.note(FailureScope::Nothing) else { return };
    for block in blocks.filter(|it| it.pinned_notes.contains(&assumption)).skip(1) {
        block.pinned_notes.retain(|it| *it != assumption);
    }
}
