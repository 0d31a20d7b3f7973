//! The result of checking one stack, reduced to the data that the report needs.

use std::sync::OnceLock;

use rustc_hash::FxHashSet;
use swarm_plan_core::hidden::{Clues, Hidden};
use swarm_plan_core::source::{Sources, Span};

use crate::analysis::Analyzed;
use crate::analysis::not_checked::{Gap, Kind, NotChecked};
use crate::deploy::{Inputs, make_names_relative};
use crate::deployers::Tool;
use crate::output::Mark;
use crate::output::{About, Checked};
use crate::repository::project::Evidence;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Diagnostic;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::found::place;
use crate::rules::framework::suppression::Silenced;

/// The findings of a stack, and the files that they refer to.
pub(super) struct CheckedStack {
    /// The stack's name, files and origin.
    pub(super) about: About,
    pub(super) label: String,
    /// The program that deploys the stack.
    pub(super) tool: Tool,
    pub(super) evidence: Evidence,
    pub(super) not_checked: NotChecked,
    /// The keys of its services.
    pub(super) services: FxHashSet<String>,
    pub(super) sources: Sources,
    /// The findings, until [`Self::list`] turns them into `diagnostics` and `marks`.
    pub(super) findings: Vec<Finding>,
    pub(super) diagnostics: Vec<Diagnostic>,
    pub(super) marks: Vec<Mark>,
    /// The findings that comments in the files suppress.
    silenced: Vec<Silenced>,
    /// The findings that the report leaves out, such as copies and those in the baseline.
    pub(super) unshown: Vec<Diagnostic>,
    /// The number of findings in `unshown` that the baseline accepts.
    pub(super) accepted: usize,
    /// The data needed to locate the secrets in `sources`.
    clues: Clues,
    /// The secrets to mask, located on first use.
    hidden: OnceLock<Hidden>,
}

impl CheckedStack {
    /// Moves the findings out of `analysis`. The caller keeps its stack and service specs, which the
    /// report does not need.
    pub(super) fn new(
        inputs: &Inputs,
        mut sources: Sources,
        analysis: &mut Analyzed,
        clues: Clues,
    ) -> Self {
        let knows_nodes = inputs.cluster.as_ref().is_some_and(|it| !it.nodes.is_empty());
        let mut not_checked = inputs.not_checked(&analysis.stack, &sources, knows_nodes);
        make_names_relative(&mut sources);
        let lowered = analysis.report.findings.iter().filter_map(|finding| {
            let assumed = finding.assumptions.iter().find_map(|it| match it {
                Assumption::MoreNodes(assumed) => Some(*assumed),
                _ => None,
            })?;
            let source = sources.get(finding.span.source);
            let name = format!(
                "{} at {}:{}",
                finding.rule,
                source.name,
                source.line_of(finding.span.start()) + 1
            );
            Some(Gap { is_minor: true, name, reason: Some(assumed.to_owned()) })
        });
        not_checked.add(Kind::AssumedNodes, lowered);
        let mut findings = std::mem::take(&mut analysis.report.findings);
        // An exported stack has no file in which the user could look up a line.
        for finding in findings.iter_mut().filter(|_| inputs.deploy.exported.is_some()) {
            if let Some(service) = finding.service.clone() {
                finding.note(format!("This is the running service `{}_{service}`.", inputs.name));
            }
        }
        Self {
            about: inputs.deploy.about(),
            label: inputs.deploy.label(),
            tool: inputs.deploy.method.tool(),
            evidence: inputs.deploy.evidence,
            not_checked,
            services: analysis.stack.services.iter().map(|it| it.name.value.clone()).collect(),
            sources,
            findings,
            diagnostics: Vec::new(),
            marks: Vec::new(),
            silenced: std::mem::take(&mut analysis.report.silenced),
            unshown: Vec::new(),
            accepted: 0,
            clues,
            hidden: OnceLock::new(),
        }
    }

    /// Adds the findings of another analysis of the same files, except those that the stack has.
    pub(super) fn add(&mut self, mut findings: Vec<Finding>) {
        let is_same =
            |one: &Finding, other: &Finding| (one.rule, one.span) == (other.rule, other.span);
        findings.retain(|new| {
            !self.findings.iter().any(|it| is_same(it, new) && it.severity >= new.severity)
        });
        self.findings.retain(|old| !findings.iter().any(|it| is_same(it, old)));
        // The other analysis has added the same env files to its sources, in the same order.
        for finding in &mut findings {
            finding.is_new = true;
        }
        self.findings.extend(findings);
        self.findings.sort_by(|a, b| place(a).cmp(&place(b)));
    }

    /// Adds a finding to the report.
    pub(super) fn list(&mut self, finding: Finding, mark: Mark) {
        self.marks.push(mark);
        self.diagnostics.push(finding.diagnostic);
    }

    /// Removes the listed findings that `is_hidden` accepts from the report, and returns their number.
    pub(super) fn hide(&mut self, mut is_hidden: impl FnMut(&Diagnostic, &Mark) -> bool) -> usize {
        let before = self.unshown.len();
        let listed =
            std::mem::take(&mut self.diagnostics).into_iter().zip(std::mem::take(&mut self.marks));
        for (finding, mark) in listed {
            if is_hidden(&finding, &mark) {
                self.unshown.push(finding);
            } else {
                self.diagnostics.push(finding);
                self.marks.push(mark);
            }
        }
        self.unshown.len() - before
    }

    /// Returns the name of the file that has a span.
    pub(super) fn file_of(&self, span: Span) -> &str {
        &self.sources.get(span.source).name
    }

    /// Returns the names of all files that findings can be in.
    pub(super) fn files(&self) -> impl Iterator<Item = &str> {
        self.sources.all().map(|it| it.1.name.as_str())
    }

    /// Returns a view for reports that quote the files. The first call locates the secrets to mask.
    pub(super) fn redacted_view(&self) -> Checked<'_> {
        let hidden = self.hidden.get_or_init(|| self.clues.hidden(&self.sources));
        Checked { hidden, ..self.summary_view() }
    }

    /// Returns a view for counting findings. It masks no secrets, so it must not be used to quote
    /// the files.
    pub(super) fn summary_view(&self) -> Checked<'_> {
        Checked {
            silenced: &self.silenced,
            unshown: &self.unshown,
            accepted: self.accepted,
            ..Checked::new(&self.sources, &self.diagnostics)
        }
    }
}
