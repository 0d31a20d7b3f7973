//! Tries the fixes that a report offers, so that `--fix` makes each of them.

use std::collections::BTreeSet;

use swarm_plan_core::source::{Sources, Span};

use crate::analysis::fix;
use crate::deploy::report::{Report, StackReport, Stacks};
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::finding::Finding;

/// The bytes of source whose fixes are tried in any run. A trial analyzes its stack at least twice more.
const LEAST_TRIED_BYTES: usize = 2 << 10;

/// The further bytes for stacks with a fix that often fails.
const DOUBTFUL_BYTES: usize = 16 << 10;

/// One in this many bytes of all sources is tried in addition.
const TRIED_SHARE: usize = 50;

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
    let mut for_doubtful = budget + DOUBTFUL_BYTES;
    for stack in report.stacks.iter_mut().filter(|it| it.findings.iter().any(is_offered)) {
        let mut edits = stack
            .findings
            .iter()
            .filter(|it| is_offered(it))
            .flat_map(|it| &it.fix)
            .flat_map(|it| &it.edits);
        let is_doubtful =
            size(stack) <= for_doubtful && edits.any(|it| is_shared(it.span, &stack.sources));
        let budget = if is_doubtful { &mut for_doubtful } else { &mut budget };
        let Some(rest) = budget.checked_sub(size(stack)) else { continue };
        *budget = rest;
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

/// Whether several services can use the text at `span`, because it is in an env file or below an anchor.
fn is_shared(span: Span, sources: &Sources) -> bool {
    let source = sources.get(span.source);
    let mut depth = usize::MAX;
    let above = source.text.get(..span.start()).unwrap_or_default().lines().rev();
    let mut parents = above.filter(|line| {
        let content = line.trim_start_matches([' ', '-']);
        let indentation = line.len() - content.len();
        let is_parent = indentation < depth && !content.is_empty() && !content.starts_with('#');
        if is_parent {
            depth = indentation;
        }
        is_parent
    });
    !matches!(source.name.rsplit_once('.'), Some((_, "yml" | "yaml")))
        || parents.any(|it| it.contains(": &") || it.contains("- &"))
}

/// Returns the rule and the bytes of a finding. The trial numbers env files differently than the report.
fn key(finding: &Diagnostic) -> (&'static str, usize, usize) {
    (finding.rule, finding.span.start(), finding.span.end())
}
