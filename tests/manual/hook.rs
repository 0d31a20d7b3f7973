//! The command of the pre-commit hook.

use crate::manual::examples::run;

#[test]
fn a_commit_that_only_deletes_a_file_of_a_stack_is_checked() {
    for file in ["site.conf", "key.txt", "app.env"] {
        let directory = tempfile::tempdir().unwrap();
        let run = |command: &str| run(command, directory.path(), "");
        let stack = "services:\n  web: {image: 'nginx:1.27', configs: [site], secrets: [key], env_file: app.env}\n\
                     configs: {site: {file: site.conf}}\nsecrets: {key: {file: key.txt}}\n";
        std::fs::write(directory.path().join("stack.yml"), stack).unwrap();
        let setup = "echo A=1 | tee site.conf key.txt app.env other.txt && git init -q && git add . \
                     && git commit -q -m first";
        assert!(run(setup).status.success());

        let unrelated = run("git rm -q other.txt && swarm-plan check --changed");
        assert_eq!(unrelated.status.code(), Some(0), "{unrelated:?}");
        let deleted = run(&format!("git rm -q {file} && swarm-plan check --changed"));
        assert_eq!(deleted.status.code(), Some(1), "{deleted:?}");
        assert!(String::from_utf8_lossy(&deleted.stdout).contains(file), "{deleted:?}");
    }
}
