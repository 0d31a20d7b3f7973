//! The findings of a policy do not depend on a hidden value.

use crate::support::Sweep;

use super::{STACK, committed};

/// Returns a schema that applies `test` to every value and key of a service.
fn everywhere(test: &str) -> String {
    let below = r##"{"$ref": "#"}"##;
    format!(
        r#"{{"allOf": [{test}], "additionalProperties": {below}, "items": {below}, "propertyNames": {test}}}"#
    )
}

#[test]
fn a_policy_cannot_tell_hidden_values_apart() {
    let repository = committed();
    repository.write("swarm-plan.toml", "[[policies]]\nid = \"own\"\nschema = \"own.json\"\n");
    repository.write("inside.env", "API_TOKEN\n");
    let schemas = [
        everywhere(r#"{"pattern": "^[^q]*$"}"#),
        everywhere(r#"{"maxItems": 1}"#),
        format!(
            r#"{{"if": {}, "then": {{"required": ["init"]}}}}"#,
            everywhere(r#"{"pattern": "^[^q]*$"}"#)
        )
        .replace(r##""#""##, r##""#/if""##),
    ];
    let lines = [
        "user: ${API_TOKEN}",
        "command: serve ${API_TOKEN}",
        "command: ['${API_TOKEN}']",
        "environment: [API_TOKEN]",
        "environment: ['A=${API_TOKEN}']",
        "environment: ['${API_TOKEN}=a']",
        "labels: ['${API_TOKEN}=a']",
        "labels: ['a=${API_TOKEN}']",
        "volumes: ['/srv/${API_TOKEN}:/srv']",
        "env_file: inside.env",
        "env_file: ../outside.env",
    ];
    for (round, line) in lines.iter().enumerate() {
        repository.write("stack.yml", format!("{STACK}    {line}\n"));
        for schema in Sweep::one_in(3).in_round(round, &schemas) {
            repository.write("own.json", schema);
            let [one, other] = ["qbcdf ghjk", "zbcdfxghjk"].map(|value| {
                repository.write("../outside.env", format!("A={value}\n{}=a\n", &value[..5]));
                let check = "swarm-plan check stack.yml --select own --format short";
                repository.shell(&format!("API_TOKEN='{value}' {check}"))
            });
            assert!(one.code < 2 && one.out == other.out, "{line}, {schema}: {one:?} {other:?}");
        }
    }
    repository.write("own.json", &schemas[0]);
    repository.write("stack.yml", format!("{STACK}    user: ${{NAME}}\n"));
    assert_eq!(repository.shell("NAME=qbcdf swarm-plan check stack.yml --select own").code, 1);
}
