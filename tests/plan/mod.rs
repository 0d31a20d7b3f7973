//! End-to-end tests of `plan`. Each directory in `fixtures/plan` has the inputs `stack.yml`,
//! `nodes.yml` and optional `args`, and the expected `plan.txt` and `plan.json`.

mod large_swarms;
mod properties;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::process::{Command, Output, Stdio};

use serde_json::Value;
use tempfile::TempDir;

use crate::support::{Repository, Sweep, expect_file, folders, read, root, validator};

fn fixtures() -> Vec<String> {
    folders("fixtures/plan")
}

/// Copies a fixture out of the repository, so that the program does not search the repository for
/// other stacks.
pub(crate) fn copied(folder: &str) -> TempDir {
    let copy = tempfile::tempdir().unwrap();
    for file in fs::read_dir(root().join("fixtures").join(folder)).unwrap() {
        let file = file.unwrap();
        fs::copy(file.path(), copy.path().join(file.file_name())).unwrap();
    }
    copy
}

fn run(fixture: &str, options: &[&str]) -> Output {
    shown_at(fixture, 80, options)
}

/// Returns the output for a fixture at the given terminal width.
fn shown(fixture: &str, columns: usize, options: &[&str]) -> String {
    text(&shown_at(fixture, columns, options)).to_owned()
}

fn shown_at(fixture: &str, columns: usize, options: &[&str]) -> Output {
    let folder = copied(&format!("plan/{fixture}"));
    // The inventory of this fixture already has services of a stack with this name.
    let stack = if fixture == "running" { fixture } else { "shop" };
    let args = fs::read_to_string(folder.path().join("args")).unwrap_or_default();
    Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
        .current_dir(folder.path())
        .args(["plan", "-c", "stack.yml", "-n", "nodes.yml", "-s", stack])
        .args(args.split_whitespace())
        .args(options)
        .env_clear()
        .env("COLUMNS", columns.to_string())
        .stdin(Stdio::null())
        .output()
        .unwrap()
}

fn text(output: &Output) -> &str {
    assert!(output.stderr.is_empty(), "{}", String::from_utf8_lossy(&output.stderr));
    std::str::from_utf8(&output.stdout).unwrap()
}

fn json(fixture: &str, options: &[&str]) -> Value {
    let options: Vec<_> = ["--format", "json"].iter().chain(options).copied().collect();
    serde_json::from_str(text(&run(fixture, &options))).unwrap()
}

/// Counts the tasks of a service on each node.
fn places(plan: &Value, service: &str) -> BTreeMap<String, usize> {
    let mut counts = BTreeMap::new();
    for task in list(&plan["placement"]) {
        if task["service"] == service && task["message"].is_null() {
            *counts.entry(task["node"].as_str().unwrap().to_owned()).or_default() += 1;
        }
    }
    counts
}

fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

/// The entry of a list whose field has this value.
fn with<'v>(list: &'v Value, field: &str, value: &str) -> &'v Value {
    let found = self::list(list).iter().find(|it| it[field] == value);
    found.unwrap_or_else(|| panic!("nothing has {field} = {value}: {list:#}"))
}

#[test]
fn fixtures_match_their_expected_output() {
    for fixture in fixtures() {
        let output = run(&fixture, &[]);
        expect_file(&format!("fixtures/plan/{fixture}/plan.txt"), text(&output));
        let output = run(&fixture, &["--format", "json"]);
        let json = text(&output).replace(env!("CARGO_PKG_VERSION"), "VERSION");
        expect_file(&format!("fixtures/plan/{fixture}/plan.json"), &json);
    }
}

#[test]
fn a_wide_terminal_has_the_same_tables() {
    for fixture in ["connected", "pending-by-memory", "long-names"] {
        expect_file(&format!("fixtures/plan/{fixture}/plan-120.txt"), &shown(fixture, 120, &[]));
    }
}

#[test]
fn several_stacks_match_their_expected_output() {
    let folder = copied("plan-of-stacks");
    let expect = |name: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        command.current_dir(folder.path()).arg("plan").env_clear().env("COLUMNS", "80");
        expect_file(&format!("fixtures/plan-of-stacks/{name}"), text(&command.output().unwrap()));
    };
    expect("plan.txt");
    fs::remove_file(folder.path().join("nodes.yml")).unwrap();
    expect("plan-without-nodes.txt");
}

#[test]
fn markdown_matches_the_expected_output() {
    for fixture in ["fits", "pending-by-constraint", "deadlock"] {
        let markdown = run(fixture, &["--format", "markdown"]);
        expect_file(&format!("fixtures/plan/{fixture}/plan.md"), text(&markdown));
    }
}

#[test]
fn html_is_self_contained_and_embeds_the_plan() {
    for fixture in Sweep::one_in(4).of(fixtures()) {
        let page = run(&fixture, &["--format", "html"]);
        let page = text(&page);
        let outside = ["http://", "https://", " src=", "@import", "url("];
        assert!(outside.iter().all(|it| !page.contains(it)), "{fixture}");
        assert!(!page.contains("{{"), "{fixture}");
        let (_, data) = page.split_once("id=\"data\">").unwrap();
        let (data, _) = data.split_once("</script>").unwrap();
        assert_eq!(serde_json::from_str::<Value>(data).unwrap(), json(&fixture, &[]), "{fixture}");
    }
}

#[test]
fn names_cannot_close_the_script_element() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("stack.yml"), "services: {web: {image: nginx}}\n").unwrap();
    let nodes = "nodes: {'</script><b>': {zone: '\"><i>'}}\n";
    fs::write(folder.path().join("nodes.yml"), nodes).unwrap();
    let page = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
        .current_dir(folder.path())
        .args(["plan", "-c", "stack.yml", "-n", "nodes.yml", "--format", "html"])
        .output()
        .unwrap();
    let page = text(&page);
    assert!(!page.contains("<b>") && !page.contains("<i>"), "{page}");
    assert_eq!(page.matches("</script>").count(), 4);
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_exit_code_reflects_whether_the_plan_succeeds() {
    let mut codes = BTreeSet::new();
    for fixture in fixtures() {
        let output = run(&fixture, &["--format", "json"]);
        let plan: Value = serde_json::from_str(text(&output)).unwrap();
        let code = i32::from(plan["summary"]["succeeds"] == false);
        assert_eq!(output.status.code(), Some(code), "{fixture}");
        assert_eq!(run(&fixture, &[]).status.code(), Some(code), "{fixture}");
        codes.insert(code);
    }
    assert_eq!(codes.len(), 2);
}

#[test]
fn plans_follow_their_published_schema() {
    let validator = validator("plan");
    for fixture in fixtures() {
        let plan = json(&fixture, &[]);
        let errors: Vec<_> = validator
            .iter_errors(&plan)
            .map(|it| format!("{}: {it}", it.instance_path()))
            .collect();
        assert!(errors.is_empty(), "{fixture}: {errors:#?}");
    }
    let wrong: Value = serde_json::from_str(r#"{"schema": "swarm-plan/plan/1"}"#).unwrap();
    assert!(!validator.is_valid(&wrong));
}

/// Commands are exempt: they are never wrapped, so that they can be copied.
#[test]
fn a_plan_fits_the_terminal() {
    for fixture in Sweep::one_in(4).of(fixtures()) {
        for columns in [60, 80, 200] {
            for options in [&[][..], &["--show", "all"]] {
                let plan = shown(&fixture, columns, options);
                let is_command = |it: &str| it.trim_start().starts_with("docker ");
                for line in plan.lines().filter(|it| !is_command(it)) {
                    assert!(line.chars().count() <= columns, "{fixture} at {columns}: {line}");
                    assert_eq!(line.trim_end(), line, "{fixture} at {columns}");
                }
            }
        }
    }
}

#[test]
fn colors_do_not_change_the_text() {
    for fixture in Sweep::one_in(4).of(fixtures()) {
        let colored = shown(&fixture, 80, &["--color", "always", "--show", "all"]);
        let mut plain = String::new();
        let mut rest = colored.as_str();
        while let Some((before, after)) = rest.split_once("\u{1b}[") {
            plain.push_str(before);
            rest = after.split_once('m').unwrap().1;
        }
        plain.push_str(rest);
        assert_eq!(plain, shown(&fixture, 80, &["--show", "all"]), "{fixture}");
        assert!(colored.len() > plain.len());
    }
}

#[test]
fn sections_are_shown_on_request() {
    let heads = [
        ("updates", "Times assume"),
        ("failures", "IF THIS FAILS"),
        ("nodes", "RESERVED"),
        ("addresses", "ADDRESSES USED"),
        ("capacity", "MORE TASKS"),
    ];
    let short = shown("healthy", 80, &[]);
    for (section, head) in heads {
        assert!(!short.contains(head), "{short}");
        let plan = shown("healthy", 80, &["--show", section]);
        let others = heads.iter().filter(|it| it.0 != section);
        assert!(plan.contains(head) && !others.into_iter().any(|it| plan.contains(it.1)), "{plan}");
    }
    let all = shown("healthy", 80, &["--show", "all"]);
    assert!(heads.iter().all(|it| all.contains(it.1)), "{all}");
    assert_eq!(shown("healthy", 80, &["-v"]), all);
}

/// Of many services, only those with a problem have a row.
#[test]
fn a_large_stack_has_a_row_for_every_service() {
    let own = tempfile::tempdir().unwrap();
    let mut stack = "services:\n".to_owned();
    for at in 0..40 {
        stack.push_str(&format!("  s{at}: {{image: nginx:1.27}}\n"));
    }
    stack.push_str(
        "  odd: {image: nginx:1.27, deploy: {placement: {constraints: [node.id == x]}}}\n",
    );
    fs::write(own.path().join("stack.yml"), stack).unwrap();
    fs::write(own.path().join("nodes.yml"), "nodes: {m1: {role: manager}}\n").unwrap();
    let plan = |options: &[&str]| {
        let output = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
            .current_dir(own.path())
            .args(["plan", "-c", "stack.yml", "-n", "nodes.yml", "-s", "many"])
            .args(options)
            .output()
            .unwrap();
        text(&output).to_owned()
    };
    let report = squeezed(&plan(&[]));
    assert!(report.contains("odd 0/1 ✗ 1 pending"), "{report}");
    assert!((0..40).all(|at| report.contains(&format!(" s{at} 1/1 m1 "))), "{report}");
}

#[test]
fn places_every_task_of_a_stack_that_fits() {
    let plan = json("fits", &[]);
    assert_eq!(plan["summary"]["succeeds"], true);
    let two = |a: &str, b: &str| BTreeMap::from([(a.to_owned(), 2), (b.to_owned(), 2)]);
    assert_eq!(places(&plan, "shop_api"), two("w1", "w2"));
    assert_eq!(places(&plan, "shop_db"), BTreeMap::from([("w1".to_owned(), 1)]));
    assert_eq!(places(&plan, "shop_agent").len(), 5);
    // The database reserves 1 CPU, and two API tasks reserve 0.5 each.
    assert_eq!(with(&plan["nodes"], "name", "w1")["nano_cpus"]["reserved"], 2_000_000_000_u64);
    // w1 has 2 free CPUs and w2 has 3, and each task needs 0.5.
    assert_eq!(with(&plan["capacity"], "service", "shop_api")["more"], 10);
}

#[test]
fn pending_task_has_swarms_message_and_all_reasons() {
    let plan = json("pending-by-constraint", &[]);
    let task = with(&plan["placement"], "service", "shop_db");
    assert_eq!(
        task["message"],
        "no suitable node (scheduling constraints not satisfied on 2 nodes; \
         1 node not available for new tasks; insufficient resources on 1 node)"
    );
    assert!(task["node"].is_null());
    let pending = with(&plan["pending"], "service", "shop_db");
    let reasons = list(&pending["reasons"]);
    let filters = |node: &str| {
        let reason = reasons.iter().find(|it| list(&it["nodes"]).contains(&node.into())).unwrap();
        let filters = list(&reason["refusals"]).iter();
        filters.map(|it| it["filter"].as_str().unwrap().to_owned()).collect::<Vec<_>>()
    };
    // Swarm's message counts this node only under its first failed filter, the memory.
    assert_eq!(filters("w2"), ["resources", "constraints"]);
    assert_eq!(filters("w3"), ["ready"]);
    let remedies: Vec<_> = list(&pending["remedies"]).iter().map(|it| &it["text"]).collect();
    assert_eq!(
        remedies,
        [
            "docker node update --availability active w3",
            "correct the constraint, or else change the label: docker node update --label-add storage=ssd NODE"
        ]
    );
}

#[test]
fn suggested_fix_places_the_pending_tasks() {
    let plan = json("pending-by-memory", &[]);
    let pending = with(&plan["pending"], "service", "shop_cache");
    let remedies: Vec<_> = list(&pending["remedies"]).iter().map(|it| &it["text"]).collect();
    assert_eq!(
        remedies,
        [
            "reserve 2720M of memory for each task instead of 3G",
            "add 1 node like w1 (4 CPUs, 8 GiB)",
            "run 4 replicas instead of 5"
        ]
    );
    // Apply the second fix.
    let plan = json("pending-by-memory", &["--add", "4cpu8GiB"]);
    assert_eq!(plan["summary"]["pending"], 0);
    assert!(places(&plan, "shop_cache").contains_key("new-1"));
}

#[test]
fn explains_the_placement() {
    let why = |fixture: &str, service: &str| {
        let plan = json(fixture, &[]);
        with(&plan["services"], "name", service)["why"].clone()
    };
    let db = why("fits", "shop_db");
    assert_eq!(db["text"], "only w1 matches `node.labels.storage == ssd`");
    assert_eq!((db["candidates"].as_u64(), db["closed"].as_u64()), (Some(1), Some(0)));
    let constraint = serde_json::json!({"constraint": "node.labels.storage==ssd", "nodes": 4});
    assert_eq!(list(&db["constraints"]), [constraint]);
    assert_eq!(why("fits", "shop_agent")["text"], "1 task on every node");
    // m1 is drained, and other services fill w1.
    let jobs = why("order", "shop_jobs");
    assert_eq!(jobs["closed"], 1);
    assert_eq!(list(&jobs["full"])[0]["nodes"], serde_json::json!(["w1"]));
    // Nodes without the label get a share of the spread, although they cannot run the service.
    let api = why("shared-host", "shop_api");
    let spread = &list(&api["spread"])[0];
    assert_eq!(spread["tasks"], serde_json::json!({"a": 3, "b": 1}));
    assert_eq!(spread["idle"], serde_json::json!([""]));
    assert_eq!(why("update", "shop_web")["stays"], true);
    assert!(why("running", "other_cache").is_null());
}

#[test]
fn simulates_the_failure_of_a_host_with_several_managers() {
    let plan = json("shared-host", &[]);
    let hosts = list(&plan["quorum"]["shared_hosts"]);
    assert_eq!(hosts.len(), 1, "{hosts:#?}");
    assert_eq!(hosts[0]["managers"], serde_json::json!(["m2", "m3"]));
    assert_eq!((&hosts[0]["host"], &hosts[0]["decides"]), (&"pve2".into(), &true.into()));
    let lost = with(&plan["failures"], "lost", "host pve2");
    assert_eq!((&lost["quorum"], &lost["survived"]), (&false.into(), &false.into()));
    // A host with one node is not simulated separately from that node.
    assert!(list(&plan["failures"]).iter().all(|it| it["lost"] != "host pve3"));
}

#[test]
fn host_port_is_used_once_per_node() {
    let plan = json("host-ports", &[]);
    assert_eq!(places(&plan, "edge_proxy"), BTreeMap::from([("w1".to_owned(), 1)]));
    assert_eq!(places(&plan, "shop_web").into_keys().collect::<Vec<_>>(), ["m1", "w2"]);
    let probe = with(&plan["placement"], "service", "shop_probe");
    assert_eq!(probe["node"], "w1");
    assert_eq!(probe["message"], "host-mode port already in use on 1 node");
    assert_eq!(with(&plan["capacity"], "service", "shop_web")["more"], 0);
}

#[test]
fn tasks_of_a_failed_node_move_or_stay_down() {
    let plan = json("node-lost", &[]);
    let lost = |name: &str| with(&plan["failures"], "lost", name);
    let moves = |failure: &Value, service: &str| {
        let own = list(&failure["moves"]).iter().filter(|it| it["service"] == service);
        own.map(|it| it["outcome"].as_str().unwrap().to_owned()).collect::<Vec<_>>()
    };
    // A worker has room for four tasks of one CPU.
    assert_eq!(moves(lost("w1"), "shop_api"), ["moved", "pending"]);
    assert_eq!(moves(lost("w1"), "shop_batch"), ["not-restarted"]);
    assert_eq!(moves(lost("w2"), "shop_db"), ["pending"]);
    let db = with(&lost("w2")["moves"], "service", "shop_db");
    assert_eq!(db["left_behind"], serde_json::json!(["shop_data"]));
    assert_eq!(lost("w1")["survived"], false);
    assert_eq!(lost("m1")["survived"], true);
    let hit = with(&lost("w1")["services"], "service", "shop_api");
    assert_eq!((&hit["before"], &hit["at_once"], &hit["after"]), (&4.into(), &2.into(), &3.into()));
    // `--down w1` gives the same result as the simulated failure of w1.
    assert_eq!(plan["what_if"]["moves"], lost("w1")["moves"]);
    assert_eq!(plan["what_if"]["kind"], "asked");
}

#[test]
fn draining_moves_tasks_but_keeps_the_quorum() {
    let plan = json("quorum-lost", &["--drain", "m2"]);
    assert_eq!(plan["what_if"]["quorum"], false, "m1 goes down, too");
    let folder = root().join("fixtures/plan/quorum-lost");
    let output = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
        .current_dir(folder)
        .args(["plan", "-c", "stack.yml", "-n", "nodes.yml", "--drain", "m2", "--format", "json"])
        .output()
        .unwrap();
    let plan: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(plan["what_if"]["quorum"], true);
    assert_eq!(plan["what_if"]["survived"], true);
    assert_eq!(output.status.code(), Some(0));
}

#[test]
fn without_a_quorum_nothing_is_replaced() {
    let plan = json("quorum-lost", &[]);
    let outcomes: Vec<_> =
        list(&plan["what_if"]["moves"]).iter().map(|it| &it["outcome"]).collect();
    assert_eq!(outcomes, ["no-quorum"]);
    assert_eq!(plan["quorum"]["spare"], 0);
    assert_eq!(plan["quorum"]["deciding_zones"], serde_json::json!(["a"]));
    assert_eq!(with(&plan["failures"], "lost", "w1")["survived"], true);
}

#[test]
fn deploy_order_can_decide_which_tasks_fit() {
    let plan = json("order", &[]);
    assert_eq!(plan["order"]["better_pending"], 0);
    assert_eq!(plan["order"]["worse_pending"], 1);
    assert_eq!(list(&plan["order"]["worse"]).last().unwrap(), "shop_db");
    assert_eq!(json("fits", &[])["order"], Value::Null);
    // Of the six orders, the two in which the database comes last fail.
    assert_eq!((&plan["order"]["tried"], &plan["order"]["failing"]), (&6.into(), &2.into()));
    assert_eq!(plan["order"]["waiting"], serde_json::json!(["shop_db"]));
    let remedies: Vec<_> = list(&plan["order"]["remedies"]).iter().collect();
    assert_eq!(remedies.len(), 3, "{remedies:#?}");
    assert_eq!(remedies[0], "add the constraint `node.hostname != w1` to shop_jobs");
    let jobs = "replicas: 2\n";
    let kept = "replicas: 2\n      placement: {constraints: [node.hostname != w1]}\n";
    assert_eq!(changed("order", jobs, kept)["order"], Value::Null);
    assert_eq!(remedies[1], "reserve 1 CPU for each task of shop_db instead of 2");
    assert_eq!(changed("order", "{cpus: \"2\"}", "{cpus: \"1\"}")["order"], Value::Null);
}

/// Returns the plan of a fixture after replacing `from` with `to` in its stack file.
fn changed(fixture: &str, from: &str, to: &str) -> Value {
    let folder = root().join("fixtures/plan").join(fixture);
    let text = read(&folder.join("stack.yml"));
    assert!(text.contains(from), "{text}");
    let own = tempfile::tempdir().unwrap();
    fs::write(own.path().join("stack.yml"), text.replace(from, to)).unwrap();
    let output = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
        .current_dir(own.path())
        .args(["plan", "-s", "shop", "-c", "stack.yml", "--format", "json", "-n"])
        .arg(folder.join("nodes.yml"))
        .env_clear()
        .output()
        .unwrap();
    serde_json::from_str(self::text(&output)).unwrap()
}

#[test]
fn predicts_updates_that_cannot_finish() {
    let plan = json("deadlock", &[]);
    assert_eq!(plan["summary"]["succeeds"], false);
    let update = |service: &str| with(&plan["update"], "service", service);
    let kinds = |service: &str| {
        let ends = list(&update(service)["dead_ends"]).iter();
        ends.map(|it| it["kind"].as_str().unwrap().to_owned()).collect::<BTreeSet<_>>()
    };
    assert_eq!(kinds("shop_edge"), BTreeSet::from(["start-first-host-port".to_owned()]));
    assert_eq!(kinds("shop_api"), BTreeSet::from(["start-first-no-room".to_owned()]));
    assert_eq!(kinds("shop_web"), BTreeSet::from(["overlap".to_owned()]));
    assert!(update("shop_edge")["duration_ms"].is_null());
    assert_eq!(update("shop_web")["min_running"], 2);
    assert_eq!(update("shop_web")["crash"]["state"], "ROLLBACK_COMPLETED");
    // The old tasks keep running while the update is stuck.
    assert_eq!(update("shop_api")["min_running"], 4);
}

#[test]
fn stuck_update_gets_fixes_that_work() {
    for fixture in ["deadlock", "update-stuck"] {
        let plan = json(fixture, &[]);
        let update = with(&plan["update"], "service", "shop_api");
        let remedies: Vec<_> = list(&update["remedies"]).iter().collect();
        let least = if fixture == "deadlock" { 2 } else { 3 };
        let stop = format!("use `order: stop-first`; {least} of 4 tasks will keep running");
        // Before the first deploy, a smaller reservation also applies to the old tasks.
        let less =
            (fixture == "deadlock").then_some("reserve 0.66 CPUs for each task instead of 1");
        let rest = ["run 3 replicas instead of 4", "add 1 node like w1 (2 CPUs, 4 GiB)"];
        let all: Vec<&str> = [stop.as_str()].into_iter().chain(less).chain(rest).collect();
        assert_eq!(remedies, all, "{fixture}");
        assert_eq!(update["less_is_no_help"], less.is_none(), "{fixture}");
        let changes = [("order: start-first", "order: stop-first"), ("replicas: 4", "replicas: 3")];
        for (from, to) in changes {
            let plan = changed(fixture, from, to);
            let update = with(&plan["update"], "service", "shop_api");
            assert!(update["duration_ms"].is_u64(), "{fixture}: {to}");
        }
    }
}

#[test]
fn address_counts_include_updates() {
    let plan = json("addresses", &[]);
    let network = |name: &str| with(&plan["addresses"], "network", name);
    // 12 tasks, 1 service, 2 nodes in the 13 addresses of a /28.
    assert_eq!((&network("shared")["used"], &network("shared")["size"]), (&15.into(), &13.into()));
    // 57 tasks and 2 nodes in a /26: dnsrr takes no address for the service.
    let own = network("shop_own");
    assert_eq!(
        (&own["used"], &own["used_in_update"], &own["size"]),
        (&59.into(), &60.into(), &61.into())
    );
    assert_eq!(network("shop_wide")["used"], 72);
    assert_eq!(network("shop_wide")["subnet"], "10.6.0.0/22");
    assert_eq!(plan["summary"]["succeeds"], false);
}

#[test]
fn violated_policy_fails_the_plan() {
    let plan = json("policy", &[]);
    assert_eq!(plan["summary"]["pending"], 0);
    assert_eq!(plan["summary"]["succeeds"], false);
    let breaches: Vec<_> = list(&plan["breaches"]).iter().map(|it| it.as_str().unwrap()).collect();
    assert_eq!(
        breaches,
        [
            "min-available shop_api = 2: only 1 task runs if w1 fails, for about 30s",
            "survive any-node: not all tasks recover if w2 fails",
        ]
    );
}

#[test]
fn services_that_run_are_part_of_the_plan() {
    let plan = json("running", &[]);
    assert_eq!(plan["services"][0]["name"], "running_web");
    assert!(list(&plan["placement"]).iter().any(|it| it["existing"] == true));
    let cache = with(&plan["services"], "name", "other_cache");
    assert!(cache["key"].is_null());
    assert_eq!(cache["placed"], 2);
    assert_ne!(list(&plan["leaving"]).len(), 0);
}

#[test]
fn deploy_updates_running_services() {
    let plan = json("update", &[]);
    let change = |name: &str| &with(&plan["services"], "name", name)["change"];
    assert_eq!(change("shop_api")["fields"], serde_json::json!(["image"]));
    assert_eq!(change("shop_api")["replaced"], 4);
    // Changing service labels or reducing the replicas replaces no task.
    assert_eq!(
        change("shop_web"),
        &serde_json::json!({
            "fields": [], "replaced": 0, "complete": false, "refused": null
        })
    );
    assert_eq!(change("shop_worker")["replaced"], 0);
    // The job can run on either node, but each node keeps its number of API tasks.
    let varies = |name: &str| with(&plan["services"], "name", name)["varies"] == true;
    assert!(varies("shop_migrate") && !varies("shop_api") && !varies("shop_web"));
    let made: Vec<_> = list(&plan["update"]).iter().filter(|it| it["deploy"] == true).collect();
    assert_eq!(made.len(), 1);
    assert_eq!((&made[0]["service"], &made[0]["min_running"]), (&"shop_api".into(), &3.into()));
    let reasons: Vec<_> = list(&plan["leaving"]).iter().map(|it| &it["reason"]).collect();
    assert_eq!(reasons, ["replaced", "replaced", "replaced", "replaced", "removed"]);
    assert_eq!(plan["summary"]["succeeds"], true);
}

#[test]
fn stuck_update_fails_the_plan() {
    let plan = json("update-stuck", &[]);
    assert_eq!(plan["summary"]["succeeds"], false);
    let api = with(&plan["update"], "service", "shop_api");
    assert_eq!((&api["deploy"], &api["duration_ms"]), (&true.into(), &Value::Null));
    assert_eq!(api["dead_ends"][0]["kind"], "start-first-no-room");
    let refused = &with(&plan["services"], "name", "shop_agent")["change"]["refused"];
    assert_eq!(refused, "service mode change is not allowed");
    // The extra task that the update waits for is not counted.
    assert_eq!((&plan["summary"]["tasks"], &plan["summary"]["pending"]), (&6.into(), &0.into()));
}

/// A smaller reservation helps if a node has part of the resource free.
#[test]
fn blocked_update_suggests_a_smaller_reservation() {
    let plan = json("blocked", &[]);
    let update = with(&plan["update"], "service", "shop_api");
    let remedies: Vec<_> = list(&update["remedies"]).iter().collect();
    assert_eq!(remedies[1], "reserve 0.5 CPUs for each task instead of 1", "{remedies:#?}");
    assert_eq!(update["less_is_no_help"], false);
    let less = changed("blocked", "cpus: \"1\", memory: 1G", "cpus: \"0.5\", memory: 1G");
    assert_eq!(less["summary"]["succeeds"], true, "{}", less["summary"]);
}

/// `check`, `plan` and `diff` must return the same exit code for the same deploy.
#[test]
fn check_plan_and_diff_agree() {
    let api = |version: &str, deploy: &str| {
        format!(
            "services: {{api: {{image: 'registry.example.com/api:1.{version}', deploy: {{{deploy}}}}}}}\n"
        )
    };
    let nodes =
        "nodes:\n  m1: {role: manager, cpus: 2, memory: 4GiB}\n  w1: {cpus: 2, memory: 4GiB}\n";
    let no_quorum = "nodes:\n  m1: {role: manager}\n  m2: {role: manager, state: down}\n  \
                     m3: {role: manager, state: down}\n";
    let full =
        "replicas: 4, update_config: {order: start-first}, resources: {reservations: {cpus: '1'}}";
    // The name of the case, the old and the new `deploy` section, the nodes, and the exit code.
    let situations = [
        ("fine", "replicas: 2", "replicas: 2", nodes, 0),
        (
            "a pending task",
            "replicas: 2",
            "placement: {constraints: [node.labels.a == b]}",
            nodes,
            1,
        ),
        ("an update that cannot finish", full, full, nodes, 1),
        ("a change that Swarm refuses", "replicas: 2", "mode: global", nodes, 1),
        ("no quorum", "replicas: 2", "replicas: 2", no_quorum, 1),
    ];
    for (name, old, new, nodes, expected) in situations {
        let own = tempfile::tempdir().unwrap();
        let write = |file: &str, text: &str| fs::write(own.path().join(file), text).unwrap();
        write("old.yml", &api("4", old));
        write("new.yml", &api("5", new));
        write("nodes.yml", nodes);
        let cpus = if old == full { "reservations: {cpus: 1}, " } else { "" };
        let replicas = if old == full { 4 } else { 2 };
        let node = if nodes == no_quorum { "m1" } else { "w1" };
        write(
            "running.yml",
            &format!(
                "{nodes}services:\n  shop_api: {{{cpus}replicas: {replicas}, image: \
                 'registry.example.com/api:1.4'}}\ntasks:\n  - {{service: shop_api, node: m1, count: \
                 {0}}}\n  - {{service: shop_api, node: {node}, count: {0}}}\n",
                replicas / 2
            ),
        );
        let run = |args: &[&str]| {
            let output = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
                .current_dir(own.path())
                .args(args)
                .args(["-s", "shop"])
                .output()
                .unwrap();
            (output.status.code().unwrap(), String::from_utf8(output.stdout).unwrap())
        };
        let running = ["-c", "new.yml", "-n", "running.yml"];
        for args in [
            &[&["check"][..], &running].concat()[..],
            &[&["plan"][..], &running].concat(),
            &["diff", "old.yml", "new.yml", "-n", "nodes.yml"],
        ] {
            let (code, out) = run(args);
            assert_eq!(code, expected, "{name}: {args:?}\n{out}");
        }
    }
}

#[test]
fn simulates_jobs() {
    let plan = json("jobs", &[]);
    let job = with(&plan["jobs"], "service", "shop_migrate");
    // Two tasks start immediately, and the third when one of them has finished.
    assert_eq!((&job["total"], &job["completed"]), (&3.into(), &3.into()));
    let (two, one) = (10_000 + 5_000 + 10_000, 25_000);
    let took = job["duration_ms"].as_u64().unwrap();
    assert!((two + one..two + one + 2_000).contains(&took), "{took}");
    assert_eq!(with(&plan["services"], "name", "shop_migrate")["pending"], 1);
    assert_eq!(plan["summary"]["succeeds"], true);
    let lost = with(&plan["failures"], "lost", "w1");
    // The jobs have finished by the time that a node fails.
    assert_eq!((&lost["survived"], &lost["moves"]), (&true.into(), &serde_json::json!([])));
}

#[test]
fn invalid_options_are_usage_errors() {
    let cases: &[(&[&str], &str)] = &[
        (&["--down", "w9"], "the inventory has no node `w9`; did you mean `w1`?"),
        (&["--add", "4"], "--add `4`: write it as `2x4cpu8GiB`"),
        (&["--assume", "pull"], "--assume `pull`"),
    ];
    for (options, message) in cases {
        let output = run("fits", options);
        assert_eq!(output.status.code(), Some(2), "{options:?}");
        let error = String::from_utf8(output.stderr).unwrap();
        assert!(error.contains(message), "{error}");
    }
    // Without `-n`, the nearest inventory is used. The nodes are assumed if there is none.
    let fits = root().join("fixtures/plan/fits");
    let alone = TempDir::new().unwrap();
    fs::create_dir(alone.path().join(".git")).unwrap();
    fs::copy(fits.join("stack.yml"), alone.path().join("stack.yml")).unwrap();
    for (folder, is_assumed) in [(fits.as_path(), false), (alone.path(), true)] {
        let output = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
            .current_dir(folder)
            .args(["plan", "-c", "stack.yml"])
            .output()
            .unwrap();
        let report = String::from_utf8(output.stdout).unwrap();
        assert_eq!(output.status.code(), Some(0), "{report}");
        assert_eq!(report.contains("your nodes are not known"), is_assumed, "{report}");
    }
}

const NODES: &str = "nodes:\n  m1: {role: manager}\n  w1: {}\n  w2: {labels: {zone: a}}\n";
const WEB: &str = "services: {web: {image: 'nginx:1.27', ports: ['80:80']}}\n";

fn two_stacks(blog: &str, shop: &str) -> Repository {
    let folder = Repository::with(&[("nodes.yml", NODES)]);
    for (name, stack) in [("blog", blog), ("shop", shop)] {
        fs::create_dir(folder.path().join(name)).unwrap();
        folder.write(&format!("{name}/stack.yml"), stack);
    }
    folder
}

#[test]
fn headline_fails_if_one_of_several_stacks_is_refused() {
    for (blog, verdict, summary_text) in [
        (
            WEB,
            "2 stacks: the deploy will fail at blog_web: port 80/tcp is also published by `shop_web` of `shop/stack.yml`",
            "port 80/tcp is also published by `shop_web` of `shop/stack.yml`",
        ),
        (
            "services: {web: {image: 'nginx:1.27', replica: 2}}\n",
            "Docker will reject blog: unknown key `replica` in service `web`",
            "the plan leaves out blog, which Docker will reject",
        ),
    ] {
        let folder = two_stacks(blog, WEB);
        for (options, sign) in [("", "✗"), (" -q", "✗"), (" --format markdown", "### ❌")] {
            let output = folder.run(&format!("plan blog shop -n nodes.yml{options}"));
            assert_eq!(output.code, 1, "{output:?}");
            let mut lines = output.out.lines();
            let line = if options.contains("markdown") { lines.next() } else { lines.last() };
            let line = line.unwrap().replace("\\_", "_");
            assert_eq!(line, format!("{sign} {verdict}"), "{output:?}");
        }
        let summary = &folder.json("plan blog shop -n nodes.yml")["summary"];
        assert_eq!((&summary["verdict"], &summary["text"]), (&"bad".into(), &summary_text.into()));
        assert_eq!(summary["succeeds"], false);
    }
}

#[test]
fn survive_setting_of_every_stack_applies() {
    let pinned = "services:\n  db:\n    image: redis:7\n    \
                  deploy: {placement: {constraints: [node.hostname == w1]}}\n";
    for strict in ["blog", "shop"] {
        let folder = two_stacks(pinned, pinned);
        let command = "plan blog shop -n nodes.yml";
        assert_eq!(folder.run(command).code, 0);
        folder.write(&format!("{strict}/swarm-plan.toml"), "[plan]\nsurvive = ['w1']\n");
        let output = folder.run(command);
        assert!(output.code == 1 && output.out.contains("if `w1` fails"), "{strict}: {output:?}");
    }
}

#[test]
fn headline_answers_down() {
    let on_worker = "deploy: {placement: {constraints: [node.role == worker]}}";
    for (service, node, headline) in [
        (on_worker, "w1", "✓ shop: all tasks will recover if w1 fails"),
        (on_worker, "w2", "✓ shop: all tasks will recover if w2 fails"),
        (
            "deploy: {placement: {constraints: [node.hostname == w1]}}",
            "w2",
            "✓ shop: no task will be affected if w2 fails",
        ),
        (on_worker, "m1", "✗ shop: the managers will lose their quorum if m1 fails"),
        (
            "deploy: {mode: global}",
            "w1",
            "✓ shop: all tasks will recover if w1 fails, except those of global services",
        ),
        (
            &format!("volumes: ['data:/data'], {on_worker}"),
            "w1",
            "✗ shop: shop_db will start with an empty volume if w1 fails",
        ),
        (
            &format!("volumes: ['/mnt/nfs:/data'], {on_worker}"),
            "w1",
            "✗ shop: shop_db might start without data if w1 fails",
        ),
    ] {
        let stack = format!(
            "services: {{db: {{image: 'example/store:7', {service}}}}}\nvolumes: {{data: {{}}}}\n"
        );
        let folder = Repository::with(&[("nodes.yml", NODES), ("stack.yml", &stack)]);
        let output = folder.run(&format!("plan -s shop -c stack.yml --down {node}")).out;
        assert!(output.ends_with(&format!("{headline}\n")), "{output}");
        assert_eq!(output.contains("then start with an empty"), headline.contains("empty"));
    }
}

#[test]
fn zone_label_without_zone_key_gets_a_hint() {
    for (nodes, has_hint) in [
        (NODES, true),
        (&NODES.replace("labels:", "zone: a, labels:"), false),
        (&NODES.replace("zone", "ozone"), false),
    ] {
        let folder = Repository::with(&[("nodes.yml", nodes), ("stack.yml", WEB)]);
        let output = folder.run("plan -s shop -c stack.yml --show failures").out;
        assert_eq!(output.contains("set the key `zone`"), has_hint, "{output}");
    }
}

fn squeezed(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn the_table_shows_the_state_after_the_asked_failure() {
    let stack = "\
services:
  agent: {image: agent:1, deploy: {mode: global}}
  db: {image: 'redis:7', deploy: {placement: {constraints: [node.hostname == w1]}}}
  web: {image: web:1, deploy: {replicas: 2, placement: {constraints: [node.role == worker]}}}
";
    let nodes = "nodes: {m1: {role: manager}, w1: {}, w2: {}}\n";
    let folder = Repository::with(&[("nodes.yml", nodes), ("stack.yml", stack)]);
    let output = squeezed(&folder.run("plan -s shop -c stack.yml --down w1 -v").out);
    let table = "SERVICE BEFORE AFTER NODES AFTER shop_agent 3/3 2/2 m1, w2 shop_db 1/1 0/1 ✗ shop_web 2/2 2/2 w2";
    assert!(output.contains(table), "{output}");
}

#[test]
fn the_headline_names_nodes_that_are_down() {
    let nodes = "\
nodes:
  m1: {role: manager}
  m2: {role: manager, state: down}
  m3: {role: manager}
  w1: {state: down}
  w2: {availability: drain}
";
    let stack = "services: {web: {image: web:1}}\n";
    let folder = Repository::with(&[("nodes.yml", nodes), ("stack.yml", stack)]);
    let output = squeezed(&folder.run("plan -s shop -c stack.yml").out);
    let headline = "! shop: the only task can run; the manager m2 and the worker w1 are down";
    assert!(output.ends_with(headline), "{output}");
}

#[test]
fn a_finished_job_is_planned_for_its_next_run() {
    let nodes = "\
nodes: {m1: {role: manager, cpus: 2}, w1: {cpus: 2}}
services: {shop_migrate: {mode: replicated-job}, shop_report: {mode: global-job}}
tasks:
  - {service: shop_migrate, node: w1, state: complete}
  - {service: shop_report, node: m1, state: complete}
  - {service: shop_report, node: w1, state: complete}
";
    let stack = "\
services:
  migrate: {image: api:1, deploy: {mode: replicated-job, resources: {reservations: {cpus: '1'}}}}
  report: {image: api:1, deploy: {mode: global-job}}
";
    let folder = Repository::with(&[("nodes.yml", nodes), ("stack.yml", stack)]);
    let output = squeezed(&folder.run("plan -s shop -c stack.yml").out);
    assert!(output.contains("migrate 1/1") && output.contains("report 2/2"), "{output}");
    folder.write("stack.yml", stack.replace("'1'", "'4'"));
    let output = folder.run("plan -s shop -c stack.yml").out;
    assert!(output.contains("✗ shop: 1 of 3 tasks cannot run (shop_migrate)"), "{output}");
}

#[test]
fn failures_of_several_stacks_keep_the_names_of_the_stacks() {
    let stack = "services: {db: {image: 'redis:7', deploy: {placement: {constraints: [node.hostname == w1]}}}}\n";
    let folder = Repository::with(&[
        ("nodes.yml", "nodes: {m1: {role: manager}, w1: {}}\n"),
        ("a.yml", stack),
        ("b.yml", stack),
        ("deploy.sh", "docker stack deploy -c a.yml shop\ndocker stack deploy -c b.yml blog\n"),
    ]);
    let plan = folder.json("plan --down w1");
    let text = plan["what_if"]["text"].as_str().unwrap();
    assert!(text.ends_with(": shop_db, blog_db"), "{text}");
}
