//! Code completion for stack files, inventories and settings.
//!
//! Start at `completions_at`, which finds the cursor's context. In a stack file, `candidates` then asks the files
//! of this folder that each know one subject, such as `keys` or `images`. `schema` serves inventories and settings,
//! and `item` converts the candidates for the client, with the spaces and quotes that `punctuation` adds.

mod elsewhere;
mod environment;
mod images;
mod item;
pub(super) mod keys;
mod names;
mod nodes;
mod other_stacks;
mod punctuation;
mod schema;
mod traefik;
mod variables;
pub(super) mod words;

use std::path::{Path, PathBuf};

use gen_lsp_types::{CompletionItem, CompletionParams};
use serde_json::{Value, json};
use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::keys::{NEWEST, Shape, shapes};
use swarm_plan_core::yaml::Node;
use swarm_plan_lint::rules;

use crate::lsp::complete::item::CompletionCandidate;
use crate::lsp::convert::path_of;
use crate::lsp::cursor::{self, CursorContext, ExpectedElement};
use crate::lsp::files::{EditorFiles, OpenDocument};
use crate::lsp::project::DocumentRole;
use crate::lsp::server::Server;
use crate::lsp::trees::{self, ParsedStackFile};
use crate::lsp::{anchors, toml};

pub(super) use item::resolve;

/// The inputs of a completion request in a stack file.
struct CompletionInputs<'a> {
    document: &'a OpenDocument,
    /// The cursor's context. In an `x-` block, its path is that of the place where the block is used.
    place: &'a CursorContext,
    /// The path of the cursor in the text of this file.
    written_path: &'a [String],
    /// The tree of the current file.
    root: &'a Node,
    /// The trees of all files of the stack.
    trees: &'a [ParsedStackFile],
    /// The files that the current file overrides.
    base_files: &'a [PathBuf],
    /// The trees of the project's other stacks. Filled only where their names are offered.
    other_stacks: &'a [ParsedStackFile],
    cluster: Option<&'a Cluster>,
    environment: &'a Environment,
    /// The names of the variables in the stack's env files.
    settings_variables: &'a [String],
    folder: PathBuf,
    /// The images used in the project. Filled only when an image is being completed.
    images: &'a [String],
    /// The rules that have a finding on the current line.
    found_here: Vec<&'static str>,
}

impl CompletionInputs<'_> {
    /// Returns the shapes that are valid at the cursor.
    fn shapes(&self) -> Vec<&'static Shape> {
        let path: Vec<&str> = self.place.path.iter().map(String::as_str).collect();
        let (ExpectedElement::Item, Some((_, list))) = (self.place.slot, path.split_last()) else {
            return shapes(&path, NEWEST);
        };
        // After a dash, only the list form applies, even if the key also accepts a mapping.
        let lists = shapes(list, NEWEST).into_iter();
        let items = lists.filter_map(|shape| match shape {
            Shape::List { item, .. } => Some(*item),
            _ => None,
        });
        items.flat_map(alternatives).collect()
    }

    /// Whether the cursor's path matches `pattern`, in which `*` matches any segment.
    fn is_at(&self, pattern: &str) -> bool {
        matches(&self.place.path, pattern)
    }

    /// Returns the service that contains the cursor.
    fn service(&self) -> Option<&Node> {
        trees::at(self.root, self.place.path.get(..2)?)
    }

    /// Returns the image of the service that contains the cursor.
    fn image(&self) -> Option<&str> {
        self.service()?.get("image")?.as_text()
    }

    /// Returns the part of the key or value that has been typed so far.
    fn typed(&self) -> &str {
        self.document.text.get(self.place.typed.clone()).unwrap_or_default()
    }
}

/// Flattens the alternatives of a shape, using the newest version of the format.
fn alternatives(shape: &'static Shape) -> Vec<&'static Shape> {
    match shape {
        Shape::OneOf(them) => them.iter().flat_map(alternatives).collect(),
        Shape::Changed { after, .. } => alternatives(after),
        _ => vec![shape],
    }
}

/// Whether `path` matches the dotted `pattern`, in which `*` matches any segment.
pub(super) fn matches(path: &[String], pattern: &str) -> bool {
    let mut steps = pattern.split('.');
    let fits = path.iter().all(|own| steps.next().is_some_and(|it| it == "*" || it == own));
    fits && steps.next().is_none()
}

/// Handles `textDocument/completion`.
pub(super) fn complete(server: &mut Server, params: &CompletionParams) -> Value {
    let position = &params.text_document_position_params;
    let path = path_of(&position.text_document.uri);
    let items = completions_at(server, &path, position.position).unwrap_or_default();
    json!({ "isIncomplete": false, "items": items })
}

/// Returns the completions at a position in an open stack file, inventory or settings file.
fn completions_at(
    server: &mut Server,
    path: &Path,
    position: gen_lsp_types::Position,
) -> Option<Vec<CompletionItem>> {
    let files = server.files();
    let document = server.documents.get(path)?.clone();
    let role = server.projects.role(&document, &files);
    if !server.client.wants("completion") {
        return None;
    }

    let offset = document.lines.offset(&document.text, position);
    let (place, found) = match role {
        // A draft looks like a stack file, but belongs to none of the project's stacks.
        DocumentRole::Stack | DocumentRole::Draft => {
            in_stack(server, path, &document, offset, &files)?
        }
        DocumentRole::Inventory => {
            let place = cursor::place(&document.text, offset)?;
            let found = schema::inventory(&server.tree(path)?.document.root, &place);
            (place, found)
        }
        DocumentRole::Settings => {
            let place = toml::place(&document.text, offset)?;
            let found = schema::settings(&document, &place, &server.projects.folder_of(path));
            (place, found)
        }
        DocumentRole::Nothing => return None,
    };

    let writer =
        item::CompletionWriter { client: &server.client, document: &document, place: &place, role };
    Some(
        found.into_iter().enumerate().filter_map(|(rank, item)| writer.write(rank, item)).collect(),
    )
}

/// Returns the cursor's context at an offset in a stack file, and what can be written there. Returns `None` if nothing
/// can be completed, as in a block scalar.
fn in_stack(
    server: &mut Server,
    path: &Path,
    document: &OpenDocument,
    offset: usize,
    files: &EditorFiles,
) -> Option<(CursorContext, Vec<CompletionCandidate>)> {
    let mut place = cursor::place(&document.text, offset)?;
    // The value of a Traefik label can list several names, so replace only the one at the cursor.
    if let Some((word, found)) = traefik::values(server, path, &document.text, offset) {
        return Some((CursorContext { typed: word.start..offset, end: word.end, ..place }, found));
    }

    let written_path = std::mem::take(&mut place.path);
    place.path = anchors::effective_path(&document.text, offset, &written_path);
    // A constraint has several words, which are replaced together.
    if matches(&place.path, nodes::CONSTRAINT) {
        place.end = punctuation::scalar_end(&document.text, &place, offset);
    }

    let (parsed, trees) = server.completion_trees(path, offset)?;
    // The last snapshot is recent enough, because nodes rarely change.
    let snapshot = server.last_snapshot(path);
    let settings_variables = server.settings_variables(path, files);
    let line = document.lines.line_of(offset);
    // Collecting the images of the whole project is only worth it for the key `image`.
    let is_image = matches(&place.path, "services.*.image");
    let images = if is_image { server.images(path, files) } else { Vec::new() };
    let other_stacks = server.other_stacks(path, &place, files);

    let found = candidates(&CompletionInputs {
        document,
        place: &place,
        written_path: &written_path,
        base_files: &server.base_files(path, files),
        other_stacks: &other_stacks,
        root: &parsed.root,
        trees: &trees,
        cluster: snapshot.as_ref().and_then(|it| it.cluster.as_deref()),
        environment: &server.environment,
        settings_variables: &settings_variables,
        folder: server.projects.folder_of(path),
        images: &images,
        found_here: snapshot.as_ref().map_or_default(|it| it.rules_at(path, line)),
    });
    Some((place, found))
}

/// Offers the ids of all rules, first those with a finding on this line.
fn rule_ids(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    let mut rules: Vec<_> = rules::BUILT_IN.iter().collect();
    rules.sort_by_key(|it| !context.found_here.contains(&it.id));
    rules
        .into_iter()
        .map(|it| CompletionCandidate::word(it.id).detail(it.summary).rule(it.id))
        .collect()
}

/// Returns what can be written at the cursor in a stack file.
fn candidates(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    // The cursor is in a comment such as `# swarm-plan: ignore[`.
    if context.place.slot == ExpectedElement::Rule {
        return rule_ids(context);
    }

    // After `$` or `${`, only the name of a variable fits, whatever the key is.
    if let Some(found) = variables::open(context) {
        return found;
    }

    match context.place.slot {
        ExpectedElement::Key => keys::of(context),
        ExpectedElement::Value => values(context),
        ExpectedElement::Item => {
            let mut found = values(context);
            // In a flow list, keys are valid only inside their own braces. A quoted item is a string.
            if !context.place.flow && !context.place.quoted {
                found.extend(keys::of(context));
            }
            found
        }
        ExpectedElement::Rule => Vec::new(),
    }
}

/// Offers completions for a value or a list item.
fn values(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    let mut found = nodes::of(context);
    found.extend(images::of(context));
    found.extend(names::of(context));
    found.extend(environment::of(context));
    found.extend(variables::of(context));
    found.extend(traefik::of(context));
    found.extend(words::of(context));
    found.extend(names::anchors(context));
    found
}
