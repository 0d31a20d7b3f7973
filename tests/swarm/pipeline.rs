//! A Git repository that releases one service, `app`, with the deploy job of the manual.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::support::{CommandOutput, Repository, read, root};
use crate::swarm::docker::{Swarm, list, text};
use crate::swarm::registry::Registry;

/// The image sets `BUILD`, and a stack file can set `MODE`. Either can make the application crash.
const COMMAND: &str =
    "case $BUILD$MODE in *crash*) sleep 1; exit 1;; esac; trap 'exit 0' TERM; sleep 100000 & wait";

/// The keys of `app` that never change. A broken version never passes the health check, and the long timeout keeps a
/// busy machine from failing a good one.
const FIXED_KEYS: &str = "networks: [host], healthcheck: {interval: 3s, timeout: 2m, retries: 2, \
    test: 'case $$BUILD$$MODE in *crash*|*sick*) exit 1;; esac'}";

/// The step that takes the place of the release script.
const PLAIN_DEPLOY: &str =
    "swarm-plan watch shop -- docker stack deploy -c stack.yml --with-registry-auth shop";

/// Builds an image, and pushes it as `app:TAG`. It is broken if `build` contains `crash` or `sick`.
pub fn publish(swarm: &Swarm, build: &str, tag: &str) -> String {
    let archive = swarm.directory().join("image.tar").display().to_string();
    let local = format!("lab/app:{build}");
    let variable = format!("ENV BUILD={build}");
    let command = format!(r#"CMD ["/bin/sh", "-c", "{COMMAND}"]"#);
    swarm.docker(&["import", "-c", &variable, "-c", &command, &archive, &local]).unwrap();
    Registry::public(swarm).push(&local, &format!("app:{tag}"))
}

pub fn workflow_of_the_manual() -> String {
    let manual = read(&root().join("docs/deploying.md"));
    let section = manual.split_once("## A deploy job").unwrap().1;
    section.split("```").nth(1).unwrap().trim_start_matches("yaml\n").to_owned()
}

pub fn commands_of(workflow: &str) -> Vec<String> {
    workflow.lines().filter_map(|it| it.trim().strip_prefix("- run: ")).map(str::to_owned).collect()
}

pub struct Pipeline<'a> {
    swarm: &'a Swarm,
    pub stack: String,
    pub service: String,
    pub repository: Repository,
    /// The commands of the deploy job. The last one deploys.
    steps: Vec<String>,
}

impl<'a> Pipeline<'a> {
    /// The job with `watch` in place of the release script, for tests of what a plain `docker stack deploy` does.
    pub fn new(swarm: &'a Swarm, stack: &str) -> Self {
        let workflow = workflow_of_the_manual()
            .replace(" --script release.sh --with-registry-auth -c stack.yml", "")
            .replace("sh release.sh", PLAIN_DEPLOY);
        Self::with_workflow(swarm, stack, &workflow)
    }

    /// The job as the manual shows it.
    pub fn with_release_script(swarm: &'a Swarm, stack: &str) -> Self {
        Self::with_workflow(swarm, stack, &workflow_of_the_manual())
    }

    fn with_workflow(swarm: &'a Swarm, stack: &str, workflow: &str) -> Self {
        let workflow = workflow
            .replace("shop", stack)
            .replace("ssh://deploy@manager.example.org", &swarm.host());
        let steps = commands_of(&workflow);
        assert_eq!(steps.len(), 3, "{workflow}");

        let mut repository = Repository::with(&[(".github/workflows/deploy.yml", &workflow)]);
        repository.set("DOCKER_HOST", &swarm.host());
        repository.set("COLUMNS", "1000");
        repository.shell("git init -q").exits(0);
        Self { swarm, stack: stack.to_owned(), service: format!("{stack}_app"), repository, steps }
    }

    pub fn image(&self, tag: &str) -> String {
        format!("{}/app:{tag}", Registry::public(self.swarm).address)
    }

    /// Commits a stack file in which `app` has this tag and these further keys.
    pub fn commit(&self, tag: &str, keys: &str, rest: &str) {
        let app = format!("image: '{}', {FIXED_KEYS}, {keys}", self.image(tag));
        let stack =
            format!("services:\n  app: {{{app}}}\nnetworks: {{host: {{external: true}}}}\n{rest}");
        self.commit_file(&stack);
    }

    /// Commits a whole stack file.
    pub fn commit_file(&self, stack: &str) {
        self.repository.write("stack.yml", stack);
        self.shell("git add -A && git -c user.name=t -c user.email=t@example.org commit -q --allow-empty -m release").exits(0);
    }

    /// Runs a command. Repeats it if Swarm wrote to the service at the same moment, or if the manager was too busy to answer.
    pub fn shell(&self, script: &str) -> CommandOutput {
        let path = std::env::var("PATH").unwrap();
        let run = || self.repository.shell(&format!("PATH=$PATH:'{path}'; {script}"));
        let is_disturbed = |it: &CommandOutput| {
            it.code != 0
                && ["update out of sequence", "may have lost its quorum"]
                    .iter()
                    .any(|error| it.text().contains(error))
        };
        (0..3).map(|_| run()).find(|it| !is_disturbed(it)).unwrap_or_else(run)
    }

    /// Runs the steps before the deploy, and returns the output of the one that stops the job.
    pub fn objection(&self) -> Option<String> {
        let failed = self.steps[..2].iter().map(|it| self.shell(it)).find(|it| it.code != 0)?;
        // A sentence can be wrapped anywhere.
        Some(failed.exits(1).out.split_whitespace().collect::<Vec<_>>().join(" "))
    }

    /// Runs the step that deploys and watches.
    pub fn deploy(&self) -> CommandOutput {
        self.shell(&self.steps[2].replacen(" -- ", " --timeout 4m -- ", 1))
    }

    /// Returns the tasks of `app` that Swarm remembers.
    pub fn tasks(&self) -> Vec<Value> {
        let filter = format!("%7B%22service%22:%5B%22{}%22%5D%7D", self.service);
        list(&self.swarm.get(&format!("/tasks?filters={filter}"))).cloned().collect()
    }

    pub fn healthy_tasks(&self) -> usize {
        self.tasks().iter().filter(|it| is_healthy(it)).count()
    }

    pub fn inspect(&self) -> Value {
        self.swarm.get(&format!("/services/{}", self.service))
    }

    /// Whether no update is under way, and each replica has a healthy task of the current spec.
    ///
    /// A replica can have several. If a crashing task is restarted while a `start-first` update replaces it, the
    /// restarted task gets the new spec too, and Swarm sometimes keeps both until the next update of the service.
    pub fn works(&self) -> bool {
        let service = self.inspect();
        let container = &service["Spec"]["TaskTemplate"]["ContainerSpec"];
        let mut wanted = self.tasks();
        wanted.retain(|it| it["DesiredState"] == "running" || it["DesiredState"] == "ready");
        let slots: BTreeSet<_> = wanted.iter().map(|it| it["Slot"].as_u64()).collect();

        !matches!(text(&service["UpdateStatus"]["State"]).as_str(), "updating" | "rollback_started")
            && service["Spec"]["Mode"]["Replicated"]["Replicas"] == slots.len()
            && wanted.iter().all(|it| is_healthy(it) && it["Spec"]["ContainerSpec"] == *container)
    }
}

impl Drop for Pipeline<'_> {
    /// Adds the state of the service to the log of a failed test, because the lab is gone when someone reads it.
    fn drop(&mut self) {
        if !std::thread::panicking() {
            return;
        }
        let update = ["service", "inspect", "--format", "{{json .UpdateStatus}}", &self.service];
        let tasks = ["service", "ps", "--no-trunc", &self.service];
        for arguments in [&update[..], &tasks[..]] {
            let (Ok(output) | Err(output)) = self.swarm.docker(arguments);
            println!("$ docker {}\n{output}", arguments.join(" "));
        }
    }
}

/// Swarm reports a task as running only after it has passed its health check.
fn is_healthy(task: &Value) -> bool {
    task["Status"]["State"] == "running" && task["DesiredState"] == "running"
}

/// Returns the line with the undo command in a report of `watch`.
pub fn printed_undo(report: &str) -> Option<&str> {
    report.split_once("To undo it:\n")?.1.lines().next()
}
