//! Commands on one large stack or in one large repository, as processes.
//! `commands.py` measures them on many stacks.

use std::fmt::Write;
use std::fs;
use std::process::Command;

use divan::Bencher;
use tempfile::TempDir;

use crate::mode::sized;

/// Each service calls the one before it, so that the first affects all others.
#[divan::bench(args = sized(vec![200_usize, 1000], vec![5]), sample_count = 5, sample_size = 1)]
fn page_of_services_that_call_each_other(bencher: Bencher, services: usize) {
    let (directory, mut text) = (tempfile::tempdir().unwrap(), "services:\n".to_owned());
    for at in 0..services {
        writeln!(text, "  s{at}:\n    image: example/app:1").unwrap();
        writeln!(text, "    environment: {{API_URL: 'http://s{}:80'}}", at.saturating_sub(1))
            .unwrap();
    }
    fs::write(directory.path().join("stack.yml"), text).unwrap();
    bencher.bench(|| {
        let mut plan = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        plan.args(["plan", "stack.yml", "--format", "html"]).current_dir(&directory);
        assert!(plan.output().unwrap().status.success());
    });
}

/// A stack whose services each mount a file that a config can replace, so that each has a finding with a fix.
fn stack_with_mounted_files(count: usize) -> TempDir {
    let directory = tempfile::tempdir().unwrap();
    let mut text = "services:\n".to_owned();
    for index in 0..count {
        fs::write(directory.path().join(format!("app{index}.conf")), "level = 1\n").unwrap();
        writeln!(text, "  app{index}:\n    image: example/app:1\n    volumes:").unwrap();
        writeln!(text, "      - ./app{index}.conf:/etc/app{index}.conf:ro").unwrap();
    }
    fs::write(directory.path().join("stack.yml"), text).unwrap();
    fs::write(directory.path().join("nodes.yml"), "nodes:\n  m1: {role: manager}\n  w1: {}\n")
        .unwrap();
    fs::write(directory.path().join("deploy.sh"), "docker stack deploy -c stack.yml shop\n")
        .unwrap();

    // Only a file that Git has can become a config.
    let commit = "git init -q && git add . && git -c user.name=a -c user.email=a@example.org commit -qm first";
    assert!(
        Command::new("sh").args(["-c", commit]).current_dir(&directory).status().unwrap().success()
    );
    directory
}

#[divan::bench(args = [100, 1000], sample_count = 3, sample_size = 1)]
fn fix_mounted_files(bencher: Bencher, count: usize) {
    let count = sized(count, 3);
    let directory = stack_with_mounted_files(count);
    bencher.bench(|| {
        let mut check = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        check.args(["check", "--fix", "--unsafe-fixes", "--diff"]).current_dir(directory.path());
        let patch = String::from_utf8(check.output().unwrap().stdout).unwrap();
        assert_eq!(patch.matches("+    configs:").count(), count, "{patch}");
    });
}

/// Two stacks share a file whose services each have a password, so that every fix is withheld.
#[divan::bench(args = [5, 50, 500], sample_count = 3, sample_size = 1)]
fn withhold_fixes(bencher: Bencher, count: usize) {
    let count = sized(count, 3);
    let directory = tempfile::tempdir().unwrap();
    let mut text = "services:\n".to_owned();
    for index in 0..count {
        writeln!(text, "  db{index}:\n    image: postgres:17\n    environment:").unwrap();
        writeln!(text, "      POSTGRES_PASSWORD: Hq4-zLm82TxB{index}").unwrap();
    }
    fs::write(directory.path().join("stack.yml"), text).unwrap();
    let script = "docker stack deploy -c stack.yml live\ndocker stack deploy -c stack.yml trial\n";
    fs::write(directory.path().join("deploy.sh"), script).unwrap();

    bencher.bench(|| {
        let mut check = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        check.args(["check", "--fix", "--unsafe-fixes", "--format", "json"]);
        let output = check.current_dir(directory.path()).output().unwrap();
        let report = String::from_utf8(output.stdout).unwrap();
        assert_eq!(report.matches("would get the secret").count(), count, "{report}");
    });
}

/// A snapshot with a scaled service, in this repository with its thousands of scripts and its long history.
#[divan::bench(sample_count = 5, sample_size = 1)]
fn snapshot_in_this_repository() {
    let words =
        "diff -s shop -c fixtures/engine/stack.yml --snapshot fixtures/engine/snapshot.json";
    let mut diff = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    diff.args(words.split(' ')).current_dir(env!("CARGO_MANIFEST_DIR"));
    assert!(matches!(diff.output().unwrap().status.code(), Some(0 | 1)));
}
