//! End-to-end tests of baselines, formats for CI, terminal features and `init`.

use std::fs;

use serde_json::Value;
use swarm_plan::testing;

use crate::command_line::{BAD, GOOD, WARNED, code, command, err, folder, out, run};

#[test]
fn a_baseline_accepts_only_existing_findings() {
    let latest = GOOD.replace("1.27", "latest");
    let dir = folder(&[("stack.yml", &latest), ("warned-stack.yml", WARNED), ("no.json", "{}")]);
    let path = dir.path();
    let saved = run(path, &["check", "--format", "json"]);
    fs::write(path.join("base.json"), &saved.stdout).unwrap();
    let check = ["check", "--baseline", "base.json", "--format", "human"];
    let output = run(path, &check);
    let expected = "2 findings are already in the baseline.\n✓ no problems found in 2 stacks\n";
    assert_eq!((code(&output), out(&output)), (0, expected), "{}", err(&output));

    let more = format!("# moved\n{latest}    imaeeg: y\n");
    fs::write(path.join("stack.yml"), more).unwrap();
    let output = run(path, &["check", "--baseline", "base.json", "--format", "short"]);
    assert_eq!((code(&output), out(&output).lines().count()), (1, 1), "{}", out(&output));
    assert!(out(&output).contains("`imaeeg`"), "{}", out(&output));

    for (file, expected) in [
        ("absent.json", "swarm-plan: cannot read absent.json: No such file or directory"),
        ("no.json", "swarm-plan: the baseline no.json is not a report: missing field `schema`"),
        ("stack.yml", "swarm-plan: the baseline stack.yml is not a report: expected value"),
    ] {
        let output = run(path, &["check", "--baseline", file]);
        assert_eq!(code(&output), 2);
        assert!(err(&output).starts_with(expected), "{}", err(&output));
    }
}

/// A report of the first release has no `key` fields, different messages, and former rule ids.
#[test]
fn a_baseline_from_an_earlier_release_still_matches() {
    let stack = "services:\n  web:\n    image: nginx\n    tmpfs: /x\n  api:\n    image: redis\n";
    let dir = folder(&[("stack.yml", stack)]);
    let saved = run(dir.path(), &["check", "--format", "json", "./stack.yml"]);
    let mut saved: Value = serde_json::from_slice(&saved.stdout).unwrap();
    for finding in saved["findings"].as_array_mut().unwrap() {
        let fields = finding.as_object_mut().unwrap();
        fields.remove("key");
        fields.insert("message".to_owned(), "in other words".into());
        fields.insert("fingerprint".to_owned(), "0".into());
        if let Some(former) =
            testing::lookup(fields["rule"].as_str().unwrap()).unwrap().formerly.first()
        {
            fields.insert("rule".to_owned(), (*former).into());
        }
    }
    fs::write(dir.path().join("base.json"), saved.to_string()).unwrap();
    let check = ["check", "--baseline", "base.json", "--format", "short", "stack.yml"];
    for text in [stack.to_owned(), format!("# moved\n\n{stack}")] {
        fs::write(dir.path().join("stack.yml"), text).unwrap();
        assert_eq!(out(&run(dir.path(), &check)), "");
    }
    fs::write(dir.path().join("stack.yml"), format!("{stack}    imaeeg: y\n")).unwrap();
    let output = run(dir.path(), &check);
    assert_eq!(out(&output).lines().count(), 1, "{}", out(&output));
}

#[test]
fn a_document_is_written_even_when_nothing_was_found() {
    let dir = folder(&[("stack.yml", GOOD)]);
    let cases = [
        ("json", "\"findings\": []"),
        ("sarif", "\"results\": []"),
        ("gitlab", "[]\n"),
        ("junit", "<testcase name=\"no findings\" classname=\"stack.yml\"/>"),
        ("checkstyle", "<checkstyle version=\"4.3\">"),
    ];
    for (format, expected) in cases {
        for quiet in [&[][..], &["-q"]] {
            let args = [&["check", "--format", format], quiet].concat();
            let output = run(dir.path(), &args);
            assert_eq!(code(&output), 0);
            assert!(out(&output).contains(expected), "{format}: {}", out(&output));
        }
    }
    assert_eq!(out(&run(dir.path(), &["check", "--format", "github"])), "");
}

#[test]
fn machine_readable_paths_are_relative_to_the_current_directory() {
    let dir = folder(&[("a/stack.yml", BAD)]);
    let path = dir.path().canonicalize().unwrap();
    let absolute = path.join("a/stack.yml");
    let prints: Vec<_> = ["a/stack.yml", "./a/stack.yml", absolute.to_str().unwrap()]
        .map(|file| {
            let output = run(&path, &["check", "--format", "gitlab", file]);
            let issues: Value = serde_json::from_slice(&output.stdout).unwrap();
            assert_eq!(issues[0]["location"]["path"], "a/stack.yml");
            issues[0]["fingerprint"].clone()
        })
        .into();
    assert!(prints.iter().all(|it| *it == prints[0]), "{prints:?}");
}

#[test]
fn no_secret_reaches_any_format() {
    let text = "services:\n  web:\n    image: x:1\n    environment:\n      DB_PASSWORD: \
                7h3-n1ght-0w1\n      # swarm-plan: ignore[secret-in-environment] it is \
                7h3-n1ght-0w2\n      API_PASSWORD: 7h3-n1ght-0w2\n";
    let dir = folder(&[("stack.yml", text)]);
    for format in ["human", "short", "json", "sarif", "github", "gitlab", "junit", "checkstyle"] {
        let output = run(dir.path(), &["check", "--format", format]);
        assert!(out(&output).contains("secret-in-environment"), "{format}: {}", out(&output));
        assert!(!out(&output).contains("7h3-n1ght"), "{format}: {}", out(&output));
    }
}

#[test]
fn files_are_reported_in_path_order() {
    let files: Vec<_> = (0..200).map(|at| (format!("{at:03}/stack.yml"), BAD)).collect();
    let files: Vec<_> = files.iter().map(|(name, text)| (name.as_str(), *text)).collect();
    let dir = folder(&files);
    let output = run(dir.path(), &["check", "--format", "short"]);
    let reported: Vec<_> = out(&output).lines().map(|it| it.split(':').next().unwrap()).collect();
    assert_eq!(reported, files.iter().map(|it| it.0).collect::<Vec<_>>());
}

#[test]
fn verbose_counts_findings_files_and_lines() {
    let dir = folder(&[("stack.yml", BAD), ("b-stack.yml", BAD), ("c-stack.yml", GOOD)]);
    let output = run(dir.path(), &["check", "-v"]);
    assert!(err(&output).contains("      2  unknown-key\n"), "{}", err(&output));
    assert!(err(&output).contains("\n3 stacks, 3 files, 11 lines, "), "{}", err(&output));
}

#[test]
fn environment_variables_control_color() {
    let dir = folder(&[("stack.yml", BAD)]);
    let cases: [(&[(&str, &str)], bool); 4] = [
        (&[("CLICOLOR_FORCE", "1")], true),
        (&[("CLICOLOR_FORCE", "0")], true),
        (&[("CLICOLOR_FORCE", "1"), ("NO_COLOR", "1")], false),
        (&[("CLICOLOR_FORCE", "1"), ("NO_COLOR", "")], true),
    ];
    for (variables, colored) in cases {
        let mut command = command(dir.path(), &["check"]);
        let output = command.envs(variables.iter().copied()).output().unwrap();
        assert_eq!(out(&output).contains('\u{1b}'), colored, "{variables:?}");
    }
}

#[test]
fn paths_are_hyperlinks_if_the_terminal_supports_them() {
    let dir = folder(&[("a b/stack.yml", BAD)]);
    let mut command = command(dir.path(), &["check", "--color", "always"]);
    let output = command.env("FORCE_HYPERLINK", "1").output().unwrap();
    let folder = dir.path().canonicalize().unwrap();
    let link = format!(
        "\u{1b}]8;;file://{}/a%20b/stack.yml\u{1b}\\a b/stack.yml\u{1b}]8;;\u{1b}\\:3:5",
        folder.display()
    );
    assert!(out(&output).contains(&link), "{:?}", out(&output));
    let plain = run(dir.path(), &["check", "--color", "always"]);
    assert!(!out(&plain).contains("]8;;"));
}

#[test]
fn init_writes_valid_files_and_never_overwrites() {
    let dir = folder(&[("stack.yml", GOOD)]);
    let path = dir.path();
    let output = run(path, &["init"]);
    assert_eq!(code(&output), 0, "{}", err(&output));
    assert!(out(&output).starts_with("wrote ./swarm-plan.toml\nwrote ./nodes.yml\n"));
    let output = run(path, &["check", "-v"]);
    assert_eq!(code(&output), 0, "{}{}", out(&output), err(&output));
    assert!(err(&output).contains("settings: "), "{}", err(&output));
    let plan = run(path, &["plan", "-c", "stack.yml", "-n", "nodes.yml"]);
    assert_eq!(code(&plan), 0, "{}{}", out(&plan), err(&plan));

    // The commented-out settings must be valid too.
    let text = fs::read_to_string(path.join("swarm-plan.toml")).unwrap();
    let bare = |line: &str| match line.strip_prefix("# ") {
        Some(rest) if rest.starts_with('[') || rest.contains(" = ") => rest.to_owned(),
        _ => line.to_owned(),
    };
    let all: Vec<_> = text.lines().map(bare).collect();
    fs::write(path.join("swarm-plan.toml"), all.join("\n")).unwrap();
    let output = run(path, &["check", "lab.yml"]);
    assert!(err(&output).starts_with("swarm-plan: cannot read lab.yml"), "{}", err(&output));

    fs::write(path.join("nodes.yml"), "nodes: {}\n").unwrap();
    let output = run(path, &["init"]);
    assert!(out(&output).contains("kept ./nodes.yml"), "{}", out(&output));
    assert_eq!(fs::read_to_string(path.join("nodes.yml")).unwrap(), "nodes: {}\n");
    assert_eq!(code(&run(path, &["init", "absent"])), 2);
}

#[test]
fn completions_and_the_man_page_list_the_commands() {
    let dir = folder(&[]);
    for shell in ["bash", "zsh", "fish", "elvish", "powershell"] {
        let output = run(dir.path(), &["completions", shell]);
        for word in ["check", "explain", "baseline"] {
            assert!(out(&output).contains(word), "{shell}: no {word}");
        }
    }
    let output = run(dir.path(), &["man"]);
    for word in [".TH swarm-plan 1", "\\-\\-baseline", ".SH \"EXPLAIN\""] {
        assert!(out(&output).contains(word), "{word}");
    }
    assert!(!out(&output).contains("DUMP"));
}

#[test]
fn a_missing_stack_file_is_reported_at_its_location_in_the_settings() {
    let settings = "[[stacks]]\nname = \"shop\"\nfiles = [\"stack.yml\", \"prod.yml\"]\n";
    let dir = folder(&[("swarm-plan.toml", settings), ("stack.yml", GOOD), ("other.yml", GOOD)]);
    let output = run(dir.path(), &["check", "stack.yml"]);
    assert_eq!((code(&output), out(&output)), (2, ""));
    assert!(err(&output).contains("swarm-plan.toml:3:23"), "{}", err(&output));
    assert!(err(&output).contains("there is no file `prod.yml`"), "{}", err(&output));
    assert_eq!(code(&run(dir.path(), &["check", "other.yml"])), 0, "other stacks are not affected");
}

#[test]
fn a_missing_file_that_git_ignores_is_not_an_error() {
    let text = "services: {web: {image: 'nginx:1.27', env_file: [.env, web.env]}}\n\
                secrets: {key: {file: keys/key.txt}, other: {file: keys/public.txt}}\n";
    let folder = folder(&[
        ("stack.yml", text),
        (".git/info/exclude", "/web.env\n"),
        (".gitignore", ".env\nkeys/*\n!keys/public.txt\n"),
    ]);
    let found = run(folder.path(), &["check", "--format", "short"]);
    let levels: Vec<_> = out(&found)
        .lines()
        .filter(|it| it.contains("does not exist"))
        .map(|it| it.contains(": error: "))
        .collect();
    assert_eq!(levels, [true], "{}", out(&found));
}

#[test]
fn a_repeated_finding_lists_only_its_first_locations() {
    let services: String =
        (0..40).map(|it| format!("  s{it}: {{image: 'x:1', on: 1}}\n")).collect();
    let dir = folder(&[("stack.yml", &format!("services:\n{services}"))]);
    let output = run(dir.path(), &["check"]);
    let text = out(&output).split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(text.contains("stack.yml:6 (s4) and 35 more"), "{text}");
    let lines = run(dir.path(), &["check", "--format", "short"]);
    assert!(out(&lines).lines().count() >= 40);
}
