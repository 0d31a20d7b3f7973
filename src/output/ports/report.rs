//! The report of `ports`, which each format takes as a whole.

use std::io;

use swarm_plan_core::ports::Matrix;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_lint::analysis::gaps::{GapKind, Gaps};
use swarm_plan_lint::analysis::outcome::DeployStatus;
use swarm_plan_lint::analysis::verdict::{PortFacts, PortsOutcome};
use termcolor::WriteColor;

use crate::output::finding::FindingBlock;
use crate::output::ports::{PortFindings, PortsFormat, human, json, markdown, verdict, words};
use crate::output::swarm_report::{Conclusion, Swarms};

/// The required ports of all swarms of a run.
pub(crate) struct PortsReport<'a> {
    pub swarms: Swarms<SwarmPorts<'a>>,
    /// The command that generates firewall rules, if it would work.
    pub rules_command: Option<String>,
    /// Whether to show the notes on published ports and outgoing connections.
    pub shows_notes: bool,
    /// The maximum line width.
    pub width: usize,
}

/// The required ports of one swarm.
pub(crate) struct SwarmPorts<'a> {
    pub matrix: Matrix<'a>,
    pub nodes: PortsNodes,
    pub services: Vec<&'a ServiceSpec>,
    /// The label of each deploy, if one differs from the name of its stack.
    pub labels: Vec<&'a str>,
    /// The gaps that can hide a port.
    pub gaps: Gaps,
    /// A clause about the listed stacks that fails the command, although no firewall is in the way.
    pub problem: Option<&'a str>,
    /// The findings that explain the `problem`.
    pub errors: &'a [FindingBlock],
    pub objections: PortFindings,
}

/// Where the nodes of a swarm come from.
#[derive(PartialEq, Eq)]
pub(crate) enum PortsNodes {
    /// Holds the name of their source, such as `nodes.yml`.
    Known(String),
    /// A report for people does not name them.
    Assumed,
}

impl<'a> SwarmPorts<'a> {
    /// Returns the label of the stack, if the ports belong to only one.
    pub(super) fn title(&self) -> Option<&'a str> {
        if let [only] = self.labels[..] { Some(only) } else { self.matrix.stack }
    }

    pub(super) fn has_assumed_nodes(&self) -> bool {
        self.nodes == PortsNodes::Assumed
    }

    /// Returns the services whose every port is open on their node, although they publish none.
    pub(super) fn on_host_network(&self) -> Vec<&'a str> {
        let is_on_host =
            |spec: &ServiceSpec| spec.task_template.networks.iter().any(|it| it.target == "host");
        self.services.iter().filter(|it| is_on_host(it)).map(|it| it.name.as_str()).collect()
    }

    pub(super) fn outcome(&self) -> PortsOutcome {
        let facts = PortFacts {
            has_problem: self.problem.is_some(),
            has_risks: !verdict::risks(self).is_empty(),
            has_gaps: self.gaps.iter().next().is_some() || !self.on_host_network().is_empty(),
        };
        PortsOutcome::of(&self.matrix, facts)
    }
}

impl PortsReport<'_> {
    /// Returns the status of the command.
    pub(crate) fn status(&self) -> DeployStatus {
        let listed = self.swarms.contents().map(|it| it.outcome().status());
        listed.max().unwrap_or_default().with_rejections(self.swarms.rejections().next().is_some())
    }

    pub(crate) fn write(&self, format: PortsFormat, out: &mut dyn WriteColor) -> io::Result<()> {
        match format {
            PortsFormat::Human => human::write(self, out),
            PortsFormat::Json => self.swarms.write_json(out, json::write),
            PortsFormat::Markdown => markdown::write(self, out),
        }
    }

    /// Returns the parts of the report that all swarms share: the findings, the closing paragraph, what was not
    /// checked, and the verdict.
    pub(super) fn conclusion(&self) -> Conclusion {
        let findings = self.swarms.findings(self.shows_notes, |ports| {
            [ports.errors.to_vec(), words::blocked_findings(&ports.matrix)].concat()
        });

        let rules = self.rules_command.as_ref();
        let rules = rules.map(|it| format!("Run `{it}` to generate firewall rules."));
        let mut closing = Vec::from_iter(self.swarms.contents().find_map(words::cluster_ports));
        // Suggest only one command. Repairing a stack that Docker rejects comes before generating rules.
        closing.extend(self.swarms.check_advice().or(rules));
        let main_limit = self.swarms.contents().find_map(words::unknown_firewall);

        // The verdict already covers the rejected stacks, so they are not listed as unchecked too.
        let mut gaps: Gaps = self.swarms.contents().map(|it| &it.gaps).collect();
        gaps.remove(GapKind::RefusedStacks);

        let verdict = self.swarms.verdict(verdict::result(&self.swarms));
        Conclusion {
            findings,
            closing,
            main_limit,
            gaps,
            highlights: Vec::new(),
            status: self.status(),
            verdict,
        }
    }
}
