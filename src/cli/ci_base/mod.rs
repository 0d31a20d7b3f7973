//! `swarm-plan ci-base`: chooses and fetches the commit that the action and the GitLab job compare with.
//!
//! It reads no file of the checkout, so it can have the variables of the job, which Git needs to fetch.
//!
//! `event` reads what started the job, and `JobClone::base` chooses the commit for that event.

pub(super) mod event;

use std::cell::RefCell;
use std::fs;
use std::path::PathBuf;

use clap::{Args, ValueEnum};
use swarm_plan_project::deploy;
use swarm_plan_project::repository::discovery::root_of;
use swarm_plan_project::repository::disk::{Disk, ask_git, history, run_git};

use crate::cli::ci_base::event::CiEvent;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::terminal::{self, Terminal};
use crate::cli::write;

/// The file among the reports of a job that says why there is no base.
pub(super) const WHY_NO_BASE: &str = "why-no-base.txt";

/// The file among the reports of a job that has the URL of the checked files, for the links of a comment.
pub(super) const FILES_URL: &str = "files-url.txt";

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// The system that runs the job
    system: System,
    /// The directory of `check --gate`, which gets the URL of the files, and the reason if there is no base
    #[arg(long, value_name = "DIRECTORY")]
    gate: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum System {
    Github,
    Gitlab,
}

/// Runs `ci-base`, the step of a CI job that chooses the commit to compare with, and fetches it if the clone lacks it.
/// Prints its hash, or nothing if there is none. Standard error says which commit that is.
///
/// With `--gate`, it leaves two notes in that directory for the later `check`: the URL for links to files, and why
/// there is no base.
pub(super) fn run(args: &Arguments, terminal: &mut Terminal) -> Result<Outcome, Error> {
    let event = match args.system {
        System::Github => CiEvent::of_github(),
        System::Gitlab => CiEvent::of_gitlab(),
    };
    let checkout = JobClone::at(root_of(&deploy::directory_of(None)?, &Disk));

    // GitHub's `pull_request_target` checks out the base branch, so the job would pass without seeing the change. It is
    // fine if the workflow has checked out the pull request itself, or a merge of it.
    let is_checked_out =
        |commit: &String| *commit == checkout.head || checkout.parents.contains(commit);
    if event.checks_out_target && !event.head.as_ref().is_some_and(is_checked_out) {
        return Err(Error::usage(
            "the pull request was not checked, because `pull_request_target` checks out the base branch; \
             use `on: pull_request`, or check out the head of the pull request",
        ));
    }

    if let (Some(directory), Some(url)) = (&args.gate, &event.blob_url) {
        fs::create_dir_all(directory)?;
        write::private(&directory.join(FILES_URL), &format!("{url}/{}", checkout.head))?;
    }

    match checkout.base(&event) {
        (Some(commit), description) => {
            terminal::complain(&format!("comparing with {commit:.8}, {description}"));
            writeln!(terminal.out(), "{commit}")?;
        }
        (None, description) => {
            let reason = checkout.failure.take().map_or_default(|it| format!(": {it}"));
            let message = format!("cannot find {description}{reason}");
            terminal::complain(&message);
            if let Some(directory) = &args.gate {
                fs::create_dir_all(directory)?;
                write::private(&directory.join(WHY_NO_BASE), &message)?;
            }
        }
    }
    Ok(Outcome::Clean)
}

/// A clone, which may be shallow.
struct JobClone {
    root: PathBuf,
    head: String,
    /// The parents of `head`, also those that the clone lacks.
    parents: Vec<String>,
    /// Git's reason for the last fetch that has failed.
    failure: RefCell<Option<String>>,
}

impl JobClone {
    fn at(root: PathBuf) -> Self {
        let head = history::commit_of(&root, "HEAD").unwrap_or_default();
        Self { parents: history::parents_of_head(&root), head, root, failure: RefCell::default() }
    }

    /// Returns the commit that the change of an event starts from, and describes it.
    ///
    /// A pull request is compared with its merge base, and a push to the default branch or a protected one with the
    /// commit before the push. Another branch is compared with the point where it left the default branch, so that
    /// all of its commits count. If the commit cannot be found, the description says what was looked for.
    fn base(&self, event: &CiEvent) -> (Option<String>, &'static str) {
        if let Some(target) = &event.target {
            return (self.shared_with(self.merge_target(event, target)), "the base of the merge");
        }

        // After a forced push, `event.before` is no ancestor of the head, but it is still what runs. `with_past`
        // fetches it if the clone lacks it.
        let before_push = || {
            (event.before.as_ref().and_then(|it| self.with_past(it)), "the commit before the push")
        };
        // Two kinds of event use the commit before the push without looking further. One is a push to the default
        // branch: if it creates that branch, `event.before` is `None`, and there is no base. The other moves the
        // default branch or a protected one from an earlier commit. A push that creates a protected branch is neither,
        // and goes on below like a push to a feature branch.
        let is_default = event.branch.is_some() && event.branch == event.default_branch;
        let is_long_lived = is_default || event.is_protected;
        let is_push_to_default = is_default && event.is_push;
        let moves_long_lived = is_long_lived && event.before.is_some();
        if is_push_to_default || moves_long_lived {
            return before_push();
        }

        // `fork` is the last commit shared with the default branch. On that branch, as in a scheduled job, it is the
        // head.
        let fork = if is_default { Some(self.head.clone()) } else { self.fork(event) };
        // The base is normally `fork`, with two exceptions. If the branch has the same files as `fork`, or if no shared
        // commit is found, that comparison could show nothing, so the commit before the push is used if there is one.
        // If there is none and the head is `fork` itself, as for a tag on the default branch, the head is its own base.
        if event.before.is_some() && fork.as_ref().is_none_or(|it| self.has_same_files_as(it)) {
            before_push()
        } else if fork.as_ref() == Some(&self.head) {
            (
                self.with_past(&self.head),
                "this commit itself: the default branch has it, so nothing is new",
            )
        } else {
            (fork, "the last commit shared with the default branch")
        }
    }

    /// Returns the commit that a pull request is merged into. A trial merge can have a newer tip of the target
    /// than the one `named` in the event.
    fn merge_target<'a>(&'a self, event: &CiEvent, named: &'a String) -> &'a String {
        let [tip, merged] = &self.parents[..] else { return named };
        let is_made_by_ci = event.commit.as_ref() == Some(&self.head)
            && event.head.as_ref().is_some_and(|it| *it != self.head);
        let is_trial_merge = is_made_by_ci || event.head.as_ref() == Some(merged);
        if is_trial_merge { tip } else { named }
    }

    /// Whether the checked-out commit has the same tree as `other`.
    fn has_same_files_as(&self, other: &str) -> bool {
        let tree =
            |commit: &str| ask_git(&self.root, &["rev-parse", &format!("{commit}^{{tree}}")]);
        tree(other) == tree(&self.head)
    }

    /// Returns the commit at which the checkout left the default branch.
    fn fork(&self, event: &CiEvent) -> Option<String> {
        let branch = event.default_branch.as_deref();
        let reference = branch.map_or("HEAD".to_owned(), |it| format!("refs/heads/{it}"));
        let tip = if self.fetch(&["origin", &reference]) {
            "FETCH_HEAD".to_owned()
        } else {
            format!("refs/remotes/origin/{}", branch.unwrap_or("HEAD"))
        };
        self.shared_with(&history::commit_of(&self.root, &tip)?)
    }

    /// Returns the merge base of the checked-out commit and another `commit`. CI clones are often shallow, so this
    /// fetches the history that is missing.
    fn shared_with(&self, commit: &String) -> Option<String> {
        let known = history::commit_of(&self.root, commit);
        if known.as_ref() == Some(&self.head) {
            return known;
        }
        // A parent of the checked-out commit is the merge base itself, so its recent history is enough.
        if self.parents.contains(commit) {
            return self.with_past(commit);
        }

        if history::is_shallow(&self.root) {
            self.fetch(&["--unshallow", "origin", commit, &self.head]);
        } else if known.is_none() {
            self.fetch(&["origin", commit]);
        }
        history::shared_commits(&self.root, &[commit, &self.head])?.into_iter().next()
    }

    /// Returns the hash of a commit. Fetches it if necessary, with the commits that show what could have been deployed.
    fn with_past(&self, commit: &str) -> Option<String> {
        let lacks = |name: &str| history::commit_of(&self.root, name).is_none();
        if history::is_shallow(&self.root) && lacks(&format!("{commit}~{}", history::MAX_LOOK_BACK))
        {
            self.fetch(&[&format!("--depth={}", history::MAX_LOOK_BACK + 1), "origin", commit]);
        } else if lacks(commit) {
            self.fetch(&["origin", commit]);
        }
        history::commit_of(&self.root, commit)
    }

    /// Runs `git fetch`, and returns whether it succeeds.
    fn fetch(&self, args: &[&str]) -> bool {
        let Err(reason) = run_git(&self.root, &[&["fetch", "--quiet", "--no-tags"], args].concat())
        else {
            return true;
        };
        self.failure.replace(Some(reason));
        false
    }
}
