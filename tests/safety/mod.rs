//! The program is safe to run on the files of a stranger's pull request.

mod dollars;
mod false_leaks;
mod files;
mod inventory;
mod limits;
mod outside;
mod policies;
mod requests;
mod secrets;
mod text;
mod windows;

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use tempfile::TempDir;

use crate::engine::{Server, answer, engine, swarm};
use crate::images::server as http;
use crate::support::CommandOutput;

const STACK: &str = "services:\n  web:\n    image: nginx:1.27\n    deploy: {replicas: 2}\n";

const NODES: &str = "nodes:\n  m1: {role: manager, address: 10.1.0.11, cpus: 2, memory: 4GiB}\n";

/// A Git repository with `STACK` committed. Its parent directory is for files outside of it.
struct Repository(TempDir);

impl Repository {
    fn new() -> Self {
        Self::with_options("")
    }

    fn with_options(init_options: &str) -> Self {
        let repository = Self(tempfile::tempdir().unwrap());
        repository.write("stack.yml", STACK);
        repository.shell(&format!("git init -q {init_options}"));
        repository.commit();
        repository
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join("shop").join(name)
    }

    fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        fs::create_dir_all(self.path(name).parent().unwrap()).unwrap();
        fs::write(self.path(name), content).unwrap();
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap()
    }

    fn commit(&self) {
        crate::support::commit(&self.path(""));
    }

    /// Returns a shell that runs a script in the repository, with the program in `PATH`.
    fn command(&self, script: &str) -> Command {
        let program = PathBuf::from(env!("CARGO_BIN_EXE_swarm-plan"));
        let mut shell = Command::new("sh");
        shell.args(["-c", script]).current_dir(self.path("")).env_clear().stdin(Stdio::null());
        shell.env("PATH", format!("{}:/usr/bin:/bin", program.parent().unwrap().display()));
        shell.env("DOCKER_HOST", format!("unix://{}", self.path("../none.sock").display()));
        shell
    }

    fn shell(&self, script: &str) -> CommandOutput {
        finish(&mut self.command(script))
    }

    fn run(&self, arguments: &str) -> CommandOutput {
        self.shell(&format!("exec swarm-plan {arguments}"))
    }
}

/// A registry without images and a manager, both on loopback.
struct Servers {
    registry: http::Server,
    manager: Server,
}

impl Servers {
    fn start() -> Self {
        let registry = http::Server::start(None, |_| http::Response::new(404, "{}"));
        let manager = engine(swarm());
        let manager = Server::start(move |path| {
            if path.contains("/distribution/") {
                answer("404 Not Found", "{}")
            } else {
                manager(path)
            }
        });
        Self { registry, manager }
    }

    /// Returns all that the registry and the manager have received, in lowercase.
    fn received(&self) -> [String; 2] {
        [format!("{:?}", self.registry.requests()), self.manager.asked().join("\n")]
            .map(|it| it.to_lowercase())
    }
}

fn finish(command: &mut Command) -> CommandOutput {
    let output = command.output().unwrap();
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
    let code = output.status.code().expect("the program was killed");
    CommandOutput { code, out: text(output.stdout), err: text(output.stderr) }
}

fn both(said: &CommandOutput) -> String {
    format!("{}{}", said.out, said.err)
}
