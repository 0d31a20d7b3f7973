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
pub(crate) mod location;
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
mod stable_hash;
mod stack_diagnostics;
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

pub(crate) use check::RerunArgs;
pub use check::view::{CheckFormat, CheckView};
pub(crate) use check::{
    CheckOptions, CheckReport, CheckScope, ReportFormat, ReportedDeploy, ReportedStack, Secrets,
};
pub(crate) use connections::{CallingStack, Connections};
pub(crate) use convert::ConversionReport;
pub(crate) use diagnosis::{TaskLog, WatchEvidence, abbreviated, has_log};
pub(crate) use diff::{
    CaptionedLines, CommitVerdict, ComparedChange, ComparedStack, DeployLikelihood, DiffReview,
    EffectsIfAccepted, ExternalObject, JsonShape, LastCommits, OldSideKind, OldSpecs, Problem,
    RejectedComparison, ReplacedContent, ReportOptions, ReviewedComparison, SafeDeployOrder,
    StackState, SwarmTrouble, Timeline, UndeclaredObjects, WrittenVersions,
};
pub(crate) use diff::{Comparison, View};
pub(crate) use diff::{DeployVerdict, FindingKey, GateReport, JudgedCommit, SAVED_AS_HASH, key_of};
pub(crate) use fingerprint::Prints;
pub(crate) use mask::hidden_in_settings;
pub(crate) use mask::{mask_of, mask_of_findings, mask_of_private_text, masked};
pub(crate) use needs::required_variables;
pub(crate) use outline::Outlines;
pub(crate) use plan::{
    AssumedNodes, MaintenanceReport, ManagerFacts, NodeRefusal, PlanReport, ShownSections,
    SwarmMaintenance, SwarmPlan, node_refusals,
};
pub(crate) use plan::{PlanFormat, PlanSection, write_nodes};
pub(crate) use ports::{Clients, Firewall, Peers, PortsFormat};
pub(crate) use ports::{PortFindings, PortsNodes, PortsReport, SwarmPorts};
pub(crate) use reported_finding::{DisprovedPart, ReportedFinding};
pub(crate) use saved_findings::in_saved_form;
pub(crate) use service_note::missing_tasks;
pub(crate) use stable_hash::conflict_fingerprint;
pub use stack_diagnostics::StackDiagnostics;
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
