//! Words a slip, such as a missing dash. No text repeats a value, because that can be a password.

use std::ops::Range;

use crate::source::{SourceId, Span};
use crate::yaml::Correction;
use crate::yaml::recover::{Slip, SlipKind};

/// A line with a missing or wrong dash, colon or space.
#[derive(Clone, Debug)]
pub struct TypingSlip {
    /// The text of the line.
    pub span: Span,
    pub message: String,
    pub help: String,
    /// The edits that correct it, unless another repair is just as good.
    pub repair: Option<Correction>,
}

impl TypingSlip {
    /// Builds the message, the help and the fix for a *slip* in `text`, which is a missing or wrong dash, colon or
    /// space. `edits` correct it.
    ///
    /// If another slip explains the line equally well (`alternative`), no fix is offered, and the message names both if
    /// their kinds differ.
    pub(super) fn new(
        source: SourceId,
        text: &str,
        slip: Slip,
        edits: &[(Range<usize>, String)],
    ) -> Self {
        let written = text.get(slip.start..slip.end).unwrap_or_default();
        let (message, help) = match slip.alternative.filter(|it| *it != slip.kind) {
            Some(other) => (
                format!("either {}, or {}", fault(slip.kind), fault(other)),
                format!("{}, or {}", remedy(slip.kind), remedy(other)),
            ),
            None => describe(slip.kind, written),
        };
        let help = match slip.lines {
            1 => help,
            2 => format!("{help}; do the same in the next line"),
            lines => format!("{help}; do the same in the next {} lines", lines - 1),
        };

        let span = |it: &Range<usize>| Span::new(source, it.start, it.end);
        let repair = (slip.alternative.is_none() && !edits.is_empty()).then(|| Correction {
            title: remedy(slip.kind).to_owned(),
            edits: edits.iter().map(|(at, with)| (span(at), with.clone())).collect(),
        });
        Self { span: span(&(slip.start..slip.end)), message, help, repair }
    }
}

/// Returns the message and the help for a typing mistake of this `kind` in the line `written`.
///
/// They repeat the line's key only if it is a plain word, and never its value, which can be a password.
fn describe(kind: SlipKind, written: &str) -> (String, String) {
    let is_word =
        |it: &&str| it.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte));
    let entry = written.trim_prefix("- ");
    let key = entry.split(':').next().filter(is_word);

    let help = match (kind, key) {
        (SlipKind::NoColonAtEnd, Some(key)) => {
            return (
                format!("`{key}` has no colon"),
                format!("write `{key}:`, or remove the line"),
            );
        }
        (SlipKind::NoSpaceAfterColon, Some(key)) => format!("write `{key}: VALUE`"),
        (SlipKind::NoColonAtEnd, None) => "write `KEY:`, or remove the line".to_owned(),
        (SlipKind::NoDash | SlipKind::NoSpaceAfterDash, _) => "write `- VALUE`".to_owned(),
        _ => "write `KEY: VALUE`".to_owned(),
    };
    (fault(kind).to_owned(), help)
}

fn fault(kind: SlipKind) -> &'static str {
    match kind {
        SlipKind::NoDash => "a dash is missing before the list item",
        SlipKind::NoSpaceAfterDash => "a space is missing after the dash",
        SlipKind::NoColonAtEnd | SlipKind::NoColonBeforeValue => "a colon is missing after the key",
        SlipKind::NoSpaceAfterColon => "a space is missing after the colon",
        SlipKind::EqualsForColon => "the key needs a colon instead of `=`",
    }
}

pub(super) fn remedy(kind: SlipKind) -> &'static str {
    match kind {
        SlipKind::NoDash => "add a dash and a space",
        SlipKind::NoSpaceAfterDash => "add a space after the dash",
        SlipKind::NoColonAtEnd | SlipKind::NoColonBeforeValue => "add a colon",
        SlipKind::NoSpaceAfterColon => "add a space after the colon",
        SlipKind::EqualsForColon => "replace `=` with a colon and a space",
    }
}
