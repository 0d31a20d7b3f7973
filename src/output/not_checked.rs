//! The `Not checked` section, which ends a report and has one line for each topic, and the words that
//! the verdict gets for the usual gaps.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::io::{self, Write};

use swarm_plan_core::plural::{count, plural};
use termcolor::WriteColor;

use crate::analysis::not_checked::{Gap, Kind, NotChecked};
use crate::output::escaped;
use crate::output::markdown::{plain, with_code};
use crate::output::plan::escaped_html;
use crate::output::style::Style;
use crate::output::text::{padded, shortened, wrap_to};
use crate::rules::shared::engines;

/// The maximum width of a line in columns, also in a pipe.
const WIDEST: usize = 100;

/// The most names on a line.
const NAMED: usize = 3;

/// The columns of the indentation, and of the space before a remedy.
const MARGIN: usize = 2;

/// The starts of the commands in remedies, the more useful first.
const COMMANDS: [&str; 2] = ["`swarm-plan ", "`check "];

/// Stands for a remedy that has no room.
const SEE_VERBOSE: &str = "see -v";

/// Returns the clause that ends a verdict, such as `; images not checked`, or an empty string.
pub(super) fn clause(not_checked: &NotChecked) -> String {
    let words = not_checked.iter().filter_map(|(kind, gaps)| match kind {
        Kind::Images => Some("images not checked".to_owned()),
        Kind::AssumedNodes => {
            let mut reasons = gaps.iter().filter_map(|it| it.reason.as_deref());
            let assumed = reasons.clone().next().unwrap_or_default();
            let verb = if gaps.len() == 1 { "matters" } else { "matter" };
            Some(match reasons.find(|it| it.contains("; ")) {
                Some(with_effect) => format!("assumed {with_effect}"),
                None => {
                    format!("assumed {assumed}; {} of the info {verb} on more nodes", gaps.len())
                }
            })
        }
        Kind::StackName if gaps.iter().any(|it| !it.is_minor) => {
            Some(format!("stack {} guessed", plural(gaps.len(), "name")))
        }
        _ => None,
    });

    let words = words.collect::<Vec<_>>().join(", ");
    if words.is_empty() { words } else { format!("; {words}") }
}

/// A line of the section: the unchecked inputs, and how to check them.
struct Line<'a> {
    kind: Kind,
    gaps: Vec<&'a Gap>,
    remedy: String,
}

/// Whether a reason has the form `CAUSE; REMEDY`.
fn includes_remedy(reason: &str) -> bool {
    reason.contains("; ")
}

/// Returns the reason of a gap if it gets a line of its own.
fn separate_cause(kind: Kind, gap: &Gap) -> Option<&str> {
    let reason = gap.reason.as_deref()?;
    match kind {
        Kind::ImageLookups | Kind::UnreadParts => Some(reason),
        Kind::SkippedFiles if includes_remedy(reason) => Some(reason),
        _ => None,
    }
}

/// Returns a line for each kind, and for each cause of a failed lookup or an unread part. The gaps that are most likely
/// to hide a failure come first.
fn lines(not_checked: &NotChecked) -> Vec<Line<'_>> {
    let mut lines = Vec::new();
    for (kind, gaps) in not_checked.iter().filter(|(kind, _)| !kind.is_reported()) {
        let mut by_cause: BTreeMap<Option<&str>, Vec<&Gap>> = BTreeMap::new();
        for gap in gaps {
            by_cause.entry(separate_cause(kind, gap)).or_default().push(gap);
        }

        for (cause, gaps) in by_cause {
            let remedy = match cause {
                None => kind.remedy().to_owned(),
                Some(cause) if includes_remedy(cause) => cause.to_owned(),
                Some(cause) => format!("{cause}; {}", kind.remedy()),
            };
            lines.push(Line { kind, gaps, remedy: escaped(&remedy).into_owned() });
        }
    }

    lines.sort_by_key(|line| (line.gaps.iter().all(|gap| gap.is_minor), rank(line.kind)));
    lines
}

/// Orders the kinds by what they can hide: whole files, a refused deploy, tasks that do not start, and
/// at last details.
fn rank(kind: Kind) -> u8 {
    match kind {
        Kind::UntrackedFiles
        | Kind::RemovedFiles
        | Kind::LostInputs
        | Kind::SkippedFiles
        | Kind::RefusedStacks
        | Kind::PartialStack
        | Kind::RunningState
        | Kind::ChangedFiles => 0,
        Kind::ExternalNetworks
        | Kind::ExternalSecrets
        | Kind::ExternalConfigs
        | Kind::HiddenObjects
        | Kind::PruneSwitch => 1,
        Kind::Placement | Kind::ImageLookups | Kind::Ports | Kind::NewerEngine => 2,
        Kind::Variables
        | Kind::Files
        | Kind::PullSwitch
        | Kind::EarlierValues
        | Kind::ConfigCalls
        | Kind::UnreadParts => 3,
        Kind::Images | Kind::StackName | Kind::AssumedNodes => 4,
    }
}

impl Line<'_> {
    /// Describes the gaps, and names at most `most` of them.
    fn subject(&self, most: usize) -> String {
        let names: Vec<_> = self.gaps.iter().map(|it| escaped(&it.name)).collect();
        self.subject_of(&shortened(&names, most, "and"))
    }

    /// Says what was not checked, such as `external network proxy` for the `names` `proxy`.
    fn subject_of(&self, names: &str) -> String {
        let noun = |noun: &str| format!("{} {names}", plural(self.gaps.len(), noun));
        match self.kind {
            Kind::ExternalNetworks => noun("external network"),
            Kind::ExternalSecrets => noun("external secret"),
            Kind::ExternalConfigs => noun("external config"),
            Kind::Placement => format!("placement of {}", count(self.gaps.len(), "service")),
            Kind::RunningState => format!("what runs now in {names}"),
            Kind::PruneSwitch => format!("whether Portainer prunes, which removes {names}"),
            Kind::PullSwitch => format!("whether Portainer pulls again, which can restart {names}"),
            Kind::HiddenObjects => format!("whether Portainer hides {names}"),
            Kind::ImageLookups | Kind::Images => noun("image"),
            Kind::PartialStack => format!("what the deploy adds to {names}"),
            Kind::Files => noun("missing file"),
            Kind::StackName => noun("guessed stack name"),
            Kind::SkippedFiles => noun("skipped file"),
            Kind::Variables => noun("variable"),
            Kind::EarlierValues => format!("whether {names} changed"),
            Kind::AssumedNodes => {
                format!("{} for several nodes", count(self.gaps.len(), "finding"))
            }
            Kind::RefusedStacks => noun("refused stack"),
            Kind::ConfigCalls => format!("calls in {names}"),
            Kind::UnreadParts => names.to_owned(),
            Kind::ChangedFiles => noun("changed file"),
            Kind::LostInputs => noun("lost input"),
            Kind::UntrackedFiles => noun("untracked file"),
            Kind::RemovedFiles => format!("the deploy of the {}", noun("removed file")),
            Kind::NewerEngine => {
                format!("faults and options of Docker {names} (known up to {})", engines::NEWEST)
            }
            Kind::Ports => format!("ports that depend on {names}"),
        }
    }

    /// Returns the cause without its advice, or the first of two ways.
    fn short_remedy(&self) -> &str {
        let parts = self.remedy.split_once("; ").or_else(|| self.remedy.split_once(", or "));
        parts.map_or(&self.remedy, |(first, _)| first)
    }

    /// Returns the subject, and as much of the remedy as fits next to it in `width` columns. A cause may fill a wide terminal.
    fn in_one_row(&self, width: usize) -> (String, String) {
        let has_cause = !self.kind.remedy().starts_with(&self.remedy);
        let width = if has_cause { width } else { width.min(WIDEST) };
        let room = |remedy: &str| width.saturating_sub(2 * MARGIN + columns(remedy));
        let mut remedies = [self.remedy.as_str(), self.short_remedy()].into_iter();
        let row = remedies.find_map(|it| Some((self.subject_within(room(it))?, it.to_owned())));
        row.unwrap_or_else(|| (self.subject_cut_to(room(SEE_VERBOSE)), SEE_VERBOSE.to_owned()))
    }

    /// Writes up to `most` names, and the remedy below them.
    fn write_in_full(&self, most: usize, width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
        write!(out, "  {}\n      ", wrap_to(&self.subject(most), MARGIN, 2 * MARGIN, width))?;
        Style::Dim.write_line(&wrap_to(&self.remedy, 6, 6, width), out)
    }

    /// Returns the subject with as many names as fit in `room` columns, if one does.
    fn subject_within(&self, room: usize) -> Option<String> {
        (1..=NAMED).rev().map(|most| self.subject(most)).find(|it| columns(it) <= room)
    }

    /// Returns the subject with one name, whose start is cut off as far as `room` columns require. A name with
    /// spaces stays whole, because it can be wrapped.
    fn subject_cut_to(&self, room: usize) -> String {
        let mut names: Vec<String> = self.gaps.iter().map(|it| escaped(&it.name).into()).collect();
        let excess = columns(&self.subject(1)).saturating_sub(room);
        if excess > 0 && excess + "...".len() < columns(&names[0]) && !names[0].contains(' ') {
            names[0] = "...".chars().chain(names[0].chars().skip(excess + "...".len())).collect();
        }
        self.subject_of(&shortened(&names, 1, "and"))
    }
}

fn columns(text: &str) -> usize {
    text.chars().count()
}

/// The lines of a report whose verdict has the [`clause`].
fn unusual_lines(not_checked: &NotChecked) -> Vec<Line<'_>> {
    lines(not_checked).into_iter().filter(|it| !it.kind.is_usual()).collect()
}

/// Returns a few words for each topic, for a report about a change. If the line `has_room`, a single topic comes with
/// its remedy.
pub(super) fn topics(not_checked: &NotChecked, has_room: bool) -> Vec<String> {
    let lines = unusual_lines(not_checked);
    let describe = |line: &Line| match line.kind {
        _ if has_room && lines.len() == 1 => format!("{} ({})", line.subject(NAMED), line.remedy),
        // A bare path would not say what is wrong with it.
        Kind::UnreadParts | Kind::ImageLookups => {
            format!("{} ({})", line.subject(NAMED), line.short_remedy())
        }
        _ => line.subject(NAMED),
    };
    lines.iter().map(describe).collect()
}

/// Returns a phrase such as `new variables A and B` for each kind, and leaves out no name.
pub(super) fn new_inputs(inputs: &NotChecked) -> Vec<String> {
    lines(inputs).iter().map(|line| format!("new {}", line.subject(line.gaps.len()))).collect()
}

/// Writes the section for a terminal of `width` columns, after an empty line.
pub(super) fn human(not_checked: &NotChecked, width: usize, out: &mut dyn Write) -> io::Result<()> {
    section(&unusual_lines(not_checked), width.min(WIDEST), out)
}

/// Like [`human`], for a report whose verdict does not have the [`clause`].
pub(super) fn human_in_full(
    not_checked: &NotChecked,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    section(&lines(not_checked), width.min(WIDEST), out)
}

/// Like [`human`], but no name is left out.
pub(super) fn human_with_all_names(
    not_checked: &NotChecked,
    width: usize,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let lines = unusual_lines(not_checked);
    let width = width.min(WIDEST);
    if !lines.is_empty() {
        writeln!(out, "\nNot checked:")?;
    }
    lines.iter().try_for_each(|it| it.write_in_full(it.gaps.len(), width, out))
}

/// Writes the section of `check`, in which each kind takes one line. If it `may_suggest` a command, one line can have one.
pub(super) fn brief(
    not_checked: &NotChecked,
    width: usize,
    may_suggest: bool,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    // Someone who asks for a lookup needs the whole reason why it failed.
    let (lookups, lines): (Vec<_>, Vec<_>) =
        unusual_lines(not_checked).into_iter().partition(|it| it.kind == Kind::ImageLookups);
    if !lines.is_empty() || !lookups.is_empty() {
        writeln!(out, "\nNot checked:")?;
    }

    let mut lines = by_kind(lines);
    drop_extra_commands(&mut lines, may_suggest);
    let rows: Vec<_> = lines.iter().map(|it| it.in_one_row(width)).collect();

    let longest = rows.iter().map(|(subject, _)| columns(subject)).max().unwrap_or_default();
    let room = |remedy: &str| width.min(WIDEST).saturating_sub(2 * MARGIN + columns(remedy));
    let has_column = rows.iter().all(|(_, remedy)| longest <= room(remedy));

    for (subject, remedy) in &rows {
        // Remedies that cannot start in one column end in one.
        write!(out, "  {}  ", padded(subject, if has_column { longest } else { room(remedy) }))?;
        Style::Dim.write_line(remedy, out)?;
    }

    lookups.iter().try_for_each(|it| it.write_in_full(NAMED, width, out))
}

/// Shortens the remedies that have a command. If the section `may_suggest` one, the most useful stays.
fn drop_extra_commands(lines: &mut [Line], may_suggest: bool) {
    let best =
        COMMANDS.iter().find_map(|start| lines.iter().position(|it| it.remedy.contains(start)));

    for (index, line) in lines.iter_mut().enumerate() {
        let keeps_command = may_suggest && best == Some(index);
        if !keeps_command && COMMANDS.iter().any(|it| line.remedy.contains(it)) {
            line.remedy = line.short_remedy().to_owned();
        }
    }
}

/// Joins the lines that differ only in their cause. Among skipped files, those for Compose are a kind of their own.
fn by_kind(lines: Vec<Line<'_>>) -> Vec<Line<'_>> {
    let mut joined: Vec<Line> = Vec::new();
    for line in lines {
        if line.kind != Kind::SkippedFiles
            && let Some(first) = joined.iter_mut().find(|it| it.kind == line.kind)
        {
            first.gaps.extend(line.gaps);
            SEE_VERBOSE.clone_into(&mut first.remedy);
        } else {
            joined.push(line);
        }
    }
    joined
}

/// Writes the section with the remedies in a column. A remedy that does not fit next to its subject goes below it.
fn section(lines: &[Line], width: usize, out: &mut dyn Write) -> io::Result<()> {
    if lines.is_empty() {
        return Ok(());
    }

    let room_beside = |remedy: &str| width.saturating_sub(2 * MARGIN + columns(remedy));
    // A cause in a remedy is too long to decide where the column of the remedies starts.
    let room = lines.iter().map(|it| room_beside(it.kind.remedy())).min().unwrap_or_default();
    let subjects: Vec<_> =
        lines.iter().map(|it| it.subject_within(room.min(room_beside(&it.remedy)))).collect();
    let column = subjects.iter().flatten().map(|it| columns(it)).max().unwrap_or_default();

    writeln!(out, "\nNot checked:")?;
    for (line, subject) in lines.iter().zip(subjects) {
        let remedy = &line.remedy;
        let room = room_beside(&line.remedy);
        if let Some(subject) = subject.or_else(|| line.subject_within(room)) {
            writeln!(out, "  {}  {remedy}", padded(&subject, column.min(room)))?;
        } else {
            let subject = wrap_to(&line.subject_cut_to(WIDEST - MARGIN), MARGIN, MARGIN, width);
            writeln!(out, "  {subject}\n      {}", wrap_to(remedy, 6, 6, width))?;
        }
    }
    Ok(())
}

/// The section as a Markdown list, after an empty line.
pub(super) fn markdown(not_checked: &NotChecked) -> String {
    let mut text = String::new();
    for line in unusual_lines(not_checked) {
        // Writing to a string cannot fail.
        let _ = writeln!(text, "- {}: {}", plain(&line.subject(NAMED)), with_code(&line.remedy));
    }
    if text.is_empty() { text } else { format!("\nNot checked:\n\n{text}") }
}

/// The section for an HTML page, which has room for the usual gaps too.
pub(super) fn html(not_checked: &NotChecked) -> String {
    html_list(not_checked).map(|list| html_footer(&list)).unwrap_or_default()
}

/// Like [`html`], but the page shows only a `summary` until the reader opens the list.
pub(super) fn folded_html(summary: Option<&str>, not_checked: &NotChecked) -> String {
    let Some(list) = html_list(not_checked) else { return String::new() };
    let summary = summary.map(|it| format!("<p>{}</p>\n", escaped_html(it))).unwrap_or_default();
    html_footer(&format!(
        "{summary}<details><summary>All inputs that were not checked</summary>{list}</details>"
    ))
}

fn html_footer(content: &str) -> String {
    format!("<footer class=\"unchecked\"><h2>Not checked</h2>\n{content}</footer>\n")
}

fn html_list(not_checked: &NotChecked) -> Option<String> {
    let mut items = String::new();
    for line in lines(not_checked) {
        let parts = line.remedy.split('`').map(escaped_html).enumerate();
        let remedy: String = parts
            .map(
                |(index, it)| if index % 2 == 1 { ["<code>", &it, "</code>"].concat() } else { it },
            )
            .collect();

        // Writing to a string cannot fail.
        let _ = writeln!(
            items,
            "<li>{}; <span class=\"soft\">{remedy}</span></li>",
            escaped_html(&line.subject(NAMED))
        );
    }

    (!items.is_empty()).then(|| format!("<ul>\n{items}</ul>"))
}
