//! Tests that `check`, `plan` and `diff` are views of one outcome.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;

use serde_json::Value;

use crate::commands_agree::repository;
use crate::support::commit;
use crate::support::{Repository, Sweep, files, read};

/// Returns each stack file of the fixtures that has an inventory or a recorded swarm next to it, with
/// the text of both.
fn fixtures_with_nodes() -> Vec<(String, String, String)> {
    let is_called = |path: &Path, names: &[&str]| names.iter().any(|it| path.ends_with(it));
    let stacks =
        files("fixtures").into_iter().filter(|it| is_called(it, &["stack.yml", "new.yml"]));
    let with_nodes = stacks.filter_map(|stack| {
        let names = ["nodes.yml", "snapshot.json", "swarm.json"];
        let texts = names.iter().filter_map(|it| fs::read_to_string(stack.with_file_name(it)).ok());
        let nodes = texts.into_iter().find(|it| it.contains("nodes"))?;
        Some((stack.display().to_string(), read(&stack), nodes))
    });
    with_nodes.collect()
}

/// Whether a finding of `check` stops its deploy or its tasks. Only those of a few groups do not.
fn stops(finding: &Value) -> bool {
    let rule = swarm_plan::testing::lookup(finding["rule"].as_str().unwrap()).unwrap();
    let is_harmless = ["security", "secrets", "inventory"].contains(&rule.group.word());
    finding["severity"] == "error" && !is_harmless && !rule.id.ends_with("-policy")
}

/// Returns `good`, `doubtful` or `bad`. A command that prints no report has refused the stack.
fn verdict(folder: &Repository, words: &str) -> String {
    let report = serde_json::from_str::<Value>(&folder.run(&format!("{words} --format json")).out);
    report.map_or("bad".to_owned(), |it| it["summary"]["verdict"].as_str().unwrap().to_owned())
}

#[test]
fn no_tick_for_a_stack_that_check_knows_to_fail() {
    let (fixtures, mut failing) = (fixtures_with_nodes(), 0);
    assert!(fixtures.len() > 50, "{}", fixtures.len());
    let sweep = Sweep::one_in(4);
    for (path, stack, nodes) in sweep.of(fixtures) {
        let folder = Repository::with(&[("stack.yml", &stack), ("nodes.yml", &nodes)]);
        let Ok(report) = serde_json::from_str::<Value>(
            &folder.run("check -c stack.yml -s shop --format json").out,
        ) else {
            continue;
        };
        if !report["findings"].as_array().unwrap().iter().any(stops) {
            continue;
        }
        failing += 1;
        folder.write("old.yml", "services: {}\n");
        for command in ["plan -c stack.yml", "diff old.yml stack.yml"] {
            assert_ne!(
                verdict(&folder, &format!("{command} -s shop")),
                "good",
                "{path}: {command}"
            );
        }
    }
    assert!(failing > sweep.share(20), "{failing}");
}

#[test]
fn the_sign_of_a_repository_is_the_worst_sign_of_its_stacks() {
    let fine = "services: {web: {image: 'example/web:1'}}\n";
    let script =
        "docker stack deploy -c a/stack.yml shop\ndocker stack deploy -c b/stack.yml blog\n";
    let sign = |line: &str| ["✓ ", "! ", "✗ "].iter().position(|it| line.starts_with(it));
    // The verdict is the last line with a sign.
    let rank = |text: &str| text.lines().rev().find_map(sign).unwrap_or(2);
    for (path, stack, nodes) in Sweep::one_in(12).of(fixtures_with_nodes()) {
        // Once as a change, and once with the fixture in the revision.
        for old in [fine, &stack] {
            let files = [
                ("deploy.sh", script),
                ("a/stack.yml", old),
                ("a/nodes.yml", &nodes),
                ("b/stack.yml", fine),
            ];
            let folder = repository(&files);
            folder.write("a/stack.yml", &stack);
            let [all, shop, blog] =
                ["", " shop", " blog"].map(|it| folder.run(&format!("diff --git main{it}")));
            if shop.code != 2 {
                // The verdict is about the change. The untouched stacks have lines of their own.
                let untouched =
                    all.out.lines().filter(|it| it.contains(" unchanged, but cannot be "));
                assert_eq!(
                    untouched.map(rank).fold(rank(&all.out), usize::max),
                    rank(&shop.out).max(rank(&blog.out)),
                    "{path}\n{}\n{}",
                    all.out,
                    shop.out
                );
                assert_eq!(all.code, shop.code.max(blog.code), "{path}");
            }
        }
    }
}

const WITH_CONFIG: &str = "\
services: {web: {image: 'example/web:1', configs: [site]}}
configs: {site: {file: ./conf/site.conf}}
";

#[test]
fn a_revision_follows_links() {
    let folder = repository(&[("stack.yml", WITH_CONFIG), ("shared/site.conf", "workers = 2\n")]);
    symlink("shared", folder.path().join("conf")).unwrap();
    commit(folder.path());
    assert!(folder.run("diff --git main stack.yml").out.contains("✓ no changes\n"));
    folder.write("shared/site.conf", "workers = 4\n");
    let done = folder.run("diff --git main");
    assert!(done.code == 1 && done.out.contains("config-content-changed"), "{done:?}");
}

#[test]
fn filtered_content_is_unknown() {
    let attributes = "*.conf filter=crypt\n";
    let folder = repository(&[
        ("stack.yml", WITH_CONFIG),
        ("conf/site.conf", "\0CRYPT"),
        (".gitattributes", attributes),
    ]);
    folder.write("conf/site.conf", "workers = 2\n");
    let done = folder.run("diff --git main stack.yml");
    assert!(done.code == 0 && done.out.contains("Git filter hides"), "{done:?}");
}

#[test]
fn a_removed_stack_without_a_name_gets_no_command() {
    let stack = "services: {web: {image: 'example/web:1', deploy: {replicas: 2}}}\n";
    let folder = repository(&[("a/stack.yml", stack), ("b/stack.yml", stack)]);
    fs::remove_file(folder.path().join("b/stack.yml")).unwrap();
    let out = folder.run("diff --git main").out;
    assert!(out.contains("no file deploys `b`") && !out.contains("stack rm"), "{out}");
}

#[test]
fn a_label_of_the_stack_cannot_change_its_plan() {
    let stack = "services: {web: {image: 'example/web:1', deploy: {labels: [swarm-plan.internal.missing-image]}}}\n";
    let folder =
        Repository::with(&[("stack.yml", stack), ("nodes.yml", "nodes: {m1: {role: manager}}\n")]);
    assert_eq!(verdict(&folder, "plan"), "good");
}

#[test]
fn an_untouched_stack_that_can_be_deployed_takes_no_line() {
    let script = "docker stack deploy -c a.yml shop\ndocker stack deploy -c b.yml blog\n";
    let broken = "services: {web: {image: 'example/web:1', working_dir: srv}}\n";
    let folder =
        repository(&[("deploy.sh", script), ("a.yml", broken), ("b.yml", "services: {}\n")]);
    folder.write("b.yml", "services: {web: {image: 'example/web:1'}}\n");
    let all = folder.run("diff --git main").out;
    assert!(all.contains("\n✓ ") && !all.contains("shop"), "{all}");
    assert!(folder.run("check").out.contains("working_dir"));
    assert!(folder.run("diff --git main --changed").out.contains("\n✓ "));
}

#[test]
fn prune_frees_the_memory_of_a_listed_service() {
    let nodes = "nodes: {m1: {role: manager, memory: 4GiB}}\n\
                 services: {shop_old: {reservations: {memory: 3GiB}}}\ntasks: [{service: shop_old, node: m1}]\n";
    let stack = "services: {web: {image: 'example/web:1', deploy: {resources: {reservations: {memory: 3G}}}}}\n";
    let folder = Repository::with(&[("stack.yml", stack), ("nodes.yml", nodes)]);
    for command in ["check", "plan"] {
        assert_eq!(folder.run(&format!("{command} -c stack.yml shop")).code, 1, "{command}");
        assert_eq!(
            folder.run(&format!("{command} --prune -c stack.yml shop")).code,
            0,
            "{command}"
        );
    }
}

#[test]
fn an_unknown_word_may_have_been_meant_as_a_revision() {
    let folder = repository(&[("stack.yml", "services: {web: {image: 'example/web:1'}}\n")]);
    let typo = folder.run("diff mian");
    assert!(typo.code == 2 && typo.err.contains("Git has no such revision"), "{typo:?}");
}
