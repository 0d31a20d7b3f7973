//! Follows the printed advice after two bad releases, and after a volume was renamed by mistake.

use std::time::Duration;
use std::{fs, thread};

use crate::swarm::docker::{Swarm, text};
use crate::swarm::pipeline::{Pipeline, printed_undo, publish};
use crate::swarm::user::eventually;

const PINNED: &str = "placement: {constraints: [node.hostname == n3]}";

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_undo_of_two_bad_releases_keeps_a_healthy_task() {
    let swarm = Swarm::of_the_lab();
    let pipeline = Pipeline::new(&swarm, "shop");
    let good_digest = publish(&swarm, "good", "1.0");
    publish(&swarm, "crash1", "1.1");
    publish(&swarm, "crash2", "1.2");

    // `docker service update` sorts these mounts, and therefore replaces the good task too.
    let keys = format!(
        "volumes: ['uploads:/a', 'cache:/b'], \
         deploy: {{{PINNED}, restart_policy: {{delay: 1s}}, update_config: {{order: start-first}}}}"
    );
    let release = |tag: &str| {
        pipeline.commit(tag, &keys, "volumes: {uploads: {}, cache: {}}\n");
        pipeline.deploy()
    };
    release("1.0").exits(0);
    publish(&swarm, "crash3", "1.0");

    while_serving(&pipeline, || {
        release("1.1").exits(1);
        release("1.2").exits(1);
        eventually("Swarm has forgotten the first bad release", || {
            pipeline
                .tasks()
                .iter()
                .all(|it| !text(&it["Spec"]["ContainerSpec"]["Image"]).contains(":1.1@"))
        });

        let report = pipeline
            .shell("swarm-plan watch shop")
            .exits(1)
            .says("will restart 1 healthy task")
            .out;
        let undo = printed_undo(&report).unwrap();
        for _ in 0..2 {
            pipeline.shell(undo).exits(0);
            eventually("the good version is back", || pipeline.works());
        }
        // The second run removes the extra tasks that Swarm can leave after the first.
        eventually("exactly one task serves", || pipeline.healthy_tasks() == 1);
    });

    let image = text(&pipeline.inspect()["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"]);
    assert!(image.ends_with(&good_digest), "{image}");
    swarm.reset();
}

/// Runs `work`, and asserts that the service has a healthy task the whole time.
fn while_serving(pipeline: &Pipeline, work: impl FnOnce() + Send) {
    thread::scope(|scope| {
        let worker = scope.spawn(work);
        while !worker.is_finished() {
            assert!(pipeline.healthy_tasks() > 0, "no task serves: {:?}", pipeline.tasks());
            thread::sleep(Duration::from_millis(200));
        }
    });
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn reverting_a_volume_rename_returns_to_the_data() {
    let swarm = Swarm::of_the_lab();
    let pipeline = Pipeline::new(&swarm, "shop");
    publish(&swarm, "good", "good");
    let mount = |volume: &str| {
        let keys = format!(
            "volumes: ['{volume}:/data'], deploy: {{{PINNED}, update_config: {{monitor: 1s}}}}"
        );
        pipeline.commit("good", &keys, &format!("volumes: {{{volume}: {{}}}}\n"));
    };
    let read_marker = || {
        let container = swarm.on("n3", &["ps", "-q", "--filter", "name=shop_app"]).unwrap();
        swarm.on("n3", &["exec", &container, "cat", "/data/marker"]).ok()
    };

    mount("rows");
    pipeline.deploy().exits(0);
    fs::write(swarm.directory().join("n3/data/volumes/shop_rows/_data/marker"), "orders").unwrap();

    // The job objects to the rename, and someone deploys it anyway.
    mount("renamed");
    assert!(pipeline.objection().unwrap().contains("data-left-behind"));
    pipeline.deploy().exits(0);
    assert_eq!(read_marker(), None);

    mount("rows");
    for command in
        ["diff --live shop", "diff --live", "plan --live shop", "check --live --show info shop"]
    {
        let report = pipeline.shell(&format!("swarm-plan {command}")).exits(0);
        report.lacks("copy the data").lacks("without its data").lacks("volume rm");
    }
    pipeline
        .shell("swarm-plan check --live --show info shop")
        .says("return to its data in `shop_rows`");
    assert_eq!(pipeline.objection(), None);
    pipeline.deploy().exits(0);
    assert_eq!(read_marker().as_deref(), Some("orders"));

    // Repeating the mistake is not a return, although the service has used that volume before.
    mount("renamed");
    assert!(pipeline.objection().unwrap().contains("from `shop_rows` to `shop_renamed`"));
    swarm.reset();
}
