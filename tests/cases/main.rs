//! Runs the cases in the directories next to this file. Each is a script that uses the program as a user
//! would, and exits with 0 if the answer is right. `lib.sh` and `mocks.py` have their functions.
//!
//! A case is named `KIND--variant`. Those with `--right` guard against going too far.

use std::path::Path;
use std::process::{Command, Stdio};
use std::{env, fs};

use crate::support::{files, read, root};

/// Returns the output of a case if it fails.
fn failure(case: &Path) -> Option<String> {
    let (home, library) = (tempfile::tempdir().unwrap(), root().join("tests/cases"));
    let (work, program) = (home.path().join("shop"), env!("CARGO_BIN_EXE_swarm-plan"));
    fs::create_dir(&work).unwrap();
    let is_python = case.extension().is_some_and(|it| it == "py");
    let mut command = Command::new(if is_python { "python3" } else { "bash" });
    command.arg(case).arg(program).current_dir(work).stdin(Stdio::null()).env_clear();
    command.env("PATH", env::var_os("PATH").unwrap()).env("HOME", home.path()).env("NO_COLOR", "1");
    command.env("LIB", &library).env("PYTHONPATH", &library).env("PYTHONDONTWRITEBYTECODE", "1");
    command
        .env("SWARM_PLAN", program)
        .env("DOCKER_HOST", format!("unix://{}/none.sock", home.path().display()));
    let done = command.output().unwrap();
    let output = String::from_utf8_lossy(&[done.stdout, done.stderr].concat()).into_owned();
    (!done.status.success()).then(|| format!("{}:\n{output}", case.display()))
}

fn run_set(set: &str) {
    let has_docker = Command::new("docker").arg("--version").output().is_ok();
    let mut cases = files(&format!("tests/cases/{set}"));
    cases.retain(|it| has_docker || !read(it).contains("docker_accepts"));
    assert!(!cases.is_empty());
    let failures: Vec<String> = cases.iter().filter_map(|it| failure(it)).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn commands_agree_on_the_outcome() {
    run_set("outcome");
}

#[test]
fn unknown_values_cause_no_guess_and_hide_no_fault() {
    run_set("unknown");
}

#[test]
fn stacks_are_checked_with_the_others_of_their_swarm() {
    run_set("swarms");
}

#[test]
fn hosts_lead_where_their_authors_think() {
    run_set("connections");
}

#[test]
fn warnings_and_fixes_fit_the_swarm_and_the_repository() {
    run_set("signal");
}
