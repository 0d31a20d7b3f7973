//! Docker runs the test of a health check differently than the file suggests.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::{could_be_anything, known_start};
use swarm_plan_core::stack::model::{Healthcheck, Text};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;
use crate::rules::rollout::healthcheck_misread::shell;

/// The command that a node runs for a health check.
enum TestCommand<'a> {
    /// No command: the list has only `CMD` or `CMD-SHELL`.
    Nothing(&'a Text),
    /// A string that a shell runs.
    Line(&'a Text),
    /// A `CMD-SHELL` list. The shell runs the first item as a script, and the others are its
    /// arguments.
    Script { kind: &'a Text, script: &'a Text, arguments: &'a [Text] },
    /// A program with its arguments. No shell reads them.
    Program { kind: &'a Text, program: &'a Text, arguments: &'a [Text] },
}

impl<'a> TestCommand<'a> {
    fn of(check: &'a Healthcheck) -> Option<Self> {
        let (kind, words) = check.test.split_first()?;
        Some(match (kind.value.as_str(), words) {
            ("CMD" | "CMD-SHELL", []) => Self::Nothing(kind),
            ("CMD-SHELL", [line]) if check.test_is_shell => Self::Line(line),
            ("CMD-SHELL", [script, arguments @ ..]) => Self::Script { kind, script, arguments },
            ("CMD", [program, arguments @ ..]) => Self::Program { kind, program, arguments },
            _ => return None,
        })
    }
}

pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(check) = &service.healthcheck else { return };
    // An unknown word might be a shell, or a whole command line.
    if check.test.iter().any(could_be_anything) {
        return;
    }

    match TestCommand::of(check) {
        Some(TestCommand::Nothing(kind)) => report_no_command(kind, context),
        Some(TestCommand::Line(line)) => check_line(line, context),
        Some(TestCommand::Script { kind, script, arguments }) => {
            check_script(kind, script, arguments, context);
        }
        Some(TestCommand::Program { kind, program, arguments }) => {
            check_program(kind, program, arguments, context);
        }
        None => {}
    }
}

const NO_PROGRAM: &str = "add a command, or write `disable: true`";

fn report_no_command(kind: &Text, context: &mut RuleContext) {
    let message = if kind.value == "CMD" {
        "the first health check will crash the Docker daemon of the node"
    } else {
        "every health check will fail, because there is no command"
    };
    context.report(kind, message).help(NO_PROGRAM);
}

/// Reports a health check whose `test` is a string, but uses the syntax of the list form: `NONE`, a leading `CMD`, or a
/// whole list in quotes. Docker passes a string to the shell as it is, so the check fails.
fn check_line(test: &Text, context: &mut RuleContext) {
    let line = test.value.trim();
    let is_kind = |it: &str| matches!(it, "CMD" | "CMD-SHELL");

    if test.value == "NONE" {
        context
            .report(
                test,
                "every health check will fail, because the shell runs `NONE` as a command",
            )
            .help(NO_PROGRAM);
    } else if let Some((kind, rest)) = line.split_once(' ')
        && is_kind(kind)
    {
        let patch = context.literal_entry_at(test.span()).and_then(|it| it.replace(rest.trim()));
        context
            .report(
                context.known_part(test.place, kind),
                format!("the shell tries to run {} as a command", backticked(kind)),
            )
            .help(format!("remove {}; a string always runs in a shell", backticked(kind)))
            .fix(Patch::risky(patch, format!("remove {}", backticked(kind))));
    } else if let Some(list) = line.strip_circumfix('[', ']')
        && is_kind(list.split(',').next().unwrap_or_default().trim_matches(['"', '\'']))
    {
        // The value is a list in quotes, such as `'["CMD", "true"]'`. Dropping them is enough only if the source
        // has no escapes.
        let written = context.text(test.span());
        let between_quotes = written.get(1..written.len().saturating_sub(1));
        let patch = (between_quotes == Some(line)).then(|| Patch::raw(test.span(), line));
        context
            .report_known_part(
                test,
                "the quotes turn this list into a string, which the shell cannot run",
            )
            .help("remove the quotes around the list")
            .fix(Patch::risky(patch, "remove the quotes"));
    }
}

/// Reports `CMD-SHELL` followed by several items, of which the shell runs only the first.
fn check_script(kind: &Text, script: &Text, arguments: &[Text], context: &mut RuleContext) {
    // Assume that a first item with a space is a whole command line, and that the rest is just something like
    // `|| exit 1`. An item with an unknown variable (`known_start`) might be such a line.
    let may_be_line = script.value.contains(char::is_whitespace) || known_start(script).is_some();
    if arguments.is_empty() || may_be_line {
        return;
    }

    // Operators such as `||` need the shell, so the fix joins the items into one string. Plain words work with `CMD`.
    let fix = if arguments.iter().any(|it| shell::is_operator(&it.value)) {
        shell::as_text(kind, script, arguments, context)
    } else {
        let patch = context.editable_entry_at(kind.span()).and_then(|it| it.replace("CMD"));
        Patch::risky(patch, "replace `CMD-SHELL` with `CMD`")
    };

    let message = format!("the shell runs {} without its arguments", backticked(&script.value));
    // Other programs may do something useful without arguments.
    let may_work = !matches!(script.value.as_str(), "curl" | "wget");
    let finding = context.draft().assuming_if(may_work, Assumption::Likely).report(kind, message);
    finding
        .help(
            Help::from("replace `CMD-SHELL` with `CMD`")
                .or("write the whole command as one string"),
        )
        .fix(fix);
}

/// Reports shell syntax after `CMD`, which runs no shell.
///
/// That is either a whole command in one item, as in `[CMD, "curl -f localhost"]`, or an operator such as `||`
/// among the `arguments`. `kind` is the item `CMD`.
fn check_program(kind: &Text, program: &Text, arguments: &[Text], context: &mut RuleContext) {
    if program.value.trim().contains(' ') {
        // After `CMD-SHELL`, the shell only runs the first item, so the fix would lose any others.
        let patch = if arguments.is_empty() {
            context.editable_entry_at(kind.span()).and_then(|it| it.replace("CMD-SHELL"))
        } else {
            None
        };
        context
            .report_known_part(
                program,
                "every health check will fail, because Docker reads the whole command as an \
                 executable name",
            )
            .help(Help::from("replace `CMD` with `CMD-SHELL`").or("write one item for each word"))
            .fix(Patch::risky(patch, "replace `CMD` with `CMD-SHELL`"));
        return;
    }

    let Some((word, sign)) = shell::sign(program, arguments) else { return };
    // A program with an unknown variable in its name might be a shell.
    if known_start(program).is_some() {
        return;
    }
    let place = context.known_part(word.place, sign);
    // The fix writes a string, which runs in `/bin/sh`, and that may lack `/dev/tcp`.
    let needs_bash = arguments.iter().any(|it| it.value.contains(shell::SOCKETS));
    let fix = if needs_bash { None } else { shell::as_text(kind, program, arguments, context) };
    let program = backticked(&program.value);
    let sign = backticked(sign);
    let message =
        format!("{program} gets {sign} as an argument, because `CMD` does not use a shell");
    context
        .draft()
        .assuming(Assumption::Likely)
        .report(place, message)
        .help(if needs_bash {
            "write `[CMD, bash, -c, \"COMMAND\"]`; only bash supports `/dev/tcp`"
        } else {
            "write the whole command as one string"
        })
        .fix(fix);
}
