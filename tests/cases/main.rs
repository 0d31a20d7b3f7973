//! Runs each case in the directories next to this file as a test. `README.md` describes their forms.

#![expect(clippy::disallowed_methods, clippy::unwrap_used, reason = "tests read files, and panic")]

use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, Stdio};
use std::{env, fs};

use libtest_mimic::{Arguments, Failed, Trial};

const PROGRAM: &str = env!("CARGO_BIN_EXE_swarm-plan");

fn library() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cases")
}

fn entries(directory: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(directory).unwrap().map(|it| it.unwrap().path());
    let mut paths: Vec<_> = entries.collect();
    paths.sort();
    paths
}

/// Returns the script that judges a case.
fn script(case: &Path) -> PathBuf {
    if case.is_file() {
        return case.to_owned();
    }
    let Ok(text) = fs::read(case.join("case.json")) else { return case.join("try.sh") };
    let fields: serde_json::Value = serde_json::from_slice(&text).unwrap();
    library().join(if fields.get("command").is_some() { "findings.py" } else { "repository.py" })
}

fn run(case: &Path) -> Result<(), Failed> {
    let (home, script) = (tempfile::tempdir()?, script(case));
    let work = home.path().join("shop");
    fs::create_dir(&work)?;
    let is_python = script.extension().is_some_and(|it| it == "py");
    let output = Command::new(if is_python { "python3" } else { "bash" })
        .args([&script, Path::new(PROGRAM)])
        .args((script.parent() == Some(&library())).then_some(case))
        .current_dir(work)
        .stdin(Stdio::null())
        .env_clear()
        .env("PATH", env::var_os("PATH").unwrap_or_default())
        .env("HOME", home.path())
        .env("NO_COLOR", "1")
        .env("LIB", library())
        .env("PYTHONPATH", library())
        .env("PYTHONDONTWRITEBYTECODE", "1")
        .env("SWARM_PLAN", PROGRAM)
        .env("DOCKER_HOST", format!("unix://{}/none.sock", home.path().display()))
        .output()?;
    if output.status.success() {
        return Ok(());
    }
    Err(String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into())
}

fn main() -> ExitCode {
    let has_docker = Command::new("docker").arg("--version").output().is_ok();
    let features = entries(&library()).into_iter().filter(|it| it.is_dir());
    let trials = features.flat_map(|it| entries(&it)).map(|case| {
        let feature = case.parent().and_then(Path::file_name).unwrap().display();
        let name = format!("{feature}::{}", case.file_stem().unwrap().display());
        let text = fs::read(script(&case)).unwrap();
        let text = String::from_utf8_lossy(&text);
        let needs_docker = text.contains("docker_accepts") || text.contains("docker stack config");
        let is_ignored = !cfg!(target_os = "linux") || needs_docker && !has_docker;
        Trial::test(name, move || run(&case)).with_ignored_flag(is_ignored)
    });
    libtest_mimic::run(&Arguments::from_args(), trials.collect()).exit_code()
}
