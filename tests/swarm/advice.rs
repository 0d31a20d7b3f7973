//! Runs the commands that reports print, exactly as printed, and checks that they do what was promised.

use std::thread::sleep;
use std::time::{Duration, Instant};

use crate::support::{CommandOutput, Repository};
use crate::swarm::docker::{Swarm, list};

/// A user whose default swarm is not the lab, so that a command works only if it has kept `-H`.
struct User {
    swarm: Swarm,
    repository: Repository,
    host: String,
}

impl User {
    fn new() -> Self {
        let (swarm, repository) = (Swarm::of_the_lab(), Repository::with(&[("key.txt", "one")]));
        let host = format!("unix://{}", swarm.socket("n1").display());
        Self { swarm, repository, host }
    }

    /// Writes `stack.yml` with these services, each of which gets an image unless it has one.
    fn write(&self, services: &[(&str, &str)], rest: &str) {
        let service = |(name, keys): &(&str, &str)| {
            let image = if keys.contains("image:") { "" } else { "image: 'lab/busybox:1', " };
            format!("  {name}: {{{image}{keys}}}\n")
        };
        let services: Vec<String> = services.iter().map(service).collect();
        self.repository.write("stack.yml", format!("services:\n{}{rest}", services.concat()));
    }

    fn deploy(&self) {
        self.swarm.deploy("shop", &self.repository.file("stack.yml")).unwrap();
    }

    /// Runs a script that can use `docker`.
    fn shell(&self, script: &str) -> CommandOutput {
        let path = std::env::var("PATH").unwrap();
        self.repository.shell(&format!("PATH=$PATH:'{path}'; {script}"))
    }

    /// Runs swarm-plan on the lab, and returns all that it prints.
    fn ask(&self, command: &str, rest: &str) -> String {
        let script = format!("COLUMNS=1000 swarm-plan {command} -H {} {rest} 2>&1", self.host);
        self.shell(&script).out
    }

    fn ask_live(&self, command: &str) -> String {
        self.ask(command, "--live --images=false --resolve-image never -c stack.yml shop")
    }

    fn watch_deploy(&self) -> String {
        let deploy = "stack deploy --detach=true --resolve-image never -c stack.yml shop";
        self.ask("watch --timeout 3m", &format!("-- docker -H {} {deploy}", self.host))
    }

    /// Runs the first command in a report that starts with `words`, with a value for its placeholder.
    fn follow(&self, report: &str, words: &str) {
        let start = report.find(&format!("docker -H {} {words}", self.host));
        let rest = &report[start.unwrap_or_else(|| panic!("no `{words}` in:\n{report}"))..];
        let command = rest.split(['`', '\n', '"']).next().unwrap();
        let command = command.replace("FILE", "key.txt");
        let done = self.shell(&command);
        assert_eq!(done.code, 0, "{command}: {}", done.text());
    }

    /// Waits until exactly `count` tasks of a service run, all with this image.
    fn sees(&self, service: &str, count: usize, image: &str) {
        let start = Instant::now();
        loop {
            let mut tasks = self.swarm.tasks();
            tasks.retain(|it| it.service == service && it.state == "running");
            if tasks.len() == count && tasks.iter().all(|it| it.image == image && it.is_wanted()) {
                return;
            }
            assert!(start.elapsed() < Duration::from_secs(120), "{service}: {tasks:#?}");
            sleep(Duration::from_millis(300));
        }
    }

    fn has(&self, path: &str, name: &str) -> bool {
        list(&self.swarm.get(path)).any(|it| it["Spec"]["Name"] == name || it["Name"] == name)
    }
}

const ONE: &str = "lab/busybox:1";

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_commands_for_services_do_what_they_promise() {
    let user = User::new();

    // A server that Swarm stops exits with 0, and stays down. The check passes once the flag exists.
    let flags = user.repository.path().display();
    let server = format!(
        "volumes: ['{flags}:/flags'], healthcheck: {{test: [CMD, cat, /flags/up], interval: 2s, retries: 2}}, \
         command: [sh, -c, \"trap 'exit 0' TERM; sleep 100000 & wait\"], \
         deploy: {{restart_policy: {{condition: on-failure}}}}"
    );
    user.write(&[("web", &server)], "");
    let report = user.watch_deploy();
    assert!(report.contains('✗') && report.contains("health check"), "{report}");
    for command in ["diff", "plan", "check"] {
        let report = user.ask_live(command);
        assert!(report.contains("exited with 0") && !report.contains('✓'), "{report}");
    }
    user.repository.write("up", "");
    user.follow(&report, "service update --force");
    user.sees("shop_web", 1, ONE);

    // A release whose update fails is undone, and its new service is removed.
    user.write(&[("api", "init: true")], "");
    user.deploy();
    user.sees("shop_api", 1, ONE);
    user.follow(&user.ask_live("check"), "service rm shop_web");
    assert!(!user.has("/services", "shop_web"));
    user.write(&[("api", "image: 'lab/crash:1'"), ("new", "init: true")], "");
    let report = user.watch_deploy();
    user.follow(&report, "service rollback");
    user.follow(&report, "service rm");
    user.sees("shop_api", 1, ONE);
    assert!(!user.has("/services", "shop_new"));

    // The missing objects are created, and the deploy then waits for a migration that is a job.
    let job = "command: ['true'], secrets: [key], configs: [page], networks: [edge], deploy: {mode: replicated-job}";
    let external = "secrets: {key: {external: true}}\nconfigs: {page: {external: true}}\n\
                    networks: {edge: {external: true}}\n";
    user.write(&[("migrate", job)], external);
    let report = user.ask_live("check");
    for words in ["secret create", "config create", "network create"] {
        user.follow(&report, words);
    }
    let deploy = "stack deploy --detach=false --resolve-image never -c stack.yml shop";
    user.shell(&format!("timeout 120 docker -H {} {deploy}", user.host)).exits(0);

    // Without the job, nothing uses these objects.
    user.swarm.docker(&["service", "rm", "shop_migrate"]).unwrap();
    user.write(&[("api", "init: true")], "");
    let report = user.ask("unused", "");
    for (words, path, name) in [("secret rm", "/secrets", "key"), ("config rm", "/configs", "page")]
    {
        user.follow(&report, words);
        assert!(!user.has(path, name), "{report}");
    }
    let _ = user.swarm.docker(&["network", "rm", "edge"]);
    user.swarm.reset();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_commands_for_nodes_do_what_they_promise() {
    let user = User::new();
    let pinned = "deploy: {placement: {constraints: [node.hostname == n2]}";
    user.write(&[("store", &format!("{pinned}, restart_policy: {{max_attempts: 1}}}}"))], "");
    user.deploy();
    user.sees("shop_store", 1, ONE);

    // A maintenance that is asked again halfway brings the node back.
    let report = user.ask_live("plan --maintenance");
    assert!(report.contains("max_attempts"), "{report}");
    user.follow(&report, "node update --availability drain n2");
    user.sees("shop_store", 0, ONE);
    user.follow(&user.ask_live("plan --maintenance"), "node update --availability active n2");
    user.sees("shop_store", 1, ONE);

    // The first drain has used the only attempt.
    user.follow(&report, "node update --availability drain n2");
    user.sees("shop_store", 0, ONE);
    user.follow(&report, "node update --availability active n2");
    sleep(Duration::from_secs(10));
    assert!(user.swarm.tasks().iter().all(|it| !it.is_wanted()));

    // A label gives a pending task its node.
    user.write(&[("gold", "deploy: {placement: {constraints: [node.labels.tier == gold]}}")], "");
    user.deploy();
    user.follow(&user.ask_live("plan"), "node update --label-add");
    user.sees("shop_gold", 1, ONE);
    for node in user.swarm.host_names().values() {
        // Only one node has the label.
        let _ = user.swarm.docker(&["node", "update", "--label-rm", "tier", node]);
    }
    user.swarm.reset();
}
