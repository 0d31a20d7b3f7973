//! Unsafe fixes do no harm, and refused values with one likely correction have a fix.

use swarm_plan::diagnostic::Severity;
use swarm_plan::testing::Safety;

use crate::support::Case;

fn service(body: &str) -> Case {
    Case::of(&format!("services:\n  web:\n    {}\n", body.replace('\n', "\n    ")))
}

fn fixed(case: &Case) -> String {
    case.fixed(&case.fix(Safety::Unsafe)).files.remove(0).1
}

#[test]
fn a_name_from_a_variable_is_not_declared() {
    let case = service("image: example/web:1.4\nconfigs: [{source: '${NAME}', target: /etc/web}]");
    assert_eq!(fixed(&case), case.files[0].1);
}

#[test]
fn build_is_kept_for_compose() {
    assert!(fixed(&service("image: example/web:1.4\nbuild: ./web")).contains("build: ./web"));
}

#[test]
fn a_quorum_keeps_its_members() {
    let mut case = service(
        "image: hashicorp/consul:1.20\nvolumes: [state:/consul/data]\ndeploy:\n  replicas: 3",
    );
    case.files[0].1.push_str("volumes:\n  state:\n");
    let text = fixed(&case);
    assert!(text.contains("replicas: 3") && text.contains("max_replicas_per_node: 1"), "{text}");
}

#[test]
fn each_password_gets_its_own_secret() {
    let case =
        service("image: mariadb:11.4\nenvironment:\n  MARIADB_ROOT_PASSWORD: walnut-Ridge-58");
    assert!(fixed(&case).contains("shop_web_mariadb_root_password:"));
}

#[test]
fn a_refused_value_gets_its_likely_correction() {
    for (deploy, expected) in [
        ("restart_policy: {condition: on_failure}", "on-failure"),
        ("resources: {limits: {memory: 512Mi}}", "512M}"),
        ("resources: {limits: {cpus: '500m'}}", "0.5"),
    ] {
        let text = fixed(&service(&format!("image: example/web:1.4\ndeploy:\n  {deploy}")));
        assert!(text.contains(expected), "{text}");
    }
}

#[test]
fn an_ignored_key_that_asks_for_nothing_is_not_a_warning() {
    for key in ["privileged: false", "devices: []", "security_opt: []", "network_mode: bridge"] {
        let found = service(&format!("image: example/web:1.4\n{key}")).check().analysis.diagnostics;
        let ignored = found.iter().find(|it| it.rule == "key-ignored").unwrap();
        assert_eq!(ignored.severity, Severity::Info, "{key}");
    }
}

#[test]
fn the_host_network_is_advised_only_for_network_mode_host() {
    for (mode, is_advised) in [("host", true), ("container:tunnel", false), ("none", false)] {
        let found = service(&format!("image: example/web:1.4\nnetwork_mode: {mode}")).check();
        let ignored =
            found.analysis.diagnostics.iter().find(|it| it.rule == "key-ignored").unwrap();
        assert_eq!(ignored.help_text().unwrap().contains("named `host`"), is_advised, "{mode}");
    }
}
