//! End-to-end tests of `diff`. Each directory in `fixtures/diff` has the inputs `old.yml` and
//! `new.yml`, or options in `args`, and the expected `diff.txt` and `diff.json`.

mod drift;
pub mod live;
mod markdown;

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::{Command, Output, Stdio};

use serde_json::Value;
use tempfile::TempDir;

use crate::support::Sweep;
use crate::support::{expect_file, folders, read, root, validator};

fn fixtures() -> Vec<String> {
    folders("fixtures/diff")
}

/// Copies a fixture out of the repository, and returns the copy and its arguments.
fn copy(fixture: &str) -> (TempDir, String) {
    let folder = tempfile::tempdir().unwrap();
    for file in fs::read_dir(root().join("fixtures/diff").join(fixture)).unwrap() {
        let file = file.unwrap();
        fs::copy(file.path(), folder.path().join(file.file_name())).unwrap();
    }
    let args = fs::read_to_string(folder.path().join("args"));
    (folder, args.unwrap_or_else(|_| "old.yml new.yml".to_owned()))
}

fn run(fixture: &str, options: &[&str]) -> Output {
    let (folder, args) = copy(fixture);
    Command::new(PROGRAM)
        .current_dir(folder.path())
        .args(["diff", "-s", "shop"])
        .args(args.split_whitespace())
        .args(options)
        .env_clear()
        .stdin(Stdio::null())
        .output()
        .unwrap()
}

fn text(output: &Output) -> &str {
    assert!(output.stderr.is_empty(), "{}", String::from_utf8_lossy(&output.stderr));
    std::str::from_utf8(&output.stdout).unwrap()
}

fn json(fixture: &str) -> Value {
    serde_json::from_str(text(&run(fixture, &["--format", "json"]))).unwrap()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

/// Every change of a diff.
fn changes(diff: &Value) -> impl Iterator<Item = &Value> {
    list(&diff["steps"]).iter().flat_map(|it| list(&it["changes"]))
}

#[test]
fn fixtures_match_their_expected_output() {
    for fixture in fixtures() {
        expect_file(&format!("fixtures/diff/{fixture}/diff.txt"), text(&run(&fixture, &[])));
        let output = run(&fixture, &["--format", "json"]);
        let json = text(&output).replace(env!("CARGO_PKG_VERSION"), "VERSION");
        expect_file(&format!("fixtures/diff/{fixture}/diff.json"), &json);
    }
}

#[test]
fn markdown_matches_the_expected_output() {
    let markdown = run("release", &["--format", "markdown"]);
    expect_file("fixtures/diff/release/diff.md", text(&markdown));
}

#[test]
fn html_is_self_contained() {
    for fixture in fixtures() {
        let page = run(&fixture, &["--format", "html"]);
        let page = text(&page);
        let outside = ["http://", "https://", " src=", "@import", "url("];
        assert!(outside.iter().all(|it| !page.contains(it)), "{fixture}");
        assert!(page.starts_with("<!doctype html>") && page.ends_with("</html>\n"), "{fixture}");
        let diff = json(&fixture);
        let services = changes(&diff)
            .filter(|it| it["object"] == "service" && !list(&it["fields"]).is_empty());
        for change in services {
            let key = change["name"].as_str().unwrap().trim_start_matches("shop_");
            assert!(page.contains(key), "{fixture}: {change}");
        }
    }
}

#[test]
fn diffs_follow_their_published_schema() {
    let validator = validator("diff");
    let plan = read(&root().join("schemas/plan.schema.json"));
    let plan = jsonschema::validator_for(&serde_json::from_str(&plan).unwrap()).unwrap();
    for fixture in fixtures() {
        let diff = json(&fixture);
        let errors: Vec<_> = validator
            .iter_errors(&diff)
            .map(|it| format!("{}: {it}", it.instance_path()))
            .collect();
        assert!(errors.is_empty(), "{fixture}: {errors:#?}");
        assert!(diff["plan"].is_null() || plan.is_valid(&diff["plan"]), "{fixture}");
    }
    let wrong: Value = serde_json::from_str(r#"{"schema": "swarm-plan/diff/1"}"#).unwrap();
    assert!(!validator.is_valid(&wrong));
}

/// Returns the output for a fixture in a pseudo-terminal of the given width.
#[cfg(target_os = "linux")]
fn at_terminal(fixture: &str, columns: usize) -> String {
    let (folder, args) = copy(fixture);
    let args = args.trim();
    let command = format!("stty rows 50 cols {columns}; '{PROGRAM}' diff -s shop {args}; true");
    let mut script = Command::new("script");
    script.args(["-qec", &command, "/dev/null"]).current_dir(&folder).stdin(Stdio::null());
    script.env_clear().env("PATH", "/usr/bin:/bin").env("TERM", "xterm").env("NO_COLOR", "1");
    let output = script.output().unwrap();
    String::from_utf8(output.stdout).unwrap().replace("\r\n", "\n")
}

#[cfg(target_os = "linux")]
#[test]
#[ignore = "slow; the gate runs it"]
fn slow_wrapping_keeps_all_words_within_the_width() {
    for fixture in fixtures() {
        let output = run(&fixture, &[]);
        // A long word is broken where the line ends.
        let words = |text: &str| text.split_whitespace().collect::<String>();
        for columns in [50, 80, 200] {
            let shown = at_terminal(&fixture, columns);
            for line in shown.lines() {
                // Code and commands stay on one line, so that they can be copied.
                let is_one_word = line.trim().split(' ').count() == 1
                    || ["`", "# ", "docker "].iter().any(|it| line.trim().starts_with(it));
                let fits = line.chars().count() <= columns.min(100);
                assert!(fits || is_one_word, "{fixture} at {columns}: {line}");
            }
            if columns >= 80 {
                assert_eq!(words(&shown), words(text(&output)), "{fixture} at {columns}:\n{shown}");
            }
        }
    }
}

#[test]
fn empty_diff_ends_with_its_verdict() {
    let output = run("same", &[]);
    assert!(text(&output).ends_with("✓ no changes\n"), "{}", text(&output));
}

#[test]
fn sections_are_shown_on_request() {
    let shown = |options: &[&str]| text(&run("on-nodes", options)).to_owned();
    let short = shown(&[]);
    assert!(!short.contains("Unchanged"), "{short}");
    assert!(shown(&["--show", "unchanged"]).contains("Unchanged:\n  network shop_default"));
    assert!(shown(&["--show", "placement"]).len() > short.len());
    assert_eq!(shown(&["--show", "unchanged,placement,updates"]), shown(&["--show", "all"]));
    assert_eq!(shown(&["-v"]), shown(&["--show", "all"]));
}

/// Removes the code blocks and code spans from Markdown.
fn without_code(markdown: &str) -> String {
    let mut text = String::new();
    let mut fence = None;
    for line in markdown.lines() {
        let ticks = line.len() - line.trim_start_matches('`').len();
        match fence {
            None if ticks >= 3 => fence = Some(ticks),
            None => text = format!("{text}{line}\n"),
            Some(open) if ticks >= open && line.trim_start_matches('`').is_empty() => fence = None,
            Some(_) => {}
        }
    }
    assert_eq!(fence, None, "{markdown}");
    // A code span ends at a run of backticks of the same length as its opening run.
    let (mut rest, mut outside) = (text.replace("\\`", ""), String::new());
    while let Some(start) = rest.find('`') {
        outside.push_str(&rest[..start]);
        let span = &rest[start..];
        let ticks = &span[..span.len() - span.trim_start_matches('`').len()];
        let inner = &span[ticks.len()..];
        let mut ends = inner.match_indices(ticks).map(|it| it.0);
        let end = ends.find(|at| !inner[at + ticks.len()..].starts_with('`')).unwrap();
        rest = inner[end + ticks.len()..].to_owned();
    }
    outside + &rest
}

#[test]
fn names_cannot_inject_markdown() {
    let folder = tempfile::tempdir().unwrap();
    let stack = |value: &str| {
        let hostile = "@all #1 <img src=x> | ``` https://a.example [x](y)";
        let labels = format!("{{\"{hostile}\": \"{hostile} {value}\"}}");
        format!(
            "services: {{web: {{image: nginx, environment: {labels}, labels: {labels}}}}}\n\
             configs: {{site: {{name: \"{hostile}\", file: ./{value}}}}}\n"
        )
    };
    for value in ["old", "new"] {
        fs::write(folder.path().join(format!("{value}.yml")), stack(value)).unwrap();
        fs::write(folder.path().join(value), value).unwrap();
    }
    let args = ["diff", "-s", "shop", "old.yml", "new.yml", "--format", "markdown"];
    let output = in_folder(folder.path(), PROGRAM, &args);
    let markdown = text(&output);
    assert!(markdown.contains("all #1"), "{markdown}");
    let text = without_code(markdown);
    for order in ["@all", "#1", "<img", "https://", "[x]"] {
        assert!(!text.contains(order), "{order}: {markdown}");
    }
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_a_comment_is_never_too_long() {
    let folder = tempfile::tempdir().unwrap();
    for version in ["old", "new"] {
        let service = |it: usize| {
            format!("  a-service-with-a-long-name-{it}: {{image: \"shop/api{it}:{version}\"}}\n")
        };
        let services: String = (0..900).map(service).collect();
        fs::write(folder.path().join(format!("{version}.yml")), format!("services:\n{services}"))
            .unwrap();
    }
    let args = ["diff", "-s", "shop", "old.yml", "new.yml", "--format", "markdown"];
    let output = in_folder(folder.path(), PROGRAM, &args);
    let markdown = text(&output);
    assert!(markdown.chars().count() <= 65_000, "{}", markdown.len());
    assert!(markdown.contains("and 888 more changes"), "{markdown}");

    let output = in_folder(folder.path(), PROGRAM, &[&args[..], &["-v"]].concat());
    let markdown = text(&output);
    assert!(markdown.chars().count() <= 65_000, "{}", markdown.len());
    assert!(markdown.contains("The other changes are too long for a comment."), "{markdown}");
}

#[test]
fn exit_code_reflects_whether_the_deploy_finishes() {
    let mut codes = BTreeSet::new();
    for fixture in fixtures() {
        let diff = json(&fixture);
        let code = i32::from(diff["summary"]["succeeds"] == false);
        assert_eq!(run(&fixture, &[]).status.code(), Some(code), "{fixture}");
        let strict = i32::from(code == 1 || diff["summary"]["changes"] == true);
        assert_eq!(run(&fixture, &["--exit-code"]).status.code(), Some(strict), "{fixture}");
        codes.insert(code);
    }
    assert_eq!(codes.len(), 2);
}

fn in_folder(folder: &Path, program: &str, args: &[&str]) -> Output {
    let mut command = Command::new(program);
    command.current_dir(folder).args(args).stdin(Stdio::null());
    for name in ["GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"] {
        command.env_remove(name);
    }
    command.output().unwrap()
}

const PROGRAM: &str = env!("CARGO_BIN_EXE_swarm-plan");

#[test]
fn git_revision_includes_referenced_files() {
    let folder = tempfile::tempdir().unwrap();
    let top = folder.path();
    let stack = "services:\n  web:\n    image: nginx:1.27\n    env_file: ../web.env\n    \
                 configs: [{source: site, target: /site}]\nconfigs: {site: {file: ./site.conf}}\n";
    fs::create_dir(top.join("stacks")).unwrap();
    fs::write(top.join("stacks/stack.yml"), stack).unwrap();
    fs::write(top.join("stacks/site.conf"), "one\n").unwrap();
    fs::write(top.join("web.env"), "LEVEL=info\n").unwrap();
    let git = |args: &[&str]| {
        let name = ["-c", "user.name=a", "-c", "user.email=a@example.com"];
        let output = in_folder(top, "git", &[&name[..], args].concat());
        assert!(output.status.success(), "{args:?}: {}", String::from_utf8_lossy(&output.stderr));
    };
    git(&["init", "-q"]);
    git(&["add", "."]);
    git(&["commit", "-q", "-m", "first"]);
    fs::write(top.join("stacks/site.conf"), "two\n").unwrap();
    fs::write(top.join("web.env"), "LEVEL=debug\n").unwrap();
    let diff = |revision: &str, options: &[&str]| {
        let args = ["diff", "-s", "shop", "-c", "stacks/stack.yml", "--git", revision];
        in_folder(top, PROGRAM, &[&args[..], options].concat())
    };
    let found: Value = serde_json::from_str(text(&diff("HEAD", &["--format", "json"]))).unwrap();
    let outcome = |name: &str| {
        let change = changes(&found).find(|it| it["name"] == name);
        change.map(|it| it["outcome"].as_str().unwrap_or_default().to_owned())
    };
    assert_eq!(outcome("shop_site").as_deref(), Some("fails"));
    assert_eq!(outcome("shop_web").as_deref(), Some("restart"));
    let web = changes(&found).find(|it| it["name"] == "shop_web").unwrap();
    assert_eq!(list(&web["fields"])[0]["old"], "info");
    let wrong = diff("nowhere", &[]);
    assert_eq!(wrong.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&wrong.stderr).contains("the revision `nowhere`"));
}

#[test]
fn saved_diff_is_refused_after_the_swarm_changes() {
    let folder = tempfile::tempdir().unwrap();
    for name in ["new.yml", "swarm.json", "site.conf", "key.txt"] {
        let from = root().join("fixtures/diff/swarm").join(name);
        fs::copy(from, folder.path().join(name)).unwrap();
    }
    let diff = |options: &[&str]| {
        let args = ["diff", "-s", "shop", "new.yml", "--snapshot", "swarm.json"];
        in_folder(folder.path(), PROGRAM, &[&args[..], options].concat())
    };
    text(&diff(&["-o", "plan.json"]));
    let saved = fs::read_to_string(folder.path().join("plan.json")).unwrap();
    // Only the file has a hash of its hidden values.
    let mut document: Value = serde_json::from_str(&saved).unwrap();
    assert!(document.as_object_mut().unwrap().shift_remove("hidden_values").is_some());
    assert_eq!(
        document,
        serde_json::from_str::<Value>(text(&diff(&["--format", "json"]))).unwrap()
    );
    assert_eq!(text(&diff(&["--check", "plan.json"])), text(&diff(&[])));
    let swarm = fs::read_to_string(folder.path().join("swarm.json")).unwrap();
    let moved = swarm.replacen("\"Index\": 43", "\"Index\": 99", 1);
    assert_ne!(swarm, moved);
    fs::write(folder.path().join("swarm.json"), moved).unwrap();
    let refused = diff(&["--check", "plan.json"]);
    assert_eq!(refused.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&refused.stdout).contains("✗"));
    let printed = String::from_utf8_lossy(&refused.stderr);
    assert!(
        printed.contains("service shop_cache was updated after the changes were saved (43 → 99)"),
        "{printed}"
    );
}

/// Secrets that cannot occur in the output by chance.
const VALUES: [&str; 2] = ["Zq7-wV93kTmX-41pR", "Hn4-bY62sLdQ-90cW"];

/// The keys of a service that can contain a secret.
const PLACES: &[&str] = &[
    "environment: {DB_PASSWORD: VALUE}",
    "environment: {DATABASE_URL: \"postgres://shop:VALUE@db/shop\"}",
    "command: [serve, --password, VALUE]",
    "command: serve --token=VALUE",
    "entrypoint: [serve, --password=VALUE]",
    "labels: {db.password: VALUE}",
    "deploy: {labels: {app.token: VALUE}}",
    "healthcheck: {test: \"redis-cli -a VALUE ping\"}",
    "logging: {driver: splunk, options: {splunk-token: VALUE}}",
    "env_file: VALUE.env",
    "secrets: [{source: key, target: key}]",
    "configs: [{source: site, target: /site}]",
];

#[test]
fn no_diff_shows_a_secret() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name);
    for (at, place) in PLACES.iter().enumerate() {
        for (name, value) in [("old", VALUES[0]), ("new", VALUES[1])] {
            fs::write(path(&format!("{name}.env")), format!("API_SECRET={value}\n")).unwrap();
            fs::write(path(&format!("{name}.txt")), format!("password: {value}\n")).unwrap();
            let place = place.replace("VALUE.env", &format!("{name}.env")).replace("VALUE", value);
            let file = format!("{{file: ./{name}.txt}}");
            let objects = format!("secrets: {{key: {file}}}\nconfigs: {{site: {file}}}\n");
            let stack = format!("services:\n  web:\n    image: nginx:1.27\n    {place}\n{objects}");
            fs::write(path(&format!("{name}.yml")), stack).unwrap();
        }
        for sides in [["old.yml", "new.yml"], ["new.yml", "old.yml"]] {
            for format in Sweep::one_in(4).in_round(at, ["human", "json", "markdown", "html"]) {
                let args = ["diff", "-s", "shop", sides[0], sides[1], "--format", format];
                let output = in_folder(folder.path(), PROGRAM, &args);
                let printed = format!(
                    "{}{}",
                    String::from_utf8_lossy(&output.stdout),
                    String::from_utf8_lossy(&output.stderr)
                );
                assert!(printed.contains("shop"), "{at}: {printed}");
                for value in VALUES {
                    assert!(!printed.contains(value), "{place}, {format}: {printed}");
                }
            }
        }
    }
}
