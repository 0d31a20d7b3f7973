//! `swarm-plan check --fix` and `--diff`: writes the fixed files, or prints them or their diff.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use indexmap::IndexSet;
use rustc_hash::FxHashMap;
use swarm_plan_core::hidden::{MaskingClues, Redactions};
use swarm_plan_core::plural;
use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::stack::Stack;
use swarm_plan_lint::analysis::fix::Fixed;
use swarm_plan_lint::analysis::match_findings::FindingTally;
use swarm_plan_lint::analysis::swarm::StackInSwarm;
use swarm_plan_lint::rules::framework::diagnostic::{Safety, Severity};
use swarm_plan_lint::rules::framework::finding::{Finding, FindingOrigin};
use swarm_plan_project::change::{RepositoryChange, age};
use swarm_plan_project::deploy::fixing::{
    FixChoice, FixOutcome, FurtherFixes, RemovedPassword, RepositoryFixer, SaveError,
    SavedPasswords,
};
use swarm_plan_project::deploy::report::{RepositoryReport, StackReport, StacksToCheck};
use swarm_plan_project::deploy::{self, DeployInputs, StackDeploy, Workspace, neighbors};
use swarm_plan_project::repository::phase::Phase;

use crate::cli::args::{ColorArg, GlobalArgs};
use crate::cli::check::arguments::Arguments;
use crate::cli::check::offered_fixes::editable_files;
use crate::cli::check::patch::{self, FixPatch, PatchText};
use crate::cli::check::stack_selection::{is_wanted, report_of};
use crate::cli::error::{Error, path_for_display};
use crate::cli::terminal::{self, Terminal};
use crate::cli::write;
use crate::output;
use crate::review::location::place;

/// The most withheld fixes that are named. Each finding has its reason as a note too.
const MAX_WITHHELD: usize = 10;

/// The content of standard output.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StdoutContent {
    Findings,
    /// The fixed text of standard input; findings go to standard error.
    FixedFile,
    Diff,
}

/// One stack after its fixes were written, or added to the patch.
struct AppliedFixes {
    inputs: DeployInputs,
    /// The files that fixes may edit.
    files: Vec<SourceId>,
    outcome: FixOutcome,
}

/// Applies fixes, and counts them across all stacks of a run.
#[derive(Debug)]
pub(super) struct FixApplier {
    /// The riskiest kind of fix to apply.
    max_safety: Safety,
    /// The lowest severity that is fixed.
    least: Severity,
    diff: bool,
    show_secrets: bool,
    quiet: bool,
    verbose: bool,
    reads_stdin: bool,
    /// The number of fixes applied, or with `--diff` the number shown.
    count: usize,
    /// The files that changed.
    files: BTreeSet<PathBuf>,
    /// With `--diff`, the changes to these files.
    patch: FixPatch,
    /// The file, the offset and the rule of each remaining finding that `--unsafe-fixes` would fix. Stacks that share a
    /// file have the same ones.
    unsafe_left: BTreeSet<(String, usize, &'static str)>,
    /// The location of each fix that was withheld, with the reason.
    withheld: IndexSet<String>,
    /// The errors for the stacks that could not be read or fixed.
    errors: Vec<Error>,
    /// The highest severity of the findings that the fixes leave.
    worst_left: Option<Severity>,
    /// The messages about the passwords that the fixes remove, and the steps that remain.
    reminders: BTreeSet<String>,
    /// Whether a file could not be written, so that the summary has to name those that were.
    has_failed_write: bool,
}

impl FixApplier {
    /// Sets up the fixing for one run of `check`, or returns `None` unless `--fix` or `--diff` was given. Findings
    /// below the severity `least` are not fixed.
    pub(super) fn from_args(
        args: &Arguments,
        global: &GlobalArgs,
        least: Severity,
    ) -> Option<Self> {
        if !args.makes_fixes() {
            return None;
        }

        Some(Self {
            max_safety: if args.unsafe_fixes { Safety::Unsafe } else { Safety::Safe },
            least,
            diff: args.diff,
            show_secrets: args.stack.show_secrets,
            quiet: global.quiet,
            verbose: global.verbose,
            // A stack from standard input cannot be written back, so its fixed text is printed.
            reads_stdin: args.paths.iter().chain(&args.stack.files).any(|it| deploy::is_stdin(it)),
            // These totals grow with each stack, for the final summary.
            count: 0,
            files: BTreeSet::new(),
            patch: FixPatch::default(),
            unsafe_left: BTreeSet::new(),
            withheld: IndexSet::new(),
            errors: Vec::new(),
            worst_left: None,
            reminders: BTreeSet::new(),
            has_failed_write: false,
        })
    }

    pub(super) fn stdout(&self) -> StdoutContent {
        match (self.diff, self.reads_stdin) {
            (true, _) => StdoutContent::Diff,
            (false, true) => StdoutContent::FixedFile,
            (false, false) => StdoutContent::Findings,
        }
    }

    /// Whether `--diff` showed fixes that have not been written.
    pub(super) fn has_pending_fixes(&self) -> bool {
        self.diff && self.count > 0
    }

    /// Runs `--fix` or `--diff` on each stack that is checked. Returns a report of the findings that remain, and an
    /// error for each stack that could not be read or written.
    ///
    /// With `--new`, only the findings that the `change` adds are fixed. `least` is for that comparison: in stacks that
    /// the change does not touch, findings below this severity are not compared with the base. The lowest severity that
    /// is fixed is another one, `self.least`.
    pub(super) fn apply_to_all(
        &mut self,
        stacks: &mut StacksToCheck,
        mut change: Option<&mut RepositoryChange>,
        args: &Arguments,
        least: Severity,
        terminal: &mut Terminal,
    ) -> (RepositoryReport, Vec<Error>) {
        let _phase = Phase::start("fixing");

        // Two options need a comparison with the base before any file is edited: `--new`, to leave the old findings
        // alone, and both it and `--unsafe-fixes`, to fix the findings about the change itself.
        let mut unfixed_report = RepositoryReport::default();
        let mut old_findings_by_stack = BTreeMap::new();
        if (args.new_since.is_set() || args.unsafe_fixes)
            && let Some(change) = change.as_deref_mut()
        {
            let is_quiet = true;
            unfixed_report = report_of(stacks, Some(change), args, is_quiet);
            let difference = change.compare(stacks, &mut unfixed_report, least);
            if args.new_since.is_set() {
                old_findings_by_stack
                    .extend(unfixed_report.stacks.iter().map(|it| (it.index, old_findings(it))));
            }
            change.add_consequences(stacks, &mut unfixed_report, &difference.facts);
        } else {
            // Conflicts between stacks need their links, which `report_of` makes in the other branch.
            neighbors::link(&mut stacks.chosen, &stacks.others, &stacks.workspace);
        }

        // Stacks that Docker rejects are repaired in a pass of their own, which saves time. Skip that pass if a
        // finding about the change has a fix. That fix has offsets in the unedited text, which the pass could move.
        let fixes_change = unfixed_report
            .stacks
            .iter()
            .any(|it| fixable_about_change(it, self.least).next().is_some());
        if !fixes_change {
            let may_repair = |index| is_wanted(index, change.as_deref(), args);
            self.repair_rejected(stacks, may_repair, &old_findings_by_stack, terminal);
        }

        let mut fixer =
            RepositoryFixer::new(stacks.chosen.iter().chain(&stacks.others), Workspace::disk());
        let mut report = RepositoryReport::default();
        for (index, deploy) in stacks.chosen.iter().enumerate() {
            // With `--changed` or `--new`, stacks that have nothing to do with the change are neither fixed nor
            // reported.
            if !is_wanted(index, change.as_deref(), args) {
                continue;
            }

            let compared = unfixed_report.stack(index);
            match self.fix_stack(
                index,
                deploy.clone(),
                old_findings_by_stack.get(&index),
                compared,
                &mut fixer,
                terminal,
            ) {
                Ok(stack) => report.stacks.push(stack),
                Err(error) => self.errors.push(error),
            }
        }

        // Fixes have changed the files that were read.
        stacks.workspace = Workspace::disk();
        // If files were written, check the stacks again, because the fixes of one can affect another. Otherwise, or if
        // a stack came from standard input, the reports of the single stacks are only combined.
        if self.stdout() == StdoutContent::Findings && !self.files.is_empty() {
            let report = checked_again(stacks, change.as_deref(), args, &report);
            return (report, std::mem::take(&mut self.errors));
        }
        // An ignore comment that seems unused may be needed by a stack that shares the file and was not checked.
        report.spare_ignores_of_unchecked(stacks);
        // Merge the duplicates among the stacks, and hide what the baselines accept.
        report.settle(&stacks.baselines);
        (report, std::mem::take(&mut self.errors))
    }

    /// Runs a first pass of `--fix` that only makes *repairs*: the fixes for errors with which Docker rejects a stack.
    /// With `--new`, the findings in `old_findings_by_stack` are left alone.
    ///
    /// The simulation of a swarm leaves out rejected services, so a repair can change it. Making all repairs first lets
    /// the swarm be simulated once. Simulating it again for each repaired stack would take quadratic time.
    fn repair_rejected(
        &mut self,
        stacks: &mut StacksToCheck,
        may_repair: impl Fn(usize) -> bool,
        old_findings_by_stack: &BTreeMap<usize, FindingTally>,
        terminal: &mut Terminal,
    ) {
        let allowed = stacks.chosen.iter().enumerate().filter(|(index, _)| may_repair(*index));
        let rejected: Vec<_> = allowed
            .filter(|(_, it)| it.swarm.in_swarm.as_ref().is_some_and(StackInSwarm::is_rejected))
            .collect();
        // This pass only saves time if several stacks are rejected. It also needs to write its repairs, because the
        // stacks are then read from the disk again. With `--diff` or standard input, nothing is written.
        if rejected.len() < 2 || self.stdout() != StdoutContent::Findings {
            return;
        }

        let least = self.least;
        let mut fixer =
            RepositoryFixer::new(stacks.chosen.iter().chain(&stacks.others), Workspace::disk());
        for (index, deploy) in rejected {
            let keep_repairs = |findings: &mut [Finding]| {
                remove_unwanted_fixes(findings, old_findings_by_stack.get(&index), least);
                for finding in findings.iter_mut().filter(|it| !it.is_refusal()) {
                    finding.fix = None;
                }
            };
            if let Err(error) = self.repair(deploy.clone(), &keep_repairs, &mut fixer, terminal) {
                log::debug!("a repair is tried again with the other fixes: {error}");
            }
        }

        // Let each stack see the repaired versions of the others on its swarm.
        if !self.files.is_empty() {
            stacks.workspace = Workspace::disk();
            neighbors::link(&mut stacks.chosen, &stacks.others, &stacks.workspace);
        }
    }

    /// Fixes the errors with which Docker rejects one stack, and writes its files. `keep_repairs` removes all other
    /// fixes from the findings. A stack with an exposed password is left to the main pass of `--fix`.
    fn repair(
        &mut self,
        mut deploy: StackDeploy,
        keep_repairs: &dyn Fn(&mut [Finding]),
        fixer: &mut RepositoryFixer,
        terminal: &mut Terminal,
    ) -> Result<(), Error> {
        // Judge the repair without the simulated swarm, so that a finding such as a lack of memory cannot withhold it.
        deploy.swarm.in_swarm = None;
        let paths = deploy.source.files.clone();
        let inputs = deploy.read_from(fixer.workspace())?;
        let further = FurtherFixes { max_safety: self.max_safety, remove_unwanted: keep_repairs };
        let choice = FixChoice { files: &inputs.files, given: &[], further: Some(further) };
        let outcome = fixer.fix(&inputs, choice);

        // A repair can change what a password means, as when it escapes a `$`, and the same run must then not move it
        // into a secret. The main pass only knows that if it makes the repair itself.
        if !outcome.passwords.is_empty() || !outcome.fixed.analysis.stack.exposures.is_empty() {
            return Ok(());
        }

        let targets: Vec<_> =
            paths.iter().map(PathBuf::as_path).zip(inputs.files.iter().copied()).collect();
        self.write_fixed_files(&targets, &outcome, SavedPasswords::default(), terminal)?;
        fixer.accept(&outcome);
        self.add_applied_to_summary(&outcome);
        Ok(())
    }

    /// Fixes one stack, and returns a report of the findings that remain, which gets this `index`. Fails if a file
    /// cannot be read or written.
    ///
    /// With `--new`, `old_findings` has the findings of the base, which are left alone.
    /// `compared` has the findings about the change itself, such as a config that was edited without being renamed.
    fn fix_stack(
        &mut self,
        index: usize,
        deploy: StackDeploy,
        old_findings: Option<&FindingTally>,
        compared: Option<&StackReport>,
        fixer: &mut RepositoryFixer,
        terminal: &mut Terminal,
    ) -> Result<StackReport, Error> {
        let least = self.least;
        let remove_unwanted =
            |findings: &mut [Finding]| remove_unwanted_fixes(findings, old_findings, least);
        let AppliedFixes { inputs, files, mut outcome } =
            self.apply(deploy, &remove_unwanted, compared, fixer, terminal)?;

        // These locate the secrets that the report must mask.
        let clues = self.clues(&inputs, &outcome.fixed.analysis.stack);
        // The remaining findings are reported for the fixed texts.
        let mut texts = outcome.before.clone();
        for &file in &files {
            texts.replace(file, text(&outcome.fixed.sources, file));
        }
        self.keep_only_unsafe_fixes_to_offer(fixer, &inputs, &texts, &files, &mut outcome.fixed);
        self.add_remaining_to_summary(&outcome);
        Ok(report_remaining(index, &inputs, texts, outcome.fixed, clues))
    }

    /// Applies the fixes of one stack that `remove_unwanted` leaves, and those for the findings about the change in
    /// `compared`. Writes its files, or with `--diff` adds them to the patch. Fails if a file cannot be read or
    /// written.
    fn apply(
        &mut self,
        deploy: StackDeploy,
        remove_unwanted: &dyn Fn(&mut [Finding]),
        compared: Option<&StackReport>,
        fixer: &mut RepositoryFixer,
        terminal: &mut Terminal,
    ) -> Result<AppliedFixes, Error> {
        let mut paths = deploy.source.files.clone();
        let mut inputs = deploy.read_from(fixer.workspace())?;
        let mut files = inputs.files.clone();
        // Fixes can also edit env files that have a misread line. `paths` and `files` stay parallel.
        for file in inputs.add_misread_files() {
            paths.push(inputs.sources.get(file).name.clone().into());
            files.push(file);
        }

        let choice = FixChoice {
            files: &files,
            given: &compared.map_or_default(|it| findings_about_change(it, self.least, &inputs)),
            further: Some(FurtherFixes { max_safety: self.max_safety, remove_unwanted }),
        };
        let (outcome, saved) = if self.diff {
            (fixer.fix(&inputs, choice), Ok(SavedPasswords::default()))
        } else {
            fixer.fix_and_save(&inputs, choice)
        };
        let saved = saved.unwrap_or_else(|SaveError { folder, source }| {
            self.errors.push(Error::Create { path: folder, source });
            SavedPasswords::default()
        });

        let targets: Vec<_> =
            paths.iter().map(PathBuf::as_path).zip(files.iter().copied()).collect();
        if self.diff {
            check_paths(&targets, &outcome)?;
            let clues = self.clues(&inputs, &outcome.fixed.analysis.stack);
            self.add_to_patch(&inputs, &outcome, &clues.hidden(&outcome.fixed.sources));
            self.reminders.extend(
                outcome.passwords.iter().filter_map(RemovedPassword::instruction_in_preview),
            );
        } else {
            self.write_fixed_files(&targets, &outcome, saved, terminal)?;
        }

        fixer.accept(&outcome);
        self.add_applied_to_summary(&outcome);
        Ok(AppliedFixes { inputs, files, outcome })
    }

    /// Removes the fixes from the remaining findings, except those that running again with `--unsafe-fixes` would
    /// apply. The report offers these to the user. `texts` has the fixed `files`.
    fn keep_only_unsafe_fixes_to_offer(
        &self,
        fixer: &RepositoryFixer,
        inputs: &DeployInputs,
        texts: &Sources,
        files: &[SourceId],
        result: &mut Fixed,
    ) {
        // Drop each fix that this run was already allowed to apply.
        for finding in &mut result.analysis.diagnostics {
            finding
                .fix
                .take_if(|it| it.safety == Safety::Safe || self.max_safety == Safety::Unsafe);
        }
        // Try out the others, and drop those that would be withheld.
        fixer.keep_offers(inputs, texts, &editable_files(inputs, files), &mut result.analysis);
    }

    /// Adds the applied fixes of a stack to the summary, with the steps that they leave to the user.
    fn add_applied_to_summary(&mut self, outcome: &FixOutcome) {
        let fixed = &outcome.fixed;
        self.count += fixed.applied.iter().filter(|it| outcome.files.contains(&it.source)).count();
        self.reminders.extend(outcome.steps.iter().cloned());
        if self.verbose {
            list_applied(fixed);
        }
    }

    /// Adds what is left in a stack after `--fix` to the summary: the fixes that were withheld, each with its reason,
    /// the unsafe fixes, and the worst severity.
    fn add_remaining_to_summary(&mut self, outcome: &FixOutcome) {
        let fixed = &outcome.fixed;
        for withheld in &outcome.withheld {
            let span = fixed.analysis.diagnostics[withheld.finding].span;
            let file = path_for_display(Path::new(&fixed.sources.get(span.source).name));
            let (line, _) = place(&fixed.sources, span, span.start());
            self.withheld.insert(format!("{file}:{line} was not fixed: {}", withheld.reason));
        }
        for finding in &fixed.analysis.diagnostics {
            // At this point, a finding only has a fix if `--unsafe-fixes` would apply it.
            if finding.fix.is_some() {
                let file = fixed.sources.get(finding.span.source).name.clone();
                self.unsafe_left.insert((file, finding.span.start(), finding.rule));
            }
            self.worst_left = self.worst_left.max(Some(finding.severity));
        }
    }

    /// Writes the fixed files of a stack. Adds reminders that say where the passwords which the fixes remove were
    /// `saved`.
    ///
    /// The fixes were only tried together, so if one file cannot be written, the others get their old texts back.
    fn write_fixed_files(
        &mut self,
        targets: &[Target],
        outcome: &FixOutcome,
        saved: SavedPasswords,
        terminal: &mut Terminal,
    ) -> Result<(), Error> {
        let mut written = Vec::new();
        let result = check_paths(targets, outcome).and_then(|()| {
            targets.iter().try_for_each(|&(path, file)| {
                write_file(path, file, outcome, terminal)?;
                written.extend(outcome.files.contains(&file).then_some((path, file)));
                Ok(())
            })
        });

        if result.is_ok() {
            self.reminders.extend(saved.instructions(&outcome.passwords));
        } else {
            self.has_failed_write = true;
            // A file that cannot be restored keeps its fixes, so the summary has to count them.
            written.retain(|&(path, file)| !restore_file(path, file, outcome));
            let is_written = |file: SourceId| written.iter().any(|(_, it)| *it == file);
            self.count += outcome.fixed.applied.iter().filter(|it| is_written(it.source)).count();
            let changed: Vec<_> = written.iter().map(|(path, _)| *path).collect();
            self.reminders.extend(saved.after_failure(&outcome.passwords, &changed));
        }
        self.files.extend(written.into_iter().map(|(path, _)| path.to_owned()));
        result
    }

    /// Records the changes to the files of a stack, with secrets masked on both sides.
    fn add_to_patch(&mut self, inputs: &DeployInputs, outcome: &FixOutcome, hidden: &Redactions) {
        let FixOutcome { before, fixed, files, .. } = outcome;
        if files.is_empty() {
            return;
        }

        // `hidden` has spans in the fixed text. The old text has its secrets at other offsets.
        let mut sources = before.clone();
        let stack = inputs.analyze(&mut sources).stack;
        let hidden_before = self.clues(inputs, &stack).hidden(&sources);

        for &file in files {
            let name = &before.get(file).name;
            // A patch quotes the first line of the file, which includes a byte order mark.
            let mark = deploy::read_mark(Path::new(name));
            let version = |sources: &Sources, hidden: &Redactions| PatchText {
                text: mark.to_owned() + text(sources, file),
                starred: mark.to_owned() + &output::starred(sources, file, &hidden.spans),
            };
            self.patch.add(name, version(before, &hidden_before), version(&fixed.sources, hidden));
            self.files.insert(patch::path_of(name));
        }
    }

    /// Returns the data needed to locate secrets, which is empty with `--show-secrets`.
    fn clues(&self, inputs: &DeployInputs, stack: &Stack) -> MaskingClues {
        if self.show_secrets {
            MaskingClues::default()
        } else {
            MaskingClues::of(stack, &inputs.environment)
        }
    }

    /// Prints the patch of `--diff`. Prints the summary, the withheld fixes and the remaining steps to standard error.
    pub(super) fn finish(self, terminal: &mut Terminal) -> Result<(), Error> {
        let is_masked = self.patch.write(terminal.out())?;
        terminal.finish()?;

        if !self.quiet {
            terminal::tell(&self.summary());
            self.withheld.iter().take(MAX_WITHHELD).for_each(|it| terminal::tell(it));
        }
        if is_masked {
            terminal::tell(
                "the patch has masked secrets, so it does not apply; use `--fix`, or add `--show-secrets`",
            );
        }

        for reminder in &self.reminders {
            terminal::tell(reminder);
        }
        Ok(())
    }

    /// Returns a line with the numbers of applied fixes and of available unsafe fixes.
    fn summary(&self) -> String {
        let verb = if self.diff { "would fix" } else { "fixed" };
        let more = match self.unsafe_left.len() {
            0 => String::new(),
            unsafe_count => format!("; {unsafe_count} more with `--fix --unsafe-fixes`"),
        };

        // `--diff` prints no findings, but they decide its exit code, so mention them. Warnings are left out if the
        // patch has a fix, which fails the command anyway.
        let more = match self.worst_left {
            Some(Severity::Error) if self.diff => more + "; errors remain, see `swarm-plan check`",
            Some(Severity::Warning) if self.diff && self.count == 0 => {
                more + "; warnings remain, see `swarm-plan check`"
            }
            _ => more,
        };

        match self.count {
            0 => format!("{verb} nothing{more}"),
            count => {
                let problems = plural::format_count(count, "problem");
                // After a failed write, the user needs to know which files have changed.
                let files = if self.has_failed_write {
                    self.files.iter().map(|it| path_for_display(it)).collect::<Vec<_>>().join(", ")
                } else {
                    plural::format_count(self.files.len(), "file")
                };
                format!("{verb} {problems} in {files}{more}")
            }
        }
    }
}

/// Returns what `check` finds after all writes. The fixes of one stack can give another a finding, as when a repaired
/// stack takes up its room. `while_fixing` has the report of each stack right after its own fixes.
fn checked_again(
    stacks: &mut StacksToCheck,
    change: Option<&RepositoryChange>,
    args: &Arguments,
    while_fixing: &RepositoryReport,
) -> RepositoryReport {
    let is_quiet = true;
    let mut report = report_of(stacks, change, args, is_quiet);
    // Fixing has already recorded an error for each unreadable stack.
    report.unreadable.clear();

    // A report only offers fixes that were tried. So a finding that was already there while fixing takes over the
    // result of that trial, and any other loses its fix.
    for stack in &mut report.stacks {
        let earlier = while_fixing.stack(stack.index).map_or(&[][..], |it| &it.findings);
        let tried: FxHashMap<_, _> =
            earlier.iter().map(|it| ((it.rule, it.span, &it.service), it)).collect();
        for finding in &mut stack.findings {
            match tried.get(&(finding.rule, finding.span, &finding.service)).copied() {
                Some(tried) if tried.message == finding.message => {
                    take_result_of_trial(finding, tried);
                }
                _ => finding.fix = None,
            }
        }
    }
    report
}

/// Gives a finding the fix as it was judged in its `tried` copy, and the notes that say why that was rejected.
fn take_result_of_trial(finding: &mut Finding, tried: &Finding) {
    for note in tried.notes().skip(finding.notes().count()) {
        finding.note(note.text);
    }
    finding.fix.clone_from(&tried.fix);
}

fn old_findings(stack: &StackReport) -> FindingTally<'static> {
    FindingTally::of(stack.findings.iter().filter(|it| !it.is_new()))
}

/// Takes the fix from each finding that is milder than `least`, or that the base of the change has too.
fn remove_unwanted_fixes(findings: &mut [Finding], old: Option<&FindingTally>, least: Severity) {
    if let Some(old) = old {
        age::compare_with(old, findings);
    }
    for finding in findings {
        if finding.severity < least || (old.is_some() && !finding.is_new()) {
            finding.fix = None;
        }
    }
}

/// Returns the fixable findings that need the base of the change, such as a config that was edited without a new name.
fn findings_about_change(
    report: &StackReport,
    least: Severity,
    inputs: &DeployInputs,
) -> Vec<Finding> {
    // The fixes for another stack can have edited a shared file since the report was made.
    if inputs.files.iter().any(|it| text(&inputs.sources, *it) != text(&report.sources, *it)) {
        return Vec::new();
    }
    fixable_about_change(report, least).cloned().collect()
}

/// Returns the listed findings about the change that have a fix, and are at least as severe as `least`.
fn fixable_about_change(report: &StackReport, least: Severity) -> impl Iterator<Item = &Finding> {
    let of_change =
        report.findings.iter().filter(|it| it.origin == FindingOrigin::Change && it.is_listed());
    of_change.filter(move |it| it.fix.is_some() && it.severity >= least)
}

/// A file that fixes may edit: its path as the user gave it, and its ID.
type Target<'a> = (&'a Path, SourceId);

/// Fails if a file that the fixes change must not be written.
fn check_paths(targets: &[Target], outcome: &FixOutcome) -> Result<(), Error> {
    for &(path, _) in targets.iter().filter(|(_, file)| outcome.files.contains(file)) {
        write::check_inside(path).map_err(|source| Error::Fix { path: path.to_owned(), source })?;
    }
    Ok(())
}

/// Saves a file if its text has changed. One from standard input is printed in any case, so that `check --fix -` works
/// as a filter.
fn write_file(
    path: &Path,
    file: SourceId,
    outcome: &FixOutcome,
    terminal: &mut Terminal,
) -> Result<(), Error> {
    let new = text(&outcome.fixed.sources, file);
    if deploy::is_stdin(path) {
        // This is the user's own file, which redaction would corrupt.
        terminal.finish()?;
        let mut out = Terminal::verbatim(ColorArg::Never);
        write!(out.out(), "{}{new}", deploy::read_mark(path))?;
        out.finish()?;
    } else if outcome.files.contains(&file) {
        write::replace(path, text(&outcome.before, file), new)
            .map_err(|source| Error::Fix { path: path.to_owned(), source })?;
    }
    Ok(())
}

/// Gives a file the text that it had before the fixes. Returns whether that has worked.
fn restore_file(path: &Path, file: SourceId, outcome: &FixOutcome) -> bool {
    let (fixed, old) = (text(&outcome.fixed.sources, file), text(&outcome.before, file));
    let log = |error: &_| log::debug!("{} keeps its fixes: {error}", path_for_display(path));
    !deploy::is_stdin(path) && write::replace(path, fixed, old).inspect_err(log).is_ok()
}

fn list_applied(fixed: &Fixed) {
    for applied in &fixed.applied {
        let name = &fixed.sources.get(applied.source).name;
        terminal::tell(&format!("{name}: {} [{}]", applied.title(), applied.rule));
    }
}

/// Returns the report of a stack whose `sources` have the fixes.
fn report_remaining(
    index: usize,
    inputs: &DeployInputs,
    mut sources: Sources,
    fixed: Fixed,
    clues: MaskingClues,
) -> StackReport {
    let mut analyzed = inputs.findings(&mut sources);
    for (finding, noted) in analyzed.report.findings.iter_mut().zip(fixed.analysis.diagnostics) {
        // This copy has the severity in the change.
        finding.severity = noted.severity;
        take_result_of_trial(finding, &noted);
    }
    StackReport::new(index, inputs, fixed.sources, &mut analyzed, clues)
}

fn text(sources: &Sources, file: SourceId) -> &str {
    &sources.get(file).text
}
