//! `swarm-plan check --fix` and `--diff`: writes the fixed files, or prints them or their diff.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::hidden::{Clues, Hidden};
use swarm_plan_core::plural;
use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::is_true;

use crate::analysis::Analysis;
use crate::analysis::fix::{self, Applied, Fixed};
use crate::analysis::tally::Tally;
use crate::cli::args::{Color, Global};
use crate::cli::check::arguments::Arguments;
use crate::cli::check::checked_stack::CheckedStack;
use crate::cli::check::patch::{self, Patch, Version};
use crate::cli::error::Error;
use crate::deployers::command::{Command, SwarmSelection};

use crate::cli::terminal::{self, Terminal};
use crate::cli::write;
use crate::deploy::{self, Inputs, StackDeploy};
use crate::output;
use crate::rules::framework::diagnostic::{Diagnostic, Safety, Severity};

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
pub(super) struct Fixer {
    /// The riskiest kind of fix to apply.
    max_safety: Safety,
    /// The lowest severity that the report shows. Findings below it are not fixed.
    least: Severity,
    /// With `--new`, the findings that each stack had before the change. These are not fixed either.
    earlier: Vec<Option<Tally>>,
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
    patch: Patch,
    /// The number of remaining findings that `--unsafe-fixes` would fix.
    unsafe_count: usize,
    /// The highest severity of the findings that the fixes leave.
    worst_left: Option<Severity>,
    /// The external secrets that the fixes introduced. The user must create them before deploying.
    secrets: BTreeSet<String>,
    /// The swarm in which to create them.
    swarm: Arc<SwarmSelection>,
}

impl Fixer {
    /// Returns `None` unless `--fix` or `--diff` was given.
    pub(super) fn from_args(args: &Arguments, global: &Global, least: Severity) -> Option<Self> {
        let named = args.paths.iter().chain(&args.stack.files);
        (args.fix || args.diff).then(|| Self {
            max_safety: if args.unsafe_fixes { Safety::Unsafe } else { Safety::Safe },
            least,
            earlier: Vec::new(),
            diff: args.diff,
            show_secrets: args.stack.show_secrets,
            quiet: global.quiet,
            verbose: global.verbose,
            reads_stdin: named.into_iter().any(|it| deploy::is_stdin(it)),
            count: 0,
            files: BTreeSet::new(),
            patch: Patch::default(),
            unsafe_count: 0,
            worst_left: None,
            secrets: BTreeSet::new(),
            swarm: args.live.selection().unwrap_or_default(),
        })
    }

    /// Leaves the `earlier` findings of each stack as they are.
    pub(super) fn keep(&mut self, earlier: Vec<Option<Tally>>) {
        self.earlier = earlier;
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

    /// Fixes the stack at `index` of the run, and returns the findings that remain. Fails if a file
    /// cannot be read or written.
    pub(super) fn apply(
        &mut self,
        index: usize,
        deploy: StackDeploy,
        terminal: &mut Terminal,
    ) -> Result<CheckedStack, Error> {
        let paths = deploy.files.clone();
        let mut inputs = deploy.read()?;
        let files = inputs.files.clone();
        let before = self.patch.applied_to(std::mem::take(&mut inputs.sources), &files);
        let mut analyze = |sources: &mut Sources| {
            let mut analyzed = inputs.findings(sources);
            if let Some(Some(earlier)) = self.earlier.get(index) {
                let services = analyzed.stack.services.iter();
                let services: BTreeSet<_> = services.map(|it| it.name.value.as_str()).collect();
                let findings = &mut analyzed.report.findings;
                earlier.mark_new(findings, |it| services.contains(it), sources);
                findings.iter_mut().filter(|it| !it.is_new).for_each(|it| it.diagnostic.fix = None);
            }
            let mut analysis = Analysis::of(analyzed);
            for finding in analysis.diagnostics.iter_mut().filter(|it| it.severity < self.least) {
                finding.fix = None;
            }
            analysis
        };
        let fixed = fix::fix(&before, &files, self.max_safety, &mut analyze);
        // Validate all paths before writing any, so that a refused path leaves the whole stack
        // unchanged.
        for (path, file) in paths.iter().zip(&files) {
            if text(&before, *file) != text(&fixed.sources, *file) {
                write::check_inside(path)
                    .map_err(|source| Error::Fix { path: path.clone(), source })?;
            }
        }
        let clues = self.clues(&inputs, &fixed.analysis.stack);
        if fixed.applied.iter().any(|it| it.safety == Safety::Unsafe) {
            inputs.sources = before.clone();
            let (old, new) =
                (external_secrets(&inputs.load()), external_secrets(&fixed.analysis.stack));
            self.secrets.extend(new.difference(&old).cloned());
        }
        if self.diff {
            self.add_to_patch(&inputs, &before, &fixed, &clues.hidden(&fixed.sources));
        } else {
            self.write(&paths, &files, &before, &fixed, terminal)?;
        }
        let changed = |it: &&Applied| text(&before, it.source) != text(&fixed.sources, it.source);
        self.count += fixed.applied.iter().filter(changed).count();
        let has_unsafe_fix = |(index, finding): &(usize, &Diagnostic)| {
            let is_unsafe = finding.fix.as_ref().is_some_and(|it| it.safety == Safety::Unsafe);
            is_unsafe && !fixed.refused.contains(index)
        };
        self.unsafe_count +=
            fixed.analysis.diagnostics.iter().enumerate().filter(has_unsafe_fix).count();
        let left = fixed.analysis.diagnostics.iter().map(|it| it.severity);
        self.worst_left = left.chain(self.worst_left).max();
        if self.verbose {
            for applied in &fixed.applied {
                let name = &fixed.sources.get(applied.source).name;
                terminal::tell(&format!("{name}: {} [{}]", applied.title(), applied.rule));
            }
        }
        let mut after = before;
        for file in files {
            after.replace(file, text(&fixed.sources, file));
        }
        let mut analyzed = inputs.findings(&mut after);
        for (finding, noted) in analyzed.report.findings.iter_mut().zip(fixed.analysis.diagnostics)
        {
            // This copy has the note that says why a fix was rejected.
            finding.diagnostic = noted;
        }
        Ok(CheckedStack::new(&inputs, fixed.sources, &mut analyzed, clues))
    }

    /// Writes the changed files. A file from standard input is printed, even if it is unchanged.
    fn write(
        &mut self,
        paths: &[PathBuf],
        files: &[SourceId],
        before: &Sources,
        fixed: &Fixed,
        terminal: &mut Terminal,
    ) -> Result<(), Error> {
        for (path, file) in paths.iter().zip(files) {
            let (old, new) = (text(before, *file), text(&fixed.sources, *file));
            if deploy::is_stdin(path) {
                // This is the user's own file, which redaction would corrupt.
                terminal.finish()?;
                let mut out = Terminal::verbatim(Color::Never);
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
    fn add_to_patch(&mut self, inputs: &Inputs, before: &Sources, fixed: &Fixed, hidden: &Hidden) {
        let changed: Vec<_> = (inputs.files.iter().copied())
            .filter(|it| text(before, *it) != text(&fixed.sources, *it))
            .collect();
        if changed.is_empty() {
            return;
        }
        let mut sources = before.clone();
        let stack = inputs.analyze(&mut sources).stack;
        let hidden_before = self.clues(inputs, &stack).hidden(&sources);
        for file in changed {
            let version = |sources: &Sources, hidden: &Hidden| Version {
                text: text(sources, file).to_owned(),
                starred: output::starred(sources, file, &hidden.spans),
            };
            let name = &before.get(file).name;
            self.patch.add(name, version(before, &hidden_before), version(&fixed.sources, hidden));
            self.files.insert(patch::path_of(name));
        }
    }

    /// Returns the data needed to locate secrets, which is empty with `--show-secrets`.
    fn clues(&self, inputs: &Inputs, stack: &Stack) -> Clues {
        if self.show_secrets { Clues::default() } else { Clues::of(stack, &inputs.environment) }
    }

    /// Prints the patch of `--diff`. Prints the summary and the secrets that the user must create to standard error.
    pub(super) fn finish(self, terminal: &mut Terminal) -> Result<(), Error> {
        let is_masked = self.patch.write(terminal.out())?;
        terminal.finish()?;
        if !self.quiet {
            terminal::tell(&self.summary());
        }
        if is_masked {
            terminal::tell(
                "the patch has masked secrets, so it does not apply; use `--fix`, or add `--show-secrets`",
            );
        }
        let verb = if self.diff { "would be" } else { "was" };
        for secret in &self.secrets {
            let create = Command::docker(&self.swarm, "secret create").argument(secret).text("-");
            terminal::tell(&format!(
                "before the deploy, run `{create}` with the value that {verb} \
                 removed from the file"
            ));
        }
        Ok(())
    }

    /// Returns a line with the numbers of applied fixes and of available unsafe fixes.
    fn summary(&self) -> String {
        let verb = if self.diff { "would fix" } else { "fixed" };
        let more = match self.unsafe_count {
            0 => String::new(),
            unsafe_count => format!("; {unsafe_count} more with `--fix --unsafe-fixes`"),
        };
        // `--diff` prints no findings, but they decide its exit code.
        let more = match self.worst_left.filter(|_| self.diff) {
            Some(Severity::Error) => more + "; errors remain, see `swarm-plan check`",
            Some(Severity::Warning) if self.count == 0 => {
                more + "; warnings remain, see `swarm-plan check`"
            }
            _ => more,
        };
        match self.count {
            0 => format!("{verb} nothing{more}"),
            count => {
                let problems = plural::count(count, "problem");
                let files = plural::count(self.files.len(), "file");
                format!("{verb} {problems} in {files}{more}")
            }
        }
    }
}

/// Returns the names of the stack's external secrets.
fn external_secrets(stack: &Stack) -> BTreeSet<String> {
    let secrets = stack.secrets.iter().filter(|it| is_true(&it.external));
    secrets.map(|it| it.name.value.clone()).collect()
}

fn text(sources: &Sources, file: SourceId) -> &str {
    &sources.get(file).text
}
