//! The released ways to write a plan and the required ports. Each builds the report that its format takes.

use std::io;

use swarm_plan_core::plan::Plan;
use swarm_plan_core::ports::Matrix;
use termcolor::WriteColor;

use crate::analysis::not_checked::NotChecked;
use crate::deploy_tools::command::SwarmSelection;
use crate::output::{
    PlanFormat, PlanReport, PlanSection, PortFindings, PortsFormat, PortsNodes, PortsReport,
    ShownSections, SwarmPlan, SwarmPorts, Swarms, WIDTH,
};

/// The optional sections and the width of a plan. The verdict, the problems and the services are
/// always shown.
#[derive(Clone, Debug)]
pub struct PlanView {
    pub sections: Vec<PlanSection>,
    /// The maximum line width. A table that does not fit becomes blocks of lines.
    pub width: usize,
}

impl Default for PlanView {
    fn default() -> Self {
        Self { sections: Vec::new(), width: WIDTH }
    }
}

impl PlanView {
    /// Returns a view with every section, which also lists every service of a large stack.
    pub fn whole() -> Self {
        Self { sections: PlanSection::ALL.to_vec(), ..Self::default() }
    }
}

impl PlanFormat {
    /// Writes a plan.
    pub fn write(self, plan: &Plan, out: &mut dyn WriteColor) -> io::Result<()> {
        self.write_view(plan, &PlanView::default(), out)
    }

    /// Writes a plan. `view` affects only the terminal format.
    pub fn write_view(
        self,
        plan: &Plan,
        view: &PlanView,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let planned = SwarmPlan::of_simulation(plan, SwarmSelection::DEFAULT);
        let report = PlanReport {
            status: planned.status,
            swarms: Swarms::one(planned),
            sections: ShownSections(&view.sections),
            width: view.width,
            origin: None,
        };
        report.write(self, out)
    }
}

/// Display options for a report on the required ports.
#[derive(Clone, Debug)]
pub struct PortsView {
    /// The name of the source of the nodes, such as `nodes.yml`.
    pub inventory: String,
    /// A command to suggest for generating firewall rules.
    pub next: Option<String>,
    /// Whether to show the notes on published ports and outgoing connections.
    pub notes: bool,
    /// The maximum line width.
    pub width: usize,
}

impl Default for PortsView {
    fn default() -> Self {
        Self { inventory: "the inventory".to_owned(), next: None, notes: false, width: WIDTH }
    }
}

impl PortsFormat {
    /// Writes the required ports with the default view.
    pub fn write(self, matrix: &Matrix, out: &mut dyn WriteColor) -> io::Result<()> {
        self.write_view(matrix, &PortsView::default(), out)
    }

    /// Writes the required ports. `view` affects only the terminal format.
    pub fn write_view(
        self,
        matrix: &Matrix,
        view: &PortsView,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let ports = SwarmPorts {
            matrix: matrix.clone(),
            nodes: PortsNodes::Known(view.inventory.clone()),
            services: Vec::new(),
            labels: Vec::new(),
            gaps: NotChecked::default(),
            problem: None,
            errors: &[],
            objections: PortFindings::default(),
        };
        let report = PortsReport {
            swarms: Swarms::one(ports),
            rules_command: view.next.clone(),
            shows_notes: view.notes,
            width: view.width,
        };
        report.write(self, out)
    }
}
