//! Detects a `$` that is meant for the container, but that Docker will substitute when you deploy.
//!
//! ## Why
//!
//! Docker replaces every `$NAME` in a stack file with a variable from the shell where you deploy,
//! not from the container's environment. This also corrupts passwords and hashes that contain a
//! dollar sign, such as `$apr1$…`. For example, the password `k7$Vq9tLm2Xw4` becomes `k7`.
//!
//! ## Example
//!
//! `DB_NAME` is only set in the container, so Docker replaces it with an empty string:
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: nginx:1.27
//!     environment: {DB_NAME: shop}
//!     command: sh -c "serve --db $DB_NAME"
//! ```
//!
//! ## Fix
//!
//! Write `$$`, which Docker passes to the container as a single `$`:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: nginx:1.27
//!     environment: {DB_NAME: shop}
//!     command: sh -c "serve --db $$DB_NAME"
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/template/template.go`: `$$` becomes one dollar sign. Reported in
//! moby/moby#30629.

use rustc_hash::FxHashSet;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::{Stack, StackProblemDetails, VariableUse};
use swarm_plan_core::value::interpolation::substitute;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::dollars::is_read_by_shell;
use crate::rules::shared::dollars::{PasswordHash, doubled, is_meant_for_container};

pub(crate) const RULE: Rule = Rule {
    id: "unescaped-dollar",
    summary: "Docker replaces a variable that the container needs",
    group: Group::Variables,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

/// Reports a `$` that Docker reads as a variable, although it is part of a password or is meant for the container.
///
/// The first loop goes through the secrets in plain text (`exposures`), and finds a password such as `k7$Vq9tLm2Xw4`,
/// whose `$Vq9tLm2Xw4` is a *stray* variable. The second goes through the unset variables. It finds those inside a
/// password hash, and those that a command expects from the container, as in `sh -c "serve --db $DB_NAME"`.
fn check(stack: &Stack, context: &mut RuleContext) {
    // A hash such as `$apr1$salt$digest` looks like several variables, and both loops can find it. So each finding
    // about a hash covers all of it, and is reported once.
    let mut reported = FxHashSet::default();
    for exposure in &stack.exposures {
        let stray = exposure.stray_variables(context.whole_text(exposure.span));
        let Some(first) = stray.first() else { continue };
        let hash = PasswordHash::around(*first, context);
        let span = hash.as_ref().map_or(exposure.span, |it| it.span);
        if reported.insert(span) {
            report_secret(span, hash, stack, context);
        }
    }

    for variable in &stack.variables {
        if !is_meant_for_container(variable, stack, context) {
            continue;
        }
        if let Some(hash) = PasswordHash::around(variable.span, context) {
            if reported.insert(hash.span) {
                report_secret(hash.span, Some(hash), stack, context);
            }
        } else {
            report_variable(variable, stack, context);
        }
    }
}

/// Reports an unset variable that is meant for the container, as in `sh -c "serve --db $DB_NAME"`. Docker replaces it
/// with an empty string during the deploy.
fn report_variable(variable: &VariableUse, stack: &Stack, context: &mut RuleContext) {
    let dollar = variable.span.part(0, 1);
    let doubled = backticked(&format!("$${}", variable.name));
    // Doubling the `$` only helps if a shell in the container expands the variable. Otherwise the program would get the
    // text `${NAME}`, even as its password.
    let (help, patch) = if is_read_by_shell(variable, stack, context) {
        // If escapes hide the position of the variable, its span is the whole string, and might not start with `$`.
        let patch = (context.text(dollar) == "$").then(|| Patch::raw(dollar, "$$"));
        (Help::from(format!("double the dollar sign: {doubled}")), patch)
    } else {
        let with_shell =
            format!("run the command with `sh -c`, and double the dollar sign: {doubled}");
        let help = Help::from(format!(
            "set {} for the deploy, because no shell runs this command",
            backticked(&variable.name)
        ));
        (help.or(Help::from(with_shell).provided("the image has a shell")), None)
    };
    let message = format!(
        "Docker replaces {} before the container can read it",
        backticked(&format!("${}", variable.name))
    );
    context
        .report(variable.span, message)
        .note("The variable is not set for the deploy, so Docker will use an empty string.")
        .help(help)
        .fix(Patch::risky(patch, "double the dollar sign"));
}

/// Reports a password or a `hash` whose dollar signs Docker reads as variables, such as `$apr1$salt$digest`. The
/// finding shows no part of it, and only says how many characters are left.
fn report_secret(span: Span, hash: Option<PasswordHash>, stack: &Stack, context: &mut RuleContext) {
    // `invalid-interpolation` reports those that Docker refuses.
    if refused(stack, span) {
        return;
    }

    let written = context.text(span);
    let length = written.replace("$$", "$").chars().count();
    // Interpolate the text as Docker would if none of these variables is set.
    let note = match substitute(written, &|_| None).result {
        Ok(rest) => format!(
            "Docker replaces them with empty strings, so the service gets {} of the {length} characters.",
            rest.chars().count()
        ),
        Err(_) => {
            "Docker takes `?` to mean that a variable is required, and rejects the file.".to_owned()
        }
    };

    let message = match hash {
        Some(_) => "Docker reads parts of a password hash as variables",
        None => "Docker reads parts of a password as variables, and deploys it without them",
    };
    let help = hash.map_or_else(|| "write `$$` for each dollar sign; a database that was set up with the shorter password still expects that".to_owned(), |it| it.help());
    let patch = doubled(span, context);

    context
        .report(span, message)
        .note(note)
        .help(help)
        .fix(Patch::risky(patch, "double the dollar signs"));
}

/// Returns whether Docker refuses an expression that starts within the span.
fn refused(stack: &Stack, text: Span) -> bool {
    let inside = |span: Span| {
        span.source == text.source && text.start() <= span.start() && span.start() < text.end()
    };
    let mut all = stack.problems.iter();
    all.any(|it| matches!(it.fact, StackProblemDetails::Interpolation { .. }) && inside(it.span))
}
