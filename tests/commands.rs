//! What every command that takes a stack does alike: hints, refusals, silence.

use serde_json::Value;

use crate::cli::{GOOD, code, err, folder, out, run};

#[test]
fn quiet_commands_say_nothing_of_what_succeeds() {
    let nodes = "nodes: {one: {role: manager, address: 10.0.0.1, cpus: 4, memory: 8GiB}}\n";
    let it = folder(&[("stack.yml", GOOD), ("new.yml", GOOD), ("nodes.yml", nodes)]);
    let nodes = ["-q", "-n", "nodes.yml"];
    for args in [&["plan", "-c", "stack.yml"][..], &["ports"], &["diff", "stack.yml", "new.yml"]] {
        let args: Vec<_> = args.iter().chain(&nodes).copied().collect();
        let output = run(it.path(), &args);
        assert_eq!((code(&output), out(&output)), (0, ""), "{args:?} {}", err(&output));
    }
}

#[test]
fn a_file_needs_no_option() {
    let it = folder(&[("stack.yml", GOOD)]);
    for command in ["config", "specs"] {
        let output = run(it.path(), &[command, "stack.yml"]);
        assert_eq!(code(&output), 0, "{}", err(&output));
        assert_eq!(output.stdout, run(it.path(), &[command, "-c", "stack.yml"]).stdout);
    }
}

#[test]
fn a_refusal_says_where_and_who_knows_more() {
    let text = "services:\n  web:\n    image: nginx:1.27\n    networks: [backend]\n";
    let it = folder(&[("stack.yml", text), ("nodes.yml", "nodes: {one: {role: manager}}\n")]);
    for args in [&["specs"][..], &["plan", "-n", "nodes.yml"], &["ports", "-n", "nodes.yml"]] {
        let args: Vec<_> = args.iter().chain(&["-c", "stack.yml"]).copied().collect();
        let output = run(it.path(), &args);
        let expected = "swarm-plan: stack.yml:4:16: Docker's error: service web: undefined network \
                        \"backend\"\n";
        assert_eq!(code(&output), 1);
        assert!(err(&output).starts_with(expected), "{args:?}: {}", err(&output));
        assert!(
            err(&output).contains("run `swarm-plan check -c stack.yml` to see"),
            "{}",
            err(&output)
        );
    }
}

#[test]
fn the_docker_client_is_that_of_the_option_the_settings_or_the_managers() {
    // Client 29 takes the sign, client 28 does not.
    let text = "services:\n  web:\n    image: nginx:1.27\n    ports: [\"+80\"]\n";
    let nodes = "nodes: {one: {role: manager, engine: 28.2.2}, two: {engine: 29.1.0}}\n";
    let settings = "docker = \"28\"\n";
    for (settings, nodes, args, takes) in [
        ("", "", &[][..], true),
        ("", "", &["--docker", "28"], false),
        (settings, "", &[], false),
        (settings, "", &["--docker", "29"], true),
        ("", nodes, &["-n", "nodes.yml"], false),
        ("docker = 29\n", nodes, &["-n", "nodes.yml"], true),
    ] {
        let files = [("stack.yml", text), ("swarm-plan.toml", settings), ("nodes.yml", nodes)];
        let it = folder(&files);
        let args: Vec<_> = ["specs", "-c", "stack.yml"].iter().chain(args).copied().collect();
        let output = run(it.path(), &args);
        assert_eq!(code(&output) == 0, takes, "{settings} {args:?}: {}", err(&output));
    }
}

#[test]
fn an_env_file_that_is_too_large_is_called_so() {
    let text = "services:\n  web:\n    image: nginx:1.27\n    env_file: web.env\n";
    let it = folder(&[("stack.yml", text)]);
    std::fs::File::create(it.path().join("web.env")).unwrap().set_len(70 << 20).unwrap();
    let output = run(it.path(), &["check", "stack.yml"]);
    assert!(out(&output).contains("env file `web.env` is too large"), "{}", out(&output));
}

/// `docker stack deploy` does not read it, whatever the file is called; its values count for the other rules.
#[test]
fn a_variable_that_only_dotenv_sets_is_reported() {
    let text = "services:\n  web:\n    image: nginx:${TAG:?}\n";
    let it = folder(&[("stack.yml", text), (".env", "TAG=1.27\n")]);
    let check = |args: &[&str]| {
        let args = [&["check", "--format", "short"], args].concat();
        out(&run(it.path(), &args)).to_owned()
    };
    let told = "stack.yml:3:18: warning: `TAG` is set only in `.env`, which `docker stack deploy` does not read \
                [dotenv-not-loaded]\n";
    assert_eq!((check(&[]).as_str(), check(&["stack.yml"]).as_str()), (told, told));
    assert_eq!(check(&["--env-file", ".env", "-c", "stack.yml"]), "");
}

/// What people type after `docker stack deploy`.
const DEPLOY: &str =
    "-c a.yml -c b.yml --with-registry-auth --detach=false --resolve-image never --prune shop";

#[test]
fn the_words_of_a_deploy_are_taken() {
    let above = "services:\n  web:\n    deploy:\n      replicas: 2\n";
    let nodes = "nodes: {one: {role: manager, address: 10.0.0.1, cpus: 4, memory: 8GiB}}\n";
    let it = folder(&[("a.yml", GOOD), ("b.yml", above), ("nodes.yml", nodes), ("old.yml", GOOD)]);
    let words: Vec<_> = DEPLOY.split(' ').collect();
    for (command, more) in
        [("check", &["--format", "json"][..]), ("plan", &["-n", "nodes.yml", "--format", "json"])]
    {
        let args: Vec<_> = [command].iter().chain(&words).chain(more).copied().collect();
        let output = run(it.path(), &args);
        assert_eq!(code(&output), 0, "{command} {}", err(&output));
        let report: Value = serde_json::from_str(out(&output)).unwrap();
        let stack = if command == "plan" { &report["stack"] } else { &report["stacks"][0]["name"] };
        assert_eq!(stack, "shop", "{report:#}");
    }
    let output = run(it.path(), &["plan", "a.yml", "-n", "nodes.yml"]);
    assert_eq!(code(&output), 0, "a file is one without `-c`, too: {}", err(&output));
    let wrong = run(it.path(), &["check", "-c", "a.yml", "b.yml"]);
    assert_eq!(code(&wrong), 2);
    assert!(err(&wrong).contains("write `-c b.yml`"), "{}", err(&wrong));
}

#[test]
fn what_another_program_writes_is_read_as_a_file() {
    let it = folder(&[("stack.yml", GOOD)]);
    let program = env!("CARGO_BIN_EXE_swarm-plan");
    let script = format!("{program} check -c <(cat stack.yml) shop");
    let output =
        std::process::Command::new("bash").args(["-c", &script]).current_dir(it.path()).output();
    let output = output.unwrap();
    assert_eq!(code(&output), 0, "{}", err(&output));
    assert!(out(&output).starts_with("✓ no problems found in "), "{}", out(&output));
}
