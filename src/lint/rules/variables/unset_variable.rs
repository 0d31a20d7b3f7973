//! Detects a variable that isn't set and has no default.
//!
//! ## Why
//!
//! Docker silently replaces an unset variable with an empty string. If that leaves an invalid
//! image, port or number, Docker rejects the file. Setting the variable in `.env` isn't enough,
//! because `docker stack deploy` doesn't read that file.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: "nginx:${TAG}"
//! ```
//!
//! ## Fix
//!
//! Export the variable before you deploy. If the value isn't a secret, you can give it a default
//! instead:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: "nginx:${TAG:-1.27}"
//! ```
//!
//! If the variable is set when you deploy, for example in CI, pass its value to swarm-plan with
//! `--env-file FILE`, or declare it in `swarm-plan.toml`:
//!
//! ```toml
//! given = ["TAG"]
//! ```
//!
//! ## Details
//!
//! By default, swarm-plan assumes that your deploy script or CI job might export any variable. It
//! then only reports likely typos, where the name is close to that of a variable which is set. To
//! report every unset variable, pass `--strict`. If only hosted jobs deploy the stack,
//! [`variable-not-passed`](variable-not-passed.md) reports the variables that they don't set.
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/template/template.go`.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::secret::is_secret_name;
use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::source::{Span, ValueLocation};
use swarm_plan_core::stack::loader::VariableLoss;
use swarm_plan_core::stack::{Stack, StackProblemDetails, VariableUse};

use crate::behavior::message_format::{
    backticked, did_you_mean_help, is_misspelling, spelling_fix_title,
};
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::diagnostic::{ALSO_HERE, Severity};
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{
    Check, Group, Grouping, Rule, RuleContext, RuleImpact, RuleTag, Surroundings,
};
use crate::rules::shared::dollars::is_meant_for_container;

pub(crate) const RULE: Rule = Rule {
    id: "unset-variable",
    summary: "variable has no value and no default",
    group: Group::Variables,
    severity: Severity::Error,
    impact: RuleImpact::StopsDeploy,
    check: Check::Stack(check),
    grouping: Grouping::OneCause,
    tags: &[RuleTag::SuggestsSpelling],
    ..Rule::DEFAULT
};

/// The note for variables that are set outside the repository.
const GIVEN: &str = "If the deploy sets it, add it to `given` in swarm-plan.toml.";

fn check(stack: &Stack, context: &mut RuleContext) {
    let mut uses = unset_uses(stack, context);
    if stack.unknown.variables {
        // Another rule reports what a hosted job never sets, and names the similar variable.
        let lost = stack.tool.lost_variables.iter();
        for lost in lost.filter(|it| matches!(it.cause, VariableLoss::NeverSet { .. })) {
            uses.remove(lost.name.as_str());
        }
        return report_misspelled(&uses, stack, context);
    }

    for (name, uses) in uses {
        report(name, &uses, stack, context);
    }
}

/// Returns the uses of each variable that Docker replaces with an empty string.
fn unset_uses<'a>(
    stack: &'a Stack,
    context: &RuleContext,
) -> BTreeMap<&'a str, Vec<&'a VariableUse>> {
    let casts: Vec<Span> = stack
        .problems
        .iter()
        .filter(|it| matches!(it.fact, StackProblemDetails::Cast { .. }))
        .map(|it| it.span)
        .collect();

    let mut uses: BTreeMap<&str, Vec<&VariableUse>> = BTreeMap::new();
    for variable in
        stack.variables.iter().filter(|it| !it.is_set && !it.has_default && !it.is_required)
    {
        // Other rules report variables in typed fields and dollar signs that should be doubled.
        if casts.contains(&variable.place.span) || is_meant_for_container(variable, stack, context)
        {
            continue;
        }
        uses.entry(&variable.name).or_default().push(variable);
    }

    // The rule's `allow` option lists variables that may stay unset.
    uses.retain(|name, _| !context.allows(name));
    uses
}

/// Reports a variable such as `${TAG}` that isn't set and has no default, once for all its `uses`.
///
/// Docker replaces it with an empty string. That is an error if Docker then rejects the value, and otherwise a warning.
/// The help suggests a similar variable that is set, if there is one.
fn report(name: &str, uses: &[&VariableUse], stack: &Stack, context: &mut RuleContext) {
    // Point at a use that makes Docker refuse the stack, or else at the first use.
    let refused = uses.iter().find_map(|used| Some((*used, refusal(stack, used)?)));
    let (refused_use, docker_error) = refused.unzip();
    let shown_use = refused_use.unwrap_or(uses[0]);
    let place = ValueLocation { span: shown_use.span, ..shown_use.place };

    let meant = similar_set_variable(name, stack, context.surroundings);
    let patch = meant.and_then(|it| context.corrected(shown_use.place.span, name, it));
    let is_secret = uses.iter().any(|it| may_be_secret(it, context));
    let help = meant.map_or_else(|| how_to_set(name, is_secret).into(), did_you_mean_help);

    let finding = context
        .draft()
        .with_subject(FindingSubject::named(name))
        .of_typo_if(meant.is_some())
        .downgrade_if(docker_error.is_none(), Severity::Warning)
        .report(place, format!("variable {} is not set and has no default", backticked(name)));
    finding.note(match docker_error {
        Some(_) => "Docker will use an empty string instead, and then reject the result.",
        None => "Docker will use an empty string instead, without printing an error.",
    });
    finding.note(GIVEN).help(help).fix(Patch::risky(patch, spelling_fix_title(meant)));

    // A use in an anchor that several services share is listed once.
    let others: BTreeSet<Span> = uses.iter().map(|it| it.span).collect();
    for other in others.into_iter().filter(|it| *it != shown_use.span) {
        finding.related(other, ALSO_HERE);
    }
    if let Some(error) = docker_error {
        context.quote_docker(error.in_one_line().shortened());
    }
}

/// Says how to give a variable a value. A secret must not get a default.
fn how_to_set(name: &str, is_secret: bool) -> String {
    let set = format!("export {name}=VALUE");
    let default = format!("${{{name}:-VALUE}}");
    let or_default =
        if is_secret { String::new() } else { format!(", or write {}", backticked(&default)) };
    format!("run {} before the deploy{or_default}", backticked(&set))
}

/// Whether the value of a variable may be a secret, so that no help should suggest writing a default into the file.
pub(super) fn may_be_secret(variable: &VariableUse, context: &RuleContext) -> bool {
    let before = context.whole_text(variable.span).get(..variable.span.start()).unwrap_or_default();
    let mut words_backwards =
        before.rsplit(|it: char| !it.is_alphanumeric() && it != '_').filter(|it| !it.is_empty());
    let after = context.whole_text(variable.span).get(variable.span.end()..).unwrap_or_default();

    // Any argument of a command may be one, because options such as `-p` and `-a` do not say what they take.
    let is_argument =
        variable.path.iter().any(|it| ["command", "entrypoint", "test"].contains(&it.as_str()));
    is_argument
        || is_secret_name(&variable.name)
        // The word before it or its key can name a secret, as in `DB_PASSWORD=${VALUE}`.
        || words_backwards.next().is_some_and(is_secret_name)
        || variable.path.last().is_some_and(|it| is_secret_name(it))
        // It may be a token, or the password in a URL such as `postgres://shop:${VALUE}@db`.
        || before.ends_with("Bearer ")
        || after.starts_with('@')
}

/// Reports the first unset variable whose name nearly matches one that is set, such as `${DB_PASWORD}` next to
/// `DB_PASSWORD`.
///
/// This is used if the deploy may export variables that we don't know, so that a missing value alone proves nothing.
/// `uses` has the uses of each unset variable by its name.
fn report_misspelled(
    uses: &BTreeMap<&str, Vec<&VariableUse>>,
    stack: &Stack,
    context: &mut RuleContext,
) {
    let surroundings = context.surroundings;
    let mut misspelled = uses.iter().filter_map(|(name, uses)| {
        Some((*uses.first()?, similar_set_variable(name, stack, surroundings)?))
    });
    let Some((variable, meant)) = misspelled.next() else { return };

    let name = &variable.name;
    let message =
        format!("nothing sets variable {}, but {} is set", backticked(name), backticked(meant));
    context
        .draft()
        .with_subject(FindingSubject::named(name))
        .downgrade_to(Severity::Warning)
        .report(ValueLocation { span: variable.span, ..variable.place }, message)
        .note(GIVEN)
        .help(if stack.variables.iter().any(|it| it.name == meant) {
            did_you_mean_help(meant)
        } else {
            format!(
                "use the same name in both places; the stack does not use {}",
                backticked(meant)
            )
            .into()
        });
}

/// Returns a variable that has a value and whose name differs in one letter.
fn similar_set_variable<'a>(
    name: &str,
    stack: &'a Stack,
    surroundings: Surroundings<'a>,
) -> Option<&'a str> {
    let is_near = |it: &&str| name.len() > 4 && is_misspelling(it, name);
    let used = stack.variables.iter().filter(|it| it.is_set).map(|it| it.name.as_str());
    used.chain(surroundings.set_variables()).find(is_near)
}

/// Returns Docker's error if it refuses the value that uses the variable.
fn refusal(stack: &Stack, variable: &VariableUse) -> Option<Sentence> {
    let inside = |span: Span| {
        let outer = variable.place.span;
        span.source == outer.source && span.start() < outer.end() && outer.start() <= span.start()
    };
    stack.incomplete.iter().find(|it| it.refusal.is_some() && inside(it.span))?.answer()
}
