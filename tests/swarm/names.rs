//! Looks up each kind of name from a task, and compares the answers with the findings of `check`.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::process::Command;
use std::time::{Duration, Instant};

use crate::swarm::docker::{Swarm, list, text};

/// Each host, and whose addresses it has for `client`. The names that resolve come first, so that
/// the others are looked up when all tasks run.
const HOSTS: &[(&str, Answer)] = &[
    ("api", Answer::Virtual("names_api")),
    ("API", Answer::Virtual("names_api")),
    ("names_api", Answer::Virtual("names_api")),
    ("api.names_default", Answer::Virtual("names_api")),
    ("front", Answer::Virtual("names_api")),
    ("tasks.api", Answer::Tasks("names_api")),
    ("tasks.names_api", Answer::Tasks("names_api")),
    ("tasks.front", Answer::Tasks("names_api")),
    ("direct", Answer::Tasks("names_direct")),
    ("box", Answer::Tasks("names_direct")),
    ("myself", Answer::Tasks("names_client")),
    ("guest", Answer::Virtual("visitor_guest")),
    ("visitor_guest", Answer::Virtual("visitor_guest")),
    ("tasks.box", Answer::Reported),
    ("tasks.absent", Answer::Reported),
    ("apart", Answer::Reported),
    ("inner", Answer::Reported),
    ("sick", Answer::Unhealthy),
];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Answer {
    Virtual(&'static str),
    Tasks(&'static str),
    /// None, and `check` says so.
    Reported,
    /// None, because no task has passed its health check.
    Unhealthy,
}

const STACK: &str = "
x-task: &task
  image: lab/busybox:1
  deploy: {placement: {constraints: [node.hostname == n1]}}
networks: {back: {}}
services:
  api:
    image: lab/busybox:1
    networks: {default: {aliases: [front]}, back: {aliases: [inner]}}
    deploy: {replicas: 2}
  direct: {image: 'lab/busybox:1', hostname: box, deploy: {endpoint_mode: dnsrr}}
  apart: {<<: *task, networks: [back]}
  sick: {<<: *task, healthcheck: {test: [CMD, 'false'], start_period: 1h}}
  client:
    <<: *task
    hostname: myself
    environment:
";

const VISITOR: &str = "
services: {guest: {image: 'lab/busybox:1', networks: [shared]}}
networks: {shared: {external: true, name: names_default}}
";

/// Returns the addresses on the network of `client` that the manager has given out.
fn addresses(swarm: &Swarm, answer: Answer) -> BTreeSet<String> {
    let network = swarm.get("/networks/names_default")["Id"].clone();
    let found: Vec<String> = match answer {
        Answer::Virtual(name) => {
            list(&swarm.get(&format!("/services/{name}"))["Endpoint"]["VirtualIPs"])
                .filter(|it| it["NetworkID"] == network)
                .map(|it| text(&it["Addr"]))
                .collect()
        }
        Answer::Tasks(name) => {
            let (id, tasks) =
                (swarm.get(&format!("/services/{name}"))["ID"].clone(), swarm.get("/tasks"));
            list(&tasks)
                .filter(|it| it["ServiceID"] == id && it["DesiredState"] == "running")
                .flat_map(|it| list(&it["NetworksAttachments"]))
                .filter(|it| it["Network"]["ID"] == network)
                .map(|it| text(&it["Addresses"][0]))
                .collect()
        }
        Answer::Reported | Answer::Unhealthy => Vec::new(),
    };
    found.iter().filter_map(|it| Some(it.split_once('/')?.0.to_owned())).collect()
}

/// Returns the addresses that `client` gets for a host, or `None` while a task on its node has no container.
fn look_up(swarm: &Swarm, host: &str) -> Option<BTreeSet<String>> {
    let container = |name: &str| {
        let id = swarm.docker(&["ps", "-q", "--filter", &format!("name=names_{name}")]).ok()?;
        id.lines().next().map(str::to_owned)
    };
    let client = container("apart").and(container("sick")).and(container("client"))?;
    let script = format!("busybox nslookup -type=a {host} 2>&1; true");
    let output = swarm.docker(&["exec", &client, "sh", "-c", &script]).ok()?;
    let found = output.lines().filter_map(|it| it.strip_prefix("Address:")).map(str::trim);
    Some(found.filter(|it| !it.starts_with("127.0.0.11")).map(str::to_owned).collect())
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn names_resolve_as_predicted() {
    let (swarm, folder) = (Swarm::of_the_lab(), tempfile::tempdir().unwrap());
    let mut stack = STACK.to_owned();
    for (at, (host, _)) in HOSTS.iter().enumerate() {
        writeln!(stack, "      URL_{at}: http://{host}/").unwrap();
    }
    for (name, content) in [("names", stack.as_str()), ("visitor", VISITOR)] {
        let file = folder.path().join(format!("{name}.yml"));
        std::fs::write(&file, content).unwrap();
        swarm.deploy(name, &file).unwrap();
    }
    let mut check = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    check
        .args(["check", "--format", "short", "-c", "names.yml", "names"])
        .current_dir(folder.path());
    let report = String::from_utf8(check.output().unwrap().stdout).unwrap();

    let deadline = Instant::now() + Duration::from_secs(300);
    for (host, answer) in HOSTS {
        let line = 1 + stack.lines().position(|it| it.ends_with(&format!("//{host}/"))).unwrap();
        assert_eq!(
            // A service of a stack that `check` does not see gets the info `unknown-host`.
            report.lines().any(|it| it.starts_with(&format!("names.yml:{line}:"))
                && !it.ends_with("[unknown-host]")),
            *answer == Answer::Reported,
            "{host}: {report}"
        );
        let resolves = matches!(answer, Answer::Virtual(_) | Answer::Tasks(_));
        loop {
            let (real, expected) = (look_up(&swarm, host), addresses(&swarm, *answer));
            if real.as_ref() == Some(&expected) && expected.is_empty() != resolves {
                break;
            }
            assert!(Instant::now() < deadline, "{host}: {real:?} instead of {expected:?}");
            std::thread::sleep(Duration::from_millis(500));
        }
    }
}

/// A stack whose `app` is on its own network, which has `OPTIONS`, and on the network `public`.
const CALLER: &str = "
services:
  app:
    image: lab/busybox:1
    environment: {DB_HOST: db}
    networks: [default, public]
    deploy: {placement: {constraints: [node.hostname == n1]}}
  db: {image: 'lab/busybox:1'}
networks: {default: {OPTIONS}, public: {external: true}}
";

const FORUM: &str = "
services: {db: {image: 'lab/busybox:1', networks: [public]}}
networks: {public: {name: public}}
";

/// Returns the address that the `app` of a stack gets for `host`, once it has a container and an answer.
fn address_in(swarm: &Swarm, stack: &str, host: &str) -> Option<String> {
    let id = swarm.docker(&["ps", "-q", "--filter", &format!("name={stack}_app")]).ok()?;
    let script = format!("busybox nslookup -type=a {host} 2>&1; true");
    let output = swarm.docker(&["exec", id.lines().next()?, "sh", "-c", &script]).ok()?;
    let found = output.lines().filter_map(|it| it.strip_prefix("Address:")).map(str::trim);
    let found: Vec<_> = found.filter(|it| !it.starts_with("127.0.0.11")).collect();
    Some(found.join(" ")).filter(|it| !it.is_empty())
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_short_name_reaches_the_predicted_stack() {
    let (swarm, folder) = (Swarm::of_the_lab(), tempfile::tempdir().unwrap());
    let callers =
        [("blog", "", "blog_db"), ("wiki", "", "forum_db"), ("bank", "internal: true", "forum_db")];
    let stacks = callers.map(|(name, options, _)| (name, CALLER.replace("OPTIONS", options)));
    let mut script = String::new();
    for (name, content) in [("forum", FORUM.to_owned())].into_iter().chain(stacks) {
        let file = folder.path().join(format!("{name}.yml"));
        std::fs::write(&file, content).unwrap();
        swarm.deploy(name, &file).unwrap();
        writeln!(script, "docker stack deploy -c {name}.yml {name}").unwrap();
    }
    std::fs::write(folder.path().join("deploy.sh"), script).unwrap();

    let deadline = Instant::now() + Duration::from_secs(300);
    for (stack, _, reached) in callers {
        let address = |host: &str| loop {
            if let Some(address) = address_in(&swarm, stack, host) {
                break address;
            }
            assert!(Instant::now() < deadline, "{stack} gets no answer for {host}");
            std::thread::sleep(Duration::from_millis(500));
        };
        // Both databases must have their names before the short one is looked up.
        assert_ne!(address("forum_db"), address(&format!("{stack}_db")));
        assert_eq!(address("db"), address(reached), "{stack}");

        let mut check = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        check.args(["check", "--format", "short", "-s", stack]).current_dir(folder.path());
        let report = String::from_utf8(check.output().unwrap().stdout).unwrap();
        let is_reported = report.contains("warning: `db` resolves to `forum_db`");
        assert_eq!(is_reported, reached == "forum_db", "{stack}: {report}");
    }
}
