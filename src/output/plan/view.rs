//! Display options for a plan.

use crate::output::WIDTH;

/// An optional section of a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PlanSection {
    /// How the tasks of each service are replaced.
    Updates,
    /// The effect of losing each node, zone and pair of managers.
    Failures,
    /// The load of each node, and the reasons for the placement.
    Nodes,
    /// The addresses of the networks.
    Addresses,
    /// How many more replicas fit.
    Capacity,
}

impl PlanSection {
    /// All sections, in display order.
    pub const ALL: [Self; 5] =
        [Self::Updates, Self::Failures, Self::Nodes, Self::Addresses, Self::Capacity];

    /// Returns the section's name for `--show`.
    pub fn word(self) -> &'static str {
        match self {
            Self::Updates => "updates",
            Self::Failures => "failures",
            Self::Nodes => "nodes",
            Self::Addresses => "addresses",
            Self::Capacity => "capacity",
        }
    }
}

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

    pub(super) fn shows(&self, section: PlanSection) -> bool {
        self.sections.contains(&section)
    }

    pub(super) fn is_whole(&self) -> bool {
        PlanSection::ALL.iter().all(|it| self.shows(*it))
    }
}
