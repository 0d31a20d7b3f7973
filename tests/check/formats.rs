//! Tests that the machine-readable formats meet the requirements of the tools that read them.

use std::collections::BTreeSet;

use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};
use serde_json::Value;
use swarm_plan::diagnostic::{Finding, Severity};
use swarm_plan::output::{CheckFormat, CheckView, StackDiagnostics};
use swarm_plan::testing::{self, fingerprints};
use swarm_plan::testing::{Edit, Fix, FixEffect, Safety};
use swarm_plan_core::source::{Sources, Span};

use crate::support::{Case, Findings, expect_file, read, report, root};

/// A stack with every severity, a related location, wide characters, and ignore comments with and
/// without a reason.
const STACK: &str = "\
services:
  web:
    image: nginx:1.27
    privileged: true  # swarm-plan: ignore[key-ignored] the old cluster reads it
    ports: [80:80]
    deploy:
      labels: {größe: true, 東京: \"<&'>\", off: false}
  # swarm-plan: ignore[image-latest-tag]
  api:
    image: nginx:latest
    depends_on: [web]
    ports: [80:8080]
";

fn typical() -> Findings {
    Case::of(STACK).check()
}

const DOCUMENTS: [CheckFormat; 5] = [
    CheckFormat::Json,
    CheckFormat::Sarif,
    CheckFormat::Gitlab,
    CheckFormat::Junit,
    CheckFormat::Checkstyle,
];

fn without_version(text: &str) -> String {
    text.replace(&format!("\"{}\"", env!("CARGO_PKG_VERSION")), "\"VERSION\"")
}

#[test]
fn every_format_is_written_as_recorded() {
    let cases = [
        (CheckFormat::Sarif, "sarif.json"),
        (CheckFormat::Github, "github.txt"),
        (CheckFormat::Gitlab, "gitlab.json"),
        (CheckFormat::Junit, "junit.xml"),
        (CheckFormat::Checkstyle, "checkstyle.xml"),
    ];
    for (format, name) in cases {
        let mut text = without_version(&typical().report(format));
        if format == CheckFormat::Sarif {
            let mut log: Value = serde_json::from_str(&text).unwrap();
            // The rule pages are tested elsewhere.
            for rule in log["runs"][0]["tool"]["driver"]["rules"].as_array_mut().unwrap() {
                assert_eq!(rule["help"]["text"], rule["help"]["markdown"]);
                rule["help"] = "…".into();
                rule["fullDescription"] = "…".into();
            }
            text = serde_json::to_string_pretty(&log).unwrap() + "\n";
        }
        expect_file(&format!("fixtures/output/{name}"), &text);
    }
}

/// Returns findings with unusual spans, file names and messages.
fn odd() -> (Sources, Vec<Finding>) {
    let mut sources = Sources::default();
    let mut found = Vec::new();
    for name in ["./a b/ü,c:d%\".yml", "/tmp/<x>&'y'\u{1b}.yml", "<stdin>", "\u{ffff}.yml"] {
        let id = sources.add(name, "a: 東京 x\nb: \u{1f40b} y");
        for (start, end) in [(0, 0), (3, 9), (10, 20), (99, 100), (9, 3)] {
            let span = Span::new(id, start, end);
            let mut diagnostic = finding(span, "say \"<x>\" & 'y',\n%0A\u{1b}\u{fffe}]]> done");
            diagnostic.related.push(testing::Label::new(span, "here, too: <&>"));
            diagnostic.fix = Some(Fix {
                title: "repair".into(),
                safety: Safety::Unsafe,
                changes: Vec::new(),
                effect: FixEffect::Changed,
                services: BTreeSet::from(["web".to_owned()]),
                edits: vec![
                    Edit { span, replacement: "\"\"".to_owned() },
                    Edit { span: Span::new(id, 2, 2), replacement: String::new() },
                ],
            });
            found.push(diagnostic);
        }
    }
    (sources, found)
}

fn finding(span: Span, message: &str) -> Finding {
    let mut finding =
        testing::finding("unknown-key", Severity::Warning, span, [message; 2], Some(message));
    finding.service = Some("web".to_owned());
    finding
}

/// Returns the reports for typical, unusual and empty inputs.
fn reports(format: CheckFormat) -> Vec<String> {
    let (sources, found) = odd();
    vec![
        typical().report(format),
        Case::of("services: {web: {image: 'nginx:1.27'}}\n").check().report(format),
        Case::of("services: [\n").check().report(format),
        Case::of("services: {web: {image: x, cap_add: [ALL], environment: {PASSWORD: Kx9vTq27L}}}")
            .check()
            .report(format),
        report(&sources, &found, format),
        report(&Sources::default(), &[], format),
    ]
}

#[test]
fn sarif_is_valid_by_the_published_schema() {
    let schema = read(&root().join("fixtures/output/sarif-2.1.0.schema.json"));
    // The schema has an unescaped bracket that only some regex dialects accept.
    let schema = schema.replace("[a-zA-Z]{2}]?$", "[a-zA-Z]{2}\\\\]?$");
    let schema: Value = serde_json::from_str(&schema).unwrap();
    let validator = jsonschema::validator_for(&schema).unwrap();
    for text in reports(CheckFormat::Sarif) {
        let log: Value = serde_json::from_str(&text).unwrap();
        let errors: Vec<_> = validator.iter_errors(&log).map(|it| it.to_string()).collect();
        assert!(errors.is_empty(), "{errors:?}\n{text}");
        let run = &log["runs"][0];
        for result in run["results"].as_array().unwrap() {
            let index = result["ruleIndex"].as_u64().unwrap() as usize;
            assert_eq!(run["tool"]["driver"]["rules"][index]["id"], result["ruleId"]);
        }
    }
    assert!(!validator.is_valid(&serde_json::json!({ "version": "2.1.0" })));
}

#[test]
fn sarif_counts_utf_16_and_escapes_paths() {
    let (sources, found) = odd();
    let log: Value = serde_json::from_str(&report(&sources, &found, CheckFormat::Sarif)).unwrap();
    let location = |at: usize| &log["runs"][0]["results"][at]["locations"][0]["physicalLocation"];
    assert_eq!(location(0)["artifactLocation"]["uri"], "a%20b/%C3%BC%2Cc%3Ad%25%22.yml");
    assert_eq!(location(5)["artifactLocation"]["uri"], "file:///tmp/%3Cx%3E%26%27y%27%1B.yml");
    let region = &location(2)["region"];
    assert_eq!((&region["startLine"], &region["endLine"]), (&1.into(), &2.into()));
    assert_eq!((&region["startColumn"], &region["endColumn"]), (&7.into(), &7.into()));
}

#[test]
fn suppressed_findings_appear_only_in_formats_that_support_them() {
    assert!(typical().report(CheckFormat::Junit).contains("the old cluster reads it"));
    assert!(
        typical().report(CheckFormat::Human).contains("\n2 findings are ignored by comments.\n✗ ")
    );
    for format in [
        CheckFormat::Gitlab,
        CheckFormat::Github,
        CheckFormat::Checkstyle,
        CheckFormat::Sarif,
        CheckFormat::Short,
    ] {
        assert!(!typical().report(format).contains("image-latest-tag"), "{format:?}");
    }
}

#[test]
fn gitlab_issues_have_the_required_fields() {
    for text in reports(CheckFormat::Gitlab) {
        let issues: Vec<Value> = serde_json::from_str(&text).unwrap();
        let mut names = BTreeSet::new();
        for issue in &issues {
            for key in ["description", "check_name", "fingerprint"] {
                assert!(issue[key].as_str().is_some_and(|it| !it.is_empty()), "{key}: {issue}");
            }
            let severities = ["info", "minor", "major", "critical", "blocker"];
            assert!(severities.contains(&issue["severity"].as_str().unwrap()));
            assert!(!issue["location"]["path"].as_str().unwrap().starts_with("./"));
            let lines = &issue["location"]["lines"];
            let (begin, end) = (lines["begin"].as_u64().unwrap(), lines["end"].as_u64().unwrap());
            assert!(0 < begin && begin <= end);
            assert!(names.insert(issue["fingerprint"].as_str().unwrap().to_owned()), "{issue}");
        }
    }
}

/// Parses an XML document strictly, and returns its elements.
fn elements(text: &str) -> Vec<BytesStart<'static>> {
    let allowed =
        |c: char| matches!(c, '\n' | ' '..='\u{d7ff}' | '\u{e000}'..='\u{fffd}' | '\u{10000}'..);
    assert!(text.chars().all(allowed), "{text:?}");
    let mut reader = Reader::from_str(text);
    reader.config_mut().check_comments = true;
    let mut found = Vec::new();
    loop {
        match reader.read_event().unwrap_or_else(|error| panic!("{error}\n{text}")) {
            Event::Start(it) | Event::Empty(it) => {
                for attribute in it.attributes() {
                    attribute.unwrap();
                }
                found.push(it.into_owned());
            }
            Event::Eof => return found,
            _ => {}
        }
    }
}

fn attribute(element: &BytesStart, name: &str) -> String {
    let found =
        element.try_get_attribute(name).unwrap().unwrap_or_else(|| panic!("{name}: {element:?}"));
    found.normalized_value(quick_xml::XmlVersion::Implicit1_0).unwrap().into_owned()
}

#[test]
fn junit_totals_match_its_elements() {
    for text in reports(CheckFormat::Junit) {
        let all = elements(&text);
        let named = |name: &str| all.iter().filter(|it| it.name().as_ref() == name).count();
        let sum = |name: &str, count: &str| -> usize {
            let all = all.iter().filter(|it| it.name().as_ref() == name);
            all.map(|it| attribute(it, count).parse::<usize>().unwrap()).sum()
        };
        assert_eq!(named("testsuites"), 1);
        for (count, element) in [("tests", "testcase"), ("failures", "failure")] {
            assert_eq!(sum("testsuites", count), named(element), "{text}");
            assert_eq!(sum("testsuite", count), named(element), "{text}");
        }
        assert_eq!(sum("testsuite", "skipped"), named("skipped"), "{text}");
    }
}

#[test]
fn checkstyle_includes_locations_and_rules() {
    let expected = report(&odd().0, &odd().1, CheckFormat::Checkstyle);
    let errors: Vec<_> =
        elements(&expected).into_iter().filter(|it| it.name().as_ref() == "error").collect();
    assert_eq!(errors.len(), odd().1.len());
    assert_eq!(attribute(&errors[1], "column"), "4");
    assert_eq!(attribute(&errors[1], "source"), "swarm-plan.unknown-key");
    let message = attribute(&errors[1], "message");
    assert!(
        message.starts_with("say \"<x>\" & 'y',\\u{a}%0A\\u{1b}\u{fffd}]]> done; "),
        "{message}"
    );
    for text in reports(CheckFormat::Checkstyle) {
        elements(&text);
    }
}

#[test]
fn github_gets_one_command_for_each_finding() {
    let (sources, found) = odd();
    let text = report(&sources, &found, CheckFormat::Github);
    assert_eq!(text.lines().count(), found.len());
    assert!(text.lines().all(|it| it.starts_with("::warning file=")), "{text}");
    assert!(
        text.starts_with("::warning file=a b/ü%2Cc%3Ad%25\".yml,line=1,endLine=1,col=1,"),
        "{text}"
    );
    let across = text.lines().nth(2).unwrap();
    assert!(across.contains("line=1,endLine=2,title=unknown-key::say "), "{across}");
}

#[test]
fn documents_have_no_surrounding_text() {
    for format in DOCUMENTS {
        assert!(format.is_document());
        for text in reports(format) {
            assert!(text.starts_with(['{', '[', '<']) && text.ends_with(['}', ']', '>', '\n']));
            assert_eq!(text.matches("\n\n").count(), 0, "{text}");
        }
    }
    assert!(
        ![CheckFormat::Human, CheckFormat::Short, CheckFormat::Github]
            .iter()
            .any(|it| it.is_document())
    );
}

#[test]
fn markdown_escapes_names_and_limits_its_length() {
    let text = Case::of(STACK).check().report(CheckFormat::Markdown);
    expect_file("fixtures/output/comment.md", &text);

    let service = |it| format!("  s{it}: {{image: 'x:1', on{it}: 1}}\n");
    let services: String = (0..1100).map(service).collect();
    let long = Case::of(&format!("services:\n{services}")).check().report(CheckFormat::Markdown);
    assert!(long.encode_utf16().count() <= 65_000, "{}", long.len());
    assert!(long.contains(" more"), "{long}");

    let text =
        "services:\n  web:\n    image: nginx:1.27\n    '@all | <b>': 1\n    '](http://a.b)': 1\n";
    let text = Case::of(text).check().report(CheckFormat::Markdown);
    let table = text.split("<details>").next().unwrap();
    let outside: String = table.split('`').step_by(2).collect();
    for word in ["@all", "<b>", "http://"] {
        assert!(text.contains(word) && !outside.contains(word), "{word}: {text}");
    }
}

/// The fingerprints of a stack's findings, each with its rule.
fn prints(text: &str) -> Vec<(&'static str, String)> {
    let findings = Case::of(text).check();
    let stacks = [StackDiagnostics::new(&findings.sources, &findings.analysis.diagnostics)];
    let prints = fingerprints(CheckView::of(&stacks)).remove(0).diagnostics;
    let mut all: Vec<_> = findings.rules().into_iter().zip(prints).collect();
    all.sort();
    all
}

#[test]
fn fingerprints_are_stable_when_lines_move() {
    let text = "services:\n  web:\n    image: nginx:1\n    imaeg: x\n    privileged: true\n    \
                environment:\n      A: true\n  api:\n    image: nginx:1\n    imaeg: x\n";
    let known = prints(text);
    assert!(known.len() >= 4, "{known:?}");
    assert_eq!(known.iter().collect::<BTreeSet<_>>().len(), known.len(), "each is told apart");
    let moved = [
        format!("# a\n\n{text}"),
        text.replace("  web:\n", "  web:\n    # a comment\n\n    hostname: web\n"),
        text.replace("  api:\n", "  extra:\n    image: httpd:2\n  api:\n"),
    ];
    for other in moved {
        assert_eq!(prints(&other), known, "{other}");
    }
    let (sources, mut found) = odd();
    let before = fingerprints(CheckView::of(&[StackDiagnostics::new(&sources, &found)]))
        .remove(0)
        .diagnostics;
    for finding in &mut found {
        finding.message = "in other words".into();
    }
    let after = fingerprints(CheckView::of(&[StackDiagnostics::new(&sources, &found)]))
        .remove(0)
        .diagnostics;
    assert_eq!(before, after);
    let other = prints(&text.replace("A: true", "B: true"));
    assert_eq!(other.iter().filter(|it| !known.contains(it)).count(), 1, "{other:?}");
}

#[test]
fn hiding_a_finding_does_not_change_other_fingerprints() {
    let mut sources = Sources::default();
    let id = sources.add("stack.yml", "a: 1\na: 1\n");
    let (one, two) = (Span::new(id, 0, 1), Span::new(id, 5, 6));
    let found = [finding(one, "odd"), finding(two, "odd")];
    let both = fingerprints(CheckView::of(&[StackDiagnostics::new(&sources, &found)]))
        .remove(0)
        .diagnostics;
    let mut second = StackDiagnostics::new(&sources, &found[1..]);
    second.unshown = &found[..1];
    assert_eq!(fingerprints(CheckView::of(&[second])).remove(0).diagnostics, both[1..]);
    assert_ne!(both[0], both[1]);
}
