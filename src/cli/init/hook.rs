//! `swarm-plan init --hook`: installs Git's `pre-commit` hook, or says what to add where something else owns it.

use std::io::Write;
use std::path::{Path, PathBuf};

use swarm_plan_core::value::shell::{argument, is_shell};
use swarm_plan_project::deploy::relativize_path;
use swarm_plan_project::repository::disk::hook::{CommitHook, HookFolder, PathEntry};

use crate::cli::error::{Error, path_for_display};
use crate::cli::init::hook_manager::HookManager;
use crate::cli::init::hook_script::{COMMAND, runs_check};
use crate::cli::outcome::Outcome;

/// Runs `init --hook`, which installs Git's `pre-commit` hook in the repository around `directory`.
///
/// If it cannot safely write the hook, as when a tool such as Husky manages it, it prints the manual steps instead. The
/// outcome is only `Clean` if it writes the hook, or finds an active one that seems to run swarm-plan.
pub(super) fn install(directory: &Path, out: &mut dyn Write) -> Result<Outcome, Error> {
    let refusal = |reason: &str| Error::usage(format!("cannot install the hook: {reason}"));
    let hook = CommitHook::locate(directory).map_err(|reason| refusal(&reason))?;
    let manager = HookManager::of(&hook);
    // A hook that cannot find swarm-plan would block every commit. It must be on `PATH`, unless the hook manager finds
    // it in `node_modules/.bin`.
    let is_found_by_manager = manager.as_ref().is_some_and(|it| it.finds_npm_programs)
        && hook.has_npm_program("swarm-plan");
    if !is_found_by_manager && let Some(reason) = why_hook_misses_program() {
        return Err(refusal(reason));
    }

    let path = shown(hook.path.clone());
    let existing = hook.text();
    // Either the hook runs swarm-plan itself, or it starts a manager whose configuration needs no addition for that.
    let is_installed = existing.as_deref().is_some_and(runs_check)
        || manager.as_ref().is_some_and(|it| it.is_installed && it.addition.is_none());
    if is_installed && hook.is_active() {
        writeln!(out, "kept {path}, which already runs swarm-plan")?;
        return Ok(Outcome::Clean);
    }

    let (reason, steps) = match (manager, existing, hook.folder) {
        (Some(manager), ..) => {
            (format!("this repository uses {}", manager.name), manager_steps(&manager, &hook))
        }
        (None, _, HookFolder::Unusable) => (
            format!("Git looks for it at {path}, where no file can be"),
            "Remove the setting that `git config --show-origin core.hooksPath` shows, and run this command again."
                .to_owned(),
        ),
        (None, Some(text), _) => (format!("{path} exists"), steps_for_existing(&text, &hook)),
        (None, None, HookFolder::Tracked) => {
            ("the folder of the hooks is committed".to_owned(), steps_for_new(&path))
        }
        (None, None, HookFolder::Outside) => (
            "the folder of the hooks is outside this repository, and others might use it too".to_owned(),
            steps_for_new(&path),
        ),
        (None, None, HookFolder::Private) => {
            let failure = |source| Error::Create { path: hook.path.clone(), source };
            hook.create(&script()).map_err(failure)?;
            writeln!(out, "wrote {path}\nGit will now reject a commit that adds an error to a stack.")?;
            return Ok(Outcome::Clean);
        }
    };
    writeln!(out, "The hook was not installed, because {reason}.\n{steps}")?;
    Ok(Outcome::Findings)
}

/// Returns the reason and the remedy if a later commit would not find swarm-plan on `PATH`.
fn why_hook_misses_program() -> Option<&'static str> {
    match PathEntry::of("swarm-plan") {
        Some(PathEntry::Lasting) => None,
        Some(PathEntry::PythonEnvironment) => Some(
            "only `uvx` or a Python environment puts `swarm-plan` on PATH, so the hook would block every commit \
             outside it; install its package with `uv tool install` or `pipx install`",
        ),
        Some(PathEntry::Npm) | None => Some(
            "`swarm-plan` is not on PATH, so the hook would block every commit; add its directory to PATH, \
             or install it globally if you run it with npx",
        ),
    }
}

fn script() -> String {
    format!("#!/bin/sh\nexec {COMMAND}\n")
}

fn shown(path: PathBuf) -> String {
    path_for_display(&relativize_path(path))
}

fn manager_steps(manager: &HookManager, hook: &CommitHook) -> String {
    let file = shown(hook.root.join(&manager.file));
    let edit = match &manager.addition {
        Some(addition) => format!("Add this to {file}{}:\n\n{}\n", addition.place, addition.lines),
        None => format!("{file} already has swarm-plan."),
    };
    let directory = shown(hook.root.clone());
    let place =
        if matches!(&*directory, "" | ".") { String::new() } else { format!(" in {directory}") };
    let caveat = manager.caveat.map_or_default(|it| format!(" {it}"));
    format!("{edit}\nThen run `{}`{place}.{caveat}", manager.install_command)
}

fn steps_for_new(path: &str) -> String {
    let folder = Path::new(path).parent().filter(|it| !it.as_os_str().is_empty() && !it.is_dir());
    let preparation =
        folder.map_or_default(|it| format!("Run `mkdir -p {}`. ", argument(&it.to_string_lossy())));
    format!("{preparation}Add this to the new file {path}:\n\n{}\n{}", script(), activation(path))
}

/// Tells the user how to make an existing `pre-commit` hook with this `text` run swarm-plan. In a shell script, the new
/// line goes first, because a hook often ends with `exec` or `exit`.
fn steps_for_existing(text: &str, hook: &CommitHook) -> String {
    let path = shown(hook.path.clone());
    let interpreter = text.lines().next().and_then(|it| it.strip_prefix("#!"));
    let edit = match interpreter {
        _ if runs_check(text) => {
            "It has swarm-plan, but Git ignores a hook that is not executable.".to_owned()
        }
        Some(line) if line.split(['/', ' ', '\t']).any(is_shell) => {
            format!("Add this to {path}, below its first line:\n\n{COMMAND} || exit\n")
        }
        // Git gives a script without `#!` to `sh`.
        None if !text.is_empty() => {
            format!("Add this at the top of {path}:\n\n{COMMAND} || exit\n")
        }
        _ => format!("Make {path} run this command, and fail if the command does:\n\n{COMMAND}\n"),
    };
    if hook.is_active() {
        edit.trim_end().to_owned()
    } else {
        format!("{edit}\n{}", activation(&path))
    }
}

fn activation(path: &str) -> String {
    format!("Then run `chmod +x {}`.", argument(path))
}
