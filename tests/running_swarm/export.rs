//! Tests that the stack files from `export` reproduce the running services.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use swarm_plan::disk::Disk;
use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::plan::diff::{self, Object};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::{self, RefusingStep};
use swarm_plan_core::swarm::convert::{self, Existing};
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::swarm::validate;

use crate::running_swarm::manager::{Manager, expect};
use crate::support::{Sweep, expect_file, folders, read, root};

/// Loads an exported file, and returns the keys in which it differs from `original`.
fn differences(text: &str, name: &str, environment: &Environment, original: &Specs) -> Vec<String> {
    let mut sources = Sources::default();
    let files = [sources.add("exported.yml", text)];
    let input = stack::Input {
        files: &files,
        working_dir: &root(),
        environment,
        interpolate: true,
        disk: &Disk,
    };
    let stack = stack::load(&mut sources, &input);
    let existing = Existing::default();
    let input = convert::Input {
        stack: &stack,
        namespace: name,
        existing: &existing,
        disk: &Disk,
        read_data: false,
    };
    let (specs, problems) = convert::convert(&input);
    if let Some(verdict) = stack::verdict(stack.problems.iter().chain(&problems)) {
        assert!(verdict.step <= RefusingStep::Services);
        return vec![format!("refused: {}", verdict.text)];
    }
    let names =
        |specs: &Specs| specs.services.values().map(|it| it.name.clone()).collect::<BTreeSet<_>>();
    assert_eq!(names(&specs), names(original), "{text}");
    let running = DeployedState::of_specs("original", original, &|_| true);
    let request = diff::Request {
        name,
        stack: &stack,
        specs: &specs,
        running: &running,
        prune: false,
        cluster: None,
    };
    let diff = diff::diff(&request);
    let changes =
        diff.changes().filter(|it| matches!(it.object, Object::Service | Object::Network));
    changes.flat_map(|it| &it.fields).map(|it| it.name.clone()).collect()
}

#[test]
fn every_accepted_conformance_stack_survives_a_round_trip() {
    let (mut total, mut commented, mut wrong) = (0, Vec::new(), Vec::new());
    let manager = Manager::new();
    let sweep = Sweep::one_in(12);
    for case in sweep.of(folders("fixtures/conformance/stack")) {
        let path = root().join("fixtures/conformance/stack").join(&case).join("expected.json");
        let recorded: Value = serde_json::from_str(&read(&path).replace("\"@", "\"/@")).unwrap();
        let Some(service) = recorded["services"].as_object().and_then(|it| it.values().next())
        else {
            continue;
        };
        let original: Specs = serde_json::from_value(json!({
            "services": recorded["services"],
            "networks": recorded["networks"],
        }))
        .unwrap();
        // The client accepts some services that the manager refuses.
        if recorded["ok"] != true
            || original.services.values().any(|it| !validate::service(it).is_empty())
        {
            continue;
        }
        let name = service["Labels"]["com.docker.stack.namespace"].as_str().unwrap();
        {
            let mut state = manager.state();
            (state.services, state.networks) = (Vec::new(), Vec::new());
            state.add_specs(
                &json!({ "services": recorded["services"], "networks": recorded["networks"] }),
            );
        }
        let output = manager.run(&format!("export {name} --show-secrets"));
        assert_eq!(output.code, 0, "{case}: {output:?}");
        total += 1;
        let keys = differences(&output.out, name, &Environment::new(), &original);
        let comments = output.out.lines().filter_map(|it| it.strip_prefix("  # "));
        let comments = comments.collect::<Vec<_>>().join(" ");
        if keys.iter().any(|it| !comments.contains(it.as_str()))
            || keys.is_empty() != comments.is_empty()
        {
            wrong.push(format!("{case}: {keys:?}\n{}", output.out));
        } else if !keys.is_empty() {
            commented.push(format!("{case}: {keys:?}"));
        }
    }
    println!("{total} stacks, of which these have a comment: {commented:#?}");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(total > sweep.share(600) && commented.len() < 20, "{total} {commented:#?}");
}

#[test]
fn writes_a_tidy_file_with_variables_for_passwords() {
    let manager = Manager::with(&read(&root().join("fixtures/export/stack.yml")));
    let output = manager.run("export shop");
    expect(&output, 0, &["not: Zr5cJm9x", "not: Gp8sYv2n", "not: Tk4wHb7e", "not: cannot express"]);
    expect_file("fixtures/export/exported.txt", &output.out);
    let variables = [
        ("DB_PASSWORD", "Zr5cJm9x$Wd3KqL7t"),
        ("REPORTS_DB_PASSWORD", "Gp8sYv2nFe6RuC4h"),
        ("CACHE_PASSWORD", "Tk4wHb7eNq2Ms9Xd"),
        ("COPY", "before-Zr5cJm9x$Wd3KqL7t"),
    ];
    let environment =
        variables.iter().map(|(name, it)| ((*name).to_owned(), (*it).to_owned())).collect();
    let specs: Value =
        serde_json::from_str(&manager.folder.run("specs -c stack.yml -s shop --show-secrets").out)
            .unwrap();
    let original = json!({ "services": specs["services"], "networks": specs["networks"] });
    let original = serde_json::from_value(original).unwrap();
    assert_eq!(differences(&output.out, "shop", &environment, &original), [""; 0]);
    expect(&manager.run("export shop --show-secrets"), 0, &["Zr5cJm9x$$Wd3KqL7t", "not: :?}"]);
}

#[test]
fn reports_settings_that_a_stack_file_cannot_express() {
    let manager = Manager::with("services:\n  web: {image: \"web:1\"}\n");
    let digest = format!("sha256:{}", "a".repeat(64));
    let set = |key: &str, value: Value| {
        manager.state().service("shop_web")["Spec"]["TaskTemplate"]["ContainerSpec"][key] = value;
    };
    set("Image", format!("web:1@{digest}").into());
    expect(&manager.run("export shop"), 0, &["image: web:1", "not: sha256", "not: cannot express"]);
    set("Image", format!("web:2@{digest}").into());
    set("Groups", json!(["audio"]));
    expect(
        &manager.run("export shop"),
        0,
        &["image: web:2@sha256", "cannot express: group_add", "restarts"],
    );
    manager.state().service("shop_web")["Spec"]["Name"] = "legacy".into();
    expect(&manager.run("export shop"), 0, &["cannot express the name legacy"]);
}

#[test]
fn writes_all_stacks_and_keeps_other_files() {
    let manager = Manager::with("services:\n  web: {image: \"web:1\"}\n");
    manager.deploy("blog", "stack.yml");
    expect(&manager.run("export"), 2, &["specify a stack (blog and shop)"]);
    expect(&manager.run("export wiki"), 2, &["no stack `wiki`"]);
    manager.state().service("blog_web")["Spec"]["Labels"]["com.docker.stack.namespace"] =
        "../blog".into();
    manager.state().services.push(json!({ "ID": "stray", "Spec": { "Name": "stray" } }));
    for _ in 0..2 {
        expect(
            &manager.run("export -o out"),
            0,
            &["out/shop.yml", "out/.._blog.yml", "no stack: stray"],
        );
    }
    assert_eq!(read(&manager.folder.path().join("out/shop.yml")), manager.run("export shop").out);
    manager.folder.write("shop.yml", "mine");
    expect(&manager.run("export -o ."), 2, &["shop.yml exists"]);
    assert_eq!(read(&manager.folder.path().join("shop.yml")), "mine");
    manager.state().forbidden.push("services");
    expect(&manager.run("export shop"), 2, &["GET /services"]);
}

#[test]
fn values_that_a_log_would_obey_stay_exact() {
    let manager = Manager::with(
        r####"services:
  web:
    image: web:1
    command: [echo, "##[group]a"]
    environment: {A: "##[section]Build", B: "one\n::error::two", C: "###vso[task]"}
    labels: {"::warning": "a::b", "##[key]": "c"}
"####,
    );
    let text = manager.run("export shop").out;
    let is_command =
        |it: &str| it.contains("##[") || it.contains("##vso[") || it.trim().starts_with("::");
    assert!(!text.lines().any(is_command), "{text}");
    manager.folder.write("out.yml", &text);
    let specs =
        |file: &str| manager.folder.run(&format!("specs -s shop -c {file} --show-secrets")).out;
    assert_eq!(specs("out.yml"), specs("stack.yml"));
}

#[test]
fn a_secret_of_the_process_becomes_a_variable_and_never_stars() {
    let token = "Qbcdfghj2Kmnpqrs3";
    let manager =
        Manager::with(&format!("services:\n  web: {{image: web, environment: [A={token}]}}\n"));
    let export = |options: &[&str]| {
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        command.args(["export", "shop", "-H", &manager.host()]).args(options);
        command.current_dir(manager.folder.path()).env_clear().env("API_TOKEN", token);
        String::from_utf8(command.output().unwrap().stdout).unwrap()
    };
    let text = export(&[]);
    assert!(text.contains("A: ${A:?}"), "{text}");
    export(&["-o", "out"]);
    assert_eq!(read(&manager.folder.path().join("out/shop.yml")), text);
    assert!(export(&["--show-secrets"]).contains(token));
}

#[test]
fn an_unfinished_update_gives_the_version_that_runs() {
    let manager = Manager::with("services:\n  web: {image: \"web:1\", deploy: {replicas: 3}}\n");
    for task in ["shop_web.1 n1 running running", "shop_web.2 n2 running running"] {
        manager.state().task(task);
    }
    manager.state().service("shop_web")["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] =
        "web:2".into();
    manager.state().service("shop_web")["UpdateStatus"] = json!({ "State": "paused" });
    manager.state().task("shop_web.3 n3 running running");
    let texts = ["image: web:1", "unfinished (paused)", "an earlier version", "update of shop_web"];
    expect(&manager.run("export shop"), 0, &texts);
    manager.state().tasks.remove(0);
    expect(&manager.run("export shop"), 0, &["image: web:2", "the newest version"]);
    manager.state().service("shop_web")["UpdateStatus"] = json!({ "State": "completed" });
    expect(&manager.run("export shop"), 0, &["image: web:2", "not: unfinished"]);
}

#[test]
fn the_loss_of_a_platform_filter_is_named_if_the_nodes_differ() {
    let manager = Manager::with("services:\n  web: {image: \"web:1\"}\n");
    manager.state().service("shop_web")["Spec"]["TaskTemplate"]["Placement"]["Platforms"] =
        json!([{ "Architecture": "amd64", "OS": "linux" }]);
    let set = |node: usize, architecture: &str| {
        manager.state().nodes[node]["Description"]["Platform"] =
            json!({ "Architecture": architecture, "OS": "linux" });
    };
    (0..3).for_each(|it| set(it, "x86_64"));
    expect(&manager.run("export shop"), 0, &["not: platform"]);
    set(2, "aarch64");
    expect(&manager.run("export shop"), 0, &["removes the platform filter", "n3"]);
}

#[test]
fn fields_without_a_key_are_named() {
    let manager = Manager::with("services:\n  web: {image: \"web:1\"}\n");
    let set = |key: &str, value: Value| {
        manager.state().service("shop_web")["Spec"]["TaskTemplate"]["ContainerSpec"][key] = value;
    };
    set("Privileges", json!({ "SELinuxContext": { "Disable": true } }));
    set("Future", json!({ "Level": 2 }));
    set("Unset", json!({ "Level": 0 }));
    let texts = ["privileges.selinux_context", "TaskTemplate.ContainerSpec.Future", "not: Unset"];
    expect(&manager.run("export shop"), 0, &texts);
}
