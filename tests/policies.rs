//! Tests for custom policies, from their declaration in the settings to their findings.

use serde_json::Value;

use crate::command_line::{code, err, folder, out, run};

const SETTINGS: &str = "[[policies]]\nid = \"own\"\nschema = \"own.json\"\n";
const STACK: &str = "services:
  web:
    image: example/web:1.4
    environment: [GREETING=hunter2]
    ports: [\"80:80\", \"22:22\"]
    deploy:
      replicas: 2
";
const NEEDS_LIMITS: &str = r#"{"properties": {"deploy": {"required": ["resources"]}}}"#;

/// Runs `check` and returns `FILE:LINE SEVERITY` of each finding of the policy, and the whole report.
fn check(files: &[(&str, &str)], args: &[&str]) -> (Vec<String>, String) {
    let folder = folder(files);
    let output = run(folder.path(), &[&["check", "--format", "json"], args].concat());
    let report: Value =
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", err(&output)));
    let findings = report["findings"].as_array().unwrap().iter().filter(|it| it["rule"] == "own");
    let place = |finding: &Value| {
        format!("{}:{} {}", finding["path"], finding["range"]["start"]["line"], finding["severity"])
            .replace('"', "")
    };
    (findings.map(place).collect(), out(&output).to_owned())
}

fn places(settings: &str, schema: &str, stack: &str, args: &[&str]) -> Vec<String> {
    let files = [("swarm-plan.toml", settings), ("own.json", schema), ("stack.yml", stack)];
    check(&files, &[&["stack.yml"], args].concat()).0
}

#[test]
fn marks_the_invalid_value_or_the_parent_of_a_missing_key() {
    for (schema, line) in [
        (NEEDS_LIMITS, 6),
        (r#"{"required": ["user"]}"#, 2),
        (r#"{"properties": {"image": {"pattern": "^registry"}}}"#, 3),
        (
            r#"{"properties": {"environment": {"additionalProperties": false, "properties": {}}}}"#,
            4,
        ),
        (
            r#"{"properties": {"ports": {"items": {"properties": {"published": {"minimum": 80}}}}}}"#,
            5,
        ),
        (r#"{"properties": {"deploy": {"properties": {"replicas": {"maximum": 1}}}}}"#, 7),
    ] {
        assert_eq!(
            places(SETTINGS, schema, STACK, &[]),
            [format!("stack.yml:{line} error")],
            "{schema}"
        );
    }
}

#[test]
fn marks_the_file_that_sets_the_value() {
    let schema = r#"{"properties": {"deploy": {"properties": {"replicas": {"maximum": 10}}}}}"#;
    let production = "services:\n  web:\n    deploy:\n      replicas: 40\n";
    let files = [
        ("swarm-plan.toml", SETTINGS),
        ("own.json", schema),
        ("stack.yml", STACK),
        ("prod.yml", production),
    ];
    assert_eq!(
        check(&files, &["-c", "stack.yml", "-c", "prod.yml", "shop"]).0,
        ["prod.yml:4 error"]
    );
}

#[test]
fn never_prints_a_value() {
    for keyword in
        [r#""const": "hello""#, r#""maxLength": 2"#, r#""type": "integer""#, r#""not": {}"#]
    {
        let schema = format!(
            r#"{{"properties": {{"environment": {{"additionalProperties": {{{keyword}}}}}}}}}"#
        );
        let files = [("swarm-plan.toml", SETTINGS), ("own.json", &schema), ("stack.yml", STACK)];
        let (places, report) = check(&files, &["stack.yml"]);
        assert!(places.len() == 1 && !report.contains("hunter2"), "{report}");
    }
}

#[test]
fn levels_comments_and_selection_apply() {
    let off = format!("{SETTINGS}level = \"off\"\n");
    let milder =
        format!("{SETTINGS}[[overrides]]\nfiles = [\"stack.yml\"]\nrules = {{own = \"info\"}}\n");
    let silenced = STACK.replace("deploy:", "deploy:  # swarm-plan: ignore[own] it is small");
    assert_eq!(places(&milder, NEEDS_LIMITS, STACK, &[]), ["stack.yml:6 info"]);
    assert_eq!(places(&off, NEEDS_LIMITS, STACK, &["--select", "own"]), ["stack.yml:6 error"]);
    assert_eq!(places(&off, NEEDS_LIMITS, STACK, &[]), [] as [String; 0]);
    assert_eq!(places(SETTINGS, NEEDS_LIMITS, STACK, &["--ignore", "own"]), [] as [String; 0]);
    assert_eq!(
        places(SETTINGS, NEEDS_LIMITS, STACK, &["--select", "unknown-key"]),
        [] as [String; 0]
    );
    assert_eq!(places(SETTINGS, NEEDS_LIMITS, &silenced, &[]), [] as [String; 0]);
}

#[test]
fn an_unusable_schema_is_a_usage_error_that_names_its_file() {
    for schema in ["{", r#"{"required": "deploy"}"#, r#"{"$ref": "other.json"}"#] {
        let folder =
            folder(&[("swarm-plan.toml", SETTINGS), ("own.json", schema), ("stack.yml", STACK)]);
        let output = run(folder.path(), &["check", "stack.yml"]);
        assert!(code(&output) == 2 && err(&output).contains("`own.json`"), "{}", err(&output));
    }
}

#[test]
fn an_invalid_declaration_is_a_usage_error() {
    for settings in [
        SETTINGS.replace("\"own\"", "\"unknown-key\""),
        SETTINGS.repeat(2),
        SETTINGS.replace("schema", "shema"),
    ] {
        let folder =
            folder(&[("swarm-plan.toml", &settings), ("own.json", "{}"), ("stack.yml", STACK)]);
        assert_eq!(code(&run(folder.path(), &["check", "stack.yml"])), 2, "{settings}");
    }
}

#[test]
fn policy_findings_work_in_every_format_and_in_baselines() {
    let stack = "services:\n  web: {image: 'nginx:1.27', deploy: {replicas: 2}}\n";
    let dir =
        folder(&[("swarm-plan.toml", SETTINGS), ("own.json", NEEDS_LIMITS), ("stack.yml", stack)]);
    for format in crate::support::formats_of("check") {
        let output = run(dir.path(), &["check", "--format", &format]);
        assert!(code(&output) == 1 && out(&output).contains("own"), "{format}: {}", out(&output));
    }
    let report = run(dir.path(), &["check", "--format", "json"]).stdout;
    std::fs::write(dir.path().join("base.json"), report).unwrap();
    assert_eq!(code(&run(dir.path(), &["check", "--baseline", "base.json"])), 0);
}

#[test]
fn an_unknown_keyword_is_refused_with_a_suggestion() {
    for (schema, advice) in [
        (r#"{"requierd": ["user"]}"#, "did you mean `required`?"),
        (
            r#"{"properties": {"image": {"anyOf": [{"patern": "a"}]}}}"#,
            "`/properties/image/anyOf/0`",
        ),
        (r#"{"image": {"pattern": "a"}}"#, "under `properties`"),
        (
            r#"{"$schema": "http://json-schema.org/draft-07/schema#", "prefixItems": []}"#,
            "`$schema`",
        ),
    ] {
        let folder =
            folder(&[("swarm-plan.toml", SETTINGS), ("own.json", schema), ("stack.yml", STACK)]);
        let output = run(folder.path(), &["check", "stack.yml"]);
        assert!(code(&output) == 2 && err(&output).contains(advice), "{}", err(&output));
    }
}

#[test]
fn annotations_names_and_references_are_no_unknown_keywords() {
    let schema = r##"{
        "$id": "https://example.org/own.json", "title": "a", "x-owner": {"team": 1}, "default": {"b": 1},
        "$defs": {"a b": {"$anchor": "named", "required": ["user"]}},
        "properties": {"requierd": {"const": {"c": 1}}},
        "allOf": [{"$ref": "#/$defs/a%20b"}, {"$ref": "#named"}, {"$ref": "own.json#/$defs/a%20b"}]
    }"##;
    assert_eq!(places(SETTINGS, schema, STACK, &[]), ["stack.yml:2 error"]);
}

#[test]
fn only_violations_that_hold_for_every_value_of_an_unknown_variable_are_reported() {
    let settings = format!("given = [\"X\"]\n{SETTINGS}");
    let stack = "services:
  web:
    image: example/web:${X}
    user: ${X}
    ports: ['${X}:80', '22:22']
    deploy: {replicas: '${X}'}
";
    let root = r#"{"properties": {"user": {"const": "root"}}}"#;
    for (schema, count) in [
        (root.to_owned(), 0),
        (format!(r#"{{"anyOf": [{root}, {{"required": ["init"]}}]}}"#), 0),
        (format!(r#"{{"if": {root}, "else": {{"required": ["init"]}}}}"#), 0),
        (format!(r##"{{"$defs": {{"a": {{"oneOf": [{root}]}}}}, "$ref": "#/$defs/a"}}"##), 0),
        (
            r#"{"properties": {"deploy": {"properties": {"replicas": {"minimum": 2}}}}}"#
                .to_owned(),
            0,
        ),
        (r#"{"properties": {"image": {"pattern": ":[0-9]"}}}"#.to_owned(), 0),
        (r#"{"properties": {"ports": {"contains": {"required": ["a"]}}}}"#.to_owned(), 0),
        (r#"{"required": ["user", "ports"]}"#.to_owned(), 0),
        (r#"{"properties": {"image": {"pattern": "^(own|ours)/"}}}"#.to_owned(), 1),
        (
            r#"{"properties": {"ports": {"items": {"properties": {"target": {"minimum": 99}}}}}}"#
                .to_owned(),
            1,
        ),
        (r#"{"anyOf": [{"required": ["init"]}, {"required": ["tty"]}]}"#.to_owned(), 1),
        (r#"{"not": {"required": ["user"]}}"#.to_owned(), 1),
    ] {
        assert_eq!(places(&settings, &schema, stack, &[]).len(), count, "{schema}");
    }
}
