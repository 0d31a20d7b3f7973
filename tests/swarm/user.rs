//! A user who pastes the commands that reports print.

use std::cell::RefCell;
use std::thread::sleep;
use std::time::{Duration, Instant};

use crate::support::{CommandOutput, Repository};
use crate::swarm::command_kinds::is_of_kind;
use crate::swarm::docker::{Swarm, list};

/// The default swarm of this user is not the lab, so that a command works only if it has kept `-H`.
pub struct User {
    pub swarm: Swarm,
    /// Has `key.txt`, which stands for `FILE`, and `input.txt`, which answers the prompts of Docker.
    pub repository: Repository,
    /// The commands that were run, without `docker` and its options.
    followed: RefCell<Vec<String>>,
}

impl User {
    pub fn of(swarm: Swarm) -> Self {
        let repository = Repository::with(&[("key.txt", "one"), ("input.txt", "y\n")]);
        Self { swarm, repository, followed: RefCell::default() }
    }

    /// Writes `stack.yml` with these services, each of which gets an image unless it has one.
    pub fn write(&self, services: &[(&str, &str)], rest: &str) {
        let service = |(name, keys): &(&str, &str)| {
            let image = if keys.contains("image:") { "" } else { "image: 'lab/busybox:1', " };
            format!("  {name}: {{{image}{keys}}}\n")
        };
        let services: Vec<String> = services.iter().map(service).collect();
        self.repository.write("stack.yml", format!("services:\n{}{rest}", services.concat()));
    }

    pub fn try_deploy(&self) -> Result<String, String> {
        self.swarm.deploy("shop", &self.repository.file("stack.yml"))
    }

    pub fn deploy(&self) {
        self.try_deploy().unwrap();
    }

    /// Runs a script that can use `docker`.
    pub fn shell(&self, script: &str) -> CommandOutput {
        let path = std::env::var("PATH").unwrap();
        self.repository.shell(&format!("PATH=$PATH:'{path}'; {script}"))
    }

    /// Runs swarm-plan on the lab, and returns all that it prints.
    pub fn ask(&self, command: &str, rest: &str) -> String {
        let host = self.swarm.host();
        self.shell(&format!("COLUMNS=1000 swarm-plan {command} -H {host} {rest} 2>&1")).out
    }

    /// Returns what `unused` prints once the objects of the lab are no longer new.
    pub fn ask_unused(&self) -> String {
        let host = self.swarm.host();
        let later = crate::swarm::unused::in_two_days();
        let variables = format!("COLUMNS=1000 SOURCE_DATE_EPOCH={later}");
        self.shell(&format!("{variables} swarm-plan unused -H {host} 2>&1")).out
    }

    pub fn ask_live(&self, command: &str) -> String {
        self.ask(command, "--live --images=false --resolve-image never -c stack.yml shop")
    }

    pub fn watch_deploy(&self) -> String {
        let deploy = "stack deploy --detach=true --resolve-image never -c stack.yml shop";
        self.ask("watch --timeout 3m", &format!("-- docker -H {} {deploy}", self.swarm.host()))
    }

    /// Returns what `explain` says about a message of Docker.
    pub fn explain(&self, message: &str) -> String {
        self.repository.write("message.txt", message);
        let report = self.shell("swarm-plan explain - < message.txt");
        assert_eq!(report.code, 0, "{message}: {}", report.text());
        report.out
    }

    /// Runs the first command for the swarm in a report that starts with `words`, and returns its output.
    #[track_caller]
    pub fn follow(&self, report: &str, words: &str) -> String {
        self.paste("", &format!("docker -H {}", self.swarm.host()), report, words, &[])
    }

    /// Like [`Self::follow`], for a command that names no swarm and runs on a node. `values` fill its placeholders.
    #[track_caller]
    pub fn follow_on(&self, node: &str, report: &str, words: &str, values: &[(&str, &str)]) {
        let variable = format!("DOCKER_HOST=unix://{}", self.swarm.socket(node).display());
        self.paste(&variable, "docker", report, words, values);
    }

    #[track_caller]
    fn paste(
        &self,
        variable: &str,
        client: &str,
        report: &str,
        words: &str,
        values: &[(&str, &str)],
    ) -> String {
        let start = format!("{client} ");
        let rests = report.match_indices(&start).map(|(at, _)| &report[at + start.len()..]);
        let mut printed = rests.filter_map(|it| it.split(['`', '\n']).next());
        // A rule can print a command with a placeholder before the simulation prints it with a node.
        let is_complete =
            |it: &str| !it.ends_with(" NODE") || values.iter().any(|(name, _)| *name == "NODE");
        let Some(printed) = printed.find(|it| is_of_kind(it, words) && is_complete(it)) else {
            panic!("no `{client} {words}` in:\n{report}");
        };
        let values = values.iter().chain(&[("FILE", "key.txt")]);
        let filled =
            values.fold(printed.to_owned(), |text, (name, value)| text.replace(name, value));
        self.repository.write("pasted.sh", format!("{start}{filled}\n"));
        let done = self.shell(&format!("{variable} timeout 120 sh pasted.sh < input.txt"));
        assert_eq!(done.code, 0, "{filled}: {}", done.text());
        self.followed.borrow_mut().extend(filled.split(&format!(" && {start}")).map(str::to_owned));
        done.out
    }

    /// Asserts that a command of each kind was run.
    #[track_caller]
    pub fn has_followed(&self, kinds: &[&str]) {
        for kind in kinds {
            assert!(
                self.followed.borrow().iter().any(|it| is_of_kind(it, kind)),
                "no `docker {kind}` was run"
            );
        }
    }

    /// Waits until exactly `count` tasks of a service run, all with this image.
    #[track_caller]
    pub fn sees(&self, service: &str, count: usize, image: &str) {
        eventually(&format!("{count} tasks of {service} run {image}"), || {
            let mut tasks = self.swarm.tasks();
            tasks.retain(|it| it.service == service && it.state == "running");
            tasks.len() == count && tasks.iter().all(|it| it.image == image && it.is_wanted())
        });
    }

    pub fn has(&self, path: &str, name: &str) -> bool {
        list(&self.swarm.get(path)).any(|it| it["Spec"]["Name"] == name || it["Name"] == name)
    }
}

/// Waits until something is true.
#[track_caller]
pub fn eventually(what: &str, mut is_true: impl FnMut() -> bool) {
    let start = Instant::now();
    while !is_true() {
        assert!(start.elapsed() < Duration::from_secs(120), "expected that {what}");
        sleep(Duration::from_millis(300));
    }
}
