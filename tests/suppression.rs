//! Tests for suppression comments.

use swarm_plan::diagnostic::Severity;
use swarm_plan::testing::directives;
use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::yaml::Comment;

use crate::command_line::{BAD, code, err, folder, out, run};
use crate::support::Case;

/// Returns the 1-based lines to which the directives in `text` apply.
fn lines(text: &str) -> Vec<usize> {
    let mut sources = Sources::default();
    let id = sources.add("stack.yml", text);
    let directives = directives(id, sources.get(id), &comments(id, text));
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
    assert_eq!(lines("a: 1\n# swarm-plan: ignore-file[image-missing]\nb: 1\n"), [] as [usize; 0]);
}

#[test]
fn a_malformed_directive_silences_nothing() {
    for comment in ["ingore[image-missing]", "ignore", "ignore[]", "ignore[image-missing", "[x]"] {
        assert!(lines(&format!("# swarm-plan: {comment}\na: 1\n")).is_empty(), "{comment}");
    }
}

#[test]
fn a_rule_that_silences_nothing_is_reported_as_unused() {
    let text = "\
services:
  # swarm-plan: ignore[image-latest-tag, host-network] both
  one:
    image: one:latest
  # swarm-plan: ignore[image-latest-tag] pinned since
  two:
    image: two:1.4
  three:
    image: three:latest
";
    let mut places = Case::of(text).check().places();
    places.retain(|it| ["image-latest-tag", "unused-ignore"].contains(&it.2.as_str()));
    let left: Vec<_> = places.iter().map(|it| (it.1, it.2.as_str())).collect();
    assert_eq!(left, [(2, "unused-ignore"), (5, "unused-ignore"), (9, "image-latest-tag")]);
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
