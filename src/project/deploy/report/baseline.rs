//! A baseline: a saved JSON report whose findings are accepted, so that only new ones count.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use serde::Deserialize;
use swarm_plan_core::source::{FileKind, Files, read_json};
use swarm_plan_lint::analysis::match_findings::{FindingTally, TallyEntry};
use swarm_plan_lint::behavior::subject::step;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::identity::SavedSubject;

use crate::deploy::report::StackReport;
use crate::deploy::{InputError, StackDeploy, directory_of, full_path, relativize_path};
use crate::repository::disk::path_for_display;

const BYTE_ORDER_MARK: char = '\u{feff}';

/// The fields of a saved report that a baseline needs.
#[derive(Deserialize)]
struct SavedReport {
    schema: String,
    findings: Vec<SavedFinding>,
}

/// A finding of a saved report. Earlier releases lack the optional fields.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct SavedFinding {
    /// Today's ID, once the report has been read.
    pub rule: String,
    /// Absolute, once the report has been read.
    pub path: String,
    pub service: Option<String>,
    #[serde(rename = "severity")]
    pub written_severity: Option<String>,
    pub range: Range,
    pub fingerprint: String,
    /// The YAML path of the finding.
    pub key: Option<String>,
    /// The fingerprint of its conflict between stacks, if it is about one.
    pub conflict: Option<String>,
    pub subjects: Option<Vec<SavedSubject>>,
}

/// The place of a finding.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Range {
    pub start: Position,
}

/// A line and a column, both starting at 1.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Position {
    pub line: usize,
    pub column: usize,
}

/// Returns the findings of some stacks, without copies, as a report that is made in a directory would save them. Only
/// the code that writes reports can compute their fingerprints.
pub type InSavedForm = fn(&[StackReport], &Path) -> Vec<SavedFinding>;

/// The findings of a saved report.
#[derive(Debug)]
pub struct Baseline {
    /// The absolute directory in which the report was made.
    folder: PathBuf,
    /// Each with the severity that it would have today. A finding that is more severe than that counts as new.
    with_subjects: Vec<(SavedFinding, Severity)>,
    without_subjects: Vec<SavedFinding>,
    in_saved_form: InSavedForm,
    /// The paths of its findings that the tree no longer has.
    missing_files: BTreeSet<String>,
}

impl Baseline {
    /// Reads the baseline that the user has `named`, or else those that the settings of these deploys name.
    ///
    /// A file that the settings name is skipped if it is empty. With `check --format json > FILE`, the shell empties
    /// the baseline before we read it, and all findings must then be written into it.
    ///
    /// # Errors
    ///
    /// If a file cannot be read, or is no report.
    pub fn all(
        named: Option<&Path>,
        deploys: &[StackDeploy],
        files: &dyn Files,
        in_saved_form: InSavedForm,
    ) -> Result<Vec<Self>, InputError> {
        if let Some(path) = named {
            return Ok(vec![Self::read(path, &directory_of(None)?, files, in_saved_form)?]);
        }

        let listed = deploys.iter().filter_map(|it| {
            Some((it.options.baseline.as_ref()?, &it.options.settings.as_ref()?.folder))
        });
        let mut listed: BTreeSet<_> = listed.collect();
        listed.retain(|(path, _)| !files.size(path).is_ok_and(|it| it == 0));
        listed
            .into_iter()
            .map(|(path, folder)| {
                Self::read(&relativize_path(path.clone()), folder, files, in_saved_form)
            })
            .collect()
    }

    /// Reads the output of `check --format json` at `path` as a baseline. Its paths are resolved against `folder`.
    fn read(
        path: &Path,
        folder: &Path,
        files: &dyn Files,
        in_saved_form: InSavedForm,
    ) -> Result<Self, InputError> {
        let bytes = files
            .read(&full_path(path))
            .map_err(|source| InputError::Read { path: path.to_owned(), source })?;
        let text = FileKind::Own
            .decode(&bytes)
            .map_err(|source| InputError::Decode { path: path.to_owned(), source })?;

        let not_a_report = |why: String| {
            let advice = "save one with `swarm-plan check --format json > FILE`";
            InputError::Invalid {
                input: format!("the baseline {} is not a report", path_for_display(path)),
                details: format!("{why}; {advice}"),
            }
        };
        let saved: SavedReport =
            read_json(&text).map_err(|error| not_a_report(error.to_string()))?;
        if saved.schema != "swarm-plan/check/1" {
            return Err(not_a_report(format!("its schema is `{}`", saved.schema)));
        }

        // Findings are matched by their subjects, which identify what they are about. The earliest reports have none.
        let (mut with_subjects, mut without_subjects) = (Vec::new(), Vec::new());
        // A file that no longer exists might have been renamed, so its findings may match those of another file.
        let mut missing_files = BTreeSet::new();
        for mut finding in saved.findings {
            let severity = finding.current_severity();
            finding.rule = String::from(rules::current(&finding.rule));
            finding.path = absolute(folder.join(&finding.path));
            missing_files.insert(finding.path.clone());
            // Reports of early releases can have a file's byte order mark in the YAML path (`key`) and in the subject
            // of a finding. Such a subject never matches, so the finding is also matched by its cleaned key.
            if let Some(key) = finding.key.as_mut().filter(|it| it.contains(BYTE_ORDER_MARK)) {
                key.retain(|it| it != BYTE_ORDER_MARK);
                if finding.subjects.is_some() {
                    without_subjects.push(finding.clone());
                }
            }
            if finding.subjects.is_some() {
                with_subjects.push((finding, severity));
            } else {
                without_subjects.push(finding);
            }
        }
        missing_files.retain(|file| files.size(Path::new(file)).is_err());

        let folder = folder.to_owned();
        Ok(Self { folder, with_subjects, without_subjects, in_saved_form, missing_files })
    }

    /// Marks the findings of `stacks` that this baseline lists as accepted. Errors that make Docker refuse the deploy
    /// are not accepted, because the deploy would still fail. Returns the number of those errors.
    pub(super) fn accept(&self, stacks: &mut [StackReport]) -> usize {
        // Match the findings with those of the baseline, without the hidden copies that other stacks have of them.
        // Here, "new" means that the baseline lacks a finding.
        let findings = stacks.iter().flat_map(|stack| {
            let listed = stack.findings.iter().filter(|it| !it.stage.listing.is_copy);
            listed.map(|it| {
                // A conflict between stacks can be listed in the file of either side, so all conflicts share one ID.
                let file_id = home(&absolute(stack.file_of(it.span)), it.conflict().is_some());
                // A finding that has become more severe is new, unless an earlier release just rated it lower.
                (file_id, at_lowest_saved_severity(it))
            })
        });
        let findings: Vec<_> = findings.collect();
        let matches = self.tally(stacks).matches(findings.iter().map(|(home, it)| (*home, &**it)));
        let mut are_new = matches.are_new.clone();
        // The matching above uses *subjects*, which identify what a finding is about. A baseline from an earlier
        // release has none, so its entries are matched by fingerprint and location. A match of either kind is enough.
        if !self.without_subjects.is_empty() {
            let found = (self.in_saved_form)(stacks, &self.folder);
            let accepted = super::without_subjects::accepted(&self.without_subjects, &found);
            for (is_new, is_accepted) in are_new.iter_mut().zip(accepted) {
                *is_new &= !is_accepted;
            }
        }

        let listed = stacks
            .iter_mut()
            .flat_map(|it| &mut it.findings)
            .filter(|it| !it.stage.listing.is_copy);
        // `are_new` has one flag for each listed finding, in the same order.
        let mut refusal_count = 0;
        for (index, finding) in listed.enumerate() {
            if are_new[index] {
                // If the finding has several locations, lead with one that the baseline lacks.
                matches.locate_new(index, finding);
                continue;
            }
            finding.stage.listing.is_accepted = !finding.is_refusal();
            refusal_count += usize::from(!finding.stage.listing.is_accepted);
        }
        refusal_count
    }

    /// Prepares the findings of this baseline for matching with today's findings of `stacks`. There is one entry for
    /// each *subject* of a finding, which identifies what it is about. Findings without subjects are left out.
    fn tally(&self, stacks: &[StackReport]) -> FindingTally<'_> {
        let checked: BTreeSet<_> = stacks
            .iter()
            .flat_map(|it| it.sources.all())
            .map(|(_, file)| absolute(&file.name))
            .collect();

        let entries = self.with_subjects.iter().flat_map(|(saved, severity)| {
            // A finding can count as moved to another file only if its own file is checked too, or is gone. Otherwise
            // it may still be where it was.
            let can_leave =
                checked.contains(&saved.path) || self.missing_files.contains(&saved.path);
            let identities = saved.subjects.iter().flatten().filter_map(SavedSubject::identity);
            identities.map(move |identity| TallyEntry {
                rule: &saved.rule,
                home: home(&saved.path, saved.conflict.is_some()),
                identity,
                severity: *severity,
                can_leave,
            })
        });
        entries.collect()
    }
}

impl SavedFinding {
    /// Returns the severity that a finding with the written rule and level has today.
    fn current_severity(&self) -> Severity {
        match self.written_severity.as_deref().and_then(Severity::parse) {
            // Up to 1b318cc3, a port that is closed on only some nodes was info.
            Some(Severity::Info) if self.rule == "required-port-closed" => Severity::Warning,
            saved => saved.unwrap_or(Severity::Error),
        }
    }
}

/// Returns a finding with the lowest severity that a baseline can have for it, so that it doesn't seem to have got worse.
fn at_lowest_saved_severity(finding: &Finding) -> Cow<'_, Finding> {
    let mut finding = Cow::Borrowed(finding);
    if finding.password().is_some_and(|it| it.was_placeholder) {
        finding.to_mut().severity = Severity::Info;
    }
    finding
}

fn absolute(path: impl AsRef<Path>) -> String {
    full_path(path.as_ref()).display().to_string()
}

/// Returns the number for the file of a finding. A conflict is the same in the files of all its sides.
fn home(path: &str, is_conflict: bool) -> u64 {
    if is_conflict { 0 } else { step(0, path) }
}
