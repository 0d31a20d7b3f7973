//! Detects a line in an env file that your deploy script will read incorrectly.
//!
//! ## Why
//!
//! When a shell sources an env file, it runs each line as a command. `OPTS=-Xms1g -Xmx2g` tries to
//! start a program named `-Xmx2g` and leaves `OPTS` unset. An unquoted URL that contains `&` is
//! lost too. The deployment then continues without the value, or stops if the script uses `set -e`.
//!
//! ## Example
//!
//! The script sources `production.env`, in which the value of `OPTS` contains a space.
//!
//! ```sh deploy.sh
//! set -a
//! . ./production.env
//! docker stack deploy -c stack.yml shop
//! ```
//!
//! ```yaml stack.yml
//! services:
//!   web:
//!     image: example/web:3.0
//!     environment: {OPTS: "${OPTS:--Xmx512m}"}
//! ```
//!
//! ```env production.env bad
//! OPTS=-Xms1g -Xmx2g
//! ```
//!
//! ## Fix
//!
//! If your script sources the file, put the value in single quotes:
//!
//! ```env production.env good
//! OPTS='-Xms1g -Xmx2g'
//! ```
//!
//! ## Details
//!
//! Quotes only help if the script sources the file. Other ways of loading it treat them
//! differently:
//!
//! - `export $(xargs < FILE)` splits a value at its spaces even if it is quoted, and doesn't expand
//!   variables. Source the file instead.
//! - With `$(cat FILE)`, Make's `include` or `$GITHUB_ENV`, the quotes become part of the value.
//!
//! ## Source
//!
//! Bash 5.2, GNU xargs and GNU Make, with `docker stack config` showing the values.

use std::collections::BTreeSet;

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::loader::{MisreadLine, Misreading};

use crate::behavior::message_format::backticked;
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::diagnostic::{Edit, Severity};
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};

pub(crate) const RULE: Rule = Rule {
    id: "env-line-misread",
    summary: "deploy misreads a line of an env file",
    group: Group::Variables,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    tags: &[RuleTag::LosesVariable],
    can_be_info: true,
    ..Rule::DEFAULT
};

const QUOTE: &str = "put the value in quotes";
const SOURCE: &str =
    "load the file with `set -a; . FILE; set +a`, and quote values that have spaces";

/// Reports the lines of an env file that the deploy script reads differently than they look, if that affects a
/// variable of the stack or can stop the script.
fn check(stack: &Stack, context: &mut RuleContext) {
    if stack.tool.misread_lines.is_empty() {
        return;
    }

    // Besides `${NAME}`, a bare `NAME` under `environment` also takes its value from the deploy.
    let variables = stack.services.iter().flat_map(|it| &it.environment);
    let passed =
        variables.filter(|it| it.from_shell || it.value.is_none()).map(|it| &it.name.value);
    let used: BTreeSet<&String> = stack.variables.iter().map(|it| &it.name).chain(passed).collect();

    for line in &stack.tool.misread_lines {
        // Some lines also spoil other variables of the file (`affects_others`). It isn't recorded which, so such a line
        // matters if the stack uses any variable.
        let may_affect_used = line.affects_others && !used.is_empty();
        let is_unused = !used.contains(&line.name) && !may_affect_used;
        // For `TITLE=Corner Market`, the shell runs `Market`, which stops a script with `set -e`. So such a line is
        // reported even if its variable is unused, but is then info, except in the change that adds it.
        let runs_command = matches!(
            line.cause,
            Misreading::Space
                | Misreading::SpaceAtEquals
                | Misreading::Operator(_)
                | Misreading::Syntax
        );
        if is_unused && !runs_command {
            continue;
        }

        let (message, help) = describe(line);
        let edits: Vec<_> = line
            .edits
            .iter()
            .map(|(span, text)| Edit { span: *span, replacement: text.clone() })
            .collect();
        let patch = (!edits.is_empty()).then(|| Patch { edits, changes: Vec::new() });
        context
            .draft()
            .with_subject(FindingSubject::named(&line.name))
            .mild_unless_added_if(is_unused)
            .report(line.span, message)
            .help(help)
            .fix(Patch::risky(patch, help));
    }
}

/// Returns the message and the help for a line of an env file that the deploy script reads differently than it looks.
/// For example, a shell that sources `TITLE=Corner Market` takes `Market` for a command.
///
/// Neither text has a part of the value, which may be a secret.
fn describe(line: &MisreadLine) -> (String, &'static str) {
    let name = backticked(&line.name);
    match line.cause {
        Misreading::Space => {
            (format!("the shell does not read the value of {name} past its first space"), QUOTE)
        }
        Misreading::SpaceAtEquals => (
            format!("the shell does not set {name}, because a space is next to the `=`"),
            "remove the spaces around the `=`",
        ),
        Misreading::Operator(sign) => {
            (format!("the shell treats the `{sign}` in the value of {name} as an operator"), QUOTE)
        }
        Misreading::Syntax => (
            format!("the shell cannot parse the value of {name}, and loses the lines after it too"),
            QUOTE,
        ),
        Misreading::Dollar => (
            format!("the shell treats a `$` in the value of {name} as a variable"),
            "put the value in single quotes",
        ),
        Misreading::QuotesRemoved => (
            format!("the shell removes the quotes inside the value of {name}"),
            "put the value in single quotes",
        ),
        Misreading::ByteOrderMark => (
            format!("the shell does not set {name}, because a byte order mark precedes it"),
            "save the file as UTF-8 without that mark",
        ),
        Misreading::Split => {
            (format!("the deploy cuts the value of {name} at its first space"), SOURCE)
        }
        Misreading::QuotesKept => (
            format!("the deploy keeps the quotes as part of the value of {name}"),
            "remove the quotes",
        ),
        Misreading::NotExpanded => {
            (format!("the deploy does not replace the variable in the value of {name}"), SOURCE)
        }
    }
}
