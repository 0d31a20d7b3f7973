//! Shows a finding once, however many stacks use its file or take part in its conflict.

use rustc_hash::FxHashMap;

use crate::cli::check::checked_stack::CheckedStack;
use crate::output::conflict::Conflict;
use crate::output::few;
use crate::rules::framework::diagnostic::Diagnostic;

/// Identifies a finding across stacks: its file, byte range, rule, message and severity.
type Key = (String, std::ops::Range<usize>, &'static str, String, &'static str);

fn key(stack: &CheckedStack, finding: &Diagnostic) -> Key {
    let Diagnostic { span, rule, message, severity, .. } = finding;
    (stack.file_of(*span).to_owned(), span.range(), rule, message.clone(), severity.word())
}

/// Leaves each finding to the first stack that has it.
pub(super) fn show_once(stacks: &mut [CheckedStack]) {
    show_once_per_file(stacks);
    show_once_per_conflict(stacks);
}

/// Hides the findings that report a conflict again from its other side.
fn show_once_per_conflict(stacks: &mut [CheckedStack]) {
    let names: Vec<String> = stacks.iter().map(|it| it.about.name.clone()).collect();
    let all = names.iter().map(String::as_str).collect();
    let mut reporters = FxHashMap::default();
    for (stack, own) in stacks.iter_mut().zip(&names) {
        let repeated = stack.diagnostics.extract_if(.., |it| {
            Conflict::of((it.rule, it.severity, &it.message), own, &all)
                .is_some_and(|conflict| *reporters.entry(conflict).or_insert(own) != own)
        });
        stack.unshown.extend(repeated);
    }
}

/// Hides the findings that an earlier stack has in the same file. If some stacks use the file without
/// having the finding, a note names those that have it.
fn show_once_per_file(stacks: &mut [CheckedStack]) {
    let mut users: FxHashMap<String, usize> = FxHashMap::default();
    for file in stacks.iter().flat_map(CheckedStack::files) {
        *users.entry(file.to_owned()).or_default() += 1;
    }
    let mut holders: FxHashMap<Key, Vec<usize>> = FxHashMap::default();
    for (at, stack) in stacks.iter().enumerate() {
        let is_shared =
            |it: &&Diagnostic| users.get(stack.file_of(it.span)).is_some_and(|it| *it > 1);
        for finding in stack.diagnostics.iter().filter(is_shared) {
            let all = holders.entry(key(stack, finding)).or_default();
            all.extend((all.last() != Some(&at)).then_some(at));
        }
    }
    let names: Vec<String> = stacks.iter().map(|it| it.about.name.clone()).collect();
    for (at, stack) in stacks.iter_mut().enumerate().filter(|_| !holders.is_empty()) {
        for mut finding in std::mem::take(&mut stack.diagnostics) {
            let key = key(stack, &finding);
            match holders.get(&key) {
                Some(all) if all[0] != at => {
                    stack.unshown.push(finding);
                    continue;
                }
                Some(all) if all.len() < users[&key.0] => {
                    let mut names: Vec<_> = all.iter().map(|at| &names[*at]).collect();
                    names.dedup();
                    finding.note(format!("This applies to {}.", few(&names)));
                }
                _ => {}
            }
            stack.diagnostics.push(finding);
        }
    }
}
