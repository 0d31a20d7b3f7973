//! Properties that hold for every fixture.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use swarm_plan::diagnostic::{Finding, Severity};
use swarm_plan::testing;
use swarm_plan::testing::Safety;
use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::stack::unknown::{Elsewhere, PartialStack, UnknownDeployInputs};
use swarm_plan_core::stack::{Stack, config_verdict};
use swarm_plan_core::yaml::{self, Node, Value};

use crate::support::{Case, Dice, Sweep, examples, files, number, root, rule_fixtures};

/// Returns the rules that report an error or offer a safe fix.
fn certain(case: &Case) -> BTreeSet<(&'static str, &'static str)> {
    let mut found = BTreeSet::new();
    for finding in case.check().analysis.diagnostics {
        if finding.severity == Severity::Error {
            found.insert(("error", finding.rule));
        }
        if finding.fix.is_some_and(|it| it.safety == Safety::Safe) {
            found.insert(("safe fix", finding.rule));
        }
    }
    found
}

fn with_unknown(case: &Case, unknown: UnknownDeployInputs) -> Case {
    Case { environment: case.environment.clone().with_unknown(unknown), ..case.clone() }
}

/// Collects the spans of the values that a variable can replace.
fn scalars(node: &Node, spans: &mut BTreeSet<Span>) {
    match &node.value {
        Value::Map(map) => {
            // Docker does not convert the text of a variable for the last four, and so rejects it whatever its value is.
            let literal_only = ["version", "init", "pids", "size", "value"];
            let entries =
                map.entries.iter().filter(|it| literal_only.iter().all(|key| it.key.text != *key));
            // Nor does it below a name with a dot, as in `routes.yml: {external: true}`.
            let entries = entries.filter(|it| {
                !(it.key.text.contains('.') && matches!(it.node.value, Value::Map(_)))
            });
            entries.for_each(|it| scalars(&it.node, spans));
        }
        Value::List(items) => items.iter().for_each(|it| scalars(it, spans)),
        Value::Null => {}
        _ => {
            spans.insert(node.span());
        }
    }
}

#[test]
fn making_an_input_unknown_adds_no_error_and_no_safe_fix() {
    let mut dice = Dice::new(35);
    let (mut failures, mut count) = (BTreeSet::new(), 0);
    let sweep = Sweep::one_in(16);
    for path in sweep.of(rule_fixtures()) {
        let case = Case::fixture(&path);
        let stack = case.check().analysis.stack;
        if case.files.is_empty() || config_verdict(&stack.problems).is_some() {
            continue;
        }
        let before = certain(&case);
        let open = UnknownDeployInputs { variables: true, ..UnknownDeployInputs::default() };
        let files = Elsewhere { created: vec!["/".into()], ..Elsewhere::default() };
        let partial = Some(PartialStack::MissingFile("base.yml".to_owned()));
        let mut without_files = with_unknown(&case, UnknownDeployInputs { files, ..open.clone() });
        without_files.beside.clear();
        let mut variants = vec![
            ("files".to_owned(), without_files),
            (
                "name".to_owned(),
                with_unknown(&case, UnknownDeployInputs { name: true, ..open.clone() }),
            ),
            (
                "base".to_owned(),
                with_unknown(&case, UnknownDeployInputs { partial, ..open.clone() }),
            ),
        ];
        let text = &case.files[0].1;
        let mut spans = BTreeSet::new();
        scalars(&yaml::parse(SourceId::default(), text).root, &mut spans);
        let is_plain = |it: &Span| !text[it.range()].contains(['\n', '&', '*', '|', '>']);
        let mut spans: Vec<_> = spans.into_iter().filter(is_plain).collect();
        for _ in 0..spans.len().min(number("SAMPLES").unwrap_or(6)) {
            let span = spans.swap_remove(dice.index(spans.len()));
            let mut variant = with_unknown(&case, open.clone());
            variant.files[0].1.replace_range(span.range(), "\"${UNKNOWN}\"");
            let line = text[..span.start()].matches('\n').count() + 1;
            variants.push((format!("line {line}"), variant));
        }
        for (input, variant) in variants {
            count += 1;
            for (kind, rule) in certain(&variant).difference(&before) {
                // The finding of a more specific rule may have hidden that of a general one.
                let covering = testing::lookup(rule).map_or(&[][..], |it| it.covered_by);
                if before.iter().any(|it| it.0 == *kind && covering.contains(&it.1)) {
                    continue;
                }
                let name = path.file_name().unwrap().display();
                failures.insert(format!("{kind} {rule}: {name}, {input}\n"));
            }
        }
    }
    assert!(count > sweep.share(1000), "{count}");
    assert!(failures.is_empty(), "{}", String::from_iter(failures));
}

/// Returns the stack files among all other fixtures, without the copies of a text.
fn other_stack_files() -> Vec<PathBuf> {
    let mut texts = BTreeSet::new();
    let mut paths = [files("fixtures"), files("tests/cases/finding_stacks/repositories")].concat();
    paths.retain(|path| {
        let is_yaml = path.extension().is_some_and(|it| it == "yml" || it == "yaml");
        let is_new_stack = |text: String| text.contains("services:") && texts.insert(text);
        is_yaml
            && !path.starts_with(root().join("fixtures/rules"))
            && fs::read_to_string(path).is_ok_and(is_new_stack)
    });
    paths
}

#[test]
fn a_stack_that_loads_still_loads_after_its_fixes() {
    let loads =
        |stack: &Stack| config_verdict(stack.problems.iter().chain(&stack.incomplete)).is_none();
    let mut count = 0;
    let sweep = Sweep::one_in(16);
    for path in sweep.of(rule_fixtures().into_iter().chain(other_stack_files())) {
        let case = Case::fixture(&path).all_rules();
        if !loads(&case.check().analysis.stack) {
            continue;
        }
        for most in [Safety::Safe, Safety::Unsafe] {
            let fixed = case.fix(most);
            count += fixed.applied.len();
            assert!(loads(&fixed.analysis.stack), "{}: {:?}", path.display(), fixed.applied);
        }
    }
    assert!(count > sweep.share(100), "{count}");
}

/// Returns the rule and the service of each error and warning.
fn warnings(findings: &[Finding]) -> BTreeSet<(&'static str, Option<String>)> {
    let is_about_variable = |rule| matches!(rule, "unset-variable" | "secret-from-variable");
    let is_relevant =
        |it: &&Finding| it.severity >= Severity::Warning && !is_about_variable(it.rule);
    findings.iter().filter(is_relevant).map(|it| (it.rule, it.service.clone())).collect()
}

/// Returns each rule that shows an amount which may be the stand-in for an unknown value.
fn stand_ins(findings: &[Finding]) -> BTreeSet<(&'static str, &'static str)> {
    const AMOUNTS: &[&str] =
        &[" 1 GiB", " 1 CPU", " 1m", " 1 replica", " 1 restart", "port 1", " 1/tcp"];
    let mut found = BTreeSet::new();
    for finding in findings {
        for text in
            [&finding.message].into_iter().chain(&finding.note_texts()).chain(&finding.help_text())
        {
            let is_shown = |amount: &&&str| {
                text.split(**amount).skip(1).any(|rest| !rest.starts_with(char::is_numeric))
            };
            found.extend(AMOUNTS.iter().filter(is_shown).map(|it| (finding.rule, *it)));
        }
    }
    found
}

/// Returns a scalar with a variable for all of it and, if it has several words, for the last one.
fn hidden_forms(written: &str) -> Vec<String> {
    let text = written.trim_matches(['"', '\'']);
    let start = text.trim_end_matches(|it: char| it.is_ascii_alphanumeric() || "-_".contains(it));
    let has_words =
        !start.is_empty() && start.len() < text.len() && !text.contains(['"', '\'', '\\', '$']);
    let starts = [""].into_iter().chain(has_words.then_some(start));
    starts.map(|start| format!("\"{start}${{UNKNOWN}}\"")).collect()
}

/// Returns the rule fixtures and the `good` examples that Docker loads, each with a name.
fn valid_cases(sweep: Sweep) -> Vec<(String, Case)> {
    let name = |path: &PathBuf| path.file_name().unwrap().display().to_string();
    let mut cases: Vec<_> =
        rule_fixtures().iter().map(|it| (name(it), Case::fixture(it))).collect();
    for entry in testing::BUILT_IN {
        let good = examples(&entry.documentation()).into_iter().filter(|it| it.is_good);
        cases.extend(good.map(|it| (format!("the example of {}", entry.id), it.case)));
    }
    let loads = |case: &Case| config_verdict(&case.check().analysis.stack.problems).is_none();
    sweep.of(cases).filter(|(_, case)| !case.files.is_empty() && loads(case)).collect()
}

#[test]
fn an_unknown_value_adds_no_error_or_warning() {
    let (mut failures, mut count) = (BTreeSet::new(), 0);
    let sweep = Sweep::one_in(25);
    for (name, case) in valid_cases(sweep) {
        let case = with_unknown(
            &case.all_rules(),
            UnknownDeployInputs { variables: true, ..UnknownDeployInputs::default() },
        );
        let findings = case.check().analysis.diagnostics;
        let (before, shown) = (warnings(&findings), stand_ins(&findings));
        // The finding of a more specific rule may have hidden that of a general one.
        let was_covered = |rule: &str| {
            let covering = testing::lookup(rule).map_or(&[][..], |it| it.covered_by);
            before.iter().any(|it| covering.contains(&it.0))
        };
        let text = &case.files[0].1;
        let mut spans = BTreeSet::new();
        scalars(&yaml::parse(SourceId::default(), text).root, &mut spans);
        for span in
            spans.into_iter().filter(|it| !text[it.range()].contains(['\n', '&', '*', '|', '>']))
        {
            let written = &text[span.range()];
            let line = text[..span.start()].matches('\n').count() + 1;
            for hidden in hidden_forms(written) {
                let mut variant = case.clone();
                variant.files[0].1.replace_range(span.range(), &hidden);
                count += 1;
                let after = variant.check().analysis.diagnostics;
                let mut fail = |what: &str| {
                    failures.insert(format!("{what}: {name}, line {line}, {written} as {hidden}\n"))
                };
                for (rule, _) in
                    warnings(&after).difference(&before).filter(|it| !was_covered(it.0))
                {
                    fail(rule);
                }
                // One replica is also the default, and a usual piece of advice.
                let is_count = text[..span.start()].ends_with("replicas: ");
                let amounts = stand_ins(&after);
                for (rule, stand_in) in
                    amounts.difference(&shown).filter(|it| is_count || it.1 != " 1 replica")
                {
                    fail(&format!("{rule} shows {stand_in}"));
                }
            }
        }
    }
    assert!(count > sweep.share(3000), "{count}");
    assert!(failures.is_empty(), "{}", String::from_iter(failures));
}
