//! Tests for grouping files into stacks, by the settings or as overrides next to a base file.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::os::unix::process::CommandExt;
use std::process::Command;

use crate::command_line::{BAD, GOOD, code, command, err, folder, out, run};

const BASE: &str = "services:\n  web:\n    image: nginx:1.27\n";
const OVERRIDE: &str = "services:\n  web:\n    deploy:\n      replicas: 2\n";

#[test]
fn an_override_without_images_is_checked_on_top_of_its_base() {
    let dir = folder(&[("docker-compose.yml", BASE), ("docker-compose.prod.yml", OVERRIDE)]);
    let path = dir.path();
    let both = ["check", "docker-compose.prod.yml", "docker-compose.yml"];
    for args in [&["check"][..], &["check", "docker-compose.prod.yml"], &both] {
        let output = run(path, args);
        assert_eq!(code(&output), 0, "{args:?} {}", out(&output));
        assert!(
            out(&output).contains(" in docker-compose.yml and docker-compose.prod.yml"),
            "{args:?} {}",
            out(&output)
        );
    }
    let output = run(path, &["check", "-v"]);
    let both = "docker-compose.yml + docker-compose.prod.yml (looks like a stack)";
    assert!(err(&output).contains(both), "{}", err(&output));
    assert!(!err(&output).contains("not checked"), "{}", err(&output));
    fs::remove_file(path.join("docker-compose.yml")).unwrap();
    assert_eq!(code(&run(path, &["check"])), 1, "without a base it is a stack without images");
}

#[test]
fn init_writes_guessed_stacks_as_comments() {
    let dir = folder(&[
        ("docker-compose.yml", BASE),
        ("docker-compose.prod.yml", OVERRIDE),
        (
            "db.stack.yml",
            "services: {db: {image: 'x:1', deploy: {placement: {constraints: [node.labels.db == true]}}}}",
        ),
    ]);
    assert_eq!(code(&run(dir.path(), &["init"])), 0);
    let text = fs::read_to_string(dir.path().join("swarm-plan.toml")).unwrap();
    assert!(
        text.contains(r#"files = ["docker-compose.yml", "docker-compose.prod.yml"]"#)
            && text.contains("[[stacks]]  # inferred"),
        "{text}"
    );
    assert!(
        text.contains("# inferred from its files\n# name = \"db\"\n# files = [\"db.stack.yml\"]"),
        "{text}"
    );
    let output = run(dir.path(), &["check"]);
    assert_eq!(code(&output), 0, "{}{}", out(&output), err(&output));
    assert!(out(&output).contains("in 2 stacks"), "{}", out(&output));
}

/// Settings for a stack with two stack files and an env file.
const SETTINGS: &str = "nodes = \"nodes.yml\"\n[[stacks]]\nname = \"shop\"\n\
                        files = [\"base.yml\", \"above.yml\"]\nenv-files = [\"prod.env\"]\n";

#[test]
fn every_command_accepts_a_stack_from_the_settings() {
    let dir = folder(&[
        ("swarm-plan.toml", SETTINGS),
        ("base.yml", "services:\n  web:\n    image: nginx:${TAG:?}\n"),
        ("above.yml", OVERRIDE),
        ("prod.env", "TAG=1.27\n"),
        ("nodes.yml", "nodes: {one: {role: manager, address: 192.0.2.1, cpus: 4, memory: 8GiB}}\n"),
    ]);
    let files = ["-c", "base.yml", "-c", "above.yml"];
    for command in ["specs", "plan", "ports"] {
        for chosen in [&files[..], &["-s", "shop"], &[]] {
            let args: Vec<_> = [command].iter().chain(chosen).copied().collect();
            let output = run(dir.path(), &args);
            assert_eq!(code(&output), 0, "{args:?} {}", err(&output));
            assert!(out(&output).contains("shop"), "{args:?} {}", out(&output));
        }
    }
    let output = run(dir.path(), &["config", "-s", "shop"]);
    assert!(out(&output).contains("image: nginx:1.27"), "{}", err(&output));
    let output = run(dir.path(), &["check", "-s", "shop"]);
    let expected = "✓ no errors or warnings in base.yml and above.yml (1 suggestion: --show info)";
    assert_eq!(out(&output).lines().next_back(), Some(expected), "{}", err(&output));
    assert_eq!(code(&run(dir.path(), &["specs", "-s", "other"])), 2);
}

#[test]
fn an_unreadable_directory_is_an_error() {
    let dir = folder(&[("stack.yml", GOOD), ("closed/stack.yml", BAD)]);
    let allow = |path, mode| fs::set_permissions(path, fs::Permissions::from_mode(mode)).unwrap();
    allow(dir.path().to_owned(), 0o755);
    allow(dir.path().join("closed"), 0o000);
    let mut check = command(dir.path(), &["check"]);
    if fs::metadata(dir.path()).unwrap().uid() == 0 {
        // Permissions do not apply to root, so run as the user `nobody`. That user cannot reach the program by its
        // path if the clone is in `/root`, so pass the open file instead.
        let program = fs::File::open(check.get_program()).unwrap();
        check = Command::new("/dev/fd/0");
        check.arg("check").current_dir(dir.path()).env_clear().stdin(program).uid(65534);
    }
    let output = check.output().unwrap();
    allow(dir.path().join("closed"), 0o755);
    assert_eq!(code(&output), 2, "{}", err(&output));
    assert_eq!(err(&output), "swarm-plan: cannot read closed: Permission denied\n");
    let verdict = "✗ some inputs could not be read or fixed; no problems found in stack.yml";
    assert_eq!(out(&output).lines().next_back(), Some(verdict));
}

#[test]
fn the_search_does_not_skip_broken_stack_files() {
    let dir = folder(&[
        ("stack.yml", GOOD),
        ("a.stack.yml", "services:\n  web:\n    image: [nginx\n"),
        ("b-stack.yml", "services:\n\tweb:\n    image: nginx:1.27\n"),
        ("c-stack.yml", "service:\n  web:\n    image: nginx:1.27\n"),
        ("d-stack.yml", "version: \"3.8\"\n  services:\n  web:\n    image: nginx:1.27\n"),
        ("e-stack.yml", "services:\n  web:\n    imaeg: nginx:1.27\n"),
    ]);
    let output = run(dir.path(), &["check", "--format", "short"]);
    assert_eq!(code(&output), 1);
    let broken: BTreeSet<&str> = out(&output)
        .lines()
        .filter(|it| it.contains(" error: "))
        .filter_map(|it| it.split(':').next())
        .collect();
    let expected = ["a.stack.yml", "b-stack.yml", "c-stack.yml", "d-stack.yml", "e-stack.yml"];
    assert_eq!(broken, BTreeSet::from(expected));
}

#[test]
fn check_and_plan_read_the_name_of_a_stack_alike() {
    let stack = "services:\n  web:\n    image: nginx:1.27\n    deploy: {replicas: 1}\n";
    let folder = crate::support::repository(&[
        ("stack.yml", stack),
        ("nodes.yml", "nodes: {m: {role: manager}}\n"),
    ]);
    for command in ["check", "plan"] {
        assert_eq!(folder.run(&format!("{command} -s shop")).code, 0, "{command}");
    }
    folder.write("deploy.sh", "docker stack deploy -c stack.yml shop\n");
    for command in ["check", "check .", "plan", "plan ."] {
        assert_eq!(folder.run(&format!("{command} -s shop")).code, 0, "{command}");
        let typo = folder.run(&format!("{command} -s shpo"));
        assert!(typo.code == 2 && typo.err.contains("no stack `shpo`"), "{command}: {typo:?}");
    }
}
