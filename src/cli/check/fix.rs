//! `swarm-plan check --fix`: the texts of fixed stacks, in their files, printed, or as a
//! difference.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use crate::cli::args::{Color, Global};
use crate::cli::check::arguments::Arguments;
use crate::cli::check::done::Done;
use crate::cli::error::Error;
use crate::cli::error::shown;
use crate::cli::terminal::{self, Terminal};
use crate::cli::write;
use crate::deploy::{self, Deploy, Inputs};
use crate::diagnostic::{Diagnostic, Safety};
use crate::fix::{self, Applied, Fixed};
use crate::hidden::{Clues, Hidden};
use crate::output;
use crate::source::{SourceId, Sources};
use crate::stack::Stack;
use crate::stack::model::is_true;

/// What standard output is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stdout {
    Findings,
    /// The fixed text of standard input; findings go to standard error.
    Text,
    Diff,
}

/// The fixes of one run.
#[derive(Debug)]
pub(super) struct Fixes {
    most: Safety,
    diff: bool,
    show_secrets: bool,
    quiet: bool,
    verbose: bool,
    reads_stdin: bool,
    /// How many were applied.
    count: usize,
    /// The files that changed.
    files: BTreeSet<PathBuf>,
    /// How many more there are for those who dare.
    offered: usize,
    /// Secrets that fixes name and that somebody has to create.
    secrets: BTreeSet<String>,
}

impl Fixes {
    /// None where the user wants none.
    pub(super) fn wanted(args: &Arguments, global: &Global) -> Option<Self> {
        let named = args.paths.iter().chain(&args.stack.files);
        (args.fix || args.diff).then(|| Self {
            most: if args.unsafe_fixes { Safety::Unsafe } else { Safety::Safe },
            diff: args.diff,
            show_secrets: args.stack.show_secrets,
            quiet: global.quiet,
            verbose: global.verbose,
            reads_stdin: named.into_iter().any(|it| deploy::is_stdin(it)),
            count: 0,
            files: BTreeSet::new(),
            offered: 0,
            secrets: BTreeSet::new(),
        })
    }

    pub(super) fn stdout(&self) -> Stdout {
        match (self.diff, self.reads_stdin) {
            (true, _) => Stdout::Diff,
            (false, true) => Stdout::Text,
            (false, false) => Stdout::Findings,
        }
    }

    /// Whether there is something to fix that only was shown.
    pub(super) fn pending(&self) -> bool {
        self.diff && self.count > 0
    }

    /// Fixes a stack.
    pub(super) fn apply(&mut self, job: Deploy, terminal: &mut Terminal) -> Result<Done, Error> {
        let paths = job.files.clone();
        let mut ready = job.read()?;
        let before = std::mem::take(&mut ready.sources);
        let files = ready.files.clone();
        let mut analyze = |sources: &mut Sources| ready.analyze(sources);
        let fixed = fix::fix(&before, &files, self.most, &mut analyze);
        // Checked for all files first, so that a stack is never fixed only in part.
        for (path, file) in paths.iter().zip(&files) {
            if text(&before, *file) != text(&fixed.sources, *file) {
                write::check_inside(path)
                    .map_err(|source| Error::Fix { path: path.clone(), source })?;
            }
        }
        let clues = self.clues(&ready, &fixed.analysis.stack);
        if fixed.applied.iter().any(|it| it.safety == Safety::Unsafe) {
            ready.sources = before.clone();
            let (was, is) = (external(&ready.load()), external(&fixed.analysis.stack));
            self.secrets.extend(is.difference(&was).cloned());
        }
        if self.diff {
            self.show(&ready, &before, &fixed, &clues.hidden(&fixed.sources), terminal)?;
        } else {
            self.write(&paths, &files, &before, &fixed, terminal)?;
        }
        let changed = |it: &&Applied| text(&before, it.source) != text(&fixed.sources, it.source);
        self.count += fixed.applied.iter().filter(changed).count();
        let dares = |(at, it): &(usize, &Diagnostic)| {
            let is_unsafe = it.fix.as_ref().is_some_and(|it| it.safety == Safety::Unsafe);
            is_unsafe && !fixed.refused.contains(at)
        };
        self.offered += fixed.analysis.diagnostics.iter().enumerate().filter(dares).count();
        if self.verbose {
            for it in &fixed.applied {
                let name = &fixed.sources.get(it.source).name;
                terminal::tell(&format!("{name}: {} [{}]", it.title(), it.rule));
            }
        }
        Ok(Done::of(&ready, fixed.sources, fixed.analysis, clues).0)
    }

    /// Puts the texts where they came from.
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

    /// Shows what would change; secrets are starred out on both sides.
    fn show(
        &mut self,
        ready: &Inputs,
        before: &Sources,
        fixed: &Fixed,
        hidden: &Hidden,
        terminal: &mut Terminal,
    ) -> Result<(), Error> {
        let changed: Vec<_> = (ready.files.iter().copied())
            .filter(|it| text(before, *it) != text(&fixed.sources, *it))
            .collect();
        if changed.is_empty() {
            return Ok(());
        }
        let mut sources = before.clone();
        let stack = ready.analyze(&mut sources).stack;
        let hidden_before = self.clues(ready, &stack).hidden(&sources);
        for file in changed {
            let name = shown(Path::new(&before.get(file).name));
            let old = output::starred(before, file, &hidden_before.spans);
            let new = output::starred(&fixed.sources, file, &hidden.spans);
            let texts = [text(before, file), text(&fixed.sources, file)];
            output::write_starred_diff(&name, texts, [&old, &new], terminal.out())?;
            self.files.insert(PathBuf::from(name));
        }
        Ok(())
    }

    /// Where to look for what is not to be shown.
    fn clues(&self, ready: &Inputs, stack: &Stack) -> Clues {
        if self.show_secrets { Clues::default() } else { Clues::of(stack, &ready.environment) }
    }

    /// Says what was done, and what is left to do.
    pub(super) fn tell(self) {
        if !self.quiet {
            terminal::tell(&self.summary());
        }
        let verb = if self.diff { "would be" } else { "was" };
        for secret in &self.secrets {
            terminal::tell(&format!(
                "before the deploy, run `docker secret create {secret} -` with the value that {verb} \
                 removed from the file"
            ));
        }
    }

    /// How much was fixed, and how much could be.
    fn summary(&self) -> String {
        let verb = if self.diff { "would fix" } else { "fixed" };
        let more = match self.offered {
            0 => String::new(),
            offered => format!("; {offered} more with `--fix --unsafe-fixes`"),
        };
        match self.count {
            0 => format!("{verb} nothing{more}"),
            count => {
                let problems = counted(count, "problem");
                let files = counted(self.files.len(), "file");
                format!("{verb} {problems} in {files}{more}")
            }
        }
    }
}

/// The secrets that a stack takes from the swarm.
fn external(stack: &Stack) -> BTreeSet<String> {
    let secrets = stack.secrets.iter().filter(|it| is_true(&it.external));
    secrets.map(|it| it.name.value.clone()).collect()
}

fn text(sources: &Sources, file: SourceId) -> &str {
    &sources.get(file).text
}

fn counted(count: usize, what: &str) -> String {
    format!("{count} {what}{}", if count == 1 { "" } else { "s" })
}
