//! Tests that a warning is about something that will hurt, and that the inventory rules out the rest.

use std::fmt::Write;

use crate::support::Repository;

const NODES: &str = "nodes: {m1: {role: manager}, w1: {}, w2: {}}\n";

/// Returns the severity of each finding of a rule.
fn levels(folder: &Repository, command: &str, rule: &str) -> Vec<String> {
    let report = folder.json(command);
    let findings = report["findings"].as_array().unwrap().iter().filter(|it| it["rule"] == rule);
    findings.map(|it| it["severity"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn latest_is_a_warning_only_for_databases_with_data() {
    let stack = "services:
  db: {image: 'postgres:latest', volumes: ['/srv/pg:/var/lib/postgresql']}
  derived: {image: example/db, volumes: ['/srv/db:/var/lib/mysql']}
  metrics: {image: prom/prometheus, volumes: ['/srv/metrics:/prometheus']}
  built: {image: example/built, build: .}
  scripted: {image: 'example/scripted:latest'}
";
    let script = "docker build -t example/scripted .\ndocker stack deploy -c stack.yml shop\n";
    let folder = Repository::with(&[("stack.yml", stack), ("deploy.sh", script)]);
    assert_eq!(levels(&folder, "check", "image-latest-tag"), ["warning", "warning", "info"]);
    folder.write("swarm-plan.toml", "[rules]\nimage-latest-tag = \"error\"\n");
    assert_eq!(levels(&folder, "check", "image-latest-tag"), ["error"; 3]);
}

#[test]
fn a_sample_default_is_a_warning_only_if_the_deploy_uses_it() {
    let stack = "services:
  board: {image: 'example/board:1.2', environment: ['ADMIN_PASSWORD=${PASSWORD:-admin}']}
";
    let folder =
        Repository::with(&[("stack.yml", stack), ("deploy.env", "PASSWORD=Kx9-vTq27LmW\n")]);
    let rule = "secret-in-environment";
    assert_eq!(levels(&folder, "check -c stack.yml", rule), ["warning"]);
    assert_eq!(levels(&folder, "check -c stack.yml --env-file deploy.env", rule), ["info"]);
    assert_eq!(levels(&folder, "check", rule), ["info"]);
}

#[test]
fn a_missing_memory_limit_is_info_unless_the_settings_raise_it() {
    let stack = "services:
  a: &limited {image: 'example/a:1.2', deploy: {resources: {limits: {memory: 1G}}}}
  b: *limited
  c: *limited
  server: {image: 'example/server:1.2'}
  setup: {image: 'busybox:1.37', command: date, deploy: {restart_policy: {condition: on-failure}}}
";
    let folder = Repository::with(&[("stack.yml", stack)]);
    assert_eq!(levels(&folder, "check", "no-memory-limit"), ["info"; 2]);
    folder.write("swarm-plan.toml", "[rules]\nno-memory-limit = \"warning\"\n");
    assert_eq!(levels(&folder, "check", "no-memory-limit"), ["warning"; 2]);
}

#[test]
fn nothing_starts_on_another_node_if_there_is_only_one() {
    let stack = "services:
  board:
    image: portainer/portainer-ce:2.21
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
  web: {image: 'shopfront:1.4', volumes: ['/srv/pages:/pages', 'files:/files']}
  api: {image: 'example/api:1.4', volumes: ['files:/files'], deploy: {replicas: 2}}
  db: {image: 'postgres:17.2', volumes: ['data:/var/lib/postgresql/data']}
  metrics: {image: 'prom/node-exporter:v1.9.1', volumes: ['/proc:/host/proc:ro']}
volumes: {data: {}, files: {}}
";
    let folder = Repository::with(&[("stack.yml", stack)]);
    for (nodes, is_reported) in [(NODES, true), ("nodes: {m1: {role: manager}}\n", false)] {
        folder.write("nodes.yml", nodes);
        let report = folder.run("check --format json stack.yml").out;
        for rule in [
            "swarm-api-not-on-manager",
            "image-local-only",
            "bind-mount-unpinned",
            "local-volume-unpinned",
            "local-volume-many-replicas",
            "volume-shared-by-services",
            "node-agent-on-one-node",
        ] {
            assert_eq!(report.contains(rule), is_reported, "{rule} on {nodes}");
        }
    }
}

/// Returns a database on the directory `/mnt/nas/db`, as a bind mount and as a volume.
fn databases(constraint: &str) -> [String; 2] {
    ["/mnt/nas/db", "data"].map(|source| {
        format!(
            "services:
  db:
    image: postgres:17.2
    volumes: [{source}:/var/lib/postgresql/data]
    deploy: {{placement: {{constraints: [{constraint}]}}}}
volumes:
  data: {{driver_opts: {{type: none, o: bind, device: /mnt/nas/db}}}}
"
        )
    })
}

#[test]
fn check_plan_and_diff_respect_shared_paths() {
    let folder = Repository::with(&[]);
    for (shared, is_reported) in [("/mnt/na", true), ("/mnt/nas/", false)] {
        folder.write("nodes.yml", format!("{NODES}shared-paths: [{shared}]\n"));
        for stack in databases("node.role == worker") {
            folder.write("stack.yml", &stack);
            let found = levels(&folder, "check stack.yml", "bind-mount-unpinned");
            assert_eq!(!found.is_empty(), is_reported, "{stack}");
            let plan = folder.run("plan stack.yml --down w1 --show failures").out;
            assert_eq!(plan.contains("/mnt/nas/db"), is_reported, "{plan}");
        }
        for stack in databases("node.hostname == w1") {
            folder.write("old.yml", &stack);
            folder.write("stack.yml", stack.replace("w1", "w2"));
            let diff = folder.run("diff -s shop old.yml stack.yml").out;
            assert_eq!(diff.contains("without its data"), is_reported, "{diff}");
        }
    }
}

#[test]
fn a_volume_on_the_same_directory_keeps_the_data() {
    let [bind, volume] = databases("node.hostname == w1");
    let folder = Repository::with(&[("old.yml", &bind), ("stack.yml", &volume)]);
    let diff = folder.run("diff -s shop old.yml stack.yml").out;
    assert!(diff.contains("restart") && !diff.contains("without its data"), "{diff}");
}

#[test]
fn a_shared_path_must_be_absolute() {
    let folder = Repository::with(&[("nodes.yml", &format!("{NODES}shared_paths: [nas]\n"))]);
    let output = folder.run("nodes check nodes.yml");
    assert!(output.code == 1 && output.out.contains("absolute paths, not `nas`"), "{output:?}");
}

#[test]
fn a_subnet_is_reported_once_however_many_it_overlaps() {
    let stack = "services:
  web: {image: 'nginx:1.27', networks: [back]}
networks:
  back: {ipam: {config: [{subnet: 10.5.0.0/16}]}}
";
    let networks = "networks: {a: {subnet: 10.5.1.0/24}, b: {subnet: 10.5.2.0/24}}\n";
    let nodes = format!("{NODES}{networks}");
    let folder = Repository::with(&[("stack.yml", stack), ("nodes.yml", &nodes)]);
    assert_eq!(levels(&folder, "check", "subnet-overlap"), ["error"]);
    assert!(folder.run("check").out.contains("and 1 more"));
}

#[test]
fn a_rotated_secret_that_is_missing_is_neither_a_typo_nor_removed() {
    let old = "services:
  db: {image: 'example/db:1.0', secrets: [password]}
secrets:
  password: {external: true, name: db_password}
";
    let new = old.replace("db_password", "db_password_v2");
    let nodes = format!("{NODES}secrets: [db_password]\n");
    let folder = Repository::with(&[("old.yml", old), ("stack.yml", &new), ("nodes.yml", &nodes)]);
    for command in ["check stack.yml", "diff -s shop old.yml stack.yml"] {
        let out = folder.run(command).out;
        assert!(out.contains("docker secret create db_password_v2"), "{out}");
        assert!(!out.contains("did you mean") && !out.contains("removed"), "{out}");
    }
}

#[test]
fn compose_checks_every_required_variable() {
    let stack = "services:
  web: {image: 'nginx:1.27', environment: {ADDRESS: '${NAME:?}:${PORT:-80}'}}
";
    let folder = Repository::with(&[("stack.yml", stack)]);
    for (command, count) in [
        ("docker stack deploy -c stack.yml shop", 1),
        ("docker compose -f stack.yml config | docker stack deploy -c - shop", 0),
    ] {
        folder.write("deploy.sh", format!("export NAME=shop\n{command}\n"));
        assert_eq!(levels(&folder, "check", "required-variable-forgotten").len(), count);
    }
}

/// Returns the stack file after all fixes.
fn fixed(folder: &Repository, options: &str) -> String {
    folder.run(&format!("check --fix --unsafe-fixes{options}"));
    std::fs::read_to_string(folder.path().join("stack.yml")).unwrap()
}

#[test]
fn only_findings_that_the_report_shows_are_fixed() {
    let stack = "services:\n  web:\n    image: nginx:1.27\n    expose: [80]\n    shm_size: 1g\n";
    let folder = Repository::with(&[("stack.yml", stack)]);
    assert!(folder.run("check").out.contains("fix 1 problem,"));
    assert!(folder.run("check --show info").out.contains("--fix --unsafe-fixes --show info"));
    let text = fixed(&folder, "");
    assert!(text.contains("expose") && !text.contains("shm_size"), "{text}");
    assert!(text.contains("target: /dev/shm") && text.contains("size: 1073741824"), "{text}");
    assert!(!fixed(&folder, " --show info").contains("expose"));
}

#[test]
fn no_fix_guesses_or_only_hides_a_fault() {
    let stack = "services:
  proxy:
    image: tecnativa/docker-socket-proxy:v0.4
    environment: {POST: 1}
    privileged: true
    pid: host
    stop_grace_period: 5m
    env_file:
      - {path: optional.env, required: false}
";
    assert_eq!(fixed(&Repository::with(&[("stack.yml", stack)]), " --show all"), stack);
}

#[test]
fn no_fix_removes_what_compose_needs() {
    let stack = "services:
  web:
    image: nginx:1.27
    container_name: web
    pull_policy: always
    networks: [back]
networks:
  back:
    driver: bridge
    internal: true
";
    let script = "docker stack deploy -c stack.yml shop\n";
    let folder = Repository::with(&[("stack.yml", stack), ("deploy.sh", script)]);
    let text = fixed(&folder, " --show all");
    assert!(!text.contains("container_name") && !text.contains("bridge"), "{text}");
    folder.write("stack.yml", stack);
    folder.write("deploy.sh", format!("docker compose -f stack.yml up -d\n{script}"));
    assert_eq!(fixed(&folder, " --show all"), stack);
}

#[test]
fn many_networks_are_declared_at_once() {
    let mut stack = "services:\n".to_owned();
    for at in 0..120 {
        writeln!(stack, "  web{at}: {{image: 'nginx:1.27', networks: [net{at}]}}").unwrap();
    }
    let folder = Repository::with(&[("stack.yml", &stack)]);
    assert!(fixed(&folder, "").starts_with(&stack));
    assert_eq!(folder.run("check").code, 0);
}

#[test]
fn a_smaller_reservation_leaves_room_for_the_other_services() {
    let stack = "services:
  big: {image: 'example/big:1.0', deploy: {resources: {reservations: {memory: 12G}}}}
  small: {image: 'example/small:1.0', deploy: {resources: {reservations: {memory: 512M}}}}
";
    let nodes = "nodes: {m1: {role: manager, memory: 8GiB}}\n";
    let out = Repository::with(&[("stack.yml", stack), ("nodes.yml", nodes)]).run("plan").out;
    assert!(out.contains("reserve 7680M"), "{out}");
}
