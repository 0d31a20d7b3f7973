//! Checks that `swarm-plan watch` gives the reason why a deploy failed on a real swarm.

use std::process::Command;

use crate::swarm::docker::Swarm;
use crate::swarm::live::proxy;

const STACKS: [(&str, &str, &[&str]); 5] = [
    (
        "crash",
        r#"environment: {DB_PASSWORD: winter sunshine}
    command: [sh, -c, 'echo "login with $$DB_PASSWORD"; sleep 1; echo "no table users" >&2; exit 3']"#,
        &["| login with *** | no table users", "To finish", "exit code 3"],
    ),
    (
        "slow",
        r"command: [sh, -c, 'sleep 40; echo true > /ready; sleep 600']
    healthcheck: {test: [CMD, sh, /ready], interval: 1s, retries: 2}",
        &["never passed its health check", "`healthcheck.start_period: 1m`"],
    ),
    (
        "tired",
        r"command: [sh, -c, 'echo true > /ready; sleep 15; echo false > /ready; sleep 600']
    healthcheck: {test: [CMD, sh, /ready], interval: 1s, retries: 1}",
        &["It was healthy at first"],
    ),
    (
        "same",
        "volumes: [{type: tmpfs, target: /file}]\n    configs: [file]",
        &[
            "not a directory",
            "a directory on one side",
            "Next: docker -H tcp://",
            "service ps --no-trunc",
        ],
    ),
    (
        "above",
        "volumes: [{type: tmpfs, target: /file/below}]\n    configs: [file]",
        &["not a directory", "Next: docker -H tcp://", "service ps --no-trunc"],
    ),
];

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn watch_says_why_a_deploy_failed() {
    let swarm = Swarm::of_the_lab();
    let docker = format!("unix://{}", swarm.socket("n1").display());
    let (proxied, requests) = proxy(swarm.socket("n1"));
    let watch = |name: &str, lines: &str| {
        let folder = tempfile::tempdir().unwrap();
        let stack = format!(
            "services:\n  web:\n    image: lab/busybox:1\n    stop_grace_period: 1s\n    \
             deploy: {{restart_policy: {{condition: none}}, update_config: {{monitor: 30s}}}}\n    \
             {lines}\nconfigs: {{file: {{file: stack.yml}}}}\n"
        );
        std::fs::write(folder.path().join("stack.yml"), stack).unwrap();
        let output = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
            .args([
                "watch",
                "--logs",
                "--timeout",
                "2m",
                "-H",
                &proxied,
                "--",
                "docker",
                "-H",
                &docker,
            ])
            .args(["stack", "deploy", "--resolve-image", "never", "-c", "stack.yml", name])
            .current_dir(&folder)
            .output()
            .unwrap();
        let printed = String::from_utf8(output.stdout).unwrap();
        println!("{printed}");
        printed.split_whitespace().collect::<Vec<_>>().join(" ")
    };
    let outputs = std::thread::scope(|scope| {
        let watch = &watch;
        let running = STACKS.map(|(name, lines, _)| scope.spawn(move || watch(name, lines)));
        running.map(|it| it.join().unwrap())
    });
    swarm.reset();
    for ((name, _, phrases), output) in STACKS.iter().zip(outputs) {
        assert!(phrases.iter().all(|it| output.contains(it)), "{name}: {output}");
        assert!(!output.contains("sunshine"), "{output}");
        assert_eq!(output.contains("start_period"), *name == "slow", "{output}");
    }
    assert!(requests.lock().unwrap().iter().all(|it| it.starts_with("GET ")));
}
