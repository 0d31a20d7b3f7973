//! Decides whether an error really depends on the default of a variable.
//!
//! `example/Web:${TAG:-latest}` is an invalid image for every tag, but `example/${APP:-Web}` is only
//! invalid with its default. To tell them apart, the stack is analyzed again with the variables unknown.
//! That analysis only reports what holds for every value.

use std::collections::BTreeSet;
use std::mem::discriminant;

use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::StackProblem;

use crate::analysis::stack_assumptions::StackAssumptions;
use crate::analysis::{
    DeployContext, JudgmentScope, PreparationDepth, PreparedDeploy, Request, judge, prepare,
};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Stated};

/// Returns the spans of the `refusals` that are in a value with a default, but that Docker would make whatever the
/// variable is set to.
///
/// For example, `image: example/Web:${TAG:-latest}` has an upper-case name with every tag. In contrast,
/// `example/${APP:-Web}` is valid if the deploy sets `APP=web`.
pub(super) fn unavoidable_refusals(
    refusals: &[&StackProblem],
    stack_assumptions: &StackAssumptions,
    sources: &Sources,
    context: &DeployContext,
) -> BTreeSet<Span> {
    let doubted: Vec<_> =
        refusals.iter().filter(|it| stack_assumptions.rests_on_default(it)).collect();
    let variables = stack_assumptions.variables_at(doubted.iter().map(|it| it.span));

    let context = DeployContext { depth: PreparationDepth::Specs, ..*context };
    with_unknown_variables(&variables, sources, &context, |prepared, _| {
        // A refusal is unavoidable if the same kind of fault is still found there while the variables are unknown.
        let remains = |own: &StackProblem| {
            let mut nearby = prepared.stack.problems.iter().filter(|it| overlap(it.span, own.span));
            nearby
                .any(|it| it.refusal.is_some() && discriminant(&it.fact) == discriminant(&own.fact))
        };
        doubted.iter().filter(|it| remains(it)).map(|it| it.span).collect()
    })
}

/// Removes the assumption about a default from the errors that hold for every value.
///
/// An error in a value with `${NAME:-default}` is normally lowered, because the deploy may set the variable. To see
/// whether the default is really the cause, the stack is judged again with those variables unknown. An error that is
/// still certain then keeps its severity.
pub(super) fn confirm_errors(
    findings: &mut [Finding<Stated>],
    stack_assumptions: &StackAssumptions,
    sources: &Sources,
    context: &DeployContext,
) {
    // A placeholder in an env file is like a default if a step of the deploy might fill it in.
    let is_default =
        |it: &Assumption| matches!(it, Assumption::Default { .. } | Assumption::NotFilledBy(_));
    let errors = findings.iter_mut().filter(|it| it.severity == Severity::Error);
    let doubted_errors: Vec<_> =
        errors.filter(|it| it.assumptions.iter().any(is_default)).collect();
    if doubted_errors.is_empty() {
        return;
    }

    let variables = stack_assumptions.variables_at(doubted_errors.iter().map(|it| it.span));
    let mut levels = context.request.levels.clone();
    levels.run_only(doubted_errors.iter().map(|it| it.rule).collect());
    let context =
        DeployContext { request: Request { levels: &levels, ..context.request }, ..*context };
    let findings_without_defaults =
        with_unknown_variables(&variables, sources, &context, |prepared, sources| {
            judge(prepared, sources, JudgmentScope::default()).report.findings
        });

    for finding in doubted_errors {
        let is_same = |it: &&Finding| it.rule == finding.rule && overlap(it.span, finding.span);
        let Some(confirmed) =
            findings_without_defaults.iter().filter(is_same).find(|it| it.stage.is_certain)
        else {
            continue;
        };
        finding.assumptions.retain(|it| !is_default(it));
        // Use the fix from the second analysis, because the first might replace the variable with its default.
        finding.fix.clone_from(&confirmed.fix);
    }
}

/// Prepares the deploy again with unknown values for `variables`, and passes it to `inspect`, which can then tell what
/// does not depend on their values. Returns an empty result if they are all unknown already.
pub(super) fn with_unknown_variables<T: Default>(
    variables: &BTreeSet<String>,
    sources: &Sources,
    context: &DeployContext,
    inspect: impl FnOnce(&PreparedDeploy, &Sources) -> T,
) -> T {
    let known = context.request.environment;
    // A variable is unknown if it is declared as given by the deploy, and has no value here.
    if variables.iter().all(|it| known.given().names.contains(it) && !known.contains_key(it)) {
        return T::default();
    }

    let environment = known.with_unknown_values(variables);
    let request = Request { environment: &environment, ..context.request };
    let mut sources = sources.clone();
    // A stack that is already `loaded` has the known values filled in, so it can't be reused.
    let prepared =
        prepare(&mut sources, DeployContext { request, loaded: None, history: None, ..*context });
    inspect(&prepared, &sources)
}

fn overlap(one: Span, other: Span) -> bool {
    one.source == other.source && one.start() < other.end() && other.start() < one.end()
}
