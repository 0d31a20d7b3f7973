//! Folds the rows of the changed stacks into the sections of a report.

use indexmap::{IndexMap, IndexSet};
use rustc_hash::FxHashMap;
use swarm_plan_core::plural::{NAMED, format_count, plural};
use swarm_plan_lint::behavior::stack_labels::StackList;

use crate::output::diff::View;
use crate::output::diff::report::alike::{self, AlikeStacks};
use crate::output::diff::report::commit_tags;
use crate::output::diff::report::edits::NO_EFFECT;
use crate::output::diff::report::line::EditLine;
use crate::output::diff::report::rows::Row;
use crate::output::diff::report::stack::ComparedStack;
use crate::output::status_symbols::StatusSymbol;
use crate::review::text::{join_abbreviated, join_at_most, join_with_and};

/// The most rows of a stack, edits of a row, and names in a row. The rest is counted.
const MAX_ROWS: usize = 12;
const MAX_EDITS: usize = 15;
const MAX_NAMES: usize = 12;

/// A report with more sections than the first number shows only the second.
const MAX_SECTIONS: usize = 20;
const SECTIONS_OF_LONG_REPORT: usize = 3;

/// The most stacks that are named in place of their sections.
const MAX_OMITTED_NAMES: usize = 100;

/// The most routes and callers that a row names.
const MAX_AFFECTED: usize = 2;

/// The most stacks that are named above the rows that they share.
const MAX_HEADINGS: usize = 4;

/// The rows of one stack, or of several that have the same.
pub(crate) struct Section {
    /// Names the stacks and their files.
    pub heading: String,
    /// The labels of the stacks whose rows it has.
    pub labels: Vec<String>,
    pub rows: Vec<ShownRow>,
    /// Counts the rows that are left out.
    pub omitted: Option<String>,
}

/// A row, ready to be printed.
pub(crate) struct ShownRow {
    pub symbol: StatusSymbol,
    /// Whether the service will not work, or will not finish updating.
    pub fails: bool,
    /// The objects, such as `api and worker`.
    pub subject: String,
    /// What happens to them.
    pub predicate: String,
    pub edits: Vec<EditLine>,
    /// The lines below the edits.
    pub notes: Vec<String>,
}

/// Returns the sections of a report. Stacks with the same rows share one, as when a file is deployed for both staging
/// and production. Without `-v`, long reports and long sections are shortened.
pub(super) fn of(all: &[&ComparedStack], view: View) -> Vec<Section> {
    let mut groups = alike::group(all.iter().copied().filter(|it| !it.rows.is_empty()), view);

    // A long report keeps its first sections, and any later one with a notable problem. The other stacks are summed up
    // at the end.
    let mut hidden_stacks = Vec::new();
    if !view.shows_all() && groups.len() > MAX_SECTIONS {
        let mut room = SECTIONS_OF_LONG_REPORT;
        groups.retain(|AlikeStacks { stacks, .. }| {
            let is_kept = room > 0
                || stacks.iter().flat_map(|it| &it.problems).any(|it| it.weight.is_notable());
            room = room.saturating_sub(1);
            if !is_kept {
                hidden_stacks.extend_from_slice(stacks);
            }
            is_kept
        });
    }

    let mut folder = RowFolder { shows_all: view.shows_all(), ..RowFolder::default() };
    let sections = groups.iter().map(|AlikeStacks { stacks, rows }| {
        // Omitting a single row would only replace it with the line that counts it.
        let shown_count =
            if folder.shows_all || rows.len() <= MAX_ROWS + 1 { rows.len() } else { MAX_ROWS };
        let (rows, omitted) = rows.split_at(shown_count);
        let omitted: usize = omitted.iter().map(|it| it.names.len()).sum();
        Section {
            heading: heading(stacks, all, folder.shows_all),
            labels: stacks.iter().map(|it| it.label.clone()).collect(),
            rows: rows.iter().map(|it| folder.show(it, &stacks[0].label)).collect(),
            omitted: (omitted > 0)
                .then(|| format!("and {} (-v lists them)", format_count(omitted, "more change"))),
        }
    });
    sections.chain(omitted_stacks(&hidden_stacks)).collect()
}

/// Returns a section that only counts some stacks, and says what was edited in them.
fn omitted_stacks(stacks: &[&ComparedStack]) -> Option<Section> {
    let edits = stacks.iter().flat_map(|it| &it.rows).flat_map(|it| &it.edits);
    let keys = Vec::from_iter(edits.map(|it| &it.key).collect::<IndexSet<_>>());
    let edited = if keys.is_empty() {
        String::new()
    } else {
        format!(", with edits of {}", join_abbreviated(&keys))
    };

    let heading =
        format!("and {}{edited} (-v shows them)", format_count(stacks.len(), "more stack"));
    let names = Vec::from_iter(stacks.iter().map(|it| &it.about.name).collect::<IndexSet<_>>());
    let omitted = Some(join_at_most(&names, MAX_OMITTED_NAMES, "and"));
    (!stacks.is_empty()).then(|| Section { heading, labels: Vec::new(), rows: Vec::new(), omitted })
}

/// Names the stacks that share their rows, and their files. `all` has the other stacks too.
///
/// The usual form is `shop (stack.yml)`. The environments of one stack are named, as in
/// `shop (staging and production)`, and many are only counted, as in `shop (12 deploys of stack.yml)`.
///
/// Stacks with the same files are named together, as in `shop and blog (stack.yml)`. A file that no known command
/// deploys (`is_hypothetical`) appears without a stack name. `shows_all` turns the counting off.
fn heading(stacks: &[&ComparedStack], all: &[&ComparedStack], shows_all: bool) -> String {
    if stacks[0].is_hypothetical() {
        let files = ComparedStack::distinct_files(stacks.iter().copied());
        let most = if shows_all { usize::MAX } else { MAX_HEADINGS };
        let these = if files.len() == 1 { "this file" } else { "these files" };
        return format!("{} (if you deploy {these})", join_at_most(&files, most, "and"));
    }

    let first = &stacks[0].about;
    let are_variants = stacks.iter().all(|it| it.about.name == first.name);
    let common_file =
        first.files.iter().find(|file| stacks.iter().all(|it| it.about.files.contains(file)));
    if let Some(file) =
        common_file.filter(|_| are_variants && stacks.len() > MAX_HEADINGS && !shows_all)
    {
        return format!("{} ({} deploys of {file})", first.name, stacks.len());
    }

    // A qualifier tells deploys of one name apart, and can also be a file or a command. Only plain words such as
    // `staging` are joined, because `shop (a.yml and b.yml)` would suggest that the files are merged.
    let is_environment = |stack: &&ComparedStack| {
        stack
            .qualifier
            .as_ref()
            .is_some_and(|it| !it.names_command && !it.text.contains([' ', '.']))
    };
    if are_variants && (2..=NAMED).contains(&stacks.len()) && stacks.iter().all(is_environment) {
        return StackList::of(stacks.iter().map(|it| &it.label)).in_full();
    }

    let mut by_files: IndexMap<_, IndexSet<_>> = IndexMap::new();
    for stack in stacks {
        // Without files to tell it apart, a stack needs its whole label, such as `shop (production)`.
        let name = if stack.about.files.is_empty() { &stack.label } else { &stack.about.name };
        by_files.entry(files_of(stack, stacks, all)).or_default().insert(name);
    }
    let headings = by_files.into_iter().map(|(files, names)| {
        let names = join_with_and(&Vec::from_iter(names));
        if files.is_empty() { names } else { format!("{names} ({files})") }
    });

    let mut headings: Vec<_> = headings.collect();
    // Counting a single further heading would be no shorter than printing it.
    if !shows_all && headings.len() > MAX_HEADINGS + 1 {
        let others = headings.split_off(MAX_HEADINGS).len();
        headings.push(format!("and {} with the same changes", format_count(others, "more stack")));
        return headings.join(", ");
    }
    join_with_and(&headings)
}

/// Lists the files of a stack for the heading of a section, with enough detail to tell it from `all` other stacks of
/// the report. `alike` are the stacks that share the section.
///
/// If another deploy has the same name and files, this adds the stack's qualifier, as in `production: stack.yml`, or if
/// necessary where the deploy command is.
fn files_of(stack: &ComparedStack, alike: &[&ComparedStack], all: &[&ComparedStack]) -> String {
    let shortened = join_abbreviated(&stack.about.files);
    // A long list is cut off at its end, but the file that tells two deploys apart is usually the last one.
    let is_ambiguous = all.iter().any(|it| {
        it.about.name == stack.about.name
            && it.about.files != stack.about.files
            && join_abbreviated(&it.about.files) == shortened
    });
    let files = if is_ambiguous { join_with_and(&stack.about.files) } else { shortened };

    let is_twin = |other: &ComparedStack| {
        other.about.name == stack.about.name && other.about.files == stack.about.files
    };
    let twins = all.iter().filter(|it| is_twin(it)).count();

    // The count includes the stack itself. The qualifier is what its label adds to its name, such as `production`.
    let Some(qualifier) = stack.qualifier.as_ref().filter(|_| twins > 1) else { return files };
    if qualifier.names_command {
        // No environment tells the twins apart, but their commands do. That is not needed if all share this section.
        let are_all_alike = alike.iter().filter(|it| is_twin(it)).count() == twins;
        if are_all_alike { files } else { format!("{files}, {}", stack.about.from) }
    } else {
        format!("{}: {files}", qualifier.text)
    }
}

#[derive(Default)]
struct RowFolder<'a> {
    shows_all: bool,
    /// The first service and its stack for each list of edits so far.
    printed: FxHashMap<&'a [EditLine], (&'a str, &'a str)>,
}

impl<'a> RowFolder<'a> {
    /// Words a `row` of the stack with this label for printing, as in "db will restart with downtime, which affects
    /// web". Without `-v`, long lists are shortened.
    fn show(&mut self, row: &'a Row, stack: &'a str) -> ShownRow {
        let mut predicate = row.effect.words(row.names.len());
        // A row can stand for several services. If one of them calls another, the subject already names it.
        let affected: IndexSet<_> =
            row.affected.iter().filter(|it| !row.names.contains(it)).collect();
        if !affected.is_empty() {
            let most = if self.shows_all { usize::MAX } else { MAX_AFFECTED };
            let names = join_at_most(&Vec::from_iter(affected), most, "and");
            predicate = format!("{predicate}{} {names}", row.effect.link_to_affected());
        }

        let (mut edits, omitted) = self.shortened_edits(row, stack);
        if !self.shows_all {
            commit_tags::shorten(&mut edits);
        }
        let notes = omitted.into_iter().chain(row.notes.iter().cloned()).collect();
        ShownRow {
            symbol: row.effect.kind.symbol(),
            fails: row.effect.fails,
            subject: self.subject(row),
            predicate,
            edits,
            notes,
        }
    }

    fn subject(&self, row: &Row) -> String {
        let names = if self.shows_all {
            join_with_and(&row.names)
        } else {
            join_at_most(&row.names, MAX_NAMES, "and")
        };
        match row.kind.noun() {
            None => names,
            Some(noun) => format!("{} {names}", plural(row.names.len(), noun)),
        }
    }

    /// Returns a line such as "(the same edits as web)" if an earlier row has printed the edits of this `row`. Returns
    /// `None` if they should be printed. `stack` is the label of the row's stack.
    fn reference(&self, row: &Row, stack: &str) -> Option<String> {
        let &(service, other) = self.printed.get(&row.edits[..])?;
        let (is_same_stack, is_same_service) = (other == stack, service == row.names[0]);
        let earlier = match (is_same_stack, is_same_service) {
            (true, true) => "above".to_owned(),
            (true, false) => service.to_owned(),
            (false, true) => format!("in {other}"),
            (false, false) => format!("{service} in {other}"),
        };
        let reference = format!("(the same {} as {earlier})", plural(row.edits.len(), "edit"));

        match &row.edits[..] {
            [] => None,
            // Masked values can differ although they look the same.
            [only] if only.value.is_none() || only.has_hidden_part => None,
            // A short edit such as `~ image: app:1 → 2` is quicker to read than to look up.
            [only] if only.text().chars().count() < reference.chars().count() => None,
            _ => Some(reference),
        }
    }

    /// Returns the edits to print for a `row` of the stack with this label, and a line that stands for any others.
    ///
    /// Without `-v`, edits that an earlier row has shown are replaced by a reference to it, and a long list is cut.
    /// Rows must therefore be passed in the order in which they are printed.
    fn shortened_edits(&mut self, row: &'a Row, stack: &'a str) -> (Vec<EditLine>, Option<String>) {
        if self.shows_all {
            return (row.edits.iter().map(EditLine::in_full).collect(), None);
        }

        if let Some(reference) = self.reference(row, stack) {
            return (Vec::new(), Some(reference));
        }

        self.printed.entry(&row.edits).or_insert((&row.names[0], stack));
        // Omitting a single edit would only replace it with the line that counts it.
        if row.edits.len() <= MAX_EDITS + 1 {
            return (row.edits.clone(), None);
        }

        // Keep the most important edits, in their original order.
        let mut kept: Vec<_> = row.edits.iter().enumerate().collect();
        kept.sort_by_key(|(_, it)| importance(it));
        let omitted = kept.split_off(MAX_EDITS);
        kept.sort_by_key(|(index, _)| *index);

        let keys: IndexSet<_> = omitted.iter().map(|(_, it)| &it.key).collect();
        let edits = format_count(omitted.len(), "more edit");
        let note =
            format!("(and {edits} of {}; -v lists them)", join_abbreviated(&Vec::from_iter(keys)));
        (kept.into_iter().map(|(_, it)| it.clone()).collect(), Some(note))
    }
}

/// Ranks an edit. Those with the lowest numbers are the last to be left out.
fn importance(edit: &EditLine) -> u8 {
    let key = &edit.key;
    match key.split('.').next().unwrap_or_default() {
        _ if edit.remarks.iter().any(|it| it == NO_EFFECT) => 3,
        "image" | "volumes" | "networks" | "ports" | "healthcheck" => 0,
        _ if key == "environment" || key.ends_with("labels") => 2,
        _ => 1,
    }
}
