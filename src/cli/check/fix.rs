//! `swarm-plan check --fix` and `--diff`: writes the fixed files, or prints them or their diff.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::hidden::{MaskingClues, Redactions};
use swarm_plan_core::plural;
use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::stack::Stack;

use crate::analysis::fix::{self, Fixed};
use crate::analysis::match_findings::FindingTally;
use crate::analysis::{Analysis, prepare};
use crate::change::{RepositoryChange, age};
use crate::cli::args::{ColorArg, GlobalArgs};
use crate::cli::check::arguments::Arguments;
use crate::cli::check::change_fixes;
use crate::cli::check::patch::{self, FixPatch, PatchText};
use crate::cli::check::removed_passwords::{self, RemovedPassword, external_secrets};
use crate::cli::check::stack_selection::{is_wanted, report_of};
use crate::cli::error::Error;
use crate::deploy::fix_safety::FixSafetyGuard;
use crate::deploy::report::{RepositoryReport, StackReport, StacksToCheck};
use crate::deploy_tools::command::SwarmSelection;
use crate::rules;

use crate::cli::terminal::{self, Terminal};
use crate::cli::write;
use crate::deploy::{self, DeployInputs, StackDeploy, Workspace, neighbors};
use crate::output;
use crate::repository::phase::Phase;
use crate::rules::framework::diagnostic::{Safety, Severity};

/// The content of standard output.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StdoutContent {
    Findings,
    /// The fixed text of standard input; findings go to standard error.
    FixedFile,
    Diff,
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
    /// Whether a fix has replaced a bind mount with a config.
    has_new_configs: bool,
    /// The highest severity of the findings that the fixes leave.
    worst_left: Option<Severity>,
    /// The messages about the passwords that the fixes remove, and the secrets that the user must create.
    reminders: BTreeSet<String>,
    /// The swarm in which to create those secrets.
    swarm: Arc<SwarmSelection>,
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
            has_new_configs: false,
            worst_left: None,
            reminders: BTreeSet::new(),
            // A fix can turn a password into an external secret, and the suggested `docker secret create` must reach
            // this swarm.
            swarm: args.live.selection().unwrap_or_default(),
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
        // alone, and `--unsafe-fixes`, to fix the findings about the change itself.
        let mut unfixed_report = RepositoryReport::default();
        let mut old_findings_by_stack = BTreeMap::new();
        if (args.new.is_some() || args.unsafe_fixes)
            && let Some(change) = change.as_deref_mut()
        {
            let is_quiet = true;
            unfixed_report = report_of(stacks, Some(change), args, is_quiet);
            let difference = change.compare(stacks, &mut unfixed_report, least);
            if args.new.is_some() {
                old_findings_by_stack
                    .extend(unfixed_report.stacks.iter().map(|it| (it.index, old_findings(it))));
            }
            if args.unsafe_fixes {
                change.add_consequences(stacks, &mut unfixed_report, &difference.facts);
            }
        } else {
            // Conflicts between stacks need their links, which `report_of` makes in the other branch.
            neighbors::link(&mut stacks.chosen, &stacks.others, &stacks.workspace);
        }

        // Stacks can share a file, so a fix is safe only if it is harmless for the unselected stacks too.
        let guard =
            FixSafetyGuard::new(stacks.chosen.iter().chain(&stacks.others), Workspace::disk());
        let mut report = RepositoryReport::default();
        let mut errors = Vec::new();
        for (index, deploy) in stacks.chosen.iter().enumerate() {
            // With `--changed` or `--new`, stacks that have nothing to do with the change are neither fixed nor
            // reported.
            if !is_wanted(index, change.as_deref(), args) {
                continue;
            }

            // `--new` alone fills `unfixed_report` too, but findings about the change are only fixed with
            // `--unsafe-fixes`.
            let compared = unfixed_report.stack(index).filter(|_| args.unsafe_fixes);
            match self.fix_stack(
                index,
                deploy.clone(),
                old_findings_by_stack.get(&index),
                compared,
                &guard,
                terminal,
            ) {
                Ok(stack) => report.stacks.push(stack),
                Err(error) => errors.push(error),
            }
        }

        // Fixes have changed the files that were read.
        stacks.workspace = Workspace::disk();
        report.spare_ignores_of_unchecked(stacks);
        // Merge the duplicates among the stacks, and hide what the baselines accept.
        report.settle(&stacks.baselines);
        (report, errors)
    }

    /// Fixes one stack, and writes its files, or with `--diff` adds them to the patch. Returns a report of the findings
    /// that remain, which gets this `index`. Fails if a file cannot be read or written.
    ///
    /// With `--new`, `old_findings` has the findings of the base, which are left alone. With `--unsafe-fixes`,
    /// `compared` has the findings about the change itself, such as a config that was edited without being renamed.
    /// `guard` marks a fix as unsafe if it would change any stack that uses the file.
    fn fix_stack(
        &mut self,
        index: usize,
        deploy: StackDeploy,
        old_findings: Option<&FindingTally>,
        compared: Option<&StackReport>,
        guard: &FixSafetyGuard,
        terminal: &mut Terminal,
    ) -> Result<StackReport, Error> {
        let mut paths = deploy.source.files.clone();
        let mut inputs = deploy.read()?;
        let mut files = inputs.files.clone();
        // Fixes can also edit env files that have a misread line. `paths` and `files` stay parallel.
        for file in inputs.add_misread_files() {
            paths.push(inputs.sources.get(file).name.clone().into());
            files.push(file);
        }

        // `--diff` writes nothing, so the fixes that earlier stacks made to a shared file come from the patch.
        let before = self.patch.applied_to(inputs.sources.clone(), &files);
        let mut texts = before.clone();
        // These fixes go first, because their spans refer to the text from which `compared` was made.
        let applied_for_change =
            compared.map(|it| change_fixes::apply(it, self.least, &inputs, &mut texts));

        let mut analyze =
            |sources: &mut Sources| self.analyze(&inputs, sources, old_findings, guard);
        let mut fixed = fix::fix_guarded(
            &texts,
            &files,
            self.max_safety,
            &mut analyze,
            &|texts, analysis, _| {
                guard.mark_unsafe(&inputs, texts, &analysis.stack, &mut analysis.diagnostics);
            },
        );
        fixed.applied.splice(..0, applied_for_change.unwrap_or_default());
        // A refused path must leave the whole stack unchanged, so this comes before any write.
        check_paths(&paths, &files, &before, &fixed)?;

        // These locate the secrets that the patch and the report must mask.
        let clues = self.clues(&inputs, &fixed.analysis.stack);
        self.keep_passwords(&inputs, &before, &fixed)?;
        if self.diff {
            self.add_to_patch(&inputs, &before, &fixed, &clues.hidden(&fixed.sources));
        } else {
            self.write_fixed_files(&paths, &files, &before, &fixed, terminal)?;
        }

        self.count_fixes(&before, &fixed);
        if self.verbose {
            list_applied(&fixed);
        }
        Ok(report_remaining(index, &inputs, before, &files, fixed, clues))
    }

    /// Analyzes one version of the files, and drops the fixes that this run must not make.
    fn analyze(
        &self,
        inputs: &DeployInputs,
        sources: &mut Sources,
        old: Option<&FindingTally>,
        guard: &FixSafetyGuard,
    ) -> Analysis {
        let mut analyzed = inputs.findings(sources);
        if let Some(old) = old {
            age::compare_with(old, &mut analyzed.report.findings);
        }

        for finding in &mut analyzed.report.findings {
            let is_old = old.is_some() && !finding.is_new();
            // Another stack with the same file can need the comment.
            let may_be_used = finding.rule == rules::id::UNUSED_IGNORE
                && guard.is_shared(Path::new(&sources.get(finding.span.source).name));
            if is_old || finding.severity < self.least || may_be_used {
                finding.fix = None;
            }
        }
        Analysis::of(analyzed)
    }

    /// Saves the passwords that the fixes would destroy, and records which external secrets the user must create.
    fn keep_passwords(
        &mut self,
        inputs: &DeployInputs,
        before: &Sources,
        fixed: &Fixed,
    ) -> Result<(), Error> {
        if fixed.applied.is_empty() {
            return Ok(());
        }

        let mut before = before.clone();
        let old = prepare(&mut before, inputs.context()).stack;
        let mut new_secrets = &external_secrets(&fixed.analysis.stack) - &external_secrets(&old);
        for password in RemovedPassword::all(&old, &before, fixed) {
            if !self.diff {
                self.reminders.insert(password.keep(&before, &self.swarm)?);
            } else if let Some(secret) = &password.secret {
                let create = removed_passwords::create(secret, &self.swarm);
                self.reminders
                    .insert(format!("{create} with the value that would be removed from the file"));
            }
            new_secrets.retain(|it| Some(it) != password.secret.as_ref());
        }

        let others = new_secrets.iter().map(|it| removed_passwords::create(it, &self.swarm));
        self.reminders.extend(others);
        Ok(())
    }

    /// Adds the fixes and the remaining findings of a stack to the summary.
    fn count_fixes(&mut self, before: &Sources, fixed: &Fixed) {
        self.count +=
            fixed.applied.iter().filter(|it| is_changed(it.source, before, fixed)).count();
        self.has_new_configs |=
            fixed.applied.iter().any(|it| it.rule == rules::id::RELATIVE_BIND_MOUNT);

        for (index, finding) in fixed.analysis.diagnostics.iter().enumerate() {
            let is_unsafe = finding.fix.as_ref().is_some_and(|it| it.safety == Safety::Unsafe);
            if is_unsafe && !fixed.refused.contains(&index) {
                let file = fixed.sources.get(finding.span.source).name.clone();
                self.unsafe_left.insert((file, finding.span.start(), finding.rule));
            }
            self.worst_left = self.worst_left.max(Some(finding.severity));
        }
    }

    /// Saves the `fixed` text of each file that differs from `before`, and records its path for the summary. `paths`
    /// and `files` are parallel.
    ///
    /// A file from standard input is printed instead, even if it is unchanged, so that `check --fix -` works as a
    /// filter.
    fn write_fixed_files(
        &mut self,
        paths: &[PathBuf],
        files: &[SourceId],
        before: &Sources,
        fixed: &Fixed,
        terminal: &mut Terminal,
    ) -> Result<(), Error> {
        for (path, file) in paths.iter().zip(files) {
            let old = text(before, *file);
            let new = text(&fixed.sources, *file);

            if deploy::is_stdin(path) {
                // This is the user's own file, which redaction would corrupt.
                terminal.finish()?;
                let mut out = Terminal::verbatim(ColorArg::Never);
                write!(out.out(), "{new}")?;
                out.finish()?;
            } else if old != new {
                write::replace(path, old, new)
                    .map_err(|source| Error::Fix { path: path.clone(), source })?;
            }

            if old != new {
                self.files.insert(path.clone());
            }
        }
        Ok(())
    }

    /// Records the changes to the files of a stack, with secrets masked on both sides.
    fn add_to_patch(
        &mut self,
        inputs: &DeployInputs,
        before: &Sources,
        fixed: &Fixed,
        hidden: &Redactions,
    ) {
        let changed: Vec<_> = before
            .all()
            .map(|(file, _)| file)
            .filter(|it| is_changed(*it, before, fixed))
            .collect();
        if changed.is_empty() {
            return;
        }

        // `hidden` has spans in the fixed text. The old text has its secrets at other offsets.
        let mut sources = before.clone();
        let stack = inputs.analyze(&mut sources).stack;
        let hidden_before = self.clues(inputs, &stack).hidden(&sources);

        for file in changed {
            let version = |sources: &Sources, hidden: &Redactions| PatchText {
                text: text(sources, file).to_owned(),
                starred: output::starred(sources, file, &hidden.spans),
            };
            let name = &before.get(file).name;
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

    /// Prints the patch of `--diff`. Prints the summary and the secrets that the user must create to standard error.
    pub(super) fn finish(self, terminal: &mut Terminal) -> Result<(), Error> {
        let is_masked = self.patch.write(terminal.out())?;
        terminal.finish()?;

        if !self.quiet {
            terminal::tell(&self.summary());
        }
        if self.has_new_configs {
            terminal::tell(
                "unlike a bind mount, a config needs a new name after each edit of its file",
            );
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

        // `--diff` prints no findings, but they decide its exit code.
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
                let files = plural::format_count(self.files.len(), "file");
                format!("{verb} {problems} in {files}{more}")
            }
        }
    }
}

fn old_findings(stack: &StackReport) -> FindingTally<'static> {
    FindingTally::of(stack.tracked_findings().filter(|it| !it.is_new()))
}

/// Fails if a file that the fixes change must not be written.
fn check_paths(
    paths: &[PathBuf],
    files: &[SourceId],
    before: &Sources,
    fixed: &Fixed,
) -> Result<(), Error> {
    for (path, file) in paths.iter().zip(files) {
        if is_changed(*file, before, fixed) {
            write::check_inside(path)
                .map_err(|source| Error::Fix { path: path.clone(), source })?;
        }
    }
    Ok(())
}

fn list_applied(fixed: &Fixed) {
    for applied in &fixed.applied {
        let name = &fixed.sources.get(applied.source).name;
        terminal::tell(&format!("{name}: {} [{}]", applied.title(), applied.rule));
    }
}

/// Puts the fixed `files` into the `sources` of a stack, and returns its report.
fn report_remaining(
    index: usize,
    inputs: &DeployInputs,
    mut sources: Sources,
    files: &[SourceId],
    fixed: Fixed,
    clues: MaskingClues,
) -> StackReport {
    for &file in files {
        sources.replace(file, text(&fixed.sources, file));
    }

    let mut analyzed = inputs.findings(&mut sources);
    for (finding, noted) in analyzed.report.findings.iter_mut().zip(fixed.analysis.diagnostics) {
        // This copy has the note that says why a fix was rejected.
        finding.diagnostic = noted;
    }
    StackReport::new(index, inputs, fixed.sources, &mut analyzed, clues)
}

fn is_changed(file: SourceId, before: &Sources, fixed: &Fixed) -> bool {
    text(before, file) != text(&fixed.sources, file)
}

fn text(sources: &Sources, file: SourceId) -> &str {
    &sources.get(file).text
}
