//! Runs the printed commands that found, lock and repair a swarm. Two nodes leave the lab's swarm for this.

use crate::swarm::command_kinds::FOR_MEMBERS;
use crate::swarm::docker::{Swarm, lab, list};
use crate::swarm::user::{User, eventually};

/// A server that exits with 0 when Docker stops it.
const SERVER: &str = "command: [sh, -c, \"trap 'exit 0' TERM; sleep 100000 & wait\"], ports: ['8080:80'], \
                      healthcheck: {test: [CMD, 'true'], interval: 1s}, \
                      deploy: {replicas: 2, restart_policy: {condition: on-failure}, \
                      update_config: {parallelism: 2, monitor: 1s}}";

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_commands_for_members_of_a_swarm_do_what_they_promise() {
    let whole = Swarm::of_the_lab();
    let user = User::of(whole.managed_by("n4"));
    found_a_swarm(&user);
    stop_the_server(&user);
    lose_the_second_manager(&user);
    unlock_after_a_restart(&user);
    user.has_followed(FOR_MEMBERS);
    user.swarm.docker(&["swarm", "leave", "--force"]).unwrap();
    for node in ["4", "5"] {
        lab(&["rejoin", node]);
    }
    whole.reset();
}

/// Returns the explanation of the error with which the manager answers a command.
fn refusal(user: &User, words: &[&str]) -> String {
    user.explain(&user.swarm.docker(words).unwrap_err())
}

fn found_a_swarm(user: &User) {
    let report = refusal(user, &["swarm", "init"]);
    for node in ["n4", "n5"] {
        user.follow_on(node, &report, "swarm leave", &[]);
    }
    user.follow_on("n4", &refusal(user, &["node", "ls"]), "swarm init", &[]);
    user.swarm.wait_for(1);

    // The node would otherwise create its own copy of the network after the removal.
    eventually("the node is on the ingress network", || {
        user.swarm.get("/networks/ingress")["Containers"]["ingress-sbox"].is_object()
    });
    user.shell(&format!("docker -H {} network rm ingress < input.txt", user.swarm.host())).exits(0);
    eventually("the ingress network is gone", || !user.has("/networks", "ingress"));
    user.write(&[("web", SERVER)], "");
    let report = user.explain(&user.try_deploy().unwrap_err());
    user.follow_on("n4", &report, "network create --ingress", &[]);
    user.deploy();
    user.sees("shop_web", 2, "lab/busybox:1");
}

/// The server stays down once Docker has stopped it, also after another deploy.
fn stop_the_server(user: &User) {
    // A daemon that shuts down stops them too, but may remove them before Swarm sees their exit code.
    let containers = user.swarm.docker(&["ps", "--quiet"]).unwrap();
    user.swarm.docker(&[vec!["stop"], containers.lines().collect()].concat()).unwrap();
    eventually("both tasks are complete", || {
        user.swarm.tasks().iter().filter(|it| it.state == "complete").count() == 2
    });
    let report = user.watch_deploy();
    assert!(report.contains('✗') && report.contains("exited with 0"), "{report}");
    for command in ["diff", "plan", "check"] {
        let report = user.ask_live(command);
        assert!(report.contains("exited with 0") && !report.contains('✓'), "{report}");
    }
    user.follow(&report, "service update --force");
    user.sees("shop_web", 2, "lab/busybox:1");
}

fn lose_the_second_manager(user: &User) {
    let invitation = user.swarm.docker(&["swarm", "join-token", "worker"]).unwrap();
    let join: Vec<&str> =
        invitation.split_whitespace().skip_while(|it| *it != "docker").skip(1).collect();
    user.swarm.on("n5", &join).unwrap();
    user.swarm.wait_for(2);
    let managers = || {
        let nodes = user.swarm.get("/nodes");
        list(&nodes).filter(|it| it["ManagerStatus"]["Reachability"] == "reachable").count()
    };
    let promotion = ("manager", "single-manager", "node promote", 2);
    for (role, rule, words, count) in
        [promotion, ("worker", "even-manager-count", "node demote", 1), promotion]
    {
        let page = user.repository.run(&format!("rules {rule}")).text();
        user.follow_on("n4", &page, words, &[("w1 w2", "n5"), ("m4", "n5")]);
        eventually(&format!("n5 is a {role}"), || {
            let is_manager = user.swarm.on("n5", &["node", "ls"]).is_ok();
            managers() == count && is_manager == (role == "manager")
        });
    }

    user.swarm.on("n5", &["swarm", "leave", "--force"]).unwrap();
    let mut error = String::new();
    eventually("the swarm has no leader", || {
        error = user.shell(&format!("timeout 3 docker -H {} node ls", user.swarm.host())).err;
        error.contains("does not have a leader")
    });
    user.follow_on("n4", &user.explain(&error), "swarm init --force-new-cluster", &[]);
    assert_eq!(managers(), 1);
    assert!(user.has("/services", "shop_web"));
    user.swarm.docker(&["service", "rm", "shop_web"]).unwrap();
}

/// This comes last: with autolock, Docker refuses `--force-new-cluster`, and an Engine that was just unlocked
/// sometimes cannot create overlay networks.
fn unlock_after_a_restart(user: &User) {
    user.swarm.docker(&["swarm", "update", "--autolock"]).unwrap();
    let steps = user.ask_live("plan --maintenance");
    let saved = user.follow(&steps, "swarm unlock-key");
    let key = saved.split_whitespace().find(|it| it.starts_with("SWMKEY")).unwrap();
    user.repository.write("input.txt", format!("{key}\n"));
    lab(&["stop", "4"]);
    lab(&["start", "4"]);
    assert!(refusal(user, &["node", "ls"]).contains("`docker swarm unlock`"));
    user.follow_on("n4", &steps, "swarm unlock", &[]);
    user.swarm.docker(&["node", "ls"]).unwrap();
}
