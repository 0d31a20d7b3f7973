//! Tests that `watch` ends with the right verdict when tasks or nodes fail.

use serde_json::json;
use swarm_plan_core::value::sha256::sha256;
use swarm_plan_core::watch::{
    self, Answers, Progress, ProgressDetails, State, Watch, WatchContext,
};

use crate::running_swarm::manager::{Manager, expect};

fn stack(deploy: &str) -> String {
    format!("services:\n  web: {{image: \"web:1\", deploy: {{{deploy}}}}}\n")
}

/// Feeds the manager's current state to `watch` at the simulated time `seconds`.
fn observe(
    watch: &mut Option<Watch>,
    manager: &Manager,
    seconds: u64,
) -> (Progress, ProgressDetails) {
    let state = manager.state();
    let tasks: Vec<watch::WatchedTask> =
        state.tasks.iter().filter_map(watch::WatchedTask::read).collect();
    let answers = Answers {
        services: state.services.iter().filter_map(watch::WatchedService::read).collect(),
        current: tasks.iter().map(|it| it.id.clone()).collect(),
        tasks,
    };
    let mut context = WatchContext::default();
    context.set_nodes(&state.nodes);
    context.set_services(&state.services);
    let watch = watch.get_or_insert_with(|| Watch::new(&answers.services));
    watch.observe(seconds * 1000, &answers, &context).pop().unwrap()
}

/// Returns the state of the last service after `seconds` without a change.
fn state_after(manager: &Manager, seconds: u64) -> State {
    let watch = &mut None;
    (0..=seconds).map(|it| observe(watch, manager, it).0.state).last().unwrap()
}

fn with_tasks(deploy: &str, tasks: &[&str]) -> Manager {
    let manager = Manager::with(&stack(deploy));
    for task in tasks {
        manager.state().task(&format!("shop_web.{task}"));
    }
    manager
}

#[test]
fn waits_for_the_last_restart_attempt() {
    let manager = Manager::with(
        "services:\n  db: {image: \"db:1\"}\n  \
         web: {image: \"web:1\", deploy: {restart_policy: {max_attempts: 4}}}\n",
    );
    manager.state().task("shop_db.1 n1 starting running");
    for _ in 0..4 {
        manager.state().task("shop_web.1 n2 failed shutdown");
    }
    manager.state().task("shop_web.1 n2 ready ready");
    assert_eq!(state_after(&manager, 20), State::Restarting);
    manager.state().set_last("running");
    assert_eq!(state_after(&manager, 20), State::Converged);
}

#[test]
fn fails_when_swarm_stops_restarting() {
    let failed = "1 n1 failed shutdown";
    let limited = "restart_policy: {max_attempts: 1}";
    assert_eq!(state_after(&with_tasks(limited, &[failed, failed]), 0), State::Failed);
    // With a window, Swarm can restart more often than `max_attempts`.
    let retried = with_tasks(limited, &[failed, failed, "1 n1 ready ready"]);
    assert_eq!(state_after(&retried, 20), State::Restarting);
    // Swarm has already removed the first failed tasks from its history.
    let forgotten = with_tasks("restart_policy: {max_attempts: 9}", &[failed, failed]);
    assert_eq!(state_after(&forgotten, 20), State::Failed);
}

#[test]
fn counts_the_attempts_of_a_job_across_nodes() {
    let job = "mode: replicated-job, restart_policy: {condition: on-failure, max_attempts: 2}";
    let manager =
        with_tasks(job, &["0 n1 failed shutdown", "0 n2 failed shutdown", "0 n2 failed shutdown"]);
    expect(&manager.run("watch shop --timeout 20s"), 1, &["will not restart it", "3 times"]);
}

#[test]
fn waits_for_the_running_task_of_a_job() {
    for mode in ["mode: replicated-job", "mode: global-job"] {
        let failed = "0 n1 failed shutdown";
        let manager = with_tasks(mode, &[failed, failed, failed, "0 n1 running complete"]);
        assert_eq!(state_after(&manager, 20), State::Restarting, "{mode}");
        manager.state().set_last("complete");
        assert_eq!(state_after(&manager, 0), State::Converged, "{mode}");
    }
}

#[test]
fn reports_a_job_that_has_no_node() {
    let manager = with_tasks("mode: replicated-job", &["0 - pending complete no suitable node"]);
    assert_eq!(state_after(&manager, 3), State::Pending);
    let manager = with_tasks("mode: replicated-job", &["0 n2 running complete"]);
    manager.state().set_down(2);
    expect(&manager.run("watch shop --timeout 20s"), 1, &["is pending: its node is down"]);
}

#[test]
fn a_task_on_a_dead_node_does_not_hide_a_pending_task() {
    let tasks = ["1 n2 running shutdown", "1 - pending running no suitable node"];
    let manager = with_tasks("", &tasks);
    assert_eq!(state_after(&manager, 10), State::Updating);
    // If the node is not known to be down, the old task is ignored only after its grace period.
    assert_eq!(state_after(&manager, 60), State::Pending);
    manager.state().set_down(2);
    expect(
        &manager.run("watch shop --timeout 20s"),
        1,
        &["is pending: no suitable node; no tasks running"],
    );
}

#[test]
fn reports_a_rollback_that_has_no_node() {
    let manager = with_tasks("", &["1 - pending running no suitable node"]);
    manager.state().service("shop_web")["UpdateStatus"] = json!({ "State": "rollback_started" });
    assert_eq!(state_after(&manager, 3), State::Pending);
}

#[test]
fn reports_a_global_service_without_a_node() {
    let manager = with_tasks("mode: global", &[]);
    expect(
        &manager.run("watch shop --timeout 20s"),
        1,
        &["has no task: no available node", "not: ✓"],
    );
}

#[test]
fn reports_that_the_old_version_still_runs() {
    let manager = with_tasks("replicas: 2", &["1 n1 running running", "2 n2 running running"]);
    {
        let mut state = manager.state();
        let service = state.service("shop_web");
        service["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] = "web:2".into();
        service["UpdateStatus"] = json!({ "State": "paused" });
        state.task("shop_web.1 n3 rejected shutdown No such image: web:2");
    }
    expect(
        &manager.run("watch shop"),
        1,
        &["No such image", "2 tasks of the old version still run"],
    );
    expect(&manager.run("watch shop --format json"), 1, &["\"old_tasks\":2"]);
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_reports_a_removed_service() {
    let manager = Manager::with("services:\n  db: {image: \"db:1\"}\n  web: {image: \"web:1\"}\n");
    manager.state().task("shop_web.1 n1 running running");
    manager.then(|state| state.services.retain(|it| it["ID"] != "shop_db"));
    expect(&manager.run("watch shop --timeout 20s"), 1, &["shop_db the service was removed"]);
    manager.then(|state| state.services.clear());
    expect(&manager.run("watch shop --timeout 20s"), 1, &["shop_web the service was removed"]);
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_keeps_the_timeout_when_the_connection_is_lost() {
    for response in ["CLOSE", "STALL"] {
        let manager = with_tasks("", &["1 n1 starting running"]);
        manager.then(move |state| state.broken = Some(response));
        expect(
            &manager.run("watch shop --timeout 3s"),
            1,
            &["the manager is not responding", "is not ready"],
        );
    }
}

#[test]
fn reports_a_deploy_without_progress() {
    let stall = |deploy: &str, task: &str, seconds: u64| {
        let (manager, watch) = (with_tasks(deploy, &[task]), &mut None);
        observe(watch, &manager, 0);
        let stall = observe(watch, &manager, seconds).1.stall?;
        Some((stall.task.unwrap().state, stall.is_hopeless))
    };
    assert_eq!(stall("", "1 n1 preparing running", 29), None);
    assert_eq!(stall("", "1 n1 preparing running", 30), Some(("preparing", false)));
    assert_eq!(stall("", "1 n1 preparing running", 1800), Some(("preparing", true)));
    assert_eq!(
        stall("restart_policy: {condition: on-failure, delay: 1h}", "1 n1 ready ready", 1800),
        Some(("ready", false))
    );
    assert_eq!(
        stall("mode: replicated-job", "0 n1 running complete", 1800),
        Some(("running", false))
    );
}

#[test]
fn finds_the_context_in_the_config_directory_of_the_command() {
    let manager = with_tasks("mode: replicated-job", &["0 n1 complete complete"]);
    let directory = format!("client/contexts/meta/{}", sha256(b"prod"));
    std::fs::create_dir_all(manager.folder.path().join(&directory)).unwrap();
    let context = json!({ "Endpoints": { "docker": { "Host": manager.host() } } });
    manager.folder.write(&format!("{directory}/meta.json"), context.to_string());
    let command =
        "watch -- /bin/echo docker --config client -c prod stack deploy -c stack.yml shop";
    expect(&manager.folder.run(command), 0, &["or have completed as specified"]);
}
