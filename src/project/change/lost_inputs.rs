//! Finds the files, variables and commands that a deploy still needs, but that a change removes.
//!
//! A missing input has no findings of its own, so such a change would otherwise look harmless.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use memchr::memmem;
use swarm_plan_core::source::Files;
use swarm_plan_lint::analysis::gaps::{GapKind, Gaps};
use swarm_plan_lint::rules::framework::change::{LostInput, UnknownEnvFile};

use crate::change::documentation_edits::is_document;
use crate::change::earlier::EarlierProject;
use crate::change::indirect_inputs::required::{is_optional, is_required};
use crate::change::read;
use crate::deploy::report::StackReport;
use crate::deploy::{StackDeploy, full_path, relativize_path};
use crate::repository::discovery::{AbsentFile, DeployEvidence, Origin, Project};
use crate::repository::disk::revision::Revision;
use crate::repository::disk::{Checkout, ReadAhead};

fn display_path(path: &Path) -> String {
    relativize_path(path.to_owned()).display().to_string()
}

/// Whether a file of the repository at `root` is missing, and not left out of Git on purpose.
fn is_missing(checkout: &Checkout, root: &Path, path: &Path) -> bool {
    path.starts_with(root)
        && !path.starts_with(root.join("~"))
        && !checkout.has(path)
        && !checkout.is_ignored(path)
}

/// Returns the files that a stack needs, and that Git neither has nor ignores. No clone can deploy it.
///
/// For example, a commit adds a config with `file: ./nginx.conf`, but the user has forgotten `git add nginx.conf`.
pub(super) fn untracked_files(
    stack: &StackReport,
    checkout: &Checkout,
    root: &Path,
) -> Vec<LostInput> {
    let existing =
        stack.files.iter().filter(|it| it.starts_with(root) && checkout.size(it).is_ok());
    let (tracked, untracked): (Vec<_>, Vec<_>) = existing.partition(|file| {
        let links_to_tracked_file = || file.canonicalize().is_ok_and(|it| checkout.is_in_git(&it));
        checkout.is_in_git(file) || links_to_tracked_file()
    });

    // Assume that a stack on the disk without any tracked file is a local draft, so nothing was forgotten. One that was
    // found in Git's tree belongs to the commit in any case.
    let is_part_of_commit = !tracked.is_empty() || checkout.tree_of(root).is_some();
    if !is_part_of_commit {
        return Vec::new();
    }

    let forgotten = untracked.into_iter().filter(|it| !checkout.is_ignored(it));
    forgotten.map(|it| LostInput::Untracked(display_path(it))).collect()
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

/// Returns the commands of `today` that deploy a missing file, unless they already did so in the `base`.
pub(super) fn broken_commands(
    earlier: &EarlierProject,
    base: &Revision,
    today: &Project,
) -> Vec<BrokenCommand> {
    let mut commands: Vec<_> = today
        .absent
        .iter()
        .filter_map(|command| broken_command(command, earlier.project(), base, today))
        .collect();

    // Several targets or jobs can reach one command. It is listed once, and is certain if it is for any of them.
    commands.dedup_by(|later, first| {
        let is_same =
            later.script == first.script && later.line == first.line && later.file == first.file;
        if is_same && later.is_certain {
            first.is_certain = true;
        }
        is_same
    });
    commands
}

/// Describes the command that deploys an `absent` stack file, if the change removes that file or starts to name it.
/// `before` and `today` are the results of discovery in the `base` and in today's files.
///
/// For example, a commit renames `stack.yml`, and `deploy.sh` still has `-c stack.yml`. Returns `None` if the change is
/// not to blame, or if the file is expected to be absent.
fn broken_command(
    absent: &AbsentFile,
    before: &Project,
    base: &Revision,
    today: &Project,
) -> Option<BrokenCommand> {
    let old_stack_and_file = before.stacks.iter().enumerate().find_map(|(index, stack)| {
        let file = stack.files.iter().find(|it| absent.is(it))?;
        Some((index, file))
    });
    // The change is to blame in two cases: a stack of the base had the file, or the command has only now started to
    // need it, as with the typo `-c stacks.yml`. In the second case, there is no old stack to name.
    let (stack, file) = match old_stack_and_file {
        Some((index, file)) => (Some(before.label(index)), file.as_str()),
        None if is_newly_needed(absent, before, base, today) => (None, absent.path()),
        None => return None,
    };
    // A file that Git ignores, or that is outside the repository, is expected to be absent here.
    let current_files = base.later();
    if !is_missing(current_files, &today.root, &today.path(file)) {
        return None;
    }

    let change_removes_file = old_stack_and_file.is_some();
    // The command is only certain to fail if the file used to be there, and a script really needs it: `is_needed` means
    // that the command is run, and nothing generates the file. Even then, it might work if it names a copy on the
    // server, such as `/srv/shop/stack.yml`, or if the script is prepared for a missing file, as with
    // `[ -f stack.yml ]`.
    let is_relative = !absent.path().starts_with(['/', '~']);
    let script_fails_without_it =
        || is_required(file, &absent.script, &today.root, base, current_files);
    let is_certain =
        change_removes_file && absent.is_needed && is_relative && script_fails_without_it();

    // If Git sees a rename, the finding can name the new file.
    let renamed = base.staged().renamed().iter().find(|(_, old)| *old == file);
    Some(BrokenCommand {
        script: display_path(&today.path(&absent.script)),
        line: absent.line,
        file: display_path(&today.path(file)),
        new_name: renamed.map(|(new, _)| display_path(&today.path(new))),
        stack,
        is_certain,
        is_generated: absent.is_generated,
    })
}

/// Whether the change makes a script depend on a file that nothing provides, as with the typo `-c stacks.yml`.
fn is_newly_needed(
    absent: &AbsentFile,
    before: &Project,
    base: &Revision,
    today: &Project,
) -> bool {
    let was_already_absent = || before.absent.iter().any(|it| it.path() == absent.path());
    let may_exist_at_deploy_time = || {
        is_in_generated_directory(absent, base, today)
            || is_found_from_other_directory(absent, today)
    };
    absent.is_needed && !was_already_absent() && !may_exist_at_deploy_time()
}

/// Whether the same command finds its file when we follow another of its callers. We have then probably just guessed the
/// wrong working directory for this one.
fn is_found_from_other_directory(command: &AbsentFile, today: &Project) -> bool {
    let origin = Origin::Deployed { path: command.script.clone(), line: command.line };
    let mut files = today.stacks.iter().filter(|it| it.from == origin).flat_map(|it| &it.files);
    files.any(|file| file.contains('/') && Path::new(command.path()).ends_with(file))
}

/// Whether the script already used the directory of the file, although the repository lacks it. Some step must create it.
fn is_in_generated_directory(command: &AbsentFile, base: &Revision, today: &Project) -> bool {
    let Some((directory, _)) = command.path().rsplit_once('/') else { return false };
    if base.later().has(&today.path(directory)) {
        return false;
    }

    let script = read::bytes(base, &today.path(&command.script)).unwrap_or_default();
    let script = String::from_utf8_lossy(&script);
    let mut words = script.split([' ', '\t', '\n', '"', '\'', '=']);
    words.any(|word| Path::new(word.trim_start_matches("./")).starts_with(directory))
}

/// Adds the files that broken commands lack.
pub(super) fn add_broken_commands(gaps: &mut Gaps, commands: &[BrokenCommand]) {
    for BrokenCommand { script, line, file, stack, .. } in commands {
        let kind = if stack.is_some() { GapKind::RemovedFiles } else { GapKind::LostInputs };
        gaps.add(kind, [format!("{file} ({script}:{line})")]);
    }
}

/// Adds the inputs that the stack with this `label` loses.
pub fn add_lost_inputs(gaps: &mut Gaps, inputs: &[LostInput], label: &str) {
    for input in inputs {
        match input {
            LostInput::File(path) | LostInput::RequiredFile(path) => {
                gaps.add(GapKind::LostInputs, [path]);
            }
            LostInput::Untracked(path) => gaps.add(GapKind::UntrackedFiles, [path]),
            LostInput::Variable(name) => gaps.add(GapKind::LostInputs, [format!("${name}")]),
            LostInput::Command(script) => {
                gaps.add(GapKind::LostInputs, [format!("the deploy of {label} in {script}")]);
            }
        }
    }
}

/// A stack before or after the change.
#[derive(Clone, Copy)]
pub(super) struct ReportedVersion<'a> {
    pub deploy: &'a StackDeploy,
    pub report: &'a StackReport,
}

impl ReportedVersion<'_> {
    /// Returns the env files that the deploy loads, but that do not exist.
    fn absent_env_files(self, root: &Path) -> BTreeSet<PathBuf> {
        let method = &self.deploy.source.method;
        let of_compose = method.pipeline.iter().flat_map(|it| &it.absent_env_files);
        of_compose.chain(method.exported_absent_files()).map(|it| root.join(it)).collect()
    }

    /// Returns its absent env files that are not among the `known` ones of the `other` version.
    fn absent_env_files_except(
        self,
        known: &BTreeSet<PathBuf>,
        other: ReportedVersion,
    ) -> BTreeSet<PathBuf> {
        let mut files = &self.absent_env_files(&self.deploy.source.root) - known;
        // A `.env` outside Git moves together with the folder of its stack.
        if self.deploy.source.files != other.deploy.source.files {
            files.retain(|file| known.iter().all(|it| it.file_name() != file.file_name()));
        }
        files
    }

    /// Returns the files that the report lists as not checked.
    fn unchecked_files(self) -> BTreeSet<PathBuf> {
        let of_files = self.report.gaps.iter().filter(|(kind, _)| *kind == GapKind::Files);
        of_files.flat_map(|(_, gaps)| gaps).map(|it| full_path(Path::new(&it.name))).collect()
    }
}

/// Returns the inputs that the deploy of a stack had before the change and lacks today, as when a commit deletes the
/// `prod.env` that the script loads.
///
/// It looks for lost files, or else a lost deploy command, or else lost variables. Each kind of loss can cause the
/// next, so only the first is reported. `base` has the files before the change.
pub(super) fn find_lost_inputs(
    old: ReportedVersion,
    new: ReportedVersion,
    current_files: &ReadAhead,
    base: &dyn Files,
) -> Vec<LostInput> {
    // An example command in a README can leave out env files and variables.
    let is_only_documented =
        [old, new].iter().any(|it| it.deploy.source.evidence == DeployEvidence::Described);

    let files = lost_files(old, new, is_only_documented, current_files, base);
    if !files.is_empty() {
        return files;
    }

    if let Some(script) = script_that_stops_deploying(old.deploy, new.deploy) {
        return vec![LostInput::Command(display_path(&script))];
    }

    // A new wrapper such as `doppler run` might provide the variables that the script used to set.
    let has_unread_variables = |deploy: &StackDeploy| deploy.source.deploy_time_variables.others;
    let gains_unread_variables =
        has_unread_variables(new.deploy) && !has_unread_variables(old.deploy);
    if is_only_documented || gains_unread_variables {
        return Vec::new();
    }
    lost_variables(old, new)
}

/// Returns the script that deployed a stack before the change, if no script deploys the stack today.
fn script_that_stops_deploying(old: &StackDeploy, new: &StackDeploy) -> Option<PathBuf> {
    // Files that the user names with `-c` say nothing about what the script deploys.
    if new.options.is_unrelated_to_repository {
        return None;
    }
    let old_script = old.script()?;
    new.script().is_none().then(|| new.source.root.join(old_script))
}

/// Returns the files that the `new` deploy still refers to, and that are missing because of the change. An env file
/// without which the script certainly fails is a [`LostInput::RequiredFile`].
///
/// `is_only_documented` says that the deploy command is just an example in a document such as a README. `base` has the
/// files before the change.
fn lost_files(
    old: ReportedVersion,
    new: ReportedVersion,
    is_only_documented: bool,
    current_files: &ReadAhead,
    base: &dyn Files,
) -> Vec<LostInput> {
    let root = &new.deploy.source.root;
    let checkout = &current_files.checkout;
    let mut candidates = BTreeSet::new();

    // Start with the env files that the deploy loads, and that have only now become absent. They do not count for an
    // example in a README, which can name files that were never meant to exist.
    let newly_absent_env_files = if is_only_documented {
        BTreeSet::new()
    } else {
        let already_absent = old.absent_env_files(root);
        new.absent_env_files_except(&already_absent, old)
    };
    for file in &newly_absent_env_files {
        // Adding `[ -f .env ] && . ./.env` loses nothing if the base has no `.env` either.
        let is_absent_from_base = base.committed(file).is_empty();
        if is_absent_from_base && is_optional_for(new.deploy, file, checkout) {
            continue;
        }
        candidates.insert(file.clone());
    }

    // Files that the old stack needed, such as that of a config, and that are now listed under "Not checked".
    let newly_unchecked = &new.unchecked_files() - &old.unchecked_files();
    candidates.extend(newly_unchecked.intersection(&old.report.files).cloned());

    // Add a deleted deploy script that another file still calls, and deleted env files that the script still names.
    candidates.extend(removed_script_still_called(old.deploy, root, current_files));
    candidates.extend(removed_env_files_still_named(old.deploy, new.deploy, checkout));

    let describe = |file: &PathBuf| {
        if newly_absent_env_files.contains(file) && fails_without(file, new.deploy, base, checkout)
        {
            LostInput::RequiredFile(display_path(file))
        } else {
            LostInput::File(display_path(file))
        }
    };
    // A file that Git ignores, or that is outside the repository, is expected to be absent, so it is not lost.
    candidates.iter().filter(|file| is_missing(checkout, root, file)).map(describe).collect()
}

/// Whether a deploy can do without an absent env `file`, as with `[ -f .env ] && . ./.env`.
fn is_optional_for(deploy: &StackDeploy, file: &Path, checkout: &Checkout) -> bool {
    let method = &deploy.source.method;
    let is_file = |path: &String| deploy.source.root.join(path) == file;
    // Without `--env-file`, Compose reads `.env` only if that exists. A script that also loads it can still need it.
    let pipeline = method.pipeline.as_ref();
    let is_compose_default =
        pipeline.is_some_and(|it| !it.names_env_files && it.absent_env_files.iter().any(is_file));
    let is_also_loaded_by_script = method.exported_absent_files().any(is_file);
    if is_compose_default && !is_also_loaded_by_script {
        return true;
    }

    let name = file.file_name().unwrap_or_default().to_string_lossy();
    // Look for a test such as `[ -f .env ]` in the files that start the deploy, the one with its command, and those
    // that it sources. `run` identifies the script, CI job or Make target that starts the deploy, and begins with a
    // path.
    let callers = deploy.source.routes.iter().filter_map(|it| it.run.split(' ').next());
    let sourced_files = method.loaded_env_files.files.iter().map(|it| it.path.as_str());
    callers.chain(deploy.script()).chain(sourced_files).any(|script| {
        let text = read::bytes(checkout, &deploy.source.root.join(script)).unwrap_or_default();
        is_optional(&name, script, &String::from_utf8_lossy(&text))
    })
}

/// Returns the env files outside the repository that only one version of a deploy loads, if the stack has variables.
///
/// For example, the script stops loading a `.env` that is not in Git. That file might have set any variable.
pub(super) fn unknown_env_files(old: ReportedVersion, new: ReportedVersion) -> Vec<UnknownEnvFile> {
    // Without a script on both sides, we can't tell whether the deploy loads other files or we only know less about it.
    let both_have_scripts = old.deploy.script().is_some() && new.deploy.script().is_some();
    if new.report.variables.is_empty() || !both_have_scripts {
        return Vec::new();
    }

    let only_loaded_by = |version: ReportedVersion, other: ReportedVersion| {
        let mut loaded_by_other = other.absent_env_files(&new.deploy.source.root);
        loaded_by_other.extend(other.deploy.all_env_files().map(|it| full_path(it)));
        version.absent_env_files_except(&loaded_by_other, other)
    };

    let mut files = Vec::new();
    for file in only_loaded_by(new, old) {
        files.push(UnknownEnvFile { path: display_path(&file), is_loaded_now: true });
    }
    for file in only_loaded_by(old, new) {
        files.push(UnknownEnvFile { path: display_path(&file), is_loaded_now: false });
    }
    files
}

/// Returns the script of the `old` deploy if it is gone, but a file such as a CI workflow still names it.
fn removed_script_still_called(
    old: &StackDeploy,
    root: &Path,
    current_files: &ReadAhead,
) -> Option<PathBuf> {
    let checkout = &current_files.checkout;
    let script = root.join(old.script()?);
    if checkout.has(&script) {
        return None;
    }

    // A command in a document such as a README is only an example, and breaks no deploy.
    let is_still_called = current_files
        .paths()
        .iter()
        .any(|caller| !is_document(caller) && is_named_by(&script, caller, root, checkout));
    is_still_called.then_some(script)
}

/// Returns the env files of the `old` deploy that are gone, but that the script of the `new` deploy still names.
fn removed_env_files_still_named(
    old: &StackDeploy,
    new: &StackDeploy,
    checkout: &Checkout,
) -> Vec<PathBuf> {
    let Some(script) = new.script().map(|it| new.source.root.join(it)) else { return Vec::new() };
    let removed = old.all_env_files().map(|it| full_path(it)).filter(|it| !checkout.has(it));
    removed.filter(|file| is_named_by(file, &script, &new.source.root, checkout)).collect()
}

/// Whether the `base` has an env file without which the script of `deploy` certainly fails.
fn fails_without(file: &Path, deploy: &StackDeploy, base: &dyn Files, checkout: &Checkout) -> bool {
    let Some(script) = deploy.script() else { return false };
    let root = &deploy.source.root;

    !base.committed(file).is_empty()
        && is_named_by(file, &root.join(script), root, checkout)
        && is_required(&file.to_string_lossy().replace('\\', "/"), script, root, base, checkout)
}

/// Returns the variables of a stack that its `old` deploy set and its `new` one doesn't, as when a commit removes
/// `export TAG=1` from the script while the stack still uses `${TAG}`.
fn lost_variables(old: ReportedVersion, new: ReportedVersion) -> Vec<LostInput> {
    let method = &new.deploy.source.method;
    // The deploy may get variables from a source that we can't read, such as an `.env` outside Git. A wrapper such as
    // `doppler run`, which sets variables with unknown names, is left to `find_lost_inputs`.
    let has_unnamed_variables = false;
    let has_unreadable_source = method.absent_env_files().next().is_some()
        || method.loaded_env_files.sequence.has_unknown_source(has_unnamed_variables);

    let mut lost = Vec::new();
    for (name, is_set) in &new.report.variables {
        // A variable that the old script only read, as in `docker run --env URL="$URL"`, has probably come from the
        // unreadable source, and still does.
        if has_unreadable_source && old.deploy.source.method.read_variables.contains(name) {
            continue;
        }
        let was_set = old.report.variables.get(name) == Some(&true);
        // The deploy can also set it to a value that we don't know, as with `export TAG=$(cat VERSION)`.
        let is_set_at_deploy_time = new.deploy.source.deploy_time_variables.names.contains(name);
        if was_set && !is_set && !is_set_at_deploy_time {
            lost.push(LostInput::Variable(name.clone()));
        }
    }
    lost
}

/// Whether `script` names `file` by its path from `root`.
fn is_named_by(file: &Path, script: &Path, root: &Path, checkout: &Checkout) -> bool {
    let name = file.strip_prefix(root).unwrap_or(file).to_string_lossy();
    read::bytes(checkout, script).is_some_and(|text| names(&text, &name))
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
