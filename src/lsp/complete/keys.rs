//! Completes keys, with a snippet for their value.

use gen_lsp_types::CompletionItemKind;
use swarm_plan_core::stack::keys::{self, KeyDoc, NEWEST, Shape, Type, Usage};
use swarm_plan_core::yaml::Node;

use crate::lsp::complete::CompletionInputs;
use crate::lsp::complete::item::CompletionCandidate;
use crate::lsp::cursor::{ExpectedElement, is_blank_or_deeper};
use crate::lsp::trees;

/// Offers the keys that are valid here and not yet present, or list items if a list is expected.
///
/// The schema of stack files can allow several shapes at the cursor. A `Record` has fixed keys, as a service does. In a
/// `Map`, such as `networks` or `labels`, the user chooses the keys, so known names are offered.
pub(super) fn of(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    let shapes = context.shapes();
    let mut found = Vec::new();
    let present = present(context);
    // A key such as `environment` takes a list or a mapping, but YAML does not allow a mixture.
    let sibling = sibling_line(context);
    let is_in_list = sibling.is_some_and(|it| it.starts_with('-'));
    let is_in_mapping = sibling.is_some() && !is_in_list;

    for shape in &shapes {
        match shape {
            Shape::Record(record) => {
                let missing = record
                    .known(NEWEST)
                    .filter(|entry| present.iter().all(|name| name != entry.name));
                for entry in missing {
                    if !found.iter().any(|item: &CompletionCandidate| item.label == entry.name) {
                        found.push(key(context, entry, record.required.contains(&entry.name)));
                    }
                }
            }
            // On the empty line below `ports:`, the slot is `Key` although the schema wants a list, because no dash has
            // been typed yet. So offer items that bring their own dash, except inside brackets (`flow`), where items
            // have none.
            Shape::List { .. }
                if context.place.slot == ExpectedElement::Key
                    && !context.place.flow
                    && !context.place.quoted
                    && !is_in_mapping =>
            {
                found.extend(new_list_items(context));
            }
            // Each source recognizes its own places, such as a service's `networks`, `environment` or `labels`.
            Shape::Map(_) if context.place.slot == ExpectedElement::Key && !is_in_list => {
                found.extend(super::names::keys(context));
                found.extend(super::variables::keys(context));
                found.extend(super::traefik::keys(context));
            }
            _ => {}
        }
    }

    // Sort keys that Swarm ignores last, together with the obsolete `version`.
    found.sort_by_key(|it| it.is_dead || it.label == "version");
    // The names that are offered for a `Map` can be in the file already too.
    found.retain(|it| !present.contains(&it.label));

    // Do not offer `version` in a file that was started without it, unless the user types it.
    let is_top_level = context.place.path.is_empty();
    if is_top_level && !present.is_empty() && !context.typed().starts_with('v') {
        found.retain(|it| it.label != "version");
    }
    found
}

/// Returns the nearest entry above or below the cursor in the same block, without its indentation.
fn sibling_line<'a>(context: &'a CompletionInputs) -> Option<&'a str> {
    if context.place.flow {
        return None;
    }
    let column = context.place.column;
    let (before, after) = context.document.text.split_at(context.place.typed.end);
    let above = before.rsplit('\n').skip(1).find(|it| !is_blank_or_deeper(it, column));
    let below = after.split('\n').skip(1).find(|it| !is_blank_or_deeper(it, column));
    above.into_iter().chain(below).find_map(|it| it.strip_prefix(&" ".repeat(column)))
}

/// Returns the keys of the mapping, except the one that is being typed.
fn present(context: &CompletionInputs) -> Vec<String> {
    let map = trees::at(context.root, context.written_path).and_then(Node::as_map);
    let typed = &context.place.typed;
    let others = map.into_iter().flat_map(|it| &it.entries).filter(|entry| {
        entry.key.via.is_none()
            && (entry.key.span.end() < typed.start || entry.key.span.start() > typed.end)
    });
    others.map(|it| it.key.text.clone()).collect()
}

/// Offers the first item of a new list, including its dash, such as `- "8080:80"` on the empty line below `ports:`.
fn new_list_items(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    // Complete as if the dash were already there.
    let mut path = context.place.path.clone();
    path.push("0".to_owned());
    let place = crate::lsp::cursor::CursorContext {
        path,
        slot: ExpectedElement::Item,
        ..context.place.clone()
    };
    let folder = context.folder.clone();
    let found_here = Vec::new();
    let written_path = &[context.written_path, &["0".to_owned()]].concat();
    let item_context =
        CompletionInputs { place: &place, written_path, folder, found_here, ..*context };

    let mut found = super::values(&item_context);
    found.extend(of(&item_context));
    for item in &mut found {
        item.insert.insert_str(0, "- ");
        item.label.insert_str(0, "- ");
        // Align the later lines of a mapping with its first key, which now follows the dash.
        if item.insert.contains('\n') {
            item.insert = item.insert.replace('\n', "\n  ");
        }
        // `Property` would mark it as a key, of which only the name is inserted before an existing colon.
        item.kind = CompletionItemKind::Value;
    }

    if found.is_empty() {
        found.push(CompletionCandidate::word("- ").detail("list item"));
    }
    found
}

/// Returns the completion for one key of the schema, with a snippet for its value and a detail such as
/// "string, required, since 3.4".
fn key(context: &CompletionInputs, entry: &'static KeyDoc, required: bool) -> CompletionCandidate {
    let mut path = context.place.path.clone();
    path.push(entry.name.to_owned());
    let mut item =
        CompletionCandidate::word(entry.name).of_kind(CompletionItemKind::Property).key(&path);

    // Inside braces (`flow`), the value has to stay on the same line.
    item = item.snippet(if context.place.flow {
        format!("{}: {}", entry.name, inline_snippet(entry.shape))
    } else if path == ["services"] && !context.base_files.is_empty() {
        // An override changes the services of its base file, which the next completion offers.
        "services:\n  $0".to_owned()
    } else {
        format!("{}:{}", entry.name, block_snippet(entry))
    });
    // The editor shows a key that Swarm ignores as deprecated.
    item.is_dead = entry.usage != Usage::Used;

    let since = (entry.since > 0).then(|| format!("since 3.{}", entry.since));
    let usage = match entry.usage {
        Usage::Used => required.then(|| "required".to_owned()),
        _ => Some("ignored by Swarm".to_owned()),
    };
    let words: Vec<String> =
        [Some(kind(entry.shape)), usage, since].into_iter().flatten().collect();
    item.detail(words.join(", "))
}

/// Returns the snippet that follows a key's colon in block style.
fn block_snippet(key: &KeyDoc) -> String {
    // A key that Swarm ignores gets no template for its value.
    if key.usage != Usage::Used {
        return " $0".to_owned();
    }

    match usual_form(key.shape) {
        Shape::Record(record) => match record.required.first() {
            Some(it) => format!("\n  {it}: $0"),
            None => "\n  $0".to_owned(),
        },
        Shape::List { item, .. } => match usual_form(item) {
            Shape::Record(_) => "\n  - $0".to_owned(),
            shape => format!("\n  - {}", inline_snippet(shape)),
        },
        Shape::Map(_) => match key.name {
            "services" => "\n  ${1:web}:\n    image: $0".to_owned(),
            _ => "\n  $0".to_owned(),
        },
        shape => format!(" {}", inline_snippet(shape)),
    }
}

/// Returns the snippet for a value on the same line as its key.
fn inline_snippet(shape: &'static Shape) -> String {
    match usual_form(shape) {
        Shape::Enum(words) => format!("${{1|{}|}}", words.join(",")),
        Shape::Plain([Type::Bool]) => "${1|true,false|}".to_owned(),
        Shape::Record(_) | Shape::Map(_) => "{ $0 }".to_owned(),
        Shape::List { .. } => "[$0]".to_owned(),
        _ => "$0".to_owned(),
    }
}

/// Returns the form that users are assumed to prefer, if the schema allows several: a mapping of free names to plain
/// values, then a list, then any other mapping, and a plain value last. If versions differ, it takes the newer form.
fn usual_form(shape: &'static Shape) -> &'static Shape {
    match shape {
        Shape::OneOf(them) => {
            // A mapping with settings as its values is a long syntax, and ranks lower: a service's `networks` are
            // usually a list.
            let is_long_syntax = them
                .iter()
                .any(|it| matches!(it, Shape::Map(map) if !matches!(map.value, Shape::Plain(_))));

            let best = them.iter().min_by_key(|form| match form {
                Shape::Map(_) if !is_long_syntax => 0,
                Shape::List { .. } => 1,
                Shape::Map(_) | Shape::Record(_) => 2,
                _ => 3,
            });
            best.map_or(shape, usual_form)
        }
        Shape::Changed { after, .. } => usual_form(after),
        _ => shape,
    }
}

/// Returns a short description of a shape, such as "list of strings".
pub(in crate::lsp) fn kind(shape: &'static Shape) -> String {
    let word = match shape {
        Shape::Any => "anything",
        Shape::Plain(types) => {
            let words: Vec<_> = types.iter().map(|it| type_word(*it)).collect();
            return words.join(" or ");
        }
        Shape::Duration { .. } => "duration",
        Shape::Port(_) => "port",
        Shape::Enum(words) => return words.join(" or "),
        Shape::Size => "integer",
        Shape::List { item, .. } => return format!("list of {}", plural(&kind(usual_form(item)))),
        Shape::Map(_) | Shape::Record(_) => "mapping",
        Shape::OneOf(them) => {
            let mut words: Vec<String> = Vec::new();
            for word in them.iter().map(kind) {
                if !words.contains(&word) {
                    words.push(word);
                }
            }
            return words.join(" or ");
        }
        Shape::Changed { after, .. } => return kind(after),
    };
    word.to_owned()
}

fn plural(word: &str) -> String {
    if word.contains(' ') || word.ends_with('s') { word.to_owned() } else { format!("{word}s") }
}

fn type_word(kind: Type) -> &'static str {
    match kind {
        Type::Text => "string",
        Type::Number => "number",
        Type::Integer => "integer",
        Type::Bool => "true or false",
        Type::Mapping => "mapping",
        Type::List => "list",
        Type::Null => "empty",
    }
}

/// Returns the table entry for the key at `path`.
pub(in crate::lsp) fn lookup(path: &[String]) -> Option<&'static KeyDoc> {
    let path: Vec<&str> = path.iter().map(String::as_str).collect();
    keys::lookup(&path)
}
