//! Text from a file never becomes a workflow command.

use serde_json::Value;

use super::{NODES, STACK, both, committed};

#[test]
fn no_line_starts_a_workflow_command() {
    let repository = committed();
    repository.write("nodes.yml", NODES);
    for line in [
        r#""a\n::error::forged\n": 1"#,
        r#"networks: ["a\n  ::add-mask::forged\n"]"#,
        r#"hostname: "${UNSET:?a ::warning file=a::forged ##[error]forged}""#,
        r###"user: "##[error]forged ##vso[task.complete]""###,
        "container_name: a\n    command: |\n      ::error::forged",
    ] {
        repository.write("stack.yml", format!("{STACK}    {line}\n"));
        for command in ["check", "check --diff --unsafe-fixes", "diff --git HEAD", "plan", "ports"]
        {
            let text = both(&repository.run(command));
            let starts_command = text.lines().any(|it| it.trim_start().starts_with("::"));
            assert!(
                !starts_command && !text.contains("##[") && !text.contains("##vso["),
                "{command}\n{text}"
            );
        }
    }
}

#[test]
fn a_file_name_does_not_start_a_workflow_command() {
    let repository = committed();
    repository.write("::error::stack.yml", format!("{STACK}    imaeg: x\n"));
    let out = repository.run("check --format short ::error::stack.yml").out;
    assert!(out.starts_with(r"\u{3a}:error::stack.yml:"), "{out}");
    let out = repository.run("check --format github ::error::stack.yml").out;
    assert!(out.starts_with("::error file=%3A%3Aerror%3A%3Astack.yml,"), "{out}");
}

#[test]
fn json_keeps_the_value_of_an_escaped_command() {
    let repository = committed();
    repository.write("stack.yml", format!("{STACK}    \"##[error]\": x\n"));
    let out = repository.run("check --format json").out;
    assert!(!out.contains("##["), "{out}");
    assert!(serde_json::from_str::<Value>(&out).unwrap().to_string().contains("`##[error]`"));
}
