//! `swarm-plan diff --last N`: compares each of the last commits that changed a stack with its first parent.
//!
//! A merged branch therefore counts as one change. Each commit is judged as of its date, so `postgres:latest` is
//! version 16 in a commit from December 2023. In contrast, `diff OLD NEW` shows what a deploy would do today.

use std::path::{Path, PathBuf};

use swarm_plan_project::change::history::stack_commits::{Candidate, StackCommits};
use swarm_plan_project::deploy::SharedFileSource;
use swarm_plan_project::remote::progress::TransientProgressBar;
use swarm_plan_project::repository::discovery::{StackDeclarations, root_of};
use swarm_plan_project::repository::disk::history::{self, CommitChanges};
use swarm_plan_project::repository::disk::revision::Revision;
use swarm_plan_project::repository::disk::{Checkout, Disk};

use crate::cli::args::GlobalArgs;
use crate::cli::choose;
use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::operands;
use crate::cli::diff::pair::OldSideSource;
use crate::cli::diff::run::compare_all;
use crate::cli::diff::sides::sides;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::project::{OpenProjects, SearchDepth};
use crate::cli::terminal::Terminal;
use crate::cli::verdicts::commits;
use crate::output::{CommitVerdict, ComparedChange, LastCommits, PlanFormat, ReportOptions};
use crate::review::mask::mask_of;

/// The most commits in a row that are compared without finding a change to a stack.
const MAX_FRUITLESS: usize = 100;

/// The label of the progress bar.
const COMPARING: &str = "comparing commits";

/// Compares one selected commit after another.
struct HistoryReview<'a> {
    root: PathBuf,
    args: Arguments,
    global: &'a GlobalArgs,
    search: StackCommits,
    /// What today's settings say about the stacks, which also applies to older commits.
    declarations: StackDeclarations,
    /// The tree that was compared last.
    previous: Checkout,
}

/// Runs `diff --last N`, which shows what `diff` would have said about each of the last `wanted` commits that changed a
/// stack.
///
/// It only reviews the past, so the command passes whatever the verdicts are.
pub(super) fn run(
    wanted: usize,
    mut args: Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let format = args.format;
    if !matches!(format, PlanFormat::Human | PlanFormat::Json) {
        return Err(Error::usage("`--last` supports only the formats `human` and `json`"));
    }

    let mut projects = OpenProjects::new(global)?;
    let root = root_of(&projects.current_dir, &Disk);
    let head = Revision::open(&root, "HEAD")
        .map_err(|it| Error::usage(format!("cannot run git: {it}")))?
        .ok_or_else(|| no_history(&root))?;
    // These are now the arguments for comparing each commit with its parent. `format` keeps the user's choice for the
    // final report.
    args.changed = true;
    args.format = PlanFormat::Human;

    let search = StackCommits::new(&root, head);
    let declarations = projects.declarations(&root);
    let mut review =
        HistoryReview { root, args, global, search, declarations, previous: Checkout::WorkTree };
    review.start_with_current_stacks(&mut projects)?;
    let report = review.last_commits(wanted);

    match format {
        PlanFormat::Json => report.write_json(terminal.out())?,
        _ => report.write_text(terminal.room(), terminal.text())?,
    }
    Ok(Outcome::Clean)
}

/// Returns the error for a directory whose `HEAD` cannot be opened, with Git's reason if it has one.
fn no_history(root: &Path) -> Error {
    const NEED: &str = "`--last` needs a Git repository with commits";
    Error::usage(history::why_unusable(root, NEED).unwrap_or_else(|| NEED.to_owned()))
}

impl HistoryReview<'_> {
    /// Tells the search of `diff --last` which files today's stacks read, so that it finds the commits that edit them.
    ///
    /// Fails where `diff HEAD` does, as for a mistyped `--env-file`. Any later error is then about one commit.
    fn start_with_current_stacks(&mut self, projects: &mut OpenProjects) -> Result<(), Error> {
        let deploys = choose::all(&self.args.sides, &self.args.stack, projects)?;
        let files: SharedFileSource = projects.texts.clone();
        for deploy in &deploys {
            self.search.follow(deploy, &files);
        }

        let is_named = !self.args.sides.is_empty()
            || !self.args.stack.files.is_empty()
            || self.args.stack.name.is_some();
        // A deploy command for which no stack was found only concerns a run that covers the whole repository.
        if !is_named && projects.current_dir == self.root {
            self.search.count_unfollowed_deploys(
                projects.project_containing(&self.root, SearchDepth::Whole)?,
            );
        }
        self.compare_with("HEAD", projects)?;
        Ok(())
    }

    /// Goes back in the history, comparing commits with their parents, until it has rows for `wanted` commits.
    ///
    /// Only commits that change a stack, or whose comparison fails, get a row. One that changes no stack is
    /// *fruitless*, and the search gives up after `MAX_FRUITLESS` of those in a row. Commits that only edit a deploy
    /// which we can't follow are counted as *unchecked*. If the search ends with too few rows, `shortfall` is the
    /// sentence that says why.
    fn last_commits(&mut self, wanted: usize) -> LastCommits {
        let bar = TransientProgressBar::new(COMPARING, wanted, self.global.quiet);
        let mut commits = Vec::new();
        let mut unchecked_commits = 0;
        let mut fruitless_in_a_row = 0;

        let shortfall = loop {
            if commits.len() == wanted {
                break None;
            }
            let step = match self.search.next() {
                Some(Candidate::ToCompare(step)) if fruitless_in_a_row == MAX_FRUITLESS => {
                    break Some(format!(
                        "The search stopped at {:.8}, after {MAX_FRUITLESS} commits in a row that changed no service.",
                        step.commit
                    ));
                }
                Some(Candidate::ToCompare(step)) => step,
                Some(Candidate::Unchecked) => {
                    unchecked_commits += 1;
                    continue;
                }
                Some(Candidate::Unlisted(tip)) => {
                    break Some(format!(
                        "Git cannot read the history from {tip:.8} back. In a partial clone, the remote must be reachable."
                    ));
                }
                None => break Some(end_of_history(commits.len() + unchecked_commits, &self.root)),
            };

            match self.compare_commit(&step) {
                Ok(change) if !commits::changes_a_stack(&change) => {
                    unchecked_commits += usize::from(commits::has_unchecked_edit(&change));
                    fruitless_in_a_row += 1;
                }
                compared => {
                    commits.push(self.row(step, compared));
                    fruitless_in_a_row = 0;
                }
            }
            bar.show(COMPARING, commits.len(), wanted);
        };
        LastCommits::new(commits, unchecked_commits, shortfall)
    }

    /// Compares a commit with its parent. Fails if one of them cannot be read.
    fn compare_commit(&mut self, step: &CommitChanges) -> Result<ComparedChange, Error> {
        log::debug!("comparing commit {:.8}", step.commit);
        let revision = self.search.open(&step.commit, &self.previous)?;
        let projects = operands::show(revision, &self.args, self.global)?;
        self.previous = projects.texts.checkout.clone();
        let mut projects = projects.described_by(self.declarations.clone()).muted();
        // Judge the commit as of its date. In December 2023, for example, `postgres:latest` was version 16.
        projects.deploy_day = Some(step.day);
        let compared = self.compare_with(&step.parent, &mut projects);

        // Discovery skips a file that Git cannot give, so that its stack would seem to be absent.
        if let Some(tree) = projects.texts.checkout.tree_of(&self.root)
            && let Some(path) = tree.lost.get()
        {
            return Err(Error::usage(tree.lacks(path).to_string()));
        }
        compared
    }

    /// Compares the stacks in `projects` with a revision, and lets the search follow what they have read there.
    ///
    /// A stack may have used other files or another script in the past. Following them lets the search find the
    /// older commits that edited those.
    fn compare_with(
        &mut self,
        revision: &str,
        projects: &mut OpenProjects,
    ) -> Result<ComparedChange, Error> {
        self.args.git = Some(revision.to_owned());
        // An early commit may not have the requested stacks yet, which counts as no change.
        let sides = match sides(&self.args, projects, self.global) {
            Err(Error::Usage(_)) if self.lacks_stacks(projects)? => {
                return Ok(ComparedChange::default());
            }
            sides => sides?,
        };

        for pair in &sides.pairs {
            if let OldSideSource::Revision { deploy: Some(old), files, .. } = &pair.old {
                let has_other_script =
                    pair.new.as_ref().is_some_and(|it| it.script() != old.script());
                // Otherwise, the old version has the inputs that the search already follows.
                if pair.is_touched() || has_other_script {
                    self.search.follow(old, files);
                }
            }
        }
        // Even an unchanged stack can have read its files through other links.
        let old_files = sides.pairs.iter().find_map(|pair| match &pair.old {
            OldSideSource::Revision { files, .. } => Some(files),
            _ => None,
        });
        if let Some(files) = old_files {
            self.search.follow_links(files);
        }

        let options = ReportOptions::new(self.args.policy());
        Ok(compare_all(sides, &self.args, self.global, options)?.change)
    }

    /// Whether a commit has none of the stacks that the user asks about, as is usual for an early one.
    fn lacks_stacks(&self, projects: &mut OpenProjects) -> Result<bool, Error> {
        projects.project_containing(&self.root, SearchDepth::Whole)?;
        match choose::all(&self.args.sides, &self.args.stack, projects) {
            Err(Error::Usage(_)) => Ok(true),
            chosen => Ok(chosen?.is_empty()),
        }
    }

    /// Returns the row of `diff --last` for one commit: the verdict on its change, or why it could not be compared.
    fn row(&self, step: CommitChanges, compared: Result<ComparedChange, Error>) -> CommitVerdict {
        // The subject and the error can contain secrets. The empty list gives a mask that is tied to no stack, and
        // `None` masks nothing.
        let mask = mask_of((!self.args.stack.show_secrets).then_some(&[]));
        let CommitChanges { commit, subject, .. } = step;
        let subject = mask.prose(&subject);
        match compared {
            Ok(change) => CommitVerdict::new(
                commit,
                subject,
                commits::assess(change, ReportOptions::new(self.args.policy())),
            ),
            // This kind of error carries no message.
            Err(Error::Told) => CommitVerdict::unread(
                commit,
                subject,
                "its settings or its inventory cannot be read",
            ),
            Err(error) => CommitVerdict::unread(commit, subject, &mask.prose(&error.to_string())),
        }
    }
}

/// Says why the search has `found` no more commits than this.
fn end_of_history(found: usize, root: &Path) -> String {
    let other = if found == 0 { "" } else { "other " };
    if history::is_shallow(root) {
        format!(
            "This shallow clone has no {other}commit that changes a stack. Run `git fetch --unshallow` to get more."
        )
    } else {
        format!("The history has no {other}commit that changes a stack, except its first one.")
    }
}
