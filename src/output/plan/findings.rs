//! Presents the findings of a [`SwarmPlan`], and what goes wrong in its simulation.

use crate::output::finding::{FindingBlock, with_service};
use crate::output::status_symbols::StatusSymbol;
use crate::review::reported_finding::ReportedFinding;
use crate::review::simulation::SwarmPlan;

impl<'a> SwarmPlan<'a> {
    /// Returns the status of what goes wrong in the simulation, which is only a risk if it rests on a guess.
    pub(super) fn fault(&self) -> StatusSymbol {
        if self.is_certain { StatusSymbol::Fails } else { StatusSymbol::Risk }
    }

    /// Returns the block of a finding, with its services as the stack file has them.
    pub(super) fn block(&self, finding: &ReportedFinding) -> FindingBlock {
        let mut block = finding.block();
        for service in &mut block.services {
            *service = self.stand_ins.service(service).to_owned();
        }
        block
    }

    /// Returns the message of a finding, starting with its service unless it names that already.
    pub(super) fn message_with_service(&self, finding: &'a ReportedFinding) -> String {
        with_service(&finding.message, self.service_of(finding).filter(|_| !finding.names_service))
    }
}
