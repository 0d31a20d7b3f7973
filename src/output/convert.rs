//! The report of `convert`, for people and as JSON. The JSON types generate `schemas/convert.schema.json`.

use std::collections::BTreeSet;
use std::io;

use indexmap::IndexMap;
use serde::Serialize;
use swarm_plan_core::plural::format_count;
use swarm_plan_core::source::Sources;
use swarm_plan_lint::deploy_tools::convert::{Conversion, ConversionNote, ConversionNoteKind};
use swarm_plan_lint::masking::escape::write_json;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use termcolor::{Color, ColorSpec, WriteColor};

use crate::output::escape_control_chars;
use crate::output::json::{RangeJson, range};
use crate::review::location::place;
use crate::review::text::wrap_to;

const SCHEMA: &str = "swarm-plan/convert/1";

/// A conversion whose files are written.
pub(crate) struct ConversionReport<'a> {
    pub(crate) conversion: &'a Conversion,
    pub(crate) sources: &'a Sources,
}

/// What `convert` wrote, and what is left to do. New versions only add fields.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Converted<'a> {
    #[cfg_attr(test, schemars(extend("const" = SCHEMA)))]
    schema: &'static str,
    /// The version of swarm-plan.
    version: &'static str,
    /// The name under which the stack finds the volumes of the project.
    name: &'a str,
    /// The paths of the written files. The stack file is the last.
    files: Vec<&'a str>,
    /// The decisions as warnings, and other differences in a swarm as infos.
    findings: Vec<JsonNote<'a>>,
    /// The changes that keep the meaning.
    translations: Vec<JsonNote<'a>>,
    /// The shell commands that lead to the deploy, in order.
    next: &'a [String],
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct JsonNote<'a> {
    /// `decision`, `remark` or `translation`.
    rule: &'static str,
    #[cfg_attr(test, schemars(extend("enum" = Severity::ALL.map(Severity::word))))]
    severity: &'static str,
    /// The difference, in one line.
    message: String,
    /// The path of the source file.
    path: &'a str,
    range: RangeJson,
    /// The service of the finding.
    service: Option<&'a str>,
    /// The keys that lead to the location, such as `services.web.ports`.
    key: String,
    /// The choices.
    help: Option<&'a str>,
}

impl ConversionReport<'_> {
    /// Writes the report of `convert` as JSON. The translations, which are automatic changes that keep the meaning, are
    /// listed apart from the findings that need the user's attention.
    pub(crate) fn write_json(&self, out: &mut dyn WriteColor) -> io::Result<()> {
        let notes = self.conversion.notes.iter();
        let (translations, findings): (Vec<_>, Vec<_>) =
            notes.partition(|it| it.kind == ConversionNoteKind::Translation);
        let report = Converted {
            schema: SCHEMA,
            version: env!("CARGO_PKG_VERSION"),
            name: &self.conversion.name,
            files: self.conversion.files.iter().map(|it| it.shown.as_str()).collect(),
            findings: findings.into_iter().map(|it| self.finding(it)).collect(),
            translations: translations.into_iter().map(|it| self.finding(it)).collect(),
            next: &self.conversion.steps,
        };

        write_json(out, &report)?;
        writeln!(out)
    }

    /// Converts a note about a difference between the Compose project and the stack file to its JSON form. The kind of
    /// the note takes the place of a rule.
    fn finding<'a>(&'a self, note: &'a ConversionNote) -> JsonNote<'a> {
        let (rule, severity) = match note.kind {
            ConversionNoteKind::Decision => ("decision", Severity::Warning),
            ConversionNoteKind::Remark => ("remark", Severity::Info),
            ConversionNoteKind::Translation => ("translation", Severity::Hint),
        };
        let separator = if note.item.is_empty() { "" } else { ": " };

        JsonNote {
            rule,
            severity: severity.word(),
            message: format!("{}{separator}{}", note.message, note.item),
            path: &self.sources.get(note.span.source).name,
            range: range(self.sources, note.span),
            service: note.service(),
            key: note.path.join("."),
            help: Some(note.choices.as_str()).filter(|it| !it.is_empty()),
        }
    }

    /// Writes the report for a terminal of `width` columns. `is_verbose` lists the translations.
    pub(crate) fn write_human(
        &self,
        out: &mut dyn WriteColor,
        width: usize,
        is_verbose: bool,
    ) -> io::Result<()> {
        // Long lines of prose are hard to read, even in a wide terminal.
        let width = width.min(100);

        self.write_stack_file(out, is_verbose)?;
        self.write_other_files(out)?;
        self.write_notes(out, ConversionNoteKind::Decision, "decide", Color::Yellow, width)?;
        self.write_notes(out, ConversionNoteKind::Remark, "note", Color::Cyan, width)?;

        writeln!(out, "\nNext:")?;
        self.conversion
            .steps
            .iter()
            .try_for_each(|it| writeln!(out, "  {}", escape_control_chars(it)))
    }

    /// Names the stack file, and counts or lists its translations.
    fn write_stack_file(&self, out: &mut dyn WriteColor, is_verbose: bool) -> io::Result<()> {
        // Services that share an anchor share its translations.
        let line = |it: &ConversionNote| {
            (it.span, format!("{}: {}", self.place(it), escape_control_chars(&it.message)))
        };
        let translations: BTreeSet<_> =
            self.of_kind(ConversionNoteKind::Translation).map(line).collect();
        let hint =
            if is_verbose || translations.is_empty() { "" } else { ". Use -v to list them." };
        writeln!(
            out,
            "Wrote {} with {}{hint}",
            escape_control_chars(self.stack_file()),
            format_count(translations.len(), "automatic change")
        )?;

        if is_verbose {
            for (_, line) in &translations {
                writeln!(out, "  {line}")?;
            }
        }
        Ok(())
    }

    /// Names the other written files, and warns about the private ones.
    fn write_other_files(&self, out: &mut dyn WriteColor) -> io::Result<()> {
        for file in &self.conversion.files {
            if file.is_private {
                writeln!(
                    out,
                    "Wrote {} with mode 600; it might contain passwords, so keep it out of Git",
                    escape_control_chars(&file.shown)
                )?;
            } else if file.shown != self.stack_file() {
                writeln!(out, "Wrote {}", escape_control_chars(&file.shown))?;
            }
        }
        Ok(())
    }

    /// Writes the notes of one `kind` about the conversion of a Compose project, each after a colored `label`.
    ///
    /// Notes with the same message and the same `choices` for the user are printed once, with all their places.
    fn write_notes(
        &self,
        out: &mut dyn WriteColor,
        kind: ConversionNoteKind,
        label: &str,
        color: Color,
        width: usize,
    ) -> io::Result<()> {
        let mut groups: IndexMap<_, Vec<&ConversionNote>> = IndexMap::new();
        for note in self.of_kind(kind) {
            groups.entry((&note.message, &note.choices)).or_default().push(note);
        }

        for ((message, choices), notes) in groups {
            writeln!(out)?;
            out.set_color(ColorSpec::new().set_bold(true).set_fg(Some(color)))?;
            write!(out, "{label}")?;
            out.reset()?;
            writeln!(
                out,
                ": {}",
                wrap_to(&escape_control_chars(message), label.len() + 2, 2, width)
            )?;
            self.write_places(out, &notes)?;
            if !choices.is_empty() {
                // The prefix is 8 columns wide, and later lines are aligned with its end.
                writeln!(out, "  help: {}", wrap_to(&escape_control_chars(choices), 8, 8, width))?;
            }
        }
        Ok(())
    }

    /// Writes a table with a row for each note: its location, the service or other object that it is in, and the item
    /// that it is about, such as a port.
    fn write_places(&self, out: &mut dyn WriteColor, notes: &[&ConversionNote]) -> io::Result<()> {
        // In a path such as `services.web.ports`, the second key names the object.
        let owner = |note: &ConversionNote| {
            escape_control_chars(note.path.get(1).map_or("", String::as_str)).into_owned()
        };
        let rows: Vec<_> = notes
            .iter()
            .map(|it| (self.place(it), owner(it), escape_control_chars(&it.item)))
            .collect();
        // Pad each column to its longest cell, but to no more than 100 characters.
        let place_width =
            rows.iter().map(|(place, ..)| place.chars().count()).max().unwrap_or_default().min(100);
        let owner_width = rows
            .iter()
            .map(|(_, owner, _)| owner.chars().count())
            .max()
            .unwrap_or_default()
            .min(100);

        for (place, owner, item) in rows {
            writeln!(
                out,
                "{}",
                format!("  {place:place_width$}  {owner:owner_width$}  {item}").trim_end()
            )?;
        }
        Ok(())
    }

    fn of_kind(&self, kind: ConversionNoteKind) -> impl Iterator<Item = &ConversionNote> {
        self.conversion.notes.iter().filter(move |it| it.kind == kind)
    }

    fn place(&self, note: &ConversionNote) -> String {
        let (line, column) = place(self.sources, note.span, note.span.start());
        format!(
            "{}:{line}:{column}",
            escape_control_chars(&self.sources.get(note.span.source).name)
        )
    }

    fn stack_file(&self) -> &str {
        self.conversion.files.last().map_or("", |it| &it.shown)
    }
}

#[test]
fn the_published_schema_is_current() {
    crate::output::schema::assert_output::<Converted>(
        "convert",
        "swarm-plan convert --format json",
    );
}
