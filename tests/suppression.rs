//! Tests for suppression comments.

use swarm_plan::diagnostic::Diagnostic;
use swarm_plan::diagnostic::Severity;
use swarm_plan::found::Found;
use swarm_plan::source::{SourceId, Sources, Span};
use swarm_plan::suppression::{self, SuppressionUsage};
use swarm_plan::yaml::Comment;

use crate::command_line::{BAD, code, err, folder, out, run};
use crate::support::Case;

/// Returns the 1-based lines to which the directives in `text` apply.
fn lines(text: &str) -> Vec<usize> {
    let mut sources = Sources::default();
    let id = sources.add("stack.yml", text);
    let directives = suppression::directives(id, sources.get(id), &comments(id, text));
    assert!(!directives.is_empty(), "{text}");
    directives.into_iter().flat_map(|it| it.lines).map(|it| it + 1).collect()
}

fn comments(id: SourceId, text: &str) -> Vec<Comment> {
    let mut start = 0;
    let mut found = Vec::new();
    for line in text.split_inclusive('\n') {
        if let Some(at) = line.find('#') {
            let span = Span::new(id, start + at, start + line.trim_end().len());
            found.push(Comment { span, own_line: line[..at].trim().is_empty() });
        }
        start += line.len();
    }
    found
}

#[test]
fn a_trailing_comment_applies_to_its_line() {
    assert_eq!(lines("a:\n  b: 1 # swarm-plan: ignore[image-missing] why\n  c: 2\n"), [2]);
}

#[test]
fn a_comment_on_its_own_line_applies_to_the_next_block() {
    let text = "a:\n  # swarm-plan: ignore[image-missing]\n\n  b:\n    c: 1\n\n    d: 2\n  e: 3\n";
    assert_eq!(lines(text), [4, 5, 6, 7]);
}

#[test]
fn a_block_includes_a_list_with_the_same_indentation() {
    let text = "# swarm-plan: ignore[image-missing]\nports:\n- 1\n- 2\nvolumes:\n- 3\n";
    assert_eq!(lines(text), [2, 3, 4]);
    let text = "ports:\n# swarm-plan: ignore[image-missing]\n- a: 1\n  b: 2\n- c: 3\n";
    assert_eq!(lines(text), [3, 4]);
}

#[test]
fn ignore_file_applies_only_before_the_first_key() {
    assert_eq!(lines("# x\n# swarm-plan: ignore-file[image-missing]\na: 1\n"), [1, 2, 3, 4]);
    assert!(lines("a: 1\n# swarm-plan: ignore-file[image-missing]\nb: 1\n").is_empty());
}

#[test]
fn a_malformed_directive_silences_nothing() {
    for comment in ["ingore[image-missing]", "ignore", "ignore[]", "ignore[image-missing", "[x]"] {
        assert!(lines(&format!("# swarm-plan: {comment}\na: 1\n")).is_empty(), "{comment}");
    }
}

#[test]
fn rule_names_record_whether_they_were_used() {
    let text = "\
# swarm-plan: ignore[a, b] both
x:
  y: 1 # swarm-plan: ignore[a]
  z: 1
# swarm-plan: ignore[a]
v: 1
w: 1
";
    let mut sources = Sources::default();
    let id = sources.add("stack.yml", text);
    let source = sources.get(id);
    let mut directives = suppression::directives(id, source, &comments(id, text));
    let at = |line: usize, rule: &'static str| {
        let start = source.line_range(line - 1).start;
        finding(rule, Span::new(id, start, start + 1))
    };
    let listed = vec![at(7, "a"), at(4, "c"), at(4, "a"), at(3, "a")];
    let mut found = Found::new(listed, Vec::new());
    let line_of = |span: Span| source.line_of(span.start());
    suppression::apply(&mut directives, line_of, &mut found);

    let left: Vec<_> = found.listed().iter().map(|it| (line_of(it.span) + 1, it.rule)).collect();
    assert_eq!(left, [(4, "c"), (7, "a")]);
    let standing: Vec<_> = directives
        .iter()
        .flat_map(|it| &it.names)
        .map(|it| (it.id.as_str(), it.standing == SuppressionUsage::Used))
        .collect();
    assert_eq!(standing, [("a", true), ("b", false), ("a", true), ("a", false)]);
}

/// Docker ignores comments, so a comment cannot make a refused file deployable.
#[test]
fn errors_from_docker_cannot_be_silenced() {
    let file = "# swarm-plan: ignore-file[yaml-syntax, unknown-key, port-conflict] later\n";
    let ports =
        "services:\n  a: {image: 'a:1', ports: ['80:80']}\n  b: {image: 'b:1', ports: ['80:80']}\n";
    for (text, rule) in [
        ("services:\n  a:\n    image: a:1\n    imaeg: x\n", "unknown-key"),
        ("services:\n  a:\n    image: a:1\n  b: [\n", "yaml-syntax"),
        (ports, "port-conflict"),
    ] {
        let found = Case::of(&format!("{file}{text}")).check().analysis.diagnostics;
        let refused = found.iter().find(|it| it.rule == rule);
        assert_eq!(refused.map(|it| it.severity), Some(Severity::Error), "{text}");
        let idle = found.iter().find(|it| it.message.contains(&format!("turn off `{rule}`")));
        assert_eq!(idle.map(|it| it.rule), Some("unused-ignore"), "{text}");
    }
}

#[test]
fn settings_options_and_baselines_do_not_silence_a_refusal() {
    let settings = "[rules]\nunknown-key = \"off\"\n";
    let project = folder(&[("stack.yml", BAD), ("swarm-plan.toml", settings)]);
    let saved = run(project.path(), &["check", "--format", "json", "stack.yml"]);
    std::fs::write(project.path().join("base.json"), &saved.stdout).unwrap();
    for (option, words) in [
        (&[][..], "swarm-plan: `unknown-key` is always an error"),
        (&["--ignore", "unknown-key"], "swarm-plan: `unknown-key` is always an error"),
        (&["--baseline", "base.json"], "1 finding in the baseline cannot be accepted"),
    ] {
        let args = [&["check", "--format", "short", "stack.yml"], option].concat();
        let output = run(project.path(), &args);
        assert_eq!(code(&output), 1, "{option:?}");
        assert!(out(&output).contains("[unknown-key]"), "{}", out(&output));
        assert!(err(&output).contains(words), "{}", err(&output));
    }
}

fn finding(rule: &'static str, span: Span) -> Diagnostic {
    Diagnostic {
        rule,
        severity: Severity::Error,
        message: "x".into(),
        span,
        service: None,
        related: Vec::new(),
        help: None,
        notes: Vec::new(),
        fix: None,
    }
}
