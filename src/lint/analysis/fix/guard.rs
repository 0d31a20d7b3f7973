//! Verifies that fixes make their declared changes and no others.

use rustc_hash::FxHashSet;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::problem::FileStep;
use swarm_plan_core::stack::{
    Object, RefusingStep, StackProblem, StackProblemDetails, StackRefusal, config_verdict, verdict,
};
use swarm_plan_core::swarm::spec::Specs;

use crate::analysis::Analysis;
use crate::analysis::fix::Objection;
use crate::analysis::fix::select::FixCandidate;
use crate::analysis::fix::tree::{TreeDifference, TreeDifferenceKind, TreePathStep, differences};
use crate::rules::framework::diagnostic::{FixEffect, TreeChange};
use crate::rules::framework::paths::SpanPaths;

/// Compares the analyses from before and after applying `fixes`.
///
/// # Errors
///
/// Returns the objections of the first check that fails.
pub(super) fn check(
    before: &Analysis,
    after: &Analysis,
    fixes: &[FixCandidate],
) -> Result<(), Vec<Objection>> {
    check_syntax(before, after).map_err(to_all)?;
    let edited = check_trees(before, after, fixes)?;
    check_specs(&before.specs, &after.specs, &edited, fixes)?;
    check_refusals(before, after, &edited).map_err(to_all)?;
    check_resolved(before, after, fixes)
}

fn to_all(reason: impl Into<String>) -> Vec<Objection> {
    vec![Objection::to_all(reason)]
}

fn require_none(objections: Vec<Objection>) -> Result<(), Vec<Objection>> {
    if objections.is_empty() { Ok(()) } else { Err(objections) }
}

/// The parts of a stack whose YAML has changed.
#[derive(Default)]
struct Edited<'a> {
    services: FxHashSet<&'a str>,
    /// Whether there is a change outside a single service.
    has_others: bool,
    /// Whether a syntax error or a duplicate key was repaired, so that the changes are unknown.
    is_repaired: bool,
}

/// Checks that one of the `fixes` declares each difference in the YAML. An edit of the text can change more than it
/// is meant to, as when it is inside an anchor that other services use.
///
/// Returns the edited parts, which `check_specs` allows to differ, or the reason for rejecting the fixes.
fn check_trees<'a>(
    before: &'a Analysis,
    after: &'a Analysis,
    fixes: &[FixCandidate],
) -> Result<Edited<'a>, Vec<Objection>> {
    let mut edited = Edited::default();
    let mut objections = Vec::new();
    for (old, new) in before.stack.files.iter().zip(&after.stack.files) {
        // If the fix repaired a syntax error or a duplicate key, the old tree is unreliable and
        // cannot be compared.
        if new.document.duplicates.len() < old.document.duplicates.len()
            || new.document.errors.len() < old.document.errors.len()
        {
            edited.is_repaired = true;
            continue;
        }

        for difference in differences(&old.document.root, &new.document.root) {
            if !fixes.iter().any(|fix| fix.intends(&difference)) {
                let reason = format!("it would change `{}`, too", format_path(&difference.path));
                // A fix in an anchor declares this change, but only for its own service.
                let suspects = fixes.iter().filter(|fix| fix.declares(&difference));
                objections.push(Objection::to(suspects, reason));
            }

            match difference.path[..] {
                // Docker ignores extension fields. A service that uses one through an alias has its own difference.
                [TreePathStep::Key(section), ..] if section.starts_with("x-") => {}
                [TreePathStep::Key("services"), TreePathStep::Key(name), ..] => {
                    edited.services.insert(name);
                }
                _ => edited.has_others = true,
            }
        }
    }
    require_none(objections).map(|()| edited)
}

/// Checks that the fixes give Docker no new reason to refuse the stack, by comparing the analyses `before` and `after`
/// them.
fn check_refusals(before: &Analysis, after: &Analysis, edited: &Edited) -> Result<(), String> {
    // The fix for a password declares an external secret, and tells the user to create it. So it doesn't count
    // against the fix that the swarm lacks this secret.
    let declares = |analysis: &Analysis, name: &str| {
        analysis.stack.secrets.iter().any(|secret| secret.name.value == name)
    };
    let lacks_new_secret = |problem: &StackProblem| {
        matches!(&problem.fact, StackProblemDetails::ExternalMissing { object: Object::Secret, name, .. }
            if declares(after, name) && !declares(before, name))
    };
    let accepts = |analysis: &Analysis| {
        verdict(analysis.stack.problems.iter().filter(|problem| !lacks_new_secret(problem)))
            .is_none()
    };

    // If the deploy already fails at a later step, the files must at least keep passing `docker stack config`.
    let loads = |it: &Analysis| {
        config_verdict(it.stack.problems.iter().chain(&it.stack.incomplete)).is_none()
    };
    if (accepts(before) && !accepts(after)) || (loads(before) && !loads(after)) {
        return Err("Docker would reject the stack afterwards".to_owned());
    }

    // Even files that Docker already refuses must not get a further invalid key or type. The repair of a syntax error
    // or a duplicate key is exempt, because it can reveal such faults.
    if !edited.is_repaired && adds_refusal(before, after) {
        return Err("Docker would have a new reason to reject the stack".to_owned());
    }
    Ok(())
}

/// Returns whether the client refuses a key or a type in the files that it did not refuse before.
fn adds_refusal(before: &Analysis, after: &Analysis) -> bool {
    !refusals_of_form(after).is_subset(&refusals_of_form(before))
}

/// Returns Docker's errors about keys and types, without their numbers.
fn refusals_of_form(analysis: &Analysis) -> BTreeSet<String> {
    let problems = analysis.stack.problems.iter().chain(&analysis.stack.incomplete);
    let refusals = problems.filter_map(|it| it.refusal.as_ref());

    // Later steps read only values that the schema accepts, so a repair can reveal their faults.
    let of_form = refusals.filter(|refusal| {
        matches!(
            refusal.step,
            RefusingStep::File(_, FileStep::Version | FileStep::Forbidden | FileStep::Schema)
        )
    });

    // The index of a list item changes if an earlier item is removed.
    let reason = |refusal: &StackRefusal| refusal.text.replace(|it: char| it.is_ascii_digit(), "");
    of_form.map(reason).collect()
}

/// Checks that no file has more YAML errors or duplicate keys than before.
fn check_syntax(before: &Analysis, after: &Analysis) -> Result<(), String> {
    let is_valid = before.stack.files.iter().zip(&after.stack.files).all(|(old, new)| {
        new.document.errors.len() <= old.document.errors.len()
            && new.document.duplicates.len() <= old.document.duplicates.len()
    });
    if is_valid { Ok(()) } else { Err("the file could not be read afterwards".to_owned()) }
}

impl FixCandidate {
    /// Returns whether this fix declares the difference as one of its changes.
    fn intends(&self, it: &TreeDifference) -> bool {
        // Only `services` is restricted. An `x-` section has no effect until a service refers to
        // it.
        let elsewhere = match it.path.as_slice() {
            [TreePathStep::Key("services"), TreePathStep::Key(service), ..] => {
                !self.services.is_empty() && !self.services.contains(*service)
            }
            _ => false,
        };
        !elsewhere && self.declares(it)
    }

    /// Like [`Self::intends`], in any service.
    fn declares(&self, it: &TreeDifference) -> bool {
        self.changes.iter().any(|change| covers(change, it.kind))
    }
}

/// Whether a `change` that a fix declares accounts for a difference between the YAML before and after the fix.
///
/// `change.span` is the key that is removed, the value that is replaced, or the mapping that gets the key
/// `change.adds`.
fn covers(change: &TreeChange, kind: TreeDifferenceKind) -> bool {
    match kind {
        TreeDifferenceKind::Removed(key) => change.adds.is_none() && change.span == key,
        TreeDifferenceKind::Added(mapping, key) => {
            change.span == mapping && change.adds.as_deref() == Some(key)
        }
        // The declared span need not be the whole value that differs.
        TreeDifferenceKind::Changed(value) => {
            let part = change.span;
            let whole = value;
            change.adds.is_none()
                && part.source == whole.source
                && whole.start() <= part.start()
                && part.end() <= whole.end()
        }
    }
}

/// Checks that the specs sent to Docker differ only where the `fixes` have `edited` the YAML, or else returns the
/// reason for rejecting the fixes.
///
/// For example, a fix in the service `web` must leave the spec of `db` alone, as well as all secrets and configs.
fn check_specs(
    before: &Specs,
    after: &Specs,
    edited: &Edited,
    fixes: &[FixCandidate],
) -> Result<(), Vec<Objection>> {
    let names: BTreeSet<_> = before.services.keys().chain(after.services.keys()).collect();
    let changed =
        names.into_iter().filter(|it| before.services.get(*it) != after.services.get(*it));

    // These fixes claim to change only how the file is written, so all specs must stay the same.
    if fixes.iter().all(|it| it.effect == FixEffect::None) {
        if before == after {
            return Ok(());
        }
        let reason = "a deploy would send something else";
        let in_services = changed.map(|name| Objection::to_service(fixes, name, reason));
        return Err(in_services.chain(to_all(reason)).collect());
    }

    // This check passes in two cases where we cannot tell which specs may differ. An edit outside a single service,
    // as in `networks`, can affect any service. After the repair of a syntax error, we do not know which parts have
    // changed.
    if edited.has_others || edited.is_repaired {
        return Ok(());
    }

    if let Some(name) = changed.into_iter().find(|it| !edited.services.contains(it.as_str())) {
        return Err(to_all(format!("it would change the service `{name}`, too")));
    }

    let same = before.secrets == after.secrets && before.configs == after.configs;
    if same { Ok(()) } else { Err(to_all("it would change secrets or configs, too")) }
}

/// Checks that the findings that the `fixes` should resolve have disappeared, or else returns the reason for rejecting
/// the fixes.
///
/// Edits move the text, so spans cannot be compared. Findings are counted by *key* instead: their rule and their path
/// in the YAML, such as `services.web.ports`.
fn check_resolved(
    before: &Analysis,
    after: &Analysis,
    fixes: &[FixCandidate],
) -> Result<(), Vec<Objection>> {
    let rules: BTreeSet<_> =
        fixes.iter().flat_map(|it| &it.findings).map(|(rule, _)| *rule).collect();
    let count_findings = |analysis: &Analysis, paths: &mut SpanPaths| {
        // `unlisted` has the findings beyond a rule's limit, which a report only counts.
        let listed = analysis.diagnostics.iter().map(|it| (it.rule, it.span));
        let all = listed.chain(analysis.unlisted.iter().map(|it| (it.rule, it.span)));
        count_by_key(all.filter(|(rule, _)| rules.contains(rule)), paths)
    };

    let counts_after = count_findings(after, &mut SpanPaths::without_texts(&after.stack.files));
    // If the fixed rules have no findings left, the earlier findings need not be counted.
    if counts_after.is_empty() {
        return Ok(());
    }

    let mut paths = SpanPaths::without_texts(&before.stack.files);
    let counts_before = count_findings(before, &mut paths);
    let mut fixes_by_key: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for fix in fixes {
        for &(rule, span) in &fix.findings {
            fixes_by_key.entry((rule, paths.of(span))).or_default().push(fix);
        }
    }

    // Several findings can share a key, so their number must drop by as many as the fixes resolve.
    let remaining = fixes_by_key.into_iter().filter(|(key, resolving)| {
        let original_count = counts_before.get(key).copied().unwrap_or_default();
        counts_after.get(key).is_some_and(|count| count + resolving.len() > original_count)
    });
    require_none(remaining.map(|(_, it)| Objection::to(it, "the finding would remain")).collect())
}

/// Counts findings, each given as its rule and span, by their rule and the path of their key.
fn count_by_key(
    findings: impl Iterator<Item = (&'static str, Span)>,
    paths: &mut SpanPaths,
) -> BTreeMap<(&'static str, Option<u64>), usize> {
    let mut counts = BTreeMap::new();
    for (rule, span) in findings {
        *counts.entry((rule, paths.of(span))).or_default() += 1;
    }
    counts
}

/// Formats a path in a YAML tree for a message, as in `services.web.ports[0]`.
fn format_path(path: &[TreePathStep]) -> String {
    let mut text = String::new();
    for step in path {
        match step {
            TreePathStep::Key(key) => {
                if !text.is_empty() {
                    text.push('.');
                }
                text.push_str(key);
            }
            TreePathStep::Index(at) => {
                // Writing to a `String` cannot fail.
                let _ = write!(text, "[{at}]");
            }
        }
    }
    text
}
