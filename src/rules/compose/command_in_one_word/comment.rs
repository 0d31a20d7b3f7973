//! Reports commands in which Docker discards the text after `#`.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::value::shlex;

use crate::rules::framework::rule::{Findings, Stops};
use crate::rules::shared::texts::{self, Item};

pub(super) fn check(stack: &Stack, found: &mut Findings) {
    if !texts::hold(stack, b'#', found) {
        return;
    }
    texts::each(stack, &mut |path, item| {
        let Item::Text(text, node) = item else { return };
        if !matches!(path, ["services", _, "command" | "entrypoint"]) || !text.contains('#') {
            return;
        }
        // A `#` starts a comment if the text before it splits into the same words as the whole
        // command.
        let Ok(all) = shlex::words(text) else { return };
        let cut = text.match_indices('#').find(|(at, _)| {
            let before = text.get(..*at).unwrap_or_default();
            let begins = before.is_empty() || before.ends_with(char::is_whitespace);
            let rest = text.get(*at..).unwrap_or_default();
            begins
                && !rest.trim_end().contains('\n')
                && shlex::words(before).is_ok_and(|it| it == all)
        });
        if let Some((at, _)) = cut.filter(|_| !ends_in_comments(found.text(node.span()))) {
            found
                .draft()
                .stopping(Stops::Nothing)
                .report(
                    node.place.part(at, text.len()),
                    "Docker ignores everything after `#` in this command",
                )
                .help("put the word with `#` in quotes, or write the command as a list");
        }
    });
}

/// Returns whether a multi-line command ends in whole-line comments, which are probably
/// intentional.
fn ends_in_comments(written: &str) -> bool {
    let is_comment = |it: &&str| it.trim_start().starts_with('#');
    let mut lines = written.lines().skip(1).skip_while(|it| !is_comment(it)).peekable();
    lines.peek().is_some() && lines.all(|it| is_comment(&it) || it.trim().is_empty())
}
