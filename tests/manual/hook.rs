//! The command of the pre-commit hook.

use crate::manual::examples::run;

#[test]
fn a_commit_that_only_deletes_a_config_file_is_checked() {
    let directory = tempfile::tempdir().unwrap();
    let run = |command: &str| run(command, directory.path(), "");
    let stack = "services: {web: {image: 'nginx:1.27', configs: [site]}}\n\
                 configs: {site: {file: site.conf}}\n";
    std::fs::write(directory.path().join("stack.yml"), stack).unwrap();
    let setup = "echo a > site.conf && echo b > other.txt && git init -q && git add . \
                 && git commit -q -m first";
    assert!(run(setup).status.success());

    let unrelated = run("git rm -q other.txt && swarm-plan check --changed");
    assert_eq!(unrelated.status.code(), Some(0), "{unrelated:?}");
    let deleted = run("git rm -q site.conf && swarm-plan check --changed");
    assert_eq!(deleted.status.code(), Some(1), "{deleted:?}");
    assert!(String::from_utf8_lossy(&deleted.stdout).contains("site.conf"), "{deleted:?}");
}
