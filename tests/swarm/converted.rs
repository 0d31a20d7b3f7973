//! Checks that a Compose project does the same after `swarm-plan convert`.

use std::time::Duration;

use crate::support::Repository;
use crate::swarm::docker::Swarm;

/// The job succeeds only if it gets the mounted file from the server, under the name of its container. It asks
/// for the address of the task, because a kernel without IPVS has no virtual addresses.
const PROJECT: &str = r#"
services:
  site:
    image: lab/busybox:1
    container_name: old-name
    init: true
    command: [httpd, -f, -p, "80", -h, /www]
    volumes: ["./page.txt:/www/page.txt:ro"]
  fetch:
    image: lab/busybox:1
    command:
      - sh
      - -c
      - |
        address() { busybox nslookup -type=a tasks.old-name. | busybox awk '/^Address/ { last = $$2 } END { print last }'; }
        until [ "$(wget -q -O - http://$(address)/page.txt)" = hello ]; do sleep 1; done
  app:
    image: lab/busybox:1
    depends_on:
      fetch: {condition: service_completed_successfully}
"#;

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_converted_project_runs() {
    let swarm = Swarm::of_the_lab();
    let project = Repository::with(&[("compose.yml", PROJECT), ("page.txt", "hello\n")]);
    project.run("convert").exits(1);
    swarm.deploy("moved", &project.file("stack.yml")).unwrap();
    // Only the config can serve the page now.
    std::fs::remove_file(project.file("page.txt")).unwrap();
    let states = || -> Vec<String> {
        let format = "{{.Name}} {{.CurrentState}}";
        let tasks = swarm.docker(&["stack", "ps", "--format", format, "moved"]).unwrap();
        // The task of a job has the ID of its node in its name, and not a slot.
        let state = |line: &str| {
            let (name, rest) = line.split_once(' ').unwrap();
            format!("{} {}", name.split('.').next().unwrap(), rest.split(' ').next().unwrap())
        };
        let mut states: Vec<_> = tasks.lines().map(state).collect();
        states.sort();
        states
    };
    let expected = ["moved_app Running", "moved_fetch Complete", "moved_site Running"];
    for _ in 0..120 {
        if states() == expected {
            break;
        }
        std::thread::sleep(Duration::from_secs(1));
    }
    // Swarm would restart the job after 5 seconds.
    std::thread::sleep(Duration::from_secs(8));
    assert_eq!(states(), expected);
    swarm.reset();
}
