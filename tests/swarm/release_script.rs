//! Runs the scripts of `diff --script` on a real swarm.

use serde_json::Value;

use crate::support::CommandOutput;
use crate::swarm::docker::{Swarm, list, text};
use crate::swarm::pipeline::{Pipeline, publish};
use crate::swarm::user::{User, eventually};

/// The rules know an image by its name, and the lab has no database.
const DATABASES: [&str; 2] = ["postgres:17.2", "postgres:17.3"];

/// The migration and the API exit unless the database answers, which takes it two seconds.
const SHOP: &str = r#"
x-service: &service
  image: lab/busybox:${TAG:-3}
  init: true
  environment: {DB_URL: "http://db:5432/bin/true"}
x-deploy: &deploy
  endpoint_mode: dnsrr
  placement: {constraints: [node.hostname == n1]}
  restart_policy: {delay: 1s}
  update_config: {failure_action: rollback, monitor: 4s}
services:
  db:
    image: postgres:17.2
    init: true
    command: [sh, -c, "sleep 2; exec httpd -f -p 5432 -h /"]
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes:
      - "${DATA:-scratch}:/var/lib/postgresql/data"
    deploy: *deploy
  migrate:
    <<: *service
    command: [sh, -c, 'wget -qO /dev/null "$$DB_URL" && echo migrated']
    deploy:
      mode: replicated-job
      endpoint_mode: dnsrr
      placement: {constraints: [node.hostname == n1]}
      restart_policy: {condition: none}
  api:
    <<: *service
    command: [sh, -c, 'wget -qO /dev/null "$$DB_URL" && exec sleep 9999']
    deploy: *deploy
volumes: {scratch: {}, data: {}, restored: {}}
"#;

const OPTIONS: &str = "--live --images=false --resolve-image never";

/// A user whose `deploy.sh` takes the database's volume from `live.env`, and the tag from its argument.
struct Operator(User);

impl Operator {
    fn new(deploy_options: &str) -> Self {
        let user = User::of(Swarm::of_the_lab());
        for image in DATABASES {
            user.swarm.on("n1", &["tag", "lab/busybox:1", image]).unwrap();
        }
        let deploy = format!("docker stack deploy {deploy_options} -c stack.yml shop");
        let script = format!("set -a\n. ./live.env\nset +a\nexport TAG=\"$1\"\n{deploy}\n");
        user.repository.write("deploy.sh", script);
        user.repository.write("live.env", "DATA=data\n");
        Self(user)
    }

    /// Writes the script for a `stack` with this `tag`, and runs it in a shell without that variable or the swarm's address.
    fn release(&self, stack: &str, tag: u8) -> CommandOutput {
        self.0.repository.write("stack.yml", stack);
        self.diff(tag, "--script release.sh").exits(0);
        self.run("")
    }

    fn run(&self, step: &str) -> CommandOutput {
        self.0
            .shell(&format!("script=$PWD/release.sh; cd /; timeout 150 sh \"$script\" {step} 2>&1"))
    }

    fn diff(&self, tag: u8, options: &str) -> CommandOutput {
        let host = self.0.swarm.host();
        self.0.shell(&format!(
            "TAG={tag} DOCKER_HOST={host} swarm-plan diff {OPTIONS} {options} shop"
        ))
    }

    #[track_caller]
    fn has_only_jobs_to_change(&self, tag: u8) {
        let report: Value = serde_json::from_str(&self.diff(tag, "--format json").out).unwrap();
        let changes = list(&report["steps"]).flat_map(|it| list(&it["changes"]));
        let updates: Vec<_> = changes.filter(|it| it["outcome"] != "none").collect();
        assert!(updates.iter().all(|it| it["name"] == "shop_migrate"), "{updates:#?}");
    }

    /// Returns a value of the container spec of a service.
    fn sent(&self, service: &str, pointer: &str) -> String {
        let service = self.0.swarm.get(&format!("/services/{service}"));
        text(service["Spec"]["TaskTemplate"]["ContainerSpec"].pointer(pointer).unwrap())
    }

    fn leave(self) {
        self.0.swarm.reset();
        let _ = self.0.swarm.on("n1", &["rmi", DATABASES[0], DATABASES[1]]);
    }
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_script_migrates_in_order_stops_for_a_restore_and_ends_at_a_failure() {
    let operator = Operator::new("");
    let user = &operator.0;
    operator.release(SHOP, 1).exits(0);

    let upgraded = SHOP.replace(DATABASES[0], DATABASES[1]);
    let done = operator.release(&upgraded, 2);
    assert!(done.code == 0 && done.out.contains("Step 3 of 3: deploy api"), "{}", done.out);
    user.sees("shop_db", 1, DATABASES[1]);
    user.sees("shop_api", 1, "lab/busybox:2");
    assert_eq!(operator.sent("shop_db", "/Mounts/0/Source"), "shop_data");
    operator.has_only_jobs_to_change(2);

    // The next job comes before the restore, and must stop too.
    user.repository.write("live.env", "DATA=restored\n");
    for (stop, next) in
        [("Step 2 of 4: restore", "release.sh 3"), ("Step 1 of 3: restore", "release.sh 2")]
    {
        let stopped = operator.release(&upgraded, 1);
        assert!(stopped.code == 3 && stopped.out.contains(stop), "{}", stopped.out);
        assert!(
            stopped.out.contains("shop_restored") && stopped.out.contains(next),
            "{}",
            stopped.out
        );
        assert_eq!(operator.sent("shop_migrate", "/Image"), "lab/busybox:2");
    }
    operator.run("2").exits(0);
    user.sees("shop_api", 1, "lab/busybox:1");
    operator.has_only_jobs_to_change(1);

    let failed = operator.release(&SHOP.replace("echo migrated", "exit 7"), 2);
    assert!(failed.code == 1 && failed.out.contains("Step 2 has failed"), "{}", failed.out);
    assert!(failed.out.contains("release.sh 2"), "{}", failed.out);
    user.sees("shop_db", 1, DATABASES[0]);
    assert_eq!(operator.sent("shop_api", "/Image"), "lab/busybox:1");
    operator.leave();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_script_prunes_the_holder_of_a_port_first_and_other_services_last() {
    let operator = Operator::new("--prune");
    let user = &operator.0;
    let service = "image: 'lab/busybox:1', init: true, deploy: {update_config: {monitor: 1s}}";
    let stack = |front: &str, search: &str| {
        format!(
            "services:\n  {front}: {{{service}, ports: ['18080:80'], environment: {{SEARCH_HOST: {search}}}}}\n  \
             {search}: {{{service}, labels: {{role: search}}}}\n  reports: {{{service}, hostname: reports}}\n"
        )
    };
    operator.release(&stack("site", "finder"), 1).exits(0);

    let done = operator.release(&stack("front", "search"), 1);
    let steps: Vec<_> =
        done.out.lines().filter_map(|it| it.strip_prefix("Step ")?.split(": ").nth(1)).collect();
    assert_eq!(steps, ["deploy search", "remove shop_site", "deploy front", "remove shop_finder"]);
    done.exits(0);
    user.sees("shop_front", 1, "lab/busybox:1");
    assert!(user.has("/services", "shop_reports") && !user.has("/services", "shop_finder"));
    operator.has_only_jobs_to_change(1);
    operator.leave();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_job_of_the_manual_releases_good_versions_and_fails_on_a_broken_one() {
    let swarm = Swarm::of_the_lab();
    let job = Pipeline::with_release_script(&swarm, "shop");
    let keys = "deploy: {restart_policy: {delay: 1s}, \
        update_config: {order: start-first, failure_action: rollback}}";

    for (build, tag, code, running_tag) in
        [("good", "1.0", 0, "1.0"), ("fixed", "1.1", 0, "1.1"), ("crash", "1.2", 1, "1.1")]
    {
        publish(&swarm, build, tag);
        job.commit(tag, keys, "");
        assert_eq!(job.objection(), None, "{tag}");
        job.deploy().exits(code);

        eventually("the service works", || job.works());
        let image = text(&job.inspect()["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"]);
        assert!(image.starts_with(&job.image(running_tag)), "{image} runs after {tag}");
    }
    swarm.reset();
}
