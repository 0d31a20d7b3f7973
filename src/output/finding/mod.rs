//! The layout of a finding in every report: severity and message, location and rule ID, excerpt, notes and help.
//!
//! Each command converts its findings to [`FindingBlock`]s. `check` prints each with a [`Snippet`] of the
//! source. A report that has already shown the edit or the service omits it, and names the service instead.
//!
//! `grouping` merges the blocks that have the same remedy, and `terminal` and `markdown` print them.

mod grouping;
mod markdown;
mod orphans;
mod reported;
mod snippet;
mod terminal;

pub(super) use grouping::{OtherLabels, Remedy, group, name_inventories_once};
pub(crate) use grouping::{drop_repeated_notes, group_by_remedy};
pub(super) use reported::with_service;
pub(super) use snippet::Snippet;

use indexmap::{IndexMap, IndexSet};
use swarm_plan_core::plural::{format_count, plural};
use swarm_plan_lint::behavior::stack_labels::StackList;
use swarm_plan_lint::rules::framework::acceptance;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::{
    Help, HelpAlternative, InventoryNote, step_as_note,
};

use crate::review::finding_names::OwnNames;
use crate::review::location::FindingLocation;
use crate::review::text::join_at_most;

/// With more locations than this, only the first [`MAX_LOCATIONS_PER_FILE`] of each file are listed.
const MAX_LOCATIONS: usize = 20;
const MAX_LOCATIONS_PER_FILE: usize = 3;

/// The label of the remark that names other findings.
pub(in crate::output) const ALSO: &str = "also";

const NOTE: &str = "note";

/// The maximum number of services that follow the locations.
const MAX_NAMES: usize = 10;

/// One finding, or several with the same remedy, ready to be printed. Its texts are masked, but not escaped.
///
/// Findings share a block if they have the same rule and severity, and their helps are of one kind or the rule
/// has `Grouping::OneRemedy`. If `web` and `api` need the same edit, the block shows `web` in full, and has
/// `api` in `others`.
///
/// The `ListedFinding`s of `check` and the `ReportedFinding`s of other commands are both converted to this type.
#[derive(Clone, Debug)]
pub(crate) struct FindingBlock {
    pub severity: Severity,
    pub message: String,
    pub rule: Option<&'static str>,
    pub locations: Vec<FindingLocation>,
    pub names: OwnNames,
    /// The services that have the problem.
    pub services: Vec<String>,
    /// Whether the message already names them.
    pub names_services: bool,
    /// The labels of the stacks that have the problem.
    pub stacks: Vec<String>,
    /// Whether the stacks are listed after the locations.
    pub shows_stacks: bool,
    /// Whether to point out that the problem existed before the change.
    pub is_existing: bool,
    /// The fingerprint of a conflict between stacks, which is the same on each side.
    pub conflict: Option<String>,
    pub notes: Vec<String>,
    /// Notes that are printed even if an earlier finding has them too.
    pub pinned_notes: Vec<String>,
    /// How the notes are printed.
    pub note_layout: NoteLayout,
    /// Those of the notes that quote Docker.
    pub docker_notes: Vec<String>,
    /// The inventories that it rests on. A report names all of them in one block.
    pub inventory: Option<InventoryNote>,
    /// The help of the rule, followed by the alternatives that a report adds.
    pub help: Vec<Help>,
    pub ignore_comments: Vec<IgnoreHint>,
    /// The other findings with the same remedy.
    pub others: Vec<OtherPlace>,
    /// The number of further such findings, which are only counted.
    pub omitted_others: usize,
    /// The option with which the command names those too.
    pub option_for_all: &'static str,
}

/// How a block prints its notes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NoteLayout {
    Separate,
    /// They are the sentences of one note.
    Joined,
}

/// A finding that the block of another one names.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct OtherPlace {
    pub location: FindingLocation,
    /// What tells it from the finding that is shown in full.
    pub subject: Option<String>,
}

/// The ignore comment that marks a finding as intentional.
#[derive(Clone, Debug)]
pub(crate) struct IgnoreHint {
    /// The comment goes above this location.
    pub location: FindingLocation,
    /// The text between the brackets, such as `image-major-jump: 17`.
    pub name: String,
}

/// A note or a help line, in any format.
pub(crate) struct RemarkLine {
    /// `note`, `help` or `also`.
    pub label: &'static str,
    /// A help ends with a colon if steps or commands follow.
    pub text: String,
    /// Each starts with its number.
    pub steps: Vec<String>,
    pub commands: Vec<String>,
}

impl RemarkLine {
    fn note(text: String) -> Self {
        Self { label: NOTE, text, steps: Vec::new(), commands: Vec::new() }
    }
}

impl std::fmt::Display for OtherPlace {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}:{}", self.location.path, self.location.line)?;
        self.subject.iter().try_for_each(|it| write!(f, " ({it})"))
    }
}

impl FindingBlock {
    /// Creates a block that has only a message.
    pub(crate) fn new(severity: Severity, message: impl Into<String>) -> Self {
        Self {
            severity,
            message: message.into(),
            rule: None,
            locations: Vec::new(),
            names: OwnNames::default(),
            services: Vec::new(),
            names_services: false,
            stacks: Vec::new(),
            shows_stacks: false,
            is_existing: false,
            conflict: None,
            notes: Vec::new(),
            pinned_notes: Vec::new(),
            note_layout: NoteLayout::Separate,
            docker_notes: Vec::new(),
            inventory: None,
            help: Vec::new(),
            ignore_comments: Vec::new(),
            others: Vec::new(),
            omitted_others: 0,
            option_for_all: "-v",
        }
    }

    /// Returns the block without the notes that quote Docker, unless they are `wanted`.
    pub(in crate::output) fn quoting_docker(mut self, wanted: bool) -> Self {
        self.notes.retain(|it| wanted || !self.docker_notes.contains(it));
        self
    }

    /// Gives the block of a password one note and one help. Many reports have several such blocks, whose alternatives would
    /// crowd out all other findings. What protects data on the way of the first help stays.
    pub(in crate::output) fn keep_one_note_and_help(&mut self) {
        self.note_layout = NoteLayout::Joined;
        let Some(help) = self.help.drain(..).next() else { return };

        let unneeded = help.caveats_of_alternatives();
        let caveats = help.caveats();
        for notes in [&mut self.notes, &mut self.pinned_notes] {
            notes.retain(|it| !unneeded.contains(&it.as_str()));
            // A caveat is about replacing the value, so it follows the step that says to.
            notes.sort_by_key(|it| caveats.contains(&it.as_str()));
        }
        self.help.push(help.into_first_option());
    }

    /// Lists the locations, if there are any.
    pub(crate) fn location_text(&self) -> Option<String> {
        (!self.locations.is_empty()).then(|| self.list_locations(ToString::to_string))
    }

    /// Returns what follows the locations of a finding that is printed without source lines, such as
    /// ` (service db) (not new)`. It omits the services if the message already names them.
    pub(crate) fn context(&self) -> String {
        let list = |noun, names: &[String]| {
            format!(" ({} {})", plural(names.len(), noun), join_at_most(names, MAX_NAMES, "and"))
        };

        let mut context = String::new();
        if !self.names_services && !self.services.is_empty() {
            context += &list("service", &self.services);
        }
        if self.shows_stacks && !self.stacks.is_empty() {
            let noun = plural(self.stacks.len(), "stack");
            context = format!("{context} ({noun} {})", StackList::of(&self.stacks).in_full());
        }
        if self.is_existing {
            context += " (not new)";
        }
        context
    }

    /// Returns the lines that are printed below a finding, in order: `note:`, `help:` for each possible remedy
    /// including an ignore comment, and `also:` for other findings with the same remedy.
    pub(crate) fn remarks(&self) -> Vec<RemarkLine> {
        let notes = self.notes.iter().chain(&self.pinned_notes).cloned();
        let inventory = self.inventory.iter().map(ToString::to_string);
        let mut remarks: Vec<_> = notes.chain(inventory).map(RemarkLine::note).collect();

        let ignore_help: Vec<_> = self.ignore_help().collect();
        for alternative in Help::alternatives(self.help.iter().chain(&ignore_help)) {
            let HelpAlternative { line, steps, snippets, further_clauses } = alternative;
            remarks.push(RemarkLine { label: "help", text: line, steps, commands: snippets });
            // The clauses that would make the help too long follow it as notes.
            remarks.extend(further_clauses.iter().map(|it| RemarkLine::note(step_as_note(it))));
        }
        // To save room, as for a password, all notes become the sentences of one.
        if self.note_layout == NoteLayout::Joined {
            let notes = remarks.extract_if(.., |it| it.label == NOTE).map(|it| it.text);
            if let Some(text) = notes.reduce(|all, it| format!("{all} {it}")) {
                remarks.insert(0, RemarkLine::note(text));
            }
        }
        remarks.extend(self.also());
        remarks
    }

    /// Returns the `also:` remark, which lists the other findings with the same remedy, and counts those that are left
    /// out. Returns `None` if there are no others.
    fn also(&self) -> Option<RemarkLine> {
        let omitted = self.omitted_others;
        let count = if self.others.is_empty() {
            format_count(omitted, &format!("more {}", self.severity))
        } else {
            format!("and {omitted} more")
        };
        let omitted =
            (omitted > 0).then(|| format!("{count} ({} lists them all)", self.option_for_all));
        let mut lines = self.others.iter().map(ToString::to_string).chain(omitted);
        Some(RemarkLine {
            label: ALSO,
            text: lines.next()?,
            steps: Vec::new(),
            // These are not commands, but this is the field whose entries each get a line in a terminal.
            commands: lines.collect(),
        })
    }

    /// Replaces the path of each location.
    pub(in crate::output) fn rename_files(&mut self, rename: impl Fn(&str) -> String) {
        let others = self.others.iter_mut().map(|it| &mut it.location);
        let comments = self.ignore_comments.iter_mut().map(|it| &mut it.location);
        for location in self.locations.iter_mut().chain(others).chain(comments) {
            location.path = rename(&location.path);
        }
    }

    /// Returns a help for each source line that needs ignore comments.
    fn ignore_help(&self) -> impl Iterator<Item = Help> {
        let mut by_line: IndexMap<_, IndexSet<String>> = IndexMap::new();
        for IgnoreHint { location, name } in &self.ignore_comments {
            by_line
                .entry((&location.path, location.line))
                .or_default()
                .insert(acceptance::comment(name));
        }

        by_line.into_iter().map(|((path, line), comments)| {
            let is_only_file = self.locations.iter().all(|it| it.path == *path);
            let target =
                if is_only_file { format!("line {line}") } else { format!("{path}:{line}") };
            let these = if comments.len() == 1 { "this comment" } else { "these comments" };
            Help::with_snippets(format!("add {these} above {target}"), Vec::from_iter(comments))
                .provided("this is intentional")
        })
    }

    /// Lists the locations with commas. A long list is shortened, but still names every file.
    fn list_locations(&self, format: impl Fn(&FindingLocation) -> String) -> String {
        let locations = &self.locations;
        let per_file =
            if locations.len() <= MAX_LOCATIONS { MAX_LOCATIONS } else { MAX_LOCATIONS_PER_FILE };
        let by_file = locations.chunk_by(|left, right| left.path == right.path);
        let shown: Vec<_> = by_file.flat_map(|it| it.iter().take(per_file)).map(format).collect();
        match locations.len() - shown.len() {
            0 => shown.join(", "),
            more => format!("{} and {more} more", shown.join(", ")),
        }
    }
}
