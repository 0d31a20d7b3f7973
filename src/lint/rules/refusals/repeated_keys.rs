//! Messages and fixes for repeated keys, which Docker rejects since version 28.

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::fact::StackProblemDetails;
use swarm_plan_core::stack::keys::ROOT;
use swarm_plan_core::value::client::ClientEvidence;

use crate::behavior::message_format::backticked;
use crate::rules::framework::edit::{Patch, YamlCursor};
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;
use crate::rules::refusals::{FindingWording, merge_keys, words};

/// Words the finding for a `key` that a mapping has twice, at `first` and at `again`.
pub(super) fn duplicate_key(
    key: &str,
    first: Span,
    again: Span,
    context: &RuleContext,
) -> FindingWording {
    // A top-level section such as `volumes:` that is indented too far looks like a second `volumes` of the last
    // service. That is plausible if the key is valid at the top level, and no file has it there.
    let lacks_section =
        |stack: &Stack| stack.files.iter().all(|it| it.document.root.get(key).is_none());
    let may_be_section = ROOT.key(key).is_some() && context.stack().is_some_and(lacks_section);

    let key = backticked(key);
    let removal = remove_redundant_entry(first, again, context);
    let merge = Help::naming(&key, |it| format!("merge both into one {it}"));
    let help = if let Some((_, which)) = &removal {
        Help::naming(&key, |it| format!("remove the {which} {it}"))
    } else if may_be_section {
        Help::from(format!("if it is the top-level {key}, remove its indentation")).or(merge)
    } else {
        merge
    };
    let words = words(format!("key {key} is defined twice"), help)
        .related(first, "first defined here")
        .fix(removal.and_then(|(patch, which)| {
            Patch::safe(Some(patch), format!("remove the {which} {key}"))
        }));
    for_client(words, again, context)
}

/// Returns a patch for a key that a mapping has at `first` and `again`. It removes one of two identical entries, or an
/// empty one that the second replaces. Only the user can choose between different values.
///
/// Also returns the word by which the help names the removed entry.
fn remove_redundant_entry(
    first: Span,
    again: Span,
    context: &RuleContext,
) -> Option<(Patch, &'static str)> {
    // After a syntax error, the parsed tree can't be trusted.
    let stack = context.stack().filter(|it| !it.is_broken())?;
    // The fix compares entries in one file. With a third entry between them, removing one could change which value
    // wins.
    if first.source != again.source || has_repeat_between(first, again, context) {
        return None;
    }

    // The tree has only one of the entries, and the client decides which.
    for (kept, removed, which) in [(first, again, "second"), (again, first, "first")] {
        let entry = context.readonly_entry_at(kept);
        if let Some(patch) = entry.and_then(|it| it.remove_identical_repeat(removed)) {
            return Some((patch, which));
        }
    }

    let file = stack.files.iter().find(|it| it.source == first.source)?;
    let top = YamlCursor::top(file.source, context.whole_text(first), &file.document.root);
    Some((top.remove_replaced_empty_key(first)?, "empty"))
}

/// Whether the key at `first` is also repeated before `again`. Of `a: 1`, `a: 2` and `a: 1`, the last one used to win,
/// so a fix must not simply fold it into the first.
fn has_repeat_between(first: Span, again: Span, context: &RuleContext) -> bool {
    context.stack().into_iter().flat_map(|it| &it.problems).any(|problem| {
        problem.span < again && matches!(problem.fact, StackProblemDetails::DuplicateKey { first: original, .. } if original == first)
    })
}

/// Words the finding for a mapping that has a `second` merge key.
pub(super) fn second_merge_key(first: Span, second: Span, context: &RuleContext) -> FindingWording {
    let text = context.whole_text(second);
    // Joining the first and the third of three merge keys would change which one wins.
    let can_join = first.source == second.source && !has_repeat_between(first, second, context);
    let patch = can_join.then(|| merge_keys::join(text, first, second)).flatten();
    // The second mapping can override a key between the two merge keys, and joining them would let that key win.
    let fix = if can_join && merge_keys::are_adjacent(text, first, second) {
        Patch::safe(patch, "use 1 merge key")
    } else {
        Patch::risky(patch, "use 1 merge key")
    };

    let help =
        "write 1 merge key with a list, in which the earlier alias wins: `<<: [*second, *first]`";
    let words =
        words("the mapping has 2 merge keys `<<`", help).related(first, "first defined here");
    for_client(words.fix(fix), second, context)
}

/// Makes the finding about the repeated key at `span` a warning if the deploy's Docker client accepts such keys, as
/// versions before 28 do. If that version is only assumed from the managers, a caveat says so.
fn for_client(words: FindingWording, span: Span, context: &RuleContext) -> FindingWording {
    let Some(stack) = context.stack() else { return words };
    let file = stack.files.iter().find(|it| it.source == span.source);
    // `duplicates_answer` is the error of a parser that rejects the keys. Even with an old client, the file has one if
    // Compose reads it first.
    let is_accepted = stack.client.accepts_repeated_keys()
        && file.is_some_and(|it| it.document.duplicates_answer.is_none());
    if !is_accepted {
        return words;
    }

    let client = stack.client;
    let caveat = match client.evidence {
        ClientEvidence::Managers => Some(format!(
            "This assumes that you deploy with Docker {client}, which the managers run. If your Docker CLI is newer, \
             set `docker` in swarm-plan.toml."
        )),
        ClientEvidence::Configured | ClientEvidence::Date | ClientEvidence::None => None,
    };
    FindingWording { is_accepted, caveat, ..words }
}
