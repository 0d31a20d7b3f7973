//! Tests against a real swarm with failed jobs, paused updates, dead nodes and manual changes, and
//! of `export`.

use std::collections::BTreeSet;
use std::process::Command;

use crate::support::{Repository, root};
use crate::swarm::docker::Swarm;

const IMAGE: &str = "image: lab/busybox:1, stop_signal: SIGKILL";
const DEPLOY: &str = "docker stack deploy --detach=true --resolve-image never -c stack.yml";

/// Runs commands in a repository against the lab's manager.
struct Operator<'a> {
    swarm: &'a Swarm,
    folder: Repository,
}

impl<'a> Operator<'a> {
    fn new(swarm: &'a Swarm) -> Self {
        Self { swarm, folder: Repository::with(&[]) }
    }

    /// Runs a command, and returns its exit code and output.
    fn run(&self, line: &str) -> (i32, String) {
        let mut words = line.split(' ');
        let program = words.next().unwrap();
        let program =
            if program == "swarm-plan" { env!("CARGO_BIN_EXE_swarm-plan") } else { program };
        let host = format!("unix://{}", self.swarm.socket("n1").display());
        let mut command = Command::new(program);
        let done = command
            .args(words)
            .current_dir(self.folder.path())
            .env("DOCKER_HOST", host)
            .output()
            .unwrap();
        (
            done.status.code().unwrap(),
            String::from_utf8([done.stdout, done.stderr].concat()).unwrap(),
        )
    }

    /// Asserts the exit code of a command, and that its output contains each string.
    #[track_caller]
    fn expect(&self, line: &str, code: i32, texts: &[&str]) {
        let (actual, output) = self.run(line);
        let flat = output.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(
            actual == code && texts.iter().all(|it| flat.contains(it)),
            "{line}: {actual}\n{output}"
        );
    }

    fn write_service(&self, definition: &str) {
        self.folder.write("stack.yml", format!("services:\n  web: {{{definition}}}\n"));
    }

    /// Deploys a service, and waits until its tasks run.
    fn deploy(&self, stack: &str, definition: &str) {
        self.write_service(definition);
        self.expect(&format!("{DEPLOY} {stack}"), 0, &[]);
        self.swarm.settled();
    }
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn watch_reports_a_job_that_is_out_of_attempts() {
    let swarm = Swarm::of_the_lab();
    let project = Operator::new(&swarm);
    let policy = "{condition: on-failure, max_attempts: 2, delay: 1s}";
    project.write_service(&format!(
        "{IMAGE}, command: [\"false\"], deploy: {{mode: replicated-job, restart_policy: {policy}}}"
    ));
    let verdict = ["failed to deploy", "Swarm will not restart it", "3 times"];
    project.expect(&format!("swarm-plan watch --timeout 2m -- {DEPLOY} job"), 1, &verdict);
    swarm.reset();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn watch_counts_the_old_tasks_of_a_paused_start_first_update() {
    let swarm = Swarm::of_the_lab();
    let project = Operator::new(&swarm);
    let deploy = "deploy: {replicas: 2, update_config: {order: start-first}}";
    project.deploy("first", &format!("{IMAGE}, {deploy}"));
    project.write_service(&format!("image: 127.0.0.1:5999/none:1, {deploy}"));
    let verdict = ["the update is paused", "2 tasks of the old version still run"];
    project.expect(&format!("swarm-plan watch --timeout 2m -- {DEPLOY} first"), 1, &verdict);
    swarm.reset();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_task_on_a_dead_node_is_not_counted() {
    let swarm = Swarm::of_the_lab();
    let project = Operator::new(&swarm);
    let workers = "placement: {constraints: [node.role == worker]}, restart_policy: {delay: 1s}";
    project.deploy("dead", &format!("{IMAGE}, deploy: {{{workers}}}"));
    let node = swarm.tasks().into_iter().find(|it| it.service == "dead_web").unwrap().node.unwrap();
    let lab = |action: &str| {
        let script = root().join("tests/swarm/lab.sh");
        assert!(
            Command::new("bash").arg(script).args([action, &node[1..]]).status().unwrap().success()
        );
    };
    lab("cut");
    swarm.wait_for(4);
    // The node must come back even if an assertion fails.
    let result = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
        project.expect("swarm-plan watch dead --timeout 2m", 0, &["1/1 tasks run"]);
        project.write_service(&format!("{IMAGE}, environment: {{A: b}}, deploy: {{{workers}}}"));
        project.expect(
            "swarm-plan diff --live -s dead -c stack.yml",
            0,
            &["will restart and be down for"],
        );
        project.write_service(&format!(
            "{IMAGE}, deploy: {{resources: {{reservations: {{cpus: \"999\"}}}}}}"
        ));
        let verdict = ["failed to deploy", "is pending: no suitable node"];
        project.expect(&format!("swarm-plan watch --timeout 40s -- {DEPLOY} dead"), 1, &verdict);
    }));
    lab("join");
    swarm.wait_for(5);
    swarm.reset();
    result.unwrap();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn deploying_an_exported_stack_restarts_no_task() {
    let swarm = Swarm::of_the_lab();
    let project = Operator::new(&swarm);
    project.folder.write("site.conf", "site");
    project.folder.write(
        "stack.yml",
        r#"
services:
  web:
    image: lab/busybox:1
    command: [sh, -c, 'echo "$$HOSTNAME" && exec sleep 1000']
    stop_signal: SIGKILL
    stop_grace_period: 10s
    environment: {DB_PASSWORD: Zr5cJm9x$$Wd3KqL7t, ENABLED: "no", EMPTY: ""}
    ports: ["18080:80", {target: 514, protocol: udp, mode: host}]
    networks: {default: {aliases: [shop]}, back: {}}
    volumes: ["data:/data", "/tmp:/host:ro", {type: tmpfs, target: /scratch}]
    secrets: [{source: key, target: api_key, mode: 0400}]
    configs: [site]
    healthcheck: {test: "true", interval: 1s}
    extra_hosts: ["db:192.0.2.7"]
    deploy:
      replicas: 2
      resources: {limits: {memory: 64M}}
      restart_policy: {condition: any}
      update_config: {order: start-first}
  agent:
    image: lab/busybox:2
    stop_signal: SIGKILL
    deploy: {mode: global, placement: {constraints: [node.role == manager]}}
networks:
  back: {attachable: true}
volumes:
  data: {}
secrets:
  key: {file: site.conf}
configs:
  site: {file: site.conf}
"#,
    );
    project.expect(&format!("{DEPLOY} kept"), 0, &[]);
    let running = || -> BTreeSet<String> {
        swarm.settled().into_iter().filter(super::docker::Task::is_wanted).map(|it| it.id).collect()
    };
    let before = running();
    let (code, exported) = project.run("swarm-plan export kept");
    assert!(
        code == 0 && !exported.contains("Zr5cJm9x") && !exported.contains("cannot express"),
        "{exported}"
    );
    project.folder.write("stack.yml", &exported);
    let deploy = "env DB_PASSWORD=Zr5cJm9x$Wd3KqL7t docker stack deploy --resolve-image changed -c stack.yml kept";
    project.expect(
        &format!("swarm-plan watch --timeout 2m -- {deploy}"),
        0,
        &["as specified in the stack files"],
    );
    assert_eq!((before.len(), &before), (3, &running()), "{exported}");
    swarm.reset();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn repository_diff_reports_drift_and_outages() {
    let swarm = Swarm::of_the_lab();
    let project = Operator::new(&swarm);
    let web = "image: \"lab/busybox:${TAG}\", stop_signal: SIGKILL, configs: [site]";
    let stack = format!("services:\n  web: {{{web}}}\nconfigs:\n  site: {{file: site.conf}}\n");
    project.folder.write("stack.yml", stack);
    project.folder.write("site.conf", "one");
    project.folder.write("Makefile", format!("TAG ?= 1\nexport TAG\ndeploy:\n\t{DEPLOY} repo\n"));
    project.expect(
        "swarm-plan watch --timeout 2m -- make deploy",
        0,
        &["as specified in the stack files"],
    );
    let diff = "swarm-plan diff --live --exit-code";
    project.expect(diff, 0, &["✓ no changes"]);
    project.folder.write("site.conf", "two");
    project.expect(diff, 1, &["config site has changed"]);
    project.folder.write("site.conf", "one");
    swarm.set_all("drain");
    swarm.settled();
    project.expect(diff, 1, &["0 of 1 task runs: no suitable node"]);
    project.expect(
        "docker service create -d --no-resolve-image --name stray lab/busybox:1",
        0,
        &[],
    );
    project.expect(
        "docker service update -d --no-resolve-image --image lab/crash:1 repo_web",
        0,
        &[],
    );
    project.expect(diff, 1, &["stray was created by hand", "~ image: lab/crash:1"]);
    swarm.reset();
}
