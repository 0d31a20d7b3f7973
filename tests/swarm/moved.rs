//! Checks that a project that runs under Compose moves to the swarm by the steps that `convert` prints.

use std::time::Duration;
use std::{env, fs, thread};

use crate::support::Repository;
use crate::swarm::docker::Swarm;

/// The database makes up its data once. Each migration appends that data and a variable to a log.
const PROJECT: &str = r#"
name: moved
services:
  db:
    image: lab/busybox:1
    init: true
    command: [sh, -c, "[ -f /data/row ] || cat /proc/sys/kernel/random/uuid > /data/row; exec httpd -f -p 5432 -h /data"]
    healthcheck: {test: [CMD, "true"], interval: 2s}
    deploy: {endpoint_mode: dnsrr, placement: {constraints: [node.role == manager]}}
    volumes: ["data:/data"]
  migrate:
    image: lab/busybox:1
    command: [sh, -c, 'row=$$(wget -qO- http://db:5432/row) && echo "$$row $$WORD" >> /data/log']
    environment: {WORD: "${WORD}"}
    restart: "no"
    deploy: {placement: {constraints: [node.role == manager]}}
    volumes: ["data:/data"]
    depends_on: {db: {condition: service_healthy}}
volumes:
  data:
"#;

#[test]
#[ignore = "needs a real swarm, and Compose in $COMPOSE: bash tests/swarm/lab.sh test"]
fn a_running_project_moves_with_its_data() {
    let compose = env::var("COMPOSE").expect("set COMPOSE to the path of docker-compose");
    let swarm = Swarm::of_the_lab();
    let project = Repository::with(&[("compose.yml", PROJECT), (".env", "WORD=a$7b\n")]);
    let run = |script: &str| {
        let mut command = project.command(script);
        let own = command.get_envs().find(|it| it.0 == "PATH").and_then(|it| it.1).unwrap();
        // The steps call the Docker client, wherever it is installed.
        let path = format!("{}:{}", own.display(), env::var("PATH").unwrap());
        command.env("PATH", path);
        command.env("DOCKER_HOST", format!("unix://{}", swarm.socket("n1").display()));
        command.env("DOCKER_CONFIG", project.file("client")).env("COMPOSE", &compose);
        let output = command.output().unwrap();
        assert!(output.status.success(), "{script}: {output:?}");
    };
    let log = swarm.directory().join("n1/data/volumes/moved_data/_data/log");
    let migrations = |count: usize| {
        let read = || fs::read_to_string(&log).unwrap_or_default();
        for _ in 0..120 {
            if read().lines().count() >= count {
                break;
            }
            thread::sleep(Duration::from_secs(1));
        }
        read()
    };
    run(r#"mkdir -p client/cli-plugins && ln -s "$COMPOSE" client/cli-plugins/docker-compose"#);
    run("docker compose up --detach");
    let first = migrations(1);
    assert!(first.ends_with(" a$7b\n"), "{first}");
    for step in project.json("convert")["next"].as_array().unwrap() {
        run(step.as_str().unwrap());
    }
    assert_eq!(migrations(2), first.repeat(2));
    swarm.reset();
}
