//! Runs the comparison of the deploy job against a real swarm.

use crate::swarm::docker::Swarm;
use crate::swarm::user::User;

const DATABASE: &str = "postgres:17.2";

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_job_stops_for_a_moved_data_directory_and_passes_its_revert() {
    let user = User::of(Swarm::of_the_lab());
    // The rules know an image by its name, and the lab has no database.
    user.swarm.on("n1", &["tag", "lab/busybox:1", DATABASE]).unwrap();
    let keep_data_in = |directory: &str| {
        let keys = format!(
            "image: '{DATABASE}', environment: {{POSTGRES_HOST_AUTH_METHOD: trust, PGDATA: {directory}}}, \
             volumes: ['data:/data'], deploy: {{placement: {{constraints: [node.hostname == n1]}}}}"
        );
        user.write(&[("db", &keys)], "volumes: {data: {}}\n");
    };
    let job = || {
        let options = "--live --new --fail-on warning --images=false --resolve-image never";
        user.shell(&format!("swarm-plan diff -H {} {options} -c stack.yml shop", user.swarm.host()))
    };

    keep_data_in("/data/first");
    user.deploy();
    user.sees("shop_db", 1, DATABASE);
    job().exits(0);

    keep_data_in("/data/second");
    let report = job();
    assert!(report.code == 1 && report.out.contains("data-left-behind"), "{}", report.text());
    assert!(!report.text().contains("/data/first"), "{}", report.text());

    keep_data_in("/data/first");
    job().exits(0);
    user.swarm.reset();
    let _ = user.swarm.on("n1", &["rmi", DATABASE]);
    let _ = user.swarm.on("n1", &["volume", "rm", "shop_data"]);
}
