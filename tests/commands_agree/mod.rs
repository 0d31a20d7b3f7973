//! Tests that all commands agree about a deploy, and that none reports success for a breaking
//! change.

mod library;
#[cfg(unix)]
mod one_outcome;
#[cfg(unix)]
mod rule_examples;

use std::process::Command;

use serde_json::{Value, json};

pub use crate::support::repository;
use crate::support::{Repository, verdict};

const NODES: &str = "\
nodes:
  mgr1: {role: manager, cpus: 2, memory: 4GiB, address: 192.0.2.10}
  app1: {cpus: 4, memory: 8GiB, address: 192.0.2.11}
  app2: {cpus: 4, memory: 8GiB, address: 192.0.2.12}
";

const DATABASE: &str = "\
services:
  db:
    image: postgres:15.8
    environment: {POSTGRES_PASSWORD: Kx9-vTq27LmW}
    volumes: [data:/var/lib/postgresql/data]
    deploy: {placement: {constraints: [node.hostname == app1]}}
volumes: {data: {}}
";

fn web(more: &str) -> String {
    format!("services:\n  web:\n    image: example/web:1.4\n{more}")
}

fn changed(old: &str, new: &str) -> Repository {
    let folder = repository(&[("stack.yml", old)]);
    folder.write("stack.yml", new);
    folder
}

/// Returns the rule ids of the findings that `diff` reports for the only stack.
fn introduced(folder: &Repository) -> Vec<String> {
    let report = folder.json("diff --git main stack.yml");
    let findings = report["findings"].as_array().unwrap();
    findings.iter().map(|it| it["rule"].as_str().unwrap().to_owned()).collect()
}

fn kinds(report: &Value) -> Vec<&str> {
    report["not_checked"]
        .as_array()
        .unwrap()
        .iter()
        .map(|it| it["kind"].as_str().unwrap())
        .collect()
}

#[test]
fn a_major_upgrade_of_a_database_fails_in_every_format() {
    let folder = changed(DATABASE, &DATABASE.replace("15.8", "17.2"));
    for format in ["human", "json", "markdown", "html"] {
        let output = folder.run(&format!("diff --git main stack.yml --format {format}"));
        assert!(output.code == 1 && output.out.contains("image-major-jump"), "{output:?}");
    }
}

#[test]
fn findings_of_the_old_side_are_not_reported() {
    let folder =
        changed(DATABASE, &format!("# A new line.\n{}", DATABASE.replace("15.8", "15.10")));
    assert_eq!(introduced(&folder), [""; 0]);
    assert!(verdict(&folder.run("diff --git main").out).starts_with('✓'));
}

#[test]
fn a_service_that_loses_its_data_gets_no_green_tick() {
    let renamed = DATABASE.replace("[data:", "[pgdata:").replace("{data:", "{pgdata:");
    let moved = DATABASE.replace("app1", "app2");
    let excluded = DATABASE.replace("== app1", "!= app1");
    for new in [renamed, moved, excluded] {
        let output = changed(DATABASE, &new).run("diff --git main");
        assert!(
            verdict(&output.out).starts_with('!') && output.out.contains("without its data"),
            "{output:?}"
        );
        assert_eq!(output.code, 0);
    }
}

#[test]
fn only_an_error_that_stops_tasks_fails_a_diff() {
    let capability = changed(&web(""), &web("    cap_add: [NET_ADMINN]\n"));
    assert_eq!(introduced(&capability), ["unknown-capability"]);
    assert_eq!(capability.run("diff --git main").code, 1);

    let password = changed(&web(""), &web("    environment: {API_PASSWORD: Kx9-vTq27LmW}\n"));
    let output = password.run("diff --git main");
    assert!(
        verdict(&output.out).starts_with('!') && output.out.contains("secret-in-environment"),
        "{output:?}"
    );
    assert!(output.code == 0 && !output.out.contains("Kx9"), "{output:?}");
}

#[test]
fn a_commit_that_repairs_a_refused_stack_gets_a_report() {
    let folder =
        changed(&web("    deploy: {replicas: two}\n"), &web("    deploy: {replicas: 2}\n"));
    let output = folder.run("diff --git main");
    assert!(output.code == 0 && output.out.contains("Docker no longer rejects"), "{output:?}");
}

#[test]
fn diff_uses_the_nearest_inventory_or_reports_that_there_is_none() {
    let replicas = |count: u8| {
        web(&format!(
            "    deploy: {{replicas: {count}, resources: {{reservations: {{cpus: '1.5'}}}}}}\n"
        ))
    };
    let folder = changed(&replicas(4), &replicas(9));
    assert!(kinds(&folder.json("diff --git main")).contains(&"placement"));
    folder.write("nodes.yml", NODES);
    let output = folder.run("diff --git main");
    assert!(output.code == 1 && output.out.contains("4 tasks cannot run"), "{output:?}");
    assert!(!kinds(&folder.json("diff --git main")).contains(&"placement"));
}

#[test]
fn a_change_to_an_unknown_value_is_not_predicted() {
    let folder = changed(&web(""), &web("").replace("1.4", "${TAG}"));
    let output = folder.run("diff --git main");
    assert!(
        output.out.contains("? web might restart, depending on the value of `TAG`")
            && verdict(&output.out).starts_with('?'),
        "{output:?}"
    );
}

#[test]
fn check_names_what_it_could_not_check() {
    let stack = web("    secrets: [key]\nsecrets: {key: {external: true}}\n");
    let folder = Repository::with(&[("stack.yml", &stack)]);
    let report = folder.json("check stack.yml");
    assert_eq!(kinds(&report), ["external-secrets", "images"]);
    assert_eq!(report["not_checked"][0]["names"], json!(["key"]));
    assert!(
        folder.run("check stack.yml").out.contains("Not checked: your swarm's external secrets")
    );
    assert_eq!(folder.run("check -q stack.yml").out, "");
    folder.write("nodes.yml", format!("{NODES}secrets: [key]\n"));
    assert_eq!(kinds(&folder.json("check stack.yml")), ["images", "required-ports"]);
}

#[test]
fn stacks_share_their_nodes_in_the_order_of_their_deploys() {
    let stack = web("    deploy: {replicas: 2, resources: {reservations: {memory: 5G}}}\n");
    let script = "docker stack deploy -c wiki.yml wiki\ndocker stack deploy -c blog.yml blog\n";
    let files =
        [("wiki.yml", &*stack), ("blog.yml", &stack), ("deploy.sh", script), ("nodes.yml", NODES)];
    let folder = repository(&files);
    for (command, code) in [("plan wiki", 0), ("plan blog", 1), ("check -s blog", 1), ("check", 1)]
    {
        assert_eq!(folder.run(command).code, code, "{command}");
    }
    let plan = folder.json("plan");
    assert_eq!(plan["stacks"], json!(["wiki", "blog"]));
    assert_eq!(plan["pending"][0]["service"], "blog_web");
    assert_eq!(folder.run("plan").code, 1);
}

#[test]
fn a_firewall_opens_the_ports_of_all_stacks() {
    let (proxy, mail) = (web("    ports: ['443:443']\n"), web("    ports: ['587:587']\n"));
    let files = [("proxy/stack.yml", &*proxy), ("mail/stack.yml", &mail), ("nodes.yml", NODES)];
    let rules = repository(&files).run("ports --as terraform-hetzner").out;
    assert!(rules.contains("\"443\"") && rules.contains("\"587\""), "{rules}");
}

#[test]
fn a_network_exists_only_after_the_stack_that_creates_it() {
    let edge = web("    networks: [public]\nnetworks: {public: {name: public}}\n");
    let shop = "services: {app: {image: 'example/app:1', networks: [public]}}\n\
                networks: {public: {external: true}}\n";
    let nodes = format!("{NODES}networks: {{}}\n");
    let deploy = |name: &str| format!("\tdocker stack deploy -c {name}.yml {name}\n");
    for (makefile, is_missing) in [
        (format!("all:\n{}{}", deploy("edge"), deploy("shop")), false),
        (format!("shop:\n{}edge:\n{}", deploy("shop"), deploy("edge")), false),
        (format!("all:\n{}{}", deploy("shop"), deploy("edge")), true),
    ] {
        let files = [
            ("edge.yml", &*edge),
            ("shop.yml", shop),
            ("nodes.yml", &nodes),
            ("Makefile", &makefile),
        ];
        let output = repository(&files).run("check");
        assert_eq!(
            output.out.contains("missing-external-network"),
            is_missing,
            "{makefile}{output:?}"
        );
    }
}

#[test]
fn stacks_of_one_name_are_alternatives() {
    let makefile = "test:\n\tdocker stack deploy -c test.yml shop\nlive:\n\tdocker stack deploy -c live.yml shop\n";
    let stack = web("");
    let files =
        [("test.yml", &*stack), ("live.yml", &stack), ("Makefile", makefile), ("nodes.yml", NODES)];
    let folder = repository(&files);
    let output = folder.run("plan -s shop");
    assert_eq!(output.code, 0, "{output:?}");
    assert!(
        output.out.contains("The plan is the same for shop (live) and shop (test)"),
        "{output:?}"
    );
    assert_eq!(folder.json("plan . live.yml")["summary"]["tasks"], 1);
}

#[test]
fn all_commands_accept_the_same_names_for_a_stack() {
    let stack = web("    deploy: {replicas: 2}\n");
    let files = [("blog/stack.yml", &*stack), ("wiki/stack.yml", &stack), ("nodes.yml", NODES)];
    let folder = repository(&files);
    for command in ["check", "plan", "ports", "specs", "config", "diff --git main"] {
        for name in ["blog", "./blog", "blog/stack.yml", "-s blog"] {
            let output = folder.run(&format!("{command} {name}"));
            assert!(
                output.code == 0 && !output.out.contains("wiki"),
                "{command} {name}: {output:?}"
            );
        }
    }
}

#[test]
fn every_error_of_many_stacks_has_its_line() {
    let stack = web("    networks: [front]\n    deploy: {replica: 2}\n");
    let names = ["a", "b", "c", "d", "e"].map(|it| format!("{it}/stack.yml"));
    let files: Vec<_> = names.iter().map(|it| (it.as_str(), stack.as_str())).collect();
    let out = repository(&files).run("check").out;
    for location in names.iter().flat_map(|it| [format!("{it}:4"), format!("{it}:5")]) {
        assert!(out.contains(&location), "{location}: {out}");
    }
}

#[test]
fn paths_in_reports_are_relative() {
    let stack = web("    env_file: web.env\n");
    let folder = repository(&[("stack.yml", &stack), ("web.env", "DB_PASSWORD=Kx9-vTq27LmW\n")]);
    let report = folder.json("check");
    let findings = report["findings"].as_array().unwrap();
    assert!(findings.iter().any(|it| it["path"] == "web.env"), "{report:#}");
}

#[test]
fn a_forced_update_is_not_advised_for_a_service_with_local_data() {
    let stack = DATABASE.replace("node.hostname == app1", "node.role == worker");
    let folder = Repository::with(&[("stack.yml", &stack), ("nodes.yml", NODES)]);
    let out = folder.run("plan stack.yml --down app1").out;
    assert!(out.contains("stays on app1") && !out.contains("--force"), "{out}");
}

#[test]
fn plan_accepts_the_nodes_that_init_writes() {
    let folder = Repository::with(&[("stack.yml", &web("    deploy: {replicas: 2}\n"))]);
    assert!(folder.run("plan").out.contains("your nodes are not known"));
    assert_eq!(folder.run("init").code, 0);
    assert!(folder.run("plan").out.contains("your nodes are not known"));
    let output = folder.run("plan -n nodes.yml");
    assert!(output.code == 0 && !output.out.contains("nodes are not known"), "{output:?}");
}

#[test]
fn plan_names_the_nodes_at_80_columns() {
    let update = "    deploy: {replicas: 3, update_config: {order: start-first, delay: 10s}}\n";
    let stack = DATABASE.replace("==", "!=").replace("services:\n", &web(update));
    let folder = Repository::with(&[("stack.yml", &stack), ("nodes.yml", NODES)]);
    let mut plan = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    plan.args(["plan", "-s", "warehouse", "stack.yml"]).current_dir(folder.path());
    let out = String::from_utf8(plan.env("COLUMNS", "80").output().unwrap().stdout).unwrap();
    assert!(out.lines().all(|it| it.chars().count() <= 80), "{out}");
    let row = out.lines().find(|it| it.starts_with("web ")).unwrap();
    assert!(row.contains("  every node  "), "{out}");
    assert!(out.lines().any(|it| it.starts_with("db ") && it.contains("app2")), "{out}");
}

#[test]
fn the_changes_of_several_stacks_are_saved_and_shown_as_one_page() {
    let script = "docker stack deploy -c wiki.yml wiki\ndocker stack deploy -c blog.yml blog\n";
    let stack = web("");
    let folder = repository(&[("wiki.yml", &*stack), ("blog.yml", &stack), ("deploy.sh", script)]);
    folder.write("wiki.yml", web("    working_dir: /a\n"));
    folder.write("blog.yml", web("    working_dir: /<b>\n"));
    let page = folder.run("diff --git HEAD --format html").out;
    assert!(page.contains("wiki (wiki.yml)") && page.contains("/&lt;b&gt;"), "{page}");
    assert_eq!(page.matches("<main").count(), 1);
    assert_eq!(folder.run("diff --git HEAD --output saved.json").code, 0);
    assert_eq!(folder.run("diff --git HEAD --check saved.json").code, 0);
    folder.write("wiki.yml", web("    working_dir: /c\n"));
    let output = folder.run("diff --git HEAD --check saved.json");
    assert!(output.code == 1 && output.err.contains("wiki: the deploy no longer"), "{output:?}");
}
