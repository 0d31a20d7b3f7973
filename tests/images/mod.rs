//! Images, registries and gateways, against servers on loopback.

mod client;
mod logins;
mod manager;
mod portainer;
mod proxy;
mod registry;
pub mod server;
mod trust;

use std::fs;
use std::process::{Command, Stdio};

use tempfile::TempDir;

/// A directory that is both the project and the home directory of the program.
struct Project {
    directory: TempDir,
    variables: Vec<(String, String)>,
}

#[derive(Debug)]
struct Run {
    code: i32,
    stdout: String,
    /// Standard output and standard error, as one line.
    text: String,
}

impl Project {
    fn new(stack: &str) -> Self {
        let project = Self { directory: tempfile::tempdir().unwrap(), variables: Vec::new() };
        project.write("stack.yml", stack);
        project
    }

    fn write(&self, name: &str, content: &str) {
        let path = self.directory.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }

    fn set(&mut self, name: &str, value: &str) {
        self.variables.push((name.to_owned(), value.to_owned()));
    }

    fn run(&self, arguments: &str) -> Run {
        let home = self.directory.path();
        let output = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
            .args(arguments.split(' '))
            .current_dir(home)
            .env_clear()
            .env("HOME", home)
            .env("DOCKER_HOST", format!("unix://{}/none.sock", home.display()))
            .envs(self.variables.iter().cloned())
            .stdin(Stdio::null())
            .output()
            .unwrap();
        let [stdout, stderr] =
            [output.stdout, output.stderr].map(|it| String::from_utf8(it).unwrap());
        let words: Vec<_> = stdout.split_whitespace().chain(stderr.split_whitespace()).collect();
        Run { code: output.status.code().unwrap(), text: words.join(" "), stdout }
    }
}

impl Run {
    #[track_caller]
    fn exits(self, code: i32) -> Self {
        assert_eq!(self.code, code, "{}", self.text);
        self
    }

    #[track_caller]
    fn says(self, phrase: &str) -> Self {
        assert!(self.text.contains(phrase), "no {phrase:?} in: {}", self.text);
        self
    }

    #[track_caller]
    fn lacks(self, phrase: &str) -> Self {
        assert!(!self.text.contains(phrase), "{phrase:?} in: {}", self.text);
        self
    }
}
