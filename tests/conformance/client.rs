//! Runs the installed Docker CLI against a mock Engine. The variable `DOCKER` selects another
//! binary.

use std::env;
use std::fs::File;
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};

use swarm_plan_core::value::release::Release;
use tempfile::TempDir;

use crate::conformance::case::Case;
use crate::conformance::engine::{Engine, RecordedRequests};

pub struct Client {
    /// The full path of the binary, because the environment of a case may lack `PATH`.
    program: PathBuf,
    /// The version, such as `28.2.2`.
    pub version: String,
    /// The commit that the client was built from.
    pub commit: String,
    engine: Engine,
    _folder: TempDir,
}

/// The parsed output of a `docker stack` command.
pub struct ClientOutput {
    is_ok: bool,
    pub stdout: String,
    /// The client's messages about unsupported and deprecated keys.
    pub ignored: String,
    /// The log lines, without their timestamps.
    pub log: Vec<String>,
    pub error: String,
}

impl Client {
    pub fn start() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let program = env::var_os("DOCKER").map_or_else(installed, PathBuf::from);
        let printed = Command::new(&program).arg("--version").output().unwrap().stdout;
        let printed = String::from_utf8(printed).unwrap();
        let words: Vec<_> = printed.split([' ', ',', '\n']).filter(|it| !it.is_empty()).collect();
        let ["Docker", "version", version, "build", commit] = words[..] else {
            panic!("{} is not a Docker client: {printed}", program.display())
        };
        Self {
            version: version.to_owned(),
            commit: commit.to_owned(),
            engine: Engine::start(folder.path().join("docker.sock")),
            program,
            _folder: folder,
        }
    }

    pub fn release(&self) -> Release {
        Release::of_version(&self.version).unwrap()
    }

    /// Runs `docker stack config`.
    pub fn config(&self, case: &Case) -> ClientOutput {
        self.run(case, "config", &[])
    }

    /// Runs `docker stack deploy`, and returns its output and the requests that the Engine
    /// received.
    pub fn deploy(&self, case: &Case) -> (ClientOutput, RecordedRequests) {
        self.engine.begin(case.options["cluster"].clone());
        let more = ["--resolve-image=never", "--detach=true", "--", case.namespace()];
        let output = self.run(case, "deploy", &more);
        (output, self.engine.end())
    }

    fn run(&self, case: &Case, command: &str, more: &[&str]) -> ClientOutput {
        let mut docker = Command::new(&self.program);
        docker.arg("-H").arg(format!("unix://{}", self.engine.socket.display()));
        docker.args(["stack", command]);
        docker.current_dir(&case.folder).env_clear().envs(case.environment.iter());
        for file in case.files() {
            let path = if file == "-" { PathBuf::from(file) } else { case.folder.join(file) };
            docker.arg("-c").arg(path);
        }
        let stdin = case.options["stdin"].as_str().map(|it| File::open(case.folder.join(it)));
        docker.stdin(stdin.map_or_else(Stdio::null, |it| it.unwrap().into()));
        ClientOutput::of(docker.args(more).output().unwrap())
    }
}

/// Finds `docker` in `PATH`.
fn installed() -> PathBuf {
    let path = env::var_os("PATH").unwrap();
    env::split_paths(&path).map(|it| it.join("docker")).find(|it| it.is_file()).unwrap()
}

impl ClientOutput {
    fn of(output: Output) -> Self {
        let text = |bytes: Vec<u8>| String::from_utf8_lossy(&bytes).into_owned();
        let errors = text(output.stderr);
        let (log, rest): (Vec<_>, Vec<_>) =
            errors.split_inclusive('\n').partition(|it| it.starts_with("time="));
        let rest = rest.concat();
        let mut error = rest.as_str();
        for start in ["Ignoring unsupported options: ", "Ignoring deprecated options:\n\n"] {
            let Some(options) = error.strip_prefix(start) else { continue };
            error = options.split_once("\n\n").map_or("", |it| it.1);
        }
        let ignored = rest[..rest.len() - error.len()].to_owned();
        // Remove the newline after an error, or the stack trace after a crash.
        let crash = error.split_once("\n[signal ").or_else(|| error.split_once("\n\ngoroutine "));
        let error = crash.map_or(error.trim_suffix('\n'), |it| it.0);
        Self {
            is_ok: output.status.success(),
            stdout: text(output.stdout),
            ignored,
            log: log.into_iter().map(warning).collect(),
            error: error.to_owned(),
        }
    }

    /// Returns standard output on success, and otherwise the error message.
    pub fn result(self) -> Result<String, String> {
        if self.is_ok { Ok(self.stdout) } else { Err(self.error) }
    }
}

/// Converts a log line such as `time="…" level=warning msg="…"` to `warning: …`.
fn warning(line: &str) -> String {
    let field = |name: &str| line.split_once(name).map_or("", |it| it.1.trim_end());
    let level = field(" level=").split(' ').next().unwrap_or_default();
    let message = field(" msg=");
    let message = serde_json::from_str(message).unwrap_or_else(|_| message.to_owned());
    format!("{level}: {message}")
}
