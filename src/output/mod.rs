//! The reports of all commands, for terminals and for other programs. Each format has its own file.
//!
//! Start with the folder of a command, such as `check`, `plan` or `ports`. Each builds one report value, which its
//! formats print. They share the layout of a finding (`finding`), the list of unchecked inputs (`gaps`), and
//! `table`. Nothing here judges a deploy: `review` does that, and owns the types of its results.

mod check;
mod checkstyle;
mod diff;
mod finding_json;

mod change_gaps;
mod convert;
mod diagnosis;
mod excerpt;
pub(crate) mod explain;
pub(crate) mod finding;
mod fingerprint;
mod gaps;
mod github;
mod gitlab;
mod json;
mod junit;
mod links;
mod markdown;
#[cfg(feature = "miette")]
pub mod miette;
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
pub(crate) mod unified_diff;
mod unused;
mod uri;
mod watch;
mod xml;

use std::borrow::Cow;
use std::path::Path;

pub use crate::review::stack_diagnostics::StackDiagnostics;
pub(crate) use check::RerunArgs;
pub use check::view::{CheckFormat, CheckView};
pub(crate) use check::{
    CheckOptions, CheckReport, CheckScope, ReportedDeploy, ReportedStack, Secrets,
};
pub(crate) use convert::ConversionReport;
pub(crate) use diagnosis::{TaskLog, WatchDetails, abbreviated, has_log};
pub(crate) use diff::View;
pub(crate) use diff::{
    CommitVerdict, ComparedChange, ComparedStack, DeployLikelihood, EffectsIfAccepted, JsonShape,
    LastCommits, ReportOptions, ShownProblem, StackState, SwarmTrouble, UndeclaredObjects,
};
pub(crate) use diff::{DeployVerdict, FindingKey, GateReport, JudgedCommit, SAVED_AS_HASH, key_of};
pub(crate) use fingerprint::Prints;
pub(crate) use plan::{
    MaintenanceReport, ManagerFacts, NodeRefusal, PlanReport, ShownSections, SwarmMaintenance,
    node_refusals,
};
pub(crate) use plan::{PlanFormat, PlanSection, write_nodes};
pub(crate) use ports::{Firewall, PortsFormat};
pub(crate) use ports::{PortFindings, PortsNodes, PortsReport, SwarmPorts};
pub(crate) use saved_findings::in_saved_form;
pub(crate) use service_note::missing_tasks;
pub(crate) use status_symbols::{Signs, StatusSymbol};
pub(crate) use summary::{ChangeOmissions, Corrections, OldFailure};
pub(crate) use swarm_plan_lint::masking::escape::escape_control_chars;
pub(crate) use swarm_report::{Rejection, SwarmSection, Swarms};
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
