//! Searches for the shift of lines that corrects the structure of a stack file.

use std::iter::successors;
use std::sync::{Arc, Mutex, PoisonError};

use rustc_hash::FxHashMap;
use swarm_plan_core::memo::Memo;
use swarm_plan_core::source::SourceId;
use swarm_plan_core::stack::keys::{NEWEST, known};
use swarm_plan_core::yaml::{self, Document};

use crate::analysis::indentation::faults::{StructureFaults, UndeclaredName};
use crate::analysis::indentation::outline::{self, Alignment, Row, parent};
use crate::analysis::indentation::shift::Shift;

/// The size in bytes above which a file is not searched.
const MAX_SIZE: usize = 128 << 10;

/// The most shifts that are tried for one problem. Each needs the file to be parsed again.
const MAX_TRIALS: usize = 60;

/// The results of [`SuspectFile::faults_after`] for one file.
type Trials = FxHashMap<Shift, Option<StructureFaults>>;

/// A stack file that might have wrong indentation.
pub(super) struct SuspectFile<'a> {
    pub source: SourceId,
    pub text: &'a str,
    pub document: &'a Document,
    /// The lines with their breaks, and without a byte order mark.
    pub lines: Vec<&'a str>,
    pub rows: Vec<Row<'a>>,
    pub alignment: Alignment,
    pub names: &'a [UndeclaredName<'a>],
    pub faults: StructureFaults,
}

/// A shift that corrects a file, and the file after it.
pub(super) struct Reindentation {
    pub shift: Shift,
    pub document: Document,
    pub faults: StructureFaults,
}

impl<'a> SuspectFile<'a> {
    /// Prepares a stack file for the search for wrong indentation. Returns `None` if it is indented with tabs, or is
    /// too large to be parsed again for each trial.
    ///
    /// `names` are the networks, volumes, secrets and configs that the stack uses without declaring them.
    pub(super) fn new(
        source: SourceId,
        text: &'a str,
        document: &'a Document,
        names: &'a [UndeclaredName<'a>],
    ) -> Option<Self> {
        if text.len() > MAX_SIZE {
            return None;
        }
        // A byte order mark is not a part of the first line.
        let lines: Vec<_> = text.trim_start_matches('\u{feff}').split_inclusive('\n').collect();
        let rows = outline::rows(&lines)?;
        let alignment = Alignment::of(&rows);
        let faults = StructureFaults::of(document, text, names);
        Some(Self { source, text, document, lines, rows, alignment, names, faults })
    }

    /// Returns the index of the row that has this line.
    pub(super) fn row_at(&self, line: usize) -> Option<usize> {
        let index = self.rows.partition_point(|it| it.line.last < line);
        (self.rows.get(index)?.line.first <= line).then_some(index)
    }

    /// Searches for the correction of wrong indentation near the row with the index `row_index`. Returns `None` if no
    /// shift helps.
    ///
    /// A *shift* moves a run of lines left or right, as in indenting `replicas` under `deploy`. The one that leaves the
    /// fewest *faults* wins: repeated or unknown keys, values of the wrong form, and so on.
    pub(super) fn find_correction(&self, row_index: usize) -> Option<Reindentation> {
        // These are the shifts after which all rows line up, the likeliest first. So the earlier one wins a tie.
        let shifts = Shift::near(&self.rows, row_index, &self.alignment);
        // Trying a shift parses the file again, so the results are cached.
        let trials = self.trials();
        let mut trials = trials.lock().unwrap_or_else(PoisonError::into_inner);
        let mut best: Option<(Shift, StructureFaults)> = None;

        for shift in shifts.into_iter().filter(|it| self.is_plausible(*it)).take(MAX_TRIALS) {
            let Some(faults) = trials.entry(shift).or_insert_with(|| self.faults_after(shift))
            else {
                // The shift aligns the rows, and the file still does not parse, so its mistake is probably of another
                // kind.
                break;
            };

            let count = faults.count();
            let is_best = best.as_ref().is_none_or(|(_, best_faults)| count < best_faults.count());
            // Being the best so far is not enough: `is_improved` compares with the unshifted file, so that a shift does
            // not just trade one fault for another.
            if is_best && self.is_improved(faults, row_index) {
                best = Some((shift, faults.clone()));
                if count == 0 {
                    break;
                }
            }
        }

        let (shift, faults) = best?;
        let document = yaml::parse(self.source, &shift.moved_text(&self.lines, &self.rows));
        Some(Reindentation { shift, document, faults })
    }

    /// Returns the shifts that were already tried. Each deploy of the file, in each revision, tries the same ones.
    fn trials(&self) -> Arc<Mutex<Trials>> {
        static BY_FILE: Memo<Arc<Mutex<Trials>>> = Memo::new();

        let names = self.names.iter().flat_map(|it| [it.section.as_str(), it.name]);
        BY_FILE.of_list(names.chain([self.text]), Arc::default)
    }

    /// Returns the faults that a shift leaves, or `None` if the result is not valid YAML.
    fn faults_after(&self, shift: Shift) -> Option<StructureFaults> {
        let text = shift.moved_text(&self.lines, &self.rows);
        let document = yaml::parse(self.source, &text);
        document.errors.is_empty().then(|| StructureFaults::of(&document, &text, self.names))
    }

    /// Whether the file is better with these faults, given that its problem is at the row `at`.
    fn is_improved(&self, faults: &StructureFaults, at: usize) -> bool {
        if !self.document.errors.is_empty() {
            // The faults before the shift are those of the parser's guess.
            faults.count() <= self.faults.count()
        } else if self.alignment.first_misfit.is_some() {
            faults.count() <= self.faults.count() && faults.lines.is_subset(&self.faults.lines)
        } else {
            faults.is_part_of(&self.faults) && !faults.lines.contains(&self.rows[at].line.first)
        }
    }

    /// Whether the user can have meant the indentation that `shift` gives to some lines, or the shift only hides an
    /// error.
    ///
    /// For example, indenting an unknown key of a service into the `environment` above it satisfies the schema, but
    /// only by turning the key into a variable.
    fn is_plausible(&self, shift: Shift) -> bool {
        // The rows do not line up, so the indentation is certainly wrong.
        if self.alignment.first_misfit.is_some() {
            return true;
        }

        let moved = shift.moved_rows(&self.rows);
        let row = &moved[shift.first];
        // These are the keys that the newest schema allows where the row is now.
        let allowed_keys = known(&path_to(&self.rows, shift.first), NEWEST);
        let is_valid_before_shift = allowed_keys.iter().any(|it| row.key == Some(it.name));
        if !shift.is_to_the_right(&self.rows) {
            let has_children = moved.get(shift.first + 1).is_some_and(|it| row.contains(it));
            // A shift to the left is believable, except for a key that is valid where it is, and has neither a value
            // (`is_open`) nor children. Such an empty key would pass as the name of a network or a volume, whatever it
            // was meant to be.
            return !is_valid_before_shift || !row.is_open() || has_children;
        }
        // The rest is about shifts to the right. There is no reason to indent a key that is valid where it is, or lines
        // that have no fault.
        if is_valid_before_shift
            || self.faults.lines.range(shift.lines(&self.rows)).next().is_none()
        {
            return false;
        }

        // Keys such as `environment` accept any children, so moving an unknown key there would always remove its error.
        let path = path_to(&moved, shift.first);
        // A section such as `services` takes any name too, but the schema still checks what is below that name.
        let is_section = matches!(path[..], [section] if !section.starts_with("x-"));
        let has_free_keys = !is_section && known(&path, NEWEST).is_empty();
        let is_first_child = parent(&moved, shift.first).is_some_and(|it| it + 1 == shift.first);
        let looks_like_setting =
            row.key.is_some_and(|key| key.chars().all(|it| it.is_ascii_lowercase() || it == '_'));
        // Such a move is still believable if the parent would otherwise be empty, or if the key looks like `DB_HOST`
        // rather than like a misspelled setting.
        !has_free_keys || is_first_child || !looks_like_setting
    }
}

/// Returns the path of the mapping or list that contains the row `at`.
fn path_to<'t>(rows: &[Row<'t>], at: usize) -> Vec<&'t str> {
    let parents = successors(parent(rows, at), |it| parent(rows, *it));
    let mut path: Vec<_> = parents.flat_map(|it| steps_upward(&rows[it])).collect();
    path.reverse();
    path
}

/// Returns the steps that a row adds to the path of its children, innermost first.
fn steps_upward<'t>(row: &Row<'t>) -> impl Iterator<Item = &'t str> + use<'t> {
    let key = row.key.filter(|_| row.is_open() || !row.is_item());
    key.into_iter().chain(row.is_item().then_some("*"))
}
