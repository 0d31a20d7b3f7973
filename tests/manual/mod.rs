//! The commands in the README and in `docs/` work, and print what the pages show.

mod examples;
mod help;
mod hook;
mod links;
mod recipe;
mod rule_pages;
mod swarms;

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use serde_json::Value;
use swarm_plan_core::stack::keys::{SERVICE, Usage};
use tempfile::TempDir;

use self::examples::{blocks, run, run_page};
use crate::engine::{Server, engine, swarm};
use crate::support::{files, read, root};

/// Returns the pages of the manual.
fn pages() -> Vec<PathBuf> {
    files("docs")
        .into_iter()
        .filter(|path| path.extension().is_some_and(|extension| extension == "md"))
        .collect()
}

#[test]
fn examples_print_what_the_pages_show() {
    let mut failures = Vec::new();
    // The examples of rules have their own format, and `tests/rules.rs` runs them.
    for page in pages()
        .iter()
        .chain([&root().join("README.md")])
        .filter(|it| !it.starts_with(root().join("docs/rules")))
    {
        failures.extend(run_page(page, tempfile::tempdir().unwrap().path()));
    }
    assert!(failures.is_empty(), "run `UPDATE=1 cargo test manual::`\n{}", failures.join("\n"));
}

#[test]
fn a_file_must_be_named_directly_above_its_block() {
    let directory = tempfile::tempdir().unwrap();
    let page = directory.path().join("page.md");
    for (prose, failures) in [
        ("Save this as `stack.yml`\nin your repository:", 0),
        ("Open `stack.yml`.\n\nThen add this:", 1),
        ("Save this as `old-stack.yml`:", 1),
    ] {
        fs::write(&page, format!("{prose}\n\n```yaml stack.yml\nservices:\n```\n")).unwrap();
        assert_eq!(run_page(&page, directory.path()).len(), failures, "{prose}");
    }
}

/// Returns a repository that deploys a shop, with a change since its last commit.
fn shop() -> TempDir {
    let directory = tempfile::tempdir().unwrap();
    let script = "cp \"$0\"/1/* . && git init -q -b main . && git add . && git commit -q -m first \
                  && cp \"$0\"/2/* . && echo TAG=1.5 > prod.env";
    let source = root().join("fixtures/readme/shop");
    let done = run(&script.replace("$0", source.to_str().unwrap()), directory.path(), "");
    assert!(done.status.success(), "{done:?}");
    directory
}

/// Runs a command in the shop, with a mock swarm and a `docker` that does nothing. Returns its error
/// message if it cannot run.
fn failure_in_the_shop(command: &str) -> Option<String> {
    let (shop, server) = (shop(), Server::start(engine(swarm())));
    if let Some((_, output)) = command.split_once(" -o ") {
        let _ = fs::remove_file(shop.path().join(output));
    }
    if command.contains("old.yml") {
        fs::copy(shop.path().join("stack.yml"), shop.path().join("old.yml")).unwrap();
    }
    if command.contains("swarm-plan convert") {
        fs::rename(shop.path().join("stack.yml"), shop.path().join("compose.yml")).unwrap();
        let mail = "services: {mail: {image: example/mail:1.0, profiles: [mail]}}";
        fs::write(shop.path().join("prod.yml"), mail).unwrap();
    }
    if command.contains("swarm-plan remove") {
        let entry = "[[stacks]]\nname = \"shop\"\nfiles = [\"stack.yml\"]\n";
        fs::write(shop.path().join("swarm-plan.toml"), entry).unwrap();
        fs::create_dir_all(shop.path().join("tools")).unwrap();
        fs::copy(shop.path().join("stack.yml"), shop.path().join("tools/compose.yml")).unwrap();
    }
    // Firewall rules need the addresses of the nodes.
    if command.contains("ports --as") {
        let nodes = "nodes: {m1: {role: manager, address: 10.0.0.1}}";
        fs::write(shop.path().join("nodes.yml"), nodes).unwrap();
    }
    let docker = "mkdir bin && printf '#!/bin/sh\\n' > bin/docker && chmod 755 bin/docker";
    let done =
        run(&format!("{docker} && PATH=$PWD/bin:$PATH {command}"), shop.path(), &server.socket());
    let has_run = matches!(done.status.code(), Some(0 | 1));
    (!has_run).then(|| format!("{command}: {}", String::from_utf8_lossy(&done.stderr)))
}

#[test]
fn commands_in_the_readme_work() {
    let readme = read(&root().join("README.md"));
    let prose = readme.split("```").step_by(2);
    let spans = prose.flat_map(|it| it.split('`').skip(1).step_by(2));
    let commands: Vec<_> = spans.filter(|it| it.starts_with("swarm-plan ")).collect();
    assert!(commands.len() > 5, "{commands:?}");
    let failures: Vec<_> = commands.into_iter().filter_map(failure_in_the_shop).collect();
    assert!(failures.is_empty(), "{failures:#?}");

    let example = readme.lines().find_map(|it| it.strip_prefix("cargo run -- ")).unwrap();
    let done = run(&format!("swarm-plan {example}"), &root(), "");
    assert_eq!(done.status.code(), Some(1), "{done:?}");
    assert!(String::from_utf8_lossy(&done.stdout).contains("undefined-network"), "{done:?}");
}

#[test]
fn the_plan_in_the_readme_has_the_inventory_that_it_shows() {
    let readme = read(&root().join("README.md"));
    assert!(readme.contains(&read(&root().join("fixtures/readme/plan/nodes.yml"))));
    let command = readme.lines().find(|it| it.starts_with("swarm-plan plan ")).unwrap();
    let done = run(command, &root(), "");
    assert!(
        done.status.success() && String::from_utf8_lossy(&done.stdout).contains("w1"),
        "{done:?}"
    );
}

#[test]
fn the_page_and_the_diff_in_the_readme_work_in_a_clone() {
    let readme = read(&root().join("README.md"));
    for (start, code, expected) in
        [("swarm-plan plan ", 0, "</html>"), ("swarm-plan diff fixtures/", 1, "image-major-jump")]
    {
        let command = readme.lines().rfind(|it| it.starts_with(start)).unwrap();
        let done = run(command.trim_end_matches("> plan.html"), &root(), "");
        assert_eq!(done.status.code(), Some(code), "{done:?}");
        assert!(String::from_utf8_lossy(&done.stdout).contains(expected), "{done:?}");
    }
}

#[test]
fn the_example_settings_are_accepted() {
    let page = read(&root().join("docs/settings.md"));
    let shop = shop();
    fs::write(shop.path().join("swarm-plan.toml"), blocks(&page)[0].text).unwrap();
    fs::write(shop.path().join("stack.prod.yml"), "services: {web: {init: true}}\n").unwrap();
    let done = run("swarm-plan check -v", shop.path(), "");
    let errors = String::from_utf8_lossy(&done.stderr);
    assert!(matches!(done.status.code(), Some(0 | 1)), "{errors}");
    assert!(errors.contains("checks shop: stack.yml + stack.prod.yml"), "{errors}");
}

/// Collects the names under every `properties` of a JSON schema.
fn property_names<'a>(schema: &'a Value, names: &mut BTreeSet<&'a str>) {
    match schema {
        Value::Array(items) => items.iter().for_each(|it| property_names(it, names)),
        Value::Object(keywords) => {
            let properties = keywords.get("properties").and_then(Value::as_object);
            names.extend(properties.into_iter().flat_map(|it| it.keys()).map(String::as_str));
            keywords.values().for_each(|it| property_names(it, names));
        }
        _ => {}
    }
}

#[test]
fn every_setting_is_documented() {
    let schema = serde_json::from_str(&read(&root().join("schemas/settings.schema.json"))).unwrap();
    let mut keys = BTreeSet::new();
    property_names(&schema, &mut keys);
    assert!(keys.contains("min-available"), "{keys:?}");
    let page = read(&root().join("docs/settings.md"));
    let is_documented = |key: &str| {
        [format!("| `{key}` |"), format!("## `[{key}]`"), format!("## `[[{key}]]`")]
            .iter()
            .any(|it| page.contains(it))
    };
    keys.retain(|key| !is_documented(key));
    assert!(keys.is_empty(), "docs/settings.md lacks {keys:?}");
}

#[test]
fn every_key_that_swarm_ignores_is_listed() {
    let page = read(&root().join("docs/migrating.md"));
    let (_, rest) = page.split_once("## Keys that Swarm ignores").unwrap();
    let (section, _) = rest.split_once("\n## ").unwrap();

    let ignored =
        SERVICE.keys.iter().filter(|it| !matches!(it.usage, Usage::Used | Usage::Forbidden(_)));
    let missing: Vec<_> =
        ignored.map(|it| it.name).filter(|it| !section.contains(&format!("`{it}`"))).collect();
    assert!(missing.is_empty(), "docs/migrating.md lacks {missing:?}");
}
