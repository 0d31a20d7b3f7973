//! `swarm-plan diff --last N`: compares each of the last commits that changed a stack with its first parent.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use swarm_plan_core::plural::count;

use crate::analysis::verdict::Verdict;
use crate::change::might_be_deploy_input;
use crate::cli::args::Global;
use crate::cli::choose;
use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::run::compare_all;
use crate::cli::diff::sides::sides;
use crate::cli::diff::words;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::project::OpenProjects;
use crate::cli::terminal::Terminal;
use crate::masking::mask::Mask;
use crate::output::{CommitVerdict, LastCommits, PlanFormat, ReportOptions};
use crate::remote::progress::TransientProgressBar;
use crate::repository::discovery::root_of;
use crate::repository::disk::Disk;
use crate::repository::disk::history::{self, CommitChanges};
use crate::repository::disk::revision::TreeSource;

/// The most commits that are searched for those that change a stack.
const MAX_SEARCHED: usize = 5_000;

/// The label of the progress bar.
const COMPARING: &str = "comparing commits";

/// Prints the verdicts for the `wanted` number of commits. Whatever they are, the command passes.
pub(super) fn run(
    wanted: usize,
    mut args: Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let format = PlanFormat::from(args.format);
    if !matches!(format, PlanFormat::Human | PlanFormat::Json) {
        return Err(Error::usage("`--last` supports only the formats `human` and `json`"));
    }

    let mut projects = OpenProjects::new(global)?;
    let root = root_of(&projects.here, &Disk);
    let head = history::commit_of(&root, "HEAD")
        .ok_or_else(|| Error::usage("`--last` needs a Git repository with commits"))?;
    let inputs = current_inputs(&args, &mut projects)?;
    args.changed = true;
    args.format = crate::cli::args::PlanFormatArg::Human;

    let bar = TransientProgressBar::new(COMPARING, wanted, global.quiet);
    let mut commits = Vec::new();
    let mut searched = 0;
    for step in history::first_parents(&root, head).take(MAX_SEARCHED) {
        searched += 1;
        let has_input = step.difference.changed.iter().any(|it| might_be_deploy_input(it));
        if has_input || step.touches(&inputs) {
            commits.extend(compare(&step, &root, &mut args, global));
            bar.show(COMPARING, commits.len(), wanted);
        }
        if commits.len() == wanted {
            break;
        }
    }
    drop(bar);

    let shortfall = (commits.len() < wanted).then(|| why_fewer(commits.len(), searched, &root));
    let report = LastCommits::new(commits, shortfall);
    match format {
        PlanFormat::Json => report.write_json(terminal.out())?,
        _ => report.write_text(terminal.room(), terminal.text())?,
    }
    Ok(Outcome::Clean)
}

/// Returns the absolute paths of the files that today's stacks need. Fails if a named stack does not exist.
fn current_inputs(
    args: &Arguments,
    projects: &mut OpenProjects,
) -> Result<BTreeSet<PathBuf>, Error> {
    let deploys = choose::all(&args.sides, &args.stack, projects)?;
    let readable = deploys.iter().filter_map(|it| it.without_nodes().read().ok());
    let files = readable.flat_map(|mut inputs| {
        let stack = inputs.load();
        inputs.needed_files(&stack)
    });
    Ok(files.collect())
}

/// Returns the verdict for a commit, or `None` if it changes no stack.
fn compare(
    step: &CommitChanges,
    root: &Path,
    args: &mut Arguments,
    global: &Global,
) -> Option<CommitVerdict> {
    args.git = Some(step.parent.clone());
    let options = ReportOptions::new(args.policy());
    let compared = words::open(root, &TreeSource::Commit(step.commit.clone()), args, global)
        .and_then(|mut projects| sides(args, &mut projects, global))
        .and_then(|sides| compare_all(sides, args, global, options));

    // An early commit often has no stack yet.
    let change = compared
        .inspect_err(|it| log::debug!("commit {} is skipped: {it}", step.commit))
        .ok()?
        .change;
    let verdict = Verdict::of_command(&change.entries(), options.policy);
    change.has_effect().then(|| {
        let mask = Mask::of((!args.stack.show_secrets).then_some(&[]));
        let subject = mask.prose(&history::subject_of(root, &step.commit));
        CommitVerdict::new(step.commit.clone(), subject, &change, &verdict, options)
    })
}

/// Says why only the `found` number of commits is listed.
fn why_fewer(found: usize, searched: usize, root: &Path) -> String {
    let other = if found == 0 { "" } else { "other " };
    if searched == MAX_SEARCHED {
        format!("No {other}commit among the last {MAX_SEARCHED} changes a stack.")
    } else if history::is_shallow(root) {
        format!(
            "This shallow clone has only {} to compare. Run `git fetch --unshallow` to get more.",
            count(searched, "commit")
        )
    } else {
        format!("The history has no {other}commit that changes a stack, except its first one.")
    }
}
