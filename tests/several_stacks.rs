//! Tests for conflicts between stacks that are deployed to the same swarm.

use crate::command_line::{code, err, folder, out, run};

/// Settings that declare two stacks.
const STACKS: &str = "[[stacks]]\nname = \"a\"\nfiles = [\"a.yml\"]\n\
                      [[stacks]]\nname = \"b\"\nfiles = [\"b.yml\"]\n";

const NODES: &str = "nodes:\n  m1: {role: manager}\n  w1: {}\n";

fn service(name: &str, rest: &str) -> String {
    format!("services:\n  {name}:\n    image: example/{name}:4.2\n{rest}")
}

/// Checks the stacks `a` and `b`, and returns the findings of `rule`. `settings` is prepended to
/// `STACKS`.
fn messages(rule: &str, settings: &str, a: &str, b: &str) -> Vec<String> {
    let settings = format!("{settings}{STACKS}");
    let files =
        [("swarm-plan.toml", settings.as_str()), ("nodes.yml", NODES), ("a.yml", a), ("b.yml", b)];
    let dir = folder(&files);
    let done = run(dir.path(), &["check", "--format", "short", "--select", rule]);
    assert_eq!(err(&done), "");
    let lines = out(&done).lines().map(str::to_owned);
    lines.filter(|it| it.contains(rule)).collect()
}

const WITH_NODES: &str = "nodes = \"nodes.yml\"\n";
const WITHOUT_NODES: &str = "nodes = \"\"\n";
const PORT: &str = "port-held-by-another-service";

#[test]
fn reports_an_ingress_port_published_by_two_stacks() {
    let port = "    ports: [\"8080:80\"]\n";
    // Different stacks can use the same service name.
    for (one, other) in [("shop", "blog"), ("web", "web")] {
        let (a, b) = (service(one, port), service(other, port));
        let found = messages(PORT, WITH_NODES, &a, &b);
        let expected = [format!(
            "a.yml:4:14: error: port 8080/tcp is also published by `b_{other}` of `b.yml` [{PORT}]"
        )];
        assert_eq!(found, expected);
    }
    // Without an inventory, it is not certain that both stacks go to the same swarm.
    let found = messages(PORT, WITHOUT_NODES, &service("shop", port), &service("blog", port));
    assert!(found.len() == 1 && found.iter().all(|it| it.contains(" warning: ")), "{found:?}");
    let found = messages(PORT, WITHOUT_NODES, &service("web", port), &service("web", port));
    assert!(found.is_empty(), "these are most likely alternatives: {found:?}");
    for other in ["    ports: [\"8081:80\"]\n", "    ports: [\"8080:80/udp\"]\n", ""] {
        let found = messages(PORT, WITH_NODES, &service("shop", port), &service("blog", other));
        assert!(found.is_empty(), "{found:?}");
    }
}

#[test]
fn reports_a_host_port_only_if_the_tasks_must_share_a_node() {
    let on = |node: &str, rest: &str| {
        let port = "    ports: [{target: 80, published: 8080, mode: host}]\n";
        let constraint = format!("constraints: [node.hostname == {node}]");
        let constraint = if node.is_empty() { "" } else { &constraint };
        format!("{port}    deploy: {{{rest}placement: {{{constraint}}}}}\n")
    };
    let find = |a: &str, b: &str| {
        messages(PORT, WITH_NODES, &service("shop", a), &service("blog", b)).len()
    };
    assert_eq!(find(&on("w1", ""), &on("w1", "")), 1);
    assert_eq!(find(&on("", "mode: global, "), &on("w1", "")), 1);
    assert_eq!(find(&on("w1", ""), &on("m1", "")), 0);
    assert_eq!(find(&on("", ""), &on("", "")), 0, "there are 2 nodes");
    let ingress = "    ports: [\"8080:80\"]\n";
    assert_eq!(find(&on("w1", ""), ingress), 1, "the routing mesh listens on all nodes");
}

#[test]
fn reports_conflicting_aliases_and_subnets_across_stacks() {
    let on = |network: &str| {
        format!("    networks: [{network}]\nnetworks: {{{network}: {{external: true}}}}\n")
    };
    let find = |a: &str, b: &str| messages("alias-conflict", WITH_NODES, a, b).len();
    assert_eq!(find(&service("db", &on("proxy")), &service("db", &on("proxy"))), 1);
    assert_eq!(find(&service("db", &on("proxy")), &service("db", &on("other"))), 0);

    let on = |subnet: &str| {
        format!(
            "    networks: [n]\nnetworks: {{n: {{ipam: {{config: [{{subnet: {subnet}}}]}}}}}}\n"
        )
    };
    let (a, b) = (service("shop", &on("10.5.0.0/16")), service("blog", &on("10.5.1.0/24")));
    let found = messages("subnet-overlap", WITH_NODES, &a, &b);
    let expected = "the subnet of `a_n` overlaps the subnet of `b_n` of `b.yml`";
    assert!(found.len() == 2 && found[0].contains(expected), "{found:?}");
    let found = messages("subnet-overlap", WITH_NODES, &a, &service("blog", &on("10.6.1.0/24")));
    assert!(found.is_empty(), "{found:?}");
}

#[test]
fn stacks_of_one_run_share_a_swarm() {
    let port = "    ports: [\"8080:80\"]\n";
    let (shop, blog) = (service("shop", port), service("blog", port));
    let find = |files: &[(&str, &str)]| {
        let dir = folder(files);
        let done = run(dir.path(), &["check", "--format", "short", "--select", PORT]);
        let count = out(&done).matches(PORT).count();
        assert_eq!(code(&done), i32::from(count > 0), "{}", err(&done));
        count
    };
    let script = "docker stack deploy -c shop.yml shop\ndocker stack deploy -c blog.yml blog\n";
    let stacks = [("shop.yml", shop.as_str()), ("blog.yml", blog.as_str())];
    assert_eq!(find(&[&stacks[..], &[("deploy.sh", script)]].concat()), 1);
    // Commands in documentation are only examples.
    let document = format!("```sh\n{script}```\n");
    assert_eq!(find(&[&stacks[..], &[("README.md", document.as_str())]].concat()), 0);
    let script = "docker stack deploy -c prod/stack.yml shop\n\
                  docker --context staging stack deploy -c staging/stack.yml blog\n";
    let stacks = [("prod/stack.yml", shop.as_str()), ("staging/stack.yml", blog.as_str())];
    assert_eq!(find(&[&stacks[..], &[("deploy.sh", script)]].concat()), 0);
}
