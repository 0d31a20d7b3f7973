//! Runs the scripts of `diff --script` on a real swarm.

use serde_json::Value;

use crate::support::CommandOutput;
use crate::swarm::docker::{Swarm, list, text};
use crate::swarm::pipeline::{Pipeline, commands_of, publish, workflow_of_the_manual};
use crate::swarm::user::{User, eventually};

/// The rules know an image by its name, and the lab has no database.
const DATABASES: [&str; 3] = ["postgres:16.8", "postgres:16.9", "postgres:17.4"];

/// The migration exits unless the database answers, which takes it two seconds.
const SHOP: &str = r#"
x-service: &service
  image: lab/busybox:${TAG:-3}
  init: true
  environment: {DB_URL: "http://db:5432/bin/true", REGION: "${REGION:-nowhere}"}
x-deploy: &deploy
  endpoint_mode: dnsrr
  placement: {constraints: [node.hostname == n1]}
  restart_policy: {delay: 1s}
  update_config: {failure_action: rollback, monitor: 4s}
services:
  db:
    image: postgres:16.8
    init: true
    command: [sh, -c, "sleep 2; exec httpd -f -p 5432 -h /"]
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes:
      - data:/var/lib/postgresql/data
    deploy: *deploy
  migrate:
    <<: *service
    command: [sh, -c, 'wget -qO /dev/null "$$DB_URL" && echo migrated']
    deploy:
      mode: replicated-job
      endpoint_mode: dnsrr
      placement: {constraints: [node.hostname == n1]}
      restart_policy: {condition: none}
  api: &writer
    <<: *service
    command: [sh, -c, 'until wget -qO /dev/null "$$DB_URL"; do sleep 1; done; exec sleep 9999']
    deploy: *deploy
  worker: *writer
  site:
    image: lab/busybox:1
    init: true
    volumes: [pages:/srv/pages, "logs:/srv/logs"]
    environment: [ZONE=b, AREA=a]
    deploy: *deploy
volumes: {data: {}, pages: {}, logs: {}}
"#;

const LOCK: &str = "shop_db.awaits-restore";

const OPTIONS: &str = "--images=false --resolve-image never";

/// A user whose `deploy.sh` loads an ignored `.env`, takes the tag from its argument, and then runs the job of the manual.
struct Operator(User);

impl Operator {
    fn new(deploy_options: &str) -> Self {
        let user = User::of(Swarm::of_the_lab());
        for image in DATABASES {
            user.swarm.on("n1", &["tag", "lab/busybox:1", image]).unwrap();
        }
        let job = commands_of(&workflow_of_the_manual());
        let review = job[1].replace(" -c ", &format!(" {OPTIONS} {deploy_options} -c "));
        let start = "set -ea\n. ./.env\nset +a\nexport TAG=\"$1\"";
        user.repository.write("deploy.sh", format!("{start}\n{review}\n{}\n", job[2]));
        user.repository.write(".env", format!("REGION=north\nDOCKER_HOST={}\n", user.swarm.host()));
        user.repository.write(".gitignore", ".env\nrelease.sh\n/clones\n");
        user.shell("git init -q").exits(0);
        Self(user)
    }

    fn commit(&self, stack: &str) {
        self.0.repository.write("stack.yml", stack);
        let git = "git -c user.name=t -c user.email=t@example.org";
        self.0.shell(&format!("git add -A && {git} commit -q --allow-empty -m release")).exits(0);
    }

    /// Commits a `stack`, and deploys it without swarm-plan, as the release with the tag 1.
    fn start_with(&self, stack: &str) {
        self.commit(stack);
        let deploy = "docker stack deploy --detach --resolve-image never -c stack.yml shop";
        self.0.shell(&format!("set -a; . ./.env; TAG=1 {deploy}")).exits(0);
    }

    /// Starts [`SHOP`], and waits until it runs. Its migration comes too early, so it is repeated.
    fn start_shop(&self) {
        self.start_with(SHOP);
        self.0.sees("shop_db", 1, DATABASES[0]);
        for service in ["shop_api", "shop_worker", "shop_site"] {
            self.0.sees(service, 1, "lab/busybox:1");
        }
        eventually("the database answers", || {
            self.in_database("wget -qO /dev/null http://localhost:5432/bin/true").is_ok()
        });
        self.0.swarm.docker(&["service", "rm", "shop_migrate"]).unwrap();
    }

    /// Runs a command in a fresh clone with this `name`, as a job does.
    fn in_clone(&self, name: &str, command: &str) -> CommandOutput {
        let clone = format!(
            "rm -rf clones/{name} && git clone -q . clones/{name} && cp .env clones/{name} && cd clones/{name}"
        );
        self.0.shell(&format!("{clone} && {command} 2>&1"))
    }

    /// Runs the deploy job for a `tag`, expects an exit `code`, and returns its output.
    #[track_caller]
    fn job(&self, tag: u8, code: i32) -> String {
        let done = self.in_clone("job", &format!("timeout 200 sh deploy.sh {tag}"));
        assert_eq!(done.code, code, "{}", done.out);
        done.out
    }

    /// Runs the line of a job's `output` that has these `words`.
    #[track_caller]
    fn paste(&self, output: &str, words: &str) {
        let line = output.lines().find(|it| it.starts_with("  docker") && it.contains(words));
        self.0.shell(&format!("timeout 120 {}", line.expect(output))).exits(0);
    }

    fn in_database(&self, script: &str) -> Result<String, String> {
        let filter = "label=com.docker.swarm.service.name=shop_db";
        let container = self.0.swarm.on("n1", &["ps", "-q", "-f", filter])?;
        self.0.swarm.on("n1", &["exec", container.trim(), "sh", "-c", script])
    }

    /// Commits the upgrade, and runs the job twice. Returns the output of the second run, which has moved the database.
    fn move_database(&self) -> String {
        let comment = "# swarm-plan: ignore[data-left-behind: data] Restored from a dump";
        let moved = SHOP
            .replace(DATABASES[0], DATABASES[2])
            .replace("- data:", &format!("{comment}\n      - data-17:"))
            .replace("{data: {}", "{data-17: {}");
        self.commit(&moved);

        let first = self.job(2, 3);
        assert!(first.contains("shop_api=1 shop_worker=1"), "{first}");
        assert_eq!(self.sent("shop_db", "/Image"), DATABASES[0]);
        self.paste(&first, "shop_api=0 shop_worker=0");
        self.0.sees("shop_api", 0, "");
        self.0.sees("shop_worker", 0, "");

        let second = self.job(2, 3);
        self.0.sees("shop_db", 1, DATABASES[2]);
        assert!(
            self.0.has("/configs", LOCK) && !self.0.has("/services", "shop_migrate"),
            "{second}"
        );
        second
    }

    #[track_caller]
    fn has_only_jobs_to_change(&self, tag: u8) {
        let diff = format!(
            "set -a; . ./.env; TAG={tag} swarm-plan diff --live {OPTIONS} --format json shop"
        );
        let report: Value = serde_json::from_str(&self.0.shell(&diff).out).unwrap();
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
        let _ = self.0.swarm.on("n1", &[&["rmi"], &DATABASES[..]].concat());
        let _ = self.0.swarm.on("n1", &["volume", "rm", "shop_data", "shop_data-17"]);
    }
}

fn steps_in(output: &str) -> Vec<&str> {
    output.lines().filter_map(|it| it.strip_prefix("Step: ")).collect()
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_job_finishes_a_release_after_a_failed_migration_and_a_late_script_refuses() {
    let operator = Operator::new("");
    let user = &operator.0;
    operator.start_shop();

    let upgraded = SHOP.replace(DATABASES[0], DATABASES[1]);
    operator.commit(&upgraded.replace("echo migrated", "echo migrated; exit 7"));
    let failed = operator.job(2, 1);
    assert_eq!(steps_in(&failed), ["deploy db", "deploy migrate"], "{failed}");
    assert_eq!(operator.sent("shop_api", "/Image"), "lab/busybox:1");

    operator.commit(&upgraded);
    let review_only = "sed /^sh/d deploy.sh > review.sh && sh review.sh";
    operator.in_clone("late", &format!("{review_only} 3")).exits(0);
    let done = operator.job(2, 0);
    let steps = ["deploy migrate", "deploy api, worker", "renew the registry login of site"];
    assert_eq!(steps_in(&done), steps, "{done}");
    user.sees("shop_api", 1, "lab/busybox:2");
    assert_eq!(operator.sent("shop_api", "/Env/1"), "REGION=north");
    operator.has_only_jobs_to_change(2);

    let late = user.shell("set -a; . ./.env; sh clones/late/release.sh 2>&1");
    assert!(late.code == 1 && late.out.contains("has changed in the swarm"), "{}", late.out);
    assert_eq!(operator.sent("shop_api", "/Image"), "lab/busybox:2");
    operator.leave();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_script_bears_a_forced_restart_and_an_autoscaler() {
    let operator = Operator::new("");
    let user = &operator.0;
    let site = SHOP.split("  db:").next().unwrap().to_owned()
        + "  site:"
        + SHOP.split("  site:").nth(1).unwrap();
    operator.start_with(&site);
    user.sees("shop_site", 1, "lab/busybox:1");

    operator.commit(&site.replace("busybox:1", "busybox:2"));
    operator.in_clone("job", "sed /^sh/d deploy.sh > review.sh && sh review.sh 2").exits(0);
    user.swarm
        .docker(&["service", "update", "--quiet", "--force", "--replicas", "2", "shop_site"])
        .unwrap();
    let done = user.shell("set -a; . ./.env; timeout 200 sh clones/job/release.sh 2>&1");
    assert_eq!(done.code, 0, "{}", done.out);
    user.sees("shop_site", 1, "lab/busybox:2");
    operator.leave();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn three_jobs_upgrade_a_database_and_its_lock_stops_any_other() {
    let operator = Operator::new("");
    let user = &operator.0;
    operator.start_shop();
    operator.move_database();

    let locked = operator.job(2, 3);
    assert!(steps_in(&locked).is_empty() && locked.contains("into shop_data-17"), "{locked}");
    user.sees("shop_api", 0, "");
    operator.paste(&locked, LOCK);

    let third = operator.job(2, 0);
    assert_eq!(steps_in(&third)[..2], ["deploy migrate", "deploy api, worker"], "{third}");
    user.sees("shop_api", 1, "lab/busybox:2");
    user.sees("shop_worker", 1, "lab/busybox:2");
    operator.has_only_jobs_to_change(2);
    operator.leave();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_revert_after_the_second_job_gets_the_old_data_back() {
    const ROWS: &str = "/var/lib/postgresql/data/rows";
    let operator = Operator::new("");
    let user = &operator.0;
    operator.start_shop();
    operator.in_database(&format!("echo orders > {ROWS}")).unwrap();
    operator.move_database();
    operator.in_database(&format!("cat {ROWS}")).unwrap_err();

    operator.commit(SHOP);
    let reverted = operator.job(1, 0);
    assert!(!user.has("/configs", LOCK), "{reverted}");
    user.sees("shop_api", 1, "lab/busybox:1");
    assert_eq!(operator.in_database(&format!("cat {ROWS}")).unwrap().trim(), "orders");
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
    operator.start_with(&stack("site", "finder"));
    for service in ["shop_site", "shop_finder", "shop_reports"] {
        user.sees(service, 1, "lab/busybox:1");
    }

    operator.commit(&stack("front", "search"));
    let done = operator.job(1, 0);
    let steps = ["deploy search", "remove shop_site", "deploy front", "remove shop_finder"];
    assert_eq!(steps_in(&done)[..4], steps, "{done}");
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
