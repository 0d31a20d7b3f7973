//! Goes through bad releases and their repair. `diff` predicts each deploy, and each printed command is run.

use std::collections::BTreeSet;
use std::time::Duration;
use std::{fs, thread};

use crate::support::verdict;
use crate::swarm::docker::Swarm;
use crate::swarm::pipeline::printed_undo;
use crate::swarm::user::{User, eventually};

const GOOD: &str = "lab/busybox:1";
const CRASHING: &str = "lab/crash:1";
const ABSENT: &str = "lab/absent:1";
const REPAIRED: &str = "lab/busybox:2";

/// The database makes up its marker once, and appends it to a log at each start.
const DATABASE: &str = "init: true, volumes: ['marked:/data'], deploy: {placement: {constraints: [node.hostname == n2]}}, \
    command: [sh, -c, '[ -f /data/marker ] || cat /proc/sys/kernel/random/uuid > /data/marker; \
    cat /data/marker >> /data/log; exec sleep 100000']";

/// The health check keeps a task that crashes from ever counting as running.
const API: &str = "healthcheck: {test: [CMD, 'true'], interval: 4s}, \
    deploy: {replicas: 4, update_config: {delay: 2s, monitor: 10s}}";

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn nothing_that_is_printed_makes_a_bad_release_worse() {
    let user = User::of(Swarm::of_the_lab());
    let write = |api: &str, database: &str| {
        let api = format!("image: '{api}', {API}");
        let database = format!("image: '{database}', {DATABASE}");
        user.write(&[("api", &api), ("db", &database)], "volumes: {marked: {}}\n");
    };
    let predicts = |sign: char, words: &str| {
        let report = user.ask_live("diff");
        let text = report.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(verdict(&report).starts_with(sign) && text.contains(words), "{report}");
        assert_eq!(run_printed(&user, &report), 0);
    };

    write(GOOD, GOOD);
    predicts('✓', "created");
    assert!(user.watch_deploy().contains('✓'));
    assert_eq!(serving(&user).len(), 4);

    // Nothing shows in advance that a new version crashes. Its undo leaves the healthy database alone.
    write(CRASHING, REPAIRED);
    predicts('✓', "restart");
    let report = user.watch_deploy();
    assert_eq!(run_printed(&user, &report), 1, "{report}");
    eventually("the undo ends", || {
        user.swarm.get("/services/shop_api")["UpdateStatus"]["State"] == "completed"
    });
    user.sees("shop_api", 4, GOOD);
    user.sees("shop_db", 1, REPAIRED);

    // The same release pauses again, and this time nobody undoes it.
    predicts('!', "has failed before");
    let report = user.watch_deploy();
    assert!(report.contains("will stop another working old task"), "{report}");
    assert_eq!(serving(&user).len(), 3);

    // Its retry does the predicted harm.
    eventually("a second task has crashed", || {
        user.swarm.tasks().iter().filter(|it| it.image == CRASHING && it.state == "failed").count()
            > 1
    });
    predicts('✗', "will stop an old task");
    eventually("an old task stops", || {
        // A deploy right after the pause can be without effect. The next one then does the harm.
        user.deploy();
        thread::sleep(Duration::from_secs(5));
        serving(&user).len() < 3
    });
    let report = user.ask("watch --timeout 3m", "-c stack.yml shop");
    let restores_good = |report: &str| {
        printed_undo(report).is_some_and(|it| it.contains(&format!("--image {GOOD}")))
    };
    assert!(restores_good(&report), "{report}");

    // After a second bad release, a rollback would lead to the first.
    write(ABSENT, REPAIRED);
    predicts('✓', "api will restart");
    let report = user.watch_deploy();
    assert!(restores_good(&report) && !serving(&user).is_empty(), "{report}");

    write(REPAIRED, REPAIRED);
    predicts('✓', "api will restart");
    user.follow(&report, "stack deploy");
    user.sees("shop_api", 4, REPAIRED);
    predicts('✓', "no changes");

    let data = user.swarm.directory().join("n2/data/volumes/shop_marked/_data");
    let read = |file: &str| fs::read_to_string(data.join(file)).unwrap();
    assert_eq!(read("log"), read("marker").repeat(2));
    user.swarm.reset();
}

/// Returns the ids of the running tasks of the good version.
fn serving(user: &User) -> BTreeSet<String> {
    let tasks =
        user.swarm.tasks().into_iter().filter(|it| it.service == "shop_api" && it.image == GOOD);
    tasks.filter(|it| it.state == "running" && it.is_wanted()).map(|it| it.id).collect()
}

/// Runs each command for a service that a report prints, and returns how many of them change the swarm.
fn run_printed(user: &User, report: &str) -> usize {
    let start = format!("docker -H {} service ", user.swarm.host());
    let before = serving(user);

    let mut changing = 0;
    for (at, _) in report.match_indices(&start) {
        let verb = report[at + start.len()..].split(' ').next().unwrap();
        // An explanation can name a command without its arguments.
        if verb.contains('`') {
            continue;
        }

        user.follow(&report[at..], "service");
        changing += usize::from(!matches!(verb, "logs" | "ps"));
    }

    assert!(serving(user).is_superset(&before), "{report}");
    changing
}
