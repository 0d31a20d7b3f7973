//! The report of `plan`, which each format takes as a whole.

use std::io;

use termcolor::WriteColor;

use crate::analysis::not_checked::{GapKind, NotChecked};
use crate::analysis::outcome::DeployStatus;
use crate::output::finding::FindingBlock;
use crate::output::plan::{
    PlanFormat, ShownSections, SwarmPlan, html, human, json, markdown, words,
};
use crate::output::swarm_report::{Conclusion, Swarms};

/// The limits of running offline that a report without nodes lists only on request. It predicts too little for them to
/// matter, and `check` lists them.
const OFFLINE_LIMITS: [GapKind; 7] = [
    GapKind::ExternalNetworks,
    GapKind::ExternalSecrets,
    GapKind::ExternalConfigs,
    GapKind::Images,
    GapKind::Variables,
    GapKind::Files,
    GapKind::StackName,
];

/// The plans of all swarms of a run.
pub(crate) struct PlanReport<'a> {
    pub swarms: Swarms<SwarmPlan<'a>>,
    /// The status of the command.
    pub status: DeployStatus,
    pub sections: ShownSections<'a>,
    /// The maximum line width. A table that does not fit becomes blocks of lines.
    pub width: usize,
    /// The commit and the date of the plan, for a page that can be read long after it was made.
    pub origin: Option<String>,
}

impl PlanReport<'_> {
    pub(crate) fn write(&self, format: PlanFormat, out: &mut dyn WriteColor) -> io::Result<()> {
        match format {
            PlanFormat::Human => human::write(self, out),
            PlanFormat::Json => self.swarms.write_json(out, json::write),
            PlanFormat::Markdown => markdown::write(self, out),
            PlanFormat::Html => html::write(self, out),
        }
    }

    /// Returns the findings, the closing paragraph and the verdict.
    pub(super) fn conclusion(&self) -> Conclusion {
        let closing = Vec::from_iter(self.swarms.check_advice());
        let assumed = self.swarms.contents().find_map(|it| it.assumed_nodes);

        Conclusion {
            findings: self.swarms.findings(self.sections.is_whole(), findings),
            closing,
            main_limit: assumed.map(words::unknown_nodes),
            gaps: self.swarms.contents().map(gaps).collect::<Vec<_>>().iter().collect(),
            status: self.status,
            verdict: self.swarms.verdict(words::result(&self.swarms)),
        }
    }
}

/// Returns the problems of the simulation and the findings of the rules, starting with those that fail the deploy.
fn findings(planned: &SwarmPlan) -> Vec<FindingBlock> {
    let (failing, others): (Vec<_>, Vec<_>) =
        planned.other_findings().into_iter().partition(|it| it.breaks);
    let mut blocks: Vec<_> = failing.iter().map(|it| it.block()).collect();
    blocks.extend(words::problems(planned));
    blocks.extend(others.iter().map(|it| it.block()));

    for block in &mut blocks {
        if let Some((rule, location)) = block.rule.zip(block.locations.first()) {
            block.stacks = planned.stacks_with(rule, location);
        }
    }
    blocks
}

fn gaps(planned: &SwarmPlan) -> NotChecked {
    let mut gaps = planned.not_checked.cloned().unwrap_or_default();
    if planned.hides_nodes() {
        for kind in OFFLINE_LIMITS {
            gaps.remove(kind);
        }
    }
    gaps
}
