//! Behavior shared by all commands that take a stack: arguments, Docker's errors and `--quiet`.

use serde_json::Value;

use crate::command_line::{GOOD, code, err, folder, out, run};

#[test]
fn quiet_commands_print_nothing_on_success() {
    let nodes = "nodes: {one: {role: manager, address: 10.0.0.1, cpus: 4, memory: 8GiB}}\n";
    let dir = folder(&[("stack.yml", GOOD), ("new.yml", GOOD), ("nodes.yml", nodes)]);
    let nodes = ["-q", "-n", "nodes.yml"];
    for args in [&["plan", "-c", "stack.yml"][..], &["ports"], &["diff", "stack.yml", "new.yml"]] {
        let args: Vec<_> = args.iter().chain(&nodes).copied().collect();
        let output = run(dir.path(), &args);
        assert_eq!((code(&output), out(&output)), (0, ""), "{args:?} {}", err(&output));
    }
}

#[test]
fn accepts_a_stack_file_as_a_positional_argument() {
    let dir = folder(&[("stack.yml", GOOD)]);
    for command in ["config", "specs"] {
        let output = run(dir.path(), &[command, "stack.yml"]);
        assert_eq!(code(&output), 0, "{}", err(&output));
        assert_eq!(output.stdout, run(dir.path(), &[command, "-c", "stack.yml"]).stdout);
    }
}

#[test]
fn dockers_error_includes_its_location_and_suggests_check() {
    let text = "services:\n  web:\n    image: nginx:1.27\n    networks: [backend]\n";
    let dir = folder(&[("stack.yml", text), ("nodes.yml", "nodes: {one: {role: manager}}\n")]);
    for args in [&["specs"][..], &["plan", "-n", "nodes.yml"], &["ports", "-n", "nodes.yml"]] {
        let args: Vec<_> = args.iter().chain(&["-c", "stack.yml"]).copied().collect();
        let output = run(dir.path(), &args);
        let expected = if args[0] == "specs" {
            "swarm-plan: stack.yml:4:16: Docker's error: service web: undefined network \"backend\"\n"
        } else {
            "stack.yml:4:16 (service web)  rule: undefined-network\n"
        };
        assert_eq!(code(&output), 1);
        // A command with a report includes the error in it.
        let printed = if args[0] == "specs" { err(&output) } else { out(&output) };
        assert!(printed.contains(expected), "{args:?}: {printed}");
        let nodes = if args.contains(&"-n") { " -n nodes.yml" } else { "" };
        let check = format!("`swarm-plan check -c stack.yml{nodes}` to see");
        assert!(printed.contains(&check), "{printed}");
    }
}

#[test]
fn docker_version_comes_from_the_option_then_settings_then_managers() {
    // Docker CLI 29 accepts a port with a `+` sign, and 28 does not.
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
        let dir = folder(&files);
        let args: Vec<_> = ["specs", "-c", "stack.yml"].iter().chain(args).copied().collect();
        let output = run(dir.path(), &args);
        assert_eq!(code(&output) == 0, takes, "{settings} {args:?}: {}", err(&output));
    }
}

#[test]
fn reports_an_env_file_that_is_too_large() {
    let text = "services:\n  web:\n    image: nginx:1.27\n    env_file: web.env\n";
    let dir = folder(&[("stack.yml", text)]);
    std::fs::File::create(dir.path().join("web.env")).unwrap().set_len(70 << 20).unwrap();
    let output = run(dir.path(), &["check", "stack.yml"]);
    assert!(out(&output).contains("env file `web.env` is too large"), "{}", out(&output));
}

/// `docker stack deploy` does not read `.env`. Its values are still used for the other rules, so
/// the warning is the only finding.
#[test]
fn a_variable_that_only_dotenv_sets_is_reported() {
    let text = "services:\n  web:\n    image: nginx:${TAG:?}\n";
    let dir = folder(&[("stack.yml", text), (".env", "TAG=1.27\n")]);
    let check = |args: &[&str]| {
        let args = [&["check", "--format", "short"], args].concat();
        out(&run(dir.path(), &args)).to_owned()
    };
    let warning = "stack.yml:3:18: warning: `TAG` is set only in `.env`, which `docker stack deploy` does not read \
                [dotenv-not-loaded]\n";
    assert_eq!((check(&[]).as_str(), check(&["stack.yml"]).as_str()), (warning, warning));
    assert_eq!(check(&["--env-file", ".env", "-c", "stack.yml"]), "");
}

/// Typical arguments of `docker stack deploy`.
const DEPLOY: &str =
    "-c a.yml -c b.yml --with-registry-auth --detach=false --resolve-image never --prune shop";

#[test]
fn accepts_the_arguments_of_docker_stack_deploy() {
    let above = "services:\n  web:\n    deploy:\n      replicas: 2\n";
    let nodes = "nodes: {one: {role: manager, address: 10.0.0.1, cpus: 4, memory: 8GiB}}\n";
    let dir = folder(&[("a.yml", GOOD), ("b.yml", above), ("nodes.yml", nodes), ("old.yml", GOOD)]);
    let words: Vec<_> = DEPLOY.split(' ').collect();
    for (command, more) in
        [("check", &["--format", "json"][..]), ("plan", &["-n", "nodes.yml", "--format", "json"])]
    {
        let args: Vec<_> = [command].iter().chain(&words).chain(more).copied().collect();
        let output = run(dir.path(), &args);
        assert_eq!(code(&output), 0, "{command} {}", err(&output));
        let report: Value = serde_json::from_str(out(&output)).unwrap();
        let stack = if command == "plan" { &report["stack"] } else { &report["stacks"][0]["name"] };
        assert_eq!(stack, "shop", "{report:#}");
    }
    let output = run(dir.path(), &["plan", "a.yml", "-n", "nodes.yml"]);
    assert_eq!(code(&output), 0, "`-c` is optional: {}", err(&output));
    let wrong = run(dir.path(), &["check", "-c", "a.yml", "b.yml"]);
    assert_eq!(code(&wrong), 2);
    assert!(err(&wrong).contains("write `-c b.yml`"), "{}", err(&wrong));
}

#[test]
fn reads_a_file_from_process_substitution() {
    let dir = folder(&[("stack.yml", GOOD)]);
    let program = env!("CARGO_BIN_EXE_swarm-plan");
    let script = format!("{program} check -c <(cat stack.yml) shop");
    let output =
        std::process::Command::new("bash").args(["-c", &script]).current_dir(dir.path()).output();
    let output = output.unwrap();
    assert_eq!(code(&output), 0, "{}", err(&output));
    assert!(
        crate::support::verdict(out(&output)).starts_with("✓ no problems found in "),
        "{}",
        out(&output)
    );
}
