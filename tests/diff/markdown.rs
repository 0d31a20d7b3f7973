//! Tests what `diff --format markdown` shows at once, and what it collapses.

use crate::support::{Repository, repository};

const WEB: &str = "services:\n  web:\n    image: example/web:1.4\n    deploy: {replicas: 2}\n";
const NODES: &str = "nodes:\n  m1: {role: manager, memory: 4GiB}\n  w1: {memory: 4GiB}\n";

/// Returns a repository with the stacks `s0`, `s1` and so on.
fn stacks(count: usize) -> Repository {
    let names: Vec<_> = (0..count).map(|it| format!("s{it}.yml")).collect();
    let script: String =
        (0..count).map(|it| format!("docker stack deploy -c s{it}.yml s{it}\n")).collect();
    let mut files: Vec<_> = names.iter().map(|it| (it.as_str(), WEB)).collect();
    files.extend([("deploy.sh", script.as_str()), ("nodes.yml", NODES)]);
    repository(&files)
}

/// Returns the comment, and its part before the first collapsed section.
fn comment(folder: &Repository, options: &str) -> (String, String) {
    let text = folder.run(&format!("diff --git main --format markdown{options}")).out;
    let shown = text.split("<details>").next().unwrap().to_owned();
    (text, shown)
}

#[test]
fn a_small_change_shows_its_fields_and_new_findings_in_few_lines() {
    for count in [1, 5] {
        let folder = stacks(count);
        folder.write("s0.yml", WEB.replace("1.4", "1.5") + "    volumes: ['./data:/data']\n");
        let (text, shown) = comment(&folder, "");
        assert!(text.lines().count() <= 30 && !text.contains("mermaid"), "{text}");
        assert!(shown.contains("example/web:1.4 → 1.5"), "{text}");
        assert!(shown.contains("relative-bind-mount"), "{text}");
    }
}

#[test]
fn the_reason_for_a_pending_task_is_not_collapsed() {
    let folder = stacks(2);
    folder.write("s0.yml", WEB.replace("2}", "2, resources: {reservations: {memory: 9G}}}"));
    let (text, shown) = comment(&folder, "");
    assert!(shown.starts_with("### ❌") && shown.contains("9 GiB"), "{text}");
}

#[test]
fn the_timeline_is_added_on_request() {
    let folder = stacks(1);
    folder.write("s0.yml", WEB.replace("1.4", "1.5"));
    assert!(comment(&folder, " --show updates").0.contains("1st"));
}

#[test]
fn many_fields_and_many_stacks_show_each_edit_once() {
    let folder = stacks(5);
    let variables: String = (0..20).map(|it| format!("      NAME_{it}: x\n")).collect();
    folder.write("s0.yml", format!("{WEB}    environment:\n{variables}"));
    let (text, shown) = comment(&folder, "");
    assert!(shown.matches("=x").count() == 15 && shown.contains("5 more edits"), "{text}");
    for index in 1..5 {
        folder.write(&format!("s{index}.yml"), WEB.replace("1.4", "1.5"));
    }
    let (text, shown) = comment(&folder, "");
    assert!(
        shown.contains("**s1 (s1.yml), s2 (s2.yml),") && shown.matches("1.4 → 1.5").count() == 1,
        "{text}"
    );
}
