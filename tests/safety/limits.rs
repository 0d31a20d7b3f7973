//! Input above a limit is refused within 1 GiB of memory.

use serde_json::{Map, Value, json};

use super::{Repository, STACK, both, committed};

fn check(repository: &Repository) -> String {
    // Only Linux can limit the address space.
    let limit = if cfg!(target_os = "linux") { "ulimit -v 1048576;" } else { "" };
    let said = repository.shell(&format!("{limit} exec swarm-plan check stack.yml"));
    assert_ne!(said.code, 0, "{said:?}");
    both(&said)
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_a_huge_file_gets_one_error() {
    let repository = committed();
    // Only the last limit is Docker's. Beyond ours, the file is an unreadable input.
    for (rest, message, is_rejected) in [
        (format!("x-a: [{}]", "1,".repeat(11_000_000)), "more than a million", false),
        ("#\n".repeat(1_100_000), "more than a million", false),
        (format!("    imaeg: a\nx-a: {}", "[".repeat(5 << 20)), "max depth", true),
    ] {
        repository.write("stack.yml", format!("{STACK}{rest}"));
        let said = check(&repository);
        assert!(said.contains(message), "{said}");
        assert_eq!(said.contains("1 error in"), is_rejected, "{said}");
        assert_eq!(said.contains("reject"), is_rejected, "{said}");
    }
}

#[test]
fn a_policy_has_a_limit_of_work() {
    let repository = committed();
    repository.write("swarm-plan.toml", "[[policies]]\nid = \"own\"\nschema = \"own.json\"\n");
    let twice = |at: usize| json!({ "allOf": vec![json!({ "$ref": format!("#/$defs/{at}") }); 2] });
    let mut doubling: Map<String, Value> =
        (0..40).map(|at| (at.to_string(), twice(at + 1))).collect();
    doubling.insert("40".to_owned(), json!({ "required": ["user"] }));
    let recursive = json!({ "allOf": vec![json!({ "$ref": "#" }); 1000] });
    for (schema, message) in [
        (json!({ "$ref": "#/$defs/0", "$defs": doubling }), "too large"),
        (json!({ "additionalProperties": recursive }), "too many steps"),
        (json!({ "$ref": "#" }), "too many steps"),
    ] {
        repository.write("own.json", schema.to_string());
        let said = check(&repository);
        assert!(said.contains(message), "{said}");
    }
}

#[test]
fn an_env_file_has_a_limit_of_lines() {
    let repository = committed();
    repository.write("stack.yml", format!("{STACK}    env_file: web.env\n"));
    repository.write("web.env", "A=1\n".repeat(100_001));
    let said = check(&repository);
    assert!(said.contains("`web.env`") && said.contains("too large"), "{said}");
}

#[test]
fn a_large_stack_file_is_found() {
    let repository = committed();
    repository.write("stack.yml", format!("{STACK}    imaeg: a\n#{}", "x".repeat(2 << 20)));
    assert!(both(&repository.shell("swarm-plan check")).contains("unknown key `imaeg`"));
}

#[test]
fn the_settings_have_a_limit_of_size() {
    let repository = committed();
    repository.write("swarm-plan.toml", format!("given = [{}]", "1,".repeat(3 << 20)));
    assert!(check(&repository).contains("larger than the 4 MiB"));
}
