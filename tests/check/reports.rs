//! Tests of the terminal, short and JSON reports of `check`.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;
use swarm_plan::diagnostic::{Finding, Severity};
use swarm_plan::output::{CheckFormat, CheckView, StackDiagnostics};
use swarm_plan::testing::{self, Patch};
use swarm_plan_core::source::{Sources, Span};
use tempfile::TempDir;
use termcolor::NoColor;

use crate::command_line::{command, folder, out, run};
use crate::support::{Case, expect_file, files, read, report, root};

/// Several labels, help, notes, all severities, tabs and wide characters.
const STACK: &str = "\
x-limits: &limits
  memory: 512 megs

services:
  web:
    image: nginx:1.27
    ports: [80:80]
    restart: always
    deploy:
      labels: {größe: true, 東京: \"x\", off: false}
      resources:
        limits: *limits
  api:\t# tab
    image: nginx:1.27
    depends_on: [web]
    ports: [80:8080]
";

#[test]
fn human_report() {
    expect_file("fixtures/output/human.txt", &Case::of(STACK).check().report(CheckFormat::Human));
}

#[test]
fn short_report() {
    expect_file("fixtures/output/short.txt", &Case::of(STACK).check().report(CheckFormat::Short));
}

#[test]
fn json_report() {
    let json = Case::of(STACK).check().report(CheckFormat::Json);
    let json = json.replace(env!("CARGO_PKG_VERSION"), "VERSION");
    expect_file("fixtures/output/check.json", &json);
}

/// Similar findings share one excerpt.
#[test]
fn repeated_findings_are_grouped() {
    let text = "services:\n  a: {image: x/a, tmpfs: /t}\n  b: {image: x/b, tmpfs: /t}\n  c: {image: x/c, tmpfs: /t}\n";
    let printed = Case::of(text).check().report(CheckFormat::Human);
    for others in [
        "stack.yml:3 (b)\n           stack.yml:4 (c)",
        "stack.yml:3 (x/b)\n           stack.yml:4 (x/c)",
    ] {
        assert!(printed.contains(&format!(" = also: {others}\n")), "{printed}");
    }
    assert_eq!(printed.matches("-->").count(), 2, "{printed}");
    assert!(
        printed.ends_with("\n\n! 3 warnings and 3 info-level findings in stack.yml\n"),
        "{printed}"
    );
}

/// Findings whose help differs only in names are grouped, but different spelling suggestions are
/// not.
#[test]
fn findings_are_grouped_only_if_their_help_matches() {
    let text = "services:\n  a: {image: 'x/a:latest'}\n  b: {image: 'x/b:latest'}\n";
    let printed = Case::of(text).check().report(CheckFormat::Human);
    assert!(printed.contains(" = also: stack.yml:3 (b)\n"), "{printed}");
    let text = "services:\n  a: {image: 'x/a:1', prots: []}\n  b: {image: 'x/b:1', vloumes: []}\n";
    let printed = Case::of(text).check().report(CheckFormat::Human);
    assert!(
        printed.contains("did you mean `ports`?") && printed.contains("did you mean `volumes`?"),
        "{printed}"
    );
}

#[test]
fn no_findings() {
    let case = Case::of("services: {web: {image: 'nginx:1.27'}}\n");
    assert_eq!(case.check().report(CheckFormat::Human), "✓ no problems found in stack.yml\n");
    assert_eq!(case.check().report(CheckFormat::Short), "");
}

/// Copies a fixture to a temporary directory, because discovery skips stacks under `fixtures`.
fn copied(name: &str) -> TempDir {
    let from = format!("fixtures/{name}");
    let files: Vec<_> = files(&from).into_iter().map(|it| (it.clone(), read(&it))).collect();
    let below = |it: &Path| it.strip_prefix(root().join(&from)).unwrap().display().to_string();
    let files: Vec<_> = files.iter().map(|(path, text)| (below(path), text.as_str())).collect();
    folder(&files.iter().map(|(name, text)| (name.as_str(), *text)).collect::<Vec<_>>())
}

const SHOP: &[&str] = &["-s", "shop", "-c", "stack.yml", "-n", "nodes.yml"];

/// The commands that a new user runs first, each with its maximum number of lines at 80 columns.
const LINES: &[(&str, &str, &[&str], usize)] = &[
    ("output/logs", "check", &["-c", "stack.yml", "shop"], 47),
    ("output/many", "check", &[], 54),
    ("plan/healthy", "plan", SHOP, 16),
    ("plan/blocked", "plan", SHOP, 27),
    ("diff/same", "diff", &["-s", "shop", "old.yml", "new.yml"], 3),
    ("ports/published", "ports", SHOP, 14),
];

#[test]
fn default_output_fits_on_a_screen() {
    for (folder, name, args, most) in LINES {
        let directory = copied(folder);
        let output =
            command(directory.path(), &[name]).args(*args).env("COLUMNS", "80").output().unwrap();
        let lines = out(&output).lines().count();
        assert!((1..=*most).contains(&lines), "{lines} of {most} lines:\n{}", out(&output));
    }
}

#[test]
fn report_lists_info_only_on_request() {
    let directory = copied("output/logs");
    let output = run(directory.path(), &["check", "-c", "stack.yml", "shop"]);
    expect_file("fixtures/output/logs.txt", out(&output));
    assert!(out(&output).ends_with("\n✗ 3 errors and 2 warnings in stack.yml\n"));
    let info = run(directory.path(), &["check", "stack.yml", "--show", "info"]);
    assert!(out(&info).contains("\ninfo: "), "{}", out(&info));
    let all = run(directory.path(), &["check", "stack.yml", "--show", "all"]);
    assert!(!out(&output).contains("\ninfo: ") && out(&all).contains("\ninfo: "));
}

#[test]
fn the_findings_of_many_stacks_share_blocks() {
    let directory = copied("output/many");
    let output = run(directory.path(), &["check"]);
    expect_file("fixtures/output/many.txt", out(&output));
    let all = run(directory.path(), &["check", "--format", "short"]);
    assert!(out(&all).lines().count() > 150);
    let rows = run(directory.path(), &["check", "--show", "stacks"]);
    // A line for each of the 36 stacks, and an empty one.
    assert_eq!(out(&rows).lines().count(), out(&output).lines().count() + 37);
    let whole = run(directory.path(), &["check", "--show", "all"]);
    assert!(out(&whole).matches("  --> ").count() > 150, "{}", out(&whole));
}

#[test]
fn suggested_commands_run_as_pasted() {
    let text = "services:\n  web:\n    image: nginx:1.27\n    labels: {a: true}\n";
    let directory =
        folder(&[("it's a shop/-stack.yml", text), ("nodes.yml", "nodes: {a: {role: manager}}")]);
    let path = directory.path().join("it's a shop");
    for args in
        [&["check", "-n", "../nodes.yml", "--", "-stack.yml"][..], &["check", "../it's a shop"]]
    {
        let output = run(&path, &[&["-v"], args].concat());
        let commands: Vec<_> = out(&output)
            .lines()
            .filter_map(|it| it.strip_prefix("Run `")?.split('`').next())
            .collect();
        assert!(commands.len() > 1, "{}", out(&output));
        for command in commands {
            let program = Path::new(env!("CARGO_BIN_EXE_swarm-plan")).parent().unwrap();
            let mut shell = Command::new("sh");
            shell.args(["-c", command]).current_dir(&path).env_clear();
            let done = shell.env("PATH", format!("{}:/usr/bin:/bin", program.display())).output();
            let done = done.unwrap();
            assert!(matches!(done.status.code(), Some(0 | 1)), "{command}: {done:?}");
        }
        fs::write(path.join("-stack.yml"), text).unwrap();
    }
}

#[test]
fn a_report_fits_its_terminal() {
    let findings = Case::of(STACK).check();
    let stacks = [StackDiagnostics::new(&findings.sources, &findings.analysis.diagnostics)];
    for width in [60, 80, 200] {
        let mut out = NoColor::new(Vec::new());
        let mut view = CheckView::of(&stacks);
        view.width = width;
        CheckFormat::Human.write(view, &mut out).unwrap();
        let text = String::from_utf8(out.into_inner()).unwrap();
        let widest = text.lines().map(|it| it.chars().count()).max().unwrap();
        assert!(widest <= width.min(100), "{widest} of {width}:\n{text}");
    }
}

#[test]
fn json_follows_its_published_schema() {
    let schema = read(&root().join("schemas/check.schema.json"));
    let schema: Value = serde_json::from_str(&schema).unwrap();
    let validator = jsonschema::validator_for(&schema).unwrap();

    let mut sources = Sources::default();
    let id = sources.add("stack.yml", "a: true\n");
    let fixed = finding(Span::new(id, 3, 7));
    let reports = [
        Case::of(STACK).check().report(CheckFormat::Json),
        Case::of("services: {}\n").check().report(CheckFormat::Json),
        report(&sources, &[fixed], CheckFormat::Json),
    ];
    for text in reports {
        let instance: Value = serde_json::from_str(&text).unwrap();
        let errors: Vec<_> = validator.iter_errors(&instance).map(|it| it.to_string()).collect();
        assert!(errors.is_empty(), "{errors:?}\n{text}");
    }
    let wrong: Value = serde_json::from_str(r#"{"schema": "swarm-plan/check/1"}"#).unwrap();
    assert!(!validator.is_valid(&wrong));
}

#[test]
fn columns_count_characters_from_one() {
    let mut sources = Sources::default();
    let id = sources.add("stack.yml", "a: 1\nä: 東京 x\n");
    let at = sources.get(id).text.find('x').unwrap();
    let short = report(&sources, &[finding(Span::new(id, at, at + 1))], CheckFormat::Short);
    assert_eq!(short, "stack.yml:2:7: warning: something is odd [unknown-key]\n");
}

#[test]
fn control_characters_in_a_file_are_escaped() {
    let text =
        "services:\n  web:\n    \"a\u{7}\u{1b}]0;owned\u{7}\u{202e}b\": 1\r\n    image: nginx\n";
    for format in [CheckFormat::Human, CheckFormat::Short] {
        let report = Case::of(text).check().report(format);
        let safe = |c: char| c == '\n' || (!c.is_control() && c != '\u{202e}');
        assert!(report.chars().all(safe), "{report:?}");
    }
}

#[test]
fn very_long_lines_are_cut_around_the_span() {
    let long = "x".repeat(1 << 20);
    let mut sources = Sources::default();
    let id = sources.add("stack.yml", format!("{long} here {long}\n{long}\n"));
    let mut diagnostic = finding(Span::new(id, long.len() + 1, long.len() + 5));
    diagnostic.related = vec![
        testing::Label::new(Span::new(id, 3, 9), "far away"),
        testing::Label::new(Span::new(id, long.len() * 2, 0), "back"),
    ];
    let human = report(&sources, &[diagnostic], CheckFormat::Human);
    assert!(human.contains(" here "), "{human}");
    assert!(human.len() < 2_000, "{}", human.len());
}

#[test]
fn spans_beyond_the_text_are_clamped() {
    let mut sources = Sources::default();
    let id = sources.add("stack.yml", "ä");
    for (start, end) in [(0, 0), (1, 1), (1, 2), (2, 2), (0, 99), (99, 100), (2, 0)] {
        for format in [CheckFormat::Human, CheckFormat::Short, CheckFormat::Json] {
            let text = report(&sources, &[finding(Span::new(id, start, end))], format);
            assert!(text.contains("something is odd"), "{text}");
        }
    }
}

#[test]
fn lines_far_apart_are_shown_with_a_gap() {
    let mut sources = Sources::default();
    let id = sources.add("stack.yml", "a: 1\nb: 2\nc: 3\nd: 4\ne: 5\nf: 6\ng: 7\n");
    let mut diagnostic = finding(Span::new(id, 30, 31));
    diagnostic.related = vec![
        testing::Label::new(Span::new(id, 0, 1), "first"),
        testing::Label::new(Span::new(id, 10, 11), "second"),
    ];
    expect_file("fixtures/output/gap.txt", &report(&sources, &[diagnostic], CheckFormat::Human));
}

fn finding(span: Span) -> Finding {
    let texts = ["something is odd", "do something about it"];
    let note = Some("it was always like this");
    let mut finding = testing::finding("unknown-key", Severity::Warning, span, texts, note);
    finding.service = Some("web".to_owned());
    finding.fix = Patch::safe(Some(Patch::raw(span, "\"true\"")), "quote it");
    finding
}
