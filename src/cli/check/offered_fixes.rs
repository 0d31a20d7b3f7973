//! Tries the fixes that a report offers, so that `--fix` makes each of them. A fix that is not tried is not offered.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::source::{SourceId, Sources};

use crate::analysis::{Analysis, DeployContext, PreparationDepth, findings_of, fix};
use crate::cli::check::arguments::Arguments;
use crate::cli::check::checked_stack::CheckedStack;
use crate::cli::write;
use crate::deploy::fixing::FixSafetyGuard;
use crate::deploy::report::StacksToCheck;
use crate::deploy::{DeployInputs, is_stdin};
use crate::output::{CheckOptions, ReportFormat};
use crate::repository::phase::Phase;
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Fix, Safety};
use crate::rules::framework::rule::{Group, Subjects};

/// The rule and the bytes of a finding. A trial can number env files differently than the report.
type Key = (&'static str, usize, usize);

/// With unsafe fixes in more stacks than this, the text report only makes sure that one works, and does not count
/// them. Trying a fix takes as long as checking its stack.
const MAX_STACKS_TO_REVIEW: usize = 3;

/// Removes the fixes that the report does not offer or that `--fix` would not make, and corrects the safety of the
/// others. Returns `false` if it has also removed untried unsafe fixes, so that their number is unknown.
///
/// A rule only proposes a fix, and `--fix` verifies it before writing. Without the same trial here, a report could
/// recommend a `--fix` that changes nothing.
pub(super) fn keep_sound(
    checked: &mut [CheckedStack],
    stacks: &StacksToCheck,
    args: &Arguments,
    options: CheckOptions,
) -> bool {
    let _phase = Phase::start("trying the fixes");
    let format = ReportFormat::from(args.format);

    // A trial takes as long as a check, so first drop the fixes that the report would not mention.
    for stack in &mut *checked {
        keep_fixes(&mut stack.diagnostics, |it| is_offered(it, format, options));
    }

    let guard =
        FixSafetyGuard::new(stacks.chosen.iter().chain(&stacks.others), stacks.workspace.clone());
    let try_fixes = |stack: &mut CheckedStack| {
        // A fix that is not among these has failed its trial or was not tried, and is removed.
        let sound = try_offered_fixes(stack, stacks, &guard).unwrap_or_default();
        for finding in &mut stack.diagnostics {
            let safety = sound.get(&key(finding));
            finding.fix =
                finding.fix.take().zip(safety).map(|(fix, &safety)| Fix { safety, ..fix });
        }
    };

    let (mut with_unsafe_fixes, mut to_try): (Vec<_>, Vec<_>) =
        checked.iter_mut().partition(|it| count_unsafe_fixes(it) > 0);
    let tries_all = format != ReportFormat::Human
        || options.shows_all
        || with_unsafe_fixes.len() <= MAX_STACKS_TO_REVIEW;
    if !tries_all {
        confirm_one_unsafe_fix(&mut with_unsafe_fixes, try_fixes);
    }

    to_try.append(&mut with_unsafe_fixes);
    to_try.retain(|stack| stack.diagnostics.iter().any(|it| it.fix.is_some()));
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

fn count_unsafe_fixes(stack: &CheckedStack) -> usize {
    stack.diagnostics.iter().filter(|it| has_unsafe_fix(it)).count()
}

fn has_unsafe_fix(finding: &Diagnostic) -> bool {
    finding.fix.as_ref().is_some_and(|it| it.safety == Safety::Unsafe)
}

/// Whether a report in this format offers the fix of a finding.
fn is_offered(finding: &Diagnostic, format: ReportFormat, options: CheckOptions) -> bool {
    match format {
        ReportFormat::Json | ReportFormat::Sarif => true,
        ReportFormat::Human => options.again.is_some() && finding.severity >= options.least,
        _ => false,
    }
}

/// Tries the fixes of a checked `stack` in memory, in the way that `--fix` would. Returns the safety of each that
/// passes verification, by the rule and the byte range of its finding. Returns `None` if the files can no longer be
/// read.
///
/// `guard` makes a fix unsafe if it would change the specs of any stack that uses the file.
fn try_offered_fixes(
    stack: &mut CheckedStack,
    stacks: &StacksToCheck,
    guard: &FixSafetyGuard,
) -> Option<BTreeMap<Key, Safety>> {
    let offered: BTreeSet<_> =
        stack.diagnostics.iter().filter(|it| it.fix.is_some()).map(key).collect();
    let mut inputs =
        stacks.chosen.get(stack.report.index)?.clone().read_from(&stacks.workspace).ok()?;
    // Each trial checks the stack again, so run only the rules that it needs.
    let needed_rules = limit_rules(&mut inputs, &offered);
    // Fixes can also edit env files that have a line which Docker misreads.
    let mut files = inputs.add_misread_files();

    let depth = depth_for(&needed_rules);
    let mut analyze = |sources: &mut Sources| {
        let context = DeployContext { depth, ..inputs.context() };
        Analysis::of(findings_of(vec![(sources, context)]).pop().unwrap_or_default())
    };

    // To save time, start from the analysis behind the report, unless it lacks those env files.
    let mut before = match stack.report.analyzed.take().and_then(Arc::into_inner) {
        Some(analyzed) if files.is_empty() => {
            // A new analysis would also have the findings that the report leaves out (`unshown`), so include them.
            let view = stack.summary_view();
            let all = view
                .diagnostics
                .iter()
                .chain(view.unshown)
                .filter(|it| needed_rules.contains(it.rule));
            Analysis { diagnostics: all.cloned().collect(), ..Analysis::of(analyzed) }
        }
        _ => analyze(&mut inputs.sources.clone()),
    };

    // Findings about a change need its base, so a new analysis of the files lacks them.
    let analyzed_keys: BTreeSet<_> = before.diagnostics.iter().map(key).collect();
    let findings_about_change = stack.diagnostics.iter().filter(|it| compares_states(it.rule));
    before
        .diagnostics
        .extend(findings_about_change.filter(|it| !analyzed_keys.contains(&key(it))).cloned());
    keep_fixes(&mut before.diagnostics, |it| offered.contains(&key(it)));

    guard.mark_unsafe(&inputs, &inputs.sources, &before.stack, &mut before.diagnostics);
    // Record these now, because the trial consumes `before`.
    let safeties: BTreeMap<_, _> = before
        .diagnostics
        .iter()
        .filter_map(|it| Some((key(it), it.fix.as_ref()?.safety)))
        .collect();

    // The trial may edit the env files from above, and the stack files that `--fix` would be allowed to write.
    files.extend(writable_files(&inputs));
    let sound = fix::verified_fixes(&inputs.sources, before, &files, &mut analyze);
    let keys = sound.into_iter().map(|(rule, span)| (rule, span.start(), span.end()));
    Some(keys.filter_map(|it| Some((it, *safeties.get(&it)?))).collect())
}

fn compares_states(rule: &str) -> bool {
    rules::lookup(rule).is_some_and(|it| it.check.subjects().intersects(Subjects::CHANGES))
}

/// Turns off the rules that a trial of the `offered` fixes does not need. Returns the rules whose findings count.
fn limit_rules(inputs: &mut DeployInputs, offered: &BTreeSet<Key>) -> BTreeSet<&'static str> {
    let mut needed: BTreeSet<_> = offered.iter().map(|(rule, ..)| *rule).collect();
    // Whether an ignore comment is unused depends on all other rules, so none can be turned off.
    if needed.contains(rules::id::UNUSED_IGNORE) {
        return needed;
    }

    // A more specific rule can replace the finding of a needed one, so it has to run too.
    let covering = rules::COVERED.iter().filter(|(_, covered)| needed.contains(covered));
    needed.extend(covering.map(|(rule, _)| *rule).collect::<Vec<_>>());

    // The error for wrong indentation combines the findings of all these rules.
    let symptoms = rules::id::SYMPTOMS_OF_INDENTATION.concat();
    if symptoms.iter().any(|it| needed.contains(it)) {
        needed.extend(symptoms);
    }

    inputs.deploy.options.levels.choose(Some(&needed), &BTreeSet::new());
    needed
}

/// Returns how far a stack must be prepared for the `asked` rules.
fn depth_for(asked: &BTreeSet<&str>) -> PreparationDepth {
    let mut groups = asked.iter().filter_map(|it| rules::lookup(it)).map(|it| it.group);
    let needs_secrets =
        groups.any(|it| matches!(it, Group::Secrets | Group::Variables | Group::Suppressions));
    // A mounted file is searched for secrets before it becomes a config.
    if needs_secrets || asked.contains(rules::id::RELATIVE_BIND_MOUNT) {
        PreparationDepth::Secrets
    } else {
        PreparationDepth::Surroundings
    }
}

fn writable_files(inputs: &DeployInputs) -> impl Iterator<Item = SourceId> {
    let files = inputs.files.iter().zip(&inputs.deploy.source.files);
    files
        .filter(|(_, path)| is_stdin(path) || write::check_inside(path).is_ok())
        .map(|(file, _)| *file)
}

fn keep_fixes(findings: &mut [Diagnostic], is_kept: impl Fn(&Diagnostic) -> bool) {
    for finding in findings.iter_mut().filter(|it| !is_kept(it)) {
        finding.fix = None;
    }
}

fn key(finding: &Diagnostic) -> Key {
    (finding.rule, finding.span.start(), finding.span.end())
}
