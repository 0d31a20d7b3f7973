//! Completes the labels that Traefik reads, the options of its command, and their values.

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;

use gen_lsp_types::CompletionItemKind;
use swarm_plan_core::image;
use swarm_plan_core::image::program::Role;

use crate::lsp::complete::CompletionInputs;
use crate::lsp::complete::item::CompletionCandidate;
use crate::lsp::cursor::ExpectedElement;
use crate::lsp::server::Server;
use crate::lsp::traefik::{SettingChoice, TraefikSetting};

/// Labels that nearly every service behind Traefik has, with their usual values.
const USUAL: &[(&str, &str)] = &[
    ("enable", "true"),
    ("http.routers.*.rule", "Host(`${1:example.com}`)"),
    ("http.routers.*.entrypoints", "${1:websecure}"),
    ("http.routers.*.tls.certresolver", "${1:le}"),
    ("http.services.*.loadbalancer.server.port", "${1:80}"),
    ("swarm.network", "${1:traefik}"),
];

/// Labels as items of a list, options of the command.
pub(super) fn of(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    let is_option = context.is_at("services.*.command.*") || context.is_at("services.*.command");
    if is_option {
        return options(context);
    }
    let is_label =
        context.is_at("services.*.labels.*") || context.is_at("services.*.deploy.labels.*");
    if is_label && context.place.slot == ExpectedElement::Item {
        labels(context, "=")
    } else {
        Vec::new()
    }
}

/// Returns the completions at an offset in the value of a Traefik label or option, and the bytes that they replace.
pub(super) fn values(
    server: &Server,
    path: &Path,
    text: &str,
    offset: usize,
) -> Option<(Range<usize>, Vec<CompletionCandidate>)> {
    let setting = TraefikSetting::at(text, offset)?;

    let item = |SettingChoice { name, noun, values }| {
        let item = CompletionCandidate::word(&name)
            .of_kind(CompletionItemKind::Value)
            .detail(format!("Traefik {noun}"));
        // A matcher such as `Host` needs at least `values` arguments. They are added unless a `(` already follows.
        match values {
            0 => item,
            _ if text[setting.word.end..].starts_with('(') => item,
            1 => item.snippet(format!("{name}(`${{1:value}}`)")),
            _ => item.snippet(format!("{name}(`${{1:name}}`, `${{2:value}}`)")),
        }
    };

    Some((setting.word.clone(), setting.choices(server, path)?.into_iter().map(item).collect()))
}

/// Labels as keys of a mapping.
pub(super) fn keys(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    let is_label = context.is_at("services.*.labels") || context.is_at("services.*.deploy.labels");
    if is_label { labels(context, ": ") } else { Vec::new() }
}

/// Returns the common Traefik labels, and all others too once the user has started typing. `sign` separates a label
/// from its value: `=` in a list, and `: ` in a mapping.
fn labels(context: &CompletionInputs, sign: &str) -> Vec<CompletionCandidate> {
    let typed = context.typed();
    // The cursor is past the name, in the label's value.
    if typed.contains('=') {
        return Vec::new();
    }

    let label = |pattern: &str, value: &str| label_item(context, pattern, sign, value);
    let is_usual = |item: &CompletionCandidate| {
        USUAL.iter().any(|(pattern, _)| label(pattern, "").label == item.label)
    };

    // Suggest the network, entry point or resolver that existing labels use most, instead of an example.
    let used = context.used_in_services(&["deploy", "labels"]);
    let usual = |&(pattern, example): &(&str, &str)| match name_in_use(pattern, &used) {
        Some(name) => label(pattern, &format!("${{1:{name}}}")),
        None => label(pattern, example),
    };
    let mut found: Vec<CompletionCandidate> = USUAL.iter().map(usual).collect();
    if !typed.is_empty() {
        let others = image::traefik_labels().map(|pattern| label(&pattern, "$0"));
        found.extend(others.filter(|it| !is_usual(it)));
    }
    found
}

/// Returns the network, entry point or certificate resolver that the `used` labels name most often, if
/// `pattern` takes one.
fn name_in_use<'a>(pattern: &str, used: &'a [String]) -> Option<&'a str> {
    let ending = [".network", ".entrypoints", ".certresolver"]
        .into_iter()
        .find(|it| pattern.ends_with(it))?;
    let is_name = |text: &str| {
        !text.is_empty() && text.chars().all(|it| it.is_alphanumeric() || "._-".contains(it))
    };

    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for (key, value) in used.iter().filter_map(|it| it.split_once('=')) {
        if key.starts_with("traefik.") && key.to_lowercase().ends_with(ending) && is_name(value) {
            *counts.entry(value).or_default() += 1;
        }
    }
    counts.into_iter().max_by_key(|(_, count)| *count).map(|(name, _)| name)
}

/// Offers the label `traefik.PATTERN` with a value. `sign` is `=` in a list, and `: ` in a mapping.
fn label_item(
    context: &CompletionInputs,
    pattern: &str,
    sign: &str,
    value: &str,
) -> CompletionCandidate {
    let service = context.place.path.get(1).map_or("NAME", String::as_str);
    let name = named(&format!("traefik.{pattern}"), context.typed(), service);
    // Docker refuses a boolean in a mapping of labels.
    let value = if value == "true" && sign == ": " { "\"true\"" } else { value };
    let item = CompletionCandidate::word(&name).snippet(format!("{name}{sign}{value}"));

    let kind = if sign == "=" { CompletionItemKind::Value } else { CompletionItemKind::Property };
    let is_under_deploy = context.place.path.get(2).is_some_and(|it| it == "deploy");
    let detail =
        if is_under_deploy { "Traefik label" } else { "in a swarm, Traefik reads `deploy.labels`" };
    item.of_kind(kind).detail(detail)
}

/// Offers options such as `--entrypoints.web.address=` in the `command` of a service that runs Traefik.
fn options(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    let typed = context.typed();
    let is_traefik = |name: &str| {
        image::has_role(name, Role::Traefik)
            || image::image_repository_name(name).ends_with("/traefik")
    };
    let is_in_option_name =
        typed.is_empty() || (typed.starts_with('-') && !typed.contains(['=', ' ']));
    if !context.image().is_some_and(is_traefik) || !is_in_option_name {
        return Vec::new();
    }

    let all: Vec<String> = image::traefik_options().collect();
    let option = |pattern: &String| {
        let section = format!("{pattern}.");
        // Assume that an option with others below it turns that section on and needs no value, as `--ping` does.
        let sign = if all.iter().any(|it| it.starts_with(&section)) { "" } else { "=" };
        // A `*` in the pattern is a name that the user chooses. `le`, for Let's Encrypt, is usual for a resolver.
        let usual = if pattern.starts_with("entrypoints") { "web" } else { "le" };
        let name = named(&format!("--{pattern}"), typed, usual);
        let item = CompletionCandidate::word(&name).of_kind(CompletionItemKind::Value);
        item.inserting(format!("{name}{sign}")).detail("Traefik option")
    };
    all.iter().map(option).collect()
}

/// Fills in each `*` of a pattern: the name that is typed there, or the usual one.
fn named(pattern: &str, typed: &str, usual: &str) -> String {
    let written: Vec<&str> = typed.split('.').collect();
    let steps = pattern.split('.').enumerate().map(|(at, step)| match step {
        // The last one may still grow.
        "*" if at + 1 < written.len() => written[at],
        "*" => usual,
        step => step,
    });
    steps.collect::<Vec<_>>().join(".")
}

#[cfg(test)]
mod tests {
    use super::named;

    #[test]
    fn keeps_a_name_that_is_already_typed() {
        let pattern = "traefik.http.routers.*.rule";
        assert_eq!(named(pattern, "traefik.", "web"), "traefik.http.routers.web.rule");
        assert_eq!(
            named(pattern, "traefik.http.routers.api.r", "web"),
            "traefik.http.routers.api.rule"
        );
    }
}
