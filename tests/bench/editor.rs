//! `cargo bench --bench editor`: measures the latency of the language server while a user types in
//! a long stack file. With `-- keys`, it only compares the keys in different kinds of files.
//!
//! For comparison, on the same kind of file:
//!
//! - Compose language service 1.0.0 takes 6 to 16 ms for a completion from a fixed list, and
//!   reports no findings.
//! - YAML language server 2.0.0 with the Compose schema takes 266 to 400 ms for a completion and
//!   369 ms for a finding, and at least 5,700 ms if the file has 400 aliases.

#![expect(
    clippy::needless_pass_by_value,
    clippy::unwrap_used,
    clippy::print_stdout,
    clippy::disallowed_methods,
    reason = "a benchmark may panic, and prints what it measures"
)]

#[path = "../lsp/client.rs"]
#[expect(dead_code, unreachable_pub, reason = "the tests need more of it")]
mod client;
mod mode;
#[path = "../support/repository.rs"]
#[expect(dead_code, unreachable_pub, reason = "the tests need more of it")]
mod support;

use std::fmt::Write;
use std::process::Command;
use std::time::{Duration, Instant};

use client::{Client, Repository, pulling};
use mode::sized;
use serde_json::{Value, json};

/// The time that the server waits for another keystroke before it sends findings. It checks the
/// file during this pause.
const PAUSE: Duration = Duration::from_millis(50);

/// The text that is typed into one of the services, one character at a time.
const TYPED: &str = "    working_dir: /srv/shop\n    hostname: shop\n";

fn main() {
    let stacks = sized(200, 2);
    println!("{stacks} stacks; milliseconds from a key to the findings of all four open files\n");
    keys_in_each_file(stacks);
    if std::env::args().any(|it| it == "keys") {
        return;
    }

    let services = sized(200, 3);
    let lines = stack(services).lines().count();
    println!("\n{lines} lines, {services} services, {services} aliases; milliseconds\n");
    measure("without an inventory", "", services);
    measure("with 6 nodes", "nodes = \"nodes.yml\"\n", services);

    let services = sized(50, 3);
    println!(
        "\n{services} services, above each what a deploy would do, compared with the last commit"
    );
    println!("YAML language server 2.0.0 shows no more than a finding after 369.0\n");
    lenses("without an inventory", "", services);
    lenses("with 6 nodes", "nodes = \"nodes.yml\"\n", services);

    println!("\nstacks of 3 services that one script deploys to 6 nodes\n");
    for stacks in sized(vec![200, 1000], vec![2]) {
        among_many_stacks(stacks);
    }

    let (stacks, open) = sized((120, 100), (3, 2));
    println!("\n{stacks} stacks with a script each, of which {open} are open\n");
    after_a_commit(stacks, open);
}

fn stack(services: usize) -> String {
    let mut text =
        "x-logging: &logging\n  driver: json-file\n  options: {max-size: 10m}\nservices:\n"
            .to_owned();
    for at in 0..services {
        write!(
            text,
            "  service{at}:
    image: registry.example.com/team/app-{at}:1.{at}.0
    command: [serve, --port, \"8080\"]
    logging: *logging
    environment:
      LOG_LEVEL: info
      UPSTREAM: http://service{at}:8080/api
    networks:
      - backend
    healthcheck:
      test: [CMD, curl, -f, http://localhost:8080/health]
      interval: 30s
      timeout: 5s
    deploy:
      replicas: 3
      update_config:
        order: start-first
        failure_action: rollback
      placement:
        constraints:
          - node.role == worker
      resources:
        limits:
          cpus: \"0.5\"
          memory: 256M

"
        )
        .unwrap();
    }
    text + "networks:\n  backend:\n    driver: overlay\n"
}

/// Creates a directory with an inventory of 6 nodes and the given settings.
fn folder(settings: &str) -> Repository {
    let node = |at: usize| format!("  w{at}: {{role: worker, cpus: 64, memory: 256GiB}}\n");
    let nodes: String = (1..6).map(node).collect();
    let nodes = format!("nodes:\n  m1: {{role: manager, cpus: 64, memory: 256GiB}}\n{nodes}");
    Repository::with(&[("swarm-plan.toml", settings), ("nodes.yml", &nodes)])
}

/// Measures the latency of completions, findings and hovers while keys are typed into the middle service.
fn measure(what: &str, settings: &str, services: usize) {
    let text = stack(services);
    let folder = folder(settings);
    let mut client = Client::typing(&folder, json!({}));
    let uri = folder.uri("stack.yml");
    let start = Instant::now();
    client.open(&uri, &text);
    client.findings(&uri);
    println!("{what}\n  opened to first findings   {:>7.1}", millis(start.elapsed()));

    let before = text.find(&format!("  service{}:", services / 2)).unwrap();
    let place = before + text[before..].find("    logging").unwrap();
    let mut line = text[..place].matches('\n').count();
    let mut column = 0;
    let (mut completions, mut findings, mut hovers) = (Vec::new(), Vec::new(), Vec::new());
    for c in TYPED.chars().take(sized(TYPED.len(), 6)) {
        let at = json!({ "line": line, "character": column });
        let new = if column == 0 { format!("{c}\n") } else { c.to_string() };
        let new = if c == '\n' { String::new() } else { new };
        let start = Instant::now();
        client.change(&uri, &json!([{ "range": { "start": at, "end": at }, "text": new }]));
        (line, column) = if c == '\n' { (line + 1, 0) } else { (line, column + 1) };
        completions.push(ask(&mut client, "completion", &uri, line, column));
        client.findings(&uri);
        findings.push(start.elapsed().saturating_sub(PAUSE));
        hovers.push(ask(&mut client, "hover", &uri, line + 8, 8));
    }
    print_percentiles("keystroke to completion", &mut completions);
    print_percentiles("keystroke to findings", &mut findings);
    print_percentiles("hover", &mut hovers);
    client.shut_down();
}

/// Measures the latency of code lenses while an image tag is typed.
fn lenses(what: &str, settings: &str, services: usize) {
    let text = stack(services);
    let folder = folder(settings);
    folder.write("stack.yml", &text);
    commit(&folder);
    let mut client = Client::typing(&folder, json!({}));
    let uri = folder.uri("stack.yml");
    client.open(&uri, &text);
    let params = json!({ "textDocument": { "uri": uri } });
    let start = Instant::now();
    client.ask("textDocument/codeLens", params.clone());
    println!("{what}\n  opened to first lenses     {:>7.1}", millis(start.elapsed()));
    let tag = format!(":1.{}.0", services / 2);
    let place = text.find(&tag).unwrap() + tag.len();
    let line = text[..place].matches('\n').count();
    let column = place - text[..place].rfind('\n').unwrap() - 1;
    let mut times = Vec::new();
    for (typed, c) in sized("12345678901234567890", "1").chars().enumerate() {
        let at = json!({ "line": line, "character": column + typed });
        let start = Instant::now();
        client.change(&uri, &json!([{ "range": { "start": at, "end": at }, "text": c }]));
        let lenses = client.ask("textDocument/codeLens", params.clone());
        times.push(start.elapsed());
        let title = lenses[0]["command"]["title"].as_str().unwrap();
        assert!(title.starts_with("will restart 3 tasks"), "{title}");
    }
    print_percentiles("keystroke to lenses", &mut times);
    client.shut_down();
}

/// Creates a repository in which one script deploys many copies of a stack.
fn many_stacks(stacks: usize, text: &str) -> Repository {
    let folder = folder("nodes = \"nodes.yml\"\n");
    (0..stacks).for_each(|at| folder.write(&format!("app{at}/stack.yml"), text));
    folder.write("run.sh", "for it in app*; do docker stack deploy -c $it/stack.yml $it; done\n");
    folder
}

/// Compares the cost of a key in a stack file with that of a key in the files around it. The client pulls, so no
/// waiting is included. The work that is put off until a pause or a save is measured separately.
fn keys_in_each_file(stacks: usize) {
    let folder = many_stacks(stacks, &stack(3));
    folder.write("mkdocs.yml", "site_name: Shop\n");
    let names = ["app0/stack.yml", "nodes.yml", "swarm-plan.toml", "mkdocs.yml"];
    let document = |name: &str| json!({ "textDocument": { "uri": folder.uri(name) } });
    let pull_all = |client: &mut Client| {
        for name in names {
            client.ask("textDocument/diagnostic", document(name));
        }
    };

    let mut client = Client::typing(&folder, pulling());
    for name in names {
        client.open(&folder.uri(name), &folder.read(name));
    }
    pull_all(&mut client);

    let [in_stack, in_nodes, ..] = names.map(|name| {
        let mut text = folder.read(name);
        let mut times = Vec::new();
        for key in sized("# A comment", "#").chars() {
            text.push(key);
            let start = Instant::now();
            client.replace(&folder.uri(name), &text);
            pull_all(&mut client);
            times.push(start.elapsed());
        }
        print_percentiles(&format!("key in {name}"), &mut times);

        folder.write(name, &text);
        let start = Instant::now();
        client.notify("textDocument/didSave", document(name));
        pull_all(&mut client);
        println!("  {:26} {:>7.1}", "  then a save", millis(start.elapsed()));
        times.iter().sum::<Duration>()
    });
    println!("  {:26} {:>7.2}", "ratio of nodes to stack", in_nodes.div_duration_f64(in_stack));
    client.shut_down();
}

/// Measures the latency of findings in one of many stacks, and then in the inventory of all of them.
fn among_many_stacks(stacks: usize) {
    let text = stack(3);
    let folder = many_stacks(stacks, &text);
    let mut client = Client::typing(&folder, json!({}));
    let uri = folder.uri("app0/stack.yml");
    let start = Instant::now();
    client.open(&uri, &text);
    client.findings(&uri);
    println!("{stacks} stacks\n  opened to first findings   {:>7.1}", millis(start.elapsed()));
    let edit = |tag: usize| {
        let start = Instant::now();
        client.replace(&uri, &text.replace(":1.0.0", &format!(":2.{tag}.0")));
        client.findings(&uri);
        start.elapsed().saturating_sub(PAUSE)
    };
    let mut times: Vec<_> = (0..sized(10, 1)).map(edit).collect();
    print_percentiles("keystroke to findings", &mut times);
    let (uri, start) = (folder.uri("nodes.yml"), Instant::now());
    client.open(&uri, &folder.read("nodes.yml"));
    client.findings(&uri);
    println!("  inventory opened           {:>7.1}", millis(start.elapsed()));
    client.shut_down();
}

/// Measures the diagnostics of a whole workspace, at first and after a commit, next to a run of `check`.
fn after_a_commit(stacks: usize, open: usize) {
    let (folder, text) = (Repository::with(&[]), stack(1));
    for at in 0..stacks {
        folder.write(&format!("app{at}/stack.yml"), &text);
        folder.write(
            &format!("bin/deploy-{at}.sh"),
            format!("docker stack deploy -c app{at}/stack.yml app{at}\n"),
        );
    }
    commit(&folder);
    let start = Instant::now();
    folder.run("check");
    println!("  {:26} {:>7.1}", "check", millis(start.elapsed()));
    let (mut client, _) = Client::with(&folder, pulling());
    let uris: Vec<_> = (0..open).map(|at| folder.uri(&format!("app{at}/stack.yml"))).collect();
    for uri in &uris {
        client.open(uri, &text);
    }
    for what in ["first findings and lenses", "the same after a commit"] {
        let start = Instant::now();
        client.ask("workspace/diagnostic", json!({ "previousResultIds": [] }));
        for uri in &uris {
            client.ask("textDocument/codeLens", json!({ "textDocument": { "uri": uri } }));
        }
        println!("  {what:26} {:>7.1}", millis(start.elapsed()));
        commit(&folder);
    }
    client.shut_down();
}

fn commit(folder: &Repository) {
    for args in [
        "init -q",
        "add -A",
        "-c user.name=a -c user.email=a@example.org commit --allow-empty -qm a",
    ] {
        let mut git = Command::new("git");
        assert!(git.args(args.split(' ')).current_dir(folder.path()).status().unwrap().success());
    }
}

/// Sends a request and returns its latency.
fn ask(client: &mut Client, method: &str, uri: &str, line: usize, column: usize) -> Duration {
    let at = json!({ "line": line, "character": column });
    let params: Value = json!({ "textDocument": { "uri": uri }, "position": at });
    let start = Instant::now();
    client.ask(&format!("textDocument/{method}"), params);
    start.elapsed()
}

fn print_percentiles(what: &str, times: &mut [Duration]) {
    times.sort();
    let at = |share: usize| millis(times[(times.len() - 1) * share / 100]);
    println!("  {what:26} {:>7.1}  (9 of 10 below {:.1})", at(50), at(90));
}

fn millis(it: Duration) -> f64 {
    it.as_secs_f64() * 1e3
}
