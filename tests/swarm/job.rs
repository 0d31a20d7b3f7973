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

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_job_stops_for_an_older_commit_and_passes_a_revert() {
    let user = User::of(Swarm::of_the_lab());
    let git = |words: &str| {
        user.shell(&format!("git -c user.name=test -c user.email=test@example.org {words}"))
            .exits(0);
    };
    let release = |rule: &str| {
        let labels = format!(
            "deploy: {{labels: {{traefik.enable: 'true', traefik.http.routers.site.rule: '{rule}', \
             traefik.http.services.site.loadbalancer.server.port: '80'}}}}"
        );
        user.write(&[("site", &labels)], "");
        git("add stack.yml");
        git("commit --quiet --message release");
        user.deploy();
        user.sees("shop_site", 1, "lab/busybox:1");
    };
    let job = || {
        let options = "--live --new --fail-on warning --images=false --resolve-image never";
        user.shell(&format!("swarm-plan diff -H {} {options} -c stack.yml shop", user.swarm.host()))
    };

    git("init --quiet");
    release("Host(`shop.example.org`)");
    release("Host(`shop.example.org`) || Host(`www.example.org`)");

    git("checkout --quiet HEAD~1");
    let stale = job();
    let parts = ["route-removed", "the swarm runs the newer commit"];
    assert!(stale.code == 1 && parts.iter().all(|it| stale.out.contains(it)), "{}", stale.text());
    assert!(!stale.out.contains("manual"), "{}", stale.text());

    git("checkout --quiet -");
    git("revert --no-edit HEAD");
    let revert = job();
    assert!(revert.code == 0 && revert.out.contains("undoes the last one"), "{}", revert.text());
    user.swarm.reset();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_job_passes_the_revert_of_a_wrong_database_name_and_a_wrong_host_name() {
    let user = User::of(Swarm::of_the_lab());
    user.swarm.on("n1", &["tag", "lab/busybox:1", DATABASE]).unwrap();
    let write = |database: &str, host: &str| {
        let db = format!(
            "image: '{DATABASE}', environment: {{POSTGRES_HOST_AUTH_METHOD: trust, POSTGRES_DB: {database}}}, \
             volumes: ['data:/var/lib/postgresql/data'], deploy: {{placement: {{constraints: [node.hostname == n1]}}}}"
        );
        let site = format!(
            "image: 'lab/busybox:1', deploy: {{labels: {{traefik.enable: 'true', \
             traefik.http.routers.site.rule: 'Host(`{host}`)', traefik.http.services.site.loadbalancer.server.port: '80'}}}}"
        );
        user.write(&[("db", &db), ("site", &site)], "volumes: {data: {}}\n");
    };
    let job = || {
        let options = "--live --new --fail-on warning --images=false --resolve-image never";
        user.shell(&format!("swarm-plan diff -H {} {options} -c stack.yml shop", user.swarm.host()))
    };
    let deploy = || {
        user.deploy();
        user.sees("shop_db", 1, DATABASE);
        user.sees("shop_site", 1, "lab/busybox:1");
    };

    write("shop", "shop.example.org");
    deploy();

    write("store", "shop.exmaple.org");
    let report = job();
    let rules = ["first-start-variable-changed", "route-removed"];
    assert!(
        report.code == 1 && rules.iter().all(|it| report.out.contains(it)),
        "{}",
        report.text()
    );
    deploy();

    write("shop", "shop.example.org");
    let report = job();
    assert!(report.code == 0 && report.out.contains("undoes the last one"), "{}", report.text());
    user.swarm.reset();
    let _ = user.swarm.on("n1", &["rmi", DATABASE]);
    let _ = user.swarm.on("n1", &["volume", "rm", "shop_data"]);
}
