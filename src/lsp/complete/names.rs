//! Completes references to the stack's networks, secrets, configs, volumes, services and anchors.

use std::collections::BTreeSet;

use gen_lsp_types::CompletionItemKind;
use swarm_plan_core::image;
use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{Anchor, Node};

use crate::lsp::complete::CompletionInputs;
use crate::lsp::complete::item::CompletionCandidate;
use crate::lsp::{symbols, trees};
use crate::rules::framework::diagnostic::Edit;
use crate::rules::framework::edit::{Patch, YamlCursor, YamlFragment};

/// The paths that hold a reference, each with the top-level section that it refers to.
const USES: &[(&str, &str)] = &[
    ("services.*.networks.*", "networks"),
    ("services.*.secrets.*", "secrets"),
    ("services.*.secrets.*.source", "secrets"),
    ("services.*.configs.*", "configs"),
    ("services.*.configs.*.source", "configs"),
    ("services.*.volumes.*", "volumes"),
    ("services.*.volumes.*.source", "volumes"),
    ("services.*.credential_spec.config", "configs"),
    ("services.*.depends_on.*", "services"),
];

pub(super) fn of(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    let Some((pattern, section)) = USES.iter().find(|(pattern, _)| context.is_at(pattern)) else {
        return Vec::new();
    };

    let others = others(context, section);
    let is_mount = *pattern == "services.*.volumes.*";
    let word = |name: &str| {
        let path = if is_mount { data_of(context) } else { "" };
        let text = if is_mount { format!("{name}:{path}") } else { name.to_owned() };
        CompletionCandidate::word(&text).of_kind(CompletionItemKind::Reference)
    };

    let known = others.iter().map(|it| word(it).detail(describe(context, section, it)));
    let mut found: Vec<CompletionCandidate> = known.collect();
    for (name, what, value) in undeclared(context, section) {
        let also = declare(context, section, &name, value).unwrap_or_default();
        found.push(CompletionCandidate { also, ..word(&name).detail(what) });
    }
    found
}

/// Returns the directory in which the service's image stores its data, or an empty string.
fn data_of(context: &CompletionInputs) -> &'static str {
    let image = context.image().and_then(image::recognize_image);
    image.and_then(|it| it.data()).unwrap_or_default()
}

/// Returns names that a service could use although the top-level `section`, such as `networks`, does not declare them
/// yet. Each comes with a description, and with the YAML that the completion adds as its declaration.
///
/// These are the objects that exist in the swarm, which become `external`. If there are none and nothing is declared, a
/// conventional name gives the user a start.
fn undeclared(
    context: &CompletionInputs,
    section: &str,
) -> Vec<(String, &'static str, YamlFragment)> {
    let external = || {
        YamlFragment::Map(vec![("external".to_owned(), YamlFragment::Inline("true".to_owned()))])
    };
    let plain = || YamlFragment::Inline("{}".to_owned());

    let existing: Vec<&String> = match (section, context.cluster) {
        ("networks", Some(cluster)) => {
            let names = cluster.networks.iter().flatten().map(|it| &it.name.value);
            // A service cannot join the network of the routing mesh.
            names.filter(|it| *it != "ingress").collect()
        }
        ("secrets", Some(cluster)) => {
            cluster.secrets.iter().flatten().map(|it| &it.value).collect()
        }
        ("configs", Some(cluster)) => {
            cluster.configs.iter().flatten().map(|it| &it.value).collect()
        }
        _ => Vec::new(),
    };

    let declared = trees::declared(context.trees, section);
    let new = existing.into_iter().filter(|it| !declared.contains(it));
    let mut found: Vec<_> = new
        .map(|it| (it.clone(), "exists in the swarm; also declares it here", external()))
        .collect();
    if !declared.is_empty() || !found.is_empty() {
        return found;
    }

    match section {
        "networks" => found.push(("backend".to_owned(), "also declares it", plain())),
        "volumes" => found.push(("data".to_owned(), "also declares it", plain())),
        "secrets" => {
            // Name them after the first two passwords that the image can read from a file.
            let variables =
                context.image().map(image::file_variables).unwrap_or_default().into_iter();
            let words =
                variables.map(|(name, _)| name.to_lowercase()).filter(|it| it.contains("password"));
            let what = "also declares it; create it with `docker secret create`";
            found.extend(words.take(2).map(|it| (it, what, external())));
        }
        _ => {}
    }
    found
}

/// Returns the edits that declare `name`, or `None` if the file does not currently parse.
fn declare(
    context: &CompletionInputs,
    section: &str,
    name: &str,
    value: YamlFragment,
) -> Option<Vec<Edit>> {
    elsewhere(context, |top| top.insert(&[section, name], value))
}

/// Builds edits elsewhere in the file by calling `edit` on its root. Returns `None` if the file
/// does not currently parse.
pub(super) fn elsewhere(
    context: &CompletionInputs,
    edit: impl FnOnce(&YamlCursor) -> Option<Patch>,
) -> Option<Vec<Edit>> {
    let own = context.trees.iter().find(|it| it.path == context.document.path)?;
    let is_current = own.text == context.document.text && own.document.errors.is_empty();
    if !is_current {
        return None;
    }
    let patch = edit(&YamlCursor::top(SourceId::default(), &own.text, &own.document.root))?;

    // LSP does not allow additional edits to touch the main edit.
    let typed = &context.place.typed;
    let is_apart = |it: &Edit| it.span.start() > typed.end || it.span.end() < typed.start;
    patch.edits.iter().all(is_apart).then_some(patch.edits)
}

/// Offers names that are written as keys, such as a service's networks in the long syntax.
pub(super) fn keys(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    let section = if context.is_at("services.*.networks") {
        "networks"
    } else if context.is_at("services.*.depends_on") {
        "services"
    } else {
        return missing(context);
    };

    let item = |name: &String| {
        CompletionCandidate::word(name)
            .of_kind(CompletionItemKind::Property)
            .snippet(format!("{name}:$0"))
            .detail(describe(context, section, name))
    };
    others(context, section).iter().map(item).collect()
}

/// In a top-level section, offers the names that services use and nothing declares.
fn missing(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    let [section] = &context.place.path[..] else { return Vec::new() };
    let declared = trees::declared(context.trees, section);
    let used = context.trees.iter().flat_map(symbols::of);
    let used = used.filter(|it| it.kind.section() == Some(section) && !it.is_declaration);
    let names: BTreeSet<_> = used.map(|it| it.name).filter(|it| !declared.contains(it)).collect();

    let item = |name: &String| {
        CompletionCandidate::word(name)
            .of_kind(CompletionItemKind::Property)
            .snippet(format!("{name}:$0"))
            .detail("used, but not declared")
    };
    names.iter().map(item).collect()
}

/// Returns the declared names that the current list does not have yet.
fn others(context: &CompletionInputs, section: &str) -> Vec<String> {
    let own = context.place.path.get(1);
    let mut found = trees::declared(context.trees, section);
    let holder = context.place.path.split_last().map_or(&[][..], |(_, parents)| parents);
    let listed = trees::at(context.root, holder).and_then(Node::as_list).unwrap_or_default();
    let typed = &context.place.typed;

    let is_used = |name: &String| {
        let mut others = listed
            .iter()
            .filter(|it| it.span().end() < typed.start || it.span().start() > typed.end);
        others.any(|it| it.as_text() == Some(name))
    };

    let is_own = |it: &String| section == "services" && Some(it) == own;
    found.retain(|it| !is_own(it) && !is_used(it));
    found
}

/// Returns a short description of a declared object.
fn describe(context: &CompletionInputs, section: &str, name: &str) -> String {
    let found = context.trees.iter().find_map(|it| it.document.root.get(section)?.get(name));
    let is_external = found.is_some_and(|node| match node.get("external") {
        Some(node) => node.as_bool() == Some(true) || node.as_map().is_some(),
        None => false,
    });
    let singular = section.trim_end_matches('s');
    match found.and_then(|it| it.get("image")).and_then(Node::as_text) {
        Some(image) => format!("{singular}, {image}"),
        None if is_external => format!("external {singular}"),
        None => singular.to_owned(),
    }
}

/// Whether the text after an anchor looks like a mapping.
fn names_mapping(anchor: &Anchor, text: &str) -> bool {
    let after = text.get(anchor.span.end()..).unwrap_or_default();
    let (line, below) = after.split_once('\n').unwrap_or((after, ""));
    let is_list = below.trim_start().starts_with("- ");
    line.trim_start().starts_with('{') || line.trim().is_empty() && !is_list
}

/// Offers anchors after a `*`. For a merge key, offers only anchors of mappings.
pub(super) fn anchors(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    let is_merge = context.place.path.iter().rev().take(2).any(|it| it == "<<");
    let is_begun = context.typed().starts_with('*') || is_merge && context.typed().is_empty();
    if !is_begun {
        return Vec::new();
    }

    let own = context.trees.iter().find(|it| it.path == context.document.path);
    let text = &context.document.text;
    let fits = |anchor: &&Anchor| {
        anchor.span.end() <= context.place.typed.start && (!is_merge || names_mapping(anchor, text))
    };
    let anchors = own.into_iter().flat_map(|it| &it.document.anchors).filter(fits);

    let item = |anchor: &Anchor| {
        CompletionCandidate::word(&format!("*{}", anchor.name))
            .of_kind(CompletionItemKind::Reference)
            .detail("anchor")
    };
    anchors.map(item).collect()
}
