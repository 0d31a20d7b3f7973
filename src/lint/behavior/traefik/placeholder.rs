//! Finds the placeholders in Traefik's files that nothing replaces.

use swarm_plan_core::image::traefik::TraefikValueKind;

use crate::behavior::calls::config::traefik::tree::TraefikNode;
use crate::behavior::message_format::backticked;
use crate::behavior::traefik::fault::{FaultEffect, FaultTopic, TraefikFault};

/// Returns the first value of a node that has a placeholder for a variable, although nothing renders its file.
fn unreplaced(node: &TraefikNode) -> Option<&str> {
    // There, Traefik fills in the groups of a regular expression, or runs a template of its own.
    if !node.value_at.file()?.is_final || node.is("replacement") || node.is("defaultrule") {
        return None;
    }
    let starts_name = |rest: &str| {
        rest.starts_with(|character: char| character.is_ascii_alphabetic() || character == '_')
    };
    node.items().into_iter().find(|text| {
        text.split("${").skip(1).any(starts_name)
            || text.split("{{").skip(1).any(|it| it.trim_start().starts_with("env "))
    })
}

/// Returns the fault of a value with such a placeholder, which has this `effect`.
pub(super) fn check(node: &TraefikNode, effect: FaultEffect) -> Option<TraefikFault> {
    let form = if unreplaced(node)?.contains("${") { "${…}" } else { "{{ … }}" };
    let message = format!("Traefik does not replace `{form}` in {}", backticked(&node.name));
    let help = "write the value itself; only a dynamic configuration file can read a variable, with \
         `{{ env \"NAME\" }}`";
    Some(TraefikFault::new(FaultTopic::Value, effect, &node.value_at, message).help(help))
}

/// Returns the fault of a text in one of Traefik's files that has a placeholder which nothing replaces, such as
/// `${DOMAIN}`.
///
/// Traefik uses most such texts literally. If the key needs a form that the placeholder breaks, such as an address, the
/// fault has the effect `refusal`.
pub(super) fn check_text(node: &TraefikNode, refusal: FaultEffect) -> Option<TraefikFault> {
    let host = unreplaced(node)?.split_once("://").and_then(|(_, rest)| rest.split('/').next());
    let is_refused = match node.meaning() {
        Some(TraefikValueKind::Address | TraefikValueKind::Status) => true,
        // Traefik ignores `excludedIPs` if a `depth` is set.
        Some(TraefikValueKind::Range) => !node.is("excludedips"),
        // The `url` of a server can't be parsed with a brace in its host.
        Some(TraefikValueKind::Url) => node.is("url") && host.is_some_and(|it| it.contains('{')),
        _ => false,
    };
    check(
        node,
        if is_refused {
            refusal
        } else {
            FaultEffect::Other("Traefik uses the text as it is written.")
        },
    )
}
