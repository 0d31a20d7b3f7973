//! Lays out the edits for a terminal. A sign starts each block.

use std::io;
use std::ops::Range;

use termcolor::WriteColor;

use crate::output::changes::View;
use crate::output::changes::blocks::EditBlock;
use crate::output::changes::brief::BriefRow;
use crate::output::changes::edit::{NEW_VALUE, OLD_VALUE};
use crate::output::changes::place::LinesByFile;
use crate::output::escaped;
use crate::output::status_symbols::Sign;
use crate::output::style::Style;
use crate::output::text::{in_column, wrap_to};

/// The column of the names of objects, which leaves room for the sign and the longest word. Counted from zero.
const NAMES: usize = 11;

/// The column of the edits and the notes.
const EDITS: usize = 4;

/// A name that ends after this column does not move the texts of other lines.
const LAST_ALIGNED: usize = 44;

/// The space between two cells.
const GAP: usize = 2;

/// The number of edits from which the common start of their names becomes a heading.
const LEAST_UNDER_HEADING: usize = 3;

/// The lines of some blocks. All text in them is escaped.
pub(super) struct ChangeTable {
    /// The maximum number of columns.
    width: usize,
    /// The most names in the heading of a block.
    max_names: usize,
    lines: Vec<Line>,
}

/// The columns in which a cell can start.
#[derive(Clone, Copy)]
struct CellStart {
    /// The earliest one next to a name.
    beside: usize,
    /// The one in the next line.
    below: usize,
}

/// Escaped text, or a line of it.
#[derive(Default)]
struct Line {
    text: String,
    /// Each style with the byte at which it starts.
    styles: Vec<(usize, Style)>,
    /// Aligned to the right.
    place: Option<String>,
}

impl Line {
    /// Escapes and joins some parts.
    fn of(parts: &[(Style, &str)]) -> Self {
        let mut line = Self::default();
        for (style, text) in parts {
            line.push(*style, &escaped(text));
        }
        line
    }

    fn push(&mut self, style: Style, text: &str) {
        self.styles.push((self.text.len(), style));
        self.text.push_str(text);
    }

    /// Returns the parts of a range of bytes.
    fn parts(&self, range: Range<usize>) -> impl Iterator<Item = (Style, &str)> {
        let ends = self.styles.iter().skip(1).map(|(start, _)| *start).chain([self.text.len()]);
        self.styles.iter().zip(ends).filter_map(move |(&(start, style), end)| {
            Some((style, self.text.get(start.max(range.start)..end.min(range.end))?))
        })
    }
}

impl ChangeTable {
    pub(super) fn new(blocks: &[&EditBlock], view: View) -> Self {
        let mut table = Self { width: view.room(), max_names: view.max_names(), lines: Vec::new() };
        let targets = blocks.iter().flat_map(|it| &it.targets).filter(|it| !it.effect.is_empty());
        let effects = table.column(
            targets.map(|it| NAMES + it.kind_prefix().len() + columns(&it.names.join(", "))),
        );

        let mut follows_details = false;
        for block in blocks {
            // Blocks that are only a heading stay together.
            let has_details = block.has_details();
            if !table.is_empty() && (follows_details || has_details) {
                table.lines.push(Line::default());
            }
            follows_details = has_details;

            table.add_targets(block, effects);
            table.add_edits(block);
            for note in &block.notes {
                table.add_note(note);
            }
        }
        table
    }

    /// Adds a line for each row.
    pub(super) fn add_brief(&mut self, rows: &[BriefRow]) {
        if !self.is_empty() && !rows.is_empty() {
            self.lines.push(Line::default());
        }

        let aligned = self.column(rows.iter().map(|it| NAMES + columns(&it.names[0])));
        for row in rows {
            let sign = row.first.sign;
            self.add_row(
                sign,
                &format!("{} {}", sign.sign(), row.first.word),
                &in_column(&row.names, self.max_names),
            );

            // Several names can leave too little room, so their text can take the next line.
            let start =
                if row.names.len() > 1 { NAMES + GAP } else { aligned.max(self.end() + GAP) };
            let text = row.text(self.width.min(View::WIDEST).saturating_sub(start));
            self.add_cell(
                &[Line::of(&[(Style::Plain, &text)])],
                CellStart { beside: aligned, below: NAMES + GAP },
                None,
                None,
            );
        }
    }

    /// The number of lines.
    pub(super) fn len(&self) -> usize {
        self.lines.len()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }

    /// Returns the column of the texts that follow names with these ends.
    fn column(&self, ends: impl Iterator<Item = usize>) -> usize {
        ends.filter(|it| *it <= LAST_ALIGNED.min(self.width / 2)).max().unwrap_or(0) + GAP
    }

    /// Adds the headings of a block, whose effects start in the column `effects`.
    fn add_targets(&mut self, block: &EditBlock, effects: usize) {
        let mut previous = None;
        for target in &block.targets {
            // One sign shows that the headings share the edits and notes below them.
            let word_above = if block.has_details() { previous } else { None };
            previous = Some(target.word);
            let head = match word_above {
                None => format!("{} {}", target.sign.sign(), target.word),
                Some(word) if word != target.word => format!("  {}", target.word),
                Some(_) => String::new(),
            };
            let names = target.kind_prefix() + &in_column(&target.names, self.max_names);
            self.add_row(target.sign, &head, &names);

            let effect =
                (!target.effect.is_empty()).then(|| Line::of(&[(Style::Plain, &target.effect)]));
            self.add_cell(
                effect.as_slice(),
                CellStart { beside: effects, below: NAMES + GAP },
                target.place.text().as_deref(),
                None,
            );
        }
    }

    /// Adds a line for each edit of a block: the name of the field, its values and its place in the file.
    fn add_edits(&mut self, block: &EditBlock) {
        let names = names(block);
        let value_column = self.column(names.iter().map(|it| it.start + columns(it.text)));

        // The place of the first edit has the name of the file, and so may only fit in the line above.
        let last_line = self.lines.len().checked_sub(1);
        let mut free_line_above = last_line.filter(|index| self.lines[*index].place.is_none());
        // If the heading is the name of a file, the edits only need their line numbers.
        let heading = match block.targets[0].names[..] {
            [only] if block.targets.len() == 1 => LinesByFile::of_file(only),
            _ => LinesByFile::default(),
        };
        let mut last_shown_places = &heading;

        for ((edit, places), name) in block.edits.iter().zip(names) {
            let place = places.after(last_shown_places);
            if place.is_some() {
                last_shown_places = places;
            }

            if let Some(heading) = name.heading {
                self.lines.push(Line::default());
                let heading = format!("{heading}:");
                self.append(&Line::of(&[(Style::Plain, heading.as_str())]), EDITS, EDITS + GAP);
                free_line_above = Some(self.lines.len() - 1);
            }

            self.lines.push(Line::default());
            self.append(&Line::of(&[(Style::Plain, name.text)]), name.start, name.start + GAP);
            let lines: Vec<_> = edit.styled_lines().iter().map(|it| Line::of(it)).collect();
            let start = CellStart { beside: value_column, below: name.start + GAP };
            self.add_cell(&lines, start, place.as_deref(), free_line_above.take());
        }
    }

    /// Adds a line whose `head` has the color of a sign.
    fn add_row(&mut self, sign: Sign, head: &str, names: &str) {
        self.lines.push(Line::of(&[(Style::Sign(sign), head)]));
        self.append(&Line::of(&[(Style::Strong, names)]), NAMES, NAMES);
    }

    /// Adds a sentence below the last row.
    pub(super) fn add_note(&mut self, note: &str) {
        let text = " ".repeat(EDITS) + &wrap_to(&escaped(note), EDITS, EDITS + GAP, self.width);
        self.lines.extend(text.lines().map(|it| Line {
            text: it.to_owned(),
            styles: vec![(0, Style::Prose)],
            place: None,
        }));
    }

    /// Adds texts below each other. They start next to the last name, in the column `beside` or later, or in the column
    /// `below` if that leaves too little room. The place can also go to the line with the index `above`.
    fn add_cell(
        &mut self,
        texts: &[Line],
        CellStart { beside, below }: CellStart,
        place: Option<&str>,
        above: Option<usize>,
    ) {
        let name = self.lines.len() - 1;
        let beside = beside.max(self.end() + GAP);
        let longest = texts.iter().map(|it| columns(&it.text)).max().unwrap_or(0);
        let is_beside = beside + longest <= self.width || beside <= self.width / 3;
        let start = if is_beside { beside } else { below };

        let mut ends = Vec::new();
        for text in texts {
            if !(is_beside && ends.is_empty()) {
                self.lines.push(Line::default());
            }
            self.append(text, start, start + GAP);
            ends.push(self.lines.len() - 1);
        }

        let Some(place) = place.map(|it| escaped(it).into_owned()) else { return };
        let name = (!is_beside).then_some(name);
        let candidates = name.iter().chain(ends.first()).chain(&above).chain(&ends);
        self.add_place(place, candidates.copied());
    }

    /// Puts a place at the end of the first of these lines that has room, or else in a new line.
    fn add_place(&mut self, place: String, mut candidates: impl Iterator<Item = usize>) {
        let fits =
            |at: &usize| columns(&self.lines[*at].text) + GAP + columns(&place) <= self.width;
        match candidates.find(fits) {
            Some(at) => self.lines[at].place = Some(place),
            None => self.lines.push(Line { place: Some(place), ..Line::default() }),
        }
    }

    /// The number of columns in the last line.
    fn end(&self) -> usize {
        self.lines.last().map_or(0, |it| columns(&it.text))
    }

    /// Continues the last line at the column `start`, and further lines at `indent`.
    fn append(&mut self, source: &Line, mut start: usize, indent: usize) {
        let mut offset = 0;
        while let Some(line) = self.lines.last_mut() {
            let (first, rest) = split(&source.text[offset..], self.width.saturating_sub(start));
            line.push(Style::Plain, &" ".repeat(start.saturating_sub(columns(&line.text))));
            source
                .parts(offset..offset + first.len())
                .for_each(|(style, text)| line.push(style, text));

            if rest.is_empty() {
                break;
            }
            offset = source.text.len() - rest.len();
            start = indent;
            self.lines.push(Line::default());
        }
    }

    pub(super) fn write(&self, out: &mut dyn WriteColor) -> io::Result<()> {
        let needed = |line: &Line| {
            let start = if line.text.is_empty() { View::WIDEST } else { columns(&line.text) };
            start + line.place.as_ref().map_or(0, |it| 2 * GAP + columns(it))
        };
        let edge = self.lines.iter().map(needed).max().unwrap_or(0).min(self.width);

        for line in &self.lines {
            let text = line.text.trim_end();
            line.parts(0..text.len()).try_for_each(|(style, text)| style.write(text, out))?;
            if let Some(place) = &line.place {
                write!(out, "{}", " ".repeat(edge.saturating_sub(columns(text) + columns(place))))?;
                Style::Dim.write(place, out)?;
            }
            writeln!(out)?;
        }
        Ok(())
    }
}

/// The name of an edit, without the start that it shares with its neighbors.
struct Name<'a> {
    /// That start, for the first of them.
    heading: Option<&'a str>,
    text: &'a str,
    /// The column of the text.
    start: usize,
}

/// Returns the name of each edit of a block.
fn names<'a>(block: &EditBlock<'a>) -> Vec<Name<'a>> {
    let mut names = Vec::new();
    for run in block.edits.chunk_by(|(one, _), (next, _)| one.stem() == next.stem()) {
        let (first, _) = &run[0];
        let stem = if run.len() >= LEAST_UNDER_HEADING { first.stem() } else { None };
        names.extend(run.iter().enumerate().map(|(index, (edit, _))| Name {
            heading: if index == 0 { stem } else { None },
            text: edit.name[stem.map_or(0, str::len)..].trim_start(),
            start: if stem.is_some() { EDITS + GAP } else { EDITS },
        }));
    }
    names
}

fn columns(text: &str) -> usize {
    text.chars().count()
}

/// Splits off at most `room` characters: at a space, or else after punctuation, or else anywhere.
fn split(text: &str, room: usize) -> (&str, &str) {
    /// Even the narrowest terminal gets this many characters on a line.
    const LEAST: usize = 16;
    let Some((end, next)) = text.char_indices().nth(room.max(LEAST)) else { return (text, "") };
    // Marks such as `+` and `old:` stay with their text.
    let space = text[..end + next.len_utf8()]
        .rfind(' ')
        .filter(|it| text[..*it].contains(char::is_alphanumeric))
        .filter(|it| ![OLD_VALUE, NEW_VALUE].contains(&&text[..=*it]));
    let punctuation = || text[..end].rfind([',', '/', '=', '&', '.']).filter(|it| *it > end / 2);
    let (first, rest) = text.split_at(space.or_else(|| Some(punctuation()? + 1)).unwrap_or(end));
    (first, rest.trim_start())
}
