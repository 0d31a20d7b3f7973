//! Reports shell syntax in commands that no shell runs.

use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::field::known_start;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{is_official, resolved_image_text};
use crate::rules::framework::finding::{CostRole, Help};
use crate::rules::framework::rule::{FailureScope, RuleContext};
use crate::rules::shared::start::{image_entrypoint, lacks_shell};

const OPERATORS: &[&str] = &["&&", "||", "|", ">", ">>", "2>&1"];

/// Reports shell syntax in `entrypoint` or `command`, such as `&&` or a backslash at the end of a line. Docker
/// splits these values into words itself, and runs no shell. Each key gets at most one finding.
pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let entrypoint = service.entrypoint.as_deref().unwrap_or_default();
    for words in [&service.entrypoint, &service.command].into_iter().flatten() {
        if let Some(place) = words.iter().find_map(|it| line_end(it, context)) {
            context
                .draft()
                .with_failure_scope(FailureScope::Nothing)
                .report(
                    place,
                    "`\\\\` at the end of a line does not join lines, because no shell reads the \
                     command",
                )
                .note("Docker adds the space or line break after it to the next word.")
                .help("remove `\\\\` at the end of each line; Docker already joins the lines");
        } else if let Some(place) = words.iter().find_map(|it| lost_backslash(it, context)) {
            context
                .draft()
                .with_failure_scope(FailureScope::Nothing)
                .report(
                    place,
                    "Docker removes `\\\\`, so the shell reads each line as a separate command",
                )
                .help(
                    Help::from("write the whole script as one list item")
                        .or("put the command on one line"),
                );
        } else if let Some(word) = syntax_without_shell(entrypoint, words) {
            // `sign` is an operator such as `&&`, or stands for any command substitution. If the word also has an
            // unknown variable, the finding points at just the operator or the `$(`.
            let sign = if word.value.contains("$(") { "$(…)" } else { word.value.as_str() };
            let place = context.known_part(word.place, sign.trim_suffix("…)"));
            let message = format!(
                "Docker passes {} to the application, because no shell reads the command",
                backticked(sign)
            );
            context
                .draft()
                .with_failure_scope(FailureScope::Nothing)
                .report(place, message)
                .help(shell_help(service, sign));
        }
    }
}

/// Returns the help for shell syntax such as `&&` (the `sign`) in a command that no shell reads.
///
/// The simple repair is to wrap the command in `sh -c`. That fails if the entrypoint is the application itself, which
/// would get `sh -c` as arguments. The script must then replace the entrypoint, and start the application.
fn shell_help(service: &Service, sign: &str) -> Help {
    if lacks_shell(service) {
        return format!(
            "remove {}, and use the application's own options; the image has no shell",
            backticked(sign)
        )
        .into();
    }

    // Leave out `exec` for an operator such as `&&`, because the rest of the script would not run after it.
    let exec = if OPERATORS.contains(&sign) { "" } else { "exec " };
    let in_entrypoint = |entrypoint: &str| {
        Help::from(format!(
            "run the command with a shell: remove `command`, and set `entrypoint: [sh, -c, \"{exec}{entrypoint} COMMAND\"]`"
        ))
    };
    let in_place = Help::from("run the command with a shell: `[sh, -c, \"COMMAND\"]`");

    if service.command.is_none() {
        // The syntax is in `entrypoint`, which can start the shell itself.
        in_place
    } else if service.entrypoint.as_ref().is_some_and(|it| !it.is_empty()) {
        in_entrypoint("ENTRYPOINT")
    } else if let Some(entrypoint) = image_entrypoint(service) {
        in_entrypoint(&entrypoint)
    } else if lacks_program(service) {
        // A `command` that starts with an option or a word such as `serve` suggests that the image has an entrypoint.
        in_entrypoint("ENTRYPOINT")
            .provided("the image has `sh`")
            .with_cost(CostRole::Consequence, "`docker image inspect` shows the entrypoint")
    } else if resolved_image_text(service).is_some_and(is_official) {
        // The entrypoint of an official image runs any program that it gets.
        in_place
    } else {
        // We can't tell whether the image has an entrypoint, so offer both repairs.
        let with_entrypoint =
            in_entrypoint("ENTRYPOINT").provided("`docker image inspect` shows an entrypoint");
        in_place.provided("the image has no entrypoint").or(with_entrypoint)
    }
}

/// Whether the `command` has only arguments, before which the entrypoint puts the program. A shell cannot run those.
fn lacks_program(service: &Service) -> bool {
    const SUBCOMMANDS: [&str; 5] = ["agent", "run", "serve", "server", "start"];
    let first = service.command.iter().flatten().next();
    first.is_some_and(|it| it.starts_with('-') || SUBCOMMANDS.contains(&it.as_str()))
}

/// Returns the first word that only a shell understands, unless a shell may read the words.
fn syntax_without_shell<'a>(entrypoint: &[Text], words: &'a [Text]) -> Option<&'a Text> {
    let may_be_shell = entrypoint.iter().chain(words.first()).any(|it| known_start(it).is_some());
    if may_be_shell || shell(entrypoint) || shell(words) {
        return None;
    }
    words.iter().find(|it| is_syntax(&it.value))
}

/// Returns the location of a backslash that escapes whitespace, making it the start of the next
/// word.
fn line_end(word: &Text, context: &RuleContext) -> Option<ValueLocation> {
    // A quoted script can start with a line break of its own.
    let is_script = word.value.trim().contains('\n') || word.value.contains('\\');
    if !word.value.starts_with(char::is_whitespace) || is_script {
        return None;
    }

    let written = context.text(word.place.span);
    let ends = |at: usize| written[at + 1..].starts_with(char::is_whitespace);
    let (at, _) = written.match_indices('\\').find(|(at, _)| ends(*at))?;
    Some(ValueLocation { span: word.place.span.part(at, at + 1), ..word.place })
}

/// Returns the location of a line-continuation backslash inside double quotes, as in a `command: sh -c "…"` of several
/// lines. Docker removes it when it splits the command into words, so the shell runs each line of this `word` as a
/// separate command.
fn lost_backslash(word: &Text, context: &RuleContext) -> Option<ValueLocation> {
    if !word.value.contains('\n') {
        return None;
    }

    let written = context.text(word.place.span);
    let mut ends = written.match_indices("\\\n").map(|(at, _)| at);
    let at = ends.find(|at| {
        let line = written[..*at].rsplit(['\n', '"']).next().unwrap_or_default();
        // After these tokens, the shell continues on the next line without a backslash.
        let goes_on = ["&&", "||", "|", ";", "(", "{", "do", "then", "else"];
        let needs_no_backslash =
            goes_on.iter().any(|it| line.trim_end().ends_with(it)) || line.trim().is_empty();
        // In single quotes, the backslash survives. So check that the word has this line without it.
        !needs_no_backslash && word.value.contains(&format!("{}\n", line.trim_start()))
    })?;
    Some(ValueLocation { span: word.place.span.part(at, at + 1), ..word.place })
}

/// Returns whether a word is a shell operator or a command substitution.
fn is_syntax(word: &str) -> bool {
    OPERATORS.contains(&word) || word.starts_with("$(") || word.contains("=$(")
}

/// Returns whether the command may run a shell.
pub(crate) fn shell(words: &[Text]) -> bool {
    words.iter().map(|it| it.as_str()).any(|word| {
        let program = matches!(word, "cmd" | "eval" | "powershell" | "fish");
        program
            || word.ends_with("sh")
            || (word.starts_with('-') && !word.starts_with("--") && word.ends_with('c'))
    })
}
