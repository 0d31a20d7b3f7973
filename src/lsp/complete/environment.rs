//! Completes the values of environment variables with secret paths and reachable services.

use rustc_hash::FxHashSet;
use std::cell::LazyCell;
use std::collections::BTreeSet;
use swarm_plan_core::image;
use swarm_plan_core::yaml::{Node, Value};

use gen_lsp_types::CompletionItemKind;
use swarm_plan_lint::rules::framework::edit::{Patch, YamlCursor, YamlFragment};

use crate::lsp::complete::CompletionInputs;
use crate::lsp::complete::elsewhere::CompletedFile;
use crate::lsp::complete::item::CompletionCandidate;
use crate::lsp::cursor::ExpectedElement;
use crate::lsp::trees;

/// Completes the value of a service's environment variable, in `NAME: VALUE` or `NAME=VALUE`. The name decides what is
/// offered: the paths of secrets for `DB_PASSWORD_FILE`, or other services for `DB_HOST`.
pub(super) fn of(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    if !context.is_at("services.*.environment.*") {
        return Vec::new();
    }

    let typed = context.typed();
    let (name_prefix, name, value) = if context.place.slot == ExpectedElement::Value {
        ("", context.place.path.last().map_or("", String::as_str), typed)
    } else {
        let Some((name, value)) = typed.split_once('=') else { return Vec::new() };
        (&typed[..=name.len()], name, value)
    };

    // Many images read a secret from the file in `NAME_FILE`. Those of `linuxserver` use `FILE__NAME`.
    let upper = name.to_ascii_uppercase();
    let found = if upper.ends_with("_FILE") || upper.starts_with("FILE__") {
        secret_paths(context, &upper)
    } else {
        reachable_hosts(context, &upper, value)
    };

    // In a list, the completion replaces the whole item, so it has to repeat `NAME=`.
    let with_name_prefix = |item: CompletionCandidate| {
        let text = format!("{name_prefix}{}", item.label);
        CompletionCandidate { label: text.clone(), insert: text, ..item }
    };
    found.into_iter().map(with_name_prefix).collect()
}

/// Offers paths such as `/run/secrets/db_password` for a `variable` that names a file. The service's own secrets come
/// first, and then the other secrets of the stack, whose completion also adds them to the service.
///
/// A secret whose name is part of the variable's, as `db-password` is of `DB_PASSWORD_FILE`, moves to the top.
fn secret_paths(context: &CompletionInputs, variable: &str) -> Vec<CompletionCandidate> {
    let service = context.service();
    let listed = service.and_then(|it| it.get("secrets")).and_then(Node::as_list);
    let mut mounted = FxHashSet::default();
    let mut found = Vec::new();
    for secret in listed.unwrap_or_default() {
        let source = secret.as_text().or_else(|| secret.get("source")?.as_text());
        let Some(source) = source else { continue };
        mounted.insert(source.to_owned());

        let target = secret.get("target").and_then(Node::as_text).unwrap_or(source);
        let directory = if target.starts_with('/') { "" } else { "/run/secrets/" };
        let item = CompletionCandidate::word(&format!("{directory}{target}")).detail("secret");
        found.push((source.to_owned(), item));
    }

    let file = LazyCell::new(|| CompletedFile::of(context));
    let declared_secrets = trees::declared(context.trees, "secrets").into_iter();
    for name in declared_secrets.filter(|it| !mounted.contains(it)) {
        // The extra edit that lists the secret under the service's `secrets`, if that is possible.
        let add_to_service = |top: &YamlCursor| {
            let service = top.child("services")?.child(context.place.path.get(1)?)?;
            list_secret(&service, &name)
        };
        let also = file.as_ref().and_then(|it| it.edits(add_to_service));
        let item = CompletionCandidate::word(&format!("/run/secrets/{name}"));
        let description =
            if also.is_some() { "secret; also adds it to the service" } else { "secret" };
        found.push((
            name,
            CompletionCandidate { also: also.unwrap_or_default(), ..item.detail(description) },
        ));
    }

    let variable = variable.to_ascii_lowercase();
    let is_in_variable_name =
        |name: &str| variable.contains(&name.to_ascii_lowercase().replace('-', "_"));
    found.sort_by_key(|(name, _)| !is_in_variable_name(name));
    found.into_iter().map(|(_, item)| item.of_kind(CompletionItemKind::File)).collect()
}

/// Adds a secret to the list of a service.
fn list_secret(service: &YamlCursor, name: &str) -> Option<Patch> {
    match service.child("secrets") {
        Some(all) if all.node().as_list().is_some() => all.append(YamlFragment::text(name)),
        Some(_) => None,
        None => service.insert(&["secrets"], YamlFragment::List(vec![YamlFragment::text(name)])),
    }
}

/// Words in a variable name that indicate a host name. Those in `ADDRESSES` indicate a host and
/// port.
const HOSTS: [&str; 4] = ["HOST", "HOSTS", "HOSTNAME", "SERVER"];
const ADDRESSES: [&str; 10] = [
    "ADDR",
    "ADDRESS",
    "BACKEND",
    "BROKER",
    "BROKERS",
    "ENDPOINT",
    "ENDPOINTS",
    "NODES",
    "SERVERS",
    "UPSTREAM",
];
const URLS: [&str; 4] = ["URL", "URI", "DSN", "CONNECTION"];

/// The URL scheme of each protocol.
const SCHEMES: &[(&str, &str)] = &[
    ("PostgreSQL", "postgres"),
    ("MySQL", "mysql"),
    ("MongoDB", "mongodb"),
    ("Redis", "redis"),
    ("AMQP", "amqp"),
];

fn scheme_of(protocol: &str) -> Option<&'static str> {
    SCHEMES.iter().find(|(name, _)| *name == protocol).map(|(_, scheme)| *scheme)
}

/// Offers the services that share a network with this one, if the variable's name suggests an
/// address.
///
/// The name also decides the form: `DB_HOST` gets only the service's name, while `DB_URL` also gets the port of a
/// well-known image, and its scheme if nothing is typed yet. `variable` is in upper case.
fn reachable_hosts(
    context: &CompletionInputs,
    variable: &str,
    value: &str,
) -> Vec<CompletionCandidate> {
    let name_has = |words: &[&str]| variable.split(['_', '.']).any(|it| words.contains(&it));
    let is_url = name_has(&URLS) || value.contains("//");
    let wants_port = is_url || name_has(&ADDRESSES);
    if !wants_port && !name_has(&HOSTS) {
        return Vec::new();
    }

    // Keep everything before the host, such as the scheme and the credentials.
    // After a comma, that includes the earlier hosts of a list.
    let host_start = value.rfind(['@', '/', ',']).map_or(0, |it| it + 1);
    let caller = context.place.path.get(1);
    let caller_networks = context.service().map_or_default(networks);
    let services = context.trees.iter().filter_map(|it| it.document.root.get("services")?.as_map());

    let mut found: Vec<CompletionCandidate> = Vec::new();
    for service in services.flat_map(|it| &it.entries) {
        if Some(&service.key.text) == caller
            || networks(&service.node).is_disjoint(&caller_networks)
        {
            continue;
        }

        let image = service.node.get("image").and_then(Node::as_text).unwrap_or_default();
        let product = image::recognize_image(image).map(|it| it.product);
        let scheme = match product.and_then(|it| scheme_of(it.speaks)) {
            Some(scheme) if is_url && value.is_empty() => format!("{scheme}://"),
            _ => String::new(),
        };
        let port = match product.and_then(|it| it.ports.first()) {
            Some(port) if wants_port => format!(":{port}"),
            _ => String::new(),
        };
        let text = format!("{}{scheme}{}{port}", &value[..host_start], service.key.text);

        // Several files of the stack can define the same service.
        if found.iter().all(|item| item.label != text) {
            let item = CompletionCandidate::word(&text).of_kind(CompletionItemKind::Reference);
            found.push(item.detail(format!("service, {image}").trim_end_matches(", ")));
        }
    }
    found
}

/// Returns the networks of a service, by their keys in the stack file.
fn networks(service: &Node) -> BTreeSet<String> {
    match service.get("networks").map(|it| &it.value) {
        Some(Value::List(items)) => {
            items.iter().filter_map(Node::as_text).map(str::to_owned).collect()
        }
        Some(Value::Map(map)) => map.entries.iter().map(|it| it.key.text.clone()).collect(),
        _ => ["default".to_owned()].into(),
    }
}
