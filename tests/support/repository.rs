//! A temporary repository in which tests run the program.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde_json::Value;
use tempfile::TempDir;

const PROGRAM: &str = env!("CARGO_BIN_EXE_swarm-plan");

/// A directory named `work`, with or without Git. Its parent is for files outside of it.
pub struct Repository {
    path: PathBuf,
    variables: Vec<(String, String)>,
    _parent: TempDir,
}

/// The exit code and output of a command.
#[derive(Debug, PartialEq)]
pub struct CommandOutput {
    pub code: i32,
    pub out: String,
    pub err: String,
}

impl Repository {
    pub fn with(files: &[(&str, &str)]) -> Self {
        let parent = tempfile::tempdir().unwrap();
        let base =
            if cfg!(unix) { parent.path().canonicalize().unwrap() } else { parent.path().into() };
        let repository = Self { path: base.join("work"), variables: Vec::new(), _parent: parent };
        fs::create_dir(repository.path()).unwrap();
        for (name, text) in files {
            repository.write(name, text);
        }
        repository
    }

    pub fn path(&self) -> &Path {
        &self.path
    }

    pub fn file(&self, name: &str) -> PathBuf {
        self.path.join(name)
    }

    pub fn uri(&self, name: &str) -> String {
        format!("file://{}", self.file(name).display())
    }

    pub fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        let path = self.file(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }

    pub fn read(&self, name: &str) -> String {
        fs::read_to_string(self.file(name)).unwrap()
    }

    /// Sets a variable for all later commands.
    pub fn set(&mut self, name: &str, value: &str) {
        self.variables.push((name.to_owned(), value.to_owned()));
    }

    /// Returns a command that has only the variables that were set, and no Engine.
    fn program(&self, name: &str) -> Command {
        let mut command = Command::new(name);
        command.current_dir(self.path()).env_clear().stdin(Stdio::null());
        let socket = self.path.with_file_name("none.sock");
        command.env("DOCKER_HOST", format!("unix://{}", socket.display()));
        command.envs(self.variables.iter().cloned());
        command
    }

    /// Returns a shell that runs a script, with the program in `PATH`.
    pub fn command(&self, script: &str) -> Command {
        let mut shell = self.program("sh");
        let directory = Path::new(PROGRAM).parent().unwrap().display();
        shell.args(["-c", script]).env("PATH", format!("{directory}:/usr/bin:/bin"));
        shell
    }

    pub fn shell(&self, script: &str) -> CommandOutput {
        CommandOutput::of(&mut self.command(script))
    }

    /// Runs the program with the arguments between the spaces of `words`.
    pub fn run(&self, words: &str) -> CommandOutput {
        CommandOutput::of(self.program(PROGRAM).args(words.split_whitespace()))
    }

    /// Runs the program with `--format json`. Panics unless it exits with 0 or 1.
    #[track_caller]
    pub fn json(&self, words: &str) -> Value {
        let output = self.run(&format!("{words} --format json"));
        assert!(output.code <= 1, "{words}: {}", output.err);
        serde_json::from_str(&output.out).unwrap()
    }

    /// Returns the items of a list in the JSON of a command.
    pub fn list(&self, words: &str, field: &str) -> Vec<Value> {
        self.json(words)[field].as_array().unwrap().clone()
    }

    /// Returns the rules of the findings with this severity.
    pub fn rules(&self, words: &str, severity: &str) -> Vec<String> {
        let findings = self.list(words, "findings").into_iter();
        let findings = findings.filter(|it| it["severity"] == severity);
        findings.map(|it| it["rule"].as_str().unwrap().to_owned()).collect()
    }

    pub fn errors(&self) -> Vec<String> {
        self.rules("check", "error")
    }

    /// Returns the files of each stack, joined with `+`.
    pub fn stacks(&self) -> Vec<String> {
        let files = |stack: &Value| serde_json::from_value::<Vec<String>>(stack["files"].clone());
        self.list("check", "stacks").iter().map(|it| files(it).unwrap().join("+")).collect()
    }
}

impl CommandOutput {
    pub fn of(command: &mut Command) -> Self {
        let output = command.output().unwrap();
        let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
        let code = output.status.code().expect("the program was killed");
        Self { code, out: text(output.stdout), err: text(output.stderr) }
    }

    /// Returns standard output and standard error as one line.
    pub fn text(&self) -> String {
        let words = self.out.split_whitespace().chain(self.err.split_whitespace());
        words.collect::<Vec<_>>().join(" ")
    }

    #[track_caller]
    pub fn exits(self, code: i32) -> Self {
        assert_eq!(self.code, code, "{}", self.text());
        self
    }

    #[track_caller]
    pub fn says(self, phrase: &str) -> Self {
        assert!(self.text().contains(phrase), "no {phrase:?} in: {}", self.text());
        self
    }

    #[track_caller]
    pub fn lacks(self, phrase: &str) -> Self {
        assert!(!self.text().contains(phrase), "{phrase:?} in: {}", self.text());
        self
    }
}
