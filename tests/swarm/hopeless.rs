//! Checks on a real swarm that tasks fail if a rule reports that they cannot run.

use std::collections::BTreeSet;
use std::thread::sleep;
use std::time::{Duration, Instant};

use crate::conformance::Tally;
use crate::support::{Case, root};
use crate::swarm::docker::{Swarm, Task};

/// A stack in which each service is named after the rule that reports it.
const FILE: &str = "fixtures/swarm/hopeless/all.yml";

/// The only service that keeps running.
const HEALTHY_SERVICE: &str = "fine";

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn tasks_fail_exactly_if_a_rule_predicts_it() {
    let swarm = Swarm::of_the_lab();
    let file = root().join(FILE);
    let reported: BTreeSet<_> = Case::fixture(&file).check().rules().into_iter().collect();
    swarm.deploy("hopeless", &file).unwrap();
    let mut tally = Tally::default();
    for service in swarm.service_names().into_values() {
        let name = service.strip_prefix("hopeless_").unwrap().to_owned();
        let is_reported = reported.iter().any(|it| name.starts_with(it));
        let is_lost = ends(&swarm, &service);
        tally.count("swarm: hopeless tasks", &name, is_reported == is_lost, || {
            format!("\n    Swarm: {}", if is_lost { "it ends" } else { "it runs on" })
        });
        assert_eq!(is_lost, name != HEALTHY_SERVICE, "{name}");
    }
    swarm.reset();
    tally.finish();
}

/// Whether a task of the service fails or finds no node within 30 seconds.
fn ends(swarm: &Swarm, service: &str) -> bool {
    let start = Instant::now();
    while start.elapsed() < Duration::from_secs(30) {
        let ended = |it: &Task| it.service == service && !it.error.is_empty();
        if swarm.tasks().iter().any(ended) {
            return true;
        }
        sleep(Duration::from_millis(200));
    }
    false
}
