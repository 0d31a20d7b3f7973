//! Tests for fixes that involve YAML anchors, several files or suppression comments.

use swarm_plan::diagnostic::Finding;
use swarm_plan::testing::Safety;

use crate::support::Case;

/// Returns `text` after applying the fixes.
fn fixed(text: &str, max_safety: Safety) -> String {
    let case = Case::of(text);
    case.fixed(&case.fix(max_safety)).files[0].1.clone()
}

#[test]
fn fixes_an_anchor_if_all_its_users_need_the_fix() {
    let text = "x-labels: &labels {on: true}\nservices:\n  a:\n    image: a:1\n    labels: *labels\n  b:\n    image: b:1\n    labels:\n      <<: *labels\n";
    let expected = text.replace("{on: true}", "{on: \"true\"}");
    assert_eq!(fixed(text, Safety::Safe), expected);
}

#[test]
fn keeps_an_anchor_if_only_one_user_needs_the_fix() {
    let text = "x-deploy: &deploy\n  replicas: 2\n  labels: {x: y}\nservices:\n  a:\n    image: a:1\n    deploy:\n      <<: *deploy\n      mode: global\n  b:\n    image: b:1\n    deploy: *deploy\n";
    let case = Case::of(text);
    let result = case.fix(Safety::Unsafe);
    assert_eq!(case.fixed(&result).files, case.files);
    let notes: Vec<_> = result.analysis.diagnostics.iter().flat_map(Finding::note_texts).collect();
    assert!(
        notes
            .iter()
            .any(|it| *it == "not fixed: it would change `services.b.deploy.replicas`, too"),
        "{notes:?}"
    );
}

#[test]
fn fixes_only_the_file_that_has_the_problem() {
    let mut case =
        Case::of("version: '3.1'\nservices:\n  a:\n    image: a:1\n    deploy: {mode: global}\n");
    let other =
        "version: '3.1'\nservices:\n  a:\n    labels: {on: true}\n    deploy:\n      replicas: 2\n";
    case.files.push(("override.yml".to_owned(), other.to_owned()));
    let files = case.fixed(&case.fix(Safety::Safe)).files;
    assert_eq!(files[1].1, "version: '3.1'\nservices:\n  a:\n    labels: {on: \"true\"}\n");
    assert_eq!(files[0], case.files[0]);
}

#[test]
fn removes_the_version_from_all_files_together() {
    let mut case = Case::of("version: '3.1'\n\nservices:\n  a:\n    image: a:1\n    init: true\n");
    case.files.push(("override.yml".to_owned(), "version: '3.1'\nservices: {}\n".to_owned()));
    let files = case.fixed(&case.fix(Safety::Safe)).files;
    assert_eq!(files[0].1, "services:\n  a:\n    image: a:1\n    init: true\n");
    assert_eq!(files[1].1, "services: {}\n");
}

#[test]
fn silenced_findings_are_not_fixed() {
    let text = "services:\n  a:\n    image: a:1\n    networks: [b, c]\nnetworks:\n  b:\n    external: {name: one}  # swarm-plan: ignore[external-name-deprecated] later\n  c:\n    external: {name: two}\n";
    let after = fixed(text, Safety::Safe);
    assert!(after.contains("external: {name: one}") && !after.contains("{name: two}"), "{after}");
}

#[test]
fn keeps_a_value_whose_anchor_is_in_use() {
    let text = "services:\n  a:\n    image: a:1\n    privileged: &yes false\n  b:\n    image: b:1\n    init: *yes\n";
    assert_eq!(fixed(text, Safety::Unsafe), text);
}

#[test]
fn applies_hundreds_of_fixes_in_one_run() {
    let mut text = "services:\n".to_owned();
    for at in 0..300 {
        let service = format!(
            "  s{at}:\n    image: a:1\n    mem_limit: 50M\n    container_name: s{at}\n    labels: {{on: true}}\n    networks: [n{at}]\n"
        );
        text.push_str(&service);
    }
    let after = fixed(&text, Safety::Unsafe);
    assert_eq!(after.matches("\"true\"").count(), 300);
    assert_eq!(after.matches("          memory: 50M\n").count(), 300);
    assert_eq!(after.matches("container_name").count(), 0);
}

#[test]
fn a_config_gets_another_name_when_its_content_changes() {
    let text = "services:\n  web:\n    image: nginx:1.27\n    configs: [site]\nconfigs:\n  site: {file: ./site.conf}\n";
    let mut case = Case::of(text).all_rules();
    case.put("site.conf", b"one".to_vec());
    let name = |case: &Case| {
        let (_, rest) = case.files[0].1.split_once("name: ").expect("a name");
        rest.split([',', '}', '\n']).next().unwrap_or_default().to_owned()
    };
    assert_eq!(case.fix(Safety::Safe).applied, [] as [swarm_plan::testing::Applied; 0]);
    case = case.fixed(&case.fix(Safety::Unsafe));
    let first = name(&case);
    // The suffix is the start of the SHA-256 hash of `one`.
    assert_eq!(first, "site.7692c3ad3540");
    assert_eq!(case.fix(Safety::Unsafe).applied, [] as [swarm_plan::testing::Applied; 0]);
    case.put("site.conf", b"two".to_vec());
    case = case.fixed(&case.fix(Safety::Unsafe));
    assert_eq!(name(&case), "site.3fc4ccfe7458");
    assert_eq!(case.fix(Safety::Unsafe).applied, [] as [swarm_plan::testing::Applied; 0]);
    case.put("site.conf", b"one".to_vec());
    case = case.fixed(&case.fix(Safety::Unsafe));
    assert_eq!(name(&case), first);
}
