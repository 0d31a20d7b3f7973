//! Tests that input files give the same result in any encoding or spelling, or a message that names
//! the cause, and that no message contains a secret.

use std::fs;
use std::path::Path;

use regex::Regex;
use serde_json::json;

use crate::support::Sweep;
use crate::support::{CommandOutput, Repository, repository};

/// A marker that is used as the value of a secret.
const SECRET: &str = "MARKx9f8e7d";

const STACK: &str = "services:\n  web:\n    image: nginx:1.27\n";

#[test]
fn accepts_deep_nesting_that_docker_accepts() {
    let deep = format!("{STACK}x-a: {}{}\n", "[".repeat(600), "]".repeat(600));
    let dir = Repository::with(&[("stack.yml", &deep), ("nodes.yml", "nodes: {a: }\n")]);
    for words in ["check stack.yml", "specs -c stack.yml", "plan -c stack.yml -n nodes.yml"] {
        assert_eq!(dir.run(words).code, 0, "{words}");
    }
    assert!(dir.run("config -c stack.yml").out.contains(&"- ".repeat(599)));
}

#[test]
fn an_env_file_is_read_as_a_shell_reads_it() {
    let stack = "services: {web: {image: \"web:${TAG}\", environment: {LEVEL: \"${LEVEL}\"}}}\n";
    let env = "LEVEL=info  # checked\nTAG=\"1.4\" # quoted\n";
    let dir = Repository::with(&[("stack.yml", stack), ("prod.env", env)]);
    let config = dir.run("config --env-file prod.env -c stack.yml").out;
    assert!(config.contains("image: web:1.4\n") && config.contains("LEVEL: info\n"), "{config}");
}

#[test]
fn lines_of_an_env_file_may_end_in_a_carriage_return_alone() {
    let stack = "services:\n  web:\n    image: ${IMAGE}:${TAG}\n";
    let dir =
        Repository::with(&[("stack.yml", stack), ("prod.env", "# shop\rIMAGE=web\rTAG=1.4\r")]);
    let output = dir.run("config -c stack.yml --env-file prod.env");
    assert!(output.out.contains("image: web:1.4\n"), "{output:?}");
}

#[test]
fn errors_do_not_quote_lines_of_an_env_file() {
    let stack = "services: {web: {image: web:1.4, env_file: app.env}}\n";
    let dir = Repository::with(&[("stack.yml", stack), ("nodes.yml", "nodes: {a: }\n")]);
    let line = |start: &str| [start.as_bytes(), SECRET.as_bytes(), b"\xe4\n"].concat();
    let bytes = |it: &[u8]| it.iter().map(u8::to_string).collect::<Vec<_>>().join(" ");
    for (line, help) in [
        (line("DB_PASSWORD="), "save the file as UTF-8"),
        (format!("={SECRET}\n").into_bytes(), "NAME=VALUE"),
        (format!("{SECRET} a=b\n").into_bytes(), "NAME=VALUE"),
        (format!("\u{a0}a b={SECRET}\n").into_bytes(), "NAME=VALUE"),
    ] {
        dir.write("app.env", [b"LOG_LEVEL=info\n", line.as_slice()].concat());
        for words in [
            "config -c stack.yml",
            "specs -c stack.yml",
            "plan -c stack.yml -n nodes.yml",
            "diff stack.yml stack.yml",
            "ports -c stack.yml -n nodes.yml",
            "check stack.yml",
            "check stack.yml --format json",
        ] {
            let CommandOutput { out, err, .. } = dir.run(words);
            let is_leaked = [&out, &err]
                .iter()
                .any(|it| it.contains(SECRET) || it.contains(&bytes(SECRET.as_bytes())));
            assert!(!is_leaked, "{words}: {out}{err}");
        }
        assert!(dir.run("check stack.yml").out.contains(help));
    }
}

#[test]
fn inventory_values_are_parsed_or_rejected_with_a_location() {
    let stack = "services:\n  web:\n    image: web:1.4\n    deploy:\n      resources: \
                 {reservations: {memory: 100G}}\n";
    let dir = Repository::with(&[("stack.yml", stack)]);
    let plan = |node: &str| {
        dir.write(
            "nodes.yml",
            format!("nodes:\n  m1: {{role: manager, memory: 4GiB}}\n  {node}\n"),
        );
        dir.run("plan -s shop -c stack.yml -n nodes.yml")
    };
    for enough in [
        "w1: {memory: 200Gi}",
        "w1: {RAM: 200 GiB}",
        "w1: {memory: 200\u{a0}GB}",
        "w1: {Memory: 204800Mi}",
        "w1: {memory: 2e11}",
        "w1: {memory_bytes: 200000000000.0}",
    ] {
        assert_eq!(plan(enough).code, 0, "{enough}");
    }
    for too_little in [
        "w1: {memory: 8Gi}",
        "w1: {mem: 8gb}",
        "w1: {memory: 200GiB, availability: drained}",
        "w1: {memory: 200GiB, Availability: Paused}",
        "w1: {memory: 200GiB, state: DOWN}",
    ] {
        assert_eq!(plan(too_little).code, 1, "{too_little}");
    }
    for (unreadable, place) in [
        ("w1: {memory: plenty}", "3:16"),
        ("w1: {availability: maybe}", "3:22"),
        ("w1: {cpus: four}", "3:14"),
        ("w1: {memroy: 8GiB}", "3:8"),
        ("w1: {memory: 200}", "3:16"),
        ("w1: 8GiB", "3:7"),
    ] {
        let CommandOutput { code, out, err } = plan(unreadable);
        assert_eq!((code, out.as_str()), (2, ""), "{unreadable}");
        assert!(err.contains(&format!("--> nodes.yml:{place}\n")), "{err}");
    }
}

#[test]
fn masks_a_value_under_secrets() {
    let stack = format!(
        "services:\n  web:\n    image: web:1.4\n    secrets: [db, tok, api]\nsecrets:\n  \
         db: {{content: {SECRET}-1}}\n  tok:\n    value: {SECRET}-2\n  api: {SECRET}-3\n"
    );
    let dir = Repository::with(&[("stack.yml", &stack)]);
    for words in ["check stack.yml", "config -c stack.yml", "check --format json stack.yml"] {
        let CommandOutput { code, out, err } = dir.run(words);
        assert_eq!(code, 1, "{words}");
        assert!(!out.contains(SECRET) && !err.contains(SECRET), "{words}: {out}{err}");
    }
    assert!(dir.run("check stack.yml").out.contains("db: {content: ***"));
}

#[test]
fn masks_a_value_under_secrets_on_a_malformed_line() {
    for lines in [
        "  db:~",
        "  db:\u{a0}~",
        "  db=~ # new",
        "- db=~",
        "- db: ~",
        "\u{a0} db: ~",
        "  db: *~",
        "  db:\n\u{a0}   value: ~",
        "  api:\n    external: true\n\n# more\n  db=~",
    ] {
        let stack = format!("{STACK}secrets:\n{}\n", lines.replace('~', SECRET));
        let dir = Repository::with(&[("stack.yml", &stack)]);
        for words in ["check stack.yml", "config -c stack.yml", "check --format json stack.yml"] {
            let CommandOutput { code, out, err } = dir.run(words);
            assert_eq!(code, 1, "{words}: {lines}");
            assert!(!out.contains(SECRET) && !err.contains(SECRET), "{words}: {out}{err}");
        }
    }
    let stack =
        format!("secrets:\n  db:\n    labels:\n      shared: true\n{STACK}    init: 12345\n");
    let out = Repository::with(&[("stack.yml", &stack)]).run("check stack.yml").out;
    assert!(out.contains("shared: true") && out.contains("init: 12345"), "{out}");
}

#[test]
fn suggested_commands_quote_names_for_the_shell() {
    let stack = "services: {web: {image: web:1.4, secrets: [tok], networks: [front]}}\nsecrets:\n  \
                 tok: {external: true, name: \"tok; touch HACKED\"}\nnetworks:\n  \
                 front: {external: true, name: \"front$$(touch HACKED)\"}\n";
    let nodes = "nodes: {m1: {role: manager}}\nsecrets: []\nnetworks: {}\n";
    let dir = Repository::with(&[("stack.yml", stack), ("nodes.yml", nodes)]);
    let found = dir.json("check -n nodes.yml stack.yml");
    let found = found["findings"].as_array().unwrap().iter();
    let helps: Vec<&str> = found.filter_map(|it| it["help"].as_str()).collect();
    for command in [
        "`docker secret create 'tok; touch HACKED' FILE`",
        "`docker network create -d overlay 'front$(touch HACKED)'`",
    ] {
        assert!(helps.iter().any(|it| it.contains(command)), "{command}: {helps:?}");
    }
    let nodes = "nodes: {'-rf; ls': {role: manager, availability: drain}}\n";
    dir.write("nodes.yml", nodes);
    dir.write("stack.yml", STACK);
    let plan = dir
        .run("plan -c stack.yml -n nodes.yml")
        .out
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ");
    assert!(plan.contains("--availability active -- '-rf; ls'"), "{plan}");
}

/// Returns the same content in different encodings and line endings, each with a description.
fn forms(text: &str) -> Vec<(&'static str, Vec<u8>)> {
    let wide = |bytes: fn(u16) -> [u8; 2]| {
        let units = "\u{feff}".encode_utf16().chain(text.encode_utf16());
        units.flat_map(bytes).collect::<Vec<u8>>()
    };
    vec![
        ("as it is", text.into()),
        ("Windows' line ends", text.replace('\n', "\r\n").into()),
        ("no line end at the end", text.trim_end().into()),
        ("trailing spaces", text.replace('\n', "  \n").into()),
        ("a byte order mark", format!("\u{feff}{text}").into()),
        ("UTF-16", wide(u16::to_le_bytes)),
        ("UTF-16, the high byte first", wide(u16::to_be_bytes)),
    ]
}

#[test]
fn every_input_file_gives_the_same_result_in_any_encoding() {
    let stack = "services:\n  web:\n    image: nginx:1.27\n    hostname: \"${CITY}\"\n    \
                 deploy:\n      placement: {constraints: [node.labels.city == Köln]}\n";
    let nodes = "nodes:\n  a:\n    role: manager\n    labels: {city: Köln}\n";
    let settings = "[rules]\nimage-latest-tag = \"error\"\nunset-variable = \"off\"\n";
    let swarm = json!({
        "schema": "swarm-plan/snapshot/1",
        "source": "Köln 😀",
        "hashed": false,
        "info": {},
        "nodes": [{
            "ID": "a",
            "Spec": { "Role": "manager", "Labels": { "city": "Köln" } },
            "Status": { "State": "ready" },
            "Description": { "Resources": { "NanoCPUs": 4_000_000_000_i64, "MemoryBytes": 1_i64 << 33 } },
        }],
        "services": [{
            "ID": "s",
            "Version": { "Index": 12 },
            "Spec": {
                "Name": "shop_web",
                "Labels": { "com.docker.stack.namespace": "shop" },
                "Mode": { "Replicated": { "Replicas": 2 } },
                "TaskTemplate": {
                    "ContainerSpec": { "Image": "nginx:1.26" },
                    "Resources": { "Reservations": { "MemoryBytes": 1 << 20 } },
                },
            },
        }],
        "tasks": [],
    });
    let dir = Repository::with(&[
        ("stack.yml", stack),
        ("nodes.yml", nodes),
        ("prod.env", "# Köln\nCITY=Köln\n"),
        ("settings.toml", settings),
        ("swarm.json", &format!("{swarm:#}\n")),
    ]);
    let report = dir.run("check stack.yml --format json").out;
    dir.write("baseline.json", &report);
    dir.run("diff --snapshot swarm.json -s shop -c stack.yml --output changes.json");
    let number = Regex::new(r"(?m)([ :])(\d+)(,?)$").unwrap();
    let inputs = [
        ("stack.yml", "config -c stack.yml --env-file prod.env"),
        ("prod.env", "config -c stack.yml --env-file prod.env"),
        ("nodes.yml", "plan -c stack.yml -n nodes.yml -s shop"),
        ("settings.toml", "check stack.yml --settings settings.toml"),
        ("baseline.json", "check stack.yml --baseline baseline.json"),
        ("swarm.json", "diff --snapshot swarm.json -s shop -c stack.yml"),
        ("swarm.json", "plan -n swarm.json -s shop -c stack.yml"),
        ("changes.json", "diff --snapshot swarm.json -s shop -c stack.yml --check changes.json"),
    ];
    for (round, (file, words)) in inputs.into_iter().enumerate() {
        let text = fs::read_to_string(dir.path().join(file)).unwrap();
        let expected = dir.run(words);
        assert!(expected.code < 2, "{words}: {}", expected.err);
        let pointed = number.replace_all(&text, "$1$2.0$3");
        let is_json = Path::new(file).extension().is_some_and(|it| it == "json");
        assert!(!is_json || pointed != text, "{file} has no numbers");
        let pointed = is_json.then(|| ("whole numbers with a point", pointed.as_bytes().to_vec()));
        for (form, bytes) in Sweep::one_in(3).in_round(round, forms(&text)).chain(pointed) {
            dir.write(file, bytes);
            assert_eq!(dir.run(words), expected, "{file} with {form}");
        }
        dir.write(file, text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>());
        let CommandOutput { code, err, .. } = dir.run(words);
        assert!(code == 2 && err.contains("save the file as UTF-8"), "{file}: {err}");
        dir.write(file, text);
    }
}

#[test]
fn a_discovered_stack_in_unmarked_utf_16_is_an_error() {
    let dir = Repository::with(&[]);
    for text in [STACK.to_owned(), format!("# Köln\n{STACK}")] {
        dir.write("stack.yml", text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>());
        let CommandOutput { code, err, .. } = dir.run("check");
        assert!(code == 2 && err.contains("stack.yml: line 1 is not valid text"), "{err}");
    }
}

#[test]
fn a_secret_after_the_byte_order_mark_of_an_env_file_is_found_and_masked() {
    let stack = "services: {web: {image: web:1.4, env_file: app.env}}\n";
    let dir = repository(&[("stack.yml", stack), ("app.env", "DB_PASSWORD=Xk29vLqp71Zt\n")]);
    let expected = dir.run("check stack.yml");
    assert!(expected.out.contains("DB_PASSWORD=***"), "{expected:?}");

    dir.write("app.env", "\u{feff}DB_PASSWORD=Xk29vLqp71Zt\n");
    dir.commit();
    assert_eq!(dir.run("check stack.yml"), expected);
}

#[test]
fn snapshots_may_have_unicode_escapes_and_decimal_points() {
    let spec = |memory: &str| {
        format!(
            r#"{{"schema": "swarm-plan/snapshot/1", "source": "\ud83d\ude00 K\u00f6ln", "hashed": false,
            "info": {{}}, "tasks": [], "nodes": [{{"ID": "a", "Status": {{"State": "ready"}},
            "Description": {{"Hostname": "\ud83d\ude00", "Resources": {{"MemoryBytes": 1000}}}}}}],
            "services": [{{"ID": "s", "Spec": {{"Name": "x_web", "TaskTemplate": {{"Resources":
            {{"Reservations": {{"MemoryBytes": {memory}}}}}}}}}}}]}}"#
        )
    };
    let dir = Repository::with(&[("stack.yml", STACK), ("swarm.json", &spec("2000"))]);
    let words = "plan -n swarm.json -s shop -c stack.yml";
    let expected = dir.run(words);
    assert!(expected.out.contains("😀") && expected.code == 0, "{expected:?}");
    dir.write("swarm.json", spec("2000.0"));
    assert_eq!(dir.run(words), expected);
}

#[test]
fn setting_values_are_case_insensitive() {
    let dir = Repository::with(&[("stack.yml", "services: {web: {image: nginx}}\n")]);
    for (level, severity) in [("ERROR", "error"), (" Error ", "error"), ("Warning", "warning")] {
        dir.write("swarm-plan.toml", format!("[rules]\nimage-latest-tag = \"{level}\"\n"));
        let found = dir.json("check stack.yml");
        let mut found = found["findings"].as_array().unwrap().iter();
        let found = found.find(|it| it["rule"] == "image-latest-tag").unwrap();
        assert_eq!(found["severity"], severity, "{level}");
    }
    dir.write("swarm-plan.toml", "preset = \"Pedantic\"\n[rules]\nimage-latest-tag = \"OFF\"\n");
    assert!(!dir.run("check stack.yml").out.contains("image-latest-tag"));
}

#[test]
fn names_the_invisible_character_that_causes_an_error() {
    for (character, name) in [
        ("\u{a0}", "this is a no-break space (U+00A0)"),
        ("\u{3000}", "replace each U+3000 with a normal space"),
        ("\u{200b}", "remove each U+200B"),
    ] {
        for stack in [
            "services:\n~~web:\n~~~~image:~web:1.4\n",
            "services:\n  web:\n    image: web:1.4\n~ ~ init: true\n",
            "services:\n  web:\n    image:~web:1.4\n",
            "services:\n  web:\n    image:~web:1.4\n    init: true\n",
            "services:\n  web:\n    image: web:1.4~\n",
            "services:\n  web:\n    image~: web:1.4\n",
            "services:\n  web:\n    image: web:1.4\n    ports:\n    -~80:80\n",
            "services:\n  web:\n    image: web:1.4\n    networks: [default,~a]\nnetworks: {a: }\n",
        ] {
            let dir = Repository::with(&[("stack.yml", &stack.replace('~', character))]);
            let output = dir.run("check stack.yml");
            assert!(output.code == 1 && output.out.contains(name), "{stack}{}", output.out);
        }
    }
}

#[test]
fn a_harmless_no_break_space_is_not_blamed_for_another_error() {
    for line in ["comand: echo a\u{a0}", "init: 10\u{a0}km", "init: 1 # a:\u{a0}b"] {
        let dir = Repository::with(&[("stack.yml", &format!("\u{feff}a: b\n{STACK}    {line}\n"))]);
        let output = dir.run("check stack.yml");
        assert!(output.out.contains("2 errors") && !output.out.contains("U+"), "{}", output.out);
    }
}

#[test]
fn a_no_break_space_is_named_in_an_inventory_an_env_file_and_settings() {
    let nodes = "nodes:\n  a: {role: manager}\n\u{a0} b: {}\n";
    let dir = Repository::with(&[("stack.yml", STACK), ("nodes.yml", nodes)]);
    let output = dir.run("plan -s shop -c stack.yml -n nodes.yml");
    assert_eq!((output.code, output.out.as_str()), (2, ""));
    assert!(output.err.contains("no-break space (U+00A0) at nodes.yml:3:1"), "{}", output.err);
    assert!(dir.run("check stack.yml -n nodes.yml").out.contains("this is a no-break space"));
    dir.write("prod.env", "export\u{a0}TAG=1.4\n");
    let output = dir.run("check stack.yml --env-file prod.env");
    assert!(output.err.contains("prod.env:1: there is a no-break space"), "{}", output.err);
    dir.write("prod.env", "A=1\nTAG\u{200b}=1.4\n");
    let output = dir.run("check stack.yml --env-file prod.env");
    assert!(output.err.contains("prod.env:2: there is an invisible character"), "{}", output.err);
    for line in ["preset\u{a0}= \"all\"\n", "preset =\u{a0}\"all\"\n"] {
        dir.write("swarm-plan.toml", line);
        assert!(dir.run("check stack.yml").err.contains("this is a no-break space"), "{line}");
    }
}
