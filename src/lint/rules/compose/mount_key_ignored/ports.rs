//! Protocols and modes of ports that Swarm does not know.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::{backticked, backticked_sorted_list, spelling_fix_title};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;
use crate::rules::near;

const PROTOCOLS: &[&str] = &["tcp", "udp", "sctp"];

const MODES: &[&str] = &["ingress", "host"];

pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for port in service.ports.iter().filter(|it| !it.short) {
        check_word(port.protocol.as_ref(), PROTOCOLS, "for TCP", context);
        check_word(port.mode.as_ref(), MODES, "on every node", context);
    }
}

/// Reports the `protocol` or `mode` of a port if it is none of the `known` words, as in `protocol: upd`.
///
/// Swarm then uses the default, which `becomes` describes for the message, such as "for TCP".
fn check_word(word: Option<&Text>, known: &[&str], becomes: &str, context: &mut RuleContext) {
    let FieldValue::Known(word) = FieldValue::of(word) else { return };
    let lower = word.value.to_lowercase();
    if lower.is_empty() || known.contains(&lower.as_str()) {
        return;
    }

    let meant = near(&lower, known.iter().copied());
    let patch = meant.and_then(|meant| context.editable_entry_at(word.span())?.replace(meant));
    let message = format!(
        "Swarm publishes the port {becomes}, because it does not know {}",
        backticked(&word.value)
    );
    context
        .draft()
        .of_typo_if(patch.is_some())
        .report(word, message)
        .help(format!("use one of {}", backticked_sorted_list(known.iter().copied())))
        .fix(Patch::risky(patch, spelling_fix_title(meant)))
        .at_least(Severity::Error);
}
