//! Scripts of which a shell runs only the first word.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::execution::{ShellScript, shell_script};
use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::texts;

/// Reports a script that is split into several words, as in `command: [sh, -c, npm, start]`. The shell runs only the
/// first word after `-c`, and takes the others for `$0`, `$1` and so on.
pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(ShellScript { text: script, has_arguments: true, .. }) = shell_script(service) else {
        return;
    };
    // A script that has several words or uses `$` is probably complete, and the rest are its
    // arguments.
    let text = script.value.as_str();
    if text.contains(char::is_whitespace)
        || text.contains('$')
        || FieldValue::of(script).is_unknown()
    {
        return;
    }

    let message =
        format!("the shell runs only {}, without the rest of the command", backticked(text));
    context
        .report(texts::word(script, context), message)
        .help("write the whole script as one list item")
        .at_least(Severity::Error);
}
