//! The report of a tree of files: the final findings of its stacks.
//!
//! The tree is the disk, a commit, or the disk with the buffers of an editor. `check` shows its report, and
//! the `change` module compares those of two trees.
//!
//! Start at `StacksToCheck::report`. `batch` analyzes the stacks, and `stack` holds the result for each. Then
//! `duplicate_findings` and `baseline` decide which findings are listed.

mod accessed_files;
mod baseline;
mod batch;
mod duplicate_findings;
mod encrypted_files;
pub mod requirements;
mod shared_ignores;
mod stack;
mod without_subjects;

pub use accessed_files::StackReads;
pub use baseline::{Baseline, InSavedForm, SavedFinding};
pub use stack::StackReport;

use swarm_plan_core::parallel;

use crate::deploy::{InputError, StackDeploy, Workspace, neighbors};
use crate::remote::progress::TransientProgressBar;

/// The stacks that were found in a tree, each with the settings and the inventory of that tree.
pub struct StacksToCheck {
    /// The stacks that the command is about.
    pub chosen: Vec<StackDeploy>,
    /// The other stacks of their repositories.
    pub others: Vec<StackDeploy>,
    pub baselines: Vec<Baseline>,
    /// The files of the tree.
    pub workspace: Workspace,
}

/// How a report is going to be used.
#[derive(Clone, Copy, Default)]
pub struct ReportOptions<'a> {
    pub show_secrets: bool,
    /// Whether it is compared with the report of another tree.
    pub is_compared: bool,
    /// Whether the process exits soon after, so that memory need not be freed.
    pub is_last: bool,
    /// Counts the stacks that are done.
    pub progress: Option<&'a TransientProgressBar>,
}

/// The findings of a tree.
#[derive(Default)]
pub struct RepositoryReport {
    /// In the order of the chosen stacks.
    pub stacks: Vec<StackReport>,
    /// The indexes of the chosen stacks that cannot be read, each with the reason.
    pub unreadable: Vec<(usize, InputError)>,
    /// The number of findings that a baseline has but cannot accept, because Docker refuses the deploy.
    pub refused_in_baseline: usize,
}

impl StacksToCheck {
    /// Checks those of the `chosen` stacks whose index `is_wanted`, in parallel, and returns their findings.
    pub fn report(
        &mut self,
        is_wanted: impl Fn(usize) -> bool,
        options: ReportOptions,
    ) -> RepositoryReport {
        let wanted: Vec<usize> = (0..self.chosen.len()).filter(|it| is_wanted(*it)).collect();
        let mut report = RepositoryReport::default();
        if wanted.is_empty() {
            return report;
        }

        // Tell each stack about the others on its swarm, as for port conflicts. The chosen stacks that this has parsed
        // are reused.
        let mut loaded = neighbors::link(&mut self.chosen, &self.others, &self.workspace);
        let jobs = wanted.into_iter().map(|at| (at, loaded.remove(&at))).collect();
        let parts =
            parallel::in_parallel(parallel::groups(jobs), |it| batch::check(it, self, options));

        for part in parts {
            report.stacks.extend(part.stacks);
            report.unreadable.extend(part.unreadable);
        }
        // An ignore comment that seems unused may be needed by an unchecked stack with the same file.
        report.spare_ignores_of_unchecked(self);
        // Merge the findings that several stacks share, and apply the baselines.
        report.settle(&self.baselines);
        report
    }
}

impl RepositoryReport {
    /// Decides how each finding is listed: copies become one, and the baselines accept theirs. It can be called
    /// again after findings were added.
    pub fn settle(&mut self, baselines: &[Baseline]) {
        let copies = duplicate_findings::list_once(&mut self.stacks);

        for finding in self.stacks.iter_mut().flat_map(|it| &mut it.findings) {
            finding.stage.listing.is_accepted = false;
        }
        self.refused_in_baseline = baselines.iter().map(|it| it.accept(&mut self.stacks)).sum();

        for (copy, listed) in copies {
            let is_accepted =
                self.stacks[listed.stack].findings[listed.finding].stage.listing.is_accepted;
            self.stacks[copy.stack].findings[copy.finding].stage.listing.is_accepted = is_accepted;
        }
    }

    /// Keeps the stacks for which `keep` returns true. It can also remove findings.
    pub fn retain(&mut self, keep: impl FnMut(&mut StackReport) -> bool) {
        self.stacks.retain_mut(keep);
        duplicate_findings::list_once(&mut self.stacks);
    }

    /// Returns the report of the chosen stack with this index, if it has one.
    pub fn stack(&self, index: usize) -> Option<&StackReport> {
        Some(&self.stacks[self.stacks.binary_search_by_key(&index, |it| it.index).ok()?])
    }
}
