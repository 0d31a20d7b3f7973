//! Asks Git about commits: where a branch starts, and why a revision is unknown.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::Arc;
use std::time::Duration;

use rustc_hash::FxHashSet;
use swarm_plan_core::source::decode_lossy;
use swarm_plan_core::value::day::Day;
use swarm_plan_core::value::shell;
use swarm_plan_lint::behavior::running_commit::CommitLabel;
use swarm_plan_lint::rules;

use crate::repository::disk::git::{answer, command, folder, is_in_index};
use crate::repository::disk::listing::TreeChanges;
use crate::repository::disk::{clock, git_process, read_regular};

/// The number of commits before a base that are listed to find those that touch a stack. CI jobs fetch as many.
pub const MAX_LOOK_BACK: usize = 120;

/// A commit, and what it changes.
pub struct CommitChanges {
    /// The full hashes of the commit and of its first parent.
    pub commit: String,
    pub parent: String,
    /// The first line of its message.
    pub subject: String,
    /// The day on which it was committed.
    pub day: Day,
    pub difference: Arc<TreeChanges>,
    /// The absolute paths of the changed files.
    paths: BTreeSet<PathBuf>,
}

impl CommitChanges {
    /// Whether the commit changes one of the files at these absolute paths.
    pub fn touches(&self, files: &BTreeSet<PathBuf>) -> bool {
        !self.paths.is_disjoint(files)
    }

    /// Whether the commit deletes a file, which might be the old name of one that it adds.
    pub(crate) fn may_rename(&self) -> bool {
        !self.difference.unpassed.is_empty()
    }
}

/// Returns the last [`MAX_LOOK_BACK`] commits of a branch up to `tip`, newest first, as far as the clone has their parents.
pub(crate) fn steps_to(root: &Path, tip: &str) -> Vec<CommitChanges> {
    steps_changing(root, tip, MAX_LOOK_BACK, &[]).unwrap_or_default()
}

/// Returns the last `most` commits up to `tip`, newest first, each with the files that it changes. It follows first
/// parents only, so a merge counts as one change. Returns `None` if Git fails.
///
/// With Git `pathspecs`, only the commits and the paths that match them are included.
pub(crate) fn steps_changing(
    root: &Path,
    tip: &str,
    most: usize,
    pathspecs: &[String],
) -> Option<Vec<CommitChanges>> {
    // Each commit is compared with its first parent. The `-c` and `--no-…` options keep the user's Git
    // configuration from changing the output.
    const LOG: &str = "-c log.diffMerges=separate -c log.showRoot=false -c log.follow=false log --first-parent -m --no-renames \
        --no-show-signature --ignore-submodules=none --raw --no-abbrev -z --format=%x00/commit//%ct%x20%H%x20%P%n%s";

    let most = format!("--max-count={most}");
    let args: Vec<_> = LOG
        .split(' ')
        .chain([&most, tip, "--"])
        .chain(pathspecs.iter().map(String::as_str))
        .collect();
    let log = answer(root, &args)?;
    let now = clock::now();

    // No path has two slashes in a row, and no subject has a zero byte, so this separator can't occur in either. The list
    // ends at a commit without a parent.
    let steps = log.split("\0/commit//").skip(1).map_while(|entry| {
        let (header, changes) = entry.split_once('\0')?;
        let (header, subject) = header.split_once('\n')?;
        let (seconds, hashes) = header.split_once(' ')?;
        // A commit can have any date, but it cannot have been deployed later than today.
        let time = seconds.parse().map_or(now, |it| now.min(Duration::from_secs(it)));
        let mut hashes = hashes.split_whitespace().map(str::to_owned);
        let difference = Arc::new(TreeChanges::parse(changes.trim_start_matches('\n'))?);
        let paths = difference.changed.iter().map(|it| root.join(it)).collect();
        let (commit, parent) = hashes.next().zip(hashes.next())?;
        let subject = subject.to_owned();
        Some(CommitChanges { commit, parent, subject, day: Day::at(time), difference, paths })
    });
    Some(steps.collect())
}

/// The commits among which a search looks.
#[derive(Clone, Copy)]
pub enum CommitRange<'a> {
    /// `HEAD` and its ancestors.
    Ancestors,
    /// The descendants of `HEAD`. The reflogs count too, because a job that runs again can move its branch back.
    Descendants,
    /// All that a local or remote branch or a tag has, and `HEAD` lacks.
    Unmerged,
    /// Like `Unmerged`, with the reflogs.
    BeyondHead,
    /// All that `HEAD` has, and this commit lacks.
    Since(&'a str),
    /// A commit and its first parents, so that a merge counts as one change.
    MainLineOf(&'a str),
}

/// The options of `git log` that print what [`label_of`] reads, whatever the user has configured.
const LOG_OF_LABELS: &str =
    "-c log.follow=false log --no-show-signature --format=%h%x20%cs%x20%ct%x20%H";

/// Returns a commit with its full hash.
fn label_of(line: &str) -> Option<(CommitLabel, &str)> {
    let [id, day, seconds, hash] = line.split(' ').collect::<Vec<_>>()[..] else { return None };
    let time = Duration::from_secs(seconds.parse().ok()?);
    Some((CommitLabel { id: id.to_owned(), day: day.to_owned(), time }, hash))
}

/// Returns up to `most` commits of a `range` that change one of the `files`, or any file if there are none, newest first.
/// Returns `None` if Git fails.
pub(crate) fn commits_changing(
    root: &Path,
    range: CommitRange,
    files: &[PathBuf],
    most: usize,
) -> Option<Vec<CommitLabel>> {
    // `^HEAD` leaves out `HEAD` and its ancestors. `--reflog` adds commits that no branch may have anymore.
    let command = match range {
        CommitRange::Ancestors => format!("{LOG_OF_LABELS} HEAD"),
        CommitRange::Descendants => {
            format!("{LOG_OF_LABELS} --ancestry-path --branches --remotes --tags --reflog ^HEAD")
        }
        CommitRange::Unmerged => format!("{LOG_OF_LABELS} --branches --remotes --tags ^HEAD"),
        CommitRange::BeyondHead => {
            format!("{LOG_OF_LABELS} --branches --remotes --tags --reflog ^HEAD")
        }
        CommitRange::Since(base) => format!("{LOG_OF_LABELS} HEAD ^{base}"),
        CommitRange::MainLineOf(tip) => format!("{LOG_OF_LABELS} --first-parent {tip}"),
    };
    let log = log_of_files(root, &command, &format!("--max-count={most}"), files)?;
    Some(log.lines().filter_map(label_of).map(|(commit, _)| commit).collect())
}

/// Returns the commits of the clone whose hashes start with one of these `prefixes`, each with its full hash.
pub(crate) fn commits_with_prefixes(
    root: &Path,
    prefixes: &BTreeSet<&str>,
) -> Option<Vec<(CommitLabel, String)>> {
    // A partial clone would ask its remote for each hash that it doesn't know.
    let command = format!("-c protocol.allow=never {LOG_OF_LABELS} --no-walk --ignore-missing");
    let names: Vec<_> = prefixes.iter().map(|it| format!("{it}^{{commit}}")).collect();
    let args = command.split(' ').chain(names.iter().map(String::as_str)).chain(["--"]);

    let log = answer(root, &args.collect::<Vec<_>>())?;
    let commits = log.lines().filter_map(label_of);
    let wanted = commits.filter(|(_, hash)| prefixes.iter().any(|it| hash.starts_with(it)));
    Some(wanted.map(|(commit, hash)| (commit, hash.to_owned())).collect())
}

/// Whether a local or remote branch, or a tag, contains a `commit`.
pub(crate) fn is_referenced(root: &Path, commit: &str) -> bool {
    let command =
        format!("for-each-ref --count=1 --contains {commit} refs/heads refs/remotes refs/tags");
    answer(root, &command.split(' ').collect::<Vec<_>>()).is_some_and(|it| !it.is_empty())
}

/// Returns the short hashes of the commits that `git stash` has made, which the reflogs list too.
pub(crate) fn stashed_commits(root: &Path) -> BTreeSet<String> {
    // The first parent is the commit that was checked out, and the others hold the index and the untracked files.
    let entries = answer(root, &["stash", "list", "--no-show-signature", "--format=%h %p"])
        .unwrap_or_default();
    let own =
        entries.lines().flat_map(|line| line.split(' ').take(1).chain(line.split(' ').skip(2)));
    own.map(str::to_owned).collect()
}

/// The lines that one commit removes from some files, and adds to them.
pub struct EditedLines {
    /// The short hash of the commit before the edit.
    pub parent: String,
    pub removed: Vec<String>,
    pub added: Vec<String>,
}

/// Returns the edits of some `files` in the last [`MAX_LOOK_BACK`] commits, newest first. A merge counts as one edit.
pub fn recent_edits(root: &Path, files: &[PathBuf]) -> Vec<EditedLines> {
    // With `--sparse`, the limit counts all commits, so that Git does not search a long history for further edits.
    const LOG: &str = "-c log.diffMerges=separate -c log.follow=false log --first-parent -m --sparse --patch --unified=0 \
        --no-renames --no-color --no-ext-diff --no-textconv --no-show-signature --format=%x00%p";

    let log =
        log_of_files(root, LOG, &format!("--max-count={MAX_LOOK_BACK}"), files).unwrap_or_default();
    let edits = log.split('\0').filter_map(|entry| {
        let (header, patch) = entry.split_once('\n')?;
        let parent = header.split_whitespace().next()?.to_owned();
        let lines = |sign: char| -> Vec<String> {
            patch.lines().filter_map(|it| it.strip_prefix(sign)).map(str::to_owned).collect()
        };
        Some(EditedLines { parent, removed: lines('-'), added: lines('+') })
    });
    edits.collect()
}

/// Returns the lines that the last edits of some `files` have added or removed, on any branch. They are as Git stores
/// them, so an encrypted file has none of its plain text. The result is empty if Git fails.
pub(crate) fn committed_lines(root: &Path, files: &[PathBuf]) -> FxHashSet<String> {
    const LOG: &str = "-c log.diffMerges=separate -c log.follow=false log HEAD --branches --remotes --tags -m --root \
        --patch --text --unified=0 --no-renames --no-color --no-ext-diff --no-textconv --no-show-signature --format=";

    let log =
        log_of_files(root, LOG, &format!("--max-count={MAX_LOOK_BACK}"), files).unwrap_or_default();
    let lines = log.lines().filter_map(|it| it.strip_prefix(['+', '-']));
    lines.map(|it| it.trim_end_matches('\r').to_owned()).collect()
}

/// Returns the text that `HEAD` has for a file, or `None` if Git doesn't track it. It is empty if the file is only staged.
pub fn committed_text(path: &Path) -> Option<String> {
    let path = path.canonicalize().ok()?;
    let object = format!("HEAD:./{}", path.file_name()?.to_string_lossy());
    let mut git = command(path.parent()?);
    let output = git_process::output(git.args(["cat-file", "blob", &object]));
    match output {
        Ok(output) if output.status.success() => Some(decode_lossy(&output.stdout)),
        _ => is_in_index(&path).then(String::new),
    }
}

/// Whether any commit up to `HEAD` has a `text` in one of the `files`. Returns `None` if Git fails.
pub(crate) fn ever_had(root: &Path, files: &[PathBuf], text: &str) -> Option<bool> {
    const LOG: &str =
        "-c log.follow=false log --no-show-signature --no-textconv --full-history -1 --format=%h";
    Some(!log_of_files(root, LOG, &format!("-S{text}"), files)?.is_empty())
}

/// Runs a Git `command`, whose words are separated by spaces, with one more `option` and for some `files`.
fn log_of_files(root: &Path, command: &str, option: &str, files: &[PathBuf]) -> Option<String> {
    let files: Vec<_> = files.iter().map(|it| it.to_string_lossy()).collect();
    let words = command.split(' ').chain([option, "--"]).chain(files.iter().map(AsRef::as_ref));
    answer(root, &words.collect::<Vec<_>>())
}

/// Returns `HEAD` with its full hash, or `None` if there is no commit, or Git fails.
pub(crate) fn head_commit(root: &Path) -> Option<(CommitLabel, String)> {
    let log = log_of_files(root, &format!("{LOG_OF_LABELS} HEAD"), "--max-count=1", &[])?;
    label_of(&log).map(|(commit, hash)| (commit, hash.to_owned()))
}

/// Returns the hash of the commit that a revision names, if there is one.
pub fn commit_of(root: &Path, name: &str) -> Option<String> {
    answer(
        root,
        &["rev-parse", "--verify", "--quiet", "--end-of-options", &format!("{name}^{{commit}}")],
    )
}

/// Returns the parents of the next commit: `HEAD`, and the commits that are being merged into it.
pub fn parents(root: &Path) -> Vec<String> {
    let listed = folder(root).and_then(|it| read_regular(&it.join("MERGE_HEAD")).ok());
    let listed = String::from_utf8(listed.unwrap_or_default()).unwrap_or_default();
    // Git runs the hook `pre-merge-commit` before it writes that file.
    let exported = std::env::vars_os()
        .filter_map(|(name, _)| Some(name.to_str()?.strip_prefix("GITHEAD_")?.to_owned()));

    let merged = listed.lines().map(str::to_owned).chain(exported);
    let merged: BTreeSet<_> = merged.filter_map(|it| commit_of(root, &it)).collect();
    ["HEAD".to_owned()].into_iter().chain(merged).collect()
}

/// Returns the parents of `HEAD`, also in a shallow clone.
pub fn parents_of_head(root: &Path) -> Vec<String> {
    let head = answer(root, &["cat-file", "commit", "HEAD"]).unwrap_or_default();
    let header = head.lines().take_while(|it| !it.is_empty());
    header.filter_map(|it| Some(it.strip_prefix("parent ")?.to_owned())).collect()
}

/// Splits a range such as `main...HEAD` or `main..` into its start and its end. A revision ends at `HEAD`.
pub fn split_range(name: &str) -> [&str; 2] {
    let Some((start, end)) = name.split_once("...").or_else(|| name.split_once("..")) else {
        return [name, "HEAD"];
    };
    [start, end].map(|it| if it.is_empty() { "HEAD" } else { it })
}

/// Returns the revision to compare the work tree with: `main` for both `main` and `main...feature`.
///
/// # Errors
///
/// If the end of the range is unknown or not checked out, because the work tree takes its place.
pub fn start_of_range<'a>(root: &Path, name: &'a str) -> Result<&'a str, String> {
    let [start, end] = split_range(name);
    if end == "HEAD" {
        return Ok(start);
    }

    let commit = commit_of(root, end).ok_or_else(|| why_unknown(root, end))?;
    if commit_of(root, "HEAD") == Some(commit) {
        return Ok(start);
    }

    Err(format!(
        "`check` reads the work tree, so check out `{end}` first, or run `swarm-plan diff {}`",
        shell::word(name)
    ))
}

/// Returns the number of commits that a revision has and the next commit lacks, if there are any.
pub fn commits_behind(root: &Path, name: &str) -> Option<usize> {
    let parents: Vec<_> = parents(root).iter().map(|it| format!("^{it}")).collect();
    let mut args = vec!["rev-list", "--count", "--end-of-options", name];
    args.extend(parents.iter().map(String::as_str).chain(["--"]));
    let count = answer(root, &args)?.parse().ok().filter(|it| *it > 0)?;
    // A shallow clone may only hide that the revision is an ancestor.
    (!merge_bases(root, name).ok()?.contains(&commit_of(root, name)?)).then_some(count)
}

/// Returns the branch that the user may mean by an unknown name.
pub fn similar_branch(root: &Path, name: &str) -> Option<String> {
    const DEFAULTS: [&str; 3] = ["main", "master", "trunk"];
    let branches =
        answer(root, &["for-each-ref", "--format=%(refname:short)", "refs/heads", "refs/remotes"])?;

    let is_default = |it: &str| DEFAULTS.contains(&it.trim_start_matches("origin/"));
    let defaults = branches.lines().filter(|it| is_default(name) && is_default(it));
    let default = defaults.min_by_key(|it| it.contains('/') != name.contains('/'));
    default.or_else(|| rules::near(name, branches.lines())).map(str::to_owned)
}

/// Returns the merge bases of the revision `name` and the commit that `git commit` would make next. During a merge,
/// that commit has further parents besides `HEAD`. The result is never empty.
///
/// # Errors
///
/// If [`start_of_range`] fails, the revision is unknown, or there is no merge base.
pub fn merge_bases(root: &Path, name: &str) -> Result<Vec<String>, String> {
    let name = start_of_range(root, name)?;
    let commit = commit_of(root, name).ok_or_else(|| why_unknown(root, name))?;
    let parents = parents(root);
    // `HEAD` stands for all that is committed already, which includes the branches that are being merged.
    if name == "HEAD" {
        return Ok(parents);
    }

    let commits: Vec<_> = [&commit].into_iter().chain(&parents).map(String::as_str).collect();
    if let Some(shared) = shared_commits(root, &commits) {
        return Ok(shared);
    }

    // A shallow clone hides the parents of `HEAD` from `git merge-base`, even if it has fetched them.
    if parents_of_head(root).contains(&commit) {
        return Ok(vec![commit]);
    }

    let start = format!("`{name}` and `HEAD` have no commit in common");
    Err(if is_shallow(root) {
        format!("{start} in this shallow clone; {UNSHALLOW}")
    } else {
        start
    })
}

/// Returns the last commits that the first of these shares with any other, if there are some.
pub fn shared_commits(root: &Path, commits: &[&str]) -> Option<Vec<String>> {
    let shared = answer(root, &[&["merge-base", "--all"], commits].concat())?;
    Some(shared.lines().map(str::to_owned).collect())
}

/// Returns whether Git can read the repository at `root`, and it has no commit yet.
pub fn is_unborn(root: &Path) -> bool {
    answer(root, &["rev-parse", "--git-dir"]).is_some() && commit_of(root, "HEAD").is_none()
}

const UNSHALLOW: &str = "run `git fetch --unshallow`";

/// Returns whether the clone lacks older commits.
pub fn is_shallow(root: &Path) -> bool {
    answer(root, &["rev-parse", "--is-shallow-repository"]).is_some_and(|it| it == "true")
}

/// Returns whether the clone fetches the files of other commits only when they are needed.
pub fn is_partial(root: &Path) -> bool {
    let settings = r"^(remote\..*\.promisor|extensions\.partialclone)$";
    answer(root, &["config", "--get-regexp", settings]).is_some()
}

/// Returns a message that says why Git cannot read a revision, and what helps.
pub fn why_unknown(root: &Path, name: &str) -> String {
    /// The length to which Git abbreviates a hash.
    const SHORT_HASH: usize = 7;

    let start = format!("git does not know the revision `{name}`");
    if let Some(message) = why_unusable(root, &start) {
        return message;
    }

    // The advice depends on the kind of name: `HEAD~3` and a hash need more history, and anything else is taken for a
    // branch.
    let is_relative = name.contains(['~', '^']);
    let is_hash = name.len() >= SHORT_HASH && name.bytes().all(|it| it.is_ascii_hexdigit());
    if commit_of(root, "HEAD").is_none() {
        format!("{start}, because the repository has no commit yet")
    } else if commit_of(root, &format!("refs/remotes/origin/{name}")).is_some() {
        format!("{start}; only `origin` has that branch, so use `origin/{name}`")
    } else if !is_shallow(root) {
        let similar = if is_relative { None } else { similar_branch(root, name) };
        start + &similar.map_or_default(|it| format!("; did you mean `{it}`?"))
    } else if is_relative || is_hash {
        format!("{start} in this shallow clone; {UNSHALLOW}")
    } else {
        // A shallow clone usually fetches only one branch, so the command must name the missing one.
        let branch = name.trim_start_matches("origin/");
        let refs = format!("{branch}:refs/remotes/origin/{branch}");
        let refs = shell::argument(&refs);
        format!(
            "{start} in this shallow clone; run `git fetch --unshallow origin {refs}`, and use `origin/{branch}`"
        )
    }
}

/// Returns a message if Git cannot use the repository at all, as when Git is not installed or another user owns it.
///
/// For a cause without a message of its own, the result is the `introduction`, followed by Git's reason.
pub fn why_unusable(root: &Path, introduction: &str) -> Option<String> {
    let mut probe = command(root);
    probe.args(["rev-parse", "--git-dir"]).env("LC_ALL", "C").stderr(Stdio::piped());
    let output = match git_process::output(&mut probe) {
        Ok(output) if output.status.success() => return None,
        Ok(output) => output,
        Err(error) => return Some(format!("cannot run git: {error}")),
    };

    let error = String::from_utf8_lossy(&output.stderr);
    if error.contains("safe.directory") {
        let root = root.to_string_lossy();
        let root = shell::word(&root);
        return Some(format!(
            "git refuses the repository, because another user owns it; if you trust it, run \
             `git config --global --add safe.directory {root}`"
        ));
    }

    let reason = error.lines().next().unwrap_or_default().trim_start_matches("fatal: ");
    Some(format!("{introduction}: {reason}"))
}
