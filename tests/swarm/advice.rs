//! Runs the commands that reports print, exactly as printed, and checks that they do what was promised.

use serde_json::Value;

use crate::swarm::command_kinds::{
    FOR_IMAGES, FOR_NODES, FOR_OBJECTS, FOR_RELEASES, FOR_SERVICES, FOR_SPREADING,
};
use crate::swarm::docker::{Swarm, list, text};
use crate::swarm::user::{User, eventually};

const ONE: &str = "lab/busybox:1";
const TWO: &str = "lab/busybox:2";

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_commands_for_services_do_what_they_promise() {
    let user = User::of(Swarm::of_the_lab());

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

    // A release whose update fails is undone. Its new service fails too, and is left alone.
    user.write(&[("api", "init: true")], "");
    user.deploy();
    user.sees("shop_api", 1, ONE);
    user.follow(&user.ask_live("check"), "service rm shop_web");
    assert!(!user.has("/services", "shop_web"));
    user.write(&[("api", "image: 'lab/crash:1'"), ("new", "image: 'lab/absent:1'")], "");
    let report = user.watch_deploy();
    user.follow(&report, "service rollback");
    assert!(report.contains("shop_new is new") && !report.contains("service rm"), "{report}");
    user.sees("shop_api", 1, ONE);
    user.swarm.docker(&["service", "rm", "shop_new"]).unwrap();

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
    user.shell(&format!("timeout 120 docker -H {} {deploy}", user.swarm.host())).exits(0);

    // Without the job, nothing uses these objects.
    user.swarm.docker(&["service", "rm", "shop_migrate"]).unwrap();
    user.write(&[("api", "init: true")], "");
    let report = user.ask_unused();
    for (words, path, name) in [("secret rm", "/secrets", "key"), ("config rm", "/configs", "page")]
    {
        user.follow(&report, words);
        assert!(!user.has(path, name), "{report}");
    }
    let _ = user.swarm.docker(&["network", "rm", "edge"]);
    user.has_followed(FOR_SERVICES);
    user.swarm.reset();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_commands_for_nodes_do_what_they_promise() {
    let user = User::of(Swarm::of_the_lab());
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
    // Swarm creates a replacement at once, and delays only its start.
    assert!(user.swarm.tasks().iter().all(|it| !it.is_wanted()));

    // A label gives a pending task its node.

    user.write(&[("gold", "deploy: {placement: {constraints: [node.labels.tier == gold]}}")], "");
    user.deploy();
    user.follow(&user.ask_live("plan").replace(" NODE`", " n1`"), "node update --label-add");
    user.sees("shop_gold", 1, ONE);

    // The node loses its label. `explain` then helps the next task to a node.
    let nodes = user.swarm.get("/nodes");
    let labeled = list(&nodes).find(|it| it["Spec"]["Labels"]["tier"] == "gold").unwrap();
    user.swarm.docker(&["node", "update", "--label-rm", "tier", &text(&labeled["ID"])]).unwrap();
    user.swarm.docker(&["node", "update", "--availability", "pause", "n3"]).unwrap();
    let mut report = String::new();
    eventually("a task waits for both reasons", || {
        let errors: Vec<String> = user.swarm.tasks().into_iter().map(|it| it.error).collect();
        let error =
            errors.iter().find(|it| it.contains("not available") && it.contains("constraints"));
        error.inspect(|it| report = user.explain(it)).is_some()
    });
    let values = [("KEY=VALUE", "tier=gold"), ("NODE", "n3")];
    user.follow_on("n1", &report, "node update --label-add", &values);
    user.follow_on("n1", &report, "node update --availability active", &values);
    eventually("the task runs on n3", || {
        user.swarm
            .tasks()
            .iter()
            .any(|it| it.state == "running" && it.node.as_deref() == Some("n3") && it.is_wanted())
    });
    user.swarm.docker(&["node", "update", "--label-rm", "tier", "n3"]).unwrap();
    user.has_followed(FOR_NODES);
    user.swarm.reset();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_commands_for_failed_releases_do_what_they_promise() {
    let user = User::of(Swarm::of_the_lab());
    let flags = user.repository.path().display();
    let release = |image: &str, condition: &str, action: &str| {
        let keys = format!(
            "image: '{image}', init: true, volumes: ['{flags}:/flags'], \
             environment: {{SLOT: '{{{{.Task.Slot}}}}'}}, command: [sh, -c, '[ {condition} ] && exec sleep 100000'], \
             deploy: {{replicas: 2, restart_policy: {{delay: 1s}}, rollback_config: {{monitor: 2s}}, \
             update_config: {{parallelism: 2, monitor: 2s, failure_action: {action}}}}}"
        );
        user.write(&[("api", &keys)], "");
    };
    let status = || user.swarm.get("/services/shop_api")["UpdateStatus"].clone();
    user.repository.write("up", "");
    release(ONE, "-e /flags/up", "pause");
    user.deploy();
    user.sees("shop_api", 2, ONE);

    // `explain` undoes a paused update.
    release(TWO, "$$SLOT = 2", "pause");
    user.deploy();
    eventually("the update pauses", || status()["State"] == "paused");
    let paused = user.ask("watch", "-c stack.yml shop");
    let report = user.explain(&text(&status()["Message"]));
    user.follow_on("n1", &report, "service rollback", &[("NAME", "shop_api")]);
    user.sees("shop_api", 2, ONE);

    // The rollback pauses while the old version fails too, and is resumed when that works again.
    std::fs::remove_file(user.repository.file("up")).unwrap();
    release("lab/busybox:3", "$$SLOT = 2", "rollback");
    let report = user.watch_deploy();
    assert_eq!(status()["State"], "rollback_paused", "{report}");
    assert!(!report.contains("service rollback"), "{report}");
    user.repository.write("up", "");
    let watch = || user.ask("watch", "-c stack.yml shop");
    eventually("the old version works again", || watch().contains("resumes the rollback"));
    user.follow(&watch(), "service update --detach");
    user.sees("shop_api", 2, ONE);
    assert_ne!(status()["State"], "rollback_paused");

    // Once the cause is fixed, the deploy that `watch` has written finishes the release.
    release(TWO, "-e /flags/up", "pause");
    user.follow(&paused, "stack deploy");
    user.sees("shop_api", 2, TWO);
    user.has_followed(FOR_RELEASES);
    user.swarm.reset();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_way_back_keeps_the_order_of_the_update() {
    let user = User::of(Swarm::of_the_lab());
    let flags = user.repository.path().display();
    let release = |image: &str| {
        let keys = format!(
            "image: '{image}', init: true, volumes: ['{flags}:/flags:ro'], environment: {{SLOT: '{{{{.Task.Slot}}}}'}}, \
             command: [sh, -c, '[ ! -e /flags/$$SLOT ] && exec sleep 100000'], \
             deploy: {{replicas: 2, update_config: {{order: start-first, parallelism: 2, monitor: 3s}}}}"
        );
        user.write(&[("site", &keys)], "");
    };
    release(ONE);
    user.deploy();
    user.sees("shop_site", 2, ONE);

    // The new version serves in the first slot, and fails in the second.
    user.repository.write("2", "");
    release(TWO);
    user.deploy();
    let mut report = String::new();
    eventually("`watch` offers the old image", || {
        report = user.ask("watch", "-c stack.yml shop");
        report.contains("--image")
    });

    std::fs::remove_file(user.repository.file("2")).unwrap();
    user.follow(&report, "service update --image");
    user.sees("shop_site", 2, ONE);
    let service = user.swarm.get("/services/shop_site");
    assert!(!text(&service["UpdateStatus"]["State"]).starts_with("rollback"));
    assert_eq!(service["Spec"]["Labels"]["com.docker.stack.image"], ONE);
    user.has_followed(FOR_IMAGES);
    user.swarm.reset();
}

/// No service of this test has a task.
#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_commands_for_objects_do_what_they_promise() {
    let user = User::of(Swarm::of_the_lab());
    let external = "secrets: {key: {external: true}}\nconfigs: {page: {external: true}}\n\
                    networks: {edge: {external: true}}\n";
    let service = |ports: &str| {
        format!(
            "secrets: [key], configs: [page], networks: [edge], ports: [{ports}], \
             deploy: {{replicas: 0, update_config: {{monitor: 1s}}}}"
        )
    };
    let refusal = || user.explain(&user.try_deploy().unwrap_err());

    // Each refusal leads one step further.
    let held = "'8080:80', '8081:80', '8082:80/udp', {target: 90, published: 8090, mode: host}";
    user.write(&[("a", &service(held)), ("b", &service(""))], external);
    for words in ["network create", "secret create", "config create"] {
        user.follow_on("n1", &refusal(), words, &[]);
    }
    let report = user.explain(&user.swarm.docker(&["stack", "deploy", "shop"]).unwrap_err());
    user.follow_on("n1", &report, "stack deploy", &[("NAME", "shop")]);
    assert!(user.has("/services", "shop_a") && user.has("/services", "shop_b"));

    // A service gives up the ports that another one needs, and keeps the rest.
    let moved = "'8080:80', '8082:80/udp', '8090:90'";
    user.write(&[("a", &service("'8081:80'")), ("b", &service(moved))], external);
    user.follow(&user.ask_live("diff"), "service update --publish-rm");
    let ports = user.swarm.get("/services/shop_a")["Spec"]["EndpointSpec"]["Ports"].clone();
    let published: Vec<&Value> = list(&ports).map(|it| &it["PublishedPort"]).collect();
    assert_eq!(published, [8081]);
    eventually("the ports are free", || {
        list(&user.swarm.get("/services/shop_a")["Endpoint"]["Ports"]).count() == 1
    });
    user.deploy();

    // A service makes room for one of another mode.
    let nowhere = "networks: [edge], deploy: {mode: global, placement: {constraints: [node.hostname == none]}}";
    user.write(&[("b", nowhere)], external);
    user.follow_on("n1", &refusal(), "service rm", &[("NAME", "shop_b")]);
    user.deploy();

    // The stack that has left the repository is removed from the swarm that its script named.
    let script = format!("docker -H {} stack deploy -c stack.yml shop\n", user.swarm.host());
    user.repository.write("deploy.sh", script);
    let commit = "git add --all && git -c user.name=t -c user.email=t@example.org commit -qm first";
    user.shell(&format!("git init -q && {commit} && git rm -q stack.yml deploy.sh")).exits(0);
    user.follow(&user.shell("COLUMNS=1000 swarm-plan diff --git HEAD").out, "stack rm");
    assert_eq!(list(&user.swarm.get("/services")).count(), 0);
    user.follow(&user.ask_unused(), "network rm");
    eventually("the network is gone", || !user.has("/networks", "edge"));

    // The lab has no CSI plugin, so the manager only records the cluster volume.
    let mount = "volumes: [{type: cluster, source: data, target: /data}]";
    user.write(&[("vault", mount)], "volumes: {data: {driver: csi-store}}\n");
    user.follow(&user.ask_live("check"), "volume create");
    let volume = user.swarm.get("/volumes/data");
    assert!(volume["ClusterVolume"].is_object() && volume["Driver"] == "csi-store", "{volume}");
    user.swarm.docker(&["volume", "rm", "--force", "data"]).unwrap();

    // A container keeps a network until it is disconnected.
    user.swarm.docker(&["network", "create", "held"]).unwrap();
    user.swarm.docker(&["network", "create", "-d", "overlay", "spare"]).unwrap();
    user.swarm.docker(&["run", "-d", "--name", "holder", "--network", "held", ONE]).unwrap();
    let report = user.explain(&user.swarm.docker(&["network", "rm", "held"]).unwrap_err());
    user.follow_on(
        "n1",
        &report,
        "network disconnect",
        &[("NETWORK", "held"), ("CONTAINER", "holder")],
    );
    let report = user.explain("could not find an available, non-overlapping IPv4 address pool among the defaults to assign to the network");
    user.follow_on("n1", &report, "network prune", &[]);
    eventually("both networks are gone", || {
        !user.has("/networks", "held") && !user.has("/networks", "spare")
    });
    assert!(user.has("/networks", "ingress"));
    user.swarm.docker(&["rm", "--force", "holder"]).unwrap();
    user.has_followed(FOR_OBJECTS);
    user.swarm.reset();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn scaling_up_and_down_spreads_a_service_that_starts_first() {
    let user = User::of(Swarm::of_the_lab());
    let others = "node.hostname != n1, node.hostname != n4, node.hostname != n5";
    let web = format!(
        "deploy: {{replicas: 2, update_config: {{order: start-first}}, placement: {{constraints: [{others}]}}}}"
    );
    let mail = "deploy: {placement: {constraints: [node.hostname == n2]}}";
    user.write(&[("web", &web), ("mail", mail)], "");
    user.deploy();
    user.sees("shop_web", 2, ONE);
    let nodes = || {
        let tasks = user.swarm.tasks().into_iter();
        let running =
            tasks.filter(|it| it.service == "shop_web" && it.state == "running" && it.is_wanted());
        let mut nodes: Vec<String> = running.filter_map(|it| it.node).collect();
        nodes.sort();
        nodes
    };

    let report = user.ask_live("plan --drain n3");
    assert!(report.contains("`--force` may not spread shop_web"), "{report}");
    user.swarm.docker(&["node", "update", "--availability", "drain", "n3"]).unwrap();
    eventually("both tasks run on n2", || nodes() == ["n2", "n2"]);
    user.swarm.docker(&["node", "update", "--availability", "active", "n3"]).unwrap();

    user.follow(&report, "service scale shop_web=3");
    user.follow(&report, "service scale shop_web=2");
    eventually("each node has one task", || nodes() == ["n2", "n3"]);
    user.has_followed(FOR_SPREADING);
    user.swarm.reset();
}
