//! `check --gate`, which the action and the GitLab job run: `check` and `diff` as one report, with one verdict.

use std::path::Path;

use swarm_plan_lint::analysis::verdict::{FailureReason, Objection};
use swarm_plan_lint::masking::mask::stream;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_project::deploy::read_text;
use swarm_plan_project::repository::phase::Phase;
use termcolor::NoColor;

use crate::cli::args::GlobalArgs;
use crate::cli::check::arguments::Arguments;
use crate::cli::check::checked_stack::CheckedStack;
use crate::cli::check::findings::CheckResults;
use crate::cli::ci_base::{FILES_URL, WHY_NO_BASE};
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::terminal::{self, Terminal};
use crate::cli::verdicts::gate;
use crate::cli::write;
use crate::output::{CheckFormat, CheckOptions, CheckReport, GateReport};

/// Adds the result of `diff` to a report. That command builds on this one, so the caller provides it.
pub(in crate::cli) type AddDiffToReport =
    fn(&Arguments, &GlobalArgs, &mut GateReport) -> Result<(), Error>;

/// The comparison of the deploys, joined with the findings of `check`.
pub(super) struct CiGate<'a> {
    directory: &'a Path,
    report: GateReport,
}

impl<'a> CiGate<'a> {
    /// Starts the report of a CI job, or returns `None` without `--gate`. If the job has a base, `compare` adds the
    /// result of `diff`, which can change the levels of the `checked` findings. A failed comparison marks the
    /// report as incomplete.
    ///
    /// The GitHub action and the GitLab job pass `--gate DIRECTORY` to get `check` and `diff` as one report with one
    /// verdict. `compare` is passed in because the `diff` command builds on this one.
    pub(super) fn open(
        args: &'a Arguments,
        global: &GlobalArgs,
        checked: &mut [CheckedStack],
        fail_on: Severity,
        compare: AddDiffToReport,
    ) -> Option<Self> {
        let directory = args.job.gate.as_deref()?;
        let mut report = GateReport::new(fail_on);
        // `ci-base` leaves these files in the directory earlier in the job.
        report.why_no_base = read_text(&directory.join(WHY_NO_BASE)).ok();
        report.files_url = read_text(&directory.join(FILES_URL)).ok();

        if !args.job.gate_base.is_empty()
            && let Err(error) = compare(args, global, &mut report)
        {
            // `Told` means that the error has already been printed.
            if !matches!(error, Error::Told) {
                terminal::complain(&error.to_string());
            }
            report.is_incomplete = true;
        }

        // A problem that both commands find gets the higher of its two severities.
        let stacks = checked.iter_mut().map(|it| (&it.report.sources, &mut it.diagnostics));
        gate::join(&mut report, stacks.collect());
        Some(Self { directory, report })
    }

    /// Prints the report of a CI job, and writes the files that the job publishes into the `--gate` directory: the
    /// annotations, and `comment.md` for the pull request. The empty file `touched` tells the job that the change has
    /// to do with a stack.
    ///
    /// # Errors
    ///
    /// If a file cannot be written, or if a stack could not be read.
    pub(super) fn finish(
        mut self,
        findings: &CheckResults,
        options: CheckOptions,
        terminal: &mut Terminal,
    ) -> Result<Outcome, Error> {
        let _phase = Phase::start("printing");
        self.report.is_incomplete |= findings.is_incomplete;

        let stacks = findings.stacks.iter().map(CheckedStack::reported).collect();
        let checked = CheckReport::new(stacks, gate::verdict(&self.report), options);
        self.save_annotations(&checked)?;
        if self.report.is_touched() {
            save(self.directory, "touched", "")?;
        }
        let comment = self.report.write(&checked, terminal.text())?;
        save(self.directory, "comment.md", &comment)?;

        // Exit code 2 replaces that of the verdict in two cases. If `check` could not read a stack, it does so whatever
        // the verdict. If just the comparison of `diff` has failed, it does so only if that is the verdict's reason: a
        // job that fails for a finding keeps the exit code for findings. `Told` means that the error is already
        // printed.
        let is_only_incomplete =
            checked.verdict.reason() == Some(&FailureReason::Objection(Objection::UnreadableInput));
        if findings.is_incomplete || is_only_incomplete {
            return terminal.finish().and(Err(Error::Told));
        }
        Ok(Outcome::of(&checked.verdict))
    }

    /// Saves the findings in each format that a CI system reads.
    fn save_annotations(&self, checked: &CheckReport) -> Result<(), Error> {
        for (name, format) in [
            ("annotations.txt", CheckFormat::Github),
            ("gl-code-quality-report.json", CheckFormat::Gitlab),
            ("swarm-plan.xml", CheckFormat::Junit),
        ] {
            let mut text = NoColor::new(Vec::new());
            format.print(checked, &mut text)?;
            save(self.directory, name, &String::from_utf8_lossy(text.get_ref()))?;
        }
        Ok(())
    }
}

fn save(directory: &Path, name: &str, text: &str) -> Result<(), Error> {
    let path = directory.join(name);
    let saved = write::public(&path, stream::for_log(text).as_bytes());
    saved.map_err(|it| Error::usage(format!("cannot write {}: {it}", path.display())))
}
