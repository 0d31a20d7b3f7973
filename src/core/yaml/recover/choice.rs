//! Decides between the repairs of a slip by how well each result fits a schema.
//!
//! `repair_at_failure` is for a file that does not parse. `repair_of_value` is for one in which the slip parses, and
//! gives a string in the place of a mapping or a list.

use std::ops::Range;

use super::block_text::Rival;
use super::indentation::is_entry;
use super::lines::RecoveryLine;
use super::patch::{PatchedText, RepairEdit};
use super::repairs::RepairCandidate;
use super::slips::{Odds, SlipKind, SlipRepair, is_bare};
use super::window::LineWindow;
use super::{END, SyntaxErrorCause};
use crate::source::{SourceId, Span};
use crate::yaml::compose::compose;
use crate::yaml::decode::decode;
use crate::yaml::problem::GoYamlError;
use crate::yaml::{Node, RepeatedKeys, Schema, Value};

/// The work that the search may do for one file, in bytes that it parses or copies.
const BUDGET: usize = 2 << 20;

/// The work of building and validating one node, in the same unit.
const NODE_COST: usize = 16;

/// The search for the slips of one file.
pub(super) struct SlipSearch<'s> {
    schema: Schema<'s>,
    /// The part of [`BUDGET`] that is left.
    effort: usize,
}

/// What a text is like after a repair. The offsets refer to the text without the repair.
struct Outcome {
    /// The offset that parsing reaches, or [`END`].
    progress: usize,
    /// The ranges that violate the schema or repeat a key, in the part that was parsed.
    faults: Vec<Range<usize>>,
}

impl<'s> SlipSearch<'s> {
    pub(super) fn new(schema: Schema<'s>) -> Self {
        Self { schema, effort: BUDGET }
    }

    /// Returns the one of `slips` that best explains the syntax error `failure`. A *slip* is a missing or wrong dash,
    /// colon or space. Each repair is judged by how far the text then parses, and how well it fits the schema.
    ///
    /// Returns `None` if none works, if one of the `others` that reindents or quotes beats it, or if the budget for
    /// parsing (`effort`) doesn't suffice to compare them all.
    pub(super) fn repair_at_failure(
        &mut self,
        text: &str,
        failure: &GoYamlError,
        slips: Vec<SlipRepair>,
        others: &[RepairCandidate],
    ) -> Option<SlipRepair> {
        if slips.is_empty() || self.effort == 0 {
            return None;
        }
        let rivals: Vec<_> = others.iter().filter(|it| is_rival(it.cause)).collect();
        let edits =
            slips.iter().flat_map(|it| &it.edits).chain(rivals.iter().flat_map(|it| &it.edits));
        // If possible, parse only the lines around the edits.
        let window = LineWindow::around(text, failure, edits);

        let mut working = Vec::new();
        for slip in slips {
            let outcome = self.outcome_in(&window, &slip.edits)?;
            // Getting past the failure is not enough, because almost any line parses with a dash before it.
            if outcome.progress > failure.place() && is_confirmed(text, &slip, &outcome) {
                working.push((slip, outcome));
            }
        }
        let (best, outcome) = best_of(working)?;

        for rival in rivals {
            let other = self.outcome_in(&window, &rival.edits)?;
            // A lower rank is better. If both parse and fit equally well, the slip wins unless the look of its line
            // gives it low odds.
            if other.rank(Odds::Low) <= outcome.rank(best.odds) {
                return None;
            }
        }
        Some(best)
    }

    /// Finds another explanation for a `line` that might belong to the `|` or `>` block above it: a *slip*, such as a
    /// missing dash or colon, whose repair parses and fits the schema.
    ///
    /// Returns `Rival::Key` if the line is plainly a key, `Rival::Slip` if both readings are possible, and
    /// `Rival::None` if no slip fits. Returns `None` if the budget for parsing is used up.
    pub(super) fn rival_of_text(
        &mut self,
        text: &str,
        failure: &GoYamlError,
        line: RecoveryLine,
    ) -> Option<Rival> {
        let slips: Vec<_> = SlipRepair::all(line).collect();
        let window = LineWindow::around(text, failure, slips.iter().flat_map(|it| &it.edits));

        let mut valid = Vec::new();
        for slip in slips {
            let outcome = self.outcome_in(&window, &slip.edits)?;
            if is_confirmed(text, &slip, &outcome) && !outcome.has_fault_in(&slip.extent(text)) {
                valid.push((slip, outcome));
            }
        }
        let Some((best, _)) = best_of(valid) else { return Some(Rival::None) };

        let written = text.get(best.slip.start..best.slip.end)?;
        // `user root` looks like a key with its value, whereas `user add bob` and `user -x` look like shell commands.
        let has_plain_value = written.split_whitespace().count() <= 2 && !written.contains(" -");
        let is_key = match best.slip.kind {
            // Almost any line of a script is also a valid list item.
            SlipKind::NoDash | SlipKind::NoSpaceAfterDash => false,
            // A lone word such as `ports` is a key if entries are nested under it. The odds are high if it has nested
            // lines.
            SlipKind::NoColonAtEnd => {
                best.odds == Odds::High && line.below().next().is_some_and(is_entry)
            }
            _ => has_plain_value && self.names_known_key(text, &window, &best)?,
        };
        Some(if is_key { Rival::Key } else { Rival::Slip(best.slip.kind) })
    }

    /// Whether the key that a repair makes is one that the schema lists. Under `environment`, any word would do.
    fn names_known_key(
        &mut self,
        text: &str,
        window: &LineWindow,
        repair: &SlipRepair,
    ) -> Option<bool> {
        let mut misspelled = vec![RepairEdit::insert(repair.slip.start, "_")];
        misspelled.extend(repair.edits.iter().cloned());
        Some(self.outcome_in(window, &misspelled)?.has_fault_in(&repair.extent(text)))
    }

    /// Returns the slip in the first line of `value`, which is the text of one value, with its indentation.
    pub(super) fn repair_of_value(&mut self, value: &str) -> Option<SlipRepair> {
        let mut working = Vec::new();
        for slip in SlipRepair::all(RecoveryLine::at(value, 0)) {
            let outcome = self.outcome(value, &slip.edits)?;
            // `deploy` with `fast mode` below it is just a string, because `fast` is no key. But `imgae:nginx` was
            // meant as a key, even if that is misspelled.
            let is_value_refused = outcome.faults.iter().any(|it| it.end >= slip.slip.end);
            let has_colon = slip.slip.kind == SlipKind::NoSpaceAfterColon;
            let fits = outcome.faults.is_empty() || (has_colon && !is_value_refused);
            if outcome.progress == END && fits {
                working.push((slip, outcome));
            }
        }
        best_of(working).map(|(best, _)| best)
    }

    /// Like [`Self::outcome`], with offsets in the whole input.
    fn outcome_in(&mut self, window: &LineWindow, edits: &[RepairEdit]) -> Option<Outcome> {
        let Outcome { progress, faults } = self.outcome(window.text(), &window.shift(edits)?)?;
        let in_input = |it: Range<usize>| window.original(it.start)..window.original(it.end);
        Some(Outcome {
            progress: if progress == END { END } else { window.original(progress) },
            faults: faults.into_iter().map(in_input).collect(),
        })
    }

    /// Tries a repair: applies `edits` to a copy of `text`, and returns how far that parses, and which ranges violate
    /// the schema or repeat a key. The offsets refer to `text`. Returns `None` if the budget for parsing is used up.
    fn outcome(&mut self, text: &str, edits: &[RepairEdit]) -> Option<Outcome> {
        self.spend(text.len())?;
        let mut patch = PatchedText::new(text);
        patch.apply_all(edits);
        let (graph, end) = compose(&patch.text);
        let decoded = decode(&graph, SourceId::default(), RepeatedKeys::Rejected);
        // Aliases can make the tree much larger than the text.
        self.spend(cost(&decoded.root))?;

        let repeated = decoded.duplicates.iter().map(|it| it.again);
        let faults = (self.schema)(&decoded.root).into_iter().chain(repeated);
        let original = |it: Span| patch.original(it.start())..patch.original(it.end());
        Some(Outcome {
            progress: end.failure.map_or(END, |it| patch.original(it.place())),
            faults: faults.map(original).collect(),
        })
    }

    fn spend(&mut self, work: usize) -> Option<()> {
        let left = self.effort.checked_sub(work);
        self.effort = left.unwrap_or(0);
        left.map(|_| ())
    }
}

impl Outcome {
    fn has_fault_in(&self, extent: &Range<usize>) -> bool {
        self.faults.iter().any(|it| extent.contains(&it.start))
    }

    /// Orders outcomes so that the best is the least.
    fn rank(&self, odds: Odds) -> (usize, usize, Odds) {
        (END - self.progress, self.faults.len(), odds)
    }
}

/// Whether a repair names a cause other than a slip, and keeps all content.
fn is_rival(cause: SyntaxErrorCause) -> bool {
    matches!(cause, SyntaxErrorCause::Indentation { .. } | SyntaxErrorCause::NeedsQuotes { .. })
}

/// Whether the outcome of a repair shows that the input has this slip.
fn is_confirmed(text: &str, repair: &SlipRepair, outcome: &Outcome) -> bool {
    let extent = repair.extent(text);
    // The next line must parse too, unless it has a slip of its own.
    let next = RecoveryLine::at(text, extent.end).below().next();
    let needed = next.filter(|it| !is_bare(*it)).map_or(extent.end, |it| it.end);

    // Almost any line parses with a dash before it, and any word with a colon after it. That proves nothing unless the
    // result is valid.
    let needs_schema = match repair.slip.kind {
        SlipKind::NoDash => true,
        SlipKind::NoColonAtEnd => repair.odds != Odds::High,
        _ => false,
    };
    outcome.progress > needed && !(needs_schema && outcome.has_fault_in(&extent))
}

/// Returns the best repair. If another is just as good, that becomes its `alternative`.
fn best_of(mut repairs: Vec<(SlipRepair, Outcome)>) -> Option<(SlipRepair, Outcome)> {
    repairs.sort_by_key(|(repair, outcome)| outcome.rank(repair.odds));
    let mut ranked = repairs.into_iter();
    let (mut best, outcome) = ranked.next()?;

    let rank = outcome.rank(best.odds);
    let tie = ranked.next().filter(|(repair, outcome)| outcome.rank(repair.odds) == rank);
    best.slip.alternative = tie.map(|(repair, _)| repair.slip.kind);
    Some((best, outcome))
}

/// Returns the work of building and validating a tree.
fn cost(root: &Node) -> usize {
    let mut total = 0;
    let mut pending = vec![root];
    while let Some(node) = pending.pop() {
        total += NODE_COST;
        match &node.value {
            Value::Text(text) => total += text.len(),
            Value::List(items) => pending.extend(items),
            Value::Map(map) => pending.extend(map.entries.iter().map(|it| &it.node)),
            _ => {}
        }
    }
    total
}
