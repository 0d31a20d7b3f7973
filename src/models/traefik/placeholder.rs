//! Finds the placeholders in Traefik's files that nothing replaces.

use swarm_plan_core::image::traefik::Meaning;

use crate::models::calls::config::traefik::tree::Node;
use crate::models::traefik::fault::{Effect, Fault, Topic};
use crate::models::words::code;

/// Returns the first value of a node that has a placeholder for a variable, although nothing renders its file.
fn unreplaced(node: &Node) -> Option<&str> {
    // There, Traefik fills in the groups of a regular expression, or runs a template of its own.
    if !node.value_at.file()?.is_final || node.is("replacement") || node.is("defaultrule") {
        return None;
    }
    let starts_name = |it: &str| it.starts_with(|it: char| it.is_ascii_alphabetic() || it == '_');
    node.items().into_iter().find(|text| {
        text.split("${").skip(1).any(starts_name)
            || text.split("{{").skip(1).any(|it| it.trim_start().starts_with("env "))
    })
}

/// Returns the fault of a value with such a placeholder, which has this `effect`.
pub(super) fn check(node: &Node, effect: Effect) -> Option<Fault> {
    let form = if unreplaced(node)?.contains("${") { "${…}" } else { "{{ … }}" };
    let message = format!("Traefik does not replace `{form}` in {}", code(&node.name));
    let help = "write the value itself; only a dynamic configuration file can read a variable, with \
         `{{ env \"NAME\" }}`";
    Some(Fault::new(Topic::Value, effect, &node.value_at, message).help(help))
}

/// Like [`check`], for a key that takes any text. `refusal` is the effect if Traefik cannot use the text.
pub(super) fn check_text(node: &Node, refusal: Effect) -> Option<Fault> {
    let host = unreplaced(node)?.split_once("://").and_then(|(_, rest)| rest.split('/').next());
    let is_refused = match node.meaning() {
        Some(Meaning::Address | Meaning::Status) => true,
        Some(Meaning::Range) => !node.is("excludedips"),
        Some(Meaning::Url) => node.is("url") && host.is_some_and(|it| it.contains('{')),
        _ => false,
    };
    check(
        node,
        if is_refused { refusal } else { Effect::Other("Traefik uses the text as it is written.") },
    )
}
