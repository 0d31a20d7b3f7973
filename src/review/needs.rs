//! The sentence of `diff` and the hook about what a deploy needs only after a change.

use std::collections::BTreeSet;

use swarm_plan_core::plural::plural;
use swarm_plan_core::source::Sources;
use swarm_plan_lint::analysis::gaps::{GapKind, Gaps};

use crate::review::text::join_with_and;

/// The kinds of inputs that must exist before a deploy.
pub(crate) const KINDS: [GapKind; 4] = [
    GapKind::ExternalSecrets,
    GapKind::ExternalConfigs,
    GapKind::ExternalNetworks,
    GapKind::Variables,
];

/// Returns a sentence about what must exist before a deploy, such as "The deploy now needs the secret a and the network
/// b.", or `None` if there are no `needs`. They must have one of the [`KINDS`].
///
/// People work through this list before they deploy, so it is never shortened.
pub(crate) fn sentence(needs: &Gaps) -> Option<String> {
    let phrases = needs.iter().map(|(kind, names)| {
        let noun = match kind {
            GapKind::ExternalSecrets => "secret",
            GapKind::ExternalConfigs => "config",
            GapKind::ExternalNetworks => "network",
            _ => "variable",
        };
        let names: Vec<_> = names.iter().map(|it| &it.name).collect();
        format!("the {} {}", plural(names.len(), noun), join_with_and(&names))
    });

    let phrases: Vec<_> = phrases.collect();
    // If a phrase has an "and" of its own, as in "the secrets a and b", a comma separates it from the next one.
    let has_lists = phrases.len() > 1 && needs.iter().any(|(_, names)| names.len() > 1);
    let text = if has_lists { phrases.join(", and ") } else { join_with_and(&phrases) };
    (!phrases.is_empty()).then(|| format!("The deploy now needs {text}."))
}

/// Returns the variables that some files use without a default.
pub(crate) fn required_variables(sources: &Sources) -> BTreeSet<&str> {
    // Even an empty default, as in `${LEVEL:-}`, says that the variable is optional.
    let required = variable_uses(sources)
        .filter(|(_, rest)| !rest.trim_start_matches(':').starts_with(['-', '+']));
    required.map(|(name, _)| name).collect()
}

/// Returns the name after each `$` in some files, and what follows that name inside its braces.
fn variable_uses(sources: &Sources) -> impl Iterator<Item = (&str, &str)> {
    let uses = sources.all().flat_map(|(_, source)| source.text.split("$$"));
    let uses = uses.flat_map(|text| text.split('$').skip(1));
    uses.map(|text| {
        let inner = text.trim_start_matches('{');
        let end = inner.find(|it: char| !it.is_ascii_alphanumeric() && it != '_');
        let (name, rest) = inner.split_at(end.unwrap_or(inner.len()));
        (name, if text.starts_with('{') { rest } else { "" })
    })
}
