//! Finds the inputs that a change takes from a deploy. What cannot be read has no findings, so such a change would
//! otherwise look harmless.

use std::collections::BTreeSet;
use std::path::Path;

use memchr::memmem;
use swarm_plan_core::source::Files;

use crate::analysis::not_checked::{Kind, NotChecked};
use crate::deploy::earlier::EarlierProject;
use crate::deploy::report::StackReport;
use crate::deploy::{StackDeploy, full_path, relative};
use crate::repository::disk::{Disk, ReadAhead, is_in_index};
use crate::repository::project::{AbsentFile, Origin, Project, deployed_by};

fn shown(path: &Path) -> String {
    relative(path.to_owned()).display().to_string()
}

/// Whether a file of the repository at `root` is missing, and not left out of Git on purpose.
fn is_missing(root: &Path, path: &Path) -> bool {
    path.starts_with(root)
        && !path.starts_with(root.join("~"))
        && !path.exists()
        && !Disk.is_ignored(path)
}

/// Returns the files that a stack needs, and that Git neither has nor ignores. No clone can deploy it.
pub(super) fn untracked_files(stack: &StackReport, root: &Path) -> NotChecked {
    let files = stack.files.iter().filter(|it| it.starts_with(root) && it.is_file());
    let (added, others): (Vec<_>, Vec<_>) =
        files.partition(|it| is_in_index(it) || it.canonicalize().is_ok_and(|it| is_in_index(&it)));
    let mut gaps = NotChecked::default();
    // If none of its files is tracked, the stack is not part of the commit.
    let others = others.into_iter().filter(|it| !added.is_empty() && !Disk.is_ignored(it));
    gaps.add(Kind::UntrackedFiles, others.map(|it| shown(it)));
    gaps
}

/// Returns the missing stack files that a command of `today` deploys, unless it did so in vain before.
pub(super) fn stack_files(earlier: &EarlierProject, today: &Project) -> NotChecked {
    let (mut gaps, before) = (NotChecked::default(), earlier.project());
    for command in &today.absent {
        let is_old = |it: &AbsentFile| it.path() == command.path();
        let removed = before.stacks.iter().flat_map(|it| &it.files).find(|it| command.is(it));
        let (kind, file) = match removed {
            Some(file) => (Kind::RemovedFiles, file.as_str()),
            None if command.is_needed && !before.absent.iter().any(is_old) => {
                (Kind::LostInputs, command.path())
            }
            None => continue,
        };
        let (file, script) = (today.path(file), shown(&today.path(&command.script)));
        let name = format!("{} ({script}:{})", shown(&file), command.line);
        gaps.add(kind, is_missing(&today.root, &file).then_some(name));
    }
    gaps
}

/// Returns the files, variables and commands that the deploy of a stack had, and lacks today. The stacks
/// were found in the `searched` files.
pub(super) fn inputs(
    (old, before): (&StackDeploy, &StackReport),
    (new, after): (&StackDeploy, &StackReport),
    searched: &ReadAhead,
) -> NotChecked {
    let root = &new.root;
    let absent = |it: &StackDeploy| -> BTreeSet<_> {
        let of_compose = it.method.pipeline.iter().flat_map(|it| &it.absent_env_files);
        of_compose.chain(&it.method.absent_env_files).map(|it| root.join(it)).collect()
    };
    let elsewhere = |it: &StackReport| -> BTreeSet<_> {
        let gaps = it.not_checked.iter().filter(|it| it.0 == Kind::Files).flat_map(|it| it.1);
        gaps.map(|it| full_path(Path::new(&it.name))).collect()
    };
    let mut files = &absent(new) - &absent(old);
    files.extend(&(&elsewhere(after) - &elsewhere(before)) & &before.files);
    // A caller can still name the script that is gone, and the script its env file.
    let is_named = |path: &Path, by: &Path| {
        let name = path.strip_prefix(root).unwrap_or(path).to_string_lossy();
        Disk.read(by).is_ok_and(|text| names(&text, &name))
    };
    let script = old.script().map(|it| root.join(it)).filter(|it| !it.exists());
    files.extend(
        script.filter(|it| searched.paths().iter().any(|by| !is_document(by) && is_named(it, by))),
    );
    let env_files = old.all_env_files().map(|it| full_path(it)).filter(|it| !it.exists());
    files
        .extend(env_files.filter(|it| new.script().is_some_and(|by| is_named(it, &root.join(by)))));
    files.retain(|it| is_missing(root, it));

    let mut gaps = NotChecked::default();
    gaps.add(Kind::LostInputs, files.iter().map(|it| shown(it)));
    if let Some(script) = old.script().filter(|_| new.script().is_none()) {
        let script = shown(&root.join(script));
        gaps.add(Kind::LostInputs, [format!("the deploy of {} in {script}", before.label)]);
    } else if files.is_empty() {
        let unset = after.variables.iter().filter(|it| !*it.1);
        let lost = unset.filter(|it| before.variables.get(it.0) == Some(&true));
        gaps.add(Kind::LostInputs, lost.map(|it| format!("${}", it.0)));
    }
    gaps
}

/// Whether the commands in a file are only examples.
fn is_document(path: &Path) -> bool {
    deployed_by(&Origin::Deployed { path: path.display().to_string(), line: 1 }).is_none()
}

/// Whether a script has a path as a word of its own, outside a comment.
fn names(script: &[u8], path: &str) -> bool {
    let is_in_path = |it: &u8| it.is_ascii_alphanumeric() || b"./-_".contains(it);
    memmem::find_iter(script, path).any(|at| {
        let before = script[..at].rsplit(|it| *it == b'\n').next().unwrap_or_default();
        !before.contains(&b'#')
            && !before.strip_suffix(b"./").unwrap_or(before).last().is_some_and(is_in_path)
            && !script.get(at + path.len()).is_some_and(is_in_path)
    })
}
