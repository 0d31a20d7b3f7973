//! Tests that no output contains the value of a secret, even if the file has other errors.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use swarm_plan::diagnostic::Finding;
use swarm_plan::output::{CheckFormat, CheckView, StackDiagnostics};
use swarm_plan::testing;
use swarm_plan_core::hidden::hidden;
use swarm_plan_core::stack::environment::Environment;
use termcolor::NoColor;

use crate::support::Sweep;
use crate::support::{Case, Findings, formats_of, read, root};

/// A secret value that appears nowhere else in a stack or a message.
const VALUE: &str = "Zq7-wV93kTmX-41pR";

/// Runs `check` on a file in every format, and returns all of its output.
fn check_output(path: &Path, args: &[&str]) -> String {
    let mut printed = String::new();
    for format in &formats_of("check") {
        let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        command.current_dir(path.parent().unwrap()).env_clear().env("SWARM_PLAN_LOG", "debug");
        command.arg("check").arg(path).args(["--format", format]).args(args);
        let output = command.output().unwrap();
        assert!(output.status.code().is_some_and(|it| it < 2), "{output:?}");
        printed += &without_pages(std::str::from_utf8(&output.stdout).unwrap());
        printed += std::str::from_utf8(&output.stderr).unwrap();
    }
    printed
}

/// Renders findings in every format.
fn formats(findings: &Findings) -> String {
    let (sources, analysis) = (&findings.sources, &findings.analysis);
    let hidden = &hidden(sources, &analysis.stack, &Environment::new());
    let mut out = NoColor::new(Vec::new());
    for format in CheckFormat::ALL {
        let silenced = &analysis.silenced;
        let mut stack = StackDiagnostics::new(sources, &analysis.diagnostics);
        (stack.silenced, stack.hidden) = (silenced, hidden);
        let stacks = [stack];
        format.write(CheckView::of(&stacks), &mut out).unwrap();
    }
    without_pages(&String::from_utf8(out.into_inner()).unwrap())
}

/// Removes rule pages from the output, because their examples have the same values as the fixtures.
fn without_pages(output: &str) -> String {
    static PAGES: LazyLock<Vec<String>> = LazyLock::new(|| {
        let pages =
            testing::BUILT_IN.iter().map(|it| serde_json::to_string(&it.page_with_reports(&[])));
        pages.collect::<Result<_, _>>().unwrap()
    });
    let mut printed = output.to_owned();
    for page in PAGES.iter() {
        if printed.contains(page) {
            printed = printed.replace(page, "\"\"");
        }
    }
    printed
}

/// Returns the values that the `secret-in-*` rules mark in a fixture.
fn values(path: &Path) -> BTreeSet<String> {
    let findings = Case::fixture(path).check();
    let secret = |it: &&Finding| it.rule.starts_with("secret-in-");
    let text = |finding: &Finding| {
        let text = &findings.sources.get(finding.span.source).text[finding.span.range()];
        text.trim_matches(['"', '\'']).to_owned()
    };
    findings.analysis.diagnostics.iter().filter(secret).map(text).collect()
}

fn fixtures() -> Vec<PathBuf> {
    let entries = fs::read_dir(root().join("fixtures/rules")).unwrap();
    let paths = entries.map(|it| it.unwrap().path());
    let mut found: Vec<_> = (paths)
        .filter(|it| it.file_name().unwrap().to_str().unwrap().starts_with("secret_in_"))
        .collect();
    found.sort();
    found
}

#[test]
fn secrets_in_rule_fixtures_are_never_printed() {
    let mut count = 0;
    let sweep = Sweep::one_in(3);
    for path in sweep.of(fixtures()) {
        let values = values(&path);
        assert!(!values.is_empty(), "{} has no secret", path.display());
        // Inside this repository, every run would also read all of its scripts.
        let directory = tempfile::tempdir().unwrap();
        let copy = directory.path().join(path.file_name().unwrap());
        assert!(Command::new("cp").arg("-R").args([&path, &copy]).status().unwrap().success());
        let stack = if path.is_dir() { copy.join("stack.yml") } else { copy };
        let printed = check_output(&stack, &[]);
        for value in &values {
            assert!(!printed.contains(value.as_str()), "{}: {value}\n{printed}", stack.display());
        }
        count += values.len();
    }
    assert!(count > sweep.share(8), "{count} values");
}

/// Ways to introduce an error into a line that has a secret.
const BREAKS: &[fn(&str) -> String] = &[
    |line| line.replacen(": ", ":", 1),
    |line| line.replacen(": ", ": \"", 1),
    |line| line.replacen(": ", ": [", 1),
    |line| line.replacen(": ", ": {", 1),
    |line| line.replacen(": ", ": @", 1),
    |line| line.replacen(": ", ": *", 1),
    |line| line.replacen(": ", ": !!int ", 1),
    |line| line.replacen(": ", ": x: ", 1),
    |line| line.replacen(": ", ":\t", 1),
    |line| line.replacen("- ", "-", 1),
    |line| line.replacen('"', "", 1),
    |line| format!("\t{line}"),
    |line| format!(" {line}"),
    |line| format!("{line} ]"),
    |line| format!("{line}\u{1b}"),
    |line| format!("{line}\n{line}"),
    |line| format!("{line}\n   x"),
    |line| format!("?{line}"),
    |line| line.replacen(": ", ": ${", 1),
    |line| line.replacen(": ", ": $", 1),
    |line| line.replacen(": ", ": {{", 1),
];

#[test]
fn secrets_on_malformed_lines_are_never_printed() {
    let mut shown = String::new();
    let sweep = Sweep::one_in(4);
    let (mut texts, mut leaks) = (0, 0);
    for path in fixtures().into_iter().filter(|it| it.is_file()) {
        let text = read(&path);
        for value in values(&path) {
            let Some(at) = text.lines().position(|it| it.contains(&value)) else { continue };
            for (way, change) in sweep.in_round(at, BREAKS.iter().enumerate()) {
                let lines = text.lines().enumerate();
                let lines = lines
                    .map(|(line, text)| if line == at { change(text) } else { text.to_owned() });
                let broken = lines.collect::<Vec<_>>().join("\n");
                texts += 1;
                let findings = Case::of(&broken).check();
                let printed = formats(&findings);
                if printed.contains(&value) {
                    leaks += 1;
                    shown += &format!("{} {} way {way}: {value}\n", path.display(), at + 1);
                }
            }
        }
    }
    assert!(texts > sweep.share(100), "{texts}");
    assert_eq!(leaks, 0, "{leaks} of {texts}\n{shown}");
}

/// Valid and invalid stacks in which `VALUE` is a secret because of its context.
const PLACES: &[&str] = &[
    "services: {web: {image: nginx:1, environment: {DB_PASSWORD: VALUE}}}",
    "services: {web: {image: nginx:1, environment: [DB_PASSWORD=VALUE]}}",
    "services: {web: {image: nginx:1, environment: [\"DB_PASSWORD=VALUE\", \"DB_PASSWORD=VALUE\"]}}",
    "services: {web: {image: nginx:1, environment: {DB_PASSWORD: [VALUE]}}}",
    "services: {web: {image: nginx:1, environment: {DB_PASSWORD: 'VALUE', DB_PASSWORD: 'VALUE'}}}",
    "services: {web: {image: nginx:1, environment: {DB_PASSWORD: \"VALUE{{.Nope}}\"}}}",
    "services: {web: {image: nginx:1, environment: {DB_PASSWORD: \"VALUE${\"}}}",
    "services: {web: {image: nginx:1, environment: {DB_PASSWORD: \"${X:-VALUE}\"}}}",
    "services: {web: {image: nginx:1, environment: {DB_PASSWORD: \"${X:?VALUE}\"}}}",
    "services: {web: {image: nginx:1, environment: {DB_PASSWORD: !!int VALUE}}}",
    "services: {web: {image: nginx:1, environment: {DB_PASSWORD: !!binary VALUE}}}",
    "services: {web: {image: nginx:1, environment: {DB_PASSWORD: \"V\\x41VALUE\"}, x: 1}}",
    "services: {web: {image: nginx:1, environment: {URL: \"postgres://a:VALUE@db/x\"}}}",
    "services: {web: {image: nginx:1, environment: {URL: \"postgres://a:VALUE@db/x {{\"}}}",
    "services: {web: {image: \"https://a:VALUE@registry.example.com/x\"}}",
    "services: {web: {image: nginx:1, build: {context: ., args: {NPM_TOKEN: VALUE}}}}",
    "services: {web: {image: nginx:1, build: {context: \"https://a:VALUE@git.example.com/x\"}}}",
    "services: {web: {image: nginx:1, command: \"serve --password VALUE\"}}",
    "services: {web: {image: nginx:1, command: \"serve --password=VALUE '\"}}",
    "services: {web: {image: nginx:1, command: [serve, --password, VALUE]}}",
    "services: {web: {image: nginx:1, entrypoint: [serve, --password=VALUE]}}",
    "services: {web: {image: nginx:1, entrypoint: {x: --password=VALUE}}}",
    "services: {web: {image: nginx:1, healthcheck: {test: \"curl -u a:VALUE http://x\"}}}",
    "services: {web: {image: nginx:1, healthcheck: {test: [NOPE, \"redis-cli -a VALUE ping\"]}}}",
    "services: {web: {image: nginx:1, labels: {db.password: VALUE}}}",
    "services: {web: {image: nginx:1, labels: [\"db.password=VALUE\", \"db.password=VALUE\"]}}",
    "services: {web: {image: nginx:1, deploy: {labels: {db.password: VALUE}, mode: x}}}",
    "services: {web: {image: nginx:1, logging: {driver: x, options: {splunk-token: VALUE}}}}",
    "services: {web: {image: nginx:1, logging: {driver: x, options: {splunk-token: [VALUE]}}}}",
    "services: {web: {image: nginx:1, x-db: {password: VALUE}, y: 1}}",
    "services: {web: {image: nginx:1, password: VALUE}}",
    "services: {web: {image: nginx:1}}\nx-password: VALUE\ny: 1",
    "services: {web: {image: nginx:1}}\nvolumes: {a: {driver_opts: {o: \"user=a,password=VALUE\"}, x: 1}}",
    "services: {web: {image: nginx:1}}\nnetworks: {a: {driver_opts: {password: VALUE}, x: 1}}",
    "services: {web: {image: nginx:1}}\nsecrets: {a: {file: x, password: VALUE}}",
    "services: {web: {image: nginx:1}}\nconfigs: {a: {file: x, labels: {password: VALUE}}}",
    "services: {web: {image: nginx:1, environment: {DB_PASSWORD: VALUE}}} }",
    "services:\n  web:\n    environment:\n      DB_PASSWORD: VALUE: x\n",
    "services:\n  web:\n    environment:\n      DB_PASSWORD: 'VALUE\n",
    "services:\n  web:\n    environment:\n\t  DB_PASSWORD: VALUE\n",
    "services:\n  web:\n    environment:\n      DB_PASSWORD:VALUE\n",
    "services:\n  web:\n    environment:\n      - DB_PASSWORD=VALUE\n      DB_PASSWORD: VALUE\n",
    "services:\n  web:\n    environment:\n      DB_PASSWORD: |\n        VALUE\n     x\n",
    "services:\n  web:\n    environment:\n      DB_PASSWORD: >-\n        VALUE\n        {{.Nope}}\n",
    "services:\n  web:\n    environment:\n      DB_PASSWORD: @VALUE\n",
    "services:\n  web:\n    environment:\n      DB_PASSWORD: %VALUE\n",
    "services:\n  web:\n    environment:\n      DB_PASSWORD: *VALUE\n",
    "services:\n  web:\n    environment:\n      DB_PASSWORD: [VALUE\n",
];

/// Stacks with `TOKEN` in various positions. A value in a known token format is a secret anywhere.
const TOKEN_PLACES: &[&str] = &[
    "services: {web: {image: TOKEN}}",
    "services: {web: {image: \"nginx:TOKEN:x\"}}",
    "services: {TOKEN: {image: nginx:1, x: 1}}",
    "services: {web: {image: nginx:1, TOKEN: 1}}",
    "services: {web: {image: nginx:1, ports: [TOKEN]}}",
    "services: {web: {image: nginx:1, ports: [{target: TOKEN}]}}",
    "services: {web: {image: nginx:1, volumes: [\"TOKEN:/x:/y:/z\"]}}",
    "services: {web: {image: nginx:1, volumes: [{type: TOKEN, target: /a}]}}",
    "services: {web: {image: nginx:1, networks: [TOKEN]}}",
    "services: {web: {image: nginx:1, secrets: [TOKEN]}}",
    "services: {web: {image: nginx:1, configs: [{source: TOKEN}]}}",
    "services: {web: {image: nginx:1, env_file: TOKEN}}",
    "services: {web: {image: nginx:1, deploy: {mode: TOKEN}}}",
    "services: {web: {image: nginx:1, deploy: {replicas: TOKEN}}}",
    "services: {web: {image: nginx:1, deploy: {update_config: {delay: TOKEN}}}}",
    "services: {web: {image: nginx:1, deploy: {resources: {limits: {cpus: TOKEN}}}}}",
    "services: {web: {image: nginx:1, deploy: {resources: {limits: {memory: TOKEN}}}}}",
    "services: {web: {image: nginx:1, deploy: {placement: {constraints: [TOKEN]}}}}",
    "services: {web: {image: nginx:1, deploy: {placement: {constraints: [node.role == TOKEN]}}}}",
    "services: {web: {image: nginx:1, hostname: \"{{.TOKEN}}\"}}",
    "services: {web: {image: nginx:1, hostname: \"${X:-TOKEN}{{\"}}",
    "services: {web: {image: nginx:1, hostname: \"${!TOKEN}\"}}",
    "services: {web: {image: nginx:1, extra_hosts: [TOKEN]}}",
    "services: {web: {image: nginx:1, tty: TOKEN}}",
    "services: {web: {image: nginx:1, user: TOKEN, cap_add: [TOKEN, TOKEN]}}",
    "services: {web: {image: nginx:1}}\nsecrets: {a: {file: TOKEN}}",
    "services: {web: {image: nginx:1}}\nconfigs: {a: {external: true, file: TOKEN}}",
    "services: {web: {image: nginx:1}}\nnetworks: {a: {ipam: {config: [{subnet: TOKEN}]}}}",
    "services: {web: {image: nginx:1}}\nnetworks: {a: {external: TOKEN}}",
    "services: {web: {image: nginx:1}}\nvolumes: {a: {driver: TOKEN, x: 1}}",
    "services: {web: {image: nginx:1}}\nversion: TOKEN",
    "services: {web: {image: nginx:1}}\nTOKEN: 1",
    "services: {web: &TOKEN {image: nginx:1, x: *TOKEN}}",
    "services: {web: {image: !TOKEN nginx:1}}",
    "services: TOKEN",
    "TOKEN",
    "- TOKEN",
    "services: {web: {image: nginx:1}} # swarm-plan: ignore[TOKEN]",
    "services: {web: {image: nginx:1, image: TOKEN}}",
    "services: {web: {image: nginx:1, command: \"'TOKEN\"}}",
    "services: {web: {image: nginx:1, credential_spec: {config: TOKEN}}}",
    "services: {web: {image: \"${X:?TOKEN}\"}}",
    "services: {web: {image: \"${X?set it to TOKEN or so}\"}}",
    "services: {web: {image: nginx:1, command: [a, \"${X:?TOKEN}\"]}}",
    "services: {web: {image: nginx:1, networks: [\"${X:-TOKEN}\"]}}",
    "services: {web: {image: nginx:1, ports: [\"${X:-TOKEN}\"]}}",
    "services: {web: {image: nginx:1, deploy: {mode: \"${X-TOKEN}\", replicas: \"${X:-TOKEN}\"}}}",
    "services: {web: {image: nginx:1, hostname: \"${TOKEN}\"}}",
    "services: {web: {image: nginx:1, hostname: \"${X:?TOKEN\"}}",
    "services: {web: {image: nginx:1, \"${X:?TOKEN}\": 1}}",
    "services: {web: {image: nginx:1, environment: {TOKEN: [1]}}}",
    "services: {web: {image: nginx:1, labels: {TOKEN: 1, TOKEN: 2}}}",
    "services: {web: {image: nginx:1, deploy: {\"${X:-TOKEN}\": 1}}}",
    "services: {web: {image: nginx:1, extra_hosts: {TOKEN: {}}}}",
    "services: {web: {image: nginx:1, ? [TOKEN] : 1}}",
    "services: {web: {image: nginx:1}}\nnetworks: {TOKEN: {x: 1}}",
    "services: {web: {image: nginx:1}}\nsecrets: {TOKEN: {file: x}}",
];

#[test]
fn secrets_are_masked_in_every_position_of_a_stack() {
    let token = format!("ghp_{}", "9aK2mP4xR7tV1wY3zB5cD8eF0gH6jL2nQ4sU");
    let named = PLACES.iter().map(|it| (it.replace("VALUE", VALUE), VALUE));
    let shaped = TOKEN_PLACES.iter().map(|it| (it.replace("TOKEN", &token), token.as_str()));
    let mut leaks = String::new();
    for (text, secret) in named.chain(shaped) {
        let printed = formats(&Case::of(&text).check());
        if printed.contains(&secret[4..]) {
            leaks += &format!("\n=== {text}\n{printed}");
        }
    }
    assert!(leaks.is_empty(), "{leaks}");
}

#[test]
fn secrets_are_masked_in_dockers_errors() {
    let folder = tempfile::tempdir().unwrap();
    let write = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
    let text = "services:\n  web:\n    image: nginx:1.27\n    environment: {DB_PASSWORD: VALUE}\n    \
                deploy: {mode: \"MODE\"}\n";
    write("nodes.yml", "nodes: [{name: a, cpus: 1, memory: 1GiB}]\n");
    write("shell.env", &format!("DB_PASSWORD={VALUE}\n"));
    for mode in [VALUE, "${DB_PASSWORD}"] {
        write("stack.yml", &text.replace("VALUE", VALUE).replace("MODE", mode));
        for (command, shows) in
            [("config", false), ("specs", false), ("plan", false), ("specs", true)]
        {
            let mut program = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
            program.current_dir(folder.path()).env_clear().env("SWARM_PLAN_LOG", "debug");
            program.args([
                command,
                "-c",
                "stack.yml",
                "-n",
                "nodes.yml",
                "--env-file",
                "shell.env",
            ]);
            let output = program.args(shows.then_some("--show-secrets")).output().unwrap();
            // The report of `plan` includes the errors of a rejected stack.
            let stdout = if command == "plan" { output.stdout } else { Vec::new() };
            let printed = String::from_utf8([stdout, output.stderr].concat()).unwrap();
            if command == "plan" {
                assert!(printed.contains("*` is not a valid value"), "{printed}");
            } else if command == "specs" {
                assert!(printed.contains("unknown mode: "), "{command} {printed}");
            }
            assert_eq!(printed.contains(VALUE), shows, "{command} {printed}");
        }
    }
}

#[test]
fn secrets_in_referenced_files_are_never_printed() {
    let folder = tempfile::tempdir().unwrap();
    let write = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
    let text = "services:\n  web:\n    image: nginx:${TAG}\n    env_file: [a.env, b.env]\n    \
                command: ${DB_PASSWORD}\n    hostname: \"${DB_PASSWORD:?x}{{\"\n    \
                deploy: {mode: \"${DB_PASSWORD}\", replicas: \"${DB_PASSWORD}\"}\n\
                configs: {a: {file: app.ini}}\nsecrets: {b: {file: secret.txt}}\n";
    write("stack.yml", text);
    write("a.env", &format!("DB_PASSWORD={VALUE}\nAPI_TOKEN={VALUE} {{{{.Nope}}}}\n"));
    write("b.env", &format!("export DB_PASSWORD={VALUE}\n"));
    write("app.ini", &format!("[db]\npassword = {VALUE}\nurl = mysql://a:{VALUE}@db/x\n"));
    write("secret.txt", VALUE);
    write("shell.env", &format!("DB_PASSWORD={VALUE}\nTAG={VALUE}:\n"));
    let stack = folder.path().join("stack.yml");
    for args in [&[][..], &["--env-file", "shell.env"]] {
        let printed = check_output(&stack, args);
        assert!(printed.contains("[env-file-format]"), "{printed}");
        assert!(!printed.contains(VALUE), "{printed}");
    }
}

#[test]
fn show_secrets_prints_the_values() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("stack.yml");
    let text = "services:\n  web:\n    environment:\n      DB_PASSWORD:VALUE\n";
    fs::write(&path, text.replace("VALUE", VALUE)).unwrap();
    assert!(!check_output(&path, &[]).contains(VALUE));
    assert!(check_output(&path, &["--show-secrets"]).contains(VALUE));
}

#[test]
fn a_service_name_that_equals_a_password_is_not_masked() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("stack.yml");
    let text = "services:\n  postgres:\n    imaeg: x\n    environment:\n      \
                POSTGRES_PASSWORD: postgres\n";
    fs::write(&path, text).unwrap();
    let printed = check_output(&path, &[]);
    assert!(printed.contains("unknown key `imaeg` in service `postgres`"), "{printed}");
}

#[test]
fn masks_only_the_secret_if_a_referenced_file_is_missing() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("stack.yml");
    let text = "services:\n  backup:\n    image: postgres:16\n    env_file: missing.env\n    \
                command: |\n      sh -c \"PGPASSWORD=VALUE pg_dump -h db shop > /backup/shop\"\n";
    fs::write(&path, text.replace("VALUE", VALUE)).unwrap();
    let printed = check_output(&path, &[]);
    assert!(printed.contains("* pg_dump -h db shop") && !printed.contains(VALUE), "{printed}");
}

#[test]
fn the_documented_report_of_the_library_masks_secrets() {
    let text =
        format!("services:\n  db:\n    image: db:1\n    environment: {{DB_PASSWORD: {VALUE}}}\n");
    let findings = Case::of(&text).check();
    for format in CheckFormat::ALL {
        let stacks = [StackDiagnostics::new(&findings.sources, &findings.analysis.diagnostics)];
        let mut out = NoColor::new(Vec::new());
        format.write(CheckView::of(&stacks), &mut out).unwrap();
        let report = String::from_utf8(out.into_inner()).unwrap();
        assert!(report.contains("DB_PASSWORD") && !report.contains("wV93kTmX"), "{report}");
    }
}
