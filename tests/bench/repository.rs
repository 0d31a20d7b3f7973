//! Commands on whole repositories, as processes.

use std::fmt::Write;
use std::fs;
use std::process::Command;

use divan::Bencher;
use tempfile::TempDir;

#[divan::bench(sample_count = 5, sample_size = 1)]
fn plan_50_stacks_on_100_nodes(bencher: Bencher) {
    let directory = tempfile::tempdir().unwrap();
    let (mut nodes, mut script) = ("nodes:\n".to_owned(), String::new());
    for node in 0..100 {
        let role = if node < 3 { "manager" } else { "worker" };
        writeln!(nodes, "  n{node}: {{role: {role}, cpus: 8, memory: 32GiB}}").unwrap();
    }
    for stack in 0..50 {
        let mut text = "services:\n".to_owned();
        for service in 0..4 {
            writeln!(text, "  s{service}:\n    image: example/app-{stack}-{service}:1").unwrap();
            text += "    deploy: {replicas: 3, resources: {reservations: {memory: 512M}}}\n";
        }
        fs::write(directory.path().join(format!("stack{stack}.yml")), text).unwrap();
        writeln!(script, "docker stack deploy -c stack{stack}.yml stack{stack}").unwrap();
    }
    fs::write(directory.path().join("nodes.yml"), nodes).unwrap();
    fs::write(directory.path().join("deploy.sh"), script).unwrap();
    bencher.bench(|| {
        let mut plan = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        let output = plan.arg("plan").current_dir(directory.path()).output().unwrap();
        assert!(String::from_utf8_lossy(&output.stdout).contains("all 600 tasks can run"));
    });
}

/// Commits stacks of 4 services that one script deploys, and then edits the first.
fn repository_with_one_edit(stacks: usize) -> TempDir {
    let directory = tempfile::tempdir().unwrap();
    let write = |stack: usize, tag: &str| {
        let mut text = "services:\n".to_owned();
        for service in 0..4 {
            writeln!(text, "  s{service}:\n    image: example/app-{stack}-{service}:{tag}")
                .unwrap();
            writeln!(text, "    ports: ['{}:80']", 10_000 + 4 * stack + service).unwrap();
            text += "    deploy: {replicas: 2, resources: {limits: {memory: 512M}}}\n";
        }
        fs::create_dir_all(directory.path().join(format!("stack{stack}"))).unwrap();
        fs::write(directory.path().join(format!("stack{stack}/stack.yml")), text).unwrap();
    };
    (0..stacks).for_each(|it| write(it, "1.0"));
    let script =
        "for name in stack*; do docker stack deploy -c \"$name/stack.yml\" \"$name\"; done\n";
    fs::write(directory.path().join("deploy.sh"), script).unwrap();
    let commit = "git init -q && git add . && git -c user.name=a -c user.email=a@example.org commit -qm first";
    assert!(
        Command::new("sh").args(["-c", commit]).current_dir(&directory).status().unwrap().success()
    );
    write(0, "1.1");
    directory
}

fn bench_command(bencher: Bencher, directory: &TempDir, words: &str) {
    bencher.bench(|| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        assert!(
            command
                .args(words.split(' '))
                .current_dir(directory)
                .output()
                .unwrap()
                .status
                .success()
        );
    });
}

#[divan::bench(args = ["check", "diff --git HEAD"], sample_count = 5, sample_size = 1)]
fn one_edit_among_1000_stacks(bencher: Bencher, words: &str) {
    bench_command(bencher, &repository_with_one_edit(1000), words);
}

#[divan::bench(sample_count = 5, sample_size = 1)]
fn check_one_changed_file_among_100_stacks(bencher: Bencher) {
    bench_command(bencher, &repository_with_one_edit(100), "check --changed stack0/stack.yml");
}
