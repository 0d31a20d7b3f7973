//! Keeps a plain `--fix` from deleting the user's comments.

use rustc_hash::FxHashSet;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::yaml::Comment;

use crate::rules::framework::diagnostic::{Edit, Fix, Safety};
use crate::rules::framework::finding::{Finding, Stated};

/// Marks the safe fixes as unsafe that would drop a comment of a stack file.
pub(super) fn mark_fixes_unsafe(
    findings: &mut [Finding<Stated>],
    stack: &Stack,
    sources: &Sources,
) {
    for finding in findings {
        let Some(fix) = &mut finding.fix else { continue };
        if fix.safety == Safety::Safe && drops_comment(fix, stack, sources) {
            fix.safety = Safety::Unsafe;
            finding.note("The automatic fix needs `--unsafe-fixes`, because it drops a comment.");
        }
    }
}

/// Whether a fix overwrites a comment without writing it again.
///
/// A fix that only removes a key may take along the comments above and beside it, which would be wrong without that key.
fn drops_comment(fix: &Fix, stack: &Stack, sources: &Sources) -> bool {
    let is_removal = fix.edits.iter().all(|it| matches!(it.replacement.trim(), "" | "{}" | "[]"));
    let written_again = possible_comments(fix);

    fix.edits.iter().any(|edit| {
        let text = &sources.get(edit.span.source).text;
        overwritten_comments(edit, stack).iter().any(|comment| {
            let is_about_removed_key = is_removal
                && (!comment.own_line
                    || has_only_comments(&text[edit.span.start()..comment.span.start()]));
            !is_about_removed_key && !written_again.contains(text[comment.span.range()].trim_end())
        })
    })
}

/// Returns the comments that start in the text which an edit replaces.
fn overwritten_comments<'a>(edit: &Edit, stack: &'a Stack) -> &'a [Comment] {
    let file = stack.files.iter().find(|it| it.source == edit.span.source);
    let comments = file.map_or(&[][..], |it| &it.document.comments);
    let [first, end] = [edit.span.start(), edit.span.end()]
        .map(|offset| comments.partition_point(|it| it.span.start() < offset));
    &comments[first..end]
}

/// Returns the rest of the line after each `#` in the new text of a fix that can start a comment.
fn possible_comments(fix: &Fix) -> FxHashSet<&str> {
    let mut comments = FxHashSet::default();
    for line in fix.edits.iter().flat_map(|it| it.replacement.lines()) {
        let starts = line.match_indices('#').map(|(at, _)| at);
        let starts = starts.filter(|at| !line[..*at].ends_with('#'));
        comments.extend(starts.map(|at| line[at..].trim_end()));
    }
    comments
}

fn has_only_comments(text: &str) -> bool {
    text.lines().map(str::trim).all(|it| it.is_empty() || it.starts_with('#'))
}
