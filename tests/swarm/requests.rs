//! Sends requests through real Traefik during an update, with and without the recipe of the manual.

use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{scope, sleep};
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::support::{read, root};
use crate::swarm::docker::{Swarm, list, text};
use crate::swarm::user::{User, eventually};

/// The pause between two requests to one proxy, and the time after which no more are sent.
const PAUSE: Duration = Duration::from_millis(250);
const LIMIT: Duration = Duration::from_secs(150);

/// The milliseconds by which a busy machine may lengthen an outage.
const MARGIN: u128 = 5_000;

/// Returns a proxy on `n1` with this port, and a service that only it reads.
fn site(name: &str, port: u16, option: &str, keys: &str) -> String {
    let program = std::env::var("TRAEFIK").expect("TRAEFIK must be the path of Traefik 3");
    // A build of Traefik can need the dynamic loader, which the image lacks.
    let libraries = ["/lib", "/lib64"].into_iter().filter(|it| Path::new(it).exists());
    let libraries = libraries.map(|it| format!("'{it}:{it}:ro'")).collect::<Vec<_>>().join(", ");
    let keys = keys.trim().replace('\n', "\n    ");
    format!(
        r#"
  {name}-proxy:
    image: traefik:v3.7
    command: [traefik, "{option}", "--providers.swarm.constraints=Label(`site`,`{name}`)", --global.checkNewVersion=false]
    ports: [{{target: 80, published: {port}, mode: host}}]
    volumes: ["{program}:/bin/traefik:ro", "SOCKET:/var/run/docker.sock", {libraries}]
    deploy: {{replicas: PROXIES, placement: {{constraints: [node.hostname == n1]}}}}
  {name}:
    image: lab/busybox:1
    init: true
    configs: [{{source: page, target: /index.html}}]
    {keys}
      placement: {{constraints: [node.hostname == n2]}}
      labels:
        site: {name}
        traefik.http.routers.{name}.rule: Host(`shop.test`)
        traefik.http.services.{name}.loadbalancer.server.port: 80"#
    )
}

/// Returns a stack with the recipe as the manual prints it, and with a site that lacks its option and its `trap`.
fn stack() -> String {
    let manual = read(&root().join("docs/plan.md"));
    let recipe = manual.split_once("## Updating without downtime").unwrap().1;
    let option = recipe.split('`').nth(1).unwrap();
    let keys = recipe.split("```").nth(1).unwrap().trim_start_matches("yaml").trim();
    let plain = format!("command: [httpd, -f]\n{}", keys.split_once('\n').unwrap().1);
    // Longer than the default, so that the old task ends before the next reading even on a busy machine.
    let slow = site("plain", 8091, "--providers.swarm.refreshSeconds=30", &plain);
    format!(
        "configs: {{page: {{file: key.txt}}}}\nservices:{slow}{}\n",
        site("recipe", 8092, option, keys)
    )
}

fn answers(address: SocketAddr, patience: Duration) -> bool {
    let ask = || {
        let mut stream = TcpStream::connect_timeout(&address, patience)?;
        stream.set_read_timeout(Some(patience))?;
        stream.write_all(b"GET / HTTP/1.0\r\nHost: shop.test\r\n\r\n")?;
        let mut status = [0; 12];
        stream.read_exact(&mut status).map(|()| status)
    };
    ask().is_ok_and(|it| it.ends_with(b"200"))
}

/// Sends requests until the update is over and five more have succeeded. Returns their number, and when each failed
/// one was sent.
fn visit(address: SocketAddr, patience: Duration, is_over: &AtomicBool) -> (usize, Vec<Duration>) {
    let (start, mut sent, mut failed, mut afterwards) = (Instant::now(), 0, Vec::new(), 0);
    while afterwards < 5 && start.elapsed() < LIMIT {
        let at = start.elapsed();
        if answers(address, patience) {
            afterwards += usize::from(is_over.load(Ordering::Relaxed));
        } else {
            failed.push(at);
        }
        sent += 1;
        sleep(PAUSE);
    }
    (sent, failed)
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn requests_fail_where_the_plan_says() {
    let user = User::of(Swarm::of_the_lab());
    user.swarm.docker(&["tag", "lab/busybox:1", "traefik:v3.7"]).unwrap();
    let stack = stack().replace("SOCKET", user.swarm.socket("n1").to_str().unwrap());
    let write = |proxies: &str, image: &str| {
        user.repository
            .write("stack.yml", stack.replace("PROXIES", proxies).replace("lab/busybox:1", image));
    };
    let run = |image: &str| {
        user.deploy();
        user.sees("shop_plain", 1, image);
        user.sees("shop_recipe", 1, image);
    };
    write("0", "lab/busybox:1");
    run("lab/busybox:1");
    write("1", "lab/busybox:2");
    let report = user.ask_live("plan --format json");
    let json: Value = serde_json::from_str(&report).expect(&report);
    let predicted = |name: &str, field: &str| {
        let update = list(&json["update"]).find(|it| it["service"] == name).expect(&report);
        u128::from(update["requests"][field].as_u64().expect(&report))
    };
    assert_eq!(predicted("shop_recipe", "some_fail_ms"), 0);

    // The proxies start last, so that the update begins just after their first reading.
    write("1", "lab/busybox:1");
    user.deploy();
    let node = text(&user.swarm.get("/info")["Swarm"]["NodeAddr"]).parse().unwrap();
    let [plain, recipe] = [8091, 8092].map(|port| SocketAddr::new(node, port));
    let [short, long] = [2, 10].map(Duration::from_secs);
    eventually("both sites answer", || answers(plain, short) && answers(recipe, short));
    let is_over = AtomicBool::new(false);
    let [plain, recipe] = scope(|threads| {
        let visitors = [
            threads.spawn(|| visit(plain, short, &is_over)),
            threads.spawn(|| visit(recipe, long, &is_over)),
        ];
        write("1", "lab/busybox:2");
        run("lab/busybox:2");
        is_over.store(true, Ordering::Relaxed);
        visitors.map(|it| it.join().unwrap())
    });

    let (first, last) =
        plain.1.first().zip(plain.1.last()).expect("no request failed without the recipe");
    let (real, most) =
        (last.saturating_sub(*first).as_millis(), predicted("shop_plain", "all_fail_ms"));
    println!(
        "requests failed for {real} ms, predicted up to {most} ms; with the recipe {} of {}",
        recipe.1.len(),
        recipe.0
    );
    assert!(most > 0 && real <= most + MARGIN);
    assert!(recipe.1.is_empty(), "{recipe:?}");
    user.swarm.reset();
    user.swarm.docker(&["rmi", "traefik:v3.7"]).unwrap();
}
