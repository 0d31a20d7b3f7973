//! Special files, failed writes, and questions to Git.

use std::fs;
use std::process::Stdio;

use super::{NODES, Repository, STACK, committed, committed_with};

fn names(repository: &Repository) -> Vec<String> {
    let entries = fs::read_dir(repository.file("")).unwrap();
    let mut names: Vec<_> =
        entries.map(|it| it.unwrap().file_name().into_string().unwrap()).collect();
    names.sort();
    names
}

#[test]
fn named_pipes_and_devices_never_block() {
    let repository = committed();
    let objects = "    env_file: absent.env\n    secrets: [key]\nsecrets: {key: {file: key.txt}}\n";
    repository.write("stack.yml", format!("{STACK}{objects}"));
    repository.write("key.txt", "x");
    repository.write("below/readme.txt", "x");
    repository.commit();
    let pipes = ".gitignore .ignore .gitattributes .git/info/exclude below/.gitignore ../.ignore .env \
                 nodes.yml deploy.sh Makefile";
    for create in ["mkfifo", "ln -s /dev/zero"] {
        repository.shell(&format!("for it in {pipes}; do rm -f $it; {create} $it; done"));
        for command in ["check", "check stack.yml", "diff --git HEAD", "unused"] {
            let said = repository.shell(&format!("ulimit -t 60; exec swarm-plan {command}"));
            assert!(said.code <= 2, "{create}, {command}: {said:?}");
        }
    }
}

#[test]
fn ignore_files_apply_as_in_git() {
    let repository = committed();
    for name in ["a/stack.yml", "b/stack.yml", "b/c/stack.yml", "d/stack.yml", "e/stack.yml"] {
        repository.write(name, STACK);
    }
    repository.write("../.gitignore", "*\n");
    repository.write(".gitignore", "\u{feff}/a\r\nb/**/*.yml\r\n");
    repository.write("b/c/.gitignore", "!stack.yml\n");
    repository.write(".git/info/exclude", "d/\n");
    repository.write(".ignore", "e\n");
    let (files, _) = swarm_plan::testing::walk_files(&repository.file(""));
    let stacks: Vec<_> = files.iter().filter(|it| it.ends_with("stack.yml")).collect();
    assert_eq!(stacks, ["b/c/stack.yml", "stack.yml"]);
}

#[test]
fn a_failed_write_leaves_nothing_behind() {
    let repository = committed();
    let broken = STACK.replace("2}", "\"2\"}");
    for command in
        ["init", "check --fix --unsafe-fixes", "diff --git HEAD -c stack.yml -o changes.json"]
    {
        repository.write("stack.yml", if command.starts_with("check") { &broken } else { STACK });
        let before = repository.read("stack.yml");
        let said = repository.shell(&format!("ulimit -f 0; exec swarm-plan {command}"));
        assert!(said.code == 2 && said.err.contains("too large"), "{command}: {said:?}");
        assert_eq!(names(&repository), [".git", "stack.yml"], "{command}");
        assert_eq!(repository.read("stack.yml"), before);
    }
    assert_eq!(repository.run("init").code, 0);
    assert!(repository.read("swarm-plan.toml").contains("[[stacks]]"));
}

#[test]
fn an_interrupted_fix_leaves_no_temporary_file() {
    let repository = committed();
    let broken = STACK.replace("2}", "\"2\"}");
    let stacks: Vec<_> = (0..200).map(|it| format!("stack-{it}.yml")).collect();
    for name in &stacks {
        repository.write(name, &broken);
    }
    let before = names(&repository);
    let mut command = repository.command("exec swarm-plan check --fix --unsafe-fixes stack-*.yml");
    let mut child = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap();
    // Interrupts as soon as a temporary file exists.
    let script = format!("read go; kill -INT {}", child.id());
    let mut killer =
        repository.command(&script).stdin(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    while names(&repository) == before && child.try_wait().unwrap().is_none() {}
    if child.try_wait().unwrap().is_some() {
        killer.kill().unwrap();
    }
    killer.wait().unwrap();
    child.wait().unwrap();
    assert_eq!(names(&repository), before);
    assert!(stacks.iter().all(|it| [STACK, &broken].contains(&repository.read(it).as_str())));
}

#[test]
fn tracked_secrets_are_found_in_every_kind_of_repository() {
    for (options, setup) in [
        ("", ""),
        ("--object-format=sha256", ""),
        ("", "git update-index --split-index"),
        ("", "git update-index --index-version 4"),
        ("--separate-git-dir ../git", ""),
    ] {
        let repository = committed_with(options);
        let secret = "    secrets: [key]\nsecrets: {key: {file: keys/größe.txt}}\n";
        repository.write("stack.yml", format!("{STACK}{secret}"));
        repository.write("keys/größe.txt", "Kx9-vTq27LmW");
        let is_reported = || repository.run("check").out.contains("secret-file-tracked");
        assert!(!is_reported(), "{options} {setup}");
        repository.commit();
        repository.shell(setup);
        assert!(is_reported(), "{options} {setup}");
    }
}

#[test]
fn a_preview_shows_only_the_lines_that_a_fix_changes() {
    let repository = committed();
    for (line, fix) in [("container_name: web", "-    container_name: web"), ("tty: \"true\"", "")]
    {
        let rest = "    secrets: [pg_password]\nsecrets:\n  pg_password: {external: true}\n";
        let mistake = if fix.is_empty() { STACK.replace("2}", "\"2\"}") } else { STACK.to_owned() };
        repository.write("stack.yml", format!("{mistake}    {line}\n{rest}"));
        let out = repository.run("check --diff --unsafe-fixes --show info stack.yml").out;
        let mut changed = out.lines().skip(2).filter(|it| it.starts_with(['-', '+'])).peekable();
        assert!(changed.peek().is_some() && out.contains(fix), "{out}");
        assert!(changed.all(|it| !it.contains("secrets")), "{out}");
    }
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_millions_of_replicas_are_refused_by_name() {
    let repository = committed();
    repository.write("nodes.yml", NODES);
    for replicas in ["4000000", "9223372036854775807"] {
        repository.write("stack.yml", STACK.replace("2}", &format!("{replicas}}}")));
        for command in ["plan", "diff --git HEAD -n nodes.yml"] {
            let said = repository.run(command);
            assert!(said.code == 2 && said.err.contains("`work_web`"), "{command}: {said:?}");
        }
    }
}
