//! Random sequences of releases, retries, manual changes and printed undos.
//!
//! Two sequences run by default. `SWARM_LAB_SEQUENCES=20` runs more, five at a time, and `SWARM_LAB_SEED` is the seed of
//! the first.

use std::panic::RefUnwindSafe;
use std::sync::Mutex;
use std::{panic, thread};

use crate::support::{Dice, number};
use crate::swarm::docker::Swarm;
use crate::swarm::pipeline::{Pipeline, printed_undo, publish};
use crate::swarm::user::eventually;

const AT_ONCE: usize = 5;
const STEPS: usize = 4;

/// This seed and the next are short, and cover both undo commands and both update orders.
const DEFAULT_SEED: usize = 3;

const GOOD_TAGS: [&str; 3] = ["good1", "good2", "good3"];
const BAD_TAGS: [&str; 4] = ["crash1", "crash2", "sick1", "sick2"];
const HOTFIX_TAGS: [&str; 2] = ["hotfix", "hotfix-crash"];

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn undos_restore_a_working_version_and_fixes_pass_the_deploy_job() {
    let swarm = Swarm::of_the_lab();
    for tag in GOOD_TAGS.iter().chain(&BAD_TAGS).chain(&HOTFIX_TAGS) {
        publish(&swarm, tag, tag);
    }

    run_seeds(DEFAULT_SEED, AT_ONCE, |seed, _| {
        let result = panic::catch_unwind(|| Sequence::new(&swarm, seed).run());
        swarm.remove_stack(&format!("seed{seed}"));
        result.unwrap_or_else(|error| panic::resume_unwind(error));
    });
    swarm.reset();
}

/// Calls `run` with each seed and the number of one of several threads, and then fails if any call has failed.
pub fn run_seeds(
    default_seed: usize,
    threads: usize,
    run: impl Fn(usize, usize) + Sync + RefUnwindSafe,
) {
    let first = number("SWARM_LAB_SEED").unwrap_or(default_seed);
    let seeds = Mutex::new(first..first + number("SWARM_LAB_SEQUENCES").unwrap_or(2));
    let next_seed = || seeds.lock().unwrap().next();
    let failed = Mutex::new(Vec::new());
    let work = |thread: usize| {
        while let Some(seed) = next_seed() {
            if panic::catch_unwind(|| run(seed, thread)).is_err() {
                failed.lock().unwrap().push(seed);
            }
        }
    };
    thread::scope(|scope| {
        let work = &work;
        for thread in 0..threads {
            scope.spawn(move || work(thread));
        }
    });

    let failed = failed.into_inner().unwrap();
    assert!(failed.is_empty(), "these seeds failed: {failed:?}");
}

/// The parts of the stack file that a release changes.
#[derive(Clone, Copy, Debug, PartialEq)]
struct AppVersion {
    tag: &'static str,
    mode: &'static str,
}

struct Sequence<'a> {
    pipeline: Pipeline<'a>,
    dice: Dice,
    /// The value of `deploy`.
    settings: String,
    /// Whether the tag comes from the job's variable `TAG`, so that Git does not have it.
    has_variable_tag: bool,
    committed: AppVersion,
    last_good: AppVersion,
    /// Whether someone has made a working change by hand since the last good release. The job may protect it.
    has_manual_change: bool,
    /// The undo that the last step printed.
    undo: Option<String>,
}

impl<'a> Sequence<'a> {
    fn new(swarm: &'a Swarm, seed: usize) -> Self {
        // Neighboring seeds of `Dice` give the same numbers, shifted by one.
        let mut dice = Dice::new(seed as u64 * 1000);
        let settings = format!(
            "{{replicas: {}, restart_policy: {{delay: 3s}}, rollback_config: {{monitor: 1s}}, \
             update_config: {{order: {}, failure_action: {}, monitor: 2s}}}}",
            dice.of(&["1", "1", "2"]),
            dice.of(&["start-first", "stop-first"]),
            dice.of(&["pause", "pause", "pause", "rollback"]),
        );
        let first = AppVersion { tag: GOOD_TAGS[0], mode: "normal" };
        Self {
            pipeline: Pipeline::new(swarm, &format!("seed{seed}")),
            has_variable_tag: dice.one_in(2),
            dice,
            settings,
            committed: first,
            last_good: first,
            has_manual_change: false,
            undo: None,
        }
    }

    fn run(mut self) {
        self.log(&format!("deploy: {}; variable tag: {}", self.settings, self.has_variable_tag));
        self.commit(self.last_good);
        self.pipeline.deploy().exits(0);

        for _ in 0..STEPS {
            self.step();
            self.check_that_a_revert_would_pass();
        }

        self.run_undo();
        self.release_good(self.last_good);
        self.log("passed");
    }

    fn step(&mut self) {
        // Every step draws the same numbers, so that the timing of one does not change those that follow.
        let runs_undo = self.dice.one_in(3);
        let good = AppVersion { tag: self.dice.of(&GOOD_TAGS), ..self.last_good };
        let bad_image = AppVersion { tag: self.dice.of(&BAD_TAGS), ..self.last_good };
        let bad_setting = AppVersion { mode: self.dice.of(&["crash", "sick"]), ..self.last_good };
        let hotfix = format!("--image {}", self.pipeline.image(self.dice.of(&HOTFIX_TAGS)));
        let variable = self.dice.of(&["--env-add MODE=debug", "--env-add MODE=crash"]);

        if runs_undo {
            self.run_undo();
        }
        match self.dice.below(8) {
            0 => self.release_good(good),
            1..=3 => self.release_bad(bad_image),
            4 => self.release_bad(bad_setting),
            5 if self.committed == self.last_good => self.release_good(self.committed),
            5 => self.release_bad(self.committed),
            6 => self.change_by_hand(&hotfix),
            _ => self.change_by_hand(variable),
        }
    }

    fn commit(&mut self, version: AppVersion) {
        self.committed = version;
        self.pipeline.repository.set("TAG", version.tag);
        let tag = if self.has_variable_tag { "${TAG}" } else { version.tag };
        let keys = format!("environment: {{MODE: {}}}, deploy: {}", version.mode, self.settings);
        self.pipeline.commit(tag, &keys, "");
    }

    fn release_good(&mut self, version: AppVersion) {
        self.log(&format!("release {version:?}"));
        self.commit(version);
        self.expect_no_objection();
        self.pipeline.deploy().exits(0);
        self.expect_working("the good release");

        self.last_good = version;
        self.has_manual_change = false;
        self.undo = None;
    }

    /// Deploys a broken version, whether or not the job would allow it.
    fn release_bad(&mut self, version: AppVersion) {
        self.log(&format!("release {version:?}"));
        let worked = self.pipeline.works();
        self.commit(version);
        let report = self.pipeline.deploy().exits(1).out;

        self.undo = printed_undo(&report).map(str::to_owned);
        let needs_undo = worked && self.pipeline.inspect()["UpdateStatus"]["State"] == "paused";
        assert!(self.undo.is_some() || !needs_undo, "no undo after one bad release:\n{report}");
    }

    fn change_by_hand(&mut self, option: &str) {
        self.log(&format!("service update {option}"));
        let Pipeline { stack, service, .. } = &self.pipeline;
        let update = format!("docker service update --detach {option} {service}");
        let report =
            self.pipeline.shell(&format!("swarm-plan watch {stack} --timeout 4m -- {update}"));

        self.undo = printed_undo(&report.out).map(str::to_owned);
        self.has_manual_change |= !option.contains("crash");
    }

    fn run_undo(&mut self) {
        let Some(undo) = self.undo.take() else { return };
        self.log(&format!("undo:{undo}"));
        self.pipeline.shell(&undo).exits(0);
        self.expect_working("the undo");
    }

    /// Tries the job on a revert to the last good version, and drops that commit again.
    fn check_that_a_revert_would_pass(&mut self) {
        let committed = self.committed;
        self.commit(self.last_good);
        self.expect_no_objection();

        self.pipeline.shell("git reset -q --hard HEAD^").exits(0);
        self.committed = committed;
    }

    fn expect_no_objection(&self) {
        let Some(report) = self.pipeline.objection() else { return };
        let protects_manual_change = self.has_manual_change && report.contains("-overwritten");
        assert!(
            protects_manual_change,
            "{}: the job blocks a good version:\n{report}",
            self.pipeline.stack
        );
    }

    fn expect_working(&self, cause: &str) {
        eventually(&format!("{} works after {cause}", self.pipeline.service), || {
            self.pipeline.works()
        });
    }

    fn log(&self, event: &str) {
        println!("{}: {event}", self.pipeline.stack);
    }
}
