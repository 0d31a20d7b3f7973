//! `check` without arguments in repositories that do not show all inputs of their deploy.

use std::fs;

use serde_json::Value;

use crate::support::{Repository, git};

const DEPLOY: (&str, &str) = ("deploy.sh", "docker stack deploy -c stack.yml shop\n");

const NODES: &str = "nodes:\n  m1: {role: manager, availability: drain}\n  w1: {}\n  w2: {}\n";

/// Returns a Git repository in which the files are tracked, but not committed.
fn tracked(files: &[(&str, &str)]) -> Repository {
    let repository = Repository::with(files);
    git(repository.path(), &["init", "-q"]);
    git(repository.path(), &["add", "-f", "."]);
    repository
}

fn stack(rest: &str) -> String {
    format!("services:\n  web:\n    image: example/web:1.4\n{rest}")
}

#[test]
fn variables_are_unknown_unless_the_user_says_otherwise() {
    let text = "services:\n  web:\n    image: ${IMAGE}\n    user: ${OWNER?}\n    networks: [back]\n    \
                deploy: {replicas: '${COPIES}'}\nnetworks:\n  back: {name: '${PROJECT}_back'}\n";
    let repository = tracked(&[DEPLOY, ("stack.yml", text)]);
    assert_eq!(repository.errors(), [] as [String; 0]);
    assert!(!repository.rules("check", "warning").contains(&"unset-variable".to_owned()));
    assert_eq!(repository.rules("check stack.yml", "error"), [] as [String; 0]);
    for args in ["check --strict", "check -c stack.yml"] {
        assert!(repository.rules(args, "error").contains(&"variable-type".to_owned()), "{args}");
    }
    repository.run("init");
    assert_eq!(repository.errors(), [] as [String; 0]);
    let settings = fs::read_to_string(repository.path().join("swarm-plan.toml")).unwrap();
    assert!(
        settings.contains(r#"# given = ["COPIES", "IMAGE", "OWNER", "PROJECT"]"#),
        "{settings}"
    );
}

#[test]
fn an_unknown_value_is_shown_as_its_variable() {
    let new = "services:\n  web:\n    image: example/web:${TAG}\n    hostname: web.${DOMAIN}\n";
    let settings = ("swarm-plan.toml", "given = [\"TAG\", \"DOMAIN\"]\n");
    let repository = tracked(&[("old.yml", &stack("")), ("new.yml", new), settings]);
    let report = repository.run("diff old.yml new.yml").out;
    assert!(report.contains("${TAG}") && report.contains("web.${DOMAIN}"), "{report}");
}

#[test]
fn a_label_with_an_unset_value_still_defines_its_middleware() {
    let labels = "    deploy:\n      labels:\n        - traefik.enable=true\n        \
                  - traefik.http.routers.web.middlewares=staff\n        \
                  - traefik.http.middlewares.staff.basicauth.users=${LOGINS}\n  \
                  proxy:\n    image: traefik:v3.6.4\n    command: [--providers.swarm=true]\n";
    let repository = tracked(&[("stack.yml", &stack(labels))]);
    assert!(
        !repository.run("check stack.yml --format short").out.contains("traefik-reference-unknown")
    );
}

#[test]
fn an_undeclared_network_fails_unless_another_file_may_declare_it() {
    let repository = tracked(&[("stack.yml", &stack("    networks: [back]\n"))]);
    assert_eq!(repository.errors(), ["undefined-network"]);
    repository.write("db/stack.yml", stack("networks:\n  back:\n"));
    assert_eq!(repository.errors(), ["undefined-network"]);
    repository.write("stack.base.yml", stack("networks:\n  back:\n"));
    assert_eq!(repository.errors(), [] as [String; 0]);
    assert!(!repository.rules("check", "warning").contains(&"undefined-network".to_owned()));
    assert!(repository.list("check", "not_checked").iter().any(|it| it["kind"] == "partial-stack"));
    repository.write(DEPLOY.0, DEPLOY.1);
    assert_eq!(repository.errors(), ["undefined-network"]);
}

#[test]
fn anchors_may_come_from_another_file() {
    let text = stack("    logging: *logging\n");
    let repository = tracked(&[("stack.yml", &text)]);
    assert_eq!(repository.errors(), ["yaml-syntax"]);
    repository.write("anchors.yml", "x-logging: &logging\n  driver: local\n");
    assert_eq!(repository.errors(), [] as [String; 0]);
}

#[test]
fn marks_that_a_script_replaces_are_unknown() {
    for (mark, script) in [
        ("{{domain}}", "sed -i \"s/{{domain}}/$1/g\" stack.yml\n"),
        ("{{ domain }}", "j2 stack.yml -o stack.yml\n"),
    ] {
        let text = stack(&format!("    hostname: web.{mark}\n"));
        let repository = tracked(&[DEPLOY, ("stack.yml", &text)]);
        assert_eq!(repository.errors(), ["invalid-template"]);
        repository.write("prepare.sh", script);
        assert!(repository.errors().is_empty(), "{script}");
    }
}

#[test]
fn a_missing_file_is_an_error_only_if_it_should_be_here() {
    let text = |path: &str| stack(&format!("    configs: [a]\nconfigs:\n  a: {{file: {path}}}\n"));
    for (path, evidence) in [
        ("/opt/shop/rules.yml", ("README.md", "")),
        ("lib/rules.yml", (".gitmodules", "[submodule \"lib\"]\n\tpath = lib\n")),
        ("rules.yml", ("setup.sh", "openssl rand -out rules.yml 32\n")),
    ] {
        let repository = tracked(&[DEPLOY, ("stack.yml", &text(path)), evidence]);
        assert!(repository.errors().is_empty(), "{path}");
        repository.write("stack.yml", text("other.yml"));
        assert_eq!(repository.errors(), ["missing-file"]);
    }
}

#[test]
fn a_guessed_name_is_never_too_long() {
    let path = format!("{}/stack.yml", "a".repeat(62));
    let nodes = ("nodes.yml", NODES);
    let repository = tracked(&[(&path, &stack("")), nodes, ("README.md", "")]);
    assert_eq!(repository.errors(), [] as [String; 0]);
    let identity = ["-c", "user.name=test", "-c", "user.email=test@example.org"];
    git(repository.path(), &[&identity[..], &["commit", "-qm", "first", "README.md"]].concat());
    for args in ["plan", "diff --git HEAD"] {
        let report = repository.run(args).out;
        assert!(report.contains("web") && !report.contains("63 characters"), "{report}");
    }
}

#[test]
fn a_host_path_is_not_stated_to_be_local() {
    let text = stack("    volumes: ['/mnt/shop/uploads:/uploads']\n");
    let repository = tracked(&[DEPLOY, ("stack.yml", &text), ("nodes.yml", NODES)]);
    assert_eq!(repository.errors(), [] as [String; 0]);
    let report = repository.run("plan --show failures").out;
    assert!(report.contains("unless the nodes share it"), "{report}");
}

#[test]
fn a_file_of_the_same_name_is_not_the_base() {
    let overlay = "version: '3.9'\nservices:\n  web:\n    deploy: {replicas: 2}\n";
    let repository = tracked(&[
        ("a/Makefile", "up:\n\tdocker stack deploy -c stack.yml -c ours.yml a\n"),
        ("a/ours.yml", overlay),
        ("b/stack.yml", &stack("")),
    ]);
    assert_eq!(repository.stacks(), ["b/stack.yml"]);
    assert!(!repository.run("check --fix --diff").out.contains("-version"));
    repository.write(".gitignore", "a/stack.yml\n");
    repository.write("a/stack.yml", stack(""));
    git(repository.path(), &["add", "-f", "."]);
    assert_eq!(repository.stacks(), ["a/stack.yml+a/ours.yml", "b/stack.yml"]);
}

#[test]
fn a_committed_stack_counts_although_git_would_ignore_it() {
    let repository = tracked(&[("stack.yml", &stack("")), (".gitignore", "*.yml\n")]);
    repository.write("scratch/stack.yml", stack(""));
    assert_eq!(repository.stacks(), ["stack.yml"]);
}

#[test]
fn an_unknown_env_file_is_not_any_file_of_the_directory() {
    let script = ("deploy.sh", "set -a\n. \"$SETTINGS\"\ndocker stack deploy -c stack.yml shop\n");
    let repository = tracked(&[script, ("stack.yml", &stack("")), ("notes.txt", "A=1\n")]);
    let stacks = repository.list("check", "stacks");
    assert_eq!((stacks.len(), &stacks[0]["env_files"]), (1, &Value::Array(Vec::new())));
}

#[test]
fn a_variable_in_a_path_does_not_select_the_development_file() {
    let repository = tracked(&[
        ("ship.sh", "docker stack deploy -c \"compose.$1.yml\" shop\n"),
        ("compose.local.yml", "services:\n  web:\n    build: .\n"),
        ("compose.prod.yml", &stack("")),
    ]);
    assert_eq!(repository.stacks(), ["compose.prod.yml"]);
}

#[test]
fn a_deployed_file_is_checked_whatever_it_contains() {
    let large = stack("    networks: [back]\n") + &"# a generated line\n".repeat(60_000);
    for text in
        ["", "service:\n  web: {}\n", "services:\n  web:\n\thostname: '{{.Node.ID}}'\n", &large]
    {
        let script = ("deploy.sh", "docker stack deploy -c prod/web.yml shop\n");
        let repository = tracked(&[script, ("prod/web.yml", text), ("lab/web.yml", &stack(""))]);
        assert_eq!(repository.stacks(), ["prod/web.yml"]);
        assert_ne!(repository.errors(), [] as [String; 0]);
    }
}

#[test]
fn an_inventory_is_not_a_stack() {
    let nodes = "nodes:\n  m1: {role: manager}\nnetworks:\n  front: {driver: overlay}\n\
                 services:\n  agent: {image: 'agent:2', mode: global}\n";
    let repository = tracked(&[DEPLOY, ("stack.yml", &stack("")), ("nodes.yml", nodes)]);
    assert_eq!(repository.stacks(), ["stack.yml"]);
}

#[test]
fn a_placeholder_is_an_error_only_if_the_deploy_is_known() {
    for (text, rule) in [
        ("services:\n  web:\n    image: WEB_IMAGE\n".to_owned(), "image-reference-invalid"),
        (stack("    hostname: web.{{ zone }}\n"), "invalid-template"),
        (stack("    ports: (( inherit ))\n"), "wrong-type"),
    ] {
        let repository = tracked(&[("stack.yml", &text)]);
        assert!(repository.errors().is_empty(), "{text}");
        assert!(!repository.rules("check", "warning").contains(&rule.to_owned()), "{text}");
        assert!(repository.run("check").out.contains("placeholders"), "{text}");
        assert_eq!(repository.rules("check --strict", "error"), [rule]);
        repository.write(DEPLOY.0, DEPLOY.1);
        assert_eq!(repository.errors(), [rule]);
        assert!(!repository.run("check --diff").out.contains("web_image"));
    }
}

#[test]
fn a_placeholder_does_not_excuse_other_mistakes() {
    for (text, rule) in [
        ("services:\n  web:\n    image: example/Web:1.4\n".to_owned(), "image-reference-invalid"),
        (stack("    hostname: '{{.Nod.ID}}'\n"), "invalid-template"),
        (stack("    hostname: web.{{ zone }}\n    networks: [back]\n"), "undefined-network"),
    ] {
        assert_eq!(tracked(&[("stack.yml", &text)]).errors(), [rule]);
    }
}

#[test]
fn a_template_may_have_variables_in_its_keys() {
    let text = stack("    deploy: {mode: global}\nconfigs:\n  ${menu}:\n    external: true\n");
    assert_eq!(tracked(&[("stack.tpl.yml", &text)]).errors(), [] as [String; 0]);
    let repository = tracked(&[("docker-compose.yml", &text)]);
    assert_eq!(repository.errors(), ["invalid-name"]);
    repository.write("main.tf", "locals {\n  shop = templatefile(\"docker-compose.yml\", {})\n}\n");
    assert_eq!(repository.errors(), [] as [String; 0]);
}

#[test]
fn files_may_exist_where_the_stack_file_is_copied() {
    let text = stack("    configs: [a]\nconfigs:\n  a: {file: ./conf/rules.yml}\n");
    let play = "- copy:\n    src: files/stack.yml\n    dest: /srv/shop/main.yml\n\
                - docker_stack:\n    name: shop\n    compose: [/srv/shop/main.yml]\n";
    let role = [("roles/shop/files/stack.yml", text.as_str()), ("roles/shop/tasks/main.yml", play)];
    assert_eq!(tracked(&role).errors(), [] as [String; 0]);

    let script = |files: &str| format!("scp -r {files} m1:\nssh m1 {}", DEPLOY.1);
    let repository = tracked(&[("stack.yml", &text), ("conf/other.yml", "a: 1\n")]);
    repository.write("deploy.sh", script("stack.yml"));
    assert_eq!(repository.errors(), [] as [String; 0]);
    repository.write("deploy.sh", script("stack.yml conf"));
    assert_eq!(repository.errors(), ["missing-file"]);
}

#[test]
fn paths_may_start_from_another_directory_unless_the_deploy_is_known() {
    for path in ["./conf/rules.yml", "'@/conf/rules.yml'"] {
        let text = stack(&format!("    configs: [a]\nconfigs:\n  a: {{file: {path}}}\n"));
        let repository = tracked(&[("shop/stack.yml", &text)]);
        // A tool's placeholder can stand for any directory.
        let expected: &[&str] = if path.contains('@') { &[] } else { &["missing-file"] };
        assert_eq!(repository.errors(), expected);
        repository.write("conf/rules.yml", "a: 1\n");
        assert!(repository.errors().is_empty(), "{path}");
        assert!(repository.list("check", "not_checked").iter().any(|it| it["kind"] == "files"));
        repository.write("deploy.sh", "docker stack deploy -c shop/stack.yml shop\n");
        assert_eq!(repository.errors(), ["missing-file"]);
    }
}

#[test]
fn an_unknown_path_does_not_select_a_file_that_only_builds() {
    let repository = tracked(&[
        ("ship.sh", "docker stack deploy -c \"$1\" shop\n"),
        ("docker-compose.yml", "services:\n  toolbox:\n    build: .\n"),
        ("shop/stack.yml", &stack("")),
    ]);
    assert_eq!(repository.stacks(), ["shop/stack.yml"]);
}

#[test]
fn diff_refuses_no_stack_that_another_file_may_complete() {
    let own =
        stack("    networks: [back, front]\n    pull_policy: always\n    deploy: {mode: global}\n");
    let other = "services: {db: {image: 'example/db:1'}}\nnetworks: {back: {}, front: {}}\n";
    let repository = tracked(&[("stack.yml", &own), ("compose.networks.yml", other)]);
    assert_eq!(repository.errors(), [] as [String; 0]);
    let warnings = repository.rules("check", "warning");
    assert!(!warnings.contains(&"undefined-network".to_owned()));
    repository.write("stack.yml", own.replace("web:1.4", "web:1.5"));
    git(
        repository.path(),
        &["-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "-qm", "a"],
    );
    let report = repository.run("diff --git HEAD").out;
    assert!(report.contains("restart") && !report.contains("reject"), "{report}");
}
