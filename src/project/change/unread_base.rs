//! Says that a change was not checked, because Git has failed to give the earlier version.

use swarm_plan_core::source::Span;
use swarm_plan_lint::analysis::partial::finding_in_file;
use swarm_plan_lint::rules;

use crate::change::{ChangeProximity, RepositoryChange, age};
use crate::deploy::report::{RepositoryReport, StacksToCheck};

impl RepositoryChange {
    /// Gives each stack that the change touches a finding if Git could not read the base or one of its files, so that
    /// the change gets no `✓`. Call it after the comparison, which reads the files of the base on demand.
    pub fn report_unread_base(&self, today: &StacksToCheck, report: &mut RepositoryReport) {
        let has_failed = self.is_base_unreadable
            || self.paths.base.as_ref().is_some_and(|it| it.lost.get().is_some());
        if !has_failed {
            return;
        }

        let touched = report
            .stacks
            .iter_mut()
            .filter(|it| self.relations[it.index] >= ChangeProximity::Touched);
        for stack in touched {
            // The finding is about no particular line, so it points at the start of the first file.
            let Some((file, _)) = stack.sources.all().next() else { continue };
            let levels = &today.chosen[stack.index].options.levels;
            let finding = rules::unread_base(Span::new(file, 0, 0));
            let findings = Vec::from_iter(finding_in_file(finding, &stack.sources, levels));
            age::add_consequences(stack, findings);
        }
        // Merge the copies among the added findings, and apply the baselines to them.
        report.settle(&today.baselines);
    }
}
