//! Runs the commands of `diff --show steps` as they are printed.

use std::collections::BTreeSet;
use std::thread;
use std::time::Duration;

use crate::swarm::docker::{Swarm, list};
use crate::swarm::user::User;

/// The API exits unless its database answers, and its variable and its config have arrived unchanged.
const STACK: &str = r#"
x-service: &service
  image: lab/busybox:1
  init: true
  deploy:
    endpoint_mode: dnsrr
    placement: {constraints: [node.role == manager]}
    restart_policy: {delay: 1s}
    update_config: {failure_action: rollback, monitor: 2s}
services:
  api:
    <<: *service
    command: [sh, -c, '[ "$$(wget -qO- "$$DB_URL")" = "$$PRICE" ] && exec sleep 9999']
    env_file: api.env
  db:
    <<: *service
    command: [sh, -c, "sleep 2; exec httpd -f -p 5432 -h /"]
    configs: [price]
  kv1: &member {<<: *service, environment: {PEERS: "kv1,kv2,kv3"}}
  kv2: *member
  kv3: *member
configs:
  price: {file: ./price.txt}
"#;

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_printed_steps_update_a_stack_without_harm() {
    let user = User::of(Swarm::of_the_lab());
    let (swarm, repository) = (&user.swarm, &user.repository);
    let deploy = || swarm.deploy("shop", &repository.file("deploy/stack.yml")).unwrap();
    let running = || swarm.tasks().into_iter().filter(|it| it.state == "running" && it.is_wanted());
    let services = ["shop_db", "shop_kv1", "shop_kv2", "shop_kv3", "shop_api"];
    repository.write("deploy/api.env", "DB_URL=http://db:5432/price\nPRICE=a$b\n");
    repository.write("deploy/price.txt", "a$b");
    repository.write("deploy/stack.yml", STACK);
    deploy();
    for service in services {
        user.sees(service, 1, "lab/busybox:1");
    }

    repository.write("deploy/stack.yml", STACK.replace("busybox:1", "busybox:2"));
    let report = user.ask(
        "diff",
        "--live --images=false --resolve-image never --show steps -c deploy/stack.yml shop",
    );
    assert!(
        report.contains("cluster-restarts-together") && report.contains("in 5 steps"),
        "{report}"
    );
    let commands = report.lines().filter(|it| it.trim_start().starts_with("swarm-plan "));
    let script = commands.collect::<Vec<_>>().join("\n");
    let (path, mut fewest_members) = (std::env::var("PATH").unwrap(), 3);
    let mut shell = repository.command(&format!("PATH=$PATH:'{path}'; {script}")).spawn().unwrap();
    while shell.try_wait().unwrap().is_none() {
        fewest_members =
            fewest_members.min(running().filter(|it| it.service.starts_with("shop_kv")).count());
        thread::sleep(Duration::from_millis(200));
    }
    assert!(shell.wait().unwrap().success(), "{script}");
    assert_eq!(fewest_members, 2);
    for service in list(&swarm.get("/services")) {
        assert_eq!(service["UpdateStatus"]["State"], "completed", "{service}");
    }

    let tasks = || -> BTreeSet<String> {
        services.iter().flat_map(|it| swarm.tasks_with(it, "lab/busybox:2")).collect()
    };
    let before = tasks();
    deploy();
    thread::sleep(Duration::from_secs(2));
    for service in list(&swarm.get("/services")) {
        assert_eq!(service["Spec"], service["PreviousSpec"]);
    }
    assert_eq!((before.len(), running().count(), tasks()), (5, 5, before));
}
