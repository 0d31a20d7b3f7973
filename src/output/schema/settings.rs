//! The types that generate `schemas/settings.schema.json`. Only tests compile this module.
//!
//! The reader walks the TOML itself, to report every mistake with its location, so these types only
//! describe the file. A test checks that they have the keys that the reader accepts. Editors show
//! the doc comments.

#![expect(dead_code, reason = "only the schemas of these types are used")]

use std::collections::{BTreeMap, BTreeSet};

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema, schema_for};
use serde_json::{Value, json};
use swarm_plan_core::source::SourceId;
use swarm_plan_core::value::client::DockerClient;
use swarm_plan_lint::analysis::settings;
use swarm_plan_lint::deploy_tools::Tool;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::rule::Preset;

const POLICY_ID: &str = "^[a-z][a-z0-9-]*$";

/// The settings of swarm-plan.
#[derive(JsonSchema)]
#[schemars(rename_all = "kebab-case", deny_unknown_fields, transform = restrict_rule_ids)]
pub(super) struct SettingsSchema {
    /// The lowest severity that makes the command fail (default: `error`).
    #[schemars(extend("enum" = Severity::ALL.map(Severity::word)))]
    fail_on: Option<String>,
    /// The set of rules: `default`, `pedantic` (also good practice that many stacks do not follow) or
    /// `all`.
    #[schemars(extend("enum" = Preset::ALL.map(Preset::word)))]
    preset: Option<String>,
    /// The path of the inventory, relative to the directory of this file. By default the nearest
    /// `nodes.yml`; an empty path turns that off.
    nodes: Option<String>,
    /// The version of the Docker CLI that deploys. The default is the version of the managers, or the
    /// newest.
    #[schemars(extend("enum" = docker_versions()))]
    docker: Option<Value>,
    /// The program that deploys the stacks. By default it is recognized from the repository.
    #[schemars(extend("enum" = tool_names()))]
    deployed_with: Option<String>,
    /// Treat unknown files, and variables that the deploy does not set, as absent; report what would
    /// then fail.
    strict: Option<bool>,
    /// Read the manifests and configs of images from their registries.
    images: Option<bool>,
    /// A report of `check --format json` whose findings are accepted, relative to the directory of
    /// this file.
    baseline: Option<String>,
    /// How your deploy tool names configs and secrets: `{stack}_{name}_{sha256}` for doco-cd,
    /// `{stack}-{name}-{md5}` for swarm-cd. A hash is the first 8 digits.
    #[schemars(extend("allOf" = [{ "pattern": r"\{name\}" }, { "pattern": r"\{(sha256|md5)\}" }]))]
    object_names: Option<String>,
    /// With `false`, the entries of `stacks` are all stacks, and no script or document is read.
    discover: Option<bool>,
    /// Text in stack files that is replaced before the deploy. `...` matches the shortest text within a
    /// line.
    #[schemars(inner(length(min = 1)))]
    placeholders: Option<Vec<String>>,
    /// Patterns for files that are always separate stacks.
    include: Option<Vec<String>>,
    /// Patterns for files that are never stacks.
    exclude: Option<Vec<String>>,
    /// Variables that get their values during the deploy.
    given: Option<Vec<String>>,
    rules: Option<RulesTable>,
    /// The stacks, with their files and flags.
    stacks: Option<Vec<StackTable>>,
    /// Requirements for a plan.
    plan: Option<PlanTable>,
    /// Your own rules. Each is a JSON Schema that every service must satisfy.
    policies: Option<Vec<PolicyTable>>,
    /// Different levels for some files. Later entries replace earlier ones.
    overrides: Option<Vec<OverrideTable>>,
}

/// The level of each rule.
#[derive(JsonSchema)]
struct RulesTable(#[schemars(schema_with = "rules_table")] ());

#[derive(JsonSchema)]
#[schemars(untagged)]
enum RuleValue {
    Level(Level),
    Table(RuleTable),
}

#[derive(JsonSchema)]
#[schemars(rename_all = "lowercase")]
enum Level {
    Off,
    Hint,
    Info,
    Warning,
    Error,
}

#[derive(JsonSchema)]
#[schemars(deny_unknown_fields)]
struct RuleTable {
    level: Option<Level>,
    /// Patterns for names that the rule allows.
    allow: Option<Vec<String>>,
    /// Names that the rule requires.
    require: Option<Vec<String>>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "kebab-case", deny_unknown_fields)]
struct StackTable {
    /// The name of the stack. `*` gives a stack for each file that a path such as `stacks/*.yml` matches.
    name: String,
    /// The paths of the stack files, relative to the directory of this file. Docker merges them in
    /// this order.
    #[schemars(length(min = 1))]
    files: Vec<String>,
    /// The program that deploys this stack.
    #[schemars(extend("enum" = tool_names()))]
    deployed_with: Option<String>,
    /// The program that changes the files before Docker reads them. It is never run. What Docker would
    /// refuse is then a warning, except for typos.
    #[schemars(length(min = 1))]
    rewritten_by: Option<String>,
    /// With `false`, unset variables, files that Git ignores and absolute paths are unknown instead of errors. `--strict`
    /// and a top-level `strict = true` override it.
    strict: Option<bool>,
    /// Files that are missing or empty until the deploy, relative to the directory of this file.
    given_files: Option<Vec<String>>,
    /// Files with values for variables that the shell does not set.
    env_files: Option<Vec<String>>,
    /// The values that the deploy exports. The shell and `env-files` win over them.
    variables: Option<BTreeMap<String, String>>,
    /// The inventory of the swarm that this stack is deployed to. Empty for none.
    nodes: Option<String>,
    /// Whether the deploy has `--prune`.
    prune: Option<bool>,
    /// The value of `--resolve-image` in the deploy.
    #[schemars(extend("enum" = ["always", "changed", "never"]))]
    resolve_image: Option<String>,
    /// Whether the deploy has `--with-registry-auth`.
    with_registry_auth: Option<bool>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "kebab-case", deny_unknown_fields)]
struct PlanTable {
    survive: Option<Vec<String>>,
    /// The minimum number of running tasks, by service.
    min_available: Option<BTreeMap<String, u64>>,
}

#[derive(JsonSchema)]
#[schemars(deny_unknown_fields)]
struct PolicyTable {
    /// The rule id of the findings, such as `memory-limit`.
    #[schemars(pattern(POLICY_ID))]
    id: String,
    /// The path of the JSON Schema, relative to the directory of this file.
    schema: String,
    /// The message of the findings.
    message: Option<String>,
    /// The severity of the findings. The default is `error`.
    level: Option<Level>,
}

#[derive(JsonSchema)]
#[schemars(deny_unknown_fields)]
struct OverrideTable {
    /// Patterns such as `lab/**`, relative to the directory of this file.
    files: Vec<String>,
    rules: Option<RulesTable>,
}

/// Returns the values of `deployed-with`.
pub(in crate::output) fn tool_names() -> Vec<&'static str> {
    Tool::ALL.iter().map(|it| it.name()).collect()
}

/// Returns the values of `docker`: each version as a string and as a number.
fn docker_versions() -> Vec<Value> {
    let names = DockerClient::VERSIONS.map(|it| json!(it.to_string()));
    let numbers = DockerClient::VERSIONS.map(Value::from);
    names.chain(numbers).chain([json!("20.10"), json!(20.10), json!("29.7"), json!(29.7)]).collect()
}

/// Returns the schema of `[rules]`, whose keys are the ids of rules and policies. The ids of renamed and removed rules
/// are still valid, but are marked as deprecated.
fn rules_table(generator: &mut SchemaGenerator) -> Schema {
    let current: Vec<_> = rules::BUILT_IN.iter().map(|it| it.id).collect();
    let mut former: Vec<_> = rules::BUILT_IN.iter().flat_map(|it| it.formerly).copied().collect();
    former.extend(rules::GONE);
    former.sort_unstable();
    let description = "The ID of a rule in an earlier release.";
    let former = json!({ "description": description, "deprecated": true, "enum": former });
    generator.definitions_mut().insert("former-rule".to_owned(), former);
    generator.definitions_mut().insert("rule".to_owned(), json!({ "enum": current }));

    let [current_ref, former_ref] = built_in_ids();
    json_schema!({
        "type": "object",
        "propertyNames": { "anyOf": [current_ref, former_ref, { "pattern": POLICY_ID }] },
        "additionalProperties": generator.subschema_for::<RuleValue>(),
    })
}

fn built_in_ids() -> [Value; 2] {
    [json!({ "$ref": "#/$defs/rule" }), json!({ "$ref": "#/$defs/former-rule" })]
}

/// Allows only the ids of built-in rules in a file without policies.
///
/// JSON Schema cannot compare a key with the ids under `[[policies]]`, so a file that has policies
/// can use any well-formed id.
fn restrict_rule_ids(file: &mut Schema) {
    let rules = json!({ "propertyNames": { "anyOf": built_in_ids() } });
    let overrides = json!({ "items": { "properties": { "rules": rules } } });
    let policies = json!({ "policies": { "minItems": 1 } });
    file.insert("if".to_owned(), json!({ "required": ["policies"], "properties": policies }));
    file.insert(
        "else".to_owned(),
        json!({ "properties": { "rules": rules, "overrides": overrides } }),
    );
}

#[test]
fn the_schema_has_the_keys_that_the_reader_accepts() {
    for (header, schema) in [
        ("", schema_for!(SettingsSchema)),
        ("[rules.unknown-key]", schema_for!(RuleTable)),
        ("[[stacks]]", schema_for!(StackTable)),
        ("[plan]", schema_for!(PlanTable)),
        ("[[policies]]", schema_for!(PolicyTable)),
        ("[[overrides]]", schema_for!(OverrideTable)),
    ] {
        // The error for an unknown key lists the known ones.
        let (_, mistakes) =
            settings::parse(SourceId::default(), &format!("{header}\nzzzzzz = 1\n"));
        let error = mistakes[0].help.as_ref().unwrap_or(&mistakes[0].message);
        let (_, keys) = error.split_once("one of ").expect("a list of keys");
        let accepted: BTreeSet<_> = keys.split(", ").map(|it| it.trim_matches('`')).collect();
        let properties = schema.get("properties").and_then(Value::as_object).expect("a table");
        assert_eq!(accepted, properties.keys().map(String::as_str).collect(), "{header}");
    }
}
