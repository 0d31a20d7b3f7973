//! Tests for `swarm-plan explain`, which explains Docker's error messages, and for
//! `swarm-plan rules`.

use std::collections::BTreeSet;

use serde_json::Value;
use swarm_plan::explain::{ENTRIES, Explanation, explain};
use swarm_plan::rules;

use crate::cli::{code, err, folder, out, run, with_input};
use crate::conformance;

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
            assert!(rules::find(rule).is_some(), "no rule is named `{rule}`");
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
        ["reservation-exceeds-node", "constraint-unsatisfiable", "every-node-drained"]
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
