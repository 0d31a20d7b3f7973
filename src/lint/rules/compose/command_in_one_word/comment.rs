//! Reports commands in which Docker discards the text after `#`.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::value::shlex;

use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{FailureScope, RuleContext};
use crate::rules::shared::texts::{self, KeyOrText};

/// Reports a word that starts with `#` in a string such as `command: "serve --color #fff"`. When Docker splits the
/// string into words, it takes the rest of the line for a comment.
pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    // For speed, search the raw text before walking the tree.
    if !texts::hold(stack, b'#', context) {
        return;
    }
    texts::each(stack, &mut |path, item| {
        let KeyOrText::Text(text, node) = item else { return };
        if !matches!(path, ["services", _, "command" | "entrypoint"]) || !text.contains('#') {
            return;
        }

        // Whole lines of comments at the end of a longer command are probably meant as comments.
        if let Some(at) = comment_start(text)
            && !ends_in_comments(context.text(node.span()))
        {
            context
                .draft()
                .with_failure_scope(FailureScope::Nothing)
                .report(
                    node.place.part(at, text.len()),
                    "Docker ignores everything after `#` in this command",
                )
                .help(
                    Help::from("put the word with `#` in quotes").or("write the command as a list"),
                );
        }
    });
}

/// Returns the offset of the `#` after which Docker ignores the rest of a command.
fn comment_start(text: &str) -> Option<usize> {
    // A `#` starts a comment if the text before it splits into the same words as the whole
    // command.
    let all = shlex::words(text).ok()?;
    text.match_indices('#').map(|(at, _)| at).find(|&at| {
        let (before, rest) = text.split_at(at);
        let begins_word = before.is_empty() || before.ends_with(char::is_whitespace);
        begins_word
            && !rest.trim_end().contains('\n')
            && shlex::words(before).is_ok_and(|it| it == all)
    })
}

/// Returns whether a multi-line command ends in whole-line comments, which are probably
/// intentional.
fn ends_in_comments(written: &str) -> bool {
    let is_comment = |it: &&str| it.trim_start().starts_with('#');
    let mut lines = written.lines().skip(1).skip_while(|it| !is_comment(it)).peekable();
    lines.peek().is_some() && lines.all(|it| is_comment(&it) || it.trim().is_empty())
}
