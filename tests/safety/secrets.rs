//! The value of a secret variable appears in no output.

use std::ops::Range;

use serde_json::{Value, json};
use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Node};

use super::{NODES, Repository, STACK, Servers, both, committed};
use crate::engine::{Server, engine};
use crate::support::{CommandOutput, Dice, Sweep, formats_of, number};

/// A stack that uses every key which takes a string.
const FULL: &str = r#"services:
  web:
    image: "nginx:1.27"
    command: ["serve", "fast"]
    entrypoint: "start now"
    hostname: "web"
    user: "app"
    working_dir: "/app"
    stop_signal: "SIGTERM"
    stop_grace_period: "5s"
    isolation: "default"
    container_name: "web"
    restart: "always"
    cap_add: ["NET_ADMIN"]
    cap_drop: ["CHOWN"]
    security_opt: ["label:disable"]
    dns: ["10.0.0.2"]
    dns_search: ["example.org"]
    extra_hosts: ["db:10.0.0.3"]
    env_file: ["app.env"]
    environment: ["MODE=fast"]
    labels: {team: "shop"}
    sysctls: ["net.core.somaxconn=1024"]
    tmpfs: ["/tmp"]
    depends_on: ["db"]
    ports: ["80:80", {target: 443, published: 443, protocol: "tcp", mode: "host"}]
    networks: ["front"]
    volumes: ["data:/data", {type: "bind", source: "/srv", target: "/srv"}]
    secrets: [{source: "key", target: "key", uid: "0"}]
    configs: [{source: "app", target: "/app.ini"}]
    healthcheck: {test: ["CMD", "probe"], interval: "5s"}
    logging: {driver: "syslog", options: {tag: "web"}}
    deploy:
      mode: "replicated"
      replicas: 2
      endpoint_mode: "vip"
      labels: ["traefik.enable=true", "traefik.http.routers.web.rule=Host(`example.org`)"]
      placement:
        constraints: ["node.role == manager"]
        preferences: [{spread: "node.labels.zone"}]
      resources:
        limits: {cpus: "1", memory: "1G"}
        reservations: {generic_resources: [{discrete_resource_spec: {kind: "gpu", value: 1}}]}
      restart_policy: {condition: "any"}
      update_config: {order: "start-first", failure_action: "rollback"}
  db:
    image: "postgres:16"
    networks: {front: {aliases: ["database"]}}
networks:
  front: {name: "front", driver: "overlay", driver_opts: {mtu: "1400"}, ipam: {config: [{subnet: "10.5.0.0/24"}]}}
volumes:
  data: {name: "data", driver: "local", driver_opts: {device: ":/data"}, labels: ["team=shop"]}
secrets:
  key: {name: "key", external: true}
configs:
  app: {name: "app", file: "app.ini", template_driver: "golang"}
"#;

/// Returns the ranges of all scalar values.
fn scalars(node: &Node) -> Vec<Range<usize>> {
    match &node.value {
        yaml::Value::List(items) => items.iter().flat_map(scalars).collect(),
        yaml::Value::Map(map) => map.entries.iter().flat_map(|it| scalars(&it.node)).collect(),
        _ => vec![node.span().range()],
    }
}

/// Returns `full` with the given replacements, which are in the order of the text.
fn replaced(full: &str, edits: &[(Range<usize>, String)]) -> String {
    let mut text = full.to_owned();
    for (range, value) in edits.iter().rev() {
        text.replace_range(range.clone(), value);
    }
    text
}

/// Returns a made-up secret of three random parts, and the parts in lowercase.
fn secret(dice: &mut Dice, separator: &str) -> (String, Vec<String>) {
    let alphabet = b"bcdfghjkmnpqrstvwxzBCDFGHJKMNPQRSTVWXZ23456789";
    let mut part =
        || -> String { (0..7).map(|_| char::from(alphabet[dice.index(alphabet.len())])).collect() };
    let parts = [format!("Q{}", part()), part(), part()];
    (parts.join(separator), parts.iter().map(|it| it.to_lowercase()).collect())
}

fn run_with_token(repository: &Repository, arguments: &str, token: &str) -> CommandOutput {
    CommandOutput::of(
        repository
            .command(&format!("exec swarm-plan {arguments}"))
            .env("TOKEN", token)
            .env("SWARM_PLAN_LOG", "debug"),
    )
}

/// Each position is tried with one random format of each command, and groups of positions with all formats.
/// The requests to a registry and a manager must not contain the secret either.
/// `ALL_FORMATS=1` tries every position with every format, and `SEED` picks other secrets.
#[test]
#[ignore = "slow; the gate runs it"]
fn slow_a_secret_in_any_position_appears_in_no_format() {
    let (repository, servers) = (committed(), Servers::start());
    let registry = &servers.registry.address;
    let full = &FULL.replace("image: \"", &format!("image: \"{registry}/"));
    for (name, text) in
        [("nodes.yml", NODES), ("app.env", "A=1\n"), ("app.ini", "a"), ("stack.yml", full.as_str())]
    {
        repository.write(name, text);
    }
    repository.commit();
    let commands = ["check --show all", "diff --git HEAD -v", "plan -v", "ports"].map(|command| {
        let formats = formats_of(command.split(' ').next().unwrap());
        formats.iter().map(|it| format!("{command} --format {it}")).collect::<Vec<_>>()
    });
    let live = format!("diff --live -H {} -c stack.yml shop", servers.manager.socket());
    let mut starred = 0;
    let mut assert_hidden = |arguments: &str, (token, parts): &(String, Vec<String>)| {
        let said = run_with_token(&repository, arguments, token);
        let text = both(&said).to_lowercase() + &servers.received().concat();
        let context =
            format!("{arguments}, {token}:\n{}\n{}", repository.read("stack.yml"), both(&said));
        assert!(said.code <= 2 && !parts.iter().any(|it| text.contains(it)), "{context}");
        if arguments.ends_with("json") && !said.out.is_empty() {
            assert!(serde_json::from_str::<Value>(&said.out).is_ok(), "{context}");
        }
        starred += usize::from(text.contains("***"));
    };

    let mut dice = Dice::new(number("SEED").unwrap_or(1) as u64);
    let positions = scalars(&yaml::parse(SourceId::default(), full).root);
    assert!(positions.len() > 70);
    let (mut all, mut accepted) = (Vec::new(), Vec::new());
    let sweep = Sweep::one_in(14);
    for range in sweep.of(positions) {
        let old = full[range.clone()].trim_matches('"');
        let form = dice.of(&["${TOKEN}", "${TOKEN}", "OLD${TOKEN}", "${TOKEN}OLD"]);
        // Any other form would name a registry that is not ours.
        let is_image = old.starts_with(registry);
        let form = if is_image { "OLD${TOKEN}" } else { form };
        let edit = (range, format!("\"{}\"", form.replace("OLD", old)));
        repository.write("stack.yml", replaced(full, std::slice::from_ref(&edit)));
        let separator = dice.of(&["", "", "-", "_", " ", ":", "/", "\"", "&", "=", "\n", "é"]);
        let token = secret(&mut dice, separator);
        for formats in &commands {
            let one = dice.index(formats.len());
            let chosen =
                if number("ALL_FORMATS").is_some() { formats } else { &formats[one..=one] };
            for arguments in chosen {
                assert_hidden(arguments, &token);
            }
        }
        let token = if is_image { secret(&mut dice, "") } else { token };
        assert_hidden("check --images", &token);
        assert_hidden(&live, &token);
        accepted.push(edit.clone());
        repository.write("stack.yml", replaced(full, &accepted));
        if run_with_token(&repository, "specs", "Qbcdfghj2").code != 0 {
            accepted.pop();
        }
        all.push(edit);
    }
    assert!(accepted.len() > sweep.share(25), "{accepted:?}");
    for edits in [all, accepted] {
        repository.write("stack.yml", replaced(full, &edits));
        let token = secret(&mut dice, "");
        commands.iter().flatten().for_each(|it| assert_hidden(it, &token));
    }
    assert!(servers.received().iter().all(|it| it.contains("nginx")), "no image was looked up");
    assert!(starred > sweep.share(80), "only {starred} outputs had something to hide");
}

#[test]
fn secrets_without_digits_and_from_env_files_are_hidden() {
    let repository = committed();
    repository.write("stack.yml", format!("{STACK}    cap_add: [\"x${{DB_PASSWORD}}\"]\n"));
    for value in ["zebrafish", "Kolibri", "häßlichgrün", "908172635"] {
        repository.write("prod.env", format!("DB_PASSWORD={value}\n"));
        let shown = format!("CAP_X{}", value.to_uppercase().chars().take(2).collect::<String>());
        // The other formats show the edit as it is written.
        let arguments = "diff --git HEAD --env-file prod.env --format json";
        assert!(repository.run(&format!("{arguments} --show-secrets")).out.contains(&shown));
        let said = both(&repository.run(arguments));
        assert!(said.contains("`x***`") && !said.contains(&shown), "{said}");
    }
}

#[test]
fn a_password_that_is_a_public_word_leaves_the_report_intact() {
    let repository = committed();
    repository.write(
        "stack.yml",
        format!("{STACK}    environment: [\"DB_PASSWORD=$TOKEN\"]\n    imaeg: x\n"),
    );
    let expected = run_with_token(&repository, "check --format json", "Qbcdfghj2").out;
    for word in ["nginx", "true", "severity", "fingerprint", "shop"] {
        assert_eq!(
            run_with_token(&repository, "check --format json", word).out,
            expected,
            "{word}"
        );
    }
}

#[test]
fn output_that_is_deployed_keeps_its_secrets() {
    let repository = committed();
    let token = "Qbcdfghj2Kmnpqrs3";
    repository.write("stack.yml", format!("{STACK}    environment: [\"A=$TOKEN\"]\n# {token}\n"));
    for arguments in ["config", "specs --show-secrets", "check --fix - < stack.yml"] {
        assert!(run_with_token(&repository, arguments, token).out.contains(token), "{arguments}");
    }
}

#[cfg(target_os = "linux")]
#[test]
fn config_and_specs_hide_secrets_in_a_terminal() {
    let repository = committed();
    let token = "Qbcdfghj2Kmnpqrs3";
    repository.write("stack.yml", format!("{STACK}    environment: [\"A=$TOKEN\"]\n"));
    let in_terminal = |arguments: &str| {
        let script = format!("script -qec 'swarm-plan {arguments}' /dev/null");
        CommandOutput::of(repository.command(&script).env("TOKEN", token)).out
    };
    for command in ["config", "specs"] {
        let hidden = in_terminal(command);
        assert!(hidden.contains("nginx:1.27") && !hidden.contains(token), "{hidden}");
        assert!(in_terminal(&format!("{command} --show-secrets")).contains(token));
    }
}

#[test]
fn task_errors_in_watch_lose_the_secrets_of_their_service() {
    let mut swarm = crate::watch::paused();
    let task = swarm["/tasks"].as_array_mut().unwrap().iter_mut().find(|it| it["ID"] == "t0");
    task.unwrap()["Status"] =
        json!({ "State": "rejected", "Err": "unknown capability CAP_KX9VTQ27LMW" });
    let server = Server::start(engine(swarm));
    for format in ["human", "json"] {
        let arguments = format!("watch shop -H {} --format {format}", server.socket());
        let output = both(&committed().run(&arguments));
        assert!(output.contains("unknown capability"), "{output}");
        assert!(!output.to_lowercase().contains("kx9vtq27lmw"), "{output}");
    }
}

#[test]
fn task_errors_in_a_snapshot_lose_the_secrets_of_their_service() {
    let container = json!({
        "Image": "postgres:16",
        "Env": ["API_TOKEN=Qbcdfghj2", "DB_PASSWORD=postgres"],
        "Args": ["serve", "--password", "Zwx\"vts9Rq"],
    });
    let service = json!({ "ID": "s1", "Spec": { "TaskTemplate": { "ContainerSpec": container } } });
    let error = r#"postgres:16: unknown capability CAP_QBCDFGHJ2, exec: "Zwx\"vts9Rq": not found"#;
    let task = json!({ "ID": "t1", "ServiceID": "s1", "Status": { "Err": error } });
    let snapshot =
        Snapshot { services: Some(vec![service]), tasks: Some(vec![task]), ..Snapshot::default() };
    let tasks = snapshot.without_secrets().tasks.unwrap();
    let error = tasks[0]["Status"]["Err"].as_str().unwrap();
    assert!(error.starts_with("postgres:16: unknown capability CAP_***,"), "{error}");
    assert!(error.ends_with(": not found") && !error.contains("vts9Rq"), "{error}");
}

#[test]
fn errors_about_the_settings_hide_secrets() {
    let repository = committed();
    for settings in [
        "password = \"Kx9vTq27LmWz4\"",
        "DB_PASSWORD=Kx9vTq27LmWz4",
        "fail-on = \"postgres://shop:Kx9vTq27LmWz4@db\"",
        "given = [\"API_TOKEN=Kx9vTq27LmWz4\", 3]",
    ] {
        repository.write("swarm-plan.toml", settings);
        let said = repository.run("check stack.yml");
        assert!(
            said.code == 2 && said.err.contains("*****") && !said.err.contains("vTq2"),
            "{said:?}"
        );
    }
    repository.write("swarm-plan.toml", "[rules]\nsecret-in-command = \"warnign\"\n");
    assert!(repository.run("check stack.yml").err.contains("`warnign`"));
}
