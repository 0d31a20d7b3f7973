//! Tests that fixes make the recorded changes, are idempotent, and preserve the rest of the file.

mod command;
mod corpus;
mod rule_examples;
mod shared;

use std::collections::BTreeSet;
use std::fmt::Write;
use std::path::PathBuf;

use swarm_plan::diagnostic::Severity;
use swarm_plan::testing;
use swarm_plan::testing::Fixed;
use swarm_plan::testing::Preset;
use swarm_plan::testing::Safety;
use swarm_plan::testing::write_diff;

use crate::rules::checked_cases;
use crate::support::{Case, Sweep, examples, expect_file, root, rule_fixtures};

/// Returns every rule fixture and every example of a rule page, with a name for error messages.
fn cases() -> Vec<(String, Case)> {
    let paths = rule_fixtures();
    let fixture =
        |it: &PathBuf| (it.file_stem().unwrap().to_str().unwrap().to_owned(), Case::fixture(it));
    let mut cases: Vec<_> = paths.iter().map(fixture).collect();
    for entry in testing::BUILT_IN {
        for (at, example) in examples(&entry.documentation()).into_iter().enumerate() {
            cases.push((format!("example {} of {}", at + 1, entry.id), example.case));
        }
    }
    cases
}

/// Returns the diff of the stack's files after fixing.
fn difference(case: &Case, fixed: &Fixed) -> String {
    let mut out = termcolor::NoColor::new(Vec::new());
    for ((name, old), (_, new)) in case.files.iter().zip(fixed.sources.all()) {
        if *old != new.text {
            write_diff(name, old, &new.text, &mut out).unwrap();
        }
    }
    String::from_utf8(out.into_inner()).unwrap()
}

/// `fixtures/fixed` has the diff of each fixture after the safe fixes and after all fixes. Style
/// rules are enabled only for their own fixtures.
#[test]
fn fixtures_are_fixed_as_recorded() {
    let mut expected = BTreeSet::new();
    for (name, case) in cases().into_iter().filter(|it| !it.0.starts_with("example")) {
        let is_style_rule = |it: &testing::Rule| it.preset == Preset::All;
        let is_style_fixture = testing::lookup(&name.replace('_', "-")).is_some_and(is_style_rule);
        let preset = if is_style_fixture { Preset::All } else { Preset::Pedantic };
        let case = Case { preset, ..case };
        let safe = difference(&case, &case.fix(Safety::Safe));
        let all = difference(&case, &case.fix(Safety::Unsafe));
        if !safe.is_empty() {
            expect_file(&format!("fixtures/fixed/{name}.safe.diff"), &safe);
            expected.insert(format!("{name}.safe.diff"));
        }
        if all != safe {
            expect_file(&format!("fixtures/fixed/{name}.unsafe.diff"), &all);
            expected.insert(format!("{name}.unsafe.diff"));
        }
    }
    let recorded = std::fs::read_dir(root().join("fixtures/fixed")).unwrap();
    let recorded: BTreeSet<_> =
        recorded.map(|it| it.unwrap().file_name().into_string().unwrap()).collect();
    assert_eq!(recorded, expected, "remove obsolete diffs from fixtures/fixed");
}

#[test]
fn fixing_is_idempotent_and_adds_no_error() {
    let mut wrong = String::new();
    for (name, case) in Sweep::one_in(30).of(cases()) {
        let case = case.all_rules();
        let before = case.check_files();
        for max_safety in [Safety::Safe, Safety::Unsafe] {
            let fixed = case.fix(max_safety);
            let again = case.fixed(&fixed).fix(max_safety);
            if !again.applied.is_empty() {
                writeln!(wrong, "\n{name}: a second run applied more fixes: {:?}", again.applied)
                    .unwrap();
            }
            let errors = |findings: &[swarm_plan::diagnostic::Finding]| -> BTreeSet<_> {
                let errors = findings.iter().filter(|it| it.severity == Severity::Error);
                errors.map(|it| (it.rule, it.message.clone())).collect()
            };
            let old = errors(&before.analysis.diagnostics);
            let new = errors(&fixed.analysis.diagnostics);
            for error in new.difference(&old).filter(|it| !REVEALED.contains(&it.0)) {
                writeln!(wrong, "\n{name}: a new error after {:?}: {error:?}", fixed.applied)
                    .unwrap();
            }
            for finding in fixed.analysis.diagnostics.iter().filter(|finding| {
                finding.note_texts().iter().any(|note| note.starts_with("not fixed"))
            }) {
                writeln!(wrong, "\n{name}: {}: {:?}", finding.rule, finding.note_texts()).unwrap();
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}

/// Rules whose errors a fix can reveal, because Docker checks them only in an otherwise valid file.
const REVEALED: &[&str] = &["env-file-missing", "image-reference-invalid"];

#[test]
fn every_fix_of_a_fixture_is_applied() {
    let mut offered = BTreeSet::new();
    let mut applied = BTreeSet::new();
    for (case, found) in checked_cases() {
        offered.extend(found.iter().filter(|it| it.fix.is_some()).map(|it| it.rule));
        if found.iter().all(|it| it.fix.is_none() || applied.contains(it.rule)) {
            continue;
        }
        for max_safety in [Safety::Safe, Safety::Unsafe] {
            applied.extend(case.fix(max_safety).applied.iter().map(|it| it.rule));
        }
    }
    let missing: Vec<_> = offered.difference(&applied).collect();
    assert!(missing.is_empty(), "never applied: {missing:?}");
    assert!(applied.len() >= 30, "{applied:?}");
}

/// Fixing and converting to CRLF with a byte order mark give the same result in either order.
#[test]
fn preserves_line_endings_and_the_byte_order_mark() {
    let windows = |text: &str| {
        format!("\u{feff}{}", text.trim_start_matches('\u{feff}').replace('\n', "\r\n"))
    };
    for (name, case) in Sweep::one_in(30).of(cases()) {
        let case = case.all_rules();
        let mut theirs = case.clone();
        for file in &mut theirs.files {
            file.1 = windows(&file.1);
        }
        for max_safety in [Safety::Safe, Safety::Unsafe] {
            let ours = case.fixed(&case.fix(max_safety));
            let theirs = theirs.fixed(&theirs.fix(max_safety));
            for (own, other) in ours.files.iter().zip(&theirs.files) {
                assert_eq!(windows(&own.1), other.1, "{name}");
            }
        }
    }
}
