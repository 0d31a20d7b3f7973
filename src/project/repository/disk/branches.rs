//! Finds what unmerged branches do to the stack files. The number of Git processes doesn't depend on that of the branches.

use std::collections::BTreeMap;
use std::path::Path;

use swarm_plan_core::source::decode_lossy;

use crate::repository::disk::git::{answer, command};
use crate::repository::disk::git_process;
use crate::repository::disk::objects::GitObjects;

/// The most branches in one command line, whose length Windows limits.
const BRANCHES_PER_COMMAND: usize = 500;

/// The files that can be stacks even if only a branch has them, including templates such as `stack.yml.j2`.
const YAML_FILES: [&str; 2] = [":(top,icase)*.yml*", ":(top,icase)*.yaml*"];

/// The two versions of a file that a branch adds or edits.
pub struct BranchEdit {
    /// The short name of the branch, such as `origin/rotate-key`.
    pub branch: String,
    /// The text where the branch leaves `HEAD`. It is empty for a new file.
    pub old: String,
    pub new: String,
}

/// The hashes of the two versions of a file, and of the commit that has the new one.
struct EditedBlob {
    tip: String,
    old: String,
    new: String,
}

/// Returns the edits of YAML files and of `stack_files` in the local and remote branches that `HEAD` has not merged, and
/// that have a commit after `since`, in seconds since 1970. The result is empty outside a repository.
pub fn recent_edits(root: &Path, stack_files: &[&str], since: u64) -> Vec<BranchEdit> {
    let branches = unmerged_branches(root, since);
    if branches.is_empty() {
        return Vec::new();
    }

    let tips: Vec<&str> = branches.keys().map(String::as_str).collect();
    let pairs: String =
        tips.chunks(BRANCHES_PER_COMMAND).map(|it| with_merge_bases(root, it)).collect();

    let mut objects = GitObjects::new(root);
    let text = |hash: &str| objects.read(hash).map_or_default(|it| decode_lossy(&it.content));
    let edits = edited_blobs(root, &pairs, stack_files).into_iter().filter_map(|blob| {
        let branch = branches.get(&blob.tip)?.clone();
        Some(BranchEdit { branch, old: text(&blob.old), new: text(&blob.new) })
    });
    let edits = edits.collect();
    objects.stop();
    edits
}

/// Returns the name of each recent branch by the hash of its last commit. A local name wins over a remote one.
fn unmerged_branches(root: &Path, since: u64) -> BTreeMap<String, String> {
    const FORMAT: &str =
        "--format=%(committerdate:unix) %(objectname) %(refname:lstrip=2) %(symref)";
    let arguments = ["for-each-ref", "--no-merged=HEAD", FORMAT, "refs/heads", "refs/remotes"];

    let mut branches = BTreeMap::new();
    for line in answer(root, &arguments).unwrap_or_default().lines() {
        // An alias such as `origin/HEAD` has a fourth word.
        if let [time, tip, name] = line.split_whitespace().collect::<Vec<_>>()[..]
            && time.parse().is_ok_and(|it: u64| it >= since)
        {
            branches.entry(tip.to_owned()).or_insert_with(|| name.to_owned());
        }
    }
    branches
}

/// Returns a line for each of the `tips`, with its hash and that of the commit where it leaves `HEAD`. If a shallow
/// clone lacks that commit, `HEAD` stands in for it.
fn with_merge_bases(root: &Path, tips: &[&str]) -> String {
    let ranges: Vec<String> = tips.iter().map(|it| format!("HEAD...{it}")).collect();
    let arguments: Vec<&str> =
        ["rev-parse"].into_iter().chain(ranges.iter().map(String::as_str)).collect();
    let listed = answer(root, &arguments).unwrap_or_default();

    // For each range, Git prints the tip, then `HEAD`, and then each merge base after a `^`.
    let mut lines = listed.lines().peekable();
    let mut pairs = String::new();
    while let Some((tip, head)) = lines.next().zip(lines.next()) {
        let mut base = head;
        while let Some(line) = lines.next_if(|it| it.starts_with('^')) {
            base = line.trim_start_matches('^');
        }
        pairs.extend([tip, " ", base, "\n"]);
    }
    pairs
}

/// Returns the old and the new blob of each YAML file, and of each of the `stack_files`, that some branches add, modify
/// or rename. `pairs` has a line for each branch, with the hashes of its tip and of its merge base.
fn edited_blobs(root: &Path, pairs: &str, stack_files: &[&str]) -> Vec<EditedBlob> {
    // Git refuses a path outside the repository.
    let inside =
        stack_files.iter().filter(|it| !it.starts_with("..") && Path::new(it).is_relative());
    let mut git = command(root);
    git.args([
        "diff-tree",
        "--stdin",
        "-r",
        "--raw",
        "--no-abbrev",
        "--find-renames",
        "--diff-filter=AMR",
        "--",
    ]);
    git.args(YAML_FILES).args(inside.map(|it| format!(":(literal){it}")));
    let listed = git_process::output_for(git, pairs).map_or_default(|it| decode_lossy(&it.stdout));

    // The hash of a tip is followed by lines such as `:100644 100644 OLD NEW M`, each with its path.
    let mut blobs = Vec::new();
    let mut tip = "";
    for line in listed.lines() {
        match line.split(' ').collect::<Vec<_>>()[..] {
            [hash] => tip = hash,
            [_, _, old, new, ..] => {
                blobs.push(EditedBlob { tip: tip.into(), old: old.into(), new: new.into() });
            }
            _ => {}
        }
    }
    blobs
}
