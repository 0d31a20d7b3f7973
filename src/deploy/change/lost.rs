//! Finds the inputs that a change takes from a deploy. What cannot be read has no findings, so such a change would
//! otherwise look harmless.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use memchr::memmem;
use swarm_plan_core::source::Files;

use crate::analysis::not_checked::{Kind, NotChecked};
use crate::deploy::change::prose::is_document;
use crate::deploy::earlier::EarlierProject;
use crate::deploy::reach::required::is_required;
use crate::deploy::report::StackReport;
use crate::deploy::{StackDeploy, full_path, relative};
use crate::repository::discovery::{AbsentFile, Evidence, Project};
use crate::repository::disk::revision::Revision;
use crate::repository::disk::{Checkout, ReadAhead};
use crate::rules::framework::change::LostInput;

fn shown(path: &Path) -> String {
    relative(path.to_owned()).display().to_string()
}

/// Whether a file of the repository at `root` is missing, and not left out of Git on purpose.
fn is_missing(checkout: &Checkout, root: &Path, path: &Path) -> bool {
    path.starts_with(root)
        && !path.starts_with(root.join("~"))
        && !checkout.has(path)
        && !checkout.is_ignored(path)
}

/// Returns the files that a stack needs, and that Git neither has nor ignores. No clone can deploy it.
pub(super) fn untracked_files(
    stack: &StackReport,
    checkout: &Checkout,
    root: &Path,
) -> Vec<LostInput> {
    let files = stack.files.iter().filter(|it| it.starts_with(root) && checkout.size(it).is_ok());
    let (added, others): (Vec<_>, Vec<_>) = files.partition(|it| {
        checkout.is_in_git(it) || it.canonicalize().is_ok_and(|it| checkout.is_in_git(&it))
    });
    // A stack without a tracked file is part of the commit only if it was found there.
    let is_part = !added.is_empty() || checkout.tree_of(root).is_some();
    let others = others.into_iter().filter(|it| is_part && !checkout.is_ignored(it));
    others.map(|it| LostInput::Untracked(shown(it))).collect()
}

/// A command that deploys a missing file. Paths are as the user sees them.
pub(super) struct BrokenCommand {
    pub script: String,
    /// Starts at 1.
    pub line: usize,
    pub file: String,
    /// The path of the file, if the change renames it.
    pub new_name: Option<String>,
    /// The label of the stack that had the file; `None` if the change edits the command instead.
    pub stack: Option<String>,
    /// Whether the change removes the file, and the command certainly fails without it.
    pub is_certain: bool,
    /// Whether the script writes the file first, so that the command can still work.
    pub is_generated: bool,
}

/// Returns the commands of `today` that deploy a missing file, unless they did so in vain before.
pub(super) fn broken_commands(
    earlier: &EarlierProject,
    base: &Revision,
    today: &Project,
) -> Vec<BrokenCommand> {
    let before = earlier.project();
    let broken = |command: &AbsentFile| {
        let is_old = |it: &AbsentFile| it.path() == command.path();
        let mut stacks = before.stacks.iter().enumerate();
        let removed =
            stacks.find_map(|(at, it)| Some((at, it.files.iter().find(|it| command.is(it))?)));
        let (stack, file) = match removed {
            Some((at, file)) => (Some(before.label(at)), file.as_str()),
            None if command.is_needed
                && !before.absent.iter().any(is_old)
                && !is_in_generated_directory(command, base, today) =>
            {
                (None, command.path())
            }
            None => return None,
        };
        let renamed = || base.staged().renamed.iter().find(|(_, old)| *old == file);
        is_missing(base.later(), &today.root, &today.path(file)).then(|| BrokenCommand {
            script: shown(&today.path(&command.script)),
            line: command.line,
            file: shown(&today.path(file)),
            is_generated: command.is_generated,
            new_name: renamed().map(|(new, _)| shown(&today.path(new))),
            is_certain: stack.is_some()
                && command.is_needed
                && !command.path().starts_with(['/', '~'])
                && is_required(file, &command.script, &today.root, base, base.later()),
            stack,
        })
    };

    // Several targets or jobs can reach one command.
    let mut commands: Vec<_> = today.absent.iter().filter_map(broken).collect();
    commands.dedup_by(|later, first| {
        let is_same =
            later.script == first.script && later.line == first.line && later.file == first.file;
        first.is_certain |= is_same && later.is_certain;
        is_same
    });
    commands
}

/// Whether the script already used the directory of the file, although the repository lacks it. Some step must create it.
fn is_in_generated_directory(command: &AbsentFile, base: &Revision, today: &Project) -> bool {
    let Some((directory, _)) = command.path().rsplit_once('/') else { return false };
    if base.later().has(&today.path(directory)) {
        return false;
    }

    let script = base.read(&today.path(&command.script)).unwrap_or_default();
    let script = String::from_utf8_lossy(&script);
    let mut words = script.split([' ', '\t', '\n', '"', '\'', '=']);
    words.any(|word| Path::new(word.trim_start_matches("./")).starts_with(directory))
}

impl NotChecked {
    /// Adds the files that broken commands lack.
    pub(super) fn add_commands(&mut self, commands: &[BrokenCommand]) {
        for BrokenCommand { script, line, file, stack, .. } in commands {
            let kind = if stack.is_some() { Kind::RemovedFiles } else { Kind::LostInputs };
            self.add(kind, [format!("{file} ({script}:{line})")]);
        }
    }

    /// Adds the inputs that the stack with this `label` loses.
    pub(crate) fn add_lost(&mut self, inputs: &[LostInput], label: &str) {
        for input in inputs {
            match input {
                LostInput::File(path) | LostInput::RequiredFile(path) => {
                    self.add(Kind::LostInputs, [path]);
                }
                LostInput::Untracked(path) => self.add(Kind::UntrackedFiles, [path]),
                LostInput::Variable(name) => self.add(Kind::LostInputs, [format!("${name}")]),
                LostInput::Command(script) => {
                    self.add(Kind::LostInputs, [format!("the deploy of {label} in {script}")]);
                }
            }
        }
    }
}

/// Returns the files, variables and commands that the deploy of a stack had, and lacks today. The stacks
/// were found in the `searched` files, and `base` has those before the change.
pub(super) fn inputs(
    (old, before): (&StackDeploy, &StackReport),
    (new, after): (&StackDeploy, &StackReport),
    searched: &ReadAhead,
    base: &dyn Files,
) -> Vec<LostInput> {
    let root = &new.root;
    let checkout = &searched.checkout;
    let absent = |it: &StackDeploy| -> BTreeSet<_> {
        let of_compose = it.method.pipeline.iter().flat_map(|it| &it.absent_env_files);
        of_compose.chain(&it.method.absent_env_files).map(|it| root.join(it)).collect()
    };
    let elsewhere = |it: &StackReport| -> BTreeSet<_> {
        let gaps = it.not_checked.iter().filter(|it| it.0 == Kind::Files).flat_map(|it| it.1);
        gaps.map(|it| full_path(Path::new(&it.name))).collect()
    };
    // A document shows one way to deploy, and need not show all of it.
    let is_described = [old, new].iter().any(|it| it.evidence == Evidence::Described);
    let unloaded = if is_described { BTreeSet::new() } else { &absent(new) - &absent(old) };

    let mut files = unloaded.clone();
    files.extend(&(&elsewhere(after) - &elsewhere(before)) & &before.files);
    // A caller can still name the script that is gone, and the script its env file.
    let is_named = |path: &Path, by: &Path| {
        let name = path.strip_prefix(root).unwrap_or(path).to_string_lossy();
        checkout.read(by).is_ok_and(|text| names(&text, &name))
    };
    let script = old.script().map(|it| root.join(it)).filter(|it| !checkout.has(it));
    files.extend(
        script.filter(|it| searched.paths().iter().any(|by| !is_document(by) && is_named(it, by))),
    );
    let env_files = old.all_env_files().map(|it| full_path(it)).filter(|it| !checkout.has(it));
    files
        .extend(env_files.filter(|it| new.script().is_some_and(|by| is_named(it, &root.join(by)))));
    files.retain(|it| is_missing(checkout, root, it));

    // Each of these is the cause of those after it.
    if !files.is_empty() {
        let lost = |file: &PathBuf| {
            let is_certain = unloaded.contains(file)
                && !base.committed(file).is_empty()
                && new.script().is_some_and(|script| {
                    is_named(file, &root.join(script))
                        && is_required(
                            &file.to_string_lossy().replace('\\', "/"),
                            script,
                            root,
                            base,
                            checkout,
                        )
                });
            if is_certain {
                LostInput::RequiredFile(shown(file))
            } else {
                LostInput::File(shown(file))
            }
        };
        files.iter().map(lost).collect()
    } else if let (Some(script), None) = (old.script(), new.script()) {
        vec![LostInput::Command(shown(&root.join(script)))]
    } else if is_described || new.given.others && !old.given.others {
        Vec::new()
    } else {
        let unset = after.variables.iter().filter(|(_, is_set)| !**is_set).map(|(name, _)| name);
        unset
            .filter(|it| before.variables.get(*it) == Some(&true) && !new.given.names.contains(*it))
            .cloned()
            .map(LostInput::Variable)
            .collect()
    }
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
