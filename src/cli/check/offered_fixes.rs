//! Asks the fixer about the fixes that a report offers, so that `--fix` makes each. A fix that is not tried is not
//! offered.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;

use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::source::SourceId;
use swarm_plan_lint::analysis::Analysis;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::{Fix, Safety, Severity};
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::Subjects;
use swarm_plan_project::deploy::fixing::{ProblemCounts, RepositoryFixer};
use swarm_plan_project::deploy::report::StacksToCheck;
use swarm_plan_project::deploy::{DeployInputs, is_stdin};
use swarm_plan_project::repository::phase::Phase;

use crate::cli::check::arguments::Arguments;
use crate::cli::check::checked_stack::CheckedStack;
use crate::cli::write;
use crate::output::{CheckFormat, CheckOptions};

/// Tells a finding from the others of its stack, both in the report and in a trial.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    rule: &'static str,
    /// `None` for an env file, which a trial can number differently than the report.
    file: Option<SourceId>,
    bytes: (usize, usize),
    /// The services that use an anchor have their findings at the same place.
    service: Option<String>,
}

/// With unsafe fixes in more stacks than this, the text report only makes sure that one works, and does not count
/// them. Trying a fix takes as long as checking its stack.
const MAX_STACKS_TO_REVIEW: usize = 3;

/// Removes the fixes that the report does not offer or that `--fix` would not make, and corrects the safety of the
/// others. Returns `false` if it has also removed untried unsafe fixes, so that their number is unknown.
///
/// A rule only proposes a fix, and `--fix` verifies it before writing. Without the same trial here, a report could
/// recommend a `--fix` that changes nothing. `least_fixed` is the lowest severity that `--fix` would fix with the
/// options of this run.
pub(super) fn keep_sound(
    checked: &mut [CheckedStack],
    stacks: &StacksToCheck,
    args: &Arguments,
    options: CheckOptions,
    least_fixed: Severity,
) -> bool {
    let _phase = Phase::start("trying the fixes");
    let format = args.format;

    // A trial takes as long as a check, so first drop the fixes that the report would not mention.
    for stack in &mut *checked {
        keep_fixes(&mut stack.diagnostics, |it| is_offered(it, format, options));
    }

    if !checked.iter().any(has_fixes) {
        return true;
    }

    // A fix must not add problems to other stacks. Knowing their current ones can save a check of their unfixed files.
    let reported = checked.iter().map(|it| (it.report.index, ProblemCounts::of(all_findings(it))));
    let fixer =
        RepositoryFixer::new(stacks.chosen.iter().chain(&stacks.others), stacks.workspace.clone())
            .knowing(reported.filter(|(index, _)| *index < stacks.chosen.len()));
    // A text report suggests its own `--fix` command. Assume that its options cover every severity that is listed.
    let least_fixed = if format == CheckFormat::Human { Severity::Hint } else { least_fixed };
    let try_fixes = |stack: &mut CheckedStack| {
        // A fix that is not among these has failed its trial or was not tried, and is removed.
        let sound = try_offered_fixes(stack, stacks, &fixer, least_fixed).unwrap_or_default();
        for finding in &mut stack.diagnostics {
            let safety = sound.get(&key(finding));
            finding.fix =
                finding.fix.take().zip(safety).map(|(fix, &safety)| Fix { safety, ..fix });
        }
    };

    // If many stacks have unsafe fixes, the brief text report saves time: it only confirms that one of them works.
    let (mut with_unsafe_fixes, mut to_try): (Vec<_>, Vec<_>) =
        checked.iter_mut().partition(|it| count_unsafe_fixes(it) > 0);
    let tries_all = format != CheckFormat::Human
        || options.shows_all
        || with_unsafe_fixes.len() <= MAX_STACKS_TO_REVIEW;
    if !tries_all {
        confirm_one_unsafe_fix(&mut with_unsafe_fixes, try_fixes);
    }

    to_try.append(&mut with_unsafe_fixes);
    to_try.retain(|it| has_fixes(it));
    in_parallel(to_try, try_fixes);
    tries_all
}

/// Tries the fixes of one stack after another, until an unsafe fix works. That is enough for a report that only says
/// that there are some. Leaves the `untried` stacks in the list, without their unsafe fixes.
fn confirm_one_unsafe_fix(
    untried: &mut Vec<&mut CheckedStack>,
    try_fixes: impl Fn(&mut CheckedStack),
) {
    // The stack with the fewest fixes is the fastest to try.
    untried.sort_by_key(|it| Reverse(count_unsafe_fixes(it)));
    while let Some(stack) = untried.pop() {
        try_fixes(stack);
        if count_unsafe_fixes(stack) > 0 {
            break;
        }
    }
    for stack in untried {
        keep_fixes(&mut stack.diagnostics, |it| !has_unsafe_fix(it));
    }
}

fn has_fixes(stack: &CheckedStack) -> bool {
    stack.diagnostics.iter().any(|it| it.fix.is_some())
}

/// Returns the findings that a new analysis of a stack would have, which include those that the report leaves out.
fn all_findings(stack: &CheckedStack) -> impl Iterator<Item = &Finding> {
    let view = stack.summary_view();
    view.diagnostics.iter().chain(view.unshown)
}

fn count_unsafe_fixes(stack: &CheckedStack) -> usize {
    stack.diagnostics.iter().filter(|it| has_unsafe_fix(it)).count()
}

fn has_unsafe_fix(finding: &Finding) -> bool {
    finding.fix.as_ref().is_some_and(|it| it.safety == Safety::Unsafe)
}

/// Whether a report in this format offers the fix of a finding.
fn is_offered(finding: &Finding, format: CheckFormat, options: CheckOptions) -> bool {
    match format {
        CheckFormat::Json | CheckFormat::Sarif => true,
        CheckFormat::Human => options.again.is_some() && finding.severity >= options.least,
        _ => false,
    }
}

/// Tries the fixes of a checked `stack` in memory, in the way that `--fix` would. Returns the safety of each that
/// passes verification, or `None` if the files can no longer be read.
fn try_offered_fixes(
    stack: &mut CheckedStack,
    stacks: &StacksToCheck,
    fixer: &RepositoryFixer,
    least_fixed: Severity,
) -> Option<BTreeMap<Key, Safety>> {
    let mut inputs =
        stacks.chosen.get(stack.report.index)?.clone().read_from(&stacks.workspace).ok()?;
    // Fixes can also edit env files that have a line which Docker misreads.
    let env_files = inputs.add_misread_files();
    let files = editable_files(&inputs, &[inputs.files.as_slice(), &env_files].concat());

    // To save time, start from the analysis behind the report, unless it lacks those env files.
    let mut before = match stack.report.analyzed.take().and_then(Arc::into_inner) {
        Some(analyzed) if env_files.is_empty() => {
            let mut analysis = Analysis::of(analyzed);
            analysis.diagnostics = all_findings(stack).cloned().collect();
            analysis
        }
        _ => inputs.analyze(&mut inputs.sources.clone()),
    };

    // Findings about a change need its base, so a new analysis of the files lacks them.
    let analyzed_keys: BTreeSet<_> = before.diagnostics.iter().map(key).collect();
    let findings_about_change = stack.diagnostics.iter().filter(|it| compares_states(it.rule));
    before
        .diagnostics
        .extend(findings_about_change.filter(|it| !analyzed_keys.contains(&key(it))).cloned());
    let offered: BTreeSet<_> =
        stack.diagnostics.iter().filter(|it| it.fix.is_some()).map(key).collect();
    keep_fixes(&mut before.diagnostics, |it| offered.contains(&key(it)));

    let findings = std::mem::take(&mut before.diagnostics);
    let mut verify = |findings: Vec<Finding>| -> BTreeMap<_, _> {
        before.diagnostics = findings;
        fixer.keep_offers(&inputs, &inputs.sources, &files, &mut before);
        before
            .diagnostics
            .iter()
            .filter_map(|it| Some((key(it), it.fix.as_ref()?.safety)))
            .collect()
    };

    // Services that share a YAML anchor can have findings of different severities with the same edit, which is only
    // made if it fixes them all. `--fix` leaves findings below `least_fixed` alone, so it might withhold that edit.
    let is_fixed = |it: &Finding| it.severity >= least_fixed;
    if !share_edits(&findings, is_fixed) {
        return Some(verify(findings));
    }
    // An edit is shared in that way, so make two trials. The milder findings get one with all fixes, as with
    // `--fix --show info`. The others get one without the milder fixes.
    let milder: BTreeSet<_> = findings.iter().filter(|it| !is_fixed(it)).map(key).collect();
    let mut sound = verify(findings.clone());
    sound.retain(|key, _| milder.contains(key));
    let mut without_milder = findings;
    keep_fixes(&mut without_milder, is_fixed);
    sound.extend(verify(without_milder));
    Some(sound)
}

/// Whether a finding that `is_fixed` has the same edits as one that is not.
fn share_edits(findings: &[Finding], is_fixed: impl Fn(&Finding) -> bool) -> bool {
    let edits = |wanted: bool| -> BTreeSet<_> {
        let chosen = findings.iter().filter(|it| is_fixed(it) == wanted);
        chosen.filter_map(|it| Some(&it.fix.as_ref()?.edits)).collect()
    };
    !edits(true).is_disjoint(&edits(false))
}

fn compares_states(rule: &str) -> bool {
    rules::lookup(rule).is_some_and(|it| it.check.subjects().intersects(Subjects::CHANGES))
}

/// Returns those of some `files` of a stack that `--fix` would be allowed to write.
pub(super) fn editable_files(inputs: &DeployInputs, files: &[SourceId]) -> Vec<SourceId> {
    let paths = inputs.files.iter().zip(&inputs.deploy.source.files);
    let from_stdin: Vec<_> = paths.filter(|(_, path)| is_stdin(path)).map(|(it, _)| it).collect();
    let is_inside = |file| write::check_inside(Path::new(&inputs.sources.get(file).name)).is_ok();
    files.iter().copied().filter(|it| from_stdin.contains(&it) || is_inside(*it)).collect()
}

fn keep_fixes(findings: &mut [Finding], is_kept: impl Fn(&Finding) -> bool) {
    for finding in findings.iter_mut().filter(|it| !is_kept(it)) {
        finding.fix = None;
    }
}

fn key(finding: &Finding) -> Key {
    let Finding { rule, span, service, .. } = finding;
    Key {
        rule,
        file: (*rule != rules::id::ENV_LINE_MISREAD).then_some(span.source),
        bytes: (span.start(), span.end()),
        service: service.clone(),
    }
}
