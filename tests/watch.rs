//! Tests of `swarm-plan watch` against mock Engines.

use std::path::Path;
use std::process::{Command, Output};

use serde_json::{Value, json};

use crate::engine::{Server, answer, engine, swarm};
use crate::support::{read, root};

/// Returns the default swarm with a paused update.
pub fn paused() -> Value {
    let mut swarm = swarm();
    swarm["/services"][0]["UpdateStatus"] = json!({
        "State": "paused",
        "Message": "update paused due to failure or early termination of task t0",
    });
    let task = swarm["/tasks"].as_array_mut().unwrap().iter_mut().find(|it| it["ID"] == "t0");
    task.unwrap()["Status"]["ContainerStatus"]["ExitCode"] = json!(1);
    swarm
}

fn run(folder: &Path, host: &str, words: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    command.args(["watch", "-H", host]).args(words).current_dir(folder).output().unwrap()
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8(bytes.to_vec()).unwrap()
}

/// Parses the printed events, and validates each against the schema.
fn events(output: &Output) -> Vec<Value> {
    let schema = read(&root().join("schemas/watch.schema.json"));
    let schema = jsonschema::validator_for(&serde_json::from_str(&schema).unwrap()).unwrap();
    let event = |line: &str| {
        let event: Value = serde_json::from_str(line).unwrap();
        let errors: Vec<_> = schema.iter_errors(&event).map(|it| it.to_string()).collect();
        assert!(errors.is_empty(), "{line} {errors:?}");
        event
    };
    text(&output.stdout).lines().map(event).collect()
}

#[test]
fn a_paused_update_fails_with_its_reason_and_no_secret() {
    let (server, folder) = (Server::start(engine(paused())), tempfile::tempdir().unwrap());
    let output = run(folder.path(), &server.socket(), &["shop"]);
    let message = text(&output.stdout);
    assert_eq!(output.status.code(), Some(1), "{message}");
    assert!(
        message.contains("the update is paused: shop_api.2 on w1 failed with exit code 1"),
        "{message}"
    );
    assert!(!message.contains("Kx9vTq27LmW"), "{message}");
    let output = run(folder.path(), &server.socket(), &["--format", "json", "shop"]);
    let events = events(&output);
    assert_eq!(
        (events[0]["state"].clone(), events[1]["result"].clone()),
        (json!("paused"), json!("failed"))
    );
    assert!(!text(&output.stdout).contains("Kx9vTq27LmW"));
    let asked = server.asked();
    assert!(asked.iter().all(|it| it.starts_with("GET ")), "{asked:?}");
}

/// Starts a manager whose update is paused by a task with this error, and which has this log.
fn failing(error: &str, log: fn() -> Vec<u8>) -> Server {
    let mut swarm = paused();
    let container = &mut swarm["/services"][0]["Spec"]["TaskTemplate"]["ContainerSpec"];
    container["Env"] = json!(["DB_PASSWORD=correct horse"]);
    let task = swarm["/tasks"].as_array_mut().unwrap().iter_mut().find(|it| it["ID"] == "t0");
    let task = task.unwrap();
    task["Status"]["Err"] = error.into();
    task["CreatedAt"] = "2026-12-23T20:00:00Z".into();
    task["Status"]["Timestamp"] = "2026-12-23T20:00:41Z".into();
    let rest = engine(swarm);
    Server::start(move |path| if path.contains("/tasks/t0/logs") { log() } else { rest(path) })
}

fn log() -> Vec<u8> {
    answer("200 OK", "first\nlogin with correct horse\n::error::a ##[error]b\n\x07no table users\n")
}

/// Returns the output of a failed watch, as one line.
fn failure(server: &Server, words: &[&str]) -> String {
    let output = run(tempfile::tempdir().unwrap().path(), &server.socket(), words);
    assert_eq!(output.status.code(), Some(1), "{output:?}");
    text(&output.stdout).split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn a_long_error_is_printed_and_explained_once() {
    let error = "starting container failed: failed to create task for container: OCI runtime create \
                 failed: unable to start container process: exec: \"serve\": executable file not \
                 found in $PATH";
    let server = failing(error, log);
    let message = failure(&server, &["shop", "--logs"]);
    assert_eq!(message.matches("executable file not found").count(), 1, "{message}");
    assert_eq!(
        message.matches("The image does not contain the executable").count(),
        1,
        "{message}"
    );
    assert!(message.ends_with("docker.sock service ps --no-trunc shop_api"), "{message}");
    assert!(server.asked().iter().all(|it| !it.contains("/logs")));
}

#[test]
fn a_task_that_was_never_healthy_gets_a_start_period() {
    let server = failing("task: non-zero exit (137): dockerexec: unhealthy container", log);
    let message = failure(&server, &["shop"]);
    assert!(
        message.contains("ran for at most 41s") && message.contains("start_period: 2m"),
        "{message}"
    );
}

#[test]
fn logs_are_shown_on_request_as_plain_text_without_secrets() {
    let server = failing("task: non-zero exit (1)", log);
    assert!(!failure(&server, &["shop"]).contains("no table"));
    assert!(server.asked().iter().all(|it| !it.contains("/logs")));
    let message = failure(&server, &["--logs=3", "shop"]);
    assert!(message.contains("ends with: | login with *** | ::error::a"), "{message}");
    assert!(message.contains("no table users") && !message.contains(['\x07']), "{message}");
    assert!(!message.contains("##["), "{message}");
    let folder = tempfile::tempdir().unwrap();
    let output = run(folder.path(), &server.socket(), &["--logs", "shop", "--format", "json"]);
    let end = events(&output).pop().unwrap();
    assert_eq!(end["logs"][0]["lines"][1], "login with ***");
    assert_eq!(end["explanations"][0]["services"], json!(["shop_api"]));
    assert!(server.asked().iter().all(|it| it.starts_with("GET ")));
}

#[test]
fn a_log_that_cannot_be_read_does_not_change_the_result() {
    let never = || loop {
        std::thread::park();
    };
    let message = failure(&failing("task: non-zero exit (1)", never), &["shop", "--logs"]);
    assert!(message.contains("did not arrive within 2s"), "{message}");
    let forbidden = failing("task: non-zero exit (1)", crate::engine::forbidden);
    assert!(failure(&forbidden, &["shop", "--logs"]).contains("status 403"));
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_the_next_command_names_the_files() {
    let (server, folder) = (Server::start(engine(swarm())), tempfile::tempdir().unwrap());
    std::fs::write(folder.path().join("my app.yml"), "services: {api: {image: a:1}}\n").unwrap();
    let message = text(&run(folder.path(), &server.socket(), &["shop", "-c", "my app.yml"]).stdout);
    let host = server.socket();
    let next = format!("Next: swarm-plan diff --live --host {host} -c 'my app.yml' -s shop\n");
    assert!(message.ends_with(&next), "{message}");
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_running_services_are_compared_with_the_files() {
    let (server, folder) = (Server::start(engine(swarm())), tempfile::tempdir().unwrap());
    let output = run(folder.path(), &server.socket(), &["shop"]);
    let message = text(&output.stdout);
    assert_eq!(output.status.code(), Some(0), "{message} {}", text(&output.stderr));
    assert!(message.contains("not compared with a stack file"), "{message}");
    let stack = "services: {api: {image: \"shop/api:1.5\", deploy: {replicas: 2}}}\n";
    std::fs::write(folder.path().join("stack.yml"), stack).unwrap();
    let output =
        run(folder.path(), &server.socket(), &["shop", "-c", "stack.yml", "--format", "json"]);
    let events = events(&output);
    let last = events.last().unwrap();
    assert_eq!((output.status.code(), &last["result"]), (Some(1), &json!("differs")), "{last}");
    assert!(
        last["differences"]["shop_api"].as_array().unwrap().contains(&json!("image")),
        "{last}"
    );
}

/// Tools such as doco-cd put a hash of the content in the name of a config.
#[test]
#[ignore = "slow; the gate runs it"]
fn slow_hashed_names_do_not_count_as_differences() {
    let case = "name-with-content-hash";
    let server = Server::start(engine(crate::diff::live::swarm(case)));
    let folder = root().join("fixtures/live").join(case);
    let output = run(&folder, &server.socket(), &["s", "-c", "stack.yml"]);
    let message = text(&output.stdout);
    assert_eq!(output.status.code(), Some(0), "{message} {}", text(&output.stderr));
    assert!(!message.contains("not compared with a stack file"), "{message}");
}

#[test]
fn a_command_is_run_first() {
    let (server, folder) = (Server::start(engine(paused())), tempfile::tempdir().unwrap());
    let run = |words: &[&str]| {
        let output = run(folder.path(), &server.socket(), words);
        (output.status.code(), text(&output.stdout), text(&output.stderr))
    };
    let (code, out, _) = run(&["shop", "--", "echo", "deploys"]);
    assert!(code == Some(1) && out.starts_with("deploys\n"), "{out}");
    let (code, out, _) = run(&["shop", "--format", "json", "--", "echo", "deploys"]);
    assert!(code == Some(1) && out.starts_with('{'), "{out}");
    let (code, _, message) = run(&["--", "true"]);
    assert_eq!((code, message.as_str()), (Some(0), "the command changed no service\n"));
    let (code, out, message) = run(&["--", "false"]);
    assert_eq!((code, out.as_str(), message.as_str()), (Some(1), "", "swarm-plan: false failed\n"));
    let (code, _, message) = run(&["--", "nowhere"]);
    assert_eq!(
        (code, message.as_str()),
        (Some(2), "swarm-plan: cannot run nowhere: command not found\n")
    );
    let (code, _, message) =
        run(&["--", "docker", "stack", "deploy", "--detach=false", "-c", "a.yml", "shop"]);
    assert!(code == Some(2) && message.contains("might wait forever"), "{message}");
}

#[test]
fn timeouts_and_unreadable_swarms_end_the_watch() {
    let folder = tempfile::tempdir().unwrap();
    let mut waiting = swarm();
    waiting["/services"][0]["Spec"]["Mode"]["Replicated"]["Replicas"] = json!(3);
    let server = Server::start(engine(waiting));
    let output = run(folder.path(), &server.socket(), &["shop", "--timeout", "1s"]);
    let message = text(&output.stdout);
    assert!(
        output.status.code() == Some(1) && message.contains("shop_api is not ready"),
        "{message}"
    );
    let output = run(folder.path(), &server.socket(), &["nowhere"]);
    assert_eq!(output.status.code(), Some(2), "{output:?}");
    let output = run(folder.path(), "unix:///nonexistent", &["shop"]);
    assert_eq!(output.status.code(), Some(2), "{output:?}");
    let rest = engine(swarm());
    let server = Server::start(move |path| {
        let is_forbidden = path.contains("/services");
        if is_forbidden { answer("403 Forbidden", "") } else { rest(path) }
    });
    let output = run(folder.path(), &server.socket(), &["shop"]);
    let message = text(&output.stderr);
    assert!(
        output.status.code() == Some(2) && message.contains("GET /services is forbidden"),
        "{message}"
    );
}

#[test]
fn forbidden_networks_are_not_compared() {
    let folder = tempfile::tempdir().unwrap();
    let rest = engine(swarm());
    let server = Server::start(move |path| {
        if path.contains("/networks") { answer("403 Forbidden", "") } else { rest(path) }
    });
    let settings = "[[stacks]]\nname = \"shop\"\nfiles = [\"stack.yml\"]\n";
    std::fs::write(folder.path().join("swarm-plan.toml"), settings).unwrap();
    let stack = "services: {api: {image: \"shop/api:1.5\", deploy: {replicas: 2}}}\n";
    std::fs::write(folder.path().join("stack.yml"), stack).unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    command.args(["diff", "--live", "-H", &server.socket()]).current_dir(folder.path());
    let message = text(&command.output().unwrap().stdout);
    assert!(message.contains("\nNetworks were not compared"), "{message}");
    let asked = server.asked();
    assert!(asked.iter().all(|it| it.starts_with("GET ")), "{asked:?}");
}

#[test]
fn forbidden_services_are_not_compared() {
    let folder = tempfile::tempdir().unwrap();
    let rest = engine(swarm());
    let server = Server::start(move |path| {
        if path.contains("/services") { answer("403 Forbidden", "") } else { rest(path) }
    });
    std::fs::write(folder.path().join("stack.yml"), "services: {api: {image: \"a:1\"}}\n").unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    command.args(["diff", "--live", "-H", &server.socket()]).current_dir(folder.path());
    let output = command.output().unwrap();
    let message = text(&output.stdout) + &text(&output.stderr);
    assert!(
        !message.contains("as specified in") && message.contains("forbids GET /services"),
        "{message}"
    );
}
