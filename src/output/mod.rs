//! The reports of all commands, for terminals and for other programs. Each format has its own file.
//!
//! Start with the folder of a command, such as `check`, `plan` or `ports`. Each builds one report value, which its
//! formats print. They share the layout of a finding (`finding`), the list of unchecked inputs (`not_checked`), and
//! `table` and `text`. Nothing here judges a deploy: `review` does that, and fills in the types that reports print.

mod check;
mod checkstyle;
mod diff;
mod finding_json;
mod reported_finding;

mod connections;
mod convert;
mod diagnosis;
mod doubts;
mod excerpt;
pub(crate) mod explain;
pub(crate) mod finding;
mod fingerprint;
pub(crate) mod forecast;
mod github;
mod gitlab;
mod json;
mod junit;
mod links;
mod markdown;
mod mask;
#[cfg(feature = "miette")]
pub mod miette;
mod needs;
mod not_checked;
mod outline;
mod paragraph;
mod plan;
mod ports;
mod sarif;
mod saved_findings;
#[cfg(test)]
mod schema;
mod service_note;

mod short;
mod status_symbols;
mod style;
mod summary;
mod swarm_report;
mod table;
mod text;
pub(crate) mod unified_diff;
mod unused;
mod uri;
mod watch;
mod xml;

use std::borrow::Cow;
use std::path::Path;

use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::source::{Columns, Sources, Span};
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::suppression::Silenced;

pub use check::view::{CheckFormat, CheckView};
pub(crate) use check::{
    CheckOptions, CheckReport, CheckScope, ReportFormat, ReportedDeploy, ReportedStack, Secrets,
};
pub(crate) use check::{RerunArgs, StackDescription};
pub(crate) use connections::{CallingStack, Connections};
pub(crate) use convert::ConversionReport;
pub(crate) use diagnosis::{TaskLog, WatchEvidence, abbreviated, has_log};
pub(crate) use diff::{
    CaptionedLines, CommitVerdict, ComparedChange, ComparedStack, DeployLikelihood, DiffReview,
    EffectsIfAccepted, ExternalObject, JsonShape, LastCommits, OldSideKind, OldSpecs, Problem,
    RejectedComparison, ReplacedContent, ReportOptions, ReviewedComparison, SafeDeployOrder,
    StackState, SwarmTrouble, UndeclaredObjects, WrittenVersions,
};
pub(crate) use diff::{Comparison, View};
pub(crate) use diff::{DeployVerdict, FindingKey, GateReport, JudgedCommit, SAVED_AS_HASH, key_of};
pub(crate) use fingerprint::{Prints, conflict_fingerprint};
pub(crate) use mask::hidden_in_settings;
pub(crate) use mask::{mask_of, mask_of_findings, mask_of_private_text, masked};
pub(crate) use needs::required_variables;
pub(crate) use outline::Outlines;
pub(crate) use plan::{
    AssumedNodes, MaintenanceReport, ManagerFacts, NodeRefusal, PlanReport, ShownSections,
    SwarmMaintenance, SwarmPlan, UpdateChart, node_refusals, order_sentence,
};
pub(crate) use plan::{PlanFormat, PlanSection, SinglePoints, write_nodes};
pub(crate) use ports::{Clients, Firewall, Peers, PortsFormat};
pub(crate) use ports::{PortFindings, PortsNodes, PortsReport, SwarmPorts};
pub(crate) use reported_finding::{DisprovedPart, ReportedFinding};
pub(crate) use saved_findings::in_saved_form;
pub(crate) use service_note::missing_tasks;
pub(crate) use status_symbols::{Signs, StatusSymbol};
pub(crate) use summary::{ChangeOmissions, Corrections, OldFailure};
pub(crate) use swarm_plan_lint::masking::escape::escape_control_chars;
pub(crate) use swarm_report::{Rejection, SwarmSection, Swarms};
pub(crate) use text::{join_abbreviated, join_at_most, wrap_to};
pub(crate) use unified_diff::starred;
pub(crate) use unified_diff::write_starred_diff;
pub(crate) use unused::UnusedReport;
pub(crate) use watch::NO_NETWORKS;
pub(crate) use watch::note::WatchNote;
pub(crate) use watch::release::WatchedRelease;
pub(crate) use watch::undo::SwarmState;
pub(crate) use watch::without_secrets as masked_task_error;
pub(crate) use watch::{WatchEnd, WatchView};

/// Returns a path with `/` as separator, relative to `folder` if it is inside that directory.
pub(crate) fn from_folder<'a>(folder: &Path, name: &'a str) -> Cow<'a, str> {
    let below = folder.to_str().filter(|it| !it.is_empty());
    let below = below.and_then(|it| name.strip_prefix(it)?.strip_prefix('/'));
    let name = below.unwrap_or(name.trim_prefix("./"));
    if cfg!(windows) { Cow::Owned(name.replace('\\', "/")) } else { Cow::Borrowed(name) }
}

/// The default line width, which fits any terminal.
pub(crate) const WIDTH: usize = 80;

/// A stack and its findings.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct StackDiagnostics<'a> {
    pub sources: &'a Sources,
    pub diagnostics: &'a [Finding],
    /// The findings that comments suppress.
    pub silenced: &'a [Silenced],
    /// The findings that a baseline accepts, or whose severity is too low to report.
    pub unshown: &'a [Finding],
    /// The number of `unshown` findings that a baseline accepts.
    pub accepted: usize,
    /// The secrets that must not appear in any output.
    pub hidden: &'a Redactions,
}

static NOTHING: Redactions = Redactions { spans: Vec::new(), values: Vec::new(), private: None };

/// The distance in bytes around an ignore comment in which to look for a secret that it repeats.
const NEAR: usize = 1000;

impl<'a> StackDiagnostics<'a> {
    /// Creates a stack without suppressed findings. A report masks the secrets of the analysis that the `diagnostics` come
    /// from, whose `sources` these must be.
    pub fn new(sources: &'a Sources, diagnostics: &'a [Finding]) -> Self {
        let secrets = diagnostics.iter().find_map(|it| it.secrets.as_ref());
        let hidden = secrets.map_or(&NOTHING, |it| it.locate(sources));
        Self { sources, diagnostics, silenced: &[], unshown: &[], accepted: 0, hidden }
    }

    /// Returns the stack with its findings replaced by the `masked` ones, if there are any.
    fn with_findings(self, masked: Option<&'a mask::MaskedFindings>) -> Self {
        match masked {
            Some(mask::MaskedFindings { diagnostics, silenced, unshown }) => {
                Self { diagnostics, silenced, unshown, ..self }
            }
            None => self,
        }
    }

    /// Returns whether a span overlaps a secret.
    fn is_hidden(&self, span: Span) -> bool {
        let spans = &self.hidden.spans;
        let first =
            spans.partition_point(|it| (it.source, it.end()) <= (span.source, span.start()));
        spans.get(first).is_some_and(|it| it.source == span.source && it.start() < span.end())
    }

    /// Returns the reason given in an ignore comment, unless it is empty or contains a secret.
    fn reason(&self, silenced: &Silenced) -> Option<&'a str> {
        let place = silenced.reason;
        let text = &self.sources.get(place.source).text;
        let reason = text.get(place.range())?.trim();

        // A comment that explains a secret can repeat it.
        let start = place.start().saturating_sub(NEAR);
        let end = place.end().saturating_add(NEAR);
        let spans = &self.hidden.spans;
        let first = spans.partition_point(|it| (it.source, it.end()) < (place.source, start));
        let near = spans[first..].iter();
        let near = near.take_while(|it| it.source == place.source && it.start() < end);

        let values = self.hidden.values.iter().map(String::as_str);
        let mut secrets = near.filter_map(|it| text.get(it.range())).chain(values);
        let tells = self.is_hidden(place) || secrets.any(|it| reason.contains(it));
        (!reason.is_empty() && !tells).then_some(reason)
    }
}

/// Returns the line and column of byte `at`, counted from one. Columns count characters.
pub(crate) fn place(sources: &Sources, span: Span, at: usize) -> (usize, usize) {
    let position = sources.get(span.source).position(at, Columns::Chars);
    (position.line + 1, position.column + 1)
}
