//! Verifies that fixes make their declared changes and no others.

use rustc_hash::FxHashSet;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::problem::FileStep;
use swarm_plan_core::stack::{Refusal, Step as DeployStep, config_verdict, verdict};
use swarm_plan_core::swarm::spec::Specs;

use crate::analysis::Analysis;
use crate::analysis::fix::select::Candidate;
use crate::analysis::fix::tree::{Difference, Kind, Step, differences};
use crate::rules::framework::diagnostic::{Change, Effect};
use crate::rules::framework::paths::Paths;

/// Compares the analyses from before and after applying `fixes`.
///
/// # Errors
///
/// Returns the reason for rejecting the fixes, which is shown after "not fixed: ".
pub(super) fn check(
    before: &Analysis,
    after: &Analysis,
    fixes: &[Candidate],
) -> Result<(), String> {
    check_syntax(before, after)?;
    let mut subjects = BTreeSet::new();
    let mut is_repaired = false;
    for (old, new) in before.stack.files.iter().zip(&after.stack.files) {
        // If the fix repaired a syntax error or a duplicate key, the old tree is unreliable and
        // cannot be compared.
        if new.document.duplicates.len() < old.document.duplicates.len()
            || new.document.errors.len() < old.document.errors.len()
        {
            subjects.insert((String::new(), None));
            is_repaired = true;
            continue;
        }
        for it in differences(&old.document.root, &new.document.root) {
            if !fixes.iter().any(|fix| fix.intends(&it)) {
                return Err(format!("it would change `{}`, too", format_path(&it.path)));
            }
            subjects.extend(
                subject(&it.path)
                    .map(|(section, name)| (section.to_owned(), name.map(str::to_owned))),
            );
        }
    }
    check_specs(&before.specs, &after.specs, &subjects, fixes)?;
    let accepts = |it: &Analysis| verdict(&it.stack.problems).is_none();
    // A stack that the manager refuses must at least stay loadable.
    let loads = |it: &Analysis| {
        config_verdict(it.stack.problems.iter().chain(&it.stack.incomplete)).is_none()
    };
    if accepts(before) && !accepts(after) || loads(before) && !loads(after) {
        return Err("Docker would refuse the stack afterwards".to_owned());
    }
    if !is_repaired && adds_refusal(before, after) {
        return Err("Docker would have a new reason to refuse the stack".to_owned());
    }
    check_resolved(before, after, fixes)
}

/// Returns whether the client refuses a key or a type in the files that it did not refuse before.
fn adds_refusal(before: &Analysis, after: &Analysis) -> bool {
    let reasons = |analysis: &Analysis| -> BTreeSet<String> {
        let problems = analysis.stack.problems.iter().chain(&analysis.stack.incomplete);
        let refusals = problems.filter_map(|it| it.refusal.as_ref());
        // Later steps read only values that the schema accepts, so a repair can reveal their faults.
        let is_of_form = |it: &&Refusal| {
            matches!(
                it.step,
                DeployStep::File(_, FileStep::Version | FileStep::Forbidden | FileStep::Schema)
            )
        };
        // The index of a list item changes if an earlier item is removed.
        let reason = |it: &Refusal| it.text.replace(|it: char| it.is_ascii_digit(), "");
        refusals.filter(is_of_form).map(reason).collect()
    };
    let old = reasons(before);
    let new = reasons(after);
    !new.is_subset(&old)
}

/// Checks that no file has more YAML errors or duplicate keys than before.
fn check_syntax(before: &Analysis, after: &Analysis) -> Result<(), String> {
    let faults = |it: &Analysis| -> Vec<(usize, usize)> {
        let files = it.stack.files.iter().map(|it| &it.document);
        files.map(|it| (it.errors.len(), it.duplicates.len())).collect()
    };
    let is_valid = faults(before)
        .iter()
        .zip(&faults(after))
        .all(|(old, new)| new.0 <= old.0 && new.1 <= old.1);
    if is_valid { Ok(()) } else { Err("the file could not be read afterwards".to_owned()) }
}

impl Candidate {
    /// Returns whether this fix declares the difference as one of its changes.
    fn intends(&self, it: &Difference) -> bool {
        // Only `services` is restricted. An `x-` section has no effect until a service refers to
        // it.
        let elsewhere = match it.path.as_slice() {
            [Step::Key("services"), Step::Key(service), ..] => {
                !self.services.is_empty() && !self.services.contains(*service)
            }
            _ => false,
        };
        !elsewhere && self.changes.iter().any(|change| covers(change, it.kind))
    }
}

fn covers(change: &Change, kind: Kind) -> bool {
    match kind {
        Kind::Removed(key) => change.adds.is_none() && change.span == key,
        Kind::Added(mapping, key) => change.span == mapping && change.adds.as_deref() == Some(key),
        Kind::Changed(value) => {
            let part = change.span;
            let whole = value;
            change.adds.is_none()
                && part.source == whole.source
                && whole.start() <= part.start()
                && part.end() <= whole.end()
        }
    }
}

/// Returns the top-level section and the object name of a path, or `None` for `x-` extensions.
fn subject<'a>(path: &[Step<'a>]) -> Option<(&'a str, Option<&'a str>)> {
    match path {
        [Step::Key(section), ..] if section.starts_with("x-") => None,
        [Step::Key(section), Step::Key(name), ..] => Some((section, Some(name))),
        [Step::Key(section), ..] => Some((section, None)),
        _ => Some(("", None)),
    }
}

/// Checks that the specs sent to Docker differ only for objects whose YAML has changed.
fn check_specs(
    before: &Specs,
    after: &Specs,
    subjects: &BTreeSet<(String, Option<String>)>,
    fixes: &[Candidate],
) -> Result<(), String> {
    if fixes.iter().all(|it| it.effect == Effect::None) {
        let same = before == after;
        return if same { Ok(()) } else { Err("a deploy would send something else".to_owned()) };
    }
    // A change outside of a single service can affect any service.
    if subjects.iter().any(|it| it.0 != "services" || it.1.is_none()) {
        return Ok(());
    }
    let intended: FxHashSet<_> = subjects.iter().filter_map(|it| it.1.as_ref()).collect();
    let names = before.services.keys().chain(after.services.keys());
    for name in names.filter(|it| !intended.contains(it)) {
        if before.services.get(name) != after.services.get(name) {
            return Err(format!("it would change the service `{name}`, too"));
        }
    }
    let same = before.secrets == after.secrets && before.configs == after.configs;
    if same { Ok(()) } else { Err("it would change secrets or configs, too".to_owned()) }
}

/// Checks that the findings that the fixes should resolve have disappeared.
fn check_resolved(before: &Analysis, after: &Analysis, fixes: &[Candidate]) -> Result<(), String> {
    let resolved = fixes.iter().flat_map(|it| &it.findings).copied();
    let rules: BTreeSet<_> = resolved.clone().map(|(rule, _)| rule).collect();
    let count = |analysis: &Analysis, paths: &mut Paths| {
        let listed = analysis.diagnostics.iter().map(|it| (it.rule, it.span));
        let all = listed.chain(analysis.unlisted.iter().map(|it| (it.rule, it.span)));
        count_by_key(all.filter(|(rule, _)| rules.contains(rule)), paths)
    };
    let new = count(after, &mut Paths::without_texts(&after.stack.files));
    if new.is_empty() {
        return Ok(());
    }
    let mut paths = Paths::without_texts(&before.stack.files);
    let resolved = count_by_key(resolved, &mut paths);
    let old = count(before, &mut paths);
    let stays = |(key, least): (_, &usize)| {
        new.get(key).is_some_and(|left| left + least > old.get(key).copied().unwrap_or_default())
    };
    if resolved.iter().any(stays) { Err("the finding would stay".to_owned()) } else { Ok(()) }
}

/// Counts findings, each given as its rule and span, by their rule and the path of their key.
fn count_by_key(
    findings: impl Iterator<Item = (&'static str, Span)>,
    paths: &mut Paths,
) -> BTreeMap<(&'static str, Option<u64>), usize> {
    let mut counts = BTreeMap::new();
    for (rule, span) in findings {
        *counts.entry((rule, paths.of(span))).or_default() += 1;
    }
    counts
}

fn format_path(path: &[Step]) -> String {
    let mut text = String::new();
    for step in path {
        match step {
            Step::Key(key) => {
                if !text.is_empty() {
                    text.push('.');
                }
                text.push_str(key);
            }
            Step::Index(at) => {
                // Writing to a `String` cannot fail.
                let _ = write!(text, "[{at}]");
            }
        }
    }
    text
}
