//! Converts the report of `check` to LSP diagnostics.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use gen_lsp_types::{
    Code, CodeDescription, Diagnostic as LspDiagnostic, DiagnosticRelatedInformation,
    DiagnosticSeverity, DiagnosticTag, Location, Message, Range, Uri,
};
use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_lint::analysis::settings::Mistake;
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::Mark;
use swarm_plan_project::change::age;
use swarm_plan_project::deploy::report::RepositoryReport;
use swarm_plan_project::repository::discovery::{Project, SettingsFile};

use crate::lsp::check::CheckSnapshot;
use crate::lsp::client::EditorClient;
use crate::lsp::convert::LineStarts;
use crate::lsp::files::EditorFiles;
use crate::lsp::project::missing;

/// Diagnostics grouped by file.
pub(super) type DiagnosticsByFile = BTreeMap<PathBuf, Vec<LspDiagnostic>>;

/// The name that editors show as the source of a diagnostic.
pub(super) const SOURCE: &str = "swarm-plan";

/// The code of the mistakes in a settings file, which come from no rule.
pub(super) const SETTINGS_CODE: &str = "settings";

/// Returns the diagnostics for the file at `path`, from the checks of the `stacks` that use it, with secrets masked.
///
/// The checks are merged into one report, as `check` does it. A finding in a shared file therefore appears once, and
/// one that a baseline accepts does not appear.
pub(super) fn of(
    path: &Path,
    mut stacks: Vec<&CheckSnapshot>,
    client: &EditorClient,
) -> Vec<LspDiagnostic> {
    // A snapshot without stack files is the check of an inventory by itself. It only counts if no stack uses that
    // inventory.
    if stacks.iter().any(|it| !it.files.is_empty()) {
        stacks.retain(|it| !it.files.is_empty());
    }

    // Merging copies the report of each stack, so skip it for a file without findings.
    let has_finding = |stack: &&CheckSnapshot| {
        let source = stack.source(path);
        let mut findings = stack.all_findings();
        findings.any(|it| Some(it.span.source) == source)
    };
    if !stacks.iter().any(has_finding) {
        return Vec::new();
    }

    // Use the order of the whole project, which decides under which stack a shared finding is listed.
    stacks.sort_by_key(|it| it.report.index);
    let report = settled_report(&stacks);

    let mut found = Vec::new();
    for (snapshot, stack) in stacks.into_iter().zip(report.stacks) {
        let source = snapshot.source(path);
        let listed = stack
            .findings
            .into_iter()
            .filter(Finding::is_listed)
            .filter(|it| Some(it.span.source) == source);
        let listed: Vec<_> = listed.map(|it| as_shown(it, snapshot)).collect();

        let mut converter = Converter { snapshot, client, lines: BTreeMap::new() };
        found.extend(snapshot.without_secrets(&listed).iter().map(|it| converter.diagnostic(it)));
    }
    found
}

/// Joins stacks and the consequences of their changes in one report, and applies the baseline.
fn settled_report(stacks: &[&CheckSnapshot]) -> RepositoryReport {
    let mut report = RepositoryReport::default();
    for snapshot in stacks {
        let mut stack = snapshot.report.clone();
        age::add_consequences(&mut stack, snapshot.consequences().to_vec());
        report.stacks.push(stack);
    }

    let baselines = stacks.iter().map(|it| &*it.baselines).find(|it| !it.is_empty());
    report.settle(baselines.unwrap_or_default());
    report
}

/// Returns a finding as the editor shows it, which is as info if it is listed on the other side of a conflict.
fn as_shown(mut finding: Finding, snapshot: &CheckSnapshot) -> Finding {
    if snapshot.listed_elsewhere.iter().any(|it| it.is_at_place_of(&finding)) {
        finding.severity = Severity::Info;
    }
    finding.with_note_on_stacks()
}

/// Returns the hint for a file that looks like a stack file, but that `check` does not take for one.
/// `stack_files` are the files of that stack, relative to the file's directory.
pub(super) fn gaps(stack_files: Vec<String>, range: Range) -> LspDiagnostic {
    let message = &format!(
        "this file is not checked, because it belongs to no stack\n\
         help: if it is deployed to a swarm, run `{}` in its directory",
        SuggestedCommand::add_stack(stack_files, None)
    );
    LspDiagnostic {
        range,
        severity: Some(DiagnosticSeverity::Hint),
        code: Some(Code::String("not-checked".to_owned())),
        code_description: None,
        source: Some(SOURCE.to_owned()),
        message: Message::String(message.to_owned()),
        tags: None,
        related_information: None,
        data: None,
    }
}

struct Converter<'a> {
    snapshot: &'a CheckSnapshot,
    client: &'a EditorClient,
    lines: BTreeMap<SourceId, LineStarts>,
}

impl Converter<'_> {
    /// Converts a finding. Its help and its notes become further lines of the message.
    fn diagnostic(&mut self, finding: &Finding) -> LspDiagnostic {
        let related = finding.related.iter().map(|label| DiagnosticRelatedInformation {
            location: self.location(label.span),
            message: label.text().to_string(),
        });
        let related: Vec<_> = related.collect();

        let mut message = finding.message().to_string();
        if let Some(help) = &finding.help_beside_notes() {
            message.push_str("\nhelp: ");
            message.push_str(help);
        }
        for line in &finding.note_texts() {
            message.push_str("\nnote: ");
            message.push_str(line);
        }

        LspDiagnostic {
            range: self.location(finding.span).range,
            severity: Some(severity(finding.severity)),
            code: Some(Code::String(finding.rule.to_owned())),
            code_description: self
                .client
                .page_of(finding.rule)
                .map(|href| CodeDescription { href }),
            source: Some(SOURCE.to_owned()),
            message: Message::String(message),
            tags: tags(finding.rule),
            related_information: (self.client.related && !related.is_empty()).then_some(related),
            data: None,
        }
    }

    fn location(&mut self, span: Span) -> Location {
        let text = &self.snapshot.sources.get(span.source).text;
        let encoding = self.client.encoding;
        let lines = self.lines.entry(span.source).or_insert_with(|| LineStarts::of(text, encoding));
        let range = lines.range(text, span.range());
        Location { uri: self.client.uri(&self.snapshot.path(span.source)), range }
    }
}

/// Returns the diagnostics of a settings file: invalid settings and references to missing files.
pub(super) fn of_settings(
    found: &SettingsFile,
    project: &Project,
    files: &EditorFiles,
    client: &EditorClient,
) -> Vec<LspDiagnostic> {
    let text = files.text(&found.path).unwrap_or_default();
    let lines = LineStarts::of(&text, client.encoding);
    let mistakes = found.mistakes.iter().cloned().chain(missing(found, project, files));

    let diagnostic = |mistake: Mistake| LspDiagnostic {
        range: lines.range(&text, mistake.span.range()),
        severity: Some(DiagnosticSeverity::Error),
        code: Some(Code::String(SETTINGS_CODE.to_owned())),
        code_description: None,
        source: Some(SOURCE.to_owned()),
        message: Message::String(match mistake.help {
            Some(help) => format!("{}\nhelp: {help}", mistake.message),
            None => mistake.message,
        }),
        tags: None,
        related_information: None,
        data: None,
    };
    mistakes.map(diagnostic).collect()
}

fn severity(it: Severity) -> DiagnosticSeverity {
    match it {
        Severity::Error => DiagnosticSeverity::Error,
        Severity::Warning => DiagnosticSeverity::Warning,
        Severity::Info => DiagnosticSeverity::Information,
        Severity::Hint => DiagnosticSeverity::Hint,
    }
}

fn tags(rule: &str) -> Option<Vec<DiagnosticTag>> {
    match rules::lookup(rule)?.mark {
        Mark::Plain => None,
        Mark::Unnecessary => Some(vec![DiagnosticTag::Unnecessary]),
        Mark::Deprecated => Some(vec![DiagnosticTag::Deprecated]),
    }
}

/// Returns the `swarm-plan:` URI under which the client can request a rule's page.
pub(super) fn page(rule: &str) -> Uri {
    Uri(format!("swarm-plan:/rules/{rule}.md"))
}

/// Returns the rule id in a URI that [`page`] created.
pub(super) fn rule_of(uri: &Uri) -> Option<&str> {
    if !uri.0.starts_with("swarm-plan:/rules/") {
        return None;
    }
    Path::new(&uri.0).file_stem()?.to_str()
}
