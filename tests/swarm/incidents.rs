//! Deploys that are harmful only because something else is already wrong. The deploy job must stop each of them.

use std::thread;

use crate::swarm::docker::{Swarm, lab};
use crate::swarm::pipeline::{Pipeline, printed_undo, publish};
use crate::swarm::registry::Registry;
use crate::swarm::user::eventually;

/// `app` exits unless its database answers. The image of `db` only has the name of a database.
const CLIENT_AND_DATABASE: &str = r#"
services:
  app:
    image: "%REGISTRY%/app:good"
    init: true
    command: [sh, -c, 'busybox timeout 3 wget -qO /tmp/up "$$DB_URL" && exec sleep 99999']
    environment: {DB_URL: "http://db:5432/bin/sh", RELEASE: "%RELEASE%"}
    healthcheck: {test: "[ -s /tmp/up ]", interval: 2s, timeout: 2m, retries: 30}
    deploy:
      endpoint_mode: dnsrr
      placement: {constraints: [node.hostname == n2]}
      restart_policy: {delay: 1s}
      update_config: {order: start-first, failure_action: rollback, monitor: 2s}
  db:
    image: "%REGISTRY%/postgres:16.4"
    entrypoint: [sh, -c, "trap 'exit 0' TERM; httpd -f -p 5432 -h / & wait"]
    volumes: ["data:/var/lib/postgresql/data"]
    deploy:
      replicas: %DATABASES%
      endpoint_mode: dnsrr
      placement: {constraints: [node.hostname == n2]}
volumes: {data: {}}
"#;

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_job_stops_a_deploy_that_makes_an_incident_worse() {
    let swarm = Swarm::of_the_lab();
    publish(&swarm, "good", "good");
    publish(&swarm, "crash", "bad");
    publish(&swarm, "fixed", "fixed");
    let registry = Registry::public(&swarm);
    registry.push("lab/app:crash", "app:bad-again");
    registry.push("lab/app:fixed", "app:fixed-again");
    registry.push("lab/app:good", "postgres:16.4");

    let incidents = [dead_node, moved_label, crashing_image, rollback_by_hand, stopped_database];
    thread::scope(|scope| {
        for incident in incidents {
            let swarm = &swarm;
            scope.spawn(move || incident(swarm));
        }
    });
    swarm.reset();
}

fn dead_node(swarm: &Swarm) {
    let job = Pipeline::new(swarm, "dead");
    commit_with_volume(&job, "good", "node.labels.zone == c");
    start(&job);

    lab(&["kill", "5"]);
    eventually("the task is pending", || has_task(&job, "pending"));
    job.shell("swarm-plan check --live dead")
        .says("`n5`, but it is down")
        .lacks("correct the constraint");
    commit_with_volume(&job, "good", "node.hostname == n4");
    assert_stops(&job, "stays on `n5`, which is down");

    lab(&["start", "5"]);
    swarm.wait_for(5);
    eventually("the task is back", || job.works());
    commit_with_volume(&job, "good", "node.hostname == n5");
    assert_eq!(job.objection(), None);
}

fn moved_label(swarm: &Swarm) {
    let job = Pipeline::new(swarm, "label");
    let update =
        |args: [&str; 3]| swarm.docker(&[&["node", "update"], &args[..]].concat()).unwrap();
    update(["--label-add", "store=main", "n3"]);
    commit_with_volume(&job, "good", "node.labels.store == main");
    start(&job);

    update(["--label-add", "store=main", "n4"]);
    update(["--label-rm", "store", "n3"]);
    eventually("the task has moved", || job.tasks().len() > 1 && job.works());

    commit_with_volume(&job, "fixed", "node.labels.store == main");
    job.shell("swarm-plan diff --live label").says("has moved to `n4` without its data");
    assert_eq!(job.objection(), None);
    update(["--label-rm", "store", "n4"]);
}

fn crashing_image(swarm: &Swarm) {
    const KEYS: &str = "deploy: {replicas: 2, update_config: {delay: 5s, monitor: 20s}, \
        restart_policy: {delay: 2s}, placement: {constraints: [node.hostname == n1]}}";
    let job = Pipeline::new(swarm, "crash");
    job.commit("good", KEYS, "");
    start(&job);
    job.commit("bad", KEYS, "");
    job.deploy().exits(1);
    assert_eq!(job.healthy_tasks(), 1);

    job.commit("bad-again", KEYS, "");
    assert_stops(&job, "will stop an old task that still works");

    job.commit("fixed", KEYS, "");
    job.shell("swarm-plan diff --live crash").says("The last working task can stop");
    assert_eq!(job.objection(), None);
    swarm.remove_stack("crash");
}

fn rollback_by_hand(swarm: &Swarm) {
    const KEYS: &str = "deploy: {placement: {constraints: [node.hostname == n3]}}";
    let job = Pipeline::new(swarm, "hand");
    for tag in ["good", "fixed"] {
        job.commit(tag, KEYS, "");
        start(&job);
    }
    job.shell("docker service rollback --detach hand_app").exits(0);
    eventually("the rollback ends", || job.works());

    job.commit("fixed-again", KEYS, "");
    assert_stops(&job, "was rolled back before");
}

fn stopped_database(swarm: &Swarm) {
    let job = Pipeline::new(swarm, "stopped");
    let commit = |release: &str, databases: &str| {
        let stack = CLIENT_AND_DATABASE.replace("%REGISTRY%", &Registry::public(swarm).address);
        job.commit_file(&stack.replace("%RELEASE%", release).replace("%DATABASES%", databases));
    };
    let has_database =
        || swarm.tasks().iter().any(|it| it.service == "stopped_db" && it.state == "running");
    commit("1", "1");
    start(&job);
    commit("1", "0");
    start(&job);
    eventually("the database has stopped", || !has_database());

    commit("2", "0");
    assert_stops(&job, "`app` will restart while `db` is down");
    let report = job.deploy().exits(1).says("depends on stopped_db, which is down");
    assert_eq!(printed_undo(&report.out), None);

    job.shell("docker service scale --detach stopped_db=1").exits(0);
    eventually("the database is back", has_database);
    commit("2", "1");
    assert_eq!(job.objection(), None);
    job.deploy().exits(0);
}

fn commit_with_volume(job: &Pipeline, tag: &str, constraint: &str) {
    let keys =
        format!("volumes: ['data:/data'], deploy: {{placement: {{constraints: [{constraint}]}}}}");
    job.commit(tag, &keys, "volumes: {data: {}}\n");
}

/// Deploys without the job, and waits until `app` works.
fn start(job: &Pipeline) {
    job.shell(&format!("docker stack deploy -c stack.yml {}", job.stack)).exits(0);
    eventually(&format!("{} works", job.service), || job.works());
}

fn has_task(job: &Pipeline, state: &str) -> bool {
    job.tasks().iter().any(|it| it["Status"]["State"] == state)
}

#[track_caller]
fn assert_stops(job: &Pipeline, reason: &str) {
    let objection = job.objection();
    assert!(objection.as_ref().is_some_and(|it| it.contains(reason)), "{objection:?}");
}
