//! Tests of reading a swarm and of the errors on failure, against small servers that imitate a
//! working or a broken Engine.

use std::io::{Read, Write};
use std::net::TcpListener;
use std::path::Path;
use std::process::{Command, Output};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::private::StoredHash;

use crate::support::{Repository, expect_file, read, root, with_fixed_hashes};

/// Returns the raw response for a path.
type Answers = dyn Fn(&str) -> Vec<u8> + Send + Sync;

/// A mock server that listens on a Unix socket and a local TCP port.
pub struct Server {
    folder: tempfile::TempDir,
    port: u16,
    /// The request lines that were received.
    asked: Arc<Mutex<Vec<String>>>,
}

impl Server {
    pub fn start(answers: impl Fn(&str) -> Vec<u8> + Send + Sync + 'static) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let answers: Arc<Answers> = Arc::new(answers);
        let asked = Arc::new(Mutex::new(Vec::new()));
        let tcp = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = tcp.local_addr().unwrap().port();
        let unix =
            std::os::unix::net::UnixListener::bind(folder.path().join("docker.sock")).unwrap();
        let (a, b) = (answers.clone(), asked.clone());
        thread::spawn(move || {
            for stream in tcp.incoming() {
                let (a, b) = (a.clone(), b.clone());
                thread::spawn(move || serve(stream.unwrap(), &*a, &b));
            }
        });
        let (a, b) = (answers, asked.clone());
        thread::spawn(move || {
            for stream in unix.incoming() {
                let (a, b) = (a.clone(), b.clone());
                thread::spawn(move || serve(stream.unwrap(), &*a, &b));
            }
        });
        Self { folder, port, asked }
    }

    pub fn socket(&self) -> String {
        format!("unix://{}", self.folder.path().join("docker.sock").display())
    }

    /// Returns the request lines received so far.
    pub fn asked(&self) -> Vec<String> {
        self.asked.lock().unwrap().clone()
    }

    fn tcp(&self) -> String {
        format!("tcp://127.0.0.1:{}", self.port)
    }
}

/// Serves one connection. A marker at the end of a response makes the server hang (`STALL`), send
/// data forever (`ENDLESS`) or disconnect (`CLOSE`).
fn serve(mut stream: impl Read + Write, answers: &Answers, asked: &Mutex<Vec<String>>) {
    let mut bytes = Vec::new();
    loop {
        let mut piece = [0; 1024];
        let Ok(count @ 1..) = stream.read(&mut piece) else { return };
        bytes.extend_from_slice(&piece[..count]);
        let text = String::from_utf8(bytes.clone()).unwrap();
        let Some((head, rest)) = text.split_once("\r\n\r\n") else { continue };
        bytes = rest.as_bytes().to_vec();
        let line = head.lines().next().unwrap();
        asked.lock().unwrap().push(line.to_owned());
        let path = line.split(' ').nth(1).unwrap();
        let answer = answers(path);
        if let Some(answer) = answer.strip_suffix(b"STALL") {
            let _ = stream.write_all(answer).and_then(|()| stream.flush());
            thread::sleep(Duration::from_secs(30));
        }
        if let Some(answer) = answer.strip_suffix(b"ENDLESS") {
            let _ = stream.write_all(answer);
            while stream.write_all(&[b' '; 8192]).is_ok() {}
            return;
        }
        if let Some(answer) = answer.strip_suffix(b"CLOSE") {
            let _ = stream.write_all(answer);
            return;
        }
        if stream.write_all(&answer).and_then(|()| stream.flush()).is_err() {
            return;
        }
    }
}

pub fn answer(status: &str, body: &str) -> Vec<u8> {
    let length = body.len();
    let head =
        format!("HTTP/1.1 {status}\r\nApi-Version: 1.43\r\nContent-Length: {length}\r\n\r\n");
    (head + body).into_bytes()
}

/// Returns the response of a socket proxy that denies access.
pub fn forbidden() -> Vec<u8> {
    answer("403 Forbidden", "")
}

fn ok(body: &Value) -> Vec<u8> {
    answer("200 OK", &body.to_string())
}

/// Returns a chunked response with an interim status, chunk extensions and a trailer.
fn chunked(body: &Value) -> Vec<u8> {
    let mut out =
        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
            .to_owned();
    let text = body.to_string();
    for piece in text.as_bytes().chunks(7) {
        let piece = String::from_utf8_lossy(piece);
        out += &format!("{:X};x=y\r\n{piece}\r\n", piece.len());
    }
    (out + "0\r\nTrailer: x\r\n\r\n").into_bytes()
}

/// Loads `fixtures/engine/swarm.json`, which maps API paths to response bodies.
pub fn swarm() -> Value {
    serde_json::from_str(&read(&root().join("fixtures/engine/swarm.json"))).unwrap()
}

/// Returns a handler that imitates the Engine of this swarm.
pub fn engine(swarm: Value) -> impl Fn(&str) -> Vec<u8> + Send + Sync + 'static {
    move |path| {
        if path == "/_ping" {
            return answer("200 OK", "OK");
        }
        let Some(path) = path.strip_prefix("/v1.43") else { return answer("404 Not Found", "") };
        let path = path.split('?').next().unwrap();
        match &swarm[path] {
            Value::Null => answer("404 Not Found", r#"{"message": "no such network"}"#),
            it if path == "/services" => chunked(it),
            it => ok(it),
        }
    }
}

/// Like `engine` for the default swarm, but with a different response for one path.
fn engine_except(path: &'static str, it: Vec<u8>) -> impl Fn(&str) -> Vec<u8> + Send + Sync {
    let rest = engine(swarm());
    move |asked| if asked.ends_with(path) { it.clone() } else { rest(asked) }
}

fn run(args: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
        .args(args)
        .env_remove("DOCKER_HOST")
        .env_remove("DOCKER_CONTEXT")
        .env_remove("DOCKER_TLS_VERIFY")
        .env("DOCKER_CONFIG", "/nonexistent")
        .output()
        .unwrap()
}

/// Copies the fixtures out of this repository, so that the program does not search its files and its history.
fn copy_of_fixtures() -> tempfile::TempDir {
    let folder = tempfile::Builder::new().prefix("shop").tempdir().unwrap();
    for file in std::fs::read_dir(root().join("fixtures/engine")).unwrap() {
        let file = file.unwrap();
        std::fs::copy(file.path(), folder.path().join(file.file_name())).unwrap();
    }
    folder
}

fn out(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).unwrap()
}

/// Asserts exit code 2 and empty standard output, and returns standard error.
#[track_caller]
fn failure_message(output: &Output) -> String {
    let message = String::from_utf8(output.stderr.clone()).unwrap();
    assert_eq!((output.status.code(), out(output).as_str()), (Some(2), ""), "{message}");
    message
}

#[test]
fn a_snapshot_contains_the_swarm_but_no_secrets() {
    let server = Server::start(engine(swarm()));
    let (by_socket, by_tcp) =
        (run(&["snapshot", "-H", &server.socket()]), run(&["snapshot", "--host", &server.tcp()]));
    let text = out(&by_socket);
    assert_eq!(by_socket.status.code(), Some(0), "{}", String::from_utf8_lossy(&by_socket.stderr));
    let of_tcp = out(&by_tcp).replace(&server.tcp(), &server.socket());
    assert_ne!(of_tcp, text);
    assert!(StoredHash::all_in(&text).any(|(_, it)| it.is_of("Kx9vTq27LmW")), "{text}");
    let text = with_fixed_hashes(&text);
    assert_eq!(with_fixed_hashes(&of_tcp), text);
    assert!(!text.contains("Kx9vTq27LmW"), "{text}");
    expect_file(
        "fixtures/engine/snapshot.json",
        &text.replace(&server.socket(), "unix:///var/run/docker.sock"),
    );
    let snapshot = Snapshot::read(&text).unwrap();
    assert!(snapshot.hashed && snapshot.secrets.is_some());
    // Nothing but GET is ever sent.
    let asked = server.asked.lock().unwrap().clone();
    assert!(asked.iter().all(|it| it.starts_with("GET /")), "{asked:?}");
    let shown = out(&run(&["snapshot", "-H", &server.socket(), "--show-secrets"]));
    assert!(shown.contains("DB_PASSWORD=Kx9vTq27LmW"), "{shown}");
    assert!(!Snapshot::read(&shown).unwrap().hashed);
}

#[test]
fn snapshots_match_the_published_schema() {
    let schema = read(&root().join("schemas/snapshot.schema.json"));
    let schema = jsonschema::validator_for(&serde_json::from_str(&schema).unwrap()).unwrap();
    let mut snapshot: Value =
        serde_json::from_str(&read(&root().join("fixtures/engine/snapshot.json"))).unwrap();
    let errors: Vec<_> = schema.iter_errors(&snapshot).map(|it| it.to_string()).collect();
    assert!(errors.is_empty(), "{errors:?}");
    snapshot["schema"] = json!("swarm-plan/snapshot/3");
    assert!(!schema.is_valid(&snapshot));
}

#[test]
fn output_files_are_written_atomically_and_are_private() {
    use std::os::unix::fs::PermissionsExt;
    let server = Server::start(engine(swarm()));
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("swarm.json");
    std::fs::write(&file, r#"{"schema": "swarm-plan/snapshot/1"}"#).unwrap();
    let path = file.to_str().unwrap();
    let written = run(&["snapshot", "-H", &server.socket(), "-o", path]);
    assert_eq!((written.status.code(), out(&written).as_str()), (Some(0), ""));
    let printed = out(&run(&["snapshot", "-H", &server.socket()]));
    assert_eq!(with_fixed_hashes(&read(&file)), with_fixed_hashes(&printed));
    assert_eq!(std::fs::metadata(&file).unwrap().permissions().mode() & 0o777, 0o600);
    // If the swarm cannot be read, the existing file is kept.
    failure_message(&run(&["snapshot", "-H", "unix:///nonexistent", "-o", path]));
    assert!(read(&file).starts_with('{'));
    assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 1);
    // An inventory can contain manual changes, so it is not overwritten.
    let message = failure_message(&run(&["nodes", "export", "-H", &server.socket(), "-o", path]));
    assert!(message.contains("already exists and might contain manual changes"), "{message}");
    let forced = run(&["nodes", "export", "-H", &server.socket(), "-o", path, "--force"]);
    assert_eq!(forced.status.code(), Some(0));
    assert!(read(&file).contains("nodes:\n"));
}

#[test]
fn plan_reads_an_exported_inventory() {
    let server = Server::start(engine(swarm()));
    let exported = run(&["nodes", "export", "-H", &server.socket()]);
    let text = out(&exported);
    let shown = text.replace(&server.socket(), "unix:///var/run/docker.sock");
    expect_file("fixtures/engine/nodes.yml", &shown);
    assert!(!text.contains("Kx9vTq27LmW"), "{text}");
    let folder = copy_of_fixtures();
    let stack = folder.path().join("stack.yml");
    let plan = |more: &[&str]| {
        let stack = stack.to_str().unwrap();
        let args = [&["plan", "--format", "json", "-s", "shop", "-c", stack], more].concat();
        let output = run(&args);
        let message = String::from_utf8(output.stderr.clone()).unwrap();
        assert!(message.is_empty(), "{message}");
        serde_json::from_str::<Value>(&out(&output)).unwrap()
    };
    let live = plan(&["--live", "-H", &server.socket()]);
    let file = plan(&["-n", folder.path().join("nodes.yml").to_str().unwrap()]);
    assert_eq!(live["placement"], file["placement"]);
    let nodes: Vec<_> =
        live["placement"].as_array().unwrap().iter().map(|it| it["node"].clone()).collect();
    assert!(nodes.contains(&json!("w1")), "{nodes:?}");
    // Only the running swarm shows that the command changes. An inventory does not record it.
    let fields = |plan: &Value| plan["services"][0]["change"]["fields"].to_string();
    assert!(fields(&live).contains("command") && !fields(&file).contains("command"));
}

#[test]
fn stacks_are_checked_on_the_running_swarm() {
    let server = Server::start(engine(swarm()));
    let folder = copy_of_fixtures();
    let stack = folder.path().join("stack.yml");
    let stack = stack.to_str().unwrap();
    let check = run(&["check", "--live", "-H", &server.socket(), "--format", "short", stack]);
    let text = out(&check);
    let line = text.lines().find(|it| it.contains("[single-manager]")).expect(&text);
    assert!(line.starts_with(&server.socket()), "{line}");
    let message = failure_message(&run(&["check", "-H", &server.socket(), stack]));
    assert!(message.contains("`--live`"), "{message}");
}

/// Asserts that `snapshot` prints the expected error if the server sends this response for one
/// path.
fn assert_fails(path: &'static str, it: Vec<u8>, expected: &str) {
    let server = Server::start(engine_except(path, it));
    for host in [server.socket(), server.tcp()] {
        let start = Instant::now();
        let message = failure_message(&run(&["snapshot", "-H", &host]));
        assert!(message.contains(expected), "{path}: {message}");
        assert!(message.contains(&host), "{message}");
        assert!(start.elapsed() < Duration::from_secs(12), "{path}: {:?}", start.elapsed());
    }
}

#[test]
fn engines_that_are_not_managers_are_reported() {
    let state = |state: &str, control: bool| {
        ok(&json!({ "Swarm": { "LocalNodeState": state, "ControlAvailable": control } }))
    };
    assert_fails("/info", state("inactive", false), "it is not in a swarm; choose a manager");
    assert_fails("/info", state("active", false), "it is a worker");
    assert_fails("/info", state("locked", false), "docker swarm unlock");
    let words = |it: &str| answer("503 Service Unavailable", &json!({ "message": it }).to_string());
    assert_fails(
        "/nodes",
        words("This node is not a swarm manager. Use \"docker swarm init\""),
        "not in a swarm",
    );
    assert_fails(
        "/nodes",
        words("This node is not a swarm manager. Worker nodes can't be used to view"),
        "it is a worker",
    );
    assert_fails(
        "/tasks",
        answer("500 Internal", r#"{"message": "rpc error: The swarm does not have a leader"}"#),
        "its swarm has lost its quorum",
    );
    assert_fails(
        "/tasks",
        answer("500 Internal", r#"{"message": "rpc error: the disk is full"}"#),
        "GET /tasks failed with status 500: rpc error: the disk is full",
    );
}

#[test]
fn rejects_responses_that_are_not_from_docker() {
    for (path, it) in [
        ("/_ping", b"SSH-2.0-OpenSSH_9.2\r\n\r\n".to_vec()),
        ("/nodes", answer("200 OK", "<html>It works!</html>")),
        ("/nodes", answer("200 OK", "{}")),
        ("/nodes", answer("200 OK", "[1]")),
        ("/services", answer("200 OK", r#"[{"ID": "x"}]"#)),
        ("/tasks", answer("200 OK", r#"[{"ID": "x", "Serv"#)),
        ("/tasks", b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nxyz\r\n".to_vec()),
        ("/tasks", b"HTTP/1.1 200 OK\r\nTransfer-Encoding: gzip\r\n\r\n".to_vec()),
        ("/tasks", b"HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n".to_vec()),
    ] {
        assert_fails(path, it, "is not from Docker Engine");
    }
    // This is the response of Go's HTTP server.
    let words =
        "HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\nCLOSE";
    assert_fails("", words.as_bytes().to_vec(), "it requires TLS; set DOCKER_TLS_VERIFY=1");
}

#[test]
fn the_api_version_is_negotiated() {
    for (version, expected) in [
        ("1.40", Err(())),
        ("2.0", Err(())),
        ("new", Err(())),
        ("1.41", Ok("1.41")),
        ("1.99", Ok("1.51")),
    ] {
        let reported = version.to_owned();
        let server = Server::start(move |path| {
            if path == "/_ping" {
                let head = format!(
                    "HTTP/1.1 200 OK\r\nApi-Version: {reported}\r\nContent-Length: 0\r\n\r\n"
                );
                return head.into_bytes();
            }
            ok(&swarm()[&path[path[1..].find('/').unwrap() + 1..]])
        });
        let output = run(&["snapshot", "-H", &server.socket()]);
        match expected {
            Err(()) => {
                let message = failure_message(&output);
                assert!(message.contains(&format!("it uses version `{version}`")), "{message}");
            }
            Ok(agreed) => {
                assert_eq!(output.status.code(), Some(0));
                let asked = server.asked.lock().unwrap();
                assert_eq!(asked[2], format!("GET /v{agreed}/nodes HTTP/1.1"));
            }
        }
    }
    // If `/_ping` is forbidden, the version comes from `/version`.
    let rest = engine(swarm());
    let server = Server::start(move |path| match path {
        "/_ping" => answer("403 Forbidden", "<html>"),
        "/version" => ok(&json!({ "ApiVersion": "1.43", "Version": "24.0.7" })),
        _ => rest(path),
    });
    assert_eq!(run(&["snapshot", "-H", &server.socket()]).status.code(), Some(0));
}

#[test]
fn truncated_and_endless_responses_are_errors() {
    let start = b"HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n[".to_vec();
    let ends_in = |word: &str| [&start[..], word.as_bytes()].concat();
    assert_fails(
        "/services",
        ends_in("CLOSE"),
        "the connection closed during the answer to GET /v1.43/services",
    );
    assert_fails(
        "/_ping",
        b"CLOSE".to_vec(),
        "the connection closed during the answer to GET /_ping",
    );
    let chunks = b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\n[CLOSE".to_vec();
    assert_fails("/services", chunks, "the connection closed during");
    let endless = b"HTTP/1.1 200 OK\r\n\r\n[ENDLESS".to_vec();
    assert_fails("/tasks", endless, "is larger than 64 MiB");
    let large = b"HTTP/1.1 200 OK\r\nContent-Length: 99999999999\r\n\r\n".to_vec();
    assert_fails("/tasks", large, "is larger than 64 MiB");
}

#[test]
fn a_connection_that_the_server_closes_between_requests_is_opened_again() {
    let answers = engine(swarm());
    let server = Server::start(move |path: &str| [answers(path), b"CLOSE".to_vec()].concat());
    for host in [server.socket(), server.tcp()] {
        let output = run(&["snapshot", "-H", &host]);
        assert_eq!(output.status.code(), Some(0), "{}", String::from_utf8_lossy(&output.stderr));
    }
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_a_stalled_server_causes_a_timeout() {
    assert_fails(
        "/nodes",
        b"STALL".to_vec(),
        "/nodes within 5s; the swarm may have lost its quorum",
    );
}

#[test]
fn connection_errors_include_advice() {
    let folder = tempfile::tempdir().unwrap();
    let at = |name: &str| format!("unix://{}", folder.path().join(name).display());
    let message = failure_message(&run(&["snapshot", "-H", &at("none")]));
    assert!(message.contains("no such socket"), "{message}");
    // A stale socket, as a crashed daemon leaves it.
    drop(std::os::unix::net::UnixListener::bind(folder.path().join("dead")).unwrap());
    let message = failure_message(&run(&["snapshot", "-H", &at("dead")]));
    assert!(message.contains("connection refused"), "{message}");
    let port = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
    let message = failure_message(&run(&["snapshot", "-H", &format!("tcp://127.0.0.1:{port}")]));
    assert!(message.contains("connection refused"), "{message}");
    let message = failure_message(&run(&["snapshot", "--context", "nowhere"]));
    assert!(message.contains("there is no context with this name"), "{message}");
    let message = failure_message(&run(&["snapshot", "-H", "http://a"]));
    assert!(message.contains("not a valid address"), "{message}");
}

#[test]
fn lists_that_a_proxy_forbids_are_unknown() {
    let rest = engine(swarm());
    let server = Server::start(move |path| {
        let forbidden = ["/info", "/secrets", "/configs"].iter().any(|it| path.ends_with(it));
        if forbidden { answer("403 Forbidden", "<html>") } else { rest(path) }
    });
    let output = run(&["snapshot", "-H", &server.socket()]);
    assert_eq!(output.status.code(), Some(0));
    let message = String::from_utf8(output.stderr.clone()).unwrap();
    let host = server.socket();
    let line = |it: &str| {
        format!("swarm-plan: cannot read the {it}: {host} forbids GET /{it} (status 403)\n")
    };
    assert_eq!(message, line("configs") + &line("secrets"));
    let snapshot = Snapshot::read(&out(&output)).unwrap();
    assert_eq!((snapshot.secrets, snapshot.configs), (None, None));
    assert!(snapshot.services.is_some());
    let nodes = out(&run(&["-q", "nodes", "export", "-H", &server.socket()]));
    assert!(nodes.contains("# secrets: not known"), "{nodes}");
    // Without nodes there is no inventory.
    let rest = engine(swarm());
    let server = Server::start(move |path| {
        if path.ends_with("/nodes") { answer("403 Forbidden", "") } else { rest(path) }
    });
    let message = failure_message(&run(&["-q", "nodes", "export", "-H", &server.socket()]));
    assert!(message.contains("access to GET /nodes is forbidden"), "{message}");
}

/// Installs a script as `docker` in `folder`, and returns a `PATH` that finds it first.
fn client(folder: &Path, script: &str) -> String {
    std::fs::write(folder.join("script"), format!("#!/bin/sh\n{script}\n")).unwrap();
    // If this process wrote the file, a child of another test could inherit the descriptor and
    // cause "text file busy".
    let copied = Command::new("sh")
        .args(["-c", "rm -f docker; cp script docker && chmod 755 docker"])
        .current_dir(folder)
        .status();
    assert!(copied.unwrap().success());
    format!("{}:{}", folder.display(), std::env::var("PATH").unwrap())
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_ssh_connections_use_the_docker_cli() {
    let server = Server::start(engine(swarm()));
    let folder = tempfile::tempdir().unwrap();
    let run_at = |host: &str, script: &str, path: Option<&str>| {
        let own = client(folder.path(), script);
        Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
            .args(["snapshot", "-H", host])
            .env("PATH", path.unwrap_or(&own))
            .output()
            .unwrap()
    };
    let run = |script: &str, path: Option<&str>| run_at("ssh://deploy@manager", script, path);
    let pass = format!(
        "echo \"$@\" >{0}/args\nexec python3 -c '\nimport os, socket, sys, threading\n\
         s = socket.create_connection((\"127.0.0.1\", {1}))\n\
         def up():\n  while True:\n    b = os.read(0, 65536)\n    if not b: break\n    s.sendall(b)\n\
         threading.Thread(target=up, daemon=True).start()\n\
         while True:\n  b = s.recv(65536)\n  if not b: break\n  os.write(1, b)\n'",
        folder.path().display(),
        server.port
    );
    // The login takes longer than a request may, as when it waits for a second factor.
    let output = run(&format!("sleep 11\n{pass}"), None);
    assert_eq!(output.status.code(), Some(0), "{}", String::from_utf8_lossy(&output.stderr));
    assert!(out(&output).contains("\"source\": \"ssh://deploy@manager\""));
    let args = read(&folder.path().join("args"));
    assert_eq!(args, "--host ssh://deploy@manager system dial-stdio\n");
    let message = failure_message(&run(
        "echo 'deploy@manager: Permission denied (publickey).' >&2; exit 255",
        None,
    ));
    assert!(
        message.contains("cannot use ssh://deploy@manager: deploy@manager: Permission denied"),
        "{message}"
    );
    // Another connection through the CLI has no login to wait for.
    let message = failure_message(&run_at("npipe:////./pipe/manager", "exec sleep 60", None));
    assert!(message.contains("no answer to GET /_ping within 10s"), "{message}");
    let message = failure_message(&run("", Some("/nonexistent")));
    assert!(message.contains("need the Docker CLI"), "{message}");
}

#[test]
fn an_inventory_is_compared_with_the_running_swarm() {
    let server = Server::start(engine(swarm()));
    let folder = tempfile::tempdir().unwrap();
    let check = |text: &str, more: &[&str]| {
        let file = folder.path().join("nodes.yml");
        std::fs::write(&file, text).unwrap();
        let output =
            run(&[&["nodes", "check", "--format", "short", file.to_str().unwrap()], more].concat());
        let message = String::from_utf8(output.stderr.clone()).unwrap();
        assert!(message.is_empty(), "{message}");
        (output.status.code(), out(&output))
    };
    let live = ["--live", "-H", &server.socket()];
    let text = read(&root().join("fixtures/engine/nodes.yml"));
    let (code, message) = check(&text, &live);
    assert_eq!((code, message.contains("[inventory-drift]")), (Some(0), false), "{message}");
    assert!(message.contains("[single-manager]"), "{message}");
    let other = text.replace("labels: {zone: b}", "labels: {zone: c}");
    let (code, message) = check(&other, &live);
    assert_eq!((code, message.matches("[inventory-drift]").count()), (Some(1), 2), "{message}");
    assert!(
        message.contains("nodes.yml:29:14: error: the label `zone` of `w1` has a different value"),
        "{message}"
    );
    // Without `--live`, only the file itself is checked.
    assert_eq!(check(&other, &[]).0, Some(0));
    assert_eq!(check("nodes: {a: {rol: worker}}", &[]).0, Some(1));
    Repository::with(&[]).run("nodes check").exits(2).says("no inventory found");
    let gone = run(&[
        "nodes",
        "check",
        "--live",
        "-H",
        "unix:///nonexistent",
        "fixtures/engine/nodes.yml",
    ]);
    assert!(failure_message(&gone).contains("no such socket"));
}

/// Two distinctive secrets: one for the running swarm, and one for the new stack.
const MARKED: [&str; 2] = ["Zq7-wV93kTmX-41pR", "Hn4-bY62sLdQ-90cW"];

/// Returns a stack with `value` in every position that can hold a secret.
fn marked(value: &str) -> String {
    format!(
        r#"
services:
  web:
    image: nginx:1.27
    environment: {{DB_PASSWORD: {value}, URL: "postgres://a:{value}@db/x"}}
    command: [serve, --password, {value}]
    entrypoint: [run, --token={value}]
    labels: {{db.password: {value}}}
    healthcheck: {{test: "redis-cli -a {value} ping"}}
    logging: {{driver: splunk, options: {{splunk-token: {value}}}}}
    configs: [{{source: site, target: /site}}]
    secrets: [key]
    deploy: {{labels: {{app.token: {value}}}}}
configs: {{site: {{file: ./{value}/site}}}}
secrets: {{key: {{file: ./{value}/site}}}}
"#
    )
    .replace(&format!("./{value}"), if value == MARKED[0] { "./old" } else { "./new" })
}

/// Starts a server whose stack has the first secret, and writes a stack file with the second.
/// Returns the server, the directory and the path of the file.
fn marked_swarm() -> (Server, tempfile::TempDir, String) {
    let folder = tempfile::tempdir().unwrap();
    let at = |name: &str| folder.path().join(name).display().to_string();
    for (name, value) in ["old", "new"].into_iter().zip(MARKED) {
        std::fs::create_dir(at(name)).unwrap();
        std::fs::write(at(&format!("{name}/site")), format!("password: {value}\n")).unwrap();
        std::fs::write(at(&format!("{name}.yml")), marked(value)).unwrap();
    }
    let specs = out(&run(&["specs", "-s", "shop", "--show-secrets", "-c", &at("old.yml")]));
    let specs: Value = serde_json::from_str(&specs).unwrap();
    let spec = &specs["services"]["web"];
    let mut swarm = swarm();
    let held = |spec: &Value| json!({ "ID": "x1", "Version": { "Index": 7 }, "Spec": spec });
    swarm["/services"] = json!([held(spec)]);
    swarm["/services"][0]["PreviousSpec"] = spec.clone();
    swarm["/configs"] = json!([held(&specs["configs"]["shop_site"])]);
    swarm["/secrets"] = json!([held(&json!({ "Name": "shop_key", "Labels": {} }))]);
    assert!(swarm.to_string().matches(MARKED[0]).count() > 12, "{swarm:#}");
    let stack = at("new.yml");
    (Server::start(engine(swarm)), folder, stack)
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_no_command_shows_a_secret_of_a_running_swarm() {
    let (server, folder, stack) = marked_swarm();
    let at = |name: &str| folder.path().join(name).display().to_string();
    let (host, hashed, shown, nodes) = (server.socket(), at("a.json"), at("b.json"), at("c.yml"));
    out(&run(&["snapshot", "-H", &host, "-o", &hashed]));
    out(&run(&["snapshot", "-H", &host, "--show-secrets", "-o", &shown]));
    out(&run(&["nodes", "export", "-H", &host, "-o", &nodes]));
    assert!(read(Path::new(&shown)).contains(MARKED[0]));
    let message = |args: &[&str]| {
        let output = run(args);
        let message = out(&output) + &String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.code().is_some_and(|it| it < 2) && message.len() > 40,
            "{args:?} {message}"
        );
        for value in MARKED {
            assert!(!message.contains(value), "{args:?} {message}");
        }
    };
    message(&["snapshot", "-H", &host]);
    message(&["nodes", "export", "-H", &host]);
    message(&["check", "--live", "-H", &host, &stack]);
    message(&["ports", "--live", "-H", &host, "-c", &stack]);
    for swarm in [&["--live", "-H", &host][..], &["-n", &hashed], &["-n", &shown], &["-n", &nodes]]
    {
        for format in ["human", "json", "markdown", "html"] {
            message(&[&["plan", "-s", "shop", "-c", &stack, "--format", format], swarm].concat());
        }
    }
    let olds = [&["--live", "-H", &host][..], &["--snapshot", &hashed], &["--snapshot", &shown]];
    for old in olds {
        for format in ["human", "json", "markdown", "html"] {
            message(&[&["diff", "-s", "shop", &stack, "--format", format], old].concat());
        }
    }
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_a_snapshot_gives_the_same_diff_as_the_running_swarm() {
    let (server, folder, stack) = marked_swarm();
    let host = server.socket();
    // The path gets the length of the address, so that lines wrap identically.
    let name = "s".repeat(host.len() - folder.path().display().to_string().len() - 1);
    let file = folder.path().join(name).display().to_string();
    out(&run(&["snapshot", "-H", &host, "-o", &file]));
    for format in ["human", "json", "markdown", "html"] {
        // Only a running swarm can look up images, and show that the hashed URL has always had this host.
        let diff = [
            "diff",
            "-s",
            "shop",
            &stack,
            "--images=false",
            "--ignore=unknown-host",
            "--format",
            format,
        ];
        let live = out(&run(&[&diff[..], &["--live", "-H", &host]].concat()));
        let saved = out(&run(&[&diff[..], &["--snapshot", &file]].concat()));
        assert!(live.contains("web") && (format == "json" || !live.contains("=sha256:")), "{live}");
        assert_eq!(saved.replace(&file, &host), live, "{format}");
    }
}
