//! One line of an edit, such as `~ image: postgres:16 → 17`. Only the parts of a value that stay the same are left out.

use std::ops::Range;

use rustc_hash::FxHashSet;
use similar::DiffTag;
use swarm_plan_core::private::script;
use swarm_plan_lint::masking::mask::{stream, with_short_masks};
use swarm_plan_lint::rules::framework::edit::lines::bounded_steps;
use swarm_plan_project::change::settings;

use crate::output::diff::report::elision;
use crate::output::diff::report::subject::ExistsIn;

/// An old and a new value with up to this many characters together share a line.
const SHORT: usize = 72;

/// A value of up to this length fits beside its key in 80 columns.
const ONE_LINE: usize = 60;

/// A value with spaces and up to this many characters is shown whole.
const WHOLE: usize = 90;

/// The number of unchanged words around a changed part of a longer value.
const CONTEXT: usize = 2;

/// The number of digits that are shown of a digest.
const DIGEST_DIGITS: usize = 12;

/// The text that replaces both values if they differ only in whitespace.
const ONLY_WHITESPACE: &str = "only whitespace has changed";

/// What an edit does to a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Mark {
    Added,
    Removed,
    Changed,
}

/// A line below a row. Its texts are masked, but not escaped.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct EditLine {
    pub mark: Mark,
    pub(super) kind: LineKind,
    /// The key in the stack file, such as `deploy.replicas`.
    pub key: String,
    /// `None` if the value might be secret.
    pub value: Option<String>,
    /// The value with the parts that stay the same, if `value` leaves some out.
    pub(super) whole_value: Option<String>,
    /// The part that stays, such as `postgres:`, then the old and the new side, if `value` shows both.
    pub(super) sides: Option<[String; 3]>,
    /// Follows in parentheses, such as `from shop.env`.
    pub remarks: Vec<String>,
    /// Whether a part of its values is masked, so that lines which look the same can differ.
    pub(super) has_hidden_part: bool,
    /// What the edit takes out of the stack file.
    pub(super) removed: ValueKind,
    /// What it puts there.
    pub(super) added: ValueKind,
}

/// What a line says about its setting.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum LineKind {
    /// How it was edited.
    Edit,
    /// That the config or secret at this `target` has new content, because a variable in its name has a new value.
    Renewal { target: String },
    /// That a config gains or loses a line, which is shown with masks.
    MaskedConfigLine,
}

/// What one side of an edit contains, from the least to the most sensitive.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum ValueKind {
    /// Ordinary text, or nothing.
    #[default]
    Plain,
    Variable,
    /// A secret that the report masks.
    Secret,
}

impl Mark {
    pub(crate) fn symbol(self) -> char {
        match self {
            Self::Added => '+',
            Self::Removed => '-',
            Self::Changed => '~',
        }
    }

    /// Returns the mark of an edited setting.
    pub(super) fn of(sides: ExistsIn) -> Self {
        match sides {
            ExistsIn::New => Self::Added,
            ExistsIn::Old => Self::Removed,
            ExistsIn::Both => Self::Changed,
        }
    }
}

impl EditLine {
    pub(super) fn new(mark: Mark, key: &str, value: &str) -> Self {
        Self { value: Some(on_one_line(value)), ..Self::without_value(mark, key) }
    }

    /// Creates a line that shows an `old` value and its replacement, after the part that is the `same` in both.
    pub(super) fn replacement(key: &str, same: &str, old: &str, new: &str) -> Self {
        Self {
            sides: Some([with_short_masks(same), on_one_line(old), on_one_line(new)]),
            ..Self::new(Mark::Changed, key, &format!("{same}{old} → {new}"))
        }
    }

    /// Returns the [`Self::text`] in pieces, each with whether it is added or removed. `Changed` marks the rest.
    pub(crate) fn pieces(&self) -> Vec<(Mark, String)> {
        let Some([same, old, new]) = &self.sides else { return vec![(self.mark, self.text())] };
        vec![
            (Mark::Changed, format!("{}: {same}", self.key)),
            (Mark::Removed, old.clone()),
            (Mark::Changed, " → ".to_owned()),
            (Mark::Added, new.clone()),
        ]
    }

    pub(super) fn without_value(mark: Mark, key: &str) -> Self {
        Self {
            mark,
            kind: LineKind::Edit,
            key: key.to_owned(),
            value: None,
            whole_value: None,
            sides: None,
            remarks: Vec::new(),
            has_hidden_part: false,
            removed: ValueKind::Plain,
            added: ValueKind::Plain,
        }
    }

    /// Returns the line with nothing left out.
    pub(super) fn in_full(&self) -> Self {
        match &self.whole_value {
            Some(whole) => Self { value: Some(whole.clone()), sides: None, ..self.clone() },
            None => self.clone(),
        }
    }

    /// Forgets all that the short form does not print, so that lines which look the same are equal.
    pub(super) fn keep_short_form(&mut self) {
        self.whole_value = None;
        (self.removed, self.added) = Default::default();
    }

    /// Applies `rewrite` to every form of the value.
    pub(super) fn rewrite_value(&mut self, rewrite: impl Fn(&str) -> String) {
        let sides = self.sides.iter_mut().flatten();
        for text in self.value.iter_mut().chain(&mut self.whole_value).chain(sides) {
            *text = rewrite(text);
        }
    }

    /// Returns the line without its mark and its remarks.
    pub(crate) fn text(&self) -> String {
        match (&self.value, self.mark) {
            (Some(value), _) => format!("{}: {value}", self.key),
            (None, Mark::Changed) => format!("{} has changed", self.key),
            (None, _) => self.key.clone(),
        }
    }

    /// Returns the remarks in parentheses, or an empty string.
    pub(crate) fn remark(&self) -> String {
        if self.remarks.is_empty() {
            String::new()
        } else {
            format!("({})", self.remarks.join("; "))
        }
    }
}

/// The place of some values in a service.
#[derive(Clone, Copy)]
pub(super) struct Slot<'a> {
    pub key: &'a str,
    /// What precedes each value, such as `LEVEL=`.
    pub prefix: &'a str,
}

impl Slot<'_> {
    pub(super) fn line(self, mark: Mark, value: &str) -> EditLine {
        EditLine::new(mark, self.key, &format!("{}{}", self.prefix, self.masked_if_script(value)))
    }

    /// Whether a value is a command of several lines.
    fn is_script(self, value: &str) -> bool {
        (settings::is_command(self.key) || self.key == "healthcheck") && value.trim().contains('\n')
    }

    /// Puts the masked lines of a script on one line. Any other value stays as it is.
    fn masked_if_script(self, value: &str) -> String {
        if self.is_script(value) { shown_lines(value).join(" ") } else { value.to_owned() }
    }

    /// Describes a value that is added, removed or replaced.
    pub(super) fn edit(self, old: Option<&str>, new: Option<&str>) -> Vec<EditLine> {
        match (old, new) {
            (Some(old), Some(new)) => self.replaced(old, new),
            (Some(old), None) => vec![self.line(Mark::Removed, old)],
            (None, Some(new)) => vec![self.line(Mark::Added, new)],
            (None, None) => vec![EditLine::without_value(Mark::Changed, self.key)],
        }
    }

    /// Returns the lines of the report for a setting whose value changes from `old` to `new`.
    ///
    /// The layout depends on the size. Short values share a line, as in `postgres:16 → 17`, and longer ones get a `-`
    /// and a `+` line, or are cut down to the parts that differ. Scripts are compared line by line.
    fn replaced(self, old: &str, new: &str) -> Vec<EditLine> {
        let [old, new] = [old, new].map(|it| with_short_masks(&with_short_digests(it)));
        // Both values are masked, so they look the same if only a secret has changed. Of a long value without spaces,
        // show the part that has the masks.
        if old == new {
            let new = self.masked_if_script(&new);
            let excerpt =
                if new.chars().count() > SHORT { elision::masked_parts(&new) } else { None };
            let mut line = self.shortened(Mark::Changed, &new, excerpt.as_ref().unwrap_or(&new));
            line.remarks.push("what changed is hidden".to_owned());
            return vec![line];
        }

        if self.is_script(&old) || self.is_script(&new) {
            return self.script(&old, &new);
        }

        let [old_lines, new_lines] = [&old, &new].map(|text| {
            text.lines().map(str::trim).filter(|line| !line.is_empty()).collect::<Vec<_>>()
        });
        if old.split_whitespace().eq(new.split_whitespace()) {
            vec![self.line(Mark::Changed, ONLY_WHITESPACE)]
        } else if old_lines.len().max(new_lines.len()) > 1 && !is_short(&old, &new) {
            self.items(&old_lines, &new_lines)
        } else if let Some([name, old_tag, new_tag]) =
            changed_tag(&old, &new).filter(|_| self.key == "image")
        {
            vec![EditLine::replacement(self.key, &format!("{name}:"), old_tag, new_tag)]
        } else if is_short(&old, &new) {
            vec![EditLine::replacement(self.key, self.prefix, &old, &new)]
        } else if let Some(lines) = self.without_common_ends(&old, &new) {
            lines
        } else if old.chars().count().max(new.chars().count()) <= WHOLE {
            vec![self.line(Mark::Removed, &old), self.line(Mark::Added, &new)]
        } else {
            self.words(&old, &new)
        }
    }

    /// Compares two versions of a command with several lines, such as the script after `sh -c`. Returns the report's
    /// lines for those that are removed, added, edited or indented differently.
    ///
    /// The lines are compared as they are `written`, but printed as `shown`, in which secrets are masked.
    fn script(self, old: &str, new: &str) -> Vec<EditLine> {
        let [old, new] = [old, new].map(ScriptLine::all);
        let [old_code, new_code] =
            [&old, &new].map(|side| side.iter().map(|it| it.written.trim()).collect::<Vec<_>>());

        let mut lines = Vec::new();
        for step in bounded_steps(&old_code, &new_code) {
            match (&old[step.old_range()], &new[step.new_range()]) {
                // In Python, the indentation decides when a line runs.
                (before, after) if step.tag() == DiffTag::Equal => {
                    let pairs = before.iter().zip(after);
                    for (_, moved) in pairs.filter(|(old, new)| old.written != new.written) {
                        let mut line = self.line(Mark::Changed, &moved.shown);
                        line.remarks.push("other indentation".to_owned());
                        lines.push(line);
                    }
                }
                ([old], [new]) => lines.extend(self.replaced(&old.shown, &new.shown)),
                (removed, added) => {
                    lines.extend(removed.iter().map(|it| self.line(Mark::Removed, &it.shown)));
                    lines.extend(added.iter().map(|it| self.line(Mark::Added, &it.shown)));
                }
            }
        }
        // Empty lines and trailing spaces are not compared, so the edit must be in those.
        if lines.is_empty() {
            lines.push(self.line(Mark::Changed, ONLY_WHITESPACE));
        }
        lines
    }

    /// Describes a replaced value, such as a URL, by the part that differs. Returns `None` if the value fits
    /// on a line anyway, or if that part is still too long.
    fn without_common_ends(self, old: &str, new: &str) -> Option<Vec<EditLine>> {
        if self.prefix.len() + old.len().max(new.len()) <= ONE_LINE {
            return None;
        }

        // The name of a flag says what the value is, so it stays.
        let flag = old
            .split_inclusive('=')
            .next()
            .filter(|it| it.starts_with('-') && it.ends_with('=') && new.starts_with(it));
        let flag = flag.unwrap_or_default();
        let parts = elision::differing_parts(&old[flag.len()..], &new[flag.len()..])?;
        let [old_part, new_part] = parts.map(|it| format!("{flag}{it}"));
        if is_short(&old_part, &new_part) {
            let line = |old, new| EditLine::replacement(self.key, self.prefix, old, new);
            return Some(vec![EditLine {
                whole_value: line(old, new).value,
                ..line(&old_part, &new_part)
            }]);
        }
        let fits = old_part.chars().count().max(new_part.chars().count()) <= WHOLE;
        fits.then(|| {
            vec![
                self.shortened(Mark::Removed, old, &old_part),
                self.shortened(Mark::Added, new, &new_part),
            ]
        })
    }

    /// Returns a line that shows an `excerpt`, and the `whole` value with `-v`.
    fn shortened(self, mark: Mark, whole: &str, excerpt: &str) -> EditLine {
        EditLine { whole_value: self.line(mark, whole).value, ..self.line(mark, excerpt) }
    }

    /// Returns the report's lines for an edited list of words, such as `command: [serve, --port=80]`.
    ///
    /// If the command is long, and only flags or single words have changed, each of those gets a line. Otherwise, the
    /// command is shown as one replaced value.
    pub(super) fn command(self, old: &[&str], new: &[&str]) -> Vec<EditLine> {
        let [before, after] =
            [old, new].map(|it| format!("[{}]", it.join(", ").replace('\n', " ")));
        // A flag makes sense on a line of its own, but a single word such as `-c` does not.
        let is_whole_flag = |word: &str| word.starts_with("--") && !word.contains(' ');
        let steps = bounded_steps(old, new);
        let changes_only_flags = steps.iter().filter(|it| it.tag() != DiffTag::Equal).all(|step| {
            let (removed, added) = (&old[step.old_range()], &new[step.new_range()]);
            let replaces_word = removed.len() == 1 && added.len() == 1;
            replaces_word || removed.iter().chain(added).all(|it| is_whole_flag(it))
        });

        // The words are masked, so they are equal if only a secret has changed, and has kept its length. No word could
        // show that edit.
        let has_visible_edit = old != new;

        if changes_only_flags && !is_short(&before, &after) && has_visible_edit {
            without_moves(self.items(old, new), old, self)
        } else if old.iter().chain(new).any(|it| it.trim().contains('\n')) {
            // A word has several lines, as the script after `sh -c` does. Keep them, so that they can be compared.
            self.replaced(&old.join("\n"), &new.join("\n"))
        } else {
            self.replaced(&before, &after)
        }
    }

    /// Returns a line for each item that a list loses or gains.
    fn items(self, old: &[&str], new: &[&str]) -> Vec<EditLine> {
        let mut lines = Vec::new();
        for step in bounded_steps(old, new).iter().filter(|it| it.tag() != DiffTag::Equal) {
            match (&old[step.old_range()], &new[step.new_range()]) {
                ([old], [new]) => lines.extend(self.replaced(old, new)),
                (removed, added) => {
                    lines.extend(removed.iter().map(|it| self.line(Mark::Removed, it)));
                    lines.extend(added.iter().map(|it| self.line(Mark::Added, it)));
                }
            }
        }
        lines
    }

    /// Returns an old and a new line that have each run of changed words, with some words around it.
    fn words(self, old: &str, new: &str) -> Vec<EditLine> {
        let [old_words, new_words] = [old, new].map(split_words);
        let hunks = similar::group_diff_ops(bounded_steps(&old_words, &new_words), CONTEXT);
        let ends = || hunks.iter().filter_map(|it| it.first().zip(it.last()));
        let old_ranges = ends().map(|(first, last)| first.old_range().start..last.old_range().end);
        let new_ranges = ends().map(|(first, last)| first.new_range().start..last.new_range().end);

        vec![
            self.shortened(Mark::Removed, old, &excerpt(&old_words, old_ranges)),
            self.shortened(Mark::Added, new, &excerpt(&new_words, new_ranges)),
        ]
    }
}

/// A line of a script.
struct ScriptLine<'a> {
    /// With its indentation.
    written: &'a str,
    shown: String,
}

impl<'a> ScriptLine<'a> {
    /// Returns the lines of a `script` that are not empty.
    fn all(script: &'a str) -> Vec<Self> {
        let lines = script.lines().map(str::trim_end).zip(shown_lines(script));
        lines
            .filter(|(it, _)| !it.is_empty())
            .map(|(written, shown)| Self { written, shown })
            .collect()
    }
}

/// Returns each line of a script as a report may show it.
fn shown_lines(script: &str) -> Vec<String> {
    if stream::shows_secrets() {
        script.lines().map(|it| it.trim().to_owned()).collect()
    } else {
        script::masked_lines(script)
    }
}

fn on_one_line(value: &str) -> String {
    let words: Vec<_> = value.split_whitespace().collect();
    with_short_masks(&with_short_digests(&words.join(" ")))
}

/// Splits a value after its separators. Only a word that is too long to be shown whole is split like a path.
fn split_words(value: &str) -> Vec<&str> {
    let words = value.split_inclusive([' ', ',', ';']);
    let split_if_long = |word| {
        let is_long = str::len(word) > WHOLE;
        str::split_inclusive(word, move |it| is_long && "/:|&".contains(it))
    };
    words.flat_map(split_if_long).collect()
}

/// Leaves out the `arguments` that only change their position. A moved line of a script is no argument, and stays.
fn without_moves(lines: Vec<EditLine>, arguments: &[&str], slot: Slot) -> Vec<EditLine> {
    let values = |mark| -> FxHashSet<_> {
        lines.iter().filter(|it| it.mark == mark).map(|it| it.value.clone()).collect()
    };
    let arguments = arguments.iter().map(|it| slot.line(Mark::Removed, it).value).collect();
    let moved = &(&values(Mark::Removed) & &values(Mark::Added)) & &arguments;

    let mut kept: Vec<_> = lines.into_iter().filter(|it| !moved.contains(&it.value)).collect();
    if !moved.is_empty() {
        kept.push(slot.line(Mark::Changed, "the order of the arguments has changed"));
    }
    kept
}

fn is_short(old: &str, new: &str) -> bool {
    old.chars().count() + new.chars().count() <= SHORT
}

/// Returns the name, the old tag and the new tag, if both images have the same name.
fn changed_tag<'a>(old: &'a str, new: &'a str) -> Option<[&'a str; 3]> {
    let (old_name, old_tag) = split_image(old)?;
    let (name, new_tag) = split_image(new)?;
    (old_name == name).then_some([name, old_tag, new_tag])
}

/// Splits an image at the colon before its tag. A registry's port, a digest and `${TAG:-1}` have colons too.
fn split_image(image: &str) -> Option<(&str, &str)> {
    let mut depth = 0_usize;
    let mut colon = None;
    for (at, character) in image.char_indices() {
        match character {
            '{' => depth += 1,
            '}' => depth = depth.saturating_sub(1),
            '/' if depth == 0 => colon = None,
            ':' if depth == 0 => colon = colon.or(Some(at)),
            '@' if depth == 0 => break,
            _ => {}
        }
    }
    colon.map(|at| (&image[..at], &image[at + 1..]))
}

/// Joins some ranges of words, with `…` in the place of the others.
fn excerpt(words: &[&str], ranges: impl Iterator<Item = Range<usize>>) -> String {
    let mut parts = Vec::new();
    let mut end = 0;
    for range in ranges {
        parts.extend((range.start > end).then(|| "…".to_owned()));
        end = range.end;
        parts.push(words[range].concat());
    }
    parts.extend((end < words.len()).then(|| "…".to_owned()));
    parts.join(" ")
}

fn with_short_digests(text: &str) -> String {
    let mut parts = text.split("@sha256:");
    let mut short = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let digits = part.bytes().take_while(u8::is_ascii_hexdigit).count();
        short.extend(["@sha256:", &part[..digits.min(DIGEST_DIGITS)], &part[digits..]]);
    }
    short
}

#[cfg(test)]
mod tests {
    use super::Slot;

    fn shown(key: &str, old: &str, new: &str) -> Vec<String> {
        let lines = Slot { key, prefix: "" }.edit(Some(old), Some(new));
        lines.iter().map(|it| format!("{} {}", it.mark.symbol(), it.text())).collect()
    }

    #[test]
    fn every_changed_part_of_a_long_value_is_shown() {
        let command = |a: &str, b: &str| format!("run {a} {}{b} end", "same ".repeat(20));
        assert_eq!(
            shown("command", &command("-a", "info"), &command("-b", "debug")),
            [
                "- command: run -a same same … same same info end",
                "+ command: run -b same same … same same debug end",
            ]
        );
    }

    #[test]
    fn the_name_of_an_image_is_not_repeated() {
        assert_eq!(
            shown("image", "a:5000/b:1", "a:5000/b:${T:-2}"),
            ["~ image: a:5000/b:1 → ${T:-2}"]
        );
        assert_eq!(shown("image", "a:5000/b", "a:5001/b"), ["~ image: a:5000/b → a:5001/b"]);
    }
}
