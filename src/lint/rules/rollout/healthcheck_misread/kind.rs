//! A health check is written so that it never runs.

use swarm_plan_core::source::{Named, Span};
use swarm_plan_core::stack::field::could_start_with;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;

const KINDS: &[&str] = &["CMD", "CMD-SHELL", "NONE"];

/// Reports a health check whose `test` is a list that doesn't start with `CMD`, `CMD-SHELL` or `NONE`, such as
/// `[curl, -f, localhost]`. Docker never runs it.
///
/// The fix corrects the case of a word such as `cmd`. Otherwise, it inserts `CMD-SHELL` before a whole command line,
/// and `CMD` before separate words.
pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(check) = service.healthcheck.as_ref().filter(|it| !it.test_is_shell) else { return };
    let Some(first) = check.test.first() else { return };
    let word = first.value.as_str();
    // A word with an unknown variable, such as `${KIND}`, might be a valid one.
    if KINDS.contains(&word) || KINDS.iter().any(|it| could_start_with(first, it)) {
        return;
    }

    let meant = KINDS.iter().find(|it| it.eq_ignore_ascii_case(word));
    let is_script = check.test.len() == 1 && word.contains(' ');
    let kind = meant.copied().unwrap_or(if is_script { "CMD-SHELL" } else { "CMD" });
    let patch = match meant {
        Some(meant) => context.editable_entry_at(first.span()).and_then(|it| it.replace(meant)),
        None => insert_first_item(kind, first.span(), context),
    };

    // This is only a warning, because the tasks still run without their check.
    context
        .draft()
        .downgrade_to(Severity::Warning)
        .report_known_part(
            first,
            format!("the health check of {} will never run", backticked(&service.name.value)),
        )
        .note("Docker ignores a `test` list that starts with neither `CMD` nor `CMD-SHELL`.")
        .help(format!("start the list with `{kind}`"))
        .fix(Patch::risky(patch, format!("start the list with `{kind}`")));
}

/// Returns a patch that inserts `kind`, such as `CMD`, before the item at `first`, which starts a `test` list.
fn insert_first_item(kind: &str, first: Span, context: &RuleContext) -> Option<Patch> {
    let list = context.editable_entry_at(first)?.up()?.written();
    let text = context.text(list);
    let first_item = context.text(first);
    let from_first_item = text.get(first.start().checked_sub(list.start())?..)?;
    if text.starts_with('[') {
        return Some(Patch::raw(list, format!("[{kind}, {from_first_item}")));
    }

    // A block list gets a line of its own for `kind`, with the same indentation and line ending as the others.
    let whole = context.whole_text(list);
    let line_start = whole.get(..list.start())?.rfind('\n')? + 1;
    let indent = whole.get(line_start..list.start())?;
    let is_block = text.starts_with("- ") && indent.trim().is_empty() && !first_item.is_empty();
    let newline = if whole.contains("\r\n") { "\r\n" } else { "\n" };
    is_block.then(|| Patch::raw(list, format!("- {kind}{newline}{indent}{text}")))
}
