//! Tests for which files `check` takes for stacks, and what it says and fixes in the others.

use std::fs;

use serde_json::Value;

use crate::support::Repository;

const DEPLOY: (&str, &str) = ("deploy.sh", "docker stack deploy -c shop.yml shop\n");
const PLAIN: &str = "services:\n  web:\n    image: example/web:1.4\n";
const GLOBAL: &str = "services:\n  web:\n    image: example/web:1.4\n    deploy: {mode: global}\n";

fn folder(files: &[(&str, &str)]) -> Repository {
    let folder = Repository::with(&[]);
    for (name, text) in files {
        fs::create_dir_all(folder.path().join(name).parent().unwrap()).unwrap();
        folder.write(name, text);
    }
    folder
}

fn is_checked(report: &Value, path: &str) -> bool {
    let mut stacks = report["stacks"].as_array().unwrap().iter();
    stacks.any(|it| it["files"].as_array().unwrap().contains(&path.into()))
}

#[test]
fn a_file_with_a_key_for_swarm_is_checked() {
    let other_file = ("Makefile", "up:\n\tdocker compose -f old/edge/compose.yml up\n");
    for path in
        ["swarm/edge/compose.yml", ".deploy/web.yml", "web/compose.dev.yml", "web/stack.local.yml"]
    {
        let files = [DEPLOY, ("shop.yml", PLAIN), other_file, (path, GLOBAL)];
        assert!(is_checked(&folder(&files).json("check"), path), "{path}");
    }
}

#[test]
fn a_skipped_file_is_named_with_its_reason() {
    let started = ("Makefile", "up:\n\tdocker compose -f edge/compose.yml up\n");
    for (path, text, reason) in [
        ("stacks/blog/compose.yml", PLAIN, "no Swarm-specific keys"),
        ("edge/compose.yml", GLOBAL, "for Docker Compose"),
        ("web/compose.local.yml", GLOBAL, "for Docker Compose"),
        ("examples/compose.yml", GLOBAL, "a sample"),
        ("live.yml", "services:\n  web:\n    environment: [MODE=live]\n", "an override file"),
    ] {
        let folder = folder(&[DEPLOY, ("shop.yml", PLAIN), started, (path, text)]);
        let report = folder.json("check");
        assert!(!is_checked(&report, path), "{path}");
        let gap = report["not_checked"].as_array().unwrap().last().unwrap();
        assert_eq!(gap["kind"], "skipped-files");
        let name = gap["names"][0].as_str().unwrap();
        assert!(name.starts_with(path) && name.contains(reason), "{name}");
        assert!(
            folder.run("check --show all").out.split_once("Not checked:").unwrap().1.contains(path)
        );
    }
}

#[test]
fn a_misspelled_key_does_not_hide_an_overlay() {
    let overlay = ("stack.production.yml", "services:\n  web:\n    deploy: {replica: 3}\n");
    let script = ("deploy.sh", "docker stack deploy -c stack.yml shop\n");
    let output = folder(&[script, ("stack.yml", PLAIN), overlay]).run("check");
    assert!(output.code == 1 && output.out.contains("stack.production.yml:3"), "{output:?}");
}

#[test]
fn a_file_that_may_be_for_compose_keeps_its_conditions() {
    let text = format!(
        "{GLOBAL}    depends_on:\n      db: {{condition: service_healthy}}\n  db:\n    image: example/db:2\n"
    );
    for (path, is_kept) in [("compose.yml", true), ("stack.yml", false)] {
        let folder = folder(&[(path, &text)]);
        folder.run("check --fix");
        let fixed = fs::read_to_string(folder.path().join(path)).unwrap();
        assert_eq!(fixed.contains("service_healthy"), is_kept, "{fixed}");
    }
}

#[test]
fn a_file_that_compose_runs_keeps_the_keys_that_swarm_ignores() {
    let text = format!("{GLOBAL}    container_name: web\n");
    for (command, is_kept) in [("docker compose -f shop.yml up", true), ("true", false)] {
        let folder = folder(&[DEPLOY, ("shop.yml", &text), ("try.sh", command)]);
        folder.run("check --fix --unsafe-fixes --show info");
        let fixed = fs::read_to_string(folder.path().join("shop.yml")).unwrap();
        assert_eq!(fixed.contains("container_name"), is_kept, "{fixed}");
    }
}

#[test]
fn doco_cd_resolves_paths_from_its_working_directory() {
    let stack = format!("{GLOBAL}    env_file: [web.env]\n");
    let config = (".doco-cd.yml", "name: till\ncompose_files: [stacks/till.yml]\n");
    for (env_file, code) in [("web.env", 0), ("stacks/web.env", 1)] {
        let folder = folder(&[config, ("stacks/till.yml", &stack), (env_file, "MODE=live\n")]);
        assert_eq!(folder.run("check").code, code, "{env_file}");
        assert_eq!(folder.json("check")["stacks"][0]["deployed_with"], "doco-cd");
    }
}

#[test]
fn a_variable_that_sudo_drops_is_a_warning() {
    let script = ("deploy.sh", "export TAG=1.5\nsudo docker stack deploy -c shop.yml shop\n");
    let output = folder(&[script, ("shop.yml", &PLAIN.replace("1.4", "${TAG}"))]).run("check");
    assert!(
        output.code == 0 && output.out.contains("`sudo` does not pass variable `TAG`"),
        "{output:?}"
    );
}
