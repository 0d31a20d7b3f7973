//! `check --gate`, which the action and the GitLab job run: `check` and `diff` as one report, with one verdict.

use std::fs;
use std::path::{Path, PathBuf};

use clap::{Args, Parser};
use termcolor::NoColor;

use crate::analysis::not_checked::NotChecked;
use crate::cli::args::Global;
use crate::cli::check::checked_stack::CheckedStack;
use crate::cli::check::{Arguments, marks, redacted_views};
use crate::cli::command::{self, Command};
use crate::cli::diff;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::terminal::{self, Terminal};
use crate::output::{CheckExtras, CheckFormat, CheckView, GateReport, Quoted};
use crate::rules::framework::diagnostic::Severity;
use crate::secrecy::redact;

/// The options of `check` that only those jobs use.
#[derive(Clone, Debug, Args)]
pub(in crate::cli) struct GateOptions {
    /// Also compare the deploys with `--gate-base`, and write the reports of a CI job to this directory
    #[arg(long, value_name = "DIRECTORY", hide = true)]
    pub gate: Option<PathBuf>,
    /// The commit that `ci-base` has printed, which can be none
    #[arg(long, value_name = "COMMIT", hide = true, default_value = "")]
    gate_base: String,
    /// With `true`, leave out the findings that the base has too
    #[arg(long, value_name = "BOOL", hide = true, default_value = "")]
    gate_only_new: String,
    /// The arguments of `diff`, if they differ from those of `check`
    #[arg(long, value_name = "WORDS", hide = true, default_value = "")]
    gate_diff: String,
}

impl Arguments {
    /// Lets a gate tell the new findings from those of its base.
    pub(in crate::cli) fn with_base_of_gate(mut self) -> Self {
        if !self.job.gate_base.is_empty() {
            if self.new.is_some() {
                "true".clone_into(&mut self.job.gate_only_new);
            }
            self.new = Some(self.new.flatten().or_else(|| Some(self.job.gate_base.clone())));
        }
        self
    }

    /// Whether the findings of the base are listed too, although the new ones are marked.
    pub(super) fn lists_old_findings(&self) -> bool {
        !self.job.gate_base.is_empty() && self.job.gate_only_new != "true"
    }
}

/// The comparison of the deploys, joined with the findings of `check`.
pub(super) struct Gate<'a> {
    directory: &'a Path,
    report: GateReport,
}

impl<'a> Gate<'a> {
    /// Compares the deploys if the arguments ask for a gate, and gives the `checked` findings the levels that follow.
    pub(super) fn open(
        args: &'a Arguments,
        global: &Global,
        checked: &mut [CheckedStack],
        fail_on: Severity,
    ) -> Option<Self> {
        let directory = args.job.gate.as_deref()?;
        let mut report = GateReport::new(fail_on);
        if !args.job.gate_base.is_empty()
            && let Err(error) = compare(args, global, &mut report)
        {
            if !matches!(error, Error::Told) {
                terminal::complain(&error.to_string());
            }
            report.is_incomplete = true;
        }
        let stacks =
            checked.iter_mut().map(|it| (&it.report.sources, &mut it.diagnostics, &mut it.marks));
        report.join(stacks.collect());
        Some(Self { directory, report })
    }

    /// Prints the report, and writes its files. The file `touched` exists if the change has to do with a stack.
    ///
    /// # Errors
    ///
    /// If a file cannot be written, or if reading a stack has `failed`.
    pub(super) fn finish(
        mut self,
        view: CheckView,
        checked: &[CheckedStack],
        failed: bool,
        terminal: &mut Terminal,
    ) -> Result<Outcome, Error> {
        self.report.is_incomplete |= failed;
        let (stacks, marks) = (redacted_views(checked, Quoted::All), &marks(checked));
        let view = CheckView { stacks: &stacks, ..view };
        let not_checked = &NotChecked::default();
        let extras = CheckExtras { tools: &[], labels: &[], not_checked, marks, novelty: None };
        let save = |name: &str, text: &str| {
            let path = self.directory.join(name);
            let saved = fs::write(&path, redact::for_log(text));
            saved.map_err(|it| Error::usage(format!("cannot write {}: {it}", path.display())))
        };
        for (name, format) in [
            ("annotations.txt", CheckFormat::Github),
            ("gl-code-quality-report.json", CheckFormat::Gitlab),
            ("swarm-plan.xml", CheckFormat::Junit),
        ] {
            let mut text = NoColor::new(Vec::new());
            format.write_with(view, Some(extras), &mut text)?;
            save(name, &String::from_utf8_lossy(text.get_ref()))?;
        }
        save("comment.md", &self.report.write(view, terminal.text())?)?;
        if self.report.is_touched() {
            save("touched", "")?;
        }
        if self.report.fails && !failed {
            Ok(Outcome::Findings)
        } else if self.report.is_incomplete {
            terminal.finish().and(Err(Error::Told))
        } else {
            Ok(Outcome::Clean)
        }
    }
}

/// Adds the stacks that the change touches to the report.
fn compare(args: &Arguments, global: &Global, report: &mut GateReport) -> Result<(), Error> {
    let words: Vec<_> = args.job.gate_diff.split_whitespace().collect();
    let parsed = command::Arguments::try_parse_from([&["swarm-plan", "diff"], &words[..]].concat());
    let parsed = parsed.map_err(|it| Error::usage(it.to_string()))?;
    let (mut diff, global) = match parsed.command {
        Command::Diff(own) if !words.is_empty() => (own, &parsed.global),
        _ => (diff::Arguments::from(args.clone()), global),
    };
    (diff.git, diff.changed) = (Some(args.job.gate_base.clone()), true);
    diff.new = !args.lists_old_findings();
    diff.deploy.images = diff.deploy.images.or(args.deploy.images);
    diff::for_gate(diff, global, report)
}
