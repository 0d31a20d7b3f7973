//! End-to-end tests of the command line: exit codes, bad input and the search for stack files.

mod completions;
mod stack_arguments;

use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::{Command, Output, Stdio};

use serde_json::Value;
use swarm_plan::testing;
use swarm_plan::testing::Preset;
use tempfile::TempDir;

pub(crate) const GOOD: &str = "services:\n  web:\n    image: nginx:1.27\n";
pub(crate) const BAD: &str = "services:\n  web:\n    imaeg: nginx:1.27\n    image: nginx:1.27\n";
pub(crate) const WARNED: &str = "services:\n  web:\n    image: nginx:1.27\n    privileged: true\n";

/// Creates a temporary directory from pairs of a relative path and its content.
pub(crate) fn folder(files: &[(&str, &str)]) -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in files {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    folder
}

pub(crate) fn command(folder: &Path, args: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    command.current_dir(folder).args(args).env_clear().stdin(Stdio::null());
    command
}

pub(crate) fn run(folder: &Path, args: &[&str]) -> Output {
    command(folder, args).output().unwrap()
}

pub(crate) fn with_input(folder: &Path, args: &[&str], input: &[u8]) -> Output {
    let mut command = command(folder, args);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(input).unwrap();
    child.wait_with_output().unwrap()
}

pub(crate) fn code(output: &Output) -> i32 {
    output.status.code().unwrap()
}

pub(crate) fn out(output: &Output) -> &str {
    std::str::from_utf8(&output.stdout).unwrap()
}

pub(crate) fn err(output: &Output) -> &str {
    std::str::from_utf8(&output.stderr).unwrap()
}

/// Runs `check` and returns the path and rule id of each finding.
pub(crate) fn findings(folder: &Path, args: &[&str]) -> Vec<(String, String)> {
    let args: Vec<_> = ["check", "--format", "json"].iter().chain(args).copied().collect();
    let output = run(folder, &args);
    let json: Value = serde_json::from_slice(&output.stdout).unwrap_or_else(|_| {
        panic!("{}", err(&output));
    });
    let text = |it: &Value| it.as_str().unwrap().to_owned();
    let all = json["findings"].as_array().unwrap();
    all.iter().map(|it| (text(&it["path"]), text(&it["rule"]))).collect()
}

#[test]
fn exit_codes_distinguish_success_findings_and_failure() {
    let dir = folder(&[("good.yml", GOOD), ("bad.yml", BAD), ("warned.yml", WARNED)]);
    let cases: &[(&[&str], i32)] = &[
        (&["check", "good.yml"], 0),
        (&["check", "bad.yml"], 1),
        (&["check", "good.yml", "bad.yml"], 1),
        (&["check", "-c", "bad.yml"], 1),
        (&["check", "warned.yml"], 0),
        (&["check", "warned.yml", "--fail-on", "warning"], 1),
        (&["check", "warned.yml", "--fail-on", "error"], 0),
        (&["check", "absent.yml"], 2),
        (&["check", "good.yml", "absent.yml"], 2),
        (&["check", "bad.yml", "-c", "good.yml"], 2),
        (&["check", "--format", "xml", "good.yml"], 2),
        (&["check"], 2),
        (&["chekc"], 2),
        (&[], 2),
        (&["--help"], 0),
        (&["--version"], 0),
        (&["rules"], 0),
        (&["rules", "unknown-key"], 0),
        (&["rules", "unknown-kay"], 2),
        (&["schema"], 0),
        (&["schema", "check"], 0),
        (&["schema", "chekc"], 2),
        (&["dump", "tree", "good.yml"], 0),
        (&["dump", "stack", "bad.yml"], 0),
    ];
    for (args, expected) in cases {
        let output = run(dir.path(), args);
        assert_eq!(code(&output), *expected, "{args:?}\n{}{}", out(&output), err(&output));
        let (printed, complained) = (!out(&output).is_empty(), !err(&output).is_empty());
        assert!(printed || complained, "{args:?} prints nothing");
        assert_eq!(complained, *expected == 2, "{args:?} {}", err(&output));
    }
}

#[test]
fn reports_unreadable_files_and_checks_the_others() {
    let dir = folder(&[("bad.yml", BAD), ("empty.yml", "")]);
    let path = dir.path();
    fs::write(path.join("binary.yml"), b"\x7fELF\0\x01").unwrap();
    fs::write(path.join("latin1.yml"), b"services:\n  web: {image: \xe4}\n").unwrap();
    fs::write(path.join("odd.yml"), b"\xff\xfea\0\0").unwrap();
    assert!(Command::new("mkfifo").arg(path.join("pipe.yml")).status().unwrap().success());
    let cases = [
        ("absent.yml", "cannot read absent.yml: No such file or directory"),
        ("binary.yml", "cannot read binary.yml: line 1 is not valid text"),
        ("latin1.yml", "cannot read latin1.yml: line 2 is not valid text"),
        ("odd.yml", "cannot read odd.yml: line 1 is not valid text"),
        ("pipe.yml", "cannot read pipe.yml: not a regular file (use `-` to read standard input)"),
        ("/dev/zero", "cannot read /dev/zero: not a regular file"),
        ("bad.yml/x", "cannot read bad.yml/x: Not a directory"),
        ("absent/x.yml", "cannot read absent/x.yml: No such file or directory"),
    ];
    for (name, expected) in cases {
        let output = run(path, &["check", "--format", "short", name, "bad.yml"]);
        assert_eq!(code(&output), 2, "{name}");
        assert!(err(&output).starts_with(&format!("swarm-plan: {expected}")), "{}", err(&output));
        assert_eq!(err(&output).matches("cannot read").count(), 1, "{}", err(&output));
        assert!(out(&output).contains("bad.yml:3:5: error"), "{name}: {}", out(&output));
    }
    let folder = run(path, &["check", "-c", "."]);
    assert_eq!((code(&folder), err(&folder)), (2, "swarm-plan: cannot read .: is a directory\n"));
    assert_eq!(findings(path, &["empty.yml"]), [pair("empty.yml", "not-a-mapping")]);
}

#[test]
fn rejects_a_file_above_the_size_limit() {
    let dir = folder(&[]);
    let file = fs::File::create(dir.path().join("huge.yml")).unwrap();
    file.set_len(65 << 20).unwrap();
    let output = run(dir.path(), &["check", "huge.yml"]);
    let expected = "swarm-plan: cannot read huge.yml: larger than the 64 MiB that are read\n";
    assert_eq!((code(&output), err(&output)), (2, expected));
}

#[test]
fn utf_16_is_read_as_docker_reads_it() {
    let dir = folder(&[]);
    let units = std::iter::once(0xfeff).chain(BAD.encode_utf16());
    let bytes: Vec<u8> = units.flat_map(u16::to_le_bytes).collect();
    fs::write(dir.path().join("stack.yml"), bytes).unwrap();
    assert_eq!(findings(dir.path(), &["stack.yml"]), [pair("stack.yml", "unknown-key")]);
}

#[test]
fn a_dash_reads_standard_input() {
    let dir = folder(&[("base.yml", GOOD)]);
    let output = with_input(dir.path(), &["check", "-", "--format", "short"], BAD.as_bytes());
    assert_eq!(code(&output), 1);
    assert!(
        out(&output).starts_with("<stdin>:3:5: error: unknown key `imaeg`"),
        "{}",
        out(&output)
    );
    let merged = ["check", "-c", "base.yml", "-c", "-", "--format", "short"];
    let output = with_input(dir.path(), &merged, BAD.as_bytes());
    assert!(out(&output).contains("<stdin>:3:5"), "{}", out(&output));
    let output = with_input(dir.path(), &["check", "-"], b"\xc3");
    assert_eq!(
        err(&output),
        "swarm-plan: cannot read -: line 1 is not valid text: save the file as UTF-8\n"
    );
}

#[test]
fn finds_stack_files_in_subdirectories() {
    let compose = "services:\n  web:\n    image: nginx:1.27\n    deplyo: {}\n    deploy: {}\n";
    let dir = folder(&[
        ("stack.yml", BAD),
        ("a/stack.yaml", BAD),
        ("a/shop.stack.yml", BAD),
        ("a/shop-stack.yml", BAD),
        ("a/docker-stack.prod.yml", BAD),
        ("b/compose.yml", compose),
        ("c/docker-compose.yml", compose),
        ("d/compose.yaml", BAD),
        ("d/other.yml", BAD),
        ("d/stack.yml", "volumes: {}\n"),
        (".hidden/stack.yml", BAD),
        ("ignored/stack.yml", BAD),
        (".gitignore", "ignored/\n"),
    ]);
    std::os::unix::fs::symlink("stack.yml", dir.path().join("link-stack.yml")).unwrap();
    let expected = [
        "a/docker-stack.prod.yml",
        "a/shop-stack.yml",
        "a/shop.stack.yml",
        "a/stack.yaml",
        "b/compose.yml",
        "c/docker-compose.yml",
        "stack.yml",
    ];
    let found = findings(dir.path(), &[]);
    assert_eq!(found.iter().map(|it| it.0.as_str()).collect::<Vec<_>>(), expected);
    assert_eq!(findings(dir.path(), &["a"]).len(), 4);
    assert_eq!(findings(dir.path(), &["d/other.yml"]).len(), 1, "a named file is always checked");
    assert_eq!(findings(dir.path(), &["link-stack.yml"]).len(), 1, "even through a link");

    let output = run(dir.path(), &["check", "-v"]);
    let reason = "not checked: d/stack.yml: no `services` section";
    assert!(err(&output).contains(reason), "{}", err(&output));
}

#[test]
fn uses_the_nearest_settings_file_within_the_repository() {
    let dir = folder(&[
        ("swarm-plan.toml", "[rules]\nkey-ignored = \"off\"\n"),
        ("a/b/stack.yml", WARNED),
        ("repository/.git/HEAD", ""),
        ("repository/a/stack.yml", WARNED),
        ("loud.toml", "fail-on = \"warning\"\n[rules]\nkey-ignored = \"warning\"\n"),
    ]);
    assert_eq!(findings(dir.path(), &["a/b/stack.yml"]), []);
    assert_eq!(findings(&dir.path().join("a/b"), &["stack.yml"]), []);
    assert_eq!(findings(dir.path(), &["repository/a/stack.yml"]).len(), 1);

    let file = "a/b/stack.yml";
    let loud = run(dir.path(), &["check", file, "--settings", "loud.toml", "--format", "short"]);
    assert_eq!((code(&loud), out(&loud).contains(": warning: ")), (1, true), "{}", out(&loud));
    let strict = ["check", file, "--settings", "loud.toml", "--fail-on", "error"];
    assert_eq!(code(&run(dir.path(), &strict)), 0, "the option wins");
    assert_eq!(code(&run(dir.path(), &["check", file, "--settings", "absent.toml"])), 2);
}

#[test]
fn override_patterns_are_relative_to_the_settings_file() {
    let settings = "[[overrides]]\nfiles = [\"lab/**\"]\nrules = { key-ignored = \"off\" }\n";
    let dir = folder(&[
        ("swarm-plan.toml", settings),
        ("lab/x/stack.yml", WARNED),
        ("prod/stack.yml", WARNED),
    ]);
    assert_eq!(findings(dir.path(), &[]), [pair("prod/stack.yml", "key-ignored")]);
    assert_eq!(findings(&dir.path().join("lab/x"), &["stack.yml"]), []);
}

#[test]
fn settings_group_files_into_one_stack() {
    let settings = "[[stacks]]\nname = \"shop\"\nfiles = [\"base.yml\", \"stack.prod.yml\"]\n\
                    env-files = [\"prod.env\"]\n";
    let dir = folder(&[
        ("swarm-plan.toml", settings),
        ("base.yml", "services:\n  web:\n    image: nginx:${TAG:?}\n"),
        ("stack.prod.yml", "services:\n  web:\n    deploy: {endpoint_mode: vip}\n"),
        ("prod.env", "TAG=1.27\n"),
    ]);
    for args in [&[][..], &["base.yml"], &["stack.prod.yml"], &["stack.prod.yml", "base.yml"]] {
        let all: Vec<_> = ["check"].iter().chain(args).copied().collect();
        let output = run(dir.path(), &all);
        let expected = "✓ no problems found in base.yml and stack.prod.yml";
        assert_eq!(crate::support::verdict(out(&output)), expected, "{args:?} {}", err(&output));
    }
    let alone = findings(dir.path(), &["-c", "base.yml"]);
    assert_eq!(alone, [pair("base.yml", "required-variable-missing")]);
}

#[test]
fn errors_in_the_settings_include_their_location() {
    let dir = folder(&[("swarm-plan.toml", "fial-on = \"error\"\n"), ("stack.yml", GOOD)]);
    let output = run(dir.path(), &["check"]);
    assert_eq!(code(&output), 2);
    assert!(err(&output).contains("unknown key `fial-on`"), "{}", err(&output));
    assert!(err(&output).contains("swarm-plan.toml:1:1"), "{}", err(&output));
    assert!(err(&output).contains("did you mean `fail-on`?"), "{}", err(&output));
    assert_eq!(out(&output), "");
}

#[test]
fn shell_variables_take_precedence_over_env_files() {
    let text = "services:\n  web:\n    image: nginx:${TAG:?}\n    hostname: ${NAME:?}\n";
    let dir = folder(&[("stack.yml", text), ("a.env", "TAG=Upper case\nNAME=x\n")]);
    let mut command = command(dir.path(), &["check", "stack.yml", "--env-file", "a.env"]);
    let output = command.env("TAG", "1.27").output().unwrap();
    assert_eq!(
        (code(&output), crate::support::verdict(out(&output))),
        (0, "✓ no problems found in stack.yml".to_owned())
    );
    fs::write(dir.path().join("a.env"), "A=1\nno equals sign\n").unwrap();
    let output = run(dir.path(), &["check", "stack.yml", "--env-file", "a.env"]);
    assert_eq!((code(&output), err(&output)), (2, "swarm-plan: a.env:2: expected `NAME=value`\n"));
}

/// An env file is often not committed, so it applies to the old revision too, like shell variables.
#[test]
fn env_files_apply_to_both_sides_of_a_diff() {
    let text = "services:\n  web:\n    image: nginx:${TAG:?}\n";
    let dir = folder(&[("stack.yml", text)]);
    let git = "git init -q . && git add . \
               && git -c user.name=a -c user.email=a@example.com commit -q -m first";
    let done = Command::new("sh").args(["-c", git]).current_dir(dir.path()).output().unwrap();
    assert!(done.status.success(), "{done:?}");
    fs::write(dir.path().join("stack.yml"), format!("{text}    hostname: x\n")).unwrap();
    fs::write(dir.path().join("prod.env"), "TAG=1.27\n").unwrap();
    for named in [&[][..], &["-c", "stack.yml"]] {
        let args = [&["diff", "--git", "HEAD", "--env-file", "prod.env"], named].concat();
        let output = run(dir.path(), &args);
        assert_eq!((code(&output), err(&output)), (0, ""), "{args:?}");
        assert!(out(&output).contains("hostname"), "{}", out(&output));
    }
    fs::write(dir.path().join("deploy.sh"), "docker stack deploy -c stack.yml shop\n").unwrap();
    let nothing = run(dir.path(), &["diff", "--git", "HEAD", "-s", "nothing"]);
    assert_eq!((code(&nothing), out(&nothing)), (2, ""));
    assert!(err(&nothing).contains("`nothing`"), "{}", err(&nothing));
}

#[test]
fn piped_output_has_color_only_on_request() {
    let dir = folder(&[("stack.yml", BAD)]);
    assert!(!out(&run(dir.path(), &["check"])).contains('\u{1b}'));
    assert!(out(&run(dir.path(), &["check", "--color", "always"])).contains('\u{1b}'));
    assert!(!out(&run(dir.path(), &["check", "--color", "never"])).contains('\u{1b}'));
}

#[test]
fn quiet_prints_only_findings_that_fail_the_run() {
    let dir = folder(&[("warned.yml", WARNED), ("bad.yml", BAD)]);
    let output = run(dir.path(), &["check", "-q", "warned.yml"]);
    assert_eq!((code(&output), out(&output), err(&output)), (0, "", ""));
    let output = run(dir.path(), &["check", "-q", "--format", "short", "warned.yml", "bad.yml"]);
    assert_eq!((code(&output), out(&output).lines().count()), (1, 1));
}

#[test]
fn the_value_of_a_secret_is_not_shown() {
    let flow = "services: {web: {imaeg: x, image: y, environment: {DB_PASSWORD: 7h3-n1ght-0w1}}}\n";
    let dir = folder(&[("stack.yml", flow)]);
    let masked = run(dir.path(), &["check"]);
    assert!(out(&masked).contains("DB_PASSWORD: *************}"), "{}", out(&masked));
    let shown = run(dir.path(), &["check", "--show-secrets"]);
    assert!(out(&shown).contains("DB_PASSWORD: 7h3-n1ght-0w1}"), "{}", out(&shown));
    let between = "services:\n  web:\n    image: x\n    environment:\n      A: 1\n      \
                   DB_PASSWORD: 7h3-n1ght-0w1\n      A: 2\n";
    fs::write(dir.path().join("between.yml"), between).unwrap();
    let masked = run(dir.path(), &["check", "between.yml"]);
    assert!(out(&masked).contains("DB_PASSWORD: *************\n"), "{}", out(&masked));
    for format in ["short", "json"] {
        assert!(!out(&run(dir.path(), &["check", "--format", format])).contains("7h3"));
    }
}

#[test]
fn broken_pipe_is_not_an_error() {
    let dir = folder(&[("stack.yml", BAD)]);
    let mut command = command(dir.path(), &["check"]);
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    drop(child.stdout.take());
    let output = child.wait_with_output().unwrap();
    assert_eq!((code(&output), err(&output)), (1, ""));
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs /dev/full")]
fn a_full_disk_is_an_error() {
    let dir = folder(&[("stack.yml", BAD)]);
    let full = fs::OpenOptions::new().write(true).open("/dev/full").unwrap();
    let output = command(dir.path(), &["check"]).stdout(full).output().unwrap();
    assert_eq!(code(&output), 2);
    assert!(err(&output).starts_with("swarm-plan: cannot write: "), "{}", err(&output));
}

#[test]
fn config_prints_what_docker_prints() {
    let dir = folder(&[("stack.yml", GOOD), ("bad.yml", BAD), ("nameless.yml", "a: 1\n")]);
    let output = run(dir.path(), &["config", "-c", "stack.yml"]);
    let expected = "version: \"3.13\"\nservices:\n  web:\n    image: nginx:1.27\n";
    assert_eq!((code(&output), out(&output)), (0, expected));
    let output = run(dir.path(), &["config", "-c", "bad.yml"]);
    let refusal = "swarm-plan: bad.yml:3:5: Docker's error: services.web Additional property imaeg is \
                   not allowed\nrun `swarm-plan check -c bad.yml` to see all problems and how to fix them\n";
    assert_eq!((code(&output), err(&output), out(&output)), (1, refusal, ""));
    assert_eq!(out(&run(dir.path(), &["config"])), expected, "the only stack here");
}

#[test]
fn specs_are_printed_in_the_engine_api_format() {
    let dir = folder(&[("stack.yml", GOOD), ("bad.yml", BAD)]);
    let output = run(dir.path(), &["specs", "-c", "stack.yml", "-s", "shop"]);
    assert_eq!(code(&output), 0, "{}", err(&output));
    let json: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(json["schema"], "swarm-plan/specs/1");
    assert_eq!(json["services"]["web"]["Name"], "shop_web");
    assert_eq!(json["networks"]["shop_default"]["Driver"], "overlay");
    assert_eq!(code(&run(dir.path(), &["specs", "-c", "bad.yml"])), 1);
}

#[test]
fn reports_a_blank_stack_name() {
    let dir = folder(&[("stack.yml", GOOD)]);
    let found = findings(dir.path(), &["-c", "stack.yml", "-s", " "]);
    assert_eq!(found, [pair("stack.yml", "stack-name-invalid")]);
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_pathological_yaml_gives_findings_and_bounded_output() {
    let dir = folder(&[]);
    let texts = [
        "[".repeat(100_000),
        "{a: ".repeat(20_000),
        "- ".repeat(50_000),
        "a:\n".repeat(2_000),
        format!("services: {}", "{a: ".repeat(5_000)),
        format!("a: &a [{}]\nb: &b [*a, *a, *a]\nc: [*b, *b, *b]\n", "x, ".repeat(10_000)),
        "\"".repeat(100_000),
        "x".repeat(1 << 20),
        format!("{}: 1", "k".repeat(1 << 20)),
        "# swarm-plan: ignore[a]\n".repeat(2_000),
        "${".repeat(100_000),
    ];
    for text in texts {
        let output = with_input(dir.path(), &["check", "-", "--format", "short"], text.as_bytes());
        assert_eq!(code(&output), 1, "{:.40}: {:.300}", text, err(&output));
        assert!(output.stdout.len() < 4 << 20, "{:.40}: {}", text, output.stdout.len());
        // A rule lists at most 1,000 findings.
        assert!(out(&output).lines().count() < 1_500, "{text:.40}");
    }
}

#[test]
fn each_rule_is_listed_and_has_its_page() {
    let dir = folder(&[]);
    let list = run(dir.path(), &["rules"]);
    let json = run(dir.path(), &["rules", "--format", "json"]);
    let json: Value = serde_json::from_slice(&json.stdout).unwrap();
    for (entry, row) in testing::BUILT_IN.iter().zip(json["rules"].as_array().unwrap()) {
        let (rule, page) = (entry, entry.documentation());
        let words = out(&list).split_whitespace().skip_while(|it| *it != rule.id).take(20);
        assert!(words.collect::<Vec<_>>().join(" ").contains(rule.summary), "{}", rule.id);
        assert_eq!(row["id"], rule.id);
        assert_eq!(row["preset"], rule.preset.word());
        assert_eq!(row["documentation"], page);
    }
    for id in ["single-manager", "stop-first-gap"] {
        let rule = testing::lookup(id).unwrap();
        let output = run(dir.path(), &["rules", id]);
        let page = rule.documentation();
        let unwrapped = out(&output).replace('\n', " ");
        assert!(unwrapped.contains(page.lines().next().unwrap()), "{}", out(&output));
        let mentions_preset = out(&output).contains("with the preset pedantic");
        assert_eq!(mentions_preset, rule.preset == Preset::Pedantic, "{}", out(&output));
    }
}

#[test]
fn help_fits_in_100_columns() {
    let dir = folder(&[]);
    for args in [&["--help"][..], &["check", "--help"], &["rules"]] {
        let output = run(dir.path(), args);
        let most = out(&output).lines().map(|it| it.chars().count()).max().unwrap();
        assert!(most <= 100, "{args:?}: {most} columns\n{}", out(&output));
    }
}

fn pair(path: &str, rule: &str) -> (String, String) {
    (path.to_owned(), rule.to_owned())
}

#[test]
fn select_and_ignore_choose_the_rules() {
    let text = "services:\n  web:\n    imaeg: x\n    image: nginx\n    tmpfs: /t\n";
    let settings = "[rules]\nimage-latest-tag = \"off\"\n";
    let dir = folder(&[("swarm-plan.toml", settings), ("stack.yml", text), ("bad.yml", "a: [\n")]);
    let rules = |args: &[&str]| {
        let found = findings(dir.path(), &[args, &["stack.yml"]].concat());
        found.into_iter().map(|it| it.1).collect::<Vec<_>>()
    };
    let latest = ["--select", "image-latest-tag"];
    assert_eq!(rules(&latest), ["image-latest-tag"], "the settings turn it off");
    // `image-without-tag` is the former id of `image-latest-tag`.
    let both = ["--select", "unknown-key,image-without-tag"];
    assert_eq!(rules(&both), ["unknown-key", "image-latest-tag"]);
    let ignored = [&both[..], &["--ignore", "image-latest-tag"]].concat();
    assert_eq!(rules(&ignored), ["unknown-key"]);
    let rest = rules(&["--ignore", "image-latest-tag"]);
    assert!(!rest.is_empty() && !rest.contains(&"image-latest-tag".to_owned()), "{rest:?}");

    let unread = run(dir.path(), &["check", "--select", "unknown-key", "bad.yml"]);
    assert_eq!(code(&unread), 1, "a syntax error fails the run even with --select");
    let wrong = run(dir.path(), &["check", "--ignore", "unknown-kay", "stack.yml"]);
    let expected = "swarm-plan: unknown rule `unknown-kay`; did you mean `unknown-key`?\n";
    assert_eq!((code(&wrong), err(&wrong)), (2, expected));
}
