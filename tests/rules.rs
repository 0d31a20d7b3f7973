//! Checks every rule against its documentation and its fixture.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::sync::{Arc, LazyLock};

use swarm_plan::analysis::{self, Request};
use swarm_plan::diagnostic::{Finding, Severity};
use swarm_plan::testing;
use swarm_plan::testing::Preset;
use swarm_plan::testing::Subject;
use swarm_plan::testing::findings_of_problem;
use swarm_plan_core::source::{NoFiles, SourceId, Sources};
use swarm_plan_core::stack::StackProblemDetails;
use swarm_plan_core::stack::environment::Environment;

use crate::support::{Case, Example, Findings, Repository, examples, read, root, rule_fixtures};

/// Each fixture with the findings of all rules. Several tests read them.
static CHECKED: LazyLock<BTreeMap<PathBuf, Findings>> = LazyLock::new(|| {
    rule_fixtures().into_iter().map(|it| (it.clone(), fixture(&it).check())).collect()
});

/// The examples on each rule's page, with the findings of all rules.
pub static CHECKED_EXAMPLES: LazyLock<BTreeMap<&str, Vec<(Example, Findings)>>> =
    LazyLock::new(|| {
        let check = |example: Example| {
            let findings = example.case.clone().all_rules().check();
            (example, findings)
        };
        let pages = testing::BUILT_IN.iter().map(|it| (it.id, examples(&it.documentation())));
        pages.map(|(id, examples)| (id, examples.into_iter().map(check).collect())).collect()
    });

/// Returns each fixture and each example, with the findings of all rules.
pub fn checked_cases() -> impl Iterator<Item = (Case, &'static [Finding])> {
    let fixtures = CHECKED.iter().map(|(path, findings)| (fixture(path), findings));
    let examples = CHECKED_EXAMPLES.values().flatten();
    let examples = examples.map(|(example, findings)| (example.case.clone().all_rules(), findings));
    fixtures.chain(examples).map(|(case, findings)| (case, &findings.analysis.diagnostics[..]))
}

/// Returns the findings in all rule fixtures.
pub fn all_findings() -> impl Iterator<Item = &'static Finding> {
    CHECKED.values().flat_map(|it| &it.analysis.diagnostics)
}

fn fixture(path: &Path) -> Case {
    Case::fixture(path).all_rules()
}

/// Returns whether a rule is checked in every fixture. Rules outside the default preset, and rules
/// that report something missing, are checked only in fixtures that mark one of their findings.
fn is_checked_everywhere(rule: &str) -> bool {
    let rule = testing::lookup(rule).unwrap();
    rule.preset == Preset::Default && rule.absence != testing::Absence::Common
}

#[test]
fn each_rule_declares_the_levels_of_its_findings() {
    let listed = Repository::with(&[]).list("rules", "rules");
    let is_declared = |finding: &Finding| {
        let rule = listed.iter().find(|it| it["id"] == finding.rule).unwrap();
        rule["levels"].as_array().unwrap().iter().any(|it| it == finding.severity.word())
    };

    let undeclared: BTreeSet<_> =
        all_findings().filter(|it| !is_declared(it)).map(|it| (it.rule, it.severity)).collect();
    assert!(undeclared.is_empty(), "set `can_be_info` or `can_rise_to` in `RULE`: {undeclared:?}");
}

#[test]
fn fixtures_report_exactly_what_they_mark() {
    let mut wrong = String::new();
    for (path, findings) in &*CHECKED {
        let (mut places, marked) = (findings.places(), findings.marked());
        let is_marked = |rule: &str| marked.iter().any(|it| it.2 == rule);
        places.retain(|it| is_checked_everywhere(&it.2) || is_marked(&it.2));
        if places == marked {
            continue;
        }
        writeln!(wrong, "\n{}", path.file_name().unwrap().display()).unwrap();
        let missing = marked.iter().filter(|it| !places.contains(it)).map(|it| ("missing", it));
        let extra = places.iter().filter(|it| !marked.contains(it)).map(|it| ("unmarked", it));
        for (what, (file, line, rule)) in missing.chain(extra) {
            writeln!(wrong, "  {what}: {file}:{line}: {rule}").unwrap();
        }
    }
    assert!(
        wrong.is_empty(),
        "mark each finding with `#~ rule-id` at the end of its line\n{wrong}"
    );
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_batch_analysis_matches_separate_analysis() {
    let texts: Vec<_> =
        rule_fixtures().iter().filter(|it| it.is_file()).map(|it| read(it)).collect();
    let (levels, existing, environment) = Default::default();
    let request = Request {
        files: &[SourceId::default()],
        working_dir: Path::new("/stacks"),
        environment: &environment,
        disk: &NoFiles,
        levels: &levels,
        stack_name: "shop",
        existing: &existing,
        cluster: None,
        inventory: &[],
    };
    let sources = || -> Vec<Sources> {
        let sources = |text: &String| {
            let mut sources = Sources::default();
            sources.add("stack.yml", text.as_str());
            sources
        };
        texts.iter().map(sources).collect()
    };
    let neighbors = Arc::default();
    let mut together = sources();
    let subjects =
        together.iter_mut().map(|sources| Subject { sources, request, neighbors: &neighbors });
    let together = testing::analyze_all(subjects);
    let mut count = 0;
    for (together, mut sources) in together.iter().zip(sources()) {
        let alone = analysis::analyze(&mut sources, &request);
        assert_eq!(format!("{:?}", together.diagnostics), format!("{:?}", alone.diagnostics));
        count += alone.diagnostics.len();
    }
    assert!(count > 200 && together.len() == texts.len(), "{count}");
}

#[test]
fn every_rule_has_a_fixture_that_triggers_it() {
    let mut silent = Vec::new();
    for rule in testing::BUILT_IN {
        let name = rule.id.replace('-', "_");
        let folder = root().join("fixtures/rules");
        let path = [folder.join(format!("{name}.yml")), folder.join(&name)];
        let path = path.into_iter().find(|it| it.exists());
        let found = path.is_some_and(|it| CHECKED[&it].rules().contains(&rule.id));
        if !found {
            silent.push(name);
        }
    }
    assert!(silent.is_empty(), "add to fixtures/rules what these report: {silent:?}");
}

#[test]
fn each_problem_is_reported_by_exactly_one_rule() {
    for (path, findings) in &*CHECKED {
        for problem in &findings.analysis.stack.problems {
            let rules = words(&findings_of_problem(problem, &findings.sources));
            // The loader also records normal file sizes and numbers that wrap around. No rule
            // reports them.
            let usual = matches!(
                problem.fact,
                StackProblemDetails::FileSize { size: 1..512_000, .. }
                    | StackProblemDetails::Wrapped { .. }
            );
            assert_eq!(
                rules.len(),
                usize::from(!usual),
                "{}: {rules:?} word {problem:?}",
                path.display()
            );
        }
    }
}

/// A bad example must trigger only its own rule, and only in the block that is marked as bad. A
/// good example must have no errors, so that following one rule's advice does not cause another
/// error.
#[test]
fn documented_examples_trigger_the_expected_rules() {
    let mut wrong = String::new();
    for entry in testing::BUILT_IN {
        let id = entry.id;
        let examples = &CHECKED_EXAMPLES[id];
        for is_good in [false, true] {
            if !examples.iter().any(|(it, _)| it.is_good == is_good) {
                let verdict = if is_good { "good" } else { "bad" };
                writeln!(wrong, "\n{id} has no {verdict} example: see src/lint/rules/mod.rs")
                    .unwrap();
            }
        }
        for (example, found) in examples {
            let mut reported: BTreeSet<_> = found.rules().into_iter().collect();
            let as_promised = if example.is_good {
                let mut all = found.analysis.diagnostics.iter();
                !reported.contains(id) && all.all(|it| it.severity < Severity::Error)
            } else {
                let expected: BTreeSet<_> =
                    example.also.iter().map(String::as_str).chain([id]).collect();
                reported.retain(|it| is_checked_everywhere(it) || expected.contains(it));
                let mut own = found.places().into_iter().filter(|it| it.2 == id);
                reported == expected
                    && own.all(|it| example.file.as_ref().is_none_or(|file| it.0 == *file))
            };
            if !as_promised {
                let verdict = if example.is_good { "good" } else { "bad" };
                let (text, places) = (&example.text, found.places());
                writeln!(wrong, "\nthe {verdict} example of {id} reports {places:?}\n{text}")
                    .unwrap();
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
fn documentation_has_all_sections_and_a_short_summary() {
    for entry in testing::BUILT_IN {
        let text = entry.documentation();
        for heading in ["## Why\n", "## Example\n", "## Fix\n", "## Source\n"] {
            assert!(text.contains(heading), "{}: no {heading:?} section", entry.id);
        }
        let (introduction, _) = text.split_once("\n\n").unwrap();
        assert!(introduction.ends_with('.'), "{}: start with a summary sentence", entry.id);
        let summary = entry.summary;
        let fits = !summary.ends_with('.')
            && summary.chars().count() <= 60
            && starts_in_lowercase(summary);
        assert!(
            fits,
            "{}: {summary:?} is one short line in lower case, without a full stop",
            entry.id
        );
    }
}

/// Returns whether a text starts in lowercase or with a proper name.
fn starts_in_lowercase(text: &str) -> bool {
    let names = ["Caddy", "Compose", "Docker", "Elasticsearch", "Swarm", "Traefik"];
    let word = text.split(' ').next().unwrap();
    // Names such as `CPU` and `PostgreSQL` have a capital after the first letter.
    let is_name = word.chars().skip(1).any(char::is_uppercase) || names.contains(&word);
    !word.starts_with(char::is_uppercase) || is_name
}

#[test]
fn messages_are_one_line_without_a_full_stop() {
    for it in all_findings() {
        let fits = !it.message.ends_with('.')
            && !it.message.contains('\n')
            && it.message.matches('`').count() % 2 == 0
            && starts_in_lowercase(&it.message);
        assert!(fits, "{}: {:?}", it.rule, it.message);
        assert!(it.help_text().is_some(), "{}: say what to do: {:?}", it.rule, it.message);
    }
}

/// The output does not group these findings, because each has a different suggestion.
#[test]
fn rules_with_spelling_suggestions_are_listed_in_guessing() {
    let guesses = all_findings()
        .filter(|finding| finding.help_text().is_some_and(|help| help.contains("did you mean")));
    let silent: BTreeSet<_> =
        guesses.map(|it| it.rule).filter(|it| !testing::GUESSING.contains(it)).collect();
    assert!(silent.is_empty(), "add the tag `SuggestsSpelling` to the `RULE` of: {silent:?}");
}

fn words(diagnostics: &[Finding]) -> Vec<(&'static str, String)> {
    let mut words: Vec<_> = diagnostics.iter().map(|it| (it.rule, it.message.clone())).collect();
    words.sort();
    words
}

#[test]
fn findings_do_not_reveal_secrets_in_invalid_values() {
    let environment: Environment =
        [("HIDDEN".to_owned(), "hunter2".to_owned())].into_iter().collect();
    let texts = [
        "services: {a: {image: x, environment: {P: 'hunter2$'}}}",
        "services: {a: {image: x, environment: {P: '${HIDDEN/hunter2/}'}}}",
        "services: {a: {image: x, deploy: {replicas: '${HIDDEN}'}}}",
        "services: {a: {image: x, command: \"login -p 'hunter2\"}}",
    ];
    for text in texts {
        let case = Case { environment: environment.clone(), ..Case::of(text) };
        for it in case.check().analysis.diagnostics {
            let reported = format!(
                "{} {:?} {:?} {:?}",
                it.message,
                it.help_text(),
                it.note_texts(),
                it.related
            );
            assert!(!reported.contains("hunter2"), "{reported}");
        }
    }
}

/// A file shared by `docker compose` and `docker stack` has keys that only one of them reads.
#[test]
fn ignored_keys_are_warnings_only_if_they_affect_behavior() {
    let severity = |service: &str| {
        let text = format!("services: {{web: {{image: 'example.com/shop:4.2', {service}}}}}");
        let found = Case::of(&text).check().analysis.diagnostics;
        assert_eq!(found.len(), 1, "{service}: {found:?}");
        found[0].severity
    };
    for harmless in [
        "build: .",
        "container_name: web",
        "expose: [80]",
        "links: [web]",
        "depends_on: [web]",
        "deploy: {placement: {preferences: [{spread: node.id}]}}",
    ] {
        assert_eq!(severity(harmless), Severity::Info, "{harmless}");
    }
    for missed in [
        "privileged: true",
        "links: ['web:shop']",
        "tmpfs: /tmp",
        "depends_on: [web], deploy: {restart_policy: {condition: none}}",
        "deploy: {placement: {preferences: [{spread: node.platform.os}]}}",
    ] {
        assert_eq!(severity(missed), Severity::Warning, "{missed}");
    }
}

/// Settings, comments and baselines from earlier releases must keep working.
#[test]
fn former_rule_ids_keep_working() {
    let text = "services: {web: {image: 'example.com/shop:4.2', command: 'serve #1'}}";
    let found = Case::of(text).check().rules();
    assert_eq!(found, ["command-in-one-word"]);
    for id in ["command-comment", "command-in-one-word"] {
        let silenced = format!("# swarm-plan: ignore-file[{id}] it counts from one\n{text}");
        assert_eq!(Case::of(&silenced).check().rules(), Vec::<&str>::new(), "{id}");
        assert_eq!(testing::lookup(id).unwrap().id, "command-in-one-word");
    }
    for id in testing::GONE {
        let silenced = format!("# swarm-plan: ignore-file[{id}] as agreed\n{text}");
        assert_eq!(Case::of(&silenced).check().rules(), ["command-in-one-word"], "{id}");
        assert!(testing::lookup(id).is_none(), "{id} is gone");
    }
    let mut ids: Vec<_> = testing::BUILT_IN.iter().map(|it| it.id).collect();
    ids.extend(testing::BUILT_IN.iter().flat_map(|it| it.formerly).chain(testing::GONE));
    let all = ids.len();
    ids.sort_unstable();
    ids.dedup();
    assert_eq!(ids.len(), all, "an id stands for one rule");
}

#[test]
fn a_tilde_in_a_bind_mount_is_reported_as_relative() {
    let environment = [("HOME".to_owned(), "/home/me".to_owned())].into_iter().collect();
    let text = "services: {a: {image: 'example.com/shop:4.2', volumes: ['~/data:/data']}}";
    let found = Case { environment, ..Case::of(text) }.check();
    assert!(found.rules().contains(&"relative-bind-mount"), "{:?}", found.rules());
}

/// Annotations and logs show a message without its source excerpt.
#[test]
fn messages_do_not_start_with_a_pronoun() {
    for it in all_findings() {
        let first = it.message.split(' ').next().unwrap_or_default();
        assert!(!["it", "its", "they"].contains(&first), "{}: {}", it.rule, it.message);
    }
}

/// Returns the severities of the findings about plain-text secrets in one service.
fn secret_severities(service: &str) -> Vec<Severity> {
    let text = format!("services:\n  app:\n    image: example.com/shop:4.2\n    {service}\n");
    let findings = Case::of(&text).check().analysis.diagnostics;
    findings.iter().filter(|it| it.rule.starts_with("secret-in-")).map(|it| it.severity).collect()
}

#[test]
fn a_weak_password_is_an_error() {
    for service in [
        "environment: {DB_PASSWORD: admin123}",
        "environment: {DB_PASSWORD: changeme}",
        "environment: {DB_PASSWORD: root}",
        "environment: {DB_PASSWORD: 123456}",
        "environment: {JWT_SECRET: supersecret}",
        "environment: {DB_URL: 'postgres://app:postgres@db/app'}",
        "environment: ['DB_PASSWORD=${PASSWORD:-Kx9-vTq27LmW}']",
        "command: redis-server --requirepass secret",
    ] {
        assert_eq!(secret_severities(service), [Severity::Error], "{service}");
    }
}

#[test]
fn a_hash_in_a_label_is_info() {
    let service =
        "labels: ['traefik.http.middlewares.a.basicauth.users=admin:$$apr1$$abc$$tobedone']";
    assert_eq!(secret_severities(service), [Severity::Info]);
}

#[test]
fn placeholders_and_samples_are_warnings() {
    for service in [
        "environment: {DB_PASSWORD: <password>}",
        "environment: {DB_URL: 'postgres://app:PLACEHOLDER@db/app'}",
        "environment: ['API_KEY=${KEY:-yourapikeyhere}']",
        "environment: ['DB_PASSWORD=${PASSWORD:-myp@ssw0rd}']",
        "environment: ['DB_PASSWORD=${PASSWORD:-postgres}']",
        "environment: {DB_PASSWORD: db_login_v2}\nsecrets: {db_login_v2: {external: true}}",
    ] {
        assert_eq!(secret_severities(service), [Severity::Warning], "{service}");
    }
}

#[test]
fn names_references_and_format_strings_are_not_secrets() {
    for service in [
        "environment: {Jwt__Secret: 'FILE:/run/secrets/jwt'}",
        "environment: {SESSION_SECRET: '@/run/secrets/session'}",
        "environment: {CREDENTIAL: root@example.org-main}",
        "labels: {caddy.forward_auth: 'gatekeeper:9091'}",
        r#"command: [sh, -c, "echo 'DB_PASSWORD=\"'$$DB_PASSWORD'\"' > a.py"]"#,
        r#"command: [sh, -c, "printf 'password=%s\\n' $$WORD > a.ini"]"#,
        "command: [sh, -c, 'serve --api-token=v1-$$TOKEN']",
    ] {
        assert_eq!(secret_severities(service), [], "{service}");
    }
}

#[test]
fn the_fix_gives_each_password_its_own_secret() {
    let service =
        "    image: postgres:17\n    environment:\n      POSTGRES_PASSWORD: Kx9-vTq27LmW\n";
    let text = format!("services:\n  orders:\n{service}  users:\n{service}");
    let mut paths = BTreeSet::new();
    for stack in ["blog", "crm"] {
        let case = Case { name: Some(stack.to_owned()), ..Case::of(&text) };
        let fixes = case.check().analysis.diagnostics.into_iter().filter_map(|it| it.fix);
        let edits = fixes.flat_map(|it| it.edits).map(|it| it.replacement);
        paths.extend(edits.filter(|it| it.contains("/run/secrets/")));
    }
    assert_eq!(paths.len(), 4, "{paths:?}");
}

#[test]
fn a_constraint_with_a_quoted_value_is_shown_in_full() {
    for (item, shown, help) in [
        (r#"'node.labels.db == "true"'"#, r#"`node.labels.db == "true"`"#, "remove the quotes"),
        (r#"node.labels.db == "true""#, r#"`node.labels.db == "true"`"#, "remove the quotes"),
        (r#""node.labels.db != 'a'""#, "`node.labels.db != 'a'`", "remove the quotes"),
        ("'node.labels.db == a%b'", "`node.labels.db == a%b`", "use letters"),
    ] {
        let deploy =
            format!("    deploy:\n      placement:\n        constraints:\n        - {item}");
        let text = format!("services:\n  app:\n    image: example.com/shop:4.2\n{deploy}\n");
        let findings = Case::of(&text).check().analysis.diagnostics;
        let finding = findings.iter().find(|it| it.rule == "invalid-constraint").expect(item);
        assert!(finding.message.contains(shown), "{}", finding.message);
        assert!(finding.help_text().is_some_and(|it| it.starts_with(help)), "{finding:?}");
    }
}
