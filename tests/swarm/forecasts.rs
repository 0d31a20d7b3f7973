//! Compares what `plan` says about a bad release and about internal callers with what they meet.

use std::time::{Duration, Instant};

use regex::Regex;

use crate::swarm::docker::Swarm;
use crate::swarm::user::{User, eventually};

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_version_that_never_becomes_healthy_stops_no_old_task() {
    let user = User::of(Swarm::of_the_lab());
    let write = |version: u8, check: &str| {
        let keys = format!(
            "image: 'lab/busybox:{version}', stop_grace_period: 1s, \
             healthcheck: {{test: [CMD, '{check}'], interval: 1s, retries: 2}}, \
             deploy: {{replicas: 2, update_config: {{order: start-first, monitor: 2m}}}}"
        );
        user.write(&[("web", &keys)], "");
    };
    write(1, "true");
    user.deploy();
    user.sees("shop_web", 2, "lab/busybox:1");
    let old_tasks = user.swarm.tasks_with("shop_web", "lab/busybox:1");

    let report = user.ask_live("plan --show updates");
    let forecast = Regex::new(
        r"never becomes healthy:\s+\S+\s+the update will pause, and the old version will keep running",
    );
    assert!(forecast.unwrap().is_match(&report), "{report}");

    write(2, "false");
    user.deploy();
    eventually("the update pauses", || {
        user.swarm.get("/services/shop_web")["UpdateStatus"]["State"] == "paused"
    });
    user.sees("shop_web", 2, "lab/busybox:1");
    assert_eq!(user.swarm.tasks_with("shop_web", "lab/busybox:1"), old_tasks);
    user.swarm.reset();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn an_internal_service_is_down_while_its_task_stops() {
    const SECONDS_TO_STOP: u64 = 8;

    let user = User::of(Swarm::of_the_lab());
    let on_n1 = "placement: {constraints: [node.hostname == n1]}";
    let write = |version: u8| {
        // The server keeps listening until the task ends, so only Swarm can cause the outage.
        let api = format!(
            "image: 'lab/busybox:{version}', stop_grace_period: 30s, deploy: {{endpoint_mode: dnsrr, {on_n1}}}, \
             command: [sh, -c, \"echo {version} > /index.html; trap 'sleep {SECONDS_TO_STOP}; exit' TERM; httpd -f -h / & wait\"]"
        );
        user.write(&[("api", &api), ("client", &format!("deploy: {{{on_n1}}}"))], "");
    };
    write(1);
    user.deploy();
    user.sees("shop_client", 1, "lab/busybox:1");
    let client = user.swarm.on("n1", &["ps", "--quiet", "--filter", "name=shop_client"]).unwrap();
    let served_version = || {
        let script = "address=$(busybox nslookup -type=a api | busybox awk '/^Address/ && !/127.0.0.11/ {print $2; exit}'); \
                      [ -n \"$address\" ] && busybox timeout 2 wget -qO- http://$address/";
        let request = ["exec", client.trim(), "sh", "-c", script];
        user.swarm.on("n1", &request).unwrap_or_default().trim().to_owned()
    };
    eventually("the old version answers", || served_version() == "1");

    write(2);
    let report = user.ask_live(&format!("plan --assume pull=0s,start=0s,stop={SECONDS_TO_STOP}s"));
    let seconds = Regex::new(r"down for (\d+)s").unwrap().captures(&report).expect(&report);
    let predicted = Duration::from_secs(seconds[1].parse().unwrap());

    let mut last_answered = Instant::now();
    user.deploy();
    eventually("the new version answers", || {
        let (asked, version) = (Instant::now(), served_version());
        if version == "1" {
            last_answered = asked;
        }
        version == "2"
    });

    // A busy machine only makes the real outage longer.
    let real = last_answered.elapsed();
    println!("the service was down for {real:?}, predicted {predicted:?}");
    assert!(
        predicted.as_secs() >= SECONDS_TO_STOP && real + Duration::from_secs(2) >= predicted,
        "{report}"
    );
    user.swarm.reset();
}
