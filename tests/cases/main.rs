//! Runs each case below this directory as a test. `README.md` describes the folders and the forms of a case.

#![expect(clippy::disallowed_methods, clippy::unwrap_used, reason = "tests read files, and panic")]

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, Stdio};
use std::sync::LazyLock;
use std::{env, fs};

use libtest_mimic::{Arguments, Completion, Failed, Trial};

const PROGRAM: &str = env!("CARGO_BIN_EXE_swarm-plan");

/// A plain `cargo test` runs one of this many cases.
const SAMPLE_STEP: usize = 16;

/// The interpreter behind `python3`. The wrapper of a version manager takes longer than most cases.
static PYTHON: LazyLock<String> = LazyLock::new(|| {
    let ask = ["-c", "import sys; print(sys.executable, end='')"];
    String::from_utf8(Command::new("python3").args(ask).output().unwrap().stdout).unwrap()
});

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cases")
}

/// Returns the directory of the scripts that the cases share.
fn support() -> PathBuf {
    root().join("support")
}

fn entries(directory: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(directory).unwrap().map(|it| it.unwrap().path());
    let mut paths: Vec<_> = entries.collect();
    paths.sort();
    paths
}

/// Returns the cases in a folder and in its subfolders.
fn cases_in(folder: &Path) -> Vec<PathBuf> {
    let mut cases = Vec::new();
    for path in entries(folder) {
        if path.is_file() || path.join("case.json").exists() || path.join("try.sh").exists() {
            cases.push(path);
        } else {
            cases.extend(cases_in(&path));
        }
    }
    cases
}

/// Returns the name of a case's test, such as `diff::data::KIND--variant`.
fn test_name(case: &Path) -> String {
    let path = case.strip_prefix(root()).unwrap().with_extension("");
    let parts: Vec<_> = path.iter().map(|it| it.to_str().unwrap()).collect();
    parts.join("::")
}

/// Returns the script that judges a case.
fn script(case: &Path) -> PathBuf {
    if case.is_file() {
        return case.to_owned();
    }
    let Ok(text) = fs::read(case.join("case.json")) else { return case.join("try.sh") };
    let fields: serde_json::Value = serde_json::from_slice(&text).unwrap();
    support().join(if fields.get("command").is_some() { "findings.py" } else { "repository.py" })
}

/// Runs a case against a program that prints nothing and succeeds. A case that passes then cannot catch a bug.
fn must_notice_stub(case: &Path) -> Result<(), Failed> {
    let programs = env::split_paths(&env::var_os("PATH").unwrap_or_default()).collect::<Vec<_>>();
    let stub = programs.iter().map(|it| it.join("true")).find(|it| it.is_file());
    match run(case, &stub.ok_or("`true` is not on the PATH")?) {
        Ok(()) => Err("this case passes with a program that prints nothing".into()),
        Err(_) => Ok(()),
    }
}

fn run(case: &Path, program: &Path) -> Result<(), Failed> {
    let (home, script) = (tempfile::tempdir()?, script(case));
    let work = home.path().join("shop");
    fs::create_dir(&work)?;
    let is_python = script.extension().is_some_and(|it| it == "py");
    let output = Command::new(if is_python { PYTHON.as_str() } else { "bash" })
        // The cases need only the standard library, and setting up other packages can take longer than a case.
        .args(is_python.then_some("-S"))
        .args([&script, program])
        .args((script.parent() == Some(&support())).then_some(case))
        .current_dir(work)
        .stdin(Stdio::null())
        .env_clear()
        .env("PATH", env::var_os("PATH").unwrap_or_default())
        .env("HOME", home.path())
        .env("NO_COLOR", "1")
        .env("LIB", support())
        .env("PYTHON", &*PYTHON)
        .env("PYTHONPATH", support())
        // The shared modules are compiled only once, and outside the sources.
        .env("PYTHONPYCACHEPREFIX", Path::new(env!("CARGO_TARGET_TMPDIR")).join("python"))
        .env("SWARM_PLAN", program)
        .env("DOCKER_HOST", format!("unix://{}/none.sock", home.path().display()))
        .output()?;
    if output.status.success() {
        return Ok(());
    }
    Err(String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into())
}

/// Returns whether a command starts and succeeds.
fn works(command: &[&str]) -> bool {
    Command::new(command[0]).args(&command[1..]).output().is_ok_and(|it| it.status.success())
}

/// Returns the tools of the README that this machine lacks.
fn missing_tools() -> Vec<&'static str> {
    let tools = [
        ("Git", ["git", "--version"], true),
        ("Bash", ["bash", "--version"], cfg!(unix)),
        ("Python 3", ["python3", "--version"], cfg!(unix)),
        ("OpenSSL", ["openssl", "version"], cfg!(unix)),
    ];
    let missing = tools.into_iter().filter(|(_, command, is_needed)| *is_needed && !works(command));
    missing.map(|it| it.0).collect()
}

/// Returns the requirements that this machine does not meet. Each comes with the commands that need it, and
/// a case whose script contains one of them is skipped.
fn unmet_needs() -> Vec<(&'static str, &'static [&'static str])> {
    let needs: [(_, &[_], _); 5] = [
        ("a POSIX system", &[""], cfg!(unix)),
        (
            "the Docker client",
            &["docker_accepts", "docker stack config"],
            works(&["docker", "--version"]),
        ),
        ("GNU sed", &["sed -i"], works(&["sed", "--version"])),
        (
            "GNU coreutils",
            &["stat -c", "sha256sum", "md5sum", "timeout 12", "realpath"],
            works(&["timeout", "--version"]) && works(&["stat", "--version"]),
        ),
        ("Linux", &["ulimit -c 0 -v", "script -qec"], cfg!(target_os = "linux")),
    ];
    needs.into_iter().filter(|it| !it.2).map(|it| (it.0, it.1)).collect()
}

/// Returns the first case of each folder, and every [`SAMPLE_STEP`]th after it.
fn sample(cases: &[PathBuf]) -> BTreeSet<&PathBuf> {
    let mut by_folder = BTreeMap::<_, Vec<_>>::new();
    for case in cases {
        by_folder.entry(case.parent()).or_default().push(case);
    }
    by_folder.into_values().flat_map(|it| it.into_iter().step_by(SAMPLE_STEP)).collect()
}

/// Whether to run every case instead of the sample.
fn runs_all(arguments: &Arguments) -> bool {
    match env::var("SWARM_PLAN_SWEEP").unwrap_or_default().as_str() {
        "" => arguments.filter.is_some(),
        "all" | "cases" => true,
        other => panic!("SWARM_PLAN_SWEEP is `{other}`; use `all` or `cases`, or unset it"),
    }
}

#[expect(clippy::print_stderr, reason = "this is the harness")]
fn main() -> ExitCode {
    // Cargo runs the cases before the other integration tests, and stops if they fail.
    let missing = missing_tools();
    if !missing.is_empty() {
        eprintln!("error: the tests need {} on the PATH", missing.join(", "));
        return ExitCode::FAILURE;
    }
    let unmet = unmet_needs();
    let features = entries(&root()).into_iter().filter(|it| it.is_dir() && *it != support());
    let cases: Vec<_> = features.flat_map(|it| cases_in(&it)).collect();

    let arguments = Arguments::from_args();
    let sample = (!runs_all(&arguments)).then(|| sample(&cases));
    if sample.is_some() {
        eprintln!(
            "note: running one in {SAMPLE_STEP} cases; set SWARM_PLAN_SWEEP=cases to run every case"
        );
    }

    let uses_stub = env::var_os("SWARM_PLAN_STUB").is_some();
    let trials = cases.iter().cloned().map(|case| {
        let is_skipped = sample.as_ref().is_some_and(|it| !it.contains(&case));
        let name = test_name(&case);
        let text = fs::read(script(&case)).unwrap();
        let text = String::from_utf8_lossy(&text);
        let need = unmet
            .iter()
            .find(|(_, commands)| commands.iter().any(|command| text.contains(command)))
            .map(|it| it.0);
        Trial::ignorable_test(name, move || match need {
            Some(need) => Ok(Completion::ignored_with(format!("needs {need}"))),
            None if uses_stub => must_notice_stub(&case).map(|()| Completion::Completed),
            None => run(&case, Path::new(PROGRAM)).map(|()| Completion::Completed),
        })
        .with_ignored_flag(is_skipped)
    });
    libtest_mimic::run(&arguments, trials.collect()).exit_code()
}
