//! The JSON output of `check`. These types and their comments generate `schemas/check.schema.json`.

use std::collections::BTreeSet;
use std::io;

use serde::Serialize;
use termcolor::WriteColor;

#[cfg(test)]
use crate::output::schema;
use crate::review::stable_hash::conflict_fingerprint;
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_lint::analysis::gaps::Gaps;
use swarm_plan_lint::masking::escape::write_json;
use swarm_plan_lint::rules::framework::diagnostic::{Safety, Severity};
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::identity::SavedSubject;
use swarm_plan_lint::rules::framework::rule::FailureScope;
use swarm_plan_project::repository::discovery::DeployEvidence;

use crate::output::{CheckReport, CheckScope};
use crate::review::about::StackDescription;
use crate::review::location::place;
use crate::review::stack_diagnostics::StackDiagnostics;

const SCHEMA: &str = "swarm-plan/check/1";

/// Findings in stack files. New versions only add fields.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Check<'a> {
    #[cfg_attr(test, schemars(extend("const" = SCHEMA)))]
    schema: &'static str,
    /// The version of swarm-plan.
    version: &'static str,
    /// The checked stacks, including those without findings.
    stacks: Vec<Stack<'a>>,
    /// The findings of each stack, in the order of the file.
    findings: Vec<JsonFinding<'a>>,
    summary: Summary,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, schemars(with = "Option<schema::findings::GapsSchema>"))]
    #[serde(rename = "not_checked")]
    gaps: Option<&'a Gaps>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Stack<'a> {
    #[serde(flatten)]
    about: &'a StackDescription,
    /// The name, and what tells it from other stacks of that name, such as `shop (production)`.
    #[serde(skip_serializing_if = "Option::is_none")]
    label: Option<&'a str>,
    /// The program that deploys the stack.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, schemars(extend("enum" = schema::settings::tool_names())))]
    deployed_with: Option<&'static str>,
    /// How sure it is that the stack exists. `from` has the place. `deployed`: `swarm-plan.toml`, a deployment tool or
    /// a deploy command names it. `described`: a deploy command in documentation or in a stack file's comments names
    /// it. `resembles`: only the name, location or contents of a file suggest it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, schemars(with = "Option<schema::findings::DeployEvidenceSchema>"))]
    evidence: Option<DeployEvidence>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct JsonFinding<'a> {
    /// The ID of the rule, such as `unknown-key`.
    rule: &'a str,
    #[cfg_attr(test, schemars(extend("enum" = Severity::ALL.map(Severity::word))))]
    severity: &'static str,
    /// The problem, in one line.
    message: &'a str,
    /// The path of the file, or `<stdin>` for standard input.
    path: &'a str,
    range: RangeJson,
    /// The service of the finding.
    service: Option<&'a str>,
    /// Other locations that explain the finding.
    related: Vec<Related<'a>>,
    /// How to solve the problem.
    help: Option<String>,
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    notes: Vec<String>,
    /// Edits that fix the finding. Apply all of them together.
    fix: Option<Fix<'a>>,
    /// Identifies the finding, even if its location or its message changes.
    fingerprint: String,
    /// The keys that lead to the location, such as `services.web.image`.
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    key: String,
    /// What does not work if the finding holds.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, schemars(extend("enum" = ["deploy", "tasks", "nothing"])))]
    stops: Option<&'static str>,
    /// The labels of the stacks that have the finding.
    #[serde(skip_serializing_if = "Option::is_none")]
    stacks: Option<&'a [String]>,
    /// Identifies a conflict between stacks. It is the same on each side of the conflict.
    #[serde(skip_serializing_if = "Option::is_none")]
    conflict: Option<String>,
    /// What the finding is about. A baseline accepts it as long as these stay the same.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, schemars(with = "Option<Vec<schema::findings::SavedSubjectSchema>>"))]
    subjects: Option<Vec<SavedSubject>>,
}

/// A part of a file. The end is not included.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct RangeJson {
    start: Position,
    end: Position,
}

/// Lines and columns start at 1. Columns count characters.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Position {
    #[cfg_attr(test, schemars(range(min = 1)))]
    line: usize,
    #[cfg_attr(test, schemars(range(min = 1)))]
    column: usize,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Related<'a> {
    message: &'a str,
    /// The path of the file, or `<stdin>` for standard input.
    path: &'a str,
    range: RangeJson,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Fix<'a> {
    title: &'a str,
    /// Whether the fix keeps the meaning of the file, or restores the intended one.
    safe: bool,
    edits: Vec<Edit<'a>>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Edit<'a> {
    /// The path of the file, or `<stdin>` for standard input.
    path: &'a str,
    range: RangeJson,
    replacement: &'a str,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(test, schemars(extend("additionalProperties" = { "type": "integer", "minimum": 0 })))]
struct Summary {
    stacks: usize,
    errors: usize,
    warnings: usize,
    infos: usize,
    hints: usize,
    /// The number of findings that comments silence.
    silenced: usize,
    /// With `--new`, the number of errors and warnings that were there before the change.
    #[serde(skip_serializing_if = "Option::is_none")]
    kept: Option<usize>,
    /// With `--new`, the number of errors and warnings that the change repairs.
    #[serde(skip_serializing_if = "Option::is_none")]
    repaired: Option<usize>,
    /// With `--new`, the number of stacks that Docker refused before the change, and still does.
    #[serde(skip_serializing_if = "Option::is_none")]
    still_refused: Option<usize>,
}

pub(super) fn write(report: &CheckReport, out: &mut dyn WriteColor) -> io::Result<()> {
    let check = Check {
        schema: SCHEMA,
        version: env!("CARGO_PKG_VERSION"),
        stacks: stacks(report),
        findings: findings(report),
        summary: summary(report),
        gaps: report.gaps.as_ref(),
    };

    write_json(out, &check)?;
    writeln!(out)
}

fn stacks<'a>(report: &'a CheckReport) -> Vec<Stack<'a>> {
    let stacks = report.stacks.iter().filter_map(|stack| {
        Some(Stack {
            about: stack.about?,
            label: stack.deploy.map(|it| it.label),
            deployed_with: stack.deploy.map(|it| it.tool.name()),
            evidence: stack.deploy.map(|it| it.evidence),
        })
    });
    stacks.collect()
}

/// Counts the stacks and the findings for the `summary` of the JSON output.
fn summary(report: &CheckReport) -> Summary {
    let count = |severity| report.findings().filter(|it| it.severity == severity).count();
    // Only a report of `--new` that hides the old findings counts the problems that are kept and repaired.
    let novelty = match report.scope {
        CheckScope::Change(omissions) => Some(omissions),
        CheckScope::All | CheckScope::ChangedStacks => None,
    };

    Summary {
        stacks: report.stacks.len(),
        errors: count(Severity::Error),
        warnings: count(Severity::Warning),
        infos: count(Severity::Info),
        hints: count(Severity::Hint),
        silenced: report.stacks.iter().map(|it| it.unmasked().silenced.len()).sum(),
        kept: novelty.map(|it| it.kept.len()),
        repaired: novelty.map(|it| it.repaired),
        still_refused: novelty
            .map(|novelty| novelty.failures.iter().filter(|it| it.is_refusal).count()),
    }
}

fn findings<'a>(report: &'a CheckReport) -> Vec<JsonFinding<'a>> {
    let mut findings = Vec::new();
    for (stack, prints) in report.stacks.iter().zip(report.fingerprints()) {
        let names = prints.diagnostics.into_iter().zip(prints.keys);
        for (listed, (fingerprint, key)) in stack.findings().zip(names) {
            let is_of_deploy = stack.deploy.is_some();
            let masked = listed.masked();
            findings.push(json_finding(&stack.masked(), masked, fingerprint, key, is_of_deploy));
        }
    }
    findings
}

/// Returns what a baseline saves to recognize a finding.
fn subjects(stack: &StackDiagnostics, finding: &Finding) -> Option<Vec<SavedSubject>> {
    // No baseline accepts a refusal, and text that Docker cannot read may have secrets that were not found.
    if finding.is_refusal() {
        return None;
    }

    let is_masked = stack.is_hidden(finding.span);
    let distinct: BTreeSet<_> = finding.stage.identities.iter().collect();
    distinct.into_iter().map(|it| it.saved(is_masked)).collect()
}

fn fix<'a>(sources: &'a Sources, finding: &'a Finding) -> Option<Fix<'a>> {
    let fix = finding.fix.as_ref()?;
    let edits = fix.edits.iter().map(|edit| Edit {
        path: path(sources, edit.span),
        range: range(sources, edit.span),
        replacement: &edit.replacement,
    });
    Some(Fix { title: fix.title(), safe: fix.safety == Safety::Safe, edits: edits.collect() })
}

/// Converts a finding to its form in `check --format json`. `key` is its YAML path, such as `services.web.image`.
///
/// Only a finding that `is_of_deploy` has the fields that need the analysis of one, such as what it stops.
fn json_finding<'a>(
    stack: &StackDiagnostics<'a>,
    finding: &'a Finding,
    fingerprint: String,
    key: String,
    is_of_deploy: bool,
) -> JsonFinding<'a> {
    let sources = stack.sources;
    let related = finding.related.iter().map(|label| Related {
        message: label.text(),
        path: path(sources, label.span),
        range: range(sources, label.span),
    });

    JsonFinding {
        rule: finding.rule,
        severity: finding.severity.word(),
        message: finding.message(),
        path: path(sources, finding.span),
        range: range(sources, finding.span),
        service: finding.service.as_deref(),
        related: related.collect(),
        help: finding.help_text(),
        notes: finding.note_texts(),
        fix: fix(sources, finding),
        fingerprint,
        key,
        stops: is_of_deploy.then_some(match finding.stage.stops {
            FailureScope::Deploy => "deploy",
            FailureScope::Tasks => "tasks",
            FailureScope::Nothing => "nothing",
        }),
        stacks: is_of_deploy.then_some(&finding.stage.listing.labels),
        conflict: is_of_deploy.then(|| conflict_fingerprint(finding)).flatten(),
        subjects: is_of_deploy.then(|| subjects(stack, finding)).flatten(),
    }
}

fn path(sources: &Sources, span: Span) -> &str {
    &sources.get(span.source).name
}

pub(super) fn range(sources: &Sources, span: Span) -> RangeJson {
    let position = |at| {
        let (line, column) = place(sources, span, at);
        Position { line, column }
    };
    RangeJson { start: position(span.start()), end: position(span.end()) }
}

#[test]
fn the_published_schema_is_current() {
    schema::assert_output::<Check>("check", "swarm-plan check --format json");
}
