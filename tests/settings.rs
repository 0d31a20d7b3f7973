//! Tests of reading the settings file and of its error messages.

use serde_json::Value;
use swarm_plan::diagnostic::Severity::{Error, Hint, Warning};
use swarm_plan::testing::{Preset, Rule, lookup};
use swarm_plan::testing::{Settings, parse_settings};
use swarm_plan_core::source::{Columns, Sources};
use swarm_plan_core::value::release::Release;

use crate::support::{read, root};

const FULL: &str = r#"
fail-on = "warning"
preset = "pedantic"
nodes = "nodes.yml"
docker = "28"

[rules]
key-ignored = "off"
secret-in-label = { level = "warning", allow = ["*_KEY"] }

[[stacks]]
name = "shop"
files = ["stack.yml", "stack.prod.yml"]
env-files = ["prod.env"]

[plan]
survive = ["any-node"]
min-available = { api = 2 }

[[overrides]]
files = ["lab/**"]
rules = { secret-in-label = "hint", key-ignored = "error" }
"#;

fn parse(text: &str) -> Result<Settings, Vec<String>> {
    let mut sources = Sources::default();
    let id = sources.add("swarm-plan.toml", text);
    let (settings, mistakes) = parse_settings(id, text);
    let errors = mistakes.into_iter().map(|it| {
        let line = sources.get(id).position(it.span.start(), Columns::Chars).line + 1;
        let part = &text[it.span.range()];
        format!("{line} {part:?}: {} ({})", it.message, it.help.unwrap_or_default())
    });
    let errors: Vec<_> = errors.collect();
    if errors.is_empty() { Ok(settings) } else { Err(errors) }
}

#[test]
fn everything_documented_is_read() {
    let settings = parse(FULL).unwrap();
    assert_eq!(settings.fail_on, Some(Warning));
    assert_eq!(settings.nodes.unwrap().value, "nodes.yml");
    assert_eq!(settings.docker, Some(Release::V28));
    assert_eq!(settings.stacks[0].name.value, "shop");
    assert_eq!(settings.stacks[0].files[1].value, "stack.prod.yml");
    assert_eq!(settings.stacks[0].env_files[0].value, "prod.env");
    assert_eq!(settings.plan.survive[0].value, "any-node");
    assert_eq!(settings.plan.min_available["api"], 2);
}

#[test]
fn levels_come_from_rules_and_later_overrides() {
    let settings = parse(FULL).unwrap();
    let usual = settings.levels(&["stack.yml"]);
    assert_eq!(usual.severity("key-ignored", Error, Error), None);
    assert_eq!(usual.severity("secret-in-label", Error, Error), Some(Warning));
    assert_eq!(usual.severity("wrong-type", Error, Error), Some(Error));
    assert!(usual.options("secret-in-label").allow.is_match("A_KEY"));

    let lab = settings.levels(&["stack.yml", "lab/a/stack.yml"]);
    assert_eq!(lab.severity("key-ignored", Error, Error), Some(Error));
    assert_eq!(lab.severity("secret-in-label", Error, Error), Some(Hint));
}

#[test]
fn a_rule_runs_if_it_is_in_the_preset_or_has_a_level() {
    let pedantic = lookup("no-pids-limit").unwrap();
    let all = lookup("shell-as-first-process").unwrap();
    assert_eq!([pedantic.preset, all.preset], [Preset::Pedantic, Preset::All]);
    let run = |text: &str, preset, rule: &Rule| {
        let mut levels = parse(text).unwrap().levels(&["stack.yml"]);
        levels.preset = preset;
        !levels.disables(rule)
    };
    for (preset, expected) in [
        (Preset::Default, [false, false]),
        (Preset::Pedantic, [true, false]),
        (Preset::All, [true; 2]),
    ] {
        assert_eq!([run("", preset, pedantic), run("", preset, all)], expected, "{preset:?}");
    }
    assert!(run("rules = { no-pids-limit = \"info\" }", Preset::Default, pedantic));
    assert!(!run("rules = { no-pids-limit = \"off\" }", Preset::All, pedantic));
    assert!(!run("rules = { no-pids-limit = { allow = [\"a\"] } }", Preset::Default, pedantic));
}

#[test]
fn a_level_does_not_raise_a_downgraded_finding() {
    let settings = parse("rules = { config-too-large = \"error\" }").unwrap();
    let levels = settings.levels(&["stack.yml"]);
    assert_eq!(levels.severity("config-too-large", Error, Warning), Some(Warning));
}

#[test]
fn errors_include_their_location() {
    let cases = [
        ("fail_on = \"error\"", "1 \"fail_on\": unknown key `fail_on` (did you mean `fail-on`?)"),
        (
            "[rules]\nunknown-kay = \"off\"",
            "2 \"unknown-kay\": unknown rule `unknown-kay` (did you mean `unknown-key`?)",
        ),
        (
            "rules.unknown-key = \"warn\"",
            "1 \"\\\"warn\\\"\": `warn` is not a valid value (use one of off, hint, info, warning, \
             error)",
        ),
        (
            "rules.unknown-key = \"erorr\"",
            "1 \"\\\"erorr\\\"\": `erorr` is not a valid value (did you mean `error`?)",
        ),
        (
            "preset = \"pedant\"",
            "1 \"\\\"pedant\\\"\": `pedant` is not a valid value (did you mean `pedantic`?)",
        ),
        ("nodes = 3", "1 \"3\": this must be a string in quotes, not an integer ()"),
        ("[[stacks]]\nname = \"a\"", "1 \"[[stacks]]\": the stack has no `files` ()"),
        (
            "[[overrides]]\nfiles = [\"a[\"]",
            "2 \"\\\"a[\\\"\": `a[` is not a valid pattern: unclosed character class; missing ']' \
             ()",
        ),
    ];
    for (text, expected) in cases {
        assert_eq!(parse(text).unwrap_err(), [expected], "{text}");
    }
}

#[test]
fn invalid_toml_gives_one_error() {
    assert_eq!(parse("[rules\nunknown-kay = 1\n= 2").unwrap_err().len(), 1);
}

#[test]
fn the_schema_and_the_reader_accept_the_same_files() {
    let schema = read(&root().join("schemas/settings.schema.json"));
    let schema: Value = serde_json::from_str(&schema).unwrap();
    let validator = jsonschema::validator_for(&schema).unwrap();
    let policy = "policies = [{ id = \"own\", schema = \"own.json\" }]";
    let cases = [
        FULL,
        "",
        "fail-on = \"never\"",
        "fial-on = \"error\"",
        "nodes = 3",
        "preset = \"all\"",
        "preset = \"most\"",
        "rules = { unknown-key = \"off\" }",
        "rules = { unknown-kay = \"off\" }",
        "rules = { unknown-key = \"loud\" }",
        "rules = { unknown-key = { level = \"off\", allow = [\"x\"] } }",
        "rules = { unknown-key = { lvl = \"off\" } }",
        "stacks = [{ name = \"a\", files = [\"b\"] }]",
        "stacks = [{ name = \"a\" }]",
        "stacks = [{ files = [\"b\"] }]",
        "stacks = [{ name = \"a\", files = [\"b\"], env-file = [] }]",
        "plan = { survive = [\"any-node\"] }",
        "plan = { min-available = { a = -1 } }",
        "overrides = [{ files = [\"a/**\"] }]",
        "overrides = [{ rules = {} }]",
        "object-names = \"{stack}-{name}-{md5}\"",
        "object-names = \"{stack}_{name}\"",
        "object-names = \"{stack}_{sha256}\"",
        "docker = 28",
        "docker = \"27\"",
        "deployed-with = \"komodo\"",
        "deployed-with = \"komodor\"",
        "overrides = [{ files = [], rules = { own = \"off\" } }]",
        "policies = []\nrules = { own = \"off\" }",
        &format!("{policy}\nrules = {{ own = \"off\", unknown-key = \"hint\" }}"),
        &format!("{policy}\nrules = {{ own = {{ level = \"hint\" }} }}"),
        &format!("{policy}\nrules = {{ own = \"loud\" }}"),
        &format!("{policy}\nrules = {{ Own_Rule = \"off\" }}"),
        &format!("{policy}\noverrides = [{{ files = [], rules = {{ own = \"off\" }} }}]"),
    ];
    for text in cases {
        let instance: Value = toml::from_str(text).unwrap();
        assert_eq!(validator.is_valid(&instance), parse(text).is_ok(), "{text}");
    }
}

/// Renaming a rule must not break the settings files of earlier releases.
#[test]
fn former_rule_ids_are_accepted() {
    let text = "[rules]\ncommand-comment = \"off\"\nno-replicas = \"error\"\n";
    let levels = parse(text).unwrap().levels(&["stack.yml"]);
    assert_eq!(levels.severity("command-in-one-word", Warning, Warning), None);
}

#[test]
fn the_baseline_of_the_settings_applies_in_every_directory() {
    let stack =
        "services:\n  web:\n    image: nginx:1.27\n    environment: {DB_PASSWORD: k7Vq9tLm2Xw4}\n";
    let settings = "baseline = \"base.json\"\n";
    let folder =
        crate::support::repository(&[("swarm-plan.toml", settings), ("shop/stack.yml", stack)]);
    assert!(folder.run("check shop/stack.yml").err.contains("cannot read base.json"));

    // The shell empties the file before the command that writes it runs.
    folder.write("base.json", "");
    let report = folder.run("check shop/stack.yml --format json");
    assert_eq!(report.code, 1);
    folder.write("base.json", report.out);
    assert_eq!(folder.run("check shop/stack.yml").code, 0);
    let mut below = std::process::Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    let below = below.args(["check", "stack.yml"]).current_dir(folder.path().join("shop"));
    assert!(below.output().unwrap().status.success());

    folder.write("shop/stack.yml", stack.replace('}', ", API_TOKEN: r8Zp2Lk6Wq9Tn4Bx}"));
    assert_eq!(folder.run("check shop/stack.yml").code, 1);
}

#[test]
fn a_url_in_place_of_a_path_does_not_show_its_password() {
    let settings = "nodes = \"https://ops:Zq8pw77x@example.org/nodes.yml\"\n";
    let folder = crate::support::Repository::with(&[
        ("swarm-plan.toml", settings),
        ("stack.yml", "services: {}\n"),
    ]);
    let output = folder.run("check stack.yml");
    assert!(
        output.err.contains("ops:***@example.org") && !output.err.contains("Zq8"),
        "{output:?}"
    );
}
