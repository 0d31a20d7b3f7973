//! Checks that removing the objects that `swarm-plan unused` lists after many deploys breaks
//! nothing.

use std::process::Command;
use std::time::{Duration, SystemTime};

use serde_json::Value;

use crate::swarm::docker::{Swarm, list, text};

/// Returns a value for `SOURCE_DATE_EPOCH` at which `unused` no longer spares the objects that a test has just created.
pub fn in_two_days() -> String {
    (SystemTime::UNIX_EPOCH.elapsed().unwrap() + Duration::from_hours(48)).as_secs().to_string()
}

/// Returns a stack that has a new config, secret and network in each version.
fn stack(version: usize) -> String {
    format!(
        "services:\n  web:\n    image: lab/busybox:1\n    configs: [site]\n    secrets: [key]\n    \
         networks: [back]\n    deploy: {{update_config: {{monitor: 1s}}, rollback_config: {{monitor: 1s}}}}\n\
         configs: {{site: {{name: left_site_v{version}, file: ./text-{version}}}}}\n\
         secrets: {{key: {{name: left_key_v{version}, file: ./text-{version}}}}}\n\
         networks: {{back: {{name: left_back_v{version}}}}}\n"
    )
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn removing_unused_objects_keeps_rollback_working() {
    let swarm = Swarm::of_the_lab();
    let (folder, empty) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    for version in 1..=10 {
        std::fs::write(folder.path().join(format!("text-{version}")), version.to_string()).unwrap();
        let file = folder.path().join("stack.yml");
        std::fs::write(&file, stack(version)).unwrap();
        swarm.deploy("left", &file).unwrap();
    }
    swarm.settled();
    // Standalone containers can use networks too.
    swarm.docker(&["network", "create", "-d", "overlay", "--attachable", "by-hand"]).unwrap();
    let own = ["run", "-d", "--name", "by-hand", "--network", "by-hand", "lab/busybox:1"];
    swarm.docker(&own).unwrap();
    let host = format!("unix://{}", swarm.socket("n1").display());
    let unused = || -> Value {
        let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        command.args(["unused", "--format", "json", "-H", &host]).current_dir(empty.path());
        let done = command.env("SOURCE_DATE_EPOCH", in_two_days()).output().unwrap();
        assert!(done.status.success(), "{done:?}");
        serde_json::from_slice(&done.stdout).unwrap()
    };
    let found = unused();
    for removal in list(&found["commands"]) {
        let mut shell = Command::new("sh");
        let done = shell.args(["-c", &text(removal)]).env("DOCKER_HOST", &host).output().unwrap();
        assert!(done.status.success(), "{removal}: {}", String::from_utf8_lossy(&done.stderr));
    }
    assert_eq!(list(&unused()["unused"]).count(), 0);
    let names = |path: &str, name: &str| -> Vec<String> {
        let all = swarm.get(path);
        let names = list(&all).map(|it| text(it.pointer(name).unwrap()));
        let mut names: Vec<_> = names.filter(|it| it.starts_with("left_")).collect();
        names.sort();
        names
    };
    assert_eq!(names("/configs", "/Spec/Name"), ["left_site_v10", "left_site_v9"]);
    assert_eq!(names("/secrets", "/Spec/Name"), ["left_key_v10", "left_key_v9"]);
    assert_eq!(names("/networks", "/Name"), ["left_back_v10", "left_back_v9"]);
    swarm.docker(&["service", "rollback", "--detach=false", "left_web"]).unwrap();
    let service = swarm.get("/services/left_web");
    assert_eq!(service["UpdateStatus"]["State"], "rollback_completed", "{service:#}");
    let running = swarm.settled();
    assert!(running.iter().all(|it| it.state == "running"), "{running:?}");
    swarm.docker(&["rm", "-f", "by-hand"]).unwrap();
    swarm.docker(&["network", "rm", "by-hand"]).unwrap();
    swarm.reset();
}
