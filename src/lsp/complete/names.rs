//! Completes references to the stack's networks, secrets, configs, volumes, services and anchors.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use gen_lsp_types::CompletionItemKind;
use swarm_plan_core::image;
use swarm_plan_core::yaml::{Anchor, Node};
use swarm_plan_lint::rules::framework::edit::YamlFragment;

use crate::lsp::complete::CompletionInputs;
use crate::lsp::complete::elsewhere::CompletedFile;
use crate::lsp::complete::item::CompletionCandidate;
use crate::lsp::complete::other_stacks::{is_external, shared_objects};
use crate::lsp::{symbols, trees};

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

    let is_mount = *pattern == "services.*.volumes.*";
    let word = |name: &str| {
        let path = if is_mount { data_of(context) } else { "" };
        let text = if is_mount { format!("{name}:{path}") } else { name.to_owned() };
        CompletionCandidate::word(&text).of_kind(CompletionItemKind::Reference)
    };

    references(context, section, word)
}

/// Offers the objects of a top-level `section`, each written by `item`. Choosing one that is not declared yet also
/// declares it.
fn references(
    context: &CompletionInputs,
    section: &str,
    item: impl Fn(&str) -> CompletionCandidate,
) -> Vec<CompletionCandidate> {
    let declared = unlisted_names(context, section).into_iter();
    let mut found: Vec<_> =
        declared.map(|it| item(&it).detail(describe(context, section, &it))).collect();

    let file = LazyCell::new(|| CompletedFile::of(context));
    for (name, what, value) in undeclared(context, section) {
        let edits =
            file.as_ref().and_then(|it| it.edits(|top| top.insert(&[section, &name], value)));
        found.push(match edits {
            Some(also) => CompletionCandidate { also, ..item(&name).detail(what) },
            None => item(&name).detail("not declared yet"),
        });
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
/// These are the objects that exist outside the stack, which become `external`. If there are none and nothing is
/// declared, a conventional name gives the user a start.
fn undeclared(
    context: &CompletionInputs,
    section: &str,
) -> Vec<(String, &'static str, YamlFragment)> {
    let external = || {
        YamlFragment::Map(vec![("external".to_owned(), YamlFragment::Inline("true".to_owned()))])
    };
    let plain = || YamlFragment::Inline("{}".to_owned());

    let existing = outside_the_stack(context, section).into_iter();
    let mut found: Vec<_> = existing.map(|(name, what)| (name, what, external())).collect();
    if !found.is_empty() || !trees::declared(context.trees, section).is_empty() {
        return found;
    }

    match section {
        "networks" => found.push(("backend".to_owned(), "also declares it", plain())),
        "volumes" => found.push(("data".to_owned(), "also declares it", plain())),
        "secrets" => {
            // Name them after the first two passwords that the image can read from a file.
            let variables = context.image().map_or_default(image::file_variables).into_iter();
            let words =
                variables.map(|(name, _)| name.to_lowercase()).filter(|it| it.contains("password"));
            let what = "also declares it; create it with `docker secret create`";
            found.extend(words.take(2).map(|it| (it, what, external())));
        }
        _ => {}
    }
    found
}

/// Returns the objects that the swarm has or that other stacks share, and that this stack does not declare. Each comes
/// with a description.
fn outside_the_stack(context: &CompletionInputs, section: &str) -> Vec<(String, &'static str)> {
    let in_swarm: Vec<&String> = match (section, context.cluster) {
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
    let in_swarm =
        in_swarm.into_iter().map(|it| (it.clone(), "exists in the swarm; also declares it here"));
    let shared = shared_objects(context.other_stacks, section).into_iter();
    let shared = shared.map(|it| (it.to_owned(), "used by another stack; also declares it here"));

    // Skip repeated names, and those that this stack has as a key or already shares with other stacks.
    let mut seen: BTreeSet<String> = trees::declared(context.trees, section).into_iter().collect();
    seen.extend(shared_objects(context.trees, section).into_iter().map(str::to_owned));
    in_swarm.chain(shared).filter(|(name, _)| seen.insert(name.clone())).collect()
}

/// Offers names that are written as keys, such as a service's networks in the long syntax.
pub(super) fn keys(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    if context.is_at("services.*.networks") {
        references(context, "networks", key)
    } else if context.is_at("services.*.depends_on") {
        references(context, "services", key)
    } else if let [section] = &context.place.path[..] {
        declarations(context, section)
    } else {
        Vec::new()
    }
}

fn key(name: &str) -> CompletionCandidate {
    CompletionCandidate::word(name)
        .of_kind(CompletionItemKind::Property)
        .snippet(format!("{name}:$0"))
}

/// Offers new keys for a top-level `section`, such as `networks`. The names that services use but nothing declares come
/// first, then those that a base file declares, and last the objects of the swarm or of other stacks.
fn declarations(context: &CompletionInputs, section: &str) -> Vec<CompletionCandidate> {
    let declared = trees::declared(context.trees, section);
    let used = context.trees.iter().flat_map(symbols::of);
    let used = used.filter(|it| it.kind.section() == Some(section) && !it.is_declaration);
    let mut missing: BTreeSet<_> =
        used.map(|it| it.name).filter(|it| !declared.contains(it)).collect();

    let mut found = Vec::new();
    for name in in_base_files(context, section) {
        found.push(key(&name).detail(describe(context, section, &name)));
    }
    for (name, _) in outside_the_stack(context, section) {
        // Offer a name that exists outside the stack only once, as external.
        missing.remove(&name);
        found.push(key(&name).snippet(format!("{name}: {{external: true}}")).detail("external"));
    }
    missing.iter().map(|it| key(it).detail("used, but not declared")).chain(found).collect()
}

/// Returns the names in a top-level section of the files that the current file overrides.
fn in_base_files(context: &CompletionInputs, section: &str) -> Vec<String> {
    let bases = context.trees.iter().filter(|it| context.base_files.contains(&it.path));
    trees::declared(&bases.cloned().collect::<Vec<_>>(), section)
}

/// Returns the names that a top-level `section`, such as `networks`, declares, and that the list at the cursor does not
/// have yet.
fn unlisted_names(context: &CompletionInputs, section: &str) -> Vec<String> {
    // The path starts with `services` and the service's name.
    let own = context.place.path.get(1);
    let mut found = trees::declared(context.trees, section);
    let list_path = context.written_path.split_last().map_or(&[][..], |(_, parents)| parents);
    let listed = trees::at(context.root, list_path).and_then(Node::as_list).unwrap_or_default();
    let typed = &context.place.typed;

    let is_used = |name: &String| {
        // The item that is being typed does not count.
        let mut others = listed
            .iter()
            .filter(|it| it.span().end() < typed.start || it.span().start() > typed.end);
        others.any(|it| it.as_text() == Some(name))
    };

    // A service cannot depend on itself.
    let is_own = |it: &String| section == "services" && Some(it) == own;
    found.retain(|it| !is_own(it) && !is_used(it));
    found
}

/// Returns a short description of a declared object.
fn describe(context: &CompletionInputs, section: &str, name: &str) -> String {
    let found = context.trees.iter().find_map(|it| it.document.root.get(section)?.get(name));
    let singular = section.trim_end_matches('s');
    match found.and_then(|it| it.get("image")).and_then(Node::as_text) {
        Some(image) => format!("{singular}, {image}"),
        None if found.is_some_and(is_external) => format!("external {singular}"),
        None => singular.to_owned(),
    }
}

/// Whether the text after an anchor looks like a mapping.
fn names_mapping(anchor: &Anchor, text: &str) -> bool {
    let after = text.get(anchor.span.end()..).unwrap_or_default();
    let (line, below) = after.split_once('\n').unwrap_or((after, ""));
    let is_list = below.trim_start().starts_with("- ");
    line.trim_start().starts_with('{') || (line.trim().is_empty() && !is_list)
}

/// Offers anchors after a `*`. For a merge key, offers only anchors of mappings.
pub(super) fn anchors(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    // The merge key is the last step of the path in `<<: *a`, and the one before the index in `<<: [*a, *b]`.
    let is_merge = context.place.path.iter().rev().take(2).any(|it| it == "<<");
    let is_begun = context.typed().starts_with('*') || (is_merge && context.typed().is_empty());
    if !is_begun {
        return Vec::new();
    }

    let own = context.trees.iter().find(|it| it.path == context.document.path);
    let text = &context.document.text;
    // An alias can only refer to an anchor above it.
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
