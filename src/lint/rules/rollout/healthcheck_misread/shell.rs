//! Detects shell syntax in the arguments of a health check.

use swarm_plan_core::stack::model::Text;

use crate::rules::compose::command_in_one_word;
use crate::rules::framework::diagnostic::Fix;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;

/// The path prefix through which bash opens TCP connections. Other shells do not support it.
pub(super) const SOCKETS: &str = "/dev/tcp/";

const OPERATORS: &[&str] = &["||", "&&", "|"];

/// Programs that accept shell operators as ordinary arguments.
const COMPARE: &[&str] = &["[", "expr", "grep", "test"];

/// Returns the first argument of a `CMD` health check that needs a shell, and the shell syntax in it, such as `||` in
/// `[CMD, curl, localhost, "||", exit, "1"]`.
pub(super) fn sign<'a>(program: &Text, arguments: &'a [Text]) -> Option<(&'a Text, &'a str)> {
    // Programs such as `test` and `grep` accept operators as ordinary arguments.
    if COMPARE.contains(&program.value.as_str()) {
        return None;
    }
    // If the command runs a shell, syntax inside an argument works. Only operators between
    // arguments do not.
    let has_shell = command_in_one_word::shell(arguments) || program.value.ends_with("sh");
    arguments.iter().find_map(|argument| {
        let sign = match argument.value.as_str() {
            word if OPERATORS.contains(&word) => word,
            _ if has_shell => return None,
            word if contains_or_exit(word) => "||",
            word if word.contains("$(") => "$(…)",
            word if is_redirection(word) => word,
            _ => return None,
        };
        Some((argument, sign))
    })
}

/// Returns whether a word is `||`, `&&` or `|`, or contains `|| exit`.
pub(super) fn is_operator(word: &str) -> bool {
    OPERATORS.contains(&word) || contains_or_exit(word)
}

fn contains_or_exit(word: &str) -> bool {
    word.split_once("||").is_some_and(|(_, rest)| rest.trim_start().starts_with("exit"))
}

/// Returns whether a word is a redirection, such as `>`, `2>&1` or `>/dev/null`, or a bash socket,
/// such as `/dev/tcp/localhost/80`.
fn is_redirection(word: &str) -> bool {
    let rest = word.trim_start_matches(|c: char| c.is_ascii_digit() || c == '&');
    let target = rest.trim_start_matches(['<', '>']);
    let is_target = target.is_empty() || target.trim_start().starts_with(['/', '&']);
    word.starts_with(SOCKETS) || (target.len() < rest.len() && is_target)
}

/// Returns a fix that replaces a flow list with a single string, if no word needs quotes.
pub(super) fn as_text(
    kind: &Text,
    program: &Text,
    arguments: &[Text],
    context: &RuleContext,
) -> Option<Fix> {
    let list = context.editable_entry_at(kind.span())?.up()?.written();
    let written = context.text(list);
    let words = || std::iter::once(program).chain(arguments).map(|it| it.value.as_str());
    let is_flow = written.starts_with('[') && !written.contains('#');
    // The words are the loaded ones, so the fix would replace `${TOKEN}` with its value.
    let has_variable = written.contains('$');
    let patch = (is_flow && !has_variable && words().all(needs_no_quotes))
        .then(|| Patch::raw(list, format!("\"{}\"", words().collect::<Vec<_>>().join(" "))));
    Patch::risky(patch, "write it as one string")
}

fn needs_no_quotes(word: &str) -> bool {
    let is_safe = |c: char| c.is_ascii_alphanumeric() || "-_./:=@%+,".contains(c);
    let is_plain = |it: &str| !it.is_empty() && it.chars().all(is_safe);
    let is_line = contains_or_exit(word) && word.replace("||", "").split_whitespace().all(is_plain);
    is_line || OPERATORS.contains(&word) || is_redirection(word) || is_plain(word)
}
