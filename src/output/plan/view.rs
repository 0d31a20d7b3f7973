//! The optional sections of a plan.

/// An optional section of a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PlanSection {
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
    pub(crate) const ALL: [Self; 5] =
        [Self::Updates, Self::Failures, Self::Nodes, Self::Addresses, Self::Capacity];
}

/// The optional sections that a report has.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ShownSections<'a>(pub &'a [PlanSection]);

impl ShownSections<'_> {
    pub(super) const ALL: Self = Self(&PlanSection::ALL);

    pub(super) fn shows(self, section: PlanSection) -> bool {
        self.0.contains(&section)
    }

    /// Whether the report has every section, and therefore leaves out no service or finding.
    pub(super) fn shows_all_sections(self) -> bool {
        PlanSection::ALL.into_iter().all(|it| self.shows(it))
    }

    /// Whether one of the sections names nodes.
    pub(crate) fn are_about_nodes(self) -> bool {
        let sections = [PlanSection::Failures, PlanSection::Nodes, PlanSection::Capacity];
        sections.into_iter().any(|it| self.shows(it))
    }
}
