//! Tries the fixes that a report offers, so that `--fix` makes each of them.

use std::collections::BTreeSet;

use swarm_plan_core::source::Sources;

use crate::analysis::fix;
use crate::deploy::report::{Report, StackReport, Stacks};
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::finding::Finding;

/// The bytes of source whose fixes are tried in any run. A trial analyzes its stack at least twice more.
const LEAST_TRIED_BYTES: usize = 32 << 10;

/// One in this many bytes of all sources is tried in addition.
const TRIED_SHARE: usize = 20;

/// Takes the fix from each finding that `--fix` would leave, from the level `least` on. With `only_new`, findings that
/// the change does not add are not shown, and so not tried.
pub(super) fn withdraw_unsound(
    report: &mut Report,
    stacks: &Stacks,
    least: Severity,
    only_new: bool,
) {
    let is_offered = |it: &Finding| {
        it.fix.is_some()
            && it.severity >= least
            && it.is_listed()
            && (!only_new || it.listing.as_ref().is_some_and(|it| it.is_new))
    };
    let size = |it: &StackReport| it.sources.all().map(|(_, file)| file.text.len()).sum::<usize>();
    let mut budget =
        LEAST_TRIED_BYTES + report.stacks.iter().map(size).sum::<usize>() / TRIED_SHARE;
    let mut offering: Vec<_> =
        report.stacks.iter_mut().filter(|it| it.findings.iter().any(is_offered)).collect();
    offering.sort_by_cached_key(|it| is_plain(&it.sources));
    for stack in offering {
        let Some(rest) = budget.checked_sub(size(stack)) else { continue };
        budget = rest;
        let offered: BTreeSet<_> =
            stack.findings.iter().filter(|it| is_offered(it)).map(|it| key(it)).collect();
        let Ok(mut inputs) = stacks.chosen[stack.index].clone().read_from(&stacks.workspace) else {
            continue;
        };
        let mut files = inputs.files.clone();
        files.extend(inputs.add_misread_files());
        let sound = fix::sound(&inputs.sources, &files, &mut |sources| {
            let mut analysis = inputs.analyze(sources);
            for finding in analysis.diagnostics.iter_mut().filter(|it| !offered.contains(&key(it)))
            {
                finding.fix = None;
            }
            analysis
        });
        let sound: BTreeSet<_> = sound.iter().map(key).collect();
        for finding in
            stack.findings.iter_mut().filter(|it| is_offered(it) && !sound.contains(&key(it)))
        {
            finding.fix = None;
        }
    }
}

/// Whether a stack is one file without anchors, in which a fix rarely fails. Such stacks are tried last.
fn is_plain(sources: &Sources) -> bool {
    sources.all().count() == 1 && sources.all().all(|(_, file)| !file.text.contains(": &"))
}

/// Returns the rule and the bytes of a finding. The trial numbers env files differently than the report.
fn key(finding: &Diagnostic) -> (&'static str, usize, usize) {
    (finding.rule, finding.span.start(), finding.span.end())
}
