//! Tests for `swarm-plan explain`, which explains Docker's error messages, and for
//! `swarm-plan rules`.

use std::collections::BTreeSet;

use serde_json::Value;
use swarm_plan::diagnostic::Severity;
use swarm_plan::explain::{Explanation, explain};
use swarm_plan::testing;
use swarm_plan::testing::ENTRIES;
use swarm_plan::testing::findings_of_problem;
use swarm_plan_core::stack::Object;
use swarm_plan_core::stack::refused::{Amount, Choice, HealthTime, NameFault, Refused};

use crate::command_line::{code, err, folder, out, run, with_input};
use crate::conformance;
use crate::support::Sweep;
use crate::support::{Case, rule_fixtures};

#[test]
fn every_recorded_example_is_explained_by_its_entry() {
    assert!(ENTRIES.len() >= 130, "{}", ENTRIES.len());
    let mut seen = BTreeSet::new();
    for (at, entry) in ENTRIES.iter().enumerate() {
        assert!(!entry.examples.is_empty(), "entry {at} has no example");
        for text in &entry.examples {
            assert!(seen.insert(text), "{text:?} appears twice");
            for wrapped in [text.clone(), format!("$ docker stack deploy\n{text}\n")] {
                let found = explain(&wrapped);
                let rules: Vec<_> = found.iter().map(|it| it.rule).collect();
                assert!(rules.contains(&entry.rule.as_deref()), "{text:?}: {found:?}");
            }
        }
    }
}

#[test]
fn every_explanation_has_a_meaning_a_cause_and_advice() {
    let open = regex::Regex::new(r"[^{]\{[a-z]+\}").unwrap();
    for entry in ENTRIES.iter() {
        for explanation in entry.examples.iter().flat_map(|it| explain(it)) {
            for words in [&explanation.means, &explanation.why, &explanation.todo] {
                assert!(
                    words.ends_with(['.', '"', '\'', '`', ')']) || words.contains(": "),
                    "{explanation:?}"
                );
                assert!(!words.is_empty() && !open.is_match(words), "{explanation:?}");
            }
        }
        if let Some(rule) = &entry.rule {
            assert!(testing::lookup(rule).is_some(), "no rule is named `{rule}`");
        }
    }
}

#[test]
fn the_other_rules_exist() {
    for file in crate::support::files("src/output/explain") {
        let text = crate::support::read(&file);
        let lists = text.lines().filter(|it| it.starts_with("other_rules"));
        for rule in lists.flat_map(|it| it.split('"').skip(1).step_by(2)) {
            assert!(testing::lookup(rule).is_some(), "no rule is named `{rule}`");
        }
    }
}

#[test]
fn suggested_commands_quote_names_for_the_shell() {
    let found = explain("service web: secret not found: a$(ls)");
    assert_eq!(found[0].todo, "Run `docker secret create 'a$(ls)' FILE`.");
    assert!(found[0].means.contains("`a$(ls)`"));
}

#[test]
fn every_error_of_the_conformance_cases_is_explained() {
    let mut unknown = BTreeSet::new();
    let mut count = 0;
    for case in std::fs::read_dir(conformance::folder().join("stack")).unwrap() {
        let path = case.unwrap().path().join("expected.json");
        let Ok(expected) =
            serde_json::from_str::<Value>(&std::fs::read_to_string(&path).unwrap_or_default())
        else {
            continue;
        };
        let Some(error) = expected["error"].as_str() else { continue };
        count += 1;
        if explain(error).is_empty() {
            unknown.insert(error.to_owned());
        }
    }
    assert!(count > 300, "{count} errors");
    assert!(unknown.is_empty(), "{unknown:#?}");
}

#[test]
fn names_the_rule_that_check_reports() {
    let dir = folder(&[]);
    let mut wrong = BTreeSet::new();
    let mut count = 0;
    for case in std::fs::read_dir(conformance::folder().join("stack")).unwrap() {
        let read = |name: &str| std::fs::read_to_string(case.as_ref().unwrap().path().join(name));
        let (Ok(stack), Ok(expected)) = (read("stack.yml"), read("expected.json")) else {
            continue;
        };
        let expected: Value = serde_json::from_str(&expected).unwrap();
        let Some(error) = expected["error"].as_str() else { continue };
        let options: Value = serde_json::from_str(&read("case.json").unwrap()).unwrap();
        // The error of a case with more files, options or recordings can depend on those.
        let files = std::fs::read_dir(case.unwrap().path()).unwrap().flatten();
        let inputs = files.filter(|it| it.file_name() != "expected.json");
        if inputs.count() > 2 || options.as_object().unwrap().len() > 1 {
            continue;
        }
        count += 1;
        let diagnostics = Case::of(&stack).check().analysis.diagnostics;
        let errors = diagnostics.iter().filter(|it| it.severity == Severity::Error);
        let reported: Vec<_> = errors.map(|it| it.rule).collect();
        if explain(error)
            .iter()
            .any(|explanation| explanation.rule.is_some_and(|rule| reported.contains(&rule)))
        {
            continue;
        }
        let json = run(dir.path(), &["explain", "--format", "json", "--", error]);
        if !reported.iter().any(|it| out(&json).contains(&format!("\"{it}\""))) {
            wrong.insert(format!("{reported:?} {error}"));
        }
    }
    assert!(count > 200, "{count} errors");
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn knows_each_refusal_in_the_fixtures_of_rules() {
    let mut unknown = BTreeSet::new();
    let mut count = 0;
    let sweep = Sweep::one_in(3);
    for path in sweep.of(rule_fixtures()) {
        let findings = Case::fixture(&path).check();
        for problem in &findings.analysis.stack.problems {
            let Some(answer) = problem.answer().map(|it| it.to_string()) else { continue };
            count += 1;
            if !answer.is_empty() && explain(&answer).iter().all(|it| it.rule.is_none()) {
                let rules: Vec<_> = findings_of_problem(problem, &findings.sources)
                    .iter()
                    .map(|it| it.rule)
                    .collect();
                unknown.insert(format!("{rules:?} {answer}"));
            }
        }
    }
    assert!(count > sweep.share(100), "{count} refusals");
    assert!(unknown.is_empty(), "{unknown:#?}");
}

/// The fixtures have the refusals of templates and constraints. A stack file cannot cause those of
/// references, of an attachable ingress network, or of a driver without a name.
#[test]
fn knows_each_refusal_of_the_manager() {
    let name = || "shop_a".to_owned();
    let mut all = vec![
        Refused::NameTaken { object: None, name: name() },
        Refused::DuplicatePort,
        Refused::MeshPortWithDnsrr,
        Refused::PortTaken { port: 80, by: name(), is_mesh: true },
        Refused::PortTaken { port: 80, by: name(), is_mesh: false },
        Refused::Cpus { nano_cpus: 1 },
        Refused::Memory { bytes: 1 },
        Refused::JobUpdate,
        Refused::FailureRatio,
        Refused::HealthTime(HealthTime::Interval),
        Refused::Image { image: String::new() },
        Refused::Image { image: "A".to_owned() },
        Refused::MountTaken { target: "/a".to_owned() },
        Refused::CredentialSources(Vec::new()),
        Refused::CredentialSources(vec!["file", "registry"]),
        Refused::CredentialConfig { config: name() },
        Refused::Subnet { subnet: String::new(), block: None },
        Refused::Subnet { subnet: "10.1.0.5/24".to_owned(), block: Some("10.1.0.0/24".to_owned()) },
        Refused::Address { subnet: name(), what: "gateway", address: name(), is_outside: false },
        Refused::IngressExists { name: name() },
        Refused::IngressAttached { name: name() },
    ];
    for fault in [NameFault::Missing, NameFault::Characters, NameFault::TooLong] {
        all.push(Refused::ServiceName(fault));
        all.extend([Object::Network, Object::Secret].map(|it| Refused::ObjectName(it, fault)));
    }
    for object in [Object::Secret, Object::Config] {
        all.extend([
            Refused::NameTaken { object: Some(object), name: name() },
            Refused::TargetTaken { object, names: [name(), name()], target: name() },
            Refused::Size { object, limit: 512_000 },
        ]);
    }
    let choices = {
        use Choice::{
            EndpointMode, FailureAction, MountType, Propagation, RestartCondition, UpdateOrder,
        };
        [EndpointMode, FailureAction, MountType, Propagation, RestartCondition, UpdateOrder]
    };
    all.extend(choices.map(|it| Refused::Word(it, name())));
    let amounts = [
        Amount::Replicas,
        Amount::MaxConcurrent,
        Amount::Completions,
        Amount::UpdateDelay,
        Amount::UpdateMonitor,
        Amount::RestartDelay,
        Amount::RestartWindow,
        Amount::HealthRetries,
    ];
    all.extend(amounts.map(Refused::Negative));
    let answers = all.iter().map(|it| format!("Error response from daemon: {}", it.answer()));
    let unknown: Vec<_> = answers
        .filter(|answer| explain(answer).iter().all(|explanation| explanation.rule.is_none()))
        .collect();
    assert!(unknown.is_empty(), "{unknown:#?}");
}

#[test]
fn recognizes_the_end_of_a_refusal() {
    for (end, rule) in [
        ("can't evaluate field Title in type *template.Context", "invalid-template"),
        ("…ingress mode can't be used with dnsrr mode", "dnsrr-with-ingress-port"),
        ("already in use by service 'a' (x1) as an ingress port", "port-held-by-another-service"),
        ("Additional property colour is not allowed", "unknown-key"),
        ("undefined network \"back\"", "undefined-network"),
        ("create a swarm-scoped network before the stack is deployed", "missing-external-network"),
    ] {
        assert_eq!(explain_one(end).rule, Some(rule), "{end}");
    }
    assert!(explain_one("undefined network \"back\"").means.starts_with("`SERVICE` uses"));
    for text in ["is not allowed", "my app found an undefined network \"back\""] {
        assert_eq!(explain(text), [], "{text}");
    }
}

#[test]
fn messages_of_other_programs_get_no_single_cause() {
    for text in [
        "write /dev/shm/cache: no space left on device",
        "inotify_add_watch: No space left on device",
        r#"Get "http://api:8080/": context deadline exceeded"#,
        "dial tcp: lookup db on 127.0.0.11:53: no such host",
        "dial tcp 10.0.1.5:5432: connect: connection refused",
        r#"Post "https://pay.example.org": x509: certificate signed by unknown authority"#,
        "chown /data/db: operation not permitted",
        "open /etc/app/settings.yml: no such file or directory",
    ] {
        assert!(explain_one(text).why.starts_with("There are several possible"), "{text}");
    }
    for text in [
        "Error: variable DATABASE_URL is required",
        "config error: port must be a number",
        "panic: assignment to entry in nil map",
        r#"level=error msg="login failed: unauthorized: wrong password""#,
        "loading rules: yaml: invalid map key",
        "cannot load template: open /app/index.html: no such file or directory",
        r#"parse TIMEOUT: invalid duration "soon""#,
        "docker stack deploy --resolve-image changed -c stack.yml shop",
    ] {
        assert_eq!(explain(text), [], "{text}");
    }
}

#[test]
fn a_whole_message_has_its_own_cause() {
    let memory = explain_one(
        r#"could not resize shared memory segment "/PostgreSQL.7" to 16 bytes: No space left on device"#,
    );
    assert!(memory.todo.contains("/dev/shm") && !memory.todo.contains("prune"), "{memory:?}");
    let disk = explain_one("failed to register layer: write /usr/a: no space left on device");
    assert_eq!(disk.means, "The disk of the node is full.");
    let exit = explain_one("task: non-zero exit (1)");
    assert!(!format!("{exit:?}").contains("137"), "{exit:?}");
    assert!(explain_one("task: non-zero exit (127)").means.contains("did not find a command"));
    assert_eq!(explain("task: non-zero exit (1)\nread: connection refused").len(), 2);
}

#[test]
fn lists_the_possible_causes() {
    let dir = folder(&[]);
    let output = run(dir.path(), &["explain", "no space left on device"]);
    assert_eq!(out(&output).matches("\n        - ").count(), 3, "{}", out(&output));
}

fn explain_one(text: &str) -> Explanation {
    let mut found = explain(text);
    assert_eq!(found.len(), 1, "{found:?}");
    found.remove(0)
}

#[test]
fn prefers_the_most_specific_explanation() {
    assert_eq!(
        explain_one("services.web.depends_on must be a list").rule,
        Some("depends-on-long-form")
    );
    assert_eq!(explain_one("services.web.ports must be a list").rule, Some("wrong-type"));
    let text = "service web: undefined network \"nope\"";
    assert_eq!(
        explain_one(text).means,
        "`web` uses the network `nope`, which the file does not define."
    );
    assert!(explain_one("no suitable node").means.starts_with("No node can run the task"));
    let several = explain(
        "no suitable node (insufficient resources on 7 nodes; scheduling constraints not satisfied \
         on 4 nodes; 1 node not available for new tasks)",
    );
    let rules: Vec<_> = several.iter().map(|it| it.rule.unwrap()).collect();
    assert_eq!(
        rules,
        ["reservation-exceeds-node", "every-node-drained", "constraint-unsatisfiable"]
    );
}

#[test]
fn reads_the_message_from_arguments_or_standard_input() {
    let dir = folder(&[]);
    let text = "services.web.depends_on must be a list";
    let output = run(dir.path(), &["explain", text]);
    assert_eq!(code(&output), 0, "{}", err(&output));
    assert!(out(&output).starts_with(text), "{}", out(&output));
    assert!(
        out(&output).contains("See\n        `swarm-plan rules depends-on-long-form`"),
        "{}",
        out(&output)
    );
    assert!(out(&output).lines().all(|it| it.chars().count() <= 80), "{}", out(&output));
    let words: Vec<_> = ["explain"].into_iter().chain(text.split(' ')).collect();
    assert_eq!(run(dir.path(), &words).stdout, output.stdout);
    assert_eq!(with_input(dir.path(), &["explain", "-"], text.as_bytes()).stdout, output.stdout);

    let json = run(dir.path(), &["explain", "--format", "json", text]);
    let json: Value = serde_json::from_slice(&json.stdout).unwrap();
    assert_eq!(json["errors"][0]["rule"], "depends-on-long-form");

    let output = run(dir.path(), &["explain", "all is well"]);
    assert_eq!((code(&output), out(&output)), (2, ""));
    assert_eq!(code(&run(dir.path(), &["explain"])), 2);
}

#[test]
fn a_rule_id_prints_the_rule_page() {
    let dir = folder(&[]);
    let output = run(dir.path(), &["explain", "image-without-tag"]);
    assert_eq!(code(&output), 0, "{}", err(&output));
    assert_eq!(out(&output), out(&run(dir.path(), &["rules", "image-without-tag"])));
}

#[test]
fn promises_a_finding_only_if_check_has_one() {
    let folder = folder(&[]);
    let printed = |message: &str| {
        let output = out(&run(folder.path(), &["explain", message])).to_owned();
        output.split_whitespace().collect::<Vec<_>>().join(" ")
    };
    assert!(printed("invalid signal: SIGQIUT").contains("finds this before a deploy"));
    assert!(!printed("exec /app: exec format error").contains("swarm-plan check"));
    let pending = printed("no suitable node (insufficient resources on 3 nodes)");
    assert!(pending.contains("reports this only with an inventory"), "{pending}");
    assert!(pending.starts_with("insufficient resources on 3 nodes "), "{pending}");
}

#[test]
fn rules_are_searched_by_word() {
    let folder = folder(&[]);
    let found = out(&run(folder.path(), &["rules", "Secret"])).to_owned();
    assert!(found.contains("secret-in-environment") && !found.contains("unknown-key"), "{found}");
    let in_pages = out(&run(folder.path(), &["rules", "dgraph"])).to_owned();
    assert!(in_pages.contains("host-with-underscore"), "{in_pages}");
    assert_eq!(code(&run(folder.path(), &["rules", "no-such-word"])), 2);
}

#[test]
fn the_list_and_the_pages_of_rules_fit_in_80_columns() {
    let folder = folder(&[]);
    for args in [&["rules"][..], &["rules", "secret-in-environment"], &["rules", "traefik-too-old"]]
    {
        let text = out(&run(folder.path(), args)).to_owned();
        assert!(text.lines().all(|it| it.chars().count() <= 80), "{text}");
        assert!(!text.contains("```") && !text.contains("## ") && !text.contains("]("), "{text}");
    }
}
