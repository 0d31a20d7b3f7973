//! The SARIF 2.1.0 format for code scanning services, with rule pages, fixes and fingerprints.

use std::io;

use indexmap::IndexMap;
use serde_json::{Map, Value, json};
use swarm_plan_core::source::{Columns, SourceId, Span};
use swarm_plan_lint::masking::escape::{escape_within_lines, write_json};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::{Fix, Severity};
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::Group;
use termcolor::WriteColor;

use crate::output::uri::encoded;
use crate::output::{CheckReport, escape_control_chars};
use crate::review::outline::Outlines;
use crate::review::stack_diagnostics::StackDiagnostics;

const SCHEMA: &str = "https://json.schemastore.org/sarif-2.1.0.json";

/// Writes a log with one run, which has the reported findings of all stacks.
///
/// Ignored findings are left out. GitHub does not read `suppressions`, and would open an alert for each of them.
pub(super) fn write(report: &CheckReport, out: &mut dyn WriteColor) -> io::Result<()> {
    let stacks = report.masked_stacks();
    let mut rules: IndexMap<&str, Vec<Severity>> = IndexMap::new();
    let mut results = Vec::new();
    for (stack, prints) in stacks.iter().zip(report.fingerprints()) {
        let mut locator = Locator { report, stack, outlines: Outlines::of(stack) };
        for (finding, print) in stack.diagnostics.iter().zip(prints.diagnostics) {
            let rule_entry = rules.entry(finding.rule);
            let rule_index = rule_entry.index();
            rule_entry.or_default().push(finding.severity);
            results.push(Value::Object(result(&mut locator, finding, rule_index, &print)));
        }
    }

    let version = env!("CARGO_PKG_VERSION");
    let log = json!({
        "$schema": SCHEMA,
        "version": "2.1.0",
        "runs": [{
            "tool": {
                "driver": {
                    "name": "swarm-plan",
                    "version": version,
                    "semanticVersion": version,
                    "rules": rules.iter().map(|(id, levels)| rule(id, levels)).collect::<Vec<_>>(),
                }
            },
            "invocations": [{ "executionSuccessful": true }],
            "originalUriBaseIds": {
                ROOT: { "description": { "text": "the top of the repository" } }
            },
            "columnKind": "utf16CodeUnits",
            "results": results,
        }],
    });

    write_json(out, &log)?;
    writeln!(out)
}

/// The ID of the base URI of relative paths.
const ROOT: &str = "%SRCROOT%";

/// The tag that marks a rule as a security rule in code scanning.
const SECURITY: &str = "security";

/// Returns SARIF's description of a rule, with its page of the manual as the help. `levels` are those of its results.
///
/// GitHub ranks a security alert by the `security-severity` of its rule, and shows 8.0 as high and 5.0 as medium. Rules
/// about secrets and security get that score, and the tag that it requires.
///
/// The score overrides the level of every result, so a sample password that is only info would fail a pull request.
/// A rule therefore has no score if one of its results has another level than the usual one.
fn rule(id: &str, levels: &[Severity]) -> Value {
    let Some(rule) = rules::lookup(id) else { return json!({ "id": id }) };

    let page = rule.readable_page();
    // The introduction is the text before the first heading.
    let introduction = page.split("\n\n## ").next().unwrap_or(&page).trim().replace('\n', " ");

    let mut properties = json!({
        "tags": [rule.group.word()],
        "precision": "high",
        "problem.severity": match rule.severity {
            Severity::Error => "error",
            Severity::Warning => "warning",
            Severity::Info | Severity::Hint => "recommendation",
        },
    });
    if matches!(rule.group, Group::Secrets | Group::Security) {
        if levels.iter().all(|it| *it == rule.severity) {
            let score = if rule.severity == Severity::Error { "8.0" } else { "5.0" };
            properties["security-severity"] = json!(score);
        }
        let group = rule.group.word();
        properties["tags"] =
            if group == SECURITY { json!([SECURITY]) } else { json!([SECURITY, group]) };
    }

    json!({
        "id": rule.id,
        "shortDescription": { "text": rule.summary },
        "fullDescription": { "text": introduction },
        "help": { "text": page, "markdown": page },
        "helpUri": rule.address(),
        "defaultConfiguration": { "level": level(rule.severity) },
        "properties": properties,
    })
}

/// Returns a message object. Single braces would start a placeholder, so `${TAG}` is written as `${{TAG}}`.
fn message(text: &str) -> Value {
    json!({ "text": text.replace('{', "{{").replace('}', "}}") })
}

fn level(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info | Severity::Hint => "note",
    }
}

/// Builds the SARIF locations of one stack's findings.
struct Locator<'a> {
    report: &'a CheckReport<'a>,
    stack: &'a StackDiagnostics<'a>,
    outlines: Outlines<'a>,
}

/// Returns the fields of the result for a finding. `rule` is the index of its rule, and `print` its fingerprint.
fn result(
    locator: &mut Locator,
    finding: &Finding,
    rule: usize,
    print: &str,
) -> Map<String, Value> {
    let mut text = escape_control_chars(finding.message()).into_owned();
    if let Some(help) = &finding.help_beside_notes() {
        text.extend(["\nhelp: ", &escape_within_lines(help)]);
    }
    for note in &finding.note_texts() {
        text.extend(["\nnote: ", &*escape_control_chars(note)]);
    }

    let mut location = locator.location(finding.span);
    // The keys around the finding, such as `services.web.ports`, become its logical location.
    let path = locator.outlines.path(finding.span);
    if !path.is_empty() {
        let name = path.rsplit('.').next().unwrap_or_default();
        location["logicalLocations"] = json!([{ "name": name, "fullyQualifiedName": path }]);
    }

    let mut result = Map::new();
    let mut set = |key: &str, value| result.insert(key.to_owned(), value);
    set("ruleId", json!(finding.rule));
    set("ruleIndex", json!(rule));
    set("level", json!(level(finding.severity)));
    set("message", message(&text));
    set("locations", json!([location]));
    set("partialFingerprints", json!({ "swarmPlan/v1": print }));

    // SARIF tells the related locations of a result apart by their `id`.
    let related = finding.related.iter().enumerate().map(|(at, label)| {
        let mut location = locator.location(label.span);
        location["id"] = json!(at + 1);
        location["message"] = message(&escape_control_chars(label.text()));
        location
    });
    let related: Vec<_> = related.collect();
    if !related.is_empty() {
        set("relatedLocations", Value::Array(related));
    }

    if let Some(fix) = &finding.fix {
        set("fixes", json!([locator.fix(fix)]));
    }
    result
}

impl Locator<'_> {
    fn location(&self, span: Span) -> Value {
        json!({
            "physicalLocation": {
                "artifactLocation": self.artifact(span),
                "region": self.region(span),
            }
        })
    }

    fn artifact(&self, span: Span) -> Value {
        let path = self.report.path_in_repository(self.stack, span);
        if path.starts_with('/') {
            json!({ "uri": format!("file://{}", encoded(&path)) })
        } else {
            json!({ "uri": encoded(&path), "uriBaseId": ROOT })
        }
    }

    fn region(&self, span: Span) -> Value {
        let source = self.stack.sources.get(span.source);
        let start = source.position(span.start(), Columns::Utf16);
        let end = source.position(span.end().max(span.start()), Columns::Utf16);
        json!({
            "startLine": start.line + 1,
            "startColumn": start.column + 1,
            "endLine": end.line + 1,
            "endColumn": end.column + 1,
        })
    }

    /// Converts an automatic fix to a SARIF `fix` object, which groups the edits by file.
    fn fix(&self, fix: &Fix) -> Value {
        let mut files: IndexMap<SourceId, (Value, Vec<Value>)> = IndexMap::new();
        for edit in &fix.edits {
            let file = files.entry(edit.span.source);
            let (_, edits) = file.or_insert_with(|| (self.artifact(edit.span), Vec::new()));
            edits.push(json!({
                "deletedRegion": self.region(edit.span),
                "insertedContent": { "text": edit.replacement },
            }));
        }

        let changes = files
            .into_values()
            .map(|(file, edits)| json!({ "artifactLocation": file, "replacements": edits }));
        json!({
            "description": message(fix.title()),
            "artifactChanges": changes.collect::<Vec<_>>(),
        })
    }
}
