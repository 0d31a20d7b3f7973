//! Tests the sentences about what was not checked, and the table that `--show all` has instead.

use crate::support::{Repository, repository};

const PLAIN: &str = "services:\n  web:\n    image: example/web:1.4\n    deploy: {replicas: 1}\n";
const NODES: &str = "nodes:\n  m1: {role: manager}\n";
const SCRIPT: (&str, &str) = ("deploy.sh", "docker stack deploy -c stack.yml shop\n");
const WITH_SECRET: &str = "    secrets: [key]\nsecrets: {key: {external: true}}\n";

fn section(report: &str) -> Vec<&str> {
    let rest = report.split_once("Not checked:\n").map_or("", |it| it.1);
    rest.lines().take_while(|it| !it.is_empty()).collect()
}

/// Returns the first line of each topic in the section.
fn topics(report: &str) -> Vec<&str> {
    section(report).into_iter().filter(|it| !it.starts_with("   ")).collect()
}

#[test]
fn gaps_of_every_stack_take_no_line() {
    let folder = repository(&[("stack.yml", PLAIN)]);
    let verdict = "✓ no problems found in stack.yml\n";
    assert_eq!(folder.run("check").out, verdict);
    let gaps = folder.json("check")["not_checked"].clone();
    assert_eq!((&gaps[0]["kind"], &gaps[1]["kind"]), (&"images".into(), &"stack-name".into()));
}

#[test]
fn the_hook_says_nothing_about_usual_gaps() {
    let folder = repository(&[("stack.yml", PLAIN)]);
    assert_eq!(folder.run("check --changed stack.yml").out, "✓ no problems found in stack.yml\n");
    folder.write("stack.yml", format!("{PLAIN}{WITH_SECRET}"));
    assert_eq!(folder.run("check --changed stack.yml").out, "✓ no problems found in stack.yml\n");
    assert_eq!(folder.json("check --changed stack.yml")["not_checked"][0]["names"][0], "key");
}

#[test]
fn unread_files_are_named_and_the_limits_are_counted() {
    let variables: String =
        (0..50).map(|it| format!("      V{it}: ${{A_VARIABLE_WITH_A_LONG_NAME_{it}}}\n")).collect();
    let stack = format!("{PLAIN}    environment:\n{variables}{WITH_SECRET}");
    let folder = repository(&[
        SCRIPT,
        ("stack.yml", &stack),
        ("examples/compose.yml", PLAIN),
        ("live.yml", "services:\n  web:\n    environment: [MODE=live]\n"),
    ]);
    let report = folder.run("check").out;
    let expected = [
        "Not checked: the skipped file live.yml (an override file, but no deploy command shows its base file), \
         your swarm's external secrets (use --live) and 50 more inputs (use -v).",
        "If you deploy live.yml, run `swarm-plan add -c stack.yml -c live.yml NAME`.",
        "✓ no problems found in stack.yml",
    ];
    assert_eq!(report.replace("\n  ", " ").lines().collect::<Vec<_>>(), expected);

    let report = folder.run("check --show all").out;
    for name in ["live.yml", "secret key", "A_VARIABLE_WITH_A_LONG_NAME_49", "examples/compose.yml"]
    {
        assert!(section(&report).concat().contains(name), "{report}");
    }
}

#[test]
fn samples_come_after_the_gaps_that_can_hide_a_failure() {
    let stack = format!("{PLAIN}{WITH_SECRET}");
    let folder = repository(&[SCRIPT, ("stack.yml", &stack), ("examples/compose.yml", PLAIN)]);
    let report = folder.run("check --show all").out;
    let lines = topics(&report);
    assert!(lines[0].contains("secret key") && lines[2].contains("examples/"), "{report}");
}

#[test]
fn a_long_name_does_not_widen_the_table() {
    for length in [40, 70, 95, 200] {
        let path = format!("examples/{}/compose.yml", "a".repeat(length));
        let folder = repository(&[SCRIPT, ("stack.yml", PLAIN), (&path, PLAIN)]);
        let report = folder.run("check --show all").out;
        let (long, others): (Vec<_>, Vec<_>) =
            section(&report).into_iter().partition(|it| it.contains(&path));
        assert_eq!(long.len(), 1, "{report}");
        assert!(others.iter().all(|it| it.chars().count() <= 100), "{report}");
    }
}

#[test]
fn ports_names_what_can_hide_a_port() {
    let stack = format!("{PLAIN}    ports: ['${{PORT}}:80']\n{WITH_SECRET}");
    let overlay = ("live.yml", "services:\n  web:\n    environment: [MODE=live]\n");
    let folder = repository(&[SCRIPT, ("stack.yml", &stack), ("nodes.yml", NODES), overlay]);
    let report = folder.run("ports").out;
    assert!(report.contains("the skipped file live.yml"), "{report}");
    let not_checked: Vec<_> = report.lines().filter(|it| it.starts_with("Not checked:")).collect();
    assert_eq!(not_checked.len(), 1, "{report}");
    assert!(not_checked[0].contains("; ports that depend on PORT ("), "{report}");
    assert!(folder.run("ports --format markdown").out.contains("ports that depend on PORT ("));
    assert_eq!(folder.json("ports shop")["not_checked"][0]["names"][0], "PORT");
}

#[test]
fn every_form_of_diff_has_the_section_on_request() {
    let old = format!("{PLAIN}{WITH_SECRET}");
    let script = "docker stack deploy -c stack.yml shop\ndocker stack deploy -c blog.yml blog\n";
    let folder = repository(&[("deploy.sh", script), ("stack.yml", &old), ("blog.yml", PLAIN)]);
    folder.write("stack.yml", old.replace("1.4", "1.5"));
    folder.write("old.txt", &old);
    for sides in ["--git main", "--git main shop", "--git main --changed", "old.txt stack.yml"] {
        for format in ["human", "markdown"] {
            let report = folder.run(&format!("diff {sides} --format {format}")).out;
            assert!(report.contains("1.4 → 1.5") && !report.contains("Not checked"), "{report}");
            let report = folder.run(&format!("diff {sides} --format {format} --show all")).out;
            assert_eq!(report.matches("external secret key").count(), 1, "{report}");
        }
    }
}

#[test]
fn a_green_verdict_counts_all_stacks() {
    let folder = Repository::with(&[
        ("deploy.sh", "docker stack deploy -c a.yml a\ndocker stack deploy -c b.yml b\n"),
        ("a.yml", PLAIN),
        ("b.yml", &format!("{PLAIN}    container_name: web\n")),
    ]);
    let report = folder.run("check").out;
    assert!(
        report.ends_with("✓ no errors or warnings in 2 stacks (1 suggestion: --show info)\n"),
        "{report}"
    );
}
