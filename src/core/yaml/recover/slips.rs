//! Proposes repairs for a *slip*: a line with a missing or wrong dash, colon or space.
//!
//! One line often has several repairs that parse. `MODE=live` can lack its dash, or have `=` for a colon. This file
//! goes by the look of a line only, and `choice` decides between its proposals.

use std::iter::once;
use std::ops::Range;

use super::SyntaxErrorCause;
use super::lines::RecoveryLine;
use super::patch::RepairEdit;
use super::repairs::RepairCandidate;

/// The maximum number of consecutive lines that one repair corrects.
const MAX_LINES: usize = 500;

/// The number of lines on each side of an item that show how its list writes options.
const NEIGHBORS: usize = 10;

/// The most lines that are searched for the key above a line.
const MAX_SIBLINGS: usize = 200;

/// What is wrong with a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::yaml) enum SlipKind {
    /// `MODE=live` for `- MODE=live`.
    NoDash,
    /// `-MODE=live` for `- MODE=live`.
    NoSpaceAfterDash,
    /// `deploy` for `deploy:`.
    NoColonAtEnd,
    /// `replicas 2` for `replicas: 2`.
    NoColonBeforeValue,
    /// `replicas:2` for `replicas: 2`.
    NoSpaceAfterColon,
    /// `MODE=live` for `MODE: live`.
    EqualsForColon,
}

impl SlipKind {
    const ALL: [Self; 6] = [
        Self::NoDash,
        Self::NoSpaceAfterDash,
        Self::NoColonAtEnd,
        Self::NoColonBeforeValue,
        Self::NoSpaceAfterColon,
        Self::EqualsForColon,
    ];
}

/// How well the look of a line supports a repair. It decides between repairs that fit the schema equally well.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Odds {
    /// The line looks like a key with its value, as `MODE live` does.
    High,
    Even,
    /// Wrong indentation explains the line just as well.
    Low,
}

/// A slip in the input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::yaml) struct Slip {
    pub(in crate::yaml) kind: SlipKind,
    /// Another slip that explains the error equally well.
    pub(in crate::yaml) alternative: Option<SlipKind>,
    /// The offset of the text of its first line.
    pub(in crate::yaml) start: usize,
    /// The offset after that text, without a comment.
    pub(in crate::yaml) end: usize,
    /// The number of consecutive lines that have it.
    pub(in crate::yaml) lines: usize,
}

/// A possible slip, and the edits that correct it.
#[derive(Clone, Debug)]
pub(super) struct SlipRepair {
    pub(super) slip: Slip,
    pub(super) odds: Odds,
    pub(super) edits: Vec<RepairEdit>,
}

impl SlipRepair {
    /// Returns every repair that suits the look of a line.
    pub(super) fn all(line: RecoveryLine) -> impl Iterator<Item = Self> {
        SlipKind::ALL.into_iter().filter_map(move |kind| Self::new(kind, line))
    }

    /// Returns the repair for one kind of *slip*, which is a missing or wrong dash, colon or space, or `None` if `line`
    /// doesn't look as if it had that. The repair includes the lines below that have the same slip, as after pasting an
    /// env file.
    pub(super) fn new(kind: SlipKind, line: RecoveryLine) -> Option<Self> {
        let first = TypedLine::of(line);
        let mut edits = first.edits(kind)?;

        let below = line.below().take(MAX_LINES - 1).map(TypedLine::of);
        // Only aligned lines that are *bare*, with neither a dash nor a key, are repaired together.
        let repeats = below
            .take_while(|it| first.is_bare() && it.is_bare() && it.line.indent() == line.indent())
            .map_while(|it| it.edits(kind));
        let mut lines = 1;
        for more in repeats {
            edits.extend(more);
            lines += 1;
        }

        let slip = Slip { kind, alternative: None, start: first.start, end: first.end(), lines };
        Some(Self { slip, odds: first.odds(kind), edits })
    }

    /// Returns the bytes from the start of its first line to the end of its last.
    pub(super) fn extent(&self, text: &str) -> Range<usize> {
        let last = self.edits.last().map_or(self.slip.start, |it| it.start);
        RecoveryLine::at(text, self.slip.start).start..RecoveryLine::at(text, last).end
    }

    pub(super) fn into_candidate(self) -> RepairCandidate {
        RepairCandidate { edits: self.edits, cause: SyntaxErrorCause::Slip(self.slip) }
    }
}

/// Whether a line has neither a dash nor a key.
pub(super) fn is_bare(line: RecoveryLine) -> bool {
    TypedLine::of(line).is_bare()
}

/// Whether a line has a key with its colon.
pub(super) fn has_key(line: RecoveryLine) -> bool {
    TypedLine::of(line).has_key()
}

/// A line without its indentation and its comment.
#[derive(Clone, Copy)]
struct TypedLine<'t> {
    line: RecoveryLine<'t>,
    /// The offset of `text`.
    start: usize,
    text: &'t str,
}

impl<'t> TypedLine<'t> {
    fn of(line: RecoveryLine<'t>) -> Self {
        let rest = line.text().trim_start_matches([' ', '\t', '\u{feff}']);
        let text = rest.split(" #").next().unwrap_or(rest).trim_end();
        Self { line, start: line.end - rest.len(), text }
    }

    fn end(&self) -> usize {
        self.start + self.text.len()
    }

    fn is_bare(&self) -> bool {
        !self.line.is_item() && !self.has_key()
    }

    fn has_key(&self) -> bool {
        self.after_key().is_some_and(|it| it == ":" || it.starts_with(": "))
    }

    /// Returns what follows the word or the quoted string that could be a key, such as `=live` in `MODE=live`.
    fn after_key(&self) -> Option<&'t str> {
        let entry = self.text.strip_prefix("- ").unwrap_or(self.text).trim_start();
        let first = entry.chars().next()?;
        let length = match first {
            '"' | '\'' => entry[1..].find(first)? + 2,
            _ if entry.starts_with("<<") => "<<".len(),
            _ if first.is_alphanumeric() || first == '_' => {
                entry.find([' ', '\t', ':', '=']).unwrap_or(entry.len())
            }
            _ => return None,
        };
        Some(&entry[length..])
    }

    /// Returns the edits that correct this `kind` of typing mistake, or `None` if the line can't have it. `after_key`
    /// gives the rest of the line after its possible key.
    fn edits(&self, kind: SlipKind) -> Option<Vec<RepairEdit>> {
        let insert = |at: usize, with: &str| vec![RepairEdit::insert(at, with)];
        let key_end = |rest: &str| self.end() - rest.len();

        match kind {
            SlipKind::NoDash => self.may_lack_dash().then(|| insert(self.start, "- ")),
            SlipKind::NoSpaceAfterDash => {
                self.may_have_tight_dash().then(|| insert(self.start + 1, " "))
            }
            SlipKind::NoColonAtEnd => {
                // `- web` is a complete list item.
                let is_alone = self.after_key()?.is_empty() && !self.line.is_item();
                is_alone.then(|| insert(self.end(), ":"))
            }
            SlipKind::NoColonBeforeValue => {
                let rest = self.after_key()?;
                let value = rest.strip_prefix([' ', '\t'])?.trim_start();
                // `node.role == manager` is a constraint.
                let is_operator = value.starts_with(['=', ':']) || value.starts_with("!=");
                (!is_operator).then(|| insert(key_end(rest), ":"))
            }
            SlipKind::NoSpaceAfterColon => {
                let value = self.after_key()?.strip_prefix(':')?;
                // `replicas:2` lacks a space, whereas the colons of `a::b` and `http://host` don't end a key.
                let is_tight = !value.is_empty() && !value.starts_with([' ', '\t', ':']);
                let is_url = value.starts_with("//");
                (is_tight && !is_url).then(|| insert(key_end(value), " "))
            }
            SlipKind::EqualsForColon => self.replace_equals(),
        }
    }

    /// Returns the edits that turn `MODE=live` into `MODE: live`, with quotes if the value needs them. Returns `None`
    /// if the line doesn't have that form, or if the value needs quotes and contains a `'`.
    fn replace_equals(&self) -> Option<Vec<RepairEdit>> {
        // `- MODE=live` is a valid list item.
        let rest = self.after_key().filter(|_| !self.line.is_item())?;
        let value = rest.trim_start().strip_prefix('=')?.trim_start();
        // `node.role == manager` is a constraint.
        if value.starts_with('=') {
            return None;
        }

        let (start, end) = (self.end() - rest.len(), self.end() - value.len());
        // YAML reads `#336699` as a comment and `*.log` as an alias. An anchor or a tag before a value, as in `&a web`,
        // is probably meant as such.
        let is_anchor_or_tag = value.starts_with(['&', '!']) && value.contains(' ');
        let starts_with_syntax =
            value.starts_with(['#', '*', '@', '%', '`', '&', '!']) && !is_anchor_or_tag;
        // A list, a mapping, an empty `|` block or a null is valid YAML, but variables and labels must stay strings.
        let is_other_type = value.starts_with(['[', '{'])
            || (value.starts_with(['|', '>']) && !self.has_children())
            || ["~", "null", "Null", "NULL"].contains(&value);
        let needs_quotes =
            starts_with_syntax || (is_other_type && self.is_under(&["environment", "labels"]));
        if needs_quotes {
            let quoted =
                vec![RepairEdit::replace(start, end, ": '"), RepairEdit::insert(self.end(), "'")];
            // A single quote in the value would need an escape.
            return (!value.contains('\'')).then_some(quoted);
        }
        // `DEBUG=` is an empty string, whereas `DEBUG:` takes its value from the shell.
        let colon = if value.is_empty() { ": ''" } else { ": " };
        Some(vec![RepairEdit::replace(start, end, colon)])
    }

    /// Whether the line can be a list item that lacks its `- `. If it starts with dashes, they must look like those of
    /// a command's option, and not like a list dash that lacks its space.
    fn may_lack_dash(&self) -> bool {
        // These start the lines of templates and of merge conflicts.
        if self.line.is_item() || self.text.starts_with(['{', '%', '<', '>', '=']) {
            return false;
        }
        match leading_dashes(self.text) {
            0 => !self.text.is_empty(),
            // `-c` is an option. `-jar` can be one next to similar options, or within a `command`.
            1 => {
                is_letter_option(self.text)
                    || self.has_neighbor_with_dashes(1)
                    || self.is_argument()
            }
            // `--debug` is an option, unless its list writes them as `-debug`. `--c` is more likely `- -c`.
            2 => !is_letter_option(self.text) && !self.is_among_short_options(),
            _ => false,
        }
    }

    /// Whether the first dash can be that of a list item, as in `-MODE=live` and `---debug`, but not in `--debug`.
    fn may_have_tight_dash(&self) -> bool {
        if self.line.is_item() || self.text == "---" {
            return false;
        }
        match leading_dashes(self.text) {
            1 => !is_letter_option(self.text),
            2 => is_letter_option(self.text) || self.has_neighbor_with_dashes(1),
            dashes => dashes == 3,
        }
    }

    /// Whether it is a direct part of the value of one of these `keys`.
    fn is_under(&self, keys: &[&str]) -> bool {
        let indent = self.line.indent();
        // A list can have the indentation of its key.
        let is_parent = |it: &RecoveryLine| {
            it.indent() < indent
                || (it.indent() == indent && !it.is_item() && self.text.starts_with('-'))
        };
        let parent = self.line.above().take(MAX_SIBLINGS).find(is_parent);
        parent
            .and_then(|it| Self::of(it).text.strip_suffix(':'))
            .is_some_and(|it| keys.contains(&it))
    }

    /// Whether it is a word such as `-jar` that follows another word of a command, and so can be an option.
    fn is_argument(&self) -> bool {
        let name = self.text[1..].split('=').next().unwrap_or_default();
        name.starts_with(char::is_alphabetic)
            && name.chars().all(|it| it.is_alphanumeric() || "-_.:".contains(it))
            && self.line.above().next().is_some_and(|it| it.is_item())
            && self.is_under(&["command", "entrypoint"])
    }

    /// Whether its list writes options as `-debug`, and never as `--debug`.
    fn is_among_short_options(&self) -> bool {
        self.has_neighbor_with_dashes(1) && !self.has_neighbor_with_dashes(2)
    }

    /// Whether a nearby item of its list is an option with a name and this number of dashes.
    fn has_neighbor_with_dashes(&self, dashes: usize) -> bool {
        let is_sibling = |it: &RecoveryLine| it.is_item() && it.indent() == self.line.indent();
        let above = self.line.above().take(NEIGHBORS).take_while(is_sibling);
        let below = self.line.below().take(NEIGHBORS).take_while(is_sibling);

        above.chain(below).any(|neighbor| {
            let item = Self::of(neighbor).text[1..].trim_start_matches([' ', '"', '\'']);
            leading_dashes(item) == dashes && !is_letter_option(item)
        })
    }

    fn odds(&self, kind: SlipKind) -> Odds {
        let indent = self.line.indent();
        match kind {
            SlipKind::NoColonBeforeValue | SlipKind::NoSpaceAfterColon => Odds::High,
            SlipKind::NoColonAtEnd if self.has_children() => Odds::High,
            // The line can belong to the item above, as its next key or as the next line of its text.
            SlipKind::NoDash if self.has_key() => Odds::Low,
            SlipKind::NoDash => {
                let above = self.line.above().next();
                let follows_text = above.is_some_and(|it| it.indent() > indent && is_bare(it));
                if follows_text { Odds::Low } else { Odds::Even }
            }
            _ => Odds::Even,
        }
    }

    /// Whether the next line would be nested under this one if that were a key. A list can have the indentation of
    /// its key.
    fn has_children(&self) -> bool {
        let indent = self.line.indent();
        let is_child =
            |it: RecoveryLine| it.indent() > indent || (it.indent() == indent && it.is_item());
        self.line.below().next().is_some_and(is_child)
    }
}

fn leading_dashes(text: &str) -> usize {
    text.len() - text.trim_start_matches('-').len()
}

/// Whether the name after the dashes is one letter, as in `-c`.
fn is_letter_option(text: &str) -> bool {
    let mut name = text.trim_start_matches('-').chars().chain(once(' '));
    name.next().is_some_and(char::is_alphabetic)
        && name.next().is_some_and(|it| matches!(it, ' ' | '"' | '\''))
}
