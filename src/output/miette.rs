//! Findings as `miette::Diagnostic`, for programs that print theirs with miette. Needs the feature
//! `miette`.
//!
//! ```
//! use std::path::Path;
//!
//! use swarm_plan::analysis::{Request, analyze};
//! use swarm_plan::output::miette::findings;
//! use swarm_plan::settings::Levels;
//! use swarm_plan::source::{NoFiles, Sources};
//! use swarm_plan::stack::environment::Environment;
//! use swarm_plan::swarm::convert::Existing;
//!
//! let mut sources = Sources::default();
//! let stack = sources.add("stack.yml", "services: {web: {image: 'nginx:1.27', imaeg: x}}\n");
//! let environment = Environment::default();
//! let request = Request {
//!     files: &[stack],
//!     working_dir: Path::new("/"),
//!     environment: &environment,
//!     disk: &NoFiles,
//!     levels: &Levels::default(),
//!     stack_name: "shop",
//!     existing: &Existing::default(),
//!     cluster: None,
//!     inventory: &[],
//! };
//! let analysis = analyze(&mut sources, &request);
//! for finding in findings(&sources, &analysis, &environment) {
//!     eprintln!("{:?}", miette::Report::new(finding));
//! }
//! ```

use rustc_hash::FxHashMap;
use std::fmt::{self, Display};
use std::sync::Arc;
use swarm_plan_core::hidden::hidden;
use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::stack::environment::Environment;

use ::miette::{Diagnostic, LabeledSpan, NamedSource, Severity, SourceCode};
use swarm_plan_lint::analysis::Analysis;
use swarm_plan_lint::masking::escape;
use swarm_plan_lint::masking::escape::escape_within_lines;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::{diagnostic, finding};

use crate::output::escape_control_chars;
use crate::review::mask;
use crate::review::stack_diagnostics::StackDiagnostics;

/// The text of a file, with stars for its secrets.
type Text = NamedSource<Arc<str>>;

/// A finding with its source text, or a related location in another file.
#[derive(Clone, Debug)]
pub struct Finding {
    message: String,
    severity: Severity,
    rule: Option<&'static str>,
    help: Option<String>,
    text: Text,
    labels: Vec<LabeledSpan>,
    elsewhere: Vec<Self>,
}

/// Returns the findings of a stack with secrets masked. `sources` and `environment` must be those
/// of the analysis.
pub fn findings(sources: &Sources, analysis: &Analysis, environment: &Environment) -> Vec<Finding> {
    let hidden = hidden(sources, &analysis.stack, environment);
    of(&StackDiagnostics {
        hidden: &hidden,
        ..StackDiagnostics::new(sources, &analysis.diagnostics)
    })
}

fn of(stack: &StackDiagnostics) -> Vec<Finding> {
    let mut texts = FxHashMap::default();
    let mut text =
        |id: SourceId| -> Text { texts.entry(id).or_insert_with(|| visible(stack, id)).clone() };
    let masked =
        mask::findings(stack).map_or_else(|| stack.diagnostics.to_vec(), |it| it.diagnostics);
    masked.iter().map(|it| Finding::of(it, &mut text)).collect()
}

impl Finding {
    /// Converts a finding. A diagnostic of miette has one source, so each place in another file becomes one of its own.
    fn of(finding: &finding::Finding, text: &mut impl FnMut(SourceId) -> Text) -> Self {
        let (here, others): (Vec<_>, Vec<_>) =
            finding.related.iter().partition(|other| other.span.source == finding.span.source);
        let main = LabeledSpan::new_primary_with_span(None, finding.span.range());
        let here =
            here.into_iter().map(|it| label(Some(escape_control_chars(it.text()).into()), it.span));
        let elsewhere = others.into_iter().map(|other| Self {
            message: escape_control_chars(other.text()).into(),
            severity: Severity::Advice,
            rule: None,
            help: None,
            text: text(other.span.source),
            labels: vec![label(None, other.span)],
            elsewhere: Vec::new(),
        });

        let help = finding.help_beside_notes();
        let help = help.as_deref().map(escape_within_lines);
        let notes = finding.notes().map(|it| escape_control_chars(&it.text).into_owned());
        let advice: Vec<_> = help.into_iter().chain(notes).collect();
        Self {
            message: escape_control_chars(finding.message()).into(),
            severity: match finding.severity {
                diagnostic::Severity::Error => Severity::Error,
                diagnostic::Severity::Warning => Severity::Warning,
                _ => Severity::Advice,
            },
            rule: Some(finding.rule),
            help: (!advice.is_empty()).then(|| advice.join("\n")),
            elsewhere: elsewhere.collect(),
            text: text(finding.span.source),
            labels: std::iter::once(main).chain(here).collect(),
        }
    }
}

fn label(text: Option<String>, span: Span) -> LabeledSpan {
    LabeledSpan::new_with_span(text, span.range())
}

/// Returns the text of a file for miette to quote, with `*` in place of secrets and `?` in place of control and
/// invisible characters. Line breaks and tabs stay, because they make up the layout.
fn visible(stack: &StackDiagnostics, id: SourceId) -> Text {
    let source = stack.sources.get(id);
    let mut text = String::with_capacity(source.text.len());
    for (at, c) in source.text.char_indices() {
        let is_break = c == '\n' || source.text[at..].starts_with("\r\n");
        let replacement = if is_break || c == '\t' {
            None
        } else if stack.is_hidden(Span::new(id, at, at + 1)) {
            Some("*")
        } else {
            escape::is_dangerous(c).then_some("?")
        };
        match replacement {
            // One sign for each byte keeps the offsets of the spans valid.
            Some(sign) => text.push_str(&sign.repeat(c.len_utf8())),
            None => text.push(c),
        }
    }
    NamedSource::new(escape_control_chars(&source.name), text.into())
}

impl Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for Finding {}

impl Diagnostic for Finding {
    fn code<'a>(&'a self) -> Option<Box<dyn Display + 'a>> {
        Some(Box::new(self.rule?))
    }

    fn severity(&self) -> Option<Severity> {
        Some(self.severity)
    }

    fn help<'a>(&'a self) -> Option<Box<dyn Display + 'a>> {
        Some(Box::new(self.help.as_ref()?))
    }

    fn url<'a>(&'a self) -> Option<Box<dyn Display + 'a>> {
        Some(Box::new(rules::lookup(self.rule?)?.address()))
    }

    fn source_code(&self) -> Option<&dyn SourceCode> {
        Some(&self.text)
    }

    fn labels(&self) -> Option<Box<dyn Iterator<Item = LabeledSpan> + '_>> {
        Some(Box::new(self.labels.iter().cloned()))
    }

    fn related<'a>(&'a self) -> Option<Box<dyn Iterator<Item = &'a dyn Diagnostic> + 'a>> {
        Some(Box::new(self.elsewhere.iter().map(|it| -> &dyn Diagnostic { it })))
    }
}

#[cfg(test)]
mod tests {
    use ::miette::NarratableReportHandler;
    use swarm_plan_core::hidden::Redactions;
    use swarm_plan_core::source::{Sources, Span};

    use swarm_plan_lint::rules::framework::diagnostic::Severity;
    use swarm_plan_lint::rules::framework::finding::Finding;

    use super::of;
    use crate::review::stack_diagnostics::StackDiagnostics;

    #[test]
    fn miette_prints_all_spans_and_masks_secrets() {
        let mut sources = Sources::default();
        let stack = sources.add("stack.yml", "image: nginx\nkey: \u{1b}é hunter2-hunter2\r\n");
        let other = sources.add("prod.yml", "a: b\nimage: httpd");
        let span = Span::new(stack, 13, 16);
        let mut found =
            Finding::without_decision("unknown-key", Severity::Warning, span, "`key` is wrong");
        found.related(Span::new(stack, 0, 5), "used here");
        found.related(Span::new(other, 16, 16), "and in this file");
        found.help("remove hunter2-hunter2").note("Docker says: \u{1b}[2J");
        let hidden = Redactions { spans: vec![Span::new(stack, 22, 37)], ..Redactions::default() };
        let found = [found];
        let checked =
            StackDiagnostics { hidden: &hidden, ..StackDiagnostics::new(&sources, &found) };

        let mut printed = String::new();
        for finding in of(&checked) {
            let handler = NarratableReportHandler::new();
            handler.render_report(&mut printed, &finding).expect("every place lies in its text");
        }
        assert_eq!(printed, EXPECTED);
    }

    const EXPECTED: &str = concat!(
        "\
`key` is wrong
    Diagnostic severity: warning
Begin snippet for stack.yml starting at line 1, column 1

snippet line 1: image: nginx
    label at line 1, columns 1 to 5: used here
snippet line 2: key: ?é ***************
    label at line 2, columns 1 to 3
diagnostic help: remove ***
Docker says: \\u{1b}[2J
diagnostic code: unknown-key
For more details, see:
",
        env!("CARGO_PKG_REPOSITORY"),
        "/blob/main/src/rules/README.md#unknown-key

Advice: and in this file
    Diagnostic severity: advice

Begin snippet for prod.yml starting at line 1, column 1

snippet line 1: a: b
snippet line 2: image: httpd
    label at line 2, column 12

"
    );
}
