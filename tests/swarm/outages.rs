//! Random sequences of outages, with an unrelated release during each of them.
//!
//! After every step, nothing that the deploy job let through or that a report suggested may have left the swarm worse
//! off than doing nothing, and `watch` must have ended. The seeds are chosen as in [`super::sequences`].

use std::collections::BTreeSet;
use std::sync::RwLock;

use crate::support::{CommandOutput, Dice};
use crate::swarm::docker::{Swarm, lab, list, text};
use crate::swarm::pipeline::{Pipeline, printed_undo, publish};
use crate::swarm::sequences::run_seeds;
use crate::swarm::user::eventually;

/// Each sequence that runs at the same time has one of these nodes for its database. All other tasks run on `n2`.
const DATABASE_NODES: [&str; 3] = ["3", "4", "5"];

/// This seed and the next have each outage once between them.
const DEFAULT_SEED: usize = 0;

/// A restart of the manager would disturb the other sequences, so it waits until they are between two outages.
static MANAGER: RwLock<()> = RwLock::new(());

/// `app` starts only if its database answers and its key is good. `backup` is a scheduled script, and `worker` exits
/// with 0 every 20 seconds.
const STACK: &str = r#"
x-deploy: &deploy
  endpoint_mode: dnsrr
  placement: {constraints: [node.hostname == n2]}
  restart_policy: {delay: 3s}
services:
  app:
    image: "%IMAGE%"
    init: true
    command: [sh, -c, '[ "$$(cat /run/secrets/key)" = good ] && busybox timeout 3 wget -qO /tmp/up "$$DB_URL" && exec sleep 99999']
    environment: {DB_URL: "http://db:5432/bin/sh", RELEASE: "%APP%"}
    secrets: [key]
    healthcheck: {test: "[ -s /tmp/up ]", interval: 4s, timeout: 2m, retries: 30}
    deploy: {<<: *deploy, update_config: {order: %ORDER%, monitor: 2s}}
  db:
    image: "%IMAGE%"
    command: [sh, -c, "trap 'exit 0' TERM; httpd -f -p 5432 -h / & wait"]
    deploy:
      endpoint_mode: dnsrr
      placement: {constraints: [node.hostname == n%NODE%]}
      restart_policy: {condition: on-failure, delay: 3s}
  site:
    image: "%IMAGE%"
    environment: {RELEASE: "%SITE%"}
    networks: [host]
    deploy: {<<: *deploy, update_config: {monitor: 1s}}
  backup:
    image: "%IMAGE%"
    command: ["true"]
    networks: [host]
    deploy:
      placement: {constraints: [node.hostname == n%NODE%]}
      restart_policy: {delay: 1h}
  worker:
    image: "%IMAGE%"
    init: true
    command: [sleep, "20"]
    networks: [host]
    deploy: *deploy
networks:
  host: {external: true}
secrets:
  key: {external: true, name: %KEY%}
"#;

#[derive(Clone, Copy, Debug)]
enum Outage {
    DeadNode,
    StoppedDatabase,
    ManagerRestart,
    RotatedSecret,
}

/// Each seed takes the next of these pairs, so that a few seeds cover all of them.
const PAIRS: [[Outage; 2]; 6] = [
    [Outage::DeadNode, Outage::ManagerRestart],
    [Outage::RotatedSecret, Outage::StoppedDatabase],
    [Outage::StoppedDatabase, Outage::DeadNode],
    [Outage::ManagerRestart, Outage::RotatedSecret],
    [Outage::DeadNode, Outage::RotatedSecret],
    [Outage::StoppedDatabase, Outage::ManagerRestart],
];

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn nothing_that_passes_or_is_suggested_makes_an_outage_worse() {
    let swarm = Swarm::of_the_lab();
    publish(&swarm, "good", "good");

    run_seeds(DEFAULT_SEED, DATABASE_NODES.len(), |seed, lane| {
        Sequence::new(&swarm, seed, DATABASE_NODES[lane]).run(PAIRS[seed % PAIRS.len()]);
    });
    swarm.reset();
}

struct Sequence<'a> {
    swarm: &'a Swarm,
    pipeline: Pipeline<'a>,
    dice: Dice,
    /// The number of the database's node.
    node: &'static str,
    /// The `update_config.order` of `app`.
    order: &'static str,
    /// The number of releases of `app` and of `site`.
    app_release: usize,
    site_release: usize,
    /// The name of the secret in the stack file.
    key: String,
}

impl Drop for Sequence<'_> {
    /// Leaves the lab to the next sequence, also after a failure.
    fn drop(&mut self) {
        let _manager = MANAGER.read();
        if self.swarm.on(&format!("n{}", self.node), &["version"]).is_err() {
            lab(&["start", self.node]);
        }
        // `reset` removes what this leaves.
        let _ = self.swarm.docker(&["stack", "rm", &self.pipeline.stack]);
    }
}

impl<'a> Sequence<'a> {
    fn new(swarm: &'a Swarm, seed: usize, node: &'static str) -> Self {
        let mut dice = Dice::new(seed as u64 * 1000);
        Self {
            swarm,
            pipeline: Pipeline::new(swarm, &format!("outage{seed}")),
            order: dice.of(&["start-first", "stop-first"]),
            dice,
            node,
            app_release: 0,
            site_release: 0,
            key: String::new(),
        }
    }

    fn run(mut self, outages: [Outage; 2]) {
        self.log(&format!("{outages:?} with {}", self.order));
        self.with_manager(Self::deploy_first_version);

        for outage in outages {
            match outage {
                Outage::DeadNode => self.with_manager(Self::lose_node),
                Outage::StoppedDatabase => self.with_manager(Self::stop_database),
                Outage::RotatedSecret => self.with_manager(Self::rotate_secret),
                Outage::ManagerRestart => self.restart_manager(),
            }
        }

        self.with_manager(|it| it.release_site().exits(0));
        self.log("passed");
    }

    fn with_manager<T>(&mut self, step: impl FnOnce(&mut Self) -> T) {
        let _manager = MANAGER.read();
        step(self);
    }

    fn deploy_first_version(&mut self) {
        self.use_new_key("good");
        self.commit();
        // `app` can crash a few times before its database is up, so the exit code does not matter.
        has_ended(self.pipeline.deploy());
        self.expect_recovery("the first deploy");
    }

    /// Left alone, the database returns with its node.
    fn lose_node(&mut self) {
        self.log("the node of the database dies");
        lab(&["kill", self.node]);
        eventually("the database is pending", || self.has_task("db", "pending"));

        self.release_site();
        self.release_during_database_outage();

        self.log("the node returns");
        lab(&["start", self.node]);
        self.expect_recovery("the return of the node");
    }

    fn stop_database(&mut self) {
        let database = self.name("db");
        let node = format!("n{}", self.node);
        self.log("the database is stopped");
        let container = self.swarm.on(&node, &["ps", "-qf", &format!("name={database}")]).unwrap();
        self.swarm.on(&node, &["stop", &container]).unwrap();
        eventually("the database has stopped", || !self.has_task("db", "running"));

        self.release_site();
        self.release_during_database_outage();

        self.log("the database is started");
        self.swarm.docker(&["service", "update", "--force", "--detach", &database]).unwrap();
        self.expect_recovery("the start of the database");
    }

    /// Sometimes releases `site` again, or a good version of `app`, which cannot start now.
    fn release_during_database_outage(&mut self) {
        match self.dice.below(3) {
            0 => _ = self.release_site(),
            1 => {
                self.log("release app by hand");
                self.app_release += 1;
                self.commit();
                let stack = &self.pipeline.stack;
                let watch = format!(
                    "swarm-plan config --only app {stack} | swarm-plan watch -- docker stack deploy -c - {stack}"
                );
                let report = has_ended(self.pipeline.shell(&with_timeout(&watch))).exits(1);
                assert!(
                    printed_undo(&report.out).is_none(),
                    "an undo cannot help:\n{}",
                    report.out
                );
                report.says(&format!("{}, which is down", self.name("db")));
            }
            _ => {}
        }
    }

    fn restart_manager(&mut self) {
        let _manager = MANAGER.write();
        let loses_node = self.dice.one_in(2);
        self.log(&format!("the manager restarts; a node is down: {loses_node}"));
        if loses_node {
            lab(&["kill", self.node]);
            eventually("the database is pending", || self.has_task("db", "pending"));
        }

        lab(&["stop", "1"]);
        lab(&["start", "1"]);
        eventually("the manager answers", || self.swarm.docker(&["node", "ls"]).is_ok());
        if loses_node {
            lab(&["start", self.node]);
        }
        self.swarm.wait_for(5);

        self.expect_recovery("the restart of the manager");
        self.release_site().exits(0);
    }

    fn rotate_secret(&mut self) {
        let old_key = self.key.clone();
        let content = self.dice.of(&["good", "bad", "bad", "bad"]);
        self.log(&format!("rotate the secret to a {content} one"));
        self.use_new_key(content);
        self.commit();
        self.expect_no_objection();
        let report = has_ended(self.pipeline.deploy()).exits(i32::from(content == "bad"));

        self.release_site();
        if content == "good" {
            self.remove_unused_secrets();
            return self.expect_recovery("the rotation");
        }

        if self.dice.one_in(2) {
            self.log("deploy everything, although the job objects");
            has_ended(self.pipeline.deploy()).exits(1);
            self.remove_unused_secrets();
        } else {
            self.remove_unused_secrets();
            let undo =
                printed_undo(&report.out).unwrap_or_else(|| panic!("no undo:\n{}", report.out));
            self.log(&format!("undo:{undo}"));
            self.pipeline.shell(undo).exits(0);
        }

        // An undo is still rolling out now.
        self.log("revert the rotation");
        self.key = old_key;
        self.commit();
        self.expect_no_objection();
        has_ended(self.pipeline.deploy()).exits(0);
        self.expect_recovery("the revert");
    }

    /// Releases `site` through the job, or else with the command that the job suggests. Returns the report of `watch`.
    fn release_site(&mut self) -> CommandOutput {
        self.site_release += 1;
        self.commit();
        let tasks_before = self.tasks_of_others();
        let way_back = self.way_back();

        let report = if let Some(objection) = self.pipeline.objection() {
            let command = partial_release(&objection);
            self.log(&format!("release site with: {command}"));
            has_ended(self.pipeline.shell(&with_timeout(command))).exits(0)
        } else {
            self.log("release site through the job");
            has_ended(self.pipeline.deploy())
        };

        let spec = self.swarm.get(&format!("/services/{}", self.name("site")));
        let environment = &spec["Spec"]["TaskTemplate"]["ContainerSpec"]["Env"];
        assert_eq!(environment[0], format!("RELEASE={}", self.site_release));
        assert!(
            tasks_before.is_subset(&self.tasks_of_others()),
            "a working task was stopped:\n{}",
            report.out
        );
        assert!(
            way_back.is_none() || way_back == self.way_back(),
            "the way back is lost:\n{}",
            report.out
        );
        report
    }

    /// Removes the secrets of this sequence that `unused` lists.
    fn remove_unused_secrets(&self) {
        let report = self.pipeline.shell("swarm-plan unused --format json").exits(0);
        let report: serde_json::Value = serde_json::from_str(&report.out).unwrap();
        let names = list(&report["unused"]).map(|it| text(&it["name"]));

        for name in names.filter(|it| it.starts_with(&self.name("key"))) {
            self.log(&format!("remove the unused {name}"));
            self.swarm.docker(&["secret", "rm", &name]).unwrap();
        }
    }

    fn use_new_key(&mut self, content: &str) {
        self.key = if self.key.is_empty() { self.name("key") } else { format!("{}_new", self.key) };
        self.pipeline
            .shell(&format!("printf {content} | docker secret create {} -", self.key))
            .exits(0);
    }

    fn commit(&self) {
        self.pipeline.commit_file(
            &STACK
                .replace("%IMAGE%", &self.pipeline.image("good"))
                .replace("%NODE%", self.node)
                .replace("%ORDER%", self.order)
                .replace("%APP%", &self.app_release.to_string())
                .replace("%SITE%", &self.site_release.to_string())
                .replace("%KEY%", &self.key),
        );
    }

    /// Returns the secret of the previous spec of `app`, if the current spec has another one that does not work.
    fn way_back(&self) -> Option<String> {
        let service = self.pipeline.inspect();
        let [previous, current] = ["PreviousSpec", "Spec"].map(|spec| {
            text(&service[spec]["TaskTemplate"]["ContainerSpec"]["Secrets"][0]["SecretName"])
        });
        (!previous.is_empty() && previous != current && !self.pipeline.works()).then_some(previous)
    }

    /// Returns the ids of the running tasks of `app` and `db`.
    fn tasks_of_others(&self) -> BTreeSet<String> {
        let services = [self.name("app"), self.name("db")];
        let mut tasks = self.swarm.tasks();
        tasks
            .retain(|it| services.contains(&it.service) && it.state == "running" && it.is_wanted());
        tasks.into_iter().map(|it| it.id).collect()
    }

    fn has_task(&self, key: &str, state: &str) -> bool {
        let name = self.name(key);
        self.swarm
            .tasks()
            .iter()
            .any(|it| it.service == name && it.state == state && it.is_wanted())
    }

    /// Expects that Swarm brings everything back by itself, and that the job then passes.
    fn expect_recovery(&self, cause: &str) {
        eventually(&format!("{} works after {cause}", self.pipeline.stack), || {
            self.has_task("db", "running") && self.pipeline.healthy_tasks() > 0
        });
        // A task that follows a crash loop has to outlive it first.
        eventually(&format!("the job of {} passes after {cause}", self.pipeline.stack), || {
            self.pipeline.objection().inspect(|it| self.log(it)).is_none()
        });

        // An update of `app` that Swarm paused during the outage needs another deploy.
        if !self.pipeline.works() {
            has_ended(self.pipeline.deploy()).exits(0);
        }
        eventually(&format!("{} is up to date", self.pipeline.service), || self.pipeline.works());
    }

    fn expect_no_objection(&self) {
        if let Some(report) = self.pipeline.objection() {
            panic!("{}: the job blocks a deploy that does no harm:\n{report}", self.pipeline.stack);
        }
    }

    fn name(&self, key: &str) -> String {
        format!("{}_{key}", self.pipeline.stack)
    }

    fn log(&self, event: &str) {
        println!("{}: {event}", self.pipeline.stack);
    }
}

/// Returns the command with which a report of the job says to release the other services.
fn partial_release(objection: &str) -> &str {
    let command = objection.split('`').find(|it| it.starts_with("swarm-plan config"));
    command.unwrap_or_else(|| panic!("the job does not say how to release the rest:\n{objection}"))
}

fn with_timeout(command: &str) -> String {
    command.replacen("swarm-plan watch", "swarm-plan watch --timeout 4m", 1)
}

/// Asserts that `watch` has reached a verdict by itself.
#[track_caller]
fn has_ended(report: CommandOutput) -> CommandOutput {
    assert!(report.code <= 1, "{}", report.text());
    report.lacks("not ready after")
}
