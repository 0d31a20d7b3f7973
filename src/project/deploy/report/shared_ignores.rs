//! Keeps an ignore comment in a shared file from being called unused while another stack may need it.

use std::path::Path;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::finding::Finding;

use crate::deploy::full_path;
use crate::deploy::report::{RepositoryReport, StackReport, StacksToCheck};

fn is_unused_ignore(finding: &Finding) -> bool {
    finding.rule == rules::id::UNUSED_IGNORE
}

impl RepositoryReport {
    /// Drops the `unused-ignore` findings in the files of those `stacks` that the report leaves out. For example,
    /// `check prod` cannot tell whether staging needs a comment in the base file.
    pub fn spare_ignores_of_unchecked(&mut self, stacks: &StacksToCheck) {
        if !self.stacks.iter().flat_map(|it| &it.findings).any(is_unused_ignore) {
            return;
        }

        let skipped = stacks.chosen.iter().enumerate().filter(|(at, _)| self.stack(*at).is_none());
        let unchecked = skipped.map(|(_, deploy)| deploy).chain(&stacks.others);
        let files = unchecked.flat_map(|it| it.source.files.iter().chain(&it.source.parts));
        let files: FxHashSet<_> = files.map(|it| full_path(it)).collect();

        for StackReport { findings, sources, .. } in &mut self.stacks {
            findings.retain(|finding| {
                let file = Path::new(&sources.get(finding.span.source).name);
                !is_unused_ignore(finding) || !files.contains(&full_path(file))
            });
        }
    }
}

/// Drops the `unused-ignore` findings for comments that another stack needs.
///
/// If staging and production share a file, an ignore comment in it may suppress a finding in only one of them. The
/// comment is unused only if every stack that has the file reports it.
pub(super) fn drop_used_in_report(
    stacks: &mut [StackReport],
    stacks_per_file: &FxHashMap<String, usize>,
) {
    let mut reports_per_comment: FxHashMap<_, usize> = FxHashMap::default();
    for stack in &*stacks {
        for finding in stack.findings.iter().filter(|finding| is_unused_ignore(finding)) {
            let comment = (stack.file_of(finding.span).to_owned(), finding.span.start());
            *reports_per_comment.entry(comment).or_default() += 1;
        }
    }

    for StackReport { findings, sources, .. } in stacks {
        findings.retain_mut(|finding| {
            if !is_unused_ignore(finding) {
                return true;
            }

            let file = &sources.get(finding.span.source).name;
            if stacks_per_file[file] > 1 {
                // Fixes are made for one stack at a time, which cannot tell whether the others need the comment.
                finding.fix = None;
            }
            let comment = (file.clone(), finding.span.start());
            reports_per_comment[&comment] >= stacks_per_file[file]
        });
    }
}
