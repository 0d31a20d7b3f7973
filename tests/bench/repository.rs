//! `plan` for a whole repository: 50 stacks of 4 services on 100 nodes, as a process.

use std::fmt::Write;
use std::fs;
use std::process::Command;

use divan::Bencher;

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
