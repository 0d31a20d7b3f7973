//! Stacks that scripts and deploy tools deploy, each with its own flags, variables and names.

use std::process::Command;

use serde_json::{Value, json};
use swarm_plan_core::stack::keys::{self, NEWEST, Shape, Type};

use crate::support::repository;
use crate::support::{Repository, read, root};

const WEB: &str = "services:\n  web:\n    image: example/web:${TAG:-1}\n    deploy: {replicas: 2, placement: {}}\n";
const MAILER: &str = "  mailer:\n    image: example/mailer:2\n";
const DEPLOY: &str = "docker stack deploy -c compose.yaml shop";
const PLAYBOOK: &str = "- hosts: all\n  tasks:\n    - docker_stack:\n        name: shop\n";
const KOMODO: &str = "[[stack]]\nname = \"shop\"\n[stack.config]\nswarm = \"live\"\n";
const SWARM_CD: &str = "shop:\n  repo: shop\n  compose_file: compose.yaml\n";
const FILTER: &str = r#"sed -e '/^name:/d' -e '/published:/s/"//g'"#;

/// Returns the JSON of `diff` against the last commit.
fn diff(folder: &Repository) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
        .args(["diff", "--git", "HEAD", "--format", "json"])
        .current_dir(folder.path())
        .env_clear()
        .env("PATH", std::env::var_os("PATH").unwrap())
        .output();
    serde_json::from_slice::<Value>(&output.unwrap().stdout).unwrap().to_string()
}

/// Returns the name, the files and the tool of each stack.
fn stacks(folder: &Repository) -> Value {
    let report = folder.json("check");
    let stacks = report["stacks"].as_array().unwrap().iter();
    stacks.map(|it| json!([it["name"], it["files"], it["deployed_with"]])).collect()
}

/// Returns the rules that report a finding of this severity.
fn findings(folder: &Repository, severity: &str) -> Vec<String> {
    let report = folder.json("check");
    let findings = report["findings"].as_array().unwrap().iter();
    findings
        .filter(|it| it["severity"] == severity)
        .map(|it| it["rule"].as_str().unwrap().to_owned())
        .collect()
}

#[test]
fn scripts_are_read_with_a_byte_order_mark_or_invalid_bytes() {
    let script = "docker stack deploy \\\r\n -c compose.yaml shop # caf\u{e9}\r\n";
    let utf16: Vec<u8> = script.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let windows_1252 = script.chars().map(|it| it as u8).collect();
    let folder = repository(&[("compose.yaml", WEB)]);
    for bytes in [
        format!("\u{feff}{script}").into_bytes(),
        [&[0xff, 0xfe], &utf16[..]].concat(),
        windows_1252,
    ] {
        folder.write("deploy.sh", bytes);
        assert_eq!(stacks(&folder), json!([["shop", ["compose.yaml"], "docker"]]));
    }
}

#[test]
fn loops_and_variables_are_followed_in_each_language() {
    for name in ["loop.ps1", "loop.bat", "loop.mk", "loop.just"] {
        let script = read(&root().join("fixtures/tools/scripts").join(name));
        let folder = repository(&[("stacks/a.yml", WEB), ("stacks/b.yml", WEB), (name, &script)]);
        let expected =
            json!([["a", ["stacks/a.yml"], "docker"], ["b", ["stacks/b.yml"], "docker"]]);
        assert_eq!(stacks(&folder), expected, "{name}");
    }
}

#[test]
fn windows_scripts_have_their_own_paths_and_continuations() {
    for (name, script) in [
        (
            "deploy.ps1",
            "docker stack deploy `\r\n -c \"$PSScriptRoot\\ops\\a.yml\" -c .\\ops\\b.yml shop\r\n",
        ),
        (
            "deploy.cmd",
            "set Dir=ops\r\ndocker stack deploy ^\r\n -c %DIR%\\a.yml -c ops\\b.yml shop\r\n",
        ),
    ] {
        let folder = repository(&[("ops/a.yml", WEB), ("ops/b.yml", WEB), (name, script)]);
        assert_eq!(
            stacks(&folder),
            json!([["shop", ["ops/a.yml", "ops/b.yml"], "docker"]]),
            "{name}"
        );
    }
}

#[test]
fn scripts_that_grow_without_limit_are_abandoned() {
    let words = "w ".repeat(200);
    let foreach = "$(foreach a,$(L),$(foreach b,$(L),$(foreach c,$(L),$(foreach d,$(L),$a))))";
    for (name, script) in [
        ("deploy.sh", format!("A=a\nfor i in {words}; do A=$A$A; done\n{DEPLOY} $A\n")),
        ("deploy.sh", format!("f() {{ f; f; f; }}\nf\n{DEPLOY}\n")),
        ("Makefile", format!("L = {words}\nall:\n\techo {foreach}\n\t{DEPLOY}\n")),
        ("Makefile", format!("A := a\n{}all:\n\t{DEPLOY}\n", "A := $(A)$(A)\n".repeat(60))),
    ] {
        let folder = repository(&[("compose.yaml", WEB), (name, &script)]);
        assert_eq!(stacks(&folder)[0][1], json!(["compose.yaml"]), "{script}");
        // A deploy command without variables is still read.
        assert_eq!(stacks(&folder)[0][0] == "shop", !script.ends_with("$A\n"), "{script}");
    }
}

#[test]
fn a_service_is_deleted_only_if_the_deploy_prunes() {
    for (name, text, prunes) in [
        ("deploy.sh", format!("{DEPLOY} --prune"), true),
        ("deploy.sh", format!("{DEPLOY} --prune=false\ndocker system prune"), false),
        (
            "site.yml",
            format!("{PLAYBOOK}        prune: yes\n        compose: [compose.yaml]\n"),
            true,
        ),
        ("site.yml", format!("{PLAYBOOK}        compose: [compose.yaml]\n"), false),
        (".doco-cd.yml", "name: shop\n".to_owned(), true),
        (".doco-cd.yml", "name: shop\nremove_orphans: false\n".to_owned(), false),
        ("komodo.toml", format!("{KOMODO}extra_args = [\"--prune\"]\n"), true),
        ("swarm-plan.toml", "deployed-with = \"dokploy\"\n".to_owned(), true),
    ] {
        let folder = repository(&[("compose.yaml", &format!("{WEB}{MAILER}")), (name, &text)]);
        folder.write("compose.yaml", WEB);
        assert_eq!(diff(&folder).contains(r#""outcome":"delete""#), prunes, "{text}");
    }
}

#[test]
fn exported_values_are_read_at_both_revisions() {
    for (name, text) in [
        ("deploy.sh", format!("export TAG=1.4\n{DEPLOY}\n")),
        ("deploy.ps1", format!("$env:TAG = '1.4'\n{DEPLOY}\n")),
        ("Makefile", format!("a: export TAG = 1.4\na:\n\t{DEPLOY}\nb: export TAG = 2\n")),
        ("justfile", format!("export TAG := \"1.4\"\na:\n    {DEPLOY}\n")),
        ("Taskfile.yml", format!("env: {{TAG: '1.4'}}\ntasks:\n  a:\n    cmds: [{DEPLOY}]\n")),
        (".doco-cd.yml", "name: shop\nenvironment: {TAG: '1.4'}\n".to_owned()),
        ("komodo.toml", format!("{KOMODO}environment = \"TAG = 1.4\"\n")),
    ] {
        let folder = repository(&[("compose.yaml", WEB), (name, &text)]);
        folder.write(name, text.replace("1.4", "1.5"));
        let diff = diff(&folder);
        assert!(diff.contains("example/web:1.4") && diff.contains("example/web:1.5"), "{text}");
    }
}

#[test]
fn a_value_that_depends_on_a_branch_is_not_known() {
    let script = format!("export TAG=1.4\nif [ -n \"$1\" ]; then TAG=$1; fi\n{DEPLOY}\n");
    let folder = repository(&[("compose.yaml", WEB), ("deploy.sh", &script)]);
    assert!(!folder.run("specs").out.contains("web:1.4"));
}

#[test]
fn configs_are_named_after_their_content() {
    let stack = format!("{WEB}    configs: [app]\nconfigs:\n  app: {{file: a.conf}}\n");
    for (name, text, expected) in [
        (".doco-cd.yml", "name: shop\n", "\"shop_a.conf_ca978112\""),
        ("stacks.yaml", SWARM_CD, "\"shop-app-0cc175b9\""),
    ] {
        let folder = repository(&[("compose.yaml", &stack), ("a.conf", "a"), (name, text)]);
        assert!(folder.run("specs").out.contains(expected), "{name}");
    }
}

#[test]
fn labels_of_a_tool_are_not_changes() {
    let folder = repository(&[
        ("compose.yaml", WEB),
        (".doco-cd.yml", "name: shop\nenvironment: {TAG: 1}\n"),
    ]);
    let specs: Value = serde_json::from_str(&folder.run("specs").out).unwrap();
    for (label, code) in [("cd.doco.deployment.name", 0), ("team", 1)] {
        let mut spec = specs["services"]["web"].clone();
        spec["Labels"][label] = "a".into();
        let mut network = specs["networks"]["shop_default"].clone();
        network["Id"] = "shop_default".into();
        let snapshot = json!({
            "schema": "swarm-plan/snapshot/1", "source": "ssh://manager.example.org", "hashed": true,
            "info": {"ServerVersion": "28.5.1", "Swarm": {"LocalNodeState": "active", "ControlAvailable": true}},
            "services": [{"ID": "a", "Version": {"Index": 1}, "Spec": spec}],
            "networks": [network], "configs": [], "secrets": [],
        });
        folder.write("swarm.json", snapshot.to_string());
        let result = folder.run("diff --snapshot swarm.json --exit-code");
        assert_eq!(result.code, code, "{result:?}");
    }
}

#[test]
fn dokploy_supplies_its_network_and_env_file_and_misreads_modes() {
    let extra = "    networks: [dokploy-network]\n    env_file: .env\n    secrets: [{source: key, mode: 0440}]\n";
    let folder = repository(&[(
        "compose.yaml",
        &format!("{WEB}{extra}secrets:\n  key: {{external: true}}\n"),
    )]);
    assert_eq!(stacks(&folder)[0][2], "dokploy");
    assert_eq!(findings(&folder, "error"), [""; 0]);
    assert!(findings(&folder, "warning").contains(&"file-mode-decimal".to_owned()));
}

#[test]
fn finds_stacks_in_the_configuration_of_deploy_tools() {
    let templates = r#"{"templates": [{"type": 2, "name": "Shop", "repository": {"stackfile": "shop/compose.yaml"}}]}"#;
    let workflow = "jobs:\n  a:\n    steps:\n      - uses: example/portainer-deploy@v1\n        with: {name: shop, file: shop/compose.yaml}\n";
    for (name, text, tool) in [
        (".doco-cd.yml", "auto_discovery: {enabled: true}\ndestroy: {enabled: false}\n", "doco-cd"),
        ("komodo.toml", &format!("{KOMODO}run_directory = \"shop\"\n"), "komodo"),
        ("templates.json", templates, "portainer"),
        (".github/workflows/deploy.yml", workflow, "portainer"),
    ] {
        let folder = repository(&[("shop/compose.yaml", WEB), (name, text)]);
        assert_eq!(stacks(&folder), json!([["shop", ["shop/compose.yaml"], tool]]), "{name}");
    }
}

#[test]
fn templates_and_inline_mappings_are_part_of_the_stack() {
    let template = "services:\n  web:\n{{- if .Values.on }}\n    image: example/web:{{ .Values.tag }}\n{{- end }}\n";
    let list = format!("{SWARM_CD}  values_file: values.yaml\n");
    let playbook = format!(
        "{PLAYBOOK}        compose:\n          - compose.yaml\n          - services: {{web: {{image: 'example/web:7'}}}}\n"
    );
    for files in [
        &[
            ("compose.yaml", template),
            ("values.yaml", "on: true\ntag: 7\n"),
            ("stacks.yaml", &list),
        ][..],
        &[("compose.yaml", WEB), ("site.yml", &playbook)],
    ] {
        let folder = repository(files);
        assert_eq!(findings(&folder, "error"), [""; 0]);
        assert!(folder.run("specs").out.contains("example/web:7"));
    }
}

/// Test cases of a filter command, a line for the service `web`, top-level entries, and whether
/// Docker accepts the filtered output of Compose.
const PIPELINE_ROWS: [(&str, &str, &str, bool); 27] = [
    ("cat", "", "", false),
    ("sed '/^name:/d'", "ports: ['8080:80']", "", false),
    (FILTER, "ports: ['8080:80']", "name: shop", true),
    (FILTER, "ports: ['127.0.0.1:8080:80']", "", false),
    (FILTER, "depends_on: [db]", "", false),
    (FILTER, "links: [db]", "", false),
    (FILTER, "deploy: {resources: {limits: {cpus: '0.5'}}}", "", false),
    (FILTER, "secrets: [{source: key, mode: 0400}]", "secrets: {key: {external: true}}", false),
    (FILTER, "volumes: [{type: tmpfs, target: /t, tmpfs: {size: 1000}}]", "", false),
    (FILTER, "profiles: [on]", "", false),
    (FILTER, "configs: [app]", "configs: {app: {content: a}}", false),
    (FILTER, "devices: ['/dev/fuse:/dev/fuse']", "", false),
    (FILTER, "ports: ['8000-8010:80']", "", false),
    (FILTER, "ports: [{published: 8000-8010, target: 80}]", "", false),
    (FILTER, "ports: ['8000-8001:80-81']", "", true),
    (FILTER, "init: yes\n    ulimits: {nofile: '1024'}", "", true),
    (FILTER, "networks: [a]", "networks: {a: {attachable: 'on'}}", true),
    (FILTER, "stop_grace_period: 1w1.5d2h", "", true),
    (FILTER, "volumes: ['/srv:/srv:z']", "", true),
    (FILTER, "profiles: [off]", "", true),
    (FILTER, "", "include: [other.yaml]", true),
    (FILTER, "extends: {file: other.yaml, service: other}", "", true),
    (FILTER, "depends_on: !reset []", "", true),
    (FILTER, "dns: !override [10.0.0.1]", "", true),
    (FILTER, "env_file: [web.env, {path: none.env, required: false}]", "", true),
    (FILTER, "environment: {A: $$B, C: '${D:+e}', F: true}", "", true),
    (
        FILTER,
        "extra_hosts: ['a:10.0.0.1']\n    stop_grace_period: 90s\n    volumes: ['/srv:/srv']\n    deploy: {resources: {limits: {memory: 1g}}}",
        "",
        true,
    ),
];

fn pipeline(filter: &str, line: &str, top: &str) -> Repository {
    let stack = format!(
        "{top}\nservices:\n  db:\n    image: example/db:1\n  web:\n    image: example/web:1\n    {line}\n"
    );
    repository(&[
        ("compose.yaml", &stack),
        ("other.yaml", "services:\n  other:\n    image: example/other:1\n"),
        ("web.env", "export A=\"b c\"\n"),
        (
            "deploy.sh",
            &format!(
                "docker compose --profile on config | {filter} | docker stack deploy -c - shop\n"
            ),
        ),
    ])
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_a_compose_pipeline_is_checked_on_its_filtered_output() {
    for (filter, line, top, is_accepted) in PIPELINE_ROWS {
        let errors = findings(&pipeline(filter, line, top), "error");
        assert_eq!(errors.is_empty(), is_accepted, "{line} {top}: {errors:?}");
    }
}

#[test]
#[ignore = "needs docker-compose and docker"]
fn the_pipeline_agrees_with_real_compose() {
    for (filter, line, top, _) in PIPELINE_ROWS {
        let folder = pipeline(filter, line, top);
        let run = |script: &str| {
            Command::new("sh").args(["-c", script]).current_dir(folder.path()).output().unwrap()
        };
        let printed = run("docker-compose --profile on config > printed.txt");
        assert!(printed.status.success(), "{printed:?}");
        let docker = run(&format!("{filter} < printed.txt | docker stack config -c -"));
        assert_eq!(
            findings(&folder, "error").is_empty(),
            docker.status.success(),
            "{line} {top}: {docker:?}"
        );
    }
}

/// Returns an override that removes what Docker refuses from a project that Compose has printed as JSON.
fn without_refused_keys(project: &Value) -> String {
    let names = |section: &str| project[section].as_object().into_iter().flat_map(|it| it.keys());
    let keys = ["cpu_quota", "cpus", "depends_on", "links", "mem_limit", "scale"];
    let resets = keys.map(|it| format!("{it}: !reset null")).join(", ");
    let services = names("services").map(|it| {
        let has_names = project["services"][it]["ports"][0].get("name").is_some();
        format!("{it}: {{{resets}{}}}", if has_names { ", ports: !reset []" } else { "" })
    });
    let configs = names("configs").map(|it| format!("{it}: !override {{file: compose.yaml}}"));
    let [services, configs] =
        [services.collect::<Vec<_>>(), configs.collect()].map(|it| it.join(", "));
    format!("services: {{{services}}}\nconfigs: {{{configs}}}\n")
}

#[test]
#[ignore = "needs docker-compose and docker"]
fn the_projects_for_convert_agree_with_real_compose() {
    let filter = format!(r#"{FILTER} -e '/host_ip:/d' -e '/mode:/s/"//g'"#);
    let projects = root().join("fixtures/convert");
    for project in std::fs::read_dir(projects).unwrap().map(|it| it.unwrap().path()) {
        let folder = Repository::with(&[]);
        let run = |script: &str| {
            let mut command = Command::new("sh");
            command.args(["-c", script]).env("PROJECT", &project).current_dir(folder.path());
            let output = command.output().unwrap();
            assert!(output.status.success(), "{}: {script}: {output:?}", project.display());
            String::from_utf8(output.stdout).unwrap()
        };
        run(r#"cp -R "$PROJECT"/. ."#);
        let whole = serde_json::from_str(&run("docker-compose config --format json")).unwrap();
        folder.write("last.yaml", without_refused_keys(&whole));
        let files = ["compose.yaml", "compose.override.yaml", "last.yaml"].into_iter();
        let files: Vec<_> = files.filter(|it| folder.file(it).exists()).collect();
        let config = format!("compose -f {} config | {filter}", files.join(" -f "));
        folder.write("deploy.sh", format!("docker {config} | docker stack deploy -c - shop\n"));
        let ours = folder.run("specs --show-secrets");
        run(&format!("docker-{config} > real.txt && docker stack config -c real.txt"));
        let real = folder.run("specs -c real.txt -s shop --show-secrets");
        assert_eq!((ours.code, real.code), (0, 0), "{}: {ours:?} {real:?}", project.display());
        assert_eq!(ours.out, real.out, "{}", project.display());
    }
}

#[test]
fn a_raw_env_file_keeps_its_quotes() {
    let folder = pipeline(FILTER, "env_file: [{path: ./raw.env, format: raw}, web.env]", "");
    folder.write("raw.env", "B=\"d\"\n");
    let specs = folder.run("specs").out;
    assert!(specs.contains(r#""B=\"d\"""#) && specs.contains(r#""A=b c""#), "{specs}");
}

#[test]
fn compose_checks_every_required_variable() {
    let folder = pipeline(FILTER, "hostname: ${ZONE:?}-${RACK:-a}", "");
    assert!(!folder.run("check").out.contains("required-variable-forgotten"));
    assert!(folder.run("check --strict").out.contains("required-variable-missing"));
}

#[test]
fn dokploy_reads_no_octal_numbers_and_can_add_networks() {
    let folder = repository(&[(
        "compose.yaml",
        "services:\n  db: {image: 'example/db:1'}\n  web:\n    image: example/web:1\n    \
         deploy: {replicas: 2, placement: {}}\n    networks: [dokploy-network]\n    \
         environment: {UMASK: 022, DB: 'db:5432'}\n",
    )]);
    assert!(folder.run("specs").out.contains("UMASK=22"));
    assert!(findings(&folder, "info").contains(&"no-common-network".to_owned()));
}

/// Returns the path of each scalar that the schema has, with its shape. `*` is a name, `[]` an item.
fn scalar_keys(
    shape: &'static Shape,
    path: &[&'static str],
) -> Vec<(Vec<&'static str>, &'static Shape)> {
    let below = |segment, shape| scalar_keys(shape, &[path, &[segment]].concat());
    match shape {
        Shape::Any => Vec::new(),
        Shape::List { item, .. } => below("[]", item),
        Shape::Map(map) => below("*", map.value),
        Shape::OneOf(shapes) => shapes.iter().flat_map(|it| scalar_keys(it, path)).collect(),
        Shape::Changed { after, .. } => scalar_keys(after, path),
        Shape::Record(record) => {
            let own = record.types.contains(&Type::Bool).then(|| (path.to_vec(), shape));
            record.known(NEWEST).flat_map(|it| below(it.name, it.shape)).chain(own).collect()
        }
        _ => vec![(path.to_vec(), shape)],
    }
}

/// Returns a stack with `value` at `path`, and the keys that its neighbors require.
fn stack_with(path: &[&str], value: &Value) -> Value {
    let mut stack = json!({
        "services": { "a": {
            "image": "example/web:1",
            "networks": { "a": null },
            "volumes": [{ "type": "volume", "source": "a", "target": "/a" }],
            "secrets": [{ "source": "a" }],
            "configs": [{ "source": "a" }],
        } },
        "networks": { "a": {} },
        "volumes": { "a": {} },
        "secrets": { "a": { "file": "web.env" } },
        "configs": { "a": { "file": "web.env" } },
    });
    let mut node = &mut stack;
    for segment in path {
        let fresh = match *segment {
            "[]" if !node.is_array() => Some(json!([null])),
            "[]" => None,
            "published" | "protocol" | "mode" if node.is_null() && path[2] == "ports" => {
                Some(json!({ "target": 80 }))
            }
            "soft" | "hard" => Some(json!({ "soft": 2, "hard": 2 })),
            "tmpfs" if path.len() > 4 => Some(json!({ "type": "tmpfs", "target": "/a" })),
            "external" => Some(json!({})),
            _ => (!node.is_object()).then(|| json!({})),
        };
        if let Some(fresh) = fresh {
            *node = fresh;
        }
        node = match *segment {
            "[]" => &mut node[0],
            "*" if path.get(2) == Some(&"ulimits") && node.get("a").is_none() => {
                &mut node["nofile"]
            }
            "*" => &mut node["a"],
            key => &mut node[key],
        };
    }
    *node = value.clone();
    stack
}

/// Returns how swarm-plan differs from Compose and Docker for a stack, if it does.
fn difference_from_compose(stack: &Value) -> Option<String> {
    let folder = Repository::with(&[("web.env", "A=b\n")]);
    folder.write("compose.yaml", stack.to_string());
    let deploy =
        format!("docker compose -p shop config | {FILTER} | docker stack deploy -c - shop\n");
    folder.write("deploy.sh", deploy);
    let succeeds = |script: &str| {
        let mut command = Command::new("sh");
        command.args(["-c", script]).current_dir(folder.path()).output().unwrap().status.success()
    };
    let ours = folder.run("specs --show-secrets");
    if !succeeds("docker-compose -p shop config > printed.txt") {
        // The checks that only Compose makes are not modeled.
        let is_missed = ours.code == 0 && !succeeds("docker stack config -c compose.yaml");
        return is_missed.then(|| "Compose refuses the file".to_owned());
    }
    if !succeeds(&format!("{FILTER} < printed.txt > real.txt && docker stack config -c real.txt")) {
        return (ours.code == 0).then(|| "Docker refuses the output".to_owned());
    }
    let real = folder.run("specs -c real.txt -s shop --show-secrets");
    let differs = ours.code != real.code || (real.code == 0 && ours.out != real.out);
    let changed = ours.out.lines().zip(real.out.lines()).find(|(ours, real)| ours != real);
    differs.then(|| format!("{changed:?} {} {}", ours.err, real.err))
}

#[test]
#[ignore = "needs docker-compose and docker"]
fn every_scalar_key_agrees_with_real_compose() {
    let mut cases = Vec::new();
    for (path, shape) in scalar_keys(&keys::TOP, &[]) {
        let takes = |it| shape.types().contains(&it);
        let values = match shape {
            Shape::Duration { .. } => json!(["1d", "90s"]),
            _ if takes(Type::Text) && takes(Type::Number) => json!([2, true]),
            _ if takes(Type::Text) => json!([2]),
            _ if takes(Type::Bool) => json!(["yes", "false"]),
            _ if takes(Type::Number) => json!(["0.3", "1"]),
            _ => json!(["2"]),
        };
        for value in values.as_array().unwrap() {
            cases.push((format!("{}: {value}", path.join(".")), stack_with(&path, value)));
        }
    }
    cases.dedup();
    assert!(cases.len() > 150, "{} cases", cases.len());
    let differences: Vec<_> = cases
        .iter()
        .filter_map(|(name, stack)| Some(format!("{name}: {}", difference_from_compose(stack)?)))
        .collect();
    assert!(differences.is_empty(), "{differences:#?}");
}

#[test]
fn compose_merges_the_files_and_names_the_volumes() {
    let script = format!(
        "docker compose -f app/a.yml -f app/b.yml config | {FILTER} | docker stack deploy -c - shop"
    );
    let base = format!(
        "{WEB}    environment: [DEBUG=1]\n    volumes: ['data:/data']\nvolumes: {{data: }}\n"
    );
    let later = "services:\n  web:\n    environment: !override {REGION: north}\n";
    let specs = repository(&[("app/a.yml", &base), ("app/b.yml", later), ("deploy.sh", &script)])
        .run("specs")
        .out;
    assert!(
        specs.contains("app_data") && specs.contains("REGION=north") && !specs.contains("DEBUG"),
        "{specs}"
    );
}

#[test]
fn an_unknown_filter_gives_no_error() {
    let folder = pipeline("./repair", "depends_on: [db]", "");
    assert_eq!(findings(&folder, "error"), [""; 0]);
    assert!(findings(&folder, "info").contains(&"compose-output-refused".to_owned()));
}

#[test]
fn a_broken_file_of_komodo_is_named() {
    let resources = "[[stack]]\nname = \"shop\n[stack.config]\nswarm = \"main\"\n";
    let stack = "services:\n  web:\n    image: nginx:1.27\n    deploy: {replicas: 2}\n";
    let output = repository(&[("komodo.toml", resources), ("stack.yml", stack)]).run("check");
    assert!(output.out.contains("komodo.toml"), "{output:?}");
}
