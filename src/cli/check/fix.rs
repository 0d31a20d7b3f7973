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
use crate::cli::check::patch::{self, Patch, Version};
use crate::cli::check::stack_selection::{is_wanted, report_of};
use crate::cli::error::Error;
use crate::deploy::change::Change;
use crate::deploy::report::{Report, StackReport, Stacks};
use crate::deployers::command::{Command, SwarmSelection};
use crate::rules;

use crate::cli::terminal::{self, Terminal};
use crate::cli::write;
use crate::deploy::{self, Inputs, StackDeploy, Workspace, neighbors};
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

    /// Fixes the stacks that are checked. With `--new`, only what the change adds is fixed, and untouched stacks are
    /// compared from the level `least` on. Returns the findings that remain, and why stacks could not be fixed.
    pub(super) fn apply_to_all(
        &mut self,
        stacks: &mut Stacks,
        mut change: Option<&mut Change>,
        (args, least): (&Arguments, Severity),
        terminal: &mut Terminal,
    ) -> (Report, Vec<Error>) {
        let mut before = Report::default();
        if let Some(change) = change.as_deref_mut().filter(|_| args.new.is_some()) {
            before = report_of(stacks, Some(change), args, true);
            change.compare(stacks, &mut before, least);
        } else {
            neighbors::link(&mut stacks.chosen, &stacks.others, &stacks.workspace);
        }
        let mut seen = BTreeSet::new();
        let files = stacks.chosen.iter().chain(&stacks.others).flat_map(|it| &it.files);
        let shared: BTreeSet<_> =
            files.filter(|it| !seen.insert(*it)).map(|it| it.display().to_string()).collect();
        let mut report = Report::default();
        let mut errors = Vec::new();
        for (index, deploy) in
            stacks.chosen.iter().enumerate().filter(|it| is_wanted(it.0, change.as_deref(), args))
        {
            let old =
                before.stack(index).map(|it| Tally::of(it.findings.iter().filter(|it| !it.is_new)));
            match self.apply((index, deploy.clone()), old.as_ref(), &shared, terminal) {
                Ok(stack) => report.stacks.push(stack),
                Err(error) => errors.push(error),
            }
        }
        // Fixes have changed the files that were read.
        stacks.workspace = Workspace::disk();
        report.settle(&stacks.baselines);
        (report, errors)
    }

    /// Fixes the stack with this index, except its `old` findings. Other stacks use the `shared` files too. Returns
    /// the findings that remain, and fails if a file cannot be read or written.
    fn apply(
        &mut self,
        (index, deploy): (usize, StackDeploy),
        old: Option<&Tally>,
        shared: &BTreeSet<String>,
        terminal: &mut Terminal,
    ) -> Result<StackReport, Error> {
        let mut paths = deploy.files.clone();
        let mut inputs = deploy.read()?;
        let mut files = inputs.files.clone();
        for file in inputs.add_misread_files() {
            paths.push(inputs.sources.get(file).name.clone().into());
            files.push(file);
        }
        let before = self.patch.applied_to(std::mem::take(&mut inputs.sources), &files);
        let mut analyze = |sources: &mut Sources| {
            let mut analyzed = inputs.findings(sources);
            old.inspect(|it| it.mark_new(&mut analyzed.report.findings));
            for it in &mut analyzed.report.findings {
                let may_be_used = it.rule == rules::id::UNUSED_IGNORE
                    && shared.contains(&sources.get(it.span.source).name);
                if old.is_some() && !it.is_new || it.severity < self.least || may_be_used {
                    it.fix = None;
                }
            }
            Analysis::of(analyzed)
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
            let old = external_secrets(&inputs.load());
            let new = external_secrets(&fixed.analysis.stack);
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
        Ok(StackReport::new(index, &inputs, fixed.sources, &mut analyzed, clues))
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
            let old = text(before, *file);
            let new = text(&fixed.sources, *file);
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
        let changed: Vec<_> = before
            .all()
            .map(|it| it.0)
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
