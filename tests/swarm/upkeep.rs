//! Checks that an update can move a host port, and that `nodes export --update` follows the swarm.

use crate::support::{Repository, read, verdict};
use crate::swarm::docker::Swarm;
use crate::swarm::user::eventually;

const STACK: &str = "
services:
  edge:
    image: lab/busybox:1
    init: true
    command: [httpd, -f, -p, '80']
    environment: {RELEASE: first}
    ports: [{target: 80, published: 8443, mode: host}]
    deploy: {placement: {constraints: [node.labels.zone == b]}}
";

fn answers(swarm: &Swarm, node: &str) -> bool {
    let node = swarm.get(&format!("/nodes/{node}"));
    let address = format!("{}:8443", node["Status"]["Addr"].as_str().unwrap());
    std::net::TcpStream::connect(address).is_ok()
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn an_update_moves_an_unpinned_host_port() {
    let swarm = Swarm::of_the_lab();
    let mut repository = Repository::with(&[("stack.yml", STACK)]);
    repository.set("DOCKER_HOST", &swarm.host());
    let file = repository.file("stack.yml");
    let deploy = || swarm.deploy_with("shop", &file, &["--resolve-image=never"]).unwrap();

    deploy();
    eventually("the port opens", || answers(&swarm, "n3") || answers(&swarm, "n4"));
    let [old, new] = if answers(&swarm, "n3") { ["n3", "n4"] } else { ["n4", "n3"] };

    repository.write("stack.yml", STACK.replace("first", "second"));
    let report =
        repository.run("diff --live --new --fail-on warning --images=false -c stack.yml shop");
    assert!(report.code == 0 && verdict(&report.out).starts_with('!'), "{}", report.text());
    assert!(report.out.contains("host-port-unpinned"), "{}", report.out);

    deploy();
    eventually("the port moves", || answers(&swarm, new) && !answers(&swarm, old));
    swarm.reset();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn an_updated_inventory_matches_the_swarm_and_keeps_its_firewall() {
    let firewall = "firewall: [2377, 7946, 4789]  # Set by the provider";
    let inventory = format!("nodes:\n  n1: manager\n  gone: {{}}\n  n2:\n    {firewall}\n");
    let swarm = Swarm::of_the_lab();
    let mut repository = Repository::with(&[("nodes.yml", &inventory)]);
    repository.set("DOCKER_HOST", &swarm.host());
    let update = |expected: &str| {
        let report = repository.run("nodes export --update").text();
        assert!(report.contains(expected), "{report}");

        let check = repository.run("nodes check --live");
        assert!(check.code == 0 && !check.out.contains("inventory-drift"), "{}", check.text());
        assert!(read(&repository.file("nodes.yml")).contains(firewall));
    };

    update("- node gone");
    swarm.docker(&["node", "update", "--availability", "drain", "n2"]).unwrap();
    update("~ node n2: availability");
    update("is up to date");
    swarm.reset();
}
