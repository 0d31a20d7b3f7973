//! Chooses the variable that a help offers in place of a secret. Different secrets never get the same one.

use rustc_hash::FxHashMap;
use swarm_plan_core::secret::LeakKind;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::Exposure;

use crate::rules::framework::rule::RuleContext;

/// Returns the name of the variable for one of the stack's exposed secrets.
pub(super) fn variable_for(exposure: &Exposure, stack: &Stack, context: &RuleContext) -> String {
    let names = stack.context.secret_variables.get_or_init(|| name_all(stack, context));
    names.get(&exposure.span).cloned().unwrap_or_else(|| natural_name(exposure, context))
}

fn name_all(stack: &Stack, context: &RuleContext) -> FxHashMap<Span, String> {
    // The variables that the stack already uses can have any value.
    let mut values: FxHashMap<String, Option<&str>> =
        stack.variables.iter().map(|it| (it.name.clone(), None)).collect();

    let mut names = FxHashMap::default();
    for (index, exposure) in stack.exposures.iter().enumerate() {
        let natural = natural_name(exposure, context);
        let of_service =
            exposure.service.as_ref().map(|it| as_variable(&format!("{it}_{natural}")));
        let numbered = format!("{natural}_{}", index + 1);

        let value = Some(context.text(exposure.span));
        let mut candidates = [Some(natural), of_service].into_iter().flatten();
        let free = candidates.find(|it| *values.entry(it.clone()).or_insert(value) == value);
        names.entry(exposure.span).or_insert(free.unwrap_or(numbered));
    }
    names
}

/// Returns `S3_KEY` for the value of `S3_KEY`, and `DB_URL_PASSWORD` for the password in `DB_URL`.
fn natural_name(exposure: &Exposure, context: &RuleContext) -> String {
    let leak = &exposure.leak;
    let suffix = match (leak.kind, &leak.name) {
        (LeakKind::Named | LeakKind::Token { .. }, Some(name)) => return as_variable(name),
        (LeakKind::UrlPassword | LeakKind::ConnectionString, _) => "PASSWORD",
        _ => "SECRET",
    };

    let before = context.whole_text(exposure.span).get(..exposure.span.start()).unwrap_or_default();
    let line = before.rsplit('\n').next().unwrap_or_default();
    let key = line.split_once([':', '=']).map(|(key, _)| key.trim_matches([' ', '-', '"', '\'']));
    let key =
        key.filter(|key| key.chars().all(|it| it.is_ascii_alphanumeric() || "_.-".contains(it)));
    as_variable(&format!("{}_{suffix}", key.unwrap_or_default()))
}

fn as_variable(name: &str) -> String {
    let name = name.trim_start_matches(|it: char| !it.is_ascii_alphabetic());
    name.to_ascii_uppercase().replace(|it: char| !it.is_ascii_alphanumeric(), "_")
}
