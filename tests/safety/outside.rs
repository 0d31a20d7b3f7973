//! Files outside the repository are read, but not quoted or changed.

use crate::support::Sweep;

use super::{NODES, Repository, STACK, both, committed};

const COMMANDS: [&str; 7] = [
    "check --show all",
    "check --format json",
    "check --format markdown",
    "check --diff --unsafe-fixes",
    "diff --git HEAD -v",
    "diff --git HEAD --format json",
    "plan -v",
];

/// Returns a repository with files around it that all contain `canary`.
fn repository() -> Repository {
    let repository = committed();
    repository.write("nodes.yml", NODES);
    repository.commit();
    for (name, text) in [
        ("../outside.env", "PLAIN=CANARY\nCANARYNAME=1\nPIN=4821\n"),
        ("../broken.env", "CANARY and more\n"),
        ("../outside.txt", "CANARY\n"),
        ("../outside.json", r#"{"auths": {"canary": {"auth": "CANARY"}}}"#),
        ("../outside.ini", "[canary]\npassword = CANARY-x81Kq0\n"),
        (
            "../outside.yml",
            "services:\n  canary: {image: canary/canary, deploy: {replicas: \"2\"}}\n",
        ),
        ("../inventory.yml", "nodes:\n  canary: {role: manager}\n"),
        (".git/credentials", "HEADER=CANARY\n"),
    ] {
        repository.write(name, text);
    }
    repository
}

#[test]
fn outside_content_is_never_printed() {
    let service = |line: &str| format!("echo '    {line}' >> stack.yml");
    let settings = |text: &str| format!("printf '{text}' > swarm-plan.toml");
    let stack = |keys: &str| settings(&format!("[[stacks]]\\nname = \"shop\"\\n{keys}"));
    for change in Sweep::one_in(3).of([
        service("env_file: ../outside.env"),
        service("env_file: ../broken.env"),
        service("env_file: .git/credentials"),
        format!("ln -s ../outside.env app.env; {}", service("env_file: app.env")),
        format!("ln -s .. up; {}", service("env_file: up/outside.env")),
        format!(
            "{}; echo 'configs: {{a: {{file: ../outside.ini}}}}' >> stack.yml",
            service("configs: [a]")
        ),
        settings("nodes = \"../outside.json\""),
        settings("nodes = \"../inventory.yml\""),
        stack("files = [\"../outside.txt\"]"),
        stack("files = [\"../outside.yml\"]"),
        format!(
            "{}; {}",
            service("hostname: x${PLAIN}x"),
            stack("files = [\"stack.yml\"]\\nenv-files = [\"../outside.env\"]")
        ),
        "ln -s ../outside.txt swarm-plan.toml".to_owned(),
        "ln -sf ../inventory.yml nodes.yml".to_owned(),
    ]) {
        let repository = repository();
        repository.shell(&change);
        let mut all = String::new();
        for command in COMMANDS {
            let text = both(&repository.run(command)).to_lowercase();
            assert!(
                !text.contains("canary") && !text.contains("\"4821\""),
                "{change}: {command}\n{text}"
            );
            all += &text;
        }
        // The finding about an invalid line gives only its number, so it has nothing to mask.
        let proof = if change.contains("broken.env") { "line 1 of `../broken.env`" } else { "***" };
        assert!(all.contains(proof), "the file was not read: {change}");
    }
}

#[test]
fn outside_files_still_count() {
    let repository = repository();
    repository.write("stack.yml", format!("{STACK}    env_file: ../outside.env\n"));
    let said = repository.run("diff --git HEAD");
    assert!(said.out.contains("web will restart"), "{said:?}");
    assert!(said.err.contains("outside.env") && said.err.contains("--show-secrets"), "{said:?}");
    assert!(repository.run("diff --git HEAD --show-secrets").out.contains("CANARY"));
}

#[test]
fn files_on_the_command_line_are_quoted_and_fixed() {
    let repository = repository();
    assert!(repository.run("plan -n ../inventory.yml").out.contains("canary"));
    assert!(repository.run("check ../outside.yml").out.contains("canary"));
    repository.run("check --fix --unsafe-fixes ../outside.yml");
    assert!(repository.read("../outside.yml").contains("replicas: 2"));
}

#[test]
fn naming_one_outside_file_does_not_reveal_its_neighbors() {
    let repository = repository();
    repository.write("../nodes.yml", NODES);
    repository.write("stack.yml", format!("{STACK}    env_file: ../outside.env\n"));
    let text = both(&repository.run("diff --git HEAD -n ../nodes.yml"));
    assert!(text.contains("restart") && !text.contains("CANARY"), "{text}");
}

#[test]
fn fixes_do_not_reach_outside() {
    let repository = repository();
    let before = repository.read("../outside.yml");
    repository.write("swarm-plan.toml", "[[stacks]]\nname = \"a\"\nfiles = [\"../outside.yml\"]\n");
    repository.shell("ln -s ../outside.yml link.yml");
    for arguments in ["", "link.yml"] {
        let said = repository.run(&format!("check --fix --unsafe-fixes {arguments}"));
        assert!(said.code == 2 && said.err.contains("outside the repository"), "{said:?}");
        assert_eq!(repository.read("../outside.yml"), before);
    }
}
