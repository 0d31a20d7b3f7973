//! Lists with a whole command line as one item.

use swarm_plan_core::source::{Named, Span};
use swarm_plan_core::stack::field::could_start_with;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::shlex;

use crate::behavior::message_format::backticked;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;

/// Reports a list whose only item is a whole command line, such as `command: ["npm start"]`. Docker splits a string
/// into words, but not the items of a list.
pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let entrypoint = service.entrypoint.as_deref().unwrap_or_default();
    // After an entrypoint that ends in an option, such as `[sh, -c]`, one item is the right way to pass a script.
    let entrypoint_takes_script =
        entrypoint.last().is_some_and(|it| it.starts_with('-') || could_start_with(it, "-"));
    for (key, words) in [("entrypoint", &service.entrypoint), ("command", &service.command)] {
        let Some([word]) = words.as_deref() else { continue };
        let is_script_for_shell = key == "command" && entrypoint_takes_script;
        // A string such as `command: '"npm start"'` also gives one word, but has no list to correct.
        if !looks_like_command_line(word) || is_script_for_shell || !is_list_item(word, context) {
            continue;
        }

        let site = context.editable_entry_at(word.span());
        let patch = site.and_then(|site| {
            let list = site.up().filter(|it| it.node().as_list().is_some())?;
            unwrap_only_item(word, site.as_written(), list.written(), context)
        });
        context
            .report_known_part(
                word,
                format!("Docker reads the list item {} as one word", backticked(&word.value)),
            )
            .note("Docker does not split the items of a list.")
            .help(
                Help::from("write one item for each word").or("write the command without brackets"),
            )
            .fix(Patch::risky(patch, "write the command without brackets"));
    }
}

/// Returns whether a word is a list item, as opposed to part of a string that Docker splits.
fn is_list_item(word: &Text, context: &RuleContext) -> bool {
    let before = context.whole_text(word.span()).get(..word.span().start()).unwrap_or_default();
    before.trim_end().ends_with(['[', ',', '-'])
}

/// Whether a word looks like a program with arguments.
fn looks_like_command_line(word: &Text) -> bool {
    let Some((program, rest)) = word.value.split_once(' ') else { return false };
    let is_name = |c: char| c.is_ascii_alphanumeric() || "._-/".contains(c);
    let begins = program.starts_with(|c: char| c.is_ascii_alphanumeric() || c == '/');
    let one_line = !word.value.contains('\n') && !rest.trim().is_empty();
    begins && program.chars().all(is_name) && one_line
}

/// Returns a patch that replaces a flow list, `["a b"]`, with its only item.
fn unwrap_only_item(word: &Text, item: &str, list: Span, context: &RuleContext) -> Option<Patch> {
    let is_flow = context.text(list).starts_with('[') && !item.contains('\n');
    let splits = shlex::words(&word.value).is_ok() && !word.value.contains('#');
    (is_flow && splits).then(|| Patch::raw(list, item))
}
