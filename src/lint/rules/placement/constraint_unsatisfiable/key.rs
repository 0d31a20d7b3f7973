//! A placement constraint uses a key that Swarm does not know.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::known_start;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::constraint::{self, KEYS, Key};

use crate::behavior::constraints::{ParsedConstraint, RESERVE, is_resource, parsed_constraints};
use crate::behavior::message_format::{backticked, did_you_mean_help, spelling_fix_title};
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::engines::complete_tables_assumption;

/// Reports the constraints whose key Swarm doesn't know, such as `node.lables.zone`.
pub(super) fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for parsed in parsed_constraints(service) {
        if parsed.constraint.key == Key::Unknown {
            report(&parsed, stack, context);
        }
    }

    // A constraint with an unknown variable is not parsed, but a wrong key is wrong for any value, as in
    // `node.lables.zone == ${ZONE}`. If the text before the variable has the operator, parse it with `x` as the value.
    for text in service.constraints() {
        let Some(start) = known_start(text).filter(|it| it.contains('=')) else { continue };
        if let Ok(constraint) = constraint::read(&format!("{start}x"))
            && constraint.key == Key::Unknown
        {
            report(&ParsedConstraint { text, constraint: &constraint }, stack, context);
        }
    }
}

/// Reports the unknown key of a constraint, and suggests a valid one if it looks like a misspelling.
fn report(parsed: &ParsedConstraint, stack: &Stack, context: &mut RuleContext) {
    let key = &parsed.constraint.key_part;
    let meant = intended_key(&key.text);
    let patch = meant.as_ref().and_then(|meant| Patch::part(parsed.text.place, &key.range, meant));

    let place = context.known_part(parsed.part(key), &key.text);
    let finding = context
        .draft()
        // A Docker that is newer than all known releases may have added the key, unless it looks like a typo.
        .assuming(complete_tables_assumption(&key.text, meant.as_deref(), stack))
        .report(place, format!("Swarm does not know {}", backticked(&key.text)));
    finding.note("Swarm accepts the constraint, but no node ever matches it.");
    finding.fix(Patch::risky(patch, spelling_fix_title(meant.as_deref())));
    match meant {
        Some(meant) => finding.help(did_you_mean_help(&meant)),
        // A key such as `node.memory` asks for a resource, which needs a reservation instead.
        None if is_resource(&key.text) => finding.help(RESERVE),
        None => finding.help(
            "use `node.id`, `node.hostname`, `node.ip`, `node.role`, `node.platform.os`, \
                 `node.platform.arch`, `node.labels.NAME` or `engine.labels.NAME`",
        ),
    };
}

/// Returns the valid key of a placement constraint that the unknown `key` most likely stands for.
fn intended_key(key: &str) -> Option<String> {
    let lower = key.to_ascii_lowercase();
    let common_mistakes = [
        ("node.os", "node.platform.os"),
        ("node.arch", "node.platform.arch"),
        ("node.name", "node.hostname"),
        ("node.host", "node.hostname"),
        ("hostname", "node.hostname"),
        ("role", "node.role"),
        ("platform.os", "node.platform.os"),
        ("platform.arch", "node.platform.arch"),
    ];
    if let Some((_, meant)) = common_mistakes.iter().find(|(written, _)| *written == lower) {
        return Some((*meant).to_owned());
    }

    // `node.labels.` and `engine.labels.` are only prefixes, which `meant_label` corrects.
    let keys = KEYS.iter().copied().filter(|it| !it.ends_with('.'));
    meant_label(key).or_else(|| crate::rules::near(key, keys).map(str::to_owned))
}

/// Corrects a misspelled `node.labels.` or `engine.labels.` prefix, and keeps the label's name.
fn meant_label(key: &str) -> Option<String> {
    const MOST_TYPOS: usize = 2;
    let near =
        |word: &str, wanted: &str| strsim::osa_distance(&word.to_lowercase(), wanted) <= MOST_TYPOS;

    let (first, rest) = key.split_once('.')?;
    let (second, name) = rest.split_once('.')?;
    let owner = ["node", "engine"].into_iter().find(|it| near(first, it))?;
    (near(second, "labels") && !name.is_empty()).then(|| format!("{owner}.labels.{name}"))
}
